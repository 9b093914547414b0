//! One posted job: its advert, how to apply and its requirements; on a second screen, the courses that close the gap.
//!
//! Strangers wrote all of it, so their addresses are texts. Only Apply may be a link, which names its domain.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{By, Coverage, Need},
    id::Id,
    key::PublicKey,
    role::{Currency, Role},
    text::shown,
};
use maud::{Markup, html};

use super::{
    applying, cards, dates,
    enrolling::Student,
    facts,
    form::Form,
    growing::{self, Requirements},
    labels::Labels,
    list::PLACE,
    parts::Names,
    places,
    profile::checklist,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Code, Error, Exit, jobs::ListHoldings},
    client::jobs::{
        Application, ApplicationState, Board, Comparable, Job, JobRow, Offered, job_list::Market,
    },
    page::shown::Shown,
};

/// A phone folds requirements that take more rows than this. A missing one takes two.
const REQUIREMENT_ROWS: usize = 9;

/// The parts of the screen that take computing.
struct Computed {
    title: String,
    id: String,
    key: PublicKey,
    /// The digest of the advert's text, if it was posted with one.
    text: Option<Id>,
    page: Option<String>,
    takes_applications: bool,
    head: Markup,
    gap: Markup,
    /// What a file for the employer would prove.
    file: Option<Application>,
}

pub(super) async fn show(site: &Site, mut form: Form) -> Outcome {
    let (language, asked) = (form.language, std::mem::take(&mut form.sent));
    let board = board(site, &asked).await?;
    let (market, names) = (site.client().jobs().market_of(board).await?, Names::read(site).await?);
    let (text, wording) = match find(&market.board, &asked) {
        Some(job) => site.client().jobs().advert_and_wording(&market.board, job).await?,
        None => Default::default(),
    };
    let can_publish = checklist::can_publish(site).await?;
    let computed = site.work(move |site| {
        compute(site, language, &market, &names, wording, can_publish, &asked).ok_or_else(|| {
            let mut rows = market.applications.clone();
            rows.retain(|row| row.posting.to_string() == asked.get("key"));
            applying::list(language, &rows.iter().collect::<Vec<_>>(), &names)
        })
    });
    let job = match computed.await? {
        Ok(job) => job,
        Err(application) => return gone(language, &application),
    };
    let file = match &job.file {
        Some(file) => as_file(language, &job, file, &site.client().jobs().preview(file).await?),
        None => Markup::default(),
    };
    let page =
        html! { @if let Some(page) = &job.page { p { (language.say("apply-at")) " " code { (page) } } } };
    let body = html! {
        (job.head)
        (form.summary())
        @if job.text.is_some() { (advert(language, job.key, text.as_deref())) }
        @if !job.takes_applications { (page) (file) }
        (job.gap)
        @if job.takes_applications && (job.page.is_some() || job.file.is_some()) {
            details { summary { (language.say("apply-otherwise")) } div.flow { (page) (file) } }
        }
        (crate::page::association::report_link(language, "job", job.key))
    };
    Screen::with_form(job.title, PLACE, &form, body)
}

/// The learning path has a screen of its own, because choosing courses needs the embeddings.
pub(super) async fn courses(site: &Site, language: Language, asked: Sent) -> Outcome {
    let market = site.client().jobs().market_with(board(site, &asked).await?).await?;
    let (names, student) = (Names::read(site).await?, Student::read(site).await?);
    site.work(move |site| {
        let Some(job) = find(&market.board, &asked) else { return gone(language, &Markup::default()) };
        let title = language.with("job-courses-title", [("job", shown(job.role.title()).into())]);
        let body = html! {
            div.head { h1 { (title) } }
            div #way { (way(site, language, &market, (&names, &student), job.role, &asked)) }
            @if let Some(key) = market.board.key(job.notice) { p { a href={ "/job?key=" (key) } { (language.say("apply-back")) } } }
        };
        Screen::of(title, PLACE, body)
    })
    .await?
}

