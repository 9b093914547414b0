//! Keeping the members' profiles in an employer's lists current. Searches, lists and the duty all use [`Hubs::check_with`].

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use futures::future::join_all;
use knackmesh_protocol::{
    hub::request::{Action, Response},
    key::PublicKey,
    limits::{
        CONTROL_BYTES_MAX, HELD_PROFILES_EVERY_MS, HUB_OUTDATED_MAX, HUB_SUMMARIES_MAX,
        SUMMARY_ENVELOPE_BYTES_MAX,
    },
    signed::Signed,
    summary::Summary,
};
use tokio::time::timeout;
use tracing::warn;

use super::{
    Hubs,
    gateway::Gateway,
    reading::{Reader, Source},
};
use crate::{
    api::{
        Error,
        carried::Cbor,
        hub::{
            FollowProfiles, ForgetUnreadable, GetReadable, ListHeldProfiles,
            search::{Held, HubOutcome},
        },
    },
    duties::Pass,
};

/// How long a hub has to say whether some profiles still stand.
const LOOK_UP_WAIT: Duration = Duration::from_secs(3);

/// What hubs say of profiles that lists hold. The others stand.
#[derive(Default)]
pub(crate) struct Checked {
    pub gone: Vec<PublicKey>,
    /// Their hubs did not say.
    pub unchecked: Vec<PublicKey>,
}

/// What one hub has of some views.
struct LookedUp {
    profiles: Vec<Signed<Summary>>,
    /// It has said nothing certain about these.
    unchecked: Vec<PublicKey>,
    is_refused: bool,
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Checks the lists each minute, and when the owner looks. A workspace's own hub rings instead.
    pub(crate) async fn held_pass(self, pass: &mut Pass<'_>, has_run: &mut bool) -> Result<(), Error> {
        let asked = pass.events.borrow().node.asked;
        let Some(readable) = self.client.call(GetReadable {}).await? else { return Ok(()) };
        let own = Gateway::all(readable.hubs).into_iter().map(|own| own.hub.node);
        let mut hubs = BTreeSet::from_iter(own.chain(readable.partners.into_iter().map(|one| one.node)));
        hubs.retain(|hub| !self.is_host(hub));
        if hubs.is_empty() && *has_run {
            return Ok(());
        }
        let mut held = self.client.call(ListHeldProfiles { only_shortlist: false }).await?;
        // All hubs are asked for somebody whose hub is not known, so that is not repeated.
        held.retain(|_, one| one.hub.as_ref().map_or(!*has_run, |hub| hubs.contains(hub)));
        *has_run = true;
        if held.is_empty() {
            return Ok(());
        }
        self.check_profiles(held).await?;
        let looked = async {
            let _ = pass.events.wait_for(|events| events.node.asked != asked).await;
        };
        tokio::select! {
            () = crate::clock::poll(Duration::from_millis(HELD_PROFILES_EVERY_MS)) => {}
            () = looked => {}
        }
        pass.again();
        Ok(())
    }

    /// The same as [`Hubs::check_with`], outside a search.
    pub(crate) async fn check_profiles(&self, held: Held) -> Result<Checked, Error> {
        let reader = if held.is_empty() { None } else { self.as_reader().await? };
        match reader {
            Some(reader) => self.check_with(&reader, held).await,
            None => Ok(Checked { unchecked: held.into_keys().collect(), ..Checked::default() }),
        }
    }

    /// Asks their hubs about some profiles. All lists follow those that have changed, and lose those that are gone.
    pub(super) async fn check_with(&self, reader: &Reader, held: Held) -> Result<Checked, Error> {
        let (mut checked, mut asked, mut by_hub) = (Checked::default(), Vec::new(), BTreeMap::new());
        for (view, one) in held {
            by_hub.entry(one.hub.clone()).or_insert_with(Held::new).insert(view, one);
        }
        for source in &reader.sources {
            let held = by_hub.remove(&Some(source.hub.node.clone())).unwrap_or_default();
            asked.push(self.check_at(reader, source, held));
        }
        let (mut missing, mut profiles) = (by_hub.remove(&None).unwrap_or_default(), Vec::new());
        checked.unchecked.extend(by_hub.into_values().flat_map(Held::into_keys));
        for (changed, lacking, unchecked) in join_all(asked).await {
            profiles.extend(changed);
            missing.extend(lacking);
            checked.unchecked.extend(unchecked);
        }
        if !missing.is_empty() {
            // A move must not cost the recruiter her notes.
            let (moved, mut unsure) = self.look_elsewhere(reader, &missing).await;
            for profile in moved {
                missing.remove(&profile.body().view());
                profiles.push(profile);
            }
            checked.gone.extend(missing.into_iter().filter_map(|(view, one)| one.hub.map(|_| view)));
            if reader.omits_silent {
                unsure.extend(checked.gone.iter().copied());
            }
            if !checked.gone.is_empty() {
                let (doubtful, gone) = checked.gone.iter().copied().partition(|view| unsure.contains(view));
                let kept = self.client.call(ForgetUnreadable { gone, doubtful }).await?;
                checked.gone.retain(|view| !kept.contains(view));
                checked.unchecked.extend(kept);
            }
        }
        if !profiles.is_empty()
            && let Err(error) = self.follow_profiles(profiles).await
        {
            warn!(%error, "the lists do not have the members' latest profiles yet");
        }
        Ok(checked)
    }

