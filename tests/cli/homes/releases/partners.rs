//! `chamber`, a hub of 0.5.0 with six partners. Each of them has confirmed a school.

use knackmesh::Client;
use knackmesh_protocol::hub::moderation::PartnerTerms;
use serde_json::json;

use super::RELEASES;
use crate::harness::{records::assert_declared, text, world};
use knackmesh_node::api::hub::GetDesk;

const SCHOOL: &str = "did:key:z6MkuNcf9V87kzuK21GPyyDo4HBDWQ4Lj19po7aoyEFPhK7U";

#[test]
fn a_hub_keeps_its_partners_on_the_terms_that_they_had() {
    // A world begins two days after this home was written.
    world::run(|| {
        let mut hub = RELEASES[2].unpack("partners.tar.gz", "chamber");
        hub.environment.clear();
        let listed = hub.json(&["hub", "partner"]);
        let mut names = Vec::from_iter(listed.as_array().expect("rows").iter().map(|row| text(&row["name"])));
        names.sort();
        assert_eq!(names, Vec::from_iter((1..=6).map(|number| format!("Sample Union {number}"))));

        let client = || Client::open(hub.home()).expect("a home");
        let partners = world::block_on(client().call(GetDesk {})).expect("a desk").partners;
        let licences_only = PartnerTerms::new(false, true, false);
        assert_eq!(partners.iter().filter(|partner| partner.terms == licences_only).count(), 6);
        let standing = || {
            let party =
                world::block_on(client().inquiry().directory()).expect("a directory").party(SCHOOL, None);
            json!([party.standing, party.by])
        };
        assert_eq!(standing(), json!(["confirmed", "Sample Union 1"]));
        hub.json(&["hub", "partner", "Sample Union 1", "--remove"]);
        assert_eq!(standing(), json!(["unconfirmed", null]));
        assert_declared(hub.home());
    });
}
