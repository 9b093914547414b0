//! Courses to choose from, and the learning path through them.

use knackmesh_protocol::{
    growth::{By, Holding, Need},
    role::{Cost, Currency, Role},
    text::{counted, shown},
    vocabulary::Vocabulary,
};

use super::{
    Assumed, Jobs,
    inputs::Input,
    learning_path::{LearningPath, PathReport},
};
use crate::{
    api::{Error, Exit},
    readers::catalogue::{
        drafts::{OfferDrafts, Omissions, currency_or_default},
        file::Offered,
    },
};

/// Courses from files or postings, in any currency.
#[derive(Clone, Debug, Default)]
pub struct Catalogue {
    /// The courses that can be taken.
    pub offers: Vec<Offered>,
    /// Each course that cannot, with the reason.
    pub left_out: Vec<String>,
}

/// Courses whose prices can be compared.
#[derive(Clone, Debug)]
pub struct Comparable {
    /// The courses that are priced in `currency`.
    pub offers: Vec<Offered>,
    /// Their currency.
    pub currency: Currency,
    /// The courses that are priced in another one.
    pub others: Vec<Offered>,
}

/// The options of a learning path.
#[derive(Debug)]
pub struct PathRequest {
    /// Files with courses. Without any, the courses posted by issuers on the trust list count.
    pub catalogues: Vec<Input>,
    /// Count the posted courses of any issuer.
    pub any_issuer: bool,
    /// Count the skills that were guessed from the descriptions in `catalogues`.
    pub confirm: bool,
    /// Whether money or time is saved first.
    pub by: By,
    /// Only courses in this currency count.
    pub currency: Option<Currency>,
    /// Skills to count beside those of the wallet.
    pub assumed: Assumed,
    /// How the report names the DID that posted a course.
    pub issuer_name: fn(&str) -> String,
}

impl Default for PathRequest {
    fn default() -> Self {
        PathRequest {
            catalogues: Vec::new(),
            any_issuer: false,
            confirm: false,
            by: By::default(),
            currency: None,
            assumed: Assumed::default(),
            issuer_name: str::to_owned,
        }
    }
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// The courses that close the holder's gap to a role. `on_note` is told what was left out or assumed.
    pub async fn learning_path(
        &self,
        role: &Role,
        request: &PathRequest,
        vocabulary: &Vocabulary,
        on_note: impl FnMut(&str),
    ) -> Result<PathReport, Error> {
        Ok(self.explained_path(role, request, vocabulary, on_note).await?.report)
    }

    /// The same, with why each course was chosen or passed over.
    pub async fn explained_path(
        &self,
        role: &Role,
        request: &PathRequest,
        vocabulary: &Vocabulary,
        mut on_note: impl FnMut(&str),
    ) -> Result<LearningPath, Error> {
        let currency = request.currency.as_ref();
        let add = if request.confirm { Catalogue::add_with_guesses } else { Catalogue::add };
        let mut catalogue = Catalogue::default();
        for input in &request.catalogues {
            let input = input.clone().with_choices(self.client.table_choices(input.choices.clone()).await?);
            add(&mut catalogue, &input, currency, vocabulary)?.iter().for_each(|note| on_note(note));
        }
        if request.catalogues.is_empty() {
            let board = self.board_of_courses().await?;
            let (posted, unlisted) = board.offered(role, request.any_issuer, request.issuer_name);
            catalogue.offers = posted;
            if unlisted > 0 {
                let courses = counted(unlisted, "course");
                let why =
                    "from issuers that are not on your trust list for their skills; --any-issuer counts them";
                catalogue.left_out.push(format!("{courses} {why}"));
            }
        }
        let courses = catalogue.in_currency(currency, &mut on_note)?;
        let holdings = self.holdings_for(&[role], &request.assumed, vocabulary, on_note).await?;
        Ok(courses.explained_path(role, &holdings, request.by, vocabulary))
    }
}

