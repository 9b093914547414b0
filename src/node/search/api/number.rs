//! Candidate numbers: the short names of pseudonyms in the web UI.

const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// The name of a person's entry: five letters that nobody confuses when they are read out.
pub fn person(view: &str) -> String {
    let letters = digest_letters(view, 5);
    format!("{}-{}", &letters[..3], &letters[3..])
}

/// Whether a text has the form of such a name, alone or after one word. `SAP-MM` has it too.
pub fn ends_in_person(text: &str) -> bool {
    let has = |part: &str, count: usize| {
        part.len() == count && part.bytes().all(|byte| LETTERS.contains(&byte.to_ascii_uppercase()))
    };
    let words = Vec::from_iter(text.split_whitespace());
    matches!(words[..], [last] | [_, last] if last.split_once('-').is_some_and(|(head, tail)| has(head, 3) && has(tail, 2)))
}

/// The first letters of a text's digest, five bits each.
pub fn digest_letters(text: &str, count: usize) -> String {
    let hash = blake3::hash(text.as_bytes());
    hash.as_bytes().iter().take(count).map(|byte| LETTERS[usize::from(byte & 31)] as char).collect()
}
