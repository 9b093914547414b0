//! Announced jobs: which fit the owner and why, which courses lead there, and what an application shows.
//!
//! Strangers wrote all of it, so their addresses are texts and no links.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{By, Holding, State},
    role::{Cost, Currency, Pay, Per, Role},
    text::shown,
};
use maud::{Markup, html};

use super::{
    announcing::{self, Part},
    growing,
    parts::{self, Names},
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
    working,
};
use crate::{
    api::{Error, Exit},
    client::jobs::{Application, Board, Comparable, GapReport, Job},
};

const PLACE: &str = "/jobs";

/// What the screens of jobs are made of.
struct Market {
    site: Site,
    language: Language,
    board: Board,
    holdings: Vec<Holding>,
    names: Names,
}

/// The jobs, the best fit first.
pub(crate) async fn list(site: &Site, language: Language, asked: Sent) -> Outcome {
    let market = Market::read(site, language).await?;
    site.work(move |_| market.list(&asked)).await?
}

/// One of them.
pub(crate) async fn one(site: &Site, language: Language, asked: Sent) -> Outcome {
    let market = Market::read(site, language).await?;
    let found = site.work(move |site| {
        let job = find(&market.board, &asked)?;
        let application = site.client().jobs().application(job, &market.holdings, site.vocabulary()).ok();
        Some((job.notice.clone(), market.job(job, &asked), application))
    });
    let Some((notice, job, application)) = found.await? else { return gone(language) };
    let body = html! {
        (job)
        @match &application {
            Some(application) => { (applying(language, &notice.id.to_string(), application, &site.client().jobs().preview(application).await?)) }
            None => { p.note { (language.say("apply-none")) } }
        }
        p { (language.say("apply-at")) " " code { (notice.content.page().unwrap_or_default()) } }
    };
    Screen::of(shown(notice.content.title()), PLACE, body)
}

/// The application as a file, if it shows what the owner has read.
pub(crate) async fn apply(site: &Site, sent: &Sent) -> Outcome {
    let changed = || {
        let message = "the job or your badges changed since you looked";
        Error::new(Exit::Refused, message, "look at the job once more")
    };
    let jobs = site.client().jobs();
    let (board, (holdings, _)) = (jobs.board().await?, jobs.holdings().await?);
    let application =
        jobs.application(find(&board, sent).ok_or_else(changed)?, &holdings, site.vocabulary())?;
    if digest(&jobs.preview(&application).await?) != sent.get("seen") {
        return Err(changed());
    }
    let text = format!("{}\n", jobs.apply(&application).await?.presentation);
    Ok(Answer::File("application/json", "application.json".to_owned(), text.into_bytes()))
}

/// What a job pays.
pub(crate) fn pay(language: Language, pay: &Pay) -> String {
    let amount = |amount| Cost { amount, currency: pay.currency.clone() }.to_string().into();
    let name = match pay.per {
        Per::Hour => "job-pay-hour",
        Per::Day => "job-pay-day",
        Per::Month => "job-pay-month",
        Per::Year => "job-pay-year",
    };
    language.with(name, [("from", amount(pay.from)), ("to", amount(pay.to))])
}

/// By its whole id and never by a title, which anybody can choose.
fn find<'b>(board: &'b Board, sent: &Sent) -> Option<Job<'b>> {
    let id = sent.get("id");
    board.jobs(None).into_iter().find(|job| job.notice.id.to_string() == id)
}

fn digest(credentials: &[String]) -> String {
    blake3::hash(credentials.join("\n").as_bytes()).to_string()
}

impl Market {
    async fn read(site: &Site, language: Language) -> Result<Self, Error> {
        let jobs = site.client().jobs();
        let (board, (holdings, _)) = (jobs.board().await?, jobs.holdings().await?);
        Ok(Market { site: site.clone(), language, board, holdings, names: Names::read(site).await? })
    }

    fn list(&self, asked: &Sent) -> Outcome {
        let (language, vocabulary) = (self.language, self.site.vocabulary());
        let region = working::terms(asked)?.region;
        let jobs = self.board.ranked(region.as_ref(), &self.holdings, vocabulary);
        let part = Part::of(&jobs, asked);
        let title = language.say("jobs");
        let body = html! {
            div.head { h1 { (title) } p { (language.say("jobs-how")) } }
            form.panel action=(PLACE) {
                div.line.two {
                    div.field {
                        label for="region" { (language.say("term-region")) }
                        input #region name="region" value=(asked.get("region")) autocomplete="off" aria-describedby="region-hint";
                    }
                    button { (language.say("jobs-show")) }
                }
                p.hint #region-hint { (language.say("find-region-hint")) }
            }
            @if self.holdings.is_empty() {
                p.note { (language.say("jobs-no-skills")) " " a href="/badges#word" { (language.say("word-add")) } }
            }
            @if jobs.is_empty() {
                div.empty { h2 { (language.say("jobs-none")) } p { (language.say("jobs-none-why")) } }
            } @else {
                ul.list { @for job in part.rows { (self.line(*job)) } }
                (part.more(language, PLACE, ("region", asked.get("region"))))
                (growing::asked_for(language, &self.board.demand(region.as_ref(), &self.holdings, vocabulary)))
            }
        };
        Screen::of(title, PLACE, body)
    }

