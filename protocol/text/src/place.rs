//! Towns, countries and languages by name, and the coarse area and the hours that a summary may state.
//!
//! The gazetteer is embedded and read on first use. Only an [`Area`] and [`Hours`] are published; names are resolved by whoever
//! types them. Where a name has a `german` argument, `false` gives English.
//!
//! Specification: `spec/summary.md`, "Area and hours", and `spec/query.md`, "Places".

mod area;
mod distance;
mod gazetteer;
mod hours;
mod lookup;
mod mentions;
mod names;
mod spelling;
mod town;

#[doc(hidden)]
pub use self::mentions::INHABITANTS_ALONE;
pub(crate) use self::names::is_region;
pub use self::{
    area::{Area, NotAnArea, Within},
    distance::distance_km,
    hours::{Hours, NotHours},
    lookup::{complete, find, is_postcode, namesakes},
    mentions::{in_text, is_word},
    names::{country, language, language_name, region_name},
    town::{Town, UnknownTown},
};
#[doc(hidden)]
pub use self::{
    distance::{Distance, Radius},
    lookup::{by_own_name, is_name},
};

/// What a name stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup<T> {
    /// The only one of this name, or one that is clearly meant.
    Found(T),
    /// Several to choose from, the likeliest first.
    Ambiguous(Vec<T>),
    /// Nothing has this name; these have a similar one.
    Unknown(Vec<T>),
}

impl<T> Lookup<T> {
    /// The one that was found.
    pub fn found(self) -> Option<T> {
        match self {
            Lookup::Found(one) => Some(one),
            _ => None,
        }
    }
}
