//! Hosted postings, the list of postings, the cache of adverts, and the job board.

use knackmesh_protocol::{
    advert::{self, GetAdvert},
    growth::Need,
    hub::{
        moderation::Measure,
        postings::{Hosting, PostingPage, last_sequence, renewals},
        request::{Action, Denial, Request, Response},
        rules::{Invited, Work, forget_consents},
    },
    id::NodeId,
    key::{PublicKey, SecretKey},
    limits::{HUB_POSTINGS_PAGE_MAX, LEASE_MAX_MS, MESSAGE_BYTES_MAX, OWN_NOTICES_MAX, SERIES_LENGTH_MAX},
    notice::{Announced, Notice, NoticeItem, Posting},
    posting::Details,
    request::TypedRequest,
    role::{Role, RoleDraft},
    signed::Signed,
    summary::{Terms, Tombstone},
    time::{Day, Timestamp},
    wire,
};

use super::rules_fixture::{Bench, DAY_MS, DONE, denied, hub_key, key, node, party, start};

pub const TEXT: &str = "We need a cook.";

/// A job of a sample employer, whose root key is `key(9)` and whose node is `key(8)`.
pub struct Job {
    pub key: SecretKey,
    pub title: &'static str,
    pub region: &'static str,
    days: u64,
    pub hub: Option<NodeId>,
    text: &'static str,
    pub pay: Option<knackmesh_protocol::money::Pay>,
}

pub fn job(number: u16) -> Job {
    let key = key(9).of_notice(number.into());
    Job { key, title: "Cook", region: "AT", days: 30, hub: Some(node(&hub_key())), text: TEXT, pay: None }
}

impl Job {
    pub fn lease(&self, at: Timestamp) -> Signed<Notice> {
        let mut details = Details::default();
        (details.organisation, details.posted) = (Some("Sample Inn".to_owned()), Some(at));
        (details.node, details.hub_node) = (Some(node(&key(8))), self.hub.clone());
        details.closes = Some(Day::in_utc(start().plus_ms(self.days * DAY_MS)));
        details.text = (!self.text.is_empty()).then(|| advert::digest(self.text));
        let role = Role::try_from(RoleDraft {
            title: self.title.to_owned(),
            must: vec![Need::of("urn:a".parse().unwrap())],
            terms: Terms { region: self.region.parse().ok(), ..Terms::default() },
            apply: Some("https://inn.example/".to_owned()),
            pay: self.pay.clone(),
            ..RoleDraft::default()
        });
        let content = Announced::Role(Box::new(role.unwrap()));
        Notice::sign(Posting { content, details }, &key(9), &self.key, at.unix_ms(), LEASE_MAX_MS, at)
            .unwrap()
    }

    pub fn hosting(&self, at: Timestamp, owner: &SecretKey, board: bool) -> Hosting {
        Hosting::sign(&self.lease(at), self.text.to_owned(), (&key(9), &self.key), owner.public(), board)
            .unwrap()
    }

    pub fn tombstone(&self, at: Timestamp) -> Signed<Tombstone> {
        let ceiling = at.unix_ms() + SERIES_LENGTH_MAX as u64;
        Signed::sign(Tombstone::up_to(self.key.public(), ceiling, at.plus_ms(LEASE_MAX_MS), at), &self.key)
    }
}

impl Bench {
    /// The operator approves a job that waits.
    pub fn host(&mut self, owner: &SecretKey, job: &Job, board: bool) -> Response {
        let response = self.order(owner, Action::Host(Box::new(job.hosting(self.now, owner, board))));
        let _ = self.rule(Measure::Approve(job.key.public(), None));
        response
    }

    pub fn see(&mut self, item: &NoticeItem) {
        self.hub.saw_posting(&mut self.storage, self.now, item).unwrap();
    }

    pub fn due_postings(&mut self) -> Vec<NoticeItem> {
        let due = self.hub.due_postings(&mut self.storage, self.now, 100).unwrap();
        due.into_iter().map(|(_, item)| item).collect()
    }

    /// As a stranger reads it, signatures verified.
    pub fn page(&mut self, region: &str, after: u64) -> PostingPage {
        let response = self.order(&key(77), Action::Postings { region: region.parse().ok(), after });
        match wire::decode(&wire::encode(&response), MESSAGE_BYTES_MAX).unwrap() {
            Response::Postings(page) => page,
            other => panic!("{other:?}"),
        }
    }

    fn text(&mut self, text: &str) -> Option<String> {
        match self.order(&key(77), Action::Advert(advert::digest(text))) {
            Response::Advert(text) => text,
            other => panic!("{other:?}"),
        }
    }

    pub fn board(&self) -> Vec<PublicKey> {
        self.hub.board(&self.storage, None, 100).unwrap()
    }
}

