//! What people write to each other: the invitation that an inquiry can carry, which waits until the holder has decided, and the
//! letters that follow it until one of the two ends it.
//!
//! Specification: `spec/letter.md`.

use serde::{Deserialize, Serialize};

use crate::{
    credential::{Credential, Shown, Verifier},
    former::Format2,
    id::{Id, NodeId},
    inquiry::{Inquiry, InquiryError, Job},
    key::{Did, PublicKey},
    limits::{
        CONTACT_BYTES_MAX, HEADER_VALUE_BYTES_MAX, LETTER_BYTES_MAX, LETTER_TEXT_BYTES_MAX,
        ORGANISATION_BYTES_MAX,
    },
    matter::{Matter, ProjectInvitation},
    screening::{self, Answer},
    signed::{Signed, Statement},
    text::is_visible,
    time::Timestamp,
};

/// What a seeker writes to a holder who decides on each inquiry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invitation {
    /// The node that takes the answer.
    pub node: NodeId,
    /// For which work, in the seeker's words.
    pub role: String,
    /// Employer, place, hours and pay.
    pub job: Job,
    /// What else the seeker writes; may be empty.
    pub text: String,
    /// A project to which the seeker invites.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub project: Option<ProjectInvitation>,
    /// A credential about the seeker, by which an organisation says that the seeker acts for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub organisation: Option<String>,
}

/// An organisation for which a seeker acts, by the word of an issuer whom the verifier recognises.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Organisation {
    /// What the credential is called.
    pub name: String,
    /// Who signed it.
    pub issuer: Did,
}

impl Invitation {
    /// The job, the message and the project in English, for a reader who is shown only a text.
    pub fn to_text(&self) -> String {
        match &self.project {
            Some(project) => self.job.above(&project.to_text(&self.text)),
            None => self.job.above(&self.text),
        }
    }

    /// Whether an inquiry may carry it.
    ///
    /// # Errors
    /// When a text is out of bounds.
    pub fn check(&self) -> Result<(), InquiryError> {
        let Invitation { role, job, text, project, organisation, .. } = self;
        job.check()?;
        let is_sized = organisation.as_ref().is_none_or(|text| text.len() <= ORGANISATION_BYTES_MAX)
            && project.as_ref().is_none_or(ProjectInvitation::is_legal);
        let is_named = !role.trim().is_empty() && is_text(role) && is_text(text);
        if is_named && is_sized { Ok(()) } else { Err(InquiryError::Invitation) }
    }
}

impl Inquiry {
    /// For whom the seeker acts, where the inquiry proves it to this verifier: nothing is fetched for it.
    pub fn organisation(&self, verifier: &Verifier<'_>) -> Option<Organisation> {
        let text = self.invitation()?.organisation.as_ref()?;
        let credential = Credential::parse(text).ok()?;
        let issuer = credential.issuer_did()?;
        // A file says nothing of who shows it; the seeker signed the inquiry that it came with.
        let is_theirs = credential.subject() == Some(&self.seeker().did());
        let is_recognised = credential.verify(verifier).verdict(Shown::File).recognised;
        (is_theirs && is_recognised)
            .then(|| Organisation { name: credential.title(), issuer: issuer.clone() })
    }
}

/// A letter about an inquiry, signed by whoever writes it: the holder as the view, or the seeker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Draft", deny_unknown_fields)]
pub struct Letter {
    format: Format2,
    inquiry: Id,
    from: PublicKey,
    to: PublicKey,
    number: u32,
    written: Timestamp,
    tidings: Tidings,
}

/// What a letter says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tidings {
    /// The holder agrees to talk; a disclosure comes with it, unless nothing is shown.
    Accepted {
        /// The name that the holder states; may be empty.
        name: String,
        /// Where the holder is reached; may be empty.
        contact: String,
        /// What else the holder writes; may be empty.
        text: String,
        /// The screening questions that the holder did not skip.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        answers: Vec<Answer>,
    },
    /// The holder does not, and says why.
    Declined {
        /// Why.
        text: String,
    },
    /// One of them writes.
    Wrote {
        /// The writer's own words; may be empty if there is a matter.
        text: String,
        /// What the message states. [`Letter::matter`] says whether that counts.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        matter: Option<Matter>,
    },
    /// One of them ends it.
    Ended,
}

impl Tidings {
    /// A message that states nothing.
    pub fn message(text: impl Into<String>) -> Tidings {
        Tidings::Wrote { text: text.into(), matter: None }
    }

    /// A message that states a matter. Its text may be empty.
    pub fn stating(matter: Matter, text: impl Into<String>) -> Tidings {
        Tidings::Wrote { text: text.into(), matter: Some(matter) }
    }

    /// The writer's own words.
    pub fn words(&self) -> &str {
        match self {
            Tidings::Accepted { text, .. } | Tidings::Declined { text } | Tidings::Wrote { text, .. } => text,
            Tidings::Ended => "",
        }
    }

