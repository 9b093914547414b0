//! Blind screening: a CV without what it says of its owner's name, gender, age, family, health, religion, origin and union.
//!
//! Everything that follows reads only what is left, so two CVs that differ in these alone give the same proposals. What
//! was left out is reported.
//!
//! Specification: `spec/extraction.md`, "Personal details".

use std::{ops::Range, sync::LazyLock};

use super::{
    layout::{self, Line},
    owner::{self, PLACEHOLDER},
    patterns::{Cues, Table},
    words::{self, Word},
};
use crate::{
    limits::EXTRACTION_SENTENCE_BYTES_MAX,
    text::shown,
    titles::{self, Period},
};

static CUES: LazyLock<Table> = LazyLock::new(|| Table::read(knackmesh_assets::PERSONAL));

/// What separates the parts of a sentence.
const SEPARATORS: [&str; 13] =
    [", ", "; ", ": ", " (", "(", ")", " | ", " - ", " – ", " — ", " ~ ", " and ", " und "];
/// Parts from which a sentence is a list, and outlives its first one.
const LIST_PARTS: usize = 4;
/// Words between "I have" and the condition that it is about.
const CONDITION_WORDS: usize = 3;
/// Words of dates and ages.
pub(super) const COUNTING: &str = "jan january feb february mar march apr april may jun june jul july aug august sep sept september oct \
    october nov november dec december present current today now since seit heute bis one two three four five six seven \
    eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty thirty forty fifty sixty";

/// The cues of protected characteristics, and further words for them.
const PROTECTED: [&str; 8] =
    ["break", "leave", "mine", "private", "health", "belief", "identity", "attribute"];
const FAMILY: &str = "mother father parent wife husband maternity paternity pregnancy gender age";
/// Words that tell of somebody's origin, gender or breaks, wherever they are left over. A key spells `iz` as `is`.
const STANDING: &str = "citisen birth born spouse sorority fraternity enlistment conscript unemployed";

/// A CV's lines without personal details.
pub(super) struct Screened {
    pub lines: Vec<Line>,
    /// The text after its name, pronouns and gender forms were replaced, line for line.
    pub text: String,
    /// What was left out, fit to be shown.
    pub ignored: Vec<String>,
    /// What may be the name.
    pub owner: Vec<String>,
}

/// What a line that was left out whole means for the next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Dropped {
    /// A label such as `Nationality`, whose value follows.
    Label,
    /// A break from work, whose dates or description may follow.
    Break { is_dated: bool, is_in_job: bool },
}

/// A part of a sentence with the separator before it.
struct Part<'t> {
    separator: &'t str,
    text: &'t str,
    words: Vec<Word<'t>>,
    cues: Cues,
}

impl Screened {
    pub fn of(text: &str) -> Screened {
        let (text, owner) = owner::without_name(text);
        let mut ignored = owner.clone();
        let text = titles::replacing(&titles::in_english(&text), |word| match word {
            "he" | "she" => Some(PLACEHOLDER.to_owned()),
            "him" | "her" | "his" | "hers" | "them" | "himself" | "herself" | "themselves" => {
                Some("their".to_owned())
            }
            _ => None,
        });
        let (mut lines, mut dropped) = (Vec::<Line>::new(), None);
        let mut all = layout::lines(&text).into_iter().peekable();
        while let Some(mut line) = all.next() {
            let words = words::split(&line.text);
            let cues = Cues::in_table(&CUES, &words);
            let is_whole = |cue| cues.spans(cue).any(|span| span == (0..words.len()));
            let follows = match dropped.take() {
                Some(Dropped::Label) => {
                    words.len() <= LIST_PARTS + 2
                        && !is_whole("field")
                        && !super::sections::is_heading(&line.text)
                }
                Some(Dropped::Break { is_dated, is_in_job }) => {
                    let is_its_own = !is_dated && is_date(&line.text)
                        || cues.has("household")
                            && !is_in_job
                            && !cues.has("professional")
                            && Period::of(&line.text).is_none()
                            && !titles::ends_in_person(&line.text);
                    dropped = is_its_own.then_some(Dropped::Break { is_dated: true, is_in_job });
                    is_its_own
                }
                None => false,
            };
            // Alone, "Health" and "Children" are more often skills.
            let is_label =
                is_whole("field") && !words[0].is_in("health children disability race origin alter eta");
            if follows || is_label {
                dropped = dropped.or((is_label && !follows).then_some(Dropped::Label));
                ignored.extend((!line.text.eq_ignore_ascii_case(PLACEHOLDER)).then(|| shown(&line.text)));
                continue;
            }
            let is_break =
                cues.has("break") || cues.has("leave") || cues.has("mine") && cues.has("household");
            let sentences = layout::whole_sentences(&line.text, EXTRACTION_SENTENCE_BYTES_MAX);
            let (mut kept, mut follows_name) = (Vec::new(), false);
            for sentence in sentences {
                if follows_name && is_rest_of_name(sentence) {
                    ignored.push(shown(sentence));
                    continue;
                }
                let rest = screened(sentence, &mut ignored);
                let label = sentence.split_once(':').map(|(label, _)| label.trim().to_lowercase());
                follows_name = rest.is_none() && label.is_some_and(|label| label.ends_with("name"));
                kept.extend(rest);
            }
            if !kept.is_empty() {
                line.text = kept.join(" ");
                lines.push(line);
            } else if is_break && !line.is_bullet {
                let is_dated = Period::of(&line.text).is_some();
                let is_dated_before = !is_dated && !all.peek().is_some_and(|next| is_date(&next.text));
                let before = lines.pop_if(|before| is_dated_before && is_date(&before.text));
                // Within a job with children, what follows is more of the job.
                let is_in_job = lines
                    .last()
                    .is_some_and(|last| Cues::in_table(&CUES, &words::split(&last.text)).has("household"));
                dropped = Some(Dropped::Break { is_dated: is_dated || before.is_some(), is_in_job });
            }
        }
        ignored.dedup();
        Screened { lines, text, ignored, owner }
    }
}

