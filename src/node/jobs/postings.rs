//! The jobs and courses that a home has posted, and their keys.

use std::{collections::BTreeSet, ops::Range};

use knackmesh_protocol::{
    advert,
    former::notice::is_lifted,
    growth::Need,
    hub::postings::{Renewal, renewals},
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::{ADVERT_TEXT_BYTES_MAX, SERIES_LENGTH_MAX, WORDING_BYTES_MAX},
    notice::{Announced, Notice, Posting},
    place::Town,
    posting::Details,
    retention,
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
    open_home::OpenHome,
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
    /// Jobs that were withdrawn before their end, the latest last. One that is posted again keeps its key, and so its address.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paused: Vec<OwnNotice>,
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

impl Own {
    /// Makes a paused job one of `notices` again, and returns its place there.
    pub fn resume(&mut self, paused: usize) -> usize {
        let job = self.paused.remove(paused);
        self.withdrawn.retain(|one| one.posting != job.key());
        self.notices.push(job);
        self.notices.len() - 1
    }
}

impl OwnNotice {
    pub fn key(&self) -> PublicKey {
        self.notice.body().view()
    }

    pub fn details(&self) -> &Details {
        self.notice.body().details()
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

    /// The latest of the leases that its hub announces by itself, if one is due. Those of format 1 cannot be signed again.
    pub fn hosted_renewal(&self, at: Timestamp) -> Option<Renewal> {
        self.details().hub_node.as_ref()?;
        let due = renewals(self.notice.body()).take_while(|renewal| renewal.issued <= at).last();
        due.filter(|_| !is_lifted(&self.notice))
    }

    /// The greatest sequence that may have been signed, also for a hub.
    pub fn ceiling(&self) -> u64 {
        let ahead = if self.details().hub_node.is_some() { SERIES_LENGTH_MAX as u64 } else { 0 };
        self.notice.body().sequence().saturating_add(ahead)
    }

    /// What its hub, if it has one, is told when it is withdrawn.
    pub fn withdrawal(&self) -> Option<WithdrawnPosting> {
        Some(WithdrawnPosting {
            hub: self.details().hub_node.clone()?,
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

/// The posting with `hub` in its details.
pub(crate) fn naming_hub(mut posting: Posting, hub: Option<&NodeId>) -> Posting {
    posting.details.hub_node = hub.cloned();
    posting
}

/// The details that follow from `options` alone.
pub(crate) fn stated_details(content: &Announced, options: &PostingOptions, posted: Timestamp) -> Details {
    let role = match content {
        Announced::Role(role) => Some(role),
        Announced::Offer(_) => None,
    };
    let needs = role.into_iter().flat_map(|role| role.must().iter().chain(role.nice()));
    let mut quotations: Vec<_> = needs.map(|need| quotation(need, options).unwrap_or_default()).collect();
    quotations.truncate(quotations.iter().rposition(|at| !at.is_empty()).map_or(0, |last| last + 1));
    let pay_wording =
        options.pay_wording.as_deref().filter(|_| role.is_some_and(|role| role.pay().is_none()));
    Details {
        town_id: options.town.map(Town::id),
        hours: options.hours,
        posted: Some(posted),
        closes: options.closes,
        closes_offset: options.closes.map(|day| crate::clock::zone().offset_ending(day)).unwrap_or_default(),
        text: (!options.text.is_empty()).then(|| advert::digest(&options.text)),
        pay_wording: pay_wording.map(shown).filter(|words| !words.is_empty()),
        quotations,
        questions: options.questions.clone(),
        applies_outside: options.apply_url.is_some(),
        ..Details::default()
    }
}

/// Where the posted text has the advert's words for a need.
fn quotation(need: &Need, options: &PostingOptions) -> Option<Range<usize>> {
    let (_, words) = options.wordings.iter().find(|(skills, _)| skills == need.any_of())?;
    let start = options.text.replace('\n', " ").find(words.as_str())?;
    (words.len() <= WORDING_BYTES_MAX).then_some(start..start + words.len())
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// A job or course with its details. A job of an organisation with a contact takes applications.
    pub(crate) fn with_details(
        &self,
        content: Announced,
        options: &PostingOptions,
        organisation: Option<&OrganisationProfile>,
        (posted, keep_days, retention_days): (Timestamp, Option<u32>, u32),
    ) -> Result<Posting, Error> {
        let title = shown(content.title());
        if options.text.len() > ADVERT_TEXT_BYTES_MAX {
            let message = format!("{title}: the advert has more than {ADVERT_TEXT_BYTES_MAX} bytes");
            return Err(Error::new(Exit::Usage, message, "shorten its text").with_code(Code::ADVERT_TOO_LONG));
        }
        let stated = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
        let contact = organisation.and_then(|own| stated(&own.contact));
        let mut details = Details {
            organisation: organisation.and_then(|own| stated(&own.name)),
            host: self.host()?.filter(|_| contact.is_some()),
            contact,
            hub_node: self.posting_hub()?,
            ..stated_details(&content, options, posted)
        };
        let website = organisation.and_then(|own| stated(&own.website));
        let page = options.apply_url.as_deref().or(content.page()).map(str::to_owned).or(website);
        if page.is_none() && details.contact.is_none() {
            let hint = "give an application or registration URL, or set your organisation's name and contact";
            return Err(Error::new(Exit::Usage, format!("{title}: nobody could apply or register"), hint)
                .with_code(Code::ORGANISATION_NEEDED));
        }
        match &content {
            _ if details.contact.is_none() => {}
            Announced::Role(_) if !details.applies_outside => {
                (details.retention_days, details.keep_days) = (Some(retention_days), keep_days);
            }
            Announced::Offer(offer)
                if details.organisation.is_some()
                    && (options.takes_enrolments || offer.register().is_none()) =>
            {
                self.require_authority_for(offer)?;
                details.takes_enrolments = true;
            }
            Announced::Role(_) | Announced::Offer(_) => {}
        }
        let is_asked = details.retention_days.is_some() || details.takes_enrolments || details.text.is_some();
        details.node = is_asked.then(|| self.identity.node_id.clone());
        let content = content.with_page(page).map_err(|e| {
            Error::new(Exit::Usage, format!("{title}: {e}"), "correct the URL")
                .with_code(Code::POSTING_URL_INVALID)
        })?;
        Ok(Posting { content, details })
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

    /// Ends withdrawn jobs for good, so that the next posting is another vacancy.
    pub(crate) fn forget_paused(&self, keys: &[PublicKey]) -> Result<(), StoreError> {
        let mut own = self.own_notices()?;
        if own.paused.extract_if(.., |job| keys.contains(&job.key())).count() > 0 {
            self.store.put(SETTING, &own)?;
        }
        Ok(())
    }

    pub(crate) fn own_posting_ids(&self) -> Result<BTreeSet<Id>, StoreError> {
        Ok(self.own_notices()?.notices.iter().map(|own| own.notice.id()).collect())
    }

    pub(crate) fn notice_key(&self, number: u32) -> SecretKey {
        self.identity.root.of_notice(number)
    }

    /// Keeps a text that was fetched and checked against its digest.
    #[operation(role = Anyone)]
    fn store_advert(&mut self, digest: Id, text: String) -> Result<(), Error> {
        Ok(self.store.add_fetched_advert(digest, &text)?)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use knackmesh_protocol::{
        growth::Need,
        limits::LEASE_MAX_MS,
        role::{Role, RoleDraft},
        time::Day,
    };

    use super::*;

    const DAY_MS: u64 = 24 * 3600 * 1000;

    #[test]
    fn a_posting_is_renewed_until_its_closing_date_and_no_longer() {
        let day = |days: u64| Timestamp::from_unix_ms((20_000 + days) * DAY_MS);
        let posting = |closes: Option<u64>| {
            let details =
                Details { closes: closes.map(|closes| Day::in_utc(day(closes))), ..Details::default() };
            let (must, apply) =
                (vec![Need::of("urn:a".parse().unwrap())], Some("https://a.example/".to_owned()));
            let role =
                Role::try_from(RoleDraft { title: "Nurse".into(), must, apply, ..RoleDraft::default() });
            let (content, key) = (Announced::Role(Box::new(role.unwrap())), SecretKey::from_seed([1; 32]));
            OwnNotice {
                number: 0,
                notice: Notice::sign(Posting { content, details }, &key, &key, 1, LEASE_MAX_MS, day(0))
                    .unwrap(),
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
