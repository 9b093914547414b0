//! Pickups for phone wallets: what a link offers, its transaction code, and handing the credential over.

use knackmesh_protocol::{
    credential::Format,
    key::Algorithm,
    limits::{PICKUP_PIN_ATTEMPTS_MAX, PICKUP_REDELIVERY_MS},
    pickup::Handover,
};

use super::issuance::random_number;
use crate::{
    api::{
        Code, Error, Exit,
        issuer::pickup::refusal_of,
        openid4vci::{CheckPin, Offered, WalletClaim, WalletLinks},
    },
    clock::now,
    openid::{
        issuing::{self, PIN_DIGITS},
        link,
    },
    service::OpenHome,
    store::pickups::{Channel, Collected, PickupRecord, Pin},
    wallet_settings::{STATUS_PATH, WalletSettings},
};

impl OpenHome {
    /// `None` without a wallet server.
    pub(super) fn wallet_links(&self, record: &PickupRecord) -> Result<Option<WalletLinks>, Error> {
        let id = link::token(record.secret.as_bytes());
        Ok(WalletSettings::load(&self.home)?.map(|WalletSettings { url, .. }| WalletLinks {
            url: link::interaction(&url, &id),
            sd_jwt_offer: issuing::offer_link(&url, &id, Some(issuing::SD_JWT)),
            ldp_offer: issuing::offer_link(&url, &id, Some(issuing::LDP)),
            pin: record.pin.as_ref().map(|pin| pin.digits.clone()),
        }))
    }

    pub(super) fn new_pin(&self) -> Result<Pin, Error> {
        if WalletSettings::load(&self.home)?.is_none() {
            let message = "a PIN protects the link for phone wallets, and this home has no wallet server";
            return Err(Error::new(
                Exit::Usage,
                message,
                "start one: `knack node serve wallets --public-url URL`",
            )
            .with_code(Code::WALLET_SERVER_NEEDED));
        }
        // No leading zero, which a spreadsheet would drop.
        let least = 10_u64.pow(PIN_DIGITS as u32 - 1);
        Ok(Pin { digits: (least + random_number()? % (9 * least)).to_string(), failures: 0 })
    }

    pub(crate) fn offered(&self, id: &str) -> Result<Offered, Error> {
        let record = self.linked_pickup(id)?;
        let redelivery = match &record.collected {
            None => None,
            Some(_) if is_repeatable(&record) => None,
            Some(one)
                if one.channel == Some(Channel::Exchange)
                    && now().since_ms(one.at) < PICKUP_REDELIVERY_MS =>
            {
                Some(self.issued_text(one)?)
            }
            Some(_) => return Err(collected()),
        };
        Ok(Offered {
            is_collected: is_repeatable(&record),
            achievement: record.achievement,
            issuer_name: record.issuer_name,
            preferred: record.preferred.0,
            has_pin: record.pin.is_some(),
            expires: record.expires,
            redelivery,
        })
    }

    pub(crate) fn check_pin(&self, params: CheckPin) -> Result<Result<(), Error>, Error> {
        let mut record = self.collectable_pickup(&params.id)?;
        let wrong =
            |message: String| Error::new(Exit::Refused, message, "ask the issuer").with_code(Code::PIN_WRONG);
        let pin = match (&mut record.pin, params.pin) {
            (None, None) => return Ok(Ok(())),
            (Some(pin), Some(given)) if pin.digits == given => return Ok(Ok(())),
            (Some(pin), Some(_)) => pin,
            (None, Some(_)) => return Err(Error::new(Exit::Usage, "no tx_code is expected", "leave it out")),
            (Some(_), None) => return Err(Error::new(Exit::Usage, "tx_code is missing", "give the PIN")),
        };
        pin.failures = pin.failures.saturating_add(1);
        let refusal = match PICKUP_PIN_ATTEMPTS_MAX.saturating_sub(pin.failures) {
            0 => {
                record.expires = now();
                wrong(
                    "the PIN was wrong too often, so the link is void; ask the issuer for a new one"
                        .to_owned(),
                )
            }
            left => wrong(format!("the PIN is wrong; attempts left: {left}")),
        };
        self.store.pickups().put(&mut record)?;
        Ok(Err(refusal))
    }

    /// The credential always gets a status, which the wallet server publishes.
    pub(crate) fn hand_over_to_wallet(&mut self, claim: WalletClaim) -> Result<String, Error> {
        let mut record = self.collectable_pickup(&claim.id)?;
        if claim.by_exchange && record.pin.is_some() {
            let message = "this certificate has a PIN, which only a wallet with OpenID4VCI can enter";
            return Err(Error::new(Exit::Refused, message, "use another wallet").with_code(Code::PIN_NEEDED));
        }
        if let Some(earlier) = &record.collected {
            let is_repeat = earlier.holder == claim.holder && record.preferred.0 == claim.format;
            return if is_repeat { self.issued_text(earlier) } else { Err(collected()) };
        }
        let algorithm = if claim.format == Format::SdJwt { Algorithm::Es256 } else { Algorithm::EdDsa };
        (record.preferred, record.status) = ((claim.format, Some(algorithm)), true);
        let channel = if claim.by_exchange { Channel::Exchange } else { Channel::Openid4vci };
        self.issue_pickup(record, claim.holder, Some((channel, format!("{}{STATUS_PATH}", claim.url))))
    }

    fn linked_pickup(&self, id: &str) -> Result<PickupRecord, Error> {
        let secret = link::secret(id).ok_or_else(|| refusal_of(&Handover::Unknown))?;
        self.pickup_behind(&secret)?.map_err(|refusal| refusal_of(&refusal))
    }

    fn collectable_pickup(&self, id: &str) -> Result<PickupRecord, Error> {
        let record = self.linked_pickup(id)?;
        if record.collected.is_none() || is_repeatable(&record) { Ok(record) } else { Err(collected()) }
    }

    fn issued_text(&self, earlier: &Collected) -> Result<String, Error> {
        self.store.issued.get(&earlier.credential)?.and_then(|issued| issued.text).ok_or_else(collected)
    }
}

/// The response may not have reached the wallet, so its key gets the credential again for as long as the link is valid.
fn is_repeatable(record: &PickupRecord) -> bool {
    let channel = record.collected.as_ref().and_then(|one| one.channel);
    channel == Some(Channel::Openid4vci) && now() < record.expires
}

fn collected() -> Error {
    Error::new(
        Exit::Refused,
        "this certificate was already collected",
        "if that was not you, tell the issuer",
    )
    .with_code(Code::COLLECTION_TAKEN)
}
