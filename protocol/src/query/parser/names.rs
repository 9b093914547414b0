//! What a name in a query means: a skill, an occupation, what a word is about, or what it was meant to be.
//!
//! Nothing becomes something else in silence: each reading leaves a note, and what could be several things is asked back or
//! taken for any of them.

use super::{Parser, error, filter::shown, lexer::Span, unknown};
use crate::{
    extraction::{namesakes, phrased},
    limits::QUERY_EXPANSION_MAX,
    linking::occupation_number,
    query::{Expr, Job, JobWords, QueryError, QueryErrorKind, ROLE, TOPIC, lexer::TokenKind},
    skill::SkillId,
    titles,
    vocabulary::{Kind, Meaning, Occupation, Skill, Vocabulary, licence},
};

/// Words that one name can have without quotation marks.
const NAME_WORDS_MAX: usize = 8;
/// Kinship in thousandths from which on a skill is near another.
const NEAR_MIN: u32 = 250;
/// Skills that are taken for near.
const NEAR_MAX: usize = 24;
/// Skills that a note names.
const NAMED_MAX: usize = 4;
/// The shortest beginning of a word that finds skills.
const PREFIX_CHARS_MIN: usize = 2;

impl<'a> Parser<'a> {
    /// Words side by side: the longest run of them that is one name. Where the first is none by itself, also the longest that was
    /// meant to be one, or that labels have. Else the first alone.
    pub(super) fn words(&mut self, first: &str, span: Span) -> Result<Expr, QueryError> {
        for (name, end, more) in self.runs(first) {
            if let Some(meaning) = self.vocabulary.meaning(&name) {
                self.next += more;
                return self.meant(&name, span.through(end), &meaning);
            }
            if let Some(skill) = self.imported_as(&name).filter(|_| !self.are_names(&name)) {
                self.next += more;
                return self.everyday(&name, skill);
            }
        }
        let is_unknown = !is_operator(first) && self.vocabulary.meaning(first).is_none();
        for (name, end, more) in if is_unknown { self.runs(first) } else { Vec::new() } {
            if let Some(meaning) = misspelled(&name, self.vocabulary) {
                self.next += more;
                return self.slipped(&name, span.through(end), &meaning);
            }
            let about = self.vocabulary.about(&name);
            if !about.is_empty() {
                self.next += more;
                return self.about(&name, &about);
            }
        }
        self.named(first, span)
    }

