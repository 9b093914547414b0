//! Status lists that hubs mirror for their partners, and their use by a holder.

use knackmesh_protocol::{key::PublicKey, retrieval::Tag, time::Timestamp};

use crate::api::{carried::Cbor, method::methods};

methods! {
    /// How often the lists of this hub's issuers have changed, and those of each of these partners.
    CountStatusChanges "mirror.changes" { hubs: Vec<PublicKey> } -> (u64, Vec<u64>) where Computer, WithoutIndex, Internal
        => |node, p| node.count_status_changes(&p.hubs);
    /// The tags of the lists that are held of a partner's issuers; `None` if it has no issuers.
    GetMirroredTags "mirror.tags" { hub: PublicKey } -> Option<Cbor<Vec<Tag>>> where Computer, WithoutIndex, Internal
        => |node, p| node.mirrored_tags(&p.hub);
    MirrorLists "mirror.take" { hub: PublicKey, sender: PublicKey, lists: Vec<String> } -> () where Computer, WithoutIndex, Internal
        => |node, p| node.mirror_lists(p);
    /// The members whose certificates soon stop verifying, with the issuer's name and the end.
    ListEndingStatuses "mirror.ending" { view: Option<PublicKey> } -> Vec<(PublicKey, String, Timestamp)> where Computer, WithoutIndex, Internal
        => |node, p| node.moderate(|hub, table| hub.ending_statuses(table, crate::clock::now(), p.view));
    /// The origins of the owner's hubs.
    ListMirrors "mirror.origins" {} -> Vec<String> => |home, _| home.hub_urls();
    /// The owner's credentials whose status at a hub is not fresh: the id, the text, and whether the hub or the issuer is one that she has chosen.
    ListStaleCredentials "mirror.stale" {} -> Vec<(String, String, bool)> => |home, _| Box::pin(home.stale_credentials()).await;
}
