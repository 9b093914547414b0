//! Weekly counts of job postings, and the trends in them. `docs/dev/decisions/hiring.md` has the reasons.
//!
//! Employers and postings are known only by tags: 64 bits of a hash that is keyed with the home's secret. Nothing that a
//! poster wrote is stored, apart from region codes and the ids of skills that the vocabulary has.

mod comparison;
mod hub;
mod significance;
#[cfg(test)]
mod tests;
mod week;

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use knackmesh_protocol::{
    growth::Need,
    hub::trends::Trends,
    key::{Did, PublicKey},
    limits::{TREND_REPOST_WEEKS, TREND_WEEKS_MAX},
    notice::{Announced, Notice},
    skill::SkillId,
    terms::Region,
    time::Day,
};

use self::week::{Posting, WeekCounts, week_of};
use crate::{
    api::{
        Error,
        jobs::trends::{Counted, DatedJob, GetTrends, SampleSize, TrendReport, TrendSamples, TrendSource},
    },
    open_home::OpenHome,
    store::{Origin, StoreError},
};

/// Makes the tags of one home.
struct Tags([u8; 32]);

impl Tags {
    fn of(&self, bytes: &[u8]) -> u64 {
        let hash = blake3::keyed_hash(&self.0, bytes);
        u64::from_le_bytes(std::array::from_fn(|at| hash.as_bytes()[at]))
    }

