//! The scale of each column of proficiencies, judged from all of its numbers.

use std::collections::BTreeMap;

use knackmesh_protocol::{limits::TABLE_VALUES_MAX, text::shown};

use crate::{
    api::table::ColumnRole,
    batch::{
        import::Import,
        proficiency::{Rating, Scale},
    },
};

/// The highest number of each column, and whether it has a fraction.
#[derive(Default)]
pub(crate) struct Scales(BTreeMap<usize, (f64, bool)>);

/// The scale of each column.
pub(crate) struct Judged(BTreeMap<usize, ColumnScale>);

#[derive(Clone, Copy, PartialEq)]
struct ColumnScale {
    scale: Scale,
    /// Whether the numbers are shares of the best, as Frappe's stars are. Otherwise 1 on the scale 0-1 is a tick.
    is_share: bool,
    is_stated: bool,
}

impl Scales {
    pub fn add(&mut self, column: usize, rating: &Rating) {
        if let Rating::Number(number) = rating {
            let (highest, has_fraction) = self.0.entry(column).or_default();
            (*highest, *has_fraction) = (highest.max(*number), *has_fraction || number.fract() != 0.0);
        }
    }

    /// Columns of one magnitude share a scale: in a skill that nobody masters, the highest number is not the best.
    pub fn judged(self, table: &Import, stated: Option<Scale>) -> Result<Judged, String> {
        let has_shares = self.0.values().any(|(highest, has_fraction)| *highest <= 1.0 && *has_fraction);
        let is_matrix = |at: usize| table.role(at) == ColumnRole::Rating;
        let magnitude = |at: usize, highest: f64| {
            u8::from(highest > 1.0 || !has_shares) + u8::from(highest > 10.0 && !is_matrix(at))
        };
        let in_heading = |at: usize| Scale::in_heading(&table.columns()[at]).filter(|_| !is_matrix(at));
        let mut groups = BTreeMap::<u8, (f64, Option<Scale>)>::new();
        for (at, (highest, _)) in &self.0 {
            let group = groups.entry(magnitude(*at, *highest)).or_default();
            *group = (group.0.max(*highest), group.1.or(in_heading(*at)));
        }
        let mut judged = BTreeMap::new();
        for (at, (own, _)) in &self.0 {
            let (highest, of_others) = groups[&magnitude(*at, *own)];
            let stated = stated.or(in_heading(*at)).or(of_others);
            let scale = stated.or_else(|| Scale::holding(highest));
            let scale = scale
                .ok_or_else(|| format!("a proficiency of {highest} is on no usual scale; state the scale"))?;
            let is_share = has_shares && Some(scale) == Scale::holding(1.0);
            judged.insert(*at, ColumnScale { scale, is_share, is_stated: stated.is_some() });
        }
        Ok(Judged(judged))
    }
}

impl Judged {
    /// Turns a number into a level.
    pub fn rate(&self, column: usize, skill: &str, rating: &Rating) -> Result<Rating, String> {
        let (Rating::Number(number), Some(ColumnScale { scale, is_share, .. })) =
            (rating, self.0.get(&column))
        else {
            return Ok(rating.clone());
        };
        let rated = if *is_share {
            Scale::holding(100.0).and_then(|percent| percent.rate(100.0 * number))
        } else {
            scale.rate(*number)
        };
        rated.ok_or_else(|| format!("the proficiency {number} for `{skill}` is outside the scale {scale}"))
    }

    /// The scales that were assumed, and the level of each value in the columns of levels.
    pub fn notes(&self, table: &Import) -> Vec<String> {
        let assumed = self.0.values().filter(|one| !one.is_stated).map(|one| one.scale);
        let mut notes: Vec<String> = assumed
            .map(|scale| format!("numbers were read on the scale {scale}, the highest as the best; `knack workforce build --scale` takes another"))
            .collect();
        notes.sort();
        notes.dedup();
        let rows: Vec<usize> = table.rows().collect();
        for at in table.all(ColumnRole::Level) {
            let level = |(cell, _): (&str, usize)| match self.rate(at, "", &Rating::read(cell)) {
                Ok(Rating::Level(level)) => Some((level, shown(cell))),
                _ => None,
            };
            let mut levels: Vec<_> =
                table.values(at, &rows).into_iter().filter_map(level).take(TABLE_VALUES_MAX).collect();
            levels.sort();
            let levels: Vec<String> =
                levels.iter().map(|(level, cell)| format!("`{cell}` is {level}")).collect();
            notes.extend(
                (!levels.is_empty()).then(|| format!("levels in `{}`: {}", table.key(at), levels.join(", "))),
            );
        }
        notes
    }
}
