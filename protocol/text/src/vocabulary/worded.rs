//! Requirements that are words and no entry of a taxonomy: `Zellis ResourceLink`.
//!
//! Like a named credential, each has a URI of its own, `urn:knackmesh:words:<the words as written>`, so that it can be
//! wherever a need has a skill.
//!
//! Specification: `spec/skills.md`, "Words as a requirement".

use crate::{
    percent,
    skill::SkillId,
    text::shown,
    wording::{NotWords, Words},
};

const PREFIX: &str = "urn:knackmesh:words:";

/// The URI by which a job requires these words.
///
/// # Errors
/// When the text has no words, too many, or a star in a wrong place.
pub fn id(text: &str) -> Result<SkillId, NotWords> {
    text.parse::<Words>()?;
    let written = shown(text);
    written.parse::<Words>()?;
    let encoded = percent::encode(&written, |byte| byte.is_ascii_alphanumeric() || b"-+.".contains(&byte));
    format!("{PREFIX}{encoded}").parse().map_err(|_| NotWords::TooLong)
}

/// Whether a URI is that of words.
pub fn is_worded(id: &SkillId) -> bool {
    id.as_str().starts_with(PREFIX)
}

/// The words of a URI as they were written, fit to be shown.
pub fn text(id: &SkillId) -> Option<String> {
    Some(shown(&percent::decode(id.as_str().strip_prefix(PREFIX)?)?)).filter(|text| !text.is_empty())
}

/// The same, as they are compared.
pub fn words(id: &SkillId) -> Option<Words> {
    text(id)?.parse().ok()
}
