//! Certificates: the classes with how many have collected, and the form that begins a new one.

use knackmesh_protocol::skill::Level;
use maud::{Markup, html};

use super::{
    class_list,
    form::Form,
    labels::{self, Labels, Wanted},
    parts, recipients, results, revocation,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Error,
        inquiry::details::{Attachment, OrganisationProfile},
        issuer::{ListClasses, pickup::Class},
    },
    batch::{Expiry, people::award_date},
    client::issuer::{Certificate, PickupRow},
    clock::now,
    wallet_settings::WalletSettings,
};

pub(super) const PLACE: &str = "/certificates";
const CLASSES_A_PAGE: u64 = 20;
pub(super) const YEARS: [u64; 4] = [1, 2, 3, 5];

/// The classes; without any, the form for the first.
pub(super) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let from: u64 = asked.parsed("from")?.unwrap_or(0);
    let classes = site.client().call(ListClasses { skip: from, most: CLASSES_A_PAGE + 1 }).await?;
    if classes.is_empty() && from == 0 {
        return begin(site, language, asked).await;
    }
    let title = language.say("nav-certificates");
    let body = html! {
        div.row-head {
            div.head { h1 { (title) } }
            a.button.main-action href="/certificates/new" { (language.say("certs-new")) }
        }
        (recipients::stopped_codes(site, language).await?)
        (super::erasures::waiting(site, language).await?)
        (results::reminder(site, language).await?)
        ul.list { @for one in classes.iter().take(CLASSES_A_PAGE as usize) { (class(language, one)) } }
        @if classes.len() as u64 > CLASSES_A_PAGE {
            p { a href={ "/certificates?from=" (from.saturating_add(CLASSES_A_PAGE)) } { (language.say("certs-older")) } }
        }
        p.small { a href="/work-evidence" { (language.say("evidence-link")) } }
    };
    Screen::of(title, PLACE, body)
}

fn class(language: Language, class: &Class) -> Markup {
    let Class { newest, issued, collected, revoked } = class;
    html! {
        li.panel.class-card {
            div.row-head {
                h2 { a href={ "/recipients?class=" (newest.number) } { (newest.achievement) } }
                @if !newest.batch.is_empty() { span.soft { (language.say("certs-class")) " " (newest.batch) } }
            }
            p { (counts(language, *issued, *collected, *revoked)) }
            progress max=(issued) value=(collected) aria-label=(language.say("certs-state-collected")) {}
        }
    }
}

/// `24 issued, 17 collected`.
pub(super) fn counts(language: Language, issued: u64, collected: u64, revoked: u64) -> String {
    let values = [("issued", issued.into()), ("collected", collected.into()), ("revoked", revoked.into())];
    language.with("certs-counts", values)
}

/// The form, filled in from the last class, or with `class` for more people of that one.
pub(super) async fn begin(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let (issuer, mut form) = (site.client().issuer(), Form::new(language));
    let today = crate::clock::today().to_string();
    form.sent.set("class", today.get(..7).unwrap_or_default());
    form.sent.set("date", today);
    form.sent.set("level", "3");
    form.sent.set("school", site.home().config()?.issuer.name.unwrap_or_default());
    match asked.parsed("class")? {
        Some(number) => {
            let row = issuer.pickup_row(number).await?;
            fill(site, &mut form, &row);
            form.sent.set("date", row.awarded.day().to_string());
            form.sent.set("hours", row.hours.map(|hours| hours.to_string()).unwrap_or_default());
            form.sent.set("pin", if row.has_pin { "yes" } else { "" });
            form.sent.set("class", row.batch);
        }
        None => {
            site.client()
                .call(ListClasses { skip: 0, most: 1 })
                .await?
                .iter()
                .for_each(|last| fill(site, &mut form, &last.newest));
            // Under another title, the last class's skills would be certified by accident.
            form.sent.remove("skills");
        }
    }
    if !asked.get("lost").is_empty() {
        form.fault("list", language.say("certs-list-lost"));
    }
    draw(site, &form).await
}

