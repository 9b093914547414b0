//! The names of people, places and organisations among a CV's words.

use std::{collections::BTreeSet, ops::Range};

use super::{
    ITEM_WORDS,
    knowledge::{Knowledge, Sense, is_place},
    runs::{Run, Token},
};
use crate::{
    extraction::sections::Outline,
    titles::{Employers, LEGAL_FORMS},
    wording,
};

/// Words of organisations' names and of addresses, beside the legal forms. Model-labelled.
const MARKERS: &str = "pvt jsc company group holding partner associate bank university college school academy institute \
    polytechnic hospital clinic hotel resort restaurant club foundation association society council county district agency \
    authority ministry airline industry enterprise technology solution center centre trust church street road avenue lane \
    ecole universite universidad universitat \
    hochschule fachhochschule schule gymnasium realschule berufskolleg akademie institut klinik klinikum \
    krankenhaus sparkasse gruppe verein stiftung kanzlei strasse str";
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

/// Hides each name where it stands, and its words everywhere unless they are ordinary.
pub(super) fn hide(
    runs: &mut [Run<'_>],
    outline: &Outline,
    employers: &Employers,
    knowledge: &Knowledge<'_>,
) {
    let keys = |name: &str| wording::words(name).map(|word| word.key()).collect::<Vec<_>>();
    let employers: Vec<Vec<String>> = employers.names().map(|name| keys(name)).collect();
    let owner: BTreeSet<String> = outline.owner.iter().flat_map(|name| keys(name)).collect();
    let (mut barred, mut follows_name) = (BTreeSet::new(), false);
    for at in 0..runs.len() {
        let label =
            at.checked_sub(1).map(|at| &runs[at].words[..]).filter(|_| runs[at].mark.starts_with([':', '-']));
        let is_labelled =
            label.is_some_and(|label| label.len() <= 2 && label.iter().any(|word| word.is_in(LABELS)));
        let run = &mut runs[at];
        let mut sure = places(run, knowledge);
        sure.extend(employers.iter().flat_map(|name| occurrences(run, name)));
        sure.extend((is_labelled && run.words.len() <= 2 * ITEM_WORDS).then_some(0..run.words.len()));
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
        follows_name = sure.iter().any(ends_run) && !run.names_product();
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
    }
    for list in runs.chunk_by_mut(|a, b| a.list == b.list) {
        let is_tool = |run: &&Run<'_>| run.names_product() && !run.words.iter().any(|word| word.is_person);
        let has_tools = list.iter().filter(is_tool).count() > 1;
        for run in list {
            let is_alone = run.is_entry && !has_tools && run.words.len() == 1;
            for word in run.words.iter_mut().filter(|word| !word.is_licence && !word.is_hidden) {
                word.is_hidden = barred.contains(&word.key)
                    || word.is_in(ONLY_FORMS)
                    || match word.sense {
                        Sense::Unknown => owner.contains(&word.key) || is_place(word.text),
                        // Beside a job's dates, `Reading` and `Ajax` are towns.
                        _ => is_alone && !word.is_person && is_place(word.text),
                    };
            }
        }
    }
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
    let title = words[..known].iter().rposition(|word| word.is_person).filter(|_| !is_named);
    name.start + title.map_or(0, |last| last + 1)..name.end
}

fn is_marker(word: &Token<'_>) -> bool {
    word.is_in(MARKERS) || word.is_in(LEGAL_FORMS) && !word.is_in(NO_MARKERS)
}

/// Whether a word beside or among capitalised words shows them to be a name. `rest` are those after a job title.
fn is_marked(run: &Run<'_>, name: &Range<usize>, rest: &Range<usize>, knowledge: &Knowledge<'_>) -> bool {
    let words = &run.words[rest.clone()];
    let mut before = run.words[..name.start].iter().rev().skip_while(|word| word.is_in("the der"));
    let is_introduced = before.next().is_some_and(|word| word.is_in(BEFORE_NAME) || word.is_in(HONORIFICS));
    let is_phrase = words.windows(2).all(|pair| knowledge.is_pair(&pair[0], &pair[1]));
    let is_title = words.last().is_some_and(|last| last.is_person && !is_marker(last))
        && words.iter().all(|word| word.sense != Sense::Unknown);
    is_introduced && rest == name || words.iter().any(is_marker) && !is_phrase && !is_title
}

/// Whether words are written as a given name and a surname, of which the lists know only the second: `Anna Baker`.
fn is_personal(words: &[Token<'_>]) -> bool {
    let is_plain = |word: &Token<'_>| word.text.chars().skip(1).all(char::is_lowercase);
    matches!(words, [first, second] if first.sense == Sense::Unknown && is_plain(first) && is_plain(second))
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
