//! What is kept of a summary, and in which form.
//!
//! Terms answer *which* summaries may match, columns *how well*. The columns `skill`, `facts` and `issuer` hold one
//! value a claim, in the order of the claims, so that value `i` of each belongs to claim `i`: this is how a tier or an
//! issuer is bound to the skill that it is about.

use std::ops::Range;

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    place::{Area, Hours, Within},
    query::Condition,
    ranking::{self, Focus, Phrase},
    skill::{Level, SkillId, Tier},
    summary::{Claim, Month, Particulars, PayWish, Summary},
    time::Timestamp,
    vocabulary::Vocabulary,
    wording,
};
use tantivy::{
    SegmentReader, TantivyDocument, Term,
    columnar::{Column, StrColumn},
    schema::{
        BytesOptions, FAST, Field, IndexRecordOption, NumericOptions, Schema, TextFieldIndexing, TextOptions,
    },
};

/// Grows with every change of what is kept, so that an index of an earlier form is made anew.
pub(super) const VERSION: u32 = 9;

/// The name of the tokenizer that leaves a text whole.
const WHOLE: &str = "raw";
/// What the column `issuer` holds for a claim without one; no DID.
const NO_ISSUER: &str = "-";
const CARD: &str = "card";

const VIEW: &str = "view";
const SKILL: &str = "skill";
const FACTS: &str = "facts";
const ISSUER: &str = "issuer";
const FOCUS: &str = "focus";
const AVAILABLE: &str = "available";
pub(super) const PHRASE: &str = "phrase";
pub(super) const PHRASE_WEIGHT: &str = "phrase_weight";

/// The fields of the index.
#[derive(Clone, Debug)]
pub(super) struct Fields {
    /// All of them.
    pub schema: Schema,
    /// The view's key, as a term: names the summary.
    key: Field,
    /// The view's key as a column of four numbers.
    view: Field,
    /// Column: each claim's skill.
    skill: Field,
    /// Column: each claim's [`Facts`].
    facts: Field,
    /// Each claim's issuer, as a term and as a column.
    issuer: Field,
    /// Column: the [`Focus`] of the stated work.
    focus: Field,
    /// Columns: each [`Phrase`]'s text, and twice its weight plus one for a title.
    phrase: Field,
    phrase_weight: Field,
    /// Terms: each claim's skill with each level up to the one stated.
    grade: Field,
    /// Terms: each tier up to the best of the claims.
    tier: Field,
    /// The keys of the person's own texts.
    pub own: KeyFields,
    /// The keys of the labels of the claimed skills, and of the headline that these make.
    pub labels: KeyFields,
    /// Terms: the region, and the country that it lies in.
    region: Field,
    /// Terms: languages.
    language: Field,
    /// Term: the area.
    area: Field,
    /// Terms: for which searches around a town the person is near. See [`Fields::near`].
    near: Field,
    /// Terms: the conditions that the person fails, and the pay wish.
    condition: Field,
    /// Term: the hours that the person wants to work.
    hours: Field,
    /// Term: [`Fields::card`].
    kind: Field,
    /// Terms: modes of work.
    mode: Field,
    /// Column: the first day of availability.
    available: Field,
}

/// The two fields for the keys of some texts, as `wording` makes them.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyFields {
    /// Terms: the keys of single words.
    pub word: Field,
    /// Terms: the keys of two words in a row. They are many more, and a star seldom has to read them.
    pair: Field,
}

impl KeyFields {
    /// The field that holds a key.
    pub fn of(self, key: &str) -> Field {
        if key.contains(' ') { self.pair } else { self.word }
    }

    fn add(self, text: &str, document: &mut TantivyDocument) {
        wording::for_each_key(text, |key| document.add_text(self.of(key), key));
    }
}

impl Fields {
    pub fn new() -> Self {
        let indexing = TextFieldIndexing::default().set_tokenizer(WHOLE).set_fieldnorms(false);
        let terms =
            TextOptions::default().set_indexing_options(indexing.set_index_option(IndexRecordOption::Basic));
        let mut schema = Schema::builder();
        Fields {
            key: schema.add_bytes_field("key", BytesOptions::default().set_indexed()),
            view: schema.add_u64_field(VIEW, FAST),
            skill: schema.add_text_field(SKILL, TextOptions::default().set_fast(WHOLE)),
            facts: schema.add_u64_field(FACTS, FAST),
            issuer: schema.add_text_field(ISSUER, terms.clone().set_fast(WHOLE)),
            focus: schema.add_u64_field(FOCUS, FAST),
            phrase: schema.add_text_field(PHRASE, TextOptions::default().set_fast(WHOLE)),
            phrase_weight: schema.add_u64_field(PHRASE_WEIGHT, FAST),
            grade: schema.add_bytes_field("grade", BytesOptions::default().set_indexed()),
            tier: schema.add_text_field("tier", terms.clone()),
            own: KeyFields {
                word: schema.add_text_field("word", terms.clone()),
                pair: schema.add_text_field("pair", terms.clone()),
            },
            labels: KeyFields {
                word: schema.add_text_field("label_word", terms.clone()),
                pair: schema.add_text_field("label_pair", terms.clone()),
            },
            region: schema.add_text_field("region", terms.clone()),
            language: schema.add_text_field("language", terms.clone()),
            area: schema.add_text_field("area", terms.clone()),
            near: schema.add_text_field("near", terms.clone()),
            condition: schema.add_text_field("condition", terms.clone()),
            hours: schema.add_text_field("hours", terms.clone()),
            kind: schema.add_text_field("kind", terms.clone()),
            mode: schema.add_text_field("mode", terms),
            available: schema.add_u64_field(AVAILABLE, NumericOptions::default().set_fast()),
            schema: schema.build(),
        }
    }

