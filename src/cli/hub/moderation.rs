//! The operator's decisions by command: `knack hub organisation`, `reports`, `member`, `licences` and `log`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    hub::moderation::{Entry, Measure, Objection, Status, Target},
    letter::lines,
    limits::ROLL_UNDATED_MONTHS,
    skill::SkillId,
    text::shown,
};
use serde::Serialize;
use serde_json::{Value, json};

use crate::{
    Outcome, Screen,
    api::{Error, Exit, hub::GetDesk},
    batch::Expiry,
    client,
    client::console::{CaseKind, CaseRow, Decided, Method, named},
    clock::{now, zone},
    home::Home,
    language::Language,
    lasting_ms,
    screen::{counted, instant, table},
};

/// Who the log names.
pub(super) const BY: &str = "";

/// The reason of a decision.
#[derive(Debug, clap::Args)]
pub struct Reason {
    /// Why; the party reads it
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true)]
    pub reason: String,
}

/// A value of an enum, as JSON names it.
fn word(value: &impl Serialize) -> String {
    json!(value).as_str().unwrap_or_default().replace('_', " ")
}

fn item_name(case: &CaseRow) -> String {
    if case.kind == CaseKind::General && case.target.is_some() {
        "sender".to_owned()
    } else {
        word(&case.kind)
    }
}

fn entry_json(entry: &Entry) -> Value {
    let mut value = json!(entry);
    value["at"] = json!(entry.at.to_rfc3339_seconds());
    value
}

pub(super) fn tell(decided: &Decided, screen: &Screen) {
    if decided.entry.can_be_undone {
        screen.say(&format!("to undo it: `knack hub log --undo {}`", decided.entry.number));
    }
    if decided.unsent > 0 {
        screen.say(&format!(
            "{} about it did not leave: please pass it on yourself",
            counted(decided.unsent, "e-mail")
        ));
    }
}

pub(super) fn conclude(decided: &Decided, screen: &Screen) -> Outcome {
    let mut value = entry_json(&decided.entry);
    (value["unsent"], value["link"]) = (json!(decided.unsent), json!(decided.link));
    screen.show(&value, || {
        data!(
            "{}",
            format!("{}: {}", decided.entry.action.replace('_', " "), decided.entry.subject)
                .trim_end_matches([':', ' '])
        );
        decided.link.iter().for_each(|link| data!("{link}"));
        tell(decided, screen);
    });
    Ok(ExitCode::SUCCESS)
}

/// List the organisations that your hub knows, or confirm, decline, warn or bar one
///
/// A confirmed one is shown to members under the name that you give. A bar hides its jobs and requests, and stops new ones.
/// It covers every DID that has proven the same website, and jobs from feeds under its name or website.
#[derive(Debug, clap::Args)]
#[command(group = clap::ArgGroup::new("action").requires("which"), after_help = "\
Examples:
  knack hub organisation
  knack hub organisation 'Sample Lakeside Hospital' --confirm
  knack hub organisation 'Sample Driving School' --licence 'forklift licence'
  knack hub organisation did:key:z6Mk... --bar --reason 'You asked members for money.'")]
pub struct Organisation {
    /// Its name or DID, or the number of its request
    #[arg(value_name = "NAME|DID|N", requires = "action")]
    which: Option<String>,

    /// Confirm it
    #[arg(long, group = "action")]
    confirm: bool,

    /// The name that members see; by default the one that it states
    #[arg(long, value_name = "NAME", requires = "confirm")]
    name: Option<String>,

    /// As a school, whose certificates members and employers then recognise, except statutory licences
    #[arg(long, requires = "confirm")]
    school: bool,

    /// For whom it hires, and so whether it reads members' profiles [default: itself, or no for a school]
    #[arg(long, value_name = "WHOM", requires = "confirm", value_parser = crate::hub::readers::hires_parser())]
    hires: Option<knackmesh_protocol::hub::directory::Hires>,

    /// Name it as an issuer of this statutory licence; repeat it for each, since this replaces the earlier ones
    #[arg(long, value_name = "NAME", group = "action", value_parser = super::roll::parse_licence)]
    licence: Vec<SkillId>,

    /// Let no statutory licence count from it
    #[arg(long, group = "action")]
    no_licences: bool,

    /// Do not confirm it, or end its confirmation or its bar
    #[arg(long, group = "action")]
    decline: bool,

    /// Warn it
    #[arg(long, group = "action")]
    warn: bool,

    /// Bar it
    #[arg(long, group = "action")]
    bar: bool,

