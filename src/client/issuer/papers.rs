//! What is handed to the recipients of pickups: a printable certificate, a ready e-mail, and a table for mail merge.

use std::path::Path;

use base64::{Engine, engine::general_purpose::STANDARD};
use knackmesh_protocol::{limits::HEADER_VALUE_BYTES_MAX, pickup::PREFIX, wire};
use mail_builder::{MessageBuilder, headers::raw::Raw};
use maud::{Markup, html};

use super::Issuer;
use crate::{
    api::{
        Error, Exit,
        inquiry::details::OrganisationProfile,
        issuer::pickup::{Pickup, PickupRow},
    },
    batch::people::is_email,
    clock::LocalTime,
    files::table::writer,
    home::private_dir,
    language::{Language, Translate},
    mail::{Mailer, encoded, mailbox},
    markup, qr, random,
    writing::write_copy,
};

/// The style sheet of [`Papers::sheet`].
pub const CERTIFICATE_STYLE: &str = include_str!("certificate.css");

/// The name of the table for mail merge.
pub const MAIL_MERGE: &str = "mail-merge.csv";
/// The name of the table of transaction codes.
pub(crate) const PINS: &str = "pins.csv";

/// Below this path a hub ends a school's e-mails to one address.
#[doc(hidden)]
pub const UNSUBSCRIBE_PATH: &str = "/no-certificates";

