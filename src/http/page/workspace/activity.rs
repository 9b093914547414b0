//! The activity log: who did what, and when.

use maud::{Markup, html};

use super::team::PLACE;
use crate::{
    api::workspace::ListActivity,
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

pub(super) fn list(
    language: Language,
    team: &Team,
    jobs: &[SavedJob],
    rows: &[(String, Activity)],
) -> Markup {
    let name = |number| team.account(number).map(|account| account.label()).unwrap_or_default();
    html! {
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
                        (dates::moment(language, row.at))
                    }
                }
            }
        }
    }
}

pub(super) async fn show(seat: &Seat, language: Language, asked: &Sent) -> Outcome {
    let before = Some(asked.get("before").to_owned()).filter(|before| !before.is_empty());
    let (rows, jobs) =
        (seat.client.call(ListActivity { before, most: PAGE }).await?, seat.client.hiring().list().await?);
    let title = language.say("activity");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("activity-how")) } }
        div.panel { (list(language, &seat.team, &jobs, &rows)) }
        @if let Some((last, _)) = rows.get(PAGE - 1) { p { a href={ "/activity?before=" (last) } { (language.say("activity-older")) } } }
    };
    Screen::of(title, PLACE, body)
}
