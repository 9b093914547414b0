//! Candidate numbers: the short names of pseudonyms in the web UI.

/// The name of a person's entry: five letters that nobody confuses when they are read out.
pub fn person(view: &str) -> String {
    let letters = digest_letters(view, 5);
    format!("{}-{}", &letters[..3], &letters[3..])
}

/// The first letters of a text's digest, five bits each.
pub fn digest_letters(text: &str, count: usize) -> String {
    const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    let hash = blake3::hash(text.as_bytes());
    hash.as_bytes().iter().take(count).map(|byte| LETTERS[usize::from(byte & 31)] as char).collect()
}
