//! Whom the hide list covers, as far as this home knows: senders, posters, and the issuers of the owner's certificates.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::Credential,
    hub::{
        audience::{Hidden, HideList, Identity},
        directory::{Hires, Organisation},
        succession,
    },
    inquiry::Inquiry,
    key::Did,
    limits::HIDDEN_MAX,
    skill::SkillId,
    summary::{Content, Opening},
    text::shown,
    time::Timestamp,
    titles::Employers,
};

use crate::{
    api::{
        Error,
        publication::visibility::{HiddenMatch, HideOffer, HideReason, Visibility, Withheld},
    },
    open_home::OpenHome,
};

/// Decides for each credential of a draft whether it is withheld, and remembers those of hidden issuers.
pub(crate) struct Withholding<'v> {
    visibility: &'v Visibility,
    issuers: BTreeMap<(Did, String), bool>,
    pub(super) rows: Vec<Withheld>,
}

impl<'v> Withholding<'v> {
    pub(crate) fn new(visibility: &'v Visibility) -> Self {
        Withholding { visibility, issuers: BTreeMap::new(), rows: Vec::new() }
    }

    pub(super) fn hides_from_issuer(&mut self, home: &OpenHome, credential: &Credential) -> bool {
        let Some(issuer) = credential.issuer_did().filter(|_| !self.visibility.hidden.is_empty()) else {
            return false;
        };
        let (visibility, name) = (self.visibility, credential.issuer_name().unwrap_or_default());
        let known = self.issuers.entry((issuer.clone(), name.clone()));
        *known.or_insert_with(|| home.is_named(visibility, issuer, &name))
    }

