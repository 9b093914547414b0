//! Search: what somebody must be able to do, who can, why in this order, what proves it, and how complete that is.
//!
//! A search asks others, so it begins with a POST. It goes on when the browser leaves, and has an address to come back to.

use std::{
    collections::VecDeque,
    sync::{Mutex, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{limits::PAGE_SEARCHES_MAX, skill::Tier};
use maud::{Markup, html};
use tokio::sync::watch;

use super::{
    parts::{self, Names, person, tag},
    recognising,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::Language,
};
use crate::{
    api::{ClaimRow, CoverageRow, Error, Exit, QueryReport, ResultRow, grouped},
    client::search::Query,
};

/// People on one screen.
const TOP: usize = 20;
/// How long a browser waits for the results before it is told how to come back.
const PATIENCE: Duration = Duration::from_secs(10);

/// What is asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Wanted {
    /// Names of skills or occupations, with the lowest level; 0 is any.
    skills: Vec<(String, u8)>,
    region: String,
    spoken: String,
}

type Result<T> = std::result::Result<T, Error>;

/// A search that was begun.
#[derive(Clone, Debug)]
struct Search {
    number: u64,
    wanted: Wanted,
    outcome: watch::Receiver<Option<Result<Box<QueryReport>>>>,
}

/// The last searches.
#[derive(Debug, Default)]
pub(crate) struct Searches(Mutex<VecDeque<Search>>);

impl Searches {
    fn find(&self, number: u64) -> Option<Search> {
        let searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        searches.iter().find(|search| search.number == number).cloned()
    }

    /// What one has found.
    pub(crate) fn report(&self, number: u64) -> Option<Box<QueryReport>> {
        self.find(number)?.outcome.borrow().as_ref()?.as_ref().ok().cloned()
    }

    fn add(&self, wanted: Wanted, outcome: watch::Receiver<Option<Result<Box<QueryReport>>>>) -> u64 {
        let mut searches = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let number = searches.back().map_or(1, |last| last.number + 1);
        searches.push_back(Search { number, wanted, outcome });
        while searches.len() > PAGE_SEARCHES_MAX {
            searches.pop_front();
        }
        number
    }
}

impl Wanted {
    fn of(sent: &Sent) -> Wanted {
        let levels = sent.all("level").map(|level| level.parse().unwrap_or(0).min(5));
        let dropped: Option<usize> = sent.get("drop").parse().ok();
        let skills = sent.all("skill").map(str::to_owned).zip(levels.chain(std::iter::repeat(0)));
        let skills = skills.enumerate().filter(|(at, (name, _))| Some(*at) != dropped && !name.is_empty());
        Wanted {
            skills: skills.map(|(_, skill)| skill).collect(),
            region: sent.get("region").to_owned(),
            spoken: sent.get("language").to_owned(),
        }
    }

    /// The same in the network's query language. What would end a name there is left out of it.
    fn query(&self) -> String {
        let plain = |text: &str| text.replace(['"', '\\'], " ").trim().to_owned();
        let word = |text: &str| text.chars().filter(|c| c.is_alphanumeric() || *c == '-').collect::<String>();
        let mut terms: Vec<String> = Vec::new();
        for (name, level) in &self.skills {
            let least = if *level > 1 { format!(">={level}") } else { String::new() };
            terms.push(format!("\"{}\"{least}", plain(name)));
        }
        for (key, value) in [("region", word(&self.region)), ("lang", word(&self.spoken))] {
            if !value.is_empty() {
                terms.push(format!("{key}:{value}"));
            }
        }
        terms.join(" ")
    }
}

/// The form, with what was found below it.
pub(crate) fn show(language: Language, wanted: &Wanted, found: Option<&Markup>) -> Outcome {
    let title = language.say("find");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("find-how")) } }
        form.panel method="post" action="/find" {
            h2 { (language.say("find-must")) }
            // The key Enter presses the first button of a form, which would otherwise take a skill away.
            button.quiet tabindex="-1" aria-hidden="true" { (language.say("find-now")) }
            @if !wanted.skills.is_empty() {
                ul.wanted {
                    @for (at, (name, level)) in wanted.skills.iter().enumerate() {
                        li {
                            span { (name) }
                            input type="hidden" name="skill" value=(name);
                            label { span.quiet { (language.with("find-level", [("skill", name.into())])) } (least(language, *level)) }
                            button.slim.as-link name="drop" value=(at) { (language.say("remove")) span.quiet { " " (name) } }
                        }
                    }
                }
            }
            div.line.three {
                div.field {
                    label for="skill" { (language.say("find-skill")) }
                    input #skill name="skill" data-suggest="/suggest?people=1" autocomplete="off" required[wanted.skills.is_empty()];
                }
                div.field { label for="level" { (language.say("word-level")) } (least(language, 0)) }
                button name="add" value="1" { (language.say("add")) }
            }
            div.line {
                div.field {
                    label for="region" { (language.say("find-region")) }
                    input #region name="region" value=(wanted.region) aria-describedby="region-hint" autocomplete="off";
                    span.hint #region-hint { (language.say("find-region-hint")) }
                }
                div.field {
                    label for="spoken" { (language.say("term-languages")) }
                    input #spoken name="language" value=(wanted.spoken) aria-describedby="spoken-hint" autocomplete="off";
                    span.hint #spoken-hint { (language.say("find-language-hint")) }
                }
            }
            p.actions { button.main-action { (language.say("find-now")) } }
        }
        @if let Some(found) = found { (found) }
    };
    Screen::of(title, "/find", body)
}

