//! Job titles in a query. Plain words that name a person at work are one title, whatever punctuation they contain.

use super::{Parser, error, filter::shown, preferences::Preferences};
use crate::{
    extraction::namesakes,
    keywords::lexicon,
    limits::{QUERY_NODES_MAX, TITLE_BYTES_MAX},
    query::{
        Expr, Job, JobWords, Mistake, QueryError, SkillTerm, TermKind, Words,
        job::NAMESAKE_SHARE,
        lexer::{self, Span, Token, TokenKind},
    },
    skill::{Level, SkillId},
    titles,
    vocabulary::{Kind, Meaning, Skill, Vocabulary, licence},
};

/// The key under which a title stands among the tokens, typed or not.
pub(super) const TITLE: &str = "title";
/// Thousandths of the score for the skills that a title names, as in "Java Developer".
const NAMED_SHARE: u32 = 250;
/// A shorter word is no compound, so its likeness to a foreign title is chance: Zendesk is no Dutch missionary.
const COMPOUND_BYTES: usize = 10;
/// Words of a skill's name within a title.
const NAME_WORDS: usize = 4;

/// Where the titles of a query are.
pub(super) fn title_spans(source: &str, vocabulary: &Vocabulary) -> Vec<Span> {
    let tokens = lexer::unmarked_tokens(source);
    let text = |span: Span| &source[span.at..span.end()];
    let (mut spans, mut at) = (Vec::new(), 0);
    while at < tokens.len().min(4 * QUERY_NODES_MAX) {
        let mut run = &tokens[at..at + plain_length(&tokens[at..])];
        let is_operand = at > 0 && matches!(tokens[at - 1].kind, TokenKind::Not | TokenKind::Tilde);
        let is_after_comparison = at > 0 && matches!(tokens[at - 1].kind, TokenKind::Compare(_));
        if run.is_empty() || is_after_comparison {
            at += 1;
            continue;
        }
        at += run.len();
        // In `senior analyst excel>=3` the level belongs to the skill.
        if matches!(tokens.get(at).map(|token| token.kind), Some(TokenKind::Compare(_))) {
            let last = run[run.len() - 1].span;
            let is_skill = |from: &usize| {
                matches!(
                    vocabulary.meaning(text(run[*from].span.through(last))),
                    Some(Meaning::Skill(_) | Meaning::OneOf(_))
                )
            };
            match (run.len().saturating_sub(2 * NAME_WORDS)..run.len()).find(is_skill) {
                Some(from) => run = &run[..from],
                None if titles::is_title(text(last)) => {}
                None => continue,
            }
        }
        if let (Some(first), Some(last), false) = (run.first(), run.last(), is_operand) {
            spans.extend(
                Some(first.span.through(last.span)).filter(|span| names_job(text(*span), vocabulary)),
            );
        }
    }
    spans
}

/// How many tokens are words, or words in parentheses beside a word: `Care Assistant (nights)`.
fn plain_length(tokens: &[Token<'_>]) -> usize {
    let is_word = |token: &&Token<'_>| match token.kind {
        TokenKind::Word(_) => true,
        TokenKind::Filter { key, value: "", .. } => titles::is_title(key),
        _ => false,
    };
    let mut length = 0;
    loop {
        length += tokens[length..].iter().take_while(is_word).count();
        let inner = tokens.iter().skip(length + 1).take_while(is_word).count();
        let kind = |at: usize| tokens.get(at).map(|token| token.kind);
        if length == 0 && !kind(inner + 2).is_some_and(TokenKind::is_word)
            || (kind(length), kind(length + 1 + inner)) != (Some(TokenKind::Open), Some(TokenKind::Close))
        {
            return length;
        }
        length += inner + 2;
    }
}

/// Whether words are a job title rather than skills or free text.
pub(super) fn names_job(text: &str, vocabulary: &Vocabulary) -> bool {
    if text.len() > TITLE_BYTES_MAX {
        return false;
    }
    match vocabulary.meaning(text) {
        // `R&D` is a field, though titles have little more.
        _ if is_product(text, vocabulary) || text.contains('&') && !text.contains(' ') => return false,
        Some(Meaning::Occupation(_) | Meaning::Occupations(_)) => return titles::is_known(text),
        Some(Meaning::Skill(skill)) => return is_rather_title(text, skill, vocabulary),
        Some(Meaning::OneOf(skills)) => {
            return skills.iter().all(|skill| is_rather_title(text, skill, vocabulary));
        }
        None => {}
    }
    let pieces = pieces(text, vocabulary);
    let rest = words_of(&pieces, |skill| skill.is_none());
    if rest.is_empty() || licence::is_credential_name(text) && !titles::ends_in_person(text) {
        return false;
    }
    if titles::is_known(text) || titles::has_english_head(&rest) || titles::has_borrowing_head(&rest) {
        return true;
    }
    let has_product = pieces.iter().any(|(_, skill)| skill.is_some_and(is_proper_name));
    let lists_skill =
        text.contains([',', ';']) && text.split([',', ';']).any(|item| vocabulary.meaning(item).is_some());
    if (has_product || lists_skill) && !titles::is_title(&rest) || !vocabulary.about(text).is_empty() {
        return false;
    }
    if !text.contains(' ') && text.len() < COMPOUND_BYTES {
        return false;
    }
    let reading = titles::read(text, None);
    let least = if text.contains(", ") || text.contains(" - ") {
        300
    } else if reading.language == "en" {
        600
    } else {
        450
    };
    (reading.overlap >= least || titles::is_title(text)) && vocabulary.misspelled(text).is_none()
}

