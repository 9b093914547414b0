//! How an own posting stands at its hub and on the hub's job board, and whether a hub's list of postings is complete.

use knackmesh_protocol::key::PublicKey;
use maud::{Markup, html};

use super::{
    form::Form,
    frame,
    parts::tag,
    sent::Sent,
    site::{Answer, Outcome, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        jobs::{hosting::BoardNeed, postings::Listing},
    },
    client::jobs::{BoardState, HostingState, PostingAtHub},
    hub_settings::HubSettings,
    page::shown::Shown,
};

/// Whether a form should offer the job board.
pub(crate) async fn has_hub(site: &Site) -> Result<bool, Error> {
    let hubs = site.client().hub();
    Ok(hubs.is_member().await? || !hubs.joined().await?.is_empty())
}

/// Whether this is a workspace of a hub that has a public job board. Its jobs go there by default.
pub(crate) fn is_hosted_with_board(site: &Site) -> Result<bool, Error> {
    Ok(HubSettings::of_host(site.home())?.is_some_and(|hub| hub.has_board()))
}

pub(crate) fn board_checkbox(form: &Form) -> Markup {
    html! {
        label.pick {
            input type="checkbox" name="board" checked[wants_board(form)];
            (form.language.say("board-choice"))
        }
    }
}

pub(crate) fn wants_board(form: &Form) -> bool {
    !form.sent.get("board").is_empty()
}

/// What keeps one of the home's postings off the board.
pub(crate) fn board_need(own: &Listing) -> Option<BoardNeed> {
    BoardNeed::of(&own.row.content, &own.details)
}

/// Names what the board lacks, and leads to `form`, where the job is edited.
pub(crate) fn lacking(language: Language, need: BoardNeed, form: &str) -> Markup {
    let to = match need {
        BoardNeed::Organisation => format!("/our-organisation?next={form}"),
        _ => form.to_owned(),
    };
    html! { span { (need_text(language, need)) " " a href=(to) { (language.say("board-complete")) } } }
}

fn need_text(language: Language, need: BoardNeed) -> String {
    language.say(match need {
        BoardNeed::Advert => "board-needs-advert",
        BoardNeed::Organisation => "board-needs-organisation",
        BoardNeed::Place => "board-needs-place",
    })
}

/// Says in a form why the board has refused its job. Returns whether that is the error.
pub(crate) async fn mark_incomplete(site: &Site, form: &mut Form, error: &Error) -> Result<bool, Error> {
    if error.code != Code::BOARD_INCOMPLETE {
        return Ok(false);
    }
    let has_organisation = site.client().inquiry().organisation_name().await?.is_some();
    let need = BoardNeed::first(!form.sent.get("text").is_empty(), has_organisation);
    form.fault(if need == BoardNeed::Advert { "text" } else { "" }, need_text(form.language, need));
    Ok(true)
}

/// That a posting is open until `day`, or that it is not posted.
pub(crate) fn posted_tag(language: Language, day: String, at_hub: Option<&PostingAtHub>) -> Markup {
    match at_hub.is_some_and(PostingAtHub::is_blocked) {
        true => tag("care", &language.say("hosting-not-posted")),
        false => tag("good", &language.with("hire-posted-until", [("day", day.into())])),
    }
}

/// What the hub does with a posting. A job has a button for the board, which leads back to `here`. If it is [`lacking`]
/// something, that is shown in place of the button that would fail.
pub(crate) fn standing(
    language: Language,
    at_hub: &PostingAtHub,
    job: Option<PublicKey>,
    lacking: Option<Markup>,
    here: &str,
) -> Markup {
    let with_hub = |name: &str| language.with(name, [("hub", at_hub.hub.as_str().into())]);
    let state = with_hub(match at_hub.state {
        HostingState::Hosted => "hosting-hosted",
        HostingState::Waiting => "hosting-waiting",
        HostingState::Removed => "hosting-removed",
        _ => "hosting-refused",
    });
    let board = match at_hub.board {
        BoardState::Shown => Some(language.say("board-shown")),
        BoardState::Held => Some(with_hub("board-held")),
        BoardState::Unavailable => Some(with_hub("board-none")),
        _ => None,
    };
    let (is_hosted, is_off) = (at_hub.state == HostingState::Hosted, at_hub.board == BoardState::Off);
    html! {
        @if is_hosted { p.soft { (state) } } @else {
            p.note.care { (state) }
            (frame::technical(language, at_hub.problem.as_deref()))
        }
        @if let Some(key) = job.filter(|_| is_hosted) {
            form.actions method="post" action="/announce/board" {
                @if let Some(board) = board {
                    span { (board) @if let Some(url) = &at_hub.board_url { " " code { (url) } } }
                }
                @if let Some(lacking) = &lacking { (lacking) }
                (board_state(language, at_hub))
                input type="hidden" name="key" value=(key);
                input type="hidden" name="next" value=(here);
                @if !is_off || lacking.is_none() {
                    button.as-link.slim name="board" value=(if is_off { "on" } else { "" }) {
                        (language.say(if is_off { "board-show" } else { "board-hide" }))
                    }
                }
            }
        }
    }
}

fn board_state(language: Language, at_hub: &PostingAtHub) -> Shown {
    let is_off = at_hub.board == BoardState::Off;
    Shown::new().fact(
        "board",
        &is_off,
        language.say(if is_off { "board-now-off" } else { "hire-now-on-board" }),
    )
}

pub(super) async fn switch_board(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let Ok(key) = sent.get("key").parse::<PublicKey>() else { return Ok(Answer::Nothing) };
    let own = site.client().jobs().own_listings().await?.into_iter().find(|own| own.key == key);
    own.and_then(|own| own.hub)
        .map(|hub| board_state(language, &hub))
        .unwrap_or_default()
        .check(sent, language)?;
    site.client().jobs().set_on_board(key, !sent.get("board").is_empty()).await?;
    Ok(Answer::Go(sent.local_path("next").unwrap_or(super::announcing::PLACE).to_owned()))
}

/// A warning of the postings that a hub may still show.
pub(crate) async fn unconfirmed(site: &Site, language: Language) -> Result<Markup, Error> {
    let titles = site.client().jobs().unconfirmed_withdrawals().await?;
    Ok(html! {
        @if !titles.is_empty() { p.note.care { (language.with("hosting-unconfirmed", [("titles", titles.join(", ").into())])) } }
    })
}

/// A warning that a list may lack postings.
pub(super) async fn partial(site: &Site, language: Language) -> Result<Markup, Error> {
    let is_partial = site.client().hub().are_postings_partial().await?;
    Ok(html! { @if is_partial { p.note.care { (language.say("hosting-partial")) } } })
}
