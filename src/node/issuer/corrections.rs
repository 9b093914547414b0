//! The name and address under which a corrected pickup was issued. The list that it came from still has them.

use knackmesh_protocol::id::Id;

use crate::{
    api::Error,
    open_home::OpenHome,
    store::{pickups::PickupRecord, records::FIRST_RECIPIENTS},
};

/// The corrected pickups, each with the digests of its first name and address.
pub(super) struct Corrected(Vec<(PickupRecord, [Id; 2])>);

/// A wrong address is a stranger's, so it is not kept.
fn digests(record: &PickupRecord) -> [Id; 2] {
    [record.name.to_lowercase(), record.email.clone()].map(|text| Id::of(text.as_bytes()))
}

impl Corrected {
    /// Those of a new pickup's class that had or have its name, and no other address.
    pub fn of_person(&self, new: &PickupRecord) -> Vec<PickupRecord> {
        let ([name, address], none) = (digests(new), Id::of(b""));
        let is_hers = |(record, first): &&(PickupRecord, [Id; 2])| {
            let known = [*first, digests(record)];
            record.batch == new.batch
                && known.iter().any(|[known, _]| *known == name)
                && known.iter().any(|[_, known]| *known == address || *known == none || address == none)
        };
        self.0.iter().filter(is_hers).map(|(record, _)| record.clone()).collect()
    }
}

impl OpenHome {
    /// Takes the record as it is before the correction.
    pub(super) fn note_correction(&self, record: &PickupRecord) -> Result<(), Error> {
        let row = FIRST_RECIPIENTS.at(record.number);
        if !self.store.has(&row)? {
            self.store.put(&row, &digests(record))?;
        }
        Ok(())
    }

    pub(super) fn corrected_pickups(&self) -> Result<Corrected, Error> {
        let mut all = Vec::new();
        for (number, first) in self.store.settings_under(FIRST_RECIPIENTS)? {
            let record = number.parse().ok().map(|number| self.store.pickups().get(number)).transpose()?;
            all.extend(record.flatten().map(|record| (record, first)));
        }
        Ok(Corrected(all))
    }
}
