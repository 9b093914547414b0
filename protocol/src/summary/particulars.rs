//! What an employer needs to know besides skills, and what the holder wishes for. Each is optional, and none earns points.
//!
//! Specification: `spec/summary.md`, "Particulars".

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::Summary;
use crate::{
    career::{Education, Experience, Fluency, NotAChoice},
    keywords::{OwnWords, OwnWordsError},
    limits::{AMOUNT_MAX, LANGUAGES_MAX},
    money::{Currency, Pay, Per},
    place::Within,
    terms::Language,
    time::Day,
};

knackmesh_base::choices! {
    /// A kind of engagement.
    Contract {
        /// Employment without an end.
        Permanent = "permanent",
        /// Employment with an end.
        FixedTerm = "fixed-term",
        /// Freelance or contract work.
        Contract = "contract",
        /// Standing in for others, by the shift or the week.
        Locum = "locum",
    }
}

knackmesh_base::choices! {
    /// How soon the holder can start. It counts from the day of reading, so it does not go stale.
    Start {
        /// At once.
        Now = "now",
        /// In a month.
        OneMonth = "1-month",
        /// In two months.
        TwoMonths = "2-months",
        /// In three months or more.
        Later = "later",
    }
}

/// The least pay that the holder would work for. It is never her present pay.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PayWish {
    /// In which currency.
    pub currency: Currency,
    /// So many of its smallest units.
    pub minimum: u64,
    /// For how long a time.
    pub per: Per,
}

/// The particulars of a profile. Those of a [`Content`](super::Content) are [legal](Particulars::is_legal).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Particulars {
    /// Years in this work.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experience: Option<Experience>,
    /// The title of the latest job, without employer or dates.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latest_role: Option<String>,
    /// The highest education.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub education: Option<Education>,
    /// The least pay.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pay: Option<PayWish>,
    /// Other jobs that the holder would take.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub wanted_titles: Vec<String>,
    /// How far from her area a job may be.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub travel_km: Option<u32>,
    /// Whether she would move for a job.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub would_move: bool,
    /// The kinds of engagement that suit her; sorted.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub contracts: Vec<Contract>,
    /// How soon she can start. A date in the terms goes before it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub start: Option<Start>,
    /// Whether she needs an employer to sponsor a work permit in the profile's country.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needs_sponsor: Option<bool>,
    /// How well she speaks languages of her terms; sorted by language.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub fluency: Vec<(Language, Fluency)>,
}

/// Why particulars cannot be stated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParticularsError {
    /// The latest role or a wanted title breaks the rules of own job titles.
    #[error(transparent)]
    Title(#[from] OwnWordsError),
    /// The pay wish is nothing, or beyond the bound.
    #[error("a pay wish is more than nothing, and at most {AMOUNT_MAX} of the currency's smallest units")]
    Pay,
    /// The travel distance is too great.
    #[error("a travel distance is at most {} km", Within::KM_MAX)]
    Travel,
    /// Too many languages.
    #[error("a profile has at most {LANGUAGES_MAX} languages")]
    Languages,
}

impl Particulars {
    /// Whether they say nothing.
    pub fn is_empty(&self) -> bool {
        *self == Particulars::default()
    }

    /// What their owner typed, made legal: titles become gender-neutral, blank ones and repetitions go, and lists are sorted.
    ///
    /// # Errors
    /// For the first value that is not allowed.
    pub fn tidied(mut self) -> Result<Particulars, ParticularsError> {
        let titles = |mut typed: Vec<String>| {
            typed.retain(|title| !title.trim().is_empty());
            OwnWords::new(&typed, &[]).map(|words| words.titles().to_vec())
        };
        self.latest_role = titles(Vec::from_iter(self.latest_role))?.pop();
        self.wanted_titles = titles(self.wanted_titles)?;
        self.contracts.sort();
        self.contracts.dedup();
        self.fluency.sort_by(|a, b| a.0.cmp(&b.0));
        self.fluency.dedup_by(|a, b| a.0 == b.0);
        self.check_bounds()?;
        Ok(self)
    }

