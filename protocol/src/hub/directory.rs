//! A hub's directory: the organisations that its operator vouches for, and what the operator has barred.
//!
//! Specification: `spec/hub-directory.md`.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    str::FromStr,
};

use serde::{Deserialize, Serialize};

use crate::{
    career::NotAChoice,
    credential::{TrustEntry, TrustList},
    id::{Id, NodeId},
    key::{Did, PublicKey, SecretKey},
    limits::{
        DIRECTORY_BARRED_MAX, DIRECTORY_BYTES_MAX, DIRECTORY_DOMAIN_BYTES_MAX, DIRECTORY_DOMAINS_MAX,
        DIRECTORY_ORGANISATIONS_MAX, DIRECTORY_PARTNERS_MAX, DIRECTORY_REMOVED_MAX, DIRECTORY_TTL_MS,
        HEADER_VALUE_BYTES_MAX, HUB_TEXT_BYTES_MAX,
    },
    notice::Notice,
    signed::{Signed, Statement},
    time::Timestamp,
};

/// What a hub's operator says of organisations and postings. The hub's node key signs it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Directory {
    /// The hub's node key.
    pub hub: PublicKey,
    /// The hub's name.
    pub name: String,
    /// When it was signed. A later one replaces an earlier one.
    pub issued: Timestamp,
    /// Those that are confirmed or invited.
    pub organisations: Vec<Organisation>,
    /// What followers hide.
    pub blocklist: Blocklist,
    /// Issuers that the operator recognises besides the confirmed schools, or has named for licences.
    pub issuers: TrustList,
    /// The node keys of the hubs whose directories this one passes on.
    pub partners: Vec<PublicKey>,
    /// The node key of the association's workspace, to which licence checks are sealed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub office: Option<PublicKey>,
}

impl Statement for Directory {
    const DOMAIN: &'static str = "hub directory";
    const BYTES_MAX: usize = DIRECTORY_BYTES_MAX;

    fn signer(&self) -> PublicKey {
        self.hub
    }
}

/// An entry of a directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Encoded", into = "Encoded")]
pub struct Organisation {
    /// What signs its postings, requests and certificates.
    pub did: Did,
    /// Its name.
    pub name: String,
    /// What it is.
    pub kind: Kind,
    /// Whether the operator has confirmed the name. Otherwise it joined by an invitation, and states the name itself.
    pub confirmed: bool,
    /// A domain that the hub has found linked to the DID.
    pub domain: Option<String>,
    /// Since when it stands so.
    pub since: Timestamp,
    /// For whom it hires. A confirmed organisation that does reads members' profiles.
    pub hires: Hires,
    /// Those that it has proven, and those of the website and e-mail address with which it was confirmed. They show whom a
    /// member hides from, and vouch for nothing.
    pub domains: Vec<String>,
}

/// An entry on the wire, where `hires` is left out if its kind implies it.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Encoded {
    did: Did,
    name: String,
    kind: Kind,
    confirmed: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    domain: Option<String>,
    since: Timestamp,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    hires: Option<Hires>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    domains: Vec<String>,
}

impl From<Encoded> for Organisation {
    fn from(Encoded { did, name, kind, confirmed, domain, since, hires, domains }: Encoded) -> Self {
        Organisation {
            did,
            name,
            kind,
            confirmed,
            domain,
            since,
            hires: hires.unwrap_or(kind.hires()),
            domains,
        }
    }
}

impl From<Organisation> for Encoded {
    fn from(
        Organisation { did, name, kind, confirmed, domain, since, hires, domains }: Organisation,
    ) -> Self {
        let hires = (hires != kind.hires()).then_some(hires);
        Encoded { did, name, kind, confirmed, domain, since, hires, domains }
    }
}

knackmesh_base::choices! {
    /// For whom an organisation hires.
    Hires {
        /// For itself.
        Itself = "itself",
        /// For clients, whom a member cannot know.
        Agency = "agency",
        /// For nobody, so it reads no profile.
        No = "no",
    }
}

impl Kind {
    /// What holds until the operator says otherwise.
    pub fn hires(self) -> Hires {
        if self == Kind::Employer { Hires::Itself } else { Hires::No }
    }
}

/// What an organisation is to a hub.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// It hires.
    #[default]
    Employer,
    /// It issues certificates, which followers recognise once it is confirmed.
    School,
    /// It runs the hub, and is recognised for licences too.
    Association,
}

/// The senders and postings that a hub has barred.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Blocklist {
    /// Barred organisations and senders.
    pub barred: BTreeSet<Did>,
    /// The [digests](Blocklist::digests) of postings that were taken down, and those of hidden profiles and of
    /// barred names and domains.
    pub removed: BTreeSet<Id>,
}

impl Blocklist {
    /// What names a posting here: its key, and its title with its DID. Anybody can state a DID that is no `did:key`, so such a
    /// posting has only the first.
    pub fn digests(notice: &Notice) -> Vec<Id> {
        let title = format!("{} {}", notice.by(), notice.content().title().to_lowercase());
        let by_title = notice.is_vouched().then(|| Id::of(title.as_bytes()));
        [Id::of(notice.view().as_bytes())].into_iter().chain(by_title).collect()
    }

    /// What names a barred organisation's name here. Only its letters and digits count.
    pub fn name_digest(name: &str) -> Id {
        let letters: String = name.to_lowercase().chars().filter(|c| c.is_alphanumeric()).collect();
        Id::of(format!("name {letters}").as_bytes())
    }

