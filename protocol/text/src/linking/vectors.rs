//! Vectors of words and of skills, in whole numbers, so that every machine reckons the same.
//!
//! Specification: `spec/linking.md`, "Vectors".

use knackmesh_words::{dot, widened};

use super::lookup::{Hash, Lookup};

/// Components of a vector.
pub(super) const DIMENSIONS: usize = 256;

/// Words of more characters have no vector.
const WORD_CHARS_MAX: usize = 100;

/// The sum of word vectors.
pub(super) type Sum = [i64; DIMENSIONS];

/// A direction, its largest component at 127, and the inverse of its length.
#[derive(Clone)]
pub(super) struct Direction {
    components: [i16; DIMENSIONS],
    inverse: f64,
}

impl Direction {
    /// The direction of a sum.
    pub fn of(sum: &Sum) -> Direction {
        let components = quantised(sum);
        Direction { components, inverse: 1.0 / f64::from(dot(&components, &components).max(1)).sqrt() }
    }
}

/// A sum scaled so that its largest component is 127, rounded to the nearest.
pub(super) fn quantised(sum: &Sum) -> [i16; DIMENSIONS] {
    let largest = sum.iter().map(|n| n.abs()).max().unwrap_or_default().max(1);
    // Dividing 64-bit integers is slow. The reciprocal is off by less than one, and the remainder says which way.
    let (divisor, reciprocal) = (2 * largest, 0.5 / largest as f64);
    sum.map(|n| {
        let shifted = 254 * n + 255 * largest;
        let near = (shifted as f64 * reciprocal) as i64;
        let rest = shifted - near * divisor;
        (near - i64::from(rest < 0) + i64::from(rest >= divisor) - 127) as i16
    })
}

/// The directions of all skills.
pub(super) struct SkillVectors {
    rows: &'static [[u8; DIMENSIONS]],
    inverse: Vec<f64>,
    /// The inverse of the length in whole numbers, for ranking roughly.
    rough: Vec<i64>,
}

impl SkillVectors {
    /// Reads signed bytes, row by row.
    pub fn read(bytes: &'static [u8]) -> SkillVectors {
        let (rows, _) = bytes.as_chunks();
        let lengths = rows.iter().map(|row| {
            let row = widened(row);
            f64::from(dot(&row, &row)).sqrt()
        });
        let (inverse, rough) =
            lengths.map(|length| (1.0 / length, (1_073_741_824.0 / length) as i64)).unzip();
        SkillVectors { rows, inverse, rough }
    }

    /// The cosine between a direction and a skill.
    pub fn cosine(&self, direction: &Direction, skill: usize) -> f64 {
        self.cosine_of(direction, &widened(&self.rows[skill]), skill)
    }

    fn cosine_of(&self, direction: &Direction, row: &[i16; DIMENSIONS], skill: usize) -> f64 {
        f64::from(dot(&direction.components, row)) * direction.inverse * self.inverse[skill]
    }

    /// The direction nearest to a skill, the first of equals, with its cosine.
    pub fn nearest(&self, directions: &[Direction], skill: usize) -> Option<(usize, f64)> {
        let mut best: Option<(usize, f64)> = None;
        let row = widened(&self.rows[skill]);
        for (at, direction) in directions.iter().enumerate() {
            let cosine = self.cosine_of(direction, &row, skill);
            if best.is_none_or(|(_, least)| cosine > least) {
                best = Some((at, cosine));
            }
        }
        best
    }

    /// The skills nearest to each direction, as many as it asks for, by rough rank and then by number.
    pub fn rough(&self, directions: &[(Direction, usize)], found: &mut Vec<u32>) {
        let count = self.rows.len();
        let mut values = vec![0i64; count * directions.len()];
        for (skill, (row, rough)) in self.rows.iter().zip(&self.rough).enumerate() {
            let row = &widened(row);
            for (at, (direction, _)) in directions.iter().enumerate() {
                values[at * count + skill] = i64::from(dot(&direction.components, row)) * rough;
            }
        }
        let mut best: Vec<(i64, u32)> = Vec::with_capacity(count);
        for (values, (_, wanted)) in values.chunks_exact(count).zip(directions) {
            let floor = floor(values, *wanted);
            let rank = |(skill, value): (usize, &i64)| (-value, skill as u32);
            best.clear();
            best.extend(values.iter().enumerate().filter(|(_, value)| **value >= floor).map(rank));
            if best.len() < *wanted {
                best.clear();
                best.extend(values.iter().enumerate().map(rank));
            }
            if *wanted < best.len() {
                best.select_nth_unstable(*wanted);
                best.truncate(*wanted);
            }
            found.extend(best.iter().map(|(_, skill)| *skill));
        }
    }
}

