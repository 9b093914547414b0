//! The live staff map: the uploaded table, the organisation's own certificates and its employees' consents.
//!
//! No source can tell whom another has counted. So a total is a range, from the largest source to the sum of all.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_node::workforce::tally::Tally;
use knackmesh_protocol::{
    hub::request::{Action, Response},
    id::Id,
    limits::{STAFF_CONSENTS_MIN, STAFF_TABLE_BYTES_MAX, STATUS_TICKETS_MAX},
    skill::{Level, SkillId},
    staff_map::StatusTicket,
    time::Timestamp,
    vault::APP_PATH,
    vocabulary::{Vocabulary, licence},
};
use schemars::JsonSchema;
use serde::Serialize;
use tracing::debug;

use super::{
    Workforce,
    census::{Census, Group, Side, Source, label},
    sources::Mapped,
};
use crate::{
    api::{
        Code, Error, Exit,
        staff_map::{CONSENT_PATH, StaffChange, StaffCounts},
        workforce::{ChangeStaffMap, CountStaff, GetStaffCode, ListDueTickets, NoteTickets, SettledName},
    },
    clock::now,
    hub::{gateway::Gateway, transport::unexpected},
    inconsistent,
};

/// The live staff map.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct StaffMap {
    /// The link for employees. It needs the organisation's name and a hub with a website.
    pub link: Option<String>,
    /// The people in the uploaded table.
    pub in_table: u32,
    #[serde(skip)]
    pub uploaded: Option<Timestamp>,
    /// Whether the organisation's own certificates are counted.
    pub counts_issued: bool,
    /// The people with a valid one.
    pub holders: u32,
    /// The employees who consent. Every count from consents is rounded down to a multiple of five, and changes only
    /// when five lists have changed.
    pub consents: u32,
    /// False if the hub could not be asked about other issuers' revocations, so that its last answers were used.
    pub is_status_current: bool,
    /// The most common first.
    pub rows: Vec<StaffMapRow>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum StaffRowKind {
    /// A named certificate or a licence.
    Certificate,
    Skill,
    Occupation,
}

/// How many people have something, at any level.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct StaffMapRow {
    #[schemars(with = "String")]
    pub id: SkillId,
    pub label: String,
    pub kind: StaffRowKind,
    pub at_least: u32,
    pub at_most: u32,
    pub in_table: u32,
    /// With a certificate of the organisation.
    pub issued: u32,
    /// Consenting employees with another issuer's certificate.
    pub certified: u32,
    /// Consenting employees who only state it.
    pub stated: u32,
    /// Those of `issued` and `certified` who have no valid certificate for it in 90 days, unless one is renewed.
    pub expiring: u32,
}

/// What the employer has set up.
pub struct StaffSettings {
    pub link: Option<String>,
    /// When the table was uploaded, and its people.
    pub table: Option<(Timestamp, u32)>,
    pub counts_issued: bool,
}

impl StaffMap {
    pub fn settings(&self) -> StaffSettings {
        let table = self.uploaded.map(|at| (at, self.in_table));
        StaffSettings { link: self.link.clone(), table, counts_issued: self.counts_issued }
    }
}

/// All that a map is computed from.
pub struct StaffSources {
    link: Option<String>,
    counts: StaffCounts,
    settled: Vec<SettledName>,
    is_status_current: bool,
}

