//! Glyphs become spans: stretches of one line without a wide gap. Distances are in ems.

use std::collections::{BTreeMap, BTreeSet};

use unicode_bidi::ParagraphBidiInfo;

use super::{
    super::lines,
    content::{Glyph, Page},
};

/// A gap beyond kerning.
const WORD_GAP: f32 = 0.12;
/// A gap beyond a word space.
const CELL_GAP: f32 = 0.85;
/// The most that a list marker stands apart from its item.
const MARKER_GAP: f32 = 3.0;
/// The most that baselines of one row differ, as for a superscript.
const BASELINE_SHIFT: f32 = 0.45;

/// Accents that TeX draws as glyphs of their own, and the combining marks that they stand for.
const ACCENTS: [(&str, char); 13] = [
    ("`", '\u{300}'),
    ("´", '\u{301}'),
    ("ˆ", '\u{302}'),
    ("˜", '\u{303}'),
    ("¯", '\u{304}'),
    ("˘", '\u{306}'),
    ("˙", '\u{307}'),
    ("¨", '\u{308}'),
    ("˚", '\u{30a}'),
    ("˝", '\u{30b}'),
    ("ˇ", '\u{30c}'),
    ("¸", '\u{327}'),
    ("˛", '\u{328}'),
];

pub(super) struct Span {
    pub text: String,
    pub left: f32,
    pub right: f32,
    /// The baseline.
    pub y: f32,
    pub size: f32,
    /// The fonts of its first and last letter.
    pub fonts: (usize, usize),
    /// Its place in the drawing order.
    pub order: usize,
}

/// The spans of a page for each direction of writing, the main direction first.
pub(super) fn by_direction(page: &Page) -> Vec<(i16, Vec<Span>)> {
    let mut directions = BTreeMap::<i16, Vec<Span>>::new();
    let letters = letters(&page.glyphs);
    for (order, run) in runs(&letters).enumerate() {
        directions.entry(run[0].glyph.direction).or_default().push(span(run, order));
    }
    let mut directions: Vec<_> =
        directions.into_iter().map(|(direction, spans)| (direction, merged(spans))).collect();
    let dots: BTreeSet<(i32, i32)> = page.dots.iter().map(|&(x, y)| (y as i32, x as i32)).collect();
    for span in directions.iter_mut().flat_map(|(_, spans)| spans) {
        // Pages hold right-to-left scripts in visual order, and reordering is its own inverse.
        let bidi = ParagraphBidiInfo::new(&span.text, None);
        if bidi.has_rtl() {
            span.text = bidi.reorder_line(0..span.text.len()).into_owned();
        }
        mark_item(span, &dots);
    }
    directions.sort_by_key(|(_, spans)| std::cmp::Reverse(spans.len()));
    directions
}

/// Groups spans by baseline, from top to bottom and from left to right.
pub(super) fn rows(mut spans: Vec<Span>) -> Vec<Vec<Span>> {
    spans.sort_by(|a, b| a.y.total_cmp(&b.y));
    let mut rows: Vec<Vec<Span>> = Vec::new();
    for span in spans {
        match rows.last_mut() {
            Some(row) if span.y - row[0].y < BASELINE_SHIFT * span.size.min(row[0].size) => row.push(span),
            _ => rows.push(vec![span]),
        }
    }
    for row in &mut rows {
        row.sort_by(|a, b| a.left.total_cmp(&b.left));
    }
    rows
}

/// A glyph other than a space.
struct Letter {
    glyph: Glyph,
    follows_space: bool,
}

/// Puts accents on their letters, and drops glyphs that are drawn twice to look bold.
fn letters(glyphs: &[Glyph]) -> Vec<Letter> {
    let accent =
        |glyph: &Glyph| ACCENTS.iter().find(|(spacing, _)| *spacing == &*glyph.text).map(|(_, mark)| *mark);
    let accented = |base: &Glyph, mark| Glyph {
        text: format!("{}{mark}", base.text.replace('ı', "i")).into(),
        ..base.clone()
    };
    let (mut letters, mut follows_space) = (Vec::<Letter>::new(), false);
    for glyph in glyphs {
        if glyph.text.trim_matches(|c: char| c.is_whitespace() || c == '\u{200b}').is_empty() {
            follows_space |= glyph.text.contains(char::is_whitespace);
            continue;
        }
        let overlaps = |last: &&mut Glyph| {
            let distance = ((last.left + last.right) - (glyph.left + glyph.right)).abs() / 2.0;
            distance < 0.5 * (glyph.right - glyph.left)
                && (last.y - glyph.y).abs() < BASELINE_SHIFT * glyph.size
                && last.text.len() < 8
        };
        let last = letters.last_mut().map(|last| &mut last.glyph).filter(overlaps);
        match last.map(|last| (accent(last), accent(glyph), last)) {
            Some((Some(mark), None, last)) => *last = accented(glyph, mark),
            Some((None, Some(mark), last)) => *last = accented(last, mark),
            Some((_, _, last))
                if last.text == glyph.text && (last.left - glyph.left).abs() < 0.08 * glyph.size => {}
            _ => letters.push(Letter { glyph: glyph.clone(), follows_space }),
        }
        follows_space = false;
    }
    letters
}

fn gap(a: &Glyph, b: &Glyph) -> f32 {
    (b.left - a.right) / a.size.max(b.size)
}