    /// End its bar; it is then not confirmed
    #[arg(long, group = "action")]
    lift: bool,

    #[command(flatten)]
    why: Reason,
}

impl Organisation {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let (console, reason) = (knack.console(BY), &self.why.reason);
        let Some(which) = &self.which else { return list_organisations(home, screen).await };
        if let Ok(number) = which.parse() {
            let named = self.name.as_ref().map(|name| named(name, self.school)).transpose()?;
            let decided = if self.confirm {
                let named = named.or(console.case(number).await?.row.named);
                console.grant_request(number, named.map(|named| named.hiring(self.hires)), reason).await
            } else if self.decline {
                console.decline_request(number, reason).await
            } else {
                Err(Error::new(
                    Exit::Usage,
                    "a request is confirmed or declined",
                    "give --confirm or --decline",
                ))
            };
            return conclude(&decided?, screen);
        }
        let (did, known) = (console.did_of(which).await?, console.organisation(which).await?);
        if self.no_licences || !self.licence.is_empty() {
            return conclude(&console.authorise(did, self.licence.clone(), reason).await?, screen);
        }
        let is_barred = known.as_ref().is_some_and(|one| one.status == Status::Barred);
        let measure = match (self.confirm, self.decline, self.warn) {
            _ if self.lift || (self.decline && is_barred) => Measure::Lift(did),
            (true, ..) => {
                // An employer that becomes a school goes on hiring.
                let hired =
                    known.as_ref().filter(|one| one.status == Status::Confirmed).map(|one| one.hires());
                let was_school = known.as_ref().is_some_and(|one| word(&one.kind) == "school");
                let is_employer = !(self.school || was_school || is_barred);
                let hires = crate::hub::readers::hires_or_asked(self.hires.or(hired), is_employer)?;
                Measure::Confirm(
                    did,
                    named(
                        &self.name.or(known.map(|one| one.name)).unwrap_or_default(),
                        self.school || was_school,
                    )?
                    .hiring(hires),
                )
            }
            (_, true, _) => Measure::Decline(did),
            (.., true) => Measure::Warn(Target::Organisation(did)),
            _ => Measure::Bar(did),
        };
        conclude(&console.decide(measure, reason, "", None).await?, screen)
    }
}

async fn list_organisations(home: &Home, screen: &Screen) -> Outcome {
    let mut desk = client(home).call(GetDesk {}).await?;
    desk.cases.retain(|case| case.kind.is_request());
    desk.organisations.sort_by_cached_key(|one| one.name.to_lowercase());
    let known = desk.organisations.iter().map(|one| {
        json!({
            "did": one.did, "name": one.name, "kind": one.kind, "status": one.status, "since": one.since.to_rfc3339_seconds(),
            "website": one.website, "domain": one.domain, "contact": one.contact, "licences": one.licences,
            "held": one.is_held(), "hires": one.hires(), "domains": one.listed_domains(),
        })
    });
    screen.show(&json!({ "organisations": known.collect::<Vec<_>>(), "requests": desk.cases }), || {
        if desk.organisations.is_empty() && desk.cases.is_empty() {
            return screen.say("this hub knows no organisation; invite one: `knack hub invite --name NAME`");
        }
        let mut rows = table(["name", "kind", "status", "website", "DID or request"]);
        for one in &desk.organisations {
            rows.add_row([
                one.name.clone(),
                word(&one.kind),
if one.is_held() { "held: its website or name is barred".to_owned() } else { word(&one.status) },
                one.domain.clone().unwrap_or_default(),
                one.did.to_string(),
            ]);
        }
        for case in &desk.cases {
            let kind = case.named.as_ref().map(|named| word(&named.kind)).unwrap_or_default();
            rows.add_row([
                case.title.clone(),
                kind,
                format!("asks, from {}", case.email),
                format!("{} (stated)", case.text),
                case.number.to_string(),
            ]);
        }
        data!("{rows}");
        for one in &desk.organisations {
            for id in one.licences.iter().flatten() {
                data!("{} is named for {}", one.name, knackmesh_protocol::vocabulary::licence::label(id));
            }
        }
        if desk.organisations.iter().any(|one| one.awaits_licences()) {
            screen.say("say of each school which licences count: `knack hub organisation NAME --licence NAME`, or --no-licences");
        }
    });
    Ok(ExitCode::SUCCESS)
}