/// Whether a word is a number, or part of a date.
pub(super) fn is_counting(word: &Word<'_>) -> bool {
    !word.text.contains(char::is_alphabetic) || word.is_in(COUNTING)
}

/// The words of a sentence on which its embedding may depend: no numbers, dates or articles.
pub(super) fn without_numbers(sentence: &str) -> String {
    let is_kept = |piece: &&str| !words::split(piece).iter().all(is_counting);
    let kept = sentence.split_whitespace().filter(is_kept).collect::<Vec<_>>().join(" ");
    kept.replace(|c: char| c.is_ascii_digit(), "")
}

/// Whether one of these words names a protected characteristic, and so must be no keyword.
pub(super) fn is_protected(words: &[Word<'_>]) -> bool {
    let cues = Cues::in_table(&CUES, words);
    PROTECTED.iter().any(|cue| cues.has(cue)) || words.iter().any(|word| word.is_form_of(FAMILY))
}

/// The bytes of a sentence whose words must find nobody. An illness is work among the skills, or beside whom it is about.
pub(super) fn telling(sentence: &str, is_listed: bool) -> Vec<Range<usize>> {
    let words = words::split(sentence);
    let cues = Cues::in_table(&CUES, &words);
    let illness = (!is_listed && !cues.has("professional")).then_some("condition");
    let spans = PROTECTED.into_iter().chain(illness).flat_map(|cue| cues.spans(cue));
    // Alone, "Health" and "Children" are more often work.
    let spans = spans.chain(
        cues.spans("field").filter(|at| at.len() > 1 || !words[at.start].is_in("health children kinder")),
    );
    let is_telling = |word: &&Word<'_>| word.is_form_of(FAMILY) || word.is_form_of(STANDING);
    let family = words.iter().filter(is_telling).map(|word| word.at.clone());
    // `HIV/AIDS`
    let last = |end: usize| words.get(end).filter(|next| next.follows_slash).unwrap_or(&words[end - 1]);
    spans.map(|span| words[span.start].at.start..last(span.end).at.end).chain(family).collect()
}

/// Whether this text, said to or of an applicant, touches a protected characteristic or her present pay.
pub(super) fn is_asked_of_person(text: &str) -> bool {
    let words = &words::split(text);
    let has = |list: &str| words.iter().any(|word| word.is_form_of(list));
    let follows = |first: &str, second: &str| {
        words.windows(2).any(|pair| pair[0].is_in(first) && pair[1].is_form_of(second))
    };
    let is_age = |(at, word): (usize, &Word<'_>)| {
        word.key.trim_end_matches('+').parse().is_ok_and(|years: u32| (16..=70).contains(&years))
            && !text[word.at.end..].trim_start().starts_with('%')
            && words
                .get(at + 1)
                .is_none_or(|next| next.follows_break || next.is_in("or and to year years jahre jahren"))
    };
    is_protected(words)
        || words.iter().enumerate().any(is_age) && !has("experience erfahrung berufserfahrung hour stunden")
        || has(
            "old older younger born birth nationality citisen citisenship ethnicity ethnic race healthy illness sick \
                vaccinate vaccination smoker marital spouse dependant alter staatsangehorigkeit muttersprache \
                muttersprachler gesund gesundheitliche konfession familienstand schwanger earn verdienen",
        )
        || follows("native", "speaker english german language")
        || follows("good your physically medically", "health fit")
        || follows("have no any haben sie", "child children kid family kinder")
        || has("salary pay wage income gehalt lohn")
            && has("current currently present last previous history aktuelles letztes bisheriges")
}

/// Whether a line is all about personal details other than the name.
pub(super) fn is_detail(line: &str) -> bool {
    let mut ignored = Vec::new();
    !is_name_label(line.split(':').next().unwrap_or_default())
        && line.len() <= EXTRACTION_SENTENCE_BYTES_MAX
        && screened(line, &mut ignored).is_none()
        && !ignored.is_empty()
}

/// A text without its years.
pub(super) fn without_years(text: &str) -> String {
    let kept = text.split_inclusive(|c: char| !c.is_ascii_digit()).map(|piece| {
        let digits = piece.trim_end_matches(|c: char| !c.is_ascii_digit());
        if digits.len() == 4 && matches!(digits.parse(), Ok(1900..2100)) { &piece[4..] } else { piece }
    });
    kept.collect()
}

/// Whether a label announces a person's name.
pub(super) fn is_name_label(label: &str) -> bool {
    let words = words::split(label);
    Cues::in_table(&CUES, &words).spans("name").any(|span| span == (0..words.len()))
}

/// Whether a name may go on with these words after a dot: `Father's name: Md. Atik Sample`.
fn is_rest_of_name(sentence: &str) -> bool {
    let words = words::split(sentence);
    words.len() <= LIST_PARTS
        && words.iter().all(|word| word.is_capitalised() && !word.follows_break)
        && !words.iter().all(|word| titles::is_title_word(word.text))
}

fn is_date(text: &str) -> bool {
    let is_filler = |word: &Word<'_>| is_counting(word) || word.is_in("to from year years month months");
    Period::of(text).is_some() && words::split(text).iter().all(is_filler)
}

/// A sentence without its personal parts; `None` if the rest only goes on about them.
fn screened(sentence: &str, ignored: &mut Vec<String>) -> Option<String> {
    let body = sentence.trim_end_matches(['.', '!']);
    let parts = parts(body);
    let has = |cue: &str| parts.iter().any(|part| part.cues.has(cue));
    let is_affiliation = (has("belief") || has("identity")) && has("belonging") && !has("professional");
    let is_name = |part: &Part<'_>| matches!(&part.words[..], [only] if only.is_in(PLACEHOLDER));
    let is_personal = |at: usize| {
        let is_field = |at: usize| {
            parts[at].is_all(&["field"]) && parts.get(at + 1).is_some_and(|next| next.separator == ": ")
        };
        let is_value = at > 0 && is_field(at - 1);
        is_field(at) || is_value || parts[at].is_personal(is_affiliation, parts.len() == 1)
    };
    let (personal, rest): (Vec<usize>, Vec<usize>) = (0..parts.len()).partition(|at| is_personal(*at));
    let rest: Vec<usize> = rest.into_iter().filter(|at| !is_name(&parts[*at])).collect();
    let worded: Vec<usize> =
        rest.iter().copied().filter(|at| !parts[*at].words.iter().all(is_counting)).collect();
    let is_about_it = personal.first().is_some_and(|first| worded.first().is_none_or(|other| first < other));
    let goes_on = worded.len() >= LIST_PARTS
        || worded.iter().any(|at| [" | ", " ~ "].contains(&parts[*at].separator))
        || worded.iter().any(|at| titles::has_english_head(parts[*at].text))
        || !worded.is_empty() && parts[0].words.first().is_some_and(|word| word.is_in("as despite being"));
    if is_about_it && !goes_on || worded.is_empty() && rest.len() < parts.len() {
        let is_told = parts.iter().any(is_name) || personal.is_empty();
        ignored.extend((!is_told).then(|| shown(sentence)));
        return None;
    }
    ignored.extend(personal.iter().map(|at| shown(parts[*at].text)));
    let mut kept = String::new();
    for (n, at) in rest.iter().enumerate() {
        let closes = *at > 0 && parts[*at].separator == ")" && !kept.contains('(');
        kept.push_str(if n == 0 && *at > 0 || closes { "" } else { parts[*at].separator });
        kept.push_str(&parts[*at].without_attributes(ignored));
    }
    Some(kept.trim().to_owned() + &sentence[body.len()..]).filter(|kept| kept.contains(char::is_alphanumeric))
}

fn parts(sentence: &str) -> Vec<Part<'_>> {
    let (mut parts, mut start, mut separator) = (Vec::new(), 0, "");
    let mut add = |separator, text| {
        // `… and mother of two with SAP experience`
        let halves = str::split_once(text, " with ")
            .map(|(first, rest)| [Part::new(separator, first), Part::new(" with ", rest)]);
        let is_private =
            |part: &Part<'_>| ["household", "health", "condition"].iter().any(|cue| part.cues.has(cue));
        match halves.filter(|[first, rest]| !parts.is_empty() && first.is_all(&["mine"]) && !is_private(rest))
        {
            Some(halves) => parts.extend(halves),
            None => parts.push(Part::new(separator, text)),
        }
    };
    for (at, _) in sentence.char_indices() {
        if let Some(next) = SEPARATORS.iter().find(|next| at >= start && sentence[at..].starts_with(**next)) {
            add(separator, &sentence[start..at]);
            (start, separator) = (at + next.len(), *next);
        }
    }
    add(separator, &sentence[start..]);
    parts
}

