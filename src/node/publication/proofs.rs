//! Proofs from copies that the owner imported, and the keys that are used once.
//!
//! A copy of a credential is bound to a single-use key. It is never presented, and published once: whoever sees it twice
//! sees that both times it was the same person.

use knackmesh_protocol::{
    credential::{Credential, Securing},
    id::Id,
    key::Did,
    limits::SINGLE_USE_KEYS_MAX,
    published::{self, Attachable},
    summary::Content,
};

use crate::{
    api::{Error, Exit, publication::proofs::ProofOffer},
    clock::now,
    open_home::OpenHome,
    store::{KeptCopy, KeptCredential, records},
};

/// A credential that may be published, with the key that it is bound to.
pub(crate) struct Candidate {
    pub kept: KeptCredential,
    proof: Attachable,
    links: bool,
}

/// What was attached.
#[derive(Clone, Debug, Default)]
pub(crate) struct Attached {
    /// Copies that are used up by it.
    pub copies: Vec<Id>,
    /// Whether it links the pseudonym to something else.
    pub links: bool,
    /// What could not be attached, and why.
    pub left_out: Vec<String>,
    /// The issuers of fetched copies.
    pub offers: Vec<ProofOffer>,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// New keys, by their DIDs. What was given out is never given out again.
    #[operation(name = CreateSingleUseKeys)]
    pub(crate) fn single_use_keys(&mut self, count: u32) -> Result<Vec<Did>, Error> {
        let before = self.single_use_count()?;
        let after = before.saturating_add(count);
        if after > SINGLE_USE_KEYS_MAX {
            let message =
                format!("a home has at most {SINGLE_USE_KEYS_MAX} single-use keys, this one has {before}");
            return Err(Error::new(Exit::Usage, message, "ask for fewer"));
        }
        self.store.put(records::SINGLE_USE_KEYS, &after)?;
        self.store.flush()?;
        let (root, first) = (&self.identity.root, self.first_single_use_key());
        Ok((before..after).map(|n| root.single_use(first + n).did()).collect())
    }

    /// Which of the keys that were given out is the key of `subject`.
    pub(crate) fn single_use_index(&self, subject: &Did) -> Result<Option<u32>, Error> {
        let (root, first) = (&self.identity.root, self.first_single_use_key());
        Ok((0..self.single_use_count()?).map(|n| first + n).find(|n| root.single_use(*n).did() == *subject))
    }

    fn first_single_use_key(&self) -> u32 {
        self.home.first_single_use_key(&self.identity.view.public())
    }

    fn single_use_count(&self) -> Result<u32, Error> {
        Ok(self.store.get(records::SINGLE_USE_KEYS)?.unwrap_or(0))
    }

    /// The credential as one that may be published; `None` when its form or its key does not allow it.
    pub(crate) fn candidate(&self, kept: &KeptCredential, credential: &Credential) -> Option<Candidate> {
        if !matches!(credential.securing(), Securing::SdJwt(_)) {
            return None;
        }
        let root = &self.identity.root;
        let (key, links) = match &kept.copy {
            Some(copy) => (root.single_use(copy.index), copy.used.is_some()),
            None => (root.clone(), true),
        };
        Some(Candidate {
            kept: kept.clone(),
            proof: Attachable::new(credential.clone(), key.into(), None),
            links,
        })
    }

    /// Attaches imported copies to the claims of `content`: unused ones first, what links only where it is wanted.
    pub(crate) fn attach(
        &self,
        mut content: Content,
        candidates: &[Candidate],
        linkable: bool,
    ) -> (Content, Attached) {
        let mut attached = Attached::default();
        for links in [false, true].into_iter().take(1 + usize::from(linkable)) {
            let group: Vec<&Candidate> = candidates.iter().filter(|one| one.links == links).collect();
            let proofs: Vec<Attachable> = group.iter().map(|one| one.proof.clone()).collect();
            let used;
            (content, used) = published::attach(content, &proofs, &self.identity.view.public(), now());
            attached.links |= links && !used.is_empty();
            let copies = used.into_iter().map(|at| group[at]).filter(|one| one.kept.copy.is_some());
            attached.copies.extend(copies.map(|one| one.proof.credential.id()));
        }
        (content, attached)
    }

    /// Why each claim without a proof has none.
    pub(crate) fn unattached(
        &self,
        content: &Content,
        candidates: &[Candidate],
        offers: &[ProofOffer],
        linkable: bool,
    ) -> Vec<String> {
        let mut reasons = Vec::new();
        for claim in content.claims().iter().filter(|claim| claim.proof().is_none()) {
            let label = self.vocabulary.display_name(claim.skill());
            let provers = || candidates.iter().filter(|one| one.proof.provable(content).contains(&claim));
            let by_linking = !linkable && provers().any(|one| one.links);
            let reason = match (claim.backing(), by_linking) {
                (None, _) if !offers.is_empty() => continue,
                (None, _) => "no credential backs it",
                // The offers say what becomes of these.
                (Some(backing), _)
                    if offers.iter().any(|one| one.has_copies && one.issuer == backing.issuer) =>
                {
                    continue;
                }
                _ if provers().any(|one| linkable || !one.links) => "the summary has no room for it",
                (Some(_), true) => {
                    "its copies are used, or bound to your DID: --linkable would attach one anyway"
                }
                (Some(_), false)
                    if candidates
                        .iter()
                        .any(|c| c.proof.credential.name_claim().as_ref() == Some(claim.skill())) =>
                {
                    "a credential's name is proven by presenting the credential"
                }
                (Some(_), false) => {
                    "its issuer has sent no unused copy; your node asks for one, or see `knack credential keys`"
                }
            };
            reasons.push(format!("{label}: no proof attached: {reason}"));
        }
        reasons
    }

    /// Remembers that copies are used, before anybody can see them.
    pub(crate) fn use_up(&self, copies: &[Id]) -> Result<(), Error> {
        for id in copies {
            if let Some(mut kept) = self.store.credential(id)? {
                kept.copy = kept.copy.map(|copy| KeptCopy { used: Some(now()), ..copy });
                self.store.put_credential(id, &kept)?;
            }
        }
        self.store.flush()?;
        Ok(())
    }
}