    /// What is kept of `summary`. It has a `focus` under a ranking with jobs.
    pub fn document(
        &self,
        summary: &Summary,
        focus: Option<Focus>,
        vocabulary: &Vocabulary,
    ) -> TantivyDocument {
        let mut document = TantivyDocument::default();
        let view = summary.view();
        document.add_bytes(self.key, view.as_bytes());
        for number in numbers_of(&view) {
            document.add_u64(self.view, number);
        }
        if summary.is_card() {
            document.add_text(self.kind, CARD);
        }
        let content = summary.content();
        if let Some(focus) = focus {
            document.add_u64(self.focus, focus.to_bits().into());
            for phrase in Phrase::of(content, vocabulary) {
                document.add_text(self.phrase, &phrase.text);
                document
                    .add_u64(self.phrase_weight, u64::from(phrase.weight) << 1 | u64::from(phrase.is_title));
            }
        }
        let mut best = Tier::Claimed;
        for claim in content.claims() {
            document.add_text(self.skill, claim.skill().as_str());
            document.add_u64(self.facts, Facts::of(claim).pack());
            document.add_text(self.issuer, claim.backing().map_or(NO_ISSUER, |b| b.issuer.as_str()));
            let skill = digest(claim.skill());
            for level in Level::MIN.get()..=claim.level().unwrap_or(Level::MIN).get() {
                document.add_bytes(self.grade, &grade(skill, level));
            }
            self.labels.add(vocabulary.label(claim.skill()), &mut document);
            best = best.max(claim.tier());
        }
        if let Some(area) = content.area() {
            document.add_text(self.area, area.to_string());
        }
        let stated = content.particulars();
        match (content.area(), stated.travel_km) {
            (Some(area), Some(km)) => (0..=Particulars::travel_steps(km))
                .for_each(|steps| document.add_text(self.near, travelling(area, steps))),
            (Some(area), None) => document.add_text(self.near, area.to_string()),
            (None, _) => {}
        }
        if stated.would_move {
            document
                .add_text(self.near, moving(content.terms().region.as_ref().map_or("", |own| own.country())));
        }
        for failed in Condition::choices().filter(|condition| !condition.keeps(stated)) {
            document.add_text(self.condition, failed.to_string());
        }
        if let Some(wish) = &stated.pay {
            document.add_text(self.condition, pay(wish, wish.per.yearly(wish.minimum)));
        }
        if let Some(hours) = content.hours() {
            document.add_text(self.hours, hours.as_str());
        }
        for tier in Tier::ALL.into_iter().filter(|tier| *tier <= best) {
            document.add_text(self.tier, tier.name());
        }
        self.labels.add(content.headline(), &mut document);
        for text in ranking::own_texts(summary, vocabulary) {
            self.own.add(text, &mut document);
        }
        let terms = content.terms();
        if let Some(region) = &terms.region {
            document.add_text(self.region, region.as_str());
            if region.country() != region.as_str() {
                document.add_text(self.region, region.country());
            }
        }
        for language in &terms.languages {
            document.add_text(self.language, language.as_str());
        }
        for mode in &terms.modes {
            document.add_text(self.mode, mode.name());
        }
        if let Some(day) = summary.available() {
            document.add_u64(self.available, u64::from(day.days()));
        }
        document
    }

    /// The term that names a view's summary.
    pub fn key(&self, view: &PublicKey) -> Term {
        Term::from_field_bytes(self.key, view.as_bytes())
    }

    /// The term of every card.
    pub fn card(&self) -> Term {
        Term::from_field_text(self.kind, CARD)
    }

    /// The term of everyone who claims `skill` at `least` or above.
    pub fn grade(&self, skill: &SkillId, least: Level) -> Term {
        Term::from_field_bytes(self.grade, &grade(digest(skill), least.get()))
    }