fn fill(site: &Site, form: &mut Form, row: &PickupRow) {
    let labels = Labels::new(site, form.language);
    form.sent.set("title", row.achievement.as_str());
    form.sent
        .set("skills", row.skills.iter().map(|skill| labels.named(skill)).collect::<Vec<_>>().join("; "));
    if !row.skills.is_empty() {
        form.sent.set("level", row.level.get().to_string());
    }
    if let Some(until) = row.valid_until {
        form.sent.set(
            "valid",
            format!("{}y", (until.day().days().saturating_sub(row.awarded.day().days()) + 182) / 365),
        );
    }
}

async fn draw(site: &Site, form: &Form) -> Outcome {
    let language = form.language;
    let has_wallet_server = WalletSettings::load(site.home())?.is_some();
    let is_unnamed = site.client().inquiry().organisation().await?.is_none();
    let levels = (1..=5_u8).filter_map(|number| Level::try_from(number).ok());
    let levels = levels.map(|level| (level.get().to_string(), parts::level(language, level)));
    let years =
        YEARS.map(|years| (format!("{years}y"), language.with("certs-years", [("years", years.into())])));
    let validity = [(String::new(), language.say("award-no-end"))].into_iter().chain(years);
    let (title, revocation) =
        (language.say("certs-new"), revocation::offer(site, language, "/certificates/new").await?);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("certs-how")) } }
        (form.summary())
        (results::reminder(site, language).await?)
        (revocation)
        form.flow.class-form method="post" action="/certificates/new" enctype="multipart/form-data" {
            @if is_unnamed {
                fieldset {
                    legend { (language.say("certs-school")) }
                    div.panel {
                        (form.field("school", "certs-school-name").required())
                        (form.field("contact", "certs-school-email").kind("email").hint("certs-school-email-hint").required())
                        (form.field("logo", "certs-logo").kind("file").hint("certs-logo-hint"))
                    }
                }
            }
            fieldset {
                legend { (language.say("certs-certificate")) }
                div.panel {
                    (form.field("title", "certs-title").required())
                    (labels::picker(form, "skills", "certs-skills", Wanted::Either).hint("certs-skills-hint"))
                    div.line {
                        (form.field("level", "certs-level").options(levels))
                        (form.field("date", "certs-date").kind("date").required())
                        (form.field("valid", "award-valid").options(validity))
                    }
                    (form.field("class", "certs-class").hint("certs-class-hint"))
                    (form.field("hours", "certs-training-hours").hint("certs-training-hours-hint"))
                    @if has_wallet_server {
                        (form.field("pin", "wallet-issue-pins").options([
                            (String::new(), language.say("wallet-issue-link")),
                            ("yes".to_owned(), language.say("wallet-issue-link-and-pin")),
                        ]))
                    }
                }
            }
            fieldset {
                legend { (language.say("certs-list")) }
                (form.at("list"))
                div.drop {
                    strong { (language.say("certs-list-drop")) }
                    span.hint #list-hint { (language.say("certs-list-hint")) }
                    input #list type="file" name="list" required accept=".csv,.xlsx,.ods,.xls"
                        aria-label=(language.say("certs-list-upload")) aria-describedby="list-hint";
                    span role="status" {}
                }
            }
            button.main-action { (language.say("certs-preview")) }
        }
        p.small { a href="/work-evidence" { (language.say("evidence-link")) } }
        p.small { a href="/award" { (language.say("certs-by-id")) } }
    };
    Screen::with_form(title, PLACE, form, body)
}

