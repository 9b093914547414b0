//! The tables of towns and of villages. Both hold a [`Town`]; the second is read only for what the first lacks.

use std::{fmt, iter, sync::LazyLock};

use serde::{Deserialize, Serialize};

use super::{
    area::{Area, Point},
    names,
};
use crate::{asset, terms::Region};

static TEXT: LazyLock<String> =
    LazyLock::new(|| asset::text(asset!("assets/places/towns.tsv.gz", knackmesh_assets::TOWNS)));

/// Sorted by the key of the English name.
pub(super) static ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| Row::read_all(&TEXT));

static VILLAGE_TEXT: LazyLock<String> =
    LazyLock::new(|| asset::text(asset!("assets/places/villages.tsv.gz", knackmesh_assets::VILLAGES)));

/// Places of fewer than 5,000 people, in the same order.
pub(super) static VILLAGE_ROWS: LazyLock<Vec<Row>> = LazyLock::new(|| Row::read_all(&VILLAGE_TEXT));

static IDS: LazyLock<Vec<(u32, &Row)>> = LazyLock::new(|| sorted_by_id(&ROWS));
static VILLAGE_IDS: LazyLock<Vec<(u32, &Row)>> = LazyLock::new(|| sorted_by_id(&VILLAGE_ROWS));

fn sorted_by_id(rows: &[Row]) -> Vec<(u32, &Row)> {
    let mut ids: Vec<_> = rows.iter().map(|row| (row.id, row)).collect();
    ids.sort_unstable_by_key(|(id, _)| *id);
    ids
}

pub(super) struct Row {
    pub name: &'static str,
    id: u32,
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
    /// The text has a line for each column, without its last empty values.
    fn read_all(text: &'static str) -> Vec<Row> {
        let mut columns: Vec<_> = text.lines().map(|line| line.split('\t')).collect();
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
        [&IDS, &VILLAGE_IDS]
            .into_iter()
            .find_map(|ids| ids.binary_search_by_key(&id, |(id, _)| *id).ok().map(|at| Town(ids[at].1)))
    }

    /// Every town.
    pub fn all() -> impl Iterator<Item = Town> {
        ROWS.iter().chain(VILLAGE_ROWS.iter()).map(Town)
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
