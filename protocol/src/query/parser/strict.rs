//! What a name means in a strict search: its words, the claims of which it is a name, and the claims near these.
//!
//! Specification: `spec/query.md`, "Strict terms".

use std::collections::BTreeSet;

use super::{Parser, error, filter::shown, jobs, lexer::Span, names, unknown};
use crate::{
    extraction::{is_stray_acronym, namesakes, phrased},
    limits::{QUERY_EXPANSION_MAX, QUERY_NAMES_MAX},
    query::{Expr, Mistake, NotWords, QueryError, SkillTerm, StrictTerm, TermKind, Words, lexer::TokenKind},
    skill::SkillId,
    titles,
    vocabulary::{Meaning, Skill, licence},
    wording,
};

/// Occupations that are taken for near a title. Every replica of a search gets their ids.
const SIMILAR_MAX: usize = 10;

/// What a name stands for besides its words.
struct Sense {
    kind: TermKind,
    named: Vec<SkillId>,
    /// The closest first.
    near: Vec<SkillId>,
}

impl Parser<'_> {
    /// A word, several that are one name, or a phrase.
    pub(super) fn strict(&mut self, typed: &str, span: Span, is_quoted: bool) -> Result<Expr, QueryError> {
        let name = &names::spelling(typed);
        let has_levels = self.has_levels();
        let asks_for_claims = has_levels || self.asks_for_claims();
        let is_label = self.vocabulary.meaning(name).is_some();
        let words = if is_label { Words::plain(names::unqualified(typed)) } else { typed.parse() };
        let mut sense = match name.contains('*') && !is_label {
            true => self.starred(name),
            false => self.sense(name, is_quoted, asks_for_claims),
        };
        // A star needs three letters among words, and two among the names of skills.
        let asks_for_claims =
            asks_for_claims || words.is_err() && !(sense.named.is_empty() && sense.near.is_empty());
        if sense.named.is_empty() && sense.kind == TermKind::Words {
            self.read.correction = self.correction(name);
        }
        let is_topic =
            sense.kind == TermKind::Words && sense.named.is_empty() && self.read.correction.is_none();
        if asks_for_claims && (is_topic || sense.kind == TermKind::Start) {
            sense.named.append(&mut sense.near);
        }
        if self.read.correction.is_none() && self.may_be_credential(name, is_quoted, &sense) {
            sense.named.extend(licence::credential_id(name).iter().flat_map(licence::accepted_for));
        }
        let words = match sense.named.first() {
            Some(id) if asks_for_claims && sense.named.iter().all(licence::is_exact) => {
                return self.holders(name, id);
            }
            Some(_) if asks_for_claims => Vec::new(),
            None if has_levels => return Err(unknown(name, span, self.vocabulary.similar(name))),
            _ => self.wordings(words.map_err(|why| no_words(span, why))?, name, is_quoted),
        };
        self.term_of(typed, words, sense)
    }

    fn term_of(&mut self, typed: &str, words: Vec<Words>, sense: Sense) -> Result<Expr, QueryError> {
        let (vocabulary, Sense { kind, mut named, mut near }) = (self.vocabulary, sense);
        let mut seen = BTreeSet::new();
        named.retain(|id| seen.insert(id.clone()));
        // Licences that include the one that is named, and a credential that may have the words as its title, go without saying.
        let licence = named.iter().find(|id| licence::is_exact(id));
        let licence = licence.filter(|id| words.is_empty() || !licence::is_named_credential(id));
        let shown = named.iter().filter(|id| !licence::is_exact(id) || licence == Some(*id));
        self.read.take_for(kind, shown.cloned().collect(), vocabulary);
        self.read.counts_words = !words.is_empty();
        // A claim may name the skill as an earlier or a later version of its classification does.
        named.extend(named.iter().flat_map(|id| vocabulary.same(id)).cloned().collect::<Vec<_>>());
        self.cut |= named.len() >= QUERY_EXPANSION_MAX;
        named.truncate(QUERY_EXPANSION_MAX - 1);
        near.retain(|id| !named.contains(id) && seen.insert(id.clone()));
        near.truncate((self.room() / 4).min(QUERY_EXPANSION_MAX - 1 - named.len()));
        let (min, max) = self.noted_levels(self.note(typed, &words, &near))?;
        Ok(match named.as_slice() {
            [one] if words.is_empty() && near.is_empty() && !one.is_occupation() => {
                Expr::Skill(SkillTerm { any_of: named, min, max })
            }
            _ => StrictTerm::new(words, named, near, (min, max)).into(),
        })
    }

    fn sense(&self, name: &str, is_quoted: bool, asks_for_claims: bool) -> Sense {
        let vocabulary = self.vocabulary;
        let mut skills: Vec<&Skill> = match vocabulary.meaning(name) {
            Some(Meaning::Skill(skill)) => vec![skill],
            Some(Meaning::OneOf(skills)) => skills,
            Some(_) => Vec::new(),
            None => Vec::from_iter((self.other_names)(name).and_then(|id| vocabulary.get(&id))),
        };
        skills.retain(|skill| !is_stray_acronym(name, skill, vocabulary));
        let first = skills.first().copied().filter(|_| skills.len() == 1);
        let has_others = first.is_none() || !self.settings.is_exact;
        skills.extend(phrased(name, vocabulary).filter(|other| has_others && !skills.contains(other)));
        let mut named: Vec<SkillId> = skills.iter().map(|skill| skill.id.clone()).collect();
        named.extend(first.filter(|_| has_others).into_iter().flat_map(|one| namesakes(&one.id, vocabulary)));
        let mut sense = match self.title_sense(name, is_quoted, asks_for_claims) {
            Some(title) => Sense { named: [title.named, named].concat(), ..title },
            None if named.first().is_some_and(licence::is_exact) => {
                Sense { kind: TermKind::Licence, named, near: Vec::new() }
            }
            None if !named.is_empty() => {
                let mut near = self.related(&named[0]);
                near.extend(if first.is_none() { self.about(name) } else { Vec::new() });
                Sense { kind: TermKind::Skill, named, near }
            }
            None => Sense { kind: TermKind::Words, named, near: self.about(name) },
        };
        // A certificate may share the name of a skill or a job: `CPR`, `registered nurse`.
        if let Some(entry) = vocabulary.licence_named(name) {
            sense.named.extend(licence::accepted_for(&entry.id));
            sense.kind = if sense.kind == TermKind::Words { TermKind::Licence } else { sense.kind };
        }
        sense
    }

    /// The occupations of which a title is a name. A product or a seniority in it says more than any of them does.
    fn title_sense(&self, name: &str, is_quoted: bool, asks_for_claims: bool) -> Option<Sense> {
        let vocabulary = self.vocabulary;
        let listed = match vocabulary.meaning(name) {
            Some(Meaning::Occupation(one)) => vec![one],
            Some(Meaning::Occupations(all)) => all,
            _ => Vec::new(),
        };
        let is_title = jobs::is_whole_title(name, vocabulary)
            && !self.is_other_name(name)
            && !names::is_skill_phrase(name, vocabulary);
        let job = is_title.then(|| jobs::job_of(name, vocabulary)).flatten();
        if job.is_none() && (listed.is_empty() || jobs::is_product(name, vocabulary)) {
            return None;
        }
        let likely = job.iter().flat_map(|job| &job.occupations).map(|(id, _)| id);
        let mut near: Vec<SkillId> = likely.chain(listed.iter().map(|one| &one.id)).cloned().collect();
        // With an issuer, a name that is no occupation's is a credential's.
        let is_credential = listed.is_empty() && self.has_filter("issuer");
        let is_name = !is_quoted && !jobs::says_more(name, vocabulary);
        let is_first_meant = asks_for_claims && !is_credential || is_name && titles::is_certain(name, None);
        // A web developer is a developer, but a nurse assistant is no nurse.
        let keys = |text: &str| wording::words(text).map(|word| word.key()).collect::<Vec<_>>();
        let own = keys(name);
        let is_named = |(at, id): &(usize, &SkillId)| {
            *at == 0 && is_first_meant
                || keys(vocabulary.label(id)).ends_with(&own)
                || is_name && matches!(listed[..], [one] if one.id == **id)
        };
        let named = near.iter().enumerate().filter(is_named).map(|(_, id)| id.clone()).collect();
        match job {
            Some(job) if self.room() > 0 => {
                near.extend(
                    job.reach(vocabulary).into_iter().filter(SkillId::is_occupation).take(SIMILAR_MAX),
                );
            }
            _ => near.extend(
                listed.iter().flat_map(|one| vocabulary.essential(one)).map(|skill| skill.id.clone()),
            ),
        }
        Some(Sense { kind: TermKind::Title, named, near })
    }

    /// `kube*` is a name of Kubernetes, and is near every skill that has such a word.
    fn starred(&self, name: &str) -> Sense {
        let kind = if name.starts_with('*') { TermKind::Inside } else { TermKind::Start };
        let (start, found) = (name.trim_end_matches('*').to_lowercase(), self.beginning_with(name));
        let is_named = |skill: &&Skill| {
            let label = names::unqualified(&skill.label).to_lowercase();
            label.starts_with(&start) && !label.contains(' ')
        };
        let (named, near): (Vec<&Skill>, Vec<&Skill>) = found.into_iter().partition(is_named);
        let ids = |skills: Vec<&Skill>| skills.into_iter().map(|skill| skill.id.clone()).collect();
        Sense { kind, named: ids(named), near: ids(near) }
    }

    /// The skills whose labels have a word, or all of the words side by side that it is one of.
    fn about(&self, name: &str) -> Vec<SkillId> {
        let run = self.topic.as_ref().filter(|(_, end)| self.next <= *end).map(|(run, _)| run.as_str());
        self.vocabulary.about(run.unwrap_or(name)).into_iter().map(|skill| skill.id.clone()).collect()
    }

    /// Whether a credential outside the table of licences may have this name.
    fn may_be_credential(&self, name: &str, is_quoted: bool, sense: &Sense) -> bool {
        let has_name = match sense.kind {
            TermKind::Words => {
                is_quoted && (name.contains(' ') || self.has_filter("issuer"))
                    || licence::is_proper_name(name)
            }
            TermKind::Title => name.contains(' '),
            _ => return false,
        };
        licence::is_credential_name(name) && (sense.named.is_empty() || !self.has_levels())
            || has_name && !self.has_levels()
    }

    /// What was typed and, unless that is quoted, every other name of its licence.
    fn wordings(&self, typed: Words, name: &str, is_quoted: bool) -> Vec<Words> {
        let entry = self.vocabulary.licence_named(name).filter(|_| !is_quoted);
        let others =
            entry.into_iter().flat_map(|one| one.alternatives.iter().chain([names::unqualified(&one.label)]));
        // `registration as a nurse` would be met by its two words anywhere.
        let others = others.filter(|other| !wording::words(other).any(|word| wording::is_link(&word.key())));
        let others = others.filter_map(|other| Words::plain(other).ok());
        std::iter::once(typed).chain(others).take(QUERY_NAMES_MAX).collect()
    }

    /// The label that was probably meant. A slip of one of its other names would be offered as quite another word.
    pub(super) fn correction(&self, name: &str) -> Option<String> {
        let label = match names::misspelled(name, self.vocabulary)? {
            Meaning::Skill(skill) => &skill.label,
            Meaning::OneOf(skills) => &skills.first()?.label,
            Meaning::Occupation(occupation) => &occupation.label,
            Meaning::Occupations(all) => &all.first()?.label,
        };
        let (label, typed) = (names::unqualified(label), wording::words(name).next()?.key());
        let is_like =
            |key: String| key.chars().next() == typed.chars().next() && key.len().abs_diff(typed.len()) <= 2;
        wording::words(label).any(|word| is_like(word.key())).then(|| label.to_owned())
    }

    /// Whether the query has `match:claims`, or a `tier:` or an `issuer:` in an AND around the term at hand.
    pub(super) fn asks_for_claims(&self) -> bool {
        let (before, after) = self.tokens.split_at(self.next);
        let has_binding = |kinds: Vec<TokenKind<'_>>, inward: TokenKind<'_>, outward: TokenKind<'_>| {
            // Beyond an OR is another alternative, until the parentheses around both end.
            let (mut inside, mut is_beyond, mut found) = (0, false, Vec::new());
            for kind in kinds {
                match kind {
                    _ if kind == inward => inside += 1,
                    _ if kind == outward && inside > 0 => inside -= 1,
                    _ if kind == outward => is_beyond = false,
                    TokenKind::Or if inside == 0 => is_beyond = true,
                    TokenKind::Filter { key, .. } if inside == 0 && !is_beyond => {
                        found.push(key.to_ascii_lowercase())
                    }
                    _ => {}
                }
            }
            found.iter().any(|key| key == "tier" || key == "issuer")
        };
        self.settings.are_claims_only
            || !self.is_negated
                && (has_binding(
                    before.iter().rev().map(|t| t.kind).collect(),
                    TokenKind::Close,
                    TokenKind::Open,
                ) || has_binding(
                    after.iter().map(|t| t.kind).collect(),
                    TokenKind::Open,
                    TokenKind::Close,
                ))
    }

    fn note(&self, typed: &str, words: &[Words], near: &[SkillId]) -> String {
        let read = &self.read;
        let what = match read.kind {
            TermKind::Title => "the occupation",
            TermKind::Licence => "the licence or certificate",
            _ => "the skill",
        };
        let own = match read.kind {
            TermKind::Start => "an own word that begins so",
            TermKind::Inside => "an own word that contains this",
            _ if words.len() > 1 => "a name of it among their own words",
            _ => "this among their own words",
        };
        let claim = (!read.names.is_empty()).then(|| format!("{what} {}", names::some_of(&read.names)));
        let ways: Vec<String> = words.first().map(|_| own.to_owned()).into_iter().chain(claim).collect();
        let mut note = format!("`{}`: {}", shown(typed), ways.join(", or "));
        if let Some(first) = near.first() {
            note += &format!(" (further people: {} and the like)", self.vocabulary.label(first));
        }
        if let Some(correction) = &read.correction {
            note += &format!("; did you mean {correction}?");
        }
        note
    }
}

fn no_words(span: Span, why: NotWords) -> QueryError {
    error(span, Mistake::NoWords(why), &[], "recruit*, *buchhalt*, or words in quotation marks")
}
