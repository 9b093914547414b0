//! Reading profiles for employers, and withdrawing them. All people and organisations are samples.

use knackmesh_protocol::{
    consent::Readers,
    hub::{
        HubAddress,
        audience::{Hidden, HideList},
        directory::Kind,
        moderation::{Measure, Named},
        request::{Action, Denial, Found, Response, Scores, Search},
        rules::Effect,
        series::Tombstones,
        signing::{Plan, Series},
        succession::Succession,
    },
    id::Id,
    key::PublicKey,
    limits::{STANDBY_PROBE_MS, STANDBY_SILENCE_MS},
    query,
    retrieval::Tag,
    share::FolderKey,
    signed::Signed,
    skill::{Level, SkillId},
    summary::{Content, Summary, Terms},
    vocabulary::Vocabulary,
};

use super::rules_fixture::*;

const CLINIC: u8 = 40;
const NEW_KEY: u8 = 50;
const OTHER: u8 = 60;

pub fn search() -> Search {
    Search::new(query::parse("rust", &Vocabulary::sample(), start()).unwrap().query, 10, 4000)
}

fn profiles(skip: u16, take: u16) -> Action {
    Action::Profiles { search: search(), skip, take }
}

/// A member's number is her level.
fn restricted(bench: &Bench, member: u8) -> Series {
    let bare =
        [("urn:knackmesh:onet:43232402:rust".parse::<SkillId>().unwrap(), Level::try_from(member).unwrap())];
    let view = key(10 + member);
    let (content, _) = Content::draft(&[], &bare, Terms::default(), &Vocabulary::sample(), &view).unwrap();
    let mut plan = Plan::new(content, vec![node(&hub_key())], bench.now.plus_ms(20 * DAY_MS));
    plan.readers = Readers::Employers;
    plan.sign(&view, bench.now).unwrap()
}

fn view(member: u8) -> PublicKey {
    key(10 + member).public()
}

fn publish(bench: &mut Bench, member: u8, change: impl FnOnce(&mut Action)) -> Series {
    let (series, signer) = (restricted(bench, member), key(10 + member));
    let mut action = deposit(&series);
    change(&mut action);
    bench.order(&signer, opening(&signer, ""));
    assert!(matches!(bench.order(&signer, action), Response::Mailbox(_)));
    series
}

fn hub_of(members: &[u8]) -> Bench {
    let mut bench = Bench::new();
    for (root, name) in [(CLINIC, "Sample Clinic"), (OTHER, "Sample Surgery")] {
        bench.rule(Measure::Confirm(key(root).did(), Named::new(name, Kind::Employer))).unwrap();
    }
    for member in members {
        publish(&mut bench, *member, |_| {});
    }
    bench
}

fn scores(bench: &mut Bench, root: u8) -> Scores {
    match bench.read(&key(root), Action::Scores(search())) {
        Response::Scores(scores) => scores,
        other => panic!("{other:?}"),
    }
}

fn found(bench: &mut Bench, action: Action) -> Found {
    match bench.read(&key(CLINIC), action) {
        Response::Found(found) => found,
        other => panic!("{other:?}"),
    }
}

fn views(found: &Found) -> Vec<PublicKey> {
    found.summaries.iter().map(|one| Signed::<Summary>::decode(&one.0).unwrap().body().view()).collect()
}

#[test]
fn profiles_come_in_the_order_of_their_scores_and_only_those_that_came_are_recorded() {
    let mut bench = hub_of(&[1, 2, 4, 5]);
    assert_eq!(bench.announcements(), []);
    let all = scores(&mut bench, CLINIC);
    assert_eq!((all.matched, all.held, all.best.len()), (4, 4, 4));
    assert!(all.best.is_sorted_by(|a, b| a >= b) && all.best[0] > all.best[3], "{all:?}");
    assert_eq!(scores(&mut hub_of(&[5]), CLINIC).best, all.best[..1], "a score depends on nobody else");

    let page = found(&mut bench, profiles(1, 2));
    assert_eq!(views(&page), [view(4), view(2)]);
    for (member, count) in [(5, 0), (4, 1), (2, 1), (1, 0)] {
        let Response::SeenBy(seen) = bench.order(&key(10 + member), Action::SeenBy) else { panic!() };
        assert_eq!(seen.len(), count, "{member}");
    }

    let tag = Tag::of(&Signed::<Summary>::decode(&page.summaries[0].0).unwrap().id());
    let again = Search { known: [tag].into(), ..search() };
    let again = found(&mut bench, Action::Profiles { search: again, skip: 1, take: 1 });
    assert_eq!(Tag::referenced_by(&again.summaries[0]), Some(tag));
    assert_eq!(bench.read(&key(CLINIC), profiles(150, 51)), denied(Denial::Illegal));
    assert_eq!(bench.read(&key(11), profiles(0, 1)), denied(Denial::NotMember));
}