    pub(crate) fn withholds(&mut self, home: &OpenHome, credential: &Credential) -> bool {
        if !self.hides_from_issuer(home, credential) {
            return false;
        }
        let is_shown = self.visibility.shown_anyway.contains(&credential.id());
        let stated = credential.issuer_name();
        let name = credential.issuer_did().and_then(|did| home.party(did, stated.as_deref()).name);
        self.rows.push(Withheld {
            credential: credential.id(),
            title: shown(&credential.title()),
            issuer: name.unwrap_or_else(|| shown(credential.issuer())),
            shown: is_shown,
        });
        !is_shown
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// An organisation by all of its keys, by what the directories say, and by the name and domains that it states.
    fn identity_of(&self, did: &Did, stated: &str, mut domains: Vec<String>) -> Identity {
        let vouching = self.vouching();
        let (all, listed) = (&vouching.merged.successions, &vouching.merged.organisations);
        let latest =
            |did: &Did| succession::latest(all, did).map_or_else(|| did.clone(), |one| one.new.clone());
        let current = latest(did);
        let earlier =
            BTreeSet::from_iter(all.iter().map(|one| one.old.clone()).filter(|old| latest(old) == current));
        let mut names = BTreeSet::from([stated.to_owned()]);
        for did in earlier.iter().chain([&current]) {
            let party = self.party(did, None);
            // Any `did:web` below a domain points there, whoever controls it.
            let host = did.as_str().strip_prefix("did:web:").and_then(|rest| rest.split([':', '%']).next());
            domains.extend(party.domain.into_iter().chain(host.map(str::to_owned)));
            domains.extend(listed.get(did).into_iter().flat_map(|one| one.domains.iter().cloned()));
            names.extend(party.name.into_iter().chain(listed.get(did).map(|one| one.name.clone())));
        }
        let hires = listed.get(&current).map_or(Hires::Itself, |one| one.hires);
        Identity { did: current, earlier, names, domains, hires }
    }

    /// Whether an entry of the hide list means an issuer.
    fn is_named(&self, visibility: &Visibility, issuer: &Did, stated: &str) -> bool {
        !visibility.hidden.is_empty()
            && self.list_of(visibility, Timestamp::EPOCH).names(&self.identity_of(issuer, stated, Vec::new()))
    }

    /// The entries of the hide list that mean one of these issuers of the owner's credentials.
    #[operation(name = ListHiddenIssuers)]
    pub(crate) fn hidden_issuers(&self, issuers: Vec<Did>) -> Result<Vec<String>, Error> {
        let list = self.list_of(&self.visibility()?, Timestamp::EPOCH);
        if list.entries.is_empty() {
            return Ok(Vec::new());
        }
        let (own, mut identities) = (self.own()?, Vec::new());
        for issuer in BTreeSet::from_iter(issuers) {
            let mut identity = self.identity_of(&issuer, "", Vec::new());
            let issued = own.iter().filter(|(_, one)| one.issuer_did() == Some(&issuer));
            identity.names.extend(issued.filter_map(|(_, one)| one.issuer_name()));
            identities.push(identity);
        }
        let is_meant = |entry: &&Hidden| {
            let alone = HideList { entries: vec![(*entry).clone()], ..list.clone() };
            identities.iter().any(|whom| alone.names(whom))
        };
        Ok(list.entries.iter().filter(is_meant).map(Hidden::to_string).collect())
    }

    /// Whether the owner hides from an organisation, or from agencies and it is one. `website` is the one that it states.
    #[operation]
    pub(crate) fn hides_from(&self, did: &Did, name: &str, website: &str) -> Result<bool, Error> {
        let mut list = self.list_of(&self.visibility()?, Timestamp::EPOCH);
        // A block list of an earlier release says nothing of agencies.
        list.allows_agencies |= !self.has_chosen_visibility()?;
        Ok(!list.entries.is_empty() && list.covers(&self.identity_of(did, name, hosts(website))))
    }

    /// Whether a request is from an organisation that she hides from, by all that it says of itself. Her hub knows less.
    /// `issuer` has vouched for the sender.
    pub(crate) fn hides_from_sender(&self, inquiry: &Inquiry, issuer: Option<&Did>) -> Result<bool, Error> {
        let (visibility, did, terms) = (self.visibility()?, inquiry.seeker().did(), inquiry.undertaking());
        // An employer answers her own application with a request.
        if visibility.hidden.is_empty()
            || (terms.is_application() && self.applications(false)?.iter().any(|one| one.by == did))
        {
            return Ok(false);
        }
        let job = inquiry.invitation().map(|invitation| &invitation.job);
        let (name, website) = job.map_or(("", ""), |job| (job.employer.as_str(), job.website.as_str()));
        let places = [website, terms.contact.as_str(), terms.host.as_deref().unwrap_or_default()].join(" ");
        Ok(issuer.is_some_and(|issuer| self.is_named(&visibility, issuer, ""))
            || self.hides_from(&did, name, &places)?)
    }

    /// The claims of a signed content that name an issuer that she hides from, and whose credential she has not ticked.
    pub(super) fn withheld_claims(
        &self,
        content: &Content,
        openings: &[Opening],
    ) -> Result<BTreeSet<SkillId>, Error> {
        let (visibility, mut skills) = (self.visibility()?, BTreeSet::new());
        if visibility.hidden.is_empty() {
            return Ok(skills);
        }
        let mut withholding = Withholding::new(&visibility);
        for claim in content.claims() {
            let Some(backing) = claim.backing() else { continue };
            let opening = openings.iter().find(|one| one.skill == *claim.skill());
            let is_withheld = match opening.map(|one| self.parsed(&one.credential)).transpose()?.flatten() {
                Some(credential) => withholding.withholds(self, &credential),
                None => self.is_named(&visibility, &backing.issuer, ""),
            };
            skills.extend(is_withheld.then(|| claim.skill().clone()));
        }
        Ok(skills)
    }

    /// What a form offers for the hide list, without what it covers already.
    #[operation(name = ListHideOffers)]
    pub(crate) fn hide_offers(&self, employers: Employers) -> Result<Vec<HideOffer>, Error> {
        let (mut known, mut offers) = (self.visibility()?, Vec::new());
        // She has seen these before, and what she left unticked stays so.
        let is_first = !self.has_chosen_visibility()?;
        let parsed = |name: String| Hidden::parse(&name).ok().map(|entry| (name, entry));
        let mut offer =
            |entry: Hidden, is_known: &dyn Fn(&Visibility) -> bool, why: HideReason, ticked: bool| {
                if known.hidden.len() < HIDDEN_MAX && !known.hidden.contains(&entry) && !is_known(&known) {
                    known.hidden.push(entry.clone());
                    offers.push(HideOffer { entry, why, ticked });
                }
            };
        let names =
            |name: &str, known: &Visibility| known.hidden.iter().any(|one| one.covers(None, name, &[]));
        for (name, entry) in employers.latest.into_iter().filter_map(parsed) {
            offer(entry, &|known| names(&name, known), HideReason::LatestEmployer, true);
        }
        let originals: Vec<Credential> = self.own()?.into_iter().map(|(_, original)| original).collect();
        let hiring = self.employers(&originals)?;
        for original in originals.iter().filter(|one| hiring.contains(one.issuer())) {
            let (Some(did), stated) = (original.issuer_did(), original.issuer_name()) else { continue };
            let Some(name) = self.party(did, stated.as_deref()).name else { continue };
            let is_known = |known: &Visibility| self.is_named(known, did, &name);
            let entry = Hidden::Organisation { did: did.clone(), name: name.clone() };
            offer(entry, &is_known, HideReason::Issuer, is_first);
        }
        for (name, entry) in employers.earlier.into_iter().filter_map(parsed) {
            offer(entry, &|known| names(&name, known), HideReason::EarlierEmployer, false);
        }
        Ok(offers)
    }

    /// Whom each entry means in the directories; nothing without a hub.
    #[operation]
    pub(crate) fn match_hidden(&self, entries: Vec<Hidden>) -> Result<Vec<HiddenMatch>, Error> {
        if entries.is_empty() || self.used_hubs()?.is_empty() {
            return Ok(Vec::new());
        }
        let vouching = self.vouching();
        let compare = |entry: Hidden| {
            let (mut listed, mut similar) = (Vec::new(), Vec::new());
            for one in vouching.merged.organisations.values() {
                let domains = Vec::from_iter(one.domains.iter().chain(&one.domain).cloned());
                if entry.covers(Some(&one.did), &one.name, &domains) {
                    listed.push(shown(&one.name));
                } else if one.hires != Hires::No && entry.resembles(&one.name) {
                    similar.push(Hidden::Organisation { did: one.did.clone(), name: shown(&one.name) });
                }
            }
            HiddenMatch { entry, listed, similar }
        };
        Ok(entries.into_iter().map(compare).collect())
    }

    /// Drops the exceptions that no entry needs, and the earlier ones that a new entry may mean.
    pub(super) fn prune_exceptions(&self, wanted: &mut Visibility) -> Result<(), Error> {
        let (held, vouching) = (self.visibility()?, self.vouching());
        let (entries, mut seen) = (&wanted.hidden, BTreeSet::new());
        wanted.not_meant.retain(|did| {
            let (name, is_earlier) =
                (vouching.merged.organisations.get(did).map(|one| &one.name), held.not_meant.contains(did));
            // An employer may be missing from the directories for a while.
            let may_mean = |entry: &Hidden| name.map_or(is_earlier, |name| entry.resembles(name));
            let is_overruled =
                is_earlier && entries.iter().any(|one| !held.hidden.contains(one) && may_mean(one));
            entries.iter().any(may_mean) && !is_overruled && seen.insert(did.clone())
        });
        Ok(())
    }

    /// The organisations in the directories whose name or domain contains `text`, as entries for the hide list.
    #[operation]
    pub(crate) fn find_organisations(&self, text: &str) -> Result<Vec<Hidden>, Error> {
        let (vouching, text) = (self.vouching(), text.trim().to_lowercase());
        let is_meant = |one: &&Organisation| {
            one.did.as_str().to_lowercase() == text
                || [&one.name].into_iter().chain(&one.domains).any(|own| own.to_lowercase().contains(&text))
        };
        let mut found: Vec<&Organisation> = vouching.merged.organisations.values().filter(is_meant).collect();
        found.sort_by_key(|&one| (one.hires == Hires::No, one.name.as_str()));
        let entry =
            |one: &Organisation| Hidden::Organisation { did: one.did.clone(), name: shown(&one.name) };
        Ok(found.into_iter().take(HIDDEN_MAX).map(entry).collect())
    }
}

/// All that looks like a host in addresses and contact details.
fn hosts(text: &str) -> Vec<String> {
    let parts = text.split(|c: char| !(c.is_alphanumeric() || "-.".contains(c)));
    parts.map(|host| host.trim_matches('.').to_lowercase()).filter(|host| host.contains('.')).collect()
}