    /// What names a barred organisation's domain here.
    pub fn domain_digest(domain: &str) -> Id {
        let domain = domain.to_lowercase();
        Id::of(format!("domain {}", domain.strip_prefix("www.").unwrap_or(&domain)).as_bytes())
    }

    /// The digests of the name that a posting states, and of each domain that its page is under.
    pub fn stated_digests(notice: &Notice) -> Vec<Id> {
        let address =
            notice.content().page().and_then(|page| page.split_once("://")).map_or("", |(_, rest)| rest);
        let authority = address.split(['/', '?', '#']).next().and_then(|all| all.rsplit('@').next());
        let host = authority.and_then(|host| host.split(':').next()).map(|host| host.trim_end_matches('.'));
        let domains = std::iter::successors(host, |host| host.split_once('.').map(|(_, parent)| parent));
        let name = notice.details().organisation.as_deref().map(Self::name_digest);
        name.into_iter().chain(domains.map(Self::domain_digest)).collect()
    }

    /// What names a hidden profile here.
    pub fn profile_digest(view: &PublicKey) -> Id {
        Id::of(&[b"profile ".as_slice(), view.as_bytes()].concat())
    }

    /// Whether a profile is left out of searches.
    pub fn hides(&self, view: &PublicKey) -> bool {
        !self.removed.is_empty() && self.removed.contains(&Self::profile_digest(view))
    }

    /// Whether a posting is hidden.
    pub fn blocks(&self, notice: &Notice) -> bool {
        let has_any = |digests: fn(&Notice) -> Vec<Id>| {
            !self.removed.is_empty() && digests(notice).iter().any(|id| self.removed.contains(id))
        };
        // The DID of an outside job's employer is made by a hub, so a barred organisation has another one there.
        self.barred.contains(notice.by())
            || has_any(Self::digests)
            || (notice.details().source.is_some() && has_any(Self::stated_digests))
    }
}

impl Directory {
    /// Whether it is within its bounds.
    pub fn is_legal(&self) -> bool {
        let is_fit = |one: &Organisation| {
            (1..=HEADER_VALUE_BYTES_MAX).contains(&one.name.len())
                && one.domains.len() <= DIRECTORY_DOMAINS_MAX
                && one
                    .domains
                    .iter()
                    .chain(&one.domain)
                    .all(|domain| domain.len() <= DIRECTORY_DOMAIN_BYTES_MAX)
        };
        self.name.len() <= HUB_TEXT_BYTES_MAX
            && self.organisations.len() <= DIRECTORY_ORGANISATIONS_MAX
            && self.organisations.iter().all(is_fit)
            && self.blocklist.barred.len() <= DIRECTORY_BARRED_MAX
            && self.blocklist.removed.len() <= DIRECTORY_REMOVED_MAX
            && self.partners.len() <= DIRECTORY_PARTNERS_MAX
    }

    /// From when it counts no more.
    pub fn expires(&self) -> Timestamp {
        self.issued.plus_ms(DIRECTORY_TTL_MS)
    }

    /// Whether it names an employer. Until it does, followers set no sender apart.
    pub fn has_employers(&self) -> bool {
        self.organisations.iter().any(|one| one.kind == Kind::Employer && one.confirmed)
    }

    /// The issuers that its followers recognise. An entry without a scope excludes statutory licences, except the association's.
    pub fn recognised(&self) -> TrustList {
        let mut list = self.issuers.clone();
        for one in self.organisations.iter().filter(|one| one.confirmed && one.kind != Kind::Employer) {
            if list.get(&one.did).is_none() {
                // A full list has to do without.
                let _ = list.add(
                    one.did.clone(),
                    TrustEntry { name: Some(one.name.clone()), ..TrustEntry::default() },
                );
            }
        }
        let is_association = |did: &Did| {
            self.organisations
                .iter()
                .any(|one| one.kind == Kind::Association && one.confirmed && one.did == *did)
        };
        let mut entries = BTreeMap::<Did, TrustEntry>::from(list);
        for (did, entry) in &mut entries {
            if entry.skills.is_empty() && !entry.distrusted && !is_association(did) {
                entry.skills.push(TrustEntry::ordinary());
            }
        }
        TrustList::try_from(entries).unwrap_or_default()
    }
}

/// An organisation's word that a key acts for it at one hub.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Introduction {
    /// The key of the organisation's DID.
    pub root: PublicKey,
    /// Its node key or view, or the key of one conversation.
    pub key: PublicKey,
    /// The hub that is told.
    pub hub: NodeId,
    /// The name that it states; empty for a conversation.
    pub name: String,
    /// The origin of its website; may be empty.
    pub website: String,
    /// Where it is reached; may be empty.
    pub contact: String,
}

impl Statement for Introduction {
    const DOMAIN: &'static str = "hub introduction";
    const BYTES_MAX: usize = 2048;

    fn signer(&self) -> PublicKey {
        self.root
    }
}

impl Introduction {
    /// Signs one. Of a text that is too long, nothing is stated.
    pub fn sign(root: &SecretKey, key: PublicKey, hub: NodeId, texts: [&str; 3]) -> Signed<Introduction> {
        let [name, website, contact] = texts
            .map(|text| if text.len() <= HEADER_VALUE_BYTES_MAX { text.to_owned() } else { String::new() });
        Signed::sign(Introduction { root: root.public(), key, hub, name, website, contact }, root)
    }

    pub(super) fn is_legal(&self) -> bool {
        [&self.name, &self.website, &self.contact].iter().all(|text| text.len() <= HEADER_VALUE_BYTES_MAX)
    }
}
