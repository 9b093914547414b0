//! The shortlist. Every change returns the list as it is afterwards.

use super::Search;
use crate::api::{
    Error, ListedRow,
    hub::ListHeldProfiles,
    search::{ListShortlist, RefreshShortlist, RemoveFromShortlist, ShortlistAccepted},
};

#[knackmesh_macros::boxed]
impl Search<'_> {
    /// The candidates on the shortlist, with what their credentials prove now.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn shortlist(&self) -> Result<Vec<ListedRow>, Error> {
        let held = self.client.call(ListHeldProfiles { only_shortlist: true }).await?;
        self.client.hub().check_profiles(held).await?;
        self.client.call(RefreshShortlist {}).await?;
        self.client.call(ListShortlist {}).await
    }

    /// Adds the candidate who accepted an inquiry, and returns the shortlist.
    ///
    /// # Errors
    /// When the inquiry is not accepted, or its presentation does not verify.
    pub async fn shortlist_accepted(&self, inquiry: u64, note: &str) -> Result<Vec<ListedRow>, Error> {
        self.client.call(ShortlistAccepted { inquiry, note: note.to_owned() }).await
    }

    /// Removes a candidate by their number on the shortlist, and returns the rest.
    ///
    /// # Errors
    /// When there is no such number.
    pub async fn remove_from_shortlist(&self, number: u64) -> Result<Vec<ListedRow>, Error> {
        self.client.call(RemoveFromShortlist { number }).await
    }
}
