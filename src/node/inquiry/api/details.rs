//! What requests and replies say besides their message: organisations, job details, names and files.

use std::{collections::BTreeMap, fmt};

use knackmesh_protocol::{
    did::Origin,
    follow_up::{File, is_document, safe_name},
    inquiry::{Job, OrText},
    letter::Letter,
    limits::{ATTACHMENT_BYTES_MAX, CONTACT_BYTES_MAX, HEADER_VALUE_BYTES_MAX, LETTER_TEXT_BYTES_MAX},
    screening::{self, Answer},
    signed::Signed,
    text::shown,
    time::Timestamp,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::InquiryState;
use crate::api::{
    Code, Error, Exit,
    party::{Party, Vouching},
    rfc3339, schemas,
};

impl Code {
    /// A field of the organisation's profile is missing or out of bounds.
    pub const ORGANISATION_INVALID: Code = Code::new("organisation_invalid");
    /// The text is not the address of a website, or none was stated.
    pub const WEBSITE_INVALID: Code = Code::new("website_invalid");
    /// A field or the file of a reply is out of bounds.
    pub const REPLY_INVALID: Code = Code::new("reply_invalid");
    /// No complete CV is held for this inquiry.
    pub const CV_NOT_FOUND: Code = Code::new("cv_not_found");
    /// The file of a received CV is damaged or missing.
    pub const CV_DAMAGED: Code = Code::new("cv_damaged");
}

/// How an employer or a school presents itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct OrganisationProfile {
    /// Its name.
    pub name: String,
    /// Its website, stored as `https://HOST`; may be empty.
    #[serde(default)]
    pub website: String,
    /// An e-mail address or a phone number, also for questions about personal data.
    pub contact: String,
    /// A PNG or JPEG picture.
    #[serde(default)]
    pub logo: Option<Attachment>,
}

/// A file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Attachment {
    /// Its name.
    pub name: String,
    /// Its content; base64 in JSON.
    #[serde(with = "base64_text")]
    #[schemars(with = "String")]
    pub bytes: Vec<u8>,
}

impl Attachment {
    /// A file with this name and content.
    pub fn new(name: impl Into<String>, bytes: impl Into<Vec<u8>>) -> Attachment {
        Attachment { name: name.into(), bytes: bytes.into() }
    }

    /// The file that follows an acceptance.
    #[doc(hidden)]
    pub fn after(&self, acceptance: &Signed<Letter>) -> File {
        File::after(acceptance, safe_name(&self.name), self.bytes.len())
    }

    /// Why it would not arrive as a CV under its own name.
    #[doc(hidden)]
    pub fn cv_fault(&self) -> Option<CvFault> {
        if !is_document(&self.name) {
            return Some(CvFault::Format);
        }
        Some(safe_name(&self.name)).filter(|safe| *safe != self.name).map(CvFault::Name)
    }

    /// `image/png` or `image/jpeg`, by the first bytes.
    pub fn image_type(&self) -> Option<&'static str> {
        match self.bytes.as_slice() {
            [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', ..] => Some("image/png"),
            [0xff, 0xd8, 0xff, ..] => Some("image/jpeg"),
            _ => None,
        }
    }
}

/// Why a file is refused as a CV.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CvFault {
    /// It is no document or picture of a usual kind.
    Format,
    /// Not every system can save a file of its name. This one would do.
    Name(String),
}

mod base64_text {
    use base64::{Engine, engine::general_purpose::STANDARD};
    use serde::{Deserialize, Deserializer, Serializer, de::Error};

    pub(super) fn serialize<S: Serializer>(bytes: &[u8], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&STANDARD.encode(bytes))
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
        STANDARD.decode(String::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}

/// A job in words. An empty field is not stated. What is sent this way stays text, and no reader translates it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct JobDetails {
    /// The employer's name. When sending, the default is the organisation's.
    pub employer: String,
    /// The employer's website. When sending, the default is the organisation's.
    pub website: String,
    /// Where the job is.
    pub place: String,
    /// Its working hours.
    pub hours: String,
    /// Its pay.
    pub pay: String,
}

impl From<JobDetails> for Job {
    fn from(JobDetails { employer, website, place, hours, pay }: JobDetails) -> Job {
        let (hours, pay) = (Some(OrText::Text(hours)), Some(OrText::Text(pay)));
        Job { employer, website, place, hours, pay, ..Job::default() }.shown()
    }
}

impl From<&Job> for JobDetails {
    fn from(job: &Job) -> JobDetails {
        let [employer, website, place, hours, pay] = job.in_english();
        JobDetails { employer, website, place, hours, pay }
    }
}