#[test]
fn a_hosted_posting_is_open_until_its_closing_date_without_its_owner() {
    let (owner, job) = (key(1), job(0));
    let mut bench = Bench::with_member(&owner);
    let (hosting, end) =
        (job.hosting(start(), &owner, true), Day::in_utc(start().plus_ms(30 * DAY_MS)).end_in_utc());
    assert_eq!(bench.host(&owner, &job, true), DONE);
    let mut announced = Vec::new();
    while bench.now < end {
        announced.extend(bench.due_postings());
        assert!(announced.last().unwrap().is_current(bench.now));
        assert_eq!(bench.page("", 0).items, [announced.last().unwrap().clone()]);
        assert_eq!((bench.text(TEXT).as_deref(), bench.board().len()), (Some(TEXT), 1));
        bench.wait(DAY_MS);
    }
    assert_eq!(announced, hosting.leases.iter().cloned().map(NoticeItem::Notice).collect::<Vec<_>>());
    assert_eq!(announced.last().unwrap().expires(), end);
    assert_eq!((bench.due_postings(), bench.page("", 0).items), (vec![], vec![]));
    assert_eq!((bench.text(TEXT), bench.board()), (None, vec![]));
    assert_eq!(bench.hub.next_at(&bench.storage, Work::Postings), Ok(None));
    assert!(bench.hub.statistics(&bench.storage).unwrap().bytes < 1000);
}

#[test]
fn a_posting_survives_a_jump_of_the_clock_but_not_a_restore() {
    let (owner, job) = (key(1), job(0));
    let mut bench = Bench::with_member(&owner);
    assert_eq!(bench.host(&owner, &job, true), DONE);
    for (days, announced) in [(0, 1), (365, 0), (1, 1)] {
        bench.now = start().plus_ms(days * DAY_MS);
        bench.hub.watch_clock(&mut bench.storage, bench.now, None).unwrap();
        bench.wait(0);
        assert_eq!((bench.due_postings().len(), bench.board().len()), (announced, 1), "day {days}");
    }
    assert_eq!(bench.text(TEXT).as_deref(), Some(TEXT));

    forget_consents(&mut bench.storage).unwrap();
    assert_eq!((bench.board(), bench.page("", 0).items.len(), bench.text(TEXT)), (Vec::new(), 0, None));
    assert_eq!(bench.host(&owner, &job, true), DONE);
    assert_eq!(bench.page("", 0).items.len(), 1);
}

#[test]
fn the_owner_renews_with_the_leases_that_the_hub_has() {
    let hosting = job(0).hosting(start(), &key(1), false);
    let (second, last) = (hosting.leases[1].body(), hosting.leases.last().unwrap().body());
    let third = renewals(second).next().unwrap().sign(second, &key(9), &job(0).key).unwrap();
    assert_eq!((&third, last_sequence(second)), (&hosting.leases[2], last.sequence()));
    let long = Job { days: 400, ..job(0) }.hosting(start(), &key(1), false);
    assert_eq!(long.leases.len(), SERIES_LENGTH_MAX);
    assert_eq!(Bench::with_member(&key(1)).order(&key(1), Action::Host(Box::new(long))), DONE);
}

#[test]
fn only_a_legal_posting_of_a_known_owner_is_hosted() {
    let (owner, thief, employer) = (key(1), key(2), key(8));
    let mut bench = Bench::with_member(&owner);
    assert_eq!(bench.host(&thief, &job(0), true), denied(Denial::NotMember));
    bench.order(&thief, super::rules_fixture::opening(&thief, ""));
    let changed = |change: &dyn Fn(&mut Hosting)| {
        let mut hosting = job(0).hosting(start(), &owner, false);
        change(&mut hosting);
        hosting
    };
    for (signer, hosting) in [
        (&thief, changed(&|_| ())),
        (&thief, changed(&|hosting| hosting.mandate = job(1).hosting(start(), &thief, true).mandate)),
        (&owner, changed(&|hosting| hosting.text.push('!'))),
        (&owner, changed(&|hosting| hosting.text.clear())),
        (&owner, changed(&|hosting| hosting.leases.clear())),
        (&owner, changed(&|hosting| drop(hosting.leases.remove(1)))),
        (&owner, Job { hub: Some(node(&key(4))), ..job(0) }.hosting(start(), &owner, false)),
        (&owner, job(0).hosting(start().plus_ms(DAY_MS), &owner, false)),
    ] {
        assert_eq!(bench.order(signer, Action::Host(Box::new(hosting))), denied(Denial::Illegal));
    }
    assert_eq!(bench.page("", 0).items, []);

    let code = bench
        .hub
        .invite(&mut bench.storage, [0; 16], Invited::Employers, 1, start().plus_ms(DAY_MS))
        .unwrap();
    assert_eq!(bench.order(&employer, Action::Join { code }), DONE);
    assert_eq!(bench.host(&employer, &job(0), true), DONE);
    assert_eq!(bench.order(&thief, Action::Unhost { posting: job(0).key.public(), tombstone: None }), DONE);
    assert_eq!(bench.board(), [job(0).key.public()]);
    bench.hub.settings_mut().is_disk_low = true;
    assert_eq!(bench.host(&employer, &job(1), true), denied(Denial::Full));
    assert_eq!(bench.host(&employer, &job(0), false), DONE, "a full hub takes a job off its board");
    bench.hub.remove_employer(&mut bench.storage, &node(&employer)).unwrap();
    assert_eq!((bench.due_postings(), bench.text(TEXT)), (vec![], None));
}

