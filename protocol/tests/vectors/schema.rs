//! The schema accepts every legal encoding of the vectors, and refuses what differs in shape.

use cddl::{
    ast::CDDL,
    cddl_from_str,
    validator::{
        Validator,
        cbor::{self, CBORValidator},
        cbor_value::decode_cbor,
    },
};
use knackmesh_protocol::{query::Query, wire, workforce::Map};

use super::{
    cbor::Cbor,
    fixtures::*,
    message, proofs, signed,
    team::{agree_of, contract_of_two, finish_of, join_of, roster_of, signed_result},
    workforce::{signed_map, survey},
};

thread_local! {
    /// Parsing it takes most of a second.
    static SCHEMA: CDDL<'static> = cddl_from_str(include_str!("../../schema.cddl"), true).expect("CDDL");
}

/// Validates against the rule `root`. A document must satisfy a schema's first rule.
fn validate(root: &str, bytes: &[u8]) -> cbor::Result<std::io::Error> {
    let first = format!("document = {root}\n");
    let mut schema = SCHEMA.with(CDDL::clone);
    let mut rooted = cddl::pest_bridge::cddl_from_pest_str(&first).expect("a rule");
    rooted.rules.append(&mut schema.rules);
    CBORValidator::new(&rooted, decode_cbor(bytes).expect("CBOR"), None).validate()
}

fn accepts(root: &str, bytes: &[u8]) {
    validate(root, bytes).unwrap_or_else(|e| panic!("{root}: {e}"));
}

fn refuses(root: &str, item: Cbor) {
    assert!(validate(root, &item.write()).is_err(), "{root} accepts {item:?}");
}

#[test]
fn a_request_for_copies_and_its_answers_are_as_the_schema_says() {
    use knackmesh_protocol::copies::Copies;
    accepts("copies-request", &wire::encode(&super::copies::request(&credential())));
    for answer in [
        Copies::Issued(vec!["ey".into()]),
        Copies::Unknown,
        Copies::Unprovable,
        Copies::Exhausted,
        Copies::Unavailable,
    ] {
        accepts("copies-answer", &wire::encode(&answer));
    }
}

#[test]
fn a_request_for_current_versions_and_its_answers_are_as_the_schema_says() {
    use knackmesh_protocol::reissue::{Held, Reissue, Reissued, Update};
    let original = credential();
    let held = Held::of(&original, Some("Sample".into()), Some(super::copies::request(&original).key));
    accepts("reissue-request", &wire::encode(&Reissue::new(vec![held.expect("an id")], original.id())));
    let mut update = Update::default();
    (update.credential, update.copies, update.name) =
        (Some("{}".into()), vec!["ey".into()], Some("{}".into()));
    for answer in
        [Reissued::Updates(vec![update, Update::default()]), Reissued::Unknown, Reissued::Unavailable]
    {
        accepts("reissue-answer", &wire::encode(&answer));
    }
}

