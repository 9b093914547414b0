//! Who reads profiles at a hub, whom a member hides from, and who has seen her. All are samples.

mod limits;
mod matching;

use knackmesh_protocol::{
    consent::Readers,
    hub::{
        audience::{Hidden, HideList, Sighting},
        directory::{Hires, Introduction, Kind, Organisation},
        memory::Memory,
        moderation::{Measure, Named, PartnerReading},
        request::{Action, Denial, Found, Response},
        rules::Invited,
        storage::Storage,
    },
    key::{PublicKey, SecretKey},
    signed::Signed,
    time::{Day, Timestamp},
    wire,
};

use super::{rules_fixture::*, rules_partners::hub, rules_succession::proposal};

const ADA: u8 = 10;
const BEA: u8 = 11;
/// The root keys of organisations. The node key of each is the one before.
const LAKESIDE: u8 = 21;
const CLINIC: u8 = 31;
const OTHER: u8 = 41;
const PARTNER: u8 = 60;

fn employer(name: &str) -> Named {
    Named::new(name, Kind::Employer)
}

fn confirm(bench: &mut Bench, root: u8, named: Named) {
    bench.rule(Measure::Confirm(key(root).did(), named)).unwrap();
}

/// An organisation's node joins by an invitation, and states its website and contact.
fn join(bench: &mut Bench, root: u8, named: Option<Named>, stated: [&str; 3]) {
    let expires = bench.now.plus_ms(DAY_MS);
    let code = bench.hub.invite(&mut bench.storage, [root; 16], Invited::Employers, 1, expires).unwrap();
    named.map_or(Ok(()), |named| bench.hub.name_invitation(&mut bench.storage, &code, named)).unwrap();
    assert_eq!(bench.order(&key(root - 1), Action::Join { code }), DONE);
    introduce(bench, root, &key(root - 1), stated);
}

fn introduce(bench: &mut Bench, root: u8, signer: &SecretKey, stated: [&str; 3]) {
    let signed = Introduction::sign(&key(root), signer.public(), node(&hub_key()), stated);
    assert_eq!(bench.order(signer, Action::Introduce(signed)), DONE);
}

/// Follows a partner, or takes its latest directory.
fn follow(bench: &mut Bench, partner: &Bench) {
    let address = partner.hub.settings().address.clone();
    let directory = partner.hub.directory(&partner.storage, &address.node.key().unwrap()).unwrap();
    bench.hub.set_partner(&mut bench.storage, bench.now, address, directory.as_ref()).unwrap().unwrap();
}

fn publish(bench: &mut Bench, view: &SecretKey, readers: Readers, days: u64) {
    bench.order(view, opening(view, ""));
    let mut plan = plan(view, &[node(&hub_key())], bench.now.plus_ms(days * DAY_MS));
    plan.readers = readers;
    let mut action = deposit(&plan.sign(view, bench.now).unwrap());
    if let Action::Deposit { partners, .. } = &mut action {
        *partners = readers == Readers::Employers;
    }
    let response = bench.order(view, action);
    assert!(matches!(response, Response::Mailbox(_)), "{response:?}");
}

/// A hub at which Ada and Bea have published.
fn guild() -> Bench {
    let mut bench = Bench::new();
    bench.hub.settings_mut().name = "Sample Guild".to_owned();
    [ADA, BEA].into_iter().for_each(|member| publish(&mut bench, &key(member), Readers::Employers, 60));
    bench
}

fn list(bench: &Bench, entries: Vec<Hidden>, allows_agencies: bool) -> Action {
    let list = HideList {
        view: key(ADA).public(),
        issued: bench.now,
        entries,
        not_meant: Vec::new(),
        allows_agencies,
    };
    Action::Hide(Signed::sign(list, &key(ADA)))
}

fn hide(bench: &mut Bench, entry: Hidden) {
    let action = list(bench, vec![entry], false);
    assert_eq!(bench.order(&key(ADA), action), DONE);
}

fn typed(text: &str) -> Hidden {
    Hidden::parse(text).unwrap()
}

fn fetch(bench: &mut Bench, root: u8, views: &[PublicKey]) -> Found {
    match bench.read(&key(root), Action::Summaries(views.to_vec())) {
        Response::Found(found) => found,
        other => panic!("{other:?}"),
    }
}

