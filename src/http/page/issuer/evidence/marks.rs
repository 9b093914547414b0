//! The form on which an issuer gives the assessments of a table their skills, pass marks and dates.

use std::{collections::BTreeMap, sync::Arc};

use knackmesh_protocol::{skill::SkillId, text::shown, vocabulary::licence};
use maud::{Markup, html};

use super::{Draft, PLACE, Table, lost};
use crate::{
    batch::{number, people::award_date},
    client::readers::evidence::{Assessment, ClassResults, PassMark},
    clock::{Zone, now},
    page::{
        columns,
        form::Form,
        labels::{self, Labels, Wanted},
        sent::Sent,
        site::{Outcome, Screen, Site},
    },
    words::{Language, Translate},
};

/// A draft's table, and the form as it was last sent.
fn find(site: &Site, language: Language, draft: u64) -> Option<(Arc<Table>, Form)> {
    let draft = site.tables().evidence.find(draft)?;
    Some((draft.table.clone()?, Form::of(language, draft.marks.clone())))
}

fn fields(at: usize) -> [String; 5] {
    ["least", "most", "words", "day", "skill"].map(|name| format!("{name}-{at}"))
}

pub(in crate::page) fn show(site: &Site, language: Language, draft: u64) -> Outcome {
    let Some((table, form)) = find(site, language, draft) else { return lost(site, language) };
    draw(&form, draft, &table)
}

fn draw(form: &Form, draft: u64, table: &Table) -> Outcome {
    let (language, results) = (form.language, &table.results);
    let (title, is_empty) = (language.say("evidence-marks"), results.assessments.is_empty());
    let body = html! {
        div.head { h1 { (title) } p { (language.say("evidence-marks-how")) } }
        (form.summary())
        @if is_empty { p.note.care { (language.say("evidence-no-results")) } }
        @else if !results.has_names { p.note.care { (language.say("evidence-no-names")) } }
        details open[is_empty || !results.has_names || !results.reading.sheets.is_empty()] {
            summary { (language.say("evidence-columns")) }
            form method="post" action={ (PLACE) "/" (draft) "/columns" } { (columns::panel(language, "", &results.reading, &table.choices)) }
        }
        @if !is_empty {
            form.flow.class-form method="post" action={ (PLACE) "/" (draft) "/marks" } {
                @if !results.has_skills { div.panel { (labels::picker(form, "skill", "evidence-skill", Wanted::Skill)) } }
                @for (at, one) in results.assessments.iter().enumerate() { (assessment(form, at, one, results.has_skills)) }
                button.main-action { (language.say("evidence-marks-next")) }
            }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn assessment(form: &Form, at: usize, one: &Assessment, has_skills: bool) -> Markup {
    let (language, [least, most, words, day, skill]) = (form.language, fields(at));
    let results = match one.range {
        Some((lowest, highest)) => {
            let [lowest, highest] = [lowest, highest].map(|value| language.number(&value.to_string()));
            language.with(
                "evidence-range",
                [("n", one.results.into()), ("lowest", lowest.into()), ("highest", highest.into())],
            )
        }
        None => {
            let words = Vec::from_iter(one.words.iter().map(String::as_str)).join(", ");
            language.with("evidence-values", [("n", one.results.into()), ("words", words.into())])
        }
    };
    html! {
        fieldset {
            legend { (one.name) }
            div.panel {
                p.hint { (results) }
                div.pass-mark {
                    @if one.range.is_some() { (form.field(&least, "columns-at-least")) (form.field(&most, "columns-at-most")) }
                    @else { (form.field(&words, "evidence-words")) }
                    @if !one.is_dated { (form.field(&day, "evidence-day").kind("date")) }
                    @if !has_skills { (labels::picker(form, &skill, "evidence-other-skill", Wanted::Skill)) }
                }
            }
        }
    }
}

/// Reads the table again with other roles for its columns.
pub(in crate::page) async fn correct(site: &Site, language: Language, draft: u64, sent: &Sent) -> Outcome {
    let Some((table, mut form)) = find(site, language, draft) else { return lost(site, language) };
    match Draft::of_table(site, table.file.clone(), sent, table.order).await {
        Ok(draft) => draft.open(site),
        Err(error) => {
            form.error("", &error);
            draw(&form, draft, &table)
        }
    }
}

pub(in crate::page) async fn count(site: &Site, language: Language, draft: u64, sent: Sent) -> Outcome {
    let Some((table, _)) = find(site, language, draft) else { return lost(site, language) };
    site.work(move |site| {
        let mut form = Form::of(language, sent);
        let marks = read(Labels::new(site, language), &mut form, &table.results);
        if form.has_faults() {
            return draw(&form, draft, &table);
        }
        let people = table.results.count(&marks, site.vocabulary());
        Draft { people, table: Some(table), marks: form.sent }.open(site)
    })
    .await?
}

fn read(labels: Labels<'_>, form: &mut Form, results: &ClassResults) -> BTreeMap<String, PassMark> {
    let (language, common, mut marks) = (form.language, read_skill(labels, form, "skill"), BTreeMap::new());
    for (at, one) in results.assessments.iter().enumerate() {
        let [least, most, words, date, skill] = fields(at);
        let (at_least, at_most) = (read_number(form, &least), read_number(form, &most));
        let words = Vec::from_iter(
            shown(form.sent.get(&words)).split([',', ';']).map(shown).filter(|word| !word.is_empty()),
        );
        if at_least.or(at_most).is_none() && words.is_empty() {
            continue;
        }
        if at_least.zip(at_most).is_some_and(|(least, most)| most < least) {
            form.fault(&most, language.say("evidence-fault-range"));
        }
        let day = Some(form.sent.get(&date))
            .filter(|text| !text.is_empty())
            .and_then(|text| award_date(text, now()))
            .map(|at| Zone::UTC.start_of(at.day()));
        if day.is_none() && !one.is_dated {
            form.fault(&date, language.with("evidence-fault-day", [("name", one.name.clone().into())]));
        }
        let skill = read_skill(labels, form, &skill).or_else(|| common.clone());
        if skill.is_none() && !results.has_skills && !form.is_faulty("skill") {
            form.fault("skill", language.say("evidence-fault-skill"));
        }
        marks.insert(one.name.clone(), PassMark { skill, at_least, at_most, words, day });
    }
    if marks.is_empty() && !form.has_faults() {
        form.fault("", language.say("evidence-marks-none"));
    }
    marks
}

fn read_number(form: &mut Form, field: &str) -> Option<f64> {
    let typed = Some(form.sent.get(field)).filter(|text| !text.is_empty())?;
    let read = number::measured(typed, None).ok();
    if read.is_none() {
        form.fault(field, form.language.say("evidence-fault-number"));
    }
    read
}

fn read_skill(labels: Labels<'_>, form: &mut Form, field: &str) -> Option<SkillId> {
    let id = labels.read(form, field, Wanted::Skill)?.id;
    if licence::is_exact(&id) {
        form.fault(field, form.language.say("evidence-fault-licence"));
    }
    Some(id)
}
