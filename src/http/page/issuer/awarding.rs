//! Issuing to a table of DIDs: the badge, the faults by row, a preview, and then the signatures.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, Mutex, PoisonError,
        atomic::{AtomicU64, Ordering},
    },
};

use knackmesh_protocol::limits::PAGE_BATCHES_MAX;
use maud::{Markup, html};

use super::{
    super::frame,
    certificates::{PLACE, YEARS},
    class_list::Draft,
    columns,
    form::Form,
    labels::{self, Labels, Wanted},
    parts, revocation,
    sent::{Sent, Upload},
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{
        Code, Error, Exit, IssueOrder,
        table::{TableChoices, TableReading},
    },
    batch::{TableFault, Template},
    client::issuer::{BatchOptions, BatchPlan, Roster, SkipReason, Skipped},
    clock::now,
    files::pack,
};

/// People who are listed before the badges are signed.
const LISTED: usize = 100;

/// A table that was found good.
#[derive(Debug)]
struct Prepared {
    plan: BatchPlan,
    /// The form that it was checked with.
    sent: Sent,
    read: Read,
    /// The badges in one file, once they are signed.
    signed: Mutex<Option<Arc<Vec<u8>>>>,
}

/// How a table was read, and by which choices.
type Read = Option<(TableReading, TableChoices)>;

/// The last tables, each kind by number.
#[derive(Debug, Default)]
pub(crate) struct Tables {
    badges: Recent<Prepared>,
    /// How many tables of badges there were.
    added: AtomicU64,
    /// How many forms with files.
    kept: AtomicU64,
    pub(super) lists: Recent<Draft>,
    pub(super) evidence: Recent<super::evidence::Draft>,
    pub(crate) rolls: Recent<crate::client::console::roll::RollPlan>,
    pub(crate) adverts: Recent<crate::page::hiring::review::Reading>,
    files: Recent<Vec<Upload>>,
}

#[derive(Debug)]
pub(crate) struct Recent<T>(Mutex<BTreeMap<u64, Arc<T>>>);

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Recent(Mutex::default())
    }
}

impl<T> Recent<T> {
    pub(crate) fn find(&self, number: u64) -> Option<Arc<T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(&number).cloned()
    }

    /// Keeps a table in place of one with that number, and drops the one with the lowest number when there are too many.
    pub(crate) fn put(&self, number: u64, table: T) -> Arc<T> {
        let (mut tables, table) = (self.0.lock().unwrap_or_else(PoisonError::into_inner), Arc::new(table));
        tables.insert(number, table.clone());
        if tables.len() > PAGE_BATCHES_MAX {
            tables.pop_first();
        }
        table
    }
}

impl Tables {
    fn find(&self, number: u64) -> Option<Arc<Prepared>> {
        self.badges.find(number)
    }

    fn add(&self, plan: BatchPlan, sent: Sent, read: Read) -> u64 {
        let number = self.added.fetch_add(1, Ordering::Relaxed) + 1;
        self.badges.put(number, Prepared { plan, sent, read, signed: Mutex::new(None) });
        number
    }

    /// A form from before a restart must not get other files.
    pub(crate) fn new_number(&self) -> u64 {
        now().unix_ms() + self.kept.fetch_add(1, Ordering::Relaxed)
    }

    /// Keeps a form's files under its field `upload`, or gives it those that it was sent with before. So their columns can be
    /// corrected without choosing them again.
    pub(crate) fn keep_files(&self, sent: &mut Sent) {
        if sent.files.is_empty() {
            let kept = sent.get("upload").parse().ok().and_then(|number| self.files.find(number));
            sent.files = kept.as_deref().cloned().unwrap_or_default();
            return;
        }
        columns::clear(sent);
        let number = self.new_number();
        self.files.put(number, sent.files.clone());
        sent.set("upload", number.to_string());
    }
}

/// The template that a form stands for. Braces in it are braces: only the level can come from the table.
fn template(sent: &Sent, skills: &str, has_status: bool) -> Result<Template, Error> {
    let escaped = |text: &str| text.replace('{', "{{").replace('}', "}}");
    let plain = |name: &str| escaped(sent.get(name));
    let mut written = toml::Table::new();
    for (key, value) in [
        ("achievement", plain("badge")),
        ("criteria", plain("criteria")),
        ("batch", sent.get("round").to_owned()),
    ] {
        if !value.is_empty() {
            written.insert(key.to_owned(), value.into());
        }
    }
    let level = match sent.get("level") {
        "table" => "{level}",
        level => level,
    };
    written.insert("level".to_owned(), level.into());
    let skill = if skills.is_empty() { format!("credential:{}", plain("badge")) } else { escaped(skills) };
    written.insert("skills".to_owned(), vec![toml::Value::from(skill)].into());
    if !["", "none"].contains(&sent.get("valid")) {
        written.insert("expires".to_owned(), sent.get("valid").into());
    }
    written.insert("status".to_owned(), (has_status && !sent.get("cancel").is_empty()).into());
    let wrong = |e: String| Error::new(Exit::Usage, e, "correct the form");
    let text = toml::to_string(&written).map_err(|e| wrong(e.to_string()))?;
    Template::read(&text).map_err(|e| wrong(e.to_string()))
}