    fn of_did(&self, did: &Did) -> u64 {
        self.of(did.as_str().as_bytes())
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// Counts the jobs with these keys in the current week, unless they were counted before. The date that a posting states
    /// is ignored, so that nobody can add to a past week.
    pub(crate) fn count_notices(
        &self,
        keys: &[PublicKey],
        notice_of: impl Fn(&PublicKey) -> Option<Notice>,
        today: Day,
    ) -> Result<(), Error> {
        let (tags, counts) = (self.tags(), self.store.weekly_counts(Origin::Network));
        let mut postings = Vec::new();
        for key in keys {
            let tag = tags.of(key.as_bytes());
            if counts.has_counted(tag)? {
                continue;
            }
            // Anybody can name a DID that does not state its key.
            let Some(notice) = notice_of(key).filter(Notice::is_vouched) else { continue };
            let Announced::Role(role) = notice.content() else { continue };
            let is_listed = self.trust.list.get(notice.by()).is_some_and(|entry| !entry.distrusted);
            postings.push(Posting {
                tag,
                employer: tags.of_did(notice.by()),
                is_recognised: is_listed || *notice.by() == self.identity.root.did(),
                week: week_of(today),
                regions: role.terms().region.iter().cloned().collect(),
                skills: self.known_skills(role.must().iter().chain(role.nice()).flat_map(Need::any_of)),
                ..Posting::default()
            });
        }
        self.count_postings(Origin::Network, &postings, today).map(drop)
    }

    pub(crate) fn count_imported_on(&self, jobs: Vec<DatedJob>, today: Day) -> Result<Vec<Counted>, Error> {
        let tags = self.tags();
        let posting = |job: DatedJob| Posting {
            tag: tags.of(job.identity.as_bytes()),
            employer: tags.of(job.employer.as_bytes()),
            is_recognised: true,
            week: week_of(job.day),
            skills: job.skills.into_iter().collect(),
            regions: job.regions,
            ..Posting::default()
        };
        self.count_postings(Origin::Files, &jobs.into_iter().map(posting).collect::<Vec<_>>(), today)
    }

    /// Deletes the counts of all imported postings.
    #[operation(Computer)]
    pub(crate) fn forget_imported(&self) -> Result<(), StoreError> {
        self.store.weekly_counts(Origin::Files).delete_before(u32::MAX)
    }

    pub(crate) fn trends(&self, asked: &GetTrends, today: Day) -> Result<TrendReport, Error> {
        let (first, region) = (week_of(asked.since).max(oldest_week(today)), asked.region.as_ref());
        let size = |source| {
            let (mut postings, mut employers) = (0, BTreeSet::new());
            self.visit_weeks(source, first, region, |_, counts| {
                postings += counts.groups.iter().map(|group| u64::from(group.postings)).sum::<u64>();
                employers.extend(counts.groups.iter().map(|group| group.employer));
            })?;
            Ok::<_, StoreError>(SampleSize { postings, employers: employers.len() })
        };
        let samples = TrendSamples {
            trusted: size(TrendSource::Trusted)?,
            imported: size(TrendSource::Imported)?,
            anyone: size(TrendSource::Anyone)?,
            hub: SampleSize::default(),
        };
        let has_more_imported = samples.imported.employers > samples.trusted.employers;
        let source = asked.source.unwrap_or(if has_more_imported {
            TrendSource::Imported
        } else {
            TrendSource::Trusted
        });
        let (mut weeks, mut incomplete_weeks) = (Vec::new(), 0);
        self.visit_weeks(source, first, region, |week, counts| {
            let lacks_strangers = counts.lacks_strangers && source == TrendSource::Anyone;
            incomplete_weeks += u32::from(counts.lacks_recognised || lacks_strangers);
            weeks.extend((!counts.groups.is_empty()).then_some((week, counts)));
        })?;
        let trends = Trends {
            incomplete_weeks,
            ..comparison::compare(&weeks, first, asked.top, today, &self.vocabulary)
        };
        Ok(TrendReport::new(trends, asked.region.clone(), source, samples))
    }

    fn count_postings(
        &self,
        origin: Origin,
        postings: &[Posting],
        today: Day,
    ) -> Result<Vec<Counted>, Error> {
        let oldest = oldest_week(today);
        if self.trusted_time()?.ahead_ms() == 0 {
            for origin in [Origin::Network, Origin::Files, Origin::Hub] {
                self.store.weekly_counts(origin).delete_before(oldest)?;
            }
        }
        let stored = self.store.weekly_counts(origin);
        let (mut weeks, mut outcomes) = (BTreeMap::<u32, (WeekCounts, WeekCounts)>::new(), Vec::new());
        for posting in postings {
            let last_listed = posting.fingerprint.map(|tag| stored.marked_week(tag)).transpose()?.flatten();
            let outcome = if posting.week < oldest {
                Counted::TooOld
            } else if stored.has_counted(posting.tag)? {
                Counted::Before
            } else if last_listed.is_some_and(|week| posting.week <= week + TREND_REPOST_WEEKS) {
                stored.mark_counted(posting.tag, posting.week)?;
                Counted::Before
            } else if posting.skills.is_empty() {
                Counted::WithoutSkills
            } else {
                let (_, counts) = match weeks.entry(posting.week) {
                    Entry::Occupied(known) => known.into_mut(),
                    Entry::Vacant(unread) => {
                        let before: WeekCounts = stored.week(posting.week)?;
                        unread.insert((before.clone(), before))
                    }
                };
                if counts.add(posting) {
                    stored.mark_counted(posting.tag, posting.week)?;
                    Counted::Added
                } else {
                    Counted::NoRoom
                }
            };
            if let (Some(tag), Counted::Added | Counted::Before) = (posting.fingerprint, outcome) {
                stored.mark_counted(tag, posting.week)?;
            }
            outcomes.push(outcome);
        }
        // A flood that is refused must not cause writes.
        for (week, (_, counts)) in weeks.iter().filter(|(_, (before, after))| before != after) {
            stored.set_week(*week, counts)?;
        }
        Ok(outcomes)
    }

    /// Visits each week from `first`, with only the groups of a source and a region. Today's trust list decides for all weeks.
    fn visit_weeks(
        &self,
        source: TrendSource,
        first: u32,
        region: Option<&Region>,
        mut visit: impl FnMut(u32, WeekCounts),
    ) -> Result<(), StoreError> {
        let tags = self.tags();
        let listed = self.trust.list.iter().map(|(did, entry)| (tags.of_did(did), !entry.distrusted));
        let is_trusted: BTreeMap<u64, bool> =
            listed.chain([(tags.of_did(&self.identity.root.did()), true)]).collect();
        let counts_employer = |employer: u64| match source {
            TrendSource::Trusted => is_trusted.get(&employer) == Some(&true),
            TrendSource::Anyone => is_trusted.get(&employer) != Some(&false),
            TrendSource::Imported => true,
            // The client asks the hub for these.
            TrendSource::Hub => false,
        };
        let origin = if source == TrendSource::Imported { Origin::Files } else { Origin::Network };
        let stored = self.store.weekly_counts(origin);
        for week in stored.weeks()?.into_iter().filter(|week| *week >= first) {
            let mut counts: WeekCounts = stored.week(week)?;
            counts.groups.retain(|group| counts_employer(group.employer) && group.is_in(region));
            visit(week, counts);
        }
        Ok(())
    }

    /// A URI that the vocabulary lacks is the poster's own text, and could name a person.
    fn known_skills<'s>(&self, skills: impl Iterator<Item = &'s SkillId>) -> BTreeSet<SkillId> {
        let known = |id: &SkillId| match self.vocabulary.get(id) {
            Some(skill) => Some(skill.id.clone()),
            None => self.vocabulary.occupation(id).map(|occupation| occupation.id.clone()),
        };
        skills.filter_map(known).collect()
    }

    fn tags(&self) -> Tags {
        Tags(blake3::derive_key("knackmesh/1 trend tags", &self.first_root().seed()))
    }

    /// Adds postings from files to the weekly counts.
    #[operation(Computer)]
    fn count_imported(&mut self, jobs: Vec<DatedJob>) -> Result<Vec<Counted>, Error> {
        self.count_imported_on(jobs, crate::clock::today())
    }

    #[operation(Computer, role = Anyone)]
    fn get_trends(&mut self, params: GetTrends) -> Result<TrendReport, Error> {
        self.trends(&params, crate::clock::today())
    }
}

fn oldest_week(today: Day) -> u32 {
    (week_of(today) + 1).saturating_sub(TREND_WEEKS_MAX)
}
