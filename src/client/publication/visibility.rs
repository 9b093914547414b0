//! Who may read the profile: the audience, the hide list, and who has received it.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::{
    consent::Readers,
    hub::{
        audience::{Hidden, LEGAL_FORMS, Sighting},
        request::{Action, Response},
    },
    key::Did,
    skill::SkillId,
    text::shown,
    titles::Employers,
};
use tokio::time::timeout;

use super::{Publication, Publish};
use crate::{
    api::{
        Code, Error, Exit,
        publication::{
            FindOrganisations, GetVisibility, HidesFrom, ListHideOffers, MatchHidden, SetVisibility,
            visibility::{HiddenMatch, HideOffer, Outlook, Visibility, VisibilityReport, Withheld},
        },
    },
    hub::transport::unexpected,
};

/// How long a preview waits for a hub.
const PATIENCE: Duration = Duration::from_secs(3);

#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// Who may read the profile.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn visibility(&self) -> Result<Visibility, Error> {
        self.client.call(GetVisibility {}).await
    }

    /// Changes that. The hide list, and any choice that shows less, reach the hubs at once; a running node retries those that
    /// did not confirm. A choice that shows more applies from the next publication.
    ///
    /// A member's hide list takes the place of the discreet switch, so her next preview has the full profile.
    ///
    /// # Errors
    /// [`Code::HIDING_NEEDS_EMPLOYERS`], [`Code::AUDIENCE_UNAVAILABLE`] and [`Code::HIDE_LIST_INVALID`].
    pub async fn set_visibility(&self, visibility: Visibility) -> Result<VisibilityReport, Error> {
        let report = self.apply_visibility(visibility).await?;
        if replaces_discretion(&report.visibility) && self.client.privacy().is_discreet().await? {
            self.client.privacy().set_discreet(false).await?;
        }
        Ok(report)
    }

    /// Adds an entry to the hide list. A member's profile for everybody becomes one for employers.
    ///
    /// # Errors
    /// [`Code::HIDE_LIST_INVALID`].
    pub async fn hide_from(&self, entry: Hidden) -> Result<VisibilityReport, Error> {
        let mut visibility = self.visibility().await?;
        visibility.hide(entry, !self.hubs().await?.is_empty());
        self.apply_visibility(visibility).await
    }

    /// The present choice with these names, domains or DIDs added to the hide list, or removed. Nothing is stored.
    #[doc(hidden)]
    pub async fn visibility_with(
        &self,
        hide_from: &[String],
        show_to: &[String],
    ) -> Result<Visibility, Error> {
        let (mut visibility, has_hub) = (self.visibility().await?, !self.hubs().await?.is_empty());
        let invalid = |message: String, hint: &str| {
            Error::new(Exit::Usage, message, hint.to_owned()).with_code(Code::HIDE_LIST_INVALID)
        };
        for typed in hide_from.iter().filter(|typed| !is_rest(typed, hide_from)) {
            let is_it =
                |one: &Hidden| matches!(one, Hidden::Organisation { did, .. } if did.as_str() == typed);
            let listed =
                if typed.starts_with("did:") { self.find_organisations(typed).await? } else { Vec::new() };
            let entry = match listed.into_iter().find(is_it) {
                Some(entry) => entry,
                None => Hidden::parse(typed).map_err(|error| {
                    invalid(error.to_string(), "give a name, or a domain such as example.org")
                })?,
            };
            visibility.hide(entry, has_hub);
        }
        let matches =
            if show_to.is_empty() { Vec::new() } else { self.match_hidden(&visibility.hidden).await? };
        let similar = Vec::from_iter(matches.into_iter().flat_map(|one| one.similar));
        for typed in show_to {
            if !visibility.show_to(typed, &similar) && !is_rest(typed, show_to) {
                let message = format!("nothing was changed: `{}` is not on your hide list", shown(typed));
                return Err(invalid(message, "`knack consent audience` shows the list"));
            }
        }
        Ok(visibility)
    }

    /// As [`Publication::set_visibility`], but the discreet switch stays as it is.
    #[doc(hidden)]
    pub async fn apply_visibility(&self, visibility: Visibility) -> Result<VisibilityReport, Error> {
        let before = self.visibility().await?;
        let offers_new_number =
            self.client.call(SetVisibility { visibility: Some(visibility), is_reviewed: false }).await?;
        let visibility = self.visibility().await?;
        let hubs = self.client.hub();
        let deliver = async {
            // The list does not wait for the directory, which says whose certificates are withheld.
            let first = hubs.deliver_series().await?;
            if visibility.hidden.is_empty() {
                return Ok(first);
            }
            self.client.associations().refresh().await;
            hubs.deliver_series().await
        };
        let delivery = if hubs.is_member().await? { hubs.with_node(deliver).await } else { deliver.await }?;
        let visibility = self.visibility().await?;
        Ok(VisibilityReport {
            matches: self.match_hidden(&visibility.hidden).await?,
            hubs: delivery.of_visibility(),
            offers_new_number,
            was_narrowed: before.readers == Readers::Everybody && replaces_discretion(&visibility),
            visibility,
        })
    }

    /// The credentials that a publication would withhold, or show by her tick.
    #[doc(hidden)]
    pub async fn withheld(&self, publish: Publish) -> Result<Vec<Withheld>, Error> {
        self.refresh_directories_for(&publish).await?;
        Ok(self.drafted(publish).await?.preview.withheld)
    }

    /// Whether the hide list covers an organisation, by its DID and the name that it states.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn hides_from(&self, did: &Did, name: Option<&str>) -> Result<bool, Error> {
        let name = name.unwrap_or_default().to_owned();
        self.client.call(HidesFrom { did: did.clone(), name, website: String::new() }).await
    }

    /// Organisations for the hide list: the employers of a CV, latest first, and the issuers of certificates that hire.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn hide_offers(&self, employers_in_cv: &Employers) -> Result<Vec<HideOffer>, Error> {
        self.client.call(ListHideOffers { employers: employers_in_cv.clone() }).await
    }

    /// Whom each entry means in the hubs' directories; nothing without a hub. No hub learns the entries.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn match_hidden(&self, entries: &[Hidden]) -> Result<Vec<HiddenMatch>, Error> {
        self.client.call(MatchHidden { entries: entries.to_vec() }).await
    }

    /// The organisations in the hubs' directories whose name or domain contains `text`. No hub learns the text.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn find_organisations(&self, text: &str) -> Result<Vec<Hidden>, Error> {
        self.client.call(FindOrganisations { text: text.to_owned() }).await
    }

    /// The organisations to which her hubs have delivered the profile in the last 90 days, latest first.
    ///
    /// # Errors
    /// When a hub does not answer, since the list would then be incomplete.
    pub async fn seen_by(&self) -> Result<Vec<Sighting>, Error> {
        let (hubs, view) = (self.client.hub(), self.client.home()?.keys()?.view);
        let own = self.hubs().await?;
        let ask = async {
            let mut all: Vec<Sighting> = Vec::new();
            for one in &own {
                let Response::SeenBy(sightings) = hubs.order(&one.hub, &view, Action::SeenBy).await? else {
                    return Err(unexpected());
                };
                all.extend(sightings);
            }
            Ok(all)
        };
        let needs_node = own.iter().any(|one| one.hub.url.is_none());
        let mut all = if needs_node { hubs.with_node(ask).await } else { ask.await }?;
        all.sort_by_key(|one| std::cmp::Reverse(one.day));
        let mut listed = BTreeSet::new();
        all.retain(|one| listed.insert(one.did.clone()));
        Ok(all)
    }

    /// How many employers her first hub has, and what its jobs in an occupation pay. `None` without a hub or an answer.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn outlook(&self, occupation: Option<SkillId>) -> Result<Option<Outlook>, Error> {
        let Some(first) = self.hubs().await?.into_iter().next() else { return Ok(None) };
        let (hubs, view) = (self.client.hub(), self.client.home()?.keys()?.view);
        Ok(match timeout(PATIENCE, hubs.order(&first.hub, &view, Action::Outlook { occupation })).await {
            Ok(Ok(Response::Outlook { employers, own_employers, pay })) => {
                Some(Outlook { employers, own_employers, pay })
            }
            _ => None,
        })
    }
}

/// Whether a text is the legal form of the name before it. Lists are split at commas, and so is "Sample, Inc.".
fn is_rest(typed: &str, all: &[String]) -> bool {
    let word = typed.trim().replace('.', "").to_lowercase();
    all.first().is_some_and(|first| first != typed) && LEGAL_FORMS.split(' ').any(|form| form == word)
}

/// Whether a hub hides the profile from somebody, which does better what the discreet switch is for.
pub(super) fn replaces_discretion(visibility: &Visibility) -> bool {
    visibility.readers != Readers::Everybody && !visibility.hidden.is_empty()
}