fn reads(bench: &Bench, root: u8) -> bool {
    bench.hub.find_reader(&bench.storage, bench.now, &key(root).did()).unwrap().is_some()
}

/// Whether an organisation gets Ada's profile. It gets Bea's in any case.
fn gets_ada(bench: &mut Bench, root: u8) -> bool {
    assert_eq!(fetch(bench, root, &[key(BEA).public()]).summaries.len(), 1);
    !fetch(bench, root, &[key(ADA).public()]).summaries.is_empty()
}

fn seen_by(bench: &mut Bench, member: &SecretKey) -> Vec<Sighting> {
    match bench.order(member, Action::SeenBy) {
        Response::SeenBy(all) => all,
        other => panic!("{other:?}"),
    }
}

fn entries(bench: &Bench) -> Vec<Organisation> {
    bench.hub.directory(&bench.storage, &hub_key().public()).unwrap().unwrap().body().organisations.clone()
}

fn back_up(bench: &mut Bench) -> (Memory, Timestamp) {
    bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
    let next = bench.hub.unlogged(&bench.storage, bench.now, 10_000).unwrap().unwrap().next;
    bench.hub.note_logged(&mut bench.storage, next).unwrap();
    (bench.storage.clone(), bench.now)
}

#[test]
fn only_a_confirmed_organisation_that_hires_reads() {
    let mut bench = guild();
    join(&mut bench, OTHER, None, ["Sample Inn", "", ""]);
    confirm(&mut bench, CLINIC, Named::new("Sample School", Kind::School));
    join(&mut bench, 51, Some(Named::new("Sample Guild", Kind::Association)), ["", "", ""]);
    confirm(&mut bench, LAKESIDE, employer("Sample Lakeside Hospital"));
    assert_eq!(
        [ADA, OTHER, CLINIC, 51, LAKESIDE].map(|root| reads(&bench, root)),
        [false, false, false, false, true]
    );

    let answers =
        [(OTHER, Hires::Itself), (CLINIC, Hires::Itself), (51, Hires::Agency), (LAKESIDE, Hires::No)];
    bench.rule(Measure::Hires(answers.map(|(root, hires)| (key(root).did(), hires)).to_vec())).unwrap();
    assert_eq!([OTHER, CLINIC, 51, LAKESIDE].map(|root| reads(&bench, root)), [false, true, true, false]);
}

#[test]
fn a_partners_employer_reads_unless_the_hub_has_decided_otherwise() {
    let (mut bench, mut partner) = (guild(), hub(PARTNER));
    confirm(&mut partner, LAKESIDE, employer("Sample Lakeside Hospital"));
    confirm(&mut partner, CLINIC, employer("Sample Clinic"));
    confirm(&mut partner, OTHER, employer("Sample Inn"));
    follow(&mut bench, &partner);
    join(&mut bench, LAKESIDE, None, ["Sample Lakeside Hospital", "", ""]);
    assert!(gets_ada(&mut bench, LAKESIDE), "an invitation here takes nothing away");

    confirm(&mut bench, 51, employer("SAMPLE INN"));
    bench.rule(Measure::Bar(key(51).did())).unwrap();
    assert!(!reads(&bench, OTHER), "a bar covers its name");

    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    for reads_now in [false, true] {
        let reading = PartnerReading { reads: reads_now, factor: 1 };
        bench.hub.set_partner_reading(&mut bench.storage, &key(PARTNER).public(), reading).unwrap().unwrap();
        assert_eq!([LAKESIDE, CLINIC].map(|root| reads(&bench, root)), [reads_now, true]);
    }
    bench.rule(Measure::Decline(key(LAKESIDE).did())).unwrap();
    assert!(!reads(&bench, LAKESIDE));
}

#[test]
fn a_member_can_leave_partners_employers_out() {
    let (mut bench, mut partner) = (guild(), hub(PARTNER));
    confirm(&mut partner, LAKESIDE, employer("Sample Lakeside Hospital"));
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    follow(&mut bench, &partner);
    assert!(gets_ada(&mut bench, LAKESIDE));
    bench.wait(HOUR_MS);
    publish(&mut bench, &key(ADA), Readers::OwnEmployers, 60);
    assert_eq!([LAKESIDE, CLINIC].map(|root| gets_ada(&mut bench, root)), [false, true]);
}

