//! Prepare, send, settle: how often a workflow calls its own node. And what an operation of a workspace's account checks and logs.

use std::iter::from_fn;

use knackmesh_client::internals::observed;
use knackmesh_node::api::{
    hiring::{ListJobs, SaveJob, TurnDown},
    hub::{GetLog, ListAssociations},
    inquiry::GetCv,
    publication::SetDiscreet,
    workspace::{AccountState, GetAuthors, ListActivity, Roles, Subject, Team, Topic},
};
use knackmesh_protocol::hub::moderation::Measure;

use super::*;

const CALLS_MAX: usize = 3;

fn advert() -> Advert {
    let mut advert = Advert::default();
    (advert.title, advert.text) = ("Developer".to_owned(), ADVERT.to_owned());
    advert.required = vec![Advert::need("urn:knackmesh:onet:43232402:rust".parse().expect("a skill"))];
    advert
}

async fn publish(person: &Client) -> Result<(), Error> {
    let claim = vec![("rust".to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await.map(drop)
}

#[test]
fn an_application_with_a_cv_calls_its_node_at_most_three_times() {
    world::run(|| world::block_on(application().boxed_local())).expect("no error");
}

#[test]
fn a_workspace_searches_in_at_most_three_calls_and_its_operations_check_and_log() {
    world::run(|| world::block_on(workspace().boxed_local())).expect("no error");
}

async fn application() -> Result<(), Error> {
    let mut story = Box::pin(Story::new(Column::HttpsOnly)).await;
    let organisation = story.begin(ORGANISATION).await;
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    organisation.inquiry().set_organisation(profile).await?;
    let job = organisation.jobs().post_advert(&advert(), None).await?.key;
    story.end(ORGANISATION, organisation).await;

    let (person, vocabulary) = (story.begin(PERSON).await, Vocabulary::standard());
    publish(&person).await?;
    until!(
        "the job",
        person.jobs().list(None, &vocabulary).await?.iter().any(|row| row.key == job).then_some(())
    );
    // Of three parts.
    let cv = "Sample CV. ".repeat(30_000).into_bytes();
    let (applicant, mut names) = observed(&person, story.parties[PERSON].node.as_ref().expect("running"));
    let mut reply = reply(&cv);
    reply.bare = false;
    let row = applicant.jobs().send_application(job, reply, None).await?;
    let calls = Vec::from_iter(from_fn(|| names.try_recv().ok()));
    assert!(row.at_hub && row.complete, "{row:?}");
    assert!((1..=CALLS_MAX).contains(&calls.len()), "{calls:?}");
    drop(applicant);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let number = until!("the application", organisation.jobs().applicants(Some(job)).await?.pop()).inquiry;
    assert!(until!("the CV", Some(organisation.call(GetCv { number }).await?)).bytes == cv);
    story.end(ORGANISATION, organisation).await;
    story.hubs[0].stop().await;
    Ok(())
}

async fn workspace() -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(Column::BothMembers, true)).await;
    let id = workspaces::found(&story.hubs[0]).await?;
    let (running, workspace) = workspaces::start(&story.hubs[0], &id).await?;
    let person = story.begin(PERSON).await;
    publish(&person).await?;
    story.end(PERSON, person).await;
    until!("her profile", workspace.search().search(Query::new("rust")).await?.results.pop());

    let (searcher, mut names) = observed(&workspace, &running);
    assert_eq!(searcher.search().search(Query::new("rust")).await?.results.len(), 1);
    let calls = Vec::from_iter(from_fn(|| names.try_recv().ok()));
    assert!((1..=CALLS_MAX).contains(&calls.len()), "{calls:?}");

    let join = async |email: &str, roles: Roles| {
        let secret = workspace.workspace().invite(email, &roles).await?.1;
        Ok::<_, Error>(workspace.workspace().accept(&secret, "Sample Colleague", None).await?.number)
    };
    let recruiter = join("recruiter@example.org", Roles { recruiter: true, ..Roles::default() }).await?;
    let issuer = join("issuer@example.org", Roles { issuer: true, ..Roles::default() }).await?;
    let log = async || {
        let entries = workspace.call(ListActivity { before: None, most: 9 }).await?;
        Ok::<_, Error>(Vec::from_iter(
            entries.into_iter().map(|(_, one)| (one.account, one.action, one.subject)),
        ))
    };
    let save = SaveJob { draft: knackmesh::client::hiring::JobDraft::new(advert()) };

    let refused = workspace.acting_as(issuer).call(save.clone()).await.err();
    assert_eq!(refused.map(|error| error.code), Some(Code::NOT_ALLOWED));
    assert!(workspace.call(ListJobs {}).await?.is_empty());
    let number = workspace.acting_as(recruiter).call(save.clone()).await?.number;
    let nobody = TurnDown { number, people: vec!["nobody".to_owned()], message: None };
    assert!(workspace.acting_as(recruiter).call(nobody).await.is_err());
    // A command or a duty needs no role, and is not logged.
    workspace.call(save.clone()).await?;
    assert_eq!(log().await?, [(recruiter, "job-saved".to_owned(), Some(Subject::Job(number)))]);
    assert_eq!(workspace.call(GetAuthors { topics: vec![Topic::Job(number)] }).await?, [Some(recruiter)]);

    // Each is refused by its operation, whichever route leads there.
    let (as_issuer, as_recruiter) = (workspace.acting_as(issuer), workspace.acting_as(recruiter));
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    workspace.inquiry().set_organisation(profile.clone()).await?;
    let posting = as_recruiter.jobs().post_advert(&advert(), None).await?.key;
    let hub = workspace.call(ListAssociations {}).await?.0.remove(0).0;
    let promote = |team: &mut Team| team.account_mut(issuer).map(|own| own.roles.owner = true);
    let clerk = story.hubs[0].client().operated_with(&Roles { issuer: true, ..Roles::default() });
    let refusals = [
        ("an operation without a role", as_recruiter.call(SetDiscreet { is_on: true }).await.err()),
        ("the organisation", as_recruiter.inquiry().set_organisation(profile).await.err()),
        ("the hub's list", as_issuer.associations().follow(&hub, false).await.err()),
        ("a job's posting", as_issuer.jobs().withdraw_posting(posting).await.err()),
        ("a CV", as_issuer.call(GetCv { number: 1 }).await.err()),
        ("the register", as_recruiter.issuer().all_pickups(&Default::default()).await.err()),
        ("her own roles", as_issuer.workspace().change(promote).await.err()),
        ("a ruling", clerk.console("").decide(Measure::Undo(1), "", "", None).await.err()),
    ];
    for (what, refusal) in refusals {
        assert_eq!(refusal.map(|error| error.code), Some(Code::NOT_ALLOWED), "{what}");
    }
    as_issuer.workspace().change(|team| team.account_mut(issuer).map(|own| own.is_quiet = true)).await?;
    story.hubs[0].client().console("").invite(1, std::time::Duration::from_secs(3600), false, None).await?;
    let entries = || GetLog { before: None, most: 9 };
    assert!(!story.hubs[0].client().call(entries()).await?.is_empty());
    assert!(clerk.call(entries()).await?.is_empty(), "an issuer reads only the decisions about licences");

    // A client that is older than the removal of its account has no role left.
    let removed = workspace.acting_as(recruiter);
    workspace
        .workspace()
        .change(|team| team.account_mut(recruiter).map(|one| one.reset(AccountState::Removed)))
        .await?;
    assert_eq!(removed.call(save).await.err().map(|error| error.code), Some(Code::NOT_ALLOWED));
    running.stop().await.expect("stopped");
    story.hubs[0].stop().await;
    Ok(())
}
