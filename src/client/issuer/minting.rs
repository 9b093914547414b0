//! Credentials for recorded work. Each names the type by which verifiers give it the tier `evidence`; nothing here leaves that out.

mod folder;

use std::{collections::BTreeMap, path::Path};

use knackmesh_node::node::random_id;
use knackmesh_protocol::{
    credential::{
        Credential, Format,
        open_badge::{AlignedSkill, Issuance},
    },
    evidence::LEVEL_MAX,
    key::Did,
    limits::COPY_SKILLS_MAX,
    skill::{Level, SkillId, Tier},
    time::Offsets,
};
use serde_json::{Map, Value};

pub use self::folder::{MintedFile, Repeat};
use super::{Certificate, Issuer};
use crate::{
    api::{
        Code, Error, Exit, Registered, SignOrder,
        issuer::{FindSigned, SignDocument, SignOnce},
        share::WorkEvidence,
    },
    clock::{now, zone},
    inconsistent,
    readers::evidence::{EvidenceReport, EvidenceRow, NAMED_IN, Scan, Tally, names_did},
};

/// Skills that were ticked and reach a level, and whose they are.
#[derive(Debug)]
pub struct Minting {
    report: EvidenceReport,
    ticked: Vec<(EvidenceRow, Level)>,
    to: Did,
    /// What each credential quotes. Passages can be private, so this is empty unless the attestor asks.
    quotations: BTreeMap<SkillId, Vec<String>>,
    tallies: BTreeMap<SkillId, Tally>,
    /// The skills that a model drafted.
    drafted: Vec<SkillId>,
}

/// A credential for one skill.
#[derive(Debug)]
pub struct Minted {
    /// What the skill is called.
    pub label: String,
    /// The level that the policy gives.
    pub level: Level,
    /// `evidence`; `claimed` where the attestor is the subject.
    pub tier: Tier,
    /// A name for its file, which no other of the same minting has.
    pub file: String,
    /// The credential.
    pub text: String,
}

#[knackmesh_macros::boxed]
impl Minting {
    /// Of what was found in `dir`, the `skills` named by label or URI.
    ///
    /// # Errors
    /// Where a repository does not show that its author is `to`, or a skill reaches no level.
    pub fn new(report: EvidenceReport, dir: &Path, to: Did, skills: &[String]) -> Result<Self, Error> {
        Self::select(report, dir, to, skills)
    }

    /// [`Minting::new`], with error codes, and with passes and failures in the credentials.
    #[doc(hidden)]
    pub fn of_scan(scan: &Scan, dir: &Path, to: Did, skills: &[String]) -> Result<Self, Error> {
        Ok(Minting {
            tallies: scan.tallies.clone(),
            drafted: scan.confirmed.clone(),
            ..Self::select(scan.report.clone(), dir, to, skills)?
        })
    }

    fn select(report: EvidenceReport, dir: &Path, to: Did, skills: &[String]) -> Result<Self, Error> {
        if let Some(author) = &report.author
            && !names_did(dir, author, to.as_str())
        {
            let message = format!("nothing shows that {author} has this DID (author-unproven)");
            let hint = format!(
                "have them commit a file `{NAMED_IN}` with their DID in it, at the top of the repository"
            );
            return Err(Error::new(Exit::Refused, message, hint));
        }
        let reached = |name: &String| {
            report
                .rows
                .iter()
                .find(|row| row.is_called(name))
                .and_then(|row| Some((row.clone(), row.level?)))
                .ok_or_else(|| {
                    let message =
                        format!("the counts for `{name}` reach no level of the policy (nothing-reached)");
                    Error::new(
                        Exit::Refused,
                        message,
                        "see which skills do: `knack issuer evidence scan DIR`",
                    )
                    .with_code(Code::EVIDENCE_INSUFFICIENT)
                })
        };
        let ticked = skills.iter().map(reached).collect::<Result<_, _>>()?;
        Ok(Minting {
            report,
            ticked,
            to,
            quotations: BTreeMap::new(),
            tallies: BTreeMap::new(),
            drafted: Vec::new(),
        })
    }

    /// Puts the passages of `scan` into the credentials.
    #[doc(hidden)]
    pub fn quote(&mut self, scan: &Scan) {
        for (row, _) in &self.ticked {
            let lines: Vec<String> = scan.passages(row).iter().map(ToString::to_string).collect();
            self.quotations.insert(row.skill.clone(), lines);
        }
    }

    /// The names under which the register has this person's skill, from `level` upwards.
    fn names(&self, row: &EvidenceRow, level: Level) -> Vec<String> {
        let levels = level.get()..=LEVEL_MAX.max(level.get());
        levels.map(|level| format!("evidence {} {} {level}", self.to, row.skill)).collect()
    }

