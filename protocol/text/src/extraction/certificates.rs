//! The reader of certificates' titles, for typed requirements, adverts and courses.

use std::ops::Range;

use super::{
    Importance,
    clauses::Clause,
    mentions::{Mention, Source},
    names::phrased,
    sections::Sentence,
    words::{self, Word},
};
use crate::{
    skill::SkillId,
    titles,
    vocabulary::{Meaning, Vocabulary, licence},
};

const PREFIX: &str = "credential:";
const QUOTES: [char; 6] = ['"', '“', '”', '„', '«', '»'];
/// Words that make the capitalised words around them a title.
const AWARDS: &str = "certificate certification certified credential badge";
/// Words that such a title needs besides: `AWS Certification` is any of many.
const SUBJECT_WORDS_MIN: usize = 2;

/// A name that was read as a certificate's title.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Title {
    /// What its holders claim.
    pub id: SkillId,
    /// What makes it a title.
    pub sign: Sign,
}

/// What makes a name a title, the surest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    /// `credential:`, quotation marks, or capitals and a word such as "Certificate".
    Explicit,
    /// Only a word for a document: `nursing diploma`.
    Document,
    /// Only capitals: `Senior Project Lead`. Where a job title can stand, it is that.
    Capitals,
}

/// The certificate that a whole typed name means. A skill's name is none, unless it follows `credential:`.
pub fn read(typed: &str, vocabulary: &Vocabulary) -> Option<Title> {
    let title = |name: &str, sign| Some(Title { id: licence::credential_id(name)?, sign });
    let typed = typed.trim();
    if let Some(name) = typed.strip_prefix(PREFIX) {
        return title(name, Sign::Explicit);
    }
    let is_skill =
        |meaning: Option<Meaning<'_>>| matches!(meaning, Some(Meaning::Skill(_) | Meaning::OneOf(_)));
    if let Some((name, rest)) = typed.strip_prefix(QUOTES).and_then(|rest| rest.split_once(QUOTES)) {
        let is_title = match words::split(rest).as_slice() {
            [] => {
                (name.contains(char::is_uppercase) || licence::is_credential_name(name))
                    && !is_skill(vocabulary.meaning(name))
                    && phrased(name, vocabulary).is_none()
            }
            [word] => word.is_in(AWARDS),
            _ => false,
        };
        return title(name, Sign::Explicit).filter(|_| is_title);
    }
    if let Some(name) = typed.strip_suffix(" credential").filter(|name| licence::is_proper_name(name)) {
        return title(name, Sign::Explicit);
    }
    let sign = match (licence::is_credential_name(typed), licence::is_proper_name(typed)) {
        (true, true) if words::split(typed).iter().any(|word| word.is_in(AWARDS)) => Sign::Explicit,
        (true, _) => Sign::Document,
        (false, true) if vocabulary.about(typed).is_empty() => Sign::Capitals,
        _ => return None,
    };
    title(typed, sign)
        .filter(|_| vocabulary.meaning(typed).is_none() && !is_skill(vocabulary.misspelled(typed)))
}

/// A name without the quotation marks around it.
pub fn unquoted(typed: &str) -> &str {
    typed.trim().trim_matches(QUOTES)
}

/// The names in a typed list. Outside quotation marks, a comma or semicolon separates them, and so does `and` beside a title.
pub fn split(typed: &str) -> Vec<&str> {
    let (mut names, mut start, mut is_quoted) = (Vec::new(), 0, false);
    for (at, c) in typed.char_indices() {
        is_quoted ^= QUOTES.contains(&c);
        if is_quoted || at < start {
            continue;
        }
        let (before, rest) = (typed[start..at].trim(), &typed[at..]);
        let is_beside_title = |after: &&str| {
            let last = before.rsplit(' ').next().unwrap_or_default();
            before.ends_with(QUOTES)
                || after.starts_with(QUOTES)
                || after.starts_with(PREFIX)
                || words::split(last).iter().any(|word| word.is_in(AWARDS))
        };
        let joined = [" and ", " AND ", " und "].into_iter().find_map(|and| rest.strip_prefix(and));
        if let Some(after) = rest.strip_prefix([',', ';']).or(joined.filter(is_beside_title)) {
            names.push(before);
            start = typed.len() - after.len();
        }
    }
    names.push(typed[start..].trim());
    names.retain(|name| !name.is_empty());
    names
}

/// The certificate that passing a course gives by its title. A title never gives a statutory licence.
pub fn of_course(title: &str) -> Option<SkillId> {
    licence::credential_id(title).filter(|id| !licence::is_statutory(id))
}