/// What the inquiry that answers an application states. Employer and applicant must arrive at the same.
pub fn job_of_posting(
    role: &knackmesh_protocol::role::Role,
    details: &knackmesh_protocol::posting::Details,
) -> Job {
    let job = Job {
        employer: details.organisation.as_deref().map(shown).unwrap_or_default(),
        place: details.town().map(|town| shown(town.name(false))).unwrap_or_default(),
        hours: details.hours.map(OrText::Value),
        pay: role.pay().cloned().map(OrText::Value),
        ..Job::default()
    };
    // A name that is too long for an invitation must not keep people from applying.
    if job.check().is_ok() { job } else { Job::default() }
}

/// A candidate's acceptance. The default proves the skills that were asked for, and says nothing else.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Acceptance {
    /// The candidate's name; may be empty.
    pub name: String,
    /// Where the candidate is reached; may be empty.
    pub contact: String,
    /// A message; may be empty.
    pub text: String,
    /// A CV, which is sent after the acceptance.
    pub cv: Option<Attachment>,
    /// Skills to prove, by URI or name, instead of those that were asked for.
    pub share: Vec<String>,
    /// Present no credential.
    pub bare: bool,
    /// Whether each credential is shown with the name that its issuer has checked. By default it is if `name` is given, unless
    /// the profile is discreet.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checked_name: Option<bool>,
    /// Answers to the screening questions. Any may be left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<schemas::ScreeningAnswer>")]
    pub answers: Vec<Answer>,
    /// Send it although the profile is discreet and its hub hosts the employer, so that the hub can tell whose it is.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub host_may_know: bool,
}

impl Acceptance {
    #[doc(hidden)]
    pub fn shows_checked_name(&self, is_discreet: bool) -> bool {
        self.checked_name.unwrap_or(!self.name.trim().is_empty() && !is_discreet)
    }

    /// The name of each field that is out of bounds, with its limit in bytes.
    #[doc(hidden)]
    pub fn faults(&self) -> Vec<(&'static str, usize)> {
        let has_control = |text: &str| text.chars().any(|c| c.is_control() && !c.is_whitespace());
        let text = normalised(&self.text);
        let cv_size = self.cv.as_ref().map_or(1, |cv| cv.bytes.len());
        let is_contact =
            self.contact.len() <= CONTACT_BYTES_MAX && !self.contact.chars().any(char::is_control);
        let fields = [
            ("name", HEADER_VALUE_BYTES_MAX, self.name.trim().len() <= HEADER_VALUE_BYTES_MAX),
            ("contact", CONTACT_BYTES_MAX, is_contact),
            ("text", LETTER_TEXT_BYTES_MAX, text.len() <= LETTER_TEXT_BYTES_MAX && !has_control(&text)),
            ("cv", ATTACHMENT_BYTES_MAX, (1..=ATTACHMENT_BYTES_MAX).contains(&cv_size)),
        ];
        fields.into_iter().filter(|(.., is_legal)| !is_legal).map(|(field, most, _)| (field, most)).collect()
    }

    #[doc(hidden)]
    pub fn check(&self) -> Result<(), Error> {
        let message = match (self.faults().first(), self.cv.as_ref().and_then(Attachment::cv_fault)) {
            (Some(("cv", most)), _) => format!("the CV is empty or larger than {} MiB", most >> 20),
            (Some((field, most)), _) => {
                format!("the {field} is longer than {most} bytes, or has control characters")
            }
            (None, Some(CvFault::Format)) => {
                "a CV is a PDF, Word, OpenDocument, RTF or text file, or a JPEG or PNG picture, with that ending".to_owned()
            }
            (None, Some(CvFault::Name(safe))) => {
                format!("the CV's name is too long, or has characters that not every system allows; `{safe}` would do")
            }
            (None, None) if screening::are_legal(self.answers.iter().map(|one| &one.question)) => return Ok(()),
            (None, None) => "a question is answered twice, or is none that a job can ask".to_owned(),
        };
        Err(Error::new(Exit::Usage, message, "correct it; nothing was sent").with_code(Code::REPLY_INVALID))
    }
}

/// A message without the control characters that forms and editors add.
pub fn normalised(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\t', " ")
}

/// The state of an inquiry, without its messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[allow(clippy::struct_excessive_bools, reason = "independent facts of a report")]
pub struct Standing {
    /// Its number.
    pub number: u64,
    /// Whether this home asked.
    pub sent: bool,
    /// The candidate's pseudonym, or the employer's DID.
    pub with: String,
    /// Its state.
    pub state: InquiryState,
    /// The name that the other party states.
    pub name: Option<String>,
    /// Whether something came that was not read yet.
    pub unread: bool,
    /// Whether a CV can be downloaded.
    pub has_cv: bool,
    /// The candidate's answers to the screening questions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(with = "Vec<schemas::ScreeningAnswer>")]
    pub answers: Vec<Answer>,
    /// Whether the candidate accepted, even if it has ended since.
    pub was_accepted: bool,
    /// Whether the candidate's data was deleted.
    pub erased: bool,
}

