//! The owner's town, travel distance and hours, by which searches find them.

pub use crate::api::place::{Place, Whereabouts};
use crate::{
    api::{
        Error,
        place::{GetPlace, SetPlace},
    },
    client::wallet::Wallet,
};

impl Wallet<'_> {
    /// The owner's town, travel distance and hours.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn place(&self) -> Result<Place, Error> {
        self.client.call_if_known(&GetPlace).await
    }

    /// Replaces them. Others see the area and the hours after the next publication.
    ///
    /// # Errors
    /// When the travel distance is above 200 km, or the home cannot be written.
    pub async fn set_place(&self, place: Place) -> Result<Place, Error> {
        self.client.call(&SetPlace(place)).await
    }

    /// The area and the hours of the current publication.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn published_whereabouts(&self) -> Result<Whereabouts, Error> {
        let state = self.client.publication().state().await?;
        Ok(state.published.as_ref().map(Whereabouts::of).unwrap_or_default())
    }
}
