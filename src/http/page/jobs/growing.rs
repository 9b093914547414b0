//! What the holder lacks for a job, which skills are in demand, and which courses close the gap. It is computed locally.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    growth::{By, Coverage, Holding, Need, RequirementCount, State, has_levels},
    role::{Currency, Role},
    skill::Level,
    text::shown,
};
use maud::{Markup, html};

use super::{
    cards,
    facts::cost_text,
    form::Form,
    labels::{self, Labels, Wanted},
    list::PLACE,
    parts::{level, tag},
    profile::checklist,
    sent::{Sent, Upload},
    site::{Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, jobs::ListHoldings, table::TableChoices},
    client::jobs::{
        Catalogue, Chosen, Comparable, DemandReport, GapReport, GapRow, Input, LearningPath, Offered,
        OwnTerms, Unfit,
        checklist::{Answered, Question},
    },
};

type Result<T> = std::result::Result<T, Error>;

/// Skills that are listed as asked for most.
const ASKED: usize = 10;

/// A job's requirements, and what is known about each.
pub(super) struct Requirements {
    gap: GapReport,
    wording: BTreeMap<Need, String>,
    unanswered: Vec<Need>,
    pub questions: Vec<Question>,
    /// Required lines of a pasted advert that went into no need.
    uncompared: Vec<String>,
}

impl Requirements {
    pub fn new(
        site: &Site,
        role: &Role,
        holdings: &[Holding],
        answered: &Answered,
        wording: BTreeMap<Need, String>,
    ) -> Self {
        let coverage = Coverage::new(holdings, site.vocabulary());
        Requirements {
            gap: GapReport::new(role, holdings, site.vocabulary()),
            unanswered: answered.unanswered(role.must(), &coverage),
            questions: answered.questions(role.must(), &coverage, &wording),
            wording,
            uncompared: Vec::new(),
        }
    }

    /// The required skills and licences that the holder is known to lack.
    pub fn missing(&self) -> Vec<&GapRow> {
        let open = self.gap.must.iter().filter(|row| row.state != State::Met && !row.skill.is_occupation());
        open.filter(|row| !self.unanswered.iter().any(|need| row.is_for(need))).collect()
    }

    /// A requirement in the advert's words, else by its name, with its level where that matters.
    fn name(&self, labels: Labels<'_>, row: &GapRow) -> Markup {
        let language = labels.language;
        let others: Vec<String> = row.or.iter().map(|other| labels.named(other)).collect();
        html! {
            @if let Some((_, words)) = self.wording.iter().find(|(need, _)| row.is_for(need)) { (shown(words)) } @else {
                (labels.of(&row.skill))
                @if !others.is_empty() { " " small.soft { (language.with("grow-or", [("others", others.join(", ").into())])) } }
            }
            @if row.state != State::Met && has_levels(&row.skill) && row.level > Level::MIN { " " small.soft { "(" (level(language, row.level)) ")" } }
        }
    }
}

/// What came of a question.
struct Found {
    gaps: Vec<Requirements>,
    /// Where there are several roles.
    demand: Option<DemandReport>,
    /// Where there are courses.
    path: Option<LearningPath>,
    left_out: Vec<String>,
    notes: Vec<String>,
}

pub(super) fn show(form: &Form, found: &Markup) -> Outcome {
    let language = form.language;
    let title = language.say("grow-title");
    let is_open = form.has_faults() || !form.sent.get("text").is_empty();
    let by = ["cost", "days"].map(|by| (by.to_owned(), language.say(&format!("grow-by-{by}"))));
    let body = html! {
        div.head { h1 { (title) } p { (language.say("grow-how")) } }
        (form.summary())
        form.panel method="post" action="/grow" enctype="multipart/form-data" {
            div.line.two {
                (labels::picker(form, "role", "grow-role", Wanted::Occupation))
                button.main-action { (language.say("grow-now")) }
            }
            details open[is_open] {
                summary { (language.say("grow-more")) }
                div.flow {
                    (form.field("text", "grow-text").lines(5))
                    (files(form, "jobs", "grow-jobs", false))
                    (files(form, "courses", "grow-courses", false))
                    label.pick {
                        input type="checkbox" name="confirm" value="yes" checked[!form.sent.get("confirm").is_empty()];
                        (language.say("grow-confirm"))
                    }
                    (form.field("by", "grow-by").options(by))
                    (form.field("currency", "job-currency").hint("grow-currency-hint"))
                }
            }
        }
        (found)
    };
    Screen::with_form(title, PLACE, form, body)
}

