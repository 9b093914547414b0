//! All that ends: one table, what ends soon in a home, its renewal, and the daily duty that warns its owner.

mod duty;
mod table;

use std::collections::BTreeMap;

use knackmesh_protocol::{
    key::PublicKey,
    limits::{LICENCE_CHECK_TTL_MS, PORTFOLIO_WARNING_MS},
    text::shown,
    time::Timestamp,
};

pub use self::table::{Audience, LIFETIMES, Lifetime, PAGE, Warning};
pub use crate::api::lifetimes::{Ending, Kind};
use crate::{
    Client,
    api::{
        Code, Error, Exit,
        hub::{
            ExtendOperatorJob, ListConfirmations, ListEndingShares, ListEndingStatuses, ListLicenceCases,
            ListOperatorJobEndings, confirmations::Confirmation,
        },
        issuer::pickup::PickupState,
        jobs::ExtendPosting,
        lifetimes::ListEndings,
        share::{RenewCheckLinks, RenewPortfolio},
    },
    clock::now,
    language::{Language, Translate},
    system::is_browser,
};

/// What ends in a home.
#[derive(Clone, Copy, Debug)]
pub struct Lifetimes<'a> {
    client: &'a Client,
}

#[doc(hidden)]
impl Client {
    pub fn lifetimes(&self) -> Lifetimes<'_> {
        Lifetimes { client: self }
    }
}

/// The last day of something that ends at an instant, which is often midnight.
pub fn last_day(language: Language, end: Timestamp) -> String {
    language.calendar_day(crate::clock::zone().last_day(end))
}

/// What ends, and when.
pub fn sentence(language: Language, one: &Ending) -> String {
    let values = [("label", one.label.as_str().into()), ("day", language.calendar_day(one.last_day).into())];
    language.with(Warning::of(one.kind).message, values)
}

fn is_soon(kind: Kind, end: Timestamp) -> bool {
    now() < end && end <= now().plus_ms(Warning::of(kind).before_ms)
}

#[knackmesh_macros::boxed]
impl Lifetimes<'_> {
    /// What is within its warning period, earliest first. A confirmation stays listed for as long after its end.
    pub async fn ending_soon(&self) -> Result<Vec<Ending>, Error> {
        let mut all = self.client.call(ListEndings {}).await?;
        if !is_browser()
            && let Some(hub) = self.client.association_hub().await?
        {
            all.extend(self.of_association(&hub).await?);
        }
        all.retain(|one| is_soon(one.kind, one.at));
        for (licence, until) in self.client.associations().expiring().await? {
            all.push(Ending {
                last_day: until.day(),
                ..Ending::new(Kind::Confirmation, &licence, &licence, until.instant)
            });
        }
        all.sort_by_key(|one| one.at);
        Ok(all)
    }

    /// Gives a link or a posting its default lifetime from now, and returns its new end. Nothing is shortened.
    pub async fn renew(&self, kind: Kind, id: &str) -> Result<Timestamp, Error> {
        let end = match kind {
            Kind::Portfolio => self.client.call(RenewPortfolio { id: id.to_owned() }).await?,
            Kind::CheckLink => self.client.call(RenewCheckLinks {}).await?,
            Kind::StaffConsent => return self.client.workforce().renew_staff_consent(id).await,
            Kind::Job | Kind::Course if !is_browser() => {
                let extended = self.client.call(ExtendPosting { key: id.to_owned() }).await;
                return self.client.jobs().delivered(extended).await;
            }
            Kind::OperatorJob if !is_browser() => {
                let hub = self.client.operated_hub().await?;
                return hub.call(ExtendOperatorJob { id: id.to_owned() }).await;
            }
            _ => return Err(Error::new(Exit::Usage, "this is not renewed here", "follow its link")),
        };
        // The link ends on time unless its hub knows, so its owner must hear of a failure.
        self.client.shares().deliver().await.pop().map_or(Ok(end), Err)
    }

    /// What this hub knows to be ending for a member, as sentences.
    pub async fn lines_for_member(&self, view: PublicKey, language: Language) -> Result<Vec<String>, Error> {
        Ok(self.of_members(Some(view)).await?.iter().map(|(_, one)| sentence(language, one)).collect())
    }

    async fn of_members(&self, view: Option<PublicKey>) -> Result<Vec<(PublicKey, Ending)>, Error> {
        let mut all = Vec::new();
        for (one, until) in self.ending_confirmations().await? {
            all.push((one.view, Ending::new(Kind::Confirmation, one.pickup, one.label, until)));
        }
        let until = now().plus_ms(PORTFOLIO_WARNING_MS);
        for (owner, at) in self.client.call(ListEndingShares { view, until }).await? {
            all.push((owner, Ending::new(Kind::Portfolio, at.unix_ms(), "", at)));
        }
        for (holder, issuer, at) in self.client.call(ListEndingStatuses { view }).await? {
            all.push((holder, Ending::new(Kind::DatedStatus, &issuer, shown(&issuer), at)));
        }
        all.retain(|(owner, one)| view.is_none_or(|view| view == *owner) && is_soon(one.kind, one.at));
        Ok(all)
    }

    /// Of a member's confirmations of one licence, only the one that lasts longest counts.
    async fn ending_confirmations(&self) -> Result<Vec<(Confirmation, Timestamp)>, Error> {
        let mut all = self.client.call(ListConfirmations { number: None }).await?;
        all.sort_by_key(|one| (one.until.is_none(), one.until));
        let mut longest = BTreeMap::new();
        longest.extend(all.into_iter().map(|one| ((one.view, one.label.clone()), one)));
        let dated = longest.into_values().filter_map(|one| one.until.map(|until| (one, until)));
        Ok(dated.filter(|(_, until)| is_soon(Kind::Confirmation, *until)).collect())
    }

    async fn of_association(&self, hub: &Client) -> Result<Vec<Ending>, Error> {
        let mut all = hub.call(ListOperatorJobEndings {}).await?;
        for (number, at, _) in hub.call(ListLicenceCases {}).await? {
            all.push(Ending::new(Kind::LicenceRequest, number, "", at.plus_ms(LICENCE_CHECK_TTL_MS)));
        }
        for (one, until) in hub.lifetimes().ending_confirmations().await? {
            let row = match self.client.issuer().pickup_row(one.pickup).await {
                Err(error) if error.code == Code::PICKUP_NOT_FOUND => continue,
                row => row?,
            };
            // Only its issuer can renew a badge.
            if one.badge.is_none()
                && row.valid_until.map(|end| end.instant) == one.until
                && row.state != PickupState::Revoked
            {
                let ending = Ending::new(Kind::IssuedConfirmation, "", one.label, until);
                all.push(Ending { person: Some(row.name), ..ending });
            }
        }
        Ok(all)
    }
}
