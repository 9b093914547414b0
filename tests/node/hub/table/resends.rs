//! The rows of the delivery table for an organisation that is restored from a backup which is older than its replies.

use super::*;

const ROWS: [&str; 3] = ["lost acceptance with CV", "lost message", "lost acceptance whose CV was replaced"];

async fn lost_replies_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::new(column)).await;
    // Of the same name and size. The person keeps the last one for her next reply.
    let cvs = [("Tester", b"Sample CV 1."), ("Engineer", b"Sample CV 2.")];

    let person = story.begin(PERSON).await;
    let claim = vec![("rust".to_owned(), 3.try_into().expect("a level"))];
    person.wallet().profile(ProfileOrder { terms: None, claim, drop: Vec::new() }).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("her profile", organisation.search().search(Query::new("rust")).await?.results.pop());
    let mut sent = Vec::new();
    for (role, _) in cvs {
        let order = InviteOrder { ranks: vec![1], ..InviteOrder::new(role, "jobs@example.org") };
        organisation.inquiry().send(order).await?;
        sent.push(about(&organisation, true, role).await?.expect("sent"));
    }
    story.end(ORGANISATION, organisation).await;
    let backup = story.parties[ORGANISATION].dir.path().join("early.age");
    story.parties[ORGANISATION].client().admin().backup(&backup, PHRASE).await?;

    let person = story.begin(PERSON).await;
    for (role, cv) in cvs {
        let received = until!("the inquiry", about(&person, false, role).await?);
        person.inquiry().reply(received, reply(cv)).await?;
        person.inquiry().keep_reply(reply(cv)).await?;
        person.inquiry().write(received, "Friday").await?;
    }
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    for number in &sent {
        until!("her CV", Some(organisation.inquiry().cv(*number).await?));
        until!("her message", has_letter(&organisation, *number, "Friday").await?.then_some(()));
    }
    story.end(ORGANISATION, organisation).await;
    // She learns that all has arrived.
    let person = story.begin(PERSON).await;
    story.end(PERSON, person).await;

    let home = story.parties[ORGANISATION].dir.path().join("home");
    fs::remove_dir_all(&home).expect("removed");
    let empty = Client::lazy(&knackmesh::home::Home::find(Some(home)).expect("a path"), |_| {});
    empty
        .admin()
        .restore_as(&backup, PHRASE, knackmesh_client::admin::HubRestore::new(None, false, true))
        .await?;
    drop(empty);
    let organisation = story.begin(ORGANISATION).await;
    assert!(organisation.inquiry().cv(sent[1]).await.is_err());
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, ROWS[0], organisation.inquiry().cv(sent[1]).await?.bytes == cvs[1].1);
    arrives!(story, ROWS[1], has_letter(&organisation, sent[1], "Friday").await?);
    arrives!(story, ROWS[2], has_letter(&organisation, sent[0], "Friday").await?);
    story.end(ORGANISATION, organisation).await;
    let inquiries = story.parties[ORGANISATION].client();
    assert_eq!(inquiries.inquiry().show(sent[0], true).await?.row.state, InquiryState::Accepted);
    assert!(inquiries.inquiry().cv(sent[0]).await.is_err(), "a CV that she did not send here");

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}

columns! {
    lost_replies_arrive,
    at_one_hub: BothMembers,
    at_two_hubs: TwoHubs,
    over_https_only: HttpsOnly,
    at_a_hub_that_is_restored_after_every_turn: Restored,
}