/// A field for several files. Its hint is the message `LABEL-hint`.
pub(super) fn files(form: &Form, name: &str, label: &str, is_required: bool) -> Markup {
    let fault = form.is_faulty(name).then(|| format!(" {name}-fault"));
    html! {
        div.field {
            label for=(name) { (form.language.say(label)) }
            span.hint id={ (name) "-hint" } { (form.language.say(&format!("{label}-hint"))) }
            (form.at(name))
            input id=(name) name=(name) type="file" multiple required[is_required]
                aria-describedby={ (name) "-hint" (fault.unwrap_or_default()) };
        }
    }
}

pub(super) async fn find(site: &Site, language: Language, sent: Sent) -> Outcome {
    let ((holdings, _), own) =
        (site.client().call(ListHoldings {}).await?, site.client().jobs().own_terms().await?);
    let choices = site.client().table_choices(TableChoices::default()).await?;
    let (answered, can_publish) =
        (site.client().jobs().answered().await?, checklist::can_publish(site).await?);
    site.work(move |site| {
        let mut form = Form::of(language, sent);
        let Some(found) = compute(site, &mut form, (holdings, &own), &answered, &choices) else {
            return show(&form, &Markup::default());
        };
        let labels = Labels::new(site, language);
        let body = html! {
            @for job in &found.gaps {
                (lacking(labels, &shown(&labels.named(&job.gap.title)), job, &checklist::form(labels, &job.questions, can_publish, "/grow")))
            }
            @if let Some(demand) = &found.demand { (asked_for(language, labels, demand)) }
            @if found.path.is_some() && found.gaps.first().is_some_and(|job| !job.unanswered.is_empty()) {
                p.note { (language.say("grow-assumed")) }
            }
            @if let Some(path) = &found.path { (way(language, labels, path, 0, &Markup::default(), &|_| Markup::default())) }
            (notes(language, &found.notes))
            (left_out(language, &found.left_out))
        };
        show(&form, &body)
    })
    .await?
}

/// What of a file does not count, and why.
pub(super) fn left_out(language: Language, lines: &[String]) -> Markup {
    listed(&language.say("grow-left-out"), lines)
}

/// What was left out or assumed in reading a job.
pub(super) fn notes(language: Language, lines: &[String]) -> Markup {
    listed(&language.say("grow-notes"), lines)
}

fn listed(heading: &str, lines: &[String]) -> Markup {
    html! {
        @if !lines.is_empty() {
            details open { summary { (heading) } ul lang="en" { @for line in lines { li { (line) } } } }
        }
    }
}

pub(crate) fn input(file: &Upload) -> Result<Input> {
    Input::new(shown(&file.name), &*file.bytes)
}

/// The adverts of a form with their fields: the pasted one, then the files.
pub(super) fn adverts(sent: &Sent) -> Vec<(&'static str, Result<Input>)> {
    let typed = Some(sent.get("text")).filter(|text| !text.is_empty());
    let typed = typed.map(|text| ("text", Input::new("text.txt", text.as_bytes())));
    let files = sent.files.iter().filter(|file| file.field == "jobs").map(|file| ("jobs", input(file)));
    typed.into_iter().chain(files).collect()
}

/// The value, or else `None` and a fault at the field.
pub(super) fn checked<T>(form: &mut Form, field: &str, result: Result<T>) -> Option<T> {
    result.inspect_err(|error| form.error(field, error)).ok()
}

