//! The activity log: who did what, and when.

use maud::{Markup, html};

use super::team::PLACE;
use crate::{
    api::{
        Error,
        workspace::{ListActivity, NameConcerned},
    },
    client::{
        hiring::SavedJob,
        workspace::{Activity, Subject, Team},
    },
    page::{
        dates,
        seat::Seat,
        sent::Sent,
        site::{Outcome, Screen},
    },
    words::{Language, Translate},
};

const PAGE: usize = 100;
/// How many of those whom an entry concerned are named.
const NAMED: usize = 5;

pub(super) async fn list(
    seat: &Seat,
    language: Language,
    (team, jobs): (&Team, &[SavedJob]),
    rows: &[(String, Activity)],
) -> Result<Markup, Error> {
    let concerned = rows.iter().flat_map(|(_, row)| row.concerned.iter().take(NAMED)).cloned().collect();
    let mut names = seat.client.call(NameConcerned { concerned }).await?.into_iter();
    let name = |number| team.account(number).map(|account| account.label()).unwrap_or_default();
    Ok(html! {
        ul.ruled-list #activity {
            @for (_, row) in rows {
                li {
                    p { b { (name(row.account)) } " " (language.say(&format!("activity-{}", row.action))) }
                    p.soft.small {
                        @match row.subject {
                            Some(Subject::Job(number)) => {
                                @match jobs.iter().find(|job| job.number == number) {
                                    Some(job) => { a href={ "/hire/" (number) } { (job.title) } }
                                    None => { (language.with("activity-job", [("n", number.into())])) }
                                }
                                " · "
                            }
                            Some(Subject::Conversation(number)) => { a href={ "/inbox/" (number) } { (language.with("activity-conversation", [("n", number.into())])) } " · " }
                            Some(Subject::Account(number)) => { (name(number)) " · " }
                            None => {}
                        }
                        @for whom in names.by_ref().take(row.concerned.len().min(NAMED)) {
                            bdi { (whom.unwrap_or_else(|| language.say("activity-erased"))) } " · "
                        }
                        @if row.concerned.len() > NAMED { (language.with("activity-more", [("n", (row.concerned.len() - NAMED).into())])) " · " }
                        (dates::moment(language, row.at))
                    }
                }
            }
        }
    })
}

pub(super) async fn show(seat: &Seat, language: Language, asked: &Sent) -> Outcome {
    let before = Some(asked.get("before").to_owned()).filter(|before| !before.is_empty());
    let (rows, jobs) =
        (seat.client.call(ListActivity { before, most: PAGE }).await?, seat.client.hiring().list().await?);
    let (title, entries) =
        (language.say("activity"), list(seat, language, (&seat.team, &jobs), &rows).await?);
    let body = html! {
        div.head { h1 { (title) } p { (language.say("activity-how")) } }
        div.panel { (entries) }
        @if let Some((last, _)) = rows.get(PAGE - 1) { p { a href={ "/activity?before=" (last) } { (language.say("activity-older")) } } }
    };
    Screen::of(title, PLACE, body)
}
