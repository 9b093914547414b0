//! SKOS concepts in Turtle, as classifications are published for machines.
//!
//! What of Turtle such files use: prefixes, lists of predicates and objects, labels with languages, blank nodes. Of labels in
//! several languages the English one is preferred, and the others are further names.

use std::collections::BTreeMap;

use super::{Format, Import, ImportError, SourceFile, name, refuse};
use crate::{
    limits::{TAXONOMY_ITEMS_MAX, VOCABULARY_LABEL_BYTES_MAX, VOCABULARY_SKILLS_MAX},
    skill::SkillId,
};

pub(super) static FORMAT: Format = Format {
    name: "SKOS in Turtle (.ttl)",
    is_one: |file| {
        file.text.contains("skos/core#") && !file.text.trim_start().starts_with(['<', '{'])
            || is_triples(file)
    },
    read,
};

/// N-Triples are Turtle without prefixes.
fn is_triples(file: &SourceFile<'_>) -> bool {
    file.text.contains("<http://www.w3.org/2004/02/skos/core#prefLabel>")
}

const SKOS: &str = "http://www.w3.org/2004/02/skos/core#";
const REPLACED_BY: &str = "http://purl.org/dc/terms/isReplacedBy";
/// How deep blank nodes may stand in each other.
const DEPTH_MAX: usize = 16;

#[derive(Clone, Debug, PartialEq)]
enum Term {
    Iri(String),
    Text { text: String, language: String },
    Blank,
}

#[derive(Default)]
struct Concept {
    labels: Vec<(String, String)>,
    names: Vec<String>,
    broader: Vec<SkillId>,
}

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let mut concepts: BTreeMap<SkillId, Concept> = BTreeMap::new();
    let mut reader = Reader {
        file,
        rest: file.text.trim_start_matches('\u{feff}'),
        prefixes: BTreeMap::new(),
        base: String::new(),
    };
    let mut items = 0;
    reader.statements(&mut |subject, predicate, object| {
        if concepts.len() > VOCABULARY_SKILLS_MAX || items > TAXONOMY_ITEMS_MAX {
            return;
        }
        let Ok(subject) = subject.parse::<SkillId>() else {
            if predicate.strip_prefix(SKOS) == Some("prefLabel") {
                import.skip("labels of concepts without a valid URI", subject);
            }
            return;
        };
        let Some(property) = predicate.strip_prefix(SKOS) else {
            if let (REPLACED_BY, Term::Iri(new)) = (predicate, object)
                && let Ok(new) = new.parse()
            {
                import.taxonomy.replaced.insert(subject, new);
                items += 1;
            }
            return;
        };
        match (property, object) {
            ("prefLabel", Term::Text { text, .. })
                if name(text).is_some_and(|name| name.len() > VOCABULARY_LABEL_BYTES_MAX) =>
            {
                import.skip("labels past the limit of length", subject.as_str());
            }
            ("broader" | "broaderTransitive" | "narrower", Term::Iri(other))
                if other.parse::<SkillId>().is_err() =>
            {
                import.skip("links without a valid URI", subject.as_str());
            }
            ("prefLabel", Term::Text { text, language }) => {
                let label = name(text).map(|text| (language.clone(), text));
                concepts.entry(subject).or_default().labels.extend(label);
            }
            ("altLabel" | "hiddenLabel", Term::Text { text, .. }) => {
                concepts.entry(subject).or_default().names.extend(name(text));
            }
            ("broader" | "broaderTransitive", Term::Iri(broader)) => {
                concepts.entry(subject).or_default().broader.extend(broader.parse());
            }
            ("narrower", Term::Iri(narrower)) => {
                if let Ok(narrower) = narrower.parse() {
                    concepts.entry(narrower).or_default().broader.push(subject);
                }
            }
            _ => return,
        }
        items += 1;
    })?;
    if concepts.len() > VOCABULARY_SKILLS_MAX || items > TAXONOMY_ITEMS_MAX {
        return Err(super::too_large(file));
    }
    for (id, mut concept) in concepts {
        let is_english = |(language, _): &(String, String)| language.is_empty() || language.starts_with("en");
        let at = concept.labels.iter().position(is_english).unwrap_or(0);
        if concept.labels.is_empty() {
            import.skip("concepts without a preferred label", id.as_str());
            continue;
        }
        if import.taxonomy.replaced.contains_key(&id) {
            continue;
        }
        let (_, label) = concept.labels.remove(at);
        let further = concept.labels.into_iter().map(|(_, text)| text).chain(concept.names);
        concept.broader.sort();
        concept.broader.dedup();
        import.add(id, &label, further.collect::<Vec<_>>(), concept.broader);
    }
    Ok(())
}

