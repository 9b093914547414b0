//! Which words are one name, and what a name means where it is no strict term: in a table of skills, after `~` or `near:`.

use super::{Parser, credentials, error, filter::shown, jobs, lexer::Span, unknown};
use crate::{
    extraction::phrased,
    limits::QUERY_EXPANSION_MAX,
    linking::occupation_number,
    query::{
        Expr, Job, JobWords, Mistake, QueryError, ROLE, TOPIC, TermKind, grammar::TERMS, lexer::TokenKind,
    },
    skill::SkillId,
    titles,
    vocabulary::{Meaning, Occupation, Skill, Vocabulary},
    wording,
};

/// Words that one name can have without quotation marks.
pub(super) const NAME_WORDS_MAX: usize = 8;
/// Kinship in thousandths from which on a skill is near another.
const NEAR_MIN: u32 = 250;
/// Skills that are taken for near.
const NEAR_MAX: usize = 24;
/// Skills that a note names.
const NAMED_MAX: usize = 4;
/// The shortest beginning of a word that finds skills.
const PREFIX_CHARS_MIN: usize = 2;

impl<'a> Parser<'a> {
    /// Words side by side: the longest run of them that is one name, or was meant to be one. Else the first alone.
    pub(super) fn words(&mut self, first: &str, span: Span) -> Result<Expr, QueryError> {
        let vocabulary = self.vocabulary;
        let mut runs = self.runs(first);
        runs.retain(|(name, ..)| !name.contains('*'));
        let credential = runs.first().filter(|(name, ..)| credentials::is_name(name, vocabulary));
        let mut run = credential.or_else(|| runs.iter().find(|(name, ..)| self.is_name(&spelling(name))));
        if run.is_none() && vocabulary.meaning(first).is_none() {
            run = runs.iter().find(|(name, ..)| self.correction(name).is_some() && !titles::is_title(name));
            let topic = runs.iter().find(|(name, ..)| run.is_none() && !vocabulary.about(name).is_empty());
            if let Some((name, _, more)) = topic {
                let after = self.tokens.get(self.next + more).map(|token| token.kind);
                // Only claims can meet these words, and a claim has them together.
                let is_one = matches!(after, Some(TokenKind::Compare(_))) || self.asks_for_claims();
                (run, self.topic) = (topic.filter(|_| is_one), Some((name.clone(), self.next + more)));
            }
        }
        let (name, end, more) = run.cloned().unwrap_or_else(|| (first.to_owned(), span, 0));
        let is_word =
            |at: Option<usize>| at.and_then(|at| self.tokens.get(at)).is_some_and(|t| t.kind.is_word());
        let is_alone =
            self.is_plain && !is_word(self.next.checked_sub(2)) && !is_word(Some(self.next + more));
        self.next += more;
        let span = span.through(end);
        // The titles of imported classifications are found only here.
        let occupations = match vocabulary.meaning(&name).filter(|_| is_alone) {
            Some(Meaning::Occupation(one)) => vec![one],
            Some(Meaning::Occupations(all)) => all,
            _ => return self.named(&name, span, false),
        };
        match occupations.as_slice() {
            all if all.iter().all(|one| self.ranks_as_job(one)) => self.any_occupation(&name, span, all),
            [one] => self.occupation(&name, one),
            _ => self.named(&name, span, false),
        }
    }

    /// Whether several words are one name. `Java developer` is none: both words are asked for, wherever they stand.
    fn is_name(&self, name: &str) -> bool {
        let vocabulary = self.vocabulary;
        let is_product = |word: &str| matches!(vocabulary.meaning(word), Some(Meaning::Skill(skill)) if skill.label.starts_with(char::is_uppercase));
        match vocabulary.meaning(name) {
            Some(Meaning::Skill(_) | Meaning::OneOf(_)) => true,
            _ if !self.settings.reads_jobs => false,
            Some(_) => self.is_plain || !jobs::says_more(name, vocabulary),
            None if self.is_other_name(name) => true,
            None if phrased(name, vocabulary).is_some() => !name.split(' ').all(is_product),
            None => {
                titles::ends_in_person(name) && titles::is_known(name) && !jobs::says_more(name, vocabulary)
            }
        }
    }

    /// Whether only the caller knows it as a skill's name.
    pub(super) fn is_other_name(&self, name: &str) -> bool {
        self.vocabulary.meaning(name).is_none() && (self.other_names)(name).is_some()
    }

    /// A pasted URI without its angle brackets, if the vocabulary has it.
    pub(super) fn address(&mut self, span: Span) -> Option<Result<Expr, QueryError>> {
        let text = Some(&self.source[span.at..span.end()]).filter(|text| text.contains("://"))?;
        let (vocabulary, id) = (self.vocabulary, text.parse::<SkillId>().ok()?);
        if let Some(occupation) = vocabulary.occupation(&id).filter(|one| self.ranks_as_job(one)) {
            return Some(self.any_occupation(&occupation.label, span, &[occupation]));
        }
        let note = format!("the skill {}", vocabulary.get(&id)?.label);
        Some(self.skill(vec![id], note))
    }

