//! Edits that are not published yet: the banner on every Find work screen, and their list.

use maud::{Markup, html};

use super::{
    card,
    site::Site,
    words::{Language, Translate},
};
use crate::{
    api::{
        Error, ProfileOrder, StatusReport,
        hub::confirmations::origin,
        place::GetPlace,
        publication::{
            GetIntroduction, GetOwnLevels, GetOwnWords, GetPublication, ListOverLimit,
            state::{Change, PublicationState},
        },
    },
    clock::now,
};

/// The count is computed again after this time, since a certificate may expire or be revoked.
const FRESH_MS: u64 = 10 * 60 * 1000;

/// The unpublished changes. Certificates are verified only after something has changed.
pub(super) async fn read(
    site: &Site,
    status: &StatusReport,
    state: &PublicationState,
) -> Result<Vec<Change>, Error> {
    let wallet = site.client().wallet();
    let (profile, place) =
        (wallet.profile(ProfileOrder::default()).await?, site.client().call(GetPlace).await?);
    let own_levels = site.client().call(GetOwnLevels).await?;
    let words = (
        site.client().call(GetOwnWords {}).await?,
        site.client().call(GetIntroduction {}).await?,
        site.client().privacy().is_discreet().await?,
    );
    let inputs =
        (&state.published, profile, place, words, own_levels, status.credentials, now().unix_ms() / FRESH_MS);
    let key = blake3::hash(&serde_json::to_vec(&inputs).unwrap_or_default());
    let known = site.profile().changes.clone().filter(|(known, _)| *known == key);
    if let Some((_, changes)) = known {
        return Ok(changes);
    }
    let changes = site.client().publication().changes(state).await?;
    site.profile().changes = Some((key, changes.clone()));
    Ok(changes)
}

/// "2 changes are not published yet", except on the screen that publishes them.
pub(crate) async fn banner(
    site: &Site,
    language: Language,
    status: Option<&StatusReport>,
    here: &str,
) -> Markup {
    let Some(status) =
        status.filter(|status| status.published_until.is_some() && !here.starts_with("/others-see"))
    else {
        return Markup::default();
    };
    let count = async { read(site, status, &site.client().call(GetPublication).await?).await };
    let said = match count.await.map(|changes| changes.len()) {
        Ok(0) => return Markup::default(),
        Ok(count) => language.with("changes-count", [("n", count.into())]),
        Err(_) => language.say("changes-unknown"),
    };
    html! { p.unpublished { b { (said) } " " a href="/others-see" { (language.say("changes-review")) } } }
}

/// What each change is. Removed details are listed as long as employers can read them.
pub(super) async fn list(
    site: &Site,
    language: Language,
    state: &PublicationState,
    changes: &[Change],
) -> Result<Markup, Error> {
    let claims = changes.iter().filter_map(|change| match change {
        Change::Added(skill) | Change::Removed(skill) | Change::Altered(skill) => Some(skill.clone()),
        _ => None,
    });
    let claims: Vec<_> = claims.collect();
    let is_origin = |change: &Change| matches!(change, Change::Added(id) | Change::Removed(id) if origin::is_of_any(id, claims.iter()));
    let changes = &Vec::from_iter(changes.iter().filter(|change| !is_origin(change)).cloned());
    let titles = site.client().publication().titles(claims).await?;
    let over_limit = match changes.iter().any(|change| matches!(change, Change::Removed(_))) {
        true => site.client().call(ListOverLimit {}).await?,
        false => Vec::new(),
    };
    let is_displaced = |change: &Change| matches!(change, Change::Removed(id) if over_limit.contains(id));
    let line = |change: &Change| {
        let (message, skill) = match change {
            Change::Added(skill) => ("changes-added", skill),
            Change::Removed(skill) if is_displaced(change) => ("changes-displaced", skill),
            Change::Removed(skill) => ("changes-removed", skill),
            Change::Altered(skill) => ("changes-altered", skill),
            Change::Place => return language.say("changes-place"),
            Change::Audience => return language.say("changes-audience"),
            Change::Hours => return language.say("changes-hours"),
            Change::Languages => return language.say("changes-languages"),
            Change::Modes => return language.say("changes-modes"),
            Change::Proofs => return language.say("changes-proofs"),
            Change::Words => return language.say("changes-words"),
            Change::Introduction => return language.say("changes-introduction"),
            Change::Particulars => return language.say("changes-particulars"),
            Change::Available => return language.say("changes-available"),
        };
        let fallback = match &state.published {
            Some(content) => content.label(skill, site.vocabulary()),
            None => skill.to_string(),
        };
        let name = titles.get(skill).cloned().unwrap_or_else(|| card::name(site, language, skill, fallback));
        language.with(message, [("name", name.into())])
    };
    Ok(html! {
        @if !changes.is_empty() {
            section.note.care aria-labelledby="changes" {
                h2 #changes { (language.say("changes-title")) }
                ul { @for change in changes { li { (line(change)) } } }
                @if changes.iter().any(is_displaced) { p { (language.say("changes-displaced-why")) } }
            }
        }
    })
}