#[test]
fn an_entry_without_hires_keeps_its_bytes_and_hires_by_its_kind() {
    for (kind, hires) in [("employer", Hires::Itself), ("school", Hires::No), ("association", Hires::No)] {
        let stored = serde_json::json!({ "did": key(LAKESIDE).did(), "name": "Sample", "kind": kind, "confirmed": true, "since": start() });
        let entry: Organisation = serde_json::from_value(stored.clone()).unwrap();
        assert_eq!((entry.hires, serde_json::to_value(&entry).unwrap()), (hires, stored));
    }
}

#[test]
fn an_entry_has_its_first_stated_domains_and_no_mail_providers() {
    let mut bench = guild();
    let named = employer("Sample Lakeside Hospital")
        .known_by("https://www.lakeside.example/")
        .known_by("boss@gmail.com");
    join(&mut bench, LAKESIDE, Some(named), ["", "", "boss@yahoo.co.uk"]);
    introduce(
        &mut bench,
        LAKESIDE,
        &key(LAKESIDE - 1),
        ["", "https://jobs.example", "Ann <hr@trust.example>"],
    );
    introduce(&mut bench, LAKESIDE, &key(LAKESIDE - 1), ["", "https://rival.example", "hr@rival.example"]);
    assert_eq!(entries(&bench)[0].domains, ["lakeside.example", "jobs.example", "trust.example"]);
}

#[test]
fn a_hide_list_covers_employers_that_are_confirmed_later_here_or_by_a_partner() {
    let picked = Hidden::Organisation { did: key(LAKESIDE).did(), name: String::new() };
    for entry in [typed("sample lakeside"), typed("lakeside.example"), picked] {
        for is_partners in [false, true] {
            let (mut bench, mut partner) = (guild(), hub(PARTNER));
            hide(&mut bench, entry.clone());
            let confirming = if is_partners { &mut partner } else { &mut bench };
            confirm(
                confirming,
                LAKESIDE,
                employer("Sample Lakeside Hospital Ltd").known_by("lakeside.example"),
            );
            confirm(
                confirming,
                OTHER,
                employer("Sample Lakeside Annex").known_by("hr@annex.lakeside.example"),
            );
            confirm(confirming, CLINIC, employer("Sample Clinic").known_by("notlakeside.example"));
            follow(&mut bench, &partner);
            let got = [LAKESIDE, OTHER, CLINIC].map(|root| gets_ada(&mut bench, root));
            assert_eq!(got, [false, false, true], "{entry}, by a partner: {is_partners}");
        }
    }
}

#[test]
fn a_similar_name_is_covered_whoever_else_joins_unless_she_does_not_mean_it() {
    let names = ["Sample Lakeside Hospital NHS Trust", "Sample Lakeside Hospital"];
    let picked = Hidden::Organisation { did: key(OTHER).did(), name: names[0].to_owned() };
    for (entry, name) in [
        (typed(names[0]), names[1]),
        (typed(names[1]), names[0]),
        (typed("Sample Lakesdie"), names[1]),
        (picked, names[1]),
    ] {
        let (mut bench, mut partner) = (guild(), hub(PARTNER));
        hide(&mut bench, entry.clone());
        confirm(&mut partner, LAKESIDE, employer(name));
        confirm(&mut bench, OTHER, employer(&entry.to_string()));
        confirm(&mut bench, CLINIC, employer("Sample Clinic"));
        follow(&mut bench, &partner);
        let got = |bench: &mut Bench| [LAKESIDE, OTHER, CLINIC].map(|root| gets_ada(bench, root));
        assert_eq!(got(&mut bench), [false, false, true], "{entry} and {name}");

        bench.wait(1);
        let (entries, not_meant) = (vec![entry.clone()], vec![key(LAKESIDE).did(), key(OTHER).did()]);
        let list = HideList {
            view: key(ADA).public(),
            issued: bench.now,
            entries,
            not_meant,
            allows_agencies: false,
        };
        assert_eq!(bench.order(&key(ADA), Action::Hide(Signed::sign(list, &key(ADA)))), DONE);
        assert_eq!(got(&mut bench), [!entry.covers(None, name, &[]), false, true], "{entry} and {name}");
    }
}

