//! What is handed to the recipients of pickups: a printable certificate, a ready e-mail, and a table for mail merge.

use std::path::Path;

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{pickup::PREFIX, time::Timestamp};
use mail_builder::{MessageBuilder, headers::raw::Raw};

use super::Issuer;
use crate::{
    api::{
        Error, Exit,
        inquiry::details::OrganisationProfile,
        issuer::pickup::{Pickup, PickupRow},
    },
    batch::people::is_email,
    client::{
        search::export::{escaped, plain},
        writing::write_copy,
    },
    home::private_dir,
};

/// The name of the table for mail merge.
pub(crate) const MAIL_MERGE: &str = "mail-merge.csv";

/// The language of certificates and e-mails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum PaperLanguage {
    /// English.
    #[default]
    English,
    /// German.
    German,
}

/// Writes certificates and e-mails, with the organisation's logo and address.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Papers {
    language: PaperLanguage,
    organisation: OrganisationProfile,
}

impl Issuer<'_> {
    /// The writer of certificates and e-mails.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn papers(&self, language: PaperLanguage) -> Result<Papers, Error> {
        Ok(Papers { language, organisation: self.client.inquiry().organisation().await?.unwrap_or_default() })
    }
}

impl Papers {
    /// The certificate as a self-contained HTML page. It shows the code while that is valid.
    pub fn certificate(&self, pickup: &Pickup) -> String {
        let logo = self.organisation.logo.as_ref();
        let logo = logo.and_then(|logo| {
            Some(format!("data:{};base64,{}", logo.image_type()?, STANDARD.encode(&logo.bytes)))
        });
        format!(
            "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{}</title>\n\
             <style>\n@page {{ margin: 18mm; }}\n{}</style>\n<main>\n{}</main>\n</html>\n",
            self.say("en", "de"),
            escaped(&format!("{}: {}", pickup.row.name, pickup.row.achievement)),
            include_str!("certificate.css"),
            self.sheet(pickup, "h1", logo.as_deref()),
        )
    }

    pub(crate) fn has_logo(&self) -> bool {
        self.organisation.logo.is_some()
    }

    /// The certificate's markup, for `certificate.css`. `heading` is the element of its title, and `logo` a URL.
    pub(crate) fn sheet(&self, pickup: &Pickup, heading: &'static str, logo: Option<&str>) -> String {
        let row = &pickup.row;
        let line = |text: &str| format!("<p>{}</p>\n", escaped(text));
        let styled =
            |class: &str, text: &str| format!("<p class=\"certificate-{class}\">{}</p>\n", escaped(text));
        let mut html = String::from("<div class=\"certificate\">\n<div class=\"certificate-sheet\">\n");
        html.extend(logo.map(|url| format!("<img src=\"{}\" alt=\"\">\n", escaped(url))));
        html += &styled("issuer", &row.issuer_name);
        html += &format!(
            "<{heading} class=\"certificate-kind\">{}</{heading}>\n",
            self.say("Certificate", "Zertifikat")
        );
        html += &styled("name", &row.name);
        html += &line(self.say("has been awarded this certificate for", "erhält dieses Zertifikat für"));
        html += &styled("title", &row.achievement);
        if !row.skills.is_empty() {
            html += &line(&format!("{}: {}", self.say("Skills", "Kenntnisse"), row.skills.join(" · ")));
        }
        html += &line(&self.day(row.awarded));
        html.extend(
            row.valid_until
                .map(|end| line(&format!("{} {}", self.say("Valid until", "Gültig bis"), self.day(end)))),
        );
        html += "</div>\n";
        if let Some(code) = &pickup.code {
            let digits: Vec<char> = code.trim_start_matches(PREFIX).chars().collect();
            let groups: Vec<String> = digits.chunks(6).map(|group| group.iter().collect()).collect();
            html += "<div class=\"certificate-code\">\n";
            html += &line(self.say(
                "To collect the digital certificate, enter this code in Knack.",
                "Um das digitale Zertifikat abzuholen, geben Sie diesen Code in Knack ein.",
            ));
            html += &format!("<p><code>{PREFIX} {}</code></p>\n", escaped(&groups.join(" ")));
            html += &line(&self.terms(row));
            html += "</div>\n";
        }
        html + "</div>\n"
    }

    /// An unsent e-mail (`.eml`) with the code, and the certificate attached.
    ///
    /// # Errors
    /// When the pickup has no valid code, or no address.
    pub fn email(&self, pickup: &Pickup) -> Result<String, Error> {
        let PickupRow { number, name, email, achievement, issuer_name, .. } = &pickup.row;
        let code = pickup.mailed_code().ok_or_else(|| {
            Error::new(
                Exit::Refused,
                format!("pickup {number} has no valid code or no e-mail address"),
                "see `knack issuer pickup list`",
            )
        })?;
        let terms = self.terms(&pickup.row);
        let text = match self.language {
            PaperLanguage::English => format!(
                "Dear {name},\n\nCongratulations! Your certificate \"{achievement}\" is attached.\n\n\
                 You can also collect it as a digital certificate, which employers can verify:\n\n\
                 1. Open Knack and choose \"Find work\".\n\
                 2. Paste this code as your invitation, or under \"Collect a certificate\" in My profile.\n\n\
                 {code}\n\n{terms}\n\nKind regards\n{issuer_name}\n"
            ),
            PaperLanguage::German => format!(
                "Guten Tag {name},\n\nherzlichen Glückwunsch! Ihr Zertifikat „{achievement}“ finden Sie im Anhang.\n\n\
                 Sie können es auch als digitales Zertifikat abholen, das Arbeitgeber prüfen können:\n\n\
                 1. Öffnen Sie Knack und wählen Sie „Arbeit finden“.\n\
                 2. Fügen Sie diesen Code als Einladung ein, oder in Ihrem Profil unter „Zertifikat abholen“.\n\n\
                 {code}\n\n{terms}\n\nMit freundlichen Grüßen\n{issuer_name}\n"
            ),
        };
        let subject = format!("{}: {achievement}", self.say("Your certificate", "Ihr Zertifikat"));
        let mut message = MessageBuilder::new()
            .header("X-Unsent", Raw::new("1"))
            .header("To", mailbox(name, email))
            .header("Subject", Raw::new(encoded(&subject).unwrap_or(subject)))
            .text_body(text)
            .attachment(
                "text/html; charset=utf-8",
                self.say("certificate.html", "Zertifikat.html"),
                self.certificate(pickup).into_bytes(),
            );
        if is_email(&self.organisation.contact) {
            message = message.header("From", mailbox(issuer_name, &self.organisation.contact));
        }
        message.write_to_string().map_err(failed)
    }

