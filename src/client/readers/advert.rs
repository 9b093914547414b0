//! The one reader of job adverts. The query, the saved job, the posting and the gap all derive from its [`Advert`].

mod ambiguity;
pub(crate) mod facts;
mod licences;
mod lines;
mod location;
pub(crate) mod pay;
pub mod query;
mod quotes;

use std::{collections::BTreeMap, ops::Range};

use knackmesh_protocol::{
    extraction::{Extraction, Genre, Importance, Proposal, advert_clauses, extract},
    growth::Need,
    limits::{ADVERT_READ_BYTES_MAX, NEED_SKILLS_MAX, ROLE_NEEDS_MAX},
    linking::Linker,
    place,
    role::{Draft, Drafted, Omissions, RoleDraft},
    skill::SkillId,
    terms::Language,
    text::shown,
    titles,
    vocabulary::{Kind, Meaning, Vocabulary, licence},
};

use super::job_file::{NeedLine, RoleFile, is_role_json, occupation, parsed};
use crate::{
    api::{
        Code, Error, Exit,
        jobs::{Advert, AdvertAnswer, AdvertQuestion, Doubt},
    },
    clock::today,
    jobs::inputs::Input,
    readers::money::has,
    taxonomies::german,
};

/// A line with a closing date says nothing else up to this length.
const LABEL_BYTES_MAX: usize = 64;

/// An advert with what a person needs to check it: where its requirements come from, and what was left out.
#[derive(Default)]
pub struct Reading {
    pub advert: Advert,
    /// The sentence that names each requirement.
    sources: BTreeMap<SkillId, String>,
    /// [`Advert::unread`] as sentences, and the other limits of this reading.
    pub(crate) notes: Vec<String>,
}

impl Reading {
    /// Reads a job advert, a job file or a lone job title. It may name nothing.
    pub fn of(input: &Input, linker: &mut Linker, vocabulary: &Vocabulary) -> Result<Reading, Error> {
        let (text, skipped) = input.advert()?;
        if is_role_json(&text) {
            let advert = Advert::of_role(&parsed(&text, &input.name, vocabulary)?.role(vocabulary)?);
            return Ok(Reading { advert, ..Reading::default() });
        }
        check_length(&text)?;
        let mut reading = Reading::of_text(text, linker, vocabulary);
        reading.advert.unread.extend(skipped.clone());
        reading.notes.extend(skipped);
        Ok(reading)
    }

    /// The same, of an input that must name an occupation or a skill.
    pub(crate) fn of_job(input: &Input, vocabulary: &Vocabulary) -> Result<Reading, Error> {
        let reading = Reading::of(input, &mut Linker::new(), vocabulary)?;
        reading.advert.check_searchable()?;
        Ok(reading)
    }

    /// Reads the start of a text that is too long, so that one entry does not stop a feed.
    pub(crate) fn of_text(mut text: String, linker: &mut Linker, vocabulary: &Vocabulary) -> Reading {
        let is_cut = text.len() > ADVERT_READ_BYTES_MAX;
        let end = (0..=text.len().min(ADVERT_READ_BYTES_MAX)).rfind(|at| text.is_char_boundary(*at));
        text.truncate(end.unwrap_or_default());
        let own = lines::without_board(&text);
        let mut found = extract(&own, Genre::Advert, linker, vocabulary);
        found.is_cut |= is_cut;
        add_german(&mut found, &own);
        let mut reading = Reading::default();
        reading.read_facts(&mut found, text);
        reading.read_languages(&mut found, vocabulary);
        relax_remarks(&mut found);
        let doubtful = licences::relax(&mut found);
        accept_practice(&mut found, vocabulary);
        let drafted = Draft::of_advert(&found, vocabulary);
        let without = ambiguity::without_title(&mut found, &drafted.0, &reading.advert.title, vocabulary);
        let is_ambiguous = without.is_some();
        reading.read_requirements(&found, without.unwrap_or(drafted), vocabulary);
        reading.quote(&found, &doubtful);
        reading.ask_for_occupation(&found, is_ambiguous);
        reading.advert.title = facts::with_endings(&reading.advert.title, &found.title);
        reading
    }

