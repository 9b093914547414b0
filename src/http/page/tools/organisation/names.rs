//! The form that settles the names of staff exports.

use std::collections::BTreeSet;

use knackmesh_protocol::vocabulary::Vocabulary;
use maud::{Markup, html};

use crate::{
    api::workforce::{NameKind, Sense, SettledName, name_key},
    client::{
        readers::staff::naming::{self, NameRow, NameState},
        workforce::{
            questions::{self, NameQuestion},
            sources::Mapped,
            unsettled::TitleProgress,
        },
    },
    page::{
        form::Form,
        labels::{Labels, Wanted},
        parts,
        shown::Shown,
    },
    taxonomies::job_titles,
    words::{Language, Translate},
};

/// The open questions of one round.
const ASKED: usize = 10;
/// The readings that are listed, and those among them that are not folded.
const LISTED: usize = 50;
const VISIBLE: usize = 5;
/// The fields of either list. A form has at most a thousand.
const FIELDS: usize = 350;

const KINDS: [NameKind; 3] = [NameKind::Skill, NameKind::Title, NameKind::Level];

/// The meanings that were chosen or typed, for the ticked names. There are none, and the form is marked, if one cannot be
/// read or a colleague has `settled` its name meanwhile.
pub(crate) fn answers(
    form: &mut Form,
    settled: &[SettledName],
    labels: Labels<'_>,
    vocabulary: &Vocabulary,
) -> Vec<SettledName> {
    let mut answers = Vec::new();
    for at in 0..ASKED + LISTED {
        let [chosen, typed, department] =
            ["means", "other", "in"].map(|field| form.sent.get(&format!("{field}-{at}")).to_owned());
        let field = format!("name-{at}");
        let names = form.sent.all(&field).filter_map(|key| {
            let (kind, name) = key.split_once(':')?;
            Some((KINDS.into_iter().find(|known| known.name() == kind)?, name.to_owned()))
        });
        let names: Vec<(NameKind, String)> = names.collect();
        let Some((kind, first)) = names.first() else { continue };
        let meaning = if typed.is_empty() { Ok(chosen) } else { resolved(*kind, &typed, labels, vocabulary) };
        let meaning = meaning.unwrap_or_else(|sentence| {
            form.fault("", format!("{first}: {sentence}"));
            String::new()
        });
        if meaning.is_empty() {
            continue;
        }
        let department = Some(department.as_str()).filter(|department| !department.is_empty());
        let settled = names
            .iter()
            .map(|(kind, name)| naming::settlement(*kind, name, department, &meaning, vocabulary));
        match settled.collect::<Result<Vec<_>, _>>() {
            Ok(settled) => answers.extend(settled),
            Err(error) => form.error("", &error),
        }
    }
    let names = answers.iter().map(|one| (one.kind, one.name.as_str()));
    form.check(&shown(form.language, names, settled, labels).part());
    if form.is_faulty("") { Vec::new() } else { answers }
}

/// The settled meanings of some names.
fn shown<'n>(
    language: Language,
    names: impl Iterator<Item = (NameKind, &'n str)>,
    settled: &[SettledName],
    labels: Labels<'_>,
) -> Shown {
    let key = |kind: NameKind, name: &str| format!("{}:{}", kind.name(), name_key(name));
    let keys = BTreeSet::from_iter(names.map(|(kind, name)| key(kind, name)));
    settled.iter().filter(|one| keys.contains(&key(one.kind, &one.name))).fold(Shown::new(), |shown, one| {
        let means = meaning(language, one.kind, &one.means, labels);
        let now =
            language.with("maps-names-now", [("name", one.name.as_str().into()), ("means", means.into())]);
        let department = one.department.as_deref().unwrap_or_default();
        shown.fact(format!("{}:{department}", key(one.kind, &one.name)), &one.means, now)
    })
}

fn meaning(language: Language, kind: NameKind, means: &Sense, labels: Labels<'_>) -> String {
    match means {
        Sense::Concept(id) => labels.of(id),
        Sense::Level(level) => parts::level(language, *level),
        Sense::Own if kind == NameKind::Title => language.say("maps-names-no-occupation"),
        Sense::Own => language.say("maps-names-own"),
        Sense::Omit => language.say("maps-names-omit"),
    }
}

/// What a refused form had in a field of a question, whose position may have changed since.
fn typed<'f>(form: &'f Form, question: &NameQuestion, field: &str) -> &'f str {
    let keys = Vec::from_iter(question.names.iter().map(|row| format!("{}:{}", row.kind.name(), row.name)));
    let is_it = |at: &usize| {
        let name = format!("name-{at}");
        let mut sent = form.sent.all(&name);
        sent.any(|key| keys.iter().any(|own| own == key))
    };
    let at = (0..ASKED + LISTED).filter(|_| form.is_faulty("")).find(is_it);
    at.map_or("", |at| form.sent.get(&format!("{field}-{at}")))
}

