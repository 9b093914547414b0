//! Tests of the inbox, of letters and of attached files.
#![allow(clippy::unwrap_used)]

use knackmesh_protocol::{
    consent::{Consent, Present},
    follow_up::File,
    inquiry::{Job, Nonce, Undertaking},
    key::SecretKey,
    letter::Invitation,
    limits::ATTACHMENT_PART_BYTES as PART,
    skill::Level,
    summary::{Content, Reach, Terms},
    vocabulary::Vocabulary,
};

use super::*;
use crate::tests::open;

const NOW: Timestamp = Timestamp::from_unix_ms(1_800_000_000_000);

/// What a holder has published, to be asked about.
fn summary() -> Signed<Summary> {
    let view = SecretKey::from_seed([1; 32]);
    let bare = [("urn:skill:a".parse().unwrap(), Level::MIN)];
    let (content, _) = Content::draft(&[], &bare, Terms::default(), &Vocabulary::sample(), &view).unwrap();
    let consent = Consent::give(view.public(), content, Present::Ask, NOW, DAY_MS).unwrap();
    let consent = Signed::sign(consent, &view);
    let node = NodeId::of(&SecretKey::from_seed([3; 32]).public());
    Signed::sign(Summary::new(&consent, 1, Reach::Direct(node), NOW).unwrap(), &view)
}

fn thread(summary: &Signed<Summary>, seeker: &SecretKey, nonce: u8) -> Thread {
    let undertaking = Undertaking {
        purpose: "hiring".into(),
        retention_days: 30,
        contact: "jobs@example.org".into(),
        host: None,
    };
    let skills = vec!["urn:skill:a".parse().unwrap()];
    let nonce = Nonce([nonce; 32]);
    let asked = Inquiry::new(seeker.public(), summary, skills, undertaking, nonce, NOW, NOW.plus_ms(1000));
    let node = NodeId::of(&seeker.public());
    let invitation = Invitation {
        node,
        role: "Engineer".into(),
        job: Job::default(),
        text: String::new(),
        project: None,
        organisation: None,
    };
    let asked = asked.unwrap().inviting(invitation, NOW.plus_ms(DAY_MS)).unwrap();
    Thread::received(&Signed::sign(asked, seeker), Vec::new(), NOW)
}

fn seeker(number: u32) -> SecretKey {
    let mut seed = [7; 32];
    seed[..4].copy_from_slice(&number.to_be_bytes());
    SecretKey::from_seed(seed)
}

#[test]
fn whoever_floods_an_inbox_keeps_nobody_else_out() {
    let (_dir, store) = open();
    let (summary, rules) = (summary(), Rules::default());
    let earlier = thread(&summary, &seeker(0), 0);
    assert!(store.inquiries.receive(&earlier, 1, &rules).unwrap());
    assert!(!store.inquiries.receive(&earlier, 1, &rules).unwrap(), "it came before");
    let flood = (1..=INBOX_MAX as u32 + 200).map(|number| thread(&summary, &seeker(number), 0));
    let taken = flood.filter(|one| store.inquiries.receive(one, 2, &rules).unwrap()).count();
    assert_eq!(taken, INBOX_MAX - 1);
    let later = thread(&summary, &seeker(1_000_000), 0);
    assert!(store.inquiries.receive(&later, 3, &rules).unwrap());
    let kept = store.inquiries.all(false).unwrap();
    let has = |one: &Thread| kept.iter().any(|(_, kept)| kept.inquiry == one.inquiry);
    assert!(kept.len() == INBOX_MAX && has(&earlier) && has(&later));
}

