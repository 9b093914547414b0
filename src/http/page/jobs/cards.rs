//! Jobs as cards in a list, and long lists as pages.

use knackmesh_protocol::text::shown;
use maud::{Markup, html};

use super::{
    applying, facts,
    parts::{Names, tag},
    places,
    sent::Sent,
    site::Site,
    words::{Language, Translate},
};
use crate::client::jobs::JobRow;

/// Postings on one screen.
pub(super) const AT_ONCE: usize = 20;

/// Cards whose titles are `h3`.
pub(crate) async fn job_cards(site: &Site, language: Language, rows: &[JobRow]) -> Markup {
    match Names::read(site).await {
        Ok(names) => cards(language, rows, &names),
        Err(error) => crate::page::frame::fault(language, &error),
    }
}

pub(super) fn cards(language: Language, rows: &[JobRow], names: &Names) -> Markup {
    html! {
        ul.list {
            @for row in rows {
                li.panel.job-card {
                    div.row-head {
                        h3 { a href={ "/job?key=" (row.key) } { (shown(&row.title)) } }
                        @if row.is_new { span.job-new { (language.say("jobs-new")) } }
                        @if let Some(status) = row.application_status { (super::inquiry::retention::status(language, status)) }
                        @else if let Some(state) = row.application { (applying::state(language, state)) }
                    }
                    p { (employer_badge(language, row, names)) }
                    @let line = line(language, row);
                    @if !line.is_empty() { p.soft { (line) } }
                    @if row.required > 0 { p { (requirements(language, row.met, row.required, row.unanswered)) } }
                }
            }
        }
    }
}

/// Town, distance, hours and pay.
pub(super) fn line(language: Language, row: &JobRow) -> String {
    let parts = [
        row.town.map(|town| places::town(language, town)),
        row.distance_km.filter(|km| *km > 0).map(|km| places::away(language, km, row.town)),
        row.is_remote.then(|| language.say("mode-remote")),
        row.hours.map(|hours| places::hours(language, hours)),
        facts::stated_pay(row.pay.as_ref(), row.pay_wording.as_deref(), language),
    ];
    parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

pub(super) fn employer(language: Language, row: &JobRow, names: &Names) -> String {
    author(language, names, row.by.as_str(), row.organisation.as_deref(), (row.own, row.vouched))
}

/// The same with its mark.
pub(super) fn employer_badge(language: Language, row: &JobRow, names: &Names) -> Markup {
    match !row.own
        && (row.party.standing == crate::api::party::PartyStanding::Confirmed
            || row.party.resembles.is_some()
            || row.party.source.is_some())
    {
        true => crate::page::inquiry::names::badge(language, &row.party, row.by.as_str()),
        false => html! { (employer(language, row, names)) },
    }
}

/// The name of whoever posted. One that may be an impostor's does not get the name that its DID is known by.
pub(super) fn author(
    language: Language,
    names: &Names,
    did: &str,
    stated: Option<&str>,
    (is_own, is_vouched): (bool, bool),
) -> String {
    match (is_own, is_vouched) {
        (true, _) => language.say("notice-own"),
        (false, true) => names.stated(language, did, stated),
        (false, false) => language.with("notice-unvouched", [("who", shown(stated.unwrap_or("?")).into())]),
    }
}

/// `4 of 5 requirements`, but no fraction while some are unanswered.
pub(super) fn requirements(language: Language, met: usize, all: usize, unanswered: usize) -> Markup {
    if unanswered > 0 {
        let missing = all.saturating_sub(met + unanswered);
        let name = match (met, missing) {
            (0, 0) => "jobs-unanswered",
            (_, 0) => "jobs-met-unanswered",
            _ => "jobs-met-unanswered-missing",
        };
        let text =
            language.with(name, [("met", met.into()), ("n", unanswered.into()), ("missing", missing.into())]);
        return html! { b { (text) } };
    }
    let text = language.with("jobs-requirements", [("met", met.into()), ("all", all.into())]);
    html! { @if met == all { (tag("good", &text)) } @else { b { (text) } } }
}

/// What one screen has of a long list.
pub(super) struct Part<'l, T> {
    pub rows: &'l [T],
    pub skipped: usize,
    pub all: usize,
}

impl<'l, T> Part<'l, T> {
    /// From where it was asked for; from the beginning where the list has become shorter than that.
    pub fn of(list: &'l [T], asked: &Sent) -> Self {
        let all = list.len();
        let skipped = asked.get("from").parse().ok().filter(|from| *from < all).unwrap_or(0);
        Part { rows: &list[skipped..all.min(skipped + AT_ONCE)], skipped, all }
    }

    /// Leads to the other pages at `place`, with the same filters.
    pub fn pages(&self, language: Language, place: &str, asked: &Sent, filters: &[&str]) -> Markup {
        let to = self.skipped + self.rows.len();
        html! {
            @if self.rows.len() < self.all {
                form.actions action=(place) {
                    span.soft { (language.with("notice-listed", [("from", (self.skipped + 1).into()), ("to", to.into()), ("all", self.all.into())])) }
                    @for field in filters { input type="hidden" name=(field) value=(asked.get(field)); }
                    @if self.skipped > 0 { button name="from" value=(self.skipped.saturating_sub(AT_ONCE)) { (language.say("notice-previous")) } }
                    @if to < self.all { button name="from" value=(to) { (language.say("notice-next")) } }
                }
            }
        }
    }
}