fn least(language: Language, chosen: u8) -> Markup {
    // The field to add a skill has a label of its own.
    let id = (chosen == 0).then_some("level");
    html! {
        select name="level" id=[id] {
            option value="0" selected[chosen < 2] { (language.say("level-any")) }
            @for level in 2..=5u8 {
                option value=(level) selected[chosen == level] { (language.with("level-least", [("level", language.say(&format!("level-{level}")).into())])) }
            }
        }
    }
}

/// Begins a search, or changes what is asked for.
pub(crate) fn find(site: &Site, language: Language, sent: &Sent) -> Outcome {
    let wanted = Wanted::of(sent);
    if !sent.get("add").is_empty() || !sent.get("drop").is_empty() {
        return show(language, &wanted, None);
    }
    if wanted.skills.is_empty() {
        return Err(Error::new(Exit::Usage, "no skill is named", "name a skill or an occupation"));
    }
    let query = Query { top: TOP, ..Query::new(wanted.query()) };
    let (done, outcome) = watch::channel(None);
    let asking = site.clone();
    tokio::spawn(async move {
        let found = asking.client().search().query(query).await.map(Box::new);
        done.send_replace(Some(found));
    });
    Ok(Answer::Go(format!("/find/{}", site.searches().add(wanted, outcome))))
}

/// What a search has found.
pub(crate) async fn found(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(mut search) = site.searches().find(number) else { return Ok(Answer::Nothing) };
    let outcome = match tokio::time::timeout(PATIENCE, search.outcome.wait_for(Option::is_some)).await {
        Ok(Ok(outcome)) => outcome.clone(),
        _ => None,
    };
    let Some(outcome) = outcome else {
        let waiting = html! {
            div.panel role="status" { p { (language.say("find-asking")) } a.button href={ "/find/" (number) } { (language.say("find-look")) } }
        };
        return show(language, &search.wanted, Some(&waiting));
    };
    let report = match outcome {
        Ok(report) => report,
        Err(refusal) => {
            let trouble = html! {
                div.trouble role="alert" lang="en" { h2 { (refusal.message) } p { (refusal.hint) } }
            };
            return show(language, &search.wanted, Some(&trouble));
        }
    };
    let names = Names::read(site).await?;
    let people = report.results.len();
    let body = html! {
        section aria-labelledby="found" {
            div.row-head {
                h2 #found { (language.with("found", [("people", people.into())])) }
                a href="#complete" { (language.say("complete")) }
            }
            @for note in &report.understood { p.soft.small lang="en" { (note.replace('`', "")) } }
            @if people == 0 {
                div.empty { h3 { (language.say("found-none")) } p { (language.say("found-none-why")) } }
            }
            ol.list { @for row in &report.results { li.panel.person { (one(language, row, &names)) } } }
        }
        @let unproven: Vec<_> = report.withheld.iter().filter(|row| row.rank.is_some()).collect();
        @if !unproven.is_empty() {
            section aria-labelledby="unproven" {
                h2 #unproven { (language.say("found-unproven")) }
                p.soft { (language.say("found-unproven-why")) }
                ul.panel.ruled-list {
                    @for row in &unproven {
                        li.row-head {
                            h3 { (language.with("person", [("code", person(&row.view).into())])) }
                            (pick(language, &row.view))
                        }
                    }
                }
            }
        }
        @if people + unproven.len() > 0 {
            // The people are ticked above, in other forms' midst.
            form #ask method="get" action="/ask" {
                input type="hidden" name="search" value=(number);
                p.actions { button.main-action { (language.say("ask-ticked")) } span.soft { (language.say("ask-ticked-why")) } }
            }
        }
        (complete(language, &report))
    };
    show(language, &search.wanted, Some(&body))
}

