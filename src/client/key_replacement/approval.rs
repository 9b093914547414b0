//! The operator's part of a key's replacement, and how a hosted workspace follows it.
//!
//! A hosted workspace's next keys derive from the hub's root key. So the ruling alone determines them, also after a restore.

use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use knackmesh_protocol::{
    hub::{
        moderation::{Measure, Objection},
        succession::{self, Succession},
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    share::FolderKey,
};

use super::KeyRequest;
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        hub::SetHostedNode,
        workspace::{ListApprovedKeys, SetKeyRequest},
    },
    console::Decided,
    home::Keys,
    workspace::{Hosted, Hosting},
};

const CODE_PREFIX: &str = "key-";
const CHECKSUM_BYTES: usize = 4;

/// What one hub must know of new keys. None of it is secret.
#[derive(Debug, PartialEq, Eq)]
pub struct Proposal {
    hub: NodeId,
    root: PublicKey,
    node: PublicKey,
    folder: String,
}

impl Proposal {
    pub fn of(keys: &Keys, hub: &NodeId) -> Proposal {
        let folder = FolderKey::new(&keys.root, hub).name();
        Proposal { hub: hub.clone(), root: keys.root.public(), node: keys.node.public(), folder }
    }

    /// Its checksum covers the hub, since a mistyped or misdirected code would give the organisation to nobody.
    pub fn code(&self) -> String {
        let mut bytes =
            [&self.root.as_bytes()[..], &self.node.as_bytes()[..], self.folder.as_bytes()].concat();
        let checksum = Id::of(&[&bytes[..], self.hub.as_bytes()].concat());
        bytes.extend_from_slice(&checksum.0[..CHECKSUM_BYTES]);
        format!("{CODE_PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
    }

    pub fn parse(typed: &str, hub: &NodeId) -> Option<Proposal> {
        let code: String = typed.split_whitespace().collect();
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(code.strip_prefix(CODE_PREFIX)?).ok()?;
        let (root, rest) = bytes.split_first_chunk::<32>()?;
        let (node, rest) = rest.split_first_chunk::<32>()?;
        let folder = String::from_utf8(rest.split_last_chunk::<CHECKSUM_BYTES>()?.0.to_vec()).ok()?;
        let (root, node) = (PublicKey::from_bytes(*root), PublicKey::from_bytes(*node));
        Some(Proposal { hub: hub.clone(), root, node, folder }).filter(|read| read.code() == code)
    }
}

fn invalid(message: &str, hint: &str) -> Error {
    Error::new(Exit::Usage, message, hint).with_code(Code::KEY_CODE_INVALID)
}

#[knackmesh_macros::boxed]
impl Hosting<'_> {
    /// The owners' requests that wait for the operator.
    pub async fn key_requests(&self) -> Result<Vec<(Hosted, KeyRequest)>, Error> {
        let open = self.all().await?.into_iter().filter(|one| !one.is_closed);
        Ok(open.filter_map(|mut one| one.key_request.take().map(|request| (one, request))).collect())
    }

    /// The DID under which the directory knows a workspace.
    pub async fn did_of(&self, id: &str) -> Result<Did, Error> {
        let (own, approved) =
            (self.home_of(id)?.keys()?.root.did(), self.client.call(ListApprovedKeys {}).await?);
        let latest = succession::latest(&approved, &own).map(|one| one.new.clone());
        Ok(latest.unwrap_or(own))
    }

    /// The open workspace that has a DID, or gets it at its next start, with those keys.
    pub async fn workspace_of(&self, did: &Did) -> Result<Option<(Hosted, Keys)>, Error> {
        let approved = self.client.call(ListApprovedKeys {}).await?;
        Ok(self.all().await?.into_iter().filter(|one| !one.is_closed).find_map(|hosted| {
            let keys = self.key_chain(&hosted.id, &approved).ok()?.pop()?;
            (keys.root.did() == *did).then_some((hosted, keys))
        }))
    }

