//! The tables of towns and of villages, read in place. The second is read only for what the first lacks.
//!
//! A table has a line for each column, without its last empty values. Rows are parsed on first use, a block at a time.

use std::{
    iter,
    sync::{LazyLock, OnceLock},
};

use super::{area::Point, spelling::key, town::Row};
use crate::lists::Lists;

const BLOCK_ROWS: usize = 32;
const ID_BUCKETS: u32 = 1 << 13;
/// The bits of a row's number in the index of ids.
const ROW_BITS: u32 = 18;
const ID_COLUMN: usize = 1;
const NORTH_COLUMN: usize = 4;
const EAST_COLUMN: usize = 5;

pub(super) static TOWNS: LazyLock<Gazetteer> = LazyLock::new(|| {
    Gazetteer::new("towns", text_asset!("assets/places/towns.tsv", knackmesh_assets::TOWNS))
});

/// Places of fewer than 5,000 people.
pub(super) static VILLAGES: LazyLock<Gazetteer> = LazyLock::new(|| {
    Gazetteer::new("villages", text_asset!("assets/places/villages.tsv", knackmesh_assets::VILLAGES))
});

/// Rows sorted by the key of the English name.
pub(super) struct Gazetteer {
    name: &'static str,
    text: &'static str,
    /// For each block, the byte at which it begins in each column. A last list has the ends of the columns.
    offsets: Lists,
    blocks: Vec<OnceLock<Vec<Row>>>,
    /// By the remainder of an id: its quotient, and its row in the lower bits.
    ids: OnceLock<Lists>,
}

impl Gazetteer {
    fn new(name: &'static str, text: &'static str) -> Gazetteer {
        let offsets = Lists::precomputed(&format!("{name}-blocks")).unwrap_or_else(|| offsets(text));
        let blocks = (1..offsets.count()).map(|_| OnceLock::new()).collect();
        Gazetteer { name, text, offsets, blocks, ids: OnceLock::new() }
    }

    pub fn count(&self) -> usize {
        let last = self.blocks.len() - 1;
        last * BLOCK_ROWS + self.block(last).len()
    }

    pub fn get(&self, row: usize) -> Option<&Row> {
        self.block(row / BLOCK_ROWS).get(row % BLOCK_ROWS)
    }

    pub fn by_id(&self, id: u32) -> Option<&Row> {
        let ids = self.ids.get_or_init(|| {
            Lists::precomputed(&format!("{}-ids", self.name)).unwrap_or_else(|| ids(self.text))
        });
        let entry =
            ids.get((id % ID_BUCKETS) as usize).iter().find(|entry| *entry >> ROW_BITS == id / ID_BUCKETS)?;
        self.get(*entry as usize % (1 << ROW_BITS))
    }

    /// The rows whose key is `start` or a later one.
    pub fn rows_from<'a>(&'a self, start: &str) -> impl Iterator<Item = &'a Row> + use<'a> {
        let first = partition_point(self.count(), |at| {
            self.get(at).is_some_and(|row| key(row.name).as_str() < start)
        });
        (first..).map_while(|at| self.get(at))
    }

    fn block(&self, number: usize) -> &[Row] {
        let Some(block) = self.blocks.get(number) else { return &[] };
        block.get_or_init(|| {
            let ranges = iter::zip(self.offsets.get(number), self.offsets.get(number + 1));
            Row::read_all(ranges.map(|(begin, end)| &self.text[*begin as usize..*end as usize]))
        })
    }
}

/// The towns at the points that `is_wanted` accepts, in the order of the table.
pub(super) fn towns_at(is_wanted: impl Fn(Point) -> bool) -> impl Iterator<Item = &'static Row> {
    static POINTS: LazyLock<Lists> =
        LazyLock::new(|| Lists::precomputed("town-points").unwrap_or_else(|| points(TOWNS.text)));
    let points =
        POINTS.get(0).iter().map(|bits| Point { north: *bits as i32 >> 16, east: (*bits as i16).into() });
    points.enumerate().filter(move |(_, point)| is_wanted(*point)).filter_map(|(at, _)| TOWNS.get(at))
}

/// The lines of a sorted text that are not before `start`.
pub(super) fn lines_from<'a>(text: &'a str, start: &str) -> std::str::Lines<'a> {
    let lines_at = |byte: usize| {
        let begin = text.as_bytes()[..byte].iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        text[begin..].lines()
    };
    lines_at(partition_point(text.len(), |byte| lines_at(byte).next() < Some(start)))
}

/// As [`slice::partition_point`], over `0..count`.
fn partition_point(count: usize, is_before: impl Fn(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, count);
    while low < high {
        let middle = low.midpoint(high);
        (low, high) = if is_before(middle) { (middle + 1, high) } else { (low, middle) };
    }
    low
}

fn offsets(text: &str) -> Lists {
    let count = text.lines().next().unwrap_or_default().split('\t').count().div_ceil(BLOCK_ROWS) + 1;
    let (mut entries, mut begin) = (Vec::new(), 0);
    for line in text.lines() {
        let values = iter::once(0).chain(line.match_indices('\t').map(|(at, _)| at + 1));
        let blocks = values.step_by(BLOCK_ROWS).chain(iter::repeat(line.len()));
        entries.extend((0..count as u32).zip(blocks.map(|at| (begin + at) as u32)));
        begin += line.len() + 1;
    }
    Lists::of(&entries, count)
}

fn ids(text: &str) -> Lists {
    let entry = |(id, row): (u32, u32)| (id % ID_BUCKETS, (id / ID_BUCKETS) << ROW_BITS | row);
    Lists::of(&Vec::from_iter(column(text, ID_COLUMN).zip(0..).map(entry)), ID_BUCKETS as usize)
}

/// One list with the latitude and the longitude of each row, in 16 bits each.
fn points(text: &str) -> Lists {
    let points = column(text, NORTH_COLUMN).zip(column(text, EAST_COLUMN));
    Lists::of(&Vec::from_iter(points.map(|(north, east)| (0, north << 16 | east & 0xffff))), 1)
}

/// The numbers of a column, in two's complement.
fn column(text: &str, number: usize) -> impl Iterator<Item = u32> {
    let values = text.lines().nth(number).unwrap_or_default().split('\t');
    values.map(|value| value.parse::<i32>().unwrap_or_default() as u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_precomputed_indexes_lead_to_every_row() {
        for table in [&*TOWNS, &*VILLAGES] {
            offsets(table.text).assert_precomputed(&format!("{}-blocks", table.name));
            ids(table.text).assert_precomputed(&format!("{}-ids", table.name));
            let rows = Row::read_all(table.text.lines());
            assert!(table.count() == rows.len() && table.rows_from("").eq(&rows));
            assert!(rows.iter().all(|row| table.by_id(row.id) == Some(row)));
            assert!(table.by_id(0).or(table.by_id(u32::MAX)).is_none());
        }
        points(TOWNS.text).assert_precomputed("town-points");
        let is_wanted = |point: Point| point.north < point.east;
        assert!(towns_at(is_wanted).eq(TOWNS.rows_from("").filter(|row| is_wanted(row.point))));
    }

    #[test]
    fn sorted_lines_are_searched_in_place() {
        let text = "b\t1\nb\t2\nb c\t3\né\t4\n";
        for start in ["", "a", "b", "b c", "c", "é", "ü"] {
            assert!(lines_from(text, start).eq(text.lines().filter(|line| *line >= start)), "{start}");
        }
    }
}
