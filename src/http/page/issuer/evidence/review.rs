//! The form on which an issuer confirms each person's skills. Only what she ticks is issued.

use std::{collections::BTreeSet, ops::Range};

use knackmesh_protocol::limits::{CSV_FAULTS_MAX, PAGE_FIELDS_MAX};
use maud::{Markup, html};

use super::{Draft, PLACE, lost};
use crate::{
    api::{Code, Error},
    client::{
        issuer::{Certificate, PickupPlan, Verdict},
        readers::evidence::{EvidenceRow, Learner, Rules},
    },
    page::{
        form::Form,
        issuer::certificates::School,
        labels::Labels,
        parts,
        sent::Sent,
        site::{Answer, Outcome, Screen, Site},
        tools::evidence::{choice, thresholds},
    },
    words::{Language, Translate},
};

/// The fields that go on to the next page of people.
const SHARED: [&str; 3] = ["title", "class", "quote"];

fn fields(at: usize) -> [String; 3] {
    ["name", "email", "skills"].map(|name| format!("{name}-{at}"))
}

fn reached(person: &Learner) -> impl Iterator<Item = &EvidenceRow> {
    person.scan.report.rows.iter().filter(|row| row.level.is_some())
}

/// The people of one form, whose fields are bounded.
fn page(draft: &Draft, sent: &Sent) -> Range<usize> {
    let from = sent.get("from").parse::<usize>().unwrap_or(0).min(draft.people.len());
    let (mut to, mut fields) = (from, 0);
    while to < draft.people.len() && fields < PAGE_FIELDS_MAX / 2 {
        fields += 2 + reached(&draft.people[to]).count();
        to += 1;
    }
    from..to
}

fn address(number: u64, sent: &Sent, from: usize) -> String {
    let mut query = form_urlencoded::Serializer::new(String::new());
    query.extend_pairs(SHARED.map(|name| (name, sent.get(name))));
    format!("{PLACE}/{number}?from={from}&{}", query.finish())
}

pub(in crate::page) async fn show(site: &Site, language: Language, number: u64, mut sent: Sent) -> Outcome {
    let Some(draft) = site.tables().evidence.find(number) else { return lost(site, language) };
    if sent.get("title").is_empty() {
        sent.set("title", language.say("by-work"));
        sent.set("class", crate::clock::today().to_string().get(..7).unwrap_or_default());
    }
    for at in page(&draft, &sent) {
        let (person, [name, email, skills]) = (&draft.people[at], fields(at));
        sent.set(&name, person.name.as_str());
        sent.set(&email, person.email.as_str());
        if !sent.get("all").is_empty() {
            reached(person).for_each(|row| sent.push(&skills, row.skill.as_str()));
        }
    }
    draw(site, &Form::of(language, sent), number, &draft).await
}

