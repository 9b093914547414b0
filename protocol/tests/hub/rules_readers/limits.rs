//! How much one employer, and one partner's employers, read at a hub.

use knackmesh_protocol::{
    hub::{moderation::Limit, request::Search, rules::Delivery},
    limits::{FIRST_MESSAGES_PER_DAY, HUB_SUMMARIES_MAX, READER_SEARCHES_PER_DAY},
    query,
    vocabulary::Vocabulary,
};

use super::*;

fn member(number: u64) -> SecretKey {
    let mut seed = [7; 32];
    seed[..8].copy_from_slice(&number.to_be_bytes());
    SecretKey::from_seed(seed)
}

/// Asks for so many profiles that the organisation has not had.
fn take(bench: &mut Bench, root: u8, count: usize) -> Delivery {
    let reader = bench.hub.find_reader(&bench.storage, bench.now, &key(root).did()).unwrap().unwrap();
    // Nothing is recorded of a view without a mailbox, so it is new each time.
    bench.hub.deliver(&mut bench.storage, bench.now, &reader, &vec![key(99).public(); count]).unwrap()
}

fn midnight(days: u32) -> Option<Timestamp> {
    Some(Timestamp::from_unix_ms(u64::from(Day::in_utc(start()).days() + days) * DAY_MS))
}

fn reached(bench: &Bench) -> Vec<Limit> {
    bench.hub.limits_reached(&bench.storage).unwrap().iter().map(|one| one.limit).collect()
}

fn with_lakeside() -> Bench {
    let mut bench = Bench::new();
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    bench
}

#[test]
fn the_301st_profile_of_a_day_comes_on_the_next() {
    let (mut bench, members) = (with_lakeside(), Vec::from_iter((0..301).map(member)));
    members.iter().for_each(|member| publish(&mut bench, member, Readers::Employers, 3));
    let views = Vec::from_iter(members.iter().map(SecretKey::public));
    for part in views[..300].chunks(HUB_SUMMARIES_MAX) {
        let found = fetch(&mut bench, LAKESIDE, part);
        assert_eq!((found.summaries.len(), found.limit_until), (part.len(), None));
    }
    // The one that it has received is free.
    let found = fetch(&mut bench, LAKESIDE, &views[299..]);
    assert_eq!((found.summaries.len(), found.limit_until), (1, midnight(1)));
    assert_eq!((seen_by(&mut bench, &members[300]).len(), reached(&bench)), (0, vec![Limit::ProfilesOfDay]));
    bench.wait(7 * HOUR_MS);
    assert_eq!(fetch(&mut bench, LAKESIDE, &views[299..]).summaries.len(), 2);
    assert_eq!(seen_by(&mut bench, &members[300]).len(), 1);
}

#[test]
fn a_profile_is_new_again_after_thirty_days() {
    let mut bench = guild();
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    assert!(gets_ada(&mut bench, LAKESIDE));
    for (days, member, is_free) in [(29, ADA, true), (1, BEA, false)] {
        bench.wait(days * DAY_MS);
        take(&mut bench, LAKESIDE, 300);
        assert_eq!(
            fetch(&mut bench, LAKESIDE, &[key(member).public()]).summaries.len(),
            usize::from(is_free)
        );
    }
}

#[test]
fn a_thousand_profiles_last_thirty_days_for_all_keys_of_an_organisation() {
    let mut bench = with_lakeside();
    confirm(&mut bench, OTHER, employer("Lakeside"));
    for root in [LAKESIDE, OTHER, LAKESIDE] {
        assert_eq!(take(&mut bench, root, 300).views.len(), 300);
        bench.wait(DAY_MS);
    }
    let delivery = take(&mut bench, OTHER, 300);
    assert_eq!((delivery.views.len(), delivery.limit_until), (100, midnight(30)));
    bench.wait(26 * DAY_MS);
    assert_eq!(take(&mut bench, LAKESIDE, 1).views.len(), 0);
    bench.wait(DAY_MS);
    assert_eq!(take(&mut bench, LAKESIDE, 400).views.len(), 300);
}

