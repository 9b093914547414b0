//! What a CV can suggest of a person's career, in bands so coarse that they tell little of age, class or origin.
//!
//! Specification: `spec/summary.md`, "Particulars".

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

/// A word that is none of the possible values.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("one of {}", .0.join(", "))]
pub struct NotAChoice(pub Vec<&'static str>);

/// Declares an enum whose values have one name each in JSON, on the wire, in queries and on the command line.
#[doc(hidden)]
#[macro_export]
macro_rules! choices {
    ($(#[$meta:meta])* $name:ident { $($(#[$doc:meta])* $value:ident = $text:literal,)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum $name {
            $($(#[$doc])* #[serde(rename = $text)] $value,)+
        }

        impl $name {
            /// Every value, in order.
            pub const ALL: [$name; [$($text),+].len()] = [$($name::$value),+];

            /// Its name in JSON, on the wire, in queries and on the command line.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $($name::$value => $text,)+
                }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(self.as_str())
            }
        }

        impl FromStr for $name {
            type Err = NotAChoice;

            fn from_str(text: &str) -> Result<Self, NotAChoice> {
                let known = Self::ALL.into_iter().find(|one| one.as_str().eq_ignore_ascii_case(text));
                known.ok_or_else(|| NotAChoice(vec![$($text),+]))
            }
        }
    };
}

choices! {
    /// Years in this work. The top band is open, and breaks are not shown.
    Experience {
        /// Under a year.
        Under1 = "under-1",
        /// One or two years.
        From1 = "1-2",
        /// Three to five.
        From3 = "3-5",
        /// Six to nine.
        From6 = "6-9",
        /// Ten or more.
        From10 = "10-plus",
    }
}

choices! {
    /// The highest education, without institution or year. Its order is that of lists: compare by [`Education::meets`].
    Education {
        /// A school-leaving certificate.
        School = "school",
        /// An apprenticeship or another vocational qualification.
        Vocational = "vocational",
        /// A first degree.
        Bachelor = "bachelor",
        /// A master's degree.
        Master = "master",
        /// A doctorate.
        Doctorate = "doctorate",
    }
}

choices! {
    /// How well somebody speaks a language. There is no "native", which would tell origin.
    Fluency {
        /// Simple conversations.
        Basic = "basic",
        /// Enough to work in it.
        Working = "working",
        /// Fluent.
        Fluent = "fluent",
    }
}

impl Experience {
    /// The band of so many whole years.
    pub const fn of_years(years: u32) -> Experience {
        match years {
            0 => Experience::Under1,
            1..=2 => Experience::From1,
            3..=5 => Experience::From3,
            6..=9 => Experience::From6,
            _ => Experience::From10,
        }
    }

    /// The years with which the band begins.
    pub const fn least_years(self) -> u32 {
        match self {
            Experience::Under1 => 0,
            Experience::From1 => 1,
            Experience::From3 => 3,
            Experience::From6 => 6,
            Experience::From10 => 10,
        }
    }
}

impl Education {
    /// Whether it passes a filter for at least `asked`. A vocational qualification is not ranked below any degree.
    pub fn meets(self, asked: Education) -> bool {
        self == Education::Vocational || self >= asked
    }
}
