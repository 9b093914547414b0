//! A member's series of leases.

use knackmesh_protocol::hub::series::Leases;

use crate::{Store, StoreError, records};

impl Store {
    /// The leases of the last series, for each of its hubs.
    #[doc(hidden)]
    pub fn leases(&self) -> Result<Vec<Leases>, StoreError> {
        Ok(self.get(records::LEASES)?.unwrap_or_default())
    }

    #[doc(hidden)]
    pub fn put_leases(&self, leases: &[Leases]) -> Result<(), StoreError> {
        if leases.is_empty() {
            self.remove(records::LEASES)
        } else {
            self.put(records::LEASES, &leases.to_vec())
        }
    }
}