impl Catalogue {
    /// The courses in one currency, of which there must be one. `on_note` is told of each course that is left out.
    pub(crate) fn in_currency(
        self,
        currency: Option<&Currency>,
        mut on_note: impl FnMut(&str),
    ) -> Result<Comparable, Error> {
        let courses = Comparable::new(self.offers, currency)?;
        let others = courses.others.iter().map(|Offered { offer, .. }| {
            let (title, cost) = (shown(offer.title()), offer.cost());
            format!("{title}: it costs {cost}; choose that currency with --currency")
        });
        for line in self.left_out.into_iter().chain(others) {
            on_note(&format!("left out: {line}"));
        }
        if courses.offers.is_empty() {
            let hint = "name a file with offers: --offers FILE; --confirm counts guessed skills; `knack course new --from FILE` shows what is read from it";
            return Err(Error::new(Exit::Usage, "no usable course", hint));
        }
        Ok(courses)
    }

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
        Ok(self.take(input, OfferDrafts::read_complete(input, currency, vocabulary)?, vocabulary))
    }

    /// As [`Catalogue::add`], for a buyer's estimate: skills that were guessed from descriptions count, with a note.
    #[doc(hidden)]
    pub fn add_with_guesses(
        &mut self,
        input: &Input,
        currency: Option<&Currency>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<String>, Error> {
        self.add_estimated(input, currency, None, vocabulary)
    }

    /// The same. With `omissions`, courses without a duration count too.
    pub(crate) fn add_estimated(
        &mut self,
        input: &Input,
        currency: Option<&Currency>,
        omissions: Option<&mut Omissions>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<String>, Error> {
        let mut drafts = OfferDrafts::read_usable(input, currency, omissions, vocabulary)?;
        let guessed =
            drafts.offers.iter().filter(|offer| offer.gains.iter().any(|gain| gain.guessed)).count();
        if guessed > 0 {
            let advice = "check with the provider before you book";
            drafts.notes.push(format!(
                "the skills of courses ({guessed}) were guessed from their titles or descriptions; {advice}"
            ));
        }
        drafts.confirm();
        Ok(self.take(input, drafts, vocabulary))
    }

    fn take(&mut self, input: &Input, drafts: OfferDrafts, vocabulary: &Vocabulary) -> Vec<String> {
        let (offers, refused) = drafts.file().offers(vocabulary);
        self.left_out.extend(drafts.left_out.into_iter().chain(refused));
        self.offers.extend(offers);
        drafts.notes.iter().map(|note| format!("{}: {note}", input.name.display())).collect()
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

    #[doc(hidden)]
    pub fn currency_of(offers: &[Offered], chosen: Option<&Currency>) -> Result<Currency, Error> {
        let mut currencies = offers.iter().map(|offered| &offered.offer.cost().currency);
        let common = currencies.next().filter(|first| currencies.all(|other| other == *first));
        currency_or_default(chosen.or(common))
    }

    /// The cheapest or quickest fitting courses that close the gap between `holdings` and a role.
    pub fn path(&self, role: &Role, holdings: &[Holding], by: By, vocabulary: &Vocabulary) -> PathReport {
        self.explained_path(role, holdings, by, vocabulary).report
    }

    /// The same, with why each course was chosen or passed over.
    pub fn explained_path(
        &self,
        role: &Role,
        holdings: &[Holding],
        by: By,
        vocabulary: &Vocabulary,
    ) -> LearningPath {
        self.path_without(role, holdings, &[], by, vocabulary)
    }

    /// The same without courses for the `unanswered` requirements.
    #[doc(hidden)]
    pub fn path_without(
        &self,
        role: &Role,
        holdings: &[Holding],
        unanswered: &[Need],
        by: By,
        vocabulary: &Vocabulary,
    ) -> LearningPath {
        LearningPath::new(role, holdings, unanswered, &self.offers, by, self.free(), vocabulary)
    }

    pub(crate) fn free(&self) -> Cost {
        Cost { amount: 0, currency: self.currency.clone() }
    }
}