/// Whether words name a person at work, rather than only resemble a title: `Team Leader`, but not `Reporting Team`.
pub(super) fn is_whole_title(text: &str, vocabulary: &Vocabulary) -> bool {
    names_job(text, vocabulary) && (titles::is_known(text) || titles::has_english_head(text))
}

/// Whether words are a known title, apart from the products in it.
pub(super) fn is_known_title(text: &str, vocabulary: &Vocabulary) -> bool {
    let plain = || words_of(&pieces(text, vocabulary), |skill| skill.is_none_or(|one| !is_proper_name(one)));
    names_job(text, vocabulary) && (titles::is_known(text) || titles::is_known(&plain()))
}

/// Whether words name a technology, a language or a licence.
pub(super) fn has_product(text: &str, vocabulary: &Vocabulary) -> bool {
    pieces(text, vocabulary).iter().any(|(_, skill)| skill.is_some_and(is_proper_name))
}

/// Whether a title has a product or a seniority, which no occupation's name tells.
pub(super) fn says_more(title: &str, vocabulary: &Vocabulary) -> bool {
    pieces(title, vocabulary)
        .iter()
        .any(|(word, skill)| skill.map_or_else(|| titles::is_noise(word), is_proper_name))
}

/// Whether a name is a product's, although it is a job somewhere: `Postman`, or `Informatica` in Italian. The label of an
/// occupation, such as `chef`, is none.
pub(super) fn is_product(word: &str, vocabulary: &Vocabulary) -> bool {
    let is_brand = |skill: &&Skill| {
        skill.kind == Kind::Technology
            && skill.label.split(' ').next().is_some_and(|first| first.eq_ignore_ascii_case(word))
    };
    match vocabulary.meaning(word) {
        Some(Meaning::Skill(skill)) if skill.kind == Kind::Technology => {
            !vocabulary.occupations().iter().any(|one| one.label.eq_ignore_ascii_case(word.trim()))
        }
        None => {
            !word.contains(' ')
                && vocabulary.about(word).iter().any(is_brand)
                && !titles::has_english_head(word)
        }
        Some(_) => false,
    }
}

/// Whether the name of a skill is better known as a job: a chef is a cook before it is a program, but Docker is no docker.
fn is_rather_title(name: &str, skill: &Skill, vocabulary: &Vocabulary) -> bool {
    !licence::is_exact(&skill.id)
        // Asked first, since it spares plain skill queries the title index.
        && vocabulary.is_occupation(name)
        && (titles::is_preferred(name) || (name.contains(' ') || skill.kind != Kind::Technology) && titles::is_known(name) && titles::ends_in_person(name))
}

/// A technology, a language or a licence.
fn is_proper_name(skill: &Skill) -> bool {
    skill.kind == Kind::Technology || skill.label.starts_with(char::is_uppercase)
}

/// A text cut into the longest names of skills, and other words.
pub(super) fn pieces<'v>(text: &str, vocabulary: &'v Vocabulary) -> Vec<(String, Option<&'v Skill>)> {
    let words: Vec<&str> = text
        .split(|c: char| c.is_whitespace() || ",;:()/".contains(c))
        .filter(|word| word.contains(char::is_alphanumeric))
        .collect();
    let (mut found, mut rest) = (Vec::new(), words.as_slice());
    while !rest.is_empty() {
        let named = (1..=rest.len().min(NAME_WORDS)).rev().find_map(|length| {
            let name = rest[..length].join(" ");
            match vocabulary.meaning(&name)? {
                Meaning::Skill(skill)
                    if !is_rather_title(&name, skill, vocabulary) && !titles::is_noise(&name) =>
                {
                    Some((length, Some(skill)))
                }
                _ => None,
            }
        });
        let (length, skill) = named.unwrap_or((1, None));
        found.push((rest[..length].join(" "), skill));
        rest = &rest[length..];
    }
    found
}

