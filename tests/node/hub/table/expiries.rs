//! The rows of the delivery table for a certificate and a receipt that expire while the person is away.

use knackmesh::client::{
    issuer::Badge,
    wallet::{File, Import},
};
use knackmesh_node::api::{
    inquiry::{GetCv, Track, delivery::Delivery},
    publication::GetPublication,
};

use super::*;

const ROWS: [&str; 4] = [
    "own skill after its certificate's expiry",
    "notice that the certificate has left the profile",
    "delivered reply without a receipt",
    "CV without a receipt",
];
const DAY_MS: u64 = 86_400_000;

async fn found(client: &Client, query: &str) -> Result<usize, Error> {
    Ok(client.search().search(Query::new(query)).await?.results.len())
}

async fn expiries_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::new(column)).await;
    let holder = story.parties[PERSON].client().admin().status().await?.did;
    let [own, certified]: [knackmesh_protocol::skill::Level; 2] =
        [1, 3].map(|level| level.try_into().expect("a level"));

    let organisation = story.begin(ORGANISATION).await;
    let mut badge = Badge::new(holder.parse().expect("a DID"), "rust", certified);
    badge.valid_for_ms = Some(5 * DAY_MS);
    let badge = organisation.issuer().issue(badge).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    person.wallet().import(vec![File::new("badge", badge.as_str())], Import::default()).await?;
    let claim = vec![("rust".to_owned(), own)];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    let publish = Publish { lease_ms: 90 * DAY_MS, ..Publish::default() };
    person.publication().publish(publish).await?;
    let expiring = person.call(GetPublication).await?.expiring;
    assert_eq!(expiring.len(), 1, "the warning comes while the person is there");
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("the certified level", (found(&organisation, "rust>=3").await? == 1).then_some(()));
    story.end(ORGANISATION, organisation).await;
    tokio::time::sleep(world::DAY * 6).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        ROWS[0],
        found(&organisation, "rust>=3").await? == 0 && found(&organisation, "rust").await? == 1
    );
    let order = InviteOrder { ranks: vec![1], ..InviteOrder::new("Engineer", "jobs@example.org") };
    organisation.inquiry().send(order).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let received = until!("the inquiry", about(&person, false, "Engineer").await?);
    let state = person.call(GetPublication).await?;
    arrives!(story, ROWS[1], state.removed == expiring && state.expiring.is_empty());
    person.inquiry().reply(received, reply(b"Sample CV")).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let sent = until!("the sent inquiry", about(&organisation, true, "Engineer").await?);
    until!("the CV", Some(organisation.call(GetCv { number: sent }).await?));
    story.end(ORGANISATION, organisation).await;
    tokio::time::sleep(world::DAY * 20).await;

    let organisation = story.begin(ORGANISATION).await;
    organisation.inquiry().write(sent, "Tuesday?").await?;
    story.end(ORGANISATION, organisation).await;
    // The receipts expire at the hub, and the message does not.
    tokio::time::sleep(world::DAY * 15).await;

    let person = story.begin(PERSON).await;
    until!("the message", has_letter(&person, received, "Tuesday?").await?.then_some(()));
    let tracking = person.call(Track(vec![received])).await?.of(received).clone();
    arrives!(story, ROWS[2], matches!(tracking.latest, Some(Delivery::Delivered { .. })));
    arrives!(
        story,
        ROWS[3],
        tracking
            .details
            .cv
            .as_ref()
            .is_some_and(|cv| serde_json::json!(cv.delivery)["state"] == "unconfirmed")
    );
    story.end(PERSON, person).await;

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    story.hubs[0].stop().await;
    Ok(())
}

#[test]
fn expiries_at_one_hub() {
    world::run(|| world::block_on(expiries_arrive(Column::BothMembers).boxed_local())).expect("no error");
}

#[test]
fn expiries_at_a_hub_that_is_restored_from_its_journal() {
    world::run(|| world::block_on(expiries_arrive(Column::Journaled).boxed_local())).expect("no error");
}
