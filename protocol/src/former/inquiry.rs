//! Inquiries of format 1.
//!
//! The job was in header lines of the invitation's text, the host at the end of the contact, and the purpose in words.
//! An invitation to a project was a code in the text.
//! A text becomes a value only if the value prints as that very text, so reports and links stay as they were.

use serde::{Deserialize, Serialize};

use crate::{
    application::Apply,
    id::{Id, NodeId},
    inquiry::{Inquiry, InquiryDraft, Job, Nonce, OrText, Purpose, Undertaking, is_host},
    key::{PublicKey, SecretKey},
    letter::Invitation,
    limits::{HEADER_VALUE_BYTES_MAX, INQUIRY_BYTES_MAX},
    money::{Currency, Pay, Per},
    place::Hours,
    signed::{Signed, Statement},
    skill::SkillId,
    summary::Summary,
    text::shown,
    time::Timestamp,
    wire,
};

/// The one claim of somebody who applied without a profile.
pub(super) const NO_PROFILE: &str = "urn:knackmesh:application:no-profile";

/// How a nonce began whose seeker wanted inclusion proofs.
const WANTS_LOG_PROOFS: &[u8] = b"tlog/v1\0";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Former {
    seeker: PublicKey,
    view: PublicKey,
    summary: Id,
    skills: Vec<SkillId>,
    undertaking: FormerUndertaking,
    nonce: Nonce,
    issued: Timestamp,
    reply_by: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    invitation: Option<FormerInvitation>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct FormerUndertaking {
    purpose: String,
    retention_days: u32,
    contact: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct FormerInvitation {
    node: NodeId,
    role: String,
    text: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    organisation: Option<String>,
}

impl Statement for Former {
    const DOMAIN: &'static str = Inquiry::DOMAIN;
    const BYTES_MAX: usize = INQUIRY_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.seeker
    }
}

pub(crate) fn lift(bytes: &[u8]) -> Option<Inquiry> {
    let Former { seeker, view, summary, mut skills, undertaking, nonce, issued, reply_by, invitation } =
        wire::decode(bytes, INQUIRY_BYTES_MAX).ok()?;
    let FormerUndertaking { purpose, retention_days, contact } = undertaking.clone();
    let plain = Undertaking { purpose: purpose.into(), retention_days, contact, host: None };
    plain.check().ok().filter(|()| !skills.is_empty())?;
    let invitation = match invitation {
        Some(FormerInvitation { node, role, text, organisation }) => {
            let plain = Invitation { node, role, job: Job::default(), text, project: None, organisation };
            plain.check().ok()?;
            skills.retain(|skill| skill.as_str() != NO_PROFILE && !super::summary::is_detail_claim(skill));
            let (job, message) = job_in(&plain.text);
            let (project, rest) = super::letter::project_in(message).unzip();
            let text = rest.unwrap_or(message).to_owned();
            Some(Box::new(Invitation { job, text, project, ..plain }))
        }
        None => None,
    };
    let log_proofs = nonce.0.starts_with(WANTS_LOG_PROOFS);
    let (undertaking, format) = (undertaking.lifted(), super::Format2);
    InquiryDraft {
        format,
        seeker,
        view,
        summary,
        skills,
        undertaking,
        nonce,
        log_proofs,
        issued,
        reply_by,
        invitation,
    }
    .try_into()
    .ok()
}

/// Signs the inquiry of format 1 that says what `offered` says, if `accepted` is its id.
///
/// An applicant accepted it by its id, and may never return. So these bytes, which she fixed, are the only statement of
/// format 1 that is still signed.
pub(crate) fn countersign(offered: &Inquiry, accepted: Id, employer: &SecretKey) -> Option<Signed<Inquiry>> {
    let (terms, invitation) = (offered.undertaking(), offered.invitation()?);
    let former = Former {
        seeker: employer.public(),
        view: offered.view(),
        summary: offered.summary(),
        skills: match offered.skills() {
            [] => vec![NO_PROFILE.parse().ok()?],
            skills => skills.to_vec(),
        },
        undertaking: FormerUndertaking {
            purpose: terms.purpose.to_string(),
            retention_days: terms.retention_days,
            contact: terms.contact_line(),
        },
        nonce: offered.nonce(),
        issued: offered.issued(),
        reply_by: offered.reply_by(),
        invitation: Some(FormerInvitation {
            node: invitation.node.clone(),
            role: invitation.role.clone(),
            text: invitation.job.above(""),
            organisation: None,
        }),
    };
    if Id::of(&wire::encode(&former)) != accepted {
        return None;
    }
    Signed::decode(&Signed::sign(former, employer).encode()).ok()
}

/// A purpose in an unsigned record, which has no field for its format.
#[derive(Deserialize)]
#[serde(untagged)]
pub enum StoredPurpose {
    /// Of format 1.
    Words(String),
    /// Of today.
    Typed(OrText<Purpose>),
}

/// An [`Apply`] as it is encoded. One of format 1 keeps its bytes, since the employer's answer names their hash.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct EncodedApply {
    posting: PublicKey,
    title: String,
    terms: EncodedTerms,
    summary: Signed<Summary>,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum EncodedTerms {
    Former(FormerUndertaking),
    Typed(Undertaking),
}

impl From<EncodedApply> for Apply {
    fn from(EncodedApply { posting, title, terms, summary }: EncodedApply) -> Apply {
        let (terms, former) = match terms {
            EncodedTerms::Former(former) => (former.lifted(), Some(Box::new(former))),
            EncodedTerms::Typed(terms) => (terms, None),
        };
        Apply { posting, title, terms, summary, former }
    }
}

impl From<Apply> for EncodedApply {
    fn from(Apply { posting, title, terms, summary, former }: Apply) -> EncodedApply {
        let terms = former.map_or(EncodedTerms::Typed(terms), |former| EncodedTerms::Former(*former));
        EncodedApply { posting, title, terms, summary }
    }
}

impl FormerUndertaking {
    fn lifted(&self) -> Undertaking {
        let (purpose, (contact, host)) = (purpose_in(self.purpose.clone()), host_in(&self.contact));
        Undertaking { purpose, retention_days: self.retention_days, contact, host }
    }
}

/// The purpose that a seeker's words stood for.
pub fn purpose_in(words: String) -> OrText<Purpose> {
    let known = [Purpose::Application, Purpose::Hiring, Purpose::Position, Purpose::Recruitment];
    let purpose = known.into_iter().find(|purpose| purpose.to_string() == words);
    purpose.map_or(OrText::Text(words), OrText::Value)
}

/// A contact without the notice at its end, and the host that the notice named.
pub fn host_in(contact: &str) -> (String, Option<String>) {
    let rest = contact.strip_suffix(", which can read replies)");
    match rest.and_then(|rest| rest.rsplit_once(" (hosted by ")) {
        Some((plain, host)) if is_host(host) && !plain.trim().is_empty() => {
            (plain.to_owned(), Some(host.to_owned()))
        }
        _ => (contact.to_owned(), None),
    }
}

/// The job in a text's header lines, and the message after them. A line feed escaped a message that looked like headers.
fn job_in(text: &str) -> (Job, &str) {
    let escaped = text.strip_prefix('\n').filter(|rest| headers(rest.trim_start_matches('\n')).is_some());
    let Some(([employer, website, place, hours, pay, _], message)) = headers(text) else {
        return (Job::default(), escaped.unwrap_or(text));
    };
    let town = if place == "remote" { Some("") } else { place.strip_suffix(", remote") };
    let (remote, place) = (town.is_some(), town.unwrap_or(&place).to_owned());
    let known = Hours::ALL.into_iter().find(|known| known.as_str() == hours);
    let hours = Some(known.map_or(OrText::Text(hours), OrText::Value));
    let pay = Some(pay_in(&pay).map_or(OrText::Text(pay), OrText::Value));
    (Job { employer, website, place, remote, hours, pay, questions: Vec::new() }.shown(), message)
}

fn headers(text: &str) -> Option<([String; 6], &str)> {
    let (block, message) = text.split_once("\n\n").unwrap_or((text, ""));
    let mut values: [String; 6] = Default::default();
    let mut remaining = ["Employer", "Website", "Place", "Hours", "Pay", "Name"].into_iter().zip(&mut values);
    for line in block.split('\n') {
        let (key, value) =
            line.split_once(": ").filter(|(_, value)| value.len() <= HEADER_VALUE_BYTES_MAX)?;
        *remaining.find(|(known, _)| *known == key)?.1 = shown(value);
    }
    Some((values, message))
}

/// Reads `3,900 EUR to 4,600 EUR a month`.
fn pay_in(text: &str) -> Option<Pay> {
    let words = Vec::from_iter(text.split(' '));
    let [.., to, currency, _, _] = words[..] else { return None };
    let currency: Currency = currency.parse().ok()?;
    let amount = |written: &str| {
        let (whole, part) = written.split_once('.').unwrap_or((written, "0"));
        let whole = whole.replace(',', "").parse::<u64>().ok()?;
        whole.checked_mul(10_u64.pow(currency.digits()))?.checked_add(part.parse().ok()?)
    };
    let from = words.first().copied().filter(|first| *first != "nothing").map_or(Some(0), amount)?;
    let to = amount(to)?;
    let each = [Per::Hour, Per::Day, Per::Month, Per::Year];
    let each = each.map(|per| Pay { currency: currency.clone(), from, to, per });
    each.into_iter().find(|pay| pay.is_legal() && pay.to_string() == text)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    const HOSTED: &str = "jobs@example.org (hosted by guild.example, which can read replies)";
    const HEADED: &str = "Employer: Mill\nPlace: Leeds, remote\nHours: part-time\nPay: 14.50 GBP an hour";

    fn signed(skill: &str, text: &str) -> (Signed<Inquiry>, SecretKey) {
        let [seeker, view] = [1, 2].map(|seed| SecretKey::from_seed([seed; 32]));
        let (node, role) = (NodeId::of(&seeker.public()), "Baker".to_owned());
        let former = Former {
            seeker: seeker.public(),
            view: view.public(),
            summary: Id([3; 32]),
            skills: vec![skill.parse().unwrap()],
            undertaking: FormerUndertaking {
                purpose: "job application".into(),
                retention_days: 30,
                contact: HOSTED.into(),
            },
            nonce: Nonce([4; 32]),
            issued: Timestamp::EPOCH,
            reply_by: Timestamp::EPOCH.plus_ms(1000),
            invitation: Some(FormerInvitation { node, role, text: text.into(), organisation: None }),
        };
        (Signed::decode(&Signed::sign(former, &seeker).encode()).unwrap(), seeker)
    }

    #[test]
    fn only_a_nonce_of_format_1_asks_for_log_proofs() {
        let mut nonce = Nonce([4; 32]);
        nonce.0[..WANTS_LOG_PROOFS.len()].copy_from_slice(WANTS_LOG_PROOFS);
        let plain: Former = wire::decode_kept(signed("urn:a", "").0.bytes()).unwrap();
        let plain = Former { invitation: None, ..plain };
        assert!(!lift(&wire::encode(&plain)).unwrap().wants_log_proofs());
        let lifted = lift(&wire::encode(&Former { nonce, ..plain })).unwrap();
        assert!(lifted.wants_log_proofs());
        let today: Inquiry = wire::decode_kept(&wire::encode(&lifted.with_log_proofs(false))).unwrap();
        assert_eq!((today.nonce(), today.wants_log_proofs()), (nonce, false));
    }

    #[test]
    fn the_disguises_of_format_1_become_fields() {
        let (inquiry, _) = signed(NO_PROFILE, &format!("{HEADED}\n\nHello"));
        let (terms, invitation) = (inquiry.body().undertaking(), inquiry.body().invitation().unwrap());
        assert!(terms.is_application() && inquiry.body().skills().is_empty());
        assert_eq!(
            (terms.contact.as_str(), terms.host.as_deref()),
            ("jobs@example.org", Some("guild.example"))
        );
        let pay = Pay { currency: "GBP".parse().unwrap(), from: 1450, to: 1450, per: Per::Hour };
        let job = Job {
            employer: "Mill".into(),
            website: String::new(),
            place: "Leeds".into(),
            remote: true,
            hours: Some(OrText::Value(Hours::PartTime)),
            pay: Some(OrText::Value(pay)),
            questions: Vec::new(),
        };
        assert_eq!((&invitation.job, invitation.text.as_str()), (&job, "Hello"));
        assert_eq!(job_in("\nPay: a lot"), (Job::default(), "Pay: a lot"));
        for text in ["Pay: a\nPay: b", "Pay: a\nEmployer: b", "Pay: a\nHello", "\nHello", ""] {
            assert_eq!(job_in(text), (Job::default(), text));
        }
    }

    #[test]
    fn a_detail_of_a_summary_is_no_skill_of_an_invitation() {
        for detail in ["urn:knackmesh:area:715-595", "urn:knackmesh:career:senior"] {
            assert!(signed(detail, "").0.body().skills().is_empty());
        }
    }

    #[test]
    fn the_code_of_a_project_becomes_a_field() {
        let code = format!("{}@{}", Id([7; 32]), NodeId::of(&SecretKey::from_seed([1; 32]).public()));
        let text = format!("{HEADED}\n\nJoin us:\n{code}");
        let (inquiry, _) = signed("urn:skill:a", &text);
        let invitation = inquiry.body().invitation().unwrap();
        assert_eq!(
            (invitation.text.as_str(), &invitation.project),
            ("Join us:", &Some(code.parse().unwrap()))
        );
        assert_eq!(invitation.to_text(), text);
    }

    #[test]
    fn the_same_words_in_format_2_stay_text() {
        let (former, seeker) = signed("urn:skill:a", "");
        let old = former.body();
        let undertaking = Undertaking {
            purpose: "job application".into(),
            retention_days: 30,
            contact: HOSTED.into(),
            host: None,
        };
        let job = Job {
            place: "remote".into(),
            hours: Some("part-time".into()),
            pay: Some("14.50 GBP an hour".into()),
            ..Job::default()
        };
        let invitation = Invitation { job, text: HEADED.into(), ..old.invitation().unwrap().clone() };
        let typed = Inquiry::try_from(InquiryDraft {
            format: super::super::Format2,
            seeker: old.seeker(),
            view: old.view(),
            summary: old.summary(),
            skills: vec!["urn:knackmesh:area:715-595".parse().unwrap()],
            undertaking,
            nonce: old.nonce(),
            log_proofs: false,
            issued: old.issued(),
            reply_by: old.reply_by(),
            invitation: Some(Box::new(invitation)),
        })
        .unwrap();
        let read = Signed::<Inquiry>::decode(&Signed::sign(typed.clone(), &seeker).encode()).unwrap();
        assert_eq!(read.body(), &typed);
        assert!(!typed.undertaking().is_application() && lift(read.bytes()).is_none());
    }

    #[test]
    fn only_what_an_applicant_accepted_is_countersigned() {
        for skill in ["urn:skill:a", NO_PROFILE] {
            let (accepted, employer) = signed(skill, HEADED);
            assert_eq!(countersign(accepted.body(), accepted.id(), &employer).as_ref(), Some(&accepted));
            assert_eq!(countersign(signed(skill, "Pay: less").0.body(), accepted.id(), &employer), None);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn printed_pay_is_read_back(from in 0..5_000_000_u64, more in 1..900_u64, currency in "EUR|JPY|KWD") {
            let pay = Pay { currency: currency.parse().unwrap(), from, to: from + more, per: Per::Month };
            prop_assert_eq!(pay_in(&pay.to_string()), Some(pay));
        }

        #[test]
        fn any_text_gives_a_legal_job(text in "(Place: |Pay: |Hours: |\n|, remote| EUR a day|[0-9.,é ]{1,24}){0,8}") {
            let (job, message) = job_in(&text);
            prop_assert!(job.check().is_ok() && text.ends_with(message));
        }

        #[test]
        fn a_contact_prints_as_it_was(contact in ".{0,20}( \\(hosted by [a.: ]{0,3}, which can read replies\\)){0,2}") {
            let (plain, host) = host_in(&contact);
            prop_assert_eq!(crate::inquiry::contact_line(&plain, host.as_deref()), contact);
        }
    }
}