#[test]
fn an_edit_or_a_withdrawal_ends_the_renewals_however_it_arrives() {
    let (owner, job) = (key(1), job(0));
    let (later, posting) = (start().plus_ms(DAY_MS), job.key.public());
    let (edit, tombstone) = (Job { text: "Changed.", ..self::job(0) }.lease(later), job.tombstone(later));
    for way in 0..3 {
        let mut bench = Bench::with_member(&owner);
        bench.host(&owner, &job, true);
        let (first, cursor) = (job.hosting(start(), &owner, true), bench.page("", 0).next);
        bench.due_postings();
        bench.wait(DAY_MS);
        let item = if way == 0 {
            NoticeItem::Notice(edit.clone())
        } else {
            NoticeItem::Tombstone(tombstone.clone())
        };
        if way == 2 {
            assert_eq!(
                bench.order(&owner, Action::Unhost { posting, tombstone: Some(tombstone.clone()) }),
                DONE
            );
            assert_eq!(bench.due_postings(), std::slice::from_ref(&item));
        } else {
            bench.see(&item);
        }
        assert_eq!(bench.page("AT", cursor).items, [item]);
        assert_eq!((bench.text(TEXT), bench.board()), (None, vec![]));
        assert_eq!(
            bench.order(&owner, Action::Host(Box::new(first))),
            denied(Denial::Illegal),
            "a late repeat"
        );
        bench.wait(4 * DAY_MS);
        assert_eq!(bench.due_postings(), []);
        let withdrawn = Vec::from_iter((way == 2).then_some(posting));
        assert_eq!(
            bench.order(&owner, Action::Hosted),
            Response::Hosted { postings: vec![], withdrawn, board: None }
        );
    }
}

#[test]
fn an_owner_withdraws_a_bounded_number_of_postings_that_the_hub_has_lost() {
    let owner = key(1);
    let mut bench = Bench::with_member(&owner);
    let withdraw = |bench: &mut Bench, signer: &SecretKey, number: u16| {
        let (posting, tombstone) = (job(number).key.public(), Some(job(number).tombstone(bench.now)));
        bench.order(signer, Action::Unhost { posting, tombstone })
    };
    assert_eq!(withdraw(&mut bench, &key(2), 0), denied(Denial::NotMember));
    assert_eq!(withdraw(&mut bench, &owner, 0), DONE);
    let tombstone = [NoticeItem::Tombstone(job(0).tombstone(start()))];
    assert_eq!(bench.page("", 0).items, tombstone);
    assert_eq!(bench.due_postings(), tombstone);

    let most = OWN_NOTICES_MAX as u16;
    for number in 0..most {
        assert_eq!(withdraw(&mut bench, &owner, number), DONE);
    }
    assert_eq!(withdraw(&mut bench, &owner, most), denied(Denial::Full));
    assert_eq!(bench.host(&owner, &job(most), true), DONE);
    assert_eq!(withdraw(&mut bench, &owner, most), DONE, "what is hosted can always be withdrawn");
    assert_eq!(bench.board(), []);
    bench.wait(2 * LEASE_MAX_MS);
    assert_eq!(withdraw(&mut bench, &owner, most + 1), DONE);
}

#[test]
fn postings_are_listed_by_region_in_pages_and_then_only_what_is_new() {
    let mut bench = Bench::new();
    let regions = ["AT", "DE-BY", "DE-BE", ""];
    let count = HUB_POSTINGS_PAGE_MAX as u16 + 4;
    for number in 0..count {
        let job = Job { region: regions[usize::from(number) % 4], hub: None, text: "", ..job(number) };
        bench.see(&NoticeItem::Notice(job.lease(start())));
    }
    for (region, quarters) in [("AT", 2), ("DE", 3), ("DE-BY", 2), ("", 4)] {
        let first = bench.page(region, 0);
        let second = bench.page(region, first.next);
        assert!(first.more && !second.more);
        assert_eq!(first.items.len() + second.items.len(), usize::from(count) / 4 * quarters, "{region}");
        assert_eq!(bench.page(region, second.next).items, []);
    }
    bench.hub.lost_posting(&mut bench.storage, &job(0).key.public()).unwrap();
    assert_eq!(bench.page("", 0).items[0].view(), job(1).key.public());
}

