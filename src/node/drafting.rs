//! What a home would publish: its verified credentials and its profile, made into the content of a summary.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    consent::Present,
    credential::{Credential, VerifiedCredential, Verifier},
    id::Id,
    skill::{Level, SkillId},
    summary::{Content, Opening, SummaryError, Terms},
    vocabulary::{Meaning, Skill, Vocabulary},
};
use serde::{Deserialize, Serialize};
use tracing::debug;

use super::{OpenHome, now, proofs::Attached, service::Answer};
use crate::{
    control::{ClaimsOrder, Exit, ProfileOrder, ProfileReport, ProofsOrder, Refusal, Reply},
    report::{PreviewReport, QueryReport, SkillRow},
    store::StoreError,
};

/// What the holder says besides credentials, as it is kept.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Profile {
    terms: Terms,
    claims: BTreeMap<SkillId, Level>,
}

/// Which of the claims are published.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Chosen {
    /// All.
    #[default]
    All,
    /// These.
    Only(BTreeSet<SkillId>),
    /// All but these.
    Without(BTreeSet<SkillId>),
}

impl Chosen {
    fn shows(&self, skill: &SkillId) -> bool {
        match self {
            Chosen::All => true,
            Chosen::Only(skills) => skills.contains(skill),
            Chosen::Without(skills) => !skills.contains(skill),
        }
    }
}

/// What would be published, with what only its holder knows of it.
pub(super) struct Draft {
    pub content: Content,
    /// The same with what the holder leaves out; `None` where nothing is.
    pub all: Option<Content>,
    pub openings: Vec<Opening>,
    pub left_out: Vec<String>,
    pub attached: Attached,
}

