//! The rows of the delivery table for a workspace, which runs in its hub while the person comes and goes. Restores of its hub are
//! in `tests/node/year/replica.rs`.

use knackmesh_client::workspace::{Founding, Host};

use super::*;
use knackmesh_node::api::{
    inquiry::{GetCv, GetStandings, Track},
    publication::ListDeletions,
};

const ROWS: [&str; 10] = [
    "profile at a workspace",
    "inquiry that names its host",
    "certificate of a workspace",
    "CV at a workspace",
    "message of a workspace",
    "erasure request at a workspace",
    "signed deletion of a workspace",
    "private contract",
    "application for a seat at a workspace",
    "assignment of a workspace",
];

/// Makes a workspace at a running hub, and returns its id.
pub(super) async fn found(hub: &Party) -> Result<String, Error> {
    let (hub, url) = (hub.client(), hub.url_alone().await);
    let settings = format!("url = \"{url}\"\n[workspaces]\ndomain = \"work.localhost\"\n");
    fs::write(hub.home()?.dir().join("hub.toml"), settings).expect("written");
    hub.hub().serve(&HubSettings::load(hub.home()?)?.expect("settings")).await?;
    let (organisation, owner) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    Ok(hub.hosting().create(&Founding { organisation, owner, is_school: false, code: None }).await?.0)
}

pub(super) async fn start(hub: &Party, id: &str) -> Result<(Running, Client), Error> {
    let hub = Client::of_node(hub.client().home()?, hub.node.as_ref().expect("running"));
    let (home, host) = (hub.hosting().home_of(id)?, Host::new(hub)?);
    let (mut running, workspace) = Box::pin(host.start(id, &home)).await?;
    let duties = workspace.clone();
    running.attach(async move { duties.workspace().upkeep().await });
    running.attach(async move { while host.relay_arrivals().await.is_ok() {} });
    Ok((running, workspace))
}

pub(super) async fn hosted_work_arrives(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let id = found(&story.hubs[0]).await?;
    let (running, workspace) = start(&story.hubs[0], &id).await?;

    let (person, level) =
        (story.begin(PERSON).await, knackmesh_protocol::skill::Level::try_from(3).expect("a level"));
    let claim = vec![("rust".to_owned(), level)];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    story.end(PERSON, person).await;

    arrives!(story, ROWS[0], workspace.search().search(Query::new("rust")).await?.results.len() == 1);
    let order = InviteOrder { ranks: vec![1], ..InviteOrder::new("Engineer", "jobs@example.org") };
    workspace.inquiry().send(order).await?;
    let sent = about(&workspace, true, "Engineer").await?.expect("sent");
    let delivery = async || {
        Ok::<_, Error>(serde_json::to_string(&workspace.call(Track(vec![sent])).await?).expect("JSON"))
    };
    until!("the inquiry at her hub", delivery().await?.contains("at_hub").then_some(()));
    let mut certificate = Certificate::new("Sample Person", "person@example.org", "Rust basics");
    (certificate.skills, certificate.level) = (vec!["rust".to_owned()], Some(level));
    let code = workspace.issuer().create_pickup(certificate).await?.code.expect("a code");
    let did = workspace.admin().status().await?.did;
    let contract = format!(
        "title = 'Sample project'\nends = '30days'\nissuers = ['{did}']\n\
         [[seats]]\nname = 'lead'\nneeds = ['rust=3']\ngains = ['kubernetes=4']"
    );
    let contract = Input::new("project.toml", contract.as_bytes())?;
    let invitation =
        workspace.team().propose_from(&contract, &Vocabulary::standard(), |_| {}).await?.invitation;

    let person = story.begin(PERSON).await;
    let received = until!("the inquiry", about(&person, false, "Engineer").await?);
    arrives!(
        story,
        ROWS[1],
        person.call(Track(vec![received])).await?.of(received).details.hosted_by.as_deref()
            == Some("127.0.0.1")
    );
    person.wallet().collect(&code).await?;
    arrives!(story, ROWS[2], person.wallet().collections().await?[0].state == CollectionState::Collected);
    arrives!(story, ROWS[7], person.team().fetch(&invitation, || {}).await?.row.title == "Sample project");
    // Her own hub hosts the workspace, so a discreet profile has to agree, once.
    person.privacy().set_discreet(true).await?;
    let mut answer = reply(b"Sample CV.");
    let refusals = [
        person.inquiry().reply(received, answer.clone()).await.err(),
        person.team().join(&invitation, "lead").await.err(),
    ];
    assert!(
        refusals.iter().all(|one| one.as_ref().is_some_and(|e| e.code == Code::HOST_WOULD_KNOW)),
        "{refusals:?}"
    );
    answer.host_may_know = true;
    person.inquiry().reply(received, answer).await?;
    person.team().join(&invitation, "lead").await?;
    person.privacy().set_discreet(false).await?;
    story.end(PERSON, person).await;

    arrives!(story, ROWS[3], workspace.call(GetCv { number: sent }).await.map(|_| true)?);
    workspace.inquiry().write(sent, "Tuesday?").await?;
    arrives!(story, ROWS[8], workspace.team().status("").await?.places[0].applicants.len() == 1);
    workspace.team().assign("", Vec::new()).await?;

    let person = story.begin(PERSON).await;
    arrives!(story, ROWS[4], has_letter(&person, received, "Tuesday?").await?);
    arrives!(story, ROWS[9], person.team().status("").await?.places[0].member.is_some());
    person.publication().request_erasure(Some(did)).await?;
    story.end(PERSON, person).await;
    arrives!(story, ROWS[5], workspace.call(GetStandings { numbers: vec![sent] }).await?[0].erased);

    let person = story.begin(PERSON).await;
    arrives!(story, ROWS[6], !person.call(ListDeletions {}).await?.confirmed.is_empty());
    story.end(PERSON, person).await;
    running.stop().await.expect("stopped");
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