/// The roles of a form, one at least, each after the name of its organisation. `rests` gets the uncompared lines of each.
fn roles(
    site: &Site,
    form: &mut Form,
    notes: &mut Vec<String>,
    rests: &mut Vec<Vec<String>>,
) -> Option<Vec<(String, Role)>> {
    let (jobs, vocabulary) = (site.client().jobs(), site.vocabulary());
    let mut read = Vec::new();
    if let Some(picked) = Labels::new(site, form.language).read(form, "role", Wanted::Occupation) {
        let noted = jobs.role_for(&picked.label, vocabulary);
        read.push(("role", picked.label.clone(), noted.map(|noted| (noted, Vec::<String>::new()))));
    }
    for (field, input) in adverts(&form.sent) {
        let input = checked(form, field, input)?;
        read.push((field, input.name.display().to_string(), jobs.role_and_rest_in(&input, vocabulary)));
    }
    if read.is_empty() && !form.has_faults() {
        form.fault("role", form.language.say("grow-no-job"));
    }
    let mut roles = Vec::new();
    for (field, name, noted) in read {
        let (noted, rest) = checked(form, field, noted)?;
        notes.extend(
            noted.notes.into_iter().filter(|note| !rest.iter().any(|line| note.ends_with(line.as_str()))),
        );
        rests.push(rest);
        let role = checked(form, field, noted.role.role(vocabulary))?;
        roles.push((noted.role.by.unwrap_or(name), role));
    }
    (!form.has_faults()).then_some(roles)
}

/// `None` if the form has faults.
fn compute(
    site: &Site,
    form: &mut Form,
    (mut holdings, own): (Vec<Holding>, &OwnTerms),
    answered: &Answered,
    choices: &TableChoices,
) -> Option<Found> {
    let (vocabulary, mut notes) = (site.vocabulary(), Vec::new());
    let mut rests = Vec::new();
    let roles = roles(site, form, &mut notes, &mut rests)?;
    own.add_to(&mut holdings, &Vec::from_iter(roles.iter().map(|(_, role)| role)), vocabulary);
    let holdings = holdings.as_slice();
    let (_, first) = roles.first()?;
    let Ok(currency) = form.sent.parsed::<Currency>("currency") else {
        form.fault("currency", form.language.say("grow-currency-hint"));
        return None;
    };
    let mut catalogue = Catalogue::default();
    let files: Vec<_> = form.sent.files.iter().filter(|file| file.field == "courses").map(input).collect();
    let add = if form.sent.get("confirm").is_empty() { Catalogue::add } else { Catalogue::add_with_guesses };
    for file in files {
        let added = file.and_then(|file| {
            add(&mut catalogue, &file.with_choices(choices.clone()), currency.as_ref(), vocabulary)
        });
        notes.extend(checked(form, "courses", added)?);
    }
    let courses = checked(form, "currency", Comparable::new(catalogue.offers, currency.as_ref()))?;
    let mut left_out = catalogue.left_out;
    let priced =
        |Offered { offer, .. }: &Offered| format!("{}: it costs {}", shown(offer.title()), offer.cost());
    left_out.extend(courses.others.iter().map(priced));
    let by = if form.sent.get("by") == "days" { By::Days } else { By::Cost };
    let path = (!courses.offers.is_empty()).then(|| courses.explained_path(first, holdings, by, vocabulary));
    let demand = (roles.len() > 1).then(|| DemandReport::new(&roles, holdings, vocabulary));
    let gaps = roles
        .iter()
        .zip(rests)
        .map(|((_, role), uncompared)| Requirements {
            uncompared,
            ..Requirements::new(site, role, holdings, answered, BTreeMap::new())
        })
        .collect();
    Some(Found { gaps, demand, path, left_out, notes })
}