impl<'t> Part<'t> {
    fn new(separator: &'t str, text: &'t str) -> Self {
        let words = words::split(text);
        Part { separator, text, cues: Cues::in_table(&CUES, &words), words }
    }

    fn is_personal(&self, is_affiliation: bool, is_alone: bool) -> bool {
        let has = |cue: &str| self.cues.has(cue);
        // In "I am a deaf software developer" only one word is.
        let is_title = titles::ends_in_person(self.text)
            && !self.words.last().is_some_and(|word| word.is_in("member user survivor parent"))
            && !self.words.iter().any(|word| word.is_in("volunteer"));
        let is_private = has("leave")
            || has("private") && !is_title && !(has("identity") && titles::has_english_head(self.text))
            || self.cues.spans("having").any(|having| {
                let mut conditions = self.cues.spans("health").chain(self.cues.spans("condition"));
                conditions.any(|condition| condition.start.abs_diff(having.end) <= CONDITION_WORDS)
            })
            || is_affiliation && (has("belief") || (has("identity") || has("belonging")) && !is_title);
        has("break")
            || has("mine") && !(is_title && has("attribute"))
            || is_private && !has("professional")
            || is_alone && self.is_all(&["identity", "attribute", "health", "belief"])
    }

    /// Whether these cues cover all its words.
    fn is_all(&self, cues: &[&str]) -> bool {
        !self.words.is_empty()
            && (0..self.words.len()).all(|at| cues.iter().any(|cue| self.cues.covers(cue, at)))
    }

