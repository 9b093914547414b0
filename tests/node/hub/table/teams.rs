//! The rows of the delivery table for the beginning and the end of a team. Revocable awards need a hub with a URL.

use knackmesh::{
    api::Standing,
    client::{
        hiring::Verification,
        issuer::Badge,
        team::{Completion, ResultOrder},
        wallet::{File, Import},
    },
};

use super::*;
use knackmesh_node::api::{publication::GetPublication, team::AgreeToResult};

const ROWS: [&str; 8] = [
    "contract in the first visit",
    "application in the first visit",
    "stated result",
    "agreement to a result",
    "award with its result",
    "proof of an award",
    "revocation at a searcher",
    "revocation at the member",
];

const RESULT: &str = "Live two weeks early";

async fn completion(client: &Client) -> Result<Completion, Error> {
    Ok(client.team().details(client.team().status("").await?).await?.completion)
}

/// Whether the holder's wallet has the award, and it verifies.
async fn award_verifies(client: &Client) -> Result<Option<bool>, Error> {
    let rows = client.wallet().credentials().await?;
    let name = format!("Sample project: lead ({RESULT})");
    Ok(rows.iter().find(|row| row.checks.credential == name).map(|row| row.checks.verified))
}

async fn proof(client: &Client) -> Result<Option<Verification>, Error> {
    let found = client.search().search(Query::new("kubernetes")).await?.results;
    let mut proofs = found.iter().flat_map(|result| &result.proofs);
    Ok(proofs.find(|proof| proof.skill.as_str().ends_with("kubernetes")).map(|proof| proof.state))
}

/// Replaces a home by its backup. It then signs no status list before it has read the published one.
async fn restore(party: &Party) -> Result<(), Error> {
    let (home, backup) = (party.dir.path().join("home"), party.dir.path().join("home.age"));
    party.client().admin().backup(backup.clone(), PHRASE).await?;
    fs::remove_dir_all(&home).expect("removed");
    let empty = Client::lazy(&knackmesh::home::Home::find(Some(home)).expect("a path"), |_| {});
    empty
        .admin()
        .restore_as(&backup, PHRASE, knackmesh_client::admin::HubRestore::new(None, false, true))
        .await
        .map(drop)
}