impl OpenHome {
    /// The verifier that this home is now.
    pub(super) fn verifier(&self) -> Verifier<'_> {
        Verifier::new(now(), &self.trust.list).knowing(self.knowledge.own())
    }

    /// What is published now, and who is shown credentials at once. The copies in it are used up, and what was chosen holds for
    /// later publications, too.
    pub(super) async fn draft_to_publish(
        &mut self,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
    ) -> Result<(Draft, Present), Refusal> {
        let (draft, chosen) = self.draft(proofs, claims).await?;
        let present = self.policy(present)?;
        self.store.set("present", &present)?;
        self.store.set("chosen_claims", &chosen)?;
        self.use_up(&draft.attached.copies)?;
        self.store.flush()?;
        Ok((draft, present))
    }

    /// Who is shown credentials at once: as said now, or else before.
    fn policy(&self, said: Option<Present>) -> Result<Present, StoreError> {
        let published = || -> Result<Option<Present>, StoreError> {
            let kept = self.store.setting("present")?;
            let stands = self.store.published()?.publication.map(|p| p.consent.body().present());
            Ok(kept.or(stands))
        };
        Ok(match said {
            Some(said) => said,
            None => published()?.unwrap_or_default(),
        })
    }

    /// Of what could be published, what the owner chose: now, or else before.
    fn chosen(&self, claims: &ClaimsOrder, content: &Content) -> Result<Chosen, Refusal> {
        let skill = |name: &String| match name.parse::<usize>() {
            // As the preview counts them.
            Ok(number) => {
                let claim = number.checked_sub(1).and_then(|at| content.claims().get(at));
                claim.map(|claim| claim.skill().clone()).ok_or_else(|| {
                    let message = format!("there is no claim {number}");
                    Refusal::new(Exit::Usage, message, "see `knack preview`")
                })
            }
            Err(_) => self.skill(name),
        };
        let skills = |names: &[String]| names.iter().map(skill).collect::<Result<BTreeSet<SkillId>, _>>();
        let is_all = claims.show.len() == 1 && claims.show[0].eq_ignore_ascii_case("all");
        Ok(match (claims.show.is_empty(), claims.leave_out.is_empty()) {
            (true, true) => self.store.setting("chosen_claims")?.unwrap_or_default(),
            (true, false) => Chosen::Without(skills(&claims.leave_out)?),
            _ if is_all => Chosen::All,
            _ => Chosen::Only(skills(&claims.show)?),
        })
    }

    /// What would be published now, exactly, and by which choice.
    async fn draft(&mut self, proofs: ProofsOrder, claims: &ClaimsOrder) -> Result<(Draft, Chosen), Refusal> {
        let profile = self.kept_profile()?;
        let (mut verified, mut left_out): (Vec<VerifiedCredential>, _) = (Vec::new(), self.unproven()?);
        let (mut candidates, mut copies) = (Vec::new(), Vec::new());
        let entries = if proofs.attach { self.own_and_copies()? } else { self.own()? };
        let credentials: Vec<Credential> = entries.iter().map(|(_, credential)| credential.clone()).collect();
        self.recall(&credentials).await?;
        for (kept, credential) in entries {
            let name = credential.title();
            let states_a_skill = !credential.skills().is_empty();
            match credential.verified(&self.verifier()) {
                Ok(_) if !states_a_skill => left_out.push(format!("{name}: it names no skill by a URI")),
                Ok(credential) if proofs.attach => {
                    candidates.extend(self.candidate(&kept, credential.credential()));
                    match kept.copy {
                        None => verified.push(credential),
                        Some(copy) if copy.used.is_none() || proofs.linkable => copies.push(credential),
                        Some(_) => {}
                    }
                }
                Ok(credential) => verified.push(credential),
                Err(checks) => {
                    let reasons = checks.reasons.values().map(|r| r.text.as_str()).collect::<Vec<_>>();
                    left_out.push(format!("{name}: not verified: {}", reasons.join("; ")));
                }
            }
        }
        // Of equals, what can be presented stands behind a claim. A copy cannot: nothing opens its commitment.
        let copied: BTreeSet<Id> = copies.iter().map(|copy| copy.credential().id()).collect();
        verified.extend(copies);
        let bare: Vec<(SkillId, Level)> = profile.claims.into_iter().collect();
        let drafted = Content::draft(&verified, &bare, profile.terms, &self.vocabulary, &self.identity.view);
        let (content, mut openings) = drafted.map_err(|e| match e {
            SummaryError::Empty => Refusal::new(
                Exit::NoConsent,
                "there is nothing to publish: no verified credential and no claim",
                "import a credential (`knack import FILE`) or claim a skill (`knack profile --claim NAME=LEVEL`)",
            ),
            e => Refusal::new(Exit::Refused, e.to_string(), "see `knack credentials` and `knack profile`"),
        })?;
        openings.retain(|opening| !copied.contains(&opening.credential));
        let chosen = self.chosen(claims, &content)?;
        let hidden = content.claims().iter().filter(|claim| !chosen.shows(claim.skill()));
        let hidden: Vec<&str> = hidden.map(|claim| self.vocabulary.label(claim.skill())).collect();
        if !hidden.is_empty() {
            left_out.push(format!("{}: you chose so; `--show all` shows everything", hidden.join(", ")));
        }
        let all = Some(content.clone()).filter(|_| !hidden.is_empty());
        let content = content.showing(|skill| chosen.shows(skill), &self.vocabulary).map_err(|e| {
            Refusal::new(Exit::NoConsent, e.to_string(), "choose more with --show, or `--show all`")
        })?;
        openings.retain(|opening| chosen.shows(&opening.skill));
        if !proofs.attach {
            return Ok((Draft { content, all, openings, left_out, attached: Attached::default() }, chosen));
        }
        let (content, attached) = self.attach(content, candidates, proofs.linkable)?;
        Ok((Draft { content, all, openings, left_out, attached }, chosen))
    }

    pub(super) async fn preview(
        &mut self,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
    ) -> Answer {
        let present = self.policy(present)?;
        let (Draft { content, all, mut left_out, attached, .. }, _) = self.draft(proofs, claims).await?;
        left_out.extend(attached.left_out);
        Ok(Reply::Preview(Box::new(PreviewReport {
            view: self.identity.view.public().to_string(),
            node: self.identity.node_id.to_string(),
            bytes: knackmesh_protocol::wire::encode(&content).len(),
            content,
            all,
            present,
            linked: attached.links,
            left_out,
        })))
    }

    pub(super) fn why(&self, rank: usize) -> Answer {
        let kept: Option<String> = self.store.setting("last_query")?;
        let report: Option<QueryReport> = kept.and_then(|text| serde_json::from_str(&text).ok());
        let Some(report) = report else {
            return Err(Refusal::new(
                Exit::Failed,
                "no query was made here yet",
                "ask one: `knack query QUERY`",
            ));
        };
        let found = report.results.len();
        let query = report.query;
        match report.results.into_iter().find(|r| r.rank == rank) {
            Some(result) => Ok(Reply::Why { query, result: Box::new(result) }),
            None => Err(Refusal::new(
                Exit::Usage,
                format!("the last query found {found}; there is no rank {rank}"),
                "ranks begin at 1; repeat the query with a greater --top to see more",
            )),
        }
    }

    /// Keeps a report for `knack why`. Where the disk takes nothing, the query is answered all the same.
    pub(super) fn remember_query(&mut self, report: &str) {
        if let Err(error) = self.store.set("last_query", &report).and_then(|()| self.store.flush()) {
            self.store.undo();
            debug!(%error, "the query is not remembered");
        }
    }

    fn kept_profile(&self) -> Result<Profile, StoreError> {
        Ok(self.store.setting("profile")?.unwrap_or_default())
    }

    /// The skills that the holder claims with nothing behind them.
    pub(super) fn claimed(&self) -> Result<BTreeMap<SkillId, Level>, StoreError> {
        Ok(self.kept_profile()?.claims)
    }

    pub(super) fn profile(&self, order: &ProfileOrder) -> Answer {
        let mut profile = self.kept_profile()?;
        let mut changed = false;
        if let Some(terms) = &order.terms {
            profile.terms = terms.clone();
            changed = true;
        }
        for (name, level) in &order.claim {
            profile.claims.insert(self.skill(name)?, *level);
            changed = true;
        }
        for name in &order.drop {
            profile.claims.remove(&self.skill(name)?);
            changed = true;
        }
        if changed {
            self.store.set("profile", &profile)?;
            self.store.flush()?;
        }
        let claims = profile.claims.into_iter();
        let row = |(skill, level): (SkillId, Level)| SkillRow {
            label: self.vocabulary.label(&skill).to_owned(),
            skill,
            level: Some(level),
            evidence: false,
        };
        Ok(Reply::Profile(ProfileReport { terms: profile.terms, claims: claims.map(row).collect() }))
    }

    /// A skill by its URI or name.
    pub(super) fn skill(&self, name: &str) -> Result<SkillId, Refusal> {
        resolve(name, &self.vocabulary)
    }
}

