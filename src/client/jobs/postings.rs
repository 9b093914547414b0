//! What is announced in the network, read at home: roles that fit, offers that count, and what an application shows.
//!
//! Nobody is asked but the home itself.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    credential::{Format, TrustEntry},
    growth::{Basis, Coverage, Credit, Holding, Need, requirements},
    id::Id,
    key::{Did, PublicKey},
    notice::Announced,
    posting::Details,
    role::{Offer, OfferDraft, Role},
    skill::{SkillId, Tier},
    terms::Region,
    text::shown,
    time::Timestamp,
    vocabulary::Vocabulary,
};
use serde::Serialize;

use super::report::{DemandReport, GapReport, label_through};
use crate::{
    api::{Code, Error, Exit, NoticeRow, ShowOrder, TrustReport, jobs::postings::Listing},
    readers::catalogue::file::Offered,
};

/// Ids that are named when a title means several roles.
const NAMED: usize = 5;

/// Everything that is announced now, as far as a home knows.
#[derive(Debug, Default)]
pub struct Board {
    /// In no order that means anything.
    pub notices: Vec<NoticeRow>,
    /// Who is on the home's trust list and not distrusted.
    pub(super) listed: BTreeSet<Did>,
    /// The skills that those of them are recognised for whose entry has a scope.
    scopes: BTreeMap<Did, TrustEntry>,
    pub(super) distrusted: BTreeSet<Did>,
    /// By the ids of the notices.
    particulars: BTreeMap<Id, Particulars>,
}

/// What [`NoticeRow`] has no field for.
#[doc(hidden)]
#[derive(Debug)]
pub struct Particulars {
    pub key: PublicKey,
    issued: Timestamp,
    pub details: Box<Details>,
}

impl Particulars {
    /// When the posting was first posted.
    pub fn posted(&self) -> Timestamp {
        self.details.posted.map_or(self.issued, |posted| posted.min(self.issued))
    }
}

/// An announced role.
#[derive(Clone, Copy, Debug)]
pub struct Job<'b> {
    /// Whose it is, and until when.
    pub notice: &'b NoticeRow,
    /// What it says.
    pub role: &'b Role,
    details: Option<&'b Details>,
}

/// A job, and how it fits.
#[derive(Debug, Serialize)]
pub struct Fit<'b> {
    /// The job.
    pub notice: &'b NoticeRow,
    /// Why, and why not.
    pub gap: GapReport,
}

/// What somebody's credentials can answer to a job.
#[derive(Debug)]
pub struct Application {
    /// Skills that the job names and a credential proves.
    pub proves: Vec<String>,
    /// What the job must have and no credential proves.
    pub lacks: Vec<String>,
    pub(super) order: ShowOrder,
}

impl Board {
    pub(super) fn new(trust: TrustReport) -> Self {
        let mut board = Board::default();
        board.set_trust(trust);
        board
    }

    pub(super) fn set_trust(&mut self, trust: TrustReport) {
        self.distrusted.clear();
        self.listed.clear();
        self.scopes.clear();
        for entry in trust.entries {
            if entry.distrusted {
                self.distrusted.insert(entry.issuer);
                continue;
            }
            self.listed.insert(entry.issuer.clone());
            let scope = TrustEntry { skills: entry.skills, ..TrustEntry::default() };
            self.scopes.extend((!scope.skills.is_empty()).then_some((entry.issuer, scope)));
        }
    }

    pub(super) fn add(&mut self, listings: Vec<Listing>) {
        for Listing { row, key, issued, details, .. } in listings {
            // Pages overlap when postings arrive between them.
            if self.particulars.insert(row.id, Particulars { key, issued, details }).is_none() {
                self.notices.push(row);
            }
        }
    }

    #[doc(hidden)]
    pub fn particulars(&self, notice: &NoticeRow) -> Option<&Particulars> {
        self.particulars.get(&notice.id)
    }

    /// The key that names a posting across renewals and edits.
    pub fn key(&self, notice: &NoticeRow) -> Option<PublicKey> {
        self.particulars(notice).map(|particulars| particulars.key)
    }

    /// The organisation's name, the town and whatever else a posting states besides its role or offer.
    pub fn details(&self, notice: &NoticeRow) -> Details {
        self.particulars(notice).map(|particulars| (*particulars.details).clone()).unwrap_or_default()
    }

