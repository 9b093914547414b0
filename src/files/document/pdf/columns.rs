//! Reading order: a page is cut recursively at the gutters between its columns.
//!
//! A gutter also runs between job titles and right-aligned dates, or between labels and values, and these belong on one line.
//! The drawing order tells them apart: a program draws a table row by row, and columns one after the other. Where it does not,
//! columns show in baselines that do not line up, or in running text on both sides.

use std::{collections::BTreeMap, ops::Range};

use super::{
    super::lines,
    spans::{self, Span},
};

/// Nested cuts, and gutter positions tried for each. They keep the cost linear; what remains uncut is read row by row.
const CUTS_MAX: usize = 16;
const CANDIDATES_MAX: usize = 24;

/// Rows that are read from top to bottom.
pub(super) struct Column {
    pub rows: Vec<Vec<Span>>,
    /// Lines had room at least up to here.
    pub margin: f32,
}

struct Cut {
    x: f32,
    rows: Range<usize>,
}

/// The columns of a page whose paper ends at `edge`, in reading order.
pub(super) fn split(spans: Vec<Span>, edge: f32) -> Vec<Column> {
    const WIDE_MARGIN: f32 = 90.0;
    let mut columns = Vec::new();
    divide(spans, edge - WIDE_MARGIN, 0, &mut columns);
    columns
}

fn divide(spans: Vec<Span>, margin: f32, depth: usize, columns: &mut Vec<Column>) {
    const WIDE_GUTTER: f32 = 40.0;
    let mut rows = spans::rows(spans);
    let Some(cut) = best_cut(&rows).filter(|_| depth < CUTS_MAX) else {
        columns.push(Column { rows, margin });
        return;
    };
    let below = rows.drain(cut.rows.end..).flatten().collect();
    let (left, right) = rows.drain(cut.rows.start..).flatten().partition(|span| span.left < cut.x);
    let above = rows.into_iter().flatten().collect();
    for (part, margin) in [(above, margin), (left, cut.x - WIDE_GUTTER), (right, margin), (below, margin)] {
        divide(part, margin, depth + 1, columns);
    }
}

/// The longest gutter that separates columns.
fn best_cut(rows: &[Vec<Span>]) -> Option<Cut> {
    let mut edges = BTreeMap::<i32, usize>::new();
    for span in rows.iter().flatten() {
        *edges.entry(span.left as i32).or_default() += 1;
    }
    let mut edges: Vec<(i32, usize)> = edges.into_iter().collect();
    edges.sort_by_key(|(_, count)| std::cmp::Reverse(*count));
    let mut cuts = Vec::new();
    for x in edges.iter().take(CANDIDATES_MAX).map(|(x, _)| *x as f32 - 2.0) {
        let mut start = 0;
        for band in rows.split(|row| row.iter().any(|span| span.left < x && span.right > x)) {
            cuts.extend(
                side_by_side(band, x).map(|rows| Cut { x, rows: start + rows.start..start + rows.end }),
            );
            start += band.len() + 1;
        }
    }
    cuts.into_iter().rev().max_by_key(|cut| cut.rows.len())
}

/// The rows of a band in which columns stand on both sides of `x`.
fn side_by_side(band: &[Vec<Span>], x: f32) -> Option<Range<usize>> {
    let has_left = |row: &Vec<Span>| row.iter().any(|span| span.left < x);
    let has_right = |row: &Vec<Span>| row.iter().any(|span| span.left >= x);
    let rows = extent(band, x)?;
    let band = &band[rows.clone()];
    let shorter =
        band.iter().filter(|row| has_left(row)).count().min(band.iter().filter(|row| has_right(row)).count());
    let shared = band.iter().filter(|row| has_left(row) && has_right(row)).count();
    let mut drawn: Vec<(usize, bool)> =
        band.iter().flatten().map(|span| (span.order, span.left < x)).collect();
    drawn.sort_unstable();
    let crossings = drawn.windows(2).filter(|pair| pair[0].1 != pair[1].1).count();

    let (left, right): (Vec<&Span>, Vec<&Span>) = band.iter().flatten().partition(|span| span.left < x);
    let is_drawn_apart = shorter >= 2 && crossings <= (shorter / 3).max(1);
    let is_staggered = shorter >= 6 && shared * 3 < shorter * 2;
    let is_text = shorter >= 3 && is_running_text(&left) && is_running_text(&right);
    let is_annotated = shared * 3 >= shorter * 2 && (is_dates(&left) || is_dates(&right));
    (!is_annotated
        && (is_drawn_apart || ((is_staggered || is_text) && !is_dates(&left) && !is_dates(&right))))
    .then_some(rows)
}

/// The band without the rows that only happen to leave the gutter free: the end of a paragraph, a title that is drawn
/// before both columns, and a heading that is drawn after both.
fn extent(band: &[Vec<Span>], x: f32) -> Option<Range<usize>> {
    let orders = |is_left: bool| {
        band.iter().flatten().filter(move |span| (span.left < x) == is_left).map(|span| span.order)
    };
    let (left_start, right_start, right_end) =
        (orders(true).min()?, orders(false).min()?, orders(false).max()?);
    let is_title = |span: &Span| span.left >= x && span.order < left_start && left_start < right_end;
    let is_sequel = |span: &Span| span.left < x && span.order > right_end && left_start < right_start;
    let is_remainder = |span: &Span| span.left < x && span.text.starts_with(char::is_lowercase);
    let start = band.iter().position(|row| !row.iter().all(is_title) && !row.iter().all(is_remainder))?;
    let end = band.iter().rposition(|row| !row.iter().all(is_sequel))? + 1;
    (start < end).then_some(start..end)
}

fn is_running_text(spans: &[&Span]) -> bool {
    let is_text =
        |span: &Span| span.text.starts_with(char::is_lowercase) || lines::item(&span.text).is_some();
    let count = spans.iter().filter(|span| is_text(span) && span.text.contains(' ')).count();
    count >= 2 && count * 3 >= spans.len()
}

/// Whether the spans are mostly dates or ratings, which describe what stands beside them.
fn is_dates(spans: &[&Span]) -> bool {
    let is_date = |text: &str| {
        text.len() < 36
            && (text.matches(char::is_numeric).count() >= 4 || !text.contains(char::is_alphabetic))
    };
    spans.iter().filter(|span| is_date(&span.text)).count() * 2 >= spans.len()
}
