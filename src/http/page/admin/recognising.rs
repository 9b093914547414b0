//! Whom the owner recognises as an issuer, and by what name.

use knackmesh_protocol::{credential::Check, did, key::Did};
use maud::{Markup, html};

use super::{
    parts::{Names, tag},
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::Language,
};
use crate::{
    api::{ChecksRow, Error, Exit, TrustReport, TrustRow},
    client::trust::Entry,
};

/// The trust list, as it counts now.
pub(crate) async fn list(site: &Site) -> Result<TrustReport, Error> {
    site.client().trust().list().await
}

pub(crate) fn show(language: Language, report: &TrustReport) -> Markup {
    let names = Names::of_report(report);
    let one = |row: &TrustRow| {
        let (kind, said) = if row.distrusted { ("bad", "trust-not") } else { ("good", "trust-is") };
        html! {
            li {
                div.row-head { h3 { (names.of(language, row.issuer.as_str())) } (tag(kind, &language.say(said))) }
                p.hint { (row.issuer) }
                @if row.own {
                    form method="post" action="/recognise" {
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
                form.line.three method="post" action="/recognise" {
                    div.field { label for="issuer" { (language.say("trust-issuer")) } input #issuer name="issuer" required autocomplete="off"; }
                    div.field { label for="called" { (language.say("trust-name")) } input #called name="name" required autocomplete="off"; }
                    button { (language.say("trust-add")) }
                }
            }
        }
    }
}

/// Asks whether an issuer is recognised on whom nothing is said yet.
pub(crate) fn offer(language: Language, checks: &ChecksRow) -> Markup {
    html! {
        @if checks.trusted_issuer == Check::NotChecked && checks.log_objection().is_none() && checks.issuer.starts_with("did:") {
            (question(language, &language.say("trust-offer"), &checks.issuer, &checks.credential))
        }
    }
}

/// Asks whether the issuer of something is recognised.
pub(crate) fn question(language: Language, asked: &str, issuer: &str, of: &str) -> Markup {
    html! {
        details {
            summary { (asked) span.quiet { ": " (of) } }
            form.flow method="post" action="/recognise" {
                p.hint { (language.say("trust-offer-why")) }
                p.raw { (issuer) }
                div.field { label { (language.say("trust-name")) " " input name="name" required autocomplete="off"; } }
                button.slim name="issuer" value=(issuer) { (language.say("trust-add")) }
            }
        }
    }
}

/// Adds an issuer to the owner's list, or forgets one.
pub(crate) async fn change(site: &Site, sent: &Sent) -> Outcome {
    let trust = site.client().trust();
    match sent.get("remove") {
        "" => {
            let name = Some(sent.get("name")).filter(|name| !name.is_empty()).map(str::to_owned);
            trust.add(issuer(sent.get("issuer"))?, Entry { name, ..Entry::default() }).await?
        }
        one => trust.remove(issuer(one)?).await?,
    };
    Ok(Answer::Go("/settings#recognised".to_owned()))
}

/// A DID, or the name of a website that stands for one.
fn issuer(text: &str) -> Result<Did, Error> {
    let text = match text.contains(':') {
        true => text.to_owned(),
        false => format!("did:web:{text}"),
    };
    let wrong =
        |e: String| Error::new(Exit::Usage, e, "ask the issuer for its badge address, or for its website");
    let did: Did = text.parse().map_err(|_| wrong("this is no badge address and no website".to_owned()))?;
    did::check(&did).map_err(|e| wrong(e.to_string()))?;
    Ok(did)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_issuer_is_named_by_its_address_or_its_website() {
        let read = |text| issuer(text).map(|did| did.as_str().to_owned()).ok();
        assert_eq!(read("school.example").as_deref(), Some("did:web:school.example"));
        assert_eq!(read("did:web:school.example").as_deref(), Some("did:web:school.example"));
        assert_eq!((read(""), read("two words"), read("did:key:z6Mk")), (None, None, None));
    }
}
