//! From a job advert to a draft of the job, with a few required skills and the rest preferred.

use knackmesh_protocol::{
    extraction::{Extraction, Genre, Importance, advert_clauses, extract},
    growth::Need,
    limits::{NEED_SKILLS_MAX, ROLE_NEEDS_MAX},
    linking::Linker,
    place::{self, Hours},
    role::{Role, RoleDraft},
    skill::{Level, SkillId, Tier},
    summary::Terms,
    terms::{Availability, Language, WorkMode},
    text::shown,
    titles,
    vocabulary::{Vocabulary, licence},
};

use super::{
    Jobs, PostingOptions, advert_facts,
    inputs::Input,
    job_files::{NeedLine, Noted, RoleFile, is_role_json, nothing_in, occupation, parsed},
};
use crate::{
    api::{Code, Error, Exit, jobs::Advert},
    clock::now,
    taxonomies::german,
};

/// Duties count as required only up to this many requirements: more leave almost nobody.
const REQUIRED_MAX: usize = 5;
/// Words are compared by so many letters, which makes `nurse` and `nursing` one.
const STEM_LETTERS: usize = 4;

const MODES: [(WorkMode, &[&str]); 2] = [
    (WorkMode::Remote, &["fully remote", "100% remote", "100 % remote", "(remote)", "location: remote"]),
    (WorkMode::Hybrid, &["hybrid work", "hybrid role", "(hybrid)", "hybrides arbeiten"]),
];

/// A requirement before it is known whether it is required.
struct Asked {
    any_of: Vec<SkillId>,
    level: Level,
    importance: Importance,
}

impl Jobs<'_> {
    /// Reads a job advert, a job file or a lone job title.
    ///
    /// # Errors
    /// [`Code::ADVERT_WITHOUT_SKILLS`] when it names no occupation and no skill; when the input is no readable document.
    pub fn read_advert(&self, input: &Input, vocabulary: &Vocabulary) -> Result<Advert, Error> {
        let (text, notes) = input.text()?;
        if is_role_json(&text) {
            return Ok(Advert::of_role(&parsed(&text, &input.name, vocabulary)?.role(vocabulary)?));
        }
        let mut advert = read(text, &mut Linker::new(), vocabulary);
        advert.unread.extend(notes);
        let is_empty =
            advert.occupation.is_none() && advert.required.is_empty() && advert.preferred.is_empty();
        if is_empty { Err(nothing_in(&input.name)) } else { Ok(advert) }
    }

    /// As [`Jobs::read_advert`], as a job file with its details. A job file stays as it is, with its page and issuers.
    #[doc(hidden)]
    pub fn draft_posting(
        &self,
        input: &Input,
        vocabulary: &Vocabulary,
    ) -> Result<(Noted, PostingOptions), Error> {
        if is_role_json(&input.text()?.0) {
            return Ok((self.role_in(input, vocabulary)?, PostingOptions::default()));
        }
        let advert = self.read_advert(input, vocabulary)?;
        let (town, hours, closes) = (advert.town, advert.hours, advert.closes);
        let noted = Noted { role: advert.role_file(vocabulary), notes: advert.unread, is_guess: false };
        Ok((noted, PostingOptions { town, hours, closes, text: advert.text, ..PostingOptions::default() }))
    }
}

impl Advert {
    fn of_role(role: &Role) -> Advert {
        let mut required = role.must().to_vec();
        let occupation = required.iter().position(|need| need.skill().is_occupation());
        Advert {
            title: role.title().to_owned(),
            occupation: occupation.map(|at| required.remove(at).skill().clone()),
            pay: role.pay().cloned(),
            required,
            preferred: role.nice().to_vec(),
            languages: role.terms().languages.clone(),
            modes: role.terms().modes.clone(),
            ..Advert::default()
        }
    }