#[test]
fn every_wire_type_is_as_the_schema_says() {
    let (contract, join) = (contract_of_two(), join_of(11, 0, 1));
    let roster = roster_of(1, &[&join]);
    let finish = finish_of(&roster);
    let (agree, result) = (agree_of(11, &finish), signed_result(&roster));
    for (envelope, body, root) in [
        (consent().encode(), consent().bytes().to_vec(), "consent"),
        (summary().encode(), summary().bytes().to_vec(), "summary"),
        (tombstone().encode(), tombstone().bytes().to_vec(), "tombstone"),
        (inquiry().encode(), inquiry().bytes().to_vec(), "inquiry"),
        (disclosure().link.encode(), disclosure().link.bytes().to_vec(), "link"),
        (signed::statement().encode(), signed::statement().bytes().to_vec(), "score-statement"),
        (signed::acknowledgement().encode(), signed::acknowledgement().bytes().to_vec(), "acknowledgement"),
        (recall().encode(), recall().bytes().to_vec(), "recall"),
        (message::receipt().encode(), message::receipt().bytes().to_vec(), "receipt"),
        (contract.encode(), contract.bytes().to_vec(), "contract"),
        (join.encode(), join.bytes().to_vec(), "join"),
        (roster.encode(), roster.bytes().to_vec(), "roster"),
        (finish.encode(), finish.bytes().to_vec(), "finish"),
        (result.encode(), result.bytes().to_vec(), "team-result"),
        (agree.encode(), agree.bytes().to_vec(), "agree"),
        (survey().encode(), survey().bytes().to_vec(), "survey"),
        (survey().encode(), wire::encode(&serde_json::from_value::<Map>(signed_map(10)).unwrap()), "map"),
    ] {
        accepts("envelope", &envelope);
        accepts(root, &body);
    }
    accepts("summary", proofs::proving(proofs::proof()).bytes());
    accepts("summary", small_summary(Who::View, 1, now(), 1000).bytes());
    message::requests().iter().for_each(|(_, request)| accepts("request", &request.encode()));
    message::responses().iter().for_each(|(_, response)| accepts("response", &response.encode()));
    message::items().iter().for_each(|(_, item)| accepts("item", &item.encode()));
}

#[test]
fn a_staff_consent_and_its_link_are_as_the_schema_says() {
    use knackmesh_protocol::staff_map::{Certified, Invitation, Receipt, StaffConsent, StatusTicket, Token};
    let secret = knackmesh_protocol::key::SecretKey::from_seed([1; 32]);
    let (key, token, stated) = (secret.public(), Token(vec![2; 16]), survey().body().claims().to_vec());
    let link = Invitation {
        key,
        node: key,
        hub: key,
        name: "Sample".into(),
        host: None,
        issuer: Some(key.did()),
        token,
    };
    accepts("staff-link", &wire::encode(&link));
    let ticket = StatusTicket::seal(&[("https://hub.example/list".to_owned(), 3)], &secret, key);
    let certificates = vec![Certified { claims: stated.clone(), until: None, ticket }];
    let consent = StaffConsent { token: link.token, version: 1, until: Some(now()), stated, certificates };
    accepts("staff-consent", &wire::encode(&consent));
    accepts("staff-receipt", &wire::encode(&Receipt::Recorded));
}

#[test]
fn every_kind_of_term_is_as_the_schema_says() {
    for text in [
        "<urn:a>",
        "<urn:a|urn:b>=2..4 AND NOT <urn:c>",
        "(<urn:a> OR text:\"b c\") region:DE-BE lang:de mode:remote available:2026-12-01",
        "term:\"words=a|b words=abc* is=urn:a near=urn:b\">=2",
        "<urn:a> tier:issuer issuer:did:web:example.org",
        "job:\"is=1000:urn:a needs=400:urn:b title=baker words=99:baker near=urn:c\" within:Bremen hours:part-time",
    ] {
        let query: Query = knackmesh_protocol::query::parse(text, &VOCABULARY, now()).unwrap().query;
        accepts("query", &wire::encode(&query));
    }
}

#[test]
fn what_differs_in_shape_is_refused() {
    let body = Cbor::read(summary().bytes());
    refuses("summary", body.clone().and("content", "name", Cbor::text("A. Person")));
    refuses("summary", body.clone().without("", "consent"));
    refuses("summary", body.clone().with("content.claims.0.level", Cbor::Unsigned(6)));
    refuses("summary", body.clone().with("content.claims.0.tier", Cbor::text("certified")));
    refuses("summary", body.with("view", Cbor::Bytes(vec![0; 31])));
    refuses("envelope", Cbor::read(&summary().encode()).with("signature", Cbor::Bytes(vec![0; 63])));
    refuses("request", Cbor::variant("delete", Cbor::NULL));
    refuses("response", Cbor::text("sent"));
}