/// Asks the employer's node for the advert.
pub(super) async fn fetch_advert(site: &Site, language: Language, sent: Sent) -> Outcome {
    let Ok(key) = sent.get("key").parse::<PublicKey>() else { return Ok(Answer::Nothing) };
    let Err(error) = site.client().jobs().posted_advert(key).await else {
        return Ok(Answer::Go(format!("/job?key={key}#advert")));
    };
    let mut form = Form::of(language, sent);
    form.error("", &error);
    show(site, form).await
}

/// The advert, or the button that fetches it.
fn advert(language: Language, key: PublicKey, text: Option<&str>) -> Markup {
    html! {
        section.panel aria-labelledby="advert" {
            h2 #advert { (language.say("job-advert")) }
            @if let Some(text) = text {
                (crate::advert_markup::folded(text, language))
            } @else {
                form.flow method="post" action="/job/advert" {
                    p.soft { (language.say("job-advert-how")) }
                    p { button name="key" value=(key) { (language.say("job-advert-read")) } }
                }
            }
        }
    }
}

fn compute(
    site: &Site,
    language: Language,
    market: &Market,
    names: &Names,
    wording: BTreeMap<Need, String>,
    can_publish: bool,
    asked: &Sent,
) -> Option<Computed> {
    let (job, vocabulary) = (find(&market.board, asked)?, site.vocabulary());
    let row = market.row(job, &Coverage::new(&market.holdings, vocabulary))?;
    let details = market.board.details(job.notice);
    let takes_applications = details.application_terms().is_some() && row.vouched && !row.own;
    let outside = details.outside_link(job.notice.page());
    let application = market.applications.iter().find(|one| one.posting == row.key);
    let has_applied = matches!(row.application, Some(ApplicationState::Waiting | ApplicationState::Sent));
    let requirements = Requirements::new(site, job.role, &market.holdings, &market.answered, wording);
    let (labels, here) = (Labels::new(site, language), format!("/job?key={}", row.key));
    let actions = html! {
        @if !requirements.missing().is_empty() {
            p.actions {
                a.button href={ "/job/courses?key=" (row.key) } { (language.say("grow-way")) }
                a href={ (checklist::PLACE) "?back=" (here) } { (language.say("checklist-change")) }
            }
        }
        (checklist::form(labels, &requirements.questions, can_publish, &here))
    };
    let until = match details.closes {
        Some(day) => language.calendar_day(day),
        None if details.source.is_some() => String::new(),
        None => dates::day(language, job.notice.expires),
    };
    Some(Computed {
        title: shown(&row.title),
        id: job.notice.id.to_string(),
        key: row.key,
        text: details.text,
        page: job.notice.page().filter(|_| outside.is_none()).map(str::to_owned),
        takes_applications: takes_applications || outside.is_some(),
        head: html! {
            @if application.is_some_and(applying::is_just_sent) { (applying::confirmation(language)) }
            div.head { h1 { (shown(&row.title)) } p { (cards::employer_badge(language, &row, names)) } }
            div.panel {
                (fact_list(language, &row, job.role, until))
                @if details.text.is_none() {
                    p.soft {
                        (language.say("job-full-advert"))
                        @if let Some(page) = job.notice.page() { " " code { (page) } }
                    }
                }
                @if let Some(application) = application { hr; (applying::standing(language, application)) }
                @if let Some(url) = outside { (outside_button(language, url, row.party.source.is_some())) }
                @if takes_applications && !has_applied {
                    p { a.button.main-action href={ "/job/apply?key=" (row.key) } { (language.say("apply-interested")) } }
                }
            }
        },
        // Somebody who applied with a CV alone lacks nothing for want of a profile.
        gap: html! { @if !(job.role.must().is_empty() || has_applied && market.holdings.is_empty()) {
            div.flow #requirements {
                (checklist::confirmation(language, asked))
                @let compared = growing::lacking(labels, &language.say("job-asks"), &requirements, &actions);
                @if job.role.must().len() + requirements.missing().len() > REQUIREMENT_ROWS && asked.get("saved").is_empty() {
                    details data-wide { summary { (language.say("job-compare")) } (compared) }
                } @else { (compared) }
            }
        } },
        file: site.client().jobs().application(job, &market.holdings, vocabulary).ok(),
    })
}

