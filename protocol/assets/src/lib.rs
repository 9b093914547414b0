//! The taxonomy, the gazetteer and the word lists of `knackmesh_text`. Data only.
//!
//! `README.md` and `places/README.md` describe the files and their origin.

/// Patterns for the structure of a document.
pub static CUES: &str = include_str!("../cues.txt");
/// What each character outside `a-z` is normalised to.
pub static FOLD: &str = include_str!("../linker/fold.tsv");
/// Names of languages.
pub static LANGUAGES: &[u8] = include_bytes!("../places/languages.tsv.gz");
/// Transliterations for the keys of place names.
pub static LETTERS: &str = include_str!("../places/letters.txt");
/// Licences and certificates.
pub static LICENCES: &str = include_str!("../licences.tsv");
/// The linker's constants.
pub static META: &str = include_str!("../linker/meta.json");
/// The names of ESCO's skills.
pub static NAMES: &[u8] = include_bytes!("../names.tsv.gz");
/// Patterns for personal details.
pub static PERSONAL: &str = include_str!("../personal.txt");
/// Everyday phrases for skills.
pub static PHRASES: &str = include_str!("../phrases.txt");
/// Further names of villages and small towns.
pub static RARE_SPELLINGS: &str = include_str!("../places/rare-spellings.tsv");
/// Names of countries and their subdivisions.
pub static REGIONS: &[u8] = include_bytes!("../places/regions.tsv.gz");
/// Relations between skills and between occupations.
pub static RELATED: &[u8] = include_bytes!("../related.tsv.gz");
/// 256 signed bytes for each skill of [`NAMES`].
pub static SKILL_ROWS: &[u8] = include_bytes!("../linker/skill.i8");
/// Further names of towns.
pub static SPELLINGS: &str = include_str!("../places/spellings.tsv");
/// Stems with their inverse document frequencies.
pub static STEMS: &[u8] = include_bytes!("../linker/stems.tsv.gz");
/// Skills that the taxonomy lacks.
pub static SUPPLEMENT: &str = include_str!("../supplement.tsv");
/// Skills, their hierarchy, and occupations.
pub static TAXONOMY: &[u8] = include_bytes!("../taxonomy.tsv.gz");
/// Towns.
pub static TOWNS: &str = include_str!("../places/towns.tsv");
/// Villages.
pub static VILLAGES: &str = include_str!("../places/villages.tsv");
