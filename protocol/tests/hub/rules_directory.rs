//! A hub's directory, its queues, and the operator's rulings.

mod bars;

use knackmesh_protocol::{
    credential::{TrustEntry, TrustList},
    hub::{
        HubAddress,
        cases::{Decisions, Ground, LicenceCheck, Outcome, Report, Reported, Submission},
        directory::{Directory, Introduction, Kind},
        moderation::{Approval, Matter, Measure, Named, Objection, Ruled, Ruling},
        request::{Action, Denial, Response},
        rules::{Effect, Hub, Invited, Next, Settings},
    },
    id::Id,
    key::SecretKey,
    limits::{CASES_OPEN_MAX, CASES_PER_DAY, LICENCE_CHECK_TTL_MS, MESSAGE_BYTES_MAX, REASON_BYTES_MAX},
    notice::NoticeItem,
    signed::Signed,
    vocabulary::licence,
    wire,
};
use proptest::{prelude::*, test_runner::RngSeed};

use super::{
    rules_fixture::*,
    rules_postings::{Job, job},
};

/// The root key and the node key of the employer of `job`.
const ROOT: u8 = 9;
const NODE: u8 = 8;
const NURSE: u8 = 10;

fn hospital() -> Named {
    Named::new("Sample Hospital", Kind::Employer)
}

fn report(note: &str, item: Reported) -> Report {
    Report::new(Ground::Scam, note.to_owned(), item)
}

impl Bench {
    pub fn rule(&mut self, measure: Measure) -> Result<Ruled, Objection> {
        let (by, reason) = ("Olga".to_owned(), "A sample reason".to_owned());
        let ruling = Ruling { measure, by, reason, subject: String::new(), case: None };
        self.hub.rule(&mut self.storage, self.now, &ruling).unwrap()
    }

    fn undo(&mut self, ruled: &Ruled) -> Result<Ruled, Objection> {
        self.rule(Measure::Undo(ruled.entry.number))
    }

    /// As a follower reads it, its signature verified.
    fn signed_directory(&mut self, of: &SecretKey) -> Signed<Directory> {
        let response = self.order(&key(77), Action::Directory(of.public()));
        match wire::decode(&wire::encode(&response), MESSAGE_BYTES_MAX).unwrap() {
            Response::Directory(signed) => *signed,
            other => panic!("{other:?}"),
        }
    }

    fn listed(&mut self) -> Vec<(String, bool)> {
        let signed = self.signed_directory(&hub_key());
        signed.body().organisations.iter().map(|one| (one.name.clone(), one.confirmed)).collect()
    }

    fn decided(&mut self, who: &SecretKey) -> Decisions {
        match self.order(who, Action::Decisions { selective: true }) {
            Response::Decisions(decisions) => decisions,
            other => panic!("{other:?}"),
        }
    }

    fn outcomes(&mut self, who: &SecretKey) -> Vec<Outcome> {
        self.decided(who).decisions.iter().map(|one| one.outcome).collect()
    }

    fn introduce(&mut self, root: u8, signer: u8, name: &str) -> Response {
        let signed = Introduction::sign(&key(root), key(signer).public(), node(&hub_key()), [name, "", ""]);
        self.order(&key(signer), Action::Introduce(signed))
    }

    fn invite_employer(&mut self, named: Option<Named>) {
        let expires = self.now.plus_ms(DAY_MS);
        let code = self.hub.invite(&mut self.storage, [0; 16], Invited::Employers, 1, expires).unwrap();
        named.map_or(Ok(()), |named| self.hub.name_invitation(&mut self.storage, &code, named)).unwrap();
        assert_eq!(self.order(&key(NODE), Action::Join { code }), DONE);
        assert_eq!(self.introduce(ROOT, NODE, "Sample Inn"), DONE);
    }

    fn post(&mut self, owner: u8, job: &Job) -> Response {
        self.order(&key(owner), Action::Host(Box::new(job.hosting(self.now, &key(owner), true))))
    }

    /// How many postings the board and the members' list have.
    fn shown(&mut self) -> (usize, usize) {
        self.due_postings();
        (self.board().len(), self.page("", 0).items.len())
    }
}