fn outside_button(language: Language, url: &str, is_imported: bool) -> Markup {
    let uri = url.parse::<axum::http::Uri>().unwrap_or_default();
    html! {
        @if let Some(domain) = uri.host() {
            p { a.button.main-action href=(url) target="_blank" rel="nofollow ugc noopener noreferrer" { (language.say("outside-apply")) } }
            p.soft {
                (language.with("outside-leaves", [("domain", domain.into())]))
                @if is_imported { " " (language.say("outside-unchecked")) }
            }
        } @else { p { (language.say("apply-at")) " " code { (url) } } }
    }
}

fn fact_list(language: Language, row: &JobRow, role: &Role, until: String) -> Markup {
    let terms = role.terms();
    let mut location = facts::location(language, row.town, terms);
    location.extend(row.distance_km.filter(|km| *km > 0).map(|km| places::away(language, km, row.town)));
    let lines = [
        ("job-location", location.join(" · ")),
        ("places-hours", row.hours.map(|hours| places::hours(language, hours)).unwrap_or_default()),
        (
            "job-pay-label",
            facts::stated_pay(row.pay.as_ref(), row.pay_wording.as_deref(), language).unwrap_or_default(),
        ),
        ("places-languages", places::languages(language, &terms.languages)),
        ("job-start", terms.available.map(|day| language.calendar_day(day)).unwrap_or_default()),
        ("job-closes", until),
    ];
    html! {
        dl.facts {
            @for (name, value) in lines.iter().filter(|(_, value)| !value.is_empty()) {
                div { dt { (language.say(name)) } dd { (value) } }
            }
        }
    }
}

/// The application as a file, if it shows what the owner has read.
pub(super) async fn save(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let changed = || {
        let message = "the job or your credentials changed since you looked";
        Error::new(Exit::Refused, message, "look at the job once more").with_code(Code::APPLICATION_CHANGED)
    };
    let jobs = site.client().jobs();
    let (board, (holdings, _)) = (board(site, sent).await?, site.client().call(ListHoldings {}).await?);
    let application =
        jobs.application(find(&board, sent).ok_or_else(changed)?, &holdings, site.vocabulary())?;
    disclosed(language, &jobs.preview(&application).await?).check(sent, language)?;
    let text = format!("{}\n", jobs.apply(&application).await?.presentation);
    Ok(Answer::File("application/json", "application.json".to_owned(), text.into_bytes()))
}

/// A board in which to [`find`] the job.
async fn board(site: &Site, sent: &Sent) -> Result<Board, Error> {
    match sent.get("key").parse() {
        Ok(key) => site.client().jobs().board_of_key(key).await,
        Err(_) => site.client().jobs().board_of_name(sent.get("id")).await,
    }
}

/// By its key or its whole id, and never by a title, which anybody can choose.
fn find<'b>(board: &'b Board, sent: &Sent) -> Option<Job<'b>> {
    match sent.get("key").parse() {
        Ok(key) => board.job_by_key(key),
        Err(_) => board.jobs(None).into_iter().find(|job| job.notice.id.to_string() == sent.get("id")),
    }
}

fn disclosed(language: Language, credentials: &[String]) -> Shown {
    let now = format!("{} {}", language.say("apply-shows"), credentials.join(", "));
    Shown::new().fact("certificates", credentials, now)
}

/// Courses of schools that are not verified count, and are marked so, until the options say otherwise.
fn counts_any(asked: &Sent) -> bool {
    asked.get("by").is_empty() || !asked.get("any").is_empty()
}

