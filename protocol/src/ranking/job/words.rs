//! How well a person's own job titles and keywords fit the words of a job.
//!
//! The score is a sum over the person's [`Phrase`]s, so an index stores those and computes each distinct one's [`Fit`] once.
//!
//! Specification: `spec/ranking.md`, "Jobs with words".

use std::sync::{Arc, LazyLock};

use super::super::{Reason, SCALE, ScoreLine, WEIGHTS_VERSION_5, points};
use crate::{
    keywords::{
        OwnWords,
        lexicon::{self, Term},
    },
    limits::{JOB_WORDS_MAX, KEYWORDS_MAX, OCCUPATIONS_MAX},
    linking::{Embedding, Packed, occupation_number},
    memo::Memo,
    query::Job,
    skill::{Level, SkillId},
    summary::Content,
    vocabulary::{Occupation, Vocabulary},
};

/// Of [`SCALE`] points: for the title, for the same words, and for like words.
const POINTS: [u64; 3] = [70_000, 45_000, 45_000];
const POINTS_5: [u64; 3] = [96_000, 29_000, 29_000];
/// What the job's own occupation counts under any name, in thousandths of its very title.
const BY_OCCUPATION: i32 = 850;
/// Words of no label are forms of one word if they share so many bytes at the start, and have at most so many beyond.
const ROOT_BYTES: usize = 5;
const ENDING_BYTES: usize = 3;
/// Version 5: what is left of a title's cosine for each place that it is behind the first, in thousandths.
const PLACES: [u32; 3] = [1000, 850, 722];

// A match has a bit for each word.
const _: () = assert!(JOB_WORDS_MAX <= u16::BITS as usize);

/// A title or a word that a person is scored by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// Normalised words, or the URI of an ESCO occupation.
    pub text: String,
    /// Whether it is a job title.
    pub is_title: bool,
    /// What its cosine with the job counts, in thousandths.
    pub weight: u32,
}

/// What the text of a phrase means, whatever the job. Computing it takes a hundred times as long as a [`Fit`] from it.
#[derive(Clone, Debug)]
pub struct PhraseMeaning {
    vector: Packed,
    stems: Vec<String>,
    /// Of an occupation.
    work: Option<Box<Packed>>,
}

impl PhraseMeaning {
    /// The meaning of a phrase's text.
    pub fn of(text: &str) -> PhraseMeaning {
        let work = occupation(text).map(|one| Embedding::of_concept(&one.id, &Vocabulary::standard()));
        let text = words_of(text);
        PhraseMeaning {
            vector: lexicon::vector(&text).packed(),
            stems: lexicon::terms(&text).into_iter().map(|term| term.stem).collect(),
            work: work.map(|work| Box::new(work.packed())),
        }
    }
}

/// The occupation whose URI a phrase is.
fn occupation(text: &str) -> Option<&'static Occupation> {
    static STANDARD: LazyLock<Vocabulary> = LazyLock::new(Vocabulary::standard);
    STANDARD.occupation(&text.contains(':').then(|| text.parse().ok())??)
}

fn words_of(text: &str) -> String {
    occupation(text).map_or_else(|| text.to_owned(), |one| lexicon::joined(&lexicon::terms(&one.label)))
}

/// How a phrase fits one job, whoever has it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Fit {
    cosine: i16,
    /// The bits of the job's words that it has.
    asked: u16,
}

/// Scores people's phrases for one job.
#[derive(Debug)]
pub struct WordScorer {
    share: u64,
    titles: Vec<Embedding>,
    keywords: Vec<(Term, u32)>,
    mixture: Embedding,
    /// The job's work, and its cosine with the nearest of the job's own occupations. Version 5 has neither.
    work: Option<(Embedding, i32)>,
}

/// What a person's phrases add up to.
#[derive(Default)]
struct Sums {
    /// The greatest weighted cosine of a title.
    title: u64,
    asked: u16,
    /// The cosine of the mixtures, in millionths.
    like: i64,
}

impl Phrase {
    /// The phrases of a summary.
    pub fn of(content: &Content, vocabulary: &Vocabulary) -> Vec<Phrase> {
        let claims = content.claims().iter().map(|claim| (claim.skill(), claim.counted_level()));
        let own = content.own_words();
        let mut phrases = Phrase::of_parts(own, claims, vocabulary);
        if vocabulary.weights() == WEIGHTS_VERSION_5 {
            return phrases;
        }
        phrases.retain(|phrase| !phrase.is_title);
        let plain = |text: &str| lexicon::wording(text).plain.clone();
        let occupations = content.claims().iter().filter_map(|claim| vocabulary.occupation(claim.skill()));
        let occupations = occupations.take(OCCUPATIONS_MAX).map(|one| match occupation_number(&one.id) {
            Some(_) => one.id.to_string(),
            None => plain(&one.label),
        });
        let titles = own.titles().iter().map(|text| plain(text)).chain(occupations);
        let mut all: Vec<Phrase> = titles.map(|text| Phrase { text, is_title: true, weight: 1000 }).collect();
        // What the mixture has no room for still counts among the same words.
        let labels = content.claims().iter().filter(|claim| !claim.skill().is_occupation());
        let labels = labels.filter_map(|claim| Some(&vocabulary.get(claim.skill())?.label));
        for text in own.keywords().iter().chain(labels).map(|text| plain(text)) {
            if !text.split(' ').all(|word| phrases.iter().any(|known| known.text == word)) {
                phrases.push(Phrase { text, is_title: false, weight: 0 });
            }
        }
        all.append(&mut phrases);
        all.retain(|phrase| !phrase.text.is_empty());
        all
    }

