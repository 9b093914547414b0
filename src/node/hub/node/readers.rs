//! A hub's node and the readers of its members' profiles, for the operator.

use std::collections::BTreeMap;

use knackmesh_protocol::{
    hub::moderation::{LimitReached, OrganisationRecord, PartnerReading},
    key::{Did, PublicKey},
};

use crate::{
    api::{
        Error,
        hub::readers::{HubReaders, ReadingOrganisation, ReadingPartner},
    },
    clock::now,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    #[operation(Computer, WithoutIndex, role = Owner)]
    fn list_hub_readers(&mut self) -> Result<HubReaders, Error> {
        self.moderate(|hub, table| {
            let (mut reached, mut organisations) = (hub.limits_reached(table)?, BTreeMap::new());
            reached.retain(|one| now() < one.until);
            for one in hub.organisations(table)?.into_iter().filter(OrganisationRecord::is_listed) {
                let row = ReadingOrganisation {
                    did: one.did.clone(),
                    name: one.name.clone(),
                    hires: one.hires(),
                    is_unanswered: one.awaits_hires(),
                    reads: false,
                    confirmed_by: None,
                    factor: 1,
                    received: 0,
                    limit_until: None,
                };
                organisations.insert(one.did, row);
            }
            for (reader, factor, received) in hub.readings(table, now())? {
                let limit = reached.iter().find(|one| one.partner.is_none() && one.did == *reader.did());
                let known = organisations.get(reader.did());
                if known.is_some() || limit.is_some() || factor > 1 || received > 0 {
                    let row = ReadingOrganisation {
                        did: reader.did().clone(),
                        name: reader.name().to_owned(),
                        hires: reader.hires(),
                        is_unanswered: known.is_some_and(|known| known.is_unanswered),
                        reads: true,
                        confirmed_by: (!reader.is_own()).then(|| reader.confirmed_by().to_owned()),
                        factor,
                        received,
                        limit_until: limit.map(|one| one.until),
                    };
                    organisations.insert(reader.did().clone(), row);
                }
            }
            let mut all =
                HubReaders { organisations: organisations.into_values().collect(), partners: Vec::new() };
            for partner in hub.partners(table)? {
                let Some(key) = partner.key() else { continue };
                let PartnerReading { reads, factor } = hub.partner_reading(table, &key)?;
                all.partners.push(ReadingPartner {
                    peer_id: partner.address.node.to_string(),
                    name: partner.label(),
                    reads,
                    factor,
                    received: hub.received_through(table, now(), &key)?,
                    limit_until: reached.iter().find(|one| one.partner == Some(key)).map(|one| one.until),
                });
            }
            all.organisations.sort_by_cached_key(|one| (one.limit_until.is_none(), one.name.to_lowercase()));
            all.partners.sort_by_cached_key(|one| one.name.to_lowercase());
            Ok(all)
        })
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn set_reading_factor(&mut self, did: Did, factor: u32) -> Result<(), Error> {
        Ok(self.moderate(|hub, table| hub.set_reading_factor(table, now(), &did, factor))??)
    }

    #[operation(Computer, WithoutIndex, role = Owner)]
    fn set_partner_reading(&mut self, partner: PublicKey, reading: PartnerReading) -> Result<(), Error> {
        Ok(self.moderate(|hub, table| hub.set_partner_reading(table, &partner, reading))??)
    }

    #[operation(Computer, WithoutIndex, Internal, role = Owner)]
    fn list_limits_reached(&mut self) -> Result<Vec<LimitReached>, Error> {
        self.moderate(|hub, table| hub.limits_reached(table))
    }

    #[operation(Computer, WithoutIndex, Internal, role = Owner)]
    fn note_limit_told(&mut self, told: LimitReached) -> Result<(), Error> {
        self.moderate(|hub, table| hub.note_limit_told(table, &told))
    }
}
