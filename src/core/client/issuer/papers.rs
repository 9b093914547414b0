//! What is handed to the recipients of pickups: a printable certificate, a ready e-mail, and a table for mail merge.

use std::path::Path;

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{pickup::PREFIX, time::Timestamp, wire};
use mail_builder::{MessageBuilder, headers::raw::Raw};

use super::Issuer;
use crate::{
    api::{
        Error, Exit,
        inquiry::details::OrganisationProfile,
        issuer::pickup::{Pickup, PickupRow},
        openid4vci::WalletLinks,
        share::CHECK_HEADINGS,
    },
    batch::people::is_email,
    client::{random, search::export::escaped, writing::write_copy},
    files::table::writer,
    home::private_dir,
    qr,
};

/// The style sheet of [`Papers::sheet`].
pub const CERTIFICATE_STYLE: &str = include_str!("certificate.css");

/// The name of the table for mail merge.
pub const MAIL_MERGE: &str = "mail-merge.csv";
/// The name of the table of transaction codes.
pub(crate) const PINS: &str = "pins.csv";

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
    /// The origin of the issuer's hub, whose phone app collects a certificate.
    hub: Option<String>,
}

impl Issuer<'_> {
    /// The writer of certificates and e-mails.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn papers(&self, language: PaperLanguage) -> Result<Papers, Error> {
        let hub =
            self.client.shares().site().await?.filter(|site| site.hub.is_some()).map(|site| site.origin);
        Ok(Papers {
            language,
            hub,
            organisation: self.client.inquiry().organisation().await?.unwrap_or_default(),
        })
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
             <style>\n{}</style>\n<main>\n{}</main>\n</html>\n",
            self.say("en", "de"),
            escaped(&format!("{}: {}", pickup.row.name, pickup.row.achievement)),
            CERTIFICATE_STYLE,
            self.sheet(pickup, "h1", logo.as_deref()),
        )
    }

    #[doc(hidden)]
    pub fn has_logo(&self) -> bool {
        self.organisation.logo.is_some()
    }

    /// The certificate's markup, for `certificate.css`. `heading` is the element of its title, and `logo` a URL.
    #[doc(hidden)]
    pub fn sheet(&self, pickup: &Pickup, heading: &'static str, logo: Option<&str>) -> String {
        let row = &pickup.row;
        let line = |text: &str| format!("<p>{}</p>\n", escaped(text));
        let styled =
            |class: &str, text: &str| format!("<p class=\"certificate-{class}\">{}</p>\n", escaped(text));
        let mut html = String::from("<div class=\"certificate\">\n<div class=\"certificate-sheet\">\n");
        html.extend(logo.map(|url| format!("<img src=\"{}\" alt=\"\">\n", escaped(url))));
        html += &styled("issuer", &row.issuer_name);
        let (kind, verb) = match row.employment {
            Some(_) => (
                self.say("Employment reference", "Tätigkeitsnachweis"),
                self.say("has worked for us as", "war bei uns tätig als"),
            ),
            None => (
                self.say("Certificate", "Zertifikat"),
                self.say("has been awarded this certificate for", "erhält dieses Zertifikat für"),
            ),
        };
        html += &format!("<{heading} class=\"certificate-kind\">{kind}</{heading}>\n");
        html += &styled("name", &row.name);
        html += &line(verb);
        html += &styled("title", &row.achievement);
        html.extend(row.employment.map(|period| match period.until {
            Some(until) => {
                line(&format!("{} {} {}", self.day(period.from), self.say("to", "bis"), self.day(until)))
            }
            None => line(&format!("{} {}", self.say("since", "seit"), self.day(period.from))),
        }));
        if !row.skills.is_empty() {
            html += &line(&format!("{}: {}", self.say("Skills", "Kenntnisse"), row.skills.join(" · ")));
        }
        html += &line(&self.day(row.awarded));
        html.extend(
            row.valid_until
                .map(|end| line(&format!("{} {}", self.say("Valid until", "Gültig bis"), self.day(end)))),
        );
        if let Some(link) = row.check.as_ref().filter(|link| link.is_open()) {
            html += "<div class=\"certificate-check\">\n";
            html.extend(qr::svg(&link.url));
            html += &format!(
                "<p><b>{}</b><br>{}<br><code>{}</code><br>{} {}</p>\n</div>\n",
                self.say(CHECK_HEADINGS[0], CHECK_HEADINGS[1]),
                self.say("Scan with a phone’s camera, or open", "Mit der Handykamera scannen oder öffnen:"),
                escaped(&link.url),
                self.say("Number", "Nummer"),
                link.number,
            );
        }
        html += "</div>\n";
        if !pickup.is_collectable() && pickup.personal_link.is_none() {
            return html + "</div>\n";
        }
        html += "<div class=\"certificate-code\">\n";
        if let Some(url) = &pickup.personal_link {
            html += &line(&format!("{}: {}", row.name, row.achievement));
            html += &styled(
                "private",
                self.say(
                    "For you alone. Do not hand this page to anybody.",
                    "Nur für Sie. Geben Sie diese Seite nicht weiter.",
                ),
            );
            html += &line(self.say(
                "On your own page you can share the certificate, or switch its link off:",
                "Auf Ihrer eigenen Seite können Sie das Zertifikat teilen oder seinen Link abschalten:",
            ));
            html += &format!("<p><code>{}</code></p>\n", escaped(url));
        }
        if let Some(wallet) = &pickup.wallet {
            html.extend(qr::svg(&wallet.url));
            html += &line(self.say(
                "Scan this QR code to add the certificate to a wallet on your phone.",
                "Scannen Sie diesen QR-Code, um das Zertifikat in eine Wallet auf Ihrem Handy zu übernehmen.",
            ));
            html += &format!("<p><code>{}</code></p>\n", escaped(&wallet.url));
            html.extend(self.about_pin(wallet).map(line));
        }
        if let Some(code) = &pickup.code {
            let digits: Vec<char> = code.trim_start_matches(PREFIX).chars().collect();
            let groups: Vec<String> = digits.chunks(6).map(|group| group.iter().collect()).collect();
            html += &line(self.say(
                "To collect the digital certificate, enter this code in Knack.",
                "Um das digitale Zertifikat abzuholen, geben Sie diesen Code in Knack ein.",
            ));
            html += &format!("<p><code>{PREFIX} {}</code></p>\n", escaped(&groups.join(" ")));
            if let Some(link) = self.app_link(code) {
                html += &line(self.say(
                    "Or scan this QR code to collect it on your phone.",
                    "Oder scannen Sie diesen QR-Code, um es auf dem Handy abzuholen.",
                ));
                html.extend(qr::svg(&link));
            }
        }
        html.extend(pickup.is_collectable().then(|| line(&self.terms(pickup))));
        html + "</div>\n</div>\n"
    }

    /// An unsent e-mail (`.eml`) with the code, and the certificate attached.
    ///
    /// # Errors
    /// When the pickup has no valid code, or no address.
    pub fn email(&self, pickup: &Pickup) -> Result<String, Error> {
        self.message(pickup, None)
    }

    /// The e-mail as it is sent from an address; without one, as a draft.
    pub(super) fn message(&self, pickup: &Pickup, from: Option<&str>) -> Result<String, Error> {
        let PickupRow { number, name, email, achievement, issuer_name, employment, .. } = &pickup.row;
        if !pickup.is_mailed() {
            let message = format!("pickup {number} has no valid code or no e-mail address");
            return Err(Error::new(Exit::Refused, message, "see `knack issuer pickup list`"));
        }
        let link = pickup.row.check.as_ref().filter(|link| link.is_open());
        let (checking, ways, terms) = (self.checking(pickup), self.ways(pickup), self.terms(pickup));
        let (subject, opening) = match (employment, self.language) {
            (None, PaperLanguage::English) => (
                "Your certificate",
                format!(
                    "Congratulations! Your certificate \"{achievement}\" from {issuer_name} is attached."
                ),
            ),
            (None, PaperLanguage::German) => (
                "Ihr Zertifikat",
                format!(
                    "herzlichen Glückwunsch! Ihr Zertifikat „{achievement}“ von {issuer_name} finden Sie im Anhang."
                ),
            ),
            (Some(_), PaperLanguage::English) => (
                "Your employment reference",
                format!("Your reference as {achievement} at {issuer_name} is attached."),
            ),
            (Some(_), PaperLanguage::German) => (
                "Ihr Tätigkeitsnachweis",
                format!(
                    "den Nachweis Ihrer Tätigkeit als {achievement} bei {issuer_name} finden Sie im Anhang."
                ),
            ),
        };
        let text = match self.language {
            PaperLanguage::English => format!(
                "Dear {name},\n\n{opening} Open it to print it.\n\n{checking}\
                 If you like, you can also keep a digital copy, which employers can verify. We issue it with Knack, a free \
                 program that keeps your certificates and lets employers find you by your skills. \
                 If you want it on a computer, ask us for it.\n\n{ways}{terms}\n\nKind regards\n{issuer_name}\n"
            ),
            PaperLanguage::German => format!(
                "Guten Tag {name},\n\n{opening} Öffnen Sie ihn zum Drucken.\n\n{checking}\
                 Wenn Sie möchten, können Sie auch eine digitale Fassung behalten, die Arbeitgeber prüfen können. Wir stellen sie \
                 mit Knack aus, einem kostenlosen Programm, das Ihre Zertifikate aufbewahrt und mit dem Arbeitgeber \
                 Sie anhand Ihrer Kenntnisse finden. Für Ihren Computer erhalten Sie es von uns.\n\n\
                 {ways}{terms}\n\nMit freundlichen Grüßen\n{issuer_name}\n"
            ),
        };
        let subject = format!("{subject}: {achievement}");
        // People pass the attachment on to employers, so with a check link it has none of the secrets that the text has.
        let attached = match link {
            Some(_) => Pickup { row: pickup.row.clone(), code: None, wallet: None, personal_link: None },
            None => pickup.clone(),
        };
        let mut message = MessageBuilder::new()
            .header("To", mailbox(name, email))
            .header("Subject", Raw::new(encoded(&subject).unwrap_or(subject)))
            .text_body(text)
            .attachment(
                "text/html; charset=utf-8",
                self.say("certificate.html", "Zertifikat.html"),
                self.certificate(&attached).into_bytes(),
            );
        if let Some(image) = link.and_then(|link| qr::png(&link.url)) {
            message = message.attachment("image/png", self.say("check-qr-code.png", "QR-Code.png"), image);
        }
        message = match from.and_then(|from| from.rsplit_once('@')) {
            Some((_, domain)) => message.message_id(format!("{}@{domain}", wire::hex(&random::<16>()?))),
            None => message.header("X-Unsent", Raw::new("1")),
        };
        if let Some(from) =
            from.or(Some(self.organisation.contact.as_str()).filter(|contact| is_email(contact)))
        {
            message = message.header("From", mailbox(issuer_name, from));
        }
        message.write_to_string().map_err(failed)
    }

    /// The paragraphs of an e-mail about the links that need no program.
    fn checking(&self, pickup: &Pickup) -> String {
        let (Some(link), Some(own)) = (&pickup.row.check, &pickup.personal_link) else {
            return String::new();
        };
        let url = &link.url;
        match self.language {
            PaperLanguage::English => format!(
                "An employer can check that it is genuine with this link, or with the QR code on it. That needs no app and no \
                 account. Only people who have the link can see the page:\n\n{url}\n\n\
                 This second link is for you alone, so do not forward this e-mail. There you can add it to LinkedIn, or switch \
                 the first link off:\n\n{own}\n\n"
            ),
            PaperLanguage::German => format!(
                "Ein Arbeitgeber kann die Echtheit mit diesem Link oder dem aufgedruckten QR-Code prüfen, ohne App und ohne Konto. \
                 Nur wer den Link hat, sieht die Seite:\n\n{url}\n\n\
                 Dieser zweite Link ist nur für Sie; leiten Sie diese E-Mail deshalb nicht weiter. Dort können Sie den Nachweis zu \
                 LinkedIn hinzufügen oder den ersten Link abschalten:\n\n{own}\n\n"
            ),
        }
    }

    /// The paragraphs of an e-mail that say how to collect.
    fn ways(&self, pickup: &Pickup) -> String {
        let (mut paragraphs, link) =
            (Vec::new(), pickup.code.as_deref().and_then(|code| self.app_link(code)));
        if let Some(link) = &link {
            paragraphs.push(self.say(
                "On your phone, open this link. You install nothing. If it asks for an invitation, ask us for one:",
                "Öffnen Sie auf dem Handy diesen Link. Sie installieren nichts. Wird eine Einladung verlangt, fragen Sie uns danach:",
            ));
            paragraphs.extend([link, self.say("Or on a computer:", "Oder am Computer:")]);
        }
        if let Some(code) = &pickup.code {
            paragraphs.push(self.say(
                "1. Open Knack and choose \"Find work\".\n\
                 2. Paste this code as your invitation, or under \"Collect a certificate\" in My profile.",
                "1. Öffnen Sie Knack und wählen Sie „Arbeit finden“.\n\
                 2. Fügen Sie diesen Code als Einladung ein, oder in Ihrem Profil unter „Zertifikat abholen“.",
            ));
            paragraphs.push(code);
        }
        if let Some(wallet) = &pickup.wallet {
            paragraphs.push(self.say(
                "For a wallet on your phone, open this link there. Knack takes it too, under \"Collect a certificate\".",
                "Für eine Wallet auf Ihrem Handy öffnen Sie dort diesen Link. Knack nimmt ihn auch, unter „Zertifikat abholen“.",
            ));
            paragraphs.push(&wallet.url);
            paragraphs.extend(self.about_pin(wallet));
        }
        paragraphs.into_iter().flat_map(|paragraph| [paragraph, "\n\n"]).collect()
    }

    /// The code is the link's fragment, which the hub does not get.
    fn app_link(&self, code: &str) -> Option<String> {
        Some(format!("{}{}/collect#{code}", self.hub.as_ref()?, knackmesh_protocol::vault::APP_PATH))
    }

    fn about_pin(&self, wallet: &WalletLinks) -> Option<&'static str> {
        wallet.pin.as_ref().map(|_| {
            self.say(
                "You also need the PIN that you get separately.",
                "Sie brauchen außerdem die PIN, die Sie getrennt erhalten.",
            )
        })
    }

    /// A CSV table of the pickups that can be collected and have an address. No cell can become a formula.
    ///
    /// # Errors
    /// When it cannot be made.
    pub fn mail_merge(&self, pickups: &[Pickup]) -> Result<String, Error> {
        let mut heads = vec!["name", "email", "certificate", "issuer", "code", "code_expires"];
        heads.extend(pickups.iter().any(|pickup| pickup.wallet.is_some()).then_some("wallet_link"));
        let has_links = pickups.iter().any(|pickup| pickup.personal_link.is_some());
        heads.extend(["check_link", "personal_link"].into_iter().filter(|_| has_links));
        let rows = pickups.iter().filter(|pickup| pickup.is_mailed()).map(
            |Pickup { row, code, wallet, personal_link }| {
                let mut cells =
                    [&row.name, &row.email, &row.achievement, &row.issuer_name].map(String::clone).to_vec();
                cells.extend([code.clone().unwrap_or_default(), self.day(row.code_expires)]);
                cells.extend(wallet.as_ref().map(|wallet| wallet.url.clone()));
                let links =
                    row.check.as_ref().zip(personal_link.clone()).map(|(link, own)| [link.url.clone(), own]);
                cells.extend(links.unwrap_or_default().into_iter().filter(|_| has_links));
                cells
            },
        );
        Ok(table(&heads, rows))
    }

    /// The tables of a class by name: that for mail merge, and the PINs if there are any, which no e-mail holds.
    #[doc(hidden)]
    pub fn tables(&self, pickups: &[Pickup]) -> Result<Vec<(String, String)>, Error> {
        let mut tables = vec![(MAIL_MERGE.to_owned(), self.mail_merge(pickups)?)];
        let row = |Pickup { row, wallet, .. }: &Pickup| {
            Some(vec![
                row.name.clone(),
                row.email.clone(),
                row.achievement.clone(),
                wallet.as_ref()?.pin.clone()?,
            ])
        };
        let pins: Vec<Vec<String>> = pickups.iter().filter_map(row).collect();
        if !pins.is_empty() {
            tables.push((PINS.to_owned(), table(&["name", "email", "certificate", "pin"], pins.into_iter())));
        }
        Ok(tables)
    }

    /// A recipient's files by name: the certificate, and the e-mail if there is a code to send.
    #[doc(hidden)]
    pub fn files(&self, pickup: &Pickup) -> Result<Vec<(String, String)>, Error> {
        let stem = stem(&pickup.row);
        let mut files = vec![(format!("{stem}.html"), self.certificate(pickup))];
        if pickup.is_mailed() {
            files.push((format!("{stem}.eml"), self.email(pickup)?));
        }
        Ok(files)
    }

    /// Writes every recipient's files into a private folder, and the tables if asked.
    pub fn write(&self, dir: &Path, pickups: &[Pickup], with_table: bool) -> Result<(), Error> {
        private_dir(dir)?;
        for pickup in pickups {
            for (name, text) in self.files(pickup)? {
                write_copy(&dir.join(name), text.as_bytes())?;
            }
        }
        if with_table {
            for (name, text) in self.tables(pickups)? {
                write_copy(&dir.join(name), text.as_bytes())?;
            }
        }
        Ok(())
    }

    fn terms(&self, pickup: &Pickup) -> String {
        let day = self.day(pickup.row.code_expires);
        let what = if pickup.code.is_some() { self.say("code", "Code") } else { self.say("link", "Link") };
        match self.language {
            PaperLanguage::English => format!("The {what} works once, until {day}. Do not share it."),
            PaperLanguage::German => {
                format!("Der {what} gilt einmal, bis zum {day}. Geben Sie ihn nicht weiter.")
            }
        }
    }

    fn day(&self, at: Timestamp) -> String {
        self.language.day(at)
    }

    fn say(&self, english: &'static str, german: &'static str) -> &'static str {
        self.language.say(english, german)
    }
}