/// Costs are compared in one currency: that which was chosen, else the default, else that of most courses.
fn way(
    site: &Site,
    language: Language,
    market: &Market,
    (names, student): (&Names, &Student),
    role: &Role,
    asked: &Sent,
) -> Markup {
    let board = &market.board;
    let stated = board.offers().filter(|(notice, _)| notice.vouched);
    let stated: BTreeMap<&str, String> = stated
        .filter_map(|(notice, _)| Some((notice.by.as_str(), board.details(notice).organisation?)))
        .collect();
    let school = |did: &str| names.stated(language, did, stated.get(did).map(String::as_str));
    let (offers, others) = board.offered(role, counts_any(asked), school);
    let mut currencies = BTreeMap::<Currency, usize>::new();
    for Offered { offer, .. } in &offers {
        *currencies.entry(offer.cost().currency.clone()).or_default() += 1;
    }
    let chosen: Option<Currency> = asked.get("currency").parse().ok();
    let default = Comparable::currency_of(&offers, None).ok();
    let first = currencies
        .iter()
        .max_by_key(|(one, count)| (Some(*one) == chosen.as_ref(), Some(*one) == default.as_ref(), **count));
    let currency = first.map(|(currency, _)| currency);
    let choices = choices(language, asked, &currencies, currency, others);
    let Some(Ok(courses)) = currency.map(|currency| Comparable::new(offers, Some(currency))) else {
        return html! {
            section.panel {
                h2 { (language.say("grow-way")) }
                p { (language.say("job-no-course")) }
                @if others > 0 { (choices) }
            }
        };
    };
    let by = if asked.get("by") == "days" { By::Days } else { By::Cost };
    let unanswered =
        market.answered.unanswered(role.must(), &Coverage::new(&market.holdings, site.vocabulary()));
    let path = courses.path_without(role, &market.holdings, &unanswered, by, site.vocabulary());
    growing::way(language, Labels::new(site, language), &path, unanswered.len(), &choices, &|step| {
        student.at_step(language, (board, names), step)
    })
}

fn choices(
    language: Language,
    asked: &Sent,
    currencies: &BTreeMap<Currency, usize>,
    currency: Option<&Currency>,
    others: usize,
) -> Markup {
    html! {
        details open[!asked.get("by").is_empty()] {
            summary { (language.say("job-options")) }
            form.flow action="/job/courses" {
                @for field in ["key", "id"] { input type="hidden" name=(field) value=(asked.get(field)); }
                div.line {
                    div.field {
                        label for="by" { (language.say("grow-by")) }
                        select #by name="by" {
                            option value="cost" { (language.say("grow-by-cost")) }
                            option value="days" selected[asked.get("by") == "days"] { (language.say("grow-by-days")) }
                        }
                    }
                    @if currencies.len() > 1 {
                        div.field {
                            label for="currency" { (language.say("job-currency")) }
                            select #currency name="currency" {
                                @for one in currencies.keys() { option selected[Some(one) == currency] { (String::from(one.clone())) } }
                            }
                        }
                    }
                }
                label.pick { input type="checkbox" name="any" checked[counts_any(asked)]; (language.say("job-any")) }
                @if others > 0 { p.hint { (language.with("job-others", [("courses", others.into())])) } }
                button { (language.say("job-way")) }
            }
        }
    }
}

/// The certificates as a file, to hand in on the employer's own page.
fn as_file(language: Language, job: &Computed, application: &Application, credentials: &[String]) -> Markup {
    html! {
        section.shown aria-labelledby="apply" {
            h2 #apply { (language.say("apply-file")) }
            form.flow method="post" action="/job" {
                p { (language.say("apply-shows")) }
                ul { @for name in credentials { li { b { (name) } } } }
                p { (language.with("apply-proves", [("skills", application.proves.join(", ").into())])) }
                @if !application.lacks.is_empty() {
                    p.soft { (language.with("apply-lacks", [("skills", application.lacks.join(", ").into())])) }
                }
                (disclosed(language, credentials))
                p.hint { (language.say("apply-how")) }
                button.main-action[!job.takes_applications] name="id" value=(job.id) { (language.say("apply-save")) }
            }
        }
    }
}

fn gone(language: Language, application: &Markup) -> Outcome {
    let title = language.say("job-gone");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("job-gone-why")) } }
        (application)
        p { a.button href=(PLACE) { (language.say("job-all")) } }
    };
    Screen::of(title, PLACE, body)
}
