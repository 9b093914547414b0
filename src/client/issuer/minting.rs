//! Credentials for recorded work. Each names the type by which verifiers give it the tier `evidence`; nothing here leaves that out.

use std::path::Path;

use knackmesh_protocol::{
    credential::{
        Credential, EVIDENCE_TYPE, Format,
        open_badge::{AlignedSkill, Issuance},
    },
    key::Did,
    skill::{Level, Tier},
};
use serde_json::{Map, Value, json};

use super::evidence::{EvidenceReport, EvidenceRow, NAMED_IN, names_did};
use crate::{
    api::{Code, Error, Exit, Refusal, Registered, Reply, Request, SignOrder},
    client::jobs::inputs::{Answering, mismatch},
    clock::now,
    service::random_id,
};

/// Skills that were ticked and reach a level, and whose they are.
#[derive(Debug)]
pub struct Minting {
    report: EvidenceReport,
    ticked: Vec<(EvidenceRow, Level)>,
    to: Did,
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

impl Minting {
    /// Of what was found in `dir`, the `skills` named by label or URI.
    ///
    /// # Errors
    /// Where a repository does not show that its author is `to`, or a skill reaches no level.
    pub fn new(report: EvidenceReport, dir: &Path, to: Did, skills: &[String]) -> Result<Self, Refusal> {
        Ok(Self::select(report, dir, to, skills)?)
    }

    /// [`Minting::new`], with error codes.
    pub(crate) fn select(
        report: EvidenceReport,
        dir: &Path,
        to: Did,
        skills: &[String],
    ) -> Result<Self, Error> {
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
            let is_it =
                |row: &&EvidenceRow| row.label.eq_ignore_ascii_case(name) || row.skill.as_str() == name;
            report.rows.iter().find(is_it).and_then(|row| Some((row.clone(), row.level?))).ok_or_else(|| {
                let message =
                    format!("the counts for `{name}` reach no level of the policy (nothing-reached)");
                Error::new(Exit::Refused, message, "see which skills do: `knack issuer evidence scan DIR`")
                    .with_code(Code::EVIDENCE_INSUFFICIENT)
            })
        };
        let ticked = skills.iter().map(reached).collect::<Result<_, _>>()?;
        Ok(Minting { report, ticked, to })
    }

    /// Has a home sign each as the attestor.
    ///
    /// # Errors
    /// What the home refuses.
    pub async fn sign(&self, mut home: impl Answering) -> Result<Vec<Minted>, Refusal> {
        let Reply::Status(status) = home.answer(Request::Status).await? else { return Err(mismatch()) };
        let attestor: Did = status.did.parse().map_err(|_| mismatch())?;
        let mut minted: Vec<Minted> = Vec::new();
        for (row, level) in &self.ticked {
            let order = SignOrder {
                document: self.document(&attestor, row, *level)?,
                format: Format::Jcs,
                algorithm: None,
                status: false,
                status_url: None,
                registered: Registered::default(),
            };
            let Reply::Issued(text) = home.answer(Request::Sign(order)).await? else {
                return Err(mismatch());
            };
            let name = row.label.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "-");
            let mut file = format!("{name}.json");
            if minted.iter().any(|earlier| earlier.file == file) {
                file = format!("{name}.{}.json", minted.len());
            }
            let tier = Credential::parse(&text).map_err(|_| mismatch())?.tier();
            minted.push(Minted { label: row.label.clone(), level: *level, tier, file, text });
        }
        Ok(minted)
    }

    fn document(
        &self,
        attestor: &Did,
        row: &EvidenceRow,
        level: Level,
    ) -> Result<Map<String, Value>, Refusal> {
        let report = &self.report;
        let issuance = Issuance {
            nonce: random_id()?,
            issuer: attestor.clone(),
            issuer_name: None,
            subject: self.to.clone(),
            name: format!("{}, shown by recorded work", row.label),
            description: format!("{} days with work within {} days", row.days, row.span_days),
            criteria: None,
            skills: vec![AlignedSkill {
                skill: row.skill.clone(),
                label: row.label.clone(),
                framework: None,
            }],
            level,
            valid_from: now(),
            valid_until: None,
            status: Vec::new(),
        };
        let mut document = issuance.document();
        if let Some(types) = document.get_mut("type").and_then(Value::as_array_mut) {
            types.push(json!(EVIDENCE_TYPE));
        }
        let narrative = format!(
            "{} records on {} days within {} days; policy {}{}",
            row.records,
            row.days,
            row.span_days,
            report.policy,
            report.commit.as_ref().map(|commit| format!(", up to commit {commit}")).unwrap_or_default(),
        );
        document.insert(
            "evidence".into(),
            json!([{ "type": ["Evidence"], "name": row.label, "description": narrative }]),
        );
        Ok(document)
    }
}