pub(crate) async fn show(site: &Site, language: Language) -> Outcome {
    let mut form = Form::new(language);
    for (field, value) in [("level", "3"), ("round", "1"), ("cancel", "1")] {
        form.sent.set(field, value);
    }
    draw(site, &form, &[], &None).await
}

/// `faults` are those of the table's rows.
async fn draw(site: &Site, form: &Form, faults: &[TableFault], read: &Read) -> Outcome {
    let (language, has_status) = (form.language, site.can_revoke().await?);
    let levels = (1..=5_u8).map(|level| (level.to_string(), language.say(&format!("level-{level}"))));
    let levels = levels.chain([("table".to_owned(), language.say("award-level-table"))]);
    let years =
        YEARS.map(|years| (format!("{years}y"), language.with("certs-years", [("years", years.into())])));
    let validity = [("none".to_owned(), language.say("award-no-end"))].into_iter().chain(years);
    let choice = |name: &str, label: &str| {
        html! { label.pick { input type="checkbox" name=(name) value="1" checked[!form.sent.get(name).is_empty()]; (language.say(label)) } }
    };
    let (is_faulty, is_served) = (form.is_faulty("table"), site.is_served().await?);
    let title = language.say("award-title");
    let body = html! {
        div.head { h1 { (title) } p { (language.say("award-how")) " " a href="/certificates/new" { (language.say("award-by-name")) } } }
        (form.summary())
        (revocation::offer(site, language, "/award").await?)
        form.flow.class-form method="post" action="/award" enctype="multipart/form-data" {
            fieldset {
                legend { (language.say("award-badge")) }
                div.panel {
                    (form.field("badge", "award-name").required())
                    (labels::picker(form, "skill", "award-skill", Wanted::Either))
                    (form.field("criteria", "award-criteria"))
                    div.line {
                        (form.field("level", "certs-level").options(levels))
                        (form.field("valid", "award-valid").options(validity))
                    }
                    (form.field("round", "award-round").hint("award-round-hint"))
                    @if is_served { input type="hidden" name="cancel" value="1"; }
                    @else if has_status { (choice("cancel", "award-cancel")) }
                    @if has_status { (choice("award-revoked", "award-revoked")) }
                }
            }
            fieldset {
                legend { (language.say("award-people")) }
                (form.at("table"))
                @if !faults.is_empty() { ul { @for fault in faults { (row_fault(language, fault)) } } }
                input type="hidden" name="upload" value=(form.sent.get("upload"));
                div.drop {
                    strong { (language.say("award-drop")) }
                    span.hint #kinds { (language.say("award-kinds")) }
                    input #table type="file" name="table" required[read.is_none()] accept=".csv,.xlsx,.ods,.xls" aria-label=(language.say("award-choose"))
                        aria-invalid=[is_faulty.then_some("true")] aria-describedby=(if is_faulty { "kinds table-fault" } else { "kinds" });
                    span role="status" {}
                }
            }
            @if let Some((reading, choices)) = read { (columns::panel(language, "", reading, choices)) }
            button.main-action { (language.say("award-check")) }
        }
    };
    Screen::with_form(title, PLACE, form, body)
}

fn row_fault(language: Language, fault: &TableFault) -> Markup {
    let said = match fault.column.as_deref() {
        _ if fault.code == Code::TABLE_ROW_CHANGED => "award-fault-changed",
        _ if fault.code == Code::TABLE_ROW_REPEATED => "award-fault-twice",
        Some("did") => "award-fault-id",
        Some("level") => "award-fault-level",
        _ => "award-fault-other",
    };
    html! {
        li {
            @if let Some(line) = fault.line { (language.with("award-row", [("row", line.into())])) ": " }
            (language.say(said))
            (frame::technical(language, Some(&fault.message)))
        }
    }
}

