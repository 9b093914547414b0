//! A line chart in SVG, from zero. The screen that shows one also gives its values as text.

use maud::{Markup, Render, html};

/// The plot inside a drawing of 300 by 150.
const LEFT: f64 = 52.0;
const RIGHT: f64 = 292.0;
const TOP: f64 = 10.0;
const BOTTOM: f64 = 124.0;

pub(super) struct LineChart<'a> {
    /// What a screen reader says.
    pub description: String,
    /// Each value with its tooltip. A missing value breaks the line.
    pub points: Vec<(Option<f64>, String)>,
    /// The upper end of the vertical axis, and what follows its numbers.
    pub scale: f64,
    pub unit: &'a str,
    /// The labels of the first and the last point.
    pub ends: [Option<String>; 2],
}

impl Render for LineChart<'_> {
    fn render(&self) -> Markup {
        let x = |at: usize| {
            (LEFT + 6.0 + (RIGHT - LEFT - 12.0) * at as f64 / (self.points.len().max(2) - 1) as f64).round()
        };
        let y = |value: f64| (BOTTOM - (BOTTOM - TOP) * value / self.scale).round();
        let places: Vec<Option<(f64, f64)>> = self
            .points
            .iter()
            .enumerate()
            .map(|(at, (value, _))| value.map(|value| (x(at), y(value))))
            .collect();
        let line = |run: &[Option<(f64, f64)>]| {
            Vec::from_iter(run.iter().flatten().map(|(x, y)| format!("{x},{y}"))).join(" ")
        };
        html! {
            svg viewBox="0 0 300 150" role="img" aria-label=(self.description) {
                @for value in [0.0, self.scale / 2.0, self.scale] {
                    line x1=(LEFT) x2=(RIGHT) y1=(y(value)) y2=(y(value)) {}
                    text x=(LEFT - 6.0) y=(y(value) + 4.0) text-anchor="end" { (value) (self.unit) }
                }
                @if let Some(first) = &self.ends[0] { text x=(LEFT) y="144" { (first) } }
                @if let Some(last) = &self.ends[1] { text x=(RIGHT) y="144" text-anchor="end" { (last) } }
                @for run in places.split(Option::is_none).filter(|run| run.len() > 1) { polyline points=(line(run)) {} }
                @for (place, (_, tooltip)) in places.iter().zip(&self.points) {
                    @if let Some((x, y)) = place { circle cx=(x) cy=(y) r="3.5" { title { (tooltip) } } }
                }
            }
        }
    }
}
