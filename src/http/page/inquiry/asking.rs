//! What the owner asks people whom a search found, and what they answer.

use knackmesh_protocol::{
    credential::{Check, Credential},
    limits::{CONTACT_BYTES_MAX, LETTER_TEXT_BYTES_MAX, ORGANISATION_BYTES_MAX, PURPOSE_BYTES_MAX},
};
use maud::{Markup, html};

use super::{
    badges::skills,
    dates,
    inbox::{self, who, written},
    parts::{self, Names, person, tag},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{
        Error, Exit, InquiryReport, InquiryState, InviteOrder, PresentedReport, ResultRow,
        inquiry::delivery::Tracking,
    },
    clock::now,
};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Days within which people answer, and for which what they show is kept; the second of each is offered first.
const REPLY_DAYS: [u64; 4] = [3, 7, 14, 30];
const KEEP_DAYS: [u32; 4] = [14, 30, 60, 180];
/// Own credentials among which one may say for whom the owner acts.
const OWN_MAX: usize = 100;

/// What the people who were ticked will read, to be written and sent.
pub(crate) async fn show(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let report = asked.get("search").parse().ok().and_then(|number| site.searches().report(number));
    let gone = || {
        let message = "what that search found is no longer known";
        Error::new(Exit::Usage, message, "search again, and tick whom you want to ask")
    };
    let report = report.ok_or_else(gone)?;
    let ticked: Vec<&str> = asked.all("person").collect();
    let listed = |row: &ResultRow| {
        (row.view.clone(), row.claims.iter().map(|claim| claim.label.as_str()).collect::<Vec<_>>().join(", "))
    };
    let others = report.withheld.iter().map(|row| (row.view.clone(), String::new()));
    let people: Vec<(String, String)> = report.results.iter().map(listed).chain(others).collect();
    let people: Vec<_> = people.iter().filter(|(view, _)| ticked.contains(&view.as_str())).collect();
    if people.is_empty() {
        return Err(Error::new(Exit::Usage, "nobody was ticked", "go back, and tick whom you want to ask"));
    }
    let acting = acting(site).await?;
    let title = language.with("ask", [("people", people.len().into())]);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("ask-how")) } }
        form.split method="post" action="/ask" {
            div.flow {
                section.shown aria-labelledby="read" {
                    h2 #read { (language.say("ask-read")) }
                    (message(language, &acting))
                }
                p.actions {
                    button.main-action { (language.with("ask-send", [("people", people.len().into())])) }
                    a href={ "/find/" (asked.get("search")) } { (language.say("not-now")) }
                }
            }
            div.flow {
                section.stays {
                    h2 { (language.say("ask-whom")) }
                    ul.ruled-list {
                        @for (view, skills) in &people {
                            li {
                                input type="hidden" name="person" value=(view);
                                b { (language.with("person", [("code", person(view).into())])) }
                                p.small { (skills) }
                            }
                        }
                    }
                }
                section.note { strong { (language.say("ask-silence")) } p { (language.say("ask-silence-why")) } }
            }
        }
    };
    Screen::of(title, "/find", body)
}

/// Credentials by which the owner may act for somebody: their ids and names.
async fn acting(site: &Site) -> Result<Vec<(String, String)>, Error> {
    let rows = site.client().wallet().credentials_page(Vec::new(), 0, Some(OWN_MAX)).await?;
    let verified = rows.into_iter().filter(|row| row.checks.verified);
    Ok(verified.map(|row| (row.checks.id, row.checks.credential)).collect())
}

