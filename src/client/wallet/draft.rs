//! A profile that is proposed from a CV or a job title, and saving what its owner confirmed.

use std::cmp::Reverse;

use knackmesh_protocol::{
    keywords::Offers,
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX},
    linking::Embedding,
    place::{Hours, Town},
    skill::{Level, SkillId},
    summary::Terms,
    terms::Language,
    vocabulary::{Kind, Vocabulary},
};
use serde::{Deserialize, Serialize};

use super::{Claims, ImportOutcome, ImportReport, Wallet, profile::WordsEdit};
use crate::{
    api::{Code, Error, Exit, ProfileOrder, place::Place},
    taxonomies::german,
};

/// An occupation's everyday skills are offered if a CV yields fewer than this, and so many of them.
const EVERYDAY: usize = 15;
/// The cosine with an occupation, in thousandths, from which a common skill is offered although ESCO does not list it.
const NEAR: i32 = 250;
/// What a common skill gains on that cosine.
const COMMON_BONUS: i32 = 400;
/// Skills that merely repeat the job title, such as "nursing principles", of which so many are offered.
const NAMESAKES: usize = 2;

/// What the owner is asked to confirm. It quotes the CV, so it is never stored in a home.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ProfileDraft {
    /// The main occupation.
    pub title: Option<SkillId>,
    /// Where the two latest jobs are different work: the occupation that the owner may choose instead.
    pub other_work: Option<SkillId>,
    pub skills: Vec<DraftSkill>,
    pub town: Option<Town>,
    pub travel_km: Option<u32>,
    pub hours: Option<Hours>,
    pub languages: Vec<Language>,
    /// Listed skills that were not recognised.
    pub unread: Vec<String>,
    /// Job titles and keywords in the CV's words.
    pub offers: Offers,
    /// Personal details, which were not read.
    pub ignored: Vec<String>,
    /// Whether the end of a CV was not read.
    pub is_cut: bool,
}

/// A skill, licence or further occupation.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct DraftSkill {
    pub skill: SkillId,
    /// Only a level that the CV states.
    pub level: Option<Level>,
    /// The words that it came from; empty for an everyday skill of the occupation.
    pub words: String,
    /// Whether the CV says that its owner has it.
    pub is_stated: bool,
    /// Whether it is unclear that the words are about its owner.
    pub is_guess: bool,
}

