//! The rows of the delivery table for an organisation that is restored from a backup which is older than its replies.

use super::*;
use knackmesh_node::api::inquiry::{GetCv, KeepReply, Track};

const ROWS: [&str; 3] = ["lost acceptance with CV", "lost message", "lost acceptance whose CV was replaced"];

/// Whether its owner sees that the CV of a conversation is lost.
async fn has_lost_cv(client: &Client, number: u64) -> Result<bool, Error> {
    let tracked = serde_json::to_string(&client.call(Track(vec![number])).await?).expect("JSON");
    Ok(tracked.contains("no copy was found"))
}

async fn restore(home: &std::path::Path, backup: &std::path::Path) -> Result<(), Error> {
    fs::remove_dir_all(home).expect("removed");
    let empty = Client::lazy(&knackmesh::home::Home::find(Some(home.to_owned())).expect("a path"), |_| {});
    let how = knackmesh_client::admin::HubRestore::new(None, false, true);
    empty.admin().restore_as(backup, PHRASE, how).await.map(drop)
}

async fn lost_replies_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::new(column)).await;
    // Of the same name and size. The person keeps the last one for her next reply.
    let cvs = [("Tester", b"Sample CV 1."), ("Engineer", b"Sample CV 2.")];

    let person = story.begin(PERSON).await;
    let claim = vec![("rust".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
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
        person.call(KeepReply(reply(cv))).await?;
        person.inquiry().write(received, "Friday").await?;
    }
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    for number in &sent {
        until!("her CV", Some(organisation.call(GetCv { number: *number }).await?));
        until!("her message", has_letter(&organisation, *number, "Friday").await?.then_some(()));
    }
    story.end(ORGANISATION, organisation).await;
    // She learns that all has arrived.
    let person = story.begin(PERSON).await;
    story.end(PERSON, person).await;

    let home = story.parties[ORGANISATION].dir.path().join("home");
    restore(&home, &backup).await?;
    let organisation = story.begin(ORGANISATION).await;
    assert!(organisation.call(GetCv { number: sent[1] }).await.is_err());
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, ROWS[0], organisation.call(GetCv { number: sent[1] }).await?.bytes == cvs[1].1);
    arrives!(story, ROWS[1], has_letter(&organisation, sent[1], "Friday").await?);
    arrives!(story, ROWS[2], has_letter(&organisation, sent[0], "Friday").await?);
    story.end(ORGANISATION, organisation).await;
    let inquiries = story.parties[ORGANISATION].client();
    assert_eq!(inquiries.inquiry().show(sent[0], true).await?.row.state, InquiryState::Accepted);
    assert!(inquiries.call(GetCv { number: sent[0] }).await.is_err(), "a CV that she did not send here");
    let person = story.parties[PERSON].client();
    for ((role, _), (number, is_lost)) in cvs.into_iter().zip([(sent[0], true), (sent[1], false)]) {
        let received = about(&person, false, role).await?.expect("received");
        assert_eq!(has_lost_cv(&inquiries, number).await?, is_lost, "the employer is told");
        assert_eq!(has_lost_cv(&person, received).await?, is_lost, "and so is she");
    }
    drop((person, inquiries));

    if column == Column::BothMembers {
        // A backup from between an acceptance and its CV.
        let person = story.begin(PERSON).await;
        story.end(PERSON, person).await;
        let lose = "delete from attachment_parts; delete from attachments";
        crate::harness::records::database(&home).execute_batch(lose).expect("deleted");
        story.parties[ORGANISATION].client().admin().backup(&backup, PHRASE).await?;
        restore(&home, &backup).await?;
        for party in [ORGANISATION, PERSON] {
            let client = story.begin(party).await;
            story.end(party, client).await;
        }
        let organisation = story.begin(ORGANISATION).await;
        assert_eq!(
            until!("her CV", Some(organisation.call(GetCv { number: sent[1] }).await?)).bytes,
            cvs[1].1
        );
        until!("the notice", has_lost_cv(&organisation, sent[0]).await?.then_some(()));
        story.end(ORGANISATION, organisation).await;
    }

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
