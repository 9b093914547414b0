//! An organisation's key is replaced, and a hosted one acts only through its workspace.

use knackmesh_protocol::{
    credential::{Recognition, TrustEntry, TrustList},
    hub::{
        directory::{Directory, Introduction, Kind},
        endings::EndingLog,
        moderation::{Measure, Named, Objection},
        request::{Action, Denial, Response},
        rules::Next,
        succession::Succession,
    },
    id::Id,
    limits::HOSTED_STATUS_LIST_VALID_MS,
    notice::NoticeItem,
    peer::{Contact, Group},
    share::{FolderKey, Upload},
    skill::SkillId,
};

use super::{rules_fixture::*, rules_postings::job};

/// Root keys. The node key of each is one less. The first are those of `job`.
const FIRST: u8 = 9;
const SECOND: u8 = 21;
const THIRD: u8 = 31;
/// A member with a copy of the first keys.
const LEAVER: u8 = 40;
const LINK: Id = Id([1; 32]);
const ENDED: Id = Id([2; 32]);

fn licence() -> SkillId {
    "urn:knackmesh:licence:forklift".parse().unwrap()
}

fn folder(root: u8) -> FolderKey {
    FolderKey::new(&key(root), &node(&hub_key()))
}

pub fn proposal(old: u8, new: u8, is_lost: bool) -> Succession {
    Succession::new(key(old).did(), key(new).did(), key(new - 1).public(), folder(new).name(), is_lost)
}

fn replace(bench: &mut Bench, old: u8, new: u8, is_lost: bool) -> Result<(), Objection> {
    bench.rule(Measure::ReplaceKey(proposal(old, new, is_lost))).map(drop)
}

fn document(root: u8, id: Id) -> Action {
    let upload = Upload::Replace { id, sealed: vec![root], until: start().plus_ms(400 * DAY_MS) };
    Action::Upload { folder: folder(root), uploads: vec![upload] }
}

fn ending(root: u8, id: Id) -> Action {
    Action::Upload { folder: folder(root), uploads: vec![Upload::End(id)] }
}

fn introduction(signer: u8) -> Action {
    Action::Introduce(Introduction::sign(&key(FIRST), key(signer).public(), node(&hub_key()), ["", "", ""]))
}

/// What can be done with the first keys.
fn statements(bench: &Bench, signer: u8) -> [Action; 3] {
    let posting = Action::Host(Box::new(job(2).hosting(bench.now, &key(signer), true)));
    [posting, introduction(signer), ending(FIRST, LINK)]
}

/// A confirmed organisation with a job, a link, and an ended link.
fn confirmed(kind: Kind) -> Bench {
    let (mut bench, own) = (Bench::with_member(&key(LEAVER)), key(FIRST - 1));
    let named = Named::new("Sample Academy", kind);
    bench.hub.admit_hosted(&mut bench.storage, bench.now, &node(&own), None).unwrap();
    bench.hub.expect(&mut bench.storage, bench.now, &node(&own), &named).unwrap();
    for action in
        [introduction(FIRST - 1), document(FIRST, LINK), document(FIRST, ENDED), ending(FIRST, ENDED)]
    {
        assert_eq!(bench.order(&own, action), DONE);
    }
    assert_eq!(bench.host(&own, &job(1), true), DONE);
    if kind == Kind::School {
        bench.rule(Measure::Authorise(key(FIRST).did(), vec![licence()])).unwrap();
    }
    bench
}

fn directory(bench: &mut Bench) -> Directory {
    match bench.order(&key(77), Action::Directory(hub_key().public())) {
        Response::Directory(signed) => signed.body().clone(),
        other => panic!("{other:?}"),
    }
}

/// What a follower makes of a key's licences, and whether it is barred.
fn standing(bench: &mut Bench, root: u8) -> (Recognition, bool) {
    let (directory, did) = (directory(bench), key(root).did());
    (directory.recognised().recognition(&did, &licence()), directory.blocklist.barred.contains(&did))
}

