//! The details of a posting: what a [`Notice`](crate::notice::Notice) says besides its role or offer.
//!
//! Specification: `spec/notice.md`, "Details".

use std::ops::{Not, Range};

use serde::{Deserialize, Serialize};

use crate::{
    id::{Id, NodeId},
    inquiry::{OrText, Purpose, Undertaking, is_host},
    key::{Did, SecretKey, Signature},
    limits::{
        ADVERT_TEXT_BYTES_MAX, NOTICE_DETAIL_BYTES_MAX, PAY_WORDING_BYTES_MAX, ROLE_NEEDS_MAX,
        WORDING_BYTES_MAX,
    },
    place::{Hours, Town},
    text::shown,
    time::{Day, Offset, Timestamp},
};

/// What a hub signs before the DID of an employer whose jobs it lists.
const ENDORSEMENT: &[u8] = b"knackmesh/1 outside employer\0";

/// What a posting says besides its role or offer. Each part is only the word of whoever signed it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Details {
    /// The name of the employer or school.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organisation: Option<String>,
    /// The GeoNames id of [`Details::town`]. A reader's gazetteer may lack it, and decoding does not load that.
    #[serde(rename = "town", skip_serializing_if = "Option::is_none")]
    pub town_id: Option<u32>,
    /// Full or part time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hours: Option<Hours>,
    /// When it was first posted. Renewals and edits keep it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub posted: Option<Timestamp>,
    /// The last day on which it is open.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closes: Option<Day>,
    /// The offset from UTC in which that day ends.
    #[serde(skip_serializing_if = "Offset::is_utc")]
    pub closes_offset: Offset,
    /// The node that takes applications and serves the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// Where people reach the organisation, also about their data.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// The domain of the hub that runs the organisation's home, and can read what is sent to it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
    /// For how many days an application is kept at most.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// For how many days after the closing day an application is kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub keep_days: Option<u32>,
    /// The [digest](crate::advert::digest) of the advert's text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<Id>,
    /// The hub that stands in for `node` while that is offline or takes no connections.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hub_node: Option<NodeId>,
    /// Whether `node` takes [enrolments](crate::enrolment) in this course.
    #[serde(skip_serializing_if = "Not::not")]
    pub takes_enrolments: bool,
    /// The pay as the advert words it, where the role's range cannot state it: `from £40,000 a year`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay_wording: Option<String>,
    /// For the role's needs in order, required ones first: the bytes of the advert's text that name each. Empty where none do.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub quotations: Vec<Range<usize>>,
    /// What applicants are asked, to answer by yes or no.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<String>,
    /// Whether people apply on the posting's page.
    #[serde(skip_serializing_if = "Not::not")]
    pub applies_outside: bool,
    /// The domain from which a hub has the job.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// The signature by which `hub_node` says that it lists this employer's jobs itself. It confirms no name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub endorsement: Option<Signature>,
}

/// Why details are illegal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IllegalDetails {
    /// A name, a contact or a domain is blank, too long, or more than a line.
    #[error("a name, a contact or a domain is one line of 1 to {NOTICE_DETAIL_BYTES_MAX} bytes")]
    Text,
    /// The pay's words are too many, or not all visible.
    #[error("pay in words is one line of 1 to {PAY_WORDING_BYTES_MAX} bytes")]
    Pay,
    /// There are more quotations than needs, or one lies outside every advert.
    #[error("a need has one quotation, of at most {WORDING_BYTES_MAX} bytes of the advert")]
    Quotation,
    /// There are too many screening questions, or one is blank, too long or repeated.
    #[error("the screening questions are out of bounds")]
    Questions,
}

impl Details {
    /// Where the work or the course is.
    pub fn town(&self) -> Option<Town> {
        self.town_id.and_then(Town::by_id)
    }

    pub(crate) fn check(&self) -> Result<(), IllegalDetails> {
        let texts = [&self.organisation, &self.contact, &self.source];
        if !texts.into_iter().flatten().all(|text| is_line(text)) || !self.host.as_deref().is_none_or(is_host)
        {
            return Err(IllegalDetails::Text);
        }
        let is_pay =
            |words: &str| (1..=PAY_WORDING_BYTES_MAX).contains(&words.len()) && shown(words) == words;
        if !self.pay_wording.as_deref().is_none_or(is_pay) {
            return Err(IllegalDetails::Pay);
        }
        if self.quotations.len() > 2 * ROLE_NEEDS_MAX || !self.quotations.iter().all(is_quotation) {
            return Err(IllegalDetails::Quotation);
        }
        if crate::screening::are_legal(&self.questions) { Ok(()) } else { Err(IllegalDetails::Questions) }
    }