/// Checks a table, and issues nothing.
pub(crate) async fn check(site: &Site, language: Language, mut sent: Sent) -> Outcome {
    site.tables().keep_files(&mut sent);
    let (mut form, mut read) = (Form::of(language, sent), None);
    form.required("badge");
    super::skills::check_occupations(site, &mut form, "skill");
    let typed = form.sent.get("skill").to_owned();
    let mut checked = plan(site, &mut form, &typed, &mut read).await;
    let names_skill = |fault: &TableFault| fault.code == Code::TABLE_SKILL_UNKNOWN;
    // A skill is part of an award's identity as it was typed, so only a name that the node does not know is replaced.
    if !typed.is_empty() && checked.as_ref().is_err_and(|faults| faults.iter().any(names_skill)) {
        let skills = Labels::new(site, language).read_all(&mut form, "skill", Wanted::Either);
        let skills: Vec<String> = skills.iter().map(|picked| picked.id.to_string()).collect();
        checked = plan(site, &mut form, &skills.join(";"), &mut read).await;
    }
    let faults = match checked {
        Ok(plan) => return Ok(Answer::Go(format!("/award/{}", site.tables().add(plan, form.sent, read)))),
        Err(faults) => faults,
    };
    if faults.iter().any(|fault| fault.code == Code::TABLE_OUTCOME_OPEN) {
        form.fault("table", language.say("error-table-outcome-open"));
        return draw(site, &form, &[], &read).await;
    } else if !faults.is_empty() {
        let count = language.with("award-faults", [("faults", faults.len().into())]);
        form.fault("table", format!("{count}. {}", language.say("award-faults-why")));
    }
    draw(site, &form, &faults, &read).await
}

/// The plan, or the faults of the table's rows. Any other fault is marked in the form.
async fn plan(
    site: &Site,
    form: &mut Form,
    skills: &str,
    read: &mut Read,
) -> Result<BatchPlan, Vec<TableFault>> {
    let language = form.language;
    let Some(bytes) = form.sent.files.first().map(|file| file.bytes.clone()) else {
        form.fault("table", language.say("certs-list-missing"));
        return Err(Vec::new());
    };
    if form.has_faults() {
        return Err(Vec::new());
    }
    let mark = |form: &mut Form, error: Error| {
        form.error("", &error);
        Vec::<TableFault>::new()
    };
    let template = site.can_revoke().await.and_then(|has_status| template(&form.sent, skills, has_status));
    let template = template.map_err(|error| mark(form, error))?;
    let options =
        BatchOptions { award_revoked: !form.sent.get("award-revoked").is_empty(), ..BatchOptions::default() };
    let choices = columns::choices(site.client(), &form.sent).await.map_err(|error| mark(form, error))?;
    let chosen = choices.clone();
    let roster = site.work(move |_| Roster::read_with(template, &bytes, options, &chosen)).await;
    let roster = roster.map_err(|error| mark(form, error))?.map_err(|fault| {
        form.fault("table", language.say("certs-list-unread"));
        mark(form, Error::new(Exit::Usage, fault.message, ""))
    })?;
    let (reading, _) = read.insert((roster.reading(), choices));
    site.client().remember_columns(reading).await.map_err(|error| mark(form, error))?;
    if reading.columns.iter().all(|column| column.role != crate::api::table::ColumnRole::Did) {
        form.fault("table", language.say("award-fault-no-ids"));
    }
    if form.sent.get("level") == "table" && roster.table().texts("level").is_none() {
        form.fault("level", language.say("award-fault-no-levels"));
    }
    if form.has_faults() {
        return Err(Vec::new());
    }
    site.client().issuer().check_table(&roster, drop).await.map_err(|error| mark(form, error))?
}

/// A table that was found good: all of it, before and after it is signed.
pub(crate) async fn look(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(table) = site.tables().find(number) else { return Ok(Answer::Nothing) };
    let (badges, before) = table.plan.counts();
    let is_signed = table.signed.lock().unwrap_or_else(PoisonError::into_inner).is_some();
    let issuer = site.home().config()?.issuer;
    let by = match issuer.name.or(issuer.did.map(String::from)) {
        Some(name) => name,
        None => site.status().await?.did,
    };
    let title = match is_signed {
        true => language.with("award-done", [("badges", badges.into())]),
        false => language.with("award-ready", [("badges", badges.into())]),
    };
    let body = html! {
        @if is_signed {
            div.done role="status" {
                h1 { (title) }
                p { (language.say("award-done-why")) }
                p.actions {
                    a.button.main-action href={ "/award/" (number) "/badges.zip" } download="badges.zip" { (language.say("award-save")) }
                    a href="/recipients" { (language.say("nav-recipients")) }
                }
            }
        } @else {
            div.head { h1 { (title) } p { (language.say("award-ready-why")) } }
            @if let Some((first, _)) = table.plan.badges().next() { (reads(site, language, &first, &by)) }
        }
        (parts::notes(&language.say("award-notes"), &table.plan.notes()))
        @if let Some((reading, choices)) = table.read.as_ref().filter(|_| !is_signed) {
            form method="post" action="/award" {
                @for name in ["badge", "skill", "criteria", "level", "valid", "round", "cancel", "award-revoked", "upload"] {
                    input type="hidden" name=(name) value=(table.sent.get(name));
                }
                (columns::panel(language, "", reading, choices))
            }
        }
        (skipped(language, table.plan.skipped()))
        (people(language, &table.plan, badges + before))
        @if !is_signed && badges + before > 0 {
            form method="post" action="/award/sign" {
                p.actions {
                    button.main-action name="number" value=(number) { (language.with("award-sign", [("badges", badges.into())])) }
                    a href="/award" { (language.say("award-not-yet")) }
                }
                p.hint { (language.say("award-sign-why")) }
            }
        }
        @if before > 0 { p.note { (language.with("award-before", [("badges", before.into())])) } }
    };
    Screen::of(title, PLACE, body)
}

