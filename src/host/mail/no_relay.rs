//! A browser speaks no SMTP.

use lettre::Address;

use super::{Caller, MailError};

pub(super) enum Relay {}

pub enum Transaction {}

#[derive(Clone, Default)]
pub struct Sessions {}

impl Relay {
    pub fn parse(_text: &str, _token_command: &[String]) -> Result<Relay, MailError> {
        Err(MailError::Settings("a browser sends no e-mail".to_owned()))
    }

    pub fn probe(&self, _: &Sessions, _caller: &Caller) -> Result<(), MailError> {
        match *self {}
    }

    pub fn server(&self) -> String {
        match *self {}
    }

    pub fn begin(
        &self,
        _: &Sessions,
        _: &Caller,
        _: Address,
        _: Address,
        _: Vec<u8>,
    ) -> Result<Transaction, MailError> {
        match *self {}
    }
}

impl Transaction {
    pub fn abandon(self) {
        match self {}
    }

    pub fn finish(self) -> Result<(), MailError> {
        match self {}
    }
}
