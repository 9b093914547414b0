//! The rows of the delivery table for a confirmation that the roll replaces by one without an expiry.

use knackmesh::{client::hiring::Verification, home::Home};
use knackmesh_client::console::roll::{RollOptions, licence_named};
use knackmesh_node::{
    api::publication::GetPublication,
    clock::now,
    language::{Language, Translate},
};

use super::{proofs::proof_of, *};

const ROWS: [&str; 5] = [
    "proof of the old version",
    "new version",
    "proof after the renewal",
    "acknowledged version",
    "released certificate",
];
const LICENCE: &str = "urn:knackmesh:licence:cpa";

/// Applies a member list in the organisation's home. Only a hub hands out a roll, so one is made for that.
async fn renew(organisation: &Client) -> Result<(), Error> {
    let mut console = Party::hub(None).await;
    workspaces::found(&console).await?;
    let home = Home::find(Some(console.dir.path().join("home")))?;
    let mut settings = HubSettings::load(&home)?.expect("settings");
    settings.name = "Sample Guild".to_owned();
    console.client().hub().serve(&settings).await?;
    console.client().hosting().invite_operator(Some("office@example.org")).await?;
    let mut roll = console.client().roll().await?;
    roll.office = organisation.clone();
    let options = RollOptions { licence: Some(licence_named(LICENCE)?), ..RollOptions::default() };
    let plan =
        roll.preview(b"Name,Email\nSample Person,person@example.org\n".as_slice().into(), options).await?;
    roll.apply(&plan, false, Language::English).await?;
    drop(roll);
    console.stop().await;
    Ok(())
}

pub(super) async fn renewals_arrive(column: Column) -> Result<(), Error> {
    let (mut story, verified) =
        (Box::pin(Story::with_sites(column, true)).await, Some(Verification::Verified));
    let organisation = story.begin(ORGANISATION).await;
    let mut old = Certificate::new("Sample Person", "person@example.org", "");
    (old.skills, old.issuer_name) = (vec![LICENCE.to_owned()], Some("Sample Guild".to_owned()));
    old.criteria = Some(Language::English.say("licence-method-members"));
    old.valid_until = Some(now().plus_ms(100 * 86_400_000).into());
    let code = organisation.issuer().create_pickup(old).await?.code.expect("a code");
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    person.wallet().collect(&code).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the claim", organisation.issuer().pickup_row(1).await?.collected);
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    until!("the certificate", person.wallet().collections().await?.remove(0).credential);
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    person.publication().publish(publish).await?;
    let first = person.call(GetPublication).await?.published.expect("published");
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    Box::pin(renew(&organisation)).await?;
    let update = organisation.issuer().pickup(1).await?;
    assert!(
        update.row.has_update && update.code.is_some_and(|new| new != code),
        "a hub has the answer to the old code"
    );
    arrives!(story, ROWS[0], proof_of(&organisation, "cpa").await? == verified);
    story.end(ORGANISATION, organisation).await;

    // She finds an answer from before the renewal, and leaves her next request. A command waits for both steps. The end
    // of a turn could stop her node between them, which would put the request off by an hour.
    story.catch_up(PERSON).await;
    for who in [PERSON, ORGANISATION] {
        let client = story.begin(who).await;
        story.end(who, client).await;
    }

    let person = story.begin(PERSON).await;
    // By itself her node asks only after an hour.
    person.wallet().fetch_updates().await?;
    arrives!(story, ROWS[1], {
        let held = person.wallet().credentials().await?;
        held.len() == 1 && !person.wallet().export(&held[0].checks.id).await?.contains("validUntil")
    });
    let second = person.call(GetPublication).await?.published.expect("published");
    assert_ne!(second.claims()[0].backing(), first.claims()[0].backing());
    story.end(PERSON, person).await;
    if column == Column::Restored {
        // The hub has lost her acknowledgement, which her next visit repeats.
        tokio::time::sleep(world::DAY / 24).await;
        story.catch_up(PERSON).await;
    }

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, ROWS[2], proof_of(&organisation, "cpa").await? == verified);
    arrives!(story, ROWS[3], !organisation.issuer().pickup_row(1).await?.has_update);
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let successor = knackmesh_protocol::key::SecretKey::from_seed([7; 32]).public();
    assert_eq!(person.wallet().release_certificates(successor).await?.len(), 1);
    story.end(PERSON, person).await;
    if matches!(column, Column::Restored | Column::Replayed) {
        // The hub has lost her request. No e-mail comes, so she asks again.
        story.begin(PERSON).await.wallet().release_certificates(successor).await?;
        story.parties[PERSON].stop().await;
    }
    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, ROWS[4], organisation.issuer().pickup_row(1).await?.is_released);
    story.end(ORGANISATION, organisation).await;
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
