//! A class list before it is issued: its columns, its rows to be corrected, and a preview of one certificate.

use std::sync::Arc;

use axum::body::Bytes;
use maud::{Markup, html};

use super::{
    certificates::PLACE,
    columns, downloads, parts, revocation,
    sent::Sent,
    shown::Shown,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error,
        table::{ColumnRole, TableChoices, TableReading},
    },
    batch::{
        Expiry,
        people::{Columns, Person, award_date, expiry_date, read_list, readings},
    },
    client::issuer::{Certificate, PickupPlan, Prepared, Verdict},
    clock::{LocalTime, now},
};

/// Each row has six fields, and a form at most `PAGE_FIELDS_MAX`.
const ROWS_A_PAGE: usize = 100;

/// An uploaded list, and how it was read.
#[derive(Debug)]
pub(in crate::page) struct Source {
    bytes: Bytes,
    choices: TableChoices,
    reading: TableReading,
    notes: Vec<String>,
    people: Vec<Person>,
}

impl Source {
    pub(in crate::page) fn read(bytes: Bytes, choices: TableChoices) -> Result<Source, Error> {
        let list = read_list(&bytes, &choices)?;
        let (columns, notes) = (Columns::of(&list), list.notes().to_vec());
        Ok(Source { bytes, choices, reading: list.reading(), notes, people: columns.people(&list) })
    }

    fn has(&self, role: ColumnRole) -> bool {
        self.reading.columns.iter().any(|column| column.role == role)
    }

    fn everybody(&self) -> Vec<(Person, bool)> {
        self.people.iter().map(|person| (person.clone(), false)).collect()
    }
}

/// A list as it stands on the screen.
#[derive(Clone, Debug)]
struct List {
    /// What its certificates have in common.
    class: Certificate,
    /// How long they are valid from their date, such as `2y`.
    valid_for: Option<String>,
    source: Arc<Source>,
    /// Each person, and whether the row is left out.
    people: Vec<(Person, bool)>,
    award_revoked: bool,
}

/// A list that was checked. Its plan has an entry for each person who is not left out.
#[derive(Clone, Debug)]
pub(super) struct Draft {
    list: List,
    plan: Arc<PickupPlan>,
    /// By position in the list.
    findings: Vec<Finding>,
    /// The positions as they are shown: rows with problems come first, then those without an address.
    order: Vec<usize>,
    /// How many rows have a problem, get a new certificate, get it without an address, and had one revoked.
    counts: [usize; 4],
    /// Whether rows were corrected after the check. Turning a page checks nothing.
    is_stale: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Finding {
    /// The cell, and the name of the message.
    Problem(&'static str, &'static str),
    Good(Verdict),
    LeftOut,
}

/// Checks a new list, and returns the address of its screen.
pub(in crate::page) async fn begin(
    site: &Site,
    class: Certificate,
    valid_for: Option<String>,
    source: Source,
) -> Result<String, Error> {
    let list =
        List { class, valid_for, people: source.everybody(), source: Arc::new(source), award_revoked: false };
    // An address from before a restart must not lead to another list.
    let number = now().unix_ms();
    site.tables().lists.put(number, list.check(site).await?);
    Ok(format!("/certificates/list/{number}"))
}

impl List {
    /// `None` for a date that cannot be used.
    fn awarded(&self, person: &Person) -> Option<LocalTime> {
        if person.date.is_empty() { self.class.awarded } else { award_date(&person.date, now()) }
    }

    fn certificate(&self, person: &Person) -> Certificate {
        let awarded = self.awarded(person).or(self.class.awarded);
        let end = |(from, valid): (LocalTime, &str)| Some(valid.parse::<Expiry>().ok()?.end(from));
        let valid_until = expiry_date(&person.expires)
            .unwrap_or_else(|| awarded.zip(self.valid_for.as_deref()).and_then(end));
        Certificate {
            name: person.name.clone(),
            email: person.email.clone(),
            awarded,
            valid_until,
            hours: person.hours.or(self.class.hours),
            ..self.class.clone()
        }
    }

