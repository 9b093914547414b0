//! The names of people, places and organisations among a CV's words.

use std::{collections::BTreeSet, ops::Range};

use super::{
    ITEM_WORDS,
    knowledge::{Knowledge, Sense, is_place, plain},
    runs::{Run, Token, is_among},
};
use crate::{
    extraction::{owner, personal, sections::Outline},
    place,
    titles::{Employers, LEGAL_FORMS},
    wording,
};

/// Words of organisations' names and of addresses, beside the legal forms. Model-labelled.
const MARKERS: &str = "group holding partner associate club foundation association society council county district agency \
    authority ministry airline industry enterprise technology solution center centre trust church street road avenue lane \
    gruppe str";
/// Those that end a name in lower case too.
const INSTITUTIONS: &str = "pvt jsc company bank university college school academy institute polytechnic hospital clinic \
    hotel resort restaurant ecole universite universidad universitat hochschule fachhochschule schule gymnasium realschule \
    berufskolleg akademie institut klinik klinikum krankenhaus sparkasse verein stiftung kanzlei strasse";
/// Legal forms that are also other words.
const NO_MARKERS: &str = "ab sa sas se cic ev eg";
/// Those that are nothing else.
const ONLY_FORMS: &str = "inc ltd llc llp gmbh pvt";
/// What stands before the name of an organisation, and of a person.
const BEFORE_NAME: &str = "at joined by bei firma";
const HONORIFICS: &str = "mr mrs ms miss dr prof professor herr herrn frau";
/// Labels whose value is a name.
const LABELS: &str = "company client customer employer organisation organization vendor name place location supervisor \
    advisor arbeitgeber firma kunde ort";
/// What may stand between the capitalised words of a name.
const PARTICLES: &str = "of de van von";
/// Words before a person at work that belong to the job title.
const TITLE_WORDS: usize = 4;
/// Letters from which an institution is known at the end of a compound, and from which a village is named like no word.
const ENDING_LETTERS: usize = 6;
const VILLAGE_LETTERS: usize = 9;
/// Letters from which the ending of an abstract noun rules out a surname.
const ABSTRACT_LETTERS: usize = 9;
/// The mail addresses that are read, and the letters from which a word in one is no chance.
const MAILBOXES: usize = 8;
const MAILBOX_LETTERS: usize = 5;