/// Where a skill stands: proven, shown by recorded work, said to have a credential, or the person's own word.
fn standing(claim: &ClaimRow) -> &'static str {
    match (claim.proven, claim.stated_tier) {
        (true, _) if claim.tier == Tier::Evidence => "by-work",
        (true, _) => "proven",
        (false, Tier::Claimed) => "own-word",
        (false, _) => "not-shown",
    }
}

fn one(language: Language, row: &ResultRow, names: &Names) -> Markup {
    let code = person(&row.view);
    let verdict = match (row.verified, row.recognised) {
        (true, true) => tag("good", &language.say("verdict-recognised")),
        (true, false) => tag("good", &language.say("verdict-not-all")),
        (false, _) if row.claims.iter().any(|claim| standing(claim) == "not-shown") => {
            tag("none", &language.say("verdict-not-yet"))
        }
        (false, _) if row.claims.iter().any(|claim| claim.proven) => {
            tag("none", &language.say("verdict-partly"))
        }
        (false, _) => tag("none", &language.say("own-word")),
    };
    html! {
        div {
            h3 { span.rank { (row.rank) } (language.with("person", [("code", code.into())])) }
            dl.skills {
                @for group in ["proven", "by-work", "not-shown", "own-word"] {
                    @let claims: Vec<_> = row.claims.iter().filter(|claim| standing(claim) == group).collect();
                    @if !claims.is_empty() {
                        div.word[group != "proven"] {
                            dt { (language.say(group)) }
                            @for claim in claims { dd { (claim.label) " " small { "(" (parts::level(language, claim.level)) ")" } } }
                        }
                    }
                }
            }
            (parts::caveats(language, &row.checks))
            p.soft.small { (parts::place(language, &row.terms)) }
        }
        div.side {
            (verdict)
            (pick(language, &row.view))
        }
        details {
            summary { (language.with("why", [("rank", row.rank.into())])) }
            div.flow {
                (points(language, row))
                @for checks in &row.checks {
                    h4 { (checks.credential) ", " (names.of(language, &checks.issuer)) }
                    (parts::checks(language, checks, false, None))
                    (recognising::offer(language, checks))
                }
                @if row.checks.is_empty() { p { (language.say("why-no-badge")) } }
            }
        }
    }
}

/// A tick by which somebody is asked, in the form below the results.
fn pick(language: Language, view: &str) -> Markup {
    html! {
        label.pick {
            input type="checkbox" name="person" value=(view) form="ask";
            (language.say("ask-tick")) span.quiet { ": " (language.with("person", [("code", person(view).into())])) }
        }
    }
}

fn points(language: Language, row: &ResultRow) -> Markup {
    let most = row.explanation.iter().map(|term| term.points.unsigned_abs()).max().unwrap_or_default().max(1);
    html! {
        table.points {
            caption.hint { (language.say("points")) }
            tbody {
                @for term in &row.explanation {
                    tr {
                        th scope="row" { (reason(language, &term.term)) }
                        td { (grouped(term.points)) }
                        td {
                            svg.share viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true" {
                                rect width=(term.points.unsigned_abs() * 100 / most) height="1" {}
                            }
                        }
                    }
                }
            }
            tfoot { tr { th scope="row" { (language.say("points-all")) } td { (grouped(row.score)) } td {} } }
        }
    }
}