/// A profile as its owner confirmed it.
#[derive(Clone, Debug)]
pub struct ConfirmedProfile {
    pub claims: Vec<(SkillId, Level)>,
    /// What was shown to the owner. These are removed unless they are in `claims`; all other claims stay.
    pub shown: Vec<SkillId>,
    pub terms: Terms,
    pub place: Place,
    pub words: WordsEdit,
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
                ImportOutcome::Claims(claims) => draft.add_cv(claims, vocabulary),
                ImportOutcome::Imported(imported) => {
                    for suggestion in &imported.row.suggestions {
                        draft.offer(&suggestion.skill, None, &suggestion.words, false);
                    }
                }
                _ => {}
            }
        }
        if draft.stated() < EVERYDAY {
            draft.add_everyday(vocabulary, true);
        }
        (draft.title.is_some()
            || !draft.skills.is_empty()
            || !draft.languages.is_empty()
            || !draft.offers.is_empty())
        .then_some(draft)
    }

    /// An occupation with its everyday skills, for somebody without a CV.
    pub fn of_title(occupation: SkillId, vocabulary: &Vocabulary) -> ProfileDraft {
        let mut draft = ProfileDraft { title: Some(occupation), ..ProfileDraft::default() };
        // Without a CV, a browser downloads no embeddings.
        draft.add_everyday(vocabulary, !crate::system::is_browser());
        draft
    }

    /// The number of skills that the CV states.
    pub fn stated(&self) -> usize {
        self.skills.iter().filter(|skill| skill.is_stated).count()
    }

    fn add_cv(&mut self, cv: &Claims, vocabulary: &Vocabulary) {
        for claim in &cv.skills {
            let words = claim.sentence.as_deref().unwrap_or(&claim.name);
            match &claim.skill {
                None => self.unread.push(claim.name.clone()),
                Some(id) if claim.is_guess => {
                    if self.skills.iter().all(|known| known.skill != *id) {
                        let (skill, words) = (id.clone(), words.to_owned());
                        self.skills.push(DraftSkill {
                            skill,
                            level: None,
                            words,
                            is_stated: false,
                            is_guess: true,
                        });
                    }
                }
                Some(id) if id.is_occupation() && self.title.is_none() => {
                    (self.title, self.other_work) = (Some(id.clone()), cv.other_work.clone());
                }
                Some(id) if self.other_work.as_ref() == Some(id) => {
                    self.offer(id, Some(Level::MIN), words, false)
                }
                // The level of an occupation is only a guess from its place in the work history.
                Some(id) if id.is_occupation() => self.offer(id, None, words, false),
                Some(_)
                    if claim.working_language(vocabulary).is_some_and(|one| cv.languages.contains(&one)) => {}
                Some(id) => self.offer(id, claim.level, words, !claim.is_drafted),
            }
        }
        self.town = self.town.or(cv.town);
        self.travel_km = self.travel_km.or(cv.travel_km);
        self.hours = self.hours.or(cv.hours);
        if self.languages.is_empty() {
            self.languages.clone_from(&cv.languages);
        }
        self.unread.extend(cv.unread.iter().cloned());
        if self.offers.is_empty() {
            self.offers = cv.offers.clone();
        }
        self.ignored.extend(cv.ignored.iter().cloned());
        self.is_cut |= cv.cut;
    }

    fn offer(&mut self, skill: &SkillId, level: Option<Level>, words: &str, is_stated: bool) {
        if self.title.as_ref() != Some(skill) && self.skills.iter().all(|known| known.skill != *skill) {
            self.skills.push(DraftSkill {
                skill: skill.clone(),
                level,
                words: words.to_owned(),
                is_stated,
                is_guess: false,
            });
        }
    }

    /// Offers the skills nearest to the occupation. ESCO's lists are long and abstract, so common skills go first:
    /// those that ship with a German name.
    fn add_everyday(&mut self, vocabulary: &Vocabulary, has_embeddings: bool) {
        let Some(occupation) = self.title.as_ref().and_then(|id| vocabulary.occupation(id)) else { return };
        let work = has_embeddings.then(|| Embedding::of_concept(&occupation.id, vocabulary));
        let essential = vocabulary.essential(occupation).count();
        let listed: Vec<&SkillId> = vocabulary
            .essential(occupation)
            .chain(vocabulary.optional(occupation))
            .map(|skill| &skill.id)
            .collect();
        let mut ranked = Vec::new();
        for skill in
            vocabulary.skills().iter().filter(|skill| !matches!(skill.kind, Kind::Group | Kind::Language))
        {
            let (is_listed, is_common) = (
                listed.contains(&&skill.id),
                skill.kind != Kind::Knowledge && german::label(&skill.id).is_some(),
            );
            if (is_listed || is_common) && self.skills.iter().all(|known| known.skill != skill.id) {
                let cosine = match &work {
                    Some(work) => work.cosine(&Embedding::of_concept(&skill.id, vocabulary)),
                    // Essential ones first, and of these the plainest.
                    None => {
                        i32::from(listed[..essential].contains(&&skill.id)) * NEAR - skill.label.len() as i32
                    }
                };
                if is_listed || cosine >= NEAR {
                    ranked.push((
                        Reverse(cosine + i32::from(is_common) * COMMON_BONUS),
                        &skill.id,
                        &skill.label,
                    ));
                }
            }
        }
        ranked.sort_unstable();
        let stem: String = occupation.label.chars().take(4).collect();
        let mut namesakes = 0;
        ranked.retain(|(.., label)| {
            let is_namesake = label.split(' ').any(|word| word.starts_with(&stem));
            namesakes += usize::from(is_namesake);
            !is_namesake || namesakes <= NAMESAKES
        });
        for (_, skill, _) in ranked.into_iter().take(EVERYDAY) {
            self.offer(skill, None, "", false);
        }
    }
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Saves a profile. Nothing is saved if it adds to more claims than can be published.
    #[doc(hidden)]
    pub async fn save_profile(&self, profile: ConfirmedProfile) -> Result<(), Error> {
        let ConfirmedProfile { claims, shown, terms, place, words, introduction } = profile;
        let words = self.edited_words(&words).await?;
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
            .filter(|(id, level)| !held.iter().any(|row| row.skill == *id && row.level == Some(*level)));
        let order = ProfileOrder {
            terms: Some(terms),
            claim: changed.map(|(id, level)| (id.to_string(), *level)).collect(),
            drop: dropped.iter().map(ToString::to_string).collect(),
        };
        self.profile(order).await?;
        self.store_words(words).await?;
        self.store_introduction(introduction).await?;
        self.set_place(place).await.map(drop)
    }
}
