//! The home's own postings: posting them under the organisation's name, and renewing them until their closing date.

use std::time::Duration;

use knackmesh_protocol::{
    key::PublicKey, notice::Announced, place::Town, terms::Availability, vocabulary::Vocabulary,
};

use super::{Advert, Jobs, OfferFile, OwnPosting, Posted, PostingOptions};
use crate::{
    api::{
        Code, Error, Exit,
        jobs::postings::{ListOwnPostings, Listing, Post, RenewPostings, WithdrawPosting},
    },
    client::mismatch,
    clock::now,
};

/// For how long a posting is open when its advert names no closing date.
const OPEN_MS: u64 = 30 * 24 * 3600 * 1000;
/// Timers stand still while a computer sleeps, so the clock is read again at least this often.
const RENEWAL_CHECK: Duration = Duration::from_secs(30);

impl PostingOptions {
    /// Thirty days from today.
    #[doc(hidden)]
    pub fn usual_closing_date() -> Availability {
        Availability::from_now(now().plus_ms(OPEN_MS))
    }
}

impl Jobs<'_> {
    /// Posts jobs or courses with the organisation's name and contact, if the home has them. Such a job takes applications.
    ///
    /// # Errors
    /// [`Code::ORGANISATION_NEEDED`] when a posting has neither a page nor a contact; [`Code::CLOSING_DATE_PASSED`];
    /// [`Code::POSTING_URL_INVALID`]; [`Code::ADVERT_TOO_LONG`]; and as for [`Jobs::post`].
    pub async fn post_with(
        &self,
        contents: Vec<Announced>,
        options: PostingOptions,
    ) -> Result<Posted, Error> {
        let (listings, announced) = self.client.call(&Post { contents, options }).await?;
        Ok(Posted { notices: listings.into_iter().map(|listing| listing.row).collect(), announced })
    }

    /// Posts a job with its text. It takes applications until its closing date, or for 30 days. `replaces` names the
    /// posting to edit.
    ///
    /// # Errors
    /// As for [`Advert::role`] and [`Jobs::post_with`].
    pub async fn post_advert(
        &self,
        advert: &Advert,
        replaces: Option<PublicKey>,
    ) -> Result<OwnPosting, Error> {
        let (town, hours, closes) = (advert.town, advert.hours, advert.closes);
        let options =
            PostingOptions { town, hours, closes, replaces, lease_ms: None, text: advert.text.clone() };
        self.post_until(vec![Announced::Role(Box::new(advert.role()?))], options)
            .await?
            .pop()
            .ok_or_else(mismatch)
    }

    /// Posts courses until their closing date, or for 30 days: all of them, or none.
    ///
    /// # Errors
    /// [`Code::NO_COURSE_TO_POST`] when one is incomplete, and as for [`Jobs::post_with`].
    pub async fn post_courses_until(
        &self,
        courses: OfferFile,
        town: Option<Town>,
        closes: Option<Availability>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<OwnPosting>, Error> {
        let (contents, left_out) = courses.announced(None, vocabulary);
        if !left_out.is_empty() {
            return Err(Error::new(
                Exit::Usage,
                left_out.join("; "),
                "complete these courses, or leave them out",
            )
            .with_code(Code::NO_COURSE_TO_POST));
        }
        self.post_until(contents, PostingOptions { town, closes, ..PostingOptions::default() }).await
    }

    async fn post_until(
        &self,
        contents: Vec<Announced>,
        mut options: PostingOptions,
    ) -> Result<Vec<OwnPosting>, Error> {
        options.closes.get_or_insert_with(PostingOptions::usual_closing_date);
        let (listings, _) = self.client.call(&Post { contents, options }).await?;
        Ok(listings.into_iter().map(Listing::into_own).collect())
    }

    /// Withdraws a posting. One that has ended already is no error.
    ///
    /// # Errors
    /// When the home cannot be written to.
    pub async fn withdraw_posting(&self, key: PublicKey) -> Result<(), Error> {
        self.client.call(&WithdrawPosting(key)).await
    }

    /// The home's open postings.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn own_postings(&self) -> Result<Vec<OwnPosting>, Error> {
        Ok(self.own_listings().await?.into_iter().map(Listing::into_own).collect())
    }

    #[doc(hidden)]
    pub async fn own_listings(&self) -> Result<Vec<Listing>, Error> {
        self.client.call(&ListOwnPostings).await
    }

    /// Signs the postings again after the home's hubs have changed.
    pub(crate) async fn follow_hubs(&self) -> Result<(), Error> {
        self.client.call(&RenewPostings).await.map(drop)
    }

    /// Renews postings for as long as it is polled.
    pub(crate) async fn renew_postings(self) {
        loop {
            let next = self.client.call(&RenewPostings).await.unwrap_or_else(|error| {
                tracing::warn!(%error, "postings were not renewed; trying again");
                None
            });
            let pause = next.map_or(RENEWAL_CHECK, |at| at.until(now()));
            tokio::time::sleep(pause.clamp(Duration::from_secs(1), RENEWAL_CHECK)).await;
        }
    }
}
