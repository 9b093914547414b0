//! Disclosure: whether, and with which credentials, an inquiry is answered. Consent decides, nothing else.

use std::collections::{BTreeMap, BTreeSet};

use super::{Change, Identity, Lent, Output, Peer, Wallet, contact::Contact};
use crate::{
    credential::{Credential, Known},
    id::{Id, NodeId},
    inquiry::{Disclosure, Inquiry},
    limits::{PRESENTATION_BYTES_MAX, PRESENTED_CREDENTIALS_MAX, STAPLED_BYTES_MAX, STAPLED_LISTS_MAX},
    message::Response,
    signed::Signed,
    skill::SkillId,
    summary::Opening,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};

impl Peer {
    /// Answers an inquiry, and keeps it for the holder where it is one to decide on.
    pub(super) fn inquired(
        &mut self,
        now: Timestamp,
        from: &Contact,
        inquiry: &Signed<Inquiry>,
        lent: &Lent<'_>,
    ) -> Response {
        if inquiry.body().invitation().is_some()
            && let Err(refusal) = self.invited(now, from, inquiry)
        {
            return Response::Refused(refusal);
        }
        self.disclose(now, &from.node, inquiry, lent)
    }

    /// A presentation where consent allows it at once; in every other case the same word, so that hidden, pending, declined
    /// and unknown cannot be told apart.
    pub(super) fn disclose(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        inquiry: &Signed<Inquiry>,
        lent: &Lent<'_>,
    ) -> Response {
        match self.try_disclose(now, from, inquiry, lent) {
            Some(disclosure) => Response::Disclosed(disclosure),
            None => Response::Received,
        }
    }

    fn try_disclose(
        &mut self,
        now: Timestamp,
        from: &NodeId,
        inquiry: &Signed<Inquiry>,
        lent: &Lent<'_>,
    ) -> Option<Disclosure> {
        let asked = inquiry.body();
        let publication = self.publication.as_ref()?;
        let consent = publication.consent.body();
        let about_us = asked.view() == consent.view() && asked.summary() == publication.summary.id();
        if !about_us || !asked.is_current(now) || !consent.covers(now) {
            return None;
        }
        // A host could read what is presented, and the holder has not been told of it.
        if asked.undertaking().host.is_some() {
            return None;
        }
        if !consent.present().allows(asked.organisation(&lent.verifier(now)).is_some()) {
            return None;
        }
        let answering = Answering {
            identity: &self.identity,
            wallet: lent.wallet,
            known: lent.known,
            vocabulary: lent.vocabulary,
        };
        let (mut disclosure, credentials) =
            answering.answer(now, inquiry, asked.skills(), &publication.openings)?;
        if asked.wants_log_proofs() {
            disclosure.log_proofs = credentials.iter().filter_map(|id| lent.wallet.log_proof(id)).collect();
        }
        self.outputs.push(Output::Persist(Change::Disclosed {
            seeker: asked.seeker(),
            purpose: asked.undertaking().purpose.clone(),
            contact: asked.undertaking().contact.clone(),
            retention_days: asked.undertaking().retention_days,
            node: from.clone(),
            credentials,
            at: now,
        }));
        Some(disclosure)
    }
}

/// What a home lends to answer an inquiry to which its owner has agreed.
pub struct Answering<'a> {
    /// Its keys.
    pub identity: &'a Identity,
    /// Its credentials.
    pub wallet: &'a dyn Wallet,
    /// The status lists that it knows, to be sent along.
    pub known: &'a Known,
    /// Names of skills.
    pub vocabulary: &'a Vocabulary,
}

impl Answering<'_> {
    /// Proves `skills`, as far as `openings` name credentials for them, and says which credentials that shows.
    pub fn answer(
        &self,
        now: Timestamp,
        inquiry: &Signed<Inquiry>,
        skills: &[SkillId],
        openings: &[Opening],
    ) -> Option<(Disclosure, Vec<Id>)> {
        self.answer_with_names(now, inquiry, skills, openings, &BTreeMap::new())
    }

    /// The same, with the name credential of each credential that is shown. `names` has them by the ids of those.
    pub fn answer_with_names(
        &self,
        now: Timestamp,
        inquiry: &Signed<Inquiry>,
        skills: &[SkillId],
        openings: &[Opening],
        names: &BTreeMap<Id, Credential>,
    ) -> Option<(Disclosure, Vec<Id>)> {
        let mut openings: Vec<Opening> =
            openings.iter().filter(|o| skills.contains(&o.skill)).cloned().collect();
        let ids: BTreeSet<Id> = openings.iter().map(|o| o.credential).collect();
        // A badge with a large picture in it does not fit, and keeps none of the others from being shown.
        let mut room = PRESENTATION_BYTES_MAX / 8 * 7;
        let mut fits = |credential: &Credential| match room.checked_sub(credential.text().len()) {
            Some(left) => {
                room = left;
                true
            }
            None => false,
        };
        let credentials: Vec<(Id, Credential)> = ids
            .into_iter()
            .filter_map(|id| Some((id, self.wallet.credential(&id)?)))
            .filter(|(_, credential)| fits(credential))
            .collect();
        openings.retain(|o| credentials.iter().any(|(id, _)| *id == o.credential));
        if openings.is_empty() {
            return None;
        }
        // Of a credential that allows it, nothing but the skills asked for is shown.
        let reduced: Vec<Credential> =
            credentials.iter().map(|(_, c)| c.disclosing(&c.stated_of(skills, self.vocabulary))).collect();
        let names = credentials.iter().filter_map(|(id, _)| names.get(id)).filter(|name| fits(name));
        let names = names.take(PRESENTED_CREDENTIALS_MAX.saturating_sub(reduced.len()));
        let shown: Vec<&Credential> = reduced.iter().chain(names).collect();
        // Any other opening of a credential implies that of its name.
        for (id, credential) in &credentials {
            let is_name = |o: &Opening| {
                licence::is_exact(&o.skill) && credential.skills().iter().all(|a| a.skill != o.skill)
            };
            if openings.iter().any(|o| o.credential == *id && !is_name(o)) {
                openings.retain(|o| o.credential != *id || !is_name(o));
            }
        }
        openings.retain(Opening::is_committed);
        let Identity { root, view, .. } = self.identity;
        let mut disclosure = Disclosure::answer(inquiry, root, view, &shown, openings, now).ok()?;
        let lists = &self.known.status_lists;
        let staples: BTreeSet<&str> = shown.iter().flat_map(|credential| credential.staples(lists)).collect();
        let mut room = STAPLED_BYTES_MAX;
        for text in staples.into_iter().take(STAPLED_LISTS_MAX) {
            // A list that does not fit is left out; the seeker can fetch it.
            if let Some(left) = room.checked_sub(text.len()) {
                room = left;
                disclosure.status_lists.push(text.to_owned());
            }
        }
        Some((disclosure, credentials.iter().map(|(id, _)| *id).collect()))
    }
}