fn assert_copy_is_refused(bench: &mut Bench) {
    for signer in [FIRST - 1, LEAVER] {
        for action in statements(bench, signer) {
            assert_eq!(bench.order(&key(signer), action), denied(Denial::NotMember));
        }
    }
    bench.see(&NoticeItem::Notice(job(2).lease(bench.now)));
    assert!(bench.page("", 0).items.iter().all(|item| item.view() != job(2).key.public()));
}

fn assert_third_has_taken_over(bench: &mut Bench, kind: Kind) {
    let listed = directory(bench);
    let [only] = &listed.organisations[..] else { panic!("{listed:?}") };
    assert_eq!((&only.did, only.name.as_str(), only.kind), (&key(THIRD).did(), "Sample Academy", kind));
    assert_eq!(listed.office, (kind == Kind::Association).then(|| key(THIRD - 1).public()));
    assert_eq!(standing(bench, THIRD), (Recognition::Listed, false));
    assert_eq!([FIRST, SECOND].map(|root| standing(bench, root)), [(Recognition::Distrusted, true); 2]);
    assert_eq!(bench.hub.organisations(&bench.storage).unwrap().len(), 1);
    let manifest = bench.hub.manifest(&bench.storage, &hub_key().public()).unwrap().unwrap();
    assert!(manifest.body().is_legal() && manifest.body().successors.len() == 2);

    assert_copy_is_refused(bench);
    assert_eq!(bench.board(), []);
    assert!(matches!(
        bench.order(&key(FIRST - 1), Action::Receive { member: None }),
        Response::Messages { .. }
    ));
    assert_eq!(bench.order(&key(77), ending(SECOND, LINK)), denied(Denial::NotMember));
    for (id, served) in [(LINK, Some(vec![THIRD])), (ENDED, None)] {
        assert_eq!(bench.order(&key(THIRD - 1), document(THIRD, id)), DONE);
        assert_eq!(bench.hub.share(&bench.storage, bench.now, id).unwrap(), served);
    }
}

#[test]
fn the_last_key_has_the_name_the_licences_and_the_links_also_after_a_restore() {
    for kind in [Kind::School, Kind::Association] {
        let mut bench = confirmed(kind);
        bench.hub.keep_endings(&mut bench.storage, bench.now).unwrap();
        let (backup, made) = (bench.storage.clone(), bench.now);
        bench.wait(HOUR_MS);
        replace(&mut bench, FIRST, SECOND, false).unwrap();
        replace(&mut bench, SECOND, THIRD, false).unwrap();
        assert_eq!(replace(&mut bench, FIRST, SECOND, false), Err(Objection::Settled));
        let log = bench.hub.log(&bench.storage, None, 9).unwrap();
        assert_eq!(log.iter().filter(|one| one.action == "replace_key" && !one.can_be_undone).count(), 2);
        assert_third_has_taken_over(&mut bench, kind);

        bench.hub.skip_lost_tail(&mut bench.storage, bench.now).unwrap();
        assert_third_has_taken_over(&mut bench, kind);

        let whole = bench.hub.unlogged(&bench.storage, bench.now, 1000).unwrap().unwrap().text;
        let with_gap = Vec::from_iter(whole.lines().filter(|line| line.split(' ').count() != 5)).join("\n");
        for (text, is_whole) in [(whole, true), (with_gap, false)] {
            let (mut restored, log) = (Bench::new(), EndingLog::parse(&text));
            (restored.storage, restored.now) = (backup.clone(), bench.now.plus_ms(HOUR_MS));
            let is_replayed = restored.hub.restore(&mut restored.storage, restored.now, made, Some(&log));
            assert_eq!(is_replayed.unwrap(), is_whole);
            assert_third_has_taken_over(&mut restored, kind);
        }
    }
}