/// The one skill that a name means. Where it means several, or something else, the answer says what to claim instead.
///
/// # Errors
/// [`Refusal`] where no skill is called so, or more than one.
pub fn resolve(name: &str, vocabulary: &Vocabulary) -> Result<SkillId, Refusal> {
    /// Skills that are offered instead.
    const OFFERED: usize = 6;
    let offered = |skills: &mut dyn Iterator<Item = &Skill>| {
        skills.take(OFFERED).map(|skill| skill.label.as_str()).collect::<Vec<_>>().join(", ")
    };
    if let Ok(id) = name.parse::<SkillId>() {
        return Ok(id);
    }
    let occupation = match vocabulary.meaning(name) {
        Some(Meaning::Skill(skill)) => return Ok(skill.id.clone()),
        Some(Meaning::OneOf(skills)) => {
            let message = format!("`{name}` means several skills: {}", offered(&mut skills.into_iter()));
            return Err(Refusal::new(Exit::Usage, message, "name one of them"));
        }
        Some(Meaning::Occupation(occupation)) => Some(occupation),
        Some(Meaning::Occupations(occupations)) => occupations.first().copied(),
        None => None,
    };
    if let Some(occupation) = occupation {
        let mut skills: Vec<&Skill> = vocabulary.essential(occupation).collect();
        skills.sort_by_key(|skill| std::cmp::Reverse(skill.idf));
        return Err(Refusal::new(
            Exit::Usage,
            format!("`{name}` is an occupation, not a skill: say what you can"),
            format!(
                "such as {}; `knack taxonomy show '{}'` lists all",
                offered(&mut skills.into_iter()),
                occupation.label
            ),
        ));
    }
    let about = vocabulary.about(name);
    let near =
        if about.is_empty() { vocabulary.similar(name).join(", ") } else { offered(&mut about.into_iter()) };
    let hint = match near.as_str() {
        "" => "say it in other words, or find a name: `knack taxonomy search WORDS`".to_owned(),
        near => format!("did you mean {near}? `knack taxonomy search WORDS` finds others"),
    };
    Err(Refusal::new(Exit::Usage, format!("no skill is called `{name}`"), hint))
}
