//! Job titles in nine languages, read as ESCO occupations.
//!
//! An occupation earns points for the overlap of the title with its best known title, for the cosine of their embeddings
//! (English only), and for being common. Titles are read where they are typed; only URIs and weights leave the machine.
//!
//! Specification: `spec/extraction.md`, "Job titles".

mod choice;
mod employers;
mod employment;
mod entry;
mod field;
mod gender;
mod history;
mod index;
mod language;
mod named;
mod own;
mod period;
mod rank;
mod tenure;

use std::{cmp::Reverse, sync::LazyLock};

use knackmesh_occupations::{LANGUAGES, PRIORS, TOPICS};

pub use self::{
    choice::{closest, is_certain},
    employers::Employers,
    employment::Employment,
    gender::{is_gender_mark, neutral, without_gender_marks},
    history::{Held, held},
    language::language,
    named::{german_forms, named},
};
#[doc(hidden)]
pub use self::{employers::LEGAL_FORMS, period::Period};
pub(crate) use self::{
    gender::{in_english, is_gendered, masculine_word, replacing},
    history::{History, is_no_name},
};
use self::{
    index::{Overlaps, TitleIndex},
    language::{ENGLISH, words},
};
use crate::{
    keywords::lexicon,
    limits::{TITLE_BYTES_MAX, TITLE_OCCUPATIONS_MAX},
    linking::{Embedding, occupation_id},
    skill::SkillId,
    stems::normalised,
    vocabulary::{Occupation, Vocabulary},
};

/// Points behind the best at which an occupation weighs nothing.
const SPAN: i32 = 900;
/// Thousandths below which a reading is dropped.
const WEIGHT_MIN: u32 = 15;
/// The cosine from which two occupations are in one field.
const SAME_FIELD: i32 = 400;
/// The cosine from which the text of a document without a title is about an occupation.
const CLEAR_GIST: i32 = 350;
/// Points for being a preferred title word for word.
const EXACT: i32 = 300;
/// Points lost for having no title with the noun of an unknown one, and for being outside the field of a bare noun.
const OTHER_NOUN: i32 = 300;
const OTHER_FIELD: i32 = 500;
/// The best readings that make up a title's field, and the part of its cosine with that field which an occupation gains.
const FIELD_READINGS: usize = 10;
const FIELD_PERCENT: i32 = 15;
/// The part of its cosine with the field of the skills in an unknown title that an occupation gains.
const SKILLS_PERCENT: i32 = 120;
/// An occupation is outside that field below this part of the greatest such cosine.
const IN_FIELD_PERCENT: i32 = 50;
/// The least cosine of a further reading of an unknown title with its best one.
const RELATED_FIELD: i32 = 100;
/// Below this overlap a reading needs this part of the greatest cosine of any occupation with the advert.
const CLEAR_OVERLAP: u32 = 700;
const BORNE_OUT_PERCENT: i32 = 60;
/// The overlap of a text that is a known title.
const KNOWN: u32 = 880;
/// How much better than English another language must overlap.
const FOREIGN_MARGIN: u32 = 50;
/// Occupations from which a word in their titles names none of them.
const WIDESPREAD: usize = 10;
/// The rarity of a word that one occupation in eight has.
const COMMON_RARITY: u32 = 3 * 256;

/// Words for seniority, hours and gender markers, which say nothing about the occupation.
const NOISE: &str = "senior sr snr junior jr jnr i ii iii iv m w f d h x v k remote hybrid experienced freelance interim temporary \
    permanent nights prn fulltime parttime vollzeit teilzeit cdi cdd";
const NOISE_PAIRS: [[&str; 2]; 7] = [
    ["entry", "level"],
    ["mid", "level"],
    ["part", "time"],
    ["full", "time"],
    ["per", "diem"],
    ["night", "shift"],
    ["all", "genders"],
];
/// The same where they begin a longer title.
const LEADING_NOISE: &str =
    "lead principal associate graduate trainee dedicated seasoned motivated qualified";