fn message(language: Language, acting: &[(String, String)]) -> Markup {
    html! {
        div.flow {
            div.field {
                label for="role" { (language.say("ask-role")) }
                input #role name="role" required maxlength=(PURPOSE_BYTES_MAX) aria-describedby="role-hint";
                span.hint #role-hint { (language.say("ask-role-hint")) }
            }
            div.field {
                label for="text" { (language.say("ask-text")) }
                textarea #text name="text" rows="4" maxlength=(LETTER_TEXT_BYTES_MAX) aria-describedby="text-hint" {}
                span.hint #text-hint { (language.say("ask-text-hint")) }
            }
            div.field {
                label for="purpose" { (language.say("ask-purpose")) }
                input #purpose name="purpose" required maxlength=(PURPOSE_BYTES_MAX) value=(language.say("ask-purpose-usual"));
            }
            div.field {
                label for="contact" { (language.say("ask-contact")) }
                input #contact name="contact" required autocomplete="email" maxlength=(CONTACT_BYTES_MAX);
            }
            div.line {
                div.field {
                    label for="reply" { (language.say("ask-reply")) }
                    select #reply name="reply" {
                        @for days in REPLY_DAYS {
                            option value=(days) selected[days == REPLY_DAYS[1]] { (dates::day(language, now().plus_ms(days * DAY_MS))) }
                        }
                    }
                }
                div.field {
                    label for="keep" { (language.say("ask-keep")) }
                    select #keep name="keep" {
                        @for days in KEEP_DAYS {
                            option value=(days) selected[days == KEEP_DAYS[1]] { (language.with("days", [("days", days.into())])) }
                        }
                    }
                }
                @if !acting.is_empty() {
                    div.field {
                        label for="acting" { (language.say("ask-acting")) }
                        select #acting name="acting" {
                            option value="" { (language.say("ask-acting-nobody")) }
                            @for (id, name) in acting { option value=(id) { (name) } }
                        }
                    }
                }
            }
        }
    }
}

/// The text of an own credential, to be sent along.
async fn credential(site: &Site, id: &str) -> Result<Option<String>, Error> {
    if id.is_empty() {
        return Ok(None);
    }
    let texts = site.client().wallet().texts_page(0, None).await?;
    let is_it =
        |text: &String| Credential::parse(text).is_ok_and(|credential| credential.id().to_string() == id);
    let wrong = |message| Error::new(Exit::Usage, message, "go back, and ask without it");
    let text = texts.into_iter().find(is_it).ok_or_else(|| wrong("that badge is not here any more"))?;
    match text.len() <= ORGANISATION_BYTES_MAX {
        true => Ok(Some(text)),
        false => Err(wrong("that badge is too large to be sent along")),
    }
}

/// Asks them.
pub(crate) async fn send(site: &Site, sent: &Sent) -> Outcome {
    let wrong = || Error::new(Exit::Usage, "the form is incomplete", "go back, and choose from the lists");
    let reply = sent.get("reply").parse().ok().filter(|days| REPLY_DAYS.contains(days)).ok_or_else(wrong)?;
    let order = InviteOrder {
        ranks: Vec::new(),
        people: sent.all("person").map(str::to_owned).collect(),
        purpose: sent.get("purpose").to_owned(),
        role: sent.get("role").to_owned(),
        text: sent.get("text").to_owned(),
        retention_days: sent.get("keep").parse().map_err(|_| wrong())?,
        contact: sent.get("contact").to_owned(),
        // The bound is a month, and the way to the node takes a moment.
        reply_by_ms: reply * DAY_MS - 60_000,
        organisation: credential(site, sent.get("acting")).await?,
    };
    if order.people.is_empty() {
        return Err(wrong());
    }
    site.client().inquiry().send(order).await?;
    Ok(Answer::Go("/inbox".to_owned()))
}