    /// The job with this key.
    pub fn job_by_key(&self, key: PublicKey) -> Option<Job<'_>> {
        self.jobs(None).into_iter().find(|job| self.key(job.notice) == Some(key))
    }

    /// Whether a notice is certainly the owner's, or that of somebody on the owner's trust list.
    pub fn recognises(&self, notice: &NoticeRow) -> bool {
        notice.vouched && (notice.own || self.listed.contains(&notice.by))
    }

    /// The roles, of a region if one is named. A role that names no region is of every one.
    pub fn jobs(&self, region: Option<&Region>) -> Vec<Job<'_>> {
        let jobs = self.notices.iter().filter_map(|notice| match &notice.content {
            Announced::Role(role) => {
                Some(Job { notice, role, details: self.particulars(notice).map(|one| &*one.details) })
            }
            Announced::Offer(_) => None,
        });
        let is_there = |job: &Job<'_>| {
            let both = region.zip(job.role.terms().region.as_ref());
            both.is_none_or(|(wanted, place)| wanted.contains(place) || place.contains(wanted))
        };
        jobs.filter(is_there).collect()
    }

    /// The role with an id that begins so, else that with this title. Anybody can take another's id for a title.
    ///
    /// # Errors
    /// Where several are called so: an application is for one employer.
    pub fn job(&self, named: &str) -> Result<Option<Job<'_>>, Error> {
        let has_id = |job: &Job<'_>| named.len() >= 4 && job.notice.id.to_string().starts_with(named);
        let (mut found, others): (Vec<_>, Vec<_>) = self.jobs(None).into_iter().partition(has_id);
        if found.is_empty() {
            found.extend(others.into_iter().filter(|job| job.role.title().eq_ignore_ascii_case(named)));
        }
        if found.len() <= 1 {
            return Ok(found.pop());
        }
        let ids: Vec<String> = found.iter().take(NAMED).map(|job| job.notice.short_id()).collect();
        let message = format!("{} job postings are called `{}`", found.len(), shown(named));
        let hint = format!("name one by its id, as `knack job list` shows it: {}", ids.join(", "));
        Err(Error::new(Exit::Usage, message, hint))
    }

    pub(super) fn roles(&self) -> Vec<&Role> {
        self.jobs(None).into_iter().map(|job| job.role).collect()
    }

    /// The roles of a region, that first for which `holdings` are readiest.
    pub fn ranked(
        &self,
        region: Option<&Region>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> Vec<Job<'_>> {
        let mut jobs = self.jobs(region);
        let coverage = Coverage::new(holdings, vocabulary);
        jobs.sort_by_cached_key(|job| {
            let gap = coverage.readiness(job.role.must(), |_| 0).gap;
            (Reverse((gap.percent(), self.recognises(job.notice), gap.ready())), job.notice.id)
        });
        jobs
    }

    /// What the vouched roles of a region ask for. Keys cost nothing, so what recognised organisations ask for stands first.
    pub fn demand(
        &self,
        region: Option<&Region>,
        holdings: &[Holding],
        vocabulary: &Vocabulary,
    ) -> DemandReport {
        let jobs = self.jobs(region);
        let of = |counts: &dyn Fn(&NoticeRow) -> bool| {
            let counted = jobs.iter().filter(|job| counts(job.notice));
            DemandReport::of(counted.map(|job| (job.notice.by.as_str(), job.role)), holdings, vocabulary)
        };
        of(&|notice| notice.vouched).led_by(&of(&|notice| self.recognises(notice)))
    }

    /// The offers.
    pub fn offers(&self) -> impl Iterator<Item = (&NoticeRow, &Offer)> {
        self.notices.iter().filter_map(|notice| match &notice.content {
            Announced::Offer(offer) => Some((notice, &**offer)),
            Announced::Role(_) => None,
        })
    }

    /// Offers of issuers that the owner recognises or the role accepts, with `any` all that are vouched for; and how many others
    /// there are. An issuer that is recognised for some skills teaches only those, and a distrusted one nothing. `called`
    /// names an issuer.
    pub fn offered(&self, role: &Role, any: bool, called: impl Fn(&str) -> String) -> (Vec<Offered>, usize) {
        let offers = || self.offers().filter(|(notice, _)| !self.distrusted.contains(&notice.by));
        let offered = |(notice, offer): (&NoticeRow, &Offer)| {
            let is_accepted = notice.vouched && (any || notice.own || role.accepts().contains(&notice.by));
            let offer = match self.scopes.get(&notice.by) {
                _ if is_accepted => offer.clone(),
                _ if !self.recognises(notice) => return None,
                Some(scope) => within(offer, scope, role)?,
                None => offer.clone(),
            };
            Some(Offered { provider: Some(called(notice.by.as_str())), offer, group: None })
        };
        let counted: Vec<Offered> = offers().filter_map(offered).collect();
        let others = offers().count() - counted.len();
        (counted, others)
    }
}

