//! Applying to a posted job: the applicant sends her summary, and the employer answers with an ordinary inquiry.
//!
//! Specification: `spec/application.md`.

use serde::{Deserialize, Serialize};

use crate::{
    consent::{Consent, Present},
    former::{
        self, Format2,
        inquiry::{EncodedApply, FormerUndertaking},
    },
    id::{Id, NodeId},
    inquiry::{Disclosure, Inquiry, InquiryDraft, InquiryError, Job, Nonce, Undertaking},
    key::{Did, PublicKey, SecretKey},
    letter::{Invitation, Letter, Tidings},
    limits::{APPLICATION_REPLY_MS, LEASE_MIN_MS},
    peer::PublishError,
    signed::Signed,
    summary::{Applicant, Content, Reach, Summary},
    time::Timestamp,
};

/// An application.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "EncodedApply", into = "EncodedApply")]
pub struct Apply {
    /// The key of the posting.
    pub posting: PublicKey,
    /// The job title that the applicant was shown.
    pub title: String,
    /// The terms that she was shown.
    pub terms: Undertaking,
    /// Her profile. Sending the same one again is the same application.
    pub summary: Signed<Summary>,
    /// The terms as 0.6.0 encoded them, if it made this application.
    pub(crate) former: Option<Box<FormerUndertaking>>,
}

/// The employer's answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Applied {
    /// An inquiry about the job, which she accepts.
    Inquiry(Box<Signed<Inquiry>>),
    /// The node has no such posting that is open.
    Closed,
    /// The posting's title or terms are no longer those that she was shown.
    Changed,
}

/// An application with the applicant's acceptance of the inquiry that will answer it: see [`Apply::inquiry`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Complete {
    /// The application.
    pub apply: Apply,
    /// Her name, contact and message.
    pub acceptance: Signed<Letter>,
    /// The credentials that she shows.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disclosure: Option<Box<Disclosure>>,
}

impl Complete {
    /// An application and its acceptance.
    pub fn new(apply: Apply, acceptance: Signed<Letter>, disclosure: Option<Box<Disclosure>>) -> Complete {
        Complete { apply, acceptance, disclosure }
    }

    /// The employer's signature on the inquiry that its posting offers, if that is what the applicant has accepted.
    ///
    /// # Panics
    /// When `employer` is not the seeker of `offered`.
    pub fn countersign(&self, offered: Inquiry, employer: &SecretKey) -> Option<Signed<Inquiry>> {
        let former = former::inquiry::countersign(&offered, self.acceptance.body().inquiry(), employer);
        Some(former.unwrap_or_else(|| Signed::sign(offered, employer))).filter(|signed| self.accepts(signed))
    }

    /// Whether its letter is the applicant's acceptance of this very inquiry.
    pub fn accepts(&self, inquiry: &Signed<Inquiry>) -> bool {
        let (letter, asked) = (self.acceptance.body(), inquiry.body());
        letter.inquiry() == inquiry.id()
            && letter.is_for(asked.seeker(), asked)
            && matches!(letter.tidings(), Tidings::Accepted { .. })
    }
}

/// An inquiry that its employer has yet to sign, for writing an acceptance. It has the final id, and no node decodes it.
#[doc(hidden)]
pub fn provisional(inquiry: Inquiry) -> Signed<Inquiry> {
    Signed::unsigned(inquiry)
}

impl Apply {
    /// The inquiry by which `employer` answers a [`Complete`] application. Both sides derive it, `job` from the posting.
    ///
    /// # Errors
    /// When a part is out of bounds.
    pub fn inquiry(&self, employer: PublicKey, node: NodeId, job: Job) -> Result<Inquiry, InquiryError> {
        let summary = self.summary.body();
        let skills = summary.content().claims().iter().map(|claim| claim.skill().clone()).collect();
        let nonce = Nonce(Id::of(&[self.posting.as_bytes(), &self.summary.id().0[..]].concat()).0);
        let issued = summary.issued();
        let invitation = Invitation {
            node,
            role: self.title.clone(),
            job,
            text: String::new(),
            project: None,
            organisation: None,
        };
        Inquiry::try_from(InquiryDraft {
            format: Format2,
            seeker: employer,
            view: summary.view(),
            summary: self.summary.id(),
            skills,
            undertaking: self.terms.clone(),
            nonce,
            log_proofs: false,
            issued,
            reply_by: issued.plus_ms(APPLICATION_REPLY_MS),
            invitation: Some(Box::new(invitation)),
        })
    }

    /// An application to a posting as it was shown.
    pub fn new(posting: PublicKey, title: String, terms: Undertaking, summary: Signed<Summary>) -> Apply {
        Apply { posting, title, terms, summary, former: None }
    }

