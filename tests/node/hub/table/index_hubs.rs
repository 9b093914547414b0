//! The rows of the delivery table for an index hub, which is off whenever the person is online.

use super::*;

const ROWS: [&str; 2] = ["profile at an index hub", "withdrawn profile at an index hub"];

pub(super) async fn members_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::open(column)).await;
    let (mut index, mut settings) = (Party::new(), HubSettings::default());
    settings.index.serve = true;
    index.client().hub().serve(&settings).await?;

    for (row, count) in ROWS.into_iter().zip([1, 0]) {
        let person = story.begin(PERSON).await;
        if count == 1 {
            let claim = vec![("rust".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
            person.wallet().profile(ProfileOrder::claiming(claim)).await?;
            person.publication().publish(Publish::default()).await?;
        } else {
            person.publication().withdraw().await?;
        }
        story.end(PERSON, person).await;

        index.start(ANY_PORT, story.hubs[0].address.clone()).await;
        arrives!(story, row, index.client().admin().status().await?.index.summaries == count);
        index.stop().await;
    }

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
