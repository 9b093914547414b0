//! What a seeker states about the use of a presentation.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::InquiryError;
use crate::limits::{CONTACT_BYTES_MAX, HOST_BYTES_MAX, PURPOSE_BYTES_MAX, RETENTION_DAYS_MAX};

/// What a seeker states about the use of a presentation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Undertaking {
    /// For what the presentation is asked.
    pub purpose: OrText<Purpose>,
    /// For how many days it is kept.
    pub retention_days: u32,
    /// Where the holder exercises data-subject rights (an address or URL; may be empty).
    pub contact: String,
    /// The domain of the hub that runs the seeker's node, and can read what is sent to it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub host: Option<String>,
}

/// A value that each reader words in their own language, or a person's own text, which is never interpreted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OrText<T> {
    /// The value.
    Value(T),
    /// The text.
    Text(String),
}

/// A purpose that Knackmesh names itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Purpose {
    /// The holder has applied for the job.
    Application,
    /// The seeker is hiring.
    Hiring,
    /// The seeker wants to fill the position that the invitation names.
    Position,
    /// The seeker searches for candidates.
    Recruitment,
    /// The same among the members of a hub. Only a holder's consent record of 0.6.0 has it.
    AmongMembers,
    /// The same by the employers that her hubs and their partners have confirmed. Only a holder's consent record has it.
    AmongEmployers,
    /// The same without those of partners.
    AmongOwnEmployers,
    /// An organisation counts its staff's skills. Only a holder's consent record has it.
    Workforce,
}

impl Undertaking {
    /// Whether an inquiry may carry it.
    ///
    /// # Errors
    /// When a text, the host or the retention is out of bounds.
    pub fn check(&self) -> Result<(), InquiryError> {
        let Undertaking { purpose, retention_days, contact, host } = self;
        let clean = |s: &str| !s.chars().any(char::is_control);
        let has_purpose = match purpose {
            OrText::Value(purpose) => matches!(
                purpose,
                Purpose::Application | Purpose::Hiring | Purpose::Position | Purpose::Recruitment
            ),
            OrText::Text(text) => (1..=PURPOSE_BYTES_MAX).contains(&text.len()) && clean(text),
        };
        if !has_purpose || contact.len() > CONTACT_BYTES_MAX || !clean(contact) {
            return Err(InquiryError::Text);
        }
        if !host.as_deref().is_none_or(is_host) {
            return Err(InquiryError::Host);
        }
        if *retention_days > RETENTION_DAYS_MAX { Err(InquiryError::Retention) } else { Ok(()) }
    }

    /// Whether the holder has applied, and was not approached.
    pub fn is_application(&self) -> bool {
        self.purpose == OrText::Value(Purpose::Application)
    }

    /// The contact and the host on one line. See [`contact_line`].
    pub fn contact_line(&self) -> String {
        contact_line(&self.contact, self.host.as_deref())
    }
}

/// Whether a text is the host of a URL without its port: a domain, or an address.
pub fn is_host(host: &str) -> bool {
    let ipv6 = host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    let (name, signs) = ipv6.map_or((host, "-._"), |address| (address, ":."));
    (1..=HOST_BYTES_MAX).contains(&name.len())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || signs.contains(c))
}

/// A contact and its host in English, as reports print them.
pub fn contact_line(contact: &str, host: Option<&str>) -> String {
    match host {
        Some(host) => format!("{contact} (hosted by {host}, which can read replies)"),
        None => contact.to_owned(),
    }
}

impl<T> OrText<T> {
    /// The value, unless it is a text.
    pub fn value(&self) -> Option<&T> {
        match self {
            OrText::Value(value) => Some(value),
            OrText::Text(_) => None,
        }
    }

    /// The text, or the value as `word` has it.
    pub fn worded(&self, word: impl FnOnce(&T) -> String) -> String {
        match self {
            OrText::Value(value) => word(value),
            OrText::Text(text) => text.clone(),
        }
    }
}

impl<T> From<String> for OrText<T> {
    fn from(text: String) -> Self {
        OrText::Text(text)
    }
}

impl<T> From<&str> for OrText<T> {
    fn from(text: &str) -> Self {
        OrText::Text(text.to_owned())
    }
}

impl<T: fmt::Display> fmt::Display for OrText<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.worded(T::to_string))
    }
}

impl fmt::Display for Purpose {
    /// The words that a [`Link`](super::Link) repeats. They are part of the specification.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Purpose::Application => "job application",
            Purpose::Hiring => "hiring",
            Purpose::Position => "Filling this position",
            Purpose::Recruitment => "recruitment",
            Purpose::AmongMembers => "recruitment among the members of a hub",
            Purpose::AmongEmployers => "recruitment by the confirmed employers of a hub and its partners",
            Purpose::AmongOwnEmployers => "recruitment by the confirmed employers of a hub",
            Purpose::Workforce => "workforce",
        })
    }
}
