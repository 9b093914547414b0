//! Getting the key back from the hub, and keeping the hub's part of that as its owner chose.

use knackmesh_node::vault::VaultError;
use knackmesh_protocol::{
    hub::request::{Action, Response as Answer},
    key::SecretKey,
    recovery::{Escrow, Passkey, Recovery as Asked},
    vault::SignInKey,
};

use super::App;
use crate::{
    api::Error,
    client,
    page::{preferences::Recovery, profile::notifying},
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

    /// Tells the hub what to keep, once a visit and after each change: a restore may have lost it.
    pub(super) async fn keep_escrow(&mut self) -> Result<(), Error> {
        let (Some(key), site) = (self.device.key, self.main_site()?) else { return Ok(()) };
        let escrow = match notifying::recovery(&site).await? {
            // Until her address is confirmed, what worked before goes on working.
            None => {
                self.escrow = None;
                return Ok(());
            }
            Some(Recovery::Mail) => Escrow::Mail(key),
            Some(Recovery::Passkey(passkey)) => passkey.wrap(&key).unwrap_or(Escrow::Nothing),
            Some(_) => Escrow::Nothing,
        };
        if self.escrow.as_ref() != Some(&escrow) {
            let (view, action) =
                (self.home.keys()?.view, Action::Escrow { token: key.token(), escrow: escrow.clone() });
            self.gate.with_vault(|vault| vault.order(&view, action))?;
            self.escrow = Some(escrow);
        }
        Ok(())
    }
}
