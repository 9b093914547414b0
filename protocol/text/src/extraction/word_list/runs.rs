//! A CV as runs of words between punctuation, with the words hidden that are never published.

use std::ops::Range;

use super::{
    ITEM_WORDS,
    knowledge::{Knowledge, Sense, plain},
};
use crate::{
    extraction::{
        Genre, clauses, owner, personal,
        sections::{Outline, Part, Section, Sentence},
    },
    titles::{self, Period},
    vocabulary::licence,
    wording::{self, Gap},
};

/// Sentences before the first heading that may be the owner's name and address.
const TOP_SENTENCES: usize = 8;
/// A line with so many words in lower case is a sentence, although it has a year.
const PROSE_WORDS: usize = 5;
/// A line beside a job's dates with fewer of them, and fewer bytes, may name the employer.
const CAPTION_WORDS: usize = 3;
const CAPTION_BYTES: usize = 90;
/// Letters of each half of a product's name that is written apart.
const HALF_LETTERS: usize = 3;

/// Words at which a term ends, normalised. Model-labelled.
const STOPS: &str = "a an and or the of in on at to for from by with as is are was were be been being am i me my we our \
    he she his her him they their them it its this that these those which who whom whose while when where what why how within \
    into over under per via through throughout across between among during about after before all any each other such also \
    both etc than then not no but so if have has had having will would can could should eg ie including include includes \
    included using used various well more most very you your there like upon towards year years month months decade decades \
    yrs till until date ongoing mr mrs ms miss dr";
const GERMAN_STOPS: &str = "der die das des dem den ein eine einer eines einem einen und oder sowie von vom mit fur bei beim \
    im ins zu zum zur auf aus nach uber unter durch als wie ich mein meine meiner meinen meinem mich mir wir sie er es ist \
    sind war waren bin habe hat haben wurde wurden werden wird sich nicht auch sehr inkl bzw ca um ab am an in dass diese \
    dieser dieses dabei dort jahr jahre jahren monat monate monaten herr herrn frau januar februar marz mai juni juli oktober \
    dezember okt dez aktuell derzeit zwischen wahrend vor ohne gegen bis seit alle aller allen deren sowohl einschliesslich insbesondere \
    andere anderen sonstige diverse verschiedene zwei drei vier funf sechs zehn";
/// Parts of German words for belief, health, family, origin and breaks. Model-labelled.
const GERMAN_PRIVATE: &str = "kirch kathol evangel christlich muslim islam judisch moschee religi konfession gewerkschaft \
    betriebsrat behinder krankheit schwanger mutter elternz geburt gebor jahrig arbeitslos arbeitssuch arbeitsuch fluchtling";
/// In other languages, shorter words in lower case are mostly articles and prepositions.
const FOREIGN_LETTERS: usize = 5;
/// What only a phrase such as `follow up` or `user experience` gives a meaning.
const PARTICLES: &str = "up out off non re co pre experience skill";
/// Acronyms whose number belongs to them.
const STANDARDS: &str = "iso iec ieee osha nfpa din";
/// Last parts of addresses on the web.
const DOMAINS: &str = "com org edu gov de uk at ch eu in co info";

/// Words that only a space, a hyphen or a slash divides.
pub(super) struct Run<'t> {
    pub words: Vec<Token<'t>>,
    /// The number of its sentence. Short lines in a row among the skills share one.
    pub list: usize,
    /// What stands between it and the run before; empty at the start of a sentence.
    pub mark: &'t str,
    /// Whether it is among the skills.
    pub is_listed: bool,
    /// Whether its line gives dates, an employer, a school or an address rather than work.
    pub is_entry: bool,
}

pub(super) struct Token<'t> {
    pub text: &'t str,
    /// As it is published: a word for a person in the form that both genders share.
    pub form: String,
    /// That of the form.
    pub key: String,
    pub gap: Gap,
    pub sense: Sense,
    /// Whether it names a person at work.
    pub is_person: bool,
    pub is_product: bool,
    /// Whether only products that few use have it.
    pub is_obscure: bool,
    pub is_licence: bool,
    pub is_stop: bool,
    /// Whether it seems to be a verb, an adverb or a German adjective, which few search for.
    pub is_filler: bool,
    /// Whether it is neither published nor offered.
    pub is_hidden: bool,
}

impl Run<'_> {
    /// Whether it is an item that names a known product.
    pub fn names_product(&self) -> bool {
        self.words
            .iter()
            .any(|word| word.is_product && (word.sense == Sense::Product || self.words.len() == 1))
    }
}