/// Ranks of management and classes of licence, as the classifications would name them.
const RANKS: [(&str, &str); 9] = [
    (" class driver ", " truck driver "),
    (" assistant vice president ", " director "),
    (" vice president ", " director "),
    (" vp ", " director "),
    (" svp ", " director "),
    (" avp ", " director "),
    (" head of ", " director of "),
    (" assistant director of ", " director of "),
    (" assistant manager ", " manager "),
];
/// Words for a person that other languages put beside English words, as in "Ingénieur DevOps", with the English one.
const BORROWING: [(&str, &str); 8] = [
    (
        "engineer",
        "ingenieur ingenieure ingenieurin ingeniero ingeniera ingegnere engenheiro engenheira inzynier inginer",
    ),
    (
        "developer",
        "entwickler entwicklerin developpeur developpeuse desarrollador desarrolladora sviluppatore sviluppatrice \
         ontwikkelaar programista programistka desenvolvedor desenvolvedora dezvoltator",
    ),
    ("analyst", "analystin analyste analista analist analityk analityczka"),
    ("consultant", "berater beraterin consultante consultor consultora consulente konsultant konsultantka"),
    ("architect", "architekt architektin architecte arquitecto arquitecta architetto arquiteto arhitect"),
    ("administrator", "administrateur administratrice administrador administradora amministratore beheerder"),
    ("specialist", "spezialist spezialistin specialiste especialista specialista specjalista specjalistka"),
    ("manager", "responsable responsabile"),
];
/// Titles whose meaning depends on what follows them.
const BROAD: &str = "manager director consultant engineer developer designer teacher lecturer professor researcher driver nurse \
    mechanic therapist";
/// Nouns that say what kind of work a title is. Most others, such as `specialist` or `intern`, say less than its field.
const TRADES: &str = "tech technician mechanic engineer nurse driver";
/// Words for somebody above or below those who do the work.
const OTHER_GRADES: &str =
    "manager director supervisor lead leader assistant aide helper intern trainee apprentice";
/// Words that give a pay grade or a school year when a number follows.
const GRADES: &str = "band grade level year tier";
/// English words that end known titles, and mostly mean something else.
const NO_HEADS: &str = "professional master member student graduate major expert player holder learner thinker speaker winner solver starter user server compiler router processor ii iii";
/// English words for a person at work that too few known titles end with.
const MORE_HEADS: &str =
    "head vp svp avp ceo cfo cto coo cio ciso cmo founder lead nurse intern trainee apprentice chief realtor";

static TOPIC_ROWS: LazyLock<Vec<Embedding>> =
    LazyLock::new(|| Embedding::of_rows(asset!("occupations/topics.i8", TOPICS)));
static CENTRED_ROWS: LazyLock<Vec<Embedding>> =
    LazyLock::new(|| Embedding::of_rows(&crate::linking::CENTRED));

/// What a job title means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    /// The likeliest occupations, best first, with weights in thousandths. Empty if nothing in the title is known.
    pub occupations: Vec<(SkillId, u32)>,
    /// The overlap with the most similar known title, in thousandths.
    pub overlap: u32,
    /// The language in which it was read.
    pub language: &'static str,
}

/// Reads a job title. `gist` is that of the English advert that it heads.
pub fn read(title: &str, gist: Option<&Embedding>) -> Reading {
    let title = Title::leading(title).unwrap_or_else(|| Title::new(title, None));
    let title = title.meant().unwrap_or(title);
    let mut points = title.points();
    let mut is_known = title.overlaps.best > 0;
    if let Some(gist) = gist {
        let topical: Vec<i32> = TOPIC_ROWS.iter().map(|row| gist.cosine(row)).collect();
        // Under the name of a firm, or under nothing, the text decides.
        let is_title = title.overlaps.best >= 500 || has_english_head(&title.text);
        let percent = title.gist_percent();
        is_known = is_title || topical.iter().any(|cosine| *cosine >= CLEAR_GIST);
        for (points, cosine) in points.iter_mut().zip(topical) {
            *points = if is_title { *points + cosine * percent / 100 } else { *points / 4 + 3 * cosine };
        }
    }
    // A preferred title leaves no doubt about the field.
    title.favour_own_field(&mut points, SPAN);
    let mut best = best(&points, if is_known { TITLE_OCCUPATIONS_MAX } else { 0 }, SPAN);
    // A chance word of a long title makes no front-end developer an excavator operator.
    if let Some(&(first, _)) = best.first().filter(|_| title.overlaps.best < KNOWN) {
        best.retain(|(number, _)| CENTRED_ROWS[*number].cosine(&CENTRED_ROWS[first]) >= RELATED_FIELD);
        best = heaviest(best, TITLE_OCCUPATIONS_MAX);
    }
    best.retain(|(_, weight)| *weight >= WEIGHT_MIN);
    Reading {
        occupations: best.into_iter().map(|(number, weight)| (occupation_id(number), weight)).collect(),
        overlap: title.overlaps.best,
        language: LANGUAGES[title.language],
    }
}