/// Hides each name where it stands, and its words everywhere unless they are ordinary. Returns the keys of the words
/// that are nothing but names.
pub(super) fn hide(
    runs: &mut [Run<'_>],
    outline: &Outline,
    employers: &Employers,
    knowledge: &Knowledge<'_>,
) -> BTreeSet<String> {
    let keys = |name: &str| wording::words(name).map(|word| word.key()).collect::<Vec<_>>();
    let employers: Vec<Vec<String>> = employers.names().map(|name| keys(name)).collect();
    let own = outline.owner.iter().map(String::as_str).chain(further_details(&outline.screened));
    let own: BTreeSet<String> = own.flat_map(keys).collect();
    // A name that stands in no usual place is mostly in the mail address too.
    let addresses = outline.screened.split_whitespace().filter(|word| word.contains('@'));
    let mailboxes: Vec<String> = addresses.take(MAILBOXES).map(owner::mailbox).collect();
    let is_own = |key: &str| {
        own.contains(key)
            || key.len() >= MAILBOX_LETTERS && mailboxes.iter().any(|mailbox| mailbox.contains(key))
    };
    let (mut barred, mut follows_name) = (BTreeSet::new(), false);
    for at in 0..runs.len() {
        let label =
            at.checked_sub(1).map(|at| &runs[at].words[..]).filter(|_| runs[at].mark.starts_with([':', '-']));
        let is_labelled =
            label.is_some_and(|label| label.len() <= 2 && label.iter().any(|word| word.is_in(LABELS)));
        let precedes_place = runs.get(at + 1).is_some_and(|next| next.mark == "," && names_place(next));
        let run = &mut runs[at];
        let mut sure = places(run, knowledge);
        sure.extend(employers.iter().flat_map(|name| occurrences(run, name)));
        sure.extend((is_labelled && run.words.len() <= 2 * ITEM_WORDS).then_some(0..run.words.len()));
        sure.extend(before_legal_form(run));
        let mut doubtful = Vec::new();
        for name in capitalised(run) {
            let rest = after_title(run, &name);
            if is_marked(run, &name, &rest, knowledge) {
                sure.push(rest);
            } else if run.is_entry || is_personal(&run.words[name.clone()]) && !run.is_listed {
                doubtful.push(rest);
            }
        }
        // An organisation's group or district follows its name: `Sample Hospital, SampleHealth`.
        let is_coined =
            |word: &Token<'_>| word.sense != Sense::Ordinary && !word.is_product && !word.is_lower();
        let is_part = follows_name && run.mark == "," && run.words.iter().all(is_coined);
        sure.extend(is_part.then_some(0..run.words.len()));
        let ends_run = |name: &Range<usize>| {
            name.end == run.words.len() && run.words[name.clone()].iter().any(is_marker)
        };
        follows_name = (is_labelled || sure.iter().any(ends_run)) && !run.names_product();
        for (name, is_sure) in
            sure.iter().map(|name| (name, true)).chain(doubtful.iter().map(|name| (name, false)))
        {
            for word in run.words[name.clone()].iter_mut().filter(|word| !word.is_licence) {
                let is_barred = match is_sure {
                    true => !knowledge.is_more_than_name(word),
                    false => run.is_entry && word.sense == Sense::Unknown,
                };
                word.is_hidden |= is_sure || !run.is_entry && word.sense == Sense::Ordinary;
                barred.extend(is_barred.then(|| word.key.clone()));
            }
        }
        for name in coined(run, precedes_place, knowledge) {
            for word in &mut run.words[name] {
                word.is_hidden = true;
                let is_barred = word.sense == Sense::Unknown || word.is_obscure && word.is_lower();
                barred.extend(is_barred.then(|| word.key.clone()));
            }
        }
    }
    let mut names = BTreeSet::new();
    for list in runs.chunk_by_mut(|a, b| a.list == b.list) {
        let is_tool = |run: &&Run<'_>| run.names_product() && !run.words.iter().any(|word| word.is_person);
        let has_tools = list.iter().filter(is_tool).count() > 1;
        for run in list {
            let is_alone = run.is_entry && !has_tools && matches!(&run.words[..], [word] if !word.is_person);
            for word in run.words.iter_mut().filter(|word| !word.is_licence) {
                let is_unknown = word.sense == Sense::Unknown;
                let is_name = barred.contains(&word.key)
                    || is_unknown && is_own(&word.key)
                    || is_long_name(word, knowledge);
                names.extend((is_name && (is_unknown || word.is_obscure)).then(|| word.key.clone()));
                word.is_hidden = word.is_hidden
                    || is_name
                    || word.is_in(ONLY_FORMS)
                    // Beside a job's dates, `Reading` and `Ajax` are towns.
                    || (is_unknown || is_alone) && is_place(word.text);
            }
        }
    }
    names
}

/// Whether a sentence names a place or an organisation, or has a label for a name.
pub(super) fn speaks_of_names(sentence: &[Run<'_>]) -> bool {
    let is_telling = |word: &Token<'_>| {
        is_institution(word)
            || word.is_in("name address")
            || word.sense == Sense::Unknown && is_place(word.text)
    };
    sentence.iter().flat_map(|run| &run.words).any(is_telling)
}

/// The words before a legal form, however they are written.
fn before_legal_form(run: &Run<'_>) -> Option<Range<usize>> {
    let end = run.words.iter().position(|word| word.is_in(ONLY_FORMS))?;
    let before = run.words[..end].iter().rev().take(ITEM_WORDS);
    Some(end - before.take_while(|word| !word.is_stop && !word.is_person).count()..end)
}

/// The values of one word whose labels no list has, and that stand beside a personal detail: `Category: OBC`.
fn further_details(text: &str) -> Vec<&str> {
    let lines: Vec<&str> = text.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let values = lines.windows(3).filter_map(|near| {
        let (_, value) = near[1].split_once(':')?;
        let is_detail = |line: &str| line.contains(':') && personal::is_detail(line);
        (wording::words(value).count() == 1 && (is_detail(near[0]) || is_detail(near[2]))).then_some(value)
    });
    values.collect()
}

/// The rows of words that may be names, and that what stands around them shows to be one. People also write names in
/// lower case.
fn coined(run: &Run<'_>, precedes_place: bool, knowledge: &Knowledge<'_>) -> Vec<Range<usize>> {
    let places: Vec<usize> =
        (0..run.words.len()).filter(|at| knowledge.may_be_name(&run.words[*at])).collect();
    let is_name = |row: &Range<usize>| {
        let (before, words, after) =
            (&run.words[..row.start], &run.words[row.clone()], &run.words[row.end..]);
        let follows = |list: &str| before.last().is_some_and(|word| word.is_in(list));
        let has_unknown = |is: fn(&Token<'_>) -> bool| {
            words.len() > 1 && words.iter().any(|word| word.sense == Sense::Unknown && is(word))
        };
        // `a microfinance company`
        let is_described = before.iter().rfind(|word| word.is_stop).is_some_and(|word| word.is_in("a an"));
        let is_doubted = |word: &Token<'_>| word.sense != Sense::Ordinary || word.is_lower();
        let mut ending = after.iter().take(2).take_while(|word| !word.is_stop);
        run.is_entry && has_unknown(|word| !word.is_lower())
            || has_unknown(|word| is_place(word.text))
            || words.iter().any(is_doubted)
                && (!is_described && ending.any(is_institution)
                    || follows("at")
                    || follows(HONORIFICS) && !follows("ms")
                    || follows(ONLY_FORMS)
                    || follows("from") && words.iter().any(|word| !word.is_lower())
                    || precedes_place && after.is_empty() && !run.is_listed)
    };
    places.chunk_by(|a, b| a + 1 == *b).map(|row| row[0]..row[0] + row.len()).filter(is_name).collect()
}

/// Whether a long word that the lists lack is a village, or a compound for one institution: `Goetheschule`.
fn is_long_name(word: &Token<'_>, knowledge: &Knowledge<'_>) -> bool {
    word.text.len() >= VILLAGE_LETTERS
        && word.sense != Sense::Product
        && !knowledge.is_more_than_name(word)
        && {
            let plain = plain(word.text);
            INSTITUTIONS.split(' ').any(|end| end.len() >= ENDING_LETTERS && plain.ends_with(end))
                || place::is_name(word.text)
        }
}

/// Whether all of a run is the name of a place, and of nothing else.
fn names_place(run: &Run<'_>) -> bool {
    run.words.len() <= ITEM_WORDS
        && run.words.iter().any(|word| word.sense == Sense::Unknown)
        && is_place(&Vec::from_iter(run.words.iter().map(|word| word.text)).join(" "))
}

/// The longest rows of capitalised words.
fn capitalised(run: &Run<'_>) -> Vec<Range<usize>> {
    let is_capital = |at: usize| run.words.get(at).is_some_and(|word| !word.is_lower() && !word.is_stop);
    let is_inside = |at: &usize| {
        is_capital(*at)
            || run.words[*at].is_in(PARTICLES) && *at > 0 && is_capital(at - 1) && is_capital(at + 1)
    };
    let places: Vec<usize> = (0..run.words.len()).filter(is_inside).collect();
    places.chunk_by(|a, b| a + 1 == *b).map(|row| row[0]..row[0] + row.len()).collect()
}

/// What is left of capitalised words after a job title at their start.
fn after_title(run: &Run<'_>, name: &Range<usize>) -> Range<usize> {
    let words = &run.words[name.clone()];
    let is_known = |word: &&Token<'_>| word.sense != Sense::Unknown && (word.is_person || !is_marker(word));
    let known = words.iter().take(TITLE_WORDS + 1).take_while(is_known).count();
    let is_named = name.start > 0 && run.words[name.start - 1].is_in(HONORIFICS);
    // In `Turner Construction Ltd` nothing else is left to be the name.
    let is_surname = |last: &usize| {
        *last == 0
            && words.iter().any(|word| word.is_in(ONLY_FORMS))
            && words.iter().take_while(|word| !is_marker(word)).all(|word| word.sense == Sense::Ordinary)
    };
    let title =
        words[..known].iter().rposition(|word| word.is_person).filter(|last| !is_named && !is_surname(last));
    name.start + title.map_or(0, |last| last + 1)..name.end
}

pub(super) fn is_marker(word: &Token<'_>) -> bool {
    word.is_in(MARKERS) || word.is_in(INSTITUTIONS) || word.is_in(LEGAL_FORMS) && !word.is_in(NO_MARKERS)
}

/// In the plural it names no single one.
fn is_institution(word: &Token<'_>) -> bool {
    is_among(INSTITUTIONS, &plain(word.text)) || word.is_in(ONLY_FORMS)
}

/// Whether a word beside or among capitalised words shows them to be a name. `rest` are those after a job title.
fn is_marked(run: &Run<'_>, name: &Range<usize>, rest: &Range<usize>, knowledge: &Knowledge<'_>) -> bool {
    let words = &run.words[rest.clone()];
    let mut before = run.words[..name.start].iter().rev().skip_while(|word| word.is_in("the der"));
    let is_introduced = before.next().is_some_and(|word| word.is_in(BEFORE_NAME) || word.is_in(HONORIFICS));
    let is_phrase = words.windows(2).all(|pair| knowledge.is_pair(&pair[0], &pair[1]));
    let is_title = words.last().is_some_and(|last| last.is_person && !is_marker(last))
        && words.iter().all(|word| word.sense != Sense::Unknown);
    // `Bank Reconciliation Team`, but not `Bank of America`
    let is_subject = words.iter().all(|word| word.sense == Sense::Ordinary && !word.is_stop)
        && !words.iter().skip(1).any(is_marker);
    is_introduced && rest == name || words.iter().any(is_marker) && !is_phrase && !is_title && !is_subject
}

/// Whether words are written as a given name and a surname, of which the lists know only the second: `Anna Baker`.
fn is_personal(words: &[Token<'_>]) -> bool {
    let is_plain = |word: &Token<'_>| word.text.chars().skip(1).all(char::is_lowercase);
    // `Accounting`, but not `Manning`
    let is_abstract = |word: &Token<'_>| {
        word.key.len() >= ABSTRACT_LETTERS && owner::ABSTRACT.iter().any(|end| word.key.ends_with(end))
    };
    let [first, second] = words else { return false };
    first.sense == Sense::Unknown && is_plain(first) && is_plain(second) && !is_abstract(second)
}

/// Where a run names a place in several capitalised words.
fn places(run: &Run<'_>, knowledge: &Knowledge<'_>) -> Vec<Range<usize>> {
    let rows =
        (2..=ITEM_WORDS).flat_map(|length| (length..=run.words.len()).map(move |end| end - length..end));
    let is_name = |row: &Range<usize>| {
        let words = &run.words[row.clone()];
        !words.iter().any(Token::is_lower)
            && is_place(&Vec::from_iter(words.iter().map(|word| word.text)).join(" "))
            && !words.windows(2).all(|pair| knowledge.is_pair(&pair[0], &pair[1]))
    };
    rows.filter(is_name).collect()
}

/// Where a run has an employer's name. Alone, a known word names the employer only beside a job's dates.
fn occurrences(run: &Run<'_>, name: &[String]) -> Vec<Range<usize>> {
    let is_it = |words: &[Token<'_>]| {
        words.iter().map(|word| &word.key).eq(name)
            && !words[0].is_lower()
            && (run.is_entry || words.len() > 1 && !run.is_listed || words[0].sense == Sense::Unknown)
    };
    let rows = run.words.windows(name.len().max(1)).enumerate().filter(|(_, words)| is_it(words));
    rows.map(|(at, words)| at..at + words.len()).collect()
}
