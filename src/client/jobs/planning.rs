//! Courses to choose from, and the learning path through them.

use knackmesh_protocol::{
    growth::{By, Holding},
    role::{Cost, Currency, Role},
    vocabulary::Vocabulary,
};

use super::{
    inputs::Input,
    offer_drafts::{OfferDrafts, currency_or_default},
    offers::Offered,
    report::PathReport,
};
use crate::api::Error;

/// Courses from files or postings, in any currency.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Catalogue {
    /// The courses that can be taken.
    pub offers: Vec<Offered>,
    /// Each course that cannot, with the reason.
    pub left_out: Vec<String>,
}

/// Courses whose prices can be compared.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Comparable {
    /// The courses that are priced in `currency`.
    pub offers: Vec<Offered>,
    /// Their currency.
    pub currency: Currency,
    /// The courses that are priced in another one.
    pub others: Vec<Offered>,
}

impl Catalogue {
    /// Adds the courses of a table, a school's page or an offer file, and returns notes on what was skipped or assumed. Prices
    /// without a currency are in `currency`, or else in EUR.
    ///
    /// # Errors
    /// When the file holds no complete course.
    pub fn add(
        &mut self,
        input: &Input,
        currency: Option<&Currency>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<String>, Error> {
        let drafts = OfferDrafts::read_complete(input, currency, vocabulary)?;
        let (offers, refused) = drafts.file().offers(vocabulary);
        self.left_out.extend(drafts.left_out.into_iter().chain(refused));
        self.offers.extend(offers);
        Ok(drafts.notes.iter().map(|note| format!("{}: {note}", input.name.display())).collect())
    }
}

impl Comparable {
    /// Selects the courses in `currency`. The default is the currency that all have, or else EUR.
    ///
    /// # Errors
    /// When no currency is named and the default is not available.
    pub fn new(offers: Vec<Offered>, currency: Option<&Currency>) -> Result<Comparable, Error> {
        let currency = Comparable::currency_of(&offers, currency)?;
        let (offers, others) = offers.into_iter().partition(|one| one.offer.cost().currency == currency);
        Ok(Comparable { offers, currency, others })
    }

    pub(crate) fn currency_of(offers: &[Offered], chosen: Option<&Currency>) -> Result<Currency, Error> {
        let mut currencies = offers.iter().map(|offered| &offered.offer.cost().currency);
        let common = currencies.next().filter(|first| currencies.all(|other| other == *first));
        currency_or_default(chosen.or(common))
    }

    /// The cheapest or quickest courses that close the gap between `holdings` and a role.
    pub fn path(&self, role: &Role, holdings: &[Holding], by: By, vocabulary: &Vocabulary) -> PathReport {
        PathReport::new(role, holdings, &self.offers, by, self.free(), vocabulary)
    }

    pub(crate) fn free(&self) -> Cost {
        Cost { amount: 0, currency: self.currency.clone() }
    }
}