/// The occupations of a title by the known titles alone. It needs no embeddings, which a browser would have to download.
pub fn look_up(title: &str) -> Reading {
    let title = Title::leading(title).unwrap_or_else(|| Title::new(title, None));
    let title = rank::discounted(&title).unwrap_or(title);
    let overlaps = &title.overlaps;
    let points = title.points_by_words();
    let best = best(&points, if overlaps.best > 0 { TITLE_OCCUPATIONS_MAX } else { 0 }, SPAN);
    Reading {
        occupations: best.into_iter().map(|(number, weight)| (occupation_id(number), weight)).collect(),
        overlap: overlaps.best,
        language: LANGUAGES[title.language],
    }
}

/// Whether a title is like no known one, and the advert is about other work than its best reading.
pub(crate) fn is_doubtful(title: &str, gist: &Embedding) -> bool {
    let reading = read(title, Some(gist));
    let Some((best, _)) = reading.occupations.first().filter(|_| reading.overlap < CLEAR_OVERLAP) else {
        return false;
    };
    let cosines = || TOPIC_ROWS.iter().map(|row| gist.cosine(row));
    let own = cosines().enumerate().find(|(number, _)| occupation_id(*number) == *best);
    own.zip(cosines().max()).is_some_and(|((_, own), most)| 100 * own < BORNE_OUT_PERCENT * most)
}

/// Whether a text names a person at work.
pub fn is_title(text: &str) -> bool {
    if text.len() > TITLE_BYTES_MAX {
        return false;
    }
    // `CNA - Surgical Floor`
    if text
        .split_once(" - ")
        .is_some_and(|(first, _)| is_preferred(first) || first.len() <= 4 && is_known(first))
    {
        return true;
    }
    let title = Title::advertised(text).unwrap_or_else(|| Title::new(text, None));
    let has_head = words(&title.text).any(|word| is_head_word(title.language, word));
    match title.language {
        ENGLISH => has_head || title.overlaps.is_known,
        _ => title.overlaps.best >= if has_head { 400 } else { 650 },
    }
}

/// Whether a text is one of the known titles, apart from seniority and word order.
#[doc(hidden)]
pub fn is_known(text: &str) -> bool {
    Title::new(text, None).overlaps.is_known
}

/// Whether a title is read in English.
#[doc(hidden)]
pub fn is_english(text: &str) -> bool {
    Title::new(text, None).language == ENGLISH
}

/// Whether it is a preferred or everyday title.
#[doc(hidden)]
pub fn is_preferred(text: &str) -> bool {
    Title::new(text, None).is_exact()
}

/// Whether it has an English word for a person at work.
#[doc(hidden)]
pub fn has_english_head(text: &str) -> bool {
    words(&without_noise(text)).any(|word| is_head_word(ENGLISH, word))
}

/// Whether it has a word for a person that other languages put beside English words.
#[doc(hidden)]
pub fn has_borrowing_head(text: &str) -> bool {
    words(&normalised(text)).any(|word| BORROWING.iter().any(|(_, heads)| is_among(heads, word)))
}