#[test]
fn a_named_invitation_confirms_one_organisation_under_the_operators_name() {
    let mut bench = Bench::with_member(&key(NURSE));
    bench.invite_employer(Some(hospital()));
    bench.introduce(ROOT, NODE, "Another Name");
    bench.introduce(20, NODE, "A Second DID");
    bench.introduce(21, NURSE, "Sample Hospital");
    assert_eq!(bench.listed(), [("Sample Hospital".to_owned(), true)]);
    let borrowed = Introduction::sign(&key(ROOT), key(NODE).public(), node(&hub_key()), ["", "", ""]);
    assert_eq!(bench.order(&key(NURSE), Action::Introduce(borrowed)), denied(Denial::Illegal));
}

#[test]
fn a_members_job_waits_for_approval_and_again_when_it_is_changed() {
    let mut bench = Bench::with_member(&key(NURSE));
    assert_eq!(bench.post(NURSE, &job(0)), DONE);
    assert_eq!((bench.board().len(), bench.decided(&key(NURSE)).held), (0, vec![job(0).key.public()]));
    bench.rule(Measure::Approve(job(0).key.public(), None)).unwrap();
    assert_eq!((bench.board().len(), bench.outcomes(&key(NURSE))), (1, vec![Outcome::Approved]));
    bench.wait(HOUR_MS);
    let mut changed = job(0);
    changed.title = "Send your passport";
    assert_eq!((bench.post(NURSE, &changed), bench.board().len()), (DONE, 0));
}

#[test]
fn the_operator_chooses_whose_jobs_wait() {
    for (approval, named, on_board) in [
        (Approval::Uninvited, None, 1),
        (Approval::Unconfirmed, None, 0),
        (Approval::Unconfirmed, Some(hospital()), 1),
        (Approval::All, Some(hospital()), 0),
    ] {
        let mut bench = Bench::new();
        bench.hub.settings_mut().approval = approval;
        bench.invite_employer(named);
        assert_eq!((bench.post(NODE, &job(0)), bench.board().len()), (DONE, on_board), "{approval:?}");
    }
}

#[test]
fn a_bar_ends_postings_and_messages_at_once_and_undoing_it_brings_them_back() {
    let mut bench = Bench::with_member(&key(NURSE));
    bench.invite_employer(Some(hospital()));
    bench.post(NODE, &job(0));
    let barred = bench.rule(Measure::Bar(key(ROOT).did())).unwrap();
    bench.see(&NoticeItem::Notice(job(1).lease(bench.now)));
    assert_eq!((bench.shown(), bench.listed()), ((0, 0), vec![]));
    assert_ne!(bench.post(NODE, &job(2)), DONE);
    assert!(bench.signed_directory(&hub_key()).body().blocklist.blocks(job(3).lease(bench.now).body()));
    assert_eq!(bench.decided(&key(NODE)).decisions[0].reason, "A sample reason");

    bench.undo(&barred).unwrap();
    assert_eq!((bench.shown(), bench.listed().len()), ((1, 1), 1));
    assert_eq!(bench.outcomes(&key(NODE)), [Outcome::Barred, Outcome::Reversed]);
    assert_eq!(bench.undo(&barred).unwrap_err(), Objection::Settled);
}

#[test]
fn taking_a_strangers_job_down_answers_its_reports_and_undoing_reopens_them() {
    let (mut bench, lease) = (Bench::with_member(&key(NURSE)), job(0).lease(start()));
    bench.see(&NoticeItem::Notice(lease.clone()));
    let submission = Submission::Report(report("", Reported::Posting(Box::new(lease.clone()))));
    for _ in 0..2 {
        assert_eq!(bench.order(&key(NURSE), Action::Submit(submission.clone())), DONE);
    }
    assert_eq!(bench.decided(&key(NURSE)).open, [submission.id()]);
    let removed = bench.rule(Measure::TakeDown(job(0).key.public())).unwrap();
    bench.see(&NoticeItem::Notice(job(1).lease(start())));
    assert_eq!(bench.shown(), (0, 0), "the same title under a new key stays down");
    assert_eq!(bench.outcomes(&key(NURSE)), [Outcome::Upheld]);
    assert_eq!(bench.undo(&removed).unwrap().restored, Some(lease));
    assert_eq!(bench.hub.open_cases(&bench.storage).unwrap().len(), 1);
}

