//! A hub keeps shares and status lists for its members.

use knackmesh_protocol::{
    credential::{
        Signer,
        bitstring::Bitstring,
        data_integrity::{self, Binding, ProofOptions, suites::EDDSA_JCS_2022},
        token_status,
    },
    hub::{
        request::{Action, Denial, Response},
        rules::forget_consents,
    },
    id::Id,
    key::SecretKey,
    limits::{
        MAILBOX_IDLE_MS, SHARE_BYTES_MAX, SHARE_TTL_MAX_MS, STATUS_LIST_BYTES_MAX, STATUS_TICKETS_MAX,
        STATUS_TICKETS_READ_BYTES_MAX,
    },
    share::{ControlKey, FolderKey, Upload, status_list_id},
    staff_map::StatusTicket,
    wire,
};
use serde_json::json;

use super::rules_fixture::*;

fn folder(owner: &SecretKey) -> FolderKey {
    FolderKey::new(owner, &node(&hub_key()))
}

fn share(id: Id, bytes: &[u8]) -> Upload {
    Upload::Share { id, sealed: bytes.to_vec(), until: start().plus_ms(2 * SHARE_TTL_MAX_MS) }
}

/// A signed status list with one entry set.
fn signed(revoked: u64) -> String {
    signed_at("https://hub.example/status/folder/revocation-1", 0, revoked)
}

fn signed_at(url: &str, entries: u64, revoked: u64) -> String {
    let (issuer, mut bits) = (key(9), Bitstring::new(entries, 1).unwrap());
    bits.set(revoked, 1).unwrap();
    let document = json!({
        "@context": ["https://www.w3.org/ns/credentials/v2"],
        "id": url,
        "type": ["VerifiableCredential", "BitstringStatusListCredential"],
        "issuer": issuer.did(),
        "validFrom": start().to_rfc3339_seconds(),
        "credentialSubject": {
            "type": "BitstringStatusList", "statusPurpose": "revocation", "encodedList": bits.encode(),
        },
    });
    let (document, options) =
        (document.as_object().unwrap().clone(), ProofOptions::new(Binding::ASSERTION, start()));
    json!(data_integrity::sign(document, &EDDSA_JCS_2022, &(&issuer).into(), &options).unwrap()).to_string()
}

fn list(revoked: u64) -> Upload {
    Upload::StatusList { name: "revocation-1".to_owned(), text: signed(revoked) }
}

fn upload(bench: &mut Bench, owner: &SecretKey, uploads: Vec<Upload>) -> Response {
    bench.order(owner, Action::Upload { folder: folder(owner), uploads })
}

/// The share with this id, and the owner's list.
fn served(bench: &Bench, owner: &SecretKey, id: Id) -> (Option<Vec<u8>>, Option<String>) {
    let list = bench.hub.status_list(&bench.storage, &folder(owner).name(), "revocation-1");
    (bench.hub.share(&bench.storage, bench.now, id).unwrap(), list.unwrap())
}

fn bytes(bench: &Bench) -> u64 {
    bench.hub.statistics(&bench.storage).unwrap().bytes
}

