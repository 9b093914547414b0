//! A member's projects on Home and above her messages, where the hub's e-mails lead.

use knackmesh_protocol::team::State;
use maud::{Markup, html};

use super::{PLACE, completion, is_filled_by_others, is_running, next, state};
use crate::{
    api::{
        Error, Position,
        team::{GetStaffing, HasContracts},
    },
    clock::now,
    page::{
        parts::Names,
        site::Site,
        words::{Language, Translate},
    },
};

/// Each project with its next step. `with_past` adds those that need nothing more from her.
pub(crate) async fn overview(site: &Site, language: Language, with_past: bool) -> Result<Markup, Error> {
    // A phone without projects downloads none of their code.
    match site.client().call(HasContracts {}).await? {
        true => list(site, language, with_past).await,
        false => Ok(Markup::default()),
    }
}

#[inline(never)]
fn list(
    site: &Site,
    language: Language,
    with_past: bool,
) -> futures::future::BoxFuture<'_, Result<Markup, Error>> {
    Box::pin(async move {
        let (team, names, mut items) = (site.client().team(), Names::read(site).await?, Vec::new());
        for row in team.list().await?.into_iter().rev() {
            let is_awarded = (row.own, row.state) == (Position::Member, State::Complete);
            if row.own == Position::Sponsor || !(is_running(row.state) || is_awarded) {
                continue;
            }
            let details = team.details(team.status(&row.id.to_string()).await?).await?;
            let (report, staffing) =
                (&details.report, site.client().call(GetStaffing { contract: row.id }).await?);
            let is_past = staffing.is_published || row.ends <= now() || is_filled_by_others(report);
            if is_past && !with_past {
                continue;
            }
            let item = html! {
                div.row-head { h3 { a href={ (PLACE) "/" (row.id) } { (row.title) } } (state(language, report)) }
                @if let Some(award) = completion::own_award(language, &details, &staffing, &names) {
                    (award)
                } @else if let Some((sentence, step)) = next(language, report, &names) {
                    p { (sentence) }
                    @if step.is_some() {
                        p { a.button.main-action href={ (PLACE) "/" (row.id) } { (language.say("project-read-now")) } }
                    }
                }
            };
            items.push((is_past, item));
        }
        items.sort_by_key(|(is_past, _)| *is_past);
        Ok(html! {
            @if !items.is_empty() {
                section {
                    h2 { (language.say("tools-projects")) }
                    ul.panel.ruled-list { @for (_, item) in &items { li { (item) } } }
                }
            }
        })
    })
}
