//! The most common skills as a bar chart in SVG.

use knackmesh_protocol::{skill::Level, text::shown};

use super::maps::SkillRow;
use crate::client::search::export;

/// Skills that are drawn.
const DRAWN: usize = 24;
const LINE: u32 = 26;
const LEFT: u32 = 300;
const WIDTH: u32 = 420;
const COLOURS: [&str; 2] = ["#1f6f8b", "#e0902f"];

/// A bar for each organisation of the `legend`, which has one or two.
pub(super) fn bars(rows: &[SkillRow], legend: &[String], level: Level) -> String {
    let rows = &rows[..rows.len().min(DRAWN)];
    let most = rows.iter().map(|row| row.first.max(row.second)).max().unwrap_or(1).max(1);
    let height = 70 + LINE * u32::try_from(rows.len()).unwrap_or(0);
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 800 {height}\" font-family=\"sans-serif\" \
         font-size=\"12\">\n<title>People who can do something at level {level} or above, at least</title>\n\
         <rect width=\"800\" height=\"{height}\" fill=\"#ffffff\"/>\n"
    );
    for (at, row) in (0..).zip(rows) {
        svg += &text(LEFT - 8, 74 + LINE * at, "end", &row.label.chars().take(46).collect::<String>());
    }
    for (side, (name, colour)) in (0..).zip(legend.iter().zip(COLOURS)) {
        svg += &bar(14 + 18 * side, 10, colour, name);
        for (at, row) in (0..).zip(rows) {
            let count = if side == 0 { row.first } else { row.second };
            let width = u32::try_from(u64::from(count) * u64::from(WIDTH) / u64::from(most)).unwrap_or(WIDTH);
            svg += &bar(60 + LINE * at + 12 * side, width, colour, &count.to_string());
        }
    }
    svg + "</svg>\n"
}

fn bar(y: u32, width: u32, colour: &str, label: &str) -> String {
    let label = text(LEFT + width + 4, y + 9, "start", label);
    format!("<rect x=\"{LEFT}\" y=\"{y}\" width=\"{width}\" height=\"9\" fill=\"{colour}\"/>\n{label}")
}

fn text(x: u32, y: u32, anchor: &str, text: &str) -> String {
    format!("<text x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\">{}</text>\n", escaped(text))
}

pub(super) fn escaped(text: &str) -> String {
    export::escaped(&shown(text))
}