#[test]
fn only_a_member_adds_and_a_refused_order_changes_nothing() {
    let (school, stranger, id) = (key(1), key(2), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    assert_eq!(upload(&mut bench, &stranger, vec![share(id, b"a")]), denied(Denial::NotMember));
    let large = share(Id::of(b"2"), &vec![0; SHARE_BYTES_MAX + 1]);
    assert_eq!(upload(&mut bench, &school, vec![share(id, b"a"), large]), denied(Denial::TooLarge));
    assert_eq!(served(&bench, &school, id), (None, None));
    assert_eq!(upload(&mut bench, &school, vec![share(id, b"a")]), DONE);
    let second = Action::Upload { folder: folder(&stranger), uploads: vec![list(0)] };
    assert_eq!(
        bench.order(&school, second),
        denied(Denial::Illegal),
        "a second folder would double the quota"
    );
}

#[test]
fn nobody_replaces_ends_or_takes_the_place_of_what_is_anothers() {
    let (school, other, id) = (key(1), key(2), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    bench.order(&other, opening(&other, ""));
    let place = status_list_id(&folder(&school).name(), "revocation-1");
    assert_eq!(upload(&mut bench, &other, vec![share(place, b"forged")]), DONE);
    assert_eq!(upload(&mut bench, &school, vec![share(id, b"a"), list(1)]), DONE);
    assert_eq!(upload(&mut bench, &other, vec![share(id, b"b"), Upload::End(id), list(2)]), DONE);
    assert_eq!(served(&bench, &school, id), (Some(b"a".to_vec()), Some(signed(1))));
}

#[test]
fn only_its_owner_replaces_a_share_and_never_one_that_was_ended() {
    let (school, other, id) = (key(1), key(2), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    bench.order(&other, opening(&other, ""));
    let replace = |byte| Upload::Replace { id, sealed: vec![byte], until: start().plus_ms(SHARE_TTL_MAX_MS) };
    for (signer, change, expected) in [
        (&school, replace(1), Some(vec![1])),
        (&school, replace(2), Some(vec![2])),
        (&school, share(id, &[3]), Some(vec![2])),
        (&other, replace(4), Some(vec![2])),
        (&school, Upload::End(id), None),
        (&school, replace(5), None),
    ] {
        assert_eq!(upload(&mut bench, signer, vec![change]), DONE);
        assert_eq!(served(&bench, &school, id).0, expected);
    }
}

#[test]
fn a_folder_serves_only_status_lists_that_verify_and_never_under_a_documents_name() {
    let school = key(1);
    let mut bench = Bench::with_member(&school);
    let document = json!({ "id": "did:web:hub.example", "verificationMethod": [] }).to_string();
    let changed = signed(1).replace(r#""statusPurpose":"revocation""#, r#""statusPurpose":"suspension""#);
    for (name, text) in [("did.json", signed(1)), ("revocation-1", document), ("revocation-1", changed)] {
        let refused = upload(&mut bench, &school, vec![Upload::StatusList { name: name.to_owned(), text }]);
        assert_eq!(refused, denied(Denial::Illegal), "{name}");
    }
    let signer = Signer::from(&key(9));
    let text =
        token_status::sign("https://hub.example/status/folder/token-1", &[1], &[], &signer, start()).unwrap();
    assert_eq!(
        upload(&mut bench, &school, vec![Upload::StatusList { name: "token-1".to_owned(), text }]),
        DONE
    );
}

#[test]
fn an_order_of_tickets_reads_the_most_used_lists_once_and_stops_at_its_bound() {
    let (school, last) = (key(1), STATUS_TICKETS_READ_BYTES_MAX / STATUS_LIST_BYTES_MAX);
    let mut bench = Bench::with_member(&school);
    let url =
        |list: usize| format!("{}/revocation-{list}", folder(&school).status_url("https://hub.example"));
    for list in 0..=last {
        let text = signed_at(&url(list), 8 * STATUS_LIST_BYTES_MAX as u64, 7);
        let uploads = vec![Upload::StatusList { name: format!("revocation-{list}"), text }];
        assert_eq!(upload(&mut bench, &school, uploads), DONE);
    }
    let mut ask = |entries: &[(usize, u64)]| {
        let seal = |(list, index): &(usize, u64)| {
            StatusTicket::seal(&[(url(*list), *index)], &key(2), hub_key().public()).unwrap()
        };
        bench.order(&school, Action::Tickets(entries.iter().map(seal).collect()))
    };
    // The last list has two tickets, so the one before it is left unread.
    let entries = Vec::from_iter((0..=last).map(|list| (list, 0)).chain([(last, 7)]));
    let valid = (0..last - 1).chain([last]).collect();
    assert_eq!(ask(&entries), Response::Tickets { revoked: vec![last + 1], valid });
    let all = (0..STATUS_TICKETS_MAX).collect();
    assert_eq!(
        ask(&[(last - 1, 0); STATUS_TICKETS_MAX]),
        Response::Tickets { revoked: Vec::new(), valid: all }
    );
    assert_eq!(ask(&[(0, 0); STATUS_TICKETS_MAX + 1]), denied(Denial::Illegal));
}

#[test]
fn a_retired_share_keeps_its_first_status_entries_and_no_document() {
    let (school, other, id) = (key(1), key(2), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    bench.order(&other, opening(&other, ""));
    let retire = |sealed: &[u8]| vec![Upload::Retire { id, sealed: sealed.to_vec() }];
    upload(&mut bench, &school, vec![share(id, b"a")]);
    let too_large = [0; knackmesh_protocol::limits::SHARE_STATUS_BYTES_MAX + 1];
    assert_eq!(upload(&mut bench, &school, retire(&too_large)), denied(Denial::TooLarge));
    for (signer, sealed) in [(&other, b"x"), (&school, b"s"), (&school, b"t")] {
        assert_eq!(upload(&mut bench, signer, retire(sealed)), DONE);
    }
    assert!(bench.hub.retire_share(&mut bench.storage, id, b"u".to_vec()).unwrap());
    assert_eq!(served(&bench, &school, id).0, None);
    assert_eq!(bench.hub.retired_share(&bench.storage, start(), id).unwrap(), Some(b"s".to_vec()));
}

#[test]
fn an_ended_share_stays_ended_and_its_owner_is_told() {
    let (school, id) = (key(1), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    upload(&mut bench, &school, vec![share(id, b"a")]);
    assert!(bench.hub.end_share(&mut bench.storage, id).unwrap());
    forget_consents(&mut bench.storage).unwrap();
    assert_eq!(upload(&mut bench, &school, vec![share(id, b"a")]), DONE);
    assert_eq!(served(&bench, &school, id).0, None);
    let Response::Folder(entries) =
        bench.order(&school, Action::Folder { folder: folder(&school), after: None })
    else {
        panic!("no folder")
    };
    assert_eq!(entries.iter().map(|one| (one.id, one.ended)).collect::<Vec<_>>(), [(id, true)]);
}

#[test]
fn a_school_without_a_mailbox_still_revokes_at_a_full_hub_and_everything_expires() {
    let (school, id) = (key(1), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    upload(&mut bench, &school, vec![share(id, b"a"), list(3)]);
    bench.wait(2 * MAILBOX_IDLE_MS);
    bench.hub.settings_mut().bytes_max = 0;
    assert_eq!(upload(&mut bench, &school, vec![list(4)]), DONE);
    assert_eq!(served(&bench, &school, id), (Some(b"a".to_vec()), Some(signed(4))));
    bench.wait(SHARE_TTL_MAX_MS);
    assert_eq!((served(&bench, &school, id), bytes(&bench)), ((None, None), 0));
}

#[test]
fn folders_leave_half_of_the_quota_to_messages() {
    let school = key(1);
    let mut bench = Bench::with_member(&school);
    bench.hub.settings_mut().bytes_max = 100_000;
    assert_eq!(upload(&mut bench, &school, vec![share(Id::of(b"1"), &[1; 40_000])]), DONE);
    assert_eq!(upload(&mut bench, &school, vec![share(Id::of(b"2"), &[1; 20_000])]), denied(Denial::Full));
}

#[test]
fn a_restore_and_a_removal_delete_a_folder() {
    let (school, id) = (key(1), Id::of(b"1"));
    let mut bench = Bench::with_member(&school);
    upload(&mut bench, &school, vec![share(id, b"a"), list(3)]);
    forget_consents(&mut bench.storage).unwrap();
    assert_eq!(served(&bench, &school, id), (None, None));
    upload(&mut bench, &school, vec![share(id, b"a"), list(3)]);
    assert!(served(&bench, &school, id).0.is_some());
    bench.hub.remove(&mut bench.storage, bench.now, &school.public()).unwrap();
    assert_eq!(served(&bench, &school, id), (None, None));
}

/// Links on paper depend on these derivations. `spec/share.md` has the same values.
#[test]
fn keys_and_ids_are_those_of_the_specification() {
    let control: ControlKey = "7Q4M-K9XD-2HTW-B6RF-0101".parse().unwrap();
    let found = [control.key().to_string(), wire::hex(&control.key().id().0), folder(&key(1)).name()];
    let specification = include_str!("../../spec/share.md");
    assert!(found.iter().all(|value| specification.contains(value)), "{found:?}");
}
