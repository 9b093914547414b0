//! The rows of the delivery table for what changes after a certificate was collected, and for its checked name.

use knackmesh::{
    api::StatusOrder,
    client::{hiring::Verification, share::Validity},
};
use knackmesh_node::api::{
    inquiry::Track, issuer::SetStatus, publication::GetPublication, wallet::ListOwnNames,
};
use knackmesh_protocol::credential::status::Purpose;

use super::{links::visit, proofs::proof_of, *};

const ROWS: [&str; 8] = [
    "corrected check link",
    "name credential",
    "checked name",
    "checked name that differs",
    "name not shown",
    "suspension",
    "claim after a lifted suspension",
    "withdrawal during a suspension",
];
/// Each reply's row, name and choice, and whether the employer then has the checked name, and a warning.
const REPLIES: [(&str, &str, Option<bool>, [bool; 2]); 3] = [
    ("checked name", "Sample, Ray", None, [true, false]),
    ("checked name that differs", "Pat Other", Some(true), [true, true]),
    ("name not shown", "Ray Sample", Some(false), [false, false]),
];

/// A turn in which the organisation sets or lifts the suspension.
async fn suspend(story: &mut Story, set: bool) -> Result<(), Error> {
    let organisation = story.begin(ORGANISATION).await;
    let id = organisation.issuer().pickup_row(1).await?.credential.expect("collected");
    let order = StatusOrder { id, purpose: Purpose::Suspension, set, reason: None };
    organisation.call(SetStatus(order)).await?;
    story.end(ORGANISATION, organisation).await;
    // A list is used for an hour. A running node could fetch the old one again before the hub has the new one.
    for party in &story.parties {
        fs::remove_dir_all(party.dir.path().join("home/cache")).ok();
    }
    Ok(())
}

pub(super) async fn corrections_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    Box::pin(correct(&mut story)).await?;
    Box::pin(show_names(&mut story)).await?;
    Box::pin(reinstate(&mut story)).await?;
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}

async fn correct(story: &mut Story) -> Result<(), Error> {
    let organisation = story.begin(ORGANISATION).await;
    let mut certificate = Certificate::new("Ray Smaple", "ray@example.org", "Rust basics");
    (certificate.skills, certificate.level) = (vec!["rust".to_owned()], 3.try_into().ok());
    (certificate.issuer_name, certificate.hours) = (Some("Sample Works".to_owned()), Some(7.5));
    let pickup = organisation.issuer().create_pickup(certificate).await?;
    let link = pickup.row.check.expect("a link");
    story.end(ORGANISATION, organisation).await;
    let misspelt = story.hubs[0].client().shares().open(&link.number.parse().expect("a key")).await?;

    let person = story.begin(PERSON).await;
    person.wallet().collect(&pickup.code.expect("a code")).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the claim", organisation.issuer().pickup_row(1).await?.collected);
    let row = organisation.issuer().correct_name(1, "Ray Sample").await?;
    assert_eq!((row.state, row.check.map(|one| one.url)), (PickupState::Collected, Some(link.url.clone())));
    story.end(ORGANISATION, organisation).await;
    let shown =
        until!("the link", visit(&story.hubs[0], &link.url).await?.and_then(|mut one| one.confirmed.pop()));
    assert_eq!((shown.recipient.as_deref(), shown.hours), (Some("Ray Sample"), Some(7.5)));
    story.seen.insert("corrected check link");
    let origin = link.url.split("/c/").next();
    let saved = story.hubs[0].client().shares().check(&misspelt.expect("a document"), origin).await?;
    assert_eq!(saved.unconfirmed[0].validity, Validity::Revoked);
    Ok(())
}

async fn show_names(story: &mut Story) -> Result<(), Error> {
    let person = story.begin(PERSON).await;
    until!("the certificate", person.wallet().collections().await?.remove(0).credential);
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    person.publication().publish(publish).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the profile", proof_of(&organisation, "rust").await?);
    for (role, ..) in REPLIES {
        organisation
            .inquiry()
            .send(InviteOrder { ranks: vec![1], ..InviteOrder::new(role, "jobs@example.org") })
            .await?;
    }
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(
        story,
        "name credential",
        person.call(ListOwnNames {}).await?.iter().any(|one| one.name == "Ray Sample")
    );
    assert_eq!(person.wallet().credentials().await?.len(), 1, "the name cannot be published");
    for (role, name, choice, _) in REPLIES {
        let (number, mut reply) =
            (until!("inquiry", about(&person, false, role).await?), Acceptance::default());
        (reply.name, reply.checked_name) = (name.to_owned(), choice);
        person.inquiry().reply(number, reply).await?;
    }
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    for (role, .., [is_shown, differs]) in REPLIES {
        let number = about(&organisation, true, role).await?.expect("sent");
        let presented = until!(role, organisation.inquiry().show(number, true).await?.presented);
        assert_eq!((presented.verified, presented.checks.len()), (true, 1));
        let tracked = organisation.call(Track(vec![number])).await?;
        let names =
            tracked.of(number).details.checked_names.iter().map(|one| (one.name.as_deref(), one.differs));
        assert_eq!(Vec::from_iter(names), [(is_shown.then_some("Ray Sample"), differs)]);
        story.seen.insert(role);
    }
    story.end(ORGANISATION, organisation).await;
    Ok(())
}

async fn reinstate(story: &mut Story) -> Result<(), Error> {
    let end = story.parties[PERSON].client().admin().status().await?.published_until.expect("published");
    for (row, withdraws) in
        [("claim after a lifted suspension", false), ("withdrawal during a suspension", true)]
    {
        Box::pin(suspend(story, true)).await?;
        let person = story.begin(PERSON).await;
        arrives!(story, "suspension", person.call(GetPublication).await?.paused);
        let claim = vec![("kubernetes".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
        person.wallet().profile(ProfileOrder::claiming(claim)).await?;
        if withdraws {
            person.publication().withdraw().await?;
        }
        story.end(PERSON, person).await;

        Box::pin(suspend(story, false)).await?;
        let person = story.begin(PERSON).await;
        until!("the new list", person.wallet().credentials().await?[0].checks.verified.then_some(()));
        if !withdraws {
            let until = until!("the publication", person.admin().status().await?.published_until);
            assert!(until.unix_ms().abs_diff(end.unix_ms()) < 60_000, "it keeps its end");
        }
        story.end(PERSON, person).await;

        let organisation = story.begin(ORGANISATION).await;
        arrives!(
            story,
            row,
            proof_of(&organisation, "rust").await? == (!withdraws).then_some(Verification::Verified)
        );
        let found = organisation.search().search(Query::new("kubernetes")).await?.results;
        assert!(found.is_empty(), "she never published that");
        story.end(ORGANISATION, organisation).await;
    }
    Ok(())
}