#[test]
fn an_acceptance_that_overtakes_the_response_to_its_inquiry_stands() {
    let (_dir, store) = open();
    let (summary, view) = (summary(), SecretKey::from_seed([1; 32]));
    let sent = Thread { sent: true, state: Progress::Underway, ..thread(&summary, &seeker(0), 0) };
    let (number, inquiry) = (store.inquiries.send(&sent).unwrap(), sent.inquiry);
    let shown = |at| Disclosure::answer(&inquiry, &seeker(1), &view, &[], Vec::new(), at).unwrap();
    let (automatic, chosen) = (shown(NOW), shown(NOW.plus_ms(5000)));
    let accepted = Tidings::Accepted {
        name: String::new(),
        contact: String::new(),
        text: String::new(),
        answers: Vec::new(),
    };
    let letter = Signed::sign(Letter::write(&inquiry, view.public(), 1, NOW, accepted).unwrap(), &view);
    assert!(store.inquiries.take_letter(&letter, Some(&chosen), NOW).unwrap());

    store.inquiries.take_response(inquiry.id(), &automatic, NOW).unwrap();
    let to = summary.body().reach().node().clone();
    let parcel =
        Parcel { to, inquiry: inquiry.id(), request: Request::Inquire(inquiry).encode(), until: NOW };
    store.inquiries.settle(1, &parcel, Ok(NOW)).unwrap();
    assert_eq!(store.inquiries.get(number).unwrap().unwrap().state, Progress::Accepted);
    assert_eq!(store.inquiries.presented(number).unwrap().unwrap().0, chosen);
}

#[test]
fn a_file_enters_only_an_accepted_conversation_in_order_and_leaves_with_it() {
    let (_dir, store) = open();
    let (inquiries, view) = (&store.inquiries, SecretKey::from_seed([1; 32]));
    let sent = Thread { sent: true, ..thread(&summary(), &seeker(0), 0) };
    let number = inquiries.send(&sent).unwrap();
    let accepted = Tidings::Accepted {
        name: "Maren".into(),
        contact: String::new(),
        text: String::new(),
        answers: Vec::new(),
    };
    let letter = Signed::sign(Letter::write(&sent.inquiry, view.public(), 1, NOW, accepted).unwrap(), &view);
    let file = File::after(&letter, "cv.pdf".into(), PART + 1);
    let (first, last) = (file.part(0, vec![1; PART]).unwrap(), file.part(PART, vec![2]).unwrap());
    assert!(!inquiries.take_part(&first).unwrap(), "not accepted yet");

    inquiries.take_letter(&letter, None, NOW).unwrap();
    let mut forged = first.clone();
    forged.file.from = seeker(1).public();
    let second_file = File::after(&letter, "more.pdf".into(), 1).part(0, vec![3]).unwrap();
    let parts = [&forged, &last, &first, &first, &second_file, &last];
    assert_eq!(parts.map(|part| inquiries.take_part(part).unwrap()), [false, false, true, true, false, true]);
    assert_eq!(
        inquiries.attachment_bytes(number).unwrap().unwrap(),
        [first.bytes.clone(), last.bytes].concat()
    );
    assert!(inquiries.stated_names().unwrap().is_empty(), "her name stays in the conversation");

    inquiries.erase(number, inquiries.get(number).unwrap().unwrap(), NOW).unwrap();
    assert!(!inquiries.take_part(&first).unwrap() && inquiries.attachment(number).unwrap().is_none());
    assert!(inquiries.attachment_bytes(number).unwrap().unwrap().is_empty());
}

#[test]
fn the_owner_says_who_may_ask_and_how_often() {
    let (_dir, store) = open();
    let summary = summary();
    let receive = |number, rules: &Rules| {
        store.inquiries.receive(&thread(&summary, &seeker(number), 0), u64::from(number), rules).unwrap()
    };
    let few = Rules { a_day: Some(2), ..Rules::default() };
    assert_eq!([1, 2, 3].map(|number| receive(number, &few)), [true, true, false]);
    let blocked = Rules { blocked: [seeker(4).public()].into(), ..Rules::default() };
    assert_eq!([4, 5].map(|number| receive(number, &blocked)), [false, true]);
    assert!(!receive(6, &Rules { from: Askers::Nobody, ..Rules::default() }));
    let one = seeker(7);
    let many = (0..10).map(|nonce| thread(&summary, &one, nonce));
    let taken = many.filter(|one| store.inquiries.receive(one, 7, &Rules::default()).unwrap()).count();
    assert_eq!(taken, INBOX_PER_SEEKER_MAX);
}