    /// The skill that an imported CV with these words claims.
    fn imported_as(&self, name: &str) -> Option<&'a Skill> {
        self.vocabulary.ranks_jobs().then(|| phrased(name, self.vocabulary))?
    }

    /// Whether each word names a product of its own.
    fn are_names(&self, words: &str) -> bool {
        words.split(' ').all(|word| matches!(self.vocabulary.meaning(word), Some(Meaning::Skill(skill)) if skill.label.starts_with(char::is_uppercase)))
    }

    /// The skill of an everyday phrase, and any whose label has its words.
    fn everyday(&mut self, name: &str, skill: &Skill) -> Result<Expr, QueryError> {
        let about = self.vocabulary.about(name);
        if about.iter().any(|other| other.id != skill.id) {
            return self.about(name, &about);
        }
        self.with_related(vec![skill.id.clone()], format!("`{}`: the skill {}", shown(name), skill.label))
    }

    /// A slip of the pen, which is said.
    fn slipped(&mut self, name: &str, span: Span, meaning: &Meaning<'_>) -> Result<Expr, QueryError> {
        self.notes.push(format!(
            "`{}` is read as a slip of the pen; for the words themselves write text:\"...\"",
            shown(name)
        ));
        self.meant(name, span, meaning)
    }

    /// Any skill whose label has the words.
    fn about(&mut self, name: &str, skills: &[&Skill]) -> Result<Expr, QueryError> {
        let note = format!("`{}`: no skill has just this name, so any skill about it counts", shown(name));
        let is_bare = !matches!(self.peek().map(|token| token.kind), Some(TokenKind::Compare(_)))
            && !self.has_filter("issuer")
            && !self.has_filter("tier");
        // A product's short name is also a keyword. Other words would find every label that has them.
        let is_product =
            name.contains(char::is_uppercase) || skills.iter().all(|skill| skill.kind == Kind::Technology);
        let keyword = name.parse().ok().filter(|_| is_bare && is_product && self.room() > 0).map(Expr::Text);
        let topic = self.topic(name, skills, &note)?;
        Ok(Expr::Or([topic].into_iter().chain(keyword).collect()))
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

    /// A word or a phrase by itself.
    pub(super) fn named(&mut self, name: &str, span: Span) -> Result<Expr, QueryError> {
        if let Some(meaning) = self.vocabulary.meaning(name) {
            return self.meant(name, span, &meaning);
        }
        if let Some(beginning) = name.strip_suffix('*') {
            return self.beginning(beginning, span);
        }
        if let Some(skill) = self.imported_as(name) {
            return self.everyday(name, skill);
        }
        let about = if is_operator(name) { Vec::new() } else { self.vocabulary.about(name) };
        if !about.is_empty() {
            return self.about(name, &about);
        }
        if !is_operator(name)
            && let Some(meaning) = misspelled(name, self.vocabulary)
        {
            return self.slipped(name, span, &meaning);
        }
        let nearest = self.vocabulary.similar(name);
        if matches!(self.peek().map(|t| t.kind), Some(TokenKind::Compare(_))) {
            return Err(unknown(name, span, nearest));
        }
        let words = name
            .parse()
            .map_err(|e| error(span, &format!("{e}"), &super::TERMS, "AND, OR and NOT are the operators"))?;
        self.notes.push(match name {
            "and" | "or" | "not" => {
                format!("`{name}` is matched as a word; the operator is written {}", name.to_uppercase())
            }
            _ if nearest.is_empty() => format!("`{}`: no known skill, so matched as text", shown(name)),
            _ => format!(
                "`{}`: no known skill, so matched as text; similar: {}",
                shown(name),
                nearest.join(", ")
            ),
        });
        Ok(Expr::Text(words))
    }

    fn meant(&mut self, name: &str, span: Span, meaning: &Meaning<'_>) -> Result<Expr, QueryError> {
        match meaning {
            Meaning::Skill(skill) if licence::is_exact(&skill.id) => self.holders(name, &skill.id),
            Meaning::Skill(skill) => {
                let mut note = format!("`{}`: the skill {}", shown(name), skill.label);
                let mut any_of = vec![skill.id.clone()];
                if let Some(other) =
                    self.imported_as(name).filter(|other| other.id != skill.id && self.room() > 0)
                {
                    note = format!("{note}, or {}", other.label);
                    any_of.push(other.id.clone());
                }
                for other in namesakes(&skill.id, self.vocabulary).into_iter().filter(|_| self.room() > 0) {
                    note = format!("{note}, or {}", self.vocabulary.label(&other));
                    any_of.push(other);
                }
                self.with_related(any_of, note).and_then(|skill| self.or_certificate(name, skill))
            }
            // A table without occupations does not say what belongs together.
            Meaning::OneOf(skills) if self.vocabulary.occupations().is_empty() => {
                let ids: Vec<SkillId> = skills.iter().map(|skill| skill.id.clone()).collect();
                Err(self.ambiguous(name, span, &ids))
            }
            Meaning::OneOf(skills) => {
                let note = format!("`{}`: another name of several skills, any of which counts", shown(name));
                self.topic(name, skills, &note)
            }
            Meaning::Occupation(occupation) if self.ranks_as_job(occupation) => {
                self.any_occupation(name, span, &[occupation])
            }
            Meaning::Occupations(all) if all.iter().all(|one| self.ranks_as_job(one)) => {
                self.any_occupation(name, span, all)
            }
            Meaning::Occupation(occupation) => self.occupation(name, occupation),
            Meaning::Occupations(occupations) => {
                let choices = occupations.iter().take(Vocabulary::NEAREST_MAX);
                let found = format!("`{}` is the name of {} occupations", shown(name), occupations.len());
                Err(QueryError {
                    kind: QueryErrorKind::AmbiguousSkill,
                    expected: choices.map(|occupation| format!("\"{}\"", occupation.label)).collect(),
                    ..error(span, &found, &[], "one of these")
                })
            }
        }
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

    /// Skills, and those that count for the first of them.
    pub(super) fn with_related(
        &mut self,
        mut any_of: Vec<SkillId>,
        mut note: String,
    ) -> Result<Expr, QueryError> {
        let vocabulary = self.vocabulary;
        let room = (self.room() / 4).min(QUERY_EXPANSION_MAX.saturating_sub(any_of.len()));
        let related = any_of.first().filter(|_| room > 0).map(|asked| vocabulary.counting_for(asked));
        let related = related
            .into_iter()
            .flatten()
            .filter(|(id, relation)| relation.is_substitute() && !any_of.contains(id));
        let related: Vec<SkillId> = related.map(|(id, _)| id).collect();
        if let Some(first) = related.first() {
            let (count, such) = (related.len(), vocabulary.label(first));
            note += &match count {
                1 => format!(" (or, for less, {such})"),
                _ if count > room => {
                    format!(" (or, for less, the closest {room} of {count} related skills, such as {such})")
                }
                _ => format!(" (or, for less, {count} related skills such as {such})"),
            };
        }
        any_of.extend(related.into_iter().take(room));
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

    /// Any of several skills, none above the others.
    fn topic(&mut self, name: &str, skills: &[&Skill], note: &str) -> Result<Expr, QueryError> {
        let imported = self.imported_as(name);
        let others = skills.iter().copied().filter(|skill| imported.is_none_or(|first| first.id != skill.id));
        let skills: Vec<&Skill> = imported.into_iter().chain(others).collect();
        let labels: Vec<&str> = skills.iter().take(NAMED_MAX).map(|skill| skill.label.as_str()).collect();
        let more = match skills.len().saturating_sub(NAMED_MAX) {
            0 => String::new(),
            more => format!(" and {more} more"),
        };
        self.cut |= skills.len() >= QUERY_EXPANSION_MAX;
        let note = format!("{note}: {}{more}", labels.join(", "));
        let head = SkillId::known(format!("{TOPIC}{}", slug(name)));
        let ids = skills.iter().take(QUERY_EXPANSION_MAX - 1).map(|skill| skill.id.clone());
        self.skill(std::iter::once(head).chain(ids).collect(), note)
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

    /// `kube*`: skills that have a word which begins so.
    fn beginning(&mut self, beginning: &str, span: Span) -> Result<Expr, QueryError> {
        let found = if beginning.chars().count() < PREFIX_CHARS_MIN {
            Vec::new()
        } else {
            self.vocabulary.beginning_with(beginning)
        };
        if found.is_empty() {
            let found = format!("no skill has a word that begins with `{}`", shown(beginning));
            let hint = "two letters or more of a skill's name, and *";
            return Err(QueryError { kind: QueryErrorKind::UnknownSkill, ..error(span, &found, &[], hint) });
        }
        let note = format!("`{}*`: any skill with a word that begins so", shown(beginning));
        self.topic(beginning, &found, &note)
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

/// Whether a word would be an operator in capitals.
fn is_operator(word: &str) -> bool {
    matches!(word, "and" | "or" | "not")
}

/// A name as the last part of a URI.
fn slug(name: &str) -> String {
    let plain = |c: char| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '-' };
    name.chars().take(64).map(plain).collect()
}
