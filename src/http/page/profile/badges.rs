//! After the upload of other systems' badges: their skills for the profile, and the association's confirmation.

use std::collections::BTreeSet;

use knackmesh_protocol::skill::{Rating, SkillId};
use maud::{Markup, html};

use super::{
    form::Form,
    labels::Labels,
    notifying,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit, inquiry::GetKeptReply, wallet::ListHeldBadges},
    client::wallet::ImportOutcome,
};

/// The form for the badges among `rows`, if there are any.
pub(super) async fn offer(
    site: &Site,
    language: Language,
    rows: &[ImportOutcome],
) -> Result<Option<Markup>, Error> {
    let (mut form, mut skills) = (Form::new(language), BTreeSet::new());
    for row in rows {
        if let ImportOutcome::Imported(one) = row
            && one.is_foreign()
        {
            form.sent.push("badge", one.row.credential.checks.id.as_str());
            skills.extend(one.offered_skills());
        }
    }
    if form.sent.get("badge").is_empty() {
        return Ok(None);
    }
    for skill in &skills {
        form.sent.push("found", skill.as_str());
        form.sent.push("skill", skill.as_str());
    }
    form.sent.set("name", site.client().call(GetKeptReply { only_names: Some(true) }).await?.name);
    fields(site, &form).await.map(Some)
}

async fn fields(site: &Site, form: &Form) -> Result<Markup, Error> {
    let (language, sent, office) = (form.language, &form.sent, site.client().associations().office().await?);
    let has_address = !notifying::confirmed_address(site).await?.is_empty();
    let labels = Labels::new(site, language);
    Ok(html! {
        form.flow.narrow method="post" action="/profile/badges" {
            p { (language.say("badges-title-added")) }
            @for id in sent.all("badge") { input type="hidden" name="badge" value=(id); }
            @for skill in sent.all("found").filter_map(|id| id.parse::<SkillId>().ok()) {
                input type="hidden" name="found" value=(skill);
                p { label {
                    input type="checkbox" name="skill" value=(skill) checked[sent.all("skill").any(|id| id == skill.as_str())];
                    " " (language.with("paper-skill", [("name", labels.of(&skill).into())]))
                } }
            }
            @if let Some(name) = &office {
                @let hub = || [("hub", name.as_str().into())];
                (form.field("name", "badges-name").complete("name"))
                p.small { (language.with("badges-publishes", hub())) }
                p.small { (language.with("licence-terms", hub())) @if !has_address { " " (language.say("badges-address")) } }
                p.actions {
                    button.main-action name="confirm" value="yes" { (language.with("badges-confirm", hub())) }
                    button { (language.say("badges-unconfirmed")) }
                }
            } @else {
                p.actions { button.main-action { (language.say("paper-add")) } }
            }
        }
    })
}

pub(super) async fn save(site: &Site, mut form: Form) -> Outcome {
    let confirms = !form.sent.get("confirm").is_empty();
    if !confirms || !form.required("name").is_empty() {
        match add(site, &form, confirms).await {
            Ok(()) if site.profile().draft.is_some() => return Ok(Answer::Go("/start/check".to_owned())),
            Ok(()) => return Ok(Answer::Go("/others-see".to_owned())),
            Err(error) => form.error("", &error),
        }
    }
    let (title, fields) = (form.language.say("upload-title"), fields(site, &form).await?);
    let body = html! { div.head { h1 { (title) } } (form.summary()) (fields) };
    Screen::with_form(title, "/profile", &form, body)
}

async fn add(site: &Site, form: &Form, confirms: bool) -> Result<(), Error> {
    let (wallet, sent) = (site.client().wallet(), &form.sent);
    let skills: Vec<_> =
        sent.all("skill").filter_map(|id| Some((id.parse().ok()?, Rating::Unstated))).collect();
    if wallet.claim_all_or_none(&skills).await? > 0 {
        let error = Error::new(Exit::Usage, "the profile has no room for these skills", "untick them");
        return Err(error.with_code(Code::PROFILE_FULL));
    }
    site.profile().changes = None;
    for badge in site.client().call(ListHeldBadges {}).await? {
        if confirms && sent.all("badge").any(|id| id.parse().ok() == Some(badge.id)) {
            let associations = site.client().associations();
            associations.ask_for_check(badge.claim.clone(), (sent.get("name"), ""), &[]).await?;
            associations.publish_when_confirmed(badge.claim).await?;
        }
    }
    Ok(())
}
