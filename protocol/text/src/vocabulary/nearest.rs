//! Names that someone may have meant.

use super::fold;

/// Longer names are compared only by their beginning: a typing error there is told by its neighbours.
const CHARS_MAX: usize = 64;

/// The places, at most `max`, whose names are most like `wanted`: first those that a few typing errors
/// turn into it (`wanted` is folded), then those that have a word which begins with it. Equal likeness goes by name.
pub(super) fn positions<'a>(
    wanted: &str,
    names: impl Iterator<Item = (&'a str, usize)>,
    max: usize,
) -> Vec<usize> {
    let wanted: Vec<char> = wanted.chars().take(CHARS_MAX + 1).collect();
    if wanted.is_empty() || wanted.len() > CHARS_MAX {
        return Vec::new();
    }
    let letters = letters(wanted.iter().copied());
    let errors_max = errors_max(&wanted);
    // Most names lack so many of the letters that nothing else need be compared.
    let may_be_meant =
        |name: &str| (letters & !self::letters(name.chars())).count_ones() as usize <= errors_max;
    let mut found: Vec<(Likeness, String, usize)> = names
        .filter(|(name, _)| may_be_meant(name))
        .filter_map(|(name, at)| {
            let name = fold(name);
            Some((Likeness::of(&wanted, &name)?, name, at))
        })
        .collect();
    found.sort();
    let mut positions = Vec::new();
    for (_, _, at) in found {
        if positions.len() < max && !positions.contains(&at) {
            positions.push(at);
        }
    }
    positions
}

/// The one name that `wanted`, folded, was meant to be: it begins alike, a slip turns it into the other (two in a long name),
/// and no other name is as near.
pub(super) fn meant<'a>(wanted: &str, names: impl Iterator<Item = (&'a str, usize)>) -> Option<String> {
    let wanted: Vec<char> = wanted.chars().take(CHARS_MAX + 1).collect();
    let slips_max = match wanted.len() {
        0..5 => return None,
        5..9 => 1,
        _ => 2,
    };
    let letters = letters(wanted.iter().copied());
    let mut best: Option<(usize, usize, String)> = None;
    let mut is_clear = true;
    for (name, at) in names {
        let differs =
            name.chars().next().is_none_or(|c| !c.to_lowercase().eq(wanted.iter().copied().take(1)));
        if differs || (letters & !self::letters(name.chars())).count_ones() > slips_max {
            continue;
        }
        let name = fold(name);
        let chars: Vec<char> = name.chars().take(CHARS_MAX).collect();
        if chars.len().abs_diff(wanted.len()) > slips_max as usize {
            continue;
        }
        let slips = edit_distance(&wanted, &chars);
        match &best {
            _ if slips > slips_max as usize => {}
            Some((least, of, known)) if slips == *least => is_clear &= *of == at || *known == name,
            Some((least, ..)) if slips > *least => {}
            _ => (best, is_clear) = (Some((slips, at, name)), true),
        }
    }
    best.filter(|_| is_clear).map(|(_, _, name)| name)
}

/// Typing errors that a name of this length may have.
fn errors_max(wanted: &[char]) -> usize {
    (wanted.len() / 3).max(usize::from(wanted.len() > 1))
}

/// Which letters and digits a name has, as bits.
fn letters(name: impl Iterator<Item = char>) -> u64 {
    name.fold(0, |letters, c| match c.to_ascii_lowercase() {
        c @ 'a'..='z' => letters | 1 << (c as u32 - 'a' as u32),
        c @ '0'..='9' => letters | 1 << (26 + c as u32 - '0' as u32),
        _ => letters,
    })
}

/// How alike, the most alike least.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    Typo(usize),
    Beginning { inside: bool, longer_by: usize },
}

impl Likeness {
    fn of(wanted: &[char], name: &str) -> Option<Likeness> {
        let chars: Vec<char> = name.chars().take(CHARS_MAX).collect();
        let errors_max = errors_max(wanted);
        if chars.len().abs_diff(wanted.len()) <= errors_max {
            let errors = edit_distance(wanted, &chars);
            if errors <= errors_max {
                return Some(Likeness::Typo(errors));
            }
        }
        let word =
            chars.split(|c| *c == ' ').position(|word| wanted.len() > 2 && word.starts_with(wanted))?;
        Some(Likeness::Beginning { inside: word > 0, longer_by: chars.len().abs_diff(wanted.len()) })
    }
}

/// Insertions, deletions, replacements and swaps of neighbours that turn `a` into `b`.
fn edit_distance(a: &[char], b: &[char]) -> usize {
    strsim::osa_distance(&String::from_iter(a), &String::from_iter(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distances() {
        let distance =
            |a: &str, b: &str| edit_distance(&a.chars().collect::<Vec<_>>(), &b.chars().collect::<Vec<_>>());
        assert_eq!(distance("", "abc"), 3);
        assert_eq!(distance("kitten", "sitting"), 3);
        assert_eq!(distance("pyhton", "python"), 1);
        assert_eq!(distance("rust", "rust"), 0);
    }
}
