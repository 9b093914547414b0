//! ESCO's occupations as `knackmesh_protocol::titles` reads them: vectors, and job titles in nine languages. Data only, in
//! a package of its own because a registry accepts at most 10 MB.
//!
//! README.md describes the files and their origin. Every file lists the occupations in the order of [`IDS`].

/// The UUID of each occupation, sorted, one a line.
pub static IDS: &str = include_str!("../ids.txt");

/// 256 signed bytes for each occupation, to compare with a text.
pub static TOPICS: &[u8] = include_bytes!("../topics.i8");

/// The same vectors less their mean, to compare occupations with each other and with skills.
pub static CENTRED: &[u8] = include_bytes!("../centred.i8");

/// 40 ln(number of English titles) for each occupation: one with many titles is meant more often.
pub static PRIORS: &[u8] = include_bytes!("../priors.u8");

/// The language tags of [`TITLES`], without their files.
pub const LANGUAGES: [&str; 9] = ["en", "de", "es", "fr", "it", "nl", "pl", "pt", "ro"];

/// Language tags with their job titles, gzip-compressed. English is first.
pub static TITLES: [(&str, &[u8]); 9] = [
    ("en", include_bytes!("../titles/en.tsv.gz")),
    ("de", include_bytes!("../titles/de.tsv.gz")),
    ("es", include_bytes!("../titles/es.tsv.gz")),
    ("fr", include_bytes!("../titles/fr.tsv.gz")),
    ("it", include_bytes!("../titles/it.tsv.gz")),
    ("nl", include_bytes!("../titles/nl.tsv.gz")),
    ("pl", include_bytes!("../titles/pl.tsv.gz")),
    ("pt", include_bytes!("../titles/pt.tsv.gz")),
    ("ro", include_bytes!("../titles/ro.tsv.gz")),
];

/// For each language of [`TITLES`], the cost of each bucket of character 4-grams.
pub static LANGUAGE_COSTS: &[u8] = include_bytes!("../languages.u8");

/// Gendered words of job titles, gzip-compressed: a language, either form normalised, and the masculine form.
pub static GENDERS: &[u8] = include_bytes!("../genders.tsv.gz");

/// Indexes that `knackmesh_protocol` would otherwise build at each start, by name: little-endian numbers of 64 bits.
pub static PRECOMPUTED: [(&str, &[u8]); 9] = [
    ("common-title", include_bytes!("../precomputed/common-title.u64")),
    ("occupation-names", include_bytes!("../precomputed/occupation-names.u64")),
    ("skill-names", include_bytes!("../precomputed/skill-names.u64")),
    ("stem-counts", include_bytes!("../precomputed/stem-counts.u64")),
    ("taxonomy", include_bytes!("../precomputed/taxonomy.u64")),
    ("title-heads", include_bytes!("../precomputed/title-heads.u64")),
    ("title-postings", include_bytes!("../precomputed/title-postings.u64")),
    ("title-words", include_bytes!("../precomputed/title-words.u64")),
    ("titles", include_bytes!("../precomputed/titles.u64")),
];

/// The texts of the precomputed `taxonomy`, one after the other.
pub static TAXONOMY_TEXTS: &str = include_str!("../precomputed/taxonomy.txt");