pub(super) fn words_of(
    pieces: &[(String, Option<&Skill>)],
    is_kept: impl Fn(Option<&Skill>) -> bool,
) -> String {
    pieces
        .iter()
        .filter(|(_, skill)| is_kept(*skill))
        .map(|(words, _)| words.as_str())
        .collect::<Vec<_>>()
        .join(" ")
}

/// The known title that only names of skills follow, each of several words.
fn before_skills(pieces: &[(String, Option<&Skill>)]) -> Option<String> {
    let skills =
        pieces.iter().rev().take_while(|(words, skill)| skill.is_some() && words.contains(' ')).count();
    let leading = words_of(&pieces[..pieces.len() - skills], |_| true);
    (skills > 0 && titles::is_known(&leading)).then_some(leading)
}

/// The end of `nurse in West Yorkshire` or `nurse Cumbria`: a name that ends no job title and names no skill or town.
fn place_in<'t>(title: &'t str, vocabulary: &Vocabulary) -> Option<&'t str> {
    let (before, last) = title.rsplit_once(' ')?;
    let is_name =
        |word: &str| word.starts_with(char::is_uppercase) && word.chars().skip(1).all(char::is_lowercase);
    let ends = title.rsplit_once(" in ").into_iter().chain([(before, last)]);
    let mut places = ends.filter(|(rest, end)| {
        end.split(' ').all(is_name)
            && titles::is_known(rest.trim_end_matches([',', ' ', '-']))
            && !titles::is_title_word(last)
            && vocabulary.meaning(end).is_none()
    });
    places.next().map(|(_, end)| end)
}

/// The occupations that a title means, the skills that it names besides, and its words.
pub(super) fn job_of(title: &str, vocabulary: &Vocabulary) -> Option<Job> {
    let pieces = pieces(title, vocabulary);
    let is_known = titles::is_known(title);
    // A Rust developer is no rustproofer.
    let plain = words_of(&pieces, |skill| skill.is_none_or(|skill| !is_proper_name(skill)));
    let mut reading =
        titles::read(if !is_known && titles::is_preferred(&plain) { &plain } else { title }, None);
    if !is_known && let Some(leading) = before_skills(&pieces) {
        let alone = titles::read(&leading, None);
        // ESCO asks wound care of nannies too, but `nurse wound care` seeks a nurse.
        let head = leading.rsplit(' ').next().unwrap_or_default().to_lowercase();
        let others = reading.occupations.iter().filter(|(id, _)| !vocabulary.label(id).contains(&head));
        let is_astray = 3 * others.map(|(_, weight)| weight).sum::<u32>() > 1000;
        let is_shared = |(own, _): &(_, u32)| reading.occupations.iter().any(|(id, _)| id == own);
        if is_astray && alone.occupations.iter().any(is_shared) {
            reading = alone;
        }
    }
    // A chance likeness of letters makes no SAP consultant a forester.
    let has_product = pieces.iter().any(|(_, skill)| skill.is_some_and(is_proper_name));
    if has_product && reading.language != "en" && !titles::is_title(&plain) {
        reading.occupations.clear();
    }
    let is_meant = |words: &str, skill: &Skill| {
        let is_in_label = skill.label.to_lowercase().split(' ').any(|word| word.eq_ignore_ascii_case(words));
        match is_proper_name(skill) {
            true => {
                is_in_label || words.contains(' ') || !words.contains(char::is_lowercase) && words.len() > 2
            }
            false => {
                reading.occupations.is_empty()
                    || !is_known
                        && reading.language == "en"
                        && (words.contains(' ') || skill.label.eq_ignore_ascii_case(words))
            }
        }
    };
    let mut named: Vec<&Skill> = pieces
        .iter()
        .filter_map(|(words, skill)| {
            skill.filter(|skill| skill.kind != Kind::Group && is_meant(words, skill))
        })
        .collect();
    let mut share =
        if named.iter().any(|skill| is_proper_name(skill)) { NAMED_SHARE } else { NAMED_SHARE / 2 };
    if let Some(Meaning::Skill(namesake)) = vocabulary.meaning(title) {
        (named, share) = (vec![namesake], NAMESAKE_SHARE);
    }
    let any_of = |skill: &Skill| ([vec![skill.id.clone()], namesakes(&skill.id, vocabulary)].concat(), 1);
    let words = JobWords::new(title, None, None);
    Job::new(reading.occupations, named.into_iter().map(any_of).collect(), share, words)?.titled(title, None)
}