impl Token<'_> {
    pub fn is_lower(&self) -> bool {
        !self.text.contains(char::is_uppercase)
    }

    pub fn is_acronym(&self) -> bool {
        self.text.len() > 1 && !self.is_lower() && !self.text.contains(char::is_lowercase)
    }

    pub fn is_letter(&self) -> bool {
        self.text.len() == 1 && self.text.starts_with(char::is_alphabetic)
    }

    /// Whether it is in a list of normalised words, in the singular or the plural.
    pub fn is_in(&self, list: &str) -> bool {
        is_among(list, &self.key) || is_among(list, &plain(self.text))
    }

    /// Whether it says nothing by itself.
    pub fn is_particle(&self) -> bool {
        self.is_in(PARTICLES)
            || self.text.chars().all(char::is_numeric)
            || self.text.len() < 3 && self.is_lower()
    }
}

pub(super) fn is_among(list: &str, word: &str) -> bool {
    list.contains(word) && list.split(' ').any(|listed| listed == word)
}

/// The runs of the sentences that are about the work.
pub(super) fn of<'t>(outline: &'t Outline, knowledge: &mut Knowledge<'_>) -> Vec<Run<'t>> {
    let sentences = &outline.sentences;
    let small =
        |text: &str| wording::words(text).filter(|word| word.text.starts_with(char::is_lowercase)).count();
    let is_dated = |sentence: &Sentence| {
        Period::of(&sentence.text).is_some()
            && small(&sentence.text) < PROSE_WORDS
            && (sentence.section != Section::Skills || sentence.text.matches(',').count() < ITEM_WORDS)
    };
    let dated: Vec<bool> = sentences.iter().map(is_dated).collect();
    let (mut runs, mut list, mut follows_item) = (Vec::<Run<'t>>::new(), 0, false);
    for (at, sentence) in sentences.iter().enumerate() {
        let (text, is_listed) = (sentence.text.as_str(), sentence.section == Section::Skills);
        let is_caption = !is_listed && small(text) < CAPTION_WORDS && text.len() < CAPTION_BYTES;
        let is_top = sentence.section == Section::Opening && at < TOP_SENTENCES && small(text) < PROSE_WORDS;
        let is_near = dated[at.saturating_sub(1)..dated.len().min(at + 2)].contains(&true);
        let is_entry = dated[at] || is_top || is_caption && (is_near || sentence.part == Part::Education);
        let is_item = is_listed && !is_entry && wording::words(text).nth(ITEM_WORDS).is_none();
        list += usize::from(!(is_item && follows_item));
        follows_item = is_item;
        let (licences, hidden) = (licence::names_in(text), hidden(sentence, knowledge));
        let (mut end, mut follows_and) = (0, false);
        for word in wording::words(text) {
            // `Excel and Sage` are two items.
            if matches!(word.text, "and" | "und") {
                follows_and = true;
                continue;
            }
            if std::mem::take(&mut follows_and) || word.gap == Gap::Break {
                let mark = if end == 0 { "" } else { text[end..word.place.start].trim() };
                runs.push(Run { words: Vec::new(), list, mark, is_listed, is_entry });
            }
            end = word.place.end;
            let covers = |bytes: &Range<usize>| bytes.contains(&word.place.start);
            let mut token = token(&word, knowledge);
            token.is_licence = licences.iter().any(|(_, bytes)| covers(bytes));
            token.is_hidden = token.is_stop || hidden.iter().any(covers);
            if let Some(run) = runs.last_mut() {
                run.words.push(token);
            }
        }
    }
    for run in &mut runs {
        join_products(run, knowledge);
        hide_within(run, knowledge);
    }
    runs
}

/// Joins the halves of a product's name, so that `Quick Books` is found as `QuickBooks` too.
fn join_products(run: &mut Run<'_>, knowledge: &mut Knowledge<'_>) {
    for at in 1..run.words.len() {
        let halves = &mut run.words[at - 1..=at];
        let is_half = |word: &Token<'_>| !word.is_hidden && word.text.len() >= HALF_LETTERS;
        if halves[0].is_lower() || !halves.iter().all(is_half) {
            continue;
        }
        let whole = knowledge.of(&[halves[0].text, halves[1].text].concat());
        if whole.sense == Sense::Product {
            halves[1].gap = Gap::Joint;
            for half in halves.iter_mut().filter(|_| !whole.is_obscure) {
                (half.sense, half.is_product, half.is_obscure) = (Sense::Product, true, false);
            }
        }
    }
}

fn token<'t>(word: &wording::Word<'t>, knowledge: &mut Knowledge<'_>) -> Token<'t> {
    let (plain, language) = (plain(word.text), knowledge.language);
    let is_stop = match language {
        _ if word.text == "IT" || word.text == "MS" => false,
        "en" => is_among(STOPS, &plain),
        "de" => is_among(GERMAN_STOPS, &plain) || is_among(STOPS, &plain),
        _ => {
            is_among(STOPS, &plain)
                || plain.len() < FOREIGN_LETTERS && !word.text.contains(char::is_uppercase)
        }
    };
    let masculine = titles::masculine_word(word.text, language);
    let (form, is_foreign_person) = masculine.map_or((word.text.to_owned(), false), |form| (form, true));
    let known = knowledge.of(&form);
    Token {
        text: word.text,
        key: wording::key(&form),
        form,
        gap: word.gap,
        sense: known.sense,
        is_person: known.is_person || is_foreign_person,
        is_product: known.is_product,
        is_obscure: known.is_obscure,
        is_licence: false,
        is_stop,
        is_filler: match language {
            "de" => word.text.starts_with(char::is_lowercase),
            _ => {
                known.sense == Sense::Ordinary
                    && plain.len() > 6
                    && (plain.ends_with("ed") || plain.ends_with("ly"))
            }
        },
        is_hidden: false,
    }
}

/// The bytes of a sentence that are denied, are an address on the web, or may tell of its owner's private life.
fn hidden(sentence: &Sentence, knowledge: &Knowledge<'_>) -> Vec<Range<usize>> {
    let text = &sentence.text;
    let mut hidden = personal::telling(text, sentence.section == Section::Skills);
    let mut from = 0;
    for piece in text.split(' ') {
        let mut parts =
            piece.split('.').skip(1).filter_map(|part| part.split(|c: char| !c.is_alphabetic()).next());
        let is_abbreviation =
            matches!(piece.trim_start_matches('('), "e.g." | "e.g.," | "i.e." | "i.e.," | "z.B." | "u.a.");
        hidden.extend(
            (is_abbreviation || parts.any(|part| is_among(DOMAINS, part)))
                .then_some(from..from + piece.len()),
        );
        from += piece.len() + 1;
    }
    from = 0;
    for clause in clauses::split(sentence, Genre::Cv, knowledge.language == "en") {
        let start = from + text[from..].find(clause.text).unwrap_or(0);
        let denied = clause.words.iter().zip(&clause.denied).filter(|(_, is_denied)| **is_denied);
        hidden.extend(denied.map(|(word, _)| start + word.at.start..start + word.at.end));
        from = start;
    }
    hidden
}

/// Hides captions, dates, counts, private German compounds, and adjectives that have a person's gender.
fn hide_within(run: &mut Run<'_>, knowledge: &Knowledge<'_>) {
    let is_caption = run.is_entry && run.words.iter().all(|word| word.is_in(owner::CAPTIONS));
    for at in 0..run.words.len() {
        let (word, before, next) =
            (&run.words[at], at.checked_sub(1).map(|at| &run.words[at]), run.words.get(at + 1));
        let digits = word.text.chars().filter(|c| c.is_numeric()).count();
        let is_count = match word.text.starts_with(char::is_numeric) {
            // `3D`, `5S`, `ISO 9001`
            true => {
                !matches!(word.text.as_bytes(), [_, b'D' | b'G' | b'S'])
                    && !before
                        .is_some_and(|before| before.is_in(STANDARDS) && Period::of(word.text).is_none())
            }
            false => {
                digits > 3
                    || word.is_in(personal::COUNTING)
                        && !next.is_some_and(|next| knowledge.is_in_label(word, next))
            }
        };
        // Compounds and their inflections are in no list.
        let is_private = knowledge.language == "de"
            && (GERMAN_PRIVATE.split(' ').any(|part| word.key.contains(part))
                || ["strasse", "gasse", "allee"].iter().any(|end| plain(word.text).ends_with(end)));
        // A native language tells an origin.
        let is_origin = word.is_in("native") && !before.is_some_and(|before| before.is_in("react cloud"));
        let is_gendered = knowledge.is_inflected(before, word, next);
        let is_licence = word.is_licence && Period::of(word.text).is_none();
        run.words[at].is_hidden |=
            is_count && !is_licence || is_gendered || is_origin || is_private || is_caption;
    }
}