/// The requirements that are met and those that are missing, followed by `actions`. The occupation is not counted.
pub(super) fn lacking(labels: Labels<'_>, heading: &str, job: &Requirements, actions: &Markup) -> Markup {
    let (language, gap, mut lack) = (labels.language, &job.gap, job.missing());
    let (occupations, mut have): (Vec<&GapRow>, Vec<&GapRow>) =
        gap.must.iter().partition(|row| row.skill.is_occupation());
    have.retain(|row| row.state == State::Met);
    lack.sort_by_key(|row| (!row.is_missing_licence(), row.state, std::cmp::Reverse(row.share)));
    let (partly, lack): (Vec<&GapRow>, Vec<&GapRow>) =
        lack.into_iter().partition(|row| matches!(row.state, State::Raise | State::Prove));
    let RequirementCount { met, required: all, .. } = gap.requirements();
    html! {
        section.panel {
            div.row-head { h2 { (heading) } @if all > 0 && (met < all || job.uncompared.is_empty()) { (cards::requirements(language, met, all, job.unanswered.len())) } }
            @for row in occupations {
                p {
                    (language.with("grow-occupation", [("name", labels.of(&row.skill).into())])) " "
                    @if row.state == State::Met { (tag("good", &language.say("grow-own-occupation"))) }
                    @if let Some(own) = row.neighbour() { span.soft { (language.with("grow-related", [("held", labels.of(own).into())])) } }
                }
            }
            @if !have.is_empty() {
                h3 { (language.say("grow-have")) }
                ul.skills { @for row in &have { li { (job.name(labels, row)) } } }
                @for row in have.iter().filter(|row| row.is_indirect()) { (through(language, labels, row)) }
            }
            @for (name, rows) in [("grow-partly", &partly), ("grow-lack", &lack)] {
                @if !rows.is_empty() {
                    h3 { (language.say(name)) }
                    ul.ruled-list { @for row in rows { li { (need(labels, job, row, true)) } } }
                }
            }
            @if !job.uncompared.is_empty() {
                h3 { (language.say("settle-uncompared")) }
                p.hint { (language.say("grow-uncompared")) }
                ul.ruled-list { @for line in &job.uncompared { li { (shown(line)) } } }
            }
            (actions)
            @if !gap.nice.is_empty() {
                details {
                    summary { h3.job-inline { (language.say("grow-nice")) } }
                    ul.ruled-list { @for row in &gap.nice { li { (need(labels, job, row, false)) } } }
                }
            }
            (labels.pack_hint(gap.must.iter().chain(&gap.nice).filter(|row| !job.wording.keys().any(|need| row.is_for(need))).map(|row| &row.skill)))
        }
    }
}

/// The other skill through which a need is met, or partly met.
fn through(language: Language, labels: Labels<'_>, row: &GapRow) -> Markup {
    let name = if row.state == State::Met { "grow-through" } else { "grow-related" };
    html! {
        @if let Some(held) = &row.held {
            p.soft { (language.with(name, [("skill", labels.of(&row.skill).into()), ("held", labels.of(&held.skill).into())])) }
        }
    }
}

fn need(labels: Labels<'_>, job: &Requirements, row: &GapRow, is_required: bool) -> Markup {
    let language = labels.language;
    let mark = match row.state {
        _ if is_required && row.is_missing_licence() => Some(("care", "grow-licence")),
        State::Met => Some(("good", "grow-have")),
        State::Prove => Some(("care", "grow-prove")),
        State::Raise => Some(("care", "grow-raise")),
        State::Ask | State::Near | State::New => None,
    };
    let is_related = row.is_indirect() && row.held.as_ref().is_some_and(|held| !held.skill.is_occupation());
    html! {
        div.row-head {
            h4 { (job.name(labels, row)) }
            @if let Some((kind, name)) = mark { (tag(kind, &language.say(name))) }
            @if is_required { span.small { (course_link(language, &labels.of(&row.skill))) } }
        }
        @if is_related { (through(language, labels, row)) }
    }
}

/// Leads to the posted courses for a skill or a certificate.
pub(crate) fn course_link(language: Language, name: &str) -> Markup {
    let query: String = form_urlencoded::byte_serialize(name.as_bytes()).collect();
    let text = language.say("project-find-course");
    html! { a href={ "/courses?q=" (query) } aria-label={ (text) ": " (name) } { (text) } }
}

