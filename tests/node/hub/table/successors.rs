//! The rows of the delivery table for an issuer that replaces its key. A partner's member is in `tests/node/year/successors.rs`.

use knackmesh::client::{hiring::Verification, share::Validity};
use knackmesh_client::console::named;
use knackmesh_protocol::hub::moderation::Measure;

use super::{links::visit, proofs::proof_of, *};

const ROWS: [&str; 3] = ["check link of a new key", "certificate of a new key", "proof of a new key"];

columns! {
    new_keys_arrive,
    a_new_key_at_one_hub: BothMembers,
    a_new_key_at_a_hub_that_replays_its_log_after_every_turn: Replayed,
}

async fn new_keys_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::of(Column::BothMembers, true, true)).await;
    let link = Box::pin(certify(&mut story)).await?;
    // Each restore returns to before the replacement.
    story.hubs[0].client().admin().backup(story.hubs[0].dir.path().join("hub.age"), PHRASE).await?;
    story.column = column;
    let new = Box::pin(replace(&story)).await?;
    let person = story.begin(PERSON).await;
    story.end(PERSON, person).await;

    // A school answers only while its node runs, so no restore follows this turn.
    let organisation = story.begin(ORGANISATION).await;
    until!("the uploads", organisation.shares().synchronise().await.is_empty().then_some(()));
    until!("the answer", story.hubs[0].has_nothing_for(&organisation).await?.then_some(()));
    until!("the list of copies", (!organisation.shares().is_behind().await?).then_some(()));
    drop(organisation);
    story.parties[ORGANISATION].stop().await;
    let shown =
        until!("the link", visit(&story.hubs[0], &link).await?.and_then(|mut one| one.confirmed.pop()));
    assert_eq!((&shown.issuer, shown.validity), (&new, Validity::Valid));
    story.seen.insert(ROWS[0]);

    let person = story.begin(PERSON).await;
    arrives!(
        story,
        ROWS[1],
        matches!(&person.wallet().credentials().await?[..], [only] if only.checks.issuer == new)
    );
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the uploads", organisation.shares().synchronise().await.is_empty().then_some(()));
    arrives!(story, ROWS[2], proof_of(&organisation, "rust").await? == Some(Verification::Verified));
    story.end(ORGANISATION, organisation).await;
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    story.hubs[0].stop().await;
    Ok(())
}

/// A confirmed school issues a certificate, and the person publishes its proof. Returns the check link.
async fn certify(story: &mut Story) -> Result<String, Error> {
    story.parties[ORGANISATION] = Party::new();
    let (hub, school) = (story.hubs[0].client(), story.parties[ORGANISATION].client());
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    school.inquiry().set_organisation(profile).await?;
    let code = hub.hub().invite(1, world::DAY, true).await?.code;
    school.hub().join(&format!("{}/join#{code}", story.hubs[0].url_alone().await)).await?;
    let confirmed = Measure::Confirm(school.home()?.keys()?.root.did(), named("Sample Works", true)?);
    hub.console("Olga").decide(confirmed, "", "", None).await?;
    drop((hub, school));

    let organisation = story.begin(ORGANISATION).await;
    let mut certificate = Certificate::new("Ray Sample", "ray@example.org", "Rust basics");
    (certificate.skills, certificate.level) = (vec!["rust".to_owned()], 3.try_into().ok());
    let pickup = organisation.issuer().create_pickup(certificate).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    person.wallet().collect(&pickup.code.expect("a code")).await?;
    story.end(PERSON, person).await;
    let organisation = story.begin(ORGANISATION).await;
    until!("the claim", organisation.issuer().pickup_row(1).await?.collected);
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    until!("the certificate", person.wallet().collections().await?.remove(0).credential);
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    person.publication().publish(publish).await?;
    story.end(PERSON, person).await;
    Ok(pickup.row.check.expect("a link").url)
}

/// Returns the new DID.
async fn replace(story: &Story) -> Result<String, Error> {
    let school = story.parties[ORGANISATION].client();
    school.key_replacement().request(false).await?;
    let asked = school.key_replacement().report().await?;
    story.hubs[0].client().hosting().replace_key("Olga", &asked.did, &asked.codes[0].code, false, "").await?;
    school.key_replacement().take_approval().await?;
    school.key_replacement().confirm_review().await?;
    assert!(school.key_replacement().resume().await?.is_empty());
    let new = school.key_replacement().report().await?.did;
    assert_ne!(new, asked.did);
    Ok(new.to_string())
}
