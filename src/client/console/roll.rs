//! The member roll: previewing a member list and applying it, for the console, the command and the HTTP API.

pub(crate) mod comparison;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use knackmesh_protocol::{
    hub::moderation::{Entry, Measure},
    limits::{PICKUP_CODE_TTL_MAX_MS, PICKUP_CODE_TTL_MS, ROLL_AT_ONCE_MAX, ROLL_GRACE_DAYS_MAX},
    skill::SkillId,
    time::Timestamp,
    vocabulary::licence,
};
use schemars::JsonSchema;
use serde::Serialize;
use serde_json::{Value, json};

pub use self::comparison::{RollChange, RollRow};
use super::Console;
pub use crate::api::issuer::roll::{MEMBERSHIP, Member, RollSummary, subject_label};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        hub::GetLog,
        issuer::{
            AdoptConfirmations, FindInRoll, GetRollSummary, ListLapses, ListRoll, ReconcileRoll,
            SettleRollLog, WriteRoll,
            pickup::GetPickups,
            roll::{RollEntry, RollTerms},
        },
        table::{TableChoices, TableReading},
    },
    batch::{Expiry, members::MemberList},
    clock::{now, zone},
    duties::Pass,
    issuer::PickupRow,
    language::Language,
    partial::Partial,
};

/// The recipients whom an entry of the log shows by name.
const NAMES_AN_ENTRY: usize = 50;

const DAY_MS: u64 = 86_400_000;

/// A licence of the built-in table by its name, or any credential by its id.
pub fn licence_named(name: &str) -> Result<SkillId, Error> {
    let known = licence::named(name).map(|known| known.id.clone());
    known.or_else(|| name.parse().ok().filter(licence::is_exact)).ok_or_else(|| {
        let words: Vec<String> = name.to_lowercase().split_whitespace().map(str::to_owned).collect();
        let is_like =
            |label: &&str| words.iter().any(|word| word.len() > 3 && label.to_lowercase().contains(word));
        let like: Vec<&str> =
            licence::all().iter().map(|one| one.label.as_str()).filter(is_like).take(8).collect();
        let hint = match like.is_empty() {
            true => "write its full name or its abbreviation".to_owned(),
            false => format!("these are similar: {}", like.join("; ")),
        };
        Error::new(Exit::Usage, "no known licence has that name", hint)
    })
}

/// What the operator says about a list.
#[derive(Clone, Debug, Default)]
pub struct RollOptions {
    /// `None` confirms membership.
    pub licence: Option<SkillId>,
    /// No confirmation holds for longer, whatever the list says.
    pub expiry: Option<Expiry>,
    /// Default: that of the last upload.
    pub grace_days: Option<u16>,
    /// Rows that are the person whom they resemble.
    pub same: BTreeSet<u64>,
    /// Rows that get a new confirmation, although they resemble somebody or theirs was revoked.
    pub as_new: BTreeSet<u64>,
    pub choices: TableChoices,
}

impl RollOptions {
    pub fn subject(&self) -> &str {
        self.licence.as_ref().map_or(MEMBERSHIP, SkillId::as_str)
    }
}

/// What a list would change. Making it signs nothing.
#[derive(Debug)]
pub struct RollPlan {
    pub file: Arc<[u8]>,
    pub options: RollOptions,
    pub reading: TableReading,
    pub notes: Vec<String>,
    /// What the operator has yet to say about the columns. Until then there are no rows.
    pub question: Option<Error>,
    /// Sorted by their change.
    pub rows: Vec<RollRow>,
    pub counts: BTreeMap<RollChange, usize>,
    /// How many get an e-mail.
    pub mails: usize,
    pub sends_mail: bool,
    pub grace_days: u16,
    /// That of the roll which it was compared with.
    pub revision: u64,
}

/// What a member list changes.
#[derive(Debug, Serialize, JsonSchema)]
pub struct RollReport {
    /// Whether it was applied, or only previewed.
    pub applied: bool,
    /// Those in the list who are confirmed, as `NAME <ADDRESS>`.
    pub members: Vec<String>,
    /// E-mails that were queued.
    pub queued: usize,
    /// How many people each change concerns.
    #[schemars(with = "BTreeMap<String, usize>")]
    pub counts: BTreeMap<RollChange, usize>,
    /// Everybody in the list, and everybody confirmed who is missing from it.
    pub changes: Vec<ReportedMember>,
    /// How the list was read.
    pub reading: TableReading,
}

