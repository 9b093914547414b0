//! The member roll: entries say what should hold, and reconciling issues, revises, suspends and reinstates their pickups.

use knackmesh_protocol::{
    credential::status::Purpose,
    limits::{
        ISSUE_AT_ONCE_MAX, ROLL_AT_ONCE_MAX, ROLL_GRACE_DAYS_DEFAULT, ROLL_UNDATED_MONTHS, ROLL_WARNING_MS,
    },
    time::{Period, Timestamp},
    vocabulary::licence,
};

use super::confirmations::{claims_of, is_on_request};
use crate::{
    api::{
        Code, Error, Exit,
        hub::confirmations::{origin, unchecked},
        issuer::{
            mailing::NoticeKind,
            pickup::{Certificate, ResendPickup, roll_lapsed},
            roll::{
                Hold, MEMBERSHIP, Member, RollAction, RollEntry, RollLogEntry, RollRecord, RollSummary,
                RollTarget, RollTerms, subject_label,
            },
        },
        workspace::Concerned,
    },
    clock::{now, today, zone},
    language::{Language, Translate},
    open_home::OpenHome,
    store::{
        Mark, StoreError,
        mails::{MailLanguage, MailRecord, MailStage},
        pickups::{PickupRecord, Stage},
        records::{self, Key},
    },
};

