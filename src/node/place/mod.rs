//! The owner's town, travel distance and hours.

pub mod api;

use knackmesh_protocol::place::Within;

use crate::{
    api::{Error, Exit, place::Place},
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
};

const SETTING: Key<Place> = records::PLACE.of();

#[knackmesh_macros::operations]
impl OpenHome {
    pub(crate) fn place(&self) -> Result<Place, StoreError> {
        Ok(self.store.get(SETTING)?.unwrap_or_default())
    }

    #[operation(tuple)]
    pub(super) fn get_place(&self) -> Result<Place, StoreError> {
        self.place()
    }

    #[operation(tuple)]
    pub(crate) fn set_place(&self, place: Place) -> Result<Place, Error> {
        if place.travel_km.is_some_and(|km| km > Within::KM_MAX) {
            let message = format!("a travel distance is at most {} km", Within::KM_MAX);
            return Err(Error::new(Exit::Usage, message, "leave it out for any distance"));
        }
        self.store.put(SETTING, &place)?;
        self.store.flush()?;
        Ok(place)
    }
}