/// Whom a presented credential was issued to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CheckedName {
    /// The credential's title.
    pub credential: String,
    /// Its issuer.
    pub issuer: String,
    /// The name that the issuer has signed; null if the candidate did not show it.
    pub name: Option<String>,
    /// Whether the candidate states another name.
    pub differs: bool,
    /// Whether its issuer confirmed it by e-mail address, and checked no name.
    #[serde(default)]
    pub by_address: bool,
    /// The statutory licences that its title only mentions, and for which its issuer is not recognised.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentioned_licences: Vec<String>,
}

/// Whether a website names a DID as its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct WebsiteCheck {
    /// The website's domain.
    pub domain: String,
    /// The result.
    pub state: WebsiteState,
    /// When it was checked.
    #[serde(with = "rfc3339")]
    #[schemars(with = "schemas::DateTime")]
    pub at: Timestamp,
    /// Why it is not verified.
    pub reason: Option<String>,
}

/// The result of a [`WebsiteCheck`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum WebsiteState {
    /// The website names the DID, and the DID signed that.
    Verified,
    /// The website's file does not confirm the DID.
    NotConfirmed,
    /// The file could not be fetched.
    NotChecked,
}

impl WebsiteCheck {
    /// The domain, if it is verified.
    #[doc(hidden)]
    pub fn verified(&self) -> Option<&str> {
        (self.state == WebsiteState::Verified).then_some(&self.domain)
    }
}

impl fmt::Display for WebsiteCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = match self.state {
            WebsiteState::Verified => "verified",
            WebsiteState::NotConfirmed => "not confirmed",
            WebsiteState::NotChecked => "not checked",
        };
        write!(f, "{}: {state}", self.domain)?;
        self.reason.iter().try_for_each(|reason| write!(f, " ({reason})"))
    }
}

/// The file by which a website names this home's DID as its own.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct VerificationFile {
    /// Where it must be published.
    pub url: String,
    /// Its content.
    pub text: String,
}

/// The origin of a website as people type it: with or without a scheme or a path.
pub fn origin_of(website: &str) -> Result<Origin, Error> {
    let typed = website.trim().to_ascii_lowercase();
    let rest = typed.strip_prefix("https://").or(typed.strip_prefix("http://")).unwrap_or(&typed);
    let host = rest.split(['/', '?', '#']).next().filter(|host| host.contains(['.', ':']));
    host.and_then(|host| format!("https://{host}").parse().ok()).ok_or_else(|| {
        let message = format!("\"{}\" is not the address of a website", shown(website));
        Error::new(Exit::Usage, message, "give one such as example.org").with_code(Code::WEBSITE_INVALID)
    })
}

pub fn domain_of(origin: &Origin) -> &str {
    origin.as_str().trim_start_matches("https://")
}

/// The names that organisations state, and the checks of their websites, by DID.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Directory {
    pub names: BTreeMap<String, String>,
    pub websites: BTreeMap<String, WebsiteCheck>,
    /// The names on the trust list.
    #[serde(default)]
    pub listed: BTreeMap<String, String>,
    #[serde(default)]
    pub vouching: Vouching,
}

impl Directory {
    /// The domain that is linked to a DID, or whose own `did:web` it is. One with a path may be any of its users'.
    pub fn domain<'d>(&'d self, did: &'d str) -> Option<&'d str> {
        let of_did = || did.strip_prefix("did:web:").filter(|rest| !rest.contains(':'));
        self.websites.get(did).and_then(WebsiteCheck::verified).or_else(of_did)
    }

    /// How an organisation is shown. `stated` is the name that it gives in a posting, a request or a credential.
    pub fn party(&self, did: &str, stated: Option<&str>) -> Party {
        let stated = stated
            .into_iter()
            .chain(self.names.get(did).map(String::as_str))
            .find(|name| !shown(name).is_empty());
        self.vouching.party(did, stated, self.listed.get(did).map(String::as_str), self.domain(did))
    }

    /// The same for a posting. A DID that it only states gets nothing that is known of it.
    pub fn poster(&self, did: &str, stated: Option<&str>, is_vouched: bool) -> Party {
        if is_vouched { self.party(did, stated) } else { self.vouching.party("", stated, None, None) }
    }

    /// The same with the source of an outside job.
    pub fn poster_of(
        &self,
        row: &crate::api::NoticeRow,
        details: &knackmesh_protocol::posting::Details,
    ) -> Party {
        let party = self.poster(row.by.as_str(), details.organisation.as_deref(), row.vouched);
        self.vouching.with_source(party, &row.by, details)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_website_is_read_as_people_type_it() {
        let read = |text: &str| origin_of(text).ok().map(|origin| origin.to_string());
        for text in ["Example.org", " https://example.org/ ", "http://example.org/jobs?a=b"] {
            assert_eq!(read(text).as_deref(), Some("https://example.org"));
        }
        for text in ["", "example", "a b.org", "10.0.0.1", "user@example.org", "javascript:alert(1)"] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