/// What whoever is shown the badge reads.
fn reads(site: &Site, language: Language, order: &IssueOrder, by: &str) -> Markup {
    let labels = Labels::new(site, language);
    let skills: Vec<String> =
        order.skills.iter().map(|skill| labels.named(skill.trim_start_matches("credential:"))).collect();
    let until = order.valid_until.map(|end| language.calendar_day(end.day()));
    let facts = [
        ("award-name", order.achievement.clone().unwrap_or_default()),
        ("award-by", order.issuer_name.clone().unwrap_or_else(|| by.to_owned())),
        ("award-skill", format!("{} ({})", skills.join(", "), parts::level(language, order.level))),
        ("award-criteria", order.criteria.clone().unwrap_or_default()),
        ("award-until", until.unwrap_or_else(|| language.say("award-no-end"))),
        ("award-cancel", language.say(if order.status { "award-yes" } else { "award-no" })),
    ];
    html! {
        div.split {
            section.shown aria-labelledby="reads" {
                h2 #reads { (language.say("award-reads")) }
                dl.facts.ruled {
                    @for (name, value) in facts.iter().filter(|(_, value)| !value.is_empty()) {
                        div { dt { (language.say(name)) } dd { (value) } }
                    }
                }
            }
            section.stays { h2 { (language.say("award-stays-title")) } p { (language.say("award-stays")) } }
        }
    }
}

fn skipped(language: Language, skipped: &[Skipped]) -> Markup {
    html! {
        @if !skipped.is_empty() {
            div.note {
                strong { (language.say("award-skipped")) }
                ul {
                    @for one in skipped {
                        li {
                            (language.with("award-row", [("row", one.line.into())])) ": " (one.person) ": "
                            (language.say(if one.reason == SkipReason::Suspended { "award-is-suspended" } else { "award-was-revoked" }))
                        }
                    }
                }
            }
        }
    }
}

fn people(language: Language, plan: &BatchPlan, all: usize) -> Markup {
    html! {
        section {
            h2 { (language.say("award-who")) }
            div.panel {
                table.table role="table" {
                    caption { (language.with("award-listed", [("all", all.into()), ("listed", all.min(LISTED).into())])) }
                    thead role="rowgroup" {
                        tr role="row" {
                            th scope="col" role="columnheader" { (language.say("award-person")) }
                            th scope="col" role="columnheader" { (language.say("certs-level")) }
                            th scope="col" role="columnheader" { (language.say("award-state")) }
                        }
                    }
                    tbody role="rowgroup" {
                        @for (order, before) in plan.badges().take(LISTED) {
                            tr role="row" {
                                th scope="row" role="rowheader" { (order.recipient()) }
                                td role="cell" data-name=(language.say("certs-level")) { (parts::level(language, order.level)) }
                                td role="cell" data-name=(language.say("award-state")) {
                                    (language.say(if before { "award-had" } else { "award-new" }))
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// Signs all badges of a table. Whoever has one of it already gets the same again, so that what was interrupted can be begun anew.
pub(crate) async fn sign(site: &Site, sent: &Sent) -> Outcome {
    let number = sent.get("number").parse().unwrap_or_default();
    let Some(table) = site.tables().find(number) else { return Ok(Answer::Nothing) };
    let badges = site.client().issuer().issue_batch(&table.plan, drop).await?;
    let packed = site.work(move |_| pack(&badges)).await?;
    let packed =
        packed.map_err(|e| Error::new(Exit::Failed, e.to_string(), "free some memory, and sign again"))?;
    *table.signed.lock().unwrap_or_else(PoisonError::into_inner) = Some(Arc::new(packed));
    Ok(Answer::Go(format!("/award/{number}")))
}

/// The badges of a table in one file.
pub(crate) fn save(site: &Site, number: u64) -> Outcome {
    let signed = site
        .tables()
        .find(number)
        .and_then(|table| table.signed.lock().unwrap_or_else(PoisonError::into_inner).clone());
    Ok(signed.map_or(Answer::Nothing, |bytes| {
        Answer::File("application/zip", "badges.zip".to_owned(), bytes.to_vec())
    }))
}