    fn draft(&self) -> RoleDraft {
        let occupation = self.occupation.clone().map(Need::of);
        let region = self.town.map(|town| town.region());
        RoleDraft {
            title: self.title.clone(),
            must: occupation.into_iter().chain(self.required.iter().cloned()).collect(),
            nice: self.preferred.clone(),
            terms: Terms {
                region,
                languages: self.languages.clone(),
                modes: self.modes.clone(),
                available: None,
            },
            pay: self.pay.clone(),
            ..RoleDraft::default()
        }
    }

    /// The role that is posted for it: the occupation and the required skills are its musts.
    ///
    /// # Errors
    /// [`Code::INVALID_ROLE`] when it has no title or requires nothing, or a part exceeds its limit.
    pub fn role(&self) -> Result<Role, Error> {
        Role::try_from(self.draft()).map_err(|e| {
            let hint = "give the job a title, and an occupation or a required skill";
            Error::new(Exit::Usage, format!("this is not a valid job: {e}"), hint)
                .with_code(Code::INVALID_ROLE)
        })
    }

    /// The same as a job file, which need not be valid yet.
    fn role_file(&self, vocabulary: &Vocabulary) -> RoleFile {
        let RoleDraft { title, must, nice, terms, pay, .. } = self.draft();
        let lines =
            |needs: Vec<Need>| needs.iter().map(|need| NeedLine::of(need, None, vocabulary)).collect();
        RoleFile { title, must: lines(must), nice: lines(nice), terms, pay, ..RoleFile::default() }
    }
}

pub(super) fn read(text: String, linker: &mut Linker, vocabulary: &Vocabulary) -> Advert {
    let mut found = extract(&text, Genre::Advert, linker, vocabulary);
    add_german(&mut found, &text);
    let (town, lower) = (place::in_text(&text), text.to_lowercase());
    let title = advert_facts::title(&found.title, town);
    let mut advert = Advert {
        occupation: occupation_of(&title, &found, vocabulary),
        town,
        pay: advert_facts::read_pay(&text),
        hours: Hours::in_text(&text),
        closes: advert_facts::closing_date(&text, Availability::from_now(now())),
        modes: MODES
            .iter()
            .filter(|(_, cues)| cues.iter().any(|cue| lower.contains(cue)))
            .map(|one| one.0)
            .collect(),
        ..Advert::default()
    };
    let mut asked: Vec<Asked> = Vec::new();
    for one in proposals(&found) {
        if let Some(language) = language(&one.any_of[0], vocabulary) {
            advert.languages.extend(Some(language).filter(|_| one.importance != Importance::Preferred));
        } else if let Some(known) = asked.iter_mut().find(|known| is_duplicate(known, &one, vocabulary)) {
            known.importance = known.importance.min(one.importance);
            known.any_of.extend(one.any_of);
        } else {
            asked.push(one);
        }
    }
    advert.languages.sort();
    advert.languages.dedup();
    advert.unread = found.unread;
    advert.unread.extend(found.is_cut.then(|| "the text is too long: its end was not read".to_owned()));
    divide(asked, &mut advert, vocabulary);
    let named = || advert.occupation.as_ref().map(|id| vocabulary.label(id).to_owned());
    advert.title = Some(title).filter(|title| !title.is_empty()).or_else(named).unwrap_or_default();
    Advert { text, ..advert }
}

fn occupation_of(title: &str, found: &Extraction, vocabulary: &Vocabulary) -> Option<SkillId> {
    let read =
        found.occupations.first().filter(|_| titles::is_title(&found.title)).map(|one| one.skill.clone());
    let named = || occupation(title, vocabulary).ok().map(|(occupation, _)| occupation.id.clone());
    german::occupation(title).filter(|_| found.language != "en").cloned().or(read).or_else(named)
}

/// Heaviest first.
fn proposals(found: &Extraction) -> Vec<Asked> {
    let mut all: Vec<Asked> = Vec::new();
    for one in &found.skills {
        let any_of = std::iter::once(&one.skill).chain(&one.alternatives).cloned().collect();
        let level = one.level.filter(|_| !licence::is_exact(&one.skill)).unwrap_or(Level::MIN);
        all.push(Asked { any_of, level, importance: one.importance });
    }
    all
}

