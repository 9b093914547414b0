//! The most common skills as a bar chart in SVG.

use knackmesh_protocol::{skill::Level, text::shown};
use maud::{Markup, html};

use super::maps::SkillRow;

/// Skills that are drawn.
const DRAWN: usize = 24;
const LINE: u32 = 26;
const LEFT: u32 = 300;
const WIDTH: u32 = 420;
const COLOURS: [&str; 2] = ["#1f6f8b", "#e0902f"];

/// A bar for each organisation of the `legend`, which has one or two.
pub fn bars(rows: &[SkillRow], legend: &[String], level: Level) -> String {
    let rows = &rows[..rows.len().min(DRAWN)];
    let most = rows.iter().map(|row| row.first.max(row.second)).max().unwrap_or(1).max(1);
    let height = 70 + LINE * u32::try_from(rows.len()).unwrap_or(0);
    let svg = html! {
        svg xmlns="http://www.w3.org/2000/svg" role="img" viewBox={ "0 0 800 " (height) } font-family="sans-serif" font-size="12" {
            title { "People who can do something at level " (level) " or above, at least" }
            rect width="800" height=(height) fill="#ffffff" {}
            @for (at, row) in (0..).zip(rows) {
                (text(LEFT - 8, 74 + LINE * at, "end", &row.label.chars().take(46).collect::<String>()))
            }
            @for (side, (name, colour)) in (0..).zip(legend.iter().zip(COLOURS)) {
                (bar(14 + 18 * side, 10, colour, name))
                @for (at, row) in (0..).zip(rows) {
                    @let count = if side == 0 { row.first } else { row.second };
                    @let width = u32::try_from(u64::from(count) * u64::from(WIDTH) / u64::from(most)).unwrap_or(WIDTH);
                    (bar(60 + LINE * at + 12 * side, width, colour, &count.to_string()))
                }
            }
        }
    };
    svg.into_string() + "\n"
}

fn bar(y: u32, width: u32, colour: &str, label: &str) -> Markup {
    html! { rect x=(LEFT) y=(y) width=(width) height="9" fill=(colour) {} (text(LEFT + width + 4, y + 9, "start", label)) }
}

fn text(x: u32, y: u32, anchor: &str, text: &str) -> Markup {
    html! { text x=(x) y=(y) text-anchor=(anchor) { (shown(text)) } }
}
