//! The jobs and courses that a home has posted, and their keys.

use std::{collections::BTreeSet, ops::Range};

use knackmesh_protocol::{
    advert,
    growth::Need,
    hub::postings::{Renewal, renewals},
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{ADVERT_TEXT_BYTES_MAX, NOTICE_URL_BYTES_MAX, SERIES_LENGTH_MAX, WORDING_BYTES_MAX},
    notice::{Announced, Notice},
    posting::{Details, NO_PAGE},
    retention,
    role::Role,
    signed::Signed,
    text::shown,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit,
        inquiry::details::OrganisationProfile,
        jobs::{
            PostingOptions,
            hosting::{HostingReceipt, WithdrawnPosting},
        },
    },
    clock::now,
    service::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

/// What the owner announced, as it is kept.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Own {
    /// The number of the next key.
    pub next: u32,
    /// How many restores from the journal `next` has skipped keys for.
    #[serde(default)]
    pub lost_tails: u32,
    /// What is announced now.
    pub notices: Vec<OwnNotice>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub withdrawn: Vec<WithdrawnPosting>,
    /// Whether the workspace's hub has barred it, and so gets a tombstone for each posting.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_suspended: bool,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct OwnNotice {
    /// The number of its key.
    pub number: u32,
    pub notice: Signed<Notice>,
    /// Whether it is meant for its hub's job board.
    #[serde(default)]
    pub board: bool,
    /// The employer's period. Postings of earlier releases have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keep_days: Option<u32>,
    /// What its hub last answered.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub receipt: Option<HostingReceipt>,
}

pub(crate) const SETTING: Key<Own> = records::NOTICES.of();

impl OwnNotice {
    pub fn key(&self) -> PublicKey {
        self.notice.body().view()
    }

    pub fn details(&self) -> Details {
        Details::split(self.notice.body().content().page().unwrap_or_default()).1
    }

    /// A posting with a closing date is open until then, even if its lease ran out while the node was stopped.
    pub fn is_open(&self, at: Timestamp) -> bool {
        at < self.ends()
    }

    pub fn ends(&self) -> Timestamp {
        self.details().end().unwrap_or(self.notice.body().expires())
    }

    /// The middle of its lease, if its closing date is after the end of that.
    pub fn renews_at(&self) -> Option<Timestamp> {
        let body = self.notice.body();
        (body.expires() < self.details().end()?).then(|| body.issued().plus_ms(self.lease_ms().div_ceil(2)))
    }

    /// The length of its next lease, if that is due.
    pub fn renewal_ms(&self, at: Timestamp) -> Option<u64> {
        let left_ms = self.details().end()?.since_ms(at);
        (self.renews_at()? <= at && left_ms > 0).then(|| self.lease_ms().min(left_ms))
    }

    /// The latest of the leases that its hub announces by itself, if one is due.
    pub fn hosted_renewal(&self, at: Timestamp) -> Option<Renewal> {
        self.details().hub_node?;
        renewals(self.notice.body()).take_while(|renewal| renewal.issued <= at).last()
    }

    /// The greatest sequence that may have been signed, also for a hub.
    pub fn ceiling(&self) -> u64 {
        let ahead = if self.details().hub_node.is_some() { SERIES_LENGTH_MAX as u64 } else { 0 };
        self.notice.body().sequence().saturating_add(ahead)
    }

    /// What its hub, if it has one, is told when it is withdrawn.
    pub fn withdrawal(&self) -> Option<WithdrawnPosting> {
        Some(WithdrawnPosting {
            hub: self.details().hub_node?,
            posting: self.key(),
            title: shown(self.notice.body().content().title()),
            ends: self.ends(),
            last: self.ceiling(),
            is_confirmed: false,
        })
    }

    /// The length of a lease that replaces the present one at once.
    pub fn replacement_ms(&self, at: Timestamp) -> u64 {
        self.lease_ms().min(self.ends().since_ms(at))
    }

    fn lease_ms(&self) -> u64 {
        self.notice.body().expires().since_ms(self.notice.body().issued())
    }
}

