//! How far a bar reaches, reports that cross hubs, and hidden profiles.

use knackmesh_protocol::{
    hub::{
        moderation::{Attempt, Referral, Status},
        succession::Succession,
    },
    limits::REFERRAL_REPEAT_MS,
    summary::Summary,
};

use super::*;

const PARTNER: u8 = 4;

impl Bench {
    fn proves(&mut self, root: u8, domain: &str) {
        self.hub.note_domain(&mut self.storage, self.now, &key(root).did(), Some(domain.to_owned())).unwrap();
    }

    fn statuses<const N: usize>(&self, roots: [u8; N]) -> [Status; N] {
        let all = self.hub.organisations(&self.storage).unwrap();
        roots.map(|root| all.iter().find(|one| one.did == key(root).did()).unwrap().status)
    }

    /// The partner decides, and this hub takes its directory.
    fn partner_decides(&mut self, measure: Measure) {
        let (mut partner, address) = (Bench::new(), HubAddress::of(node(&key(PARTNER))));
        self.wait(1000);
        (partner.hub, partner.now) = (Hub::new(key(PARTNER), Settings::new(address.clone())), self.now);
        partner.hub.settings_mut().name = "Sample North".to_owned();
        partner.rule(Measure::Confirm(key(ROOT).did(), hospital())).unwrap();
        partner.see(&NoticeItem::Notice(job(0).lease(self.now)));
        partner.rule(measure).unwrap();
        let signed = partner.hub.directory(&partner.storage, &key(PARTNER).public()).unwrap();
        self.hub.set_partner(&mut self.storage, self.now, address, signed.as_ref()).unwrap().unwrap();
    }

    fn referrals(&self) -> Vec<Referral> {
        self.hub.due_referrals(&self.storage, self.now, 10).unwrap().0
    }
}

fn nothing() -> Measure {
    Measure::Record("site".to_owned())
}

fn profile_at(hub: u8, view: u8) -> Box<Signed<Summary>> {
    let series = plan(&key(view), &[node(&key(hub))], start().plus_ms(DAY_MS)).sign(&key(view), start());
    Box::new(series.unwrap().leases[0].all()[0].clone())
}

#[test]
fn a_bar_covers_once_proven_domains_and_a_further_key_waits() {
    use Status::{Barred, Confirmed, Invited, Waiting};
    let mut bench = Bench::new();
    for (root, domains) in [(20, "a"), (21, "ab"), (22, "b"), (23, "c")] {
        bench.rule(Measure::Confirm(key(root).did(), hospital())).unwrap();
        domains.chars().for_each(|name| bench.proves(root, &format!("{name}.example")));
    }
    let barred = bench.rule(Measure::Bar(key(20).did())).unwrap();
    bench.invite_employer(None);
    bench.post(NODE, &job(0));
    bench.proves(ROOT, "b.example");
    bench.proves(ROOT, "c.example");
    bench.introduce(ROOT, NODE, "Sample Inn");
    assert_eq!(bench.statuses([20, 21, 22, 23, ROOT]), [Barred, Barred, Barred, Confirmed, Waiting]);
    assert_eq!(bench.shown(), (0, 0));
    assert_eq!(bench.hub.log(&bench.storage, None, 1).unwrap()[0].action, "hold");

    let confirmed = bench.rule(Measure::Confirm(key(ROOT).did(), hospital())).unwrap();
    bench.proves(ROOT, "b.example");
    assert_eq!(bench.shown(), (1, 1), "the operator's decision stands");
    bench.undo(&confirmed).unwrap();
    assert_eq!(bench.shown(), (0, 0));
    bench.undo(&barred).unwrap();
    assert_eq!(bench.statuses([20, 21, 22, ROOT]), [Confirmed, Confirmed, Confirmed, Invited]);
    assert_eq!(bench.shown(), (1, 1));
    bench.proves(ROOT, "b.example");
    assert_eq!(bench.hub.log(&bench.storage, None, 1).unwrap()[0].action, "confirm_by_website");
}

