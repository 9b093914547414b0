//! A browser runs no sample network.

use maud::Markup;

use super::{
    navigation::Role,
    site::{Answer, Outcome},
    words::Language,
};

#[derive(Debug, Default)]
pub(crate) struct Sample;

impl Sample {
    pub(super) fn landing(&self) -> Option<Answer> {
        None
    }

    pub(super) fn welcome(&self, _language: Language) -> Option<Outcome> {
        None
    }

    pub(super) fn switch(&self, _to: Role) -> Option<Outcome> {
        None
    }

    pub(super) fn banner(&self, _language: Language) -> Markup {
        Markup::default()
    }
}