    /// The same, cached: a result is scored, explained and banded, and other searches find the same people.
    pub(super) fn cached(content: &Content, vocabulary: &Vocabulary) -> Arc<[Phrase]> {
        static RECENT: Memo<Arc<[Phrase]>> = Memo::new(1 << 12);
        let mut key = blake3::Hasher::new();
        key.update(&vocabulary.digest().0).update(&vocabulary.weights().to_be_bytes());
        // Neither own words nor ids have control characters.
        key.update(content.own_words().to_string().as_bytes());
        for claim in content.claims() {
            key.update(&[0, claim.counted_level().get()]).update(claim.skill().as_str().as_bytes());
        }
        RECENT.get(&key.finalize().to_hex(), || Phrase::of(content, vocabulary).into())
    }

    /// The labels of occupations count as titles too, and those of all claims fill up the keywords.
    /// So nobody loses by keeping their own words to themselves, or by having them in another language.
    pub(in crate::ranking) fn of_parts<'c>(
        own: &OwnWords,
        claims: impl Iterator<Item = (&'c SkillId, Level)> + Clone,
        vocabulary: &Vocabulary,
    ) -> Vec<Phrase> {
        let occupations = claims.clone().filter_map(|(id, level)| Some((vocabulary.occupation(id)?, level)));
        let behind = |level: Level| usize::from(Level::UNSTATED.get().saturating_sub(level.get()));
        let labelled =
            occupations.take(OCCUPATIONS_MAX).map(|(one, level)| (one.label.as_str(), PLACES[behind(level)]));
        let titles = own.titles().iter().map(String::as_str).zip(PLACES).chain(labelled);
        let title =
            |(text, weight)| Phrase { text: lexicon::wording(text).plain.clone(), is_title: true, weight };
        let mut phrases: Vec<Phrase> = titles.map(title).collect();

        let labels = claims.filter_map(|(id, _)| {
            vocabulary.occupation(id).map(|one| &one.label).or(vocabulary.get(id).map(|one| &one.label))
        });
        let stated = own.titles().iter().take(1).chain(own.keywords()).map(|text| (text, JOB_WORDS_MAX));
        let mut terms: Vec<Term> = Vec::new();
        for (text, most) in stated.chain(labels.map(|label| (label, KEYWORDS_MAX))) {
            if terms.len() >= most {
                break;
            }
            for term in &lexicon::wording(text).terms {
                if terms.len() < most && terms.iter().all(|known| known.stem != term.stem) {
                    terms.push(term.clone());
                }
            }
        }
        let senses: Vec<_> = terms.iter().map(lexicon::sense).collect();
        let weighted =
            senses.iter().zip(1_u32..).map(|(sense, n)| (&sense.0, 1000 * sense.1 / (1_000_000 * n).isqrt()));
        let parts: Vec<(&Embedding, u32)> = weighted.collect();
        // The mixture's length is the sum of its parts' projections on it.
        let mixture = Embedding::mixture(parts.iter().copied());
        let length: i64 =
            parts.iter().map(|(vector, weight)| i64::from(*weight) * i64::from(mixture.cosine(vector))).sum();
        let word = |(term, (_, weight)): (Term, &(&Embedding, u32))| {
            let weight = (1_000_000 * i64::from(*weight) / length.max(1)).min(2000) as u32;
            Phrase { text: term.word, is_title: false, weight }
        };
        phrases.extend(terms.into_iter().zip(&parts).map(word));
        phrases.retain(|phrase| !phrase.text.is_empty());
        phrases
    }
}

impl WordScorer {
    pub(super) fn new(
        job: &Job,
        work: &Embedding,
        share: u64,
        vocabulary: &Vocabulary,
    ) -> Option<WordScorer> {
        let (words, own) = (&job.words, job.occupations.iter());
        let nearest = own.map(|(id, _)| work.cosine(&Embedding::of_concept(id, vocabulary))).max();
        let vectors: Vec<Embedding> =
            words.keywords.iter().map(|(term, _)| lexicon::vector(&term.word)).collect();
        (!words.is_empty()).then(|| WordScorer {
            share,
            work: (vocabulary.weights() != WEIGHTS_VERSION_5)
                .then(|| (work.clone(), nearest.unwrap_or(0).max(1))),
            titles: words.titles.iter().map(|title| lexicon::vector(title)).collect(),
            keywords: words.keywords.clone(),
            mixture: Embedding::mixture(vectors.iter().zip(words.keywords.iter().map(|(_, weight)| *weight))),
        })
    }

