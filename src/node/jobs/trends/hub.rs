//! The counts of the jobs that a hub lists, and its reports from them.
//!
//! One job can have several keys: in two feeds, at two hubs, or after its employer has replaced a key. So employers are told
//! apart by name, and jobs also by employer, title and town.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use knackmesh_protocol::{
    growth::Need,
    hub::trends::{Scope, TrendQuery, Trends},
    notice::Announced,
    place::Town,
    skill::SkillId,
    time::Day,
};

use super::{
    comparison, oldest_week,
    week::{Posting, WeekCounts, week_of},
};
use crate::{
    api::{
        Error,
        jobs::{postings::Listing, trends::Counted},
        party::Party,
    },
    open_home::OpenHome,
    store::Origin,
};

impl OpenHome {
    /// Counts the jobs that are new, and notes that the others are still listed. Returns whether any was new.
    pub(crate) fn count_hub_jobs(&self, jobs: &[(Listing, Party)], today: Day) -> Result<bool, Error> {
        let (tags, mut postings) = (self.tags(), Vec::new());
        for (listing, party) in jobs {
            let Announced::Role(role) = &listing.row.content else { continue };
            let name = party.name.as_deref().map(normalised).filter(|name| !name.is_empty());
            let employer = name.unwrap_or_else(|| listing.row.by.to_string());
            let town = listing.details.town().map_or(0, Town::id);
            let fingerprint = format!("{employer}\n{}\n{town}", normalised(role.title()));
            let needs = || role.must().iter().chain(role.nice());
            let occupation = needs().find(|need| need.is_occupation()).map(Need::skill);
            let skills = needs().filter(|need| !need.is_occupation()).flat_map(Need::any_of);
            postings.push(Posting {
                tag: tags.of(listing.key.as_bytes()),
                fingerprint: Some(tags.of(fingerprint.as_bytes())),
                employer: tags.of(employer.as_bytes()),
                signer: Some(tags.of_did(&listing.row.by)),
                is_recognised: true,
                week: week_of(today),
                regions: role.terms().region.iter().cloned().collect(),
                occupation: self.known_skills(occupation.into_iter()).pop_first(),
                skills: self.known_skills(skills.chain(occupation)),
            });
        }
        Ok(self.count_postings(Origin::Hub, &postings, today)?.contains(&Counted::Added))
    }

    /// The tags of the barred organisations.
    pub(crate) fn barred_signers(&self) -> BTreeSet<u64> {
        let (tags, vouching) = (self.tags(), self.vouching());
        vouching.barred().map(|did| tags.of(did.as_bytes())).collect()
    }

    /// The caller resolves [`Scope::Profile`] to an occupation. Unresolved, it has no jobs.
    pub(crate) fn hub_trends(
        &self,
        query: &TrendQuery,
        barred: &BTreeSet<u64>,
        today: Day,
    ) -> Result<Trends, Error> {
        let (stored, first) =
            (self.store.weekly_counts(Origin::Hub), week_of(query.since).max(oldest_week(today)));
        let occupation = match &query.scope {
            Scope::Occupation(id) => Some(id.clone()),
            Scope::All | Scope::Profile => None,
        };
        let (mut weeks, mut incomplete_weeks, mut jobs) = (Vec::new(), 0, BTreeMap::<SkillId, u32>::new());
        for week in stored.weeks()?.into_iter().filter(|week| *week >= first) {
            let mut counts: WeekCounts = stored.week(week)?;
            counts.groups.retain(|group| {
                group.is_in(query.region.as_ref()) && group.signer.is_none_or(|tag| !barred.contains(&tag))
            });
            for group in &counts.groups {
                if let Some(id) = &group.occupation {
                    *jobs.entry(id.clone()).or_default() += group.postings;
                }
            }
            if query.scope != Scope::All {
                counts.groups.retain(|group| occupation.is_some() && group.occupation == occupation);
                // All of these jobs ask for the occupation itself.
                let own = counts.skills.iter().position(|id| Some(id) == occupation.as_ref());
                counts.groups.iter_mut().for_each(|group| group.skills.retain(|(at, _)| Some(*at) != own));
            }
            incomplete_weeks += u32::from(counts.lacks_recognised);
            weeks.extend((!counts.groups.is_empty()).then_some((week, counts)));
        }
        let mut trends = comparison::compare(&weeks, first, usize::MAX, today, &self.vocabulary);
        if !trends.has_enough_data {
            // Among few employers, one with a single job would decide the order of the shares.
            trends
                .skills
                .sort_by_key(|row| Reverse((row.employers, row.earlier.postings + row.later.postings)));
        }
        trends.skills.truncate(query.top.into());
        let mut occupations = Vec::from_iter(jobs.keys().cloned());
        occupations.sort_by_key(|id| Reverse(jobs[id]));
        Ok(Trends { occupation, occupations, incomplete_weeks, ..trends })
    }
}

/// Without case, spaces and punctuation. C, C# and C++ stay apart.
fn normalised(text: &str) -> String {
    text.to_lowercase().chars().filter(|c| c.is_alphanumeric() || ['#', '+'].contains(c)).collect()
}