    /// Fails on what no correction of a row can fix.
    async fn check(mut self, site: &Site) -> Result<Draft, Error> {
        self.class.status = site.can_revoke().await?;
        // While a question is open no row is shown, and one is enough to check what the class has in common.
        let most = if self.source.reading.is_open() { 1 } else { usize::MAX };
        let kept = self.people.iter().filter(|(_, is_out)| !is_out).take(most);
        let certificates = kept.map(|(person, _)| self.certificate(person)).collect();
        let plan = site.client().issuer().check_pickups(certificates, self.award_revoked).await?;
        let mut checked = plan.checked().iter();
        let finding = |(person, is_out): &(Person, bool)| {
            Ok(match (!is_out).then(|| checked.next()).flatten() {
                None => Finding::LeftOut,
                Some(Ok(_)) if readings(&person.date).is_some() => {
                    Finding::Problem("date", "certs-fault-order")
                }
                Some(Ok(_)) if self.awarded(person).is_none() => Finding::Problem("date", "certs-fault-date"),
                Some(_)
                    if !person.expires.is_empty()
                        && expiry_date(&person.expires)
                            .is_none_or(|end| end.is_some_and(|end| end.instant <= now())) =>
                {
                    Finding::Problem("expires", "certs-fault-expired")
                }
                Some(Ok(prepared)) => Finding::Good(prepared.verdict),
                Some(Err(error)) => problem(error).ok_or_else(|| error.clone())?,
            })
        };
        let findings = self.people.iter().map(finding).collect::<Result<_, Error>>()?;
        let mut draft = Draft {
            list: self,
            plan: Arc::new(plan),
            findings,
            order: Vec::new(),
            counts: [0; 4],
            is_stale: false,
        };
        let mut order: Vec<usize> = (0..draft.findings.len()).collect();
        let is_problem = |at: usize| matches!(draft.findings[at], Finding::Problem(..));
        order.sort_by_key(|at| (!is_problem(*at), !draft.is_print_only(*at)));
        draft.counts = [
            order.iter().filter(|at| is_problem(**at)).count(),
            draft.plan.count(Verdict::New),
            order.iter().filter(|at| draft.is_print_only(**at)).count(),
            draft.plan.count(Verdict::Revoked),
        ];
        Ok(Draft { order, ..draft })
    }
}

fn problem(error: &Error) -> Option<Finding> {
    let known = [
        (Code::PICKUP_NAME, "name", "error-pickup-name"),
        (Code::PICKUP_EMAIL, "email", "error-pickup-email"),
        (Code::PICKUP_DUPLICATE, "email", "error-pickup-duplicate"),
        (Code::PICKUP_DATE, "date", "error-pickup-date"),
    ];
    known
        .into_iter()
        .find(|(code, ..)| *code == error.code)
        .map(|(_, cell, said)| Finding::Problem(cell, said))
}

impl Draft {
    /// Whether the person gets a new certificate, and has no address.
    fn is_print_only(&self, at: usize) -> bool {
        self.findings[at] == Finding::Good(Verdict::New) && self.list.people[at].0.email.is_empty()
    }

    /// Colleagues who have its address share a draft.
    fn shown(&self, language: Language) -> Shown {
        let List { people, award_revoked, source, .. } = &self.list;
        let all = format!("{:?}", (people, award_revoked, &source.reading, &self.findings));
        Shown::new().fact("list", &all, language.say("certs-now-list"))
    }