    fn order(&self, attestor: &Did, row: &EvidenceRow, level: Level) -> Result<SignOrder, Error> {
        Ok(SignOrder {
            document: self.document(attestor, row, level)?,
            format: Format::Jcs,
            algorithm: None,
            status: false,
            status_url: None,
            registered: Registered::default(),
        })
    }

    fn document(&self, attestor: &Did, row: &EvidenceRow, level: Level) -> Result<Map<String, Value>, Error> {
        let report = &self.report;
        let results = self.tallies.get(&row.skill).map(|tally| format!("; {tally}"));
        let drafted = || "; found by a language model, and confirmed by the attestor".to_owned();
        let results = results.or_else(|| self.drafted.contains(&row.skill).then(drafted)).unwrap_or_default();
        let issuance = Issuance {
            nonce: random_id()?,
            issuer: attestor.clone(),
            issuer_name: None,
            subject: self.to.clone(),
            name: format!("{}, shown by recorded work", row.label),
            description: format!("{} days with work within {} days{results}", row.days, row.span_days),
            criteria: None,
            skills: vec![AlignedSkill {
                skill: row.skill.clone(),
                label: row.label.clone(),
                framework: None,
            }],
            level,
            valid_from: now(),
            valid_until: None,
            offsets: Offsets { from: zone().offset_at(now()), ..Offsets::default() },
            status: Vec::new(),
        };
        let mut document = issuance.document();
        let commit =
            report.commit.as_ref().map(|commit| format!(", up to commit {commit}")).unwrap_or_default();
        let counts = format!("{}{results}; policy {}{commit}", counts(row), report.policy);
        let passages = self.quotations.get(&row.skill).cloned().unwrap_or_default();
        WorkEvidence::add_all(&[WorkEvidence::new(&row.label, counts, passages)], &mut document);
        Ok(document)
    }
}

fn counts(row: &EvidenceRow) -> String {
    format!("{} records on {} days within {} days", row.records, row.days, row.span_days)
}

impl Scan {
    /// The confirmed `skills` as certificates like `base`, to be collected. A credential has one level, so each level gets its own.
    pub fn certificates(&self, base: &Certificate, skills: &[&str], is_quoted: bool) -> Vec<Certificate> {
        let is_confirmed = |row: &&EvidenceRow| row.level.is_some() && skills.contains(&row.skill.as_str());
        let rows: Vec<&EvidenceRow> = self.report.rows.iter().filter(is_confirmed).collect();
        let evidence = |row: &&EvidenceRow| {
            let results = self.tally(row).map(|tally| format!("; {tally}")).unwrap_or_default();
            let passages = self.passages(row).iter().filter(|_| is_quoted).map(ToString::to_string).collect();
            WorkEvidence::new(&row.label, counts(row) + &results, passages)
        };
        let certificate = |rows: &[&EvidenceRow]| Certificate {
            skills: rows.iter().map(|row| row.skill.to_string()).collect(),
            level: rows[0].level,
            criteria: Some(format!("Recorded work, counted by the policy {}", self.report.policy)),
            evidence: rows.iter().map(evidence).collect(),
            ..base.clone()
        };
        rows.chunk_by(|a, b| a.level == b.level)
            .flat_map(|rows| rows.chunks(COPY_SKILLS_MAX))
            .map(certificate)
            .collect()
    }
}

impl Minted {
    fn new(row: &EvidenceRow, level: Level, text: String, earlier: &[Minted]) -> Result<Self, Error> {
        let name =
            crate::system::usable_name(row.label.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "-"));
        let mut file = format!("{name}.json");
        if earlier.iter().any(|earlier| earlier.file == file) {
            file = format!("{name}.{}.json", earlier.len());
        }
        let tier = Credential::parse(&text).map_err(|_| inconsistent())?.tier();
        Ok(Minted { label: row.label.clone(), level, tier, file, text })
    }
}

#[knackmesh_macros::boxed]
impl Issuer<'_> {
    /// Signs a credential for each skill of `minting`, whether or not it was signed before.
    pub async fn mint(&self, minting: &Minting) -> Result<Vec<Minted>, Error> {
        let attestor = self.attestor().await?;
        let mut minted = Vec::new();
        for (row, level) in &minting.ticked {
            let (mut names, order) = (minting.names(row, *level), minting.order(&attestor, row, *level)?);
            let known = self.client.call(FindSigned { names: names.clone() }).await?;
            // The first one goes under its name, so that a later unattended run knows of it.
            let text = match known.first() {
                Some(known) if known.text.is_none() => {
                    self.client.call(SignOnce { name: names.remove(0), order }).await?
                }
                _ => self.client.call(SignDocument(order)).await?,
            };
            minted.push(Minted::new(row, *level, text, &minted)?);
        }
        Ok(minted)
    }

    async fn attestor(&self) -> Result<Did, Error> {
        self.client.admin().status().await?.did.parse().map_err(|_| inconsistent())
    }
}