const TERMS: Key<RollTerms> = records::ROLL_TERMS.of();
/// The batch of confirmations that were made from a list.
const FROM_LIST: &str = "";

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetRollSummary, Computer)]
    pub(crate) fn roll_summary(&self) -> Result<RollSummary, Error> {
        let terms: Option<RollTerms> = self.store.get(TERMS)?;
        Ok(RollSummary {
            revision: self.store.get(records::ROLL_REVISION)?.unwrap_or(0),
            grace_days: terms.map_or(ROLL_GRACE_DAYS_DEFAULT as u16, |terms| terms.grace_days),
            totals: self.store.roll().totals(now())?,
        })
    }

    /// When entries lapse within the warning period, and how many.
    #[operation(name = ListLapses, Computer)]
    pub(crate) fn roll_lapses(&self) -> Result<Vec<(Timestamp, u64)>, Error> {
        Ok(self.store.roll().lapses(now(), now().plus_ms(ROLL_WARNING_MS))?)
    }

    #[operation(Computer, role = Owner)]
    pub(crate) fn find_in_roll(&self, email: &str) -> Result<Vec<RollRecord>, Error> {
        Ok(self.store.roll().of_address(email)?)
    }

    /// Entries after an id, and where the next page begins. The last page adds the pickups that a list may take over.
    #[operation(Computer, role = Owner)]
    pub(crate) fn list_roll(
        &self,
        subject: &str,
        after: u64,
    ) -> Result<(Vec<RollEntry>, Option<u64>), Error> {
        let records = self.store.roll().page(subject, after, ROLL_AT_ONCE_MAX)?;
        let next = records.last().filter(|_| records.len() == ROLL_AT_ONCE_MAX).map(|last| last.id);
        let mut entries = Vec::new();
        for record in records {
            entries.push(self.roll_entry(RollTarget::Entry(record.id), record)?);
        }
        if next.is_none() {
            entries.extend(self.beside_roll(subject)?);
        }
        Ok((entries, next))
    }

    /// The pickups of a subject that have no entry: those that a person has revoked or suspended, which no list may replace
    /// unasked, the licences confirmed on request, and the memberships issued by hand.
    fn beside_roll(&self, subject: &str) -> Result<Vec<RollEntry>, Error> {
        let (titles, mut entries) = (self.membership_titles()?, Vec::new());
        for number in self.store.roll().other_pickups("*")? {
            let pickup = self.pickup_record(number)?;
            let without_grade =
                pickup.achievement.rsplit_once(" (").map_or(&*pickup.achievement, |(title, _)| title);
            let is_about = match subject {
                MEMBERSHIP => {
                    claims_of(&pickup).chain(licence::slug_id(without_grade)).any(|id| titles.contains(&id))
                }
                _ => claims_of(&pickup).any(|id| id.as_str() == subject),
            };
            if !is_about || pickup.name == format!("#{number}") {
                continue;
            }
            let undated = || zone().through(today().plus(Period::Months(ROLL_UNDATED_MONTHS))).instant;
            let until = pickup.valid_until.unwrap_or_else(undated);
            let record = RollRecord::new(subject, member_of(&pickup, until), Some(number));
            let entry = self.roll_entry(RollTarget::Pickup(number), record)?;
            let can_continue =
                subject == MEMBERSHIP || is_on_request(&pickup) && record_of(&pickup).is_some();
            if entry.hold.is_some() || can_continue && now() < until {
                entries.push(entry);
            }
        }
        Ok(entries)
    }

    fn roll_entry(&self, target: RollTarget, record: RollRecord) -> Result<RollEntry, Error> {
        let pickup = record.pickup.map(|number| self.pickup_record(number)).transpose()?;
        let hold = pickup.as_ref().map(|pickup| self.hold_of(pickup)).transpose()?.flatten();
        Ok(RollEntry {
            target,
            member: record.member,
            hold: hold.filter(|hold| *hold == Hold::Revoked || !record.has_suspended),
            is_collected: pickup.is_some_and(|pickup| pickup.collected.is_some()),
        })
    }

    fn hold_of(&self, pickup: &PickupRecord) -> Result<Option<Hold>, Error> {
        if pickup.stage == Stage::Revoked || self.pickup_mark(pickup, &Purpose::Revocation)?.is_some() {
            return Ok(Some(Hold::Revoked));
        }
        Ok(self.pickup_mark(pickup, &Purpose::Suspension)?.map(|_| Hold::Suspended))
    }

    /// Signs nothing. It is refused unless the roll has this revision, which it raises by one.
    #[operation(Computer, Capacity, role = Owner, logs = "roll")]
    pub(crate) fn write_roll(
        &mut self,
        subject: String,
        revision: u64,
        terms: RollTerms,
        members: Vec<(RollTarget, Member)>,
    ) -> Result<(), Error> {
        self.require_trusted_clock()?;
        if self.store.get(records::ROLL_REVISION)?.unwrap_or(0_u64) != revision {
            let message = "the member roll has changed since this preview";
            return Err(
                Error::new(Exit::Refused, message, "preview the list again").with_code(Code::ROLL_CHANGED)
            );
        }
        if let Some((_, member)) = members.iter().find(|(target, _)| *target == RollTarget::New) {
            self.draft_pickup(certificate(&subject, member, &terms))?;
        }
        let (roll, mut changed, mut ended) = (self.store.roll(), Vec::new(), Vec::new());
        for (target, member) in members {
            let record = match target {
                RollTarget::New => RollRecord::new(&subject, member, None),
                RollTarget::Pickup(number) => RollRecord::new(&subject, member, Some(number)),
                RollTarget::Replacement(id) => RollRecord { id, ..RollRecord::new(&subject, member, None) },
                RollTarget::Entry(id) => {
                    // She may have been erased since the preview.
                    let Some(old) = roll.get(id)? else { continue };
                    let is_reworded = old.member.name != member.name
                        || subject == MEMBERSHIP && old.member.grade != member.grade;
                    RollRecord {
                        needs_revision: old.needs_revision || is_reworded,
                        needs_address: old.needs_address || old.member.email != member.email,
                        member,
                        ..old
                    }
                }
            };
            roll.put(&record, Some(now()))?;
            let concerned = if now() < record.member.lapses { &mut changed } else { &mut ended };
            concerned.extend(record.pickup);
        }
        changed.iter().chain(&ended).for_each(|number| self.concerns(Concerned::Recipient(*number)));
        self.store.put(records::ROLL_AUTHOR, &self.actor_label()?)?;
        self.store.put(TERMS, &terms)?;
        self.log_list(RollAction::ListChange, &subject, changed)?;
        self.log_list(RollAction::ListEnd, &subject, ended)?;
        self.raise_roll_revision()
    }

    fn log_list(&self, action: RollAction, subject: &str, recipients: Vec<u64>) -> Result<(), Error> {
        if recipients.is_empty() {
            return Ok(());
        }
        let language = Language::of_tag(&self.roll_terms()?.language).unwrap_or_default();
        let by = self.store.get(records::ROLL_AUTHOR)?.unwrap_or_default();
        self.log_roll(RollLogEntry::new(by, action, subject_label(subject, language), recipients))
    }

    /// Marks the home as an association's, and enters the confirmations that earlier releases made from lists.
    ///
    /// Each keeps its end, which the roll enforces from now on. Of one person's confirmations, the newest is entered.
    #[operation(Computer, role = Owner)]
    pub(crate) fn adopt_confirmations(&self) -> Result<(), Error> {
        let roll = self.store.roll();
        if !self.keeps_roll()? {
            self.store.put(records::ROLL_KEPT, &true)?;
            // Check pages lack their ends, and those who have left may still have invitations.
            roll.recall_all(self.trusted_time()?)?;
        }
        let methods =
            [Language::English, Language::German].map(|one| Some(one.say("licence-method-members")));
        for number in roll.other_pickups(FROM_LIST)? {
            let pickup = self.pickup_record(number)?;
            let Some(record) = record_of(&pickup).filter(|_| methods.contains(&pickup.criteria)) else {
                continue;
            };
            let is_over = pickup.stage == Stage::Revoked
                && (pickup.email.is_empty()
                    || roll.of_address(&pickup.email)?.iter().any(|newer| newer.subject == record.subject));
            if !is_over {
                roll.put(&record, Some(self.trusted_time()?.get()))?;
            }
        }
        Ok(())
    }

    /// Brings some due pickups in line with their entries, and returns when the next is due.
    #[operation(Computer, role = Owner)]
    pub(crate) fn reconcile_roll(&mut self) -> Result<Option<Timestamp>, Error> {
        let time = self.trusted_time()?;
        self.store.roll().recall_current(time)?;
        let next = self.store.roll().next_due()?;
        if next.is_none_or(|next| !time.has_reached(next)) {
            return Ok(next.map(|next| time.on_clock(next)));
        }
        for mut record in self.store.roll().due(time, ISSUE_AT_ONCE_MAX)? {
            self.log_as("roll");
            let is_current = !time.has_reached(record.member.lapses);
            match record.pickup.map(|number| self.pickup_record(number)).transpose()? {
                Some(pickup) => match self.hold_of(&pickup)? {
                    Some(Hold::Revoked) => {}
                    _ if is_current => self.continue_confirmation(&mut record, pickup)?,
                    Some(Hold::Suspended) if pickup.collected.is_none() => {
                        self.close_address_check(pickup.number)?
                    }
                    Some(Hold::Suspended) => {}
                    None => {
                        self.end_confirmation(&pickup)?;
                        self.notify_holder(&pickup, NoticeKind::Lapsed)?;
                        record.has_suspended = true;
                    }
                },
                None if is_current => {
                    let terms = self.roll_terms()?;
                    let mut pickup =
                        self.draft_pickup(certificate(&record.subject, &record.member, &terms))?;
                    self.store.pickups().put(&mut pickup)?;
                    (record.pickup, record.needs_revision) = (Some(pickup.number), false);
                    record.stated_end = Some(record.member.lapses);
                    // The link reads its end from the roll.
                    self.store.roll().put(&record, None)?;
                    self.new_check_link(&mut pickup)?;
                    self.store.pickups().put(&mut pickup)?;
                    self.mail_confirmation(pickup.number, &record.member, &terms)?;
                    self.concerns(Concerned::Recipient(pickup.number));
                    self.log_list(RollAction::ListAdd, &record.subject, vec![pickup.number])?;
                }
                None => {}
            }
            self.store.roll().put(&record, is_current.then_some(record.member.lapses))?;
        }
        Ok(self.store.roll().next_due()?.map(|next| time.on_clock(next)))
    }

    fn end_confirmation(&mut self, pickup: &PickupRecord) -> Result<(), Error> {
        if self.store.mails().get(pickup.number)?.is_some_and(|mail| mail.stage == MailStage::Queued) {
            self.store.mails().remove(pickup.number)?;
        }
        if pickup.collected.is_none() {
            self.close_address_check(pickup.number)?;
        }
        self.suspend_pickup(
            pickup,
            Some(&Mark { at: now(), reason: Some("ended in the member roll".to_owned()) }),
        )
    }

    fn continue_confirmation(
        &mut self,
        record: &mut RollRecord,
        mut pickup: PickupRecord,
    ) -> Result<(), Error> {
        let has_returned = std::mem::take(&mut record.has_suspended);
        if has_returned {
            self.suspend_pickup(&pickup, None)?;
            pickup = self.pickup_record(pickup.number)?;
            // Whoever has not collected it gets its code again.
            if pickup.collected.is_some() {
                self.notify_holder(&pickup, NoticeKind::Reinstated)?;
            }
        }
        if std::mem::take(&mut record.needs_revision) {
            if record.subject == MEMBERSHIP {
                let new = self.draft_pickup(certificate(MEMBERSHIP, &record.member, &self.roll_terms()?))?;
                (pickup.achievement, pickup.skills, pickup.labels) =
                    (new.achievement, new.skills, new.labels);
            }
            (pickup.name, pickup.valid_until) = (record.member.name.clone(), None);
            self.revise_pickup(&mut pickup)?;
        }
        if record.stated_end.replace(record.member.lapses) != record.stated_end {
            self.replace_check_link(&mut pickup, true, false)?;
            self.store.pickups().put(&mut pickup)?;
        }
        let has_moved = std::mem::take(&mut record.needs_address) && pickup.email != record.member.email;
        let email = has_moved.then(|| record.member.email.clone());
        if pickup.collected.is_none() && (has_moved || has_returned) {
            let (number, terms) = (pickup.number, self.roll_terms()?);
            let code_valid_for_ms = Some(terms.code_valid_for_ms);
            self.renew_code(
                pickup,
                ResendPickup { number, email, code_valid_for_ms, addresses: Vec::new() },
            )?;
            self.mail_confirmation(number, &record.member, &terms)?;
        } else if let Some(email) = email {
            pickup.email = email;
            self.address_check_link(&pickup)?;
            self.store.pickups().put(&mut pickup)?;
        }
        Ok(())
    }

    fn mail_confirmation(&self, number: u64, member: &Member, terms: &RollTerms) -> Result<(), Error> {
        if terms.sends_mail && !member.email.is_empty() {
            let language = MailLanguage::of_tag(&terms.language);
            self.store
                .mails()
                .put(number, &MailRecord { stage: MailStage::Queued, at: now(), language, problem: None })?;
        }
        Ok(())
    }

    fn roll_terms(&self) -> Result<RollTerms, StoreError> {
        self.store.get(TERMS)?.ok_or(StoreError::Entry("settings"))
    }

    /// When the roll ends a pickup, or has ended it.
    pub(super) fn roll_end(&self, pickup: &PickupRecord) -> Result<Option<Timestamp>, Error> {
        Ok(self.store.roll().of_pickup(pickup.number)?.map(|record| record.member.lapses))
    }

    pub(super) fn has_left_roll(&self, pickup: &PickupRecord) -> Result<bool, Error> {
        Ok(self.roll_end(pickup)?.is_some_and(|end| end <= now()))
    }

    /// A person suspends or reinstates a credential. No renewal lifts that suspension, and nobody lifts the roll's.
    pub(super) fn note_suspension_by_hand(&self, credential: &str, is_set: bool) -> Result<(), Error> {
        let (roll, Some(pickup)) = (self.store.roll(), self.store.pickups().of_credential(credential)?)
        else {
            return Ok(());
        };
        let Some(record) = roll.of_pickup(pickup.number)? else { return Ok(()) };
        if !is_set && record.member.lapses <= now() {
            return Err(roll_lapsed());
        }
        Ok(roll.put(&RollRecord { has_suspended: false, ..record }, Some(self.trusted_time()?.get()))?)
    }
}