/// The words of a title that are compared with people's own titles: the same in either gender, and without seniority.
#[doc(hidden)]
pub fn plain(title: &str) -> String {
    let title = Title::leading(title).unwrap_or_else(|| Title::new(title, None));
    let mut words: Vec<String> = normalised(&gender::masculine(title.unqualified(), title.language))
        .split(' ')
        .map(str::to_owned)
        .collect();
    words.dedup();
    gender::neutral_in(&format!(" {} ", words.join(" ")).replace(" it ", " IT "), ENGLISH)
}

/// Whether an English title is another name of an occupation, and no kind of it: `RN` and `Software Engineer`, but not
/// `School Nurse` or `Java Developer`.
#[doc(hidden)]
pub fn is_other_name(title: &str, occupation: &Occupation) -> bool {
    let title = Title::leading(title).unwrap_or_else(|| Title::new(title, None));
    let title = rank::discounted(&title).unwrap_or(title);
    let Overlaps { exact, alternative, .. } = &title.overlaps;
    let bearers = if exact.is_empty() && title.text.contains(' ') { alternative } else { exact };
    let is_own = !bearers.is_empty() && bearers.iter().all(|number| occupation_id(*number) == occupation.id);
    if !is_own || title.language != ENGLISH || is_among(BROAD, &title.text) && title.text != "nurse" {
        return false;
    }
    let label = normalised(&occupation.label);
    let is_in_label = |word: &str| words(&label).any(|own| own == word);
    let (field, noun) = title.text.rsplit_once(' ').unwrap_or(("", &title.text));
    let is_peer = !field.is_empty() && is_head_word(ENGLISH, noun) && !is_among(OTHER_GRADES, noun);
    occupation.everyday_names().any(|name| name == title.text)
        || words(field).all(is_in_label) && (is_in_label(noun) || is_peer)
}

/// Whether it ends in an English word for a person at work.
#[doc(hidden)]
pub fn ends_in_person(text: &str) -> bool {
    words(&without_noise(text)).last().is_some_and(|word| is_head_word(ENGLISH, word))
}

/// Whether some known English title has this word.
#[doc(hidden)]
pub fn is_title_word(word: &str) -> bool {
    is_noise(word) || TitleIndex::of(ENGLISH).has_word(&normalised(word))
}

/// Whether a word of a title only gives seniority, hours or a gender marker.
#[doc(hidden)]
pub fn is_noise(word: &str) -> bool {
    is_among(NOISE, &word.to_lowercase())
}

/// The occupations most like `work`, nearest first, down to a cosine of `least`.
pub fn nearest(work: &Embedding, least: i32) -> impl Iterator<Item = SkillId> {
    let cosines = CENTRED_ROWS.iter().map(|row| Reverse(work.cosine(row))).zip(0..);
    let mut near: Vec<_> = cosines.filter(|(cosine, _)| cosine.0 >= least).collect();
    near.sort_unstable();
    near.into_iter().map(|(_, number)| occupation_id(number))
}

/// A title in the language whose known titles it overlaps most.
struct Title {
    text: String,
    language: usize,
    overlaps: Overlaps,
}

impl Title {
    /// English is always tried, since every language borrows its titles.
    fn new(written: &str, language: Option<usize>) -> Title {
        let written = crate::extraction::prefix(written, 2 * TITLE_BYTES_MAX);
        let text = without_noise(&gender::masculine(written, language.unwrap_or(ENGLISH)));
        let (english, is_typed) = (TitleIndex::of(ENGLISH).overlaps(&text), language.is_none());
        let others = match language {
            None if english.is_known => Vec::new(),
            None => language::of_title(&text),
            Some(language) => vec![language],
        };
        // Overlaps of 4-grams run higher than those of stems, so text that looks English needs a known foreign title.
        let mut least = match others.first() {
            Some(&ENGLISH) => KNOWN,
            _ if language.is_some() => english.best,
            _ => english.best + FOREIGN_MARGIN,
        };
        let mut title = Title { text, language: ENGLISH, overlaps: english };
        for language in others.into_iter().filter(|language| *language != ENGLISH) {
            // A typed title with both forms is neutral already, and matches the classification best as it is.
            let has_both = is_typed && written.contains('/');
            let text = without_noise(&if has_both {
                written.to_owned()
            } else {
                gender::masculine(written, language)
            });
            let overlaps = TitleIndex::of(language).overlaps(&text);
            if overlaps.best >= least {
                least = overlaps.best + FOREIGN_MARGIN;
                title = Title { text, language, overlaps };
            }
            if least > KNOWN {
                break;
            }
        }
        let mut title = title.borrowed().unwrap_or(title);
        if !title.overlaps.is_known {
            title.discount_bare_head();
            title.favour_subject();
        }
        title
    }

