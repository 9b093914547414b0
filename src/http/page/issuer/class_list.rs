//! A class list before it is issued: its columns, its rows to be corrected, and a preview of one certificate.

use std::sync::Arc;

use axum::body::Bytes;
use knackmesh_protocol::time::Timestamp;
use maud::{Markup, html};

use super::{
    certificates::PLACE,
    columns, downloads, parts, revocation,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit,
        table::{ColumnRole, TableChoices, TableReading},
    },
    batch::{
        Fault,
        people::{Columns, Person, award_date, confirmed_until, names_expiry, read_list, readings},
        valid_for_ms,
    },
    client::issuer::{Certificate, PickupPlan, Prepared, Verdict},
    clock::now,
};

/// Each row has four fields, and a form at most `PAGE_FIELDS_MAX`.
const ROWS_A_PAGE: usize = 100;

/// An uploaded list, and how it was read.
#[derive(Debug)]
pub(in crate::page) struct Source {
    bytes: Bytes,
    choices: TableChoices,
    reading: TableReading,
    notes: Vec<String>,
    people: Vec<Person>,
    has_dates: bool,
}

impl Source {
    pub(in crate::page) fn read(bytes: Bytes, choices: TableChoices) -> Result<Source, Fault> {
        let list = read_list(&bytes, &choices)?;
        let (columns, notes) = (Columns::of(&list), list.notes().to_vec());
        Ok(Source {
            bytes,
            choices,
            reading: list.reading(),
            notes,
            people: columns.people(&list),
            has_dates: columns.date.is_some(),
        })
    }

    /// Whether the school has yet to say who gets a certificate.
    fn is_open(&self) -> bool {
        self.reading.columns.iter().any(|column| column.needs_choice)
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
#[derive(Debug)]
pub(super) struct Draft {
    list: List,
    plan: PickupPlan,
    /// By position in the list.
    findings: Vec<Finding>,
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
    fn awarded(&self, person: &Person) -> Option<Timestamp> {
        // A class with a fixed end is a confirmation, which is dated today whatever the list says.
        if person.date.is_empty() || self.class.valid_until.is_some() {
            self.class.awarded
        } else {
            award_date(&person.date, now())
        }
    }

    fn certificate(&self, person: &Person) -> Certificate {
        let awarded = self.awarded(person).or(self.class.awarded);
        let end = |(from, valid): (Timestamp, &str)| Some(from.plus_ms(valid_for_ms(valid, from).ok()?));
        let confirmed =
            self.class.valid_until.map(|until| confirmed_until(person, until, now()).unwrap_or(until));
        let valid_until = awarded.zip(self.valid_for.as_deref()).and_then(end).or(confirmed);
        update!(Certificate {
            name: person.name.clone(),
            email: person.email.clone(),
            awarded,
            valid_until,
            ..self.class.clone()
        })
    }

    /// Fails on what no correction of a row can fix.
    async fn check(mut self, site: &Site) -> Result<Draft, Error> {
        self.class.status = site.can_revoke().await?;
        let kept = self.people.iter().filter(|(_, is_out)| !is_out);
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
                Some(Ok(_))
                    if self
                        .class
                        .valid_until
                        .is_some_and(|until| confirmed_until(person, until, now()).is_none()) =>
                {
                    Finding::Problem("date", "certs-fault-expired")
                }
                Some(Ok(prepared)) => Finding::Good(prepared.verdict),
                Some(Err(error)) => problem(error).ok_or_else(|| error.clone())?,
            })
        };
        let findings = self.people.iter().map(finding).collect::<Result<_, Error>>()?;
        Ok(Draft { list: self, plan, findings })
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
    fn problems(&self) -> usize {
        self.findings.iter().filter(|finding| matches!(finding, Finding::Problem(..))).count()
    }

    /// Whether the person gets a new certificate, and has no address.
    fn is_print_only(&self, at: usize) -> bool {
        self.findings[at] == Finding::Good(Verdict::New) && self.list.people[at].0.email.is_empty()
    }

    fn first_new(&self) -> Option<&Prepared> {
        self.plan.checked().iter().flatten().find(|one| one.verdict == Verdict::New)
    }
}