#[test]
fn an_employer_learns_nothing_by_stating_another_name() {
    let (mut bench, mut partner, mailbox) = (guild(), hub(PARTNER), key(CLINIC - 1));
    hide(&mut bench, typed("Sample Lakeside Hospital"));
    confirm(&mut partner, CLINIC, employer("Sample Clinic"));
    follow(&mut bench, &partner);
    bench.order(&mailbox, opening(&mailbox, ""));
    for name in ["Sample Bakery", "Sample Lakeside Hospital"] {
        introduce(&mut bench, CLINIC, &mailbox, [name, "", ""]);
        assert!(bench.hub.organisations(&bench.storage).unwrap().iter().any(|record| record.name == name));
        assert!(gets_ada(&mut bench, CLINIC), "{name}");
    }
}

#[test]
fn a_renamed_employer_stays_hidden_from() {
    for is_partners in [false, true] {
        let (mut bench, mut partner) = (guild(), hub(PARTNER));
        hide(&mut bench, typed("Lakeside"));
        confirm(&mut partner, CLINIC, employer("Sample Clinic"));
        for name in ["Lakeside Hospital", "Sample Northern Trust", "Sample Health"] {
            confirm(if is_partners { &mut partner } else { &mut bench }, LAKESIDE, employer(name));
            follow(&mut bench, &partner);
            let reader =
                bench.hub.find_reader(&bench.storage, bench.now, &key(LAKESIDE).did()).unwrap().unwrap();
            assert_eq!((reader.name(), gets_ada(&mut bench, LAKESIDE)), (name, false));
        }
    }
}

#[test]
fn a_replaced_key_under_a_new_name_stays_hidden_from() {
    let mut bench = guild();
    confirm(&mut bench, LAKESIDE, employer("Sample Lakeside Hospital"));
    hide(
        &mut bench,
        Hidden::Organisation { did: key(LAKESIDE).did(), name: "Sample Lakeside Hospital".to_owned() },
    );
    bench.rule(Measure::ReplaceKey(proposal(LAKESIDE, OTHER, true))).unwrap();
    confirm(&mut bench, OTHER, employer("Sample Northern Trust"));
    assert!(!reads(&bench, LAKESIDE) && !gets_ada(&mut bench, OTHER));
}

#[test]
fn whoever_hides_from_anybody_is_hidden_from_agencies_unless_she_allows_them() {
    let mut bench = guild();
    confirm(&mut bench, OTHER, employer("Sample Staffing").hiring(Some(Hires::Agency)));
    for (entries, allows_agencies, gets) in [
        (vec![typed("Lakeside")], false, false),
        (vec![typed("Lakeside")], true, true),
        (Vec::new(), false, true),
    ] {
        bench.wait(1);
        let action = list(&bench, entries, allows_agencies);
        assert_eq!(bench.order(&key(ADA), action), DONE);
        assert_eq!(gets_ada(&mut bench, OTHER), gets);
    }
}

#[test]
fn an_earlier_list_or_anothers_is_refused_and_a_deposit_without_one_keeps_it() {
    let mut bench = guild();
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    let earlier = list(&bench, Vec::new(), false);
    bench.wait(1);
    hide(&mut bench, typed("Lakeside"));
    let issued = bench.now;
    assert_eq!(bench.order(&key(ADA), earlier.clone()), denied(Denial::Illegal));
    assert_eq!(bench.order(&key(BEA), earlier), denied(Denial::Illegal));
    bench.wait(HOUR_MS);
    publish(&mut bench, &key(ADA), Readers::Employers, 60);
    assert_eq!((bench.status(&key(ADA)).hide_list, gets_ada(&mut bench, LAKESIDE)), (Some(issued), false));
}

