//! Filters on a profile's particulars. Each keeps people who state nothing, earns no points, and cannot be negated.
//!
//! Specification: `spec/query.md`, "Conditions".

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::summary::{Contract, Education, Experience, Particulars, PayWish};

/// What a job demands or offers, against which a person's particulars are held.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Condition {
    /// At least this band. There is no "at most", which would select by age.
    Experience(Experience),
    /// At least this education, or a vocational one.
    Education(Education),
    /// The job is of this kind.
    Contract(Contract),
    /// The employer sponsors no work permit.
    NoSponsor,
    /// The job pays at most this.
    Pay(PayWish),
}

impl Condition {
    /// The keys under which a query writes them.
    pub(super) const KEYS: [&str; 5] = ["experience", "education", "contract", "sponsor", "pay"];

    /// All but those of pay, of which there are too many to list.
    pub fn choices() -> impl Iterator<Item = Condition> {
        let experience = Experience::ALL.into_iter().map(Condition::Experience);
        experience
            .chain(Education::ALL.map(Condition::Education))
            .chain(Contract::ALL.map(Condition::Contract))
            .chain([Condition::NoSponsor])
    }

    /// Whether somebody with these particulars passes.
    pub fn keeps(&self, stated: &Particulars) -> bool {
        match self {
            Condition::Experience(least) => stated.experience.is_none_or(|own| own >= *least),
            Condition::Education(least) => stated.education.is_none_or(|own| own.meets(*least)),
            Condition::Contract(kind) => stated.accepts(*kind),
            Condition::NoSponsor => stated.needs_sponsor != Some(true),
            Condition::Pay(most) => stated.pay.as_ref().is_none_or(|wish| wish.is_within(&most.as_pay())),
        }
    }

    /// Reads the value of one of the [`KEYS`](Condition::KEYS). The error is what was expected, and an example.
    pub(super) fn read(key: &str, value: &str) -> Result<Condition, (String, &'static str)> {
        match key {
            "experience" => {
                let years = value.trim_end_matches('+').parse().map(Experience::of_years);
                years
                    .map(Condition::Experience)
                    .map_err(|_| ("the least number of years".into(), "experience:3"))
            }
            "education" => value
                .parse::<Education>()
                .map(Condition::Education)
                .map_err(|e| (e.to_string(), "education:bachelor")),
            "contract" => value
                .parse::<Contract>()
                .map(Condition::Contract)
                .map_err(|e| (e.to_string(), "contract:permanent")),
            "sponsor" if value.eq_ignore_ascii_case("no") => Ok(Condition::NoSponsor),
            "sponsor" => Err(("`no`; an employer who sponsors needs no filter".into(), "sponsor:no")),
            _ => value
                .parse::<PayWish>()
                .map(Condition::Pay)
                .map_err(|e| (e.to_string(), "pay:\"45000 GBP a year\"")),
        }
    }

    /// How it was understood.
    pub(super) fn note(&self) -> String {
        let kept = match self {
            Condition::Experience(least) => {
                format!("has {} or more years of experience", least.least_years())
            }
            Condition::Education(least) => format!("has the education {least} or above, or a vocational one"),
            Condition::Contract(kind) => format!("would take {kind} work"),
            Condition::NoSponsor => "needs no sponsor".to_owned(),
            Condition::Pay(most) => format!("would work for {most}"),
        };
        format!("{kept}, or does not say")
    }
}

impl fmt::Display for Condition {
    /// As a query writes it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::Experience(least) => write!(f, "experience:{}", least.least_years()),
            Condition::Education(least) => write!(f, "education:{least}"),
            Condition::Contract(kind) => write!(f, "contract:{kind}"),
            Condition::NoSponsor => f.write_str("sponsor:no"),
            Condition::Pay(most) => write!(f, "pay:\"{most}\""),
        }
    }
}
