//! What a publication should say now: what its owner approved, as far as her credentials still back it.
//!
//! A revision never adds a claim that she did not publish, and keeps the publication's end and audience.

use std::{collections::BTreeSet, time::SystemTime};

use knackmesh_protocol::{
    consent::{Present, Readers},
    credential::Credential,
    former::{self, Format2},
    id::{Id, NodeId},
    key::PublicKey,
    limits::{CLOCK_SKEW_MAX_MS, WALLET_DIGEST_AGE_MAX_MS},
    peer::Publication,
    skill::SkillId,
    summary::{Content, Opening},
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        publication::visibility::{Grant, stored_readers},
    },
    clock::now,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const APPROVED: Key<Approved> = records::APPROVED.of();
const DAY_MS: u64 = 24 * 3600 * 1000;

/// What the owner last published. It is stored from the first revision, or its expiry, until she publishes again.
#[derive(Serialize, Deserialize)]
struct Approved {
    /// The format of `content`; absent for format 1.
    #[serde(default)]
    format: Option<Format2>,
    view: PublicKey,
    is_discreet: bool,
    content: Content,
    openings: Vec<Opening>,
    /// Claims that the current version of their credential does not state.
    lost: BTreeSet<SkillId>,
    /// If she published in format 1: her own claims for which it had no room, as they were before her next edit.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    crowded_out: Option<BTreeSet<SkillId>>,
    /// Set while nothing is left to publish.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pause: Option<Pause>,
}

/// For whom, and until when, something is published.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Scope {
    pub end: Timestamp,
    pub present: Present,
    /// Empty for a direct publication.
    pub hubs: Vec<NodeId>,
    #[serde(alias = "members_only", deserialize_with = "stored_readers")]
    pub readers: Readers,
    #[serde(default)]
    pub has_card: bool,
    #[serde(default)]
    pub is_reviewed: bool,
}

impl Scope {
    pub(crate) fn grant(&self) -> Grant {
        Grant { readers: self.readers, has_card: self.has_card, is_reviewed: self.is_reviewed }
    }
}

/// A withdrawal that the owner did not ask for.
#[derive(Serialize, Deserialize)]
pub(crate) struct Pause {
    pub scope: Scope,
    pub since: Timestamp,
    /// The view's greatest sequence after it. A greater one means that she has published or withdrawn elsewhere.
    pub ceiling: u64,
}

pub(crate) struct Revision {
    /// `None` if nothing is left.
    pub content: Option<Content>,
    pub openings: Vec<Opening>,
    /// The titles of the credentials that have ended.
    removed: BTreeSet<String>,
    approved: Approved,
}

/// A review that found nothing, and what it depends on.
#[derive(Clone, Copy)]
pub(crate) struct Reviewed {
    summary: Option<Id>,
    /// When a document or a status list was last fetched.
    fetched: Option<SystemTime>,
    until: Timestamp,
}

impl OpenHome {
    /// What to publish instead of `live`, or after a pause. Cheap while nothing has changed.
    pub(crate) async fn revision(&mut self, live: Option<&Publication>) -> Result<Option<Revision>, Error> {
        let summary = live.map(|one| one.summary.id());
        let fetched = std::fs::metadata(self.home.cache()).and_then(|folder| folder.modified()).ok();
        if self
            .reviewed
            .is_some_and(|last| (last.summary, last.fetched) == (summary, fetched) && now() < last.until)
        {
            return Ok(None);
        }
        let Some(approved) = self.approved(live)? else { return Ok(None) };
        let published = live.map(|one| self.published_content(one)).transpose()?;
        let before = live.map_or(&[][..], |one| &one.openings[..]);
        let (revision, current_until) = self.revise(approved, published, before).await?;
        let is_too_wide = live.map_or(Ok(false), |one| self.is_too_wide(one))?;
        let Some(until) = current_until.filter(|_| !is_too_wide) else { return Ok(Some(revision)) };
        self.reviewed = Some(Reviewed { summary, fetched, until });
        Ok(None)
    }

    /// What a renewal of the last series says.
    pub(crate) async fn revision_for_renewal(&mut self) -> Result<Option<Revision>, Error> {
        let approved = self.approved(self.store.published()?.publication.as_deref())?;
        let (Some(approved), true) = (approved, self.renewal()?.is_possible) else { return Ok(None) };
        let signed = self.store.leases()?.first().map(|leases| leases.first().content().clone());
        Ok(Some(self.revise(approved, signed, &[]).await?.0))
    }

