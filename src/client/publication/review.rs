//! Reviewing a draft before it is published: what differs from the publication, and publishing only what was seen.

use knackmesh_protocol::{
    consent::Present, credential::Credential, limits::LEASE_MIN_MS, skill::SkillId, summary::Content,
};

use super::{ClaimsOrder, Publication, Publish, Visibility, visibility::replaces_discretion};
use crate::api::{
    Error, Exit, PreviewReport, ProofsOrder,
    publication::{
        AddIssuer, GetPublication, PreviewProofs,
        proofs::{Issuers, OfferedPreview},
        state::{Change, PublicationState},
    },
    wallet::checklist::SaveAnswers,
};
use crate::wallet::word_list::ListEdit;

/// The owner's answer to a preview.
#[derive(Clone, Debug)]
pub struct Approval {
    /// The [`digest`] of the preview with everything in it.
    pub seen: String,
    /// Claims that the preview left out.
    pub unseen: Vec<SkillId>,
    /// The claims to publish.
    pub claims: Vec<SkillId>,
    /// The DIDs of the issuers whose proofs are published.
    pub proofs_from: Vec<String>,
    pub lease_ms: u64,
    pub present: Present,
    /// The audience and the hide list of the form; `None` keeps those that are stored.
    pub visibility: Option<Visibility>,
    /// The words that she removed or ticked on the preview.
    pub words: ListEdit,
}

/// What became of an [`Approval`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Approved {
    Published {
        /// As in the publication's report.
        offers_new_number: bool,
    },
    /// The draft has changed, or more was chosen than the preview showed. Nothing is published.
    Unseen,
    NothingChosen,
}

/// Tells one content from another, whatever its proofs.
pub fn digest(content: &Content) -> String {
    blake3::hash(&knackmesh_protocol::wire::encode(&content.clone().with_proofs(Vec::new()).ok()))
        .to_hex()
        .to_string()
}

fn everything() -> ClaimsOrder {
    ClaimsOrder { show: vec!["all".to_owned()], leave_out: Vec::new() }
}

