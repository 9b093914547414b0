//! A home as a verifier: whom it recognises, by its own word and by the lists that it follows.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{
        Checks, Format, TrustEntry, TrustList, Verifier,
        followed::{FollowError, FollowedList, Trusted},
        import::{self, Form},
        issuing, open_badge,
        trust_document::{self, TrustDocumentError},
    },
    key::{Algorithm, Did},
    limits::{CREDENTIAL_BYTES_MAX, TRUST_NAME_BYTES_MAX},
    skill::SkillId,
    text::shown,
    time::Timestamp,
    x509::TrustAnchor,
};
use serde_json::json;

use crate::{
    api::{
        Change, ChangeRow, Error, Exit, FollowOrder, FollowReport, FollowedRow, TrustReport, TrustRow,
        format_of, workspace::Concerned,
    },
    clock::now,
    issuer::issuance::refusal,
    open_home::{OpenHome, random_id},
    store::StoreError,
    verify::{voucher, why_unverified},
};

/// Whom a node recognises: what that was made from, and what it comes to until one of the lists ends.
pub(crate) struct Recognised {
    from: Trusted,
    /// What the sources come to.
    pub(crate) list: TrustList,
    /// The same and the home itself, for what others show to it.
    pub(crate) for_candidates: TrustList,
    until: Option<Timestamp>,
    /// When they were derived.
    since: Timestamp,
    /// The home's own DIDs.
    own: Vec<Did>,
}

impl Recognised {
    pub(crate) fn new(from: Trusted, anchors: Vec<TrustAnchor>, own: Vec<Did>) -> Self {
        let at = now();
        let list = from.at(at).with_anchors(anchors).with_dated_status(from.vouched(at));
        let mut for_candidates = list.clone();
        for did in own.iter().filter(|did| list.get(did).is_none()) {
            // A full list has to do without.
            let _ = for_candidates.add(did.clone(), TrustEntry::default());
        }
        Recognised { list, for_candidates, until: from.next_end(at), since: at, from, own }
    }

    pub(crate) fn is_own(&self, issuer: &Did) -> bool {
        self.own.contains(issuer)
    }

    pub(crate) fn own_list(&self) -> &TrustList {
        self.from.own()
    }

    pub(crate) fn own_entries(&self) -> impl Iterator<Item = (&Did, &TrustEntry)> {
        self.from.own().iter()
    }

    /// Leaves out what has ended, and brings back what had only ended by a clock that was ahead.
    pub(crate) fn refresh(&mut self) {
        let at = now();
        if at < self.since || self.until.is_some_and(|until| until <= at) {
            *self = Recognised::new(
                std::mem::take(&mut self.from),
                self.list.anchors().to_vec(),
                self.own.clone(),
            );
        }
    }
}