/// Adds the titles that a clause of an advert asks for to its mentions. Returns each with what else its words may mean.
pub(super) fn mention(
    clause: &Clause<'_>,
    neighbours: &[Sentence],
    mentions: &mut Vec<Mention>,
    vocabulary: &Vocabulary,
) -> Vec<(SkillId, Vec<SkillId>)> {
    let mut found = Vec::new();
    let is_asked =
        clause.importance != Importance::Duty || clause.words.iter().any(|word| word.is_form_of("require"));
    if !is_asked || clause.text.ends_with(':') {
        return found;
    }
    let awards = (0..clause.words.len()).filter(|at| clause.words[*at].is_in(AWARDS));
    let plain = awards.filter_map(|at| capitalised(clause, at)).map(|span| (clause.text_of(&span), span));
    let is_beside_award =
        || neighbours.iter().any(|one| words::split(&one.text).iter().any(|word| word.is_in(AWARDS)));
    let bare = bare(clause, vocabulary).filter(|_| is_beside_award());
    for (text, span) in quoted(clause).into_iter().chain(plain).chain(bare) {
        let overlaps = |mention: &Mention| mention.words.iter().any(|at| span.contains(at));
        let is_denied = clause.denied[span.clone()].contains(&true);
        let Some(Title { id, sign }) = read(text, vocabulary).filter(|_| !is_denied) else { continue };
        if let Some(known) = mentions.iter().find(|one| one.source == Source::Licence && overlaps(one)) {
            // `Advanced Welding Certificate` holds a name of the table, and may be a title too.
            if !licence::is_statutory(&known.skill) && !licence::is_named_credential(&known.skill) {
                found.push((known.skill.clone(), vec![id]));
            }
            continue;
        }
        let mut others = Vec::from_iter(mentions.extract_if(.., |one| overlaps(one)).map(|one| one.skill));
        if text.starts_with(QUOTES) {
            others.clear();
        } else if sign == Sign::Document {
            // `Senior Project Lead certificate`
            others.extend(text.rsplit_once(' ').and_then(|(name, _)| licence::slug_id(name)));
        }
        mentions.push(Mention { skill: id.clone(), words: span.collect(), source: Source::Licence });
        found.push((id, others));
    }
    mentions.sort_by_key(|mention| mention.span().start);
    found
}

/// The quotations that may be titles, each with its words: not `a "Can Do" attitude`, nor `experience with "Acme Suite"`.
fn quoted<'t>(clause: &Clause<'t>) -> Vec<(&'t str, Range<usize>)> {
    let (text, words) = (clause.text, &clause.words);
    let (marks, mut found) = (Vec::from_iter(text.match_indices(QUOTES)), Vec::new());
    for [(start, _), (last, mark)] in marks.as_chunks::<2>().0 {
        let [first, end] = [start, last].map(|byte| words.partition_point(|word| word.at.start < *byte));
        let quotation = &text[*start..last + mark.len()];
        let next = words.get(end).filter(|next| !next.follows_break);
        let is_attribute = next.is_some_and(|next| {
            !next.is_in(words::CONJUNCTIONS)
                && !(end..=end + 1)
                    .any(|at| clause.cues.covers("mandatory", at) || clause.cues.covers("optional", at))
        });
        let is_object = words[..first].iter().any(|word| word.is_in(super::patterns::PREPOSITIONS));
        match next {
            _ if first == end => {}
            Some(next) if next.is_in(AWARDS) => found.push((&text[*start..next.at.end], first..end + 1)),
            _ if words.iter().any(|word| word.is_form_of(AWARDS))
                || licence::is_proper_name(quotation) && !is_attribute && !is_object =>
            {
                found.push((quotation, first..end));
            }
            _ => {}
        }
    }
    found
}

/// A capitalised job title as the last item of a clause. Beside a certificate it is taken for one too.
fn bare<'c>(clause: &'c Clause<'_>, vocabulary: &Vocabulary) -> Option<(&'c str, Range<usize>)> {
    let name = split(clause.text).pop()?.trim_end_matches('.');
    let span = clause.words.len().checked_sub(words::split(name).len())?..clause.words.len();
    let is_title = !span.is_empty()
        && clause.words[span.clone()].iter().all(Word::is_capitalised)
        && licence::is_proper_name(name)
        && !licence::is_credential_name(name)
        && titles::ends_in_person(name)
        && phrased(name, vocabulary).is_none_or(|skill| !super::is_trait(&skill.label));
    is_title.then_some((name, span))
}

/// The title around a word of [`AWARDS`]: `Cloud Security Certification`, `Certificate in Site Logistics`.
fn capitalised(clause: &Clause<'_>, award: usize) -> Option<Range<usize>> {
    let words = &clause.words;
    let is_subject = |at: usize| {
        let is_name = |word: &Word<'_>| {
            !word.text.starts_with(char::is_lowercase)
                && !word.is_form_of("require hold have possess")
                && ![AWARDS, words::CONJUNCTIONS, "valid current"].iter().any(|list| word.is_in(list))
        };
        words.get(at).is_some_and(is_name)
            && !["mandatory", "optional", "degree"].iter().any(|cue| clause.cues.covers(cue, at))
    };
    // Whether no punctuation or article stands before a word.
    let is_joined = |at: usize| {
        words
            .get(at)
            .is_some_and(|word| matches!(&clause.text[words[at - 1].at.end..word.at.start], " " | "-"))
    };
    let (mut start, mut end) = (award, award + 1);
    while start > 0 && is_joined(start) {
        match start - 1 {
            before if is_subject(before) => start = before,
            // `Health and Safety Certificate`
            before
                if start + 1 == award
                    && before > 0
                    && words[before].is_in("and")
                    && is_subject(before - 1) =>
            {
                start = before - 1;
            }
            _ => break,
        }
    }
    while words[award].is_capitalised() && is_joined(end) {
        let links =
            words[end].is_in("in of") && end == award + 1 || words[end].is_in("and") && end == award + 3;
        match () {
            () if is_subject(end) => end += 1,
            () if links && is_joined(end + 1) && is_subject(end + 1) => end += 2,
            () => break,
        }
    }
    ((start..end).filter(|at| is_subject(*at)).count() >= SUBJECT_WORDS_MIN).then_some(start..end)
}
