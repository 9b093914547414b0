//! The home's own postings: posting them under the organisation's name, and renewing them until their closing date.

use std::time::Duration;

use knackmesh_protocol::{key::PublicKey, notice::Announced, place::Town, time::Day, vocabulary::Vocabulary};

use super::{Advert, Jobs, OfferFile, OwnPosting, Posted, PostingOptions};
use crate::{
    api::{
        Code, Error, Exit,
        jobs::{
            ListHostingDuties, ListOwnPostings, Post, RenewPostings, SetOnBoard, WithdrawPosting,
            postings::Listing,
        },
    },
    clock::now,
    duties::Pass,
    inconsistent,
};

/// How often a workspace compares its postings with its hub, which rings when it changes one.
const COMPARE_HOSTED: Duration = Duration::from_secs(24 * 3600);

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// Posts jobs or courses with the organisation's name and contact, if the home has them. Such a job takes applications.
    /// A home with a hub hands them to it; [`OwnPosting::hub`] says whether the hub has them.
    ///
    /// # Errors
    /// [`Code::ORGANISATION_NEEDED`] when a posting has neither a page nor a contact; [`Code::CLOSING_DATE_PASSED`];
    /// [`Code::POSTING_URL_INVALID`]; [`Code::ADVERT_TOO_LONG`]; and as for [`Jobs::post`].
    pub async fn post_with(
        &self,
        contents: Vec<Announced>,
        options: PostingOptions,
    ) -> Result<Posted, Error> {
        let (listings, announced) =
            self.delivered(self.client.call(Post { contents, options }).await).await?;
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
        self.post_advert_with(advert, replaces, None).await
    }

    /// The same, with [`PostingOptions::board`].
    ///
    /// # Errors
    /// As for [`Jobs::post_advert`] and [`Jobs::set_on_board`].
    pub async fn post_advert_with(
        &self,
        advert: &Advert,
        replaces: Option<PublicKey>,
        board: Option<bool>,
    ) -> Result<OwnPosting, Error> {
        self.post_advert_as(advert, PostingOptions { replaces, board, ..PostingOptions::default() }).await
    }

    /// The advert's facts are added to `options`.
    pub(crate) async fn post_advert_as(
        &self,
        advert: &Advert,
        options: PostingOptions,
    ) -> Result<OwnPosting, Error> {
        let options = advert.posting_options(options);
        self.post_until(vec![Announced::Role(Box::new(advert.role()?))], options)
            .await?
            .pop()
            .ok_or_else(inconsistent)
    }

    /// Posts courses until their closing date, or for 30 days: all of them, or none.
    ///
    /// # Errors
    /// [`Code::NO_COURSE_TO_POST`] when one is incomplete, and as for [`Jobs::post_with`].
    pub async fn post_courses_until(
        &self,
        courses: OfferFile,
        town: Option<Town>,
        closes: Option<Day>,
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
        let (listings, _) = self.delivered(self.client.call(Post { contents, options }).await).await?;
        let own = self.own_listings().await?;
        let at_hub = |key| own.iter().find(|one| one.key == key).and_then(|one| one.hub.clone());
        Ok(listings
            .into_iter()
            .map(|listing| Listing { hub: at_hub(listing.key), ..listing }.into_own())
            .collect())
    }

    /// Withdraws a posting. One that has ended already is no error.
    ///
    /// # Errors
    /// When the home cannot be written to.
    pub async fn withdraw_posting(&self, key: PublicKey) -> Result<(), Error> {
        self.delivered(self.client.call(WithdrawPosting(key)).await).await
    }

    /// Has the job board of the home's hub show a posted job, or stop showing it. The result says whether the hub did.
    ///
    /// # Errors
    /// [`Code::POSTING_NOT_FOUND`], [`Code::BOARD_UNAVAILABLE`], [`Code::BOARD_INCOMPLETE`].
    pub async fn set_on_board(&self, key: PublicKey, is_on: bool) -> Result<OwnPosting, Error> {
        self.delivered(self.client.call(SetOnBoard { posting: key, is_on }).await).await?;
        self.own_postings().await?.into_iter().find(|own| own.key == key).ok_or_else(inconsistent)
    }

    /// The titles of withdrawn postings that a hub may still renew and show, because it has not been reached. Nobody is asked.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn unconfirmed_withdrawals(&self) -> Result<Vec<String>, Error> {
        if self.client.is_home_missing() {
            return Ok(Vec::new());
        }
        let duties = self.client.call(ListHostingDuties {}).await?;
        Ok(duties.withdrawn.into_iter().filter(|one| !one.is_confirmed).map(|one| one.title).collect())
    }

    /// Tells the hubs of a change that succeeded. It is saved, so upkeep makes up for a failure.
    pub(crate) async fn delivered<T>(&self, change: Result<T, Error>) -> Result<T, Error> {
        let changed = change?;
        if let Err(error) = self.client.hub().deliver_postings().await {
            tracing::warn!(%error, "the hubs were not told of the postings");
        }
        Ok(changed)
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
        if self.client.is_home_missing() {
            return Ok(Vec::new());
        }
        self.client.call(ListOwnPostings).await
    }

    /// Signs the postings again after the home's hubs have changed, and moves them.
    pub(crate) async fn follow_hubs(&self) -> Result<(), Error> {
        self.delivered(self.client.call(RenewPostings).await).await.map(drop)
    }

    /// Renews postings, and compares them with what the hubs have. Only a running node renews.
    pub(crate) async fn postings_pass(self, pass: &mut Pass<'_>) -> Result<(), Error> {
        // By a clock that is far ahead, open postings would end, and new leases would outrank those of the right one.
        let ahead_ms = self.client.call(crate::api::admin::GetTrustedTime {}).await?.ahead_ms();
        if ahead_ms > knackmesh_protocol::limits::HOME_CLOCK_JUMP_MS {
            return Ok(());
        }
        if !pass.repeats() {
            return self.client.hub().deliver_postings().await.map(drop);
        }
        let renewed = self.client.call(RenewPostings).await;
        let next =
            renewed.inspect_err(|error| tracing::warn!(%error, "postings were not renewed; trying again"))?;
        if let Some(next) = next {
            pass.again_in(next.until(now()).clamp(Duration::from_secs(1), COMPARE_HOSTED));
        }
        if self.client.hub().deliver_postings().await? {
            pass.again();
        }
        Ok(())
    }
}