    /// The word with those that follow it, the longest run first, without the word alone: name, last word's place, and how many
    /// words follow the first.
    pub(super) fn runs(&self, first: &str) -> Vec<(String, Span, usize)> {
        let following = self.tokens[self.next..].iter().map_while(|token| match token.kind {
            TokenKind::Word(word) => Some((word, token.span)),
            _ => None,
        });
        let (mut name, mut runs) = (first.to_owned(), Vec::new());
        for (more, (word, end)) in (1..NAME_WORDS_MAX).zip(following) {
            name = format!("{name} {word}");
            runs.push((name.clone(), end, more));
        }
        runs.reverse();
        runs
    }

    /// A name or a phrase. In a table of skills, which says nothing of people's words, it is a skill or else text.
    pub(super) fn named(&mut self, name: &str, span: Span, is_quoted: bool) -> Result<Expr, QueryError> {
        if self.settings.reads_jobs {
            return self.strict(name, span, is_quoted);
        }
        match self.vocabulary.meaning(&spelling(name)) {
            Some(Meaning::Skill(skill)) => {
                return self
                    .skill(vec![skill.id.clone()], format!("`{}`: the skill {}", shown(name), skill.label));
            }
            Some(Meaning::OneOf(skills)) => {
                let ids: Vec<SkillId> = skills.iter().map(|skill| skill.id.clone()).collect();
                return Err(self.ambiguous(name, span, &ids));
            }
            _ => {}
        }
        let found = self.beginning_with(name);
        if !found.is_empty() {
            let labels: Vec<String> = found.iter().map(|skill| skill.label.clone()).collect();
            let note =
                format!("`{}`: any skill with a word that begins so: {}", shown(name), some_of(&labels));
            self.cut |= found.len() >= QUERY_EXPANSION_MAX;
            let head = SkillId::known(format!("{TOPIC}{}", slug(name.trim_end_matches('*'))));
            let ids = found.iter().take(QUERY_EXPANSION_MAX - 1).map(|skill| skill.id.clone());
            return self.skill(std::iter::once(head).chain(ids).collect(), note);
        }
        let nearest = self.vocabulary.similar(name);
        if self.has_levels() {
            return Err(unknown(name, span, nearest));
        }
        let words = name
            .parse()
            .map_err(|e| error(span, Mistake::NoWords(e), &TERMS, "AND, OR and NOT are the operators"))?;
        let similar =
            if nearest.is_empty() { String::new() } else { format!("; similar: {}", nearest.join(", ")) };
        self.read.kind = TermKind::Words;
        self.read.notes.push(format!("`{}`: no known skill, so matched as text{similar}", shown(name)));
        Ok(Expr::Text(words))
    }

