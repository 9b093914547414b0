//! A town or village, and its row in the gazetteer.

use std::{fmt, iter};

use serde::{Deserialize, Serialize};

use super::{
    area::{Area, Point},
    gazetteer::{TOWNS, VILLAGES},
    names,
};
use crate::terms::Region;

#[derive(PartialEq)]
pub(super) struct Row {
    pub name: &'static str,
    pub id: u32,
    pub country: &'static str,
    /// The second part of an ISO 3166-2 code, or empty; with a `!` if the label shows it.
    state: &'static str,
    pub point: Point,
    /// Inhabitants, in hundreds.
    pub size: u32,
    /// A larger neighbour that tells it from namesakes, or empty.
    near: &'static str,
    /// Empty if it is the English name.
    german: &'static str,
}

impl Row {
    /// From the values of each column, which may lack its last empty ones.
    pub fn read_all(columns: impl Iterator<Item = &'static str>) -> Vec<Row> {
        let mut columns: Vec<_> = columns.map(|values| values.split('\t')).collect();
        let row = || Row::read(columns.iter_mut().map(|column| column.next().unwrap_or_default()));
        iter::repeat_with(row).take_while(|row| !row.name.is_empty()).collect()
    }

    fn read(mut values: impl Iterator<Item = &'static str>) -> Row {
        let mut next = || values.next().unwrap_or_default();
        Row {
            name: next(),
            id: next().parse().unwrap_or_default(),
            country: next(),
            state: next(),
            point: Point {
                north: next().parse().unwrap_or_default(),
                east: next().parse().unwrap_or_default(),
            },
            size: next().parse().unwrap_or_default(),
            near: next(),
            german: next(),
        }
    }

    /// The ISO 3166-2 code of its state, where that is known.
    pub fn state(&self) -> Option<String> {
        (!self.state.is_empty()).then(|| format!("{}-{}", self.country, self.state.trim_end_matches('!')))
    }
}

/// A town of the gazetteer. It is serialised as its GeoNames id.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub struct Town(pub(super) &'static Row);

/// No town has this id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("no town has the id {0}")]
pub struct UnknownTown(u32);

impl Town {
    /// Its GeoNames id.
    pub fn id(self) -> u32 {
        self.0.id
    }

    /// The town with this GeoNames id.
    pub fn by_id(id: u32) -> Option<Town> {
        TOWNS.by_id(id).or_else(|| VILLAGES.by_id(id)).map(Town)
    }

    /// Every town.
    pub fn all() -> impl Iterator<Item = Town> {
        TOWNS.rows_from("").chain(VILLAGES.rows_from("")).map(Town)
    }

    /// Its name alone.
    pub fn name(self, german: bool) -> &'static str {
        if german && !self.0.german.is_empty() { self.0.german } else { self.0.name }
    }

    /// Its name with what tells it from every other town, so that [`find`](super::find) returns it.
    pub fn label(self, german: bool) -> String {
        let mut parts = vec![self.name(german).to_owned()];
        if !self.0.near.is_empty() {
            parts.push(format!("{} {}", if german { "bei" } else { "near" }, self.0.near));
        }
        let state = self.0.state().filter(|_| self.0.state.ends_with('!'));
        let codes = state.as_deref().into_iter().chain([self.0.country]);
        parts.extend(codes.map(|code| names::own_name(code, german).to_owned()));
        parts.join(", ")
    }

    /// Its country.
    pub fn region(self) -> Region {
        Region::known(self.0.country)
    }

    /// Its state or province, where that is known: the second part of the ISO 3166-2 code, such as `IL`.
    pub fn state(self) -> Option<&'static str> {
        Some(self.0.state.trim_end_matches('!')).filter(|state| !state.is_empty())
    }

    /// The area that it lies in.
    pub fn area(self) -> Area {
        Area::of(self.0.point)
    }

    /// The straight-line distance between the two centres.
    pub fn km_to(self, other: Town) -> u32 {
        self.0.point.km_to(other.0.point)
    }

    /// How many people live there.
    pub fn inhabitants(self) -> u32 {
        self.0.size * 100
    }
}

impl PartialEq for Town {
    fn eq(&self, other: &Town) -> bool {
        self.id() == other.id()
    }
}

impl Eq for Town {}

impl fmt::Display for Town {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.label(false))
    }
}

impl fmt::Debug for Town {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Town({self})")
    }
}

impl TryFrom<u32> for Town {
    type Error = UnknownTown;

    fn try_from(id: u32) -> Result<Town, UnknownTown> {
        Town::by_id(id).ok_or(UnknownTown(id))
    }
}

impl From<Town> for u32 {
    fn from(town: Town) -> u32 {
        town.id()
    }
}