    fn quote(&mut self, found: &Extraction, doubtful: &[usize]) {
        let advert = &mut self.advert;
        advert.wordings = quotes::wordings(advert, &found.passages);
        let mut quotes = quotes::uncompared(advert, found, doubtful);
        quotes.retain(|quote| !is_closing_date(&quote.text, &advert.text));
        advert.set_conditions(quotes.iter().map(|quote| quote.text.clone()).collect());
        for quote in quotes {
            advert.offer_names(&quote.text, quote.names);
        }
        let is_noted = |text: &String| {
            advert
                .unread
                .iter()
                .any(|line| line.starts_with(text.as_str()) || text.starts_with(line.as_str()))
        };
        let others = advert.uncompared().into_iter().filter(|text| !is_noted(text));
        self.notes.extend(others.map(|text| format!("not compared: {text}")));
    }

    /// Offers the readings of the title, and then the closest occupations.
    fn ask_for_occupation(&mut self, found: &Extraction, is_ambiguous: bool) {
        let advert = &mut self.advert;
        if advert.occupation.is_some() {
            return;
        }
        let closest = titles::closest(&advert.title, Some(found.language), facts::QUESTION_ANSWERS);
        let readings = if is_ambiguous { facts::QUESTION_ANSWERS } else { facts::QUESTION_ANSWERS / 2 };
        let read = found.occupations.iter().take(readings).map(|one| one.skill.clone());
        let mut offered = Vec::new();
        for id in read.chain(closest) {
            offered.extend((!offered.contains(&id) && offered.len() < facts::QUESTION_ANSWERS).then_some(id));
        }
        let answers = offered.iter().cloned().map(AdvertAnswer::Occupation).collect();
        if is_ambiguous {
            advert.weights.meanings = offered;
        }
        let (doubt, line) = (Doubt::Occupation, advert.sources.title);
        advert.questions.push(AdvertQuestion { doubt, line, answers });
    }

    /// The job as a file, which need not be valid yet.
    pub(crate) fn role_file(&self, vocabulary: &Vocabulary) -> RoleFile {
        let RoleDraft { title, must, nice, terms, pay, .. } = self.advert.draft();
        let line = |need: &Need| NeedLine::of(need, self.sources.get(need.skill()).cloned(), vocabulary);
        let [must, nice] = [must, nice].map(|needs| needs.iter().map(line).collect());
        RoleFile { title, must, nice, terms, pay, ..RoleFile::default() }
    }

    fn read_facts(&mut self, found: &mut Extraction, text: String) {
        self.advert = facts::read(text, &found.title, found.language, &found.aside, today());
        found.unread.retain(|clause| !is_closing_date(clause, &self.advert.text));
        if found.language != "en" {
            let skills = if found.language == "de" { ", common skills" } else { "" };
            self.notes.push(format!(
                "the advert is not in English: only its title, licences{skills} and product names were read"
            ));
        }
        if found.title.is_empty() {
            self.notes.push("no job title was found: put it on the first line".to_owned());
        }
    }

    fn read_languages(&mut self, found: &mut Extraction, vocabulary: &Vocabulary) {
        let mut names = Vec::new();
        found.skills.retain(|one| {
            let Some(language) = language(&one.skill, vocabulary) else { return true };
            let required = Some(language).filter(|_| one.importance != Importance::Preferred);
            let weight = if required.is_some() { 2 * one.weight } else { one.weight };
            self.advert.languages.extend(required.iter().cloned());
            self.advert.weights.languages.push((one.skill.clone(), weight, required));
            names.push(vocabulary.label(&one.skill).to_owned());
            false
        });
        self.advert.languages.sort();
        self.advert.languages.dedup();
        self.notes.extend(
            (!names.is_empty())
                .then(|| format!("read as languages, not as required skills: {}", names.join(", "))),
        );
    }

