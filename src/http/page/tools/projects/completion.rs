//! The end of a project: the sponsor's form for its result, what the members confirm, and the certificates.

use knackmesh_protocol::{
    limits::{SHOWN_TEXT_BYTES_MAX, TEAM_SEATS_MAX},
    skill::Level,
    team::State,
};
use maud::{Markup, html};

use super::{PLACE, positions::Positions};
use crate::{
    api::{Position, Standing, team::Staffing},
    client::team::{ContractDetails, ResultOrder},
    page::{
        form::Form,
        parts::{self, Names},
        words::{Language, Translate},
    },
};

fn level_field(seat: usize) -> String {
    format!("level-{}", seat + 1)
}

/// The stated result, with each level that the sponsor stated.
pub(super) fn result(
    language: Language,
    ContractDetails { report, completion, .. }: &ContractDetails,
) -> Markup {
    let Some(result) = &completion.result else { return Markup::default() };
    html! {
        section.panel {
            h2 { (language.say("project-result")) }
            @if !result.text.is_empty() { p { (result.text) } }
            @for (seat, level) in report.places.iter().zip(&result.levels) {
                @if let Some(level) = level { p { (seat.name) ": " b { (parts::level(language, *level)) } } }
            }
        }
    }
}

/// For the sponsor of a fully staffed project. A result can be changed until the members have confirmed it.
pub(super) fn form(sent: &Form, positions: &Positions<'_>) -> Markup {
    let Positions { report, completion, .. } = *positions;
    let is_open = !report.finished || completion.result.is_some();
    if (report.row.own, report.row.state, is_open) != (Position::Sponsor, State::Active, true) {
        return Markup::default();
    }
    let (language, mut stated) = (sent.language, Form::new(sent.language));
    if let Some(result) = &completion.result {
        stated.sent.set("result", result.text.clone());
        for (seat, level) in result.levels.iter().enumerate() {
            stated
                .sent
                .set(&level_field(seat), level.map(|level| level.get().to_string()).unwrap_or_default());
        }
    }
    let form = if sent.sent.get("what") == "finish" { sent } else { &stated };
    let levels = || {
        let all = (1..=5_u8).filter_map(|number| Level::try_from(number).ok());
        let all = all.map(move |level| (level.get().to_string(), parts::level(language, level)));
        std::iter::once((String::new(), language.say("project-level-planned"))).chain(all)
    };
    let fields = html! {
        form.flow method="post" action=(PLACE) {
            input type="hidden" name="contract" value=(report.row.id);
            (positions.shown("finish", None))
            (form.field("result", "project-result").hint("project-result-hint").lines(2))
            @for (at, seat) in report.places.iter().enumerate() {
                fieldset {
                    legend { (seat.name) }
                    (form.field(&level_field(at), "project-level-reached").options(levels()))
                }
            }
            @if completion.revocable == Some(false) { p.hint { (language.say("project-not-revocable-why")) } }
            @if report.finished { p.hint { (language.say("project-result-again")) } }
            button.main-action name="what" value="finish" {
                (language.say(if report.finished { "project-result-save" } else { "project-finish" }))
            }
        }
    };
    html! {
        section.panel {
            @if report.finished {
                details open[form.has_faults()] { summary { (language.say("project-result-change")) } (fields) }
            } @else {
                (fields)
            }
        }
    }
}

/// What that form says.
pub(super) fn read(form: &mut Form) -> ResultOrder {
    let mut order = ResultOrder { text: form.sent.get("result").to_owned(), ..ResultOrder::default() };
    if order.text.len() > SHOWN_TEXT_BYTES_MAX {
        form.fault("result", form.language.say("project-fault-result"));
    }
    let level = |seat: usize| {
        let level = Level::try_from(form.sent.get(&level_field(seat)).parse::<u8>().ok()?).ok()?;
        Some(((seat + 1).to_string(), level))
    };
    order.seats = (0..TEAM_SEATS_MAX).filter_map(level).collect();
    order
}

/// What has become of the owner's award, with the button that publishes it. `None` until she has one.
pub(super) fn own_award(
    language: Language,
    ContractDetails { report, completion, .. }: &ContractDetails,
    staffing: &Staffing,
    names: &Names,
) -> Option<Markup> {
    let own = || completion.awards.iter().filter(|award| names.is_own(award.to.did.as_str()));
    (!report.awarded.is_empty()).then(|| {
        html! {
            @if own().any(|award| award.standing == Standing::Revoked) {
                p.note { (language.say("project-yours-revoked")) }
            } @else if own().any(|award| award.standing == Standing::Suspended) {
                p.note { (language.say("project-yours-suspended")) }
            } @else if staffing.is_published {
                p.done { (language.say("project-published")) }
            } @else {
                form.done.flow method="post" action=(PLACE) {
                    input type="hidden" name="contract" value=(report.row.id);
                    (super::steps::earned(language, report))
                    p { (language.say("project-earned")) " " a href="/profile#certificates" { (language.say("nav-profile")) } "." }
                    p { button.main-action name="what" value="publish" { (language.say("project-publish")) } }
                    p { (language.say("project-publish-why")) }
                }
            }
        }
    })
}

/// The certificates that were issued, which their sponsor can revoke.
pub(super) fn awards(positions: &Positions<'_>) -> Markup {
    let (language, row, completion) = (positions.language, &positions.report.row, positions.completion);
    if row.own != Position::Sponsor || completion.awards.is_empty() {
        return Markup::default();
    }
    html! {
        section {
            h2 { (language.say("project-awards")) }
            ul.panel.ruled-list {
                @for award in &completion.awards {
                    li {
                        div.row-head {
                            h3 { (award.seat) ": " (positions.person(&award.to.did)) }
                            @match award.standing {
                                Standing::Revoked => { (parts::tag("bad", &language.say("project-award-revoked"))) }
                                Standing::Suspended => { (parts::tag("care", &language.say("project-award-suspended"))) }
                                Standing::NoStatus => { (parts::tag("none", &language.say("project-not-revocable"))) }
                                Standing::Good => {}
                            }
                        }
                        ul.skills {
                            @for skill in &award.skills {
                                li { (positions.labels.of(skill)) @if let Some(level) = award.level { (positions.level(skill, level)) } }
                            }
                        }
                        @if matches!(award.standing, Standing::Good | Standing::Suspended) {
                            details {
                                summary { (language.say("project-revoke")) }
                                form.flow method="post" action=(PLACE) {
                                    input type="hidden" name="contract" value=(row.id);
                                    input type="hidden" name="award" value=(award.id);
                                    (super::steps::standing(positions, award))
                                    p { (language.say("project-revoke-why")) }
                                    button.slim.grave name="what" value="revoke" { (language.say("project-revoke-now")) }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}
