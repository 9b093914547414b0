//! What recorded work in a folder shows, and badges for what the owner ticks of it as its attestor.
//!
//! No count and no level is taken from a form: signing counts again.

use std::path::{Path, PathBuf};

use knackmesh_protocol::{did, key::Did};
use maud::{Markup, html};

use super::{
    columns,
    form::Form,
    labels::Labels,
    parts,
    site::{Answer, Outcome, Screen, Site},
};
use crate::{
    api::{Code, Error, Exit, table::TableChoices},
    client::{
        issuer::minting::Minting,
        readers::evidence::{EvidenceRow, NAMED_IN, Rules, Scan, Selection, Unrated},
    },
    files::pack,
    page::shown::Shown,
    words::{Language, Translate},
};

const PLACE: &str = "/evidence";

/// What a form asked for, and what was found.
struct Counted {
    form: Form,
    rules: Rules,
    scan: Scan,
    choices: TableChoices,
}

pub(super) fn show(site: &Site, form: &Form, found: &Markup) -> Outcome {
    let language = form.language;
    let title = language.say("tools-evidence");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("evidence-how")) } }
        (form.summary())
        (parts::model_warning(site, language))
        form.panel method="post" action=(PLACE) {
            (form.field("folder", "evidence-folder").hint("evidence-folder-hint").required())
            (form.field("author", "evidence-author").hint("evidence-author-hint"))
            (form.field("person", "evidence-person").hint("evidence-person-hint"))
            details open[!form.sent.get("policy").is_empty()] {
                summary { (language.say("evidence-policy")) }
                (form.field("policy", "evidence-policy-text").hint("evidence-policy-hint").lines(8))
            }
            button { (language.say("evidence-count")) }
        }
        div.flow #found { (found) }
    };
    Screen::with_form(title, PLACE, form, body)
}

pub(super) async fn count(site: &Site, mut form: Form) -> Outcome {
    let choices = columns::choices(site.client(), &form.sent).await?;
    let (found, form, choices) =
        site.work(move |site| (read(site, &mut form, &choices), form, choices)).await?;
    let Some((rules, scan)) = found else { return show(site, &form, &Markup::default()) };
    for (_, reading) in &scan.tables {
        site.client().remember_columns(reading).await?;
    }
    site.work(move |site| Counted { form, rules, scan, choices }.show(site)).await?
}

/// The badges in one file.
pub(super) async fn sign(site: &Site, mut form: Form) -> Outcome {
    let own = site.status().await?.did;
    let choices = columns::choices(site.client(), &form.sent).await?;
    let (found, form, choices) =
        site.work(move |site| (read(site, &mut form, &choices), form, choices)).await?;
    let Some((rules, scan)) = found else { return show(site, &form, &Markup::default()) };
    let (minting, mut counted) = site
        .work(move |_| {
            let mut counted = Counted { form, rules, scan, choices };
            (counted.minting(&own), counted)
        })
        .await?;
    let Some(minting) = minting else { return counted.show(site) };
    match site.client().issuer().mint(&minting).await {
        Ok(minted) => {
            let files: Vec<_> = minted.into_iter().map(|one| (one.file, one.text)).collect();
            let packed = pack(&files).map_err(|e| Error::new(Exit::Failed, e.to_string(), "sign again"))?;
            Ok(Answer::File("application/zip", "evidence.zip".to_owned(), packed))
        }
        Err(error) => {
            counted.form.error("", &error);
            counted.show(site)
        }
    }
}

/// Counts, or marks the field that prevents it.
fn read(site: &Site, form: &mut Form, choices: &TableChoices) -> Option<(Rules, Scan)> {
    // Explorer's "Copy as path" adds quotes.
    let typed = form.sent.get("folder");
    let folder =
        PathBuf::from(typed.strip_prefix('"').and_then(|path| path.strip_suffix('"')).unwrap_or(typed));
    // Where the node was started means nothing to whoever is at the browser.
    if !folder.is_absolute() || !folder.exists() {
        form.fault("folder", form.language.say("evidence-no-folder"));
        return None;
    }
    let rules = match form.sent.get("policy") {
        "" => Ok(Rules::default()),
        text => Rules::parse(text, "the policy").map_err(|e| e.with_code(Code::EVIDENCE_POLICY)),
    };
    let rules = rules.map_err(|error| form.error("policy", &error)).ok()?;
    let selection = Selection {
        person: form.sent.parsed("person").ok().flatten(),
        choices: choices.clone(),
        model: site.client().model().map(Into::into),
    };
    let scan = Scan::of(&folder, Some(form.sent.get("author")), &selection, &rules, site.vocabulary());
    let field = |error: &Error| if error.code == Code::EVIDENCE_PERSON { "person" } else { "folder" };
    Some((rules, scan.map_err(|error| form.error(field(&error), &error)).ok()?))
}

impl Counted {
    /// What is to be signed; else the form is marked.
    fn minting(&mut self, own: &str) -> Option<Minting> {
        self.form.check(&self.shown());
        if self.form.has_faults() {
            return None;
        }
        let sent = &self.form.sent;
        let skills: Vec<String> = sent.all("skill").map(str::to_owned).collect();
        let (field, message) = match sent.get("to").parse::<Did>().ok().filter(|to| did::check(to).is_ok()) {
            None => ("to", "evidence-no-id"),
            Some(to) if to.as_str() == own => ("to", "evidence-own-id"),
            Some(_) if skills.is_empty() => ("", "evidence-none-ticked"),
            Some(to) => {
                let mut scan = self.scan.clone();
                scan.confirm(&skills, &self.rules);
                let minting = Minting::of_scan(&scan, Path::new(sent.get("folder")), to, &skills);
                let is_quoted = !sent.get("quote").is_empty();
                let mut minting = minting.map_err(|error| self.form.error("", &error)).ok()?;
                if is_quoted {
                    minting.quote(&self.scan);
                }
                return Some(minting);
            }
        };
        self.form.fault(field, self.form.language.say(message));
        None
    }