    fn read_requirements(
        &mut self,
        found: &Extraction,
        drafted: (Draft, Omissions),
        vocabulary: &Vocabulary,
    ) {
        let (Draft { mut must, nice, .. }, omissions) = drafted;
        let source = |one: &Drafted| (one.need.skill().clone(), one.because.clone());
        self.sources = must.iter().chain(&nice).map(source).collect();
        let read =
            must.first().is_some_and(|one| one.need.skill().is_occupation()).then(|| must.remove(0).need);
        let advert = &mut self.advert;
        [advert.required, advert.preferred] =
            [must, nice].map(|list| list.into_iter().map(|one| one.need).collect());

        let is_doubtful = titles::is_title(&found.title) && !found.occupations.is_empty();
        let named =
            || Some(occupation(&advert.title, vocabulary).ok().filter(|_| !is_doubtful)?.0.id.clone());
        let german = if found.language == "en" { None } else { german::occupation(&advert.title).cloned() };
        advert.occupation = german.or(read.as_ref().map(|need| need.skill().clone())).or_else(named);
        if advert.title.is_empty() {
            advert.title = advert.occupation.iter().map(|id| vocabulary.label(id)).collect();
        }
        (advert.weights.headline, advert.weights.occupation) = (found.title.clone(), read);
        advert.weights.occupations =
            found.occupations.iter().map(|one| (one.skill.clone(), one.weight)).collect();
        let asked = found.skills.iter().filter(|one| self.sources.contains_key(&one.skill));
        // What was looked up in another language has no line of its own.
        let line = |one: &Proposal| {
            advert.text.lines().zip(1..).skip(one.line - 1).find(|(text, _)| text.contains(&one.words))
        };
        advert.sources.skills = asked
            .clone()
            .map(|one| (one.skill.clone(), line(one).map_or(one.line, |(_, number)| number)))
            .collect();
        // A duty is no must-have, and ranks like one.
        let weight = |one: &Proposal| {
            let is_preferred = advert.preferred.iter().any(|need| *need.skill() == one.skill);
            if is_preferred && one.importance != Importance::Preferred { 2 * one.weight } else { one.weight }
        };
        advert.weights.skills = asked.map(|one| (one.skill.clone(), weight(one))).collect();

        self.notes.extend(omissions.unread.iter().map(|line| format!("not understood: {}", shown(line))));
        let past_limit =
            Vec::from_iter(omissions.past_limit.iter().map(|skill| shown(vocabulary.label(skill))));
        let limit = format!("{ROLE_NEEDS_MAX} requirements with {NEED_SKILLS_MAX} alternatives each");
        self.notes.extend(
            (!past_limit.is_empty()).then(|| format!("past the limit of {limit}: {}", past_limit.join("; "))),
        );
        let cut = omissions.is_cut.then(|| "the text is too long: its end was not read".to_owned());
        self.notes.extend(cut.clone());
        advert.unread = omissions.unread.into_iter().chain(cut).chain(past_limit).collect();
    }
}

/// Whether a clause of an advert is its closing date. The dot of `14. März` splits that line into two clauses.
fn is_closing_date(clause: &str, advert: &str) -> bool {
    let closes = |line: &str| facts::closing_date(line, today()).is_some();
    closes(clause)
        || advert.lines().any(|line| line.len() <= LABEL_BYTES_MAX && line.contains(clause) && closes(line))
}

fn check_length(text: &str) -> Result<(), Error> {
    if text.len() <= ADVERT_READ_BYTES_MAX {
        return Ok(());
    }
    let message = format!("the advert has more than {} KiB of text", ADVERT_READ_BYTES_MAX / 1024);
    Err(Error::new(Exit::Usage, message, "shorten it to about ten pages").with_code(Code::ADVERT_TOO_LONG))
}

