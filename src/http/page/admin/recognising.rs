//! Whom the owner recognises as an issuer, and by what name.

use knackmesh_protocol::{credential::Check, did, key::Did};
use maud::{Markup, html};

use super::{
    form::Form,
    parts::{Names, tag},
    settings,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::{ChecksRow, Error, TrustReport, TrustRow},
    client::trust::Entry,
    page::{inquiry::names::check_code, question, sent::Sent, shown::Shown},
};

const LIST: &str = "/settings#recognised";

/// The trust list, as it counts now.
pub(crate) async fn list(site: &Site) -> Result<TrustReport, Error> {
    site.client().trust().list().await
}

pub(super) fn section(
    form: &Form,
    report: &TrustReport,
    overrides: &[crate::api::party::caveats::Override],
) -> Markup {
    let (language, names) = (form.language, Names::of_report(report));
    let one = |row: &TrustRow| {
        let (kind, said) = if row.distrusted { ("bad", "trust-not") } else { ("good", "trust-is") };
        html! {
            li {
                div.row-head { h3 { (names.of(language, row.issuer.as_str())) } (tag(kind, &language.say(said))) }
                (identifier(language, row.issuer.as_str()))
                @for one in overrides.iter().filter(|one| one.issuer == row.issuer) { p.note.care { (one.text(language)) } }
                @if row.own {
                    form method="post" action="/recognise/remove" {
                        (shown(language, row, &names))
                        button.as-link.slim name="remove" value=(row.issuer) {
                            (language.say("remove")) span.quiet { " " (names.of(language, row.issuer.as_str())) }
                        }
                    }
                } @else { p { (language.say("trust-followed")) } }
            }
        }
    };
    html! {
        section #recognised {
            h2 { (language.say("trust")) }
            div.panel {
                @if !report.entries.is_empty() { ul.ruled-list { @for row in &report.entries { (one(row)) } } }
                form.flow method="post" action="/recognise" {
                    p { (language.say("trust-why")) }
                    (form.field("issuer", "trust-issuer").required())
                    (form.field("name", "trust-name").required())
                    button { (language.say("trust-add")) }
                }
            }
        }
    }
}

/// The question whether the issuer of a certificate or a course is trusted.
pub(crate) struct Question<'q> {
    /// The name of its message.
    pub asked: &'q str,
    pub issuer: &'q str,
    /// The name that the issuer states there.
    pub stated: Option<&'q str>,
    /// The certificate's or the course's title.
    pub of: &'q str,
    /// The address to return to; if empty, the trust list.
    pub back: &'q str,
}

/// Asks about a certificate's issuer on whom nothing is said yet.
pub(crate) fn offer(
    language: Language,
    checks: &ChecksRow,
    names: &Names,
    stated: Option<&str>,
    back: &str,
) -> Markup {
    let question =
        Question { asked: "trust-offer", issuer: &checks.issuer, stated, of: &checks.credential, back };
    html! {
        @if names.is_own(&checks.issuer) && checks.untampered == Check::Pass {
            p { (language.say("trust-own")) }
        } @else if checks.trusted_issuer == Check::NotChecked && checks.log_objection().is_none() && checks.issuer.starts_with("did:") {
            (question.render(language, names))
        }
    }
}

impl Question<'_> {
    pub(crate) fn render(&self, language: Language, names: &Names) -> Markup {
        let name = names.claimed(self.issuer, self.stated);
        html! {
            details {
                summary { (language.say(self.asked)) span.quiet { ": " (self.of) } }
                form.flow method="post" action="/recognise" {
                    input type="hidden" name="back" value=(self.back);
                    @if let Some(code) = check_code(self.issuer) {
                        p.hint { (language.say("trust-offer-code")) }
                        p { (language.say("trust-code")) ": " b.nowrap { (code) } }
                    } @else {
                        p.hint { (language.say("trust-offer-why")) }
                    }
                    @if name.as_ref().is_some_and(|name| names.is_taken(self.issuer, name)) {
                        p.note.care { (language.say("trust-name-taken")) }
                    }
                    div.field { label { (language.say("trust-name")) " " input name="name" value=[name] required autocomplete="off"; } }
                    button.slim name="issuer" value=(self.issuer) { (language.say("trust-add")) }
                    (identifier(language, self.issuer))
                }
            }
        }
    }
}

fn identifier(language: Language, issuer: &str) -> Markup {
    html! { details { summary { (language.say("specialists")) } p.raw { (issuer) } } }
}

fn shown(language: Language, row: &TrustRow, names: &Names) -> Shown {
    let said = language.say(if row.distrusted { "trust-not" } else { "trust-is" });
    Shown::new().fact(
        "trust",
        &row.distrusted,
        format!("{}: {said}", names.of(language, row.issuer.as_str())),
    )
}

/// Asks before the owner's entry is replaced or removed. `message` begins the names of the question's messages.
fn ask(language: Language, sent: &Sent, row: &TrustRow, names: &Names, message: &str) -> Option<Outcome> {
    let who = names.of(language, row.issuer.as_str());
    let [title, result, button] = ["title", "result", "now"]
        .map(|part| language.with(&format!("{message}-{part}"), [("who", who.as_str().into())]));
    question::Question::new(title, result, button).back(sent.local_path("back").unwrap_or(LIST)).ask(
        language,
        sent,
        "/settings",
    )
}

/// Adds an issuer to the owner's list. Trusting one that the list distrusts is a decision of its own.
pub(super) async fn add(site: &Site, mut form: Form) -> Outcome {
    let (report, sent) = (list(site).await?, &form.sent);
    let Some(issuer) = issuer(sent.get("issuer")) else {
        form.fault("issuer", form.language.say("trust-invalid"));
        return settings::show(site, form).await;
    };
    if let Some(row) = report.entries.iter().find(|row| row.issuer == issuer && row.distrusted)
        && let Some(asked) = ask(form.language, sent, row, &Names::of_report(&report), "trust-again")
    {
        return asked;
    }
    let name = Some(sent.get("name")).filter(|name| !name.is_empty()).map(str::to_owned);
    match site.client().trust().add(issuer, Entry { name, ..Entry::default() }).await {
        Ok(_) => return Ok(Answer::Go(sent.local_path("back").unwrap_or(LIST).to_owned())),
        Err(error) => form.error("", &error),
    }
    settings::show(site, form).await
}

pub(super) async fn remove(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let report = list(site).await?;
    if let Some(row) = report.entries.iter().find(|row| row.own && row.issuer.as_str() == sent.get("remove"))
    {
        let names = Names::of_report(&report);
        shown(language, row, &names).check(sent, language)?;
        if let Some(asked) = ask(language, sent, row, &names, "trust-remove") {
            return asked;
        }
        site.client().trust().remove(row.issuer.clone()).await?;
    }
    Ok(Answer::Go(LIST.to_owned()))
}

/// A DID, or the website that stands for one.
pub fn issuer(text: &str) -> Option<Did> {
    let site = text.strip_prefix("https://").unwrap_or(text).trim_end_matches('/');
    let text = if site.contains(':') { site.to_owned() } else { format!("did:web:{site}") };
    text.parse().ok().filter(|did| did::check(did).is_ok())
}
