//! Issuing one badge: plainly, with single-use copies, or in escrow.

use std::path::{Path, PathBuf};

use knackmesh_node::names;
use knackmesh_protocol::{
    credential::Format,
    key::{Algorithm, Did},
    skill::Level,
};

use super::Issuer;
use crate::{
    Client,
    api::{Error, Exit, IssueOrder, PromiseOrder, issuer::PromiseCredential},
    clock::{LocalTime, now},
    inconsistent, taxonomies,
    writing::absolute,
};

/// An Open Badge 3.0 to issue. The defaults are those of `knack issue`.
#[derive(Clone, Debug)]
pub struct Badge {
    /// The holder.
    pub to: Did,
    /// Skills, licences or occupations, by URI or name. Without any, the badge states its achievement alone.
    pub skills: Vec<String>,
    /// The level of all of them; required for skills.
    pub level: Option<Level>,
    /// The achievement's name. Default: the skills' names.
    pub achievement: Option<String>,
    /// The issuer's name in the credential. Default: that of `config.toml`.
    pub issuer_name: Option<String>,
    /// How it is secured. Default: Data Integrity over canonical JSON.
    pub format: Format,
    /// Which of the home's keys signs. Default: Ed25519.
    pub algorithm: Algorithm,
    /// Whether it must be revocable. It always is where the home's hub or site serves status lists, or `issuer.status_url` is set.
    pub status: bool,
    /// How long it is valid, from now. Default: without end.
    pub valid_for_ms: Option<u64>,
    /// When it expires. It takes the place of `valid_for_ms`.
    pub valid_until: Option<LocalTime>,
    /// Where the caller will save it. The proof from the issuer's transparency log is later written beside that file.
    pub file: Option<PathBuf>,
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Signs a badge, records it in the register, and returns the credential's text.
    ///
    /// # Errors
    /// When a skill is unknown or lacks a level, or the badge asks for a status and the home has no status URL.
    pub async fn issue(&self, badge: Badge) -> Result<String, Error> {
        self.sign_badge(badge.order(self.client)?).await
    }

    /// Issues a badge, and the same to each single-use key. The original comes first.
    pub async fn issue_with_copies(&self, badge: Badge, keys: &[Did]) -> Result<Vec<String>, Error> {
        let order = badge.order(self.client)?;
        let copy = |(to, n): (&Did, usize)| IssueOrder {
            to: Some(to.clone()),
            file: badge.file_of_copy(n).as_deref().map(absolute),
            ..order.clone()
        };
        let orders = std::iter::once(order.clone()).chain(keys.iter().zip(1..).map(copy)).collect();
        self.issue_many(orders, false).await?.into_iter().map(|one| Ok(one?.text)).collect()
    }

    /// Signs a badge and seals it until `assessor` attests it. Returns the escrowed credential as hexadecimal CBOR.
    pub async fn escrow(
        &self,
        badge: Badge,
        assessor: Did,
        criteria: String,
        attest_within_ms: u64,
    ) -> Result<String, Error> {
        let issue = badge.order(self.client)?;
        let order = PromiseOrder { issue, criteria, assessor, attest_by: now().plus_ms(attest_within_ms) };
        self.client.call(PromiseCredential(order)).await
    }
}

impl Badge {
    /// A badge for one skill, named by its URI or name.
    pub fn new(to: Did, skill: &str, level: Level) -> Self {
        Badge { skills: vec![skill.to_owned()], level: Some(level), ..Badge::blank(to) }
    }

    /// A badge that states an achievement and no skill.
    pub fn for_achievement(to: Did, name: &str) -> Self {
        Badge { achievement: Some(name.to_owned()), ..Badge::blank(to) }
    }

    #[doc(hidden)]
    pub fn blank(to: Did) -> Self {
        Badge {
            to,
            skills: Vec::new(),
            level: None,
            achievement: None,
            issuer_name: None,
            format: Format::Jcs,
            algorithm: Algorithm::EdDsa,
            status: false,
            valid_for_ms: None,
            valid_until: None,
            file: None,
        }
    }

    /// `FILE` for the original, which is copy 0, then `FILE.1` and so on.
    #[doc(hidden)]
    pub fn file_of_copy(&self, n: usize) -> Option<PathBuf> {
        let numbered = |path: &Path| match n {
            0 => path.to_owned(),
            n => PathBuf::from(format!("{}.{n}", path.display())),
        };
        self.file.as_deref().map(numbered)
    }

    fn order(&self, client: &Client) -> Result<IssueOrder, Error> {
        let (skills, level) = awarded(&self.skills, self.achievement.as_deref(), self.level, client)?;
        Ok(IssueOrder {
            achievement: self.achievement.clone(),
            issuer_name: self.issuer_name.clone(),
            valid_for_ms: self.valid_for_ms,
            valid_until: self.valid_until,
            format: self.format,
            algorithm: Some(self.algorithm),
            status: self.status,
            file: self.file.as_deref().map(absolute),
            ..IssueOrder::new(self.to.clone(), skills, level)
        })
    }
}

/// The skills and their level. A credential without skills states its own name.
pub(super) fn awarded(
    skills: &[String],
    achievement: Option<&str>,
    level: Option<Level>,
    client: &Client,
) -> Result<(Vec<String>, Level), Error> {
    let mut skills = skills.to_vec();
    if skills.is_empty() {
        skills.extend(achievement.map(|name| format!("credential:{name}")));
    }
    if let Some(level) = level {
        return Ok((skills, level));
    }
    let (vocabulary, mut level) = (taxonomies::vocabulary(client.home()?), Level::MIN);
    for name in &mut skills {
        let read = names::concept(name, &vocabulary)?;
        let (id, usual) = names::without_level(name, read.clone()).ok_or_else(|| {
            Error::new(Exit::Usage, format!("the skill `{name}` needs --level"), "add --level N, from 1 to 5")
        })?;
        level = level.max(usual);
        if id != read {
            *name = id.to_string();
        }
    }
    Ok((skills, level))
}

/// A credential as it is written into a file: JSON in lines, a token as it is.
pub fn printed(text: &str) -> Result<String, Error> {
    if is_token(text) {
        return Ok(text.to_owned());
    }
    let value: serde_json::Value = serde_json::from_str(text).map_err(|_| inconsistent())?;
    serde_json::to_string_pretty(&value).map_err(|_| inconsistent())
}

pub fn is_token(text: &str) -> bool {
    !text.starts_with('{')
}