/// The entry that an expiring confirmation of one licence stands for.
fn record_of(pickup: &PickupRecord) -> Option<RollRecord> {
    // The confirmation of a badge ends with that badge, so no list continues it.
    // Nor does a list continue one that states no licence.
    knackmesh_protocol::vocabulary::licence::slug_id(&pickup.achievement)
        .filter(|title| !origin::is_origin(title) && !unchecked::is_claim(title))?;
    let ([subject], Some(until)) = (pickup.skills.as_slice(), pickup.valid_until) else { return None };
    Some(RollRecord::new(subject, member_of(pickup, until), Some(pickup.number)))
}

fn member_of(pickup: &PickupRecord, until: Timestamp) -> Member {
    let (name, email) = (pickup.name.clone(), pickup.email.clone());
    Member { number: String::new(), name, email, grade: String::new(), until, lapses: until }
}

/// It has a status and no expiry, so that a renewal needs nothing from its holder.
fn certificate(subject: &str, member: &Member, terms: &RollTerms) -> Certificate {
    let language = Language::of_tag(&terms.language).unwrap_or_default();
    let method = language.say(if subject == MEMBERSHIP { "roll-method" } else { "licence-method-members" });
    let say = |id: &str| {
        language.with(
            id,
            [
                ("hub", terms.association.as_str().into()),
                ("licence", subject_label(subject, language).into()),
                ("grade", member.grade.as_str().into()),
                ("day", language.day(now()).into()),
                ("method", method.as_str().into()),
            ],
        )
    };
    let (title, skill, description) = if subject == MEMBERSHIP {
        // The association's name or a grade may read as a licence.
        let is_plain = |title: &String| {
            licence::credential_id(title).is_some_and(|id| licence::is_named_credential(&id))
        };
        let general = Some(say("roll-title")).filter(is_plain).unwrap_or_else(|| say("roll-membership"));
        let graded =
            member.grade.contains(char::is_alphabetic).then(|| say("roll-title-grade")).filter(is_plain);
        (graded.unwrap_or_else(|| general.clone()), format!("credential:{general}"), say("roll-statement"))
    } else {
        (say("licence-title"), subject.to_owned(), say("licence-statement"))
    };
    Certificate {
        description: Some(description),
        criteria: Some(method),
        skills: vec![skill],
        status: true,
        code_valid_for_ms: Some(terms.code_valid_for_ms),
        ..Certificate::new(&member.name, &member.email, title)
    }
}