async fn results_arrive(column: Column) -> Result<(), Error> {
    let (mut story, vocabulary) = (Box::pin(Story::with_sites(column, true)).await, Vocabulary::standard());
    let holder = story.parties[PERSON].client().admin().status().await?.did;
    let level = 3.try_into().expect("a level");
    // Without a hub the organisation has no place for its contract, and no site for status lists.
    let has_hub = column != Column::OrganisationWithoutHub;

    let organisation = story.begin(ORGANISATION).await;
    let did = organisation.admin().status().await?.did;
    let badge =
        organisation.issuer().issue(Badge::new(holder.parse().expect("a DID"), "rust", level)).await?;
    let contract = format!(
        "title = 'Sample project'\nends = '30days'\nissuers = ['{did}']\n\
         [[seats]]\nname = 'lead'\nneeds = ['rust=3']\ngains = ['kubernetes=4']"
    );
    let contract = Input::new("project.toml", contract.as_bytes())?;
    let invitation = organisation.team().propose_from(&contract, &vocabulary, |_| {}).await?.invitation;
    story.end(ORGANISATION, organisation).await;

    if !has_hub {
        let person = story.begin(PERSON).await;
        person.team().follow(invitation.parse().expect("an invitation")).await?;
        story.end(PERSON, person).await;
        let organisation = story.begin(ORGANISATION).await;
        story.end(ORGANISATION, organisation).await;
    }

    let person = story.begin(PERSON).await;
    person.wallet().import(vec![File::new("badge", badge.as_str())], Import::default()).await?;
    arrives!(
        story,
        "contract in the first visit",
        person.team().fetch(&invitation, || {}).await?.row.title == "Sample project"
    );
    person.team().join(&invitation, "lead").await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        "application in the first visit",
        organisation.team().status("").await?.places[0].applicants.len() == 1
    );
    organisation.team().assign("", Vec::new()).await?;
    let mut result = ResultOrder::default();
    (result.text, result.level) = (RESULT.to_owned(), Some(level));
    organisation.team().finish_with("", result).await?;
    assert_eq!(completion(&organisation).await?.revocable, Some(has_hub));
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(story, "stated result", completion(&person).await?.result.is_some());
    let stated = completion(&person).await?.result.expect("a result");
    assert_eq!((stated.text.as_str(), stated.levels.as_slice()), (RESULT, [Some(level)].as_slice()));
    let unread = person.team().agree("").await.expect_err("she has not read it");
    assert_eq!(unread.code, Code::CONTRACT_STEP_REFUSED);
    assert_eq!(
        person.call(AgreeToResult { contract: String::new(), result: stated.id }).await?.row.state,
        State::Complete
    );
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        "agreement to a result",
        organisation.team().status("").await?.row.state == State::Complete
    );
    let award = completion(&organisation).await?.awards.pop().expect("an award");
    assert_eq!(award.standing, if has_hub { Standing::Good } else { Standing::NoStatus });
    assert!(organisation.shares().deliver().await.is_empty());
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(story, "award with its result", award_verifies(&person).await? == Some(true));
    let kept = person.team().status("").await?.awarded[0].to_string();
    assert!(person.wallet().export(&kept).await?.contains(RESULT));
    assert_eq!(completion(&person).await?.awards[0].gains, ["Kubernetes 3"]);
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    person.publication().publish(publish).await?;
    person.wallet().fetch_copies().await?;
    story.end(PERSON, person).await;

    if has_hub {
        let organisation = story.begin(ORGANISATION).await;
        story.end(ORGANISATION, organisation).await;

        let person = story.begin(PERSON).await;
        until!("the new publication", {
            let published = person.call(GetPublication).await?.published;
            let mut claims = published.iter().flat_map(|one| one.claims());
            claims
                .any(|one| one.skill().as_str().ends_with("kubernetes") && one.proof().is_some())
                .then_some(())
        });
        story.end(PERSON, person).await;

        let organisation = story.begin(ORGANISATION).await;
        arrives!(story, "proof of an award", proof(&organisation).await? == Some(Verification::Verified));
        story.end(ORGANISATION, organisation).await;

        if column == Column::BothMembers {
            restore(&story.parties[ORGANISATION]).await?;
        }
        story.parties[ORGANISATION].client().issuer().revoke(&award.id, None).await?;
        let organisation = story.begin(ORGANISATION).await;
        assert!(organisation.shares().deliver().await.is_empty());
        // A list is used for an hour.
        fs::remove_dir_all(story.parties[ORGANISATION].dir.path().join("home/cache")).ok();
        arrives!(
            story,
            "revocation at a searcher",
            proof(&organisation).await? == Some(Verification::Invalid)
        );
        story.end(ORGANISATION, organisation).await;

        let person = story.begin(PERSON).await;
        arrives!(
            story,
            "revocation at the member",
            completion(&person).await?.awards[0].standing == Standing::Revoked
        );
        assert_eq!(award_verifies(&person).await?, Some(false));
        story.end(PERSON, person).await;
        assert_eq!(story.seen, BTreeSet::from(ROWS));
    }
    for hub in &mut story.hubs {
        hub.stop().await;
        let stored = decrypted(hub.dir.path().join("home/own.db")).expect("the hub's store");
        for secret in ["Sample project", RESULT] {
            assert!(
                !stored.windows(secret.len()).any(|window| window == secret.as_bytes()),
                "the hub has {secret}"
            );
        }
    }
    Ok(())
}

columns! {
    results_arrive,
    of_an_organisation_without_a_hub: OrganisationWithoutHub,
    of_a_person_without_a_hub: PersonWithoutHub,
    at_one_hub: BothMembers,
    at_two_hubs: TwoHubs,
    over_https_only: HttpsOnly,
    at_a_hub_that_is_restored_after_every_turn: Restored,
    at_a_hub_that_replays_its_log_after_every_turn: Replayed,
}