    fn first_new(&self) -> Option<&Prepared> {
        self.plan.checked().iter().flatten().find(|one| one.verdict == Verdict::New)
    }
}

pub(super) async fn show(site: &Site, language: Language, number: u64, asked: &Sent) -> Outcome {
    let Some(draft) = site.tables().lists.find(number) else { return Ok(gone()) };
    let (list, [problems, new, print_only, revoked]) = (&draft.list, draft.counts);
    let is_open = list.source.reading.is_open();
    let title = match (problems, new) {
        _ if list.source.reading.columns.iter().any(|column| column.needs_choice) => {
            language.say("columns-open")
        }
        _ if is_open => language.say("columns-questions"),
        _ if draft.is_stale => language.say("certs-check"),
        (0, 0) => language.say("certs-nobody-new"),
        (0, _) => language.with("certs-ready", [("n", new.into())]),
        _ => language.with("award-faults", [("faults", problems.into())]),
    };
    let preview = match draft.first_new().filter(|_| problems == 0 && !is_open && !draft.is_stale) {
        Some(first) => Some(downloads::sheet(site, language, first.pickup.clone(), true).await?),
        None => None,
    };
    let from = asked.parsed("from")?.unwrap_or(0);
    let has_revoked = list.award_revoked || revoked > 0;
    let revocation = revocation::offer(site, language, &format!("/certificates/list/{number}")).await?;
    let private = if site.is_served().await? { "certs-private-link" } else { "certs-private" };
    let body = html! {
        div.head { h1 { (title) } p { (list.class.achievement) ". " (language.say("certs-not-yet")) } }
        @if print_only > 0 && !is_open { p.note.care { (language.with("certs-no-email-rows", [("n", print_only.into())])) } }
        @if !asked.get("changed").is_empty() { p.note.care role="alert" { (language.say("certs-list-changed")) } }
        (revocation)
        form.class-list method="post" action={ "/certificates/list/" (number) } novalidate {
            (draft.shown(language))
            @if let Some(preview) = &preview {
                section aria-labelledby="preview" { h2 #preview { (language.say("certs-preview-of")) } (preview) }
            }
            // Its button is the form's first, so that the Enter key never issues.
            (columns::panel(language, "", &list.source.reading, &list.source.choices))
            p.hint { (language.say("certs-columns-hint")) }
            @if !list.source.notes.is_empty() {
                p.hint { (language.say("certs-has-notes")) }
                details {
                    summary { (language.say("specialists")) }
                    (parts::notes(&language.say("award-notes"), &list.source.notes))
                }
            }
            @if !is_open { (rows(language, &draft, from)) }
            @if has_revoked {
                label.pick { input type="checkbox" name="award-revoked" value="1" checked[list.award_revoked]; (language.say("award-revoked")) }
            }
            p.hint { (language.say(private)) }
            p.actions {
                @if preview.is_some() {
                    button.main-action name="do" value="issue" { (language.with("certs-issue", [("n", new.into())])) }
                } @else {
                    button.main-action { (language.say("certs-check")) }
                }
                a href=(PLACE) { (language.say("award-not-yet")) }
            }
        }
    };
    Screen::of(title, PLACE, body)
}

fn rows(language: Language, draft: &Draft, from: usize) -> Markup {
    let (order, all, source) = (&draft.order, draft.order.len(), &draft.list.source);
    let mut cells = vec![("name", "certs-name"), ("email", "certs-email")];
    cells.extend(source.has(ColumnRole::Date).then_some(("date", "certs-date")));
    cells.extend(source.has(ColumnRole::Expires).then_some(("expires", "columns-role-expires")));
    let cells = &cells[..];
    let end = from.saturating_add(ROWS_A_PAGE).min(all);
    html! {
        section aria-labelledby="people" {
            h2 #people { (language.say("award-who")) }
            div.panel {
                table.table.class-rows role="table" {
                    thead role="rowgroup" {
                        tr role="row" {
                            th scope="col" role="columnheader" { (language.say("certs-row")) }
                            @for (_, heading) in cells { th scope="col" role="columnheader" { (language.say(heading)) } }
                            th scope="col" role="columnheader" { (language.say("certs-leave-out")) }
                        }
                    }
                    tbody role="rowgroup" { @for at in order.iter().take(end).skip(from) { (row(language, draft, *at, cells)) } }
                }
            }
            @if all > ROWS_A_PAGE {
                p.actions {
                    span { (language.with("certs-range", [("from", from.saturating_add(1).into()), ("to", end.into()), ("all", all.into())])) }
                    @if from > 0 { button.slim name="from" value=(from.saturating_sub(ROWS_A_PAGE)) { (language.say("certs-previous")) } }
                    @if end < all { button.slim name="from" value=(end) { (language.say("certs-next")) } }
                }
            }
        }
    }
}

fn row(language: Language, draft: &Draft, at: usize, cells: &[(&str, &str)]) -> Markup {
    let ((person, is_out), finding) = (&draft.list.people[at], draft.findings[at]);
    let label = |heading: &str| {
        format!("{}, {}", language.say(heading), language.with("award-row", [("row", person.row.into())]))
    };
    let remark = match finding {
        Finding::Good(Verdict::Existing | Verdict::Held) => Some("certs-has-one"),
        Finding::Good(Verdict::Revoked) => Some("certs-was-revoked"),
        Finding::Good(Verdict::Suspended) => Some("certs-is-suspended"),
        _ => None,
    };
    html! {
        tr.bad[matches!(finding, Finding::Problem(..))] role="row" {
            th scope="row" role="rowheader" data-name=(language.say("certs-row")) {
                (person.row) input type="hidden" name="shown" value=(at);
            }
            @for (cell, heading) in cells {
                @let value = match *cell { "name" => &person.name, "email" => &person.email, "date" => &person.date, _ => &person.expires };
                @let fault = match finding { Finding::Problem(wrong, said) if wrong == *cell => Some(said), _ => None };
                td role="cell" data-name=(language.say(heading)) {
                    input name={ (cell) "-" (at) } value=(value) aria-label=(label(heading))
                        aria-invalid=[fault.map(|_| "true")] aria-describedby=[fault.map(|_| format!("fault-{at}"))];
                    @if let Some(said) = fault { span.wrong id={ "fault-" (at) } { (language.say(said)) } }
                    @if let Some(remark) = remark.filter(|_| *cell == "name") { (parts::tag("none", &language.say(remark))) }
                    @if *cell == "email" && draft.is_print_only(at) { (parts::tag("care", &language.say("certs-no-email"))) }
                }
            }
            td role="cell" data-name=(language.say("certs-leave-out")) {
                input type="checkbox" name={ "out-" (at) } value="1" checked[*is_out] aria-label=(label("certs-leave-out"));
            }
        }
    }
}

/// Saves what was entered. It issues only if that leaves the columns, and what becomes of each row, as they were.
pub(super) async fn save(site: &Site, language: Language, number: u64, sent: &Sent) -> Outcome {
    let Some(draft) = site.tables().lists.find(number) else { return Ok(gone()) };
    draft.shown(language).check(sent, language)?;
    let from = sent.parsed::<usize>("from")?;
    let back = Answer::Go(format!("/certificates/list/{number}?from={}", from.unwrap_or(0)));
    let (choices, source) = (columns::choices(site.client(), sent).await?, &draft.list.source);
    let is_unchanged = columns::is_unchanged(&source.reading, &source.choices, &choices);
    let (award_revoked, edits) = (!sent.get("award-revoked").is_empty(), edits(&draft.list, sent));
    if from.is_some() && is_unchanged && award_revoked == draft.list.award_revoked {
        if !edits.is_empty() {
            let mut draft = Draft { is_stale: true, ..Draft::clone(&draft) };
            edits.into_iter().for_each(|(at, row)| draft.list.people[at] = row);
            site.tables().lists.put(number, draft);
        }
        return Ok(back);
    }
    let mut list = List { award_revoked, ..draft.list.clone() };
    if !is_unchanged {
        let bytes = source.bytes.clone();
        list.source = Arc::new(site.work(move |_| Source::read(bytes, choices)).await??);
        site.client().remember_columns(&list.source.reading).await?;
    }
    let is_same = list.source.people == source.people;
    if is_same {
        edits.into_iter().for_each(|(at, row)| list.people[at] = row);
    } else {
        list.people = list.source.everybody();
    }
    let checked = site.tables().lists.put(number, list.check(site).await?);
    if sent.get("do") != "issue" {
        return Ok(back);
    }
    let is_open = source.reading.is_open() || checked.list.source.reading.is_open();
    if is_same && !is_open && checked.findings == draft.findings && checked.counts[0] == 0 {
        let created = site.client().issuer().create_pickups(&checked.plan).await?;
        if let Some(first) = created.iter().find(|one| one.verdict == Verdict::New) {
            return Ok(Answer::Go(format!("/recipients?class={}&issued=1", first.pickup.row.number)));
        }
    }
    Ok(Answer::Go(format!("/certificates/list/{number}?changed=1")))
}

/// The rows of a page that came back changed, with their positions.
fn edits(list: &List, sent: &Sent) -> Vec<(usize, (Person, bool))> {
    let edit = |at: usize| {
        let before = list.people.get(at)?;
        let [name, email, date, expires, out] = ["name", "email", "date", "expires", "out"]
            .map(|cell| sent.get(&format!("{cell}-{at}")).to_owned());
        let row = (Person { name, email, date, expires, ..before.0.clone() }, !out.is_empty());
        (row != *before).then_some((at, row))
    };
    sent.all("shown").filter_map(|at| edit(at.parse().ok()?)).collect()
}

/// Lists are kept in memory alone.
fn gone() -> Answer {
    Answer::Go("/certificates/new?lost=1".to_owned())
}
