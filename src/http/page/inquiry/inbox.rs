//! Questions and their answers: those that others have for the owner, and those that the owner asked.

use knackmesh_protocol::text::shown;
use maud::{Markup, html};

use super::{
    answering, asking, dates,
    parts::{person, tag},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::api::{
    Error, Exit, InquiryReport, InquiryRow, InquiryState,
    inquiry::delivery::{Delivery, Tracking},
};

/// Those sent or those received, the newest first.
async fn rows(site: &Site, sent: bool) -> Result<Vec<InquiryRow>, Error> {
    let mut rows = site.client().inquiry().list(sent).await?;
    rows.reverse();
    Ok(rows)
}

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let (received, sent) = (rows(site, false).await?, rows(site, true).await?);
    let numbers = received.iter().chain(&sent).map(|row| row.number).collect();
    let tracked = site.client().inquiry().track(numbers).await?;
    let (waiting, answered): (Vec<_>, Vec<_>) =
        received.iter().partition(|row| row.state == InquiryState::Waiting);
    let lists =
        [("inbox-waiting", waiting), ("inbox-answered", answered), ("inbox-sent", sent.iter().collect())];
    let title = language.say("inbox");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("inbox-how")) } }
        div.flow #inquiries data-live="news" {
            @if received.is_empty() && sent.is_empty() {
                div.empty {
                    h2 { (language.say("inbox-none")) }
                    p { (language.say("inbox-none-why")) }
                    p.actions { a href="/others-see" { (language.say("show")) } a href="/find" { (language.say("menu-find")) } }
                }
            }
            @for (name, rows) in &lists {
                @if !rows.is_empty() {
                    section { h2 { (language.say(name)) } ul.panel.ruled-list { @for row in rows { li { (line(language, row, tracked.of(row.number))) } } } }
                }
            }
        }
        p.actions { a href="/settings#rules" { (language.say("rules")) } }
    };
    Screen::of(title, "/inbox", body)
}

fn line(language: Language, row: &InquiryRow, tracking: &Tracking) -> Markup {
    html! {
        div.row-head {
            h3 {
                a href={ "/inbox/" (row.number) } { (row.role) }
                @if row.news { " " span.count { (language.say("new")) } }
            }
            (state(language, row))
        }
        p {
            (who(language, row))
            @if !row.skills.is_empty() { ": " (row.skills.join(", ")) }
        }
        (delivery(language, tracking.latest.as_ref()))
    }
}

/// Whether an outgoing item is queued, delivered or failed.
pub(crate) fn delivery(language: Language, delivery: Option<&Delivery>) -> Markup {
    html! {
        @match delivery {
            Some(Delivery::Queued) => { p.hint data-queued { (language.say("delivery-queued")) } }
            Some(Delivery::Delivered { .. }) => { p.hint { (language.say("delivery-delivered")) } }
            Some(Delivery::Failed { reason }) => { p { (tag("bad", &language.say("delivery-failed"))) " " span lang="en" { (reason) } } }
            None => {}
        }
    }
}

/// The other one: whom the owner or a recognised issuer names, else a person's code, else somebody unknown.
pub(crate) fn who(language: Language, row: &InquiryRow) -> String {
    match (&row.known_as, row.sent) {
        (Some(name), _) => shown(name),
        (None, true) => language.with("person", [("code", person(&row.with).into())]),
        (None, false) => language.say("stranger"),
    }
}

/// How one stands, for the one who asked or for the one who was asked.
pub(crate) fn state(language: Language, row: &InquiryRow) -> Markup {
    let (kind, name) = match (row.state, row.sent) {
        (InquiryState::Waiting, false) => {
            let until = dates::moment(language, row.reply_by);
            return html! { span.small.soft { (language.with("inbox-due", [("until", until.into())])) } };
        }
        (InquiryState::Waiting | InquiryState::Underway, _) => ("none", "state-waiting"),
        (InquiryState::Undeliverable, _) => ("care", "state-undeliverable"),
        (InquiryState::Unanswered, true) => ("none", "state-silent"),
        (InquiryState::Unanswered, false) => ("none", "state-late"),
        (InquiryState::Accepted, true) => ("good", "state-accepted"),
        (InquiryState::Accepted, false) => ("good", "state-agreed"),
        (InquiryState::Declined, true) => ("none", "state-declined"),
        (InquiryState::Declined, false) => ("none", "state-refused"),
        (InquiryState::Ended, _) => ("none", "state-ended"),
    };
    tag(kind, &language.say(name))
}