/// One person of a member list.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ReportedMember {
    /// What becomes of the person.
    pub change: RollChange,
    /// The row in the spreadsheet.
    pub row: Option<u64>,
    /// The member number; may be empty.
    pub number: String,
    /// The name.
    pub name: String,
    /// The e-mail address; may be empty.
    pub email: String,
    /// The confirmation's end, without the grace period (RFC 3339).
    pub until: Option<String>,
    /// The name and address on the roll, where they differ or the row is unsure.
    pub before: Option<String>,
}

fn mailbox(member: &Member) -> String {
    if member.email.is_empty() { member.name.clone() } else { format!("{} <{}>", member.name, member.email) }
}

impl RollRow {
    pub fn is_confirmed(&self) -> bool {
        (RollChange::Changed..=RollChange::Unchanged).contains(&self.change)
    }

    /// The end that is worth showing.
    pub fn until(&self) -> Option<Timestamp> {
        (self.is_confirmed() || self.change == RollChange::Expired).then_some(self.member.until)
    }

    /// The name and address on the roll, where they are worth showing.
    pub fn earlier(&self) -> Option<String> {
        self.before
            .as_ref()
            .map(mailbox)
            .filter(|old| self.change == RollChange::Unsure || *old != mailbox(&self.member))
    }
}

impl RollPlan {
    pub fn count(&self, change: RollChange) -> usize {
        self.counts.get(&change).copied().unwrap_or(0)
    }

    /// With `is_complete`, those who are missing count as ended.
    pub fn report(&self, is_complete: bool, applied: bool) -> RollReport {
        let reported = |one: &RollRow| ReportedMember {
            change: if is_complete && one.change == RollChange::Missing {
                RollChange::Ended
            } else {
                one.change
            },
            row: one.row,
            number: one.member.number.clone(),
            name: one.member.name.clone(),
            email: one.member.email.clone(),
            until: one.until().map(|at| zone().ending(at).to_rfc3339_seconds()),
            before: one.earlier(),
        };
        let (changes, mut counts) = (Vec::from_iter(self.rows.iter().map(reported)), BTreeMap::new());
        changes.iter().for_each(|one| *counts.entry(one.change).or_default() += 1);
        let mut confirmed: Vec<&RollRow> = self.rows.iter().filter(|one| one.is_confirmed()).collect();
        confirmed.sort_by_key(|one| one.row);
        RollReport {
            applied,
            members: confirmed.iter().map(|one| mailbox(&one.member)).collect(),
            queued: if applied && self.sends_mail { self.mails } else { 0 },
            counts,
            changes,
            reading: self.reading.clone(),
        }
    }
}

/// The roll of a hub's association.
#[derive(Debug)]
pub struct Roll {
    hub: Client,
    /// The association's workspace.
    pub office: Client,
}

#[knackmesh_macros::boxed]
impl Client {
    /// From the hub's home, or from its association's workspace.
    #[doc(hidden)]
    pub async fn roll(&self) -> Result<Roll, Error> {
        let Some(tenancy) = &self.tenancy else {
            return Ok(Roll { hub: self.clone(), office: self.console("").office().await? });
        };
        if !tenancy.is_association().await? {
            let error =
                Error::new(Exit::Refused, "only a hub's association has a member roll", "use its workspace");
            return Err(error.with_code(Code::ASSOCIATION_NONE));
        }
        Ok(Roll { hub: tenancy.hub().clone(), office: self.clone() })
    }

    /// Signs what uploads have left, and suspends what lapses. The state says whether this is the association's workspace.
    pub(crate) async fn roll_pass(
        &self,
        pass: &mut Pass<'_>,
        has_roll: &mut Option<bool>,
    ) -> Result<(), Error> {
        if let (None, Some(tenancy)) = (*has_roll, &self.tenancy) {
            let is_association = tenancy.is_association().await?;
            if is_association {
                self.call(AdoptConfirmations {}).await?;
            }
            *has_roll = Some(is_association);
        }
        if *has_roll == Some(true) {
            // A failure to sign must not keep a revocation out of the log.
            let next = self.reconcile_roll(usize::MAX).await;
            self.roll().await?.write_log().await?;
            pass.again_at(next?);
        }
        Ok(())
    }