    /// Whether an inquiry is the employer's, about this application, on the terms that were shown.
    pub fn is_answered_by(&self, inquiry: &Inquiry, employer: &Did, node: &NodeId) -> bool {
        inquiry.seeker().did() == *employer
            && (inquiry.view(), inquiry.summary()) == (self.summary.body().view(), self.summary.id())
            && *inquiry.undertaking() == self.terms
            && inquiry.invitation().is_some_and(|asked| asked.node == *node && asked.role == self.title)
    }
}

/// Signs a summary for one application. `node` is the applicant's own, or the hub of a member. Somebody without a profile
/// sends the default content.
///
/// # Errors
/// When the content is too large.
pub fn sign_summary(
    content: Content,
    view: &SecretKey,
    applicant: Applicant,
    node: NodeId,
    now: Timestamp,
) -> Result<Signed<Summary>, PublishError> {
    let consent = Signed::sign(Consent::give(view.public(), content, Present::Ask, now, LEASE_MIN_MS)?, view);
    Ok(Signed::sign(Summary::allowed_by(&consent, 0, Reach::Direct(node), now, Some(applicant))?, view))
}

/// Whether a summary is that of an application which a hub forwarded for its member.
pub fn is_of_member(summary: &Summary) -> bool {
    summary.application() == Some(Applicant::Member)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{skill::Level, summary::Terms, vocabulary::Vocabulary};

    #[test]
    fn only_an_application_may_be_without_a_profile() {
        let (now, view) = (Timestamp::from_unix_ms(1_800_000_000_000), SecretKey::from_seed([1; 32]));
        let node = NodeId::of(&view.public());
        let sent = sign_summary(Content::default(), &view, Applicant::Member, node.clone(), now).unwrap();
        let read = Signed::<Summary>::decode(&sent.encode()).unwrap();
        assert!(read == sent && is_of_member(read.body()) && read.body().issued() == now);

        let consent =
            Consent::give(view.public(), Content::default(), Present::Ask, now, LEASE_MIN_MS).unwrap();
        assert!(Summary::new(&Signed::sign(consent, &view), 1, Reach::Direct(node), now).is_err());
    }

    #[test]
    fn only_the_inquiry_that_was_promised_answers_an_application() {
        let now = Timestamp::from_unix_ms(1_800_000_000_000);
        let [view, employer] = [1, 2].map(|seed| SecretKey::from_seed([seed; 32]));
        let (node, bare) = (NodeId::of(&employer.public()), [("urn:skill:a".parse().unwrap(), Level::MIN)]);
        let (content, _) =
            Content::draft(&[], &bare, Terms::default(), &Vocabulary::sample(), &view).unwrap();
        let summary = sign_summary(content, &view, Applicant::Node, NodeId::of(&view.public()), now).unwrap();
        assert!(![now.minus_ms(1), now].into_iter().any(|at| summary.body().is_current(at)));

        let terms = |retention_days| Undertaking {
            purpose: "p".into(),
            retention_days,
            contact: "c".into(),
            host: None,
        };
        let inquiry = |days, role: &str| {
            let (skills, until) = (vec![bare[0].0.clone()], now.plus_ms(1000));
            let asked =
                Inquiry::new(employer.public(), &summary, skills, terms(days), Nonce([0; 32]), now, until);
            let invitation = Invitation {
                node: node.clone(),
                role: role.into(),
                job: Job::default(),
                text: String::new(),
                project: None,
                organisation: None,
            };
            asked.unwrap().inviting(invitation, until).unwrap()
        };
        let apply = Apply::new(view.public(), "Nurse".into(), terms(30), summary.clone());
        assert!(apply.is_answered_by(&inquiry(30, "Nurse"), &employer.did(), &node));
        let offered = |place: &str| {
            let job = Job { place: place.into(), ..Job::default() };
            apply.inquiry(employer.public(), node.clone(), job).unwrap()
        };
        let accepted = Tidings::Accepted {
            name: String::new(),
            contact: String::new(),
            text: String::new(),
            answers: Vec::new(),
        };
        let letter = Letter::write(&provisional(offered("")), view.public(), 1, now, accepted).unwrap();
        let complete = Complete::new(apply.clone(), Signed::sign(letter, &view), None);
        assert!(apply.is_answered_by(&offered(""), &employer.did(), &node) && offered("").issued() == now);
        assert_eq!(complete.countersign(offered(""), &employer), Some(Signed::sign(offered(""), &employer)));
        assert_eq!(complete.countersign(offered("Leeds"), &employer), None);
        assert!(Signed::<Inquiry>::decode(&provisional(offered("")).encode()).is_err());
        assert!(!apply.is_answered_by(&inquiry(365, "Nurse"), &employer.did(), &node));
        assert!(!apply.is_answered_by(&inquiry(30, "Cook"), &employer.did(), &node));
        assert!(!apply.is_answered_by(&inquiry(30, "Nurse"), &view.did(), &node));
        assert!(!apply.is_answered_by(&inquiry(30, "Nurse"), &employer.did(), &NodeId::of(&view.public())));
    }
}