    /// The most that anybody earns.
    pub fn most(&self) -> u64 {
        self.share * self.table().iter().sum::<u64>() / SCALE
    }

    fn table(&self) -> [u64; 3] {
        if self.work.is_some() { POINTS } else { POINTS_5 }
    }

    /// How the text of a phrase fits.
    pub fn fit(&self, text: &str, is_title: bool) -> Fit {
        static MEANINGS: Memo<Arc<PhraseMeaning>> = Memo::new(1 << 14);
        self.fit_of(&MEANINGS.get(text, || Arc::new(PhraseMeaning::of(text))), is_title)
    }

    /// The same from a meaning that is at hand.
    pub fn fit_of(&self, PhraseMeaning { vector, stems, work }: &PhraseMeaning, is_title: bool) -> Fit {
        let has = |asked: &str| match self.work {
            Some(_) => stems.iter().any(|own| is_same_word(own, asked)),
            None => !is_title && stems.last().is_some_and(|own| own == asked),
        };
        let asked =
            self.keywords.iter().zip(0..).map(|((term, _), at)| u16::from(has(&term.stem)) << at).sum();
        if !is_title {
            return Fit { cosine: self.mixture.cosine_packed(vector) as i16, asked };
        }
        let by_occupation = self
            .work
            .as_ref()
            .zip(work.as_ref())
            .map(|((job, nearest), own)| BY_OCCUPATION * job.cosine_packed(own).min(*nearest) / nearest);
        let cosines = self.titles.iter().map(|title| title.cosine_packed(vector)).chain(by_occupation);
        Fit { cosine: cosines.max().unwrap_or(0) as i16, asked }
    }

    pub(super) fn fits(&self, phrases: &[Phrase]) -> Vec<(Fit, bool, u32)> {
        phrases.iter().map(|one| (self.fit(&one.text, one.is_title), one.is_title, one.weight)).collect()
    }

    /// What a person earns: for each phrase its fit, whether it is a title, and its weight.
    #[inline]
    pub fn points(&self, phrases: impl Iterator<Item = (Fit, bool, u32)>) -> u64 {
        self.earned(&Sums::of(phrases)).iter().sum()
    }

    /// The same with a line for each term that earns something.
    pub(super) fn lines(&self, phrases: &[Phrase]) -> impl Iterator<Item = ScoreLine> {
        let fits = self.fits(phrases);
        let sums = Sums::of(fits.iter().copied());
        let best = fits
            .iter()
            .zip(phrases)
            .find(|(fit, one)| one.is_title && Sums::of([**fit].into_iter()).title == sums.title);
        let (percent, title) =
            best.map_or((0, ""), |((fit, ..), one)| (i32::from(fit.cosine) / 10, &one.text));
        let same: Vec<&str> = self.asked(sums.asked).map(|(term, _)| term.word.as_str()).collect();
        let lines = [
            (words_of(title), Reason::Title { percent }),
            (same.join(", "), Reason::SameWords),
            (String::new(), Reason::LikeWords { percent: (sums.like.clamp(0, 1_000_000) / 10_000) as i32 }),
        ];
        let earning = lines.into_iter().zip(self.earned(&sums)).filter(|(_, earned)| *earned > 0);
        earning.map(|((label, reason), earned)| ScoreLine::new(label, reason, points(earned)))
    }

    fn earned(&self, sums: &Sums) -> [u64; 3] {
        let weight = |asked: u16| self.asked(asked).map(|(_, weight)| u64::from(*weight)).sum::<u64>();
        let [title, same, like] = self.table().map(|most| self.share * most / SCALE);
        [
            title * sums.title * sums.title / 1_000_000,
            if sums.asked == 0 { 0 } else { same * weight(sums.asked) / weight(u16::MAX) },
            like * sums.like.clamp(0, 1_000_000).unsigned_abs() / 1_000_000,
        ]
    }

    fn asked(&self, bits: u16) -> impl Iterator<Item = &(Term, u32)> {
        self.keywords.iter().enumerate().filter(move |(at, _)| bits >> at & 1 == 1).map(|(_, asked)| asked)
    }
}

/// The stemmer knows only English, so other words may differ in their endings.
fn is_same_word(a: &str, b: &str) -> bool {
    let shared = a.bytes().zip(b.bytes()).take_while(|(a, b)| a == b).count();
    let is_alike = shared >= ROOT_BYTES && a.len().max(b.len()) <= shared + ENDING_BYTES;
    a == b || is_alike && !lexicon::is_listed(a) && !lexicon::is_listed(b)
}

impl Sums {
    #[inline]
    fn of(phrases: impl Iterator<Item = (Fit, bool, u32)>) -> Sums {
        let mut sums = Sums::default();
        for (Fit { cosine, asked }, is_title, weight) in phrases {
            let weighted = i64::from(cosine) * i64::from(weight);
            sums.asked |= asked;
            match is_title {
                true => sums.title = sums.title.max(weighted.clamp(0, 1_000_000).unsigned_abs() / 1000),
                false => sums.like += weighted,
            }
        }
        sums
    }
}