/// A question that the owner asked: how it stands, what was shown, what was written.
pub(crate) async fn answered(
    site: &Site,
    language: Language,
    report: &InquiryReport,
    tracking: &Tracking,
) -> Result<Markup, Error> {
    let (row, names) = (&report.row, Names::read(site).await?);
    let days = language.with("days", [("days", report.retention_days.into())]);
    Ok(html! {
        div.flow #answer data-live="news" {
            div.row-head {
                div.head { h1 { (row.role) } p { (language.with("asked-whom", [("who", who(language, row).into())])) } }
                (inbox::state(language, row))
            }
            @match row.state {
                InquiryState::Underway | InquiryState::Waiting => {
                    (inbox::delivery(language, tracking.latest.as_ref()))
                    div.note {
                        strong { (language.with("asked-until", [("until", dates::moment(language, row.reply_by).into())])) }
                        p { (language.say("ask-silence-why")) }
                    }
                }
                InquiryState::Undeliverable => {
                    div.note.care {
                        strong { (language.say("state-undeliverable")) }
                        p lang="en" { (report.undeliverable.as_deref().unwrap_or_default()) }
                    }
                }
                _ => {}
            }
            @match &report.presented {
                Some(presented) => { (shown(language, row.number, presented, &names)) }
                None if report.recalled.is_some() => { p.note { (language.say("answer-recalled")) } }
                None if tracking.erased.is_some() => { p.note { (language.say("answer-expired")) } }
                None if row.state == InquiryState::Accepted => { p.note { (language.say("answer-bare")) } }
                None => {}
            }
        }
        @if row.state == InquiryState::Accepted && report.presented.as_ref().map_or(tracking.erased.is_none(), |shown| shown.checks.iter().any(|row| !row.has_failed())) {
            form.line.two method="post" action="/shortlist" {
                div.field { label for="note" { (language.say("shortlist-note")) } input #note name="note"; }
                button name="inquiry" value=(row.number) { (language.say("shortlist-add")) }
            }
        }
        @if !report.letters.is_empty() { (inbox::letters(language, report, tracking)) }
        @else if matches!(row.state, InquiryState::Underway | InquiryState::Waiting) { (inbox::end(language, report)) }
        details {
            summary { (language.say("asked-text")) }
            dl.facts.ruled {
                @if !report.text.is_empty() { div { dt { (language.say("ask-text")) } dd { (written(&report.text)) } } }
                div { dt { (language.say("asks-purpose")) } dd { (row.purpose) } }
                div { dt { (language.say("asks-skills")) } dd { (row.skills.join(", ")) } }
                div { dt { (language.say("asks-keep")) } dd { (days) } }
                div { dt { (language.say("asks-contact")) } dd { (report.contact) } }
            }
        }
    })
}

/// Asks the issuers of what was presented for its status today.
pub(crate) async fn check_again(site: &Site, sent: &Sent) -> Outcome {
    let Ok(inquiry) = sent.get("inquiry").parse() else { return Ok(Answer::Nothing) };
    match site.client().inquiry().recheck(inquiry, &|_| {}).await?.as_slice() {
        [] => Ok(Answer::Go(format!("/inbox/{inquiry}"))),
        problems => Err(Error::new(Exit::Network, problems.join("; "), "try again later")),
    }
}

/// What they proved, as it verifies now.
fn shown(language: Language, inquiry: u64, presented: &PresentedReport, names: &Names) -> Markup {
    let verdict = match (presented.verified, presented.recognised) {
        (true, true) => tag("good", &language.say("verdict-recognised")),
        (true, false) => tag("good", &language.say("verdict-not-all")),
        (false, _) => match presented.unrevoked_as_of() {
            Some(at) => tag("care", &parts::as_of(language, at)),
            None => tag("bad", &language.say("verdict-unverified")),
        },
    };
    let until = dates::day(language, presented.kept_until);
    html! {
        section.panel aria-labelledby="proven" {
            div.row-head { h2 #proven { (language.say("answer-shown")) } (verdict) }
            (skills(language, &presented.skills))
            (parts::caveats(language, &presented.checks))
            @for checks in &presented.checks {
                h3 { (checks.credential) ", " (names.of(language, &checks.issuer)) }
                (parts::checks(language, checks, false, None))
                (recognising::offer(language, checks))
            }
            @if !presented.failures.is_empty() { ul lang="en" { @for failure in &presented.failures { li { (failure) } } } }
            @if presented.checks.iter().any(|row| row.unrevoked != Check::NotApplicable || row.untampered == Check::NotChecked) {
                form.actions method="post" action="/recheck" {
                    button name="inquiry" value=(inquiry) { (language.say("recheck")) }
                    span.soft { (language.say("recheck-why")) }
                }
            }
            p.hint { (language.with("answer-until", [("day", until.into())])) }
            details { summary { (language.say("specialists")) } p.raw { (presented.holder) } }
        }
    }
}