/// An offer with only the gains in a scope of trust; `None` if it has none, or if the role needs its title and that is outside.
fn within(offer: &Offer, scope: &TrustEntry, role: &Role) -> Option<Offer> {
    let mut gains = Vec::from_iter(offer.gains().iter().filter(|gain| scope.covers(&gain.skill)).cloned());
    match offer.certificate() {
        Some(own) if scope.covers(&own.skill) => gains.extend(gains.is_empty().then_some(own)),
        Some(own) if role.must().iter().any(|need| need.any_of().contains(&own.skill)) => return None,
        _ => {}
    }
    let draft = OfferDraft {
        title: offer.title().to_owned(),
        gains,
        needs: offer.needs().to_vec(),
        cost: offer.cost().clone(),
        days: offer.days(),
        also: offer.also().map(str::to_owned),
        terms: offer.terms().clone(),
        register: offer.register().map(str::to_owned),
    };
    draft.try_into().ok()
}

impl<'b> Job<'b> {
    /// With the reasons, which take longer than the points.
    pub fn fit(self, holdings: &[Holding], vocabulary: &Vocabulary) -> Fit<'b> {
        Fit { notice: self.notice, gap: GapReport::new(self.role, holdings, vocabulary) }
    }

    /// What somebody with `holdings` can answer.
    ///
    /// # Errors
    /// Where no credential proves a skill that the job names.
    pub fn application(self, holdings: &[Holding], vocabulary: &Vocabulary) -> Result<Application, Error> {
        let proven: Vec<Holding> =
            holdings.iter().filter(|held| held.tier > Tier::Claimed).cloned().collect();
        let coverage = Coverage::new(&proven, vocabulary);
        let (mut skills, mut proves) = (Vec::<&SkillId>::new(), Vec::new());
        for need in self.role.must().iter().chain(self.role.nice()) {
            // Of related skills only the best is disclosed, and only if no named skill does as well.
            let candidates = || coverage.credits(need.any_of()).filter(Credit::can_meet);
            let best =
                candidates().max_by_key(|one| (one.meets(need), one.basis == Basis::Exact, one.factor));
            for credit in candidates().filter(|one| one.basis == Basis::Exact || Some(*one) == best) {
                proves.push(label_through(need, credit, &coverage, vocabulary));
                if !skills.contains(&&credit.held.skill) {
                    skills.push(&credit.held.skill);
                }
            }
        }
        proves.dedup();
        if skills.is_empty() {
            let message = "no credential of yours proves a skill that the job asks for";
            let can_send = self.notice.vouched
                && !self.notice.own
                && self.details.and_then(Details::application_terms).is_some();
            let without = match (can_send, self.notice.page()) {
                (true, Some(page)) => format!("; or apply without one, with `--send` or at {page}"),
                (true, None) => "; or apply without one, with `--send`".to_owned(),
                (false, Some(page)) => format!("; or apply without one at {page}"),
                (false, None) => String::new(),
            };
            let hint = format!("see what you lack, and which courses give it: `knack job gap ROLE`{without}");
            return Err(Error::new(Exit::Refused, message, hint));
        }
        let label = |id: &SkillId| vocabulary.display_name(id).into_owned();
        let required = requirements(self.role.must());
        let unproven =
            required.iter().filter(|need| !coverage.credits(need.any_of()).any(|one| one.can_meet()));
        Ok(Application {
            proves,
            lacks: unproven.map(Need::skill).map(label).collect(),
            order: ShowOrder {
                dcql: None,
                skills: skills.iter().map(ToString::to_string).collect(),
                challenge: self.notice.id.to_string(),
                domain: self.notice.by.to_string(),
                format: Format::Jcs,
                preview: false,
            },
        })
    }
}

pub fn closed() -> Error {
    Error::new(Exit::Refused, "this job is no longer posted", "list the posted jobs: `knack job matches`")
        .with_code(Code::POSTING_CLOSED)
}
