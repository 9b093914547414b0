//! The rows of the delivery table for discreet and further profiles, which need a hub, and for erasing everything.

use knackmesh::client::{
    issuer::Badge,
    privacy::{Erase, Step},
    profiles::NewProfile,
    wallet::{File, Import},
};

use super::*;
use knackmesh_node::api::{inquiry::GetCv, privacy::ListRecipients, wallet::ForgetCredentials};

const ROWS: [&str; 9] = [
    "discreet profile",
    "second profile",
    "inquiry to a second profile",
    "credential of a discreet profile",
    "credential of a second profile",
    "erasure of a removed profile",
    "signed deletion for a removed profile",
    "withdrawal of an erased home",
    "erasure request of an erased home",
];

/// Issues a badge to a holder, who imports it. Returns its id.
pub(super) async fn award(holder: &Client, school: &Party, skill: &str) -> Result<String, Error> {
    let did = holder.admin().status().await?.did.parse().expect("a DID");
    let badge =
        school.client().issuer().issue(Badge::new(did, skill, 4.try_into().expect("a level"))).await?;
    let before: Vec<_> = holder.wallet().credentials().await?.into_iter().map(|row| row.checks.id).collect();
    holder.wallet().import(vec![File::new("badge", badge.as_str())], Import::default()).await?;
    let mut ids = holder.wallet().credentials().await?.into_iter().map(|row| row.checks.id);
    Ok(ids.find(|id| !before.contains(id)).expect("imported"))
}

pub(super) fn named(name: &str, credential: &str) -> NewProfile {
    let mut new = NewProfile::default();
    (new.name, new.credentials) = (name.to_owned(), vec![credential.to_owned()]);
    new
}

fn erasure(force: bool) -> Erase {
    let mut erase = Erase::default();
    (erase.force, erase.wait_ms) = (force, if force { 0 } else { 1500 });
    erase
}

/// Writes to the one result of a search.
pub(super) async fn ask(organisation: &Client, skill: &str, role: &str) -> Result<u64, Error> {
    until!(skill, (organisation.search().search(Query::new(skill)).await?.results.len() == 1).then_some(()));
    let order = InviteOrder { ranks: vec![1], ..InviteOrder::new(role, "jobs@example.org") };
    Ok(organisation.inquiry().send(order).await?[0].number)
}

async fn proves(organisation: &Client, number: u64, skill: &str) -> Result<bool, Error> {
    let presented = organisation.inquiry().show(number, true).await?.presented;
    Ok(presented.is_some_and(|one| {
        one.verified && one.failures.is_empty() && one.skills.iter().any(|row| row.label.contains(skill))
    }))
}

async fn is_erased(organisation: &Client, number: u64) -> Result<bool, Error> {
    let shown = organisation.inquiry().show(number, true).await?;
    Ok(shown.recalled.is_some() && shown.presented.is_none() && shown.letters.is_empty())
}

