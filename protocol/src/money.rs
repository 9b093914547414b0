//! Amounts of money, and pay.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use crate::limits::AMOUNT_MAX;

/// What a job pays.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pay {
    /// In which currency.
    pub currency: Currency,
    /// From so many of its smallest units.
    pub from: u64,
    /// To so many.
    pub to: u64,
    /// For how long a time.
    pub per: Per,
}

/// A time that is paid for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Per {
    /// An hour.
    Hour,
    /// A day.
    Day,
    /// A month.
    Month,
    /// A year.
    Year,
}

/// An amount of money.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cost {
    /// In the smallest unit of the currency.
    pub amount: u64,
    /// Which currency.
    pub currency: Currency,
}

/// A currency's code (ISO 4217). Checked for its form only: the register changes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Currency(String);

/// Not a currency.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a currency is three letters: EUR, CHF")]
pub struct NotACurrency;

impl Per {
    /// The one with this name in JSON and on the wire.
    pub(crate) fn named(name: &str) -> Option<Per> {
        let all = [("hour", Per::Hour), ("day", Per::Day), ("month", Per::Month), ("year", Per::Year)];
        all.into_iter().find_map(|(known, per)| (known == name).then_some(per))
    }

    /// What an amount for this time comes to in a year of full-time work: 260 days of 8 hours.
    pub fn yearly(self, amount: u64) -> u64 {
        amount.saturating_mul(match self {
            Per::Hour => 2080,
            Per::Day => 260,
            Per::Month => 12,
            Per::Year => 1,
        })
    }
}

impl Pay {
    /// Whether the lesser amount comes first, and both are within the bound.
    pub fn is_legal(&self) -> bool {
        self.from <= self.to && self.to <= AMOUNT_MAX
    }
}

impl fmt::Display for Pay {
    /// `3,900 EUR to 4,600 EUR a month`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let amount = |amount| Cost { amount, currency: self.currency.clone() };
        if self.from != self.to {
            write!(f, "{} to ", amount(self.from))?;
        }
        let period = match self.per {
            Per::Hour => "an hour",
            Per::Day => "a day",
            Per::Month => "a month",
            Per::Year => "a year",
        };
        write!(f, "{} {period}", amount(self.to))
    }
}

impl Currency {
    /// Its three letters.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Digits after the point, as amounts are written: none for the yen, three for some dinars, else two.
    pub fn digits(&self) -> u32 {
        match self.as_str() {
            "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "VND"
            | "VUV" | "XAF" | "XOF" | "XPF" => 0,
            "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
            _ => 2,
        }
    }
}

impl FromStr for Currency {
    type Err = NotACurrency;

    fn from_str(s: &str) -> Result<Self, NotACurrency> {
        let is_one = s.len() == 3 && s.bytes().all(|b| b.is_ascii_uppercase());
        if is_one { Ok(Currency(s.to_owned())) } else { Err(NotACurrency) }
    }
}

impl TryFrom<String> for Currency {
    type Error = NotACurrency;

    fn try_from(s: String) -> Result<Self, NotACurrency> {
        s.parse()
    }
}

impl From<Currency> for String {
    fn from(currency: Currency) -> String {
        currency.0
    }
}

impl fmt::Display for Cost {
    /// `1,290.00 EUR`, or `nothing`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.amount == 0 {
            return f.write_str("nothing");
        }
        let unit = 10_u64.pow(self.currency.digits());
        let whole = (self.amount / unit).to_string();
        for (at, digit) in whole.chars().enumerate() {
            if at > 0 && (whole.len() - at).is_multiple_of(3) {
                f.write_str(",")?;
            }
            write!(f, "{digit}")?;
        }
        if !self.amount.is_multiple_of(unit) {
            write!(f, ".{:0width$}", self.amount % unit, width = self.currency.digits() as usize)?;
        }
        write!(f, " {}", self.currency.0)
    }
}