/// List the open reports at your hub, show one, or decide it
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub reports\n  knack hub reports 14\n  knack hub reports 14 --action bar --reason 'You asked members for money.'"
)]
pub struct Reports {
    /// A report's number
    #[arg(value_name = "N")]
    number: Option<u64>,

    /// What to do; showing a report lists the choices
    #[arg(long, value_name = "ACTION", requires = "number")]
    action: Option<String>,

    #[command(flatten)]
    why: Reason,
}

impl Reports {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        let ground = |case: &CaseRow| case.ground.map_or("", |ground| ground.name()).to_owned();
        match (self.number, self.action) {
            (Some(number), Some(action)) => {
                return conclude(
                    &console.decide_report(number, &action.replace('-', "_"), &self.why.reason).await?,
                    screen,
                );
            }
            (Some(number), None) => {
                let case = Some(console.case(number).await?.row)
                    .filter(|case| case.kind.is_report())
                    .ok_or(Objection::Unknown)?;
                let actions: Vec<String> = console
                    .measures_for(&case)
                    .await?
                    .iter()
                    .map(|(name, _)| name.replace('_', "-"))
                    .collect();
                screen.show(&case, || {
                    data!(
                        "report {number}, {}: {} about a {}",
                        instant(case.at),
                        ground(&case),
                        item_name(&case)
                    );
                    data!(
                        "{}{}{}",
                        case.title,
                        case.confirmed.as_ref().map(|party| format!(", from {party}")).unwrap_or_default(),
                        case.unconfirmed_name()
                            .map(|name| format!(", says it is from {name}"))
                            .unwrap_or_default()
                    );
                    if let Some(Target::Organisation(did)) = &case.target {
                        data!("{} {did}", if case.kind == CaseKind::General { "about" } else { "signed by" });
                    }
                    lines(&case.text).iter().for_each(|line| data!("  {line}"));
                    lines(&case.note).iter().for_each(|line| data!("note: {line}"));
                    case.from_hub.iter().for_each(|hub| data!("passed on by {hub}"));
                    for (hub, has_it) in &case.passed_to {
                        data!(
                            "passed on to {hub}{}",
                            if *has_it { "" } else { ", which was not reached yet" }
                        );
                    }
                    match &case.closed {
                        Some((entry, _)) => {
                            screen.say(&format!("it is closed: entry {entry} of `knack hub log`"))
                        }
                        None => {
                            screen.say(&format!("decide with --action {} and --reason", actions.join("|")))
                        }
                    }
                });
            }
            (None, _) => {
                let mut cases = knack.call(GetDesk {}).await?.cases;
                cases.retain(|case| case.kind.is_report());
                screen.show(&cases, || {
                    let mut rows = table(["#", "received", "from", "ground", "about"]);
                    for case in &cases {
                        let from = if case.is_from_member {
                            "member"
                        } else {
                            case.from_hub.as_deref().unwrap_or("visitor")
                        }
                        .to_owned();
                        rows.add_row([
                            case.number.to_string(),
                            instant(case.at),
                            from,
                            ground(case),
                            format!("{} {}", item_name(case), case.title),
                        ]);
                    }
                    if cases.is_empty() { data!("no report waits") } else { data!("{rows}") }
                });
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Export what your hub holds about one member, or warn or remove the member
///
/// Without an option it prints the export, for a data request. A removal withdraws the profile and closes the mailbox, and
/// can be undone; `knack hub remove` also erases the phone app's data. A profile of another hub can be hidden.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Examples:\n  knack hub member dana@example.org\n  knack hub member C1F-KE --remove --revoke --reason 'The licence is not yours.'"
)]
pub struct Member {
    /// The code that recruiters see, a confirmed e-mail address, or the pseudonym
    #[arg(value_name = "CODE|ADDRESS|DID")]
    which: String,

    /// Warn the member
    #[arg(long, conflicts_with = "remove")]
    warn: bool,

    /// Remove the member
    #[arg(long)]
    remove: bool,

    /// Also revoke the licences and badges that you have confirmed for the member, for good
    #[arg(long, requires = "remove")]
    revoke: bool,

    /// Hide a profile that is no member's from your recruiters
    #[arg(long, conflicts_with_all = ["warn", "remove"])]
    hide: bool,

    /// Also send your reason to its hub, as a report
    #[arg(long, requires = "hide")]
    tell_hub: bool,

