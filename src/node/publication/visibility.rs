//! The owner's choice of readers, and her one hide list: for hubs, for requests, and for her own certificates.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    consent::Readers,
    hub::audience::{Hidden, HideList},
    id::NodeId,
    limits::{HIDDEN_MAX, HIDE_LIST_AHEAD_MAX_MS},
    peer::Publication,
    signed::Signed,
    time::Timestamp,
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Code, Error, Exit,
        publication::visibility::{Field, Grant, ListState, Visibility},
    },
    clock::now,
    open_home::OpenHome,
    store::{
        Rules, Store, StoreError,
        records::{self, Key},
    },
};

const VISIBILITY: Key<Kept> = records::VISIBILITY.of();

/// What is stored from the owner's first choice on.
#[derive(Serialize, Deserialize)]
struct Kept {
    visibility: Visibility,
    /// Whether she has published from a preview that showed the audience.
    is_reviewed: bool,
    /// Whether she has ever hidden from anybody.
    has_hidden: bool,
    list: ListState,
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The owner's choice, as far as her hubs allow it.
    #[operation(name = GetVisibility)]
    pub(crate) fn visibility(&self) -> Result<Visibility, Error> {
        let (chosen, hubs) = (self.chosen_visibility()?, self.used_hubs()?);
        let is_closed = hubs.iter().any(|hub| hub.members_only);
        let readers = match chosen.readers {
            _ if hubs.is_empty() => Readers::Everybody,
            // She may have begun to hide while she had no hub.
            Readers::Everybody if is_closed || !chosen.hidden.is_empty() => Readers::Employers,
            readers => readers,
        };
        Ok(Visibility { readers, ..chosen })
    }

    /// Until she chooses: the domains that an earlier release blocked, and no more readers than it gave her.
    fn chosen_visibility(&self) -> Result<Visibility, Error> {
        if let Some(kept) = self.store.get(VISIBILITY)? {
            return Ok(kept.visibility);
        }
        let is_closed = self.used_hubs()?.iter().any(|hub| hub.members_only)
            || self.stored_series()?.series.is_some_and(|series| series.readers == Readers::OwnEmployers);
        Ok(Visibility {
            readers: if is_closed { Readers::OwnEmployers } else { Readers::Employers },
            hidden: self.store.rules()?.hidden_from.into_iter().map(Hidden::Domain).collect(),
            ..Visibility::default()
        })
    }

    /// Whether the owner has made a choice, or published with the default.
    #[operation]
    pub(crate) fn has_chosen_visibility(&self) -> Result<bool, Error> {
        Ok(self.store.get(VISIBILITY)?.is_some())
    }

    /// `wanted` if it is possible, and without it the present choice.
    pub(crate) fn checked_visibility(&self, wanted: Option<Visibility>) -> Result<Visibility, Error> {
        let Some(mut wanted) = wanted else { return self.visibility() };
        for entry in std::mem::take(&mut wanted.hidden) {
            wanted.hide(entry, false);
        }
        self.prune_exceptions(&mut wanted)?;
        let hubs = self.used_hubs()?;
        let refused = |code: Code, message: &str, hint: &str| {
            Err(Error::new(Exit::Refused, message.to_owned(), hint.to_owned()).with_code(code))
        };
        let is_public = wanted.readers == Readers::Everybody;
        if hubs.is_empty() && !is_public {
            let message = "without a hub, everybody can read a published profile";
            return refused(Code::AUDIENCE_UNAVAILABLE, message, "join a hub: `knack join LINK`");
        }
        if is_public && hubs.iter().any(|hub| hub.members_only) {
            let message = "your hub announces no public profiles";
            return refused(Code::AUDIENCE_UNAVAILABLE, message, "choose `--audience employers`");
        }
        if is_public && !hubs.is_empty() && !wanted.hidden.is_empty() {
            let message = "a profile for everybody cannot be hidden from anybody";
            let hint = "choose `--audience employers`, or empty your hide list with --show-to";
            return refused(Code::HIDING_NEEDS_EMPLOYERS, message, hint);
        }
        if !self.list_of(&wanted, now()).is_legal() {
            let message = format!(
                "a hide list has at most {HIDDEN_MAX} short names or domains, and as many exceptions"
            );
            return refused(Code::HIDE_LIST_INVALID, &message, "remove some with --show-to");
        }
        Ok(wanted)
    }

    /// Stores a choice, or the present one, and says whether a new pseudonym is to be offered. `is_reviewed` is for the
    /// moment of publishing from the preview.
    #[operation]
    pub(crate) fn set_visibility(
        &mut self,
        visibility: Option<Visibility>,
        is_reviewed: bool,
    ) -> Result<bool, Error> {
        let (old, has_hub) = (self.store.get(VISIBILITY)?, !self.used_hubs()?.is_empty());
        if visibility.is_none() && !has_hub {
            return Ok(false);
        }
        let wanted = visibility.map_or_else(|| self.visibility(), Ok)?;
        let mut visibility = self.checked_visibility(Some(wanted))?;
        if !has_hub {
            // Everybody is no choice of hers, and must not outlast her joining a hub.
            visibility.readers = self.chosen_visibility()?.readers;
        }
        let is_same = |old: &&Kept| {
            self.list_of(&old.visibility, Timestamp::EPOCH) == self.list_of(&visibility, Timestamp::EPOCH)
        };
        let list = match old.as_ref().filter(is_same) {
            Some(old) => old.list.clone(),
            None => {
                let after = old.as_ref().map_or(Timestamp::EPOCH, |old| old.list.issued.plus_ms(1));
                ListState { issued: now().minus_ms(self.clock_ahead_ms).max(after), confirmed: Vec::new() }
            }
        };
        let (hides, had_hidden) =
            (has_hub && !visibility.hidden.is_empty(), old.as_ref().is_some_and(|old| old.has_hidden));
        let is_reviewed = (is_reviewed && has_hub) || old.is_some_and(|old| old.is_reviewed);
        self.store
            .put(VISIBILITY, &Kept { visibility, is_reviewed, has_hidden: hides || had_hidden, list })?;
        let rules = self.store.rules()?;
        if !rules.hidden_from.is_empty() {
            self.store.put(records::INQUIRY_RULES, &Rules { hidden_from: BTreeSet::new(), ..rules })?;
        }
        self.reviewed = None;
        Ok(hides && !had_hidden && self.was_public()?)
    }