/// One with all that was written, which its owner has seen then.
pub(crate) async fn one(site: &Site, language: Language, number: u64) -> Outcome {
    let report = site.client().inquiry().show(number, false).await?;
    let tracked = site.client().inquiry().track(vec![number]).await?;
    let body = match report.row.sent {
        true => asking::answered(site, language, &report, tracked.of(number)).await?,
        false => answering::asked(site, language, &report, tracked.of(number)).await?,
    };
    let body = html! { p { a href="/inbox" { (language.say("inbox-back")) } } (body) };
    Screen::of(report.row.role.clone(), "/inbox", body)
}

/// Texts of several lines that somebody else wrote.
pub(crate) fn written(text: &str) -> Markup {
    html! { @for line in knackmesh_protocol::letter::lines(text) { p { (line) } } }
}

/// What both wrote, and a way to go on where there is one.
pub(crate) fn letters(language: Language, report: &InquiryReport, tracking: &Tracking) -> Markup {
    let other = who(language, &report.row);
    html! {
        section aria-labelledby="letters" {
            h2 #letters { (language.say("letters")) }
            div #written data-live="news" role="log" {
                @if report.letters.is_empty() { p.soft { (language.say("letters-none")) } } @else {
                    ul.panel.ruled-list {
                        @for (index, letter) in report.letters.iter().enumerate() {
                            li {
                                div.row-head {
                                    h3 { @if letter.own { (language.say("you")) } @else { (other) } }
                                    span.small.soft { (dates::moment(language, letter.at)) }
                                }
                                @match letter.kind.as_str() {
                                    "accepted" => { p.soft { (language.say("letter-accepted")) } }
                                    "declined" => { p.soft { (language.say("letter-declined")) } }
                                    "ended" => { p.soft { (language.say("letter-ended")) } }
                                    _ => {}
                                }
                                (written(&letter.text))
                                @if let Some(contact) = &letter.contact { p { b { (language.say("letter-contact")) } " " (contact) } }
                                (delivery(language, tracking.letter(index)))
                            }
                        }
                    }
                }
            }
            @if report.row.state == InquiryState::Accepted {
                form.flow method="post" action="/inbox" {
                    input type="hidden" name="number" value=(report.row.number);
                    div.field {
                        label for="text" { (language.with("letter-to", [("who", other.into())])) }
                        textarea #text name="text" rows="3" required {}
                    }
                    p.actions { button.main-action name="do" value="write" { (language.say("letter-send")) } }
                }
                (end(language, report))
            }
        }
    }
}

/// One press that ends it.
pub(crate) fn end(language: Language, report: &InquiryReport) -> Markup {
    html! {
        form method="post" action="/inbox" {
            input type="hidden" name="number" value=(report.row.number);
            p.actions { button.slim name="do" value="end" { (language.say("letter-end")) } span.hint { (language.say("letter-end-why")) } }
        }
    }
}

/// Answers an inquiry, or goes on with one.
pub(crate) async fn act(site: &Site, sent: &Sent) -> Outcome {
    let incomplete = || Error::new(Exit::Usage, "the form is incomplete", "go back, and choose what to do");
    let number: u64 = sent.get("number").parse().map_err(|_| incomplete())?;
    let (inquiries, mut to) = (site.client().inquiry(), format!("/inbox/{number}"));
    match sent.get("do") {
        "accept" => {
            inquiries.accept(number, answering::acceptance(sent)).await?;
        }
        "decline" => {
            inquiries.decline(number, Some(sent.get("reason")).filter(|reason| !reason.is_empty())).await?;
        }
        "block" => {
            inquiries.block(&number.to_string(), true).await?;
            // Nothing of theirs is left to look at.
            to = "/inbox".to_owned();
        }
        "write" => {
            inquiries.write(number, sent.get("text")).await?;
            to.push_str("#letters");
        }
        "end" => {
            inquiries.end(number).await?;
        }
        _ => return Err(incomplete()),
    }
    Ok(Answer::Go(to))
}