    /// The posting's `page`, if Apply leads there.
    pub fn outside_link<'p>(&self, page: Option<&'p str>) -> Option<&'p str> {
        page.filter(|_| self.applies_outside && self.application_terms().is_none())
    }

    /// Names the hub whose node key is `hub`, with its endorsement of the DID that signs the posting.
    pub fn endorse(&mut self, by: &Did, hub: &SecretKey) {
        self.hub_node = Some(NodeId::of(&hub.public()));
        self.endorsement = Some(hub.sign(&[ENDORSEMENT, by.as_str().as_bytes()].concat()));
    }

    /// Whether `hub_node` has endorsed the DID that signs the posting.
    pub fn is_endorsed(&self, by: &Did) -> bool {
        let signed = self.hub_node.as_ref().and_then(NodeId::key).zip(self.endorsement);
        signed.is_some_and(|(hub, signature)| {
            hub.verify(&[ENDORSEMENT, by.as_str().as_bytes()].concat(), &signature).is_ok()
        })
    }

    /// Sets the closing day, and the offset in which it ends.
    pub fn close_on(&mut self, day: Day, offset: Offset) {
        (self.closes, self.closes_offset) = (Some(day), offset);
    }

    /// The end of the closing day.
    pub fn end(&self) -> Option<Timestamp> {
        self.closes.map(|day| self.closes_offset.end_of(day))
    }

    /// The node that takes applications and the terms on which it does, if both are stated and legal.
    pub fn application_terms(&self) -> Option<(NodeId, Undertaking)> {
        let (contact, retention_days) = (self.contact.clone()?, self.retention_days?);
        let host = self.host.clone();
        let terms =
            Undertaking { purpose: OrText::Value(Purpose::Application), retention_days, contact, host };
        terms.check().ok()?;
        Some((self.node.clone()?, terms))
    }

    /// The same for somebody who applies at this time. Her retention ends with the period after the closing day.
    pub fn application_terms_at(&self, now: Timestamp) -> Option<(NodeId, Undertaking)> {
        let (node, mut terms) = self.application_terms()?;
        if let Some((closes, keep_days)) = self.end().zip(self.keep_days) {
            terms.retention_days = terms.retention_days.min(crate::retention::days(now, closes, keep_days));
        }
        Some((node, terms))
    }
}

pub(crate) fn is_line(text: &str) -> bool {
    text.len() <= NOTICE_DETAIL_BYTES_MAX && !text.trim().is_empty() && !text.contains(char::is_control)
}

pub(crate) fn is_quotation(at: &Range<usize>) -> bool {
    at.start <= at.end && at.end <= ADVERT_TEXT_BYTES_MAX && at.len() <= WORDING_BYTES_MAX
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_endorsement_holds_for_one_employer_and_one_hub() {
        let [hub, employer, other] = [1, 2, 3].map(|seed| SecretKey::from_seed([seed; 32]));
        let mut details = Details::default();
        details.endorse(&employer.did(), &hub);
        assert!(details.is_endorsed(&employer.did()) && !details.is_endorsed(&other.did()));
        details.hub_node = Some(NodeId::of(&other.public()));
        assert!(!details.is_endorsed(&employer.did()));
    }

    #[test]
    fn texts_and_quotations_are_bounded() {
        let check = |edit: fn(&mut Details)| {
            let mut details = Details::default();
            edit(&mut details);
            details.check()
        };
        assert_eq!(check(|d| d.quotations = vec![9..69; 2 * ROLE_NEEDS_MAX]), Ok(()));
        assert_eq!(check(|d| d.organisation = Some("Sample\nInn".into())), Err(IllegalDetails::Text));
        assert_eq!(check(|d| d.contact = Some("a".repeat(513))), Err(IllegalDetails::Text));
        assert_eq!(check(|d| d.host = Some("a b".into())), Err(IllegalDetails::Text));
        assert_eq!(check(|d| d.pay_wording = Some("£9\u{202e}0".into())), Err(IllegalDetails::Pay));
        assert_eq!(check(|d| d.quotations = vec![0..0, 9..70]), Err(IllegalDetails::Quotation));
        assert_eq!(check(|d| d.quotations = vec![0..0; 41]), Err(IllegalDetails::Quotation));
    }
}