#[knackmesh_macros::boxed]
impl Publication<'_> {
    /// The draft with these claims, or else those of the last publication; with all where none of them is left.
    /// `None` if there is nothing to publish.
    #[doc(hidden)]
    pub async fn review(
        &self,
        present: Option<Present>,
        show: Vec<String>,
    ) -> Result<Option<PreviewReport>, Error> {
        Ok(self.review_with(present, show, Issuers::Remembered).await?.map(|offered| offered.preview))
    }

    /// The same with the proofs of these issuers.
    #[doc(hidden)]
    pub async fn review_with(
        &self,
        present: Option<Present>,
        show: Vec<String>,
        issuers: Issuers,
    ) -> Result<Option<OfferedPreview>, Error> {
        for claims in [ClaimsOrder { show, leave_out: Vec::new() }, everything()] {
            match self
                .client
                .call(PreviewProofs {
                    present,
                    proofs: ProofsOrder::default(),
                    claims,
                    issuers: issuers.clone(),
                    visibility: None,
                })
                .await
            {
                Err(error) if error.exit == Exit::NoConsent => {}
                preview => return preview.map(Some),
            }
        }
        Ok(None)
    }

    /// Publishes no more than the owner saw. Claims that are added later are published next time, unless left out too.
    #[doc(hidden)]
    pub async fn publish_approved(&self, approval: Approval) -> Result<Approved, Error> {
        let Approval { seen, unseen, claims: chosen, proofs_from, lease_ms, present, visibility, words } =
            approval;
        // Her hide list ends the discreet switch, and she has not seen the full profile yet.
        if let Some(hiding) = visibility.clone().filter(replaces_discretion)
            && self.client.privacy().is_discreet().await?
        {
            return self.set_visibility(hiding).await.map(|_| Approved::Unseen);
        }
        let all = self.review(Some(present), everything().show).await?;
        let Some(all) = all.map(|all| all.content).filter(|all| digest(all) == seen) else {
            return Ok(Approved::Unseen);
        };
        if chosen.iter().any(|id| unseen.contains(id)) {
            return Ok(Approved::Unseen);
        }
        let unchosen = all.claims().iter().map(|claim| claim.skill()).filter(|id| !chosen.contains(id));
        let leave_out: Vec<String> = unchosen.map(ToString::to_string).collect();
        if leave_out.len() == all.claims().len() {
            return Ok(Approved::NothingChosen);
        }
        self.client.wallet().edit_word_list(&words).await?;
        let claims =
            if leave_out.is_empty() { everything() } else { ClaimsOrder { show: Vec::new(), leave_out } };
        let report = self
            .announce(Publish {
                lease_ms,
                present: Some(present),
                claims,
                proofs_from: Some(proofs_from),
                visibility,
                ..Publish::default()
            })
            .await?;
        Ok(Approved::Published { offers_new_number: report.offers_new_number })
    }

    /// Adds a certificate with its proof to what is published, until the same end. Publishes nothing, and returns false, if the
    /// profile is hidden or discreet, or if anything else would change with it.
    pub(crate) async fn add_certificate(&self, certificate: &Credential) -> Result<bool, Error> {
        self.add_certificates(std::slice::from_ref(certificate)).await
    }

    /// The same for several of one issuer.
    pub(crate) async fn add_certificates(&self, certificates: &[Credential]) -> Result<bool, Error> {
        let mut skills: Vec<SkillId> = Vec::new();
        for certificate in certificates {
            skills.extend(
                certificate.skills().into_iter().map(|one| one.skill).chain(certificate.name_claim()),
            );
        }
        let (Some(lease_ms), Some(issuer)) = (
            self.lease_for_update(&skills, &[]).await?,
            certificates.first().and_then(Credential::issuer_did),
        ) else {
            return Ok(false);
        };
        self.client.call(AddIssuer(issuer.clone())).await?;
        self.deposit(Publish { lease_ms, ..Publish::default() }).await?;
        Ok(true)
    }

    /// The same for saved answers to the skills checklist.
    #[doc(hidden)]
    pub async fn add_answers(&self, answers: &SaveAnswers) -> Result<bool, Error> {
        let [yes, no] =
            [&answers.yes, &answers.no].map(|all| Vec::from_iter(all.iter().map(|one| one.skill.clone())));
        let Some(lease_ms) = self.lease_for_update(&yes, &no).await? else { return Ok(false) };
        self.deposit(Publish { lease_ms, ..Publish::default() }).await?;
        Ok(true)
    }

    /// The time that the publication has left, if publishing now would change these claims and nothing else.
    async fn lease_for_update(&self, added: &[SkillId], removed: &[SkillId]) -> Result<Option<u64>, Error> {
        if !self.client.hub().deliver_series().await?.rules_out_hiding() {
            return Err(Error::new(Exit::Network, "your hub was not reached", "try again later"));
        }
        let (state, until) =
            (self.client.call(GetPublication).await?, self.client.admin().status().await?.published_until);
        let lease_ms = until.map_or(0, |until| until.since_ms(crate::clock::now()));
        let (Some(published), Some(draft)) = (&state.published, self.review(None, Vec::new()).await?) else {
            return Ok(None);
        };
        let is_expected = |change: &Change| match change {
            Change::Added(id) | Change::Altered(id) => added.contains(id),
            Change::Removed(id) => removed.contains(id),
            _ => false,
        };
        let has_proof = |id: &SkillId| draft.content.claim(id).is_some_and(|claim| claim.proof().is_some());
        let keeps_proofs =
            published.claims().iter().all(|claim| claim.proof().is_none() || has_proof(claim.skill()));
        let has_effect = match added {
            [] => !removed.is_empty(),
            _ => added.iter().any(|id| draft.content.claim(id).is_some()),
        };
        let is_safe = keeps_proofs
            && has_effect
            && state.crowded_out.iter().all(|id| added.contains(id) || draft.content.claim(id).is_none())
            && self.edits(&state).await?.iter().all(is_expected)
            && state.obstacle.is_none()
            && lease_ms >= LEASE_MIN_MS
            && !self.client.privacy().is_discreet().await?;
        Ok(is_safe.then_some(lease_ms))
    }

    /// The edits that are not published yet. Empty if nothing is published.
    #[doc(hidden)]
    pub async fn changes(&self, state: &PublicationState) -> Result<Vec<Change>, Error> {
        let Some(published) = &state.published else { return Ok(Vec::new()) };
        let review = || self.review_with(None, Vec::new(), Issuers::Proposed);
        let mut draft = review().await?;
        let is_backed = |id: &SkillId| {
            draft.as_ref().is_some_and(|draft| {
                draft.preview.content.claim(id).is_some_and(|one| one.backing().is_some())
            })
        };
        // An empty browser has no status lists yet, and a draft lacks the credentials that need one.
        if published.claims().iter().any(|claim| claim.backing().is_some() && !is_backed(claim.skill())) {
            self.client.wallet().refresh_stale().await?;
            draft = review().await?;
        }
        let mut changes = state.changes(draft.as_ref().map(|draft| &draft.preview.content));
        let lacks_proof = |id: &SkillId| {
            published.claim(id).is_some_and(|claim| claim.backing().is_some() && claim.proof().is_none())
        };
        // Unpublished, the successor of an expiring credential would not keep its claim in the profile.
        let is_renewed = |id: &SkillId| {
            let new = draft.as_ref().and_then(|draft| draft.preview.content.claim(id)?.backing());
            !state.expiring.is_empty()
                && published.claim(id).and_then(|claim| claim.backing()).is_some_and(|old| Some(old) != new)
        };
        let mut offers = draft.iter().flat_map(|draft| &draft.proof_offers);
        changes.extend(
            offers
                .any(|offer| {
                    offer.proven.iter().any(|id| (!offer.decided && lacks_proof(id)) || is_renewed(id))
                })
                .then_some(Change::Proofs),
        );
        // A preview without proofs lacks the claims of single-use copies.
        changes.retain(|change| match change {
            Change::Removed(id) | Change::Altered(id) => {
                published.claim(id).is_none_or(|claim| claim.proof().is_none())
            }
            _ => true,
        });
        Ok(changes)
    }

    /// The same without the offer of proofs.
    pub(super) async fn edits(&self, state: &PublicationState) -> Result<Vec<Change>, Error> {
        Ok(self.changes(state).await?.into_iter().filter(|change| *change != Change::Proofs).collect())
    }
}
