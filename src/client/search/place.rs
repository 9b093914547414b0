//! The owner's town, travel distance and hours, by which searches find them.

pub use crate::api::place::{AreaAndHours, Place};
use crate::{
    api::{
        Error,
        place::{GetPlace, SetPlace},
    },
    wallet::Wallet,
};

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// The owner's town, travel distance and hours.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn place(&self) -> Result<Place, Error> {
        self.client.call(GetPlace).await
    }

    /// Replaces them. Others see the area and the hours after the next publication.
    ///
    /// # Errors
    /// When the travel distance is above 200 km, or the home cannot be written.
    pub async fn set_place(&self, place: Place) -> Result<Place, Error> {
        self.client.call(SetPlace(place)).await
    }
}