/// The URI of a typed meaning. A title means what it would in the export.
fn resolved(
    kind: NameKind,
    typed: &str,
    labels: Labels<'_>,
    vocabulary: &Vocabulary,
) -> Result<String, String> {
    let picked = |wanted| labels.resolve(typed, wanted).map(|picked| picked.id);
    let id = match kind {
        NameKind::Title => {
            job_titles::occupation(typed, vocabulary).map_or_else(|| picked(Wanted::Occupation), Ok)
        }
        _ => picked(Wanted::Skill),
    };
    id.map(|id| id.to_string())
}

/// The progress, the largest open questions and the largest readings. The form sends `hidden` and its answers to `action`.
pub(crate) fn panel(
    form: &Form,
    maps: &[Mapped],
    settled: &[SettledName],
    labels: Labels<'_>,
    vocabulary: &Vocabulary,
    action: &str,
    hidden: &Markup,
) -> Markup {
    let (language, text) = (form.language, form.sent.get("find-name"));
    let apart = unticked(form);
    let (open, read) = (questions::open(maps, text, &apart, vocabulary), questions::answered(maps, text));
    // Questions that were left for later make way for the next ones.
    let is_left = |at: &usize| {
        ["means", "other"].iter().all(|field| form.sent.get(&format!("{field}-{at}")).is_empty())
    };
    let [before, more] =
        ["skipped-names", "skip-names"].map(|field| form.sent.get(field).parse::<usize>().unwrap_or(0));
    let skipped = before.saturating_add((0..more.min(ASKED)).filter(is_left).count());
    let skipped = if skipped < open.len() && text.is_empty() { skipped } else { 0 };
    let (asked, listed) = (fitting(&open[skipped..], ASKED), fitting(&read, LISTED));
    let (visible, folded) = listed.split_at(listed.len().min(VISIBLE));
    let families =
        asked.iter().filter(|question| question.names.len() > 1).flat_map(|question| &question.names);
    let tickable = Vec::from_iter(families.map(|row| &row.name).chain(&apart));
    let is_long = open.len() > asked.len() || read.len() > listed.len() || !text.is_empty();
    html! {
        @if !open.is_empty() || !read.is_empty() || is_long {
            section.panel #names {
                h2 { (language.with("maps-names-open", [("n", open.len().into())])) }
                @for one in maps.iter().filter_map(TitleProgress::of) {
                    @let words = language.with("maps-progress", [
                        ("name", one.organisation.as_str().into()), ("percent", one.percent.into()),
                        ("settled", one.with_occupation.into()), ("people", one.people.into()),
                    ]);
                    p { (words) progress value=(one.percent) max="100" aria-label=(one.organisation) {} }
                }
                form.flow method="post" action=(action) {
                    (hidden)
                    @let names = asked.iter().chain(listed).flat_map(|question| &question.names);
                    (shown(language, names.map(|row| (row.kind, row.name.as_str())), settled, labels))
                    @if !asked.is_empty() {
                        p { (language.say("maps-names-why")) }
                        (table(form, asked, 0, labels))
                    }
                    @if !visible.is_empty() {
                        h3 { (language.say("maps-names-largest")) }
                        (table(form, visible, ASKED, labels))
                    }
                    @if !folded.is_empty() {
                        details {
                            summary { (language.with("maps-names-read", [("n", folded.len().into())])) }
                            (table(form, folded, ASKED + VISIBLE, labels))
                        }
                    }
                    input type="hidden" name="skipped-names" value=(skipped);
                    input type="hidden" name="tickable-names" value=(serde_json::to_string(&tickable).unwrap_or_default());
                    p {
                        button { (language.say("maps-names-save")) } " "
                        @if open.len() > asked.len() && text.is_empty() {
                            button name="skip-names" value=(asked.len()) { (language.say("maps-names-next")) }
                        }
                    }
                    @if is_long {
                        div.line.two { (form.field("find-name", "maps-names-find")) button { (language.say("maps-names-search")) } }
                    }
                }
            }
        }
    }
}

/// The titles that were unticked in this round or an earlier one. A browser sends only the ticked ones, so the form lists all.
fn unticked(form: &Form) -> BTreeSet<String> {
    let mut names: BTreeSet<String> =
        serde_json::from_str(form.sent.get("tickable-names")).unwrap_or_default();
    for at in 0..ASKED {
        let field = format!("name-{at}");
        let ticked: Vec<&str> =
            form.sent.all(&field).filter_map(|key| Some(key.split_once(':')?.1)).collect();
        // A question of one title has no tick.
        if form.sent.get(&format!("family-{at}")) == "1" {
            names.retain(|name| !ticked.contains(&name.as_str()));
        }
    }
    names
}