    /// The answers of an acceptance.
    pub fn answers(&self) -> &[Answer] {
        if let Tidings::Accepted { answers, .. } = self { answers } else { &[] }
    }

    /// The words together with the name or the matter in English, for a reader who is shown only a text.
    pub fn to_text(&self) -> String {
        match self {
            Tidings::Accepted { name, text, answers, .. } => {
                let said = answers
                    .iter()
                    .map(|one| format!("{}: {}", if one.yes { "Yes" } else { "No" }, one.question));
                let head = Vec::from_iter(
                    (!name.is_empty()).then(|| format!("Name: {name}")).into_iter().chain(said),
                );
                let gap = if head.is_empty() || text.is_empty() { "" } else { "\n\n" };
                format!("{}{gap}{text}", head.join("\n"))
            }
            Tidings::Wrote { text, matter: Some(matter) } => matter.to_text(text),
            _ => self.words().to_owned(),
        }
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Draft {
    pub format: Format2,
    pub inquiry: Id,
    pub from: PublicKey,
    pub to: PublicKey,
    pub number: u32,
    pub written: Timestamp,
    pub tidings: Tidings,
}

/// Why a letter is not legal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LetterError {
    /// A text is empty where it must not be, too long, or has control characters.
    #[error(
        "a text has 1 to {LETTER_TEXT_BYTES_MAX} bytes, a name up to {HEADER_VALUE_BYTES_MAX}, a contact up to {CONTACT_BYTES_MAX}, without control characters"
    )]
    Text,
    /// An interview, a day or a project's title is out of bounds.
    #[error("what the message states is out of bounds")]
    Matter,
    /// Written to oneself.
    #[error("a letter goes from one to another")]
    Parties,
}

impl TryFrom<Draft> for Letter {
    type Error = LetterError;

    fn try_from(d: Draft) -> Result<Self, LetterError> {
        let is_line = |text: &str, most: usize| text.len() <= most && !text.chars().any(char::is_control);
        let is_legal = match &d.tidings {
            Tidings::Accepted { name, contact, text, answers } => {
                is_line(name, HEADER_VALUE_BYTES_MAX)
                    && is_line(contact, CONTACT_BYTES_MAX)
                    && is_text(text)
                    && screening::are_legal(answers.iter().map(|one| &one.question))
            }
            Tidings::Declined { text } | Tidings::Wrote { text, matter: None } => {
                !text.is_empty() && is_text(text)
            }
            Tidings::Wrote { matter: Some(matter), .. } if !matter.is_legal(d.written) => {
                return Err(LetterError::Matter);
            }
            Tidings::Wrote { text, .. } => is_text(text),
            Tidings::Ended => true,
        };
        if !is_legal {
            return Err(LetterError::Text);
        }
        if d.from == d.to {
            return Err(LetterError::Parties);
        }
        let Draft { format, inquiry, from, to, number, written, tidings } = d;
        Ok(Letter { format, inquiry, from, to, number, written, tidings })
    }
}

impl Statement for Letter {
    const DOMAIN: &'static str = "letter";
    const BYTES_MAX: usize = LETTER_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.from
    }

    fn lift(bytes: &[u8]) -> Option<Self> {
        crate::former::letter::lift(bytes)
    }
}

impl Letter {
    /// A letter to the other party of `inquiry`; `number` differs from that of the writer's other letters.
    ///
    /// # Errors
    /// When a text or the matter is out of bounds.
    pub fn write(
        inquiry: &Signed<Inquiry>,
        from: PublicKey,
        number: u32,
        written: Timestamp,
        tidings: Tidings,
    ) -> Result<Self, LetterError> {
        let asked = inquiry.body();
        let to = if from == asked.seeker() { asked.view() } else { asked.seeker() };
        Draft { format: Format2, inquiry: inquiry.id(), from, to, number, written, tidings }.try_into()
    }

    /// About which inquiry.
    pub fn inquiry(&self) -> Id {
        self.inquiry
    }

    /// Who writes.
    pub fn from(&self) -> PublicKey {
        self.from
    }

    /// To whom.
    pub fn to(&self) -> PublicKey {
        self.to
    }

    /// Tells the writer's letters apart. It implies no order.
    pub fn number(&self) -> u32 {
        self.number
    }

    /// When it was written, by the writer's clock.
    pub fn written(&self) -> Timestamp {
        self.written
    }

    /// What it says.
    pub fn tidings(&self) -> &Tidings {
        &self.tidings
    }

    /// What it states, if its writer is the party of `inquiry` who can state that.
    pub fn matter(&self, inquiry: &Inquiry) -> Option<&Matter> {
        let Tidings::Wrote { matter, .. } = &self.tidings else { return None };
        matter.as_ref().filter(|matter| matter.counts_from(self.from == inquiry.seeker()))
    }