    /// If the result is what is `published`, with the openings `before`, also returns until when that holds.
    async fn revise(
        &mut self,
        mut approved: Approved,
        published: Option<Content>,
        before: &[Opening],
    ) -> Result<(Revision, Option<Timestamp>), Error> {
        let shown_too_much = self.narrow(&mut approved)?;
        let all = self.with_chosen_copies(approved.content.clone(), &approved.openings)?;
        let mut ended = self.backers(&all, &approved.openings)?;
        let credentials: Vec<Credential> = ended.iter().map(|backer| backer.credential.clone()).collect();
        self.recall(&credentials).await?;
        ended.retain(|backer| self.has_ended(&backer.credential));

        // A self-declared remainder of a backed claim does not count.
        let is_published = |skill: &SkillId| {
            let claims = published.as_ref().and_then(|one| one.claim(skill)).zip(all.claim(skill));
            claims.is_some_and(|(now, approved)| now.backing().is_some() || approved.backing().is_none())
        };
        // A claim that a series has dropped ahead of its expiry still has its opening.
        let returns = |skill: &SkillId| {
            let opening = approved.openings.iter().find(|one| one.skill == *skill && !before.contains(one));
            credentials
                .iter()
                .any(|one| opening.is_some_and(|of| of.credential == one.id()) && self.is_in_force(one))
        };
        let skills = || all.claims().iter().map(|claim| claim.skill());
        let mut out = approved.lost.clone();
        out.extend(ended.iter().flat_map(|backer| backer.skills.iter().cloned()));
        out.extend(skills().filter(|skill| !is_published(skill) && !returns(skill)).cloned());

        let is_current = !shown_too_much
            && skills().all(|skill| is_published(skill) != out.contains(skill))
            && before.iter().all(|opening| approved.openings.contains(opening));
        let expiries = credentials.iter().filter_map(Credential::valid_until).filter(|at| now() <= *at);
        let until = expiries.fold(now().plus_ms(WALLET_DIGEST_AGE_MAX_MS), Timestamp::min);
        let revision = Revision {
            content: all.without_backing(&out, &self.claimed()?, &self.vocabulary).ok(),
            openings: approved.openings.iter().filter(|one| !out.contains(&one.skill)).cloned().collect(),
            removed: ended.into_iter().map(|backer| backer.name).collect(),
            approved,
        };
        Ok((revision, is_current.then_some(until)))
    }

    /// Takes out what she has decided against since: issuers and names that she hides from, and fields that are not for
    /// everybody. Says whether there was any. None returns without the preview.
    fn narrow(&self, approved: &mut Approved) -> Result<bool, Error> {
        let mut withheld = self.withheld_claims(&approved.content, &approved.openings)?;
        withheld.retain(|skill| !approved.lost.contains(skill));
        let (mut particulars, mut list) =
            (approved.content.particulars().clone(), approved.content.word_list().clone());
        let visibility = self.visibility()?;
        let unticked = visibility.remove_unticked(&mut particulars, &mut list);
        // A profile for employers has all fields, also after she has chosen everybody for the next one.
        let is_public =
            self.stored_series()?.series.is_none_or(|series| series.readers == Readers::Everybody);
        let has_unticked = is_public && !unticked.is_empty();
        if has_unticked {
            let rest = approved.content.with_particulars(particulars);
            approved.content = rest.map_err(|_| StoreError::Entry("settings"))?.with_word_list(list);
        }
        let mut list = approved.content.word_list().clone();
        self.remove_hidden_names(&mut list, &visibility);
        let has_names = list != *approved.content.word_list();
        if has_names {
            approved.content = approved.content.clone().with_word_list(list);
        }
        if withheld.is_empty() {
            return Ok(has_unticked || has_names);
        }
        match approved.content.self_declaring(&withheld, &self.vocabulary) {
            Ok(content) => approved.content = content,
            // It has nothing but the titles of such credentials.
            Err(_) => approved.lost.extend(withheld.iter().cloned()),
        }
        for opening in approved.openings.iter_mut().filter(|one| withheld.contains(&one.skill)) {
            *opening = opening.clone().uncommitted();
        }
        Ok(true)
    }

    /// An unknown status is not enough for a claim to return, and neither is a last day.
    fn is_in_force(&self, credential: &Credential) -> bool {
        credential.valid_until().is_none_or(|until| now().plus_ms(DAY_MS) < until)
            && credential.clone().verified(&self.verifier()).is_ok()
    }

    /// Keeps what a later revision needs to bring claims back.
    pub(crate) fn note_revision(&self, revision: &Revision) -> Result<(), Error> {
        // It may have ended because it was replaced, so its issuer is asked now.
        for opening in revision.approved.openings.iter().filter(|one| !revision.openings.contains(one)) {
            self.change_copies(opening.credential, |one| {
                one.checked = one.checked.map(|at| at.minus_ms(DAY_MS))
            })?;
        }
        self.store.put(records::REMOVED_CLAIMS, &revision.removed)?;
        Ok(self.store.put(APPROVED, &revision.approved)?)
    }