#[test]
fn only_lifting_ends_a_bar_and_an_older_entry_undoes_no_later_one() {
    let (mut bench, did) = (Bench::new(), key(ROOT).did());
    bench.invite_employer(Some(hospital()));
    bench.post(NODE, &job(0));
    let first = bench.rule(Measure::Bar(did.clone())).unwrap();
    for measure in [Measure::Confirm(did.clone(), hospital()), Measure::Decline(did.clone())] {
        assert_eq!(bench.rule(measure), Err(Objection::Barred));
    }
    bench.wait(1000);
    let lifted = bench.rule(Measure::Lift(did.clone())).unwrap();
    assert_eq!((bench.statuses([ROOT]), bench.shown().1), ([Status::Declined], 1));
    bench.wait(1000);
    bench.rule(Measure::Bar(did)).unwrap();
    let log = bench.hub.log(&bench.storage, None, 3).unwrap();
    assert_eq!(Vec::from_iter(log.iter().map(|one| one.can_be_undone)), [true, false, false]);
    assert_eq!([bench.undo(&first), bench.undo(&lifted)], [Err(Objection::Settled), Err(Objection::Settled)]);
    assert_eq!(bench.shown(), (0, 0));
}

#[test]
fn an_invitation_under_a_barred_name_waits_for_the_operator() {
    let inn = Named { name: "SAMPLE inn.".to_owned(), ..hospital() };
    for (named, status) in [(Some(inn.clone()), Status::Confirmed), (None, Status::Invited)] {
        let mut bench = Bench::new();
        bench.rule(Measure::Confirm(key(20).did(), inn.clone())).unwrap();
        let barred = bench.rule(Measure::Bar(key(20).did())).unwrap();
        bench.invite_employer(named);
        assert_eq!((bench.listed(), bench.post(NODE, &job(0))), (vec![], denied(Denial::Unsupported)));
        bench.undo(&barred).unwrap();
        assert_eq!((bench.statuses([ROOT]), bench.post(NODE, &job(0))), ([status], DONE));
    }
}

#[test]
fn a_bar_covers_jobs_under_its_name_or_domain_unless_the_name_was_only_stated() {
    for (name, domain, is_confirmed, shown) in [
        ("Sample Inn", "other.example", true, 0),
        ("Sample Hospital", "www.inn.example", true, 0),
        ("Sample Hospital", "other.example", true, 1),
        ("Sample Inn", "other.example", false, 1),
    ] {
        let mut bench = Bench::with_member(&key(NURSE));
        bench.introduce(20, NURSE, name);
        if is_confirmed {
            bench
                .rule(Measure::Confirm(key(20).did(), Named { name: name.to_owned(), ..hospital() }))
                .unwrap();
        }
        bench.proves(20, domain);
        bench.rule(Measure::Bar(key(20).did())).unwrap();
        bench.partner_decides(nothing());
        bench.see(&NoticeItem::Notice(job(0).lease(bench.now)));
        assert_eq!(bench.shown().1, shown, "{name} at {domain}");
    }
}

#[test]
fn an_approval_is_for_the_revision_that_was_read() {
    let (mut bench, posting) = (Bench::with_member(&key(NURSE)), job(0).key.public());
    let revision = |bench: &Bench| {
        bench.hub.posting(&bench.storage, bench.now, &posting).unwrap().map(|one| one.revision)
    };
    bench.post(NURSE, &job(0));
    let read = revision(&bench);
    bench.wait(HOUR_MS);
    let mut moved = job(0);
    moved.region = "DE";
    bench.post(NURSE, &moved);
    assert_eq!(bench.rule(Measure::Approve(posting, read)), Err(Objection::Changed));
    bench.rule(Measure::Approve(posting, revision(&bench))).unwrap();
    for (job, on_board) in [(moved, 1), (job(0), 0)] {
        bench.wait(HOUR_MS);
        assert_eq!((bench.post(NURSE, &job), bench.board().len()), (DONE, on_board));
    }
}

#[test]
fn a_bar_reaches_the_successor_of_a_lost_key_but_not_of_a_stolen_one() {
    for (is_lost, status) in [(true, Status::Barred), (false, Status::Confirmed)] {
        let mut bench = Bench::new();
        bench.invite_employer(Some(hospital()));
        let new = Succession::new(key(ROOT).did(), key(20).did(), key(21).public(), "a".repeat(32), is_lost);
        bench.rule(Measure::ReplaceKey(new)).unwrap();
        assert_eq!(bench.rule(Measure::Bar(key(ROOT).did())).is_ok(), is_lost);
        assert_eq!(bench.statuses([20]), [status]);
        assert!(bench.signed_directory(&hub_key()).body().blocklist.barred.contains(&key(ROOT).did()));
    }
}