    /// Her tick for words was for this profile's words, and not for those of a new profile with the same settings.
    pub(crate) fn untick_words_in(new: &Store) -> Result<(), StoreError> {
        let Some(mut kept) = new.get(VISIBILITY)? else { return Ok(()) };
        kept.visibility.public_fields.retain(|field| *field != Field::Words);
        new.put(VISIBILITY, &kept)
    }

    /// The most that a publication may grant now.
    pub(crate) fn grant(&self) -> Result<Grant, Error> {
        let visibility = self.visibility()?;
        let is_reviewed = self.store.get(VISIBILITY)?.is_some_and(|kept| kept.is_reviewed);
        Ok(Grant {
            readers: visibility.readers,
            has_card: is_reviewed && self.has_card(&visibility)?,
            is_reviewed,
        })
    }

    /// Whether a series grants what she has taken back since. One that an earlier release signed for everybody lapses by itself
    /// until she chooses.
    pub(crate) fn is_too_wide(&self, publication: &Publication) -> Result<bool, Error> {
        let sequence = publication.summary.body().sequence();
        let series = self.stored_series()?.series.filter(|series| series.contains(sequence));
        let (Some(series), true) = (series, self.has_chosen_visibility()?) else { return Ok(false) };
        let signed = Grant { readers: publication.consent.body().audience().readers(), ..series.grant() };
        Ok(series.grant().within(self.grant()?) != signed)
    }

    /// Seven cards and six profiles would tell her employer that somebody hides.
    pub(crate) fn has_card(&self, visibility: &Visibility) -> Result<bool, Error> {
        Ok(visibility.card
            && visibility.hidden.is_empty()
            && visibility.readers != Readers::Everybody
            && !self.is_discreet()?
            && self.used_hubs()?.iter().all(|hub| !hub.members_only))
    }

    pub(super) fn list_of(&self, visibility: &Visibility, issued: Timestamp) -> HideList {
        HideList {
            view: self.identity.view.public(),
            issued,
            entries: visibility.hidden.clone(),
            not_meant: visibility.not_meant.clone(),
            allows_agencies: visibility.allows_agencies,
        }
    }

    /// The list for her hubs. There is none before her first choice.
    pub(crate) fn signed_hide_list(&self) -> Result<Option<Signed<HideList>>, StoreError> {
        let sign =
            |kept: Kept| Signed::sign(self.list_of(&kept.visibility, kept.list.issued), &self.identity.view);
        Ok(self.store.get(VISIBILITY)?.map(sign))
    }

    /// The hubs in use that have yet to confirm the hide list.
    pub(crate) fn hubs_without_hide_list(&self) -> Result<Vec<NodeId>, Error> {
        let Some(kept) = self.store.get(VISIBILITY)? else { return Ok(Vec::new()) };
        let hubs = self.used_hubs()?.into_iter().map(|one| one.hub.node);
        Ok(hubs.filter(|hub| !kept.list.confirmed.contains(hub)).collect())
    }

    /// Learns the date of the list that a hub holds. After its restore, that is an earlier one or none.
    pub(crate) fn note_hide_list(&self, hub: &NodeId, held: Option<Timestamp>) -> Result<(), StoreError> {
        let Some(mut kept) = self.store.get(VISIBILITY)? else { return Ok(()) };
        let mut list = kept.list.clone();
        let latest = now().plus_ms(HIDE_LIST_AHEAD_MAX_MS);
        // It was dated by a wrong clock, and no hub takes it.
        if list.issued > latest.plus_ms(HIDE_LIST_AHEAD_MAX_MS) {
            list = ListState { issued: now().minus_ms(self.clock_ahead_ms), confirmed: Vec::new() };
        }
        let was_confirmed = list.confirmed.contains(hub);
        let is_confirmed = match held {
            None => kept.visibility.hidden.is_empty(),
            // Another copy of this home has signed that one. Only a change that was made here replaces it.
            Some(later) if later > list.issued => {
                if !was_confirmed && later <= latest {
                    list = ListState { issued: later.plus_ms(1), confirmed: Vec::new() };
                }
                was_confirmed
            }
            Some(held) => held == list.issued,
        };
        if !is_confirmed {
            list.confirmed.retain(|one| one != hub);
        } else if !was_confirmed {
            list.confirmed.push(hub.clone());
        }
        if list == kept.list {
            return Ok(());
        }
        kept.list = list;
        self.store.put(VISIBILITY, &kept)
    }
}