#[test]
fn only_a_listed_sender_causes_an_e_mail_to_a_selective_member() {
    let (mut bench, nurse) = (Bench::with_member(&key(NURSE)), key(NURSE));
    bench.hub.settings_mut().mail = true;
    let notify = Action::Notify { address: "nurse@example.org".to_owned(), language: "en".to_owned() };
    let Next::SendCode { code, .. } = bench.next(&nurse, notify) else { panic!("no code is sent") };
    bench.order(&nurse, Action::Confirm { code });
    bench.invite_employer(Some(hospital()));
    bench.decided(&nurse);

    bench.introduce(20, 30, "");
    assert_eq!((bench.put(1, &key(30), &nurse, message(1)), bench.effects.clone()), (DONE, vec![]));
    bench.introduce(ROOT, 31, "");
    assert_eq!(bench.put(2, &key(31), &nurse, message(2)), DONE);
    assert_eq!(bench.effects, [Effect::MailDue]);
    bench.hub.settings_mut().listed_senders_only = true;
    assert_eq!(bench.put(3, &key(32), &nurse, message(3)), denied(Denial::NotMember));
    assert_eq!(bench.drain(&nurse, &nurse).len(), 2);
}

#[test]
fn a_flood_of_visitors_reports_hides_no_earlier_one_and_stops_no_members() {
    let mut bench = Bench::with_member(&key(NURSE));
    let mut visit = |from: u16, note: &str| {
        let case = (Matter::Report(report(note, Reported::Nothing)), String::new());
        bench
            .hub
            .visitor_case(&mut bench.storage, bench.now, &party(from), Id::of(note.as_bytes()), case)
            .unwrap()
    };
    assert_eq!(visit(1, "first"), Ok(1));
    assert_eq!(visit(1, &"x".repeat(REASON_BYTES_MAX + 1)), Err(Denial::Illegal));
    let from_one = (0..=CASES_PER_DAY).map(|n| visit(2, &n.to_string())).last();
    assert_eq!(from_one, Some(Err(Denial::Busy)));
    let from_many = (0..CASES_OPEN_MAX as u16).map(|n| visit(3 + n / 10, &format!("flood {n}"))).last();
    assert_eq!(from_many, Some(Err(Denial::Full)));

    let own = Action::Submit(Submission::Report(report("a member's", Reported::Nothing)));
    assert_eq!(bench.order(&key(NURSE), own), DONE);
    let open = bench.hub.open_cases(&bench.storage).unwrap();
    assert_eq!(
        (open.len(), open[0].sender, open[1].number),
        (CASES_OPEN_MAX + 1, Some(key(NURSE).public()), 1)
    );
}

#[test]
fn a_licence_check_is_a_members_and_leaves_with_its_withdrawal_or_its_time() {
    let mut bench = Bench::with_member(&key(NURSE));
    let checks = [1, 2].map(|number| Submission::Licence(message(number)));
    assert_eq!(bench.order(&key(20), Action::Submit(checks[0].clone())), denied(Denial::NotMember));
    for check in &checks {
        assert_eq!(bench.order(&key(NURSE), Action::Submit(check.clone())), DONE);
    }
    let cases = bench.hub.open_cases(&bench.storage).unwrap();
    let kept = |bench: &Bench| [0, 1].map(|at| bench.hub.licence_check(&bench.storage, &cases[at]).unwrap());
    bench.order(&key(20), Action::WithdrawCase(checks[1].id()));
    bench.order(&key(NURSE), Action::WithdrawCase(checks[0].id()));
    assert_eq!(kept(&bench), [None, Some(message(2))]);
    bench.wait(LICENCE_CHECK_TTL_MS + 1);
    assert_eq!((kept(&bench), bench.decided(&key(NURSE)).open), ([None, None], vec![]));
}