    #[command(flatten)]
    why: Reason,
}

impl Member {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let console = knack.console(BY);
        if self.hide {
            return conclude(
                &console.hide_profile(&self.which, self.tell_hub, &self.why.reason).await?,
                screen,
            );
        }
        if !self.warn && !self.remove {
            let data = console.export_member(&self.which).await?;
            screen.show(&data, || data!("{data:#}"));
            return Ok(ExitCode::SUCCESS);
        }
        let (member, subject) = match console.member(&self.which).await {
            Err(error) if error.code == crate::api::Code::MODERATION_UNKNOWN => {
                console.other_profile(&self.which).await?;
                let hint = "hide it from your recruiters with --hide, and tell its hub with --tell-hub";
                return Err(Error::new(error.exit, "that profile is no member of this hub", hint)
                    .with_code(error.code));
            }
            found => found?,
        };
        if self.revoke {
            return conclude(
                &console.remove_and_revoke(member.view, &self.why.reason, &subject, None).await?,
                screen,
            );
        }
        if self.remove {
            // The workspace may be down, which must not hold a removal up.
            let held = console.confirmations_held_by(member.view).await.unwrap_or_else(|error| {
                screen.say(&format!(
                    "any confirmations of this member stay valid, and cannot be listed: {error}"
                ));
                Vec::new()
            });
            for row in held {
                let title = knackmesh_protocol::text::shown(&row.achievement);
                screen.say(&format!(
                    "without --revoke, this stays valid: {title} (number {} under Recipients)",
                    row.number
                ));
            }
        }
        let measure =
            if self.warn { Measure::Warn(Target::Member(member.view)) } else { Measure::Remove(member.view) };
        conclude(&console.decide(measure, &self.why.reason, &subject, None).await?, screen)
    }
}

/// List the licences that members want confirmed, decide one, or apply a member list
///
/// The hub must be running to confirm any.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub licences
  knack hub licences 7 --confirm person
  knack hub licences --members members.csv --licence 'Registered Nurse'
  knack hub licences --members members.csv --membership --complete --send")]
pub struct Licences {
    /// A request's number
    #[arg(value_name = "N")]
    number: Option<u64>,

    /// Save its photo or badge; delete that file after your decision
    #[arg(long, value_name = "FILE", requires = "number")]
    save: Option<PathBuf>,

    /// Accept the issuer of its badge, whose badges the hub then confirms by itself; `knack trust remove` undoes that
    #[arg(long, requires = "number", conflicts_with_all = ["confirm", "decline"])]
    accept_issuer: bool,

    /// Confirm it, and say what you checked; `register` needs a sender who is on a member list under that name
    #[arg(long, value_name = "METHOD", requires = "number", value_parser = ["register", "photo", "badge", "person"])]
    confirm: Option<String>,

    /// Do not confirm it
    #[arg(long, requires = "number", conflicts_with = "confirm")]
    decline: bool,

    #[command(flatten)]
    list: super::roll::MemberList,

    /// For how long a confirmation holds at most [default: 1y, or until the member list's date]
    #[arg(long = "for", value_name = "DURATION", value_parser = lasting)]
    expiry: Option<Expiry>,

    /// The language of the confirmation
    #[arg(long, default_value = "en", value_parser = ["en", "de"])]
    language: String,

    #[command(flatten)]
    why: Reason,
}

/// Whole days, months and years follow the calendar.
fn lasting(text: &str) -> Result<Expiry, String> {
    let ms = lasting_ms(text)?;
    Ok(text.parse().unwrap_or(Expiry::AfterMs(ms)))
}

