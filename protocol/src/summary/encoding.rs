//! A content in CBOR and in JSON.
//!
//! CBOR is what is signed and stored. JSON is for scripts, and repeats some fields where `--json` has always had them:
//! the introduction, the area and the hours at the end of `claims`, and the own words at the end of `headline`.
//!
//! A content by itself has its word list. In a signed body it has the list's hash instead.

use std::borrow::Cow;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{
    CareerStage, Claim, Content, ContentDraft, Details, HashedWords, Introduction, Particulars, Terms,
};
use crate::{
    id::Id,
    keywords::OwnWords,
    limits::SKILL_ID_BYTES_MAX,
    percent,
    place::{Area, Hours},
    skill::{Level, SkillId},
    wire,
    wording::WordList,
};

/// How the URI of a career stage begins.
pub(crate) const CAREER_URI: &str = "urn:knackmesh:career:";
/// How the URI of a numbered part of an introduction begins.
pub(crate) const INTRODUCTION_URI: &str = "urn:knackmesh:intro:";

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Fields<'a> {
    claims: Cow<'a, [Claim]>,
    headline: Cow<'a, str>,
    terms: Cow<'a, Terms>,
    #[serde(default, skip_serializing_if = "<[String]>::is_empty")]
    proofs: Cow<'a, [String]>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    area: Option<Area>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    hours: Option<Hours>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    career: Option<CareerStage>,
    #[serde(default, skip_serializing_if = "str::is_empty")]
    introduction: Cow<'a, str>,
    #[serde(default, skip_serializing_if = "<[String]>::is_empty")]
    titles: Cow<'a, [String]>,
    #[serde(default, skip_serializing_if = "<[String]>::is_empty")]
    keywords: Cow<'a, [String]>,
    #[serde(default, skip_serializing_if = "Particulars::is_empty")]
    particulars: Cow<'a, Particulars>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    words: Vec<Cow<'a, str>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    words_hash: Option<Id>,
}

impl Content {
    /// Writes it as a part of a consent or a summary.
    pub(crate) fn serialize_signed<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        Fields { words_hash: self.details.word_list.hash, ..self.fields(s.is_human_readable()) }.serialize(s)
    }

    /// The bytes that it takes of a summary. Its word list lies outside.
    pub fn signed_size(&self) -> usize {
        wire::encode(&Fields { words_hash: self.details.word_list.hash, ..self.fields(false) }).len()
    }

    /// All but the word list.
    fn fields(&self, is_json: bool) -> Fields<'_> {
        let mut fields = Fields {
            claims: Cow::Borrowed(self.claims()),
            headline: Cow::Borrowed(self.headline()),
            terms: Cow::Borrowed(self.terms()),
            proofs: Cow::Borrowed(self.proofs()),
            area: self.area(),
            hours: self.hours(),
            career: self.introduction().career(),
            introduction: Cow::Borrowed(self.introduction().text()),
            titles: Cow::Borrowed(self.own_words().titles()),
            keywords: Cow::Borrowed(self.own_words().keywords()),
            particulars: Cow::Borrowed(self.particulars()),
            words: Vec::new(),
            words_hash: None,
        };
        if is_json {
            fields.claims.to_mut().extend(self.details.as_claims());
            fields.headline = Cow::Owned(self.headline_with_words());
        }
        fields
    }
}

impl Serialize for Content {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        let words = self.word_list().terms().map(Cow::Borrowed).collect();
        Fields { words, ..self.fields(s.is_human_readable()) }.serialize(s)
    }
}

impl<'de> Deserialize<'de> for Content {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let is_json = d.is_human_readable();
        let fields = Fields::deserialize(d)?;
        let word_list = match fields.words_hash {
            Some(hash) => HashedWords { hash: Some(hash), list: WordList::default() },
            None => HashedWords::from(WordList::new(&fields.words).map_err(de::Error::custom)?),
        };
        let details = Details {
            word_list,
            area: fields.area,
            hours: fields.hours,
            introduction: Introduction::new(&fields.introduction, fields.career)
                .map_err(de::Error::custom)?,
            words: OwnWords::exactly(fields.titles.into_owned(), fields.keywords.into_owned())
                .map_err(de::Error::custom)?,
            particulars: fields.particulars.into_owned(),
        };
        let mut draft = ContentDraft {
            claims: fields.claims.into_owned(),
            headline: fields.headline.into_owned(),
            terms: fields.terms.into_owned(),
            proofs: fields.proofs.into_owned(),
            details,
        };
        if is_json {
            draft.remove_repetitions();
        }
        if draft == ContentDraft::from(Content::default()) {
            return Ok(Content::default());
        }
        Content::try_from(draft).map_err(de::Error::custom)
    }
}

impl ContentDraft {
    fn remove_repetitions(&mut self) {
        let repeated = self.details.as_claims();
        if self.claims.ends_with(&repeated) {
            self.claims.truncate(self.claims.len() - repeated.len());
        }
        if !self.details.words.is_empty()
            && let Some(labels) = self.headline.strip_suffix(self.details.words.to_string().as_str())
        {
            self.headline = labels.strip_suffix(", ").unwrap_or(labels).to_owned();
        }
    }
}

impl Details {
    pub(crate) fn as_claims(&self) -> Vec<Claim> {
        let career = self.introduction.career().map(|stage| format!("{CAREER_URI}{stage}"));
        let introduction = career.into_iter().chain(parts(self.introduction.text())).map(SkillId::known);
        let ids = introduction.chain(self.area.map(Area::id)).chain(self.hours.map(Hours::id));
        ids.map(|id| Claim::bare(id, Level::MIN)).collect()
    }
}

fn parts(text: &str) -> Vec<String> {
    let mut parts: Vec<String> = Vec::new();
    for c in text.chars() {
        let encoded = match c {
            ' ' => "+".to_owned(),
            _ => {
                percent::encode(&c.to_string(), |b| b.is_ascii_alphanumeric() || b"-._,;:!()'/".contains(&b))
            }
        };
        match parts.last_mut().filter(|last| last.len() + encoded.len() <= SKILL_ID_BYTES_MAX) {
            Some(last) => last.push_str(&encoded),
            None => parts.push(format!("{INTRODUCTION_URI}{}:{encoded}", parts.len() + 1)),
        }
    }
    parts
}