#[test]
fn a_statutory_licence_counts_only_while_its_issuer_is_confirmed_and_named() {
    let (mut bench, school) = (Bench::new(), key(ROOT).did());
    let counts = |bench: &mut Bench| {
        let list = bench.signed_directory(&hub_key()).body().recognised();
        ["first-aid", "forklift", "rn"]
            .map(|id| list.get(&school).is_some_and(|one| one.covers(&licence::uri(id))))
    };
    let authorise = |id| Measure::Authorise(school.clone(), vec![licence::uri(id)]);
    bench.rule(Measure::Confirm(school.clone(), Named { kind: Kind::School, ..hospital() })).unwrap();
    assert_eq!(counts(&mut bench), [true, false, false]);
    assert_eq!(bench.rule(authorise("first-aid")), Err(Objection::Illegal));
    bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
    let (backup, made) = (bench.storage.clone(), bench.now);
    bench.wait(DAY_MS);
    let named = bench.rule(authorise("forklift")).unwrap();
    assert_eq!(counts(&mut bench), [true, true, false]);

    let mut restored = bench.restored((backup, made));
    assert_eq!(counts(&mut restored), [true, true, false]);

    let barred = bench.rule(Measure::Bar(school.clone())).unwrap();
    assert_eq!(counts(&mut bench), [false; 3]);
    bench.undo(&barred).unwrap();
    bench.undo(&named).unwrap();
    let mut own = TrustList::default();
    own.add(school.clone(), TrustEntry::default()).unwrap();
    assert!(bench.hub.set_issuers(&mut bench.storage, bench.now, &own).unwrap());
    assert_eq!(counts(&mut bench), [true, false, false], "the operator's unscoped entry names no licence");
}

#[test]
fn a_restore_keeps_what_was_decided_after_the_backup() {
    let mut bench = Bench::with_member(&key(NURSE));
    bench.invite_employer(Some(hospital()));
    bench.post(NODE, &job(0));
    bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
    let (backup, made) = (bench.storage.clone(), bench.now);
    bench.wait(DAY_MS);
    bench.rule(Measure::Bar(key(ROOT).did())).unwrap();
    bench
        .rule(Measure::Confirm(key(20).did(), Named { name: "Sample Clinic".to_owned(), ..hospital() }))
        .unwrap();
    bench.rule(Measure::Remove(key(NURSE).public())).unwrap();

    let mut restored = bench.restored((backup, made));
    assert_eq!((restored.listed(), restored.shown()), (vec![("Sample Clinic".to_owned(), true)], (0, 0)));
    assert_eq!(restored.order(&key(NURSE), opening(&key(NURSE), "")), denied(Denial::NotMember));
}

#[test]
fn a_partners_directory_is_passed_on_unchanged_and_its_employers_need_no_approval() {
    let mut origin = Bench::new();
    origin.hub = Hub::new(key(4), Settings::new(HubAddress::of(node(&key(4)))));
    origin.rule(Measure::Confirm(key(ROOT).did(), hospital())).unwrap();
    let signed = origin.hub.directory(&origin.storage, &key(4).public()).unwrap().unwrap();

    let mut bench = Bench::with_member(&key(NODE));
    bench.post(NODE, &job(0));
    let set = |bench: &mut Bench, of: u8, directory| {
        bench
            .hub
            .set_partner(&mut bench.storage, bench.now, HubAddress::of(node(&key(of))), directory)
            .unwrap()
    };
    assert_eq!(set(&mut bench, 5, Some(&signed)), Err(Objection::Illegal));
    assert_eq!(set(&mut bench, 4, Some(&signed)), Ok(()));
    assert_eq!((bench.signed_directory(&key(4)), bench.board().len()), (signed.clone(), 1));
    assert_eq!((set(&mut bench, 4, None), bench.board().len()), (Ok(()), 0));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn a_changed_byte_never_gives_another_directory(at: prop::sample::Index, flip in 1_u8..) {
        let mut bench = Bench::new();
        bench.rule(Measure::Confirm(key(ROOT).did(), hospital())).unwrap();
        let mut bytes = bench.signed_directory(&hub_key()).encode().to_vec();
        *at.get_mut(&mut bytes) ^= flip;
        prop_assert!(Signed::<Directory>::decode(&bytes).is_err());
    }

    #[test]
    fn reports_and_checks_survive_the_wire(note in "\\PC{0,40}", document: Vec<u8>) {
        let submission = Submission::Report(report(&note, Reported::Nothing));
        prop_assert_eq!(wire::decode::<Submission>(&wire::encode(&submission), 4096).unwrap(), submission);
        let _ = wire::decode::<Submission>(&document, 4096);
        let check = LicenceCheck::new("urn:a".parse().unwrap(), note.clone(), note, document, start());
        prop_assert_eq!(wire::decode::<LicenceCheck>(&wire::encode(&check), 4096).unwrap(), check);
    }
}