/// An issuer in the activity log. Anybody can take a name, so its DID is there too.
fn in_log(issuer: &Did, entry: &TrustEntry) -> Concerned {
    Concerned::Named(
        entry.name.as_ref().map_or_else(|| issuer.to_string(), |name| format!("{name} ({issuer})")),
    )
}

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(role = Anyone)]
    pub(crate) fn list_trusted(&mut self) -> Result<TrustReport, Error> {
        self.trust.refresh();
        Ok(self.trust_report())
    }

    /// Adds an own entry, or changes it. An absent name and empty skills stay as they were.
    #[operation(role = Recruiter)]
    pub(crate) fn add_trusted(
        &mut self,
        issuer: Did,
        name: Option<String>,
        distrusted: bool,
        skills: Vec<String>,
    ) -> Result<TrustReport, Error> {
        let mut trusted = self.trust.from.clone();
        let name = name.map(checked_name).transpose()?;
        let skills = skills.iter().map(|name| self.skill(name)).collect::<Result<BTreeSet<SkillId>, _>>()?;
        let before = trusted.own().get(&issuer).cloned().unwrap_or_default();
        // What is not named stays. Distrust has no scope.
        let skills = match skills.is_empty() && !distrusted {
            true => before.skills,
            false => skills.into_iter().collect(),
        };
        let entry = TrustEntry { name: name.or(before.name), distrusted, skills };
        self.log_as(if distrusted { "distrusted" } else { "trusted" });
        self.concerns(in_log(&issuer, &entry));
        trusted.state(issuer, entry).map_err(|e| {
            Error::new(Exit::Refused, e.to_string(), "remove issuers that you no longer need")
        })?;
        self.keep_trust(trusted)?;
        Ok(self.trust_report())
    }

    #[operation(role = Recruiter, logs = "trust-removed")]
    pub(crate) fn remove_trusted(&mut self, issuer: &Did) -> Result<TrustReport, Error> {
        let mut trusted = self.trust.from.clone();
        let entry = trusted.own().get(issuer).cloned().unwrap_or_default();
        trusted.retract(issuer).ok_or_else(|| not_own(&trusted, issuer))?;
        self.concerns(in_log(issuer, &entry));
        self.keep_trust(trusted)?;
        Ok(self.trust_report())
    }

    #[operation(role = Recruiter, logs = "trust")]
    pub(crate) fn unfollow_list(&mut self, keeper: &Did) -> Result<TrustReport, Error> {
        let mut trusted = self.trust.from.clone();
        trusted.unfollow(keeper).ok_or_else(|| {
            Error::new(Exit::Failed, format!("you follow no list of {keeper}"), "see `knack trust list`")
        })?;
        self.keep_trust(trusted)?;
        self.stop_following_keeper(keeper)?;
        Ok(self.trust_report())
    }

    /// Signs the own entries as a list for others, and returns its text.
    #[operation]
    pub(crate) fn export_trusted(
        &mut self,
        name: Option<String>,
        format: Format,
        valid_for_ms: u64,
    ) -> Result<String, Error> {
        let trusted = self.trust.from.clone();
        let settings = self.home.config()?.issuer;
        let signer = self.signer(&settings, None, Algorithm::EdDsa)?;
        if trusted.own().iter().next().is_none() {
            let message = "there is no entry of your own to export";
            let hint = "make one: `knack trust add DID`; followed lists are distributed by their signers";
            return Err(Error::new(Exit::Failed, message, hint));
        }
        let (at, id) = (now(), open_badge::uuid(4, random_id()?));
        let until = Some(at.plus_ms(valid_for_ms));
        let mut document = trust_document::document(trusted.own(), signer.controller(), &id, at, until);
        if let Some(name) = name {
            document.insert("name".into(), json!(checked_name(name)?));
        }
        let signed = issuing::sign(document, format, &signer, at).map_err(refusal)?;
        if signed.text().len() > CREDENTIAL_BYTES_MAX {
            let message = format!("the list is over {CREDENTIAL_BYTES_MAX} bytes, more than others accept");
            return Err(Error::new(Exit::Refused, message, "remove entries that others do not need"));
        }
        Ok(signed.text().to_owned())
    }

    /// Follows a list that its keeper signed, if its keeper was named or is followed already.
    #[operation(tuple, role = Recruiter, logs = "trust")]
    pub(crate) async fn follow_list(&mut self, order: FollowOrder) -> Result<FollowReport, Error> {
        const HINT: &str = "name a list signed by `knack trust export`";
        self.trust.refresh();
        let credential = match import::form(&order.text) {
            Ok(Form::Credential(credential)) => *credential,
            Ok(_) => return Err(Error::new(Exit::NotVerified, "it is not a signed trust list", HINT)),
            Err(e) => {
                return Err(Error::new(
                    Exit::NotVerified,
                    format!("it is not a signed trust list: {e}"),
                    HINT,
                ));
            }
        };
        if !trust_document::is_one(&credential) {
            let message = TrustDocumentError::Type.to_string();
            return Err(Error::new(Exit::NotVerified, message, "name a trust list, not another credential"));
        }
        self.recall(std::slice::from_ref(&credential)).await?;
        let format = format_of(&credential);
        let at = now();
        let verified =
            credential.verified(&Verifier::new(at, &self.trust.list).knowing(self.knowledge.own()));
        let verified = verified.map_err(|checks| unverified(&checks))?;
        let list = FollowedList::of(&verified, at).map_err(|e| {
            Error::new(Exit::NotVerified, e.to_string(), "name a trust list, not another credential")
        })?;
        let keeper = &list.keeper;
        if let Some(expected) = order.from.as_ref().filter(|from| *from != keeper) {
            return Err(Error::new(
                Exit::NotVerified,
                format!("the list is signed by {keeper}, not by {expected}"),
                "ask the signer whom you follow for their original list, or name this list's signer",
            ));
        }
        if self.trust.list.get(keeper).is_some_and(|entry| entry.distrusted) {
            let message = format!("you distrust {keeper}, who signed the list");
            return Err(Error::new(Exit::Refused, message, "see `knack trust list`"));
        }
        let mut trusted = self.trust.from.clone();
        trusted.follow(list.clone()).map_err(not_followed)?;
        let is_followed = self.trust.from.followed().iter().any(|former| former.keeper == *keeper);
        let accepted = order.from.is_some() || is_followed;
        let followed = accepted && !order.dry;
        let report = FollowReport {
            keeper: keeper.clone(),
            name: list.name.clone(),
            signed: list.signed,
            until: list.until,
            format,
            entries: list.list.iter().count(),
            accepted,
            followed,
            changes: changes(&self.trust.from, &trusted, keeper, at),
        };
        if followed {
            self.keep_trust(trusted)?;
        }
        Ok(report)
    }

    /// Follows `lists` in place of those of the `earlier` signers.
    pub(crate) fn replace_followed<'d>(
        &mut self,
        earlier: impl Iterator<Item = &'d Did>,
        lists: Vec<FollowedList>,
    ) -> Result<(), StoreError> {
        let mut trusted = self.trust.from.clone();
        for keeper in earlier.filter(|keeper| lists.iter().all(|list| list.keeper != **keeper)) {
            trusted.unfollow(keeper);
        }
        for list in lists {
            let is_known = |known: &FollowedList| {
                (&known.keeper, known.signed, &known.list) == (&list.keeper, list.signed, &list.list)
            };
            if !trusted.followed().iter().any(is_known)
                && let Err(error) = trusted.follow(list)
            {
                tracing::warn!(%error, "the issuers of a hub's directory are not followed");
            }
        }
        if trusted == self.trust.from { Ok(()) } else { self.keep_trust(trusted) }
    }

    /// Keeps `trusted`, for what it comes to to count from now on.
    fn keep_trust(&mut self, trusted: Trusted) -> Result<(), StoreError> {
        self.store.set_trusted(&trusted)?;
        self.store.flush()?;
        self.vouching = Default::default();
        self.trust = Recognised::new(trusted, self.trust.list.anchors().to_vec(), self.trust.own.clone());
        Ok(())
    }

    fn trust_report(&self) -> TrustReport {
        let (trusted, at) = (&self.trust.from, now());
        let row = |(issuer, entry): (&Did, &TrustEntry)| TrustRow {
            issuer: issuer.clone(),
            name: entry.name.clone(),
            distrusted: entry.distrusted,
            skills: entry.skills.clone(),
            own: trusted.own().get(issuer).is_some(),
            from: trusted.followed_on(issuer, at).map(|(list, entry)| voucher(list, entry)).collect(),
        };
        let followed = |list: &FollowedList| FollowedRow {
            keeper: list.keeper.clone(),
            name: list.name.clone(),
            until: list.until,
            current: list.is_current(at),
        };
        TrustReport {
            entries: self.trust.list.iter().map(row).collect(),
            followed: trusted.followed().iter().map(followed).collect(),
        }
    }
}

