//! The rows of the delivery table between an operator and those who use the hub. A licence check needs the association's
//! workspace, and is in `badges.rs`.

use knackmesh_client::{
    association::Complaint,
    console::{feeds::EmployerJob, named},
};
use knackmesh_protocol::hub::{
    cases::{Ground, Outcome},
    moderation::{Measure, Target},
};

use super::*;
use knackmesh_node::api::hub::{GetDesk, ListAssociations};

const ROWS: [&str; 5] =
    ["directory", "report", "outcome of a report", "reason of a warning", "job for an employer"];

async fn has_decision(client: &Client, outcome: Outcome, reason: &str) -> Result<bool, Error> {
    client.associations().refresh().await;
    let (all, _) = client.call(ListAssociations {}).await?;
    Ok(all[0].1.decisions.iter().any(|one| (one.outcome, one.reason.as_str()) == (outcome, reason)))
}

pub(super) async fn decisions_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::open(column)).await;
    let (person, level) =
        (story.begin(PERSON).await, knackmesh_protocol::skill::Level::try_from(3).expect("a level"));
    let claim = vec![("rust".to_owned(), level)];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let did = organisation.home()?.keys()?.root.did();
    until!("her profile", organisation.search().search(Query::new("rust")).await?.results.pop());
    let order = InviteOrder { ranks: vec![1], ..InviteOrder::new("Engineer", "jobs@example.org") };
    organisation.inquiry().send(order).await?;
    let confirmed = Measure::Confirm(did, named("Sample Works", false)?);
    story.hubs[0].client().console("Olga").decide(confirmed, "", "", None).await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(story, ROWS[0], {
        person.associations().refresh().await;
        person.call(ListAssociations {}).await?.0[0].1.confirmed == 1
    });
    let received = until!("the inquiry", about(&person, false, "Engineer").await?);
    person.associations().report(Complaint::Inquiry(received), Ground::Spam, "Every day.").await?;
    story.end(PERSON, person).await;

    // A restored hub gets the report again at her next visit.
    let (person, hub) = (story.begin(PERSON).await, story.hubs[0].client());
    arrives!(story, ROWS[1], {
        person.associations().refresh().await;
        hub.call(GetDesk {}).await?.cases.len() == 1
    });
    let number = hub.call(GetDesk {}).await?.cases[0].number;
    hub.console("Olga").decide_report(number, "bar", "Spam.").await?;
    arrives!(story, ROWS[2], has_decision(&person, Outcome::Upheld, "Spam.").await?);
    assert_eq!(person.call(ListAssociations {}).await?.0[0].1.reports, []);
    let job = EmployerJob {
        employer: "Sample Forge".to_owned(),
        apply_url: "https://forge.example/7".to_owned(),
        advert: knackmesh_client::jobs::Input::new("advert.txt", "Welder".as_bytes())?,
        town: None,
        closes: None,
    };
    let key = hub.console("Olga").post_for_employer(job).await?.key;
    arrives!(story, ROWS[4], person.jobs().posted_advert(key).await?.text == "Welder");
    drop(person);
    story.parties[PERSON].stop().await;

    let view = story.parties[ORGANISATION].client().home()?.keys()?.view.public();
    hub.console("Olga").decide(Measure::Warn(Target::Member(view)), "Spam.", "", None).await?;
    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, ROWS[3], has_decision(&organisation, Outcome::Warned, "Spam.").await?);
    drop((organisation, hub));
    story.parties[ORGANISATION].stop().await;
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    story.hubs[0].stop().await;
    Ok(())
}

/// The hubs are no partners, and the second is down at first.
pub(super) async fn referrals_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::open(column)).await;
    let (person, level) =
        (story.begin(PERSON).await, knackmesh_protocol::skill::Level::try_from(3).expect("a level"));
    let (claim, view) = (vec![("rust".to_owned(), level)], person.home()?.keys()?.view.public());
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    until!("her profile", organisation.search().search(Query::new("rust")).await?.results.pop());
    story.hubs[1].stop().await;
    organisation
        .associations()
        .report_with(Complaint::Profile(view), Ground::Spam, "From Marta.", true)
        .await?;
    drop(organisation);
    story.parties[ORGANISATION].stop().await;
    tokio::time::sleep(Duration::from_secs(40)).await;

    let [first, second] = [0, 1].map(|at| story.hubs[at].address.clone().expect("an address"));
    story.hubs[1].start(second.split("/p2p/").next().expect("an address"), Some(first)).await;
    let hub = story.hubs[1].client();
    arrives!(story, "report to another hub", !hub.call(GetDesk {}).await?.cases.is_empty());
    let case = hub.call(GetDesk {}).await?.cases.remove(0);
    assert_eq!((case.target, case.note.as_str()), (Some(Target::Member(view)), ""));
    drop(hub);
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
