//! A profile that is proposed from a CV or a job title, and saving what its owner confirmed.
//!
//! The web UI, the phone app, `import --claim-all` and the benchmarks all take their claims from here.

use knackmesh_protocol::{
    career::{Education, Experience, Fluency},
    extraction::{Merged, merge},
    keywords::{Offers, OwnWords},
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    place::Town,
    skill::{Level, Rating, SkillId},
    summary::{Particulars, Terms},
    terms::Language,
    text::shown,
    titles::{self, Employers},
    vocabulary::namesakes::has_words,
    vocabulary::{Vocabulary, licence},
};
use serde::{Deserialize, Serialize};

pub use super::Suggested;
use super::{
    Claims, ImportOutcome, ImportReport, Wallet,
    profile::WordsEdit,
    title::{self, Filing},
    word_list::ListEdit,
};
use crate::api::{Code, Error, Exit, ProfileOrder, place::Place, wallet::words::Declined};

/// Licences of an occupation that are offered.
const LICENCES_OFFERED: usize = 4;

/// What the owner is asked to confirm. It quotes the CV, so it is never stored in a home.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ProfileDraft {
    /// The main occupation.
    pub title: Option<SkillId>,
    /// The main job's title in its owner's words; it may be empty.
    pub own_title: String,
    /// Whether the owner typed it.
    pub is_typed: bool,
    /// The occupations nearest to it.
    pub choices: Vec<SkillId>,
    /// Whether the owner is asked which of them is meant.
    pub is_uncertain: bool,
    /// The main one first.
    pub jobs: Vec<DraftJob>,
    /// Where the two latest jobs are different work: the occupation that the owner may choose instead.
    pub other_work: Option<SkillId>,
    pub skills: Vec<DraftSkill>,
    pub town: Option<Town>,
    pub travel_km: Option<u32>,
    pub languages: Vec<Language>,
    pub fluency: Vec<(Language, Fluency)>,
    pub experience: Option<Suggested<Experience>>,
    pub latest_role: Option<Suggested<String>>,
    pub education: Option<Suggested<Education>>,
    /// To hide from.
    pub employers: Employers,
    /// Listed skills that were not recognised.
    pub unread: Vec<String>,
    /// Job titles and keywords in the CV's words.
    pub offers: Offers,
    /// Personal details, which were not read.
    pub ignored: Vec<String>,
    /// Whether the end of a CV was not read.
    pub is_cut: bool,
}

/// A job title, and the occupations that it was read as.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DraftJob {
    pub title: String,
    /// Each with its [rank](Rating::of_reading).
    pub occupations: Vec<(SkillId, Level)>,
    /// Not so for a guess, or for other work after the main one.
    pub is_stated: bool,
}

/// A skill or a licence.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DraftSkill {
    pub skill: SkillId,
    /// Only a level that the CV states.
    pub level: Option<Level>,
    /// The words that name it.
    #[serde(default)]
    pub name: String,
    /// The words that it came from.
    pub words: String,
    /// Whether the CV says that its owner has it.
    pub is_stated: bool,
    /// Whether it is unclear that the words are about its owner.
    pub is_guess: bool,
}

/// A profile as its owner confirmed it.
#[derive(Clone, Debug)]
pub struct ConfirmedProfile {
    /// Each with the level that the owner stated, or the weight of earlier work.
    pub claims: Vec<(SkillId, Rating)>,
    /// What was shown to the owner. These are removed unless they are in `claims`; all other claims stay.
    pub shown: Vec<SkillId>,
    /// The URIs and words that the owner decided on, each with whether it was left out.
    pub decided: Vec<(String, bool)>,
    pub terms: Terms,
    /// A travel distance among them is published, and goes before that of the place.
    pub particulars: Particulars,
    pub place: Place,
    pub words: WordsEdit,
    pub list: ListEdit,
    /// `None` leaves it as it is.
    pub introduction: Option<knackmesh_protocol::summary::Introduction>,
}