impl PaperLanguage {
    /// In UTC, in which days of award are stored.
    #[doc(hidden)]
    pub fn day(self, at: Timestamp) -> String {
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

    fn say(self, english: &'static str, german: &'static str) -> &'static str {
        if self == PaperLanguage::German { german } else { english }
    }
}

impl Pickup {
    /// Whether it has a valid code or link.
    #[doc(hidden)]
    pub fn is_collectable(&self) -> bool {
        self.code.is_some() || self.wallet.is_some()
    }

    /// Whether there is an address to send that to.
    #[doc(hidden)]
    pub fn is_mailed(&self) -> bool {
        self.is_collectable() && !self.row.email.is_empty()
    }
}

fn table(heads: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    writer::marked(writer::csv(
        std::iter::once(heads.iter().map(|head| (*head).to_owned()).collect()).chain(rows),
    ))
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
pub fn stem(row: &PickupRow) -> String {
    let safe = |c: char| if c.is_ascii_alphanumeric() || "@.-_".contains(c) { c } else { '-' };
    let person = if row.email.is_empty() { &row.name } else { &row.email };
    format!("{}-{}", row.number, person.chars().take(100).map(safe).collect::<String>())
}

fn failed(cause: impl ToString) -> Error {
    Error::new(Exit::Failed, cause.to_string(), "report this")
}