/// A value that most likely as many as are wanted pass, from every 16th of all: it spares most of the sorting.
fn floor(values: &[i64], wanted: usize) -> i64 {
    let mut some: Vec<i64> = values.iter().step_by(16).map(|value| -value).collect();
    let at = (wanted / 8).max(8);
    if at >= some.len() { i64::MIN } else { -*some.select_nth_unstable(at).1 }
}

/// The vectors of pieces of words.
pub(super) struct WordVectors {
    /// Pieces that a word begins with, and those inside it, by hash.
    begin: Lookup,
    inside: Lookup,
    rows: &'static [u8],
    scales: Vec<i64>,
}

impl WordVectors {
    /// Reads the pieces (one a line), their signed bytes, and a scale of 16 bits for each.
    pub fn read(pieces: &str, rows: &'static [u8], scales: &[u8]) -> WordVectors {
        let count = scales.len() / 2;
        let (mut begin, mut inside) = (Lookup::with_room_for(count), Lookup::with_room_for(count));
        for (number, piece) in (0..).zip(pieces.split('\n')) {
            match piece.strip_prefix("##") {
                Some(rest) => inside.insert(Hash::of(rest).0, number),
                None if piece.is_empty() => number,
                None => begin.insert(Hash::of(piece).0, number),
            };
        }
        let scales = scales.chunks_exact(2).map(|c| i64::from(u16::from_le_bytes([c[0], c[1]]))).collect();
        WordVectors { begin, inside, rows, scales }
    }

    pub fn has_piece(&self, piece: &str) -> bool {
        let (pieces, text) =
            piece.strip_prefix("##").map_or((&self.begin, piece), |rest| (&self.inside, rest));
        pieces.get(Hash::of(text).0).is_some()
    }

    /// The vector of a word: of the longest pieces that it is made of, from the left. `None` where it is not made of any, or
    /// where nothing is left of them.
    pub fn word(&self, word: &str) -> Option<Sum> {
        let mut sum = [0; DIMENSIONS];
        if word.chars().nth(WORD_CHARS_MAX).is_some() {
            return None;
        }
        let mut rest = word;
        while !rest.is_empty() {
            let pieces = if rest.len() == word.len() { &self.begin } else { &self.inside };
            let (mut hash, mut longest) = (Hash::EMPTY, None);
            for (at, c) in rest.char_indices() {
                let end = at + c.len_utf8();
                hash = hash.then(&rest[at..end]);
                if let Some(piece) = pieces.get(hash.0) {
                    longest = Some((piece as usize, end));
                }
            }
            let (piece, end) = longest?;
            let row = self.rows.get(piece * DIMENSIONS..(piece + 1) * DIMENSIONS)?;
            let scale = self.scales.get(piece)?;
            for (component, byte) in sum.iter_mut().zip(row) {
                *component += i64::from(*byte as i8) * scale;
            }
            rest = &rest[end..];
        }
        sum.iter().any(|n| *n != 0).then_some(sum)
    }
}

/// The words of a normalised text that have vectors: runs of word characters; every other visible character alone.
pub(super) fn words(text: &str) -> Vec<&str> {
    let (mut found, mut begin) = (Vec::new(), None);
    for (at, c) in text.char_indices() {
        if is_in_word(c) {
            begin.get_or_insert(at);
            continue;
        }
        found.extend(begin.take().map(|begin| &text[begin..at]));
        if c.is_ascii_graphic() {
            found.push(&text[at..at + 1]);
        }
    }
    found.extend(begin.map(|begin| &text[begin..]));
    found
}

fn is_in_word(c: char) -> bool {
    c.is_ascii_alphanumeric()
        || !(c.is_ascii()
            || matches!(c, '\u{80}'..='\u{bf}' | '\u{d7}' | '\u{f7}' | '\u{2000}'..='\u{2bff}'
                | '\u{3000}'..='\u{303f}' | '\u{ff00}'..='\u{ff0f}' | '\u{feff}'))
}