    /// Whether it is one that the other party of `inquiry` may write to the one who has the key `own`.
    pub fn is_for(&self, own: PublicKey, inquiry: &Inquiry) -> bool {
        let parties = [inquiry.seeker(), inquiry.view()];
        let is_from_holder = self.from == inquiry.view();
        let is_theirs = match self.tidings {
            Tidings::Accepted { .. } | Tidings::Declined { .. } => is_from_holder,
            Tidings::Wrote { .. } | Tidings::Ended => true,
        };
        is_theirs && self.to == own && parties.contains(&self.from) && parties.contains(&self.to)
    }
}

/// Whether a text may be written to others: any number of lines, and no other control characters.
pub(crate) fn is_text(text: &str) -> bool {
    text.len() <= LETTER_TEXT_BYTES_MAX && !text.chars().any(|c| c.is_control() && c != '\n')
}

/// A text of several lines that another wrote, fit to be shown to a person. No line is cut or broken.
pub fn lines(text: &str) -> Vec<String> {
    text.lines().map(line).collect()
}

/// A text on one line, as [`shown`](crate::text::shown) has it, but whole: a link that is cut leads nowhere.
pub(crate) fn line(text: &str) -> String {
    let visible = text.replace(|c: char| !c.is_whitespace() && !is_visible(c), "");
    Vec::from_iter(visible.split_whitespace()).join(" ")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{key::SecretKey, wire};

    fn draft(tidings: Tidings) -> Draft {
        let [from, to] = [1, 2].map(|seed| SecretKey::from_seed([seed; 32]).public());
        Draft {
            format: Format2,
            inquiry: Id([3; 32]),
            from,
            to,
            number: 1,
            written: Timestamp::EPOCH,
            tidings,
        }
    }

    #[test]
    fn texts_are_bounded_and_cannot_move_a_cursor() {
        let wrote = |text: &str| Letter::try_from(draft(Tidings::message(text)));
        assert!(wrote("Hello\nworld").is_ok());
        assert!(wrote(&"é".repeat(LETTER_TEXT_BYTES_MAX / 2)).is_ok());
        for text in ["", "\u{1b}[2J", "a\rb", &"x".repeat(LETTER_TEXT_BYTES_MAX + 1)] {
            assert_eq!(wrote(text), Err(LetterError::Text), "{text:?}");
        }
        let accepted = |contact: &str| Tidings::Accepted {
            name: String::new(),
            contact: contact.into(),
            text: String::new(),
            answers: Vec::new(),
        };
        assert!(Letter::try_from(draft(accepted("bea@example.org"))).is_ok());
        assert_eq!(Letter::try_from(draft(accepted("a\nb"))), Err(LetterError::Text));
        assert_eq!(lines("a\u{202e}b  c\n\nd"), ["ab c", "", "d"]);
        let long = format!("{}https://example.org/{}", "word ".repeat(100), "a".repeat(2000));
        assert_eq!(lines(&long), [long]);
    }

    #[test]
    fn a_matter_is_bounded_and_counts_only_from_its_party() {
        use crate::interview::{Slot, Step};

        let stating = |matter| Letter::try_from(draft(Tidings::stating(matter, ""))).map(drop);
        let slot = Slot::new(1, Timestamp::from_unix_ms(1_800_000_000_000), -300, 45, "Ward 3").unwrap();
        let proposal = |slot| Matter::Interview { step: Step::Proposed, slot };
        assert_eq!(stating(proposal(slot.clone())), Ok(()));
        for illegal in [
            proposal(Slot { round: 0, ..slot.clone() }),
            proposal(Slot { offset_minutes: i32::MIN, ..slot.clone() }),
            proposal(Slot { place: "a\nb".into(), ..slot }),
            Matter::ExtensionAgreed("1971-01-02".parse().unwrap()),
        ] {
            assert_eq!(stating(illegal), Err(LetterError::Matter));
        }
        let day = "1971-01-01".parse().unwrap();
        assert_eq!(stating(Matter::ExtensionAgreed(day)), Ok(()));
        let hired = Matter::Decision(crate::decision::Decision::Hired);
        for (matter, is_employers) in
            [(hired, true), (Matter::ExtensionRequested(day), true), (Matter::ExtensionAgreed(day), false)]
        {
            assert!(matter.counts_from(is_employers) && !matter.counts_from(!is_employers));
        }
    }

    #[test]
    fn a_letter_of_another_is_not_signed_by_the_one_whom_it_names() {
        let letter = Letter::try_from(draft(Tidings::Ended)).unwrap();
        let signed = Signed::sign(letter, &SecretKey::from_seed([1; 32]));
        let bytes = wire::encode(&signed);
        assert!(wire::decode::<Signed<Letter>>(&bytes, LETTER_BYTES_MAX * 2).is_ok());
        let mut forged = bytes;
        let at = forged.len() / 2;
        forged[at] ^= 1;
        assert!(wire::decode::<Signed<Letter>>(&forged, LETTER_BYTES_MAX * 2).is_err());
    }
}