    /// For `kube*`, the skills that have a word which begins so.
    pub(super) fn beginning_with(&self, starred: &str) -> Vec<&'a Skill> {
        let is_beginning =
            |start: &&str| start.chars().count() >= PREFIX_CHARS_MIN && !start.contains(['*', ' ']);
        let start = starred.strip_suffix('*').filter(is_beginning);
        start.map(|start| self.vocabulary.beginning_with(start)).unwrap_or_default()
    }

    /// Occupations of imported classifications have no embedding, and are asked for by their skills.
    fn ranks_as_job(&self, occupation: &Occupation) -> bool {
        self.settings.reads_jobs && occupation_number(&occupation.id).is_some()
    }

    fn any_occupation(
        &mut self,
        name: &str,
        span: Span,
        occupations: &[&Occupation],
    ) -> Result<Expr, QueryError> {
        let job = Job::new(
            occupations.iter().map(|one| (one.id.clone(), 1)).collect(),
            Vec::new(),
            0,
            JobWords::default(),
        );
        let job =
            job.and_then(|job| job.titled(name, None)).ok_or_else(|| unknown(name, span, Vec::new()))?;
        self.job(job, &format!("`{}`: ", shown(name)), span)
    }

    /// The skills that can stand in for one, the closest first. An exclusion and `match:exact` have none.
    pub(super) fn related(&self, asked: &SkillId) -> Vec<SkillId> {
        let related = if self.room() > 0 { self.vocabulary.counting_for(asked) } else { Vec::new() };
        related.into_iter().filter(|(_, relation)| relation.is_substitute()).map(|(id, _)| id).collect()
    }

    /// Skills, and those that count for the first of them.
    pub(super) fn with_related(
        &mut self,
        mut any_of: Vec<SkillId>,
        mut note: String,
    ) -> Result<Expr, QueryError> {
        let mut related = any_of.first().map(|asked| self.related(asked)).unwrap_or_default();
        related.retain(|id| !any_of.contains(id));
        related.truncate((self.room() / 4).min(QUERY_EXPANSION_MAX.saturating_sub(any_of.len())));
        if let Some(first) = related.first() {
            note += &format!(" (or, for less, {} and the like)", self.vocabulary.label(first));
        }
        any_of.extend(related);
        self.skill(any_of, note)
    }

    /// The essential skills of an occupation, as many as fit, the rarest first: they tell most.
    fn occupation(&mut self, name: &str, occupation: &Occupation) -> Result<Expr, QueryError> {
        let vocabulary = self.vocabulary;
        let mut skills: Vec<&Skill> = vocabulary.essential(occupation).collect();
        let all = skills.len();
        skills.sort_by(|a, b| b.idf.cmp(&a.idf).then(a.id.cmp(&b.id)));
        skills.truncate(QUERY_EXPANSION_MAX - 1);
        let which = if skills.len() < all {
            format!("the {} rarest of its {all}", skills.len())
        } else {
            format!("its {all}")
        };
        let note = format!(
            "`{}`: the occupation {}: {which} essential skills count, the rarer the more",
            shown(name),
            occupation.label
        );
        let ids = skills.into_iter().map(|skill| skill.id.clone());
        self.skill(std::iter::once(occupation.id.clone()).chain(ids).collect(), note)
    }

    /// What a list of URIs asks for.
    pub(super) fn listed(&self, ids: &[SkillId]) -> String {
        let labels = |ids: &[SkillId]| {
            let labels: Vec<&str> = ids.iter().map(|id| self.vocabulary.label(id)).collect();
            labels.join(", ")
        };
        match ids {
            [one] => format!("the skill {}", labels(std::slice::from_ref(one))),
            [first, skills @ ..] if first.as_str().starts_with(ROLE) => {
                format!(
                    "as many as possible of these {}, the rarer the more: {}",
                    skills.len(),
                    labels(skills)
                )
            }
            more => format!("one of {} skills", more.len()),
        }
    }

    /// `near:skill`: the skill, those below it, and those that the same occupations need.
    pub(super) fn near(&mut self, name: &str, span: Span) -> Result<Expr, QueryError> {
        let skill = match self.vocabulary.meaning(name) {
            Some(Meaning::Skill(skill)) => skill,
            Some(Meaning::OneOf(skills)) => {
                let ids: Vec<SkillId> = skills.iter().map(|skill| skill.id.clone()).collect();
                return Err(self.ambiguous(name, span, &ids));
            }
            _ => return Err(unknown(name, span, self.vocabulary.similar(name))),
        };
        let akin = self.vocabulary.akin(&skill.id, NEAR_MAX);
        let akin: Vec<&Skill> =
            akin.into_iter().filter(|(_, kinship)| *kinship >= NEAR_MIN).map(|(skill, _)| skill).collect();
        let (mut any_of, _) = self.vocabulary.narrower(&skill.id, QUERY_EXPANSION_MAX - akin.len());
        any_of.extend(skill.broader.iter().filter(|id| self.vocabulary.get(id).is_some()).cloned());
        any_of.extend(akin.iter().map(|skill| skill.id.clone()));
        any_of.truncate(QUERY_EXPANSION_MAX);
        let labels: Vec<&str> = akin.iter().take(NAMED_MAX).map(|skill| skill.label.as_str()).collect();
        let such = if labels.is_empty() { String::new() } else { format!(", such as {}", labels.join(", ")) };
        let note =
            format!("near `{}`: the skill {}, or less for one near it{such}", shown(name), skill.label);
        self.skill(any_of, note)
    }
}

/// Whether words that resemble a job title are an everyday phrase for a skill: `RF scanner`.
pub(super) fn is_skill_phrase(text: &str, vocabulary: &Vocabulary) -> bool {
    phrased(text, vocabulary).is_some() && !titles::is_known(text)
}

/// What a name was meant to be. A model number or an acronym is no slip: `Siemens S7` is not `Siemens NX`.
pub(super) fn misspelled<'v>(name: &str, vocabulary: &'v Vocabulary) -> Option<Meaning<'v>> {
    let is_code = |word: &str| word.len() <= 4 && !word.contains(char::is_lowercase);
    (!name.split(' ').any(is_code)).then(|| vocabulary.misspelled(name))?
}

/// A name as tables spell it: `health & safety`, `R & D` and `Kafka.` are `health and safety`, `R&D` and `Kafka`.
pub(super) fn spelling(name: &str) -> String {
    let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
    let name = name.strip_suffix('.').filter(|rest| !rest.contains('.')).unwrap_or(&name);
    name.replace(" & ", if wording::words(name).count() == 1 { "&" } else { " and " })
}

/// A label without what follows it in parentheses.
pub(super) fn unqualified(label: &str) -> &str {
    label.split_once(" (").map_or(label, |(name, _)| name)
}

/// The first few of some names, for a note.
pub(super) fn some_of(names: &[String]) -> String {
    match names.split_at(names.len().min(NAMED_MAX)) {
        (all, []) => all.join(", "),
        (first, more) => format!("{} and {} more", first.join(", "), more.len()),
    }
}

/// A name as the last part of a URI.
fn slug(name: &str) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' };
    name.chars().take(64).map(plain).collect()
}
