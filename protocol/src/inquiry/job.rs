//! What an invitation states about its job.
//!
//! Specification: `spec/letter.md`, "Job".

use serde::{Deserialize, Serialize};

use super::{InquiryError, OrText};
use crate::{limits::HEADER_VALUE_BYTES_MAX, money::Pay, place::Hours, terms::WorkMode, text::shown};

/// What an invitation states about its job. An empty text is not stated. Nothing here is verified.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Job {
    /// The employer's name.
    pub employer: String,
    /// The employer's website.
    pub website: String,
    /// Where the job is.
    pub place: String,
    /// Whether it can be done remotely.
    pub remote: bool,
    /// Its working hours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hours: Option<OrText<Hours>>,
    /// Its pay.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pay: Option<OrText<Pay>>,
    /// What the candidate is asked, to answer by yes or no.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub questions: Vec<String>,
}

impl Job {
    /// The same with each text on one line of visible characters. Blank hours and pay are not stated.
    #[must_use]
    pub fn shown(&self) -> Job {
        Job {
            employer: shown(&self.employer),
            website: shown(&self.website),
            place: shown(&self.place),
            remote: self.remote,
            hours: self.hours.as_ref().and_then(shown_if_stated),
            pay: self.pay.as_ref().and_then(shown_if_stated),
            questions: self.questions.clone(),
        }
    }

    /// Whether an invitation may carry it.
    ///
    /// # Errors
    /// When a text or the pay is out of bounds.
    pub fn check(&self) -> Result<(), InquiryError> {
        let Job { employer, website, place, hours, pay, .. } = self;
        if !pay.as_ref().and_then(OrText::value).is_none_or(Pay::is_legal) {
            return Err(InquiryError::Pay);
        }
        if !crate::screening::are_legal(&self.questions) {
            return Err(InquiryError::Job("questions"));
        }
        let texts = [
            ("employer", employer.as_str()),
            ("website", website.as_str()),
            ("place", place.as_str()),
            ("hours", text_of(hours.as_ref())),
            ("pay", text_of(pay.as_ref())),
        ];
        let is_illegal = |text: &str| text.len() > HEADER_VALUE_BYTES_MAX || text.contains(char::is_control);
        let illegal = texts.into_iter().find(|(_, text)| is_illegal(text));
        illegal.map_or(Ok(()), |(field, _)| Err(InquiryError::Job(field)))
    }

    /// Employer, website, place, hours and pay in English, as reports print them.
    pub fn in_english(&self) -> [String; 5] {
        let Job { employer, website, place, remote, hours, pay, .. } = self.shown();
        let place = match (remote, place.is_empty()) {
            (false, _) => place,
            (true, true) => WorkMode::Remote.name().to_owned(),
            (true, false) => format!("{place}, {}", WorkMode::Remote.name()),
        };
        let hours = hours.map(|hours| hours.to_string()).unwrap_or_default();
        [employer, website, place, hours, pay.map(|pay| pay.to_string()).unwrap_or_default()]
    }

    /// A line for each stated field, and then `message`, as reports print a request.
    pub fn above(&self, message: &str) -> String {
        let fields = ["Employer", "Website", "Place", "Hours", "Pay"].into_iter().zip(self.in_english());
        let stated = fields.filter(|(_, value)| !value.is_empty());
        let questions =
            self.questions.iter().zip(1_usize..).map(|(text, number)| format!("Question {number}: {text}"));
        let lines =
            Vec::from_iter(stated.map(|(key, value)| format!("{key}: {value}")).chain(questions)).join("\n");
        let gap = if lines.is_empty() || message.is_empty() { "" } else { "\n\n" };
        format!("{lines}{gap}{message}")
    }
}

fn shown_if_stated<T: Clone>(field: &OrText<T>) -> Option<OrText<T>> {
    match field {
        OrText::Text(text) => Some(shown(text)).filter(|text| !text.is_empty()).map(OrText::Text),
        OrText::Value(_) => Some(field.clone()),
    }
}

fn text_of<T>(field: Option<&OrText<T>>) -> &str {
    match field {
        Some(OrText::Text(text)) => text,
        Some(OrText::Value(_)) | None => "",
    }
}