    /// Has the published claims of `old` rest on its new version. The next revision signs that.
    pub(crate) fn move_claims(&mut self, old: &Credential, new: &Credential) -> Result<(), Error> {
        let Some(mut approved) = self.approved(self.store.published()?.publication.as_deref())? else {
            return Ok(());
        };
        let stated = |credential: &Credential, skill: &SkillId| {
            let achieved =
                credential.skills().into_iter().find(|one| one.known_by(&self.vocabulary) == *skill);
            let level =
                achieved.map(|one| one.level).or(credential.name_ids().contains(skill).then_some(None));
            level.map(|level| (level, credential.tier()))
        };
        for Opening { skill, .. } in approved.openings.iter().filter(|one| one.credential == old.id()) {
            if stated(old, skill) != stated(new, skill) {
                approved.lost.insert(skill.clone());
            }
        }
        let moved = approved.content.with_version(&mut approved.openings, old.id(), new, &self.identity.view);
        approved.content = moved.map_err(|_| StoreError::Entry("settings"))?;
        self.reviewed = None;
        Ok(self.store.put(APPROVED, &approved)?)
    }

    /// The pause that may still end. A restored home cannot know whether its owner has withdrawn since.
    pub(crate) fn publication_pause(&self) -> Result<Option<Pause>, Error> {
        let Some(pause) = self.approved(None)?.and_then(|approved| approved.pause) else { return Ok(None) };
        let is_restored = self.store.restored()?.is_some_and(|restored| restored.at >= pause.since);
        Ok((!is_restored && pause.scope.end.since_ms(now()) > CLOCK_SKEW_MAX_MS).then_some(pause))
    }

    pub(crate) fn set_publication_pause(&self, pause: Option<Pause>) -> Result<(), Error> {
        let Some(approved) = self.approved(None)? else { return Ok(()) };
        Ok(self.store.put(APPROVED, &Approved { pause, ..approved })?)
    }

    /// Keeps the content of a series that has expired, for its renewal.
    pub(crate) fn keep_expired_series(&self) -> Result<(), StoreError> {
        let expired = self.store.published()?.publication;
        let Some(expired) = expired.filter(|one| one.is_series() && one.summary.body().expires() <= now())
        else {
            return Ok(());
        };
        self.approved(Some(&*expired))?.map_or(Ok(()), |approved| self.store.put(APPROVED, &approved))
    }

    pub(super) fn has_approved(&self) -> Result<bool, StoreError> {
        Ok(self.store.published()?.publication.is_some() || self.approved(None)?.is_some())
    }

    pub(crate) fn forget_approved(&self) -> Result<(), StoreError> {
        self.store.remove(APPROVED)
    }

    /// The own claims for which the last publication had no room, and the draft has. They are no edit of the owner's.
    pub(super) fn crowded_out(
        &self,
        publication: Option<&Publication>,
    ) -> Result<BTreeSet<SkillId>, StoreError> {
        Ok(self.approved(publication)?.and_then(|approved| approved.crowded_out).unwrap_or_default())
    }

    /// Before an edit of the profile, so that a new claim does not count among them.
    pub(super) fn keep_crowded_out(&self) -> Result<(), StoreError> {
        let approved = self.approved(self.store.published()?.publication.as_deref())?;
        approved.filter(|one| one.crowded_out.is_some()).map_or(Ok(()), |one| self.store.put(APPROVED, &one))
    }

    fn crowded_out_of(&self, content: &Content) -> Result<BTreeSet<SkillId>, StoreError> {
        Ok(former::summary::crowded_out(content, self.claimed()?.into_keys().collect()))
    }

    /// What is stored, or else the publication as it began.
    fn approved(&self, publication: Option<&Publication>) -> Result<Option<Approved>, StoreError> {
        let (view, is_discreet) = (self.identity.view.public(), self.is_discreet()?);
        let stored = self.store.get(APPROVED)?;
        let mut stored = stored.filter(|one| (one.view, one.is_discreet) == (view, is_discreet));
        if let Some(old) = stored.as_mut().filter(|one| one.format.is_none()) {
            let lifted = former::summary::lift_content(old.content.clone());
            old.content = lifted.map_err(|_| StoreError::Entry("settings"))?;
            (old.format, old.crowded_out) = (Some(Format2), Some(self.crowded_out_of(&old.content)?));
        }
        let Some(publication) = publication.filter(|_| stored.is_none()) else { return Ok(stored) };
        let leases = self.staged_leases(publication)?;
        let content = leases.as_ref().map_or(publication.summary.body(), |all| all.first()).content().clone();
        let openings = publication.openings.clone();
        let is_lifted = former::summary::is_lifted(&publication.summary);
        let crowded_out = is_lifted.then(|| self.crowded_out_of(&content)).transpose()?;
        Ok(Some(Approved {
            format: Some(Format2),
            view,
            is_discreet,
            content,
            openings,
            lost: BTreeSet::new(),
            crowded_out,
            pause: None,
        }))
    }
}
