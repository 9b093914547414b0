//! Pickups for phone wallets: what a link offers, its transaction code, and handing the credential over.

use knackmesh_protocol::{
    credential::{Format, status::Purpose},
    jose::sd_jwt::SdJwt,
    key::Algorithm,
    limits::{PICKUP_PIN_ATTEMPTS_MAX, PICKUP_REDELIVERY_MS},
    pickup::Handover,
};

use super::{
    addresses::masked,
    issuance::{ToWallet, random_number},
};
use crate::{
    api::{
        Code, Error, Exit, Standing, StatusOrder,
        issuer::pickup::{refusal_of, wrong_address_code},
        openid4vci::{Offered, WalletClaim, WalletLinks},
    },
    clock::now,
    open_home::OpenHome,
    openid::{
        issuing::{self, PIN_DIGITS},
        link,
    },
    store::pickups::{Channel, Collected, PickupRecord, Pin},
    wallet_settings::{STATUS_PATH, WalletSettings},
};

#[knackmesh_macros::operations]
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

    #[operation(name = GetOffered, Computer)]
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
            unproven: self.lacks_address_code(&record, id)?.then(|| masked(&record.email)),
            is_collected: is_repeatable(&record),
            is_evidence: !record.evidence.is_empty(),
            achievement: record.achievement,
            issuer_name: record.issuer_name,
            preferred: record.preferred.0,
            has_pin: record.pin.is_some(),
            expires: record.expires,
            redelivery,
        })
    }

    #[operation(Computer)]
    pub(crate) fn ask_for_address_code(&self, id: &str) -> Result<(), Error> {
        let record = self.collectable_pickup(id)?;
        if self.lacks_address_code(&record, id)? { self.queue_address_code(&record) } else { Ok(()) }
    }

    fn lacks_address_code(&self, record: &PickupRecord, id: &str) -> Result<bool, Error> {
        Ok(self.needs_address_proof(record)? && !self.address_code(record).is(link::address_code(id)))
    }

    /// A wrong code is the inner error, since the attempt has to be committed.
    #[operation(Computer)]
    pub(crate) fn check_pin(&self, id: String, pin: Option<String>) -> Result<Result<(), Error>, Error> {
        let mut record = self.collectable_pickup(&id)?;
        match pin.as_deref() {
            Some(given) if self.address_code(&record).is(given) => return Ok(Ok(())),
            _ if !self.lacks_address_code(&record, &id)? => {}
            Some(_) => return Err(wrong_address_code().with_code(Code::PIN_WRONG)),
            None => return Err(Error::new(Exit::Usage, "tx_code is missing", "give the e-mailed code")),
        }
        let wrong =
            |message: String| Error::new(Exit::Refused, message, "ask the issuer").with_code(Code::PIN_WRONG);
        let pin = match (&mut record.pin, pin) {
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
    #[operation(Computer)]
    pub(crate) fn hand_over_to_wallet(&mut self, claim: WalletClaim) -> Result<String, Error> {
        let mut record = self.collectable_pickup(&claim.id)?;
        if self.lacks_address_code(&record, &claim.id)? {
            return Err(wrong_address_code());
        }
        if claim.by_exchange && record.pin.is_some() {
            let message = "this certificate has a PIN, which only a wallet with OpenID4VCI can enter";
            return Err(Error::new(Exit::Refused, message, "use another wallet").with_code(Code::PIN_NEEDED));
        }
        let mut replaced = None;
        if let Some(earlier) = &record.collected {
            if !issuing::is_same_key(&earlier.holder, &claim.holder) {
                return Err(collected());
            }
            let text = self.issued_text(earlier)?;
            if earlier.holder == claim.holder
                && record.preferred.0 == claim.format
                && is_bound_as(&text, &claim)
            {
                return Ok(text);
            }
            self.check_replaceable(earlier, &claim)?;
            replaced = Some((earlier.credential.clone(), text));
        }
        let algorithm = if claim.format == Format::SdJwt { Algorithm::Es256 } else { Algorithm::EdDsa };
        (record.preferred, record.status) = ((claim.format, Some(algorithm)), true);
        let channel = if claim.by_exchange { Channel::Exchange } else { Channel::Openid4vci };
        let wallet = ToWallet { status_url: format!("{}{STATUS_PATH}", claim.url), kid: claim.kid };
        let text = self.issue_pickup(record, claim.holder, Some((channel, wallet)))?;
        if let Some((id, earlier)) = replaced {
            // A pickup has one name for a replacement, so a second one yields the first. The error undoes the record.
            if text == earlier {
                return Err(collected());
            }
            let reason = Some("replaced at its wallet's request".to_owned());
            self.set_status(StatusOrder { id, purpose: Purpose::Revocation, set: true, reason })?;
        }
        Ok(text)
    }

    /// A wallet must have started over, so that requesting both formats of one offer revokes nothing. A replacement does not
    /// lift a suspension.
    fn check_replaceable(&self, earlier: &Collected, claim: &WalletClaim) -> Result<(), Error> {
        let issued = self.store.issued.get(&earlier.credential)?.ok_or_else(collected)?;
        let is_new_attempt = claim.started.is_some_and(|started| started > earlier.at);
        if is_new_attempt && self.row(issued)?.standing == Standing::Good { Ok(()) } else { Err(collected()) }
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

/// Whether an SD-JWT VC names its holder's key as the claim's proof did. Other formats name only the DID.
fn is_bound_as(text: &str, claim: &WalletClaim) -> bool {
    let Ok(token) = SdJwt::parse(text) else { return true };
    token.claims().get("cnf").and_then(|cnf| cnf["kid"].as_str()) == claim.kid.as_deref()
}

fn collected() -> Error {
    Error::new(
        Exit::Refused,
        "this certificate was already collected",
        "if that was not you, tell the issuer",
    )
    .with_code(Code::COLLECTION_TAKEN)
}
