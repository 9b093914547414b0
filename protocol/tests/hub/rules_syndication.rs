//! Partners' jobs on the board.

use knackmesh_protocol::{
    advert::GetAdvert,
    hub::{
        HubAddress,
        directory::Kind,
        moderation::{Measure, Named, PartnerTerms},
        rules::{Hub, Settings},
    },
    key::PublicKey,
    limits::{LEASE_MAX_MS, PARTNER_BOARD_SILENCE_MS},
    notice::NoticeItem,
    request::TypedRequest,
};

use super::{
    rules_fixture::*,
    rules_postings::{TEXT, job},
};

const PARTNER: u8 = 4;

fn address() -> HubAddress {
    let mut address = HubAddress::of(node(&key(PARTNER)));
    address.url = Some("https://partner.example".to_owned());
    address
}

fn set_terms(bench: &mut Bench, jobs: bool) {
    let terms = PartnerTerms::new(false, false, jobs);
    bench
        .hub
        .choose_partner(&mut bench.storage, bench.now, address(), "Sample Partner", terms)
        .unwrap()
        .unwrap();
}

fn partner_rules(bench: &mut Bench, measure: Measure) {
    bench.wait(1000);
    let mut partner = Bench::new();
    (partner.hub, partner.now) = (Hub::new(key(PARTNER), Settings::new(address())), bench.now);
    partner.rule(measure).unwrap();
    let signed = partner.hub.directory(&partner.storage, &key(PARTNER).public()).unwrap();
    bench.hub.set_partner(&mut bench.storage, bench.now, address(), signed.as_ref()).unwrap().unwrap();
}

fn confirmation(root: u8) -> Measure {
    Measure::Confirm(key(root).did(), Named::new("Sample Inn", Kind::Employer))
}

fn read(bench: &mut Bench, jobs: Option<&[PublicKey]>) {
    bench.hub.note_partner_board(&mut bench.storage, bench.now, key(PARTNER).public(), jobs).unwrap();
}

fn arrives(bench: &mut Bench, hub: u8) {
    let mut job = job(0);
    job.hub = Some(node(&key(hub)));
    bench.see(&NoticeItem::Notice(job.lease(bench.now)));
    let text = GetAdvert::response(Ok(Some(TEXT.to_owned())));
    bench.hub.fetched_advert(&mut bench.storage, &job.key.public(), &text).unwrap();
}

fn is_shown(bench: &Bench) -> bool {
    bench.hub.partner_job(&bench.storage, bench.now, &job(0).key.public()).unwrap().is_some()
}

fn with_job() -> Bench {
    let mut bench = Bench::new();
    set_terms(&mut bench, true);
    partner_rules(&mut bench, confirmation(9));
    arrives(&mut bench, PARTNER);
    assert!(!is_shown(&bench), "its employer may not want it on a board");
    read(&mut bench, Some(&[job(0).key.public()]));
    bench.wait(HOUR_MS);
    read(&mut bench, None);
    assert!(is_shown(&bench) && bench.board().is_empty());
    bench
}

fn leaves(cause: &str, change: impl FnOnce(&mut Bench)) {
    let mut bench = with_job();
    change(&mut bench);
    assert!(!is_shown(&bench), "{cause}");
}

#[test]
fn a_partners_job_leaves_the_board() {
    leaves("withdrawn", |bench| bench.see(&NoticeItem::Tombstone(job(0).tombstone(bench.now))));
    leaves("expired", |bench| bench.wait(LEASE_MAX_MS));
    leaves("moved to another hub", |bench| arrives(bench, 5));
    leaves("off the partner's board", |bench| read(bench, Some(&[])));
    leaves("barred there", |bench| partner_rules(bench, Measure::Bar(key(9).did())));
    leaves("not confirmed", |bench| partner_rules(bench, confirmation(20)));
    leaves("barred here", |bench| drop(bench.rule(Measure::Bar(key(9).did()))));
    leaves("taken down here", |bench| drop(bench.rule(Measure::TakeDown(job(0).key.public()))));
    leaves("other terms", |bench| set_terms(bench, false));
    leaves("the partner has ended", |bench| {
        bench.wait(PARTNER_BOARD_SILENCE_MS);
        read(bench, None);
    });
}

#[test]
fn a_board_is_read_only_while_the_partner_has_postings_and_is_forgotten_with_the_terms() {
    let mut bench = with_job();
    let due =
        |bench: &mut Bench| bench.hub.partner_boards_due(&mut bench.storage).unwrap().pop().map(|one| one.1);
    bench.wait(LEASE_MAX_MS);
    read(&mut bench, Some(&[job(0).key.public()]));
    assert_eq!(due(&mut bench), None);
    arrives(&mut bench, PARTNER);
    assert_eq!(due(&mut bench), Some(bench.now));
    set_terms(&mut bench, false);
    assert_eq!(due(&mut bench), None);
    assert!(bench.hub.partner_postings(&bench.storage, None, 9).unwrap().is_empty());
}
