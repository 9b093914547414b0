//! The rows of the delivery table for another system's badge, which the association confirms while its holder is away.

use knackmesh::client::{hiring::Verification, wallet::Import};
use knackmesh_client::console::Method;
use knackmesh_node::{clock::now, language::Language};
use knackmesh_protocol::vocabulary::licence;

use super::*;
use crate::badge_site::BadgeSite;

const ROWS: [&str; 5] =
    ["badge at the association", "its confirmation", "its mark", "seat for a badge", "its revocation"];
const TITLE: &str = "Senior Project Lead";

async fn mark(client: &Client) -> Result<Option<(Verification, Option<String>)>, Error> {
    let found = client.search().search(Query::new(format!("credential:\"{TITLE}\""))).await?.results;
    let mut proofs = found.into_iter().flat_map(|result| result.proofs);
    Ok(proofs
        .find(|proof| proof.skill.as_str().ends_with("lead"))
        .map(|proof| (proof.state, proof.awarded_by)))
}

async fn badges_arrive(column: Column) -> Result<(), Error> {
    let (mut story, site) = (Box::pin(Story::with_sites(column, true)).await, BadgeSite::start());
    workspaces::found(&story.hubs[0]).await?;
    let hub = story.hubs[0].client();
    hub.console("").change_settings(|settings| settings.name = "Sample Guild".to_owned()).await?;
    hub.hosting().invite_operator(Some("office@example.org")).await?;
    let (running, office) =
        workspaces::start(&story.hubs[0], &hub.hosting().association().await?.expect("its id")).await?;
    let link = site.award(TITLE, "Sample College", "person@example.org", None);

    let (person, mut options) = (story.begin(PERSON).await, Import::default());
    (options.fetch, options.email) = (true, Some("person@example.org".to_owned()));
    person.wallet().import(vec![person.wallet().download(&link).await?], options).await?;
    person
        .associations()
        .ask_for_check(licence::credential_id(TITLE).expect("an id"), ("Sample Person", ""), &[])
        .await?;
    story.end(PERSON, person).await;

    arrives!(story, ROWS[0], hub.console("").licence(1).await?.has_badge());
    hub.console("")
        .confirm_licence(1, Method::Person, now().plus_ms(90 * 86_400_000), Language::English)
        .await?;

    let (organisation, mut invitations) = (story.begin(ORGANISATION).await, Vec::new());
    organisation.associations().refresh().await;
    for name in ["Other College", "Sample College"] {
        let issuer = organisation.trust().find_badge_issuer(&site.issuer(name)).await?;
        organisation.trust().set_badge_issuer(&issuer, true, "").await?;
        let contract = format!(
            "title = '{name}'\nends = '30days'\nissuers = ['{name}']\n[[seats]]\nname = 'lead'\nneeds = ['credential:{TITLE}']"
        );
        let contract = Input::new("project.toml", contract.as_bytes())?;
        invitations.push(
            organisation.team().propose_from(&contract, &Vocabulary::standard(), |_| {}).await?.invitation,
        );
    }
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(
        story,
        ROWS[1],
        person.wallet().collections().await?.iter().any(|one| one.state == CollectionState::Collected)
    );
    let publish =
        Publish { lease_ms: 7 * 86_400_000, proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    person.publication().publish(publish).await?;
    for (invitation, refusal) in invitations.iter().zip([Some(Code::SEAT_UNPROVEN), None]) {
        person.team().fetch(invitation, || {}).await?;
        assert_eq!(person.team().join(invitation, "lead").await.err().map(|error| error.code), refusal);
    }
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        ROWS[2],
        mark(&organisation).await? == Some((Verification::Verified, Some("Sample College".to_owned())))
    );
    arrives!(
        story,
        ROWS[3],
        organisation.team().status(&invitations[1]).await?.places[0].applicants.len() == 1
    );
    story.end(ORGANISATION, organisation).await;

    site.serve(&link, 410, "");
    tokio::time::sleep(2 * world::DAY).await;
    assert_eq!(office.issuer().pickup_row(1).await?.state, PickupState::Revoked);
    let organisation = story.begin(ORGANISATION).await;
    assert_eq!(mark(&organisation).await?, Some((Verification::Invalid, None)));
    story.seen.insert(ROWS[4]);
    story.end(ORGANISATION, organisation).await;
    running.stop().await.expect("stopped");
    assert_eq!(story.seen, BTreeSet::from(ROWS));
    story.hubs[0].stop().await;
    Ok(())
}

#[test]
fn a_badge_at_one_hub_over_https_only() {
    world::run(|| world::block_on(badges_arrive(Column::HttpsOnly).boxed_local())).expect("no error");
}