    /// A CSV table of the pickups that have a valid code and an address. No cell can become a formula.
    ///
    /// # Errors
    /// When it cannot be made.
    pub fn mail_merge(&self, pickups: &[Pickup]) -> Result<String, Error> {
        // The byte order mark tells spreadsheets that this is UTF-8.
        let mut writer = csv::Writer::from_writer("\u{feff}".as_bytes().to_vec());
        writer
            .write_record(["name", "email", "certificate", "issuer", "code", "code_expires"])
            .map_err(failed)?;
        for pickup in pickups {
            let (row, Some(code)) = (&pickup.row, pickup.mailed_code()) else { continue };
            let expires = self.day(row.code_expires);
            let cells = [&row.name, &row.email, &row.achievement, &row.issuer_name, code, &expires];
            writer.write_record(cells.map(|cell| plain(cell).into_owned())).map_err(failed)?;
        }
        String::from_utf8(writer.into_inner().map_err(failed)?).map_err(failed)
    }

    /// A recipient's files by name: the certificate, and the e-mail if there is a code to send.
    pub(crate) fn files(&self, pickup: &Pickup) -> Result<Vec<(String, String)>, Error> {
        let stem = stem(&pickup.row);
        let mut files = vec![(format!("{stem}.html"), self.certificate(pickup))];
        if pickup.mailed_code().is_some() {
            files.push((format!("{stem}.eml"), self.email(pickup)?));
        }
        Ok(files)
    }

    /// Writes every recipient's files into a private folder, and the table if asked.
    pub(crate) fn write(&self, dir: &Path, pickups: &[Pickup], with_table: bool) -> Result<(), Error> {
        private_dir(dir)?;
        for pickup in pickups {
            for (name, text) in self.files(pickup)? {
                write_copy(&dir.join(name), text.as_bytes())?;
            }
        }
        if with_table {
            write_copy(&dir.join(MAIL_MERGE), self.mail_merge(pickups)?.as_bytes())?;
        }
        Ok(())
    }

    fn terms(&self, row: &PickupRow) -> String {
        let day = self.day(row.code_expires);
        match self.language {
            PaperLanguage::English => format!("The code works once, until {day}. Do not share it."),
            PaperLanguage::German => {
                format!("Der Code gilt einmal, bis zum {day}. Geben Sie ihn nicht weiter.")
            }
        }
    }

    /// In UTC, in which days of award are stored.
    fn day(&self, at: Timestamp) -> String {
        let months = self.say(
            "January February March April May June July August September October November December",
            "Januar Februar März April Mai Juni Juli August September Oktober November Dezember",
        );
        let text = at.to_rfc3339_seconds();
        let mut numbers = text.split(['-', 'T']).map(|number| number.parse::<usize>().unwrap_or_default());
        let [year, month, day] = [(); 3].map(|()| numbers.next().unwrap_or_default());
        let month = months.split(' ').nth(month.saturating_sub(1)).unwrap_or_default();
        format!("{day}{} {month} {year}", self.say("", "."))
    }

    fn say(&self, english: &'static str, german: &'static str) -> &'static str {
        if self.language == PaperLanguage::German { german } else { english }
    }
}

impl Pickup {
    /// The code, if it is valid and there is an address to send it to.
    pub(crate) fn mailed_code(&self) -> Option<&String> {
        self.code.as_ref().filter(|_| !self.row.email.is_empty())
    }
}

/// `mail_builder` puts encoded words inside quotation marks, which RFC 2047 forbids, so names are encoded here.
fn mailbox(name: &str, address: &str) -> Raw<'static> {
    let quoted = || format!("\"{}\"", name.replace('\\', "\\\\").replace('"', "\\\""));
    Raw::new(format!("{} <{address}>", encoded(name).unwrap_or_else(quoted)))
}

/// A header's text as encoded words (RFC 2047), unless it is short, printable ASCII that no reader would decode.
fn encoded(text: &str) -> Option<String> {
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
            .map(|part| format!("=?utf-8?B?{}?=", STANDARD.encode(part)))
            .collect::<Vec<_>>()
            .join(" "),
    )
}

/// The name of a recipient's files without the extension, safe in any file system and header.
pub(crate) fn stem(row: &PickupRow) -> String {
    let safe = |c: char| if c.is_ascii_alphanumeric() || "@.-_".contains(c) { c } else { '-' };
    let person = if row.email.is_empty() { &row.name } else { &row.email };
    format!("{}-{}", row.number, person.chars().take(100).map(safe).collect::<String>())
}

fn failed(cause: impl ToString) -> Error {
    Error::new(Exit::Failed, cause.to_string(), "report this")
}