    /// The term of everyone with a claim of the tier `least` or above.
    pub fn tier(&self, least: Tier) -> Term {
        Term::from_field_text(self.tier, least.name())
    }

    /// The term of everyone with a claim from `issuer`.
    pub fn issuer(&self, issuer: &str) -> Term {
        Term::from_field_text(self.issuer, issuer)
    }

    /// The term of everyone who lives in the region.
    pub fn region(&self, code: &str) -> Term {
        Term::from_field_text(self.region, code)
    }

    /// The term of everyone who speaks the language.
    pub fn language(&self, code: &str) -> Term {
        Term::from_field_text(self.language, code)
    }

    /// Two terms between which those of all areas sort.
    pub fn areas(&self) -> [Term; 2] {
        ["", "\u{10ffff}"].map(|bound| Term::from_field_text(self.area, bound))
    }

    /// The term of everyone who has published the area.
    pub fn area(&self, area: Area) -> Term {
        Term::from_field_text(self.area, &area.to_string())
    }

    /// The terms of everyone who is near: by the radius without a travel distance, by that distance, or by moving.
    pub fn near(&self, within: Within) -> Vec<Term> {
        let staying = within.areas().map(|area| area.to_string());
        let steps = |area: Area| Particulars::travel_steps(area.least_km_from(within.town));
        let coming =
            Within::new(within.town, Within::KM_MAX).areas().map(|area| travelling(area, steps(area)));
        let texts = staying.chain(coming).chain([moving(""), moving(within.town.region().country())]);
        texts.map(|text| Term::from_field_text(self.near, &text)).collect()
    }

    /// The term of everyone who fails one of [`Condition::choices`].
    pub fn failing(&self, condition: &Condition) -> Term {
        Term::from_field_text(self.condition, &condition.to_string())
    }

    /// The first and the last term of everyone who wishes for more than `most`, in its currency.
    pub fn wishing_more(&self, most: &PayWish) -> [Term; 2] {
        [most.per.yearly(most.minimum).saturating_add(1), u64::MAX]
            .map(|yearly| Term::from_field_text(self.condition, &pay(most, yearly)))
    }

    /// The term of everyone who wants to work these hours.
    pub fn hours(&self, hours: Hours) -> Term {
        Term::from_field_text(self.hours, hours.as_str())
    }

    /// The term of everyone who works in the mode.
    pub fn mode(&self, name: &str) -> Term {
        Term::from_field_text(self.mode, name)
    }
}

fn travelling(area: Area, steps: u32) -> String {
    format!("{area}+{steps}")
}

fn moving(country: &str) -> String {
    format!("to {country}")
}

/// Terms of one currency sort by their amounts.
fn pay(of: &PayWish, yearly: u64) -> String {
    format!("{} {yearly:020}", of.currency.as_str())
}

/// A term dictionary costs time for each byte of a term, and an ESCO URI has seventy. Whoever finds a URI with another's
/// digest is found as if they had claimed that skill, which anybody may.
fn digest(skill: &SkillId) -> [u8; 8] {
    let [a, b, c, d, e, f, g, h, ..] = Id::of(skill.as_str().as_bytes()).0;
    [a, b, c, d, e, f, g, h]
}

fn grade([a, b, c, d, e, f, g, h]: [u8; 8], level: u8) -> [u8; 9] {
    [a, b, c, d, e, f, g, h, level]
}

/// What a claim states besides skill and issuer, as numbers that compare as what they stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Facts {
    /// 1 to 5, or 0 where none is stated, or 5 plus the weight of earlier or lesser work.
    pub level: u8,
    /// The place in [`Tier::ALL`].
    pub tier: u8,
    /// The month of award, in months since 1970-01.
    pub awarded: Option<u32>,
}

impl Facts {
    fn of(claim: &Claim) -> Self {
        Facts {
            level: claim.level().map_or(claim.weight().map_or(0, |weight| 5 + weight.get()), Level::get),
            tier: claim.tier() as u8,
            awarded: claim.backing().map(|b| months_since_epoch(b.awarded)),
        }
    }

    /// The level with which the claim counts in a score.
    pub fn counted_level(self) -> u8 {
        Level::counted(Level::try_from(self.level).ok().or(self.weight())).get()
    }

    /// The weight of earlier or lesser work.
    pub fn weight(self) -> Option<Level> {
        Level::try_from(self.level.checked_sub(5)?).ok()
    }

    /// Three bits of level, three of tier, and above them the month plus one or zero.
    fn pack(self) -> u64 {
        let awarded = self.awarded.map_or(0, |month| u64::from(month) + 1);
        awarded << 6 | u64::from(self.tier) << 3 | u64::from(self.level)
    }

    /// The reverse of [`Facts::pack`].
    pub fn unpack(packed: u64) -> Self {
        let awarded = u32::try_from(packed >> 6).unwrap_or(u32::MAX).checked_sub(1);
        Facts { level: (packed & 7) as u8, tier: (packed >> 3 & 7) as u8, awarded }
    }
}