impl Licences {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let (console, until, language) = (
            knack.console(BY),
            self.expiry
                .unwrap_or(Expiry::After { months: ROLL_UNDATED_MONTHS, days: 0 })
                .end(zone().local(now()))
                .instant,
            Language::of_tag(&self.language).unwrap_or_default(),
        );
        if self.list.members.is_some() {
            return self.list.run(&knack, self.expiry, language, screen).await;
        }
        let Some(number) = self.number else {
            let mut cases = knack.call(GetDesk {}).await?.cases;
            cases.retain(|case| case.kind == CaseKind::Licence);
            let rows: Vec<Value> = cases
                .iter()
                .map(|case| json!({ "number": case.number, "at": case.at.to_rfc3339_seconds() }))
                .collect();
            screen.show(&rows, || {
                cases.iter().for_each(|case| data!("{}  {}", case.number, instant(case.at)));
                if cases.is_empty() {
                    data!("no licence waits");
                }
            });
            return Ok(ExitCode::SUCCESS);
        };
        if self.decline {
            return conclude(&console.decline_licence(number, &self.why.reason).await?, screen);
        }
        if let Some(method) = self.confirm.as_deref().and_then(Method::named) {
            return conclude(&console.confirm_licence(number, method, until, language).await?, screen);
        }
        if self.accept_issuer {
            let issuer = console.accept_issuer_of(number).await?;
            screen.show(&issuer, || data!("badges accepted from {}: {}", issuer.name, issuer.id));
            return Ok(ExitCode::SUCCESS);
        }
        let file = console.licence(number).await?;
        if let Some(path) = &self.save {
            let bytes = if file.has_photo() { file.photo()? } else { file.check.document.clone() };
            std::fs::write(path, bytes).map_err(|e| {
                Error::new(Exit::Failed, format!("{}: {e}", path.display()), "name another file")
            })?;
        }
        let document = [(file.has_photo(), "photo"), (file.has_badge(), "badge")]
            .into_iter()
            .find(|(has, _)| *has)
            .map(|(_, kind)| kind);
        let (name, own) = (shown(&file.check.name), shown(&file.check.number));
        let is_visitor = file.requester.as_ref().is_some_and(|one| one.is_visitor);
        let badge = screen.part("the badge", console.examine_if_badge(&file).await).flatten();
        let addresses = badge.iter().flat_map(|one| one.addresses.clone());
        let issued_to = Vec::from_iter(file.recipient().into_iter().chain(addresses));
        let before = console.confirmed_before(&file).await?;
        let earlier = before.iter().map(|(row, is_same)| json!({ "pickup": row, "same_number": is_same }));
        let examined = badge.as_ref().map(
            |one| json!({ "title": one.checks.credential, "issuer": one.issuer, "obstacles": one.obstacles }),
        );
        screen.show(
            &json!({ "licence": file.label, "name": name, "number": own, "document": document, "visitor": is_visitor,
                "confirmed_before": Vec::from_iter(earlier), "badge": examined,
                "issued_to": issued_to, "name_differs": file.name_differs() }),
            || {
                data!("licence   {}\nname      {name}\nnumber    {own}", file.label);
                document.iter().for_each(|kind| data!("document  a {kind}: save it with --save FILE"));
                data!("sent by   {}", if is_visitor { "a visitor without an invitation" } else { "a member" });
                issued_to.iter().for_each(|whom| data!("issued to {whom}"));
                if file.name_differs() {
                    data!("          WARNING: the badge has another name than the sender typed");
                }
                if let Some(badge) = &badge {
                    data!("badge     {}, by {} ({})", badge.checks.credential, badge.issuer.name, badge.issuer.id);
                    badge.obstacles.iter().for_each(|one| data!("          {}", one.sentence(Language::English)));
                }
                for (row, is_same) in &before {
                    let (what, at) = (if *is_same { "number" } else { "name" }, row.awarded.to_rfc3339_seconds());
                    data!("before    same {what}: {}, {}, {at} ({})", row.name, row.achievement, row.state.name());
                }
            },
        );
        Ok(ExitCode::SUCCESS)
    }
}

/// Show who decided what at your hub, or undo a decision
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub log\n  knack hub log --undo 12")]
pub struct Log {
    /// Undo this entry. Deleted messages, e-mail addresses and links do not come back
    #[arg(long, value_name = "N")]
    undo: Option<u64>,

    /// How many entries, the latest first
    #[arg(long, value_name = "N", default_value_t = 50)]
    most: usize,

    #[command(flatten)]
    why: Reason,
}

impl Log {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        if let Some(number) = self.undo {
            return conclude(
                &knack.console(BY).decide(Measure::Undo(number), &self.why.reason, "", None).await?,
                screen,
            );
        }
        let entries = knack.console(BY).log(None, self.most.min(1000)).await?;
        screen.show(&entries.iter().map(entry_json).collect::<Vec<_>>(), || {
            let mut rows = table(["#", "when", "who", "action", "subject", "reason"]);
            for one in &entries {
                let action = format!(
                    "{}{}",
                    one.action.replace('_', " "),
                    if one.undone_by.is_some() { " (undone)" } else { "" }
                );
                let by = if one.by.is_empty() { "on the server" } else { &one.by }.to_owned();
                rows.add_row([
                    one.number.to_string(),
                    instant(one.at),
                    by,
                    action,
                    one.subject.clone(),
                    shown(&one.reason),
                ]);
            }
            if entries.is_empty() { data!("nothing was decided yet") } else { data!("{rows}") }
        });
        Ok(ExitCode::SUCCESS)
    }
}