pub(super) async fn show(site: &Site, language: Language, number: u64, asked: &Sent) -> Outcome {
    let Some(draft) = site.tables().lists.find(number) else { return Ok(gone()) };
    let (list, problems, new) = (&draft.list, draft.problems(), draft.plan.count(Verdict::New));
    let is_open = list.source.is_open();
    let title = match (problems, new) {
        _ if is_open => language.say("columns-open"),
        (0, 0) => language.say("certs-nobody-new"),
        (0, _) => language.with("certs-ready", [("n", new.into())]),
        _ => language.with("award-faults", [("faults", problems.into())]),
    };
    let preview = match draft.first_new().filter(|_| problems == 0 && !is_open) {
        Some(first) => Some(downloads::sheet(site, language, first.pickup.clone(), true).await?),
        None => None,
    };
    let from = asked.parsed("from")?.unwrap_or(0);
    let has_revoked = list.award_revoked || draft.plan.count(Verdict::Revoked) > 0;
    let print_only = (0..draft.findings.len()).filter(|at| draft.is_print_only(*at)).count();
    let revocation = revocation::offer(site, language, &format!("/certificates/list/{number}")).await?;
    let private = if site.is_served().await? { "certs-private-link" } else { "certs-private" };
    let is_endless = list.valid_for.is_none() && list.class.valid_until.is_none();
    let mut unread = list.source.reading.columns.iter().filter(|column| column.role == ColumnRole::Unread);
    let expiry = unread.find(|column| is_endless && names_expiry(&column.heading));
    let body = html! {
        div.head { h1 { (title) } p { (list.class.achievement) ". " (language.say("certs-not-yet")) } }
        @if print_only > 0 && !is_open { p.note.care { (language.with("certs-no-email-rows", [("n", print_only.into())])) } }
        @if let Some(column) = expiry {
            p.note.care {
                (language.with("certs-no-expiry", [("column", column.heading.as_str().into())])) " "
                a href="/certificates/new" { (language.say("certs-no-expiry-set")) }
            }
        }
        (revocation)
        form.class-list method="post" action={ "/certificates/list/" (number) } novalidate {
            input type="hidden" name="count" value=(new);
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
            @if !is_open { (date_order(language, list)) (rows(language, &draft, from)) }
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

/// One question for all dates whose column does not show whether the day comes first.
fn date_order(language: Language, list: &List) -> Markup {
    let mut kept = list.people.iter().filter(|(_, is_out)| !is_out);
    html! {
        @if let Some((written, days)) = kept.find_map(|(person, _)| Some((&person.date, readings(&person.date)?))) {
            fieldset {
                legend { (language.with("certs-order", [("date", written.into())])) }
                @for (at, day) in days.iter().enumerate() {
                    label.pick { input type="radio" name="order" value=(at); (language.date(day)) }
                }
                p.hint { (language.say("certs-order-hint")) }
            }
        }
    }
}

/// Rows with problems come first, then those without an address.
fn rows(language: Language, draft: &Draft, from: usize) -> Markup {
    let mut order: Vec<usize> = (0..draft.findings.len()).collect();
    order.sort_by_key(|at| (!matches!(draft.findings[*at], Finding::Problem(..)), !draft.is_print_only(*at)));
    let (all, has_dates) = (order.len(), draft.list.source.has_dates);
    let cells = [
        ("name", "certs-name"),
        ("email", "certs-email"),
        ("date", if draft.list.source.choices.is_member_list { "certs-expiry" } else { "certs-date" }),
    ];
    let cells = &cells[..if has_dates { 3 } else { 2 }];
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
            @for ((cell, heading), value) in cells.iter().zip([&person.name, &person.email, &person.date]) {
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

/// Saves what was entered. It issues only if that leaves the columns and the number on the button as they were.
pub(super) async fn save(site: &Site, number: u64, sent: &Sent) -> Outcome {
    let Some(draft) = site.tables().lists.find(number) else { return Ok(gone()) };
    let mut list = List { award_revoked: !sent.get("award-revoked").is_empty(), ..draft.list.clone() };
    let mut choices = columns::choices(site.client(), sent).await?;
    choices.is_member_list = list.source.choices.is_member_list;
    let (before, bytes) = (&list.source.choices, list.source.bytes.clone());
    let is_unchanged = (&choices.columns, &choices.only, choices.headings_row, &choices.sheet)
        == (&before.columns, &before.only, before.headings_row, &before.sheet);
    if !is_unchanged {
        let source = site.work(move |_| Source::read(bytes, choices)).await?;
        list.source = Arc::new(source.map_err(|fault| {
            Error::new(Exit::Usage, fault.message, "").with_code(Code::TABLE_CHOICE_INVALID)
        })?);
        site.client().remember_columns(&list.source.reading).await?;
    }
    let is_same = list.source.people == draft.list.source.people;
    if is_same {
        for at in sent.all("shown").filter_map(|at| at.parse::<usize>().ok()) {
            let Some((person, is_out)) = list.people.get_mut(at) else { continue };
            let cell = |name: &str| sent.get(&format!("{name}-{at}")).to_owned();
            *is_out = !cell("out").is_empty();
            *person =
                Person { row: person.row, name: cell("name"), email: cell("email"), date: cell("date") };
        }
    } else {
        list.people = list.source.everybody();
    }
    if let Some(order) = sent.parsed::<usize>("order")? {
        for (person, _) in &mut list.people {
            if let Some(day) = readings(&person.date).and_then(|days| days.into_iter().nth(order)) {
                person.date = day;
            }
        }
    }
    let was_shown = !draft.list.source.is_open();
    let draft = site.tables().lists.put(number, list.check(site).await?);
    let is_agreed =
        sent.get("do") == "issue" && sent.parsed("count")? == Some(draft.plan.count(Verdict::New));
    if is_same && is_agreed && was_shown && draft.problems() == 0 && !draft.list.source.is_open() {
        let created = site.client().issuer().create_pickups(&draft.plan).await?;
        if let Some(first) = created.iter().find(|one| one.verdict == Verdict::New) {
            return Ok(Answer::Go(format!("/recipients?class={}&issued=1", first.pickup.row.number)));
        }
    }
    Ok(Answer::Go(format!("/certificates/list/{number}?from={}", sent.parsed::<usize>("from")?.unwrap_or(0))))
}

/// Lists are kept in memory alone.
fn gone() -> Answer {
    Answer::Go("/certificates/new?lost=1".to_owned())
}