/// What becomes of those whom the list of `keeper` names, or named before.
fn changes(before: &Trusted, after: &Trusted, keeper: &Did, at: Timestamp) -> Vec<ChangeRow> {
    let lists = [before, after].map(|trusted| trusted.followed().iter().find(|list| list.keeper == *keeper));
    let issuers: BTreeSet<&Did> =
        lists.into_iter().flatten().flat_map(|list| list.list.iter()).map(|(did, _)| did).collect();
    let (own, earlier, later) = (after.own(), before.at(at), after.at(at));
    let row = |issuer: &Did| {
        let (before, after) = (earlier.get(issuer).cloned(), later.get(issuer).cloned());
        let change = match (&before, &after) {
            _ if own.get(issuer).is_some() => Change::OwnStands,
            (None, _) => Change::Added,
            (_, None) => Change::Removed,
            (before, after) if before == after => Change::Unchanged,
            _ => Change::Changed,
        };
        ChangeRow { issuer: issuer.clone(), change, before, after }
    };
    issuers.into_iter().map(row).collect()
}

/// A name that others will read as it is.
fn checked_name(name: String) -> Result<String, Error> {
    let is_fit = (1..=TRUST_NAME_BYTES_MAX).contains(&name.len()) && shown(&name) == name;
    is_fit.then_some(name).ok_or_else(|| {
        let message = format!("a name has 1 to {TRUST_NAME_BYTES_MAX} bytes in one line");
        Error::new(Exit::Usage, message, "choose a shorter name")
    })
}

/// Why there is no own entry to remove.
fn not_own(trusted: &Trusted, issuer: &Did) -> Error {
    match trusted.followed_on(issuer, now()).next() {
        None => {
            Error::new(Exit::Failed, format!("{issuer} is not on your trust list"), "see `knack trust list`")
        }
        Some((list, _)) => Error::new(
            Exit::Failed,
            format!("you have no entry of your own on {issuer}; the list of {} names it", list.keeper),
            format!(
                "distrust it yourself (`knack trust add {issuer} --distrust`), or unfollow that list (`knack trust remove --from {}`)",
                list.keeper
            ),
        ),
    }
}

fn unverified(checks: &Checks) -> Error {
    Error::new(
        Exit::NotVerified,
        format!("the list is not verified: {}", why_unverified(checks)),
        "ask its signer for the original list; `knack verify FILE` shows every check",
    )
}

fn not_followed(e: FollowError) -> Error {
    let hint = match e {
        FollowError::TooMany => "unfollow one: `knack trust remove --from DID`",
        FollowError::Older => {
            "ask its signer for the latest version; to go back to this one, unfollow the other first (`knack trust remove --from DID`)"
        }
        FollowError::Full(_) => {
            "remove issuers that you no longer need, or unfollow a list (`knack trust remove --from DID`)"
        }
    };
    Error::new(Exit::Refused, e.to_string(), hint)
}
