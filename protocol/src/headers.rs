//! Readable header lines at the start of an invitation's or an acceptance's text.
//!
//! A letter has no fields for them. Specification: `spec/letter.md`, "Headers".

use crate::{limits::HEADER_VALUE_BYTES_MAX, text::shown};

/// The keys, in the order in which they are written.
const KEYS: [&str; 6] = ["Employer", "Website", "Place", "Hours", "Pay", "Name"];

/// What a text states before its message. An empty value is not stated. Nothing here is verified.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headers {
    /// The employer's name.
    pub employer: String,
    /// The employer's website.
    pub website: String,
    /// Where the job is.
    pub place: String,
    /// Its working hours.
    pub hours: String,
    /// Its pay.
    pub pay: String,
    /// The name of a candidate who accepts.
    pub name: String,
}

/// The value of the header with this key is too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{} is longer than {HEADER_VALUE_BYTES_MAX} bytes", .0.to_lowercase())]
pub struct TooLong(pub &'static str);

impl Headers {
    /// The text that carries these headers and a message. Each value becomes one line of visible characters.
    ///
    /// # Errors
    /// When a value is too long.
    pub fn write(&self, message: &str) -> Result<String, TooLong> {
        let Headers { employer, website, place, hours, pay, name } = self;
        let mut lines = Vec::new();
        for (key, value) in KEYS.into_iter().zip([employer, website, place, hours, pay, name]) {
            if value.trim().len() > HEADER_VALUE_BYTES_MAX {
                return Err(TooLong(key));
            }
            lines.extend(Some(shown(value)).filter(|v| !v.is_empty()).map(|v| format!("{key}: {v}")));
        }
        Ok(match (lines.is_empty(), message.is_empty()) {
            (true, _) if needs_escape(message) => format!("\n{message}"),
            (true, _) => message.to_owned(),
            (false, true) => lines.join("\n"),
            (false, false) => format!("{}\n\n{message}", lines.join("\n")),
        })
    }

    /// The headers of a text, fit to be shown, and its message. A text without legal headers is all message.
    pub fn read(text: &str) -> (Headers, &str) {
        let escaped = text.strip_prefix('\n').filter(|rest| needs_escape(rest));
        parse(text).unwrap_or((Headers::default(), escaped.unwrap_or(text)))
    }
}

/// Whether a message would be taken for headers, or for an escaped message.
fn needs_escape(message: &str) -> bool {
    parse(message.trim_start_matches('\n')).is_some()
}

fn parse(text: &str) -> Option<(Headers, &str)> {
    let (block, message) = text.split_once("\n\n").unwrap_or((text, ""));
    let mut values: [String; 6] = Default::default();
    let mut remaining = KEYS.into_iter().zip(&mut values);
    for line in block.split('\n') {
        let (key, value) =
            line.split_once(": ").filter(|(_, value)| value.len() <= HEADER_VALUE_BYTES_MAX)?;
        *remaining.find(|(known, _)| *known == key)?.1 = shown(value);
    }
    let [employer, website, place, hours, pay, name] = values;
    Some((Headers { employer, website, place, hours, pay, name }, message))
}