/// Reads Turtle from the left.
struct Reader<'a> {
    file: &'a SourceFile<'a>,
    rest: &'a str,
    prefixes: BTreeMap<&'a str, String>,
    base: String,
}

type Each<'e> = &'e mut dyn FnMut(&str, &str, &Term);

impl<'a> Reader<'a> {
    fn fail<T>(&self, reason: &str) -> Result<T, ImportError> {
        let read = self.file.text.len() - self.rest.len();
        let line = self.file.text[..read].matches('\n').count() + 1;
        Err(refuse(
            self.file,
            line,
            reason.to_owned(),
            "check the file with a Turtle validator, or get it again",
        ))
    }

    /// Skips white space and comments.
    fn skip(&mut self) {
        loop {
            self.rest = self.rest.trim_start();
            let Some(comment) = self.rest.strip_prefix('#') else { return };
            self.rest = comment.find('\n').map_or("", |end| &comment[end..]);
        }
    }

    fn take(&mut self, mark: &str) -> bool {
        self.skip();
        let rest = self.rest.strip_prefix(mark);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn expect(&mut self, mark: &str) -> Result<(), ImportError> {
        if self.take(mark) { Ok(()) } else { self.fail(&format!("`{mark}` is missing")) }
    }

    fn keyword(&mut self, keyword: &str) -> bool {
        self.skip();
        let found = self.rest.get(..keyword.len()).is_some_and(|start| start.eq_ignore_ascii_case(keyword));
        let ends = self.rest.get(keyword.len()..).is_some_and(|rest| rest.starts_with(char::is_whitespace));
        if found && ends {
            self.rest = &self.rest[keyword.len()..];
        }
        found && ends
    }

    fn statements(&mut self, each: Each<'_>) -> Result<(), ImportError> {
        loop {
            self.skip();
            if self.rest.is_empty() {
                return Ok(());
            }
            let is_sparql = !self.rest.starts_with('@');
            if self.keyword("@prefix") || self.keyword("PREFIX") {
                self.skip();
                let Some((prefix, rest)) = self.rest.split_once(':') else {
                    return self.fail("a prefix without `:`");
                };
                self.rest = rest;
                let iri = self.iri()?;
                self.prefixes.insert(prefix.trim(), iri);
            } else if self.keyword("@base") || self.keyword("BASE") {
                self.base = self.iri()?;
            } else {
                let Some(subject) = self.node(each, 0)? else { return self.fail("a subject is missing") };
                let subject = if let Term::Iri(iri) = subject { iri } else { String::new() };
                self.properties(&subject, each, 0)?;
                self.expect(".")?;
                continue;
            }
            if !is_sparql {
                self.expect(".")?;
            }
        }
    }

    /// `predicate object, object; predicate object`
    fn properties(&mut self, subject: &str, each: Each<'_>, depth: usize) -> Result<(), ImportError> {
        loop {
            while self.take(";") {}
            self.skip();
            if self.rest.starts_with(['.', ']']) {
                return Ok(());
            }
            let predicate = if self.keyword("a") { String::new() } else { self.name()? };
            loop {
                let Some(object) = self.node(each, depth)? else { return self.fail("an object is missing") };
                each(subject, &predicate, &object);
                if !self.take(",") {
                    break;
                }
            }
            self.skip();
            if !self.rest.starts_with(';') {
                return Ok(());
            }
        }
    }

    /// A node or a text; what a blank node says is read and left.
    fn node(&mut self, each: Each<'_>, depth: usize) -> Result<Option<Term>, ImportError> {
        self.skip();
        if depth > DEPTH_MAX {
            return self.fail("blank nodes too deep in each other");
        }
        if self.take("[") {
            self.properties("", each, depth + 1)?;
            self.expect("]")?;
            return Ok(Some(Term::Blank));
        }
        if self.take("(") {
            while !self.take(")") {
                if self.node(each, depth + 1)?.is_none() {
                    return self.fail("a list that is never closed");
                }
            }
            return Ok(Some(Term::Blank));
        }
        match self.rest.chars().next() {
            None => Ok(None),
            Some('"' | '\'') => self.text().map(Some),
            Some('_') => {
                self.word();
                Ok(Some(Term::Blank))
            }
            Some(c) if c.is_ascii_digit() || c == '-' || c == '+' => {
                self.word();
                Ok(Some(Term::Blank))
            }
            Some(_) if self.keyword("true") || self.keyword("false") => Ok(Some(Term::Blank)),
            Some(_) => self.name().map(|iri| Some(Term::Iri(iri))),
        }
    }

    fn iri(&mut self) -> Result<String, ImportError> {
        self.expect("<")?;
        let Some((iri, rest)) = self.rest.split_once('>') else {
            return self.fail("a `<` that is never closed");
        };
        self.rest = rest;
        let is_whole = iri.contains(':') || self.base.is_empty();
        Ok(if is_whole { iri.to_owned() } else { format!("{}{iri}", self.base) })
    }

    /// A URI, or a name with a prefix.
    fn name(&mut self) -> Result<String, ImportError> {
        self.skip();
        if self.rest.starts_with('<') {
            return self.iri();
        }
        let word = self.word();
        let Some((prefix, local)) = word.split_once(':') else {
            return self.fail(&format!("`{}` is no name", crate::text::shown(word)));
        };
        match self.prefixes.get(prefix) {
            Some(iri) => Ok(format!("{iri}{}", local.replace('\\', ""))),
            None => self.fail(&format!("the prefix `{}:` is declared nowhere", crate::text::shown(prefix))),
        }
    }

    fn word(&mut self) -> &'a str {
        let is_over = |c: char| c.is_whitespace() || ";,[]()\"".contains(c);
        let end = self.rest.find(is_over).unwrap_or(self.rest.len());
        // A dot ends the statement unless something follows it in the name.
        let word = self.rest[..end].trim_end_matches('.');
        self.rest = &self.rest[word.len()..];
        word
    }