#[test]
fn a_hidden_senders_first_message_is_answered_as_for_an_absent_mailbox() {
    let mut bench = guild();
    hide(&mut bench, typed("lakeside.example"));
    for (root, name, contact) in
        [(LAKESIDE, "Sample One", "hr@lakeside.example"), (OTHER, "Sample Two", "0113 496 0000")]
    {
        join(&mut bench, root, Some(employer(name)), ["", "", ""]);
        introduce(&mut bench, root, &key(root - 1), ["", "https://lakeside.example", contact]);
        let conversation = key(root + 100);
        introduce(&mut bench, root, &conversation, ["", "", ""]);
        let mut answers = |member: u8| {
            Vec::from_iter((0..7).map(|n| bench.put(root.into(), &conversation, &key(member), message(n))))
        };
        assert_eq!(answers(ADA), answers(12));
    }
    assert_eq!(bench.status(&key(ADA)).waiting, 0);

    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    introduce(&mut bench, CLINIC, &key(200), ["", "", ""]);
    assert_eq!(bench.put(1, &key(200), &key(ADA), message(10)), DONE);
    assert_eq!(bench.status(&key(ADA)).waiting, 1);
}

#[test]
fn a_hidden_employer_to_which_she_has_applied_can_write() {
    let (mut bench, conversation) = (guild(), key(200));
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    hide(&mut bench, typed("Lakeside"));
    introduce(&mut bench, LAKESIDE, &conversation, ["", "", ""]);
    let answer = Action::Receipt { member: key(ADA).public(), message: message(1), until: None };
    assert_eq!(bench.order(&conversation, answer), DONE);
    bench.wait(DAY_MS);
    assert_eq!(bench.put(0, &conversation, &key(ADA), message(2)), DONE);
    assert_eq!(bench.status(&key(ADA)).waiting, 2);
}

#[test]
fn seen_by_has_the_last_day_of_each_delivery_for_ninety_days() {
    let (mut bench, mut partner, ada) = (guild(), hub(PARTNER), key(ADA));
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    confirm(&mut partner, OTHER, employer("Sample Inn"));
    follow(&mut bench, &partner);
    hide(&mut bench, typed("Lakeside"));
    assert_eq!([LAKESIDE, CLINIC, OTHER].map(|root| gets_ada(&mut bench, root)), [false, true, true]);
    bench.wait(DAY_MS);
    assert!(gets_ada(&mut bench, OTHER));
    let first = Day::in_utc(start());
    let all = Vec::from_iter(
        seen_by(&mut bench, &ada).into_iter().map(|one| (one.name, one.confirmed_by, one.day)),
    );
    let clinic = ("Sample Clinic".to_owned(), "Sample Guild".to_owned(), first);
    assert_eq!(all, [("Sample Inn".to_owned(), PARTNER.to_string(), first.plus_days(1)), clinic]);
    for (days, left) in [(44, 2), (44, 2), (1, 1), (1, 0)] {
        bench.wait(days * DAY_MS);
        assert_eq!(seen_by(&mut bench, &ada).len(), left);
    }
}

#[test]
fn closing_her_mailbox_erases_her_list_and_who_saw_her() {
    let mut bench = guild();
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    hide(&mut bench, typed("Sample Secret Employer"));
    assert!(gets_ada(&mut bench, CLINIC));
    let holds = |bench: &Bench| {
        let rows = bench.storage.range(&[], &[u8::MAX], usize::MAX).unwrap();
        rows.iter().any(|(_, value)| value.windows(6).any(|part| part == b"Secret"))
    };
    assert!(holds(&bench));
    assert_eq!(bench.order(&key(ADA), Action::Close), DONE);
    bench.order(&key(ADA), opening(&key(ADA), ""));
    assert!(!holds(&bench) && seen_by(&mut bench, &key(ADA)).is_empty());
}

#[test]
fn a_restore_shows_her_to_nobody_whom_she_hides_from() {
    let mut bench = guild();
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    let before = back_up(&mut bench);
    bench.wait(HOUR_MS);
    hide(&mut bench, typed("Lakeside"));
    // The backup lacks her list, so her profile waits for her app, which sees that.
    let mut lacking = bench.restored(before);
    let status = lacking.status(&key(ADA));
    assert_eq!((gets_ada(&mut lacking, LAKESIDE), status.hide_list, status.series), (false, None, 0));

    let after = back_up(&mut bench);
    let mut whole = bench.restored(after);
    assert_eq!([LAKESIDE, CLINIC].map(|root| gets_ada(&mut whole, root)), [false, true]);
}