/// The employer's period and the retention of a posting that is open until `closes`. An edit keeps both unless another
/// period is `chosen`, because new terms refuse the applications that are under way.
pub(crate) fn retention_terms(
    earlier: Option<&OwnNotice>,
    chosen: Option<u32>,
    closes: Timestamp,
) -> (Option<u32>, u32) {
    let unchanged = earlier.filter(|own| chosen.is_none() || chosen == own.keep_days);
    unchanged.and_then(|own| Some((own.keep_days, own.details().retention_days?))).unwrap_or_else(|| {
        let keep_days = chosen.unwrap_or(PostingOptions::KEEP_DAYS);
        (Some(keep_days), retention::days(now(), closes, keep_days))
    })
}

/// The content with `hub` in its details. One whose URL has no room for that stays as it is.
pub(crate) fn naming_hub(content: &Announced, hub: Option<&NodeId>) -> Announced {
    let (page, mut details) = Details::split(content.page().unwrap_or_default());
    if page.is_empty() || details.hub_node.as_ref() == hub {
        return content.clone();
    }
    details.hub_node = hub.cloned();
    make_room(&mut details, page);
    let url = if details == Details::default() { page.to_owned() } else { details.join(page) };
    content.clone().with_page(url).unwrap_or_else(|_| content.clone())
}

/// Adds the advert's words for pay and needs, as far as the URL has room.
pub(crate) fn add_wording(details: &mut Details, role: &Role, options: &PostingOptions, page: &str) {
    details.pay_wording = options.pay_wording.clone().filter(|_| role.pay().is_none());
    details.quotations = role
        .must()
        .iter()
        .chain(role.nice())
        .map(|need| quotation(need, options).unwrap_or_default())
        .collect();
    make_room(details, page);
}

/// Where the posted text has the advert's words for a need.
fn quotation(need: &Need, options: &PostingOptions) -> Option<Range<usize>> {
    let (_, words) = options.wordings.iter().find(|(skills, _)| skills == need.any_of())?;
    let start = options.text.replace('\n', " ").find(words.as_str())?;
    (words.len() <= WORDING_BYTES_MAX).then_some(start..start + words.len())
}

