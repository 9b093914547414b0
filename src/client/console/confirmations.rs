//! The daily review of confirmations that were given on request, and of the badges behind them.

use std::{collections::BTreeMap, time::Duration};

use futures::{StreamExt, stream};
use knackmesh_protocol::{
    credential::Check,
    hub::moderation::Measure,
    key::PublicKey,
    limits::{BADGE_OUTAGE_MAX_MS, FETCHES_AT_ONCE_MAX},
    time::Timestamp,
    vault::APP_PATH,
};
use serde_json::{Value, json};
use tokio::time::Instant;
use tracing::warn;

use super::{Console, Decided};
use crate::{
    api::{
        Code, Error, Standing,
        admin::GetTrustedTime,
        hub::{
            GetCase, GetRequester, ListBadgeIssuers, ListConfirmations, SetConfirmation,
            confirmations::{BadgeIssuer, Confirmation},
        },
        issuer::pickup::{PickupFilter, PickupRow, PickupState},
    },
    clock::{now, zone},
    duties::Pass,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::Mail,
    partial::Partial,
};

/// The first review waits until the hub and its workspaces have started.
const FIRST_AFTER: Duration = Duration::from_secs(3600);
const EVERY: Duration = Duration::from_secs(24 * 3600);

#[derive(Default)]
pub(crate) struct Review {
    due: Option<Instant>,
    has_adopted: bool,
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    pub(crate) async fn confirmations_pass(
        self,
        pass: &mut Pass<'_>,
        review: &mut Review,
    ) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() {
            return Ok(());
        }
        if *review.due.get_or_insert_with(|| Instant::now() + FIRST_AFTER) <= Instant::now() {
            // A badge that a wrong clock takes for expired would be revoked.
            if self.client.hosting().association().await?.is_some()
                && self.client.call(GetTrustedTime {}).await?.is_settled()
            {
                if !review.has_adopted {
                    self.adopt_earlier().await?;
                    review.has_adopted = true;
                }
                self.review_all().await?;
            }
            review.due = Some(Instant::now() + EVERY);
        }
        pass.again_by(review.due);
        Ok(())
    }

    /// Earlier releases kept no record. The class of their pickups names the case, which knows the member.
    async fn adopt_earlier(&self) -> Result<(), Error> {
        let (known, office) =
            (self.client.call(ListConfirmations { number: None }).await?, self.office().await?);
        let rows = office
            .issuer()
            .all_pickups(&PickupFilter { without_email: true, ..PickupFilter::default() })
            .await?;
        office.release().await;
        for row in rows {
            let is_new = row.state != PickupState::Revoked
                && row.valid_until.is_some_and(|end| end.instant > now())
                && known.iter().all(|one| one.pickup != row.number);
            let number = row.batch.strip_prefix('#').and_then(|rest| rest.split_once(' ')?.0.parse().ok());
            if let Some(number) = number.filter(|_| is_new)
                && let Some(case) = self.client.call(GetCase { number }).await?
                && let Some((requester, (_, decision))) = case.requester.zip(case.row.closed)
            {
                let kept = Some(Confirmation::new(&row, requester.view, decision.subject));
                self.client.call(SetConfirmation { pickup: row.number, kept }).await?;
            }
        }
        Ok(())
    }

    async fn review_all(&self) -> Result<(), Error> {
        let mut all = self.still_valid(self.client.call(ListConfirmations { number: None }).await?).await?;
        // Of a member's confirmations of one licence, only the one that lasts longest needs a warning.
        all.sort_by_key(|one| (one.until.is_none(), one.until));
        let longest: BTreeMap<_, _> =
            all.iter().map(|one| ((one.view, one.label.clone()), one.pickup)).collect();
        let review = |one: Confirmation| {
            let is_renewed = longest.get(&(one.view, one.label.clone())) != Some(&one.pickup);
            async move {
                if let Err(error) = self.review_one(&one, is_renewed).await {
                    warn!(code = ?error.code, pickup = one.pickup, "the review of a confirmation failed");
                }
            }
        };
        stream::iter(all).for_each_concurrent(FETCHES_AT_ONCE_MAX, review).await;
        Ok(())
    }

    /// What the hub keeps to review a member's confirmations, for her data request.
    pub(super) async fn reviewed_licences(&self, view: &PublicKey) -> Result<Vec<Value>, Error> {
        let all = self.client.call(ListConfirmations { number: None }).await?;
        let shown = |one: &Confirmation| {
            let until = one.until.map(|until| zone().ending(until).to_rfc3339_seconds());
            json!({ "licence": one.label, "until": until, "has_number_hash": one.number.is_some(), "badge": one.badge })
        };
        Ok(all.iter().filter(|one| one.view == *view).map(shown).collect())
    }

    /// Tells holders of changes, and deletes the records of confirmations that have expired, were revoked or erased. One
    /// that the member roll continues stays while its pickup has no address.
    async fn still_valid(&self, all: Vec<Confirmation>) -> Result<Vec<Confirmation>, Error> {
        let time = self.client.call(GetTrustedTime {}).await?;
        let (office, mut valid) = (self.office().await?, Vec::new());
        for before in all {
            let row = match office.issuer().pickup_row(before.pickup).await {
                Err(error) if error.code == Code::PICKUP_NOT_FOUND => None,
                row => Some(row?).filter(|row| {
                    row.batch == before.batch
                        && (row.valid_until.map(|end| end.instant) == before.until || row.email.is_empty())
                }),
            };
            // The workspace cannot write to a pickup without an address.
            if let Some(row) = row.as_ref().filter(|row| row.email.is_empty())
                && let Some(message) = news_of(row, &before)
            {
                self.tell_holder(&before, message, now()).await?;
            }
            let kept = row
                .filter(|row| row.state != PickupState::Revoked)
                .map(|row| Confirmation {
                    until: row.valid_until.map(|end| end.instant),
                    is_suspended: row.standing == Some(Standing::Suspended),
                    ..before.clone()
                })
                .filter(|one| one.until.is_none_or(|until| !time.has_reached(until)));
            if kept.as_ref() != Some(&before) {
                self.client.call(SetConfirmation { pickup: before.pickup, kept: kept.clone() }).await?;
            }
            valid.extend(kept);
        }
        office.release().await;
        Ok(valid)
    }

    async fn review_one(&self, before: &Confirmation, is_renewed: bool) -> Result<(), Error> {
        let (mut one, pickup) = (before.clone(), before.pickup);
        if let Some(badge) = &before.badge {
            let checks = self.verify_award(badge).await.or_log("a badge's checks").map(|(checks, _)| checks);
            let is_verified = checks.as_ref().is_some_and(|checks| checks.verified);
            one.unverified_since = (!is_verified).then(|| before.unverified_since.unwrap_or_else(now));
            // A maintenance page fails `untampered`, so that counts as an outage.
            if checks.is_some_and(|checks| [checks.unrevoked, checks.unexpired].contains(&Check::Fail))
                || one.unverified_since.is_some_and(|since| now().since_ms(since) >= BADGE_OUTAGE_MAX_MS)
            {
                self.end_badge(&one, "The badge is no longer valid.").await?;
                return if is_renewed { Ok(()) } else { self.tell_holder(&one, "badge-ended", now()).await };
            }
        }
        if one != *before {
            self.client.call(SetConfirmation { pickup, kept: Some(one) }).await?;
        }
        Ok(())
    }

    async fn end_badge(&self, one: &Confirmation, reason: &str) -> Result<(), Error> {
        self.revoke_confirmation(one.pickup, reason).await?;
        self.record("end_badge", &one.label).await
    }

    async fn revoke_confirmation(&self, pickup: u64, reason: &str) -> Result<(), Error> {
        let office = self.office().await?;
        office.issuer().revoke_pickup(pickup, Some(reason.to_owned())).await?;
        office.release().await;
        self.client.call(SetConfirmation { pickup, kept: None }).await
    }

    /// Ends the confirmations of the badges that only this issuer or site covers.
    pub(crate) async fn end_badges_of(&self, removed: &BadgeIssuer) -> Result<(), Error> {
        if self.client.hosting().association().await?.is_none() {
            return Ok(());
        }
        let mut others = self.client.call(ListBadgeIssuers {}).await?;
        others.retain(|one| one.id != removed.id);
        for one in self.still_valid(self.client.call(ListConfirmations { number: None }).await?).await? {
            let issuer = match (&one.issuer, &one.badge) {
                (None, Some(badge)) => {
                    self.verify_award(badge).await.or_log("a badge's checks").map(|(checks, _)| checks.issuer)
                }
                (issuer, _) => issuer.clone(),
            };
            if issuer.is_some_and(|id| removed.covers(&id) && !others.iter().any(|other| other.covers(&id))) {
                self.end_badge(&one, "The badge's issuer is no longer accepted.").await?;
                self.tell_holder(&one, "badge-unaccepted", now()).await?;
            }
        }
        Ok(())
    }

    /// The association's confirmations that are not revoked, and that a member has asked for or that went to her address.
    pub async fn confirmations_held_by(&self, view: PublicKey) -> Result<Vec<PickupRow>, Error> {
        if self.client.hosting().association().await?.is_none() {
            return Ok(Vec::new());
        }
        let address = self.client.call(GetRequester { view }).await?.and_then(|her| her.address);
        let mut rows = self.confirmations_of(&address.unwrap_or_default()).await?;
        let mut asked = self.client.call(ListConfirmations { number: None }).await?;
        asked.retain(|one| one.view == view && rows.iter().all(|row| row.number != one.pickup));
        let (asked, office) = (self.still_valid(asked).await?, self.office().await?);
        for one in asked {
            rows.push(office.issuer().pickup_row(one.pickup).await?);
        }
        office.release().await;
        rows.retain(|row| row.state != PickupState::Revoked);
        Ok(rows)
    }

    /// Removes a member, and revokes her [confirmations](Console::confirmations_held_by) for good.
    pub async fn remove_and_revoke(
        &self,
        view: PublicKey,
        reason: &str,
        subject: &str,
        case: Option<u64>,
    ) -> Result<Decided, Error> {
        // The removal deletes her address.
        let held = self.confirmations_held_by(view).await?;
        let decided = self.decide(Measure::Remove(view), reason, subject, case).await?;
        for row in held {
            self.revoke_confirmation(row.number, "The member was removed.").await?;
            self.record("revoke_confirmation", subject).await?;
        }
        Ok(decided)
    }

    async fn tell_holder(&self, one: &Confirmation, message: &str, day: Timestamp) -> Result<(), Error> {
        let address = self.client.call(GetRequester { view: one.view }).await?.and_then(|her| her.address);
        let app = self.settings()?.url.filter(|_| crate::app_files::AppFiles::find().is_ok());
        let link = app.map(|url| format!("{url}{APP_PATH}/home"));
        self.send_notice(address.unwrap_or_default(), message, (&one.label, day), link)
    }

    /// Sends an e-mail in both languages, if there are a relay and an address.
    fn send_notice(
        &self,
        to: String,
        message: &str,
        (licence, day): (&str, Timestamp),
        link: Option<String>,
    ) -> Result<(), Error> {
        let Some((hub, mailer)) = self.client.hub().mailer()?.filter(|_| to.contains('@')) else {
            return Ok(());
        };
        let say = |language: Language, id: &str| {
            language.with(
                id,
                [
                    ("hub", hub.name.as_str().into()),
                    ("licence", licence.into()),
                    ("day", language.day(day).into()),
                ],
            )
        };
        let parts = [say(Language::English, message), say(Language::German, message)].into_iter().chain(link);
        let text = Vec::from_iter(parts).join("\n\n") + "\n";
        mailer.submit(Mail::plain(&to, say(Language::English, &format!("{message}-subject")), text));
        Ok(())
    }
}

/// The message about what has changed since a confirmation's last review.
fn news_of(row: &PickupRow, before: &Confirmation) -> Option<&'static str> {
    match (row.standing == Some(Standing::Suspended), before.is_suspended) {
        _ if row.state == PickupState::Revoked => Some("confirmation-revoked"),
        (true, false) => Some("confirmation-suspended"),
        (false, true) => Some("confirmation-reinstated"),
        _ => None,
    }
}