    fn text(&mut self) -> Result<Term, ImportError> {
        let quote = &self.rest[..1];
        let long = quote.repeat(3);
        let close = if self.rest.starts_with(&long) { long.as_str() } else { quote };
        let begun = self.rest;
        let mut text = String::new();
        self.rest = &self.rest[close.len()..];
        loop {
            if let Some(rest) = self.rest.strip_prefix(close) {
                self.rest = rest;
                break;
            }
            let mut chars = self.rest.chars();
            match chars.next() {
                Some('\\') => {
                    let escaped = chars.next();
                    let length = match escaped {
                        Some('u') => 4,
                        Some('U') => 8,
                        _ => 0,
                    };
                    let code = chars.as_str().get(..length).and_then(|hex| u32::from_str_radix(hex, 16).ok());
                    text.extend(match escaped {
                        Some('u' | 'U') => code.and_then(char::from_u32),
                        Some('n' | 'r' | 't') => Some(' '),
                        other => other,
                    });
                    self.rest = chars.as_str().get(length..).unwrap_or_default();
                }
                Some(c) => {
                    text.push(c);
                    self.rest = chars.as_str();
                }
                None => {
                    self.rest = begun;
                    return self.fail("a quotation mark that is never closed");
                }
            }
        }
        let mut language = String::new();
        if let Some(rest) = self.rest.strip_prefix('@') {
            self.rest = rest;
            self.word().clone_into(&mut language);
        } else if let Some(rest) = self.rest.strip_prefix("^^") {
            self.rest = rest;
            self.name()?;
        }
        Ok(Term::Text { text, language })
    }
}