    /// The title that is read in its place, if a rank or a programming language would mislead.
    fn meant(&self) -> Option<Title> {
        let bare = rank::discounted(self);
        field::of_programmer(bare.as_ref().unwrap_or(self)).or(bare)
    }

    /// The label that it is with a word from around it: a teaching assistant at a university is a university teaching
    /// assistant.
    fn at_workplace(&self, around: &[&str]) -> Option<Title> {
        if self.language != ENGLISH || self.overlaps.exact.len() < 2 {
            return None;
        }
        let (vocabulary, around) = (Vocabulary::standard(), normalised(&around.join(" ")));
        (0..PRIORS.len()).filter(|number| self.overlaps.containing[*number] > 0).find_map(|number| {
            let id = occupation_id(number);
            let (workplace, rest) = vocabulary.label(&id).split_once(' ')?;
            (rest == self.text && words(&around).any(|word| word == workplace))
                .then(|| Title::new(vocabulary.label(&id), Some(ENGLISH)))
        })
    }

    /// An advocate is a lawyer, but no longer title with that word is a lawyer's. So a member advocate is none either.
    fn discount_bare_head(&mut self) {
        let Some((rest, head)) = self.text.rsplit_once(' ') else { return };
        if self.language != ENGLISH || !is_head_word(ENGLISH, head) || is_among(BROAD, head) {
            return;
        }
        let index = TitleIndex::of(ENGLISH);
        let Overlaps { exact, containing, .. } = index.overlaps(head);
        let is_widespread = containing.iter().filter(|titles| **titles > 0).count() >= WIDESPREAD;
        for number in exact.into_iter().filter(|number| is_widespread && containing[*number] == 1) {
            if index.overlaps(rest).by_occupation[number] == 0 {
                self.overlaps.by_occupation[number] = 0;
            }
        }
    }

    /// In `Steuerfachangestellte` the short subject says more than the long word for the person.
    fn favour_subject(&mut self) {
        let parts = choice::compounds(&self.text, self.language).next().filter(|_| !self.text.contains(' '));
        let Some((subject, head)) = parts else { return };
        let index = TitleIndex::of(self.language);
        if index.overlaps(head).is_known || !gender::is_person(head, self.language) {
            return;
        }
        let by_subject = index.overlaps_of_prefix(subject).by_occupation;
        for (overlap, subject) in self.overlaps.by_occupation.iter_mut().zip(by_subject) {
            *overlap = (*overlap + subject) / 2;
        }
    }

    /// `Accountant` in "Accountants for our Leeds office": a preferred title before the words on where it is wanted.
    fn advertised(text: &str) -> Option<Title> {
        let words: Vec<&str> = crate::extraction::prefix(text, TITLE_BYTES_MAX).split_whitespace().collect();
        let is_in = |at: usize, list| words.get(at).is_some_and(|word| is_among(list, &word.to_lowercase()));
        let link = (1..words.len()).find(|at| is_in(*at, "for in at to"))?;
        let start = words[..link].join(" ");
        let is_employer = is_in(link + 1, "our") || is_in(link + 2, "our");
        let start = entry::singular(&start, ENGLISH).or(is_employer.then_some(start))?;
        Some(Title::new(&start, Some(ENGLISH))).filter(|title| {
            (title.is_exact() || title.overlaps.is_known && title.text.contains(' '))
                && !is_among(BROAD, &title.text)
        })
    }