#[test]
fn the_advert_of_a_strangers_posting_is_fetched_checked_and_kept_while_it_is_open() {
    let (member, job) = (key(1), Job { hub: None, ..job(0) });
    let mut bench = Bench::with_member(&member);
    bench.see(&NoticeItem::Notice(job.lease(start())));
    let answer = |text: &str| GetAdvert::response(Ok(Some(text.to_owned())));
    for text in ["Another text.", TEXT] {
        assert_eq!(bench.text(TEXT), None);
        let due = bench.hub.due_adverts(&mut bench.storage, bench.now, 8).unwrap();
        assert_eq!((due.len(), &due[0].to), (1, &node(&key(8))));
        assert_eq!(bench.hub.due_adverts(&mut bench.storage, bench.now, 8).unwrap(), []);
        bench.hub.fetched_advert(&mut bench.storage, &due[0].posting, &answer(text)).unwrap();
        bench.wait(DAY_MS);
    }
    bench.see(&NoticeItem::Notice(job.lease(bench.now)));
    bench.wait(6 * DAY_MS);
    assert_eq!(bench.hub.next_at(&bench.storage, Work::Adverts), Ok(None));
    let request = GetAdvert::new(advert::digest(TEXT)).to_request();
    assert_eq!(
        bench.order(&member, Action::Forward { to: node(&key(8)), request }),
        Response::Forwarded(answer(TEXT))
    );
    bench.wait(DAY_MS);
    assert_eq!(bench.text(TEXT), None);
}

#[test]
fn the_board_shows_what_was_opted_in_and_never_what_the_operator_removed() {
    let owner = key(1);
    let mut bench = Bench::with_member(&owner);
    let (cook, waiter) = (job(0), Job { title: "Waiter", text: "We need a waiter.", ..job(1) });
    bench.host(&owner, &cook, true);
    bench.wait(DAY_MS);
    bench.host(&owner, &waiter, true);
    bench.host(&owner, &Job { title: "Not opted in", text: "", ..job(2) }, false);
    bench.host(&owner, &Job { title: "Without an advert", text: "", ..job(3) }, true);
    assert_eq!(bench.board(), [waiter.key.public(), cook.key.public()]);
    assert_eq!(bench.hub.board(&bench.storage, Some(&waiter.key.public()), 9).unwrap(), [cook.key.public()]);
    bench.hub.settings_mut().board = false;
    let hosted = bench.hub.hosted_posting(&bench.storage, bench.now, &cook.key.public()).unwrap().unwrap();
    assert!(bench.board().is_empty() && !hosted.is_on_board);
    bench.hub.settings_mut().board = true;

    assert_eq!(bench.hub.remove_posting(&mut bench.storage, bench.now, &cook.key.public()), Ok(true));
    bench.wait(DAY_MS);
    for again in [Job { title: "Chef", ..job(0) }, Job { title: "COOK", text: "Another text.", ..job(4) }] {
        assert_eq!(bench.host(&owner, &again, true), denied(Denial::Unsupported));
        bench.see(&NoticeItem::Notice(again.lease(bench.now)));
    }
    assert_eq!(bench.host(&owner, &Job { title: "Chef", ..job(5) }, true), denied(Denial::Unsupported));
    assert_eq!((bench.board(), bench.text(TEXT)), (vec![waiter.key.public()], None));
    assert_eq!(bench.page("", 0).items.len(), 3);
    assert_eq!(bench.order(&owner, Action::Close), DONE);
    assert_eq!((bench.board(), bench.due_postings()), (vec![], vec![]));
}

#[test]
fn a_damaged_order_to_host_changes_nothing() {
    let owner = key(1);
    let mut bench = Bench::with_member(&owner);
    let bytes = bench
        .signed(&owner, Action::Host(Box::new(Job { days: 8, ..job(0) }.hosting(start(), &owner, true))));
    assert!(wire::decode::<Request>(&bytes, MESSAGE_BYTES_MAX).is_ok());
    let (before, mut seed) = (bench.storage.clone(), 51_u64);
    for _ in 0..300 {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        let mut damaged = bytes.clone();
        damaged[(seed >> 33) as usize % bytes.len()] ^= (seed >> 20) as u8 | 1;
        assert_eq!(bench.send(&party(1), &damaged), denied(Denial::Illegal));
    }
    assert_eq!(bench.storage, before);
}