#[test]
fn a_former_members_only_hub_gains_no_reader_until_somebody_chooses() {
    let (mut bench, mut partner) = (guild(), hub(PARTNER));
    // The row of 0.6.0: never due, and true.
    bench.storage.put(b"omembers only", &[[u8::MAX; 8].as_slice(), &wire::encode(&true)].concat()).unwrap();
    bench.wait(HOUR_MS);
    publish(&mut bench, &key(BEA), Readers::Employers, 60);
    join(&mut bench, LAKESIDE, Some(employer("Lakeside")), ["", "", ""]);
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    confirm(&mut partner, OTHER, employer("Sample Inn"));
    follow(&mut bench, &partner);
    hide(&mut bench, typed("Sample Bakery"));
    assert_eq!([LAKESIDE, CLINIC].map(|root| gets_ada(&mut bench, root)), [true, false]);
    assert!(!reads(&bench, OTHER));

    let reading = PartnerReading { reads: true, factor: 1 };
    bench.hub.set_partner_reading(&mut bench.storage, &key(PARTNER).public(), reading).unwrap().unwrap();
    assert!(!gets_ada(&mut bench, OTHER));
    publish(&mut bench, &key(ADA), Readers::Employers, 60);
    assert_eq!([CLINIC, OTHER].map(|root| gets_ada(&mut bench, root)), [true, true]);
}

#[test]
fn the_outlook_counts_organisations_that_read_her() {
    let (mut bench, mut partner) = (guild(), hub(PARTNER));
    confirm(&mut bench, LAKESIDE, employer("Lakeside"));
    confirm(&mut bench, CLINIC, employer("Sample Clinic"));
    confirm(&mut bench, 51, employer("Sample Clinic"));
    confirm(&mut bench, 52, Named::new("Sample School", Kind::School));
    let outlook = |bench: &mut Bench| bench.order(&key(ADA), Action::Outlook { occupation: None });
    assert_eq!(outlook(&mut bench), Response::Outlook { employers: 2, own_employers: 2, pay: None });
    confirm(&mut partner, OTHER, employer("Sample Inn"));
    follow(&mut bench, &partner);
    hide(&mut bench, typed("Lakeside"));
    assert_eq!(outlook(&mut bench), Response::Outlook { employers: 2, own_employers: 1, pay: None });
}

#[test]
fn the_outlook_has_the_median_pay_from_five_jobs_on() {
    let mut bench = guild();
    join(&mut bench, 9, Some(employer("Sample Inn")), ["", "", ""]);
    let median = |bench: &mut Bench, occupation: &str| match bench
        .order(&key(ADA), Action::Outlook { occupation: occupation.parse().ok() })
    {
        Response::Outlook { pay, .. } => pay.map(|pay| (pay.from, pay.to)),
        other => panic!("{other:?}"),
    };
    for (number, from) in (1..).zip([900, 100, 300, 200, 400]) {
        assert_eq!(median(&mut bench, "urn:a"), None);
        let mut job = super::rules_postings::job(number);
        job.pay = serde_json::from_value(
            serde_json::json!({ "currency": "EUR", "from": from, "to": from + 50, "per": "hour" }),
        )
        .unwrap();
        assert_eq!(bench.host(&key(8), &job, true), DONE);
    }
    assert_eq!((median(&mut bench, "urn:a"), median(&mut bench, "urn:b")), (Some((300, 350)), None));
}

#[test]
fn an_employer_learns_that_the_hub_has_missed_its_website() {
    let (mut bench, stated) = (guild(), ["Another Name", "https://lakeside.example", "0113 496 0000"]);
    join(&mut bench, LAKESIDE, Some(employer("Lakeside")), ["", "", ""]);
    let lacks =
        |bench: &mut Bench| match bench.order(&key(LAKESIDE - 1), Action::Decisions { selective: false }) {
            Response::Decisions(answer) => answer.lacks(stated),
            other => panic!("{other:?}"),
        };
    assert!(lacks(&mut bench));
    introduce(&mut bench, LAKESIDE, &key(LAKESIDE - 1), stated);
    assert!(!lacks(&mut bench));
}