pub(super) async fn profiles_arrive(column: Column) -> Result<(), Error> {
    let (mut story, school) = (Box::pin(Story::new(column)).await, Party::new());
    let person = story.parties[PERSON].client();
    let kubernetes = award(&person, &school, "kubernetes").await?;
    person.profiles().create(named("second", &kubernetes)).await?;
    person.profiles().create(named("third", &kubernetes)).await?;
    if matches!(column, Column::OrganisationWithoutHub | Column::TwoHubs) {
        for name in ["second", "third"] {
            choose_everybody(&person.profiles().open(name)?).await?;
        }
    }
    person.call(ForgetCredentials { names: vec![kubernetes] }).await?;
    award(&person, &school, "rust").await?;
    drop(person);
    let backup = story.hubs[0].dir.path().join("hub.age");
    if column == Column::Restored {
        story.hubs[0].client().admin().backup(backup, PHRASE).await?;
    }

    let person = story.begin(PERSON).await;
    person.privacy().set_discreet(true).await?;
    person.publication().publish(Publish::default()).await?;
    person.profiles().open("second")?.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let of_main = ask(&organisation, "rust", "Developer").await?;
    story.seen.insert("discreet profile");
    let of_second = ask(&organisation, "kubernetes", "Operator").await?;
    story.seen.insert("second profile");
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let second = person.profiles().open("second")?;
    arrives!(story, "inquiry to a second profile", {
        Box::pin(second.hub().catch_up()).await?;
        about(&second, false, "Operator").await?.is_some()
    });
    for (client, role, skill) in [(&person, "Developer", "rust"), (&second, "Operator", "kubernetes")] {
        let (number, mut reply) = (until!(role, about(client, false, role).await?), reply(b"Sample CV"));
        assert_eq!(client.inquiry().list(false).await?.len(), 1);
        // The first is discreet, and the second would be linked to it.
        reply.bare = false;
        let refusal = client.inquiry().reply(number, reply.clone()).await.expect_err("nothing is chosen");
        assert_eq!(refusal.code, Code::CHOOSE_CREDENTIALS);
        reply.share = vec![skill.to_owned()];
        client.inquiry().reply(number, reply).await?;
    }
    drop(second);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, "credential of a discreet profile", proves(&organisation, of_main, "Rust").await?);
    arrives!(story, "credential of a second profile", proves(&organisation, of_second, "Kubernetes").await?);
    story.end(ORGANISATION, organisation).await;

    // The organisation knows the DID from both, so the main profile records the erasure too.
    let person = story.begin(PERSON).await;
    let along = person.profiles().open("second")?.privacy().affected_by_erasure(None).await?;
    assert_eq!(along.iter().map(|one| one.profile.as_str()).collect::<Vec<_>>(), ["main"]);
    let report = person.profiles().remove("second", erasure(false)).await?;
    let steps: Vec<Step> = report.unconfirmed.iter().map(|one| one.step).collect();
    assert_eq!((report.erased, steps), (false, vec![Step::Deletion]));
    assert!(person.call(ListRecipients {}).await?[0].asked);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        "erasure of a removed profile",
        is_erased(&organisation, of_second).await? && is_erased(&organisation, of_main).await?
    );
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(
        story,
        "signed deletion for a removed profile",
        person.profiles().remove("second", erasure(false)).await?.erased
    );
    person.profiles().open("third")?.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let of_third = ask(&organisation, "kubernetes", "Administrator").await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let third = person.profiles().open("third")?;
    let number = until!("the inquiry", {
        Box::pin(third.hub().catch_up()).await?;
        about(&third, false, "Administrator").await?
    });
    third.inquiry().reply(number, reply(b"Sample CV")).await?;
    drop(third);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the CV", Some(organisation.call(GetCv { number: of_third }).await?));
    story.end(ORGANISATION, organisation).await;

    // Without a node, and without waiting for the organisation.
    let report = story.parties[PERSON].client().privacy().erase(erasure(true)).await?;
    assert!(report.erased && report.left.is_empty(), "{report:?}");
    assert_eq!(
        report.unconfirmed.iter().map(|one| (one.profile.as_str(), one.step)).collect::<Vec<_>>(),
        [("third", Step::Deletion)]
    );
    assert!(!story.parties[PERSON].dir.path().join("home").exists());

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, "erasure request of an erased home", is_erased(&organisation, of_third).await?);
    let found = async || organisation.search().search(Query::new("rust OR kubernetes")).await;
    arrives!(story, "withdrawal of an erased home", found().await?.results.is_empty());
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    let mailboxes = story.hubs.last().expect("a hub").client().hub().status().await?.mailboxes;
    // The restored hub has that of the removed profile again, until it has been idle for long enough.
    let expected = match column {
        Column::OrganisationWithoutHub | Column::TwoHubs => 0,
        Column::Restored => 2,
        _ => 1,
    };
    assert_eq!(mailboxes, expected);
    Ok(())
}