#[test]
fn an_employer_with_a_new_key_gets_the_answers_of_a_hub_where_she_never_published() {
    let answers = |publishes: bool| {
        let mut bench = hub_of(&[1, 2]);
        if publishes {
            let entries = vec![Hidden::Organisation { did: key(CLINIC).did(), name: String::new() }];
            let list = HideList {
                view: view(5),
                issued: bench.now,
                entries,
                not_meant: Vec::new(),
                allows_agencies: false,
            };
            publish(&mut bench, 5, |action| {
                let Action::Deposit { hidden, .. } = action else { panic!() };
                *hidden = Some(Signed::sign(list, &key(15)));
            });
        }
        let folder = FolderKey::new(&key(NEW_KEY), &node(&hub_key())).name();
        let (old, new) = (key(CLINIC).did(), key(NEW_KEY).did());
        bench
            .rule(Measure::ReplaceKey(Succession::new(old, new, key(NEW_KEY + 1).public(), folder, true)))
            .unwrap();
        assert_eq!(bench.read(&key(CLINIC), profiles(0, 1)), denied(Denial::NotMember));
        assert_eq!(scores(&mut bench, OTHER).held, 2 + u32::from(publishes));
        let tag = |view: PublicKey| {
            let lease = bench.hub.profile(&bench.storage, bench.now, &view).unwrap();
            (view, Tag::of(&lease.map_or(Id([0; 32]), |lease| lease.id())))
        };
        // The second is not her lease.
        let outdated = Action::Outdated(vec![tag(view(1)), (view(2), tag(view(1)).1), tag(view(5))]);
        let summaries = Action::Summaries(vec![view(1), view(5)]);
        [Action::Scores(search()), profiles(0, 1), profiles(1, 5), summaries, outdated]
            .map(|action| bench.read(&key(NEW_KEY), action))
    };
    let hidden = answers(true);
    assert!(matches!(&hidden[1], Response::Found(found) if views(found) == [view(2)]), "{hidden:?}");
    assert_eq!(hidden[4], Response::Outdated(vec![view(2), view(5)]));
    assert_eq!(hidden, answers(false));
}

#[test]
fn the_withdrawal_of_a_restricted_series_is_not_spread_even_after_her_mailbox_is_closed() {
    let mut bench = hub_of(&[]);
    let tombstones: Tombstones = publish(&mut bench, 1, |_| {}).tombstones;
    for _ in 0..2 {
        let response = bench.order(&key(11), Action::Withdraw(tombstones.clone()));
        assert!(matches!(response, Response::Withdrawn(_)));
        assert_eq!(bench.effects, [Effect::Retract(tombstones.clone())]);
        assert_eq!(scores(&mut bench, CLINIC).held, 0);
        bench.order(&key(11), Action::Close);
    }

    bench.wait(HOUR_MS);
    let public = series(&key(11), bench.now, 7);
    bench.order(&key(11), opening(&key(11), ""));
    bench.order(&key(11), deposit(&public));
    bench.order(&key(11), Action::Withdraw(public.tombstones.clone()));
    assert_eq!(bench.effects, [Effect::Withdraw { tombstones: public.tombstones, is_member: true }]);
}

#[test]
fn a_removal_is_offered_to_her_standby_until_that_has_taken_it() {
    let (mut bench, other) = (hub_of(&[]), HubAddress::of(node(&key(4))));
    let series = publish(&mut bench, 1, |action| {
        let Action::Deposit { standby, .. } = action else { panic!() };
        *standby = Some(other.clone());
    });
    bench.rule(Measure::Remove(view(1))).unwrap();
    let due = |bench: &mut Bench| bench.hub.due_retractions(&mut bench.storage, bench.now, 10).unwrap();
    let first = due(&mut bench);
    assert_eq!((&first[0].to, &first[0].tombstones), (&other, &series.tombstones));
    assert_eq!(due(&mut bench), []);
    bench.wait(STANDBY_PROBE_MS);
    assert_eq!(due(&mut bench), first);
    bench.hub.retracted(&mut bench.storage, &first[0]).unwrap();
    bench.wait(STANDBY_PROBE_MS);
    assert_eq!(due(&mut bench), []);
}

#[test]
fn a_standby_shows_her_only_while_her_first_hub_is_silent() {
    let (mut bench, first) = (hub_of(&[]), node(&key(4)));
    publish(&mut bench, 1, |action| {
        let Action::Deposit { standby_for, .. } = action else { panic!() };
        *standby_for = Some(HubAddress::of(first.clone()));
    });
    assert_eq!(scores(&mut bench, CLINIC).held, 0);
    bench.wait(STANDBY_SILENCE_MS);
    for (answered, held) in [(false, 1), (true, 0)] {
        bench.hub.probed(&mut bench.storage, bench.now, &first, answered).unwrap();
        assert_eq!(scores(&mut bench, CLINIC).held, held);
    }
}

#[test]
fn public_leases_that_are_deposited_for_employers_are_not_announced() {
    let mut bench = hub_of(&[]);
    let mut action = deposit(&series(&key(11), bench.now, 7));
    let Action::Deposit { partners, .. } = &mut action else { panic!() };
    *partners = true;
    bench.order(&key(11), opening(&key(11), ""));
    bench.order(&key(11), action);
    assert_eq!(bench.announcements(), []);
    assert_eq!(views(&found(&mut bench, profiles(0, 5))), [view(1)]);
}