fn fitting(questions: &[NameQuestion], most: usize) -> &[NameQuestion] {
    let mut fields = 0;
    let fits = |question: &&NameQuestion| {
        fields += question.names.len() + 4;
        fields <= FIELDS
    };
    &questions[..questions.iter().take(most).take_while(fits).count()]
}

fn table(form: &Form, questions: &[NameQuestion], first: usize, labels: Labels<'_>) -> Markup {
    let language = form.language;
    let [means, other] = ["maps-names-means", "maps-names-other"].map(|name| language.say(name));
    let present = |row: &NameRow| match row.state {
        NameState::Open => language.say("maps-names-later"),
        _ => meaning(language, row.kind, &row.means, labels),
    };
    html! {
        table.table.name-questions {
            thead { tr { th { (language.say("maps-names-name")) } th { (means) } th { (other) } } }
            tbody {
                @for (at, question) in (first..).zip(questions) {
                    @let row = &question.names[0];
                    @let name = row.department.as_ref().map_or_else(|| row.name.clone(), |department| format!("{}, {department}", row.name));
                    @let chosen = typed(form, question, "means");
                    tr {
                        th scope="row" { (subject(form, question, &name, at)) }
                        td data-name=(means) {
                            select name={ "means-" (at) } aria-label={ (name) ": " (means) } {
                                option value="" { (present(row)) }
                                @for label in &question.suggestions { option value=(label) selected[chosen == label] { (labels.named(label)) } }
                                @if row.kind == NameKind::Level { (parts::levels(language, chosen.parse().unwrap_or(0))) }
                                @else { option value="own" selected[chosen == "own"] { (meaning(language, row.kind, &Sense::Own, labels)) } }
                                option value="omit" selected[chosen == "omit"] { (language.say("maps-names-omit")) }
                            }
                            (scope(form, question, &name, at))
                        }
                        td data-name=(other) {
                            @if row.kind != NameKind::Level {
                                input type="text" id={ "other-" (at) } name={ "other-" (at) } aria-label={ (name) ": " (other) }
                                    value=(typed(form, question, "other")) autocomplete="off" data-suggest=(if row.kind == NameKind::Title { "/suggest?jobs=1" } else { "/suggest" });
                            }
                        }
                    }
                }
            }
        }
    }
}

fn departments(question: &NameQuestion) -> BTreeSet<&str> {
    question.names.iter().flat_map(|row| &row.departments).map(String::as_str).collect()
}

/// What a question is about, with a checkbox for each of several names.
fn subject(form: &Form, question: &NameQuestion, name: &str, at: usize) -> Markup {
    let (language, first) = (form.language, &question.names[0]);
    let places = Vec::from_iter(departments(question));
    html! {
        (name)
        span.hint {
            (language.say(&format!("maps-kind-{}", first.kind.name()))) ", "
            (language.with("maps-names-people", [("n", question.people.into())]))
            @if (1..=3).contains(&places.len()) { ": " (places.join(", ")) }
            @if let Some(holders) = question.holders(first).filter(|_| question.names.len() == 1) { " · " (holders) }
        }
        @if question.names.len() == 1 {
            input type="hidden" name={ "name-" (at) } value={ (first.kind.name()) ":" (first.name) };
        } @else {
            input type="hidden" name={ "family-" (at) } value="1";
            details open[first.state == NameState::Open] {
                summary { (language.with("maps-names-covers", [("n", question.names.len().into())])) }
                @for row in &question.names {
                    label {
                        input type="checkbox" name={ "name-" (at) } value={ (row.kind.name()) ":" (row.name) } checked;
                        span { (row.name) " (" (row.count) ")" @if let Some(holders) = question.holders(row) { " · " (holders) } }
                    }
                }
            }
        }
    }
}

/// The department to which an answer is limited.
fn scope(form: &Form, question: &NameQuestion, name: &str, at: usize) -> Markup {
    let (language, departments, chosen) = (form.language, departments(question), typed(form, question, "in"));
    html! {
        @if let Some(department) = &question.names[0].department {
            input type="hidden" name={ "in-" (at) } value=(department);
        } @else if !departments.is_empty() {
            select name={ "in-" (at) } aria-label={ (name) ": " (language.say("columns-role-department")) } {
                option value="" { (language.say("maps-names-everywhere")) }
                @for department in departments {
                    option value=(department) selected[chosen == department] { (language.with("maps-names-only", [("department", department.into())])) }
                }
            }
        }
    }
}
