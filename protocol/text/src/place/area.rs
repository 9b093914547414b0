//! The grid of areas, and distances. The grid is defined in integers, so that every node agrees on it.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Serialize};

use super::{gazetteer::towns_at, town::Town};
use crate::{memo::Memo, skill::SkillId};

/// How the URI of an area begins.
const AREA: &str = "urn:knackmesh:area:";

/// The height of a row, in hundredths of a degree: 22 km.
const HEIGHT: i32 = 20;
const POLE: i32 = 9_000;
const CIRCLE: i32 = 36_000;
const ROW_COUNT: i32 = 2 * POLE / HEIGHT;
/// Cells around the equator: each is 21 km wide.
const COLUMNS: i64 = 1_900;
const EARTH_RADIUS_KM: f64 = 6_371.0;

/// Latitude and longitude, in hundredths of a degree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Point {
    pub north: i32,
    pub east: i32,
}

impl Point {
    /// The great-circle distance.
    pub fn km_to(self, other: Point) -> u32 {
        let radians = |hundredths: i32| (f64::from(hundredths) / 100.0).to_radians();
        let haversine = |hundredths: i32| (radians(hundredths) / 2.0).sin().powi(2);
        let across =
            radians(self.north).cos() * radians(other.north).cos() * haversine(self.east - other.east);
        let sum = haversine(self.north - other.north) + across;
        (2.0 * EARTH_RADIUS_KM * sum.clamp(0.0, 1.0).sqrt().asin()).round() as u32
    }
}

/// A cell of a fixed grid, at least 20 km across: all that is published of where somebody lives. Its text is `ROW-COLUMN`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Area {
    row: i32,
    column: i32,
}

/// Not a cell of the grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("an area is the row and column of a grid cell, such as 715-595")]
pub struct NotAnArea;

/// The cells of a row: fewer towards the poles, by Bhaskara's approximation of the cosine at the row's narrower edge.
fn columns(row: i32) -> i32 {
    let south = row * HEIGHT - POLE;
    let square = i64::from(south.abs().max((south + HEIGHT).abs())).pow(2);
    let half_circle = i64::from(2 * POLE).pow(2);
    (COLUMNS * (half_circle - 4 * square) / (half_circle + square)).max(1) as i32
}

impl Area {
    pub(super) fn of(point: Point) -> Area {
        let row = ((point.north + POLE) / HEIGHT).clamp(0, ROW_COUNT - 1);
        Area { row, column: (point.east + CIRCLE / 2).rem_euclid(CIRCLE) * columns(row) / CIRCLE }
    }

    /// The largest town in it, or else the nearest one within 50 km. Villages are too little known to name an area.
    pub fn town(self) -> Option<Town> {
        static TOWNS: Memo<Option<Town>> = Memo::new(1 << 12);
        TOWNS.get(&self.to_string(), || self.find_town())
    }

    fn find_town(self) -> Option<Town> {
        let centre = self.centre();
        let is_in_band = |point: Point| (point.north - centre.north).abs() <= 2 * HEIGHT;
        let inside =
            towns_at(|point| is_in_band(point) && Area::of(point) == self).max_by_key(|row| row.size);
        let nearest = || {
            towns_at(|point| is_in_band(point) && point.km_to(centre) <= 50)
                .min_by_key(|row| row.point.km_to(centre))
        };
        inside.or_else(nearest).map(Town)
    }

    /// About how far its centre is from a town: in steps of 10 km, and at least 10.
    pub fn km_from(self, town: Town) -> u32 {
        ((self.centre().km_to(town.0.point) + 5) / 10).max(1) * 10
    }

    /// How far its nearest point is from a town, where that is within a few hundred kilometres.
    #[doc(hidden)]
    pub fn least_km_from(self, town: Town) -> u32 {
        self.least_km(town.0.point)
    }

    /// The URI under which a summary states it.
    pub fn id(self) -> SkillId {
        SkillId::known(format!("{AREA}{self}"))
    }

    #[doc(hidden)]
    pub fn of_id(id: &SkillId) -> Option<Area> {
        id.as_str().strip_prefix(AREA)?.parse().ok()
    }

    fn centre(self) -> Point {
        let east = (2 * self.column + 1) * (CIRCLE / 2) / columns(self.row) - CIRCLE / 2;
        Point { north: self.row * HEIGHT + HEIGHT / 2 - POLE, east }
    }

    /// The distance to its nearest point, where that is within a few hundred kilometres.
    fn least_km(self, from: Point) -> u32 {
        let (centre, half_width) = (self.centre(), CIRCLE / 2 / columns(self.row) + 2);
        let east = (from.east - centre.east + CIRCLE / 2).rem_euclid(CIRCLE) - CIRCLE / 2;
        from.km_to(Point {
            north: from.north.clamp(centre.north - HEIGHT / 2, centre.north + HEIGHT / 2),
            east: centre.east + east.clamp(-half_width, half_width),
        })
    }
}

impl fmt::Display for Area {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.row, self.column)
    }
}

impl FromStr for Area {
    type Err = NotAnArea;

    /// Reads only the canonical text, since queries compare URIs.
    fn from_str(text: &str) -> Result<Area, NotAnArea> {
        let (row, column) = text.split_once('-').ok_or(NotAnArea)?;
        let area = Area { row: row.parse().or(Err(NotAnArea))?, column: column.parse().or(Err(NotAnArea))? };
        let exists = (0..ROW_COUNT).contains(&area.row) && (0..columns(area.row)).contains(&area.column);
        if exists && area.to_string() == text { Ok(area) } else { Err(NotAnArea) }
    }
}

impl TryFrom<String> for Area {
    type Error = NotAnArea;

    fn try_from(text: String) -> Result<Area, NotAnArea> {
        text.parse()
    }
}

impl From<Area> for String {
    fn from(area: Area) -> String {
        area.to_string()
    }
}

/// A town and a distance around it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Within {
    /// The centre.
    pub town: Town,
    /// The radius, in a straight line.
    pub km: u32,
}

impl Within {
    /// The radius of a town that is named without one.
    pub const KM_DEFAULT: u32 = 30;
    /// The largest radius of a query.
    pub const KM_MAX: u32 = 200;

    /// Everything up to `km` from `town`.
    pub fn new(town: Town, km: u32) -> Within {
        Within { town, km }
    }

    /// Whether a town is near enough.
    pub fn contains(self, town: Town) -> bool {
        self.town.km_to(town) <= self.km
    }

    /// Whether any part of an area is near enough.
    pub fn reaches(self, area: Area) -> bool {
        area.least_km(self.town.0.point) <= self.km
    }

    /// The filter as query text.
    pub fn term(self) -> String {
        format!("within:\"{} + {} km\"", self.town, self.km)
    }

    /// The areas that it reaches.
    #[doc(hidden)]
    pub fn areas(self) -> impl Iterator<Item = Area> {
        let (own, rows) = (self.town.area().row, self.km.min(Within::KM_MAX) as i32 / 22 + 1);
        let rows = (own - rows).max(0)..(own + rows + 1).min(ROW_COUNT);
        let east = (self.town.0.point.east + CIRCLE / 2).rem_euclid(CIRCLE);
        // In each row, from the town's longitude outwards.
        rows.flat_map(move |row| {
            let count = columns(row);
            let at = move |step: i32| Area { row, column: (east * count / CIRCLE + step).rem_euclid(count) };
            let is_reached = move |area: &Area| self.reaches(*area);
            let westwards = (1..=(count - 1) / 2).map(move |step| at(-step)).take_while(is_reached);
            westwards.chain((0..=count / 2).map(at).take_while(is_reached))
        })
    }
}
