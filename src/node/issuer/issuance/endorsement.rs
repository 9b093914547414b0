//! What a sponsor awards to the members of a team: an endorsement of what their seat gives.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::{
        Format, issuing, logged,
        open_badge::{AlignedSkill, Issuance, nonce_once},
    },
    growth::Gain,
    id::Id,
    key::Algorithm,
    skill::{Level, SkillId},
    team::{Held, Outcome, TeamResult},
    time::Offsets,
};
use serde_json::{Value, json};

use super::{OpenHome, Terms, id_of, refusal, signer, status_base};
use crate::{
    api::{Code, Error, IssuedRow},
    clock::{now, zone},
    home::IssuerSettings,
    profiles::require_main,
    store::Registered,
};

impl OpenHome {
    /// Whether awards get a status, which takes a place where its lists are published. With `may_ask`, a hub counts that has not
    /// been asked yet whether it keeps them.
    pub(crate) fn awards_are_revocable(&self, may_ask: bool) -> Result<bool, Error> {
        let settings = self.home.config()?.issuer;
        let has_site = match settings.status_url {
            Some(_) => status_base(&settings).is_ok(),
            None => self.share_site()?.map_or_else(|hubs| may_ask && !hubs.is_empty(), |_| true),
        };
        Ok(has_site && require_main(&self.home, "issue credentials").is_ok())
    }

    pub(crate) fn issued_row(&self, id: &str) -> Result<Option<IssuedRow>, Error> {
        self.store.issued.get(id)?.map(|record| self.row(record)).transpose()
    }

    /// The status lists that these credentials name, signed now. A restored home leaves out those that it has yet to read.
    pub(crate) fn lists_of(&mut self, rows: &[IssuedRow]) -> Result<Vec<String>, Error> {
        let entries = rows.iter().flat_map(|row| &row.status);
        let names: BTreeSet<&str> = entries.filter_map(|entry| entry.list.rsplit('/').next()).collect();
        let mut texts = Vec::new();
        for name in names {
            match self.status_list(name, Format::Jcs) {
                Ok(text) => texts.push(text),
                Err(error) if error.code != Code::STATUS_OUTDATED => return Err(error),
                _ => {}
            }
        }
        Ok(texts)
    }

    /// Awards `gains` to whoever had a seat: a credential for each level, each issued once. They are by the sponsor's own key,
    /// which the contract names, whatever DID this home issues under otherwise. Returns those that `held` lacks.
    pub(crate) fn endorse(
        &mut self,
        held: &Held,
        due: Outcome,
        gains: &[Gain],
    ) -> Result<Vec<String>, Error> {
        let settings = IssuerSettings { did: None, ..self.home.config()?.issuer };
        let organisation = self.read_organisation(false)?.map(|profile| profile.name);
        let (contract, seat) = (held.contract(), due.seat);
        let body = contract.body();
        let Some(given) = body.seats().get(seat) else { return Ok(Vec::new()) };
        let result = held.result().map(TeamResult::text).filter(|text| !text.is_empty());
        let mut levels = BTreeMap::<Level, Vec<&SkillId>>::new();
        gains.iter().for_each(|gain| levels.entry(gain.level).or_default().push(&gain.skill));
        let once = Id::of(&[&contract.id().0[..], &(seat as u64).to_be_bytes()].concat());
        let mut awarded = Vec::new();
        for (level, skills) in levels {
            let name = format!("{}: {}", body.title(), given.name);
            let skill = |id: &&SkillId| AlignedSkill {
                skill: (*id).clone(),
                label: self.vocabulary.label(id).to_owned(),
                framework: self.vocabulary.get(id).map(|known| known.framework.name().to_owned()),
            };
            let stated = result.map(|text| format!(". Result: {text}")).unwrap_or_default();
            let criteria = match held.result() {
                Some(_) => "The sponsor stated the result and the level, and the members of the team agreed.",
                None => "The sponsor and the members of the team agree that it succeeded.",
            };
            let mut issuance = Issuance {
                nonce: nonce_once(self.first_root(), &format!("{once}/{level}")),
                issuer: self.identity.root.did(),
                issuer_name: settings.name.clone().or_else(|| organisation.clone()),
                subject: due.to.did(),
                description: format!("Member of the team that completed this project: {name}{stated}"),
                // Most verifiers show only the name.
                name: result.map_or_else(|| name.clone(), |text| format!("{name} ({text})")),
                criteria: Some(criteria.to_owned()),
                skills: skills.iter().map(skill).collect(),
                level,
                valid_from: now(),
                valid_until: None,
                offsets: Offsets { from: zone().offset_at(now()), ..Offsets::default() },
                status: Vec::new(),
            };
            if held.outcomes().any(|known| id_of(known) == issuance.id()) {
                continue;
            }
            if let Some(text) = self.store.issued.get(&issuance.id())?.and_then(|record| record.text) {
                awarded.push(text);
                continue;
            }
            let terms = if self.awards_are_revocable(false)? {
                self.terms(&settings, Algorithm::EdDsa, Format::Jcs, true)?
            } else {
                let signer = signer(&self.identity.root, &settings, None, Algorithm::EdDsa)?;
                Terms { signer, format: Format::Jcs, at: now(), place: None }
            };
            issuance.status = terms.entries();
            let mut document = issuance.document();
            document.insert("type".into(), json!(["VerifiableCredential", "EndorsementCredential"]));
            if let Some(Value::Object(subject)) = document.get_mut("credentialSubject") {
                subject.insert("type".into(), json!(["AchievementSubject", "EndorsementSubject"]));
                subject.insert("endorsementComment".into(), json!(issuance.description));
                subject.extend(result.map(|text| ("narrative".to_owned(), json!(text))));
            }
            logged::name(&mut document, self.named_log()?.as_ref());
            let credential =
                issuing::sign(document, terms.format, &terms.signer, terms.at).map_err(refusal)?;
            self.keep(&credential, &terms, true, &Registered::default())?;
            self.enter(credential.id(), None)?;
            awarded.push(credential.text().to_owned());
        }
        Ok(awarded)
    }
}