#[test]
fn a_partners_employers_share_five_thousand_until_the_operator_raises_that() {
    let (mut bench, mut partner) = (with_lakeside(), hub(PARTNER));
    (100..118).for_each(|root| confirm(&mut partner, root, employer(&format!("Sample Employer {root}"))));
    follow(&mut bench, &partner);
    let taken: usize = (100..118).map(|root| take(&mut bench, root, 300).views.len()).sum();
    assert_eq!((taken, reached(&bench)), (5000, vec![Limit::Partner]));
    assert_eq!(take(&mut bench, LAKESIDE, 1).views.len(), 1);
    let reading = PartnerReading { reads: true, factor: 2 };
    bench.hub.set_partner_reading(&mut bench.storage, &key(PARTNER).public(), reading).unwrap().unwrap();
    assert_eq!((take(&mut bench, 117, 300).views.len(), reached(&bench)), (300, Vec::new()));
}

#[test]
fn counts_and_the_operators_choices_survive_a_restore() {
    let (mut bench, mut partner) = (with_lakeside(), hub(PARTNER));
    confirm(&mut partner, OTHER, employer("Sample Inn"));
    follow(&mut bench, &partner);
    take(&mut bench, LAKESIDE, 100);
    let backup = back_up(&mut bench);
    bench.hub.set_reading_factor(&mut bench.storage, bench.now, &key(LAKESIDE).did(), 2).unwrap().unwrap();
    take(&mut bench, LAKESIDE, 450);
    let reading = PartnerReading { reads: false, factor: 1 };
    bench.hub.set_partner_reading(&mut bench.storage, &key(PARTNER).public(), reading).unwrap().unwrap();
    let mut bench = bench.restored(backup);
    assert_eq!((take(&mut bench, LAKESIDE, 300).views.len(), reads(&bench, OTHER)), (50, false));
}

#[test]
fn the_operator_is_told_once_of_an_employer_that_is_at_its_limit_every_day() {
    let mut bench = with_lakeside();
    take(&mut bench, LAKESIDE, 301);
    let first = bench.hub.limits_reached(&bench.storage).unwrap().remove(0);
    bench.hub.note_limit_told(&mut bench.storage, &first).unwrap();
    bench.wait(DAY_MS);
    take(&mut bench, LAKESIDE, 301);
    let second = bench.hub.limits_reached(&bench.storage).unwrap().remove(0);
    assert_eq!((first.is_told, second.is_told, Some(second.until)), (false, true, midnight(2)));
}

#[test]
fn searches_end_for_the_day_at_their_limit() {
    let mut bench = with_lakeside();
    let search = Search::new(query::parse("rust", &Vocabulary::sample(), start()).unwrap().query, 10, 4000);
    let order = bench.signed(&key(LAKESIDE), Action::Scores(search));
    let Some(knackmesh_protocol::hub::rules::Errand::Read(reading)) = bench.outcome(&party(0), &order).errand
    else {
        panic!("a reading")
    };
    let vocabulary = Vocabulary::sample();
    let index =
        knackmesh_protocol::hub::profiles::Scan::of(&bench.hub, &bench.storage, bench.now, &vocabulary)
            .unwrap();
    let is_answered = |bench: &mut Bench| {
        matches!(
            bench.hub.read(&mut bench.storage, bench.now, &reading, &index).unwrap(),
            Response::Scores(_)
        )
    };
    let answered = (0..=READER_SEARCHES_PER_DAY).filter(|_| is_answered(&mut bench)).count();
    assert_eq!((answered as u64, reached(&bench)), (READER_SEARCHES_PER_DAY, vec![Limit::Searches]));
    bench.wait(7 * HOUR_MS);
    assert!(is_answered(&mut bench));
}

#[test]
fn first_messages_end_for_the_day_at_their_limit() {
    let (mut bench, conversation) = (with_lakeside(), key(200));
    introduce(&mut bench, LAKESIDE, &conversation, ["", "", ""]);
    let sent = (0..=FIRST_MESSAGES_PER_DAY)
        .filter(|n| bench.put(0, &conversation, &member(*n), message(1)) == DONE)
        .count();
    assert_eq!((sent as u64, reached(&bench)), (FIRST_MESSAGES_PER_DAY, vec![Limit::Messages]));
    bench.hub.set_reading_factor(&mut bench.storage, bench.now, &key(LAKESIDE).did(), 2).unwrap().unwrap();
    assert_eq!(bench.put(0, &conversation, &member(999), message(1)), DONE);
}
