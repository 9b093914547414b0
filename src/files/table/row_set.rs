//! Row numbers for a note, as ranges.

use std::fmt;

use knackmesh_protocol::limits::CSV_FAULTS_MAX;

/// Counts all rows, and names the first [`CSV_FAULTS_MAX`] ranges of them.
#[derive(Clone, Debug, Default)]
pub(crate) struct RowSet {
    ranges: Vec<(u64, u64)>,
    count: u64,
}

impl RowSet {
    /// Adds `count` rows from `first` on; at least one.
    pub fn add(&mut self, first: u64, count: u64) {
        let (range, has_room) = ((first, first + count - 1), self.ranges.len() < CSV_FAULTS_MAX);
        match self.ranges.last_mut() {
            Some(last) if last.0 <= first && range.1 <= last.1 => return,
            Some(last) if last.1 + 1 == first => last.1 = range.1,
            _ if has_room => self.ranges.push(range),
            _ => {}
        }
        self.count += count;
    }

    pub fn count(&self) -> u64 {
        self.count
    }
}

impl fmt::Display for RowSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let range = |(first, last): &(u64, u64)| {
            if first == last { first.to_string() } else { format!("{first}-{last}") }
        };
        let ranges: Vec<String> = self.ranges.iter().map(range).collect();
        write!(f, "{} {}", if self.count == 1 { "row" } else { "rows" }, ranges.join(", "))?;
        match self.count - self.ranges.iter().map(|(first, last)| last - first + 1).sum::<u64>() {
            0 => Ok(()),
            more => write!(f, " and {more} more"),
        }
    }
}