#[test]
fn a_partners_bar_beats_an_invitation_and_yields_to_a_confirmation() {
    let (mut bench, nurse) = (Bench::with_member(&key(NURSE)), key(NURSE));
    bench.invite_employer(None);
    bench.post(NODE, &job(0));
    bench.introduce(ROOT, 30, "");
    bench.partner_decides(Measure::TakeDown(job(0).key.public()));
    assert_eq!(bench.shown(), (0, 0));
    bench.partner_decides(nothing());
    assert_eq!(bench.shown(), (1, 1));

    bench.partner_decides(Measure::Bar(key(ROOT).did()));
    bench.see(&NoticeItem::Notice(job(1).lease(bench.now)));
    bench.introduce(ROOT, 31, "");
    assert_eq!(bench.shown(), (0, 0));
    for conversation in [30, 31] {
        assert_eq!(bench.put(1, &key(conversation), &nurse, message(1)), denied(Denial::NotMember));
    }
    bench.rule(Measure::Confirm(key(ROOT).did(), hospital())).unwrap();
    assert_eq!((bench.shown(), bench.put(1, &key(31), &nurse, message(1))), ((1, 1), DONE));
}

#[test]
fn a_report_is_passed_on_without_its_note_and_repeated_for_a_week() {
    let mut bench = Bench::with_member(&key(NURSE));
    bench.partner_decides(nothing());
    let item = Reported::Posting(Box::new(job(0).lease(start())));
    bench.order(&key(NURSE), Action::Submit(Submission::Report(report("I am Dana", item.clone()))));
    let shared = Action::Submit(Submission::SharedReport(report("I am Dana", item.clone())));
    bench.order(&key(77), shared.clone());
    assert_eq!(bench.referrals(), [], "only a member or an employer can ask for it");
    bench.order(&key(NURSE), shared);
    let due = bench.referrals();
    assert_eq!(
        (due.len(), &due[0].to.node, &due[0].report),
        (1, &node(&key(PARTNER)), &report("", item.clone()))
    );
    for (attempt, pause_ms) in [(Attempt::Failed, HOUR_MS), (Attempt::Delivered, DAY_MS)] {
        bench.hub.note_referral(&mut bench.storage, bench.now, due[0].reference, attempt).unwrap();
        assert_eq!(bench.referrals(), []);
        bench.wait(pause_ms);
        assert_eq!(bench.referrals(), due);
    }
    bench.wait(REFERRAL_REPEAT_MS);
    assert_eq!(bench.referrals(), []);
    bench.rule(Measure::PassOn(1)).unwrap();
    assert_eq!(bench.referrals()[0].report, report("A sample reason", item));
}

#[test]
fn a_referral_opens_one_case_and_only_a_partner_is_named() {
    let mut bench = Bench::new();
    bench.partner_decides(nothing());
    for (signer, reference) in [(PARTNER, 1), (PARTNER, 1), (77, 2)] {
        let report = report("", Reported::Sender(key(20).did()));
        let referral = Submission::Referral { reference: Id([reference; 32]), report };
        assert_eq!(bench.order(&key(signer), Action::Submit(referral)), DONE);
    }
    let origins = bench.hub.open_cases(&bench.storage).unwrap().into_iter().map(|case| case.from_hub);
    assert_eq!(Vec::from_iter(origins), [Some("Sample North".to_owned()), None]);
    bench.rule(Measure::Bar(key(20).did())).unwrap();
    assert_eq!(bench.hub.open_cases(&bench.storage).unwrap(), []);
}

#[test]
fn another_hubs_profile_is_hidden_until_that_is_undone() {
    let mut bench = Bench::with_member(&key(NURSE));
    let is_hidden =
        |bench: &mut Bench| bench.signed_directory(&hub_key()).body().blocklist.hides(&key(20).public());
    let hide = |view| Measure::Hide { profile: profile_at(PARTNER, view), tells_hub: true };
    assert_eq!(bench.rule(hide(NURSE)), Err(Objection::Illegal));
    let hidden = bench.rule(hide(20)).unwrap();
    assert_eq!((is_hidden(&mut bench), bench.rule(hide(20))), (true, Err(Objection::Settled)));
    assert_eq!(bench.referrals()[0].to.node, node(&key(PARTNER)));
    bench.undo(&hidden).unwrap();
    assert!(!is_hidden(&mut bench));
}
