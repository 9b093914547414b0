//! A hub keeps the status lists of its partners' issuers.

use knackmesh_protocol::{
    credential::{status::hosted_at, token_status},
    hub::{
        HubAddress,
        directory::Kind,
        mirror::{ListsWanted, MIRROR_FOLDER, tag_of},
        moderation::{Measure, Named},
        request::{Action, Denial, Response},
        rules::{Hub, Settings},
    },
    id::Id,
    limits::{MIRROR_ISSUER_LISTS_MAX, STATUS_LIST_VALID_MS},
    retrieval::Tag,
    share::{FolderKey, Upload},
};
use proptest::{prelude::*, test_runner::RngSeed};

use super::rules_fixture::*;

const ORIGIN: &str = "https://first.example";
const SCHOOL: u8 = 9;
const OTHER_SCHOOL: u8 = 10;
const STRANGER: u8 = 11;

fn folder() -> FolderKey {
    FolderKey::new(&key(SCHOOL), &node(&hub_key()))
}

fn url(number: usize) -> String {
    format!("{}/token-{number}", folder().status_url(ORIGIN))
}

fn list(issuer: u8, url: &str, revoked: &[u64], hours: u64) -> String {
    token_status::sign(url, revoked, &[], &(&key(issuer)).into(), start().plus_ms(hours * HOUR_MS)).unwrap()
}

fn host() -> Bench {
    let mut host = Bench::with_member(&key(SCHOOL));
    for (school, name) in [(SCHOOL, "Sample College"), (OTHER_SCHOOL, "Example Academy")] {
        host.rule(Measure::Confirm(key(school).did(), Named::new(name, Kind::School))).unwrap();
    }
    host
}

fn follower(host: &Bench) -> Bench {
    let (mut bench, mut address) = (Bench::new(), HubAddress::of(node(&hub_key())));
    bench.hub = Hub::new(key(4), Settings::new(HubAddress::of(node(&key(4)))));
    address.url = Some(ORIGIN.to_owned());
    bench.wait(10 * HOUR_MS);
    let directory = host.hub.directory(&host.storage, &hub_key().public()).unwrap();
    bench.hub.set_partner(&mut bench.storage, bench.now, address, directory.as_ref()).unwrap().unwrap();
    bench
}

fn takes(bench: &mut Bench, text: &str) -> bool {
    let (hub, lists) = (hub_key().public(), vec![text.to_owned()]);
    !bench.hub.mirror_lists(&mut bench.storage, bench.now, &hub, &hub, lists).unwrap().is_empty()
}

fn copy(bench: &Bench, url: &str) -> Option<String> {
    bench.hub.status_list(&bench.storage, MIRROR_FOLDER, &Id::of(url.as_bytes()).to_string()).unwrap()
}

#[test]
fn a_hub_passes_on_what_is_missing_of_its_confirmed_issuers_and_counts_their_changes() {
    let mut host = host();
    let upload = |host: &mut Bench, number: usize, text: &str| {
        let uploads = vec![Upload::StatusList { name: format!("token-{number}"), text: text.to_owned() }];
        assert_eq!(host.order(&key(SCHOOL), Action::Upload { folder: folder(), uploads }), DONE);
        host.hub.status_changes(&host.storage, &hub_key().public()).unwrap()
    };
    let ask = |host: &mut Bench, held: Vec<Tag>| {
        host.order(&key(4), Action::StatusLists(ListsWanted::new(hub_key().public(), held, true)))
    };
    let page = |lists: Vec<String>| Response::StatusLists { lists, more: false };
    let last = list(SCHOOL, &url(1), &[7], 2);
    assert_eq!(upload(&mut host, 1, &list(SCHOOL, &url(1), &[], 0)), 1);
    assert_eq!(upload(&mut host, 1, &list(SCHOOL, &url(1), &[], 1)), 1, "only signed again");
    assert_eq!(upload(&mut host, 1, &last), 2);
    assert_eq!(upload(&mut host, 2, &list(STRANGER, &url(2), &[], 0)), 2);
    upload(&mut host, 3, &list(SCHOOL, &url(1), &[], 0));
    assert_eq!(ask(&mut host, Vec::new()), page(vec![last.clone()]));
    assert_eq!(ask(&mut host, vec![tag_of(&last)]), page(Vec::new()));
    assert_eq!(host.hub.status_changes(&host.storage, &key(4).public()).unwrap(), 0, "it is no partner");

    host.rule(Measure::Bar(key(SCHOOL).did())).unwrap();
    assert_eq!(ask(&mut host, Vec::new()), page(Vec::new()));
    assert!(!takes(&mut follower(&host), &last));
    host.hub.settings_mut().board = false;
    assert_eq!(ask(&mut host, Vec::new()), denied(Denial::NotMember));
}

#[test]
fn only_a_later_list_of_the_same_issuer_replaces_a_copy_until_it_expires() {
    let (mut bench, revoked) = (follower(&host()), list(SCHOOL, &url(1), &[7], 2));
    assert!(takes(&mut bench, &list(SCHOOL, &url(1), &[], 1)) && takes(&mut bench, &revoked));
    let later = list(SCHOOL, &url(1), &[], 3);
    let forged = format!("{}.{}", later.rsplit_once('.').unwrap().0, revoked.rsplit_once('.').unwrap().1);
    for (why, text) in [
        ("the same", revoked.clone()),
        ("earlier", list(SCHOOL, &url(1), &[], 1)),
        ("from the future", list(SCHOOL, &url(1), &[], 20)),
        ("forged", forged),
        ("another's URL", list(OTHER_SCHOOL, &url(1), &[], 3)),
        ("not confirmed", list(STRANGER, &url(2), &[], 3)),
        ("another site", list(SCHOOL, &url(2).replace("first", "third"), &[], 3)),
    ] {
        assert!(!takes(&mut bench, &text), "{why}");
    }
    assert_eq!(copy(&bench, &url(1)).as_ref(), Some(&revoked));
    let further =
        (2..2 + MIRROR_ISSUER_LISTS_MAX).filter(|n| takes(&mut bench, &list(SCHOOL, &url(*n), &[], 3)));
    assert_eq!(further.count(), MIRROR_ISSUER_LISTS_MAX - 1);
    assert!(takes(&mut bench, &later), "a full mirror still takes a later version");

    bench.wait(STATUS_LIST_VALID_MS);
    assert_eq!((copy(&bench, &url(1)), takes(&mut bench, &later)), (None, false));
    assert_eq!(bench.hub.mirrored_tags(&bench.storage, &hub_key().public()).unwrap(), Some(Vec::new()));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn a_hosted_url_consists_of_its_parts(origin in "\\PC{0,12}", folder in "[0-9a-f]{31,33}", name in "[a-c?/-]{0,3}") {
        let url = format!("{origin}/status/{folder}/{name}");
        let is_hosted = folder.len() == 32 && !name.is_empty() && !name.contains(['?', '/']);
        prop_assert_eq!(hosted_at(&url), is_hosted.then_some((&*origin, &*folder, &*name)));
    }
}