    /// Its words without a first one that narrows nothing: a staff accountant is an accountant by another everyday name.
    fn unqualified(&self) -> &str {
        let is_same = |(first, rest): &(&str, &str)| {
            matches!(self.overlaps.exact[..], [only] if self.language == ENGLISH
                && lexicon::rarity(first) < COMMON_RARITY
                && Vocabulary::standard().label(&occupation_id(only)) == *rest)
        };
        self.text.split_once(' ').filter(is_same).map_or(&self.text, |(_, rest)| rest)
    }

    /// An unknown title in English, if only its word for the person is not.
    fn borrowed(&self) -> Option<Title> {
        let english = |word: &str| BORROWING.iter().find(|(_, heads)| is_among(heads, word));
        let (head, _) = words(&self.text).find_map(english).filter(|_| !self.overlaps.is_known)?;
        let rest: Vec<&str> = words(&self.text).filter(|word| english(word).is_none()).collect();
        let is_english = |word: &&str| {
            let is_own = self.language != ENGLISH && TitleIndex::of(self.language).has_word(word);
            is_among("data cloud web", word)
                || !is_own && lexicon::terms(word).iter().any(|term| lexicon::is_listed(&term.stem))
        };
        let text = format!("{} {head}", rest.join(" "));
        let overlaps = (!rest.is_empty() && rest.iter().all(is_english))
            .then(|| TitleIndex::of(ENGLISH).overlaps(&text))?;
        Some(Title { text, language: ENGLISH, overlaps })
    }

    /// The first part of "Electrician - Social Housing", if that says by itself what the work is.
    fn leading(text: &str) -> Option<Title> {
        let end = [" - ", " – ", " — ", "|"].iter().filter_map(|mark| text.find(mark)).min();
        let Some(end) = end else { return Title::advertised(text) };
        Some(Title::new(&text[..end], None)).filter(|title| title.is_exact() && !is_among(BROAD, &title.text))
    }

    fn is_exact(&self) -> bool {
        !self.overlaps.exact.is_empty()
    }

    /// The part of its cosine with the document that an occupation gains: the less known the title, the more the text decides.
    fn gist_percent(&self) -> i32 {
        if self.is_exact() && !is_among(BROAD, &self.text) { 25 } else { 60 }
    }

    /// Takes points from the occupations outside the field of a preferred title.
    fn favour_own_field(&self, points: &mut [i32], loss: i32) {
        let exact = &self.overlaps.exact;
        let is_far = |row: &Embedding| exact.iter().all(|own| CENTRED_ROWS[*own].cosine(row) < SAME_FIELD);
        let far = points.iter_mut().zip(&*CENTRED_ROWS).filter(|(_, row)| self.is_exact() && is_far(row));
        far.for_each(|(points, _)| *points -= loss);
    }

    /// A commercial tech is some kind of technician, however well its first word fits a director.
    fn favour_noun(&self, points: &mut [i32]) {
        let Some(noun) = words(&self.text).last().filter(|last| is_among(TRADES, last)) else { return };
        let with_noun = TitleIndex::of(ENGLISH).overlaps(noun).containing;
        for (points, _) in points.iter_mut().zip(with_noun).filter(|(_, titles)| *titles == 0) {
            *points -= OTHER_NOUN;
        }
    }

    /// The points of every occupation by the known titles alone.
    fn points_by_words(&self) -> Vec<i32> {
        let points = |(number, overlap): (usize, &u32)| {
            2 * *overlap as i32
                + EXACT * i32::from(self.overlaps.exact.contains(&number))
                + i32::from(PRIORS[number]) * 5 / 4
        };
        self.overlaps.by_occupation.iter().enumerate().map(points).collect()
    }

