//! Joins the wrapped lines of a column, cell by cell. A line has wrapped only if the next word would not have fitted on it.

use super::{super::lines, columns::Column, spans::Span};

/// The widest line spacing within a paragraph, in ems.
const LEADING_MAX: f32 = 2.0;
/// How many of the latest cells a span may continue.
const OPEN_CELLS_MAX: usize = 12;

/// A paragraph, or one cell of a table row.
struct Cell<'a> {
    text: String,
    row: usize,
    first: &'a Span,
    last: &'a Span,
    /// How far its lines could have run.
    margin: f32,
    /// The distance from the row above to its last line.
    space_above: f32,
}

/// Appends the text of a column.
pub(super) fn write(column: &Column, text: &mut String) {
    let mut cells: Vec<Cell<'_>> = Vec::new();
    for (at, row) in column.rows.iter().enumerate() {
        let space_above = at.checked_sub(1).map_or(0.0, |above| row[0].y - column.rows[above][0].y);
        let space_below = column.rows.get(at + 1).map_or(f32::INFINITY, |below| below[0].y - row[0].y);
        let nearby = column.rows[at.saturating_sub(8)..].iter().take(17).filter_map(|row| row.last());
        let margin =
            nearby.clone().filter(|span| span.text.len() > 40).map(|span| span.right).reduce(f32::max);
        let margin = margin.unwrap_or_else(|| nearby.map(|span| span.right).fold(column.margin, f32::max));
        let mut is_new_row = false;
        for (place, span) in row.iter().enumerate() {
            let open = cells.iter_mut().rev().take(OPEN_CELLS_MAX);
            let above = open
                .filter(|cell| cell.last.left < span.right && span.left < cell.last.right)
                .max_by(|a, b| a.last.y.total_cmp(&b.last.y));
            let continued = above.filter(|cell| cell.could_wrap_to(span)).filter(|cell| {
                if lines::runs_on(&cell.last.text, &span.text) {
                    // Beside a new label, a short line starts that label's value.
                    !is_new_row || cell.last.text.split(' ').count() > 3
                } else {
                    row.len() == 1 && cell.looks_unfinished(span, space_below)
                }
            });
            if let Some(cell) = continued {
                lines::join(&mut cell.text, &span.text);
                (cell.space_above, cell.last) = (span.y - cell.last.y, span);
            } else {
                let margin = row.get(place + 1).map_or(margin, |next| next.left - 2.0 * span.size);
                cells.push(Cell {
                    text: span.text.clone(),
                    row: at,
                    first: span,
                    last: span,
                    margin,
                    space_above,
                });
                is_new_row = true;
            }
        }
    }
    for row in cells.chunk_by(|a, b| a.row == b.row) {
        for (place, cell) in row.iter().enumerate() {
            if place > 0 {
                let is_item = lines::item(&cell.text).is_some_and(|rest| rest.contains(char::is_alphabetic));
                text.push(if is_item { '\n' } else { '\t' });
            }
            text.push_str(&cell.text);
        }
        text.push('\n');
    }
}

impl Cell<'_> {
    fn is_item(&self) -> bool {
        lines::item(&self.first.text).is_some()
    }

    /// Whether the geometry allows that `next` is the next line.
    fn could_wrap_to(&self, next: &Span) -> bool {
        let (last, em) = (self.last, next.size);
        let is_near =
            (0.5 * em..LEADING_MAX * em).contains(&(next.y - last.y)) && (last.size - em).abs() < 0.12 * em;
        let word = next.text.chars().take_while(|c| *c != ' ').count() + 2;
        let word_width = (next.right - next.left) * word as f32 / next.text.chars().count() as f32;
        // Ragged text may be broken early to even out its lines.
        let runs_on = lines::runs_on(&last.text, &next.text) && !last.text.ends_with('.');
        let slack = (self.margin - last.left)
            * match last.text.len() {
                55.. if runs_on => 0.5,
                30.. if runs_on => 0.3,
                55.. => 0.03,
                _ => 0.0,
            };
        let is_broken = last.text.ends_with(['-', ',']) && !last.text.ends_with(" -");
        let is_full = last.right + word_width + slack > self.margin;
        let is_heading = self.text.len() < 25 && last.fonts.1 != next.fonts.0;
        // A list in lower case gives no hint where its items end.
        let is_keyword =
            self.text.len() < 25 && self.text.starts_with(char::is_lowercase) && !self.text.contains(',');
        is_near && (is_broken || (is_full && !is_keyword && !is_heading)) && !lines::is_opening(&next.text)
    }

    /// Whether the layout shows that a full line goes on where its wording does not.
    fn looks_unfinished(&self, next: &Span, space_below: f32) -> bool {
        let (last, leading) = (self.last, next.y - self.last.y);
        let indent = (next.left - self.first.left) / next.size;
        if self.is_item() && (0.3..3.5).contains(&indent) {
            return last.fonts.1 == next.fonts.0 || last.text.len() > 40;
        }
        let is_set_apart = self.space_above.min(space_below) > 1.25 * leading;
        let is_completed = last.text.len() > 25 && (next.text.starts_with('(') || next.text.ends_with('.'));
        let is_prose = self.text.len() > 60
            || is_completed
            || (last.text.matches(", ").count() > 1 && next.text.contains(','));
        let is_even =
            leading < 1.6 * next.size && (self.first.order == last.order || leading < 1.1 * self.space_above);
        let is_alike = (last.fonts.1 == next.fonts.0 || self.first.order != last.order)
            && indent.abs() < 0.3
            && !self.is_item();
        is_alike && is_even && (is_set_apart || is_prose) && !last.text.ends_with(['.', ':', '!', '?', '。'])
    }
}
