//! Whether two names may mean one employer. A CV rarely spells it as a directory does, and a wrong yes only hides from one more.

use super::{LEGAL_FORMS, has, words};

/// Words that people add to a name or leave out of it, as [`words`] spells them.
const FILLERS: &str = "and companies company das der die for foundation fur group gruppe holding holdings international nhs of \
    saint sankt service services solutions st the trust und";

/// The words that tell a name from others.
pub(super) fn distinctive(name: &str) -> Vec<String> {
    words(name).into_iter().filter(|word| !has(LEGAL_FORMS, word) && !has(FILLERS, word)).collect()
}

/// Whether two texts differ by an ending or a slip of the finger. Those below `least` letters must be equal.
fn are_near(one: &str, other: &str, least: usize, edits: usize) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    short == long
        || (short.len() >= least
            && (long.starts_with(short)
                || (long.len() - short.len() <= edits && strsim::osa_distance(short, long) <= edits)))
}

/// Whether the names with these [`distinctive`] words are close.
pub(super) fn are_close(one: &[String], other: &[String]) -> bool {
    let contains = |all: &[String], word: &str| {
        all.iter().any(|own| are_near(own, word, 5, if own.len().min(word.len()) < 9 { 1 } else { 2 }))
    };
    // All of its words, or its first and another.
    let is_in = |part: &[String], all: &[String]| {
        let shared = part.iter().filter(|word| contains(all, word)).count();
        shared == part.len() || (shared > 1 && contains(all, &part[0]))
    };
    !one.is_empty()
        && !other.is_empty()
        && (is_in(one, other) || is_in(other, one) || are_near(&one.concat(), &other.concat(), 4, 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_close_to_its_other_spellings_and_not_to_its_neighbours() {
        for (one, other, is_close) in [
            ("Prime Partners Electric", "Prime Partners Inc.", true),
            ("Prime Partnres", "Prime Partners Inc.", true),
            ("Buckeye Electrical", "The Buckeye Electric Company", true),
            ("Lake Side Stores", "Lakeside", true),
            ("Sample Lakeside Hospital NHS Trust", "Sample Lakeside Hospital", true),
            ("Verein für Muster", "Muster Verein e.V.", true),
            ("Sample Wards", "Sample Works", false),
            ("St. Mary's Hospital", "St. John's Hospital", false),
            ("Leeds General Hospital", "York General Hospital", false),
            ("Inc.", "Prime Partners Inc.", false),
        ] {
            let (first, second) = (distinctive(one), distinctive(other));
            assert_eq!([are_close(&first, &second), are_close(&second, &first)], [is_close; 2], "{one}");
        }
    }
}
