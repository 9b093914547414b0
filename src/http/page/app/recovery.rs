//! Getting the key back from the hub, and keeping the hub's part of that as its owner chose.

use knackmesh_node::vault::VaultError;
use knackmesh_protocol::{
    hub::request::{Action, Response as Answer},
    key::SecretKey,
    recovery::{Escrow, Kept, Passkey, Recovery as Asked},
    vault::SignInKey,
};

use super::App;
use crate::{
    api::Error,
    client,
    page::{
        preferences::{Preferences, Recovery},
        profile::notifying,
        ways_in::WaysIn,
    },
};

impl App {
    pub(super) fn recover(&self, asked: Asked) -> Result<Answer, Error> {
        let mut vault = self.gate.vault_of(SignInKey::new(client::random()?), None);
        match vault.order(&SecretKey::from_seed(client::random()?), Action::Recover(asked)) {
            Err(VaultError::Denied(denial)) => Ok(Answer::Denied(denial)),
            answer => Ok(answer?),
        }
    }

    pub(super) fn key_of(&self, passkey: Passkey) -> Result<Option<SignInKey>, Error> {
        Ok(match self.recover(Asked::Passkey(passkey.token()))? {
            Answer::Forwarded(wrapped) => passkey.open(&wrapped.into()),
            Answer::Denied(denial) => return Err(denial.into()),
            _ => None,
        })
    }

    pub(super) fn ways_in(&self) -> WaysIn {
        let has_link = self.device.key.is_some_and(|key| {
            self.device.entered_key == Some(key)
                || Preferences::read(&self.home).entered_link == Some(key.token().id().to_string())
        });
        WaysIn { kept: self.device.kept.clone(), has_link }
    }

    /// Brings [`App::ways_in`] up to date. Without a connection it stays as it was.
    pub(super) async fn learn_ways(&mut self) -> Result<(), Error> {
        if self.refresh().await?.is_none() {
            self.knows_ways = false;
            self.keep_escrow_or_defer().await;
        }
        Ok(())
    }

    /// For steps that must go on without a connection. The screens show only what the hub has confirmed, and the next
    /// pass tries again.
    pub(super) async fn keep_escrow_or_defer(&mut self) {
        if let Err(error) = Box::pin(self.keep_escrow()).await {
            tracing::warn!(%error, "the hub has not confirmed how she gets back in");
        }
    }

    /// Tells the hub what to keep, once a visit and after each change: a restore may have lost it.
    pub(super) async fn keep_escrow(&mut self) -> Result<(), Error> {
        let Some(key) = self.device.key else { return Ok(()) };
        let (view, entered) = (self.home.keys()?.view, Some(key.token().id().to_string()));
        if self.device.entered_key == Some(key) && Preferences::read(&self.home).entered_link != entered {
            Preferences::change(&self.home, |preferences| preferences.entered_link = entered)?;
            self.gate.save()?;
        }
        let (wanted, mut told) = (self.wanted_escrow(key).await?, Ok(()));
        if let Some(escrow) = wanted.clone().filter(|_| self.escrow != wanted) {
            let action = Action::Escrow { token: key.token(), escrow };
            told = self.gate.with_vault(|vault| vault.order(&view, action)).map(drop);
            self.knows_ways = false;
        }
        self.escrow = wanted.filter(|_| told.is_ok());
        if !self.knows_ways {
            let asked = Action::Recover(Asked::Kept(key.token()));
            if let Answer::Kept(kept) = self.gate.with_vault(|vault| vault.order(&view, asked))? {
                (self.device.kept, self.knows_ways) = (kept, true);
            }
        }
        // After a restore the hub knows best whether she has had her key deleted.
        if matches!(self.device.kept, Kept::Mail(_))
            && Preferences::read(&self.home).recovery == Recovery::Unchosen
        {
            Preferences::change(&self.home, |preferences| preferences.recovery = Recovery::Mail)?;
            self.gate.save()?;
        }
        Ok(told?)
    }

    /// `None` leaves what the hub has: what worked before goes on working until something else has.
    async fn wanted_escrow(&self, key: SignInKey) -> Result<Option<Escrow>, Error> {
        let site = self.main_site()?;
        let is_unwanted = match notifying::recovery(&site).await? {
            Some(Recovery::Mail) => return Ok(Some(Escrow::Mail(key))),
            Some(Recovery::Passkey(passkey)) => return Ok(passkey.wrap(&key)),
            Some(Recovery::Link) => true,
            _ => matches!(self.device.kept, Kept::Mail(_)) && site.client().profiles().has_discreet().await?,
        };
        Ok((is_unwanted && self.ways_in().has_link).then_some(Escrow::Nothing))
    }
}