    /// Runs at most `steps` transactions, and returns when the next is due.
    async fn reconcile_roll(&self, steps: usize) -> Result<Option<Timestamp>, Error> {
        let mut next = None;
        for _ in 0..steps {
            next = self.call(ReconcileRoll {}).await?;
            if next.is_none_or(|at| now() < at) {
                break;
            }
        }
        Ok(next)
    }
}

#[knackmesh_macros::boxed]
impl Roll {
    pub async fn summary(&self) -> Result<RollSummary, Error> {
        self.office.call(GetRollSummary {}).await
    }

    /// When confirmations lapse within the warning period, in order, and how many.
    pub async fn lapses(&self) -> Result<Vec<(Timestamp, u64)>, Error> {
        self.office.call(ListLapses {}).await
    }

    /// A subject's entries after an id, and the id after which the next page begins.
    pub async fn page(&self, subject: &str, after: u64) -> Result<(Vec<RollEntry>, Option<u64>), Error> {
        self.office.call(ListRoll { subject: subject.to_owned(), after }).await
    }

    /// Reads a list with the answers that are remembered for its layout, and compares it with the roll.
    pub async fn preview(&self, file: Arc<[u8]>, mut options: RollOptions) -> Result<RollPlan, Error> {
        self.hub.hub().check_takes_member_list().await?;
        if options.licence.as_ref().is_some_and(|id| !licence::is_exact(id)) {
            return Err(Error::new(Exit::Usage, "that is no licence", "name one, such as RN"));
        }
        if options.grace_days.is_some_and(|days| u64::from(days) > ROLL_GRACE_DAYS_MAX) {
            let message = format!("a grace period has at most {ROLL_GRACE_DAYS_MAX} days");
            return Err(Error::new(Exit::Usage, message, "choose a shorter one"));
        }
        let subject = options.subject().to_owned();
        options.choices = self.office.table_choices(options.choices).await?;
        options.choices.subject.clone_from(&subject);
        self.office.call(AdoptConfirmations {}).await?;
        let RollSummary { revision, grace_days, .. } = self.summary().await?;
        let (mut entries, mut next) = (Vec::new(), Some(0));
        while let Some(after) = next {
            let page = self.page(&subject, after).await?;
            entries.extend(page.0);
            next = page.1;
        }
        let sends_mail = self.office.issuer().relay().await?.is_some();
        let (grace_days, at) = (options.grace_days.unwrap_or(grace_days), now());
        let planning = crate::system::spawn_blocking(move || {
            let MemberList { reading, notes, members, question, .. } =
                MemberList::read(&file, &options.choices)?;
            let rows = match question {
                Some(_) => Vec::new(),
                None => comparison::compare(&members, &entries, &options, grace_days, at),
            };
            let counts =
                rows.chunk_by(|a, b| a.change == b.change).map(|some| (some[0].change, some.len())).collect();
            let mails = rows.iter().filter(|row| row.gets_mail).count();
            Ok(RollPlan {
                file,
                options,
                reading,
                notes,
                question,
                rows,
                counts,
                mails,
                sends_mail,
                grace_days,
                revision,
            })
        });
        planning.await.map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?
    }

