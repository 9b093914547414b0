//! A verifier's presentation requests. They are kept in the home, so that the wallet server can answer those of any command.

pub mod api;

use knackmesh_protocol::{
    credential::Signer,
    hub::rules::TrustedTime,
    jose::{Header, Jws},
    key::Algorithm,
    limits::{WALLET_ASK_TTL_MS, WALLET_ASKS_MAX},
    time::Timestamp,
};
use serde_json::Value;

use crate::{
    api::{
        Error, Exit,
        method::not_understood,
        openid4vp::{Ask, Outcome, VerifierName, Viewer, closed},
    },
    clock::now,
    open_home::OpenHome,
    openid::REQUEST_TYPE,
    store::{StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetVerifierName, Computer)]
    pub(crate) fn verifier_name(&self) -> Result<VerifierName, Error> {
        let name =
            self.organisation_profile()?.map(|profile| profile.name).or(self.home.config()?.issuer.name);
        Ok(VerifierName {
            client_id: format!("decentralized_identifier:{}", self.request_signer()?.controller()),
            name,
        })
    }

    #[operation(Computer)]
    pub(crate) fn sign_request_object(&self, claims: &Value) -> Result<String, Error> {
        let signer = self.request_signer()?;
        let (typ, kid) = (Some(REQUEST_TYPE.to_owned()), Some(signer.method().to_owned()));
        Ok(Jws::sign(&Header { typ, kid, ..Header::default() }, claims.to_string().as_bytes(), signer.key()))
    }

    /// ES256 is the one algorithm that a wallet of unknown make verifies (OpenID4VP section 13.1.2).
    fn request_signer(&self) -> Result<Signer, Error> {
        self.signer(&self.home.config()?.issuer, None, Algorithm::Es256)
    }

    #[operation(Computer)]
    pub(crate) fn add_ask(&self, ask: Ask) -> Result<(), Error> {
        self.change_asks(|all| {
            if all.len() >= WALLET_ASKS_MAX {
                let ended = all.iter().position(|one| one.expires <= now()).ok_or_else(|| {
                    let message = format!("{WALLET_ASKS_MAX} requests to wallets are open already");
                    Error::new(Exit::Refused, message, "wait until some have expired")
                })?;
                all.remove(ended);
            }
            all.push(ask);
            Ok(())
        })
    }

    #[operation(name = GetAsk, Computer)]
    pub(crate) fn kept_ask(&self, id: &str) -> Result<Option<Ask>, Error> {
        Ok(self.asks()?.into_iter().find(|ask| ask.id == id && now() < kept_until(ask)))
    }

    /// Only the first outcome counts.
    #[operation(Computer)]
    pub(crate) fn settle_ask(
        &self,
        id: String,
        outcome: Outcome,
        viewer: Option<Viewer>,
    ) -> Result<(), Error> {
        self.change_asks(|all| {
            let ask = all.iter_mut().find(|ask| ask.id == id).ok_or_else(|| closed("is unknown"))?;
            ask.check_open(now())?;
            (ask.outcome, ask.viewer, ask.encryption, ask.refused) = (Some(outcome), viewer, None, None);
            Ok(())
        })
    }

    #[operation(Computer)]
    pub(crate) fn note_refused_response(&self, id: String, reason: String) -> Result<(), Error> {
        self.change_asks(|all| {
            if let Some(ask) = all.iter_mut().find(|ask| ask.id == id && ask.outcome.is_none()) {
                ask.refused = Some(reason);
            }
            Ok(())
        })
    }

    #[operation(Computer)]
    pub(crate) fn forget_ask(&self, id: &str) -> Result<(), Error> {
        self.change_asks(|all| {
            all.retain(|ask| ask.id != id);
            Ok(())
        })
    }

    /// Deletes those whose time is over, with what holders presented. Returns when the next one's is.
    pub(crate) fn erase_ended_asks(&self, time: TrustedTime) -> Result<Option<Timestamp>, StoreError> {
        let mut all = self.asks()?;
        let before = all.len();
        all.retain(|ask| !time.has_reached(kept_until(ask)));
        if all.len() < before {
            self.store.put(
                records::PRESENTATION_REQUESTS,
                &serde_json::to_string(&all).map_err(|_| StoreError::Entry("settings"))?,
            )?;
        }
        Ok(all.iter().map(kept_until).min())
    }

    fn asks(&self) -> Result<Vec<Ask>, StoreError> {
        let Some(text) = self.store.get(records::PRESENTATION_REQUESTS)? else { return Ok(Vec::new()) };
        serde_json::from_str(&text).map_err(|_| StoreError::Entry("settings"))
    }

    fn change_asks(&self, change: impl FnOnce(&mut Vec<Ask>) -> Result<(), Error>) -> Result<(), Error> {
        let mut all = self.asks()?;
        change(&mut all)?;
        self.store
            .put(records::PRESENTATION_REQUESTS, &serde_json::to_string(&all).map_err(not_understood)?)?;
        Ok(all.iter().map(kept_until).min().map_or(Ok(()), |end| self.store.inquiries.sweep_by(end))?)
    }
}

fn kept_until(ask: &Ask) -> Timestamp {
    ask.expires.plus_ms(WALLET_ASK_TTL_MS)
}