    async fn follow_profiles(&self, profiles: Vec<Signed<Summary>>) -> Result<(), Error> {
        // A line on the control socket has them in hexadecimal.
        for some in profiles.chunks(CONTROL_BYTES_MAX / (3 * SUMMARY_ENVELOPE_BYTES_MAX)) {
            let profiles = some.iter().cloned().map(Cbor).collect();
            for (number, answers) in self.client.call(FollowProfiles { profiles }).await? {
                self.client.hiring().rescore(number, answers).await?;
            }
        }
        Ok(())
    }

    /// Of the profiles that one hub keeps: those that have changed, those that it lacks, and those that it has not said.
    async fn check_at(
        &self,
        reader: &Reader,
        source: &Source,
        mut held: Held,
    ) -> (Vec<Signed<Summary>>, Held, Vec<PublicKey>) {
        let leases = Vec::from_iter(held.iter().filter_map(|(view, one)| Some((*view, one.tag?))));
        for some in leases.chunks(HUB_OUTDATED_MAX) {
            let (action, patience) = (Action::Outdated(some.to_vec()), source.patience(LOOK_UP_WAIT));
            let Ok(Response::Outdated(views)) = self.ask_source(reader, source, action, patience).await
            else {
                return (Vec::new(), Held::new(), held.into_keys().collect());
            };
            let outdated = BTreeSet::from_iter(views);
            for (view, _) in some.iter().filter(|(view, _)| !outdated.contains(view)) {
                held.remove(view);
            }
        }
        let LookedUp { profiles, mut unchecked, .. } =
            self.look_up_at(reader, source, held.keys().copied().collect()).await;
        for profile in &profiles {
            held.remove(&profile.body().view());
        }
        unchecked.retain(|view| held.remove(view).is_some());
        (profiles, held, unchecked)
    }

    async fn look_up_at(&self, reader: &Reader, source: &Source, views: Vec<PublicKey>) -> LookedUp {
        let (mut profiles, mut unchecked, mut failure) = (Vec::new(), Vec::new(), None);
        for some in views.chunks(HUB_SUMMARIES_MAX) {
            let mut is_certain = false;
            if failure.is_none() {
                let action = Action::Summaries(some.to_vec());
                match self.ask_source(reader, source, action, source.patience(LOOK_UP_WAIT)).await {
                    Ok(Response::Found(found)) => {
                        is_certain = found.complete && found.limit_until.is_none();
                        let delivered = self.delivered(&source.hub.node, &found);
                        profiles
                            .extend(delivered.into_iter().filter(|one| some.contains(&one.body().view())));
                    }
                    Ok(_) => failure = Some(HubOutcome::Unreachable),
                    Err(outcome) => failure = Some(outcome),
                }
            }
            unchecked.extend(some.iter().copied().filter(|_| !is_certain));
        }
        LookedUp { profiles, unchecked, is_refused: failure == Some(HubOutcome::Refused) }
    }

    /// Asks all hubs but their own for people who may have moved. Returns their profiles, and those of whom a hub has not said.
    pub(super) async fn look_elsewhere(
        &self,
        reader: &Reader,
        held: &Held,
    ) -> (Vec<Signed<Summary>>, BTreeSet<PublicKey>) {
        let mut asked = Vec::new();
        for source in &reader.sources {
            let others = held.iter().filter(|(_, one)| one.hub.as_ref() != Some(&source.hub.node));
            asked.push(timeout(
                LOOK_UP_WAIT * 2,
                self.look_up_at(reader, source, others.map(|(view, _)| *view).collect()),
            ));
        }
        let (mut profiles, mut unsure) = (Vec::new(), BTreeSet::new());
        for answer in join_all(asked).await {
            match answer {
                // Whoever is at a hub that refuses this employer is out of its reach.
                Ok(one) => {
                    profiles.extend(one.profiles);
                    unsure.extend(one.unchecked.into_iter().filter(|_| !one.is_refused));
                }
                Err(_) => unsure.extend(held.keys().copied()),
            }
        }
        (profiles, unsure)
    }
}