    /// Whether a summary may state them: all is within its bounds, sorted, and there once.
    pub fn is_legal(&self) -> bool {
        let are_titles = |titles: &[String]| {
            OwnWords::exactly(titles.to_vec(), Vec::new()).is_ok_and(|words| words.titles() == titles)
        };
        are_titles(self.latest_role.as_slice())
            && are_titles(&self.wanted_titles)
            && self.contracts.is_sorted_by(|a, b| a < b)
            && self.fluency.is_sorted_by(|a, b| a.0 < b.0)
            && self.check_bounds().is_ok()
    }

    /// How well the holder says that she speaks a language.
    pub fn fluency_in(&self, language: &Language) -> Option<Fluency> {
        self.fluency.iter().find(|(known, _)| known == language).map(|(_, fluency)| *fluency)
    }

    /// Whether a job of this kind suits the holder. Every kind does if she names none.
    pub fn accepts(&self, contract: Contract) -> bool {
        self.contracts.is_empty() || self.contracts.contains(&contract)
    }

    fn check_bounds(&self) -> Result<(), ParticularsError> {
        if self.pay.as_ref().is_some_and(|pay| !pay.is_legal()) {
            Err(ParticularsError::Pay)
        } else if self.travel_km.is_some_and(|km| km > Within::KM_MAX) {
            Err(ParticularsError::Travel)
        } else if self.fluency.len() > LANGUAGES_MAX {
            Err(ParticularsError::Languages)
        } else {
            Ok(())
        }
    }
}

impl PayWish {
    /// Whether the amount is more than nothing, and within the bound.
    pub fn is_legal(&self) -> bool {
        (1..=AMOUNT_MAX).contains(&self.minimum)
    }

    /// Whether a job that pays so could meet the wish. Another currency cannot be compared, and so could.
    pub fn is_within(&self, pay: &Pay) -> bool {
        self.currency != pay.currency || self.per.yearly(self.minimum) <= pay.per.yearly(pay.to)
    }

    /// The wish as the pay of a job, to be shown in the same way.
    pub fn as_pay(&self) -> Pay {
        Pay { currency: self.currency.clone(), from: self.minimum, to: self.minimum, per: self.per }
    }
}

/// Not a pay wish.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an amount, a currency, and hour, day, month or year: 38000 GBP a year")]
pub struct NotAPayWish;

impl FromStr for PayWish {
    type Err = NotAPayWish;

    /// Reads `45,000 GBP a year` and `EUR 21.50/hour`. A comma only groups thousands, so `18,50` is refused and not misread.
    fn from_str(text: &str) -> Result<PayWish, NotAPayWish> {
        let words = text.split([' ', '/']).filter(|word| !["", "a", "an", "per"].contains(word));
        let [first, second, per]: [&str; 3] = Vec::from_iter(words).try_into().or(Err(NotAPayWish))?;
        let (amount, code) =
            if first.starts_with(|c: char| c.is_ascii_digit()) { (first, second) } else { (second, first) };
        let currency: Currency = code.to_ascii_uppercase().parse().or(Err(NotAPayWish))?;
        let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
        let digits = currency.digits() as usize;
        if fraction.len() > digits || !whole.split(',').skip(1).all(|group| group.len() == 3) {
            return Err(NotAPayWish);
        }
        let minimum =
            format!("{}{fraction:0<digits$}", whole.replace(',', "")).parse().or(Err(NotAPayWish))?;
        let wish = PayWish { currency, minimum, per: Per::named(per).ok_or(NotAPayWish)? };
        if wish.is_legal() { Ok(wish) } else { Err(NotAPayWish) }
    }
}

impl fmt::Display for PayWish {
    /// `45,000 GBP a year`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_pay().fmt(f)
    }
}

impl Start {
    /// The first day of work, for somebody who is asked on `day`.
    pub fn after(self, day: Day) -> Day {
        // The shortest months, so that "in a month" passes a filter for the same day of the next month.
        day.plus_days(match self {
            Start::Now => 0,
            Start::OneMonth => 28,
            Start::TwoMonths => 59,
            Start::Later => 89,
        })
    }
}

impl Summary {
    /// The first day on which its holder can start: the date that she typed, or else her start counted from this lease.
    pub fn available(&self) -> Option<Day> {
        let start =
            || self.content().particulars().start.map(|start| start.after(Day::in_utc(self.issued())));
        self.content().terms().available.or_else(start)
    }
}