impl StaffSources {
    /// The map and its table. Reading the table's job titles is heavy work.
    pub fn map(self, vocabulary: &Vocabulary) -> Result<(StaffMap, Option<Mapped>), Error> {
        let StaffSources { link, counts, settled, is_status_current } = self;
        let table = table_of(&counts)?.map(|census| Mapped::of_stored(census, &settled, vocabulary));
        let census = table.as_ref().map(|table| &table.census);
        let jobs = census.map(Census::jobs).unwrap_or_default();
        let mut listed = census.map(|census| census.skills(vocabulary)).unwrap_or_default();
        listed.0.extend(jobs.0.clone());
        let (own, others) = (&counts.issued, &counts.consented);
        let [issued, consented, certified, stated, own_expiring, other_expiring] =
            [&own.all, &others.all, &others.certified, &others.stated, &own.expiring, &others.expiring]
                .map(|rows| Tally::of_rows(rows));
        let (holders, consents, counts_issued) = (own.people, others.people, counts.counts_issued);
        let headcount = census.map(|census| census.side.people);
        // A table with fewer people than another source is not the whole staff.
        let ceiling = headcount.filter(|all| *all >= holders.max(consents)).unwrap_or(u32::MAX);
        let row = |id: &SkillId| {
            let of = |tally: &Tally| tally.have(id, Level::MIN);
            let sources = [of(&listed), of(&issued), of(&consented)];
            let rounding = if of(&consented) > 0 { STAFF_CONSENTS_MIN as u32 - 1 } else { 0 };
            StaffMapRow {
                id: id.clone(),
                label: label(id, census.as_slice(), vocabulary),
                kind: if id.is_occupation() || jobs.0.contains_key(id) {
                    StaffRowKind::Occupation
                } else if licence::is_exact(id) {
                    StaffRowKind::Certificate
                } else {
                    StaffRowKind::Skill
                },
                at_least: sources.into_iter().max().unwrap_or_default(),
                at_most: (sources.iter().sum::<u32>() + rounding).min(ceiling),
                in_table: of(&listed),
                issued: of(&issued),
                certified: of(&certified),
                stated: of(&stated),
                expiring: of(&own_expiring) + of(&other_expiring),
            }
        };
        let ids =
            BTreeSet::from_iter([&listed, &issued, &consented].into_iter().flat_map(|tally| tally.0.keys()));
        let mut rows = Vec::from_iter(ids.into_iter().map(row));
        rows.sort_by_cached_key(|row| (Reverse(row.at_least), row.label.to_lowercase()));
        let (in_table, uploaded) = (headcount.unwrap_or_default(), census.map(|census| census.side.issued));
        Ok((
            StaffMap { link, in_table, uploaded, counts_issued, holders, consents, is_status_current, rows },
            table,
        ))
    }
}