/// Reads the list, saves the school on first use, and issues nothing.
pub(super) async fn upload(site: &Site, language: Language, sent: Sent) -> Outcome {
    let mut form = Form::of(language, sent);
    let school = School::read(site, &mut form).await?;
    let choices = site.client().table_choices(Default::default()).await?;
    let (mut form, class, table) = site
        .work(move |site| {
            let class = read_class(site, &mut form);
            let file = form.sent.files.iter().find(|file| file.field == "list");
            let table = file.map(|file| class_list::Source::read(file.bytes.clone(), choices));
            (form, class, table)
        })
        .await?;
    match table {
        Some(Ok(table)) if !form.has_faults() => {
            let years = Some(form.sent.get("valid").to_owned()).filter(|valid| !valid.is_empty());
            let begun = async {
                let address = class_list::begin(site, school.named(class), years, table).await?;
                school.save(site).await.map(|()| address)
            };
            match begun.await {
                Ok(address) => return Ok(Answer::Go(address)),
                Err(error) => form.error("", &error),
            }
        }
        Some(Ok(_)) => {}
        Some(Err(error)) if error.code == crate::api::Code::TABLE_TOO_LARGE => form.error("list", &error),
        Some(Err(error)) => {
            form.fault("list", language.say("certs-list-unread"));
            form.error("", &error);
        }
        None => form.fault("list", language.say("certs-list-missing")),
    }
    draw(site, &form).await
}

/// The organisation that a form names on first use. It is saved once the rest of that form is found good.
pub(super) struct School(Option<OrganisationProfile>);

impl School {
    pub(super) async fn read(site: &Site, form: &mut Form) -> Result<School, Error> {
        if site.client().inquiry().organisation().await?.is_some() {
            return Ok(School(None));
        }
        let (name, contact) = (form.required("school"), form.required("contact"));
        let logo = form.sent.files.iter().find(|file| file.field == "logo");
        let logo = logo.map(|file| Attachment::new(file.name.clone(), file.bytes.to_vec()));
        Ok(School(Some(OrganisationProfile { name, contact, logo, ..OrganisationProfile::default() })))
    }

    /// A certificate that can be checked before the school is saved.
    pub(super) fn named(&self, certificate: Certificate) -> Certificate {
        Certificate { issuer_name: self.0.as_ref().map(|profile| profile.name.clone()), ..certificate }
    }

    pub(super) async fn save(self, site: &Site) -> Result<(), Error> {
        let Some(profile) = self.0 else { return Ok(()) };
        site.client().inquiry().set_organisation(profile).await.map(drop)
    }
}

/// What the certificates of a class have in common.
fn read_class(site: &Site, form: &mut Form) -> Certificate {
    let (language, achievement) = (form.language, form.required("title"));
    let skills = super::skills::read(site, form, "skills");
    let awarded = award_date(form.sent.get("date"), now());
    let level = form.sent.get("level").parse::<u8>().ok().and_then(|level| Level::try_from(level).ok());
    if level.is_none() {
        form.fault("level", language.say("form-required"));
    }
    match (awarded, form.sent.get("valid")) {
        (None, _) => form.fault("date", language.say("certs-fault-date")),
        (Some(_), "") => {}
        (Some(from), valid)
            if valid.parse::<Expiry>().is_ok_and(|end| end.ahead(Some(from), now()).is_ok()) => {}
        (Some(from), _) => {
            form.fault(
                "valid",
                language.with("certs-fault-valid", [("day", language.calendar_day(from.day()).into())]),
            );
        }
    }
    let hours = form
        .sent
        .get("hours")
        .replace(',', ".")
        .parse::<f64>()
        .ok()
        .filter(|hours| Certificate::HOURS.contains(hours));
    if hours.is_none() && !form.sent.get("hours").is_empty() {
        form.fault("hours", language.say("certs-training-hours-fault"));
    }
    Certificate {
        achievement,
        hours,
        batch: Some(form.sent.get("class").to_owned()),
        level: if skills.is_empty() { Some(Level::MIN) } else { level },
        skills: skills.into_iter().map(|picked| picked.id.to_string()).collect(),
        awarded,
        pin: !form.sent.get("pin").is_empty(),
        ..Certificate::default()
    }
}