#[test]
fn a_filled_job_of_format_9_keeps_its_rating_and_note_and_knows_its_hire() {
    use crate::{FORM, JobApplication, Milestone, Store, database::Form, saved_jobs::applications::person};

    let dir = tempfile::tempdir().unwrap();
    let (path, view) = (dir.path().join("own.db"), SecretKey::from_seed([1; 32]));
    let old = Store::over(
        Database::open(&path, &Form { later: &FORM.later[..7], convert: |_, _| Ok(()), ..FORM }).unwrap(),
    );
    let (posting, who) = (seeker(2).public(), view.public().to_string());
    let mut applied = Thread { sent: true, state: Progress::Accepted, ..thread(&summary(), &seeker(1), 1) };
    let yes = Tidings::Accepted {
        name: String::new(),
        contact: String::new(),
        text: String::new(),
        answers: Vec::new(),
    };
    applied
        .letters
        .push(Signed::sign(Letter::write(&applied.inquiry, view.public(), 1, NOW, yes).unwrap(), &view));
    old.inquiries.send(&applied).unwrap();
    old.database.execute("insert into applicants values (1, ?1, x'')", [posting.as_bytes()]).unwrap();
    let job = format!(r#"{{"postings":["{posting}"],"filled":{}}}"#, NOW.unix_ms() + 1);
    old.database.execute("insert into saved_jobs values (12, 0, ?1)", [job]).unwrap();
    let mark = JobApplication { is_good_fit: Some(true), note: "calm".into(), ..JobApplication::default() };
    old.set(&format!("mark/{}/12", person(&who)), &mark).unwrap();
    old.flush().unwrap();
    drop(old);

    let interrupted =
        Form { convert: |c, from| (FORM.convert)(c, from).and(Err(rusqlite::Error::InvalidQuery)), ..FORM };
    assert!(Database::open(&path, &interrupted).is_err());
    let store = Store::over(Database::open(&path, &FORM).unwrap());
    let one = store.saved_jobs().application(12, &who).unwrap().unwrap();
    assert_eq!(
        (one.is_good_fit, one.note.as_str(), one.milestone),
        (Some(true), "calm", Some(Milestone::Hired))
    );
    assert_eq!(store.saved_jobs().job_of(1).unwrap(), Some(12));
}

#[test]
fn the_listing_rereads_only_what_changed_and_works_without_a_writable_disk() {
    use crate::{FORM, Store, listing::ListingRow};

    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("own.db");
    let mut store = Store::over(Database::open(&path, &FORM).unwrap());
    for nonce in 1..=3 {
        store.inquiries.send(&Thread { sent: true, ..thread(&summary(), &seeker(1), nonce) }).unwrap();
    }
    let refresh = |store: &Store| {
        let (changes, listing) = (store.changes(), store.listing().unwrap());
        let stale = listing.stale(NOW).unwrap();
        for &number in &stale {
            let row = ListingRow {
                number,
                until: None,
                at: NOW,
                folders: 1,
                job: None,
                role: "",
                view: "",
                words: "",
            };
            listing.put(&row, &number).unwrap();
        }
        assert_eq!(store.changes(), changes, "reading wakes no duty");
        stale
    };
    assert_eq!(refresh(&store), [1, 2, 3]);
    store.flush().unwrap();
    store.inquiries.record(2, |journal| journal.heard = Some(NOW)).unwrap();
    assert_eq!(refresh(&store), [2]);
    store.undo();
    assert_eq!(refresh(&store), [0; 0]);
    drop(store);
    assert_eq!(refresh(&Store::over(Database::unwritable(&path, &FORM).unwrap())), [1, 2, 3]);
}
