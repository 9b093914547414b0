//! QR codes, for terminals and for pages. Each is `None` for a text that no QR code holds.

use std::fmt::Write;

use qrcode::{Color, QrCode, render::unicode::Dense1x2};

/// The light margin that scanners need, in modules.
const QUIET_ZONE: usize = 4;

pub fn terminal(text: &str) -> Option<String> {
    // Terminals are dark more often than not: light modules are drawn.
    let code = QrCode::new(text).ok()?;
    Some(code.render::<Dense1x2>().dark_color(Dense1x2::Light).light_color(Dense1x2::Dark).build())
}

/// An inline `<svg class="qr">`. It has no style attribute, which the pages' content security policies forbid.
pub fn svg(text: &str) -> Option<String> {
    let code = QrCode::new(text).ok()?;
    let mut path = String::new();
    for (y, row) in (QUIET_ZONE..).zip(code.to_colors().chunks(code.width())) {
        let mut x = QUIET_ZONE;
        for run in row.chunk_by(PartialEq::eq) {
            if run[0] == Color::Dark {
                write!(path, "M{x} {y}h{0}v1h-{0}z", run.len()).ok()?;
            }
            x += run.len();
        }
    }
    let side = code.width() + 2 * QUIET_ZONE;
    Some(format!(
        "<svg class=\"qr\" role=\"img\" aria-label=\"QR code\" viewBox=\"0 0 {side} {side}\" shape-rendering=\"crispEdges\">\
         <rect width=\"{side}\" height=\"{side}\" fill=\"#fff\"/><path fill=\"#000\" d=\"{path}\"/></svg>"
    ))
}
