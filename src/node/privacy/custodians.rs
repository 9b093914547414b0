//! Who has the owner's data without an entry in the record of consent: schools, issuers, and employers who wrote to her.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    credential::Credential,
    forget::Forget,
    hub::{HubAddress, request::HostedIssuer},
    id::{Id, NodeId},
    letter::Tidings,
    limits::LETTER_DELIVERY_MS,
    text::shown,
    wire,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error,
        jobs::enrolments::EnrolmentState,
        privacy::{Custodian, Custody, Recipient},
        publication::proofs::Source,
    },
    clock::now,
    open_home::OpenHome,
    publication::consent::kept_until,
    store::{
        Thread,
        records::{self, Prefix},
    },
};

const FORMER: Prefix<Issuer> = records::FORMER_ISSUERS.of();

/// Who has issued a credential about the owner.
#[derive(Serialize, Deserialize)]
struct Issuer {
    did: String,
    name: Option<String>,
    source: Option<Source>,
    credential: Id,
}

/// One custodian for each node and key that it knows her by, or else for each issuer.
struct Custodians {
    profile: String,
    all: BTreeMap<(bool, String), Custodian>,
}

impl Custodians {
    /// `item` tells this piece of her data from a later one.
    fn add(
        &mut self,
        custody: Custody,
        (to, name): (&str, Option<String>),
        source: Option<Source>,
        item: Id,
    ) -> &mut Custodian {
        let place = source.as_ref().map_or_else(|| to.to_owned(), |source| source.node.to_string());
        let one = self.all.entry((custody.is_by_did(), place)).or_insert_with(|| Custodian {
            recipient: Recipient {
                profile: self.profile.clone(),
                to: shown(to),
                reachable: source.is_some(),
                knows_did: custody.is_by_did(),
                ..Recipient::default()
            },
            custody,
            source,
            request: Forget::new(Vec::new(), item),
        });
        one.custody = one.custody.max(custody);
        one.recipient.name = one.recipient.name.take().or(name.map(|name| shown(&name)));
        one.request.nonce = Id::of(&[one.request.nonce.0, item.0].concat());
        one
    }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// With the issuers that her hubs have named.
    #[operation(name = ListCustodians)]
    pub(crate) fn custodians(
        &self,
        hosted: Vec<(HubAddress, HostedIssuer)>,
    ) -> Result<Vec<Custodian>, Error> {
        let mut found = Custodians { profile: self.home.profile_file().name, all: BTreeMap::new() };
        let former = self.store.settings_under(FORMER)?.into_iter().map(|(_, one)| one);
        for one in self.issuers_of(|_| true)?.into_iter().chain(former) {
            found.add(Custody::Register, (one.did.as_str(), one.name), one.source, one.credential);
        }
        for one in self.enrolments()? {
            let custody = match one.state {
                EnrolmentState::Failed | EnrolmentState::Closed => continue,
                state if state.is_open() => Custody::Enrolment,
                _ => Custody::Register,
            };
            let (course, item) = (one.request.course, Id::of(&wire::encode(&one.request.since)));
            let source = Some(self.source_at(&one.node, Vec::new())?);
            let school = found.add(custody, (one.school.as_str(), one.school_name), source, item);
            school.request.courses.push(course);
        }
        for (_, thread) in self.store.inquiries.all(false)? {
            let Some(invitation) = thread.inquiry.body().invitation() else { continue };
            let route = self.store.inquiries.member_route(thread.inquiry.id())?;
            let hubs = route.map(|route| route.searcher_hubs).unwrap_or_default();
            let source = Some(self.source_at(&invitation.node, hubs)?);
            let custody = if has_reason(&thread) { Custody::Reason } else { Custody::Summary };
            let employer = thread.other().did();
            found.add(custody, (employer.as_str(), thread.stated_name()), source, thread.inquiry.id());
        }
        for (hub, one) in hosted {
            // Her hub asks about uncollected certificates, so that their issuer does not learn her DID.
            let item = Id::of(one.node.as_bytes());
            let source = one.collected.then(|| Source {
                node: one.node.clone(),
                addresses: Vec::new(),
                hubs: vec![hub],
            });
            let issuer = found.add(Custody::Register, (one.did.as_str(), Some(one.name)), source, item);
            issuer.recipient.reachable = true;
        }
        Ok(found.all.into_values().collect())
    }

    /// Call it before credentials are removed: their issuers still have her name and a check page.
    pub(crate) fn remember_issuers(&self, is_removed: impl Fn(&Id) -> bool) -> Result<(), Error> {
        for one in self.issuers_of(is_removed)? {
            let key = Id::of(&wire::encode(&(&one.did, one.source.as_ref().map(|source| &source.node))));
            self.store.put(&FORMER.at(key), &one)?;
        }
        Ok(())
    }

    fn issuers_of(&self, is_meant: impl Fn(&Id) -> bool) -> Result<Vec<Issuer>, Error> {
        let mut sources = BTreeMap::new();
        for check in self.version_checks(0)?.due.into_iter().filter(|check| check.reader.is_none()) {
            sources.extend(check.request.held.iter().map(|held| (held.version, check.source.clone())));
        }
        let (own, mut all) = (self.identity.root.did(), Vec::new());
        for id in self.store.credential_ids_about(&own)?.into_iter().filter(is_meant) {
            let credential = self.store.credential(&id)?.and_then(|kept| Credential::parse(&kept.text).ok());
            if let Some(one) = credential.filter(|one| one.issuer() != own.as_str()) {
                let (did, name) = (one.issuer().to_owned(), one.issuer_name());
                all.push(Issuer { did, name, source: sources.remove(&id), credential: id });
            }
        }
        Ok(all)
    }

    fn source_at(&self, node: &NodeId, hubs: Vec<NodeId>) -> Result<Source, Error> {
        let hubs = match hubs.is_empty() {
            true => self.hubs_of_node(node)?,
            false => hubs.into_iter().map(HubAddress::of).collect(),
        };
        Ok(Source { node: node.clone(), addresses: Vec::new(), hubs })
    }
}

/// Whether the employer may still have words with which she declined.
fn has_reason(thread: &Thread) -> bool {
    let days = thread.inquiry.body().undertaking().retention_days;
    thread.letters.iter().map(|letter| letter.body()).any(|letter| {
        matches!(letter.tidings(), Tidings::Declined { text } if !text.is_empty())
            && now() < kept_until(letter.written().plus_ms(LETTER_DELIVERY_MS), days)
    })
}