pub(super) fn asked_for(language: Language, labels: Labels<'_>, demand: &DemandReport) -> Markup {
    let mut rows: Vec<_> = demand.skills.iter().filter(|row| !row.held || row.opens > 0).collect();
    rows.sort_by_key(|row| std::cmp::Reverse((row.doors(), row.recognised, row.organisations)));
    if rows.is_empty() {
        return html! { p { (language.say("grow-most-none")) } };
    }
    html! {
        section.panel {
            h2 { (language.say("grow-most")) }
            ul.ruled-list {
                @for row in rows.iter().take(ASKED) {
                    li {
                        div.row-head {
                            h3 { (labels.of(&row.skill)) }
                            @if row.opens > 0 { (tag("good", &language.with("grow-opens", [("jobs", row.opens.into())]))) }
                        }
                        p.soft {
                            @match row.recognised {
                                Some(known) => { (language.with("jobs-wanted", [("all", row.organisations.into()), ("known", known.organisations.into())])) }
                                None => { (language.with("grow-wanted", [("jobs", row.organisations.into())])) }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// A path, with `choices` of how it is found below it.
pub(super) fn way(
    language: Language,
    labels: Labels<'_>,
    explained: &LearningPath,
    unanswered: usize,
    choices: &Markup,
    enrol: &dyn Fn(&crate::client::jobs::Step) -> Markup,
) -> Markup {
    let path = &explained.report;
    let days = |days: u64| language.with("courses-days", [("days", days.into())]);
    let named =
        |names: Vec<&String>| names.into_iter().map(|name| labels.named(name)).collect::<Vec<_>>().join(", ");
    html! {
        section.panel {
            h2 { (language.say("grow-way")) }
            @if path.steps.is_empty() { p { (language.say("grow-way-none")) } } @else {
                p { (language.with("grow-way-sum", [("cost", cost_text(&path.cost, language).into()), ("days", days(path.days).into())])) }
                ol.ruled-list {
                    @for (step, reason) in path.steps.iter().zip(&explained.reasons) {
                        li {
                            h3 { (shown(&step.title)) }
                            p {
                                @if let Some(provider) = &step.provider { (shown(provider)) " · " }
                                (cost_text(&step.cost, language)) ", " (days(step.days.into()))
                            }
                            @if !step.closes.is_empty() { p.soft { (language.with("grow-gives", [("skills", named(step.closes.iter().collect()).into())])) } }
                            p.soft { (language.say(match reason {
                                Chosen::Subject => "grow-why-subject",
                                Chosen::Work => "grow-why-work",
                                Chosen::Prerequisite => "grow-why-prerequisite",
                                _ => "grow-why-listed",
                            })) }
                            // Schools write it, so it is a text and no link.
                            @if let Some(register) = &step.register { p.hint { (language.say("grow-register")) " " (register) } }
                            (enrol(step))
                        }
                    }
                }
            }
            @if !path.steps.is_empty() && unanswered == 0 {
                @let after = explained.requirements_after;
                p { (language.say("grow-way-after")) " " (cards::requirements(language, after.met, after.required, 0)) }
            }
            @if !path.unoffered.is_empty() && !path.steps.is_empty() {
                p.note {
                    (language.say("grow-unoffered")) " "
                    (named(path.unoffered.iter().map(|row| &row.label).collect()))
                }
            }
            @if let Some(occupation) = explained.experience.as_ref().filter(|_| !path.steps.is_empty()) {
                p.note { (language.with("grow-experience", [("name", labels.named(occupation).into())])) }
            }
            @if !explained.passed_over.is_empty() {
                details open[path.steps.is_empty()] {
                    summary { (language.say("grow-passed-over")) }
                    ul { @for course in &explained.passed_over {
                        @let why = match course.why {
                            Unfit::OtherField => "grow-unfit-field",
                            Unfit::OtherLanguage => "grow-unfit-language",
                            Unfit::TooShort => "grow-unfit-short",
                            _ => "grow-unfit-side",
                        };
                        li { (language.with(why, [("course", shown(&course.title).into()), ("skill", labels.named(&course.skill).into())])) }
                    } }
                }
            }
            @if !path.best { p.hint { (language.say("grow-way-unproven")) } }
            p { a href="/courses" { (language.say("grow-all-courses")) } }
            (choices)
        }
    }
}