/// The extractor reads only English prose, so German skill names are looked up.
pub(super) fn add_german(found: &mut Extraction, text: &str) {
    let clauses = if found.language == "de" { advert_clauses(text) } else { Vec::new() };
    for (clause, importance) in clauses {
        german_choices(&clause).into_iter().for_each(|any_of| found.require(any_of, importance, &clause));
    }
}

/// The skills that a German clause names. Those that only `oder` separates are alternatives.
fn german_choices(clause: &str) -> Vec<Vec<SkillId>> {
    let (mut choices, mut rest) = (Vec::<Vec<SkillId>>::new(), clause);
    for mention in german::skills_in(clause).into_iter().filter(|mention| !mention.id.is_occupation()) {
        let (between, after) = rest.split_once(mention.words.as_str()).unwrap_or(("", rest));
        let is_alternative = matches!(between.trim(), "oder" | "oder in" | "oder mit" | "bzw." | "und/oder");
        match choices.last_mut().filter(|_| is_alternative) {
            Some(any_of) => any_of.push(mention.id),
            None => choices.push(vec![mention.id]),
        }
        rest = after;
    }
    choices
}

/// Profiles state languages apart from skills. A short name such as `Go` is a language's code by chance.
fn language(skill: &SkillId, vocabulary: &Vocabulary) -> Option<Language> {
    let label = vocabulary.label(skill);
    place::language(label).found().filter(|_| label.len() > 3)
}

/// The stems of a skill's name after its verb.
fn object(skill: &SkillId, vocabulary: &Vocabulary) -> Vec<String> {
    stems(vocabulary.label(skill)).skip(1).collect()
}

fn stems(label: &str) -> impl Iterator<Item = String> {
    label.split_whitespace().map(|word| word.to_lowercase().chars().take(STEM_LETTERS).collect())
}

/// Whether each stands in for the other, or they differ only in their verb: `plan nursing care`, `implement nursing care`.
fn is_duplicate(known: &Asked, other: &Asked, vocabulary: &Vocabulary) -> bool {
    let (a, b) = (&known.any_of[0], &other.any_of[0]);
    let stands_in = |a, b| vocabulary.counts_for(a, b).is_some_and(|relation| relation.is_substitute());
    let is_task =
        |id| vocabulary.label(id).starts_with(char::is_lowercase) && object(id, vocabulary).len() > 1;
    let is_same_task = is_task(a) && is_task(b) && object(a, vocabulary) == object(b, vocabulary);
    known.any_of.contains(b) || (stands_in(a, b) && stands_in(b, a)) || is_same_task
}

/// Licences come first, then stated requirements, then duties. A duty that only restates the occupation comes last.
fn divide(mut asked: Vec<Asked>, advert: &mut Advert, vocabulary: &Vocabulary) {
    let job: Vec<String> = advert.occupation.iter().flat_map(|id| stems(vocabulary.label(id))).collect();
    asked.sort_by_cached_key(|one| {
        let object = object(&one.any_of[0], vocabulary);
        let restates = !object.is_empty() && object.iter().all(|stem| job.contains(stem));
        let is_preferred = one.importance == Importance::Preferred;
        (is_preferred, !licence::is_exact(&one.any_of[0]), one.importance, restates)
    });
    for Asked { mut any_of, level, importance } in asked {
        let mut left_out = any_of.split_off(any_of.len().min(NEED_SKILLS_MAX));
        // What the advert requires stays required. One need of a role is its occupation.
        let most = if importance == Importance::Required { ROLE_NEEDS_MAX - 1 } else { REQUIRED_MAX };
        let is_required = importance != Importance::Preferred && advert.required.len() < most;
        let list = if is_required { &mut advert.required } else { &mut advert.preferred };
        if list.len() < ROLE_NEEDS_MAX {
            list.extend(Need::new(any_of.remove(0), any_of, level, Tier::Claimed));
        } else {
            left_out.append(&mut any_of);
        }
        advert.unread.extend(left_out.iter().map(|skill| shown(vocabulary.label(skill))));
    }
}
