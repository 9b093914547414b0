//! The rows of the delivery table for the copies that a summary has as proofs. Revocable certificates need a hub with a URL.

use knackmesh::client::{
    hiring::Verification,
    issuer::Badge,
    trust::Entry,
    wallet::{File, Import},
};

use super::*;
use knackmesh_node::api::publication::GetPublication;

const ROWS: [&str; 5] = [
    "copies of a collected certificate",
    "copies of an imported credential",
    "proof in a profile",
    "proof that arrives after publishing",
    "revocation of a copy",
];

/// What the organisation's search makes of the proof of a skill.
pub(super) async fn proof_of(client: &Client, skill: &str) -> Result<Option<Verification>, Error> {
    let found = client.search().search(Query::new(skill)).await?.results;
    let mut proofs = found.iter().flat_map(|result| &result.proofs);
    Ok(proofs.find(|proof| proof.skill.as_str().ends_with(skill)).map(|proof| proof.state))
}

async fn proven(client: &Client) -> Result<usize, Error> {
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    Ok(client.publication().preview(publish).await?.content.proofs().len())
}

pub(super) async fn proofs_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let holder = story.parties[PERSON].client().admin().status().await?.did;
    let level = 3.try_into().expect("a level");
    // Without a hub the organisation has no site for status lists, and no queue for requests to its DID.
    let has_hub = column != Column::OrganisationWithoutHub;

    let organisation = story.begin(ORGANISATION).await;
    let did = organisation.admin().status().await?.did;
    let mut certificate = Certificate::new("Sample Person", "person@example.org", "Rust basics");
    (certificate.skills, certificate.level) = (vec!["rust".to_owned()], Some(level));
    certificate.issuer_name = Some("Sample Works".to_owned());
    let pickup = organisation.issuer().create_pickup(certificate).await?;
    let badge =
        organisation.issuer().issue(Badge::new(holder.parse().expect("a DID"), "kubernetes", level)).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    assert!(person.wallet().collect(&pickup.code.expect("a code")).await?.at_hub);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!(
        "the claim",
        (organisation.issuer().pickup_row(pickup.row.number).await?.state == PickupState::Collected)
            .then_some(())
    );
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(story, "copies of a collected certificate", proven(&person).await? == 1);
    assert_eq!(person.publication().publish(Publish::default()).await?.proofs, 0, "nobody was chosen");
    person.wallet().import(vec![File::new("badge", badge.as_str())], Import::default()).await?;
    person.trust().add(did.parse().expect("a DID"), Entry::default()).await?;
    let publish = Publish { proofs_from: Some(vec!["Sample Works".to_owned()]), ..Publish::default() };
    assert_eq!(person.publication().publish(publish).await?.proofs, 1);
    person.wallet().fetch_copies().await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        "proof in a profile",
        proof_of(&organisation, "rust").await? == Some(Verification::Verified)
    );
    assert_eq!(proof_of(&organisation, "kubernetes").await?, None);
    story.end(ORGANISATION, organisation).await;

    if has_hub {
        let person = story.begin(PERSON).await;
        arrives!(story, "copies of an imported credential", proven(&person).await? == 2);
        let published = async || {
            Ok::<_, Error>(person.call(GetPublication).await?.published.map(|one| one.proofs().len()))
        };
        until!("the new publication", (published().await? == Some(2)).then_some(()));
        story.end(PERSON, person).await;

        let organisation = story.begin(ORGANISATION).await;
        let verified = Some(Verification::Verified);
        arrives!(
            story,
            "proof that arrives after publishing",
            proof_of(&organisation, "kubernetes").await? == verified
        );
        organisation.issuer().revoke_pickup(pickup.row.number, None).await?;
        assert!(organisation.shares().deliver().await.is_empty());
        // A list is used for an hour.
        fs::remove_dir_all(story.parties[ORGANISATION].dir.path().join("home/cache")).ok();
        arrives!(
            story,
            "revocation of a copy",
            proof_of(&organisation, "rust").await? == Some(Verification::Invalid)
        );
        assert!(organisation.search().search(Query::new("rust tier:issuer")).await?.results.is_empty());
        story.end(ORGANISATION, organisation).await;
        assert_eq!(story.seen, BTreeSet::from(ROWS));
    }
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