#[test]
fn a_lost_key_counts_until_its_lists_expire_or_it_proves_stolen_or_its_successor_is_barred() {
    let endings: [fn(&mut Bench); 3] = [
        |bench| bench.wait(HOSTED_STATUS_LIST_VALID_MS),
        |bench| replace(bench, FIRST, SECOND, false).unwrap(),
        |bench| drop(bench.rule(Measure::Bar(key(SECOND).did())).unwrap()),
    ];
    for end in endings {
        let mut bench = confirmed(Kind::School);
        replace(&mut bench, FIRST, SECOND, true).unwrap();
        assert_eq!(standing(&mut bench, FIRST), (Recognition::Listed, false));
        assert!(directory(&mut bench).blocklist.blocks(job(1).lease(start()).body()));
        assert_copy_is_refused(&mut bench);
        end(&mut bench);
        assert_eq!(replace(&mut bench, FIRST, SECOND, true), Err(Objection::Settled));
        assert_eq!(standing(&mut bench, FIRST), (Recognition::Distrusted, true));
    }
}

#[test]
fn the_scope_of_the_operators_own_entry_passes_to_the_new_key() {
    let (mut bench, mut own) = (confirmed(Kind::School), TrustList::default());
    let entry = TrustEntry { skills: vec!["urn:a".parse().unwrap()], ..TrustEntry::default() };
    own.add(key(FIRST).did(), entry).unwrap();
    assert!(bench.hub.set_issuers(&mut bench.storage, bench.now, &own).unwrap());
    let before = directory(&mut bench).issuers;
    replace(&mut bench, FIRST, SECOND, false).unwrap();
    assert_eq!(directory(&mut bench).issuers.get(&key(SECOND).did()), before.get(&key(FIRST).did()));
    assert_eq!(standing(&mut bench, FIRST), (Recognition::Distrusted, true));
}

#[test]
fn a_replacement_takes_nothing_of_another_and_never_leads_back() {
    let mut bench = confirmed(Kind::School);
    assert_eq!(bench.order(&key(LEAVER), document(LEAVER, Id([3; 32]))), DONE);
    let other = Named::new("Sample Bakery", Kind::Employer);
    bench.rule(Measure::Confirm(key(51).did(), other)).unwrap();
    replace(&mut bench, FIRST, SECOND, false).unwrap();
    let faults: [fn(&mut Succession); 6] = [
        |one| one.old = key(FIRST).did(),
        |one| one.new = key(FIRST).did(),
        |one| one.new = key(51).did(),
        |one| one.node = key(SECOND - 1).public(),
        |one| one.folder = folder(LEAVER).name(),
        |one| one.folder.clear(),
    ];
    for fault in faults {
        let mut one = proposal(SECOND, THIRD, false);
        fault(&mut one);
        assert_eq!(bench.rule(Measure::ReplaceKey(one)), Err(Objection::Illegal));
    }
    assert_eq!(replace(&mut bench, 61, THIRD, false), Err(Objection::Unknown));
    assert_eq!(replace(&mut bench, SECOND, THIRD, false), Ok(()));
}

#[test]
fn a_copy_of_a_workspace_acts_only_once_the_move_has_begun() {
    let (mut bench, own) = (confirmed(Kind::Employer), key(FIRST - 1));
    bench.hub.set_workspaces([node(&own)].into());
    assert_copy_is_refused(&mut bench);
    for action in
        [Action::Receive { member: None }, Action::Unhost { posting: job(1).key.public(), tombstone: None }]
    {
        assert_eq!(bench.order(&own, action), denied(Denial::NotMember));
    }
    bench.wait(HOUR_MS);
    bench.see(&NoticeItem::Notice(job(1).lease(bench.now)));
    assert_eq!(bench.board(), [job(1).key.public()], "a later lease from the network replaces nothing");

    let from = Contact { node: node(&own), group: Group::UNGROUPED };
    for action in statements(&bench, FIRST - 1) {
        let bytes = bench.signed(&own, action);
        let outcome = bench.hub.handle_hosted(&mut bench.storage, bench.now, &from, &bytes);
        assert_eq!(outcome.unwrap().next, Next::Respond(DONE));
        assert_eq!(bench.send(&from, &bytes), denied(Denial::NotMember));
    }
    bench.wait(10 * DAY_MS);
    bench.due_postings();
    assert_eq!(bench.page("", 0).items.len(), 2, "renewals are listed");
    bench.hub.set_workspaces([].into());
    for action in statements(&bench, FIRST - 1) {
        assert_eq!(bench.order(&own, action), DONE);
    }
}