impl Parser<'_> {
    /// People who do the work that a title names, or hold a credential of that name.
    pub(super) fn title(&mut self, title: &str, span: Span) -> Result<Expr, QueryError> {
        let job = self.settings.reads_jobs.then(|| job_of(title, self.vocabulary)).flatten();
        let Some(job) = job else {
            let hint = "a more common title, or the skills that the job needs";
            return Err(error(span, Mistake::UnknownTitle(shown(title)), &[], hint));
        };
        let has_levels = self.has_levels();
        let is_unrecognised = job.occupations.is_empty();
        let heading = format!(
            "`{}`: {}",
            shown(title),
            if is_unrecognised { "no known job title, so any of its words counts; " } else { "" }
        );
        let Preferences { mut skills, mut terms, phrases } = Preferences::of(title, &job, self.vocabulary);
        let mut any = vec![self.job(job, &heading, span)?];
        self.read.exact = Some(format!("\"{}\"", phrases.join("\" \""))).filter(|_| !has_levels);
        let settings = self.settings;
        let is_struck = |word: &str| settings.struck.iter().any(|(name, _)| name.eq_ignore_ascii_case(word));
        let reads_words = !(self.is_negated || has_levels || self.asks_for_claims());
        skills.retain(|name| !(self.is_negated || settings.is_exact || is_struck(name)));
        terms.retain(|(words, _)| reads_words && !is_struck(words));
        let (words, preferred): (Vec<String>, Vec<Expr>) = terms.into_iter().unzip();
        if let Some(note) = self.read.notes.last_mut().filter(|_| !words.is_empty()) {
            *note += &format!("; first those with the words {}", words.join(", "));
        }
        self.read.preferred = [skills, words].concat();
        if is_unrecognised {
            let words =
                lexicon::terms(title).into_iter().filter(|term| !is_struck(&term.word)).take(NAME_WORDS * 2);
            any.extend(words.filter_map(|term| term.word.parse().ok().map(Expr::Text)));
        }
        if let Some(place) = place_in(title, self.vocabulary) {
            self.read.unsearched_place = Some(place.to_owned());
            self.read.notes.push(format!(
                "`{}` is not searched for as a place; to search by place, add within:TOWN or region:COUNTRY",
                shown(place)
            ));
        }
        let credential = licence::credential_id(title).filter(|_| title.contains(' ') && !has_levels);
        let credential = credential.filter(licence::is_named_credential);
        any.extend(
            credential
                .map(|id| Expr::Skill(SkillTerm { any_of: vec![id], min: Level::MIN, max: Level::MAX })),
        );
        // Words that only resemble a title may be a label from a classification that this node lacks.
        if !(titles::is_title(title) || has_levels || self.has_filter("issuer") || self.has_filter("tier")) {
            any.extend(Words::plain(title).ok().map(Expr::Text));
        }
        let job = Expr::Or(any);
        Ok(if preferred.is_empty() { job } else { Expr::And([vec![job], preferred].concat()) })
    }

    pub(super) fn read_as_job(&mut self, job: &Job) {
        self.read.take_for(
            TermKind::Job,
            job.occupations.iter().map(|(id, _)| id.clone()).collect(),
            self.vocabulary,
        );
    }

    /// A job with its levels, less what `without:` strikes out. Under a NOT and with `match:exact` nothing similar counts.
    pub(super) fn job(&mut self, job: Job, heading: &str, span: Span) -> Result<Expr, QueryError> {
        let (vocabulary, struck, used) = (self.vocabulary, &self.settings.struck, &mut self.used_strikes);
        let is_struck = |id: &SkillId| {
            let means = |name: &str| match vocabulary.meaning(name) {
                _ if vocabulary.label(id).eq_ignore_ascii_case(name) => true,
                Some(Meaning::Skill(skill)) => skill.id == *id,
                Some(Meaning::Occupation(occupation)) => occupation.id == *id,
                _ => false,
            };
            let before = used.len();
            used.extend(struck.iter().filter(|(name, _)| means(name)).map(|(_, span)| *span));
            used.len() > before
        };
        let mut job =
            job.without(is_struck).ok_or_else(|| error(span, Mistake::AllStruck, &[], "strike out less"))?;
        for (name, span) in struck {
            if job.words.remove(name) {
                self.used_strikes.push(*span);
            }
        }
        let job = if self.is_negated || self.settings.is_exact { job.narrowed() } else { job };
        let job = if self.is_negated && job.members().next().is_some() {
            Job { words: JobWords::default(), ..job }
        } else {
            job
        };
        self.read_as_job(&job);
        let levels = self.noted_levels(format!("{heading}{}", job.describe(self.room() > 0, vocabulary)))?;
        Ok(job.expr(levels, self.room(), vocabulary))
    }
}