    fn shown(&self) -> Shown {
        Shown::new().fact("counts", &self.scan, self.form.language.say("evidence-changed"))
    }

    fn show(&self, site: &Site) -> Outcome {
        let (language, rows) = (self.form.language, &self.scan.report.rows);
        let labels = Labels::new(site, language);
        let asked = html! { @for name in ["folder", "author", "person", "policy"] { input type="hidden" name=(name) value=(self.form.sent.get(name)); } };
        let found = html! {
            @for unrated in &self.scan.unrated { (self.unrated(unrated)) }
            @if rows.is_empty() && self.scan.drafts.is_empty() { div.empty { h2 { (language.say("evidence-none")) } } } @else {
                form.panel method="post" action="/evidence/sign" {
                    h2 { (language.say("evidence-found")) }
                    (asked) (columns::carried(&self.form.sent))
                    (self.shown())
                    div.choices { @for row in rows { (self.row(labels, row)) } }
                    @if let Some(model) = &self.scan.model {
                        h3 { (language.with("evidence-drafts", [("model", model.clone().into())])) }
                        p.hint { (language.say("evidence-drafts-hint")) }
                        div.choices { @for row in &self.scan.drafts { (self.row(labels, row)) } }
                    }
                    (thresholds(language, &self.rules))
                    p.note { (language.say("evidence-tier")) }
                    @if rows.iter().chain(&self.scan.drafts).any(|row| row.level.is_some() || self.is_confirmable(row)) { (self.signing()) }
                }
            }
            (parts::notes(&language.say("evidence-notes"), &self.scan.notes))
            // A form for each table, since each has controls of its own.
            @for (file, reading) in &self.scan.tables {
                form method="post" action=(PLACE) { (asked) (columns::panel(language, file, reading, &self.choices)) }
            }
        };
        show(site, &self.form, &found)
    }

    fn unrated(&self, unrated: &Unrated) -> Markup {
        let values = [
            ("measure", unrated.measure.clone().into()),
            ("results", unrated.results.into()),
            ("lowest", unrated.lowest.to_string().into()),
            ("highest", unrated.highest.to_string().into()),
        ];
        html! { div.note { p { (self.form.language.with("evidence-no-threshold", values)) } pre.raw { (unrated.example()) } } }
    }

    /// Whether it is a draft that would reach a level.
    fn is_confirmable(&self, row: &EvidenceRow) -> bool {
        self.scan.drafts.iter().any(|draft| draft.skill == row.skill)
            && self.rules.policy.level(row.days, row.span_days).is_some()
    }

    fn row(&self, labels: Labels<'_>, row: &EvidenceRow) -> Markup {
        choice(labels, (&self.form, "skill"), &self.scan, row, self.is_confirmable(row))
    }

    fn signing(&self) -> Markup {
        let language = self.form.language;
        html! {
            (self.form.field("to", "evidence-to").hint("evidence-to-hint").required())
            @if self.scan.report.commit.is_some() { p.hint { (language.with("evidence-named", [("file", NAMED_IN.into())])) } }
            label.choice {
                input type="checkbox" name="quote" value="yes" checked[!self.form.sent.get("quote").is_empty()];
                span { b { (language.say("evidence-quote")) } span.hint { (language.say("evidence-quote-hint")) } }
            }
            button.main-action { (language.say("evidence-sign")) }
            p.hint { (language.say("evidence-holds")) }
        }
    }
}

/// What each level takes.
pub(in crate::page) fn thresholds(language: Language, rules: &Rules) -> Markup {
    html! {
        ul.hint {
            @for least in &rules.policy.levels {
                @let level = parts::level(language, least.level);
                li { (language.with("evidence-threshold", [("level", level.into()), ("days", least.days.into()), ("span", least.span_days.into())])) }
            }
        }
    }
}

/// A skill with its level, counts and passages, as a tick box of a form's field.
pub(in crate::page) fn choice(
    labels: Labels<'_>,
    (form, field): (&Form, &str),
    scan: &Scan,
    row: &EvidenceRow,
    is_confirmable: bool,
) -> Markup {
    let language = form.language;
    let is_ticked = form.sent.all(field).any(|skill| skill == row.skill.as_str());
    let counts = if scan.report.commit.is_some() { "evidence-commits" } else { "evidence-records" };
    html! {
        label.choice {
            input type="checkbox" name=(field) value=(row.skill) checked[is_ticked] disabled[row.level.is_none() && !is_confirmable];
            span {
                b {
                    (labels.named(&row.label))
                    @match row.level {
                        Some(level) => { ", " (parts::level(language, level)) " " small.soft { "(" (language.say("by-work")) ")" } }
                        None if is_confirmable => {}
                        None => { ", " (language.say("evidence-not-yet")) }
                    }
                }
                span.hint { (language.with(counts, [("records", row.records.into()), ("days", row.days.into()), ("span", row.span_days.into())])) }
                @if let Some(tally) = scan.tally(row) {
                    " " span.hint { (language.with("evidence-results", [("passed", tally.passed.into()), ("failed", tally.failed.into())])) }
                }
            }
        }
        ul.hint.quoted {
            @for passage in scan.passages(row) { li { q { (passage.text) } " " (passage.source) ", " @if passage.day.is_empty() { (language.say("evidence-undated")) } @else { (passage.day) } } }
        }
    }
}