async fn draw(site: &Site, form: &Form, number: u64, draft: &Draft) -> Outcome {
    let is_unnamed = site.client().inquiry().organisation().await?.is_none();
    let (language, shown, all) = (form.language, page(draft, &form.sent), draft.people.len());
    let has_level = draft.people[shown.clone()].iter().any(|person| reached(person).next().is_some());
    let (labels, title) = (
        Labels::new(site, language),
        language.say(if has_level { "evidence-confirm" } else { "evidence-no-level" }),
    );
    let body = html! {
        div.head { h1 { (title) } @if has_level { p { (language.say("evidence-confirm-how")) } } }
        (form.summary())
        @if let Ok(class) = form.sent.get("issued").parse::<u64>() {
            p.note role="status" { (language.say("evidence-page-issued")) " " a href={ "/recipients?class=" (class) } { (language.say("nav-recipients")) } }
        }
        (thresholds(language, &Rules::default()))
        @if shown.len() < all {
            p { (language.with("evidence-page", [("from", (shown.start + 1).into()), ("to", shown.end.into()), ("all", all.into())])) }
        }
        p.actions {
            // Skills from reports are guesses, and are ticked one by one.
            @if draft.table.is_some() {
                @if has_level { a href={ (address(number, &form.sent, shown.start)) "&all=1" } { (language.say("results-all")) } }
                a href={ (PLACE) "/" (number) "/marks" } { (language.say("evidence-marks-change")) }
            }
            a href=(PLACE) { (language.say("evidence-other-files")) }
            @if !has_level { a href="/certificates/new" { (language.say("evidence-by-class")) } }
        }
        form.flow.class-form method="post" action={ (PLACE) "/" (number) } novalidate {
            // As the form's first button, it keeps the Enter key from issuing.
            input type="submit" disabled hidden;
            input type="hidden" name="from" value=(shown.start);
            @for at in shown.clone() { (person(labels, form, at, &draft.people[at])) }
            @if has_level { (issuing(form, is_unnamed)) }
        }
        @if shown.end < all { p { a href=(address(number, &form.sent, shown.end)) { (language.say("evidence-page-next")) } } }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn person(labels: Labels<'_>, form: &Form, at: usize, person: &Learner) -> Markup {
    let (language, scan, [name, email, skills]) = (form.language, &person.scan, fields(at));
    html! {
        fieldset {
            legend { @if person.name.is_empty() { (language.say("evidence-found")) } @else { (person.name) } }
            div.panel {
                @if scan.report.rows.is_empty() { p { (language.say(if person.name.is_empty() { "evidence-none" } else { "evidence-no-pass" })) } }
                div.choices { @for row in &scan.report.rows { (choice(labels, (form, skills.as_str()), scan, row, false)) } }
                (parts::notes(&language.say("evidence-uncounted"), &scan.notes[..scan.notes.len().min(CSV_FAULTS_MAX)]))
                @if scan.notes.len() > CSV_FAULTS_MAX { p.hint { (language.with("columns-more", [("n", (scan.notes.len() - CSV_FAULTS_MAX).into())])) } }
                @if reached(person).next().is_some() {
                    div.pass-mark { (form.field(&name, "certs-name")) (form.field(&email, "certs-email").kind("email")) }
                    @if person.email.is_empty() { p.hint { (language.say("certs-email")) ": " (language.say("certs-email-optional")) } }
                }
            }
        }
    }
}

fn issuing(form: &Form, is_unnamed: bool) -> Markup {
    let language = form.language;
    html! {
        fieldset {
            legend { (language.say("certs-certificate")) }
            div.panel {
                @if is_unnamed {
                    (form.field("school", "reference-organisation").required())
                    (form.field("contact", "reference-contact").kind("email").required())
                }
                (form.field("title", "certs-title").required())
                (form.field("class", "certs-class").hint("certs-class-hint"))
                label.choice {
                    input type="checkbox" name="quote" value="yes" checked[!form.sent.get("quote").is_empty()];
                    span { b { (language.say("evidence-quote")) } span.hint { (language.say("evidence-quote-hint")) } }
                }
            }
        }
        button.main-action { (language.say("evidence-issue")) }
        p.hint { (language.say("evidence-issue-hint")) }
    }
}

/// Issues to all ticked people of a page, or to none. Sending the form again issues nothing twice.
pub(in crate::page) async fn issue(site: &Site, language: Language, number: u64, sent: Sent) -> Outcome {
    let Some(draft) = site.tables().evidence.find(number) else { return lost(site, language) };
    let (next, mut form) = (page(&draft, &sent).end, Form::of(language, sent));
    let school = School::read(site, &mut form).await?;
    if let Some(plan) = check(site, &mut form, &draft, &school).await? {
        let issued = async {
            school.save(site).await?;
            site.client().issuer().create_pickups(&plan).await
        };
        match issued.await {
            Ok(issued) => {
                let class = issued.first().map_or(0, |one| one.pickup.row.number);
                return Ok(Answer::Go(match next < draft.people.len() {
                    true => format!("{}&issued={class}", address(number, &form.sent, next)),
                    false => format!("/recipients?class={class}"),
                }));
            }
            Err(error) => form.error("", &error),
        }
    }
    draw(site, &form, number, &draft).await
}

/// The plan for what is ticked; else the form is marked.
async fn check(
    site: &Site,
    form: &mut Form,
    draft: &Draft,
    school: &School,
) -> Result<Option<PickupPlan>, Error> {
    let (status, language) = (site.can_revoke().await?, form.language);
    let (owners, certificates): (Vec<usize>, Vec<Certificate>) =
        ticked(form, draft, status).into_iter().map(|(at, one)| (at, school.named(one))).unzip();
    if certificates.is_empty() {
        form.fault("", language.say("evidence-none-ticked"));
    }
    if form.has_faults() {
        return Ok(None);
    }
    let plan = site.client().issuer().check_pickups(certificates.clone(), false).await?;
    for ((at, asked), checked) in owners.into_iter().zip(&certificates).zip(plan.checked()) {
        let [name, email, _] = fields(at);
        match checked {
            _ if ["", name.as_str(), email.as_str()].iter().any(|field| form.is_faulty(field)) => {}
            Ok(one) => {
                let row = &one.pickup.row;
                let is_same = asked.level == Some(row.level)
                    && asked.evidence.iter().all(|work| row.skills.contains(&work.skill));
                if !(one.verdict == Verdict::New || one.verdict == Verdict::Existing && is_same) {
                    form.fault(
                        &name,
                        language.with("evidence-fault-earlier", [("name", asked.name.clone().into())]),
                    );
                }
            }
            Err(error) if error.code == Code::PICKUP_NAME => form.error(&name, error),
            Err(error) if [Code::PICKUP_EMAIL, Code::PICKUP_DUPLICATE].contains(&error.code) => {
                form.error(&email, error)
            }
            Err(error) => form.error("", error),
        }
    }
    Ok((!form.has_faults()).then_some(plan))
}

/// The certificates, each with its person's position.
fn ticked(form: &mut Form, draft: &Draft, status: bool) -> Vec<(usize, Certificate)> {
    let (title, mut all, mut seen) = (form.required("title"), Vec::new(), BTreeSet::new());
    for at in page(draft, &form.sent) {
        let (sent, [name, email, skills]) = (&form.sent, fields(at));
        let base = Certificate {
            batch: Some(sent.get("class").to_owned()),
            status,
            ..Certificate::new(sent.get(&name), sent.get(&email), title.as_str())
        };
        let own = draft.people[at].scan.certificates(
            &base,
            &Vec::from_iter(sent.all(&skills)),
            !sent.get("quote").is_empty(),
        );
        let known_as = if base.email.is_empty() { &base.name } else { &base.email };
        if !own.is_empty() && !seen.insert(known_as.to_lowercase()) {
            form.fault(&email, form.language.say("error-pickup-duplicate"));
        }
        all.extend(own.into_iter().map(|certificate| (at, certificate)));
    }
    all
}
