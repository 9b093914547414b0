//! What `knack verify` prints of a portfolio, and of the certificate behind a check link.

use serde::Serialize;

use super::{print_credential, print_presentation, print_sources};
use crate::{
    Screen,
    api::VerificationReport,
    client::{
        issuer::PaperLanguage,
        share::{ShareReport, SharedCredential},
    },
    screen::STRONG,
};

#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    checks: &'a VerificationReport,
    #[serde(skip_serializing_if = "Option::is_none")]
    portfolio: Option<&'a ShareReport>,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<&'a SharedCredential>,
}

pub(super) fn show(share: &ShareReport, checks: &VerificationReport, screen: &Screen) {
    let portfolio = share.own_words.is_some().then_some(share);
    let certificate = share.confirmed.iter().chain(&share.unconfirmed).next().filter(|_| portfolio.is_none());
    screen.show(&Report { checks, portfolio, certificate }, || {
        match certificate {
            Some(one) => print_one(one, checks, screen),
            None => print_portfolio(share, checks, screen),
        }
        print_sources(checks.sources(), screen);
    });
}

fn print_portfolio(portfolio: &ShareReport, checks: &VerificationReport, screen: &Screen) {
    if let VerificationReport::Presentation(report) = checks {
        print_presentation(&report.presentation);
    }
    data!(
        "\n{STRONG}Confirmed by issuers{STRONG:#}{}",
        if portfolio.confirmed.is_empty() { ": nothing" } else { "" }
    );
    portfolio.confirmed.iter().for_each(|one| print_one(one, checks, screen));
    if !portfolio.unconfirmed.is_empty() {
        data!("\n{STRONG}Not confirmed{STRONG:#}");
        portfolio.unconfirmed.iter().for_each(|one| print_one(one, checks, screen));
    }
    if let Some(words) = &portfolio.own_words {
        data!("\n{STRONG}In their own words{STRONG:#}, which nobody has confirmed\n  > name: {}", words.name);
        words.narrative.iter().for_each(|line| data!("  > {line}"));
        words.claims.iter().for_each(|claim| data!("  > own claim: {claim}"));
        data!("");
    }
}

fn print_one(one: &SharedCredential, checks: &VerificationReport, screen: &Screen) {
    checks.rows().filter(|row| row.id == one.id).take(1).for_each(|row| print_credential(row, screen));
    let day = |at| PaperLanguage::English.calendar_day(at);
    if let (Some(name), Some(at)) = (&one.recipient, one.awarded) {
        data!(
            "  issued to {STRONG}{name}{STRONG:#} on {}, number {}",
            day(at.day()),
            one.number.as_deref().unwrap_or("none")
        );
    }
    match (&one.issuer_name, &one.domain) {
        (name, Some(domain)) => {
            data!("  issued by {}; website verified: {domain}", name.as_deref().unwrap_or("?"))
        }
        (Some(name), None) => data!("  its issuer says that it is {name}; no website is verified"),
        (None, None) => {}
    }
    one.hours.iter().for_each(|hours| data!("  hours: {hours}"));
    one.evidence.iter().for_each(|work| data!("  evidence of {}: {}", work.skill, work.description));
    if let Some(period) = one.employment {
        let until = period.until.map(|until| format!(" to {}", day(until)));
        data!("  employed from {}{}", day(period.from), until.unwrap_or_default());
    }
}