/// Splits letters where the line ends or has a wide gap. Letter spacing widens a word space on both sides.
fn runs(letters: &[Letter]) -> impl Iterator<Item = &[Letter]> {
    let mut recent = [0.0_f32; 2];
    letters.chunk_by(move |Letter { glyph: a, .. }, Letter { glyph: b, .. }| {
        let widest = CELL_GAP + 2.0 * recent[0].min(recent[1]).clamp(0.0, 0.4);
        let is_level = a.direction == b.direction && (a.y - b.y).abs() < BASELINE_SHIFT * a.size.max(b.size);
        let is_adjacent = is_level && (-0.7..widest).contains(&gap(a, b));
        recent = [recent[1], if is_adjacent { gap(a, b) } else { 0.0 }];
        is_adjacent
    })
}

/// The letter spacing of a stretch in one font: the median gap between its letters.
fn tracking(letters: &[Letter]) -> f32 {
    let pairs = letters
        .windows(2)
        .filter(|pair| pair.iter().all(|letter| letter.glyph.text.starts_with(char::is_alphanumeric)));
    let mut gaps: Vec<f32> = pairs.map(|pair| gap(&pair[0].glyph, &pair[1].glyph)).collect();
    gaps.sort_by(f32::total_cmp);
    let needed = if letters.iter().skip(1).any(|letter| letter.follows_space) { 3 } else { 2 };
    if gaps.len() < needed { 0.0 } else { gaps[(gaps.len() - 1) / 2].max(-0.05) }
}

fn span(run: &[Letter], order: usize) -> Span {
    let (mut text, mut previous) = (String::new(), None);
    let overall = tracking(run);
    for stretch in run.chunk_by(|a, b| a.glyph.font == b.glyph.font) {
        let tracking = if stretch.len() > 3 { tracking(stretch) } else { overall };
        for Letter { glyph, follows_space } in stretch {
            let needed = tracking + if *follows_space { 0.03 } else { WORD_GAP };
            if previous.replace(glyph).is_some_and(|previous| gap(previous, glyph) > needed) {
                text.push(' ');
            }
            text.push_str(&glyph.text);
        }
    }
    let (first, last) = (&run[0].glyph, &run[run.len() - 1].glyph);
    let mut by_size: Vec<&Glyph> = run.iter().map(|letter| &letter.glyph).collect();
    by_size.sort_by(|a, b| a.size.total_cmp(&b.size));
    let median = by_size[run.len() / 2];
    let mut fonts = run
        .iter()
        .filter(|letter| letter.glyph.text.starts_with(char::is_alphanumeric))
        .map(|letter| letter.glyph.font);
    let opening = fonts.next().unwrap_or(first.font);
    let fonts = (opening, fonts.next_back().unwrap_or(opening));
    Span { text, left: first.left, right: last.right, y: median.y, size: median.size, fonts, order }
}

/// Joins the parts of a line that were drawn apart, stretched by justification, or set off by a list marker.
fn merged(spans: Vec<Span>) -> Vec<Span> {
    let mut all = Vec::new();
    for mut row in rows(spans) {
        row.dedup_by(|next, span| next.text == span.text && next.left - span.left < 0.15 * span.size);
        row.dedup_by(|next, span| absorb(span, next));
        all.append(&mut row);
    }
    all
}

fn absorb(span: &mut Span, next: &Span) -> bool {
    let gap = (next.left - span.right) / span.size.min(next.size);
    let is_marker = lines::item(&span.text) == Some("") || (span.text == "o" && span.fonts.1 != next.fonts.0);
    let is_next_drawn = next.order == span.order + 1 && span.fonts.1 == next.fonts.0;
    let is_justified =
        is_next_drawn && gap < 1.6 && (span.text.ends_with('.') || lines::runs_on(&span.text, &next.text));
    if is_marker
        && gap > WORD_GAP
        && next.left - span.right < MARKER_GAP * next.size
        && next.text.contains(char::is_alphanumeric)
    {
        let marker = if span.text.starts_with(lines::ICON) { lines::ICON } else { lines::BULLET };
        *span = Span { text: format!("{marker} {}", next.text), left: span.left, ..*next };
    } else if gap > -0.7 && (gap < 0.5 || is_justified) {
        span.text.extend([if gap > WORD_GAP { " " } else { "" }, &next.text]);
        (span.right, span.fonts.1, span.order) = (next.right, next.fonts.1, next.order);
        if next.text.len() * 2 > span.text.len() {
            (span.y, span.size) = (next.y, next.size);
        }
    } else {
        return false;
    }
    true
}

/// Makes a list item of a span that has a drawn bullet before it.
fn mark_item(span: &mut Span, dots: &BTreeSet<(i32, i32)>) {
    let size = span.size.min(30.0);
    let dot = |from: f32| {
        let (from, to) = (from as i32, (from + 1.8 * size) as i32);
        ((span.y - 0.6 * size) as i32..span.y as i32).find_map(|y| dots.range((y, from)..(y, to)).next())
    };
    // Dots on both sides decorate a heading.
    if let (Some((_, x)), None) = (dot(span.left - 1.8 * size), dot(span.right)) {
        span.text.insert(0, lines::BULLET);
        span.left = *x as f32;
    }
}