impl ProfileDraft {
    /// What the CVs of an import, and the texts of its badges, propose. `None` if they propose nothing.
    pub fn of_import(report: &ImportReport, vocabulary: &Vocabulary) -> Option<ProfileDraft> {
        let mut draft = ProfileDraft::default();
        for row in &report.rows {
            match row {
                ImportOutcome::Claims(Claims { certificate: Some(_), .. }) => {}
                ImportOutcome::Claims(claims) => {
                    draft.add_cv(claims);
                    if draft.title.is_none() && draft.own_title.is_empty() {
                        draft.file(claims, vocabulary);
                    }
                }
                ImportOutcome::Imported(imported) => {
                    for suggestion in &imported.row.suggestions {
                        draft.offer(&suggestion.skill, None, (&suggestion.words, &suggestion.words), false);
                    }
                }
                _ => {}
            }
        }
        (!draft.jobs.is_empty()
            || !draft.skills.is_empty()
            || !draft.languages.is_empty()
            || !draft.offers.is_empty())
        .then_some(draft)
    }

    /// What one CV proposes.
    pub fn of_cv(cv: &Claims, vocabulary: &Vocabulary) -> ProfileDraft {
        let mut draft = ProfileDraft::unfiled(cv);
        draft.file(cv, vocabulary);
        draft
    }

    /// The same claims without the question about the title, which needs the tables of titles.
    pub(super) fn unfiled(cv: &Claims) -> ProfileDraft {
        let mut draft = ProfileDraft::default();
        draft.add_cv(cv);
        draft
    }

    /// What any job title proposes, for somebody without a CV.
    pub fn of_typed(title: &str, vocabulary: &Vocabulary) -> ProfileDraft {
        ProfileDraft::of_typed_in(None, title, vocabulary)
    }

    /// The same for a title that is probably in this language.
    pub fn of_typed_in(language: Option<&str>, title: &str, vocabulary: &Vocabulary) -> ProfileDraft {
        let named = title.parse::<SkillId>().ok().and_then(|id| vocabulary.occupation(&id));
        let own_title = shown(named.map_or(title.trim(), |one| &one.label));
        let Filing { occupation, choices, is_certain } = Filing::of(&own_title, language, vocabulary);
        let job = |id| DraftJob {
            title: own_title.clone(),
            occupations: vec![(id, Level::UNSTATED)],
            is_stated: true,
        };
        ProfileDraft {
            jobs: Vec::from_iter(occupation.clone().map(job)),
            title: occupation,
            own_title,
            is_typed: true,
            choices,
            is_uncertain: !is_certain,
            ..ProfileDraft::default()
        }
    }

    /// All that is stated, with any stated level: the jobs' occupations, licences, then skills.
    pub fn statements(&self) -> Vec<(SkillId, Rating)> {
        let jobs = self.jobs.iter().filter(|job| job.is_stated).flat_map(|job| &job.occupations);
        let mut skills: Vec<&DraftSkill> = self.skills.iter().filter(|one| one.is_stated).collect();
        skills.sort_by_key(|one| !licence::is_exact(&one.skill));
        let skills = skills.into_iter().map(|one| (one.skill.clone(), Rating::from(one.level)));
        jobs.map(|(id, level)| (id.clone(), Rating::of_reading(id, Some(*level)))).chain(skills).collect()
    }

    /// What an empty profile gets if its owner changes nothing. Room is left for the licences, which only the owner ticks.
    pub fn claims(&self) -> Vec<(SkillId, Rating)> {
        self.claims_beside([])
    }

    /// What is added to a profile that has these claims.
    pub fn claims_beside(&self, held: impl IntoIterator<Item = (SkillId, Rating)>) -> Vec<(SkillId, Rating)> {
        let stated = self.statements();
        let outcomes = merge(held.into_iter().collect(), &stated);
        let claim = |((id, _), outcome)| match outcome {
            Merged::Claimed(rating) if !licence::is_exact(&id) => Some((id, rating)),
            _ => None,
        };
        stated.into_iter().zip(outcomes).filter_map(claim).collect()
    }

    /// The own words that are proposed: the main title and the best keywords. Earlier titles stay private.
    pub fn words(&self, _: &Vocabulary) -> OwnWords {
        let mut offers = self.offers.clone();
        offers.titles = Vec::from_iter(title::publishable(&self.own_title));
        // No keyword may say what only the owner ticks.
        let is_left_out = |keyword: &str| {
            let jobs = self.jobs.iter().filter(|job| has_words(&job.title, keyword));
            let is_mentioned = |id: &SkillId| self.skills.iter().any(|one| one.skill == *id);
            jobs.map(|job| job.is_stated).max() == Some(false)
                || licence::named(keyword).is_some_and(|one| is_mentioned(&one.id))
        };
        offers.keywords.retain(|keyword| !is_left_out(keyword));
        offers.proposed(1)
    }