    /// Writes a plan to the roll. With `is_complete`, those who are missing from the list end.
    ///
    /// The first confirmations are signed before this returns, and the workspace's duty signs the rest.
    pub async fn apply(&self, plan: &RollPlan, is_complete: bool, language: Language) -> Result<(), Error> {
        plan.question.clone().map_or(Ok(()), Err)?;
        self.office.shares().confirm_site().await?;
        // A new address gets a new link, unless the old one was switched off.
        self.office.shares().synchronise().await;
        let settings = self.hub.console("").settings()?;
        // The last e-mail of a long list waits for the daily quota, and its code must outlast that.
        let per_day = settings.workspaces.as_ref().map_or(1, |hosting| hosting.mails_per_day.max(1));
        let waiting_ms = plan.mails as u64 / u64::from(per_day) * DAY_MS;
        let terms = RollTerms {
            association: settings.name,
            language: language.tag().to_owned(),
            grace_days: plan.grace_days,
            code_valid_for_ms: (PICKUP_CODE_TTL_MS + waiting_ms).min(PICKUP_CODE_TTL_MAX_MS),
            sends_mail: plan.sends_mail,
        };
        let rows = plan.rows.iter().filter(|row| is_complete || row.change != RollChange::Missing);
        let writes: Vec<_> = rows.filter_map(|row| Some((row.target?, row.member.clone()))).collect();
        for (revision, members) in (plan.revision..).zip(writes.chunks(ROLL_AT_ONCE_MAX)) {
            let subject = plan.options.subject().to_owned();
            self.office
                .call(WriteRoll { subject, revision, terms: terms.clone(), members: members.to_vec() })
                .await?;
        }
        self.office.remember_columns(&plan.reading).await?;
        // While the duty still signs, a delivery would go on for as long as links are added.
        if self.office.reconcile_roll(3).await?.is_none_or(|at| now() < at) {
            self.office.shares().deliver().await;
        }
        Ok(())
    }

    /// Hands the console's log what the workspace has queued for it. Only the duty does, so that nothing is entered twice.
    async fn write_log(&self) -> Result<(), Error> {
        let mut done = Vec::new();
        while let Some((keys, entry)) = self.office.call(SettleRollLog { done }).await? {
            let measure = Measure::RecordRecipients(entry.action.name().to_owned(), entry.recipients);
            self.hub.console(&entry.by).decide_plainly(measure, &entry.reason, &entry.subject).await?;
            done = keys;
        }
        Ok(())
    }

    /// Waits until everything is signed.
    pub async fn finish(&self) -> Result<(), Error> {
        self.office.reconcile_roll(usize::MAX).await.map(drop)
    }
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// A page of the log, the latest first. Each subject ends with the names that the register has for its recipients now.
    pub async fn log(&self, before: Option<u64>, most: usize) -> Result<Vec<Entry>, Error> {
        let mut entries = self.client.call(GetLog { before, most }).await?;
        if entries.iter().all(|entry| entry.recipients.is_empty()) {
            return Ok(entries);
        }
        let office = self.office().await?;
        for entry in entries.iter_mut().filter(|entry| !entry.recipients.is_empty()) {
            let numbers = Vec::from_iter(entry.recipients.iter().copied().take(NAMES_AN_ENTRY));
            let pickups =
                office.call(GetPickups { numbers, addresses: Vec::new() }).await.or_log("recipients");
            let mut names = Vec::from_iter(pickups.into_iter().flatten().map(|one| one.row.name));
            let more = entry.recipients.len() - names.len();
            names.extend((more > 0).then(|| format!("+{more}")));
            entry.subject = format!("{}: {}", entry.subject, names.join(", "));
        }
        office.release().await;
        Ok(entries)
    }

    /// For a data request: the confirmations of an address, each with the roll's end, and its entries in the roll.
    pub(super) async fn issued_to(&self, address: &str) -> Result<(Vec<PickupRow>, Vec<Value>), Error> {
        let (mut confirmations, mut entries) = (self.confirmations_of(address).await?, Vec::new());
        if !address.contains('@') || self.client.hosting().association().await?.is_none() {
            return Ok((confirmations, entries));
        }
        let office = self.office().await?;
        for record in office.call(FindInRoll { email: address.trim().to_lowercase() }).await? {
            let Member { number, name, grade, until, lapses, .. } = record.member;
            if let Some(row) = confirmations.iter_mut().find(|row| Some(row.number) == record.pickup) {
                row.valid_until = Some(zone().ending(until));
            }
            entries.push(json!({
                "confirms": record.subject,
                "number": number,
                "name": name,
                "grade": grade,
                "until": zone().ending(until).to_rfc3339_seconds(),
                "lapses": zone().ending(lapses).to_rfc3339_seconds(),
            }));
        }
        office.release().await;
        Ok((confirmations, entries))
    }
}