/// Updates the quotations of a job whose text was edited. Its needs stay, so what the text now requires besides is not compared.
pub(crate) fn requote(advert: &mut Advert, saved: &Advert, vocabulary: &Vocabulary) -> Result<(), Error> {
    if advert.text.is_empty() || advert.text.split_whitespace().eq(saved.text.split_whitespace()) {
        return Ok(());
    }
    check_length(&advert.text)?;
    let Reading { advert: read, sources, .. } =
        Reading::of_text(advert.text.clone(), &mut Linker::new(), vocabulary);
    let is_asked = |need: &Need| {
        advert.required.iter().chain(&advert.preferred).any(|known| known.any_of().contains(need.skill()))
    };
    let sentences =
        read.required.iter().filter(|need| !is_asked(need)).filter_map(|need| sources.get(need.skill()));
    // The others were removed from the job on purpose.
    let is_new =
        |text: &&str| !saved.text.contains(text) || saved.conditions().iter().any(|one| one.text == *text);
    let added = sentences.map(|text| text.trim_end_matches('.')).filter(is_new).map(str::to_owned);
    let texts = read.uncompared().into_iter().chain(added).collect();
    advert.set_conditions(texts);
    for one in read.conditions() {
        advert.offer_names(&one.text, one.names);
    }
    advert.wordings = read.wordings;
    Ok(())
}

/// Invitations, instructions and notices often follow the requirements without a heading. They require nothing.
fn relax_remarks(found: &mut Extraction) {
    let mut mentioned = Vec::new();
    for passage in found.passages.iter_mut().filter(|one| one.importance == Importance::Required) {
        let words = quotes::words(&passage.text);
        let is_remark = words.len() > licences::PROSE_WORDS
            && has("if please this", &words[0])
            && !words.iter().any(|word| has("must have hold need needs required requires years", word));
        // `Performs the tasks required to run the payroll`
        let is_attribute = |three: &[String]| {
            three[0].len() > 3
                && three[0].ends_with('s')
                && three[1] == "required"
                && has("to for", &three[2])
        };
        if is_remark
            || words.len() > licences::PROSE_WORDS
                && words[2..].windows(3).any(is_attribute)
                && !words.iter().any(|word| has("must years", word))
        {
            passage.importance = Importance::Duty;
            mentioned
                .extend(passage.named.iter().map(|(id, _)| id.clone()).filter(|id| !licence::is_exact(id)));
        }
    }
    let required = || found.passages.iter().filter(|one| one.importance == Importance::Required);
    mentioned.retain(|skill| required().flat_map(|one| &one.named).all(|(id, _)| id != skill));
    for one in found.skills.iter_mut().filter(|one| mentioned.contains(&one.skill)) {
        one.importance = one.importance.max(Importance::Duty);
    }
}

/// Whoever applies a subject knows it. ESCO has many as two skills: `good manufacturing practices` and `apply GMP`.
fn accept_practice(found: &mut Extraction, vocabulary: &Vocabulary) {
    const ACRONYM_LETTERS: usize = 3;
    let is_subject = |id: &SkillId| vocabulary.get(id).is_some_and(|skill| skill.kind == Kind::Knowledge);
    for one in found
        .skills
        .iter_mut()
        .filter(|one| is_subject(&one.skill) && one.alternatives.len() + 1 < NEED_SKILLS_MAX)
    {
        let label = vocabulary.label(&one.skill);
        let initials: String =
            label.split(' ').filter(|word| *word != "and").filter_map(|word| word.chars().next()).collect();
        let acronym = Some(initials.to_uppercase()).filter(|letters| letters.len() >= ACRONYM_LETTERS);
        for name in [label.to_owned()].into_iter().chain(acronym).map(|subject| format!("apply {subject}")) {
            if let Some(Meaning::Skill(skill)) = vocabulary.meaning(&name)
                && skill.label == name
            {
                one.alternatives.push(skill.id.clone());
            }
        }
    }
}

/// The extractor reads only English prose, so German skill names are looked up.
fn add_german(found: &mut Extraction, text: &str) {
    let clauses = if found.language == "de" { advert_clauses(text) } else { Vec::new() };
    for (passage, (clause, _)) in found.passages.iter_mut().zip(&clauses) {
        for mention in german::skills_in(clause).into_iter().filter(|mention| !mention.id.is_occupation()) {
            let at = passage.text.find(mention.words.as_str());
            passage.named.extend(at.map(|at| (mention.id, at..at + mention.words.len())));
        }
        passage.named.sort_by_key(|(_, at)| at.start);
        let is_left = |word: &Range<usize>| passage.named.iter().all(|(_, at)| !at.contains(&word.start));
        passage.left_over.retain(is_left);
        passage.unknown_names.retain(is_left);
    }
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