#[doc(hidden)]
#[knackmesh_macros::boxed]
impl Workforce<'_> {
    pub async fn staff_sources(&self) -> Result<StaffSources, Error> {
        let is_status_current = self.check_tickets().await?;
        let counts = self.client.call(CountStaff { pools: false }).await?;
        let (link, settled) = (self.staff_link().await?, self.settled_names().await?);
        Ok(StaffSources { link, counts, settled, is_status_current })
    }

    /// As [`StaffMap::settings`], without asking the hub or reading job titles.
    pub async fn staff_settings(&self) -> Result<StaffSettings, Error> {
        let counts = self.client.call(CountStaff { pools: false }).await?;
        let table = table_of(&counts)?.map(|census| (census.side.issued, census.side.people));
        Ok(StaffSettings { link: self.staff_link().await?, table, counts_issued: counts.counts_issued })
    }

    /// The map as an input of a what-if, with the lower end of each range. `None` while it counts nobody.
    pub async fn live_census(&self) -> Result<Option<Census>, Error> {
        self.check_tickets().await?;
        let counts = self.client.call(CountStaff { pools: true }).await?;
        let side = Side {
            organisation: counts.organisation.clone(),
            source: Source::Employer,
            people: 0,
            k: 1,
            issued: now(),
        };
        let empty =
            Census { side, own_names: BTreeMap::new(), groups: Vec::new(), covering: BTreeMap::new() };
        let mut census = table_of(&counts)?.unwrap_or(empty);
        let mut listed = Tally::default();
        for group in &census.groups {
            let both = group.skills.0.iter().chain(&group.pooled.0);
            listed.add(&Tally(both.map(|(id, counts)| (id.clone(), *counts)).collect()));
        }
        let (own, others) = (counts.issued, counts.consented);
        let (all, pooled) = ([own.all, others.all].concat(), [own.pooled, others.pooled].concat());
        // A stated occupation is that of somebody in the table, whose title may be settled later.
        if census.groups.iter().any(|group| group.job.is_some()) {
            let stated = all.iter().chain(&pooled);
            listed.0.extend(
                stated.filter(|row| row.skill.is_occupation()).map(|row| (row.skill.clone(), [u32::MAX; 5])),
            );
        }
        let people = own.people.max(others.people).saturating_sub(census.side.people);
        let skills = excess(Tally::of_rows(&all), &listed);
        let pooled = excess(Tally::of_rows(&pooled), &listed);
        if people > 0 || !skills.0.is_empty() {
            census.groups.push(Group { people, skills, pooled, ..Group::default() });
            census.side.people += people;
        }
        Ok(Some(census).filter(|census| census.side.people > 0))
    }

    pub async fn staff_link(&self) -> Result<Option<String>, Error> {
        let own = self.staff_hub().await?;
        let Some((hub, origin)) = own.and_then(|own| own.hub.node.key().zip(own.hub.url)) else {
            return Ok(None);
        };
        let code = self.client.call(GetStaffCode { hub }).await?;
        Ok(code.map(|code| format!("{}{APP_PATH}{CONSENT_PATH}#{code}", origin.trim_end_matches('/'))))
    }

    pub async fn change_staff_map(&self, change: StaffChange) -> Result<(), Error> {
        if matches!(&change, StaffChange::Table(Some(file)) if file.len() > STAFF_TABLE_BYTES_MAX) {
            let message =
                "the table has too many combinations of department, job title and skill to be stored";
            return Err(Error::new(Exit::Usage, message, "export it without the departments")
                .with_code(Code::INVALID_STAFF_EXPORT));
        }
        self.client.call(ChangeStaffMap(change)).await
    }

    /// The first hub with a website that has admitted this home. A guest is neither a member nor let in by a code.
    async fn staff_hub(&self) -> Result<Option<Gateway>, Error> {
        let all = self.client.hub().gateways().await?;
        Ok(all.into_iter().find(|own| own.hub.url.is_some() && own.is_admitted))
    }

    /// Asks the hub which of the consents' certificates are revoked. Returns whether it answered about all.
    async fn check_tickets(&self) -> Result<bool, Error> {
        let (due, mut answers) = (self.client.call(ListDueTickets {}).await?, Vec::new());
        for some in due.chunks(STATUS_TICKETS_MAX) {
            match self.ask_about(some).await {
                Ok(more) => answers.extend(more),
                Err(error) => {
                    debug!(%error, "the hub's last answers about revocations are used");
                    break;
                }
            }
        }
        let is_complete = answers.len() == due.len();
        if !answers.is_empty()
            && let Err(error) = self.client.call(NoteTickets { answers }).await
        {
            tracing::warn!(%error, "the hub's answers about revocations were not saved");
            return Ok(false);
        }
        Ok(is_complete)
    }

    async fn ask_about(&self, some: &[(Id, StatusTicket)]) -> Result<Vec<(Id, Option<bool>)>, Error> {
        let own = self.staff_hub().await?.ok_or_else(inconsistent)?;
        let tickets = some.iter().map(|(_, ticket)| ticket.clone()).collect();
        let key = own.key(self.client.home()?.keys()?);
        let response = self.client.hub().order(&own.hub, &key, Action::Tickets(tickets)).await?;
        let Response::Tickets { revoked, valid } = response else { return Err(unexpected()) };
        let answer =
            |at| if revoked.contains(&at) { Some(true) } else { valid.contains(&at).then_some(false) };
        Ok(some.iter().enumerate().map(|(at, (id, _))| (*id, answer(at))).collect())
    }
}

fn table_of(counts: &StaffCounts) -> Result<Option<Census>, Error> {
    counts.table.as_deref().map(Census::of_file).transpose().map_err(|why| {
        Error::new(Exit::Failed, format!("the stored staff table is damaged: {why}"), "upload it again")
    })
}

/// By how much each count exceeds that of the table.
fn excess(mut live: Tally, listed: &Tally) -> Tally {
    live.0.retain(|id, counts| {
        let known = listed.0.get(id).copied().unwrap_or_default();
        counts.iter_mut().zip(known).for_each(|(count, known)| *count = count.saturating_sub(known));
        *counts != [0; 5]
    });
    live
}