/// Whole months from 1970-01 until `month`.
pub(super) fn months_since_epoch(month: Month) -> u32 {
    Month::of(Timestamp::EPOCH).until(month)
}

fn numbers_of(view: &PublicKey) -> [u64; 4] {
    let bytes = view.as_bytes();
    std::array::from_fn(|i| (0..8).fold(0, |number, j| number << 8 | u64::from(bytes[8 * i + j])))
}

/// The first of the numbers that a view's key is kept as.
pub(super) fn prefix_of(view: &PublicKey) -> u64 {
    numbers_of(view)[0]
}

/// The columns of a segment that hold its claims.
pub(super) struct ClaimColumns {
    skill: StrColumn,
    facts: Column<u64>,
    issuer: StrColumn,
}

impl ClaimColumns {
    /// `None` when the segment holds no claim.
    pub fn open(segment: &SegmentReader) -> tantivy::Result<Option<Self>> {
        let columns = segment.fast_fields();
        let (skill, facts, issuer) = (columns.str(SKILL)?, columns.column_opt(FACTS)?, columns.str(ISSUER)?);
        Ok(skill.zip(facts).zip(issuer).map(|((skill, facts), issuer)| ClaimColumns { skill, facts, issuer }))
    }

    /// The rows of a document's claims, in every column.
    pub fn rows(&self, document: u32) -> Range<u32> {
        self.skill.ords().index.value_row_ids(document)
    }

    /// The number that stands for a skill in this segment; `None` when nobody claims it.
    pub fn number_of_skill(&self, skill: &SkillId) -> tantivy::Result<Option<u64>> {
        Ok(self.skill.dictionary().term_ord(skill.as_str())?)
    }

    /// Claims in this segment.
    pub fn row_count(&self) -> usize {
        self.facts.values.num_vals() as usize
    }

    /// Calls `each` with every URI that is claimed in this segment, in the order of their numbers.
    pub fn each_skill(&self, mut each: impl FnMut(&str)) -> tantivy::Result<()> {
        let mut uris = self.skill.dictionary().stream()?;
        while uris.advance() {
            each(str::from_utf8(uris.key()).unwrap_or_default());
        }
        Ok(())
    }

    /// The skill of a row.
    pub fn skill(&self, row: u32) -> u64 {
        self.skill.ords().values.get_val(row)
    }

    /// The number that stands for an issuer in this segment; `None` when nobody names it.
    pub fn number_of_issuer(&self, issuer: &str) -> tantivy::Result<Option<u64>> {
        Ok(self.issuer.dictionary().term_ord(issuer)?)
    }

    /// Reads the skills of consecutive rows.
    pub fn skills(&self, rows: Range<u32>, into: &mut Vec<u64>) {
        into.resize(rows.len(), 0);
        self.skill.ords().values.get_range(u64::from(rows.start), into);
    }

    /// What the claim of a row states.
    pub fn facts(&self, row: u32) -> Facts {
        Facts::unpack(self.facts.values.get_val(row))
    }

    /// The issuer of a row.
    pub fn issuer(&self, row: u32) -> u64 {
        self.issuer.ords().values.get_val(row)
    }
}

/// The column of a segment that holds each person's [`Focus`]; `None` under a ranking without jobs.
pub(super) fn focus_column(segment: &SegmentReader) -> tantivy::Result<Option<Column<u64>>> {
    segment.fast_fields().column_opt(FOCUS)
}

/// The column of a segment that holds each person's first day of availability; `None` if nobody states one.
pub(super) fn available_column(segment: &SegmentReader) -> tantivy::Result<Option<Column<u64>>> {
    segment.fast_fields().column_opt(AVAILABLE)
}

/// The column of a segment that holds whose summaries they are.
pub(super) struct Views(Column<u64>);

impl Views {
    /// `None` when the segment is empty.
    pub fn open(segment: &SegmentReader) -> tantivy::Result<Option<Self>> {
        Ok(segment.fast_fields().column_opt(VIEW)?.map(Views))
    }

    /// Documents that the column was written for.
    pub fn documents(&self) -> u32 {
        self.0.num_docs()
    }

    /// The first eight bytes of a document's key: as good as random.
    pub fn prefix(&self, document: u32) -> u64 {
        self.0.first(document).unwrap_or_default()
    }

    /// A document's key.
    pub fn key(&self, document: u32) -> PublicKey {
        let mut bytes = [0; 32];
        for (chunk, number) in bytes.chunks_exact_mut(8).zip(self.0.values_for_doc(document)) {
            chunk.copy_from_slice(&number.to_be_bytes());
        }
        PublicKey::from_bytes(bytes)
    }
}
