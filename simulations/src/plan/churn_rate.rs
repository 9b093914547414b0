//! Churn as a rate: `"30 %/h"`.

use std::{borrow::Cow, fmt, str::FromStr};

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{
    file::{Exponential, Lifetime},
    units::{Duration, Share, UnitError},
};

/// Units of time, with their milliseconds.
const UNITS: [(&str, u64); 4] = [("s", 1000), ("min", 60_000), ("h", 3_600_000), ("d", 86_400_000)];

/// The share of the running nodes that leave within a unit of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChurnRate {
    share: Share,
    unit: (&'static str, u64),
}

impl ChurnRate {
    /// The percentage that leaves within an hour.
    pub fn percent_an_hour(self) -> f64 {
        -100.0 * libm::expm1(-self.hazard_per_ms() * 3_600_000.0)
    }

    /// The memoryless sessions that end at this rate; `None` where nobody leaves.
    pub(super) fn session(self) -> Option<Lifetime> {
        let mean = || Duration(libm::round(1.0 / self.hazard_per_ms()) as u64);
        (self.share.0 > 0).then(|| Lifetime::Exponential(Exponential { mean: mean() }))
    }

    fn hazard_per_ms(self) -> f64 {
        -libm::log1p(-f64::from(self.share.0) / f64::from(Share::WHOLE.0)) / self.unit.1 as f64
    }
}

impl FromStr for ChurnRate {
    type Err = UnitError;

    fn from_str(text: &str) -> Result<Self, UnitError> {
        let examples = "\"30 %/h\" or \"0.5 %/min\"";
        let form = || UnitError::Form { text: text.to_owned(), what: "churn rate", examples };
        let most = "99.9999 %, as some nodes always stay: use a shorter unit of time for faster churn";
        let large = || UnitError::Large { text: text.to_owned(), most };
        let (share, unit) = text.split_once('/').ok_or_else(form)?;
        let unit = UNITS.into_iter().find(|(name, _)| *name == unit.trim()).ok_or_else(form)?;
        match share.parse() {
            Ok(Share::WHOLE) | Err(UnitError::Large { .. }) => Err(large()),
            Ok(share) => Ok(ChurnRate { share, unit }),
            Err(UnitError::Form { .. }) => Err(form()),
            Err(fine @ UnitError::Fine { .. }) => Err(fine),
        }
    }
}

impl fmt::Display for ChurnRate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.share, self.unit.0)
    }
}

impl Serialize for ChurnRate {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for ChurnRate {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Visitor;
        impl de::Visitor<'_> for Visitor {
            type Value = ChurnRate;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a churn rate with its unit, such as \"30 %/h\"")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<ChurnRate, E> {
                text.parse().map_err(E::custom)
            }
        }
        deserializer.deserialize_str(Visitor)
    }
}

impl JsonSchema for ChurnRate {
    fn schema_name() -> Cow<'static, str> {
        "ChurnRate".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "string",
            "description": "The share of the running nodes that leave within a unit of time: \"30 %/h\" or \"0.5 %/min\"",
            "pattern": r"^\s*[0-9]+(\.[0-9]+)?\s*%\s*/\s*(s|min|h|d)\s*$",
        })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn a_rate_is_the_mean_of_memoryless_sessions() {
        let session = |text: &str| text.parse::<ChurnRate>().unwrap().session();
        // An hour divided by -ln(0.7).
        let mean = Duration(10_093_224);
        assert_eq!(session("30 % /h"), Some(Lifetime::Exponential(Exponential { mean })));
        assert_eq!(session("0 %/min"), None);
        assert!(("30 %/h".parse::<ChurnRate>().unwrap().percent_an_hour() - 30.0).abs() < 1e-9);
        let wrong = |text: &str| text.parse::<ChurnRate>().unwrap_err().to_string();
        for text in ["30 %", "30 /h", "30 %/week", "/h", ""] {
            assert!(wrong(text).contains("\"30 %/h\""), "{text}");
        }
        assert!(wrong("100 %/h").contains("shorter unit") && wrong("250 %/h").contains("shorter unit"));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn what_is_printed_reads_back(share in 0..1_000_000_u32, unit in 0..UNITS.len()) {
            let rate = ChurnRate { share: Share(share), unit: UNITS[unit] };
            prop_assert_eq!(rate.to_string().parse(), Ok(rate));
            prop_assert_eq!(rate.session().and_then(Lifetime::fault), None);
        }

        #[test]
        fn nothing_that_is_read_panics(text in "[0-9. %/hmind]{0,24}") {
            let _ = text.parse::<ChurnRate>().map(ChurnRate::session);
        }
    }
}
