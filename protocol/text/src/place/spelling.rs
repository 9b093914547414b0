//! Names without case, accents and punctuation, and typos in them.

/// A line for each plain spelling, with the letters that have it.
static LETTERS: &str = knackmesh_assets::LETTERS;
/// Suggestions for an unknown name.
pub(super) const SUGGESTIONS: usize = 5;

/// The form in which names are compared and sorted. `assets/places/make.py` has the same function.
pub(super) fn key(name: &str) -> String {
    let mut plain = String::with_capacity(name.len());
    for c in name.chars().flat_map(char::to_lowercase) {
        match c {
            '\'' | '`' | '‘' | '’' | 'ʻ' | 'ʼ' | '\u{300}'..='\u{36f}' => {}
            c if !c.is_alphanumeric() => plain.push(' '),
            c if c.is_ascii() => plain.push(c),
            c => match LETTERS.lines().find(|line| line.contains(c)).and_then(|line| line.split_once(' ')) {
                Some((base, _)) => plain.push_str(base),
                None => plain.push(c),
            },
        }
    }
    let words =
        plain.split_whitespace().map(|word| if matches!(word, "saint" | "sankt") { "st" } else { word });
    words.collect::<Vec<_>>().join(" ")
}

/// How many edits turn one key into the other, if they are few enough for a typo.
pub(super) fn typos(typed: &str, name: &str) -> Option<usize> {
    let most = if typed.len() < 6 { 1 } else { 2 };
    if typed.len() < 4 || typed.len().abs_diff(name.len()) > most {
        return None;
    }
    // Each letter that the other key lacks takes an edit, which rules out most names cheaply.
    let letters = |key: &str| key.chars().fold(0_u64, |set, c| set | 1 << (c as u32 % 64));
    if (letters(typed) & !letters(name)).count_ones() as usize > most {
        return None;
    }
    Some(strsim::osa_distance(typed, name)).filter(|edits| *edits <= most)
}
