//! The duty that mirrors partners' status lists, and tells partners when this hub's lists have changed.

use std::{collections::BTreeMap, time::Duration};

use futures::future::join_all;
use knackmesh_protocol::{
    hub::{
        mirror::{ListsWanted, tag_of},
        moderation::Partner,
        request::{Action, Response},
    },
    key::PublicKey,
    limits::{MIRROR_HUB_LISTS_MAX, MIRROR_PAGE_MAX},
    retrieval::Tag,
    time::Timestamp,
};
use tokio::time::Instant;
use tracing::debug;

use super::Console;
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{CountStatusChanges, GetMirroredTags, mirror::MirrorLists},
    },
    duties::Pass,
    hub::transport::unexpected,
    hub_settings::HubSettings,
};

/// Lists that are only signed again are not announced.
const EVERY: Duration = Duration::from_secs(6 * 3600);
/// A hub that does not follow this one announces nothing to it.
const ONE_WAY_EVERY: Duration = Duration::from_secs(3600);
const FIRST_RETRY: Duration = Duration::from_secs(60);
const AT_ONCE: usize = 16;
/// Partners that are asked for their copies of a silent hub's lists.
const STAND_INS: usize = 2;

/// The last exchange with each partner.
#[derive(Default)]
pub(crate) struct Exchanges(BTreeMap<PublicKey, Exchange>);

#[derive(Default)]
struct Exchange {
    /// The partner's directory and its count of changes.
    seen: (Option<Timestamp>, u64),
    /// This hub's count of changes, as far as the partner knows.
    told: u64,
    failures: u32,
    due: Option<Instant>,
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    pub(crate) async fn mirror_pass(self, pass: &mut Pass<'_>, state: &mut Exchanges) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        let partners: BTreeMap<PublicKey, Partner> =
            self.partners().await?.into_iter().filter_map(|one| Some((one.key()?, one))).collect();
        state.0.retain(|key, _| partners.contains_key(key));
        if partners.is_empty() {
            return Ok(());
        }
        let hubs = Vec::from_iter(partners.keys().copied());
        let (own, theirs) = self.client.call(CountStatusChanges { hubs }).await?;
        let mut due = Vec::new();
        for ((key, partner), changes) in partners.iter().zip(theirs) {
            let (last, seen) = (state.0.entry(*key).or_default(), (partner.issued, changes));
            let has_news = last.told != own;
            if last.seen != seen
                || (has_news && last.failures == 0)
                || last.due.is_none_or(|at| at <= Instant::now())
            {
                last.seen = seen;
                due.push((*key, has_news));
            }
        }
        let mut silent = Vec::new();
        for group in due.chunks(AT_ONCE) {
            let mut asking = Vec::new();
            for (key, has_news) in group {
                asking.push(self.pull_lists(*key, &partners[key], *has_news));
            }
            for ((key, _), outcome) in group.iter().zip(join_all(asking).await) {
                let last = state.0.entry(*key).or_default();
                let pause = if let Err(error) = outcome {
                    debug!(%error, partner = partners[key].name, "status lists were not exchanged");
                    silent.push(*key);
                    last.failures += 1;
                    FIRST_RETRY.saturating_mul(4_u32.saturating_pow(last.failures - 1)).min(EVERY)
                } else {
                    (last.told, last.failures) = (own, 0);
                    if partners[key].is_mutual { EVERY } else { ONE_WAY_EVERY }
                };
                last.due = Some(Instant::now() + pause);
            }
        }
        let answering =
            Vec::from_iter(state.0.iter().filter(|(_, last)| last.failures == 0).map(|(key, _)| *key));
        for key in silent {
            // Each attempt asks others, since not every partner follows that hub.
            let first = state.0[&key].failures as usize * STAND_INS;
            for at in first..first + STAND_INS.min(answering.len()) {
                if let Err(error) =
                    self.pull_lists(key, &partners[&answering[at % answering.len()]], false).await
                {
                    debug!(%error, "copies of status lists were not fetched");
                }
            }
        }
        pass.again_by(state.0.values().filter_map(|last| last.due).min());
        Ok(())
    }

    /// Fetches what this hub lacks of the lists of `hub`'s issuers.
    async fn pull_lists(self, hub: PublicKey, source: &Partner, has_news: bool) -> Result<(), Error> {
        let mut held: Vec<Tag> = match self.client.call(GetMirroredTags { hub }).await? {
            Some(Cbor(tags)) => tags,
            None if has_news => Vec::new(),
            None => return Ok(()),
        };
        let sender = source.key().ok_or_else(unexpected)?;
        for page in 0..MIRROR_HUB_LISTS_MAX / MIRROR_PAGE_MAX {
            let action = Action::StatusLists(ListsWanted::new(hub, held.clone(), has_news && page == 0));
            let Response::StatusLists { mut lists, more } = self.ask_partner(source, action).await? else {
                return Err(unexpected());
            };
            if lists.is_empty() {
                break;
            }
            lists.truncate(MIRROR_PAGE_MAX);
            held.extend(lists.iter().map(|text| tag_of(text)));
            self.client.call(MirrorLists { hub, sender, lists }).await?;
            if !more {
                break;
            }
        }
        Ok(())
    }
}