    /// The points of every occupation.
    fn points(&self) -> Vec<i32> {
        let embedding = (self.language == ENGLISH).then(|| Embedding::of_text(&self.text));
        let points = |(number, overlap): (usize, &u32)| {
            let overlap = *overlap as i32;
            let meaning = embedding.as_ref().map_or(overlap, |title| title.cosine(&TOPIC_ROWS[number]));
            let exact = i32::from(self.overlaps.exact.contains(&number));
            overlap + meaning + EXACT * exact + i32::from(PRIORS[number]) * 5 / 4
        };
        let mut points: Vec<i32> = self.overlaps.by_occupation.iter().enumerate().map(points).collect();
        let is_compound = self.language == ENGLISH && !self.overlaps.is_known;
        if let Some(field) = is_compound.then(|| field::of(&self.text)).flatten() {
            let cosines: Vec<i32> = CENTRED_ROWS.iter().map(|row| field.cosine(row)).collect();
            let least = cosines.iter().max().map_or(0, |most| most * IN_FIELD_PERCENT / 100);
            for (points, cosine) in points.iter_mut().zip(cosines) {
                *points += cosine * SKILLS_PERCENT / 100 - if cosine < least { SPAN } else { 0 };
            }
        }
        if is_compound {
            self.favour_noun(&mut points);
        }
        // The vector of `director` alone is that of a film's.
        if is_among(BROAD, &self.text) {
            self.favour_own_field(&mut points, OTHER_FIELD);
        }
        // Readings in one field support each other, so that a chance word does not make an analyst a street vendor.
        let likely = best(&points, FIELD_READINGS, SPAN);
        let field =
            Embedding::mixture(likely.iter().map(|(number, weight)| (&CENTRED_ROWS[*number], *weight)));
        points
            .iter_mut()
            .zip(&*CENTRED_ROWS)
            .for_each(|(points, row)| *points += field.cosine(row) * FIELD_PERCENT / 100);
        points
    }
}

fn is_head_word(language: usize, word: &str) -> bool {
    // Some known titles end in their subject: "teacher of welding techniques".
    let is_thing =
        word.ends_with('s') && !word.ends_with("ss") || word.ends_with("ing") || word.ends_with("ment");
    if language == ENGLISH && (is_thing || is_among(NO_HEADS, word)) {
        return false;
    }
    let is_practitioner = language == ENGLISH && ["ologist", "ician"].iter().any(|end| word.ends_with(end));
    is_practitioner || is_among(MORE_HEADS, word) || TitleIndex::of(language).is_head_word(word)
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// The normalised words of a title that say what the work is.
fn without_noise(title: &str) -> String {
    let title: String = title.chars().take(TITLE_BYTES_MAX).collect();
    let title = normalised(&title).replace("r&d", "research and development").replace("x-ray", "x_ray");
    let mut kept: Vec<&str> = Vec::new();
    for word in title.split(|c: char| !c.is_alphanumeric() && !"+#_".contains(c)) {
        let is_grade = |last: &str| is_among(GRADES, last) && word.starts_with(|c: char| c.is_ascii_digit());
        if kept.last().is_some_and(|last| NOISE_PAIRS.contains(&[last, word]) || is_grade(last)) {
            kept.pop();
        } else if word.contains(char::is_alphabetic) && !is_among(NOISE, word) {
            kept.push(word);
        }
    }
    if kept.len() > 2 && is_among(LEADING_NOISE, kept[0]) {
        kept.remove(0);
    }
    let padded = format!(" {} ", kept.join(" ").replace('_', " "));
    RANKS.iter().fold(padded, |text, (rank, plain)| text.replace(rank, plain)).trim().to_owned()
}

/// The `most` best by their points, each weighted by `span` less its distance from the best, in thousandths.
fn best(points: &[i32], most: usize, span: i32) -> Vec<(usize, u32)> {
    let floor = points.iter().max().map_or(0, |best| best - span);
    let above = points.iter().enumerate().filter(|(_, points)| **points > floor);
    heaviest(above.map(|(number, points)| (number, (points - floor) as u32)).collect(), most)
}

/// The `most` heaviest, with weights in thousandths of their sum.
fn heaviest(mut weights: Vec<(usize, u32)>, most: usize) -> Vec<(usize, u32)> {
    weights.sort_unstable_by_key(|(number, weight)| (Reverse(*weight), *number));
    weights.truncate(most);
    let total = weights.iter().map(|(_, weight)| weight).sum::<u32>().max(1);
    weights.into_iter().map(|(number, weight)| (number, 1000 * weight / total)).collect()
}
