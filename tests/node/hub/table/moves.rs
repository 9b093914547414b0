//! The rows of the delivery table for a member whose hub ends twice: while she is published, and while she is hidden.

use super::*;
use knackmesh_node::api::{
    inquiry::{GetCv, GetStandings},
    publication::ListDeletions,
};

const ROWS: [&str; 7] = [
    "acceptance after a move",
    "request sent after her hub's end",
    "message to an applicant who has moved",
    "message after a second move",
    "holder's message after a second move",
    "erasure request after a move",
    "signed deletion after a move",
];

impl Story {
    /// Ends a turn after a minute. A hub that has ended would never let it settle.
    async fn stay(&mut self, who: usize, client: Client) {
        tokio::time::sleep(Duration::from_secs(65)).await;
        drop(client);
        if self.parties[who].node.is_some() {
            self.parties[who].stop().await;
        }
    }

    async fn employer(&mut self, workspace: Option<&Client>) -> Client {
        match workspace {
            Some(workspace) => {
                // As a screen does.
                workspace.hub().start_fetching().await;
                workspace.clone()
            }
            None => self.begin(ORGANISATION).await,
        }
    }

    /// Begins her turn at another hub.
    async fn move_to(&mut self, hub: usize) -> Result<Client, Error> {
        let person = self.begin(PERSON).await;
        let old = person.hub().list().await?.hubs[0].node.clone();
        person.hub().use_hub(&UseHub::new(self.hubs[hub].address.as_deref().expect("an address"))).await?;
        person.hub().leave(Some(&old)).await?;
        Ok(person)
    }
}

async fn conversations_follow(is_hosted: bool) -> Result<(), Error> {
    let (mut story, vocabulary) = (Box::pin(Story::new(Column::TwoHubs)).await, Vocabulary::standard());
    for _ in 0..2 {
        let hub = Party::hub(story.hubs[0].address.clone()).await;
        story.hubs.push(hub);
    }
    let mut hosted = None;
    if is_hosted {
        let id = workspaces::found(&story.hubs[0]).await?;
        hosted = Some(workspaces::start(&story.hubs[0], &id).await?);
    }
    let (running, workspace) = hosted.unzip();
    let request = |role: &str| InviteOrder { ranks: vec![1], ..InviteOrder::new(role, "jobs@example.org") };

    let person = story.begin(PERSON).await;
    let claim = vec![("rust".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    let employer = story.employer(workspace.as_ref()).await;
    let (did, mut profile) = (employer.admin().status().await?.did, OrganisationProfile::default());
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    employer.inquiry().set_organisation(profile).await?;
    let mut advert = Advert::default();
    (advert.title, advert.text) = ("Developer".to_owned(), ADVERT.to_owned());
    advert.required = vec![Advert::need("urn:knackmesh:onet:43232402:rust".parse().expect("a skill"))];
    let job = employer.jobs().post_advert(&advert, None).await?.key;
    until!("her profile", employer.search().search(Query::new("rust")).await?.results.pop());
    employer.inquiry().send(request("Engineer")).await?;
    story.stay(ORGANISATION, employer).await;

    let person = story.begin(PERSON).await;
    let received = until!("the request", about(&person, false, "Engineer").await?);
    until!("the job", person.jobs().list(None, &vocabulary).await?.pop());
    person.jobs().send_application(job, reply(b"Sample CV."), None).await?;
    story.stay(PERSON, person).await;

    story.hubs[1].stop().await;
    let employer = story.employer(workspace.as_ref()).await;
    employer.inquiry().send(request("Tester")).await?;
    let applied = until!("the application", employer.jobs().applicants(Some(job)).await?.pop()).inquiry;
    employer.inquiry().write(applied, "Thank you").await?;
    story.stay(ORGANISATION, employer).await;

    let person = story.move_to(2).await?;
    person.inquiry().reply(received, reply(b"Sample CV.")).await?;
    story.stay(PERSON, person).await;

    let employer = story.employer(workspace.as_ref()).await;
    let sent = about(&employer, true, "Engineer").await?.expect("sent");
    arrives!(story, ROWS[0], employer.call(GetCv { number: sent }).await?.bytes == b"Sample CV.");
    story.stay(ORGANISATION, employer).await;

    let person = story.begin(PERSON).await;
    arrives!(story, ROWS[1], about(&person, false, "Tester").await?.is_some());
    let application = until!("her application", about(&person, false, "Developer").await?);
    arrives!(story, ROWS[2], has_letter(&person, application, "Thank you").await?);
    person.publication().withdraw().await?;
    story.stay(PERSON, person).await;

    story.hubs[2].stop().await;
    let person = story.move_to(3).await?;
    person.inquiry().write(received, "Friday?").await?;
    story.stay(PERSON, person).await;

    let employer = story.employer(workspace.as_ref()).await;
    arrives!(story, ROWS[4], has_letter(&employer, sent, "Friday?").await?);
    employer.inquiry().write(applied, "Tuesday?").await?;
    story.stay(ORGANISATION, employer).await;

    let person = story.begin(PERSON).await;
    arrives!(story, ROWS[3], has_letter(&person, application, "Tuesday?").await?);
    person.publication().request_erasure(Some(did.clone())).await?;
    story.stay(PERSON, person).await;

    let employer = story.employer(workspace.as_ref()).await;
    arrives!(
        story,
        ROWS[5],
        employer.call(GetStandings { numbers: vec![sent, applied] }).await?.iter().all(|one| one.erased)
    );
    story.stay(ORGANISATION, employer).await;

    let person = story.begin(PERSON).await;
    let is_theirs = |to: &Option<String>| to.as_ref() == Some(&did);
    arrives!(
        story,
        ROWS[6],
        person.call(ListDeletions {}).await?.confirmed.iter().any(|row| is_theirs(&row.to))
    );
    drop(person);
    story.parties[PERSON].stop().await;
    if let Some(running) = running {
        running.stop().await.expect("stopped");
    }
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in [0, 3] {
        story.hubs[hub].stop().await;
    }
    Ok(())
}

#[test]
fn an_employer_who_is_never_online_with_her_follows_a_member() {
    world::run(|| world::block_on(conversations_follow(false).boxed_local())).expect("no error");
}

#[test]
fn a_workspace_follows_a_member() {
    world::run(|| world::block_on(conversations_follow(true).boxed_local())).expect("no error");
}