/// Drops the advert's words as far as the URL has no room for them: the last quotations first, then the pay.
fn make_room(details: &mut Details, page: &str) {
    let is_full = |details: &Details| details.join(page).len() > NOTICE_URL_BYTES_MAX;
    while details.quotations.last().is_some_and(|last| last.is_empty() || is_full(details)) {
        details.quotations.pop();
    }
    if is_full(details) {
        details.pay_wording = None;
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// A job or course with its details in its page. A job of an organisation with a contact takes applications.
    pub(crate) fn with_details(
        &self,
        content: Announced,
        options: &PostingOptions,
        organisation: Option<&OrganisationProfile>,
        (posted, retention_days): (Timestamp, u32),
    ) -> Result<Announced, Error> {
        let stated = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        let mut details = Details {
            organisation: organisation.and_then(|own| stated(&own.name)),
            contact: stated(&self.signed_contact(organisation.map_or("", |own| &own.contact))?),
            ..Details::default()
        };
        (details.town, details.hours, details.closes) = (options.town, options.hours, options.closes);
        (details.posted, details.hub_node) = (Some(posted), self.posting_hub()?);
        details.applies_outside = options.apply_url.is_some();
        if content.is_role() && details.contact.is_some() && !details.applies_outside {
            details.node = Some(self.identity.node_id.clone());
            details.retention_days = Some(retention_days);
        }
        let title = shown(content.title());
        if options.text.len() > ADVERT_TEXT_BYTES_MAX {
            let message = format!("{title}: the advert has more than {ADVERT_TEXT_BYTES_MAX} bytes");
            return Err(Error::new(Exit::Usage, message, "shorten its text").with_code(Code::ADVERT_TOO_LONG));
        }
        if !options.text.is_empty() {
            details.node = Some(self.identity.node_id.clone());
            details.text = Some(advert::digest(&options.text));
        }
        let takes_enrolments = !content.is_role()
            && details.contact.is_some()
            && details.organisation.is_some()
            && (options.takes_enrolments || content.page().is_none_or(|page| Details::page(page) == NO_PAGE));
        let website = organisation.and_then(|own| stated(&own.website));
        let page = options.apply_url.as_deref().or(content.page()).map(str::to_owned).or(website);
        let Some(page) = page.or_else(|| details.contact.as_ref().map(|_| NO_PAGE.to_owned())) else {
            let hint = "give an application or registration URL, or set your organisation's name and contact";
            return Err(Error::new(Exit::Usage, format!("{title}: nobody could apply or register"), hint)
                .with_code(Code::ORGANISATION_NEEDED));
        };
        if takes_enrolments {
            if let Announced::Offer(offer) = &content {
                self.require_authority_for(offer)?;
            }
            let mut with_node = details.clone();
            (with_node.node, with_node.takes_enrolments) = (Some(self.identity.node_id.clone()), true);
            if with_node.join(&page).len() <= NOTICE_URL_BYTES_MAX {
                details = with_node;
            }
        }
        // A node that takes connections can do without its hub.
        if details.join(&page).len() > NOTICE_URL_BYTES_MAX && self.used_hubs()?.is_empty() {
            details.hub_node = None;
        }
        if let Announced::Role(role) = &content {
            add_wording(&mut details, role, options, &page);
        }
        content.with_page(details.join(&page)).map_err(|e| {
            let hint = "correct the URL, or shorten it or your organisation's name and contact";
            Error::new(Exit::Usage, format!("{title}: {e}, with the posting's details"), hint)
                .with_code(Code::POSTING_URL_INVALID)
        })
    }

    /// The hub that the home's postings name: its first hub, else the first that it joined as an employer.
    pub(crate) fn posting_hub(&self) -> Result<Option<NodeId>, Error> {
        // A hub that has lost the mailbox comes last.
        match self.used_hubs()?.into_iter().min_by_key(|one| one.is_lost) {
            Some(own) => Ok(Some(own.hub.node)),
            None => Ok(self.joined_hubs()?.into_iter().next().map(|joined| joined.hub.node)),
        }
    }

    /// Asks for the text of an own posting, or one that was fetched, by its digest.
    #[operation(name = GetStoredAdvert, tuple)]
    pub(crate) fn stored_advert(&self, digest: Id) -> Result<Option<String>, StoreError> {
        match self.store.own_advert(digest, now())? {
            Some(text) => Ok(Some(text)),
            None => self.store.fetched_advert(digest),
        }
    }

    pub(crate) fn own_notices(&self) -> Result<Own, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    pub(crate) fn own_posting_ids(&self) -> Result<BTreeSet<Id>, StoreError> {
        Ok(self.own_notices()?.notices.iter().map(|own| own.notice.id()).collect())
    }

    pub(crate) fn notice_key(&self, number: u32) -> SecretKey {
        self.identity.root.of_notice(number)
    }

    /// Keeps a text that was fetched and checked against its digest.
    #[operation]
    fn store_advert(&mut self, digest: Id, text: String) -> Result<(), Error> {
        Ok(self.store.add_fetched_advert(digest, &text)?)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{growth::Need, limits::LEASE_MAX_MS, role::RoleDraft, terms::Availability};

    use super::*;

    const DAY_MS: u64 = 24 * 3600 * 1000;

    #[test]
    fn a_posting_is_renewed_until_its_closing_date_and_no_longer() {
        let day = |days: u64| Timestamp::from_unix_ms((20_000 + days) * DAY_MS);
        let posting = |closes: Option<u64>| {
            let details = Details {
                closes: closes.map(|closes| Availability::from_now(day(closes))),
                ..Details::default()
            };
            let (must, apply) = (vec![Need::of("urn:a".parse().unwrap())], Some(details.join(NO_PAGE)));
            let role =
                Role::try_from(RoleDraft { title: "Nurse".into(), must, apply, ..RoleDraft::default() });
            let (content, key) = (Announced::Role(Box::new(role.unwrap())), SecretKey::from_seed([1; 32]));
            OwnNotice {
                number: 0,
                notice: Notice::sign(content, &key, &key, 1, LEASE_MAX_MS, day(0)).unwrap(),
                board: false,
                keep_days: None,
                receipt: None,
            }
        };
        let dated = posting(Some(30));
        let renewals = [1, 4, 20, 29, 31].map(|at| dated.renewal_ms(day(at)).map(|ms| ms / DAY_MS));
        assert_eq!(renewals, [None, Some(7), Some(7), Some(2), None]);
        assert!(dated.is_open(day(30)) && !dated.is_open(day(31)));
        assert!(posting(None).renewal_ms(day(6)).is_none() && !posting(None).is_open(day(7)));
    }
}