/// Writes certificates and e-mails, with the organisation's logo and address.
#[derive(Clone, Debug)]
pub struct Papers {
    language: Language,
    pub(super) organisation: OrganisationProfile,
    /// The name and the domain of the hub that hosts the issuer.
    pub(super) host: Option<(String, String)>,
    /// For an e-mail that this host sends: the token of its unsubscribe link, and where replies go.
    pub(super) relayed: Option<(String, Option<String>)>,
    /// The origin of the issuer's hub, whose phone app collects a certificate.
    hub: Option<String>,
    /// The code with which the recipient joins that hub, if the issuer is its association.
    pub(super) invitation: Option<String>,
    /// The last pickup from before a recent replacement of the issuer's key.
    last_of_old_key: Option<u64>,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// The writer of certificates and e-mails.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn papers(&self, language: Language) -> Result<Papers, Error> {
        let hub =
            self.client.shares().site().await?.filter(|site| site.hub.is_some()).map(|site| site.origin);
        let host = crate::hub_settings::HubSettings::of_host(self.client.home()?)?;
        let replaced = self.client.call(crate::api::key_replacement::GetReplacement {}).await?;
        let is_recent =
            crate::clock::now().since_ms(replaced.at) < knackmesh_protocol::limits::PICKUP_CODE_TTL_MS;
        Ok(Papers {
            last_of_old_key: is_recent.then_some(replaced.newest_pickup),
            language,
            host: host.and_then(|host| Some((host.name.clone(), host.domain()?.to_owned()))),
            relayed: None,
            invitation: None,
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
        let title = format!("{}: {}", pickup.row.name, pickup.row.achievement);
        markup::standalone(
            self.language,
            &title,
            CERTIFICATE_STYLE,
            self.sheet(pickup, false, logo.as_deref()),
        )
    }

    #[doc(hidden)]
    pub fn has_logo(&self) -> bool {
        self.organisation.logo.is_some()
    }

    /// The certificate's markup, for `certificate.css`. A preview is a part of another page, and `logo` a URL.
    #[doc(hidden)]
    pub fn sheet(&self, pickup: &Pickup, is_preview: bool, logo: Option<&str>) -> Markup {
        let (row, language) = (&pickup.row, self.language);
        let [kind, verb] = match row.employment {
            Some(_) => [language.say("certificate-reference"), language.say("certificate-worked")],
            None => [language.say("certificate-kind"), language.say("certificate-awarded")],
        };
        html! {
            div.certificate {
                div.certificate-sheet {
                    @if let Some(url) = logo { img src=(url) alt=""; }
                    p.certificate-issuer { (row.issuer_name) }
                    @if is_preview { h3.certificate-kind { (kind) } } @else { h1.certificate-kind { (kind) } }
                    p.certificate-name { (row.name) }
                    p { (verb) }
                    p.certificate-title { (row.achievement) }
                    @if let Some(period) = row.employment { p { (language.period(period.from, period.until)) } }
                    @if !row.skills.is_empty() { p { (language.say("certificate-skills")) ": " (row.skills.join(" · ")) } }
                    @if let Some(hours) = row.hours { p { (language.say("certificate-hours")) ": " (language.number(&hours.to_string())) } }
                    p { (language.calendar_day(row.awarded.day())) }
                    @if let Some(end) = row.valid_until { p { (language.say("certificate-valid-until")) " " (language.calendar_day(end.day())) } }
                    @if let Some(link) = row.check.as_ref().filter(|link| link.is_open()) {
                        div.certificate-check {
                            (qr::svg(&link.url).unwrap_or_default())
                            p {
                                b { (language.say("certificate-check")) }
                                br; (language.say("certificate-scan-to-check"))
                                br; code { (link.url) }
                                br; (language.say("certificate-number")) " " (link.number)
                            }
                        }
                    }
                }
                @if pickup.is_collectable() || pickup.personal_link.is_some() { div.certificate-code { (self.slip(pickup)) } }
            }
        }
    }

    /// The part of a certificate that is for its recipient alone.
    fn slip(&self, pickup: &Pickup) -> Markup {
        let language = self.language;
        html! {
            @if let Some(url) = &pickup.personal_link {
                p { (pickup.row.name) ": " (pickup.row.achievement) }
                p.certificate-private { (language.say("certificate-private")) }
                p { (language.say("certificate-own-page")) }
                p { code { (url) } }
            }
            @if let Some(wallet) = &pickup.wallet {
                (qr::svg(&wallet.url).unwrap_or_default())
                p { (language.say("certificate-scan-for-wallet")) }
                p { code { (wallet.url) } }
                @if wallet.pin.is_some() { p { (language.say("certificate-pin")) } }
            }
            @if let Some(code) = &pickup.code {
                @let digits = code.trim_start_matches(PREFIX).chars().collect::<Vec<_>>();
                p { (language.say("certificate-enter-code")) }
                p { code { (PREFIX) @for group in digits.chunks(6) { " " (String::from_iter(group)) } } }
                @if let Some(link) = self.app_link(code) {
                    p { (language.say("certificate-scan-for-phone")) }
                    (qr::svg(&link).unwrap_or_default())
                }
            }
            @if pickup.is_collectable() { p { (self.terms(pickup)) } }
        }
    }

    /// An unsent e-mail (`.eml`) with the code, and the certificate attached.
    ///
    /// # Errors
    /// When the pickup has no valid code, or no address.
    pub fn email(&self, pickup: &Pickup) -> Result<String, Error> {
        self.message(pickup, None)
    }

    /// The e-mail as it is sent by a mailer; without one, as a draft.
    pub(super) fn message(&self, pickup: &Pickup, mailer: Option<&Mailer>) -> Result<String, Error> {
        let PickupRow { number, name, email, achievement, issuer_name, employment, .. } = &pickup.row;
        let expiry = pickup.row.final_expiry().filter(|_| mailer.is_some());
        if !pickup.is_mailed() && expiry.is_none() {
            let message = format!("pickup {number} has no valid code or no e-mail address");
            return Err(Error::new(Exit::Refused, message, "see `knack issuer pickup list`"));
        }
        let link = pickup.row.check.as_ref().filter(|link| link.is_open());
        let subject = match (expiry, employment) {
            (Some(_), _) => "email-expiry-subject",
            (None, Some(_)) => "email-reference-subject",
            (None, None) => "email-certificate-subject",
        };
        let paragraphs = expiry.map_or_else(|| self.handover(pickup), |end| self.warning(&pickup.row, end));
        let subject = self.language.with(subject, [("achievement", achievement.into())]);
        // People pass the attachment on to employers, so with a check link it has none of the secrets that the text has.
        let attached = match link {
            Some(_) => Pickup { row: pickup.row.clone(), code: None, wallet: None, personal_link: None },
            None => pickup.clone(),
        };
        let mut message = MessageBuilder::new()
            .header("To", mailbox(name, email))
            .header("Subject", Raw::new(encoded(&subject).unwrap_or(subject)))
            .text_body(self.letter(&pickup.row, &paragraphs));
        if let (Some(mailer), Some((_, reply_to))) = (mailer, &self.relayed) {
            let from = mailer.address();
            if [name, achievement, issuer_name].iter().any(|text| is_unfit_to_relay(text)) {
                let why = "the hub sends no name or title that is very long or holds a web address";
                return Err(Error::new(Exit::Refused, why, "download the e-mail, and send it yourself"));
            }
            let unique =
                format!("{}@{}", wire::hex(&random::<16>()?), from.rsplit('@').next().unwrap_or_default());
            message = message.message_id(unique).header("From", mailbox(mailer.name(), from));
            if let Some(address) = reply_to {
                message = message.header("Reply-To", mailbox(issuer_name, address));
            }
            if let Some(url) = self.unsubscribe_link() {
                message = message.header("List-Unsubscribe", Raw::new(format!("<{url}>")));
                message = message.header("List-Unsubscribe-Post", Raw::new("List-Unsubscribe=One-Click"));
            }
            return message.write_to_string().map_err(failed);
        }
        message = message.attachment(
            "text/html; charset=utf-8",
            self.language.say("email-certificate-file"),
            self.certificate(&attached).into_bytes(),
        );
        if let Some(image) = link.and_then(|link| qr::png(&link.url)) {
            message = message.attachment("image/png", self.language.say("email-qr-file"), image);
        }
        let from = mailer.map(Mailer::address);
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

    /// The text of an e-mail with these paragraphs.
    fn letter(&self, row: &PickupRow, paragraphs: &[String]) -> String {
        let language = self.language;
        let greeting = language.with("email-greeting", [("name", (&row.name).into())]);
        let (text, closing) = (paragraphs.join("\n\n"), language.say("email-closing"));
        let ending =
            self.unsubscribe_link().map(|url| format!("\n{}\n{url}\n", language.say("email-unsubscribe")));
        format!("{greeting}\n\n{text}\n\n{closing}\n{}\n{}", row.issuer_name, ending.unwrap_or_default())
    }

    /// What the holder of a certificate reads before it expires.
    fn warning(&self, row: &PickupRow, end: LocalTime) -> Vec<String> {
        let values = [
            ("achievement", (&row.achievement).into()),
            ("issuer", (&row.issuer_name).into()),
            ("day", self.language.calendar_day(end.day()).into()),
        ];
        vec![self.language.with("email-expiry", values)]
    }

    /// What the recipient of a code reads.
    fn handover(&self, pickup: &Pickup) -> Vec<String> {
        let (Pickup { row, code, wallet, personal_link, .. }, language) = (pickup, self.language);
        let opening = match (row.employment.is_some(), self.relayed.is_some()) {
            _ if row.is_released => "email-certificate-released",
            _ if self.last_of_old_key.is_some_and(|last| row.number <= last) && row.has_update => {
                "email-certificate-signed-again"
            }
            _ if row.has_update => "email-certificate-updated",
            _ if self.last_of_old_key.is_some_and(|last| row.number <= last) => "email-certificate-new-code",
            (true, false) => "email-reference",
            (false, false) => "email-certificate",
            (_, true) => "email-certificate-linked",
        };
        let mut paragraphs = vec![language.with(
            opening,
            [("achievement", (&row.achievement).into()), ("issuer", (&row.issuer_name).into())],
        )];
        let joining =
            code.as_ref().filter(|_| self.invitation.is_some()).and_then(|code| self.app_link(code));
        if let Some(link) = &joining {
            paragraphs.extend([
                language.say("email-member-link"),
                link.clone(),
                language.say("email-member-computer"),
            ]);
        }
        let mut checking = Vec::new();
        if let (Some(link), None) = (row.check.as_ref().filter(|link| link.is_open()), &joining) {
            checking.extend([language.say("email-check-link"), link.url.clone()]);
            checking.extend(
                personal_link.iter().flat_map(|own| [language.say("email-personal-link"), own.clone()]),
            );
        }
        // People follow the first link, so one that collects comes before these.
        if code.as_ref().and_then(|code| self.app_link(code)).is_none() {
            paragraphs.append(&mut checking);
        }
        paragraphs.extend((joining.is_none() && !row.has_update).then(|| language.say("email-digital-copy")));
        if let (Some(code), None) = (code, &joining) {
            if let Some(link) = self.app_link(code) {
                paragraphs.extend([language.say("email-on-phone"), link, language.say("email-on-computer")]);
            }
            paragraphs.extend([language.say("email-steps"), code.clone()]);
        }
        paragraphs.append(&mut checking);
        if let Some(wallet) = wallet {
            paragraphs.extend([language.say("email-for-wallet"), wallet.url.clone()]);
            paragraphs.extend(wallet.pin.as_ref().map(|_| language.say("certificate-pin")));
        }
        paragraphs.push(self.terms(pickup));
        paragraphs
    }

    fn unsubscribe_link(&self) -> Option<String> {
        Some(format!("{}{UNSUBSCRIBE_PATH}/{}", self.hub.as_ref()?, self.relayed.as_ref()?.0))
    }

    /// The code is the link's fragment, which the hub does not get.
    fn app_link(&self, code: &str) -> Option<String> {
        // A workspace knows whether its hub has the app. A link with an invitation is also pasted on a computer.
        if self.host.is_some() && self.invitation.is_none() && crate::app_files::AppFiles::find().is_err() {
            return None;
        }
        let invitation = self
            .invitation
            .as_ref()
            .map(|code| format!("{code}{}", crate::invitation::BEFORE_CODE))
            .unwrap_or_default();
        Some(format!(
            "{}{}/collect#{invitation}{code}",
            self.hub.as_ref()?,
            knackmesh_protocol::vault::APP_PATH
        ))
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
            |Pickup { row, code, wallet, personal_link, .. }| {
                let mut cells =
                    [&row.name, &row.email, &row.achievement, &row.issuer_name].map(String::clone).to_vec();
                cells.extend([code.clone().unwrap_or_default(), self.language.day(row.code_expires)]);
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
        if pickup.row.is_released {
            return self.language.say("certificate-released-terms");
        }
        if pickup.row.has_update {
            return self.language.say("certificate-update-terms");
        }
        let id = if pickup.code.is_some() { "certificate-code-terms" } else { "certificate-link-terms" };
        let terms = self.language.with(id, [("day", self.language.day(pickup.row.code_expires).into())]);
        // The association's own pickups, which bring an invitation, have no third party.
        let Some((_, host)) = self.host.as_ref().filter(|_| self.invitation.is_none()) else { return terms };
        let values = [("issuer", (&pickup.row.issuer_name).into()), ("host", host.into())];
        format!("{terms} {}", self.language.with("certificate-hosted", values))
    }
}

fn table(heads: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    writer::marked(writer::csv(
        std::iter::once(heads.iter().map(|head| (*head).to_owned()).collect()).chain(rows),
    ))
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

/// Any organisation writes in the hub's name, so its words must not lead anywhere.
pub(crate) fn is_unfit_to_relay(text: &str) -> bool {
    text.len() > HEADER_VALUE_BYTES_MAX
        || ["://", "www."].iter().any(|mark| text.to_lowercase().contains(mark))
}