    /// Her own words with the proposed ones that fit beside them. A title of hers stays the only one.
    pub(super) fn words_beside(
        &self,
        held: &OwnWords,
        declined: &Declined,
        vocabulary: &Vocabulary,
    ) -> OwnWords {
        let proposed = self.words(vocabulary);
        let titles = if held.titles().is_empty() { proposed.titles() } else { held.titles() };
        let mut words = OwnWords::new(titles, held.keywords()).unwrap_or_else(|_| held.clone());
        for keyword in proposed.keywords().iter().filter(|keyword| !declined.has(keyword)) {
            if let Ok(more) =
                OwnWords::new(words.titles(), &[words.keywords(), std::slice::from_ref(keyword)].concat())
            {
                words = more;
            }
        }
        words
    }

    /// The licences of the main occupation in the owner's country, those that the law requires first.
    pub fn usual_licences(&self) -> Vec<&'static SkillId> {
        let Some(occupation) = &self.title else { return Vec::new() };
        let region = self.town.map(|town| town.region().to_string());
        let is_here = |country: &str| region.as_ref().is_some_and(|region| region.starts_with(country));
        let mut usual: Vec<_> = licence::all()
            .iter()
            .filter(|one| one.occupations.contains(occupation) && one.country.is_none_or(is_here))
            .collect();
        usual.sort_by_key(|one| (!one.is_statutory, one.country.is_none()));
        usual.into_iter().take(LICENCES_OFFERED).map(|one| &one.id).collect()
    }

    /// The number of skills that the CV states.
    pub fn stated(&self) -> usize {
        self.skills.iter().filter(|skill| skill.is_stated).count()
    }

    fn add_cv(&mut self, cv: &Claims) {
        for claim in &cv.skills {
            let words = claim.sentence.as_deref().unwrap_or(&claim.name);
            match &claim.skill {
                None => self.unread.push(claim.name.clone()),
                Some(id) if id.is_occupation() => {
                    self.add_job(words, id, claim.rating().counted(), claim.is_stated());
                }
                Some(id) if claim.is_guess => {
                    if self.skills.iter().all(|known| known.skill != *id) {
                        let (skill, words) = (id.clone(), words.to_owned());
                        self.skills.push(DraftSkill {
                            skill,
                            level: None,
                            name: claim.name.clone(),
                            words,
                            is_stated: false,
                            is_guess: true,
                        });
                    }
                }
                Some(id) => self.offer(id, claim.level, (&claim.name, words), !claim.is_drafted),
            }
        }
        if let Some(other) = &cv.other_work {
            self.add_job("", other, Level::MIN, false);
        }
        self.town = self.town.or(cv.town);
        self.travel_km = self.travel_km.or(cv.travel_km);
        self.experience = self.experience.take().or_else(|| cv.career.experience.clone());
        self.latest_role = self.latest_role.take().or_else(|| cv.career.latest_role.clone());
        self.education = self.education.take().or_else(|| cv.career.education.clone());
        for name in cv.career.employers.names() {
            self.employers.add(name.clone(), cv.career.employers.latest.contains(name));
        }
        if self.languages.is_empty() {
            self.languages.clone_from(&cv.languages);
            self.fluency.clone_from(&cv.career.fluency);
        }
        self.unread.extend(cv.unread.iter().cloned());
        if self.offers.is_empty() {
            self.offers = cv.offers.clone();
        } else {
            self.offers.words.fill(cv.offers.words.terms());
        }
        self.ignored.extend(cv.ignored.iter().cloned());
        self.is_cut |= cv.cut;
    }

    fn add_job(&mut self, title: &str, id: &SkillId, level: Level, is_stated: bool) {
        if self.jobs.iter().flat_map(|job| &job.occupations).any(|(known, _)| known == id) {
            return;
        }
        let occupation = (id.clone(), level);
        match self.jobs.iter_mut().find(|job| job.title == title && !title.is_empty()) {
            Some(job) if job.is_stated == is_stated => job.occupations.push(occupation),
            // Guessed readings of a stated title get a line under their own name.
            known => {
                let title = if known.is_some() { String::new() } else { title.to_owned() };
                self.jobs.push(DraftJob { title, occupations: vec![occupation], is_stated });
            }
        }
    }

    /// Takes the CV's first job as the main one.
    fn file(&mut self, cv: &Claims, vocabulary: &Vocabulary) {
        self.own_title = cv.offers.titles.first().cloned().unwrap_or_default();
        let main = self.jobs.first();
        self.title = main.filter(|job| job.is_stated).map(|job| job.occupations[0].0.clone());
        self.other_work.clone_from(&cv.other_work);
        if !self.own_title.is_empty() {
            let occupation = self.title.as_ref().and_then(|id| vocabulary.occupation(id));
            // `Staff Engineer` is the name of one occupation, which is not the one that it is read as.
            let is_named = || {
                let filing = Filing::of(&self.own_title, Some(cv.language), vocabulary);
                filing.is_certain && filing.occupation == self.title
            };
            let is_settled = occupation.is_some_and(|occupation| {
                self.skills.iter().any(|one| title::supports(&one.skill, occupation, vocabulary))
                    || is_named()
            });
            self.is_uncertain = !is_settled;
            // After a CV a phone has the embeddings too.
            let read = titles::read(&self.own_title, None).occupations;
            self.choices = read.into_iter().map(|(id, _)| id).collect();
        }
        // An unstated reading of the title is one more answer to the question where it is filed.
        if self.title.is_none() && !self.jobs.is_empty() && !self.own_title.is_empty() {
            let read = self.jobs.remove(0).occupations.into_iter().map(|(id, _)| id);
            let new: Vec<SkillId> = read.filter(|id| !self.choices.contains(id)).collect();
            self.choices.extend(new);
        }
    }

    fn offer(&mut self, skill: &SkillId, level: Option<Level>, (name, words): (&str, &str), is_stated: bool) {
        if self.title.as_ref() != Some(skill) && self.skills.iter().all(|known| known.skill != *skill) {
            self.skills.push(DraftSkill {
                skill: skill.clone(),
                level,
                name: name.to_owned(),
                words: words.to_owned(),
                is_stated,
                is_guess: false,
            });
        }
    }
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Saves a profile. Nothing is saved if it adds to more claims than can be published.
    #[doc(hidden)]
    pub async fn save_profile(&self, profile: ConfirmedProfile) -> Result<(), Error> {
        let ConfirmedProfile { claims, shown, decided, terms, particulars, place, words, list, introduction } =
            profile;
        let place = Place { travel_km: particulars.travel_km.or(place.travel_km), ..place };
        let (words, list) = (self.edited_words(&words).await?, self.edited_list(&list).await?);
        let held = self.profile(ProfileOrder::default()).await?.claims;
        let is_dropped = |id: &SkillId| shown.contains(id) && claims.iter().all(|(kept, _)| kept != id);
        let (dropped, kept): (Vec<&SkillId>, Vec<&SkillId>) =
            held.iter().map(|row| &row.skill).partition(|id| is_dropped(id));
        let added: Vec<&SkillId> = claims.iter().map(|(id, _)| id).filter(|id| !kept.contains(id)).collect();
        let titles = kept.iter().chain(&added).filter(|id| id.is_occupation()).count();
        if !added.is_empty() && (kept.len() + added.len() > CLAIMS_MAX || titles > OCCUPATIONS_MAX) {
            let message =
                format!("a profile holds at most {CLAIMS_MAX} claims, {OCCUPATIONS_MAX} of them occupations");
            return Err(Error::new(Exit::Usage, message, "leave some out").with_code(Code::PROFILE_FULL));
        }
        let changed = claims
            .iter()
            .filter(|(id, rating)| !held.iter().any(|row| row.skill == *id && row.rating() == *rating));
        let order = ProfileOrder {
            terms: Some(terms),
            particulars: Some(particulars),
            claim: changed.map(|(id, rating)| (id.to_string(), *rating)).collect(),
            drop: dropped.iter().map(ToString::to_string).collect(),
        };
        self.profile(order).await?;
        self.store_list(list).await?;
        self.note_declined(&decided).await?;
        self.store_words(words).await?;
        self.store_introduction(introduction).await?;
        self.set_place(place).await.map(drop)
    }
}
