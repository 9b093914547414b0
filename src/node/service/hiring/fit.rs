//! Whether a person is a match for a job, and which of its requirements they meet.
//!
//! A job query returns anybody with one typical skill, such as a cook who works shifts. The cut-off here is explained in
//! `docs/dev/decisions/hiring.md`.

use knackmesh_protocol::{
    growth::{Coverage, Holding, Need, RequirementCount},
    linking::Embedding,
    ranking::Band,
    skill::SkillId,
    summary::Summary,
    vocabulary::{Vocabulary, licence},
};

use crate::api::{
    hiring::{CandidateClaim, RequirementFit},
    jobs::Advert,
};

/// The cosine, in thousandths, from which an occupation is the same kind of work.
const SIMILAR_OCCUPATION: i32 = 700;
/// The cosine from which a skill is typical of an occupation.
const TYPICAL_SKILL: i32 = 250;
/// The cosine from which a skill is shown beside a requirement that it does not meet.
const SIMILAR_SKILL: i32 = 750;

/// Judges people for one job.
pub struct Criteria<'a> {
    advert: &'a Advert,
    vocabulary: &'a Vocabulary,
    work: Option<(Need, Embedding)>,
}

impl<'a> Criteria<'a> {
    pub fn new(advert: &'a Advert, vocabulary: &'a Vocabulary) -> Self {
        let work = advert.occupation.as_ref().map(|id| Embedding::of_concept(id, vocabulary));
        Criteria { advert, vocabulary, work: advert.occupation_need().zip(work) }
    }

    /// How many required skills a match meets; `None` for somebody who is no match. A `band` above distant makes one too.
    pub fn judge(&self, holdings: &[Holding], band: Option<Band>) -> Option<usize> {
        let coverage = Coverage::new(holdings, self.vocabulary);
        let RequirementCount { met, required, .. } = coverage.count(&self.advert.required);
        if band > Some(Band::Distant) && self.work.is_some() {
            return Some(met);
        }
        let meets_any = met + coverage.count(&self.advert.preferred).met > 0;
        let Some((occupation, work)) = &self.work else {
            return (meets_any && 2 * met >= required).then_some(met);
        };
        let cosine = |held: &&Holding| work.cosine(&Embedding::of_concept(&held.skill, self.vocabulary));
        let (occupations, skills): (Vec<_>, Vec<_>) =
            holdings.iter().partition(|held| held.skill.is_occupation());
        let does_the_work = if occupations.is_empty() {
            let typical = skills.iter().filter(|held| cosine(held) >= TYPICAL_SKILL).count();
            // A title alone asks for no skill, so more of the person's own must point to it.
            let is_borne_out = meets_any || (required + self.advert.preferred.len() == 0 && typical >= 2);
            is_borne_out && 2 * typical >= skills.len()
        } else {
            occupations.iter().any(|held| self.is_the_work(&held.skill))
        };
        let has_the_skills = met >= 2 && 3 * met >= 2 * required;
        (does_the_work || has_the_skills || coverage.meeting(occupation).is_some()).then_some(met)
    }

    /// How many required skills somebody meets, match or not.
    pub fn met(&self, holdings: &[Holding]) -> usize {
        Coverage::new(holdings, self.vocabulary).count(&self.advert.required).met
    }

    /// Whether a claim is the job's occupation or a similar one, which alone makes a match.
    pub fn is_the_work(&self, claim: &SkillId) -> bool {
        let work = self.work.as_ref().filter(|_| claim.is_occupation());
        work.is_some_and(|(_, work)| {
            work.cosine(&Embedding::of_concept(claim, self.vocabulary)) >= SIMILAR_OCCUPATION
        })
    }

    /// The claims that meet something which the job asks for; all of them if it asks for no skill.
    pub fn relevant(&self, holdings: &[Holding]) -> Vec<SkillId> {
        let Advert { required, preferred, .. } = self.advert;
        if required.is_empty() && preferred.is_empty() {
            return holdings.iter().map(|held| held.skill.clone()).collect();
        }
        let coverage = Coverage::new(holdings, self.vocabulary);
        let needs = required.iter().chain(preferred).chain(self.work.iter().map(|(need, _)| need));
        needs.filter_map(|need| Some(coverage.meeting(need)?.held.skill.clone())).collect()
    }

    /// The required and the preferred skills, each with the claim that meets it.
    pub fn fits(&self, holdings: &[Holding], claims: &[CandidateClaim]) -> [Vec<RequirementFit>; 2] {
        let coverage = Coverage::new(holdings, self.vocabulary);
        let fit = |need: &Need| {
            let credit = coverage.meeting(need);
            let asked = Embedding::of_concept(need.skill(), self.vocabulary);
            let others = claims.iter().filter(|claim| credit.is_none() && !claim.skill.is_occupation());
            let others = others
                .map(|claim| (asked.cosine(&Embedding::of_concept(&claim.skill, self.vocabulary)), claim));
            let similar =
                others.filter(|(cosine, _)| *cosine >= SIMILAR_SKILL).max_by_key(|(cosine, _)| *cosine);
            RequirementFit {
                skill: need.skill().clone(),
                label: self.vocabulary.need_name(need.skill()),
                alternatives: need.any_of()[1..].to_vec(),
                met_by: credit
                    .and_then(|credit| claims.iter().find(|claim| claim.skill == credit.held.skill))
                    .cloned(),
                similar: similar.filter(|_| !licence::is_exact(need.skill())).map(|(_, claim)| claim.clone()),
            }
        };
        [&self.advert.required, &self.advert.preferred].map(|needs| needs.iter().map(fit).collect())
    }
}

/// A summary's claims as they are stated.
pub fn holdings(summary: &Summary) -> Vec<Holding> {
    let claims = summary.content().claims().iter();
    claims
        .map(|claim| Holding { skill: claim.skill().clone(), level: claim.level(), tier: claim.tier() })
        .collect()
}

#[cfg(test)]
mod tests {
    use knackmesh_protocol::skill::{Level, Tier};

    use super::*;
    use crate::service::names::resolve;

    #[test]
    fn a_shared_skill_does_not_make_a_cook_a_nurse() {
        let vocabulary = Vocabulary::standard();
        let skill = |name: &str| resolve(name, &vocabulary).expect("a known skill");
        let title = |name: &str| knackmesh_protocol::titles::read(name, None).occupations[0].0.clone();
        let required = ["carry out wound care", "infection control", "work in shifts"];
        let advert = Advert {
            occupation: Some(title("nurse responsible for general care")),
            required: required.map(|name| Advert::need(skill(name))).to_vec(),
            ..Advert::default()
        };
        let judge = |occupation: Option<&str>, skills: &[&str]| {
            let ids = occupation.map(title).into_iter().chain(skills.iter().map(|name| skill(name)));
            let held: Vec<_> =
                ids.map(|skill| Holding { skill, level: Level::MAX, tier: Tier::Claimed }).collect();
            Criteria::new(&advert, &vocabulary).judge(&held, None)
        };
        assert_eq!(judge(Some("specialist nurse"), &[]), Some(0));
        assert_eq!(judge(None, &["carry out wound care", "nursing science"]), Some(1));
        assert_eq!(judge(Some("cook"), &["work in shifts"]), None);
        assert_eq!(judge(None, &["work in shifts", "welding techniques", "operate forklift"]), None);
        assert_eq!(judge(Some("physiotherapist"), &required), Some(3));
    }
}