    /// Its text without the words for a religion or an origin, and without those that describe the person in a title.
    fn without_attributes(&self, ignored: &mut Vec<String>) -> String {
        let is_opening = |span: &Range<usize>| {
            let is_lead_in = |at: usize| {
                self.words[at].is_in("i am m is they as")
                    || self.cues.covers("attribute", at)
                    || self.cues.covers("identity", at)
                    || is_counting(&self.words[at])
            };
            (0..span.start).all(is_lead_in)
                && span.end < self.words.len()
                && !self.cues.has("professional")
                && titles::has_english_head(&self.text[self.words[span.end].at.start..])
                && !titles::is_known(self.text)
        };
        let is_subject = |span: &Range<usize>| {
            self.words
                .get(span.end)
                .is_some_and(|next| next.is_in("banking finance studies cuisine art law market markets"))
        };
        let identities = self.cues.spans("identity").filter(|span| !is_subject(span));
        let mut spans: Vec<Range<usize>> =
            identities.chain(self.cues.spans("attribute").filter(is_opening)).collect();
        spans.sort_by_key(|span| span.start);
        let (mut kept, mut from) = (String::new(), 0);
        for span in spans {
            // `34-year-old`, `Nigerian-born`
            let first = span.start
                - usize::from(
                    span.start > 0
                        && self.words[span.start].is_in("year years yr yrs")
                        && is_counting(&self.words[span.start - 1]),
                );
            let last =
                span.end - usize::from(!self.words.get(span.end).is_some_and(|next| next.is_in("born")));
            let bytes = self.words[first].at.start.max(from)..self.words[last].at.end.max(from);
            ignored.extend((!bytes.is_empty()).then(|| shown(&self.text[bytes.clone()])));
            kept.push_str(&self.text[from..bytes.start]);
            from = bytes.end + usize::from(self.text[bytes.end..].starts_with([' ', '-']));
        }
        let rest = &self.text[from..];
        match kept.is_empty() && from > 0 && self.text.starts_with(char::is_uppercase) {
            true => rest.chars().take(1).flat_map(char::to_uppercase).chain(rest.chars().skip(1)).collect(),
            false => kept + rest,
        }
    }
}