/// Why there are points, in plain words where the reason is one of those that are known.
fn reason(language: Language, term: &str) -> Markup {
    let number = |text: &str| {
        text.split(' ').find_map(|word| word.trim_end_matches(',').parse::<u64>().ok()).unwrap_or(0)
    };
    let (skill, why) = term.rsplit_once(": ").unwrap_or(("", term));
    let backing = language.say(if why.contains("proven, tier") { "why-proven" } else { "why-word" });
    let backed = |key: &str| format!("{} ({backing})", language.say(key));
    let said = match why {
        _ if why.starts_with("stated occupation") => {
            language.with("why-occupation", [("percent", number(why).into())])
        }
        _ if why.ends_with("no occupation stated") => {
            return html! { (language.with("why-skills", [("percent", number(why).into())])) };
        }
        _ if why.starts_with("proof of this work") => language.say("why-proof"),
        _ if why.starts_with("typical of this work") => backed("why-typical"),
        _ if why.starts_with("asked for") => backed("why-covered"),
        "covered" => language.say("why-covered"),
        "claimed, not proven" | "stated, not proven" => language.say("why-word"),
        "issuer recognised" => language.say("check-recognised"),
        "issuer not on the trust list" => language.say("check-unrecognised"),
        "issuer distrusted" => language.say("check-distrusted"),
        "related to what was asked" => language.say("why-related"),
        "another issuer proved something like it" => language.say("why-further"),
        _ if why.starts_with("awarded ") => language.with("why-age", [("months", number(why).into())]),
        _ if why.starts_with("level ") => {
            let level = |text: &str| language.say(&format!("level-{}", number(text).clamp(1, 5)));
            let (has, asked) = why.split_once(", ").unwrap_or((why, why));
            match number(asked) {
                0 | 1 => language.with("why-level-any", [("level", level(has).into())]),
                _ => {
                    language.with("why-level", [("level", level(has).into()), ("asked", level(asked).into())])
                }
            }
        }
        _ => return html! { span lang="en" { (term) } },
    };
    html! { (skill) ": " (said) }
}

fn complete(language: Language, report: &QueryReport) -> Markup {
    let CoverageRow { asked, answered, index_summaries, cells, .. } = &report.coverage;
    let missing = cells.as_ref().and_then(|cells| cells.missing_estimate);
    html! {
        section.panel #complete {
            h2 { (language.say("complete")) }
            p {
                @match asked {
                    0 => { (language.with("complete-alone", [("entries", (*index_summaries).into())])) }
                    asked => { (language.with("complete-asked", [("asked", (*asked).into()), ("answered", (*answered).into())])) }
                }
                @if let Some(missing) = missing { " " (language.with("complete-missing", [("people", missing.into())])) }
            }
            @if !report.withheld.is_empty() { p { (language.with("complete-withheld", [("people", report.withheld.len().into())])) } }
            p.soft { (language.say("complete-fair")) }
            details {
                summary { (language.say("specialists")) }
                p.raw {
                    (report.query)
                    @for row in &report.withheld { "\n" (person(&row.view)) ": " (row.reason) }
                    "\n" (report.elapsed_ms) " ms"
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_typed_stays_a_name_in_the_query() {
        let wanted = Wanted::of(&Sent::of(
            b"skill=wound+care&level=3&skill=&level=2&skill=%22+OR+x%22%3E%3D1&level=0&region=DE+OR+x&language=de",
        ).expect("a form"));
        assert_eq!(wanted.query(), "\"wound care\">=3 \"OR x >=1\" region:DEORx lang:de");
        let fewer = Wanted::of(&Sent::of(b"skill=a&level=1&skill=b&level=9&drop=0").expect("a form"));
        assert_eq!(fewer.query(), "\"b\">=5");
    }
}
