//! An e-mail and its headers, as the relay gets them.

use mail_builder::{MessageBuilder, encoders::base64::base64_encode, headers::raw::Raw};

use super::{MailError, MailSettings, address};

/// A message.
pub struct Mail {
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The same as HTML.
    pub html: Option<String>,
    /// Where a POST ends these e-mails.
    pub unsubscribe: Option<String>,
}

impl Mail {
    pub fn plain(to: &str, subject: String, text: String) -> Self {
        Mail { to: to.to_owned(), subject, text, html: None, unsubscribe: None }
    }
}

pub(super) fn write(settings: &MailSettings, name: &str, mail: &Mail) -> Result<Vec<u8>, MailError> {
    let (from, to) = (settings.sender()?, address(&mail.to).ok_or(MailError::Recipient)?);
    let unique = crate::system::random::u64().map_err(|e| MailError::Unreachable(e.to_string()))?;
    let mut message = MessageBuilder::new()
        .header("From", mailbox(name, from.as_ref()))
        .to(to.to_string())
        .message_id(format!("{unique:016x}@{}", from.domain()))
        .subject(mail.subject.as_str())
        // Keeps out-of-office replies away (RFC 3834).
        .header("Auto-Submitted", Raw::new("auto-generated"))
        .text_body(mail.text.as_str());
    if let Some(html) = &mail.html {
        message = message.html_body(html.as_str());
    }
    if let Some(url) = &mail.unsubscribe {
        message = message.header("List-Unsubscribe", Raw::new(format!("<{url}>")));
        // RFC 8058 asks for HTTPS.
        if url.starts_with("https:") {
            message = message.header("List-Unsubscribe-Post", Raw::new("List-Unsubscribe=One-Click"));
        }
    }
    message.write_to_vec().map_err(|e| MailError::Settings(e.to_string()))
}

/// `mail_builder` puts encoded words inside quotation marks, which RFC 2047 forbids, so names are encoded here.
pub fn mailbox(name: &str, address: &str) -> Raw<'static> {
    let quoted = || format!("\"{}\"", name.replace('\\', "\\\\").replace('"', "\\\""));
    Raw::new(format!("{} <{address}>", encoded(name).unwrap_or_else(quoted)))
}

/// A header's text as encoded words (RFC 2047), unless it is short, printable ASCII that no reader would decode.
pub fn encoded(text: &str) -> Option<String> {
    // Its base64 and the delimiters stay within the 75 characters of a word.
    const WORD_BYTES_MAX: usize = 45;
    // Folding a longer text would put a tab into it.
    const PLAIN_BYTES_MAX: usize = 60;
    let is_printable = text.bytes().all(|byte| byte == b' ' || byte.is_ascii_graphic());
    if is_printable && text.len() <= PLAIN_BYTES_MAX && !text.contains("=?") {
        return None;
    }
    let mut parts: Vec<String> = Vec::new();
    for letter in text.chars() {
        match parts.last_mut().filter(|part| part.len() + letter.len_utf8() <= WORD_BYTES_MAX) {
            Some(part) => part.push(letter),
            None => parts.push(letter.to_string()),
        }
    }
    Some(
        parts
            .iter()
            .flat_map(|part| base64_encode(part.as_bytes()))
            .map(|word| format!("=?utf-8?B?{}?=", String::from_utf8_lossy(&word)))
            .collect::<Vec<_>>()
            .join(" "),
    )
}