    /// Replaces an organisation's key, for good. One that this hub does not host sends a `code`.
    pub async fn replace_key(
        &self,
        by: &str,
        old: &Did,
        code: &str,
        is_lost: bool,
        reason: &str,
    ) -> Result<Decided, Error> {
        let (own, console) = (self.client.home()?.keys()?, self.client.console(by));
        // A key that was thought lost can turn out to be stolen.
        let approved = self.client.call(ListApprovedKeys {}).await?;
        if let Some(known) = approved.into_iter().find(|one| one.old == *old) {
            let again = Succession::new(known.old, known.new, known.node, known.folder, is_lost);
            return console.decide(Measure::ReplaceKey(again), reason, "", None).await;
        }
        let name = console.organisation(old.as_str()).await?.ok_or(Objection::Unknown)?.name;
        let (hub, hosted) = (NodeId::of(&own.node.public()), self.workspace_of(old).await?);
        let next = match &hosted {
            Some((_, keys)) if code.is_empty() => Proposal::of(&keys.successor(&own.root), &hub),
            Some((hosted, _)) if hosted.leaving.is_none() => {
                let message =
                    "this hub hosts that organisation, so the code comes from a copy of its workspace";
                return Err(invalid(message, "replace the key without a code"));
            }
            _ => Proposal::parse(code, &hub).ok_or_else(|| {
                let hint =
                    "the organisation gets it from `knack node replace-key --request`; give it with --code";
                invalid("the code is missing, incomplete, or for another hub", hint)
            })?,
        };
        let succession = Succession::new(old.clone(), next.root.did(), next.node, next.folder, is_lost);
        let decided = console.decide(Measure::ReplaceKey(succession), reason, &name, None).await?;
        if let Some((hosted, _)) = hosted {
            self.client.call(SetKeyRequest { id: hosted.id, request: None }).await?;
        }
        Ok(decided)
    }

    /// Closes a workspace's request, and tells its owners.
    pub async fn decline_key(&self, by: &str, did: &Did, reason: &str) -> Result<Decided, Error> {
        let asking = self.workspace_of(did).await?.filter(|(hosted, _)| hosted.key_request.is_some());
        let (hosted, _) = asking.ok_or(Objection::Unknown)?;
        let measure = Measure::Record("decline_key".to_owned());
        let decided = self.client.console(by).decide(measure, reason, &hosted.name, None).await?;
        let own = Client::open(self.home_of(&hosted.id)?.dir())?;
        self.client.call(SetKeyRequest { id: hosted.id, request: None }).await?;
        own.key_replacement().tell_owners("key-declined", reason).await?;
        Ok(decided)
    }

    /// The approved keys that a workspace's home lacks, oldest first.
    pub(crate) async fn pending_keys(&self, id: &str) -> Result<Vec<Keys>, Error> {
        let approved = self.client.call(ListApprovedKeys {}).await?;
        Ok(if approved.is_empty() { Vec::new() } else { self.key_chain(id, &approved)?.split_off(1) })
    }

    /// Gives a stopped workspace its approved keys, and registers its new node.
    pub(crate) async fn install_keys(&self, hosted: &mut Hosted) -> Result<(), Error> {
        let home = self.home_of(&hosted.id)?;
        for keys in self.pending_keys(&hosted.id).await? {
            home.replace_keys(&keys)?;
        }
        if home.former_keys()?.iter().any(|old| NodeId::of(&old.node.public()) == hosted.node) {
            hosted.node = NodeId::of(&home.keys()?.node.public());
            self.client.call(SetHostedNode { id: hosted.id.clone(), node: hosted.node.clone() }).await?;
        }
        Ok(())
    }

    /// The keys in a workspace's home, and then each approved successor.
    fn key_chain(&self, id: &str, approved: &[Succession]) -> Result<Vec<Keys>, Error> {
        let secret = self.client.home()?.keys()?.root;
        let next = |keys: &Keys| {
            let next = keys.successor(&secret);
            let did = next.root.did();
            approved.iter().any(|one| one.new == did).then_some(next)
        };
        Ok(std::iter::successors(Some(self.home_of(id)?.keys()?), next).collect())
    }
}
