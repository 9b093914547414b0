//! Numbers with the decimal and grouping marks of any country.

use knackmesh_protocol::text::shown;

/// The digits before and after the decimal `mark`, if `text` is an unsigned number that is written with it.
pub(crate) fn digits(text: &str, mark: char) -> Option<(String, &str)> {
    let (whole, fraction) = text.split_once(mark).unwrap_or((text, ""));
    let groups: Vec<&str> = whole.split(|c: char| c.is_whitespace() || ".,'’".contains(c)).collect();
    let is_grouped = match groups.as_slice() {
        // India groups by two above the thousands.
        [first, middle @ .., last] => {
            (1..=3).contains(&first.len())
                && !first.starts_with('0')
                && middle.iter().all(|group| (2..=3).contains(&group.len()))
                && last.len() == 3
        }
        _ => !whole.is_empty() || !fraction.is_empty(),
    };
    let whole = groups.concat();
    (is_grouped && whole.bytes().chain(fraction.bytes()).all(|b| b.is_ascii_digit()))
        .then_some((whole, fraction))
}

fn with_mark(text: &str, mark: char) -> Option<f64> {
    let text = text.trim_end_matches('%').trim();
    let (sign, text) =
        text.strip_prefix(['-', '−']).map_or(("", text.trim_start_matches('+')), |rest| ("-", rest));
    let (text, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = digits(text, mark)?;
    format!("{sign}0{whole}.{fraction}0e{exponent}").parse().ok().filter(|number: &f64| number.is_finite())
}

/// The number in a cell. `mark` decides where the text has two readings, as `1,250` has.
pub(crate) fn read(text: &str, mark: Option<char>) -> Result<f64, String> {
    match (with_mark(text, '.'), with_mark(text, ','), mark) {
        (Some(a), Some(b), None) if a != b => {
            Err(format!("`{}` is {a} or {b}: drop the grouping mark, or add a decimal", shown(text)))
        }
        (_, Some(number), Some(',')) | (Some(number), _, _) | (_, Some(number), _) => Ok(number),
        _ => Err(format!("`{}` is not a number", shown(text))),
    }
}

/// The decimal mark of a column, if its unambiguous cells agree on one.
pub(super) fn decimal_mark<'c>(cells: impl Iterator<Item = &'c str>) -> Option<char> {
    let mut marks = cells.filter_map(|cell| match (with_mark(cell, '.'), with_mark(cell, ',')) {
        (Some(_), None) => Some('.'),
        (None, Some(_)) => Some(','),
        _ => None,
    });
    let first = marks.next()?;
    marks.all(|mark| mark == first).then_some(first)
}