    /// A job in the list: why it fits, and why not.
    fn line(&self, job: Job<'_>) -> Markup {
        let language = self.language;
        let gap = job.fit(&self.holdings, self.site.vocabulary()).gap;
        let (have, lack): (Vec<_>, Vec<_>) = gap.must.iter().partition(|row| row.state == State::Met);
        html! {
            li.panel {
                div.row-head { h2 { a href={ "/job?id=" (job.notice.id) } { (shown(&gap.title)) } } (ready(language, &gap)) }
                (self.facts(job))
                dl.skills {
                    @for (name, rows) in [("jobs-have", have), ("grow-lack", lack)] {
                        @if !rows.is_empty() {
                            div.word[name == "grow-lack"] {
                                dt { (language.say(name)) }
                                @for row in rows { dd { (growing::levelled(language, row)) } }
                            }
                        }
                    }
                }
            }
        }
    }

    fn facts(&self, job: Job<'_>) -> Markup {
        let place = parts::place(self.language, job.role.terms());
        html! {
            (announcing::whose(self.language, job.notice, &self.board, &self.names))
            @if !place.is_empty() { p.soft { (place) } }
            @if let Some(paid) = job.role.pay() { p.soft { (pay(self.language, paid)) } }
        }
    }

    fn job(&self, job: Job<'_>, asked: &Sent) -> Markup {
        let language = self.language;
        let gap = job.fit(&self.holdings, self.site.vocabulary()).gap;
        html! {
            div.row-head { div.head { h1 { (shown(&gap.title)) } (self.facts(job)) } (ready(language, &gap)) }
            (growing::lacking(language, &language.say("job-asks"), &gap, &Markup::default()))
            @if gap.must.iter().any(|row| row.state != State::Met) { div #way { (self.way(job.role, asked)) } }
        }
    }

    /// Costs are compared in one currency: that which was chosen, else the default, else that of most courses.
    fn way(&self, role: &Role, asked: &Sent) -> Markup {
        let language = self.language;
        let any = !asked.get("any").is_empty();
        let (offers, others) = self.board.offered(role, any, |issuer| self.names.of(language, issuer));
        let mut currencies = BTreeMap::<Currency, usize>::new();
        for offered in &offers {
            *currencies.entry(offered.offer.cost().currency.clone()).or_default() += 1;
        }
        let chosen: Option<Currency> = asked.get("currency").parse().ok();
        let default = Comparable::currency_of(&offers, None).ok();
        let first = currencies.iter().max_by_key(|(one, count)| {
            (Some(*one) == chosen.as_ref(), Some(*one) == default.as_ref(), **count)
        });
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
        let path = courses.path(role, &self.holdings, by, self.site.vocabulary());
        growing::way(language, &path, &choices)
    }
}

fn choices(
    language: Language,
    asked: &Sent,
    currencies: &BTreeMap<Currency, usize>,
    currency: Option<&Currency>,
    others: usize,
) -> Markup {
    html! {
        hr;
        form.flow action="/job#way" {
            input type="hidden" name="id" value=(asked.get("id"));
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
            label.pick { input type="checkbox" name="any" checked[!asked.get("any").is_empty()]; (language.say("job-any")) }
            @if others > 0 { p.hint { (language.with("job-others", [("courses", others.into())])) } }
            button { (language.say("job-way")) }
        }
    }
}

pub(crate) fn ready(language: Language, gap: &GapReport) -> Markup {
    let kind = if gap.percent == 100 { "good" } else { "none" };
    parts::tag(kind, &language.with("jobs-ready", [("percent", gap.percent.into())]))
}

fn applying(language: Language, id: &str, application: &Application, credentials: &[String]) -> Markup {
    html! {
        section.shown aria-labelledby="apply" {
            h2 #apply { (language.say("apply")) }
            form.flow method="post" action="/job" {
                p { (language.say("apply-shows")) }
                ul { @for name in credentials { li { b { (name) } } } }
                p { (language.with("apply-proves", [("skills", application.proves.join(", ").into())])) }
                @if !application.lacks.is_empty() {
                    p.soft { (language.with("apply-lacks", [("skills", application.lacks.join(", ").into())])) }
                }
                input type="hidden" name="seen" value=(digest(credentials));
                p.hint { (language.say("apply-how")) }
                button.main-action name="id" value=(id) { (language.say("apply-save")) }
            }
        }
    }
}

fn gone(language: Language) -> Outcome {
    let title = language.say("job-gone");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("job-gone-why")) } }
        p { a.button href=(PLACE) { (language.say("jobs")) } }
    };
    Screen::of(title, PLACE, body)
}
