//! An interview in a conversation: its card, the form that proposes a time, and its calendar file. Both parties see the same.

use knackmesh_protocol::{interview::Step, limits::INTERVIEW_PLACE_BYTES_MAX, time::Timestamp};
use maud::{Markup, html};

use super::{
    acting::Action,
    conversation::{Conversation, limit},
    dates,
    form::Form,
    parts::tag,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::Error,
    client::inquiry::{Interview, Proposal},
    clock::now,
    links::linked,
};

const MINUTES: [u32; 6] = [15, 30, 45, 60, 90, 120];

/// "Thursday, 14 January 2027, 10:00–10:45" in the reader's time, with the proposer's if that differs.
pub(super) fn when(language: Language, start: Timestamp, minutes: u32, offset_minutes: i32) -> String {
    let (own, own_offset) = dates::span(language, start, minutes);
    if own_offset == offset_minutes {
        return own;
    }
    let there = (i64::try_from(start.unix_ms() / 60_000).unwrap_or(0) + i64::from(offset_minutes))
        .rem_euclid(24 * 60);
    language.with(
        "interview-zones",
        [("own", own.into()), ("there", format!("{:02}:{:02}", there / 60, there % 60).into())],
    )
}

/// What a letter says about a slot.
pub(super) fn step(language: Language, step: Step, when: &str, place: &str) -> Markup {
    html! {
        p { b { (language.say(&format!("interview-{}", step.as_str()))) ": " } (when) }
        @if step == Step::Proposed && !place.is_empty() { p { (linked(place)) } }
    }
}

/// An interview's state and time.
pub(super) fn line(language: Language, one: &Interview) -> String {
    let state = language.say(&format!("interview-{}", one.state.as_str()));
    format!("{state}: {}", when(language, one.start, one.minutes, one.offset_minutes))
}

/// The sentence that calls off an interview, if it is still to come.
pub(crate) fn called_off(language: Language, one: &Interview) -> Option<String> {
    let message =
        if one.state == Step::Accepted { "interview-ends-confirmed" } else { "interview-ends-proposed" };
    let time = when(language, one.start, one.minutes, one.offset_minutes);
    (one.state != Step::Cancelled && now() < one.start)
        .then(|| language.with(message, [("when", time.into())]))
}

pub(super) fn card(conversation: &Conversation<'_>) -> Markup {
    let (language, number, is_open) =
        (conversation.form.language, conversation.report.row.number, conversation.is_open());
    let Some(one) = &conversation.tracking.details.interview else {
        return html! { div #interview data-live="news" {} };
    };
    let is_to_come = now() < one.start;
    // A calendar may still have that time as confirmed.
    let replaced = one.replaced_start.filter(|at| one.state != Step::Accepted && (is_to_come || now() < *at));
    let (kind, message) = match one.state {
        Step::Accepted => ("good", "interview-accepted"),
        Step::Proposed if !is_to_come => ("none", "interview-passed"),
        Step::Proposed => ("none", if one.is_own { "interview-waiting" } else { "interview-yours" }),
        _ => ("care", "interview-cancelled"),
    };
    html! {
        div #interview data-live="news" {
            form.slot method="post" action="/inbox" {
                (conversation.hidden(Action::CancelTime))
                input type="hidden" name="round" value=(one.round);
                p { @if kind == "none" { b { (language.say(message)) } } @else { (tag(kind, &language.say(message))) } }
                h2 { (when(language, one.start, one.minutes, one.offset_minutes)) }
                @if !one.place.is_empty() { p { (linked(&one.place)) } }
                @if let Some(at) = replaced { p.soft { (language.with("interview-replaced", [("at", dates::moment(language, at).into())])) } }
                div.actions {
                    @if is_open && one.can_be_accepted { button.main-action name="do" value="accept-time" { (language.say("interview-accept")) } }
                    @if conversation.may_write && (replaced.is_some() || (is_to_come && one.state != Step::Proposed)) {
                        a.button href={ "/inbox/" (number) "/interview.ics" } download {
                            (language.say(if one.state == Step::Accepted { "interview-calendar" } else { "interview-calendar-cancel" }))
                        }
                    }
                    @if is_open && is_to_come && one.state != Step::Cancelled {
                        button.as-link name="do" value="cancel-time" { (language.say(if one.can_be_accepted { "interview-decline" } else { "interview-cancel" })) }
                    }
                }
            }
        }
    }
}

pub(super) fn proposing(conversation: &Conversation<'_>) -> Markup {
    let (form, interview) = (conversation.form, conversation.tracking.details.interview.as_ref());
    let (language, is_refused) = (form.language, Action::of(form) == Some(Action::Propose));
    let mut first = Form::new(language);
    first.sent.set("minutes", interview.map_or(Proposal::MINUTES, |one| one.minutes).to_string());
    first.sent.set("where", interview.map(|one| one.place.clone()).unwrap_or_default());
    let form = if is_refused { form } else { &first };
    let lengths = MINUTES.map(|n| (n.to_string(), language.with("interview-minutes", [("n", n.into())])));
    html! {
        details.proposing open[is_refused] {
            summary { (language.say(if interview.is_some() { "interview-propose-other" } else { "interview-propose" })) }
            form.flow method="post" action="/inbox" {
                (conversation.hidden(Action::Propose))
                div.line {
                    (form.field("day", "interview-day").kind("date").required())
                    (form.field("time", "interview-time").kind("time").required())
                    (form.field("minutes", "interview-length").options(lengths))
                }
                p.hint { (language.with("interview-zone", [("zone", dates::zone_name().into())])) }
                (form.field("where", "interview-where").hint("interview-where-hint"))
                button name="do" value="propose" { (language.say("interview-send")) }
            }
        }
    }
}

/// Marks what is wrong with a proposal.
pub(super) fn check(form: &mut Form) {
    limit(form, "where", INTERVIEW_PLACE_BYTES_MAX);
    if let Err(error) = proposal(form) {
        form.error("day", &error);
    }
}

fn proposal(form: &Form) -> Result<Proposal, Error> {
    let sent = &form.sent;
    let at = Proposal::at(&dates::typed(sent.get("day"), sent.get("time")))?;
    let (minutes, place) = (sent.parsed("minutes")?.unwrap_or(at.minutes), sent.get("where").to_owned());
    Ok(Proposal { minutes, place, ..at })
}

pub(super) async fn act(site: &Site, number: u64, action: Action, form: &Form) -> Result<(), Error> {
    let (inquiries, round) = (site.client().inquiry(), form.sent.parsed("round")?.unwrap_or_default());
    let done = match action {
        Action::AcceptTime => inquiries.accept_interview(number, round, "").await,
        Action::CancelTime => inquiries.cancel_interview(number, round, "").await,
        _ => inquiries.propose_interview(number, proposal(form)?).await,
    };
    done.map(drop)
}

pub(super) async fn calendar(site: &Site, language: Language, number: u64) -> Outcome {
    let file = site.client().inquiry().calendar(number, language).await?;
    Ok(Answer::File("text/calendar; charset=utf-8", file.name, file.bytes))
}
