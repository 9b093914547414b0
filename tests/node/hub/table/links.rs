//! The rows of the delivery table whose receiver is a browser. Links need a hub with a URL, so they have columns of their own.

use knackmesh::client::{
    issuer::Badge,
    share::{Employment, LinkState, PortfolioDraft, ShareReport, Validity},
    wallet::{File, Import},
};
use knackmesh_protocol::{
    credential::{Credential, Format, Signer, data_integrity::Binding, presentation},
    share::ControlKey,
};

use super::*;
use knackmesh_node::api::share::{EndShare, GetPortfolio};

const ROWS: [&str; 7] = [
    "check link",
    "employment reference",
    "portfolio",
    "revocation of a check link",
    "revocation in a portfolio",
    "end of a check link",
    "end of a portfolio",
];

/// What a hub's site shows for a link.
pub(super) async fn visit(hub: &Party, url: &str) -> Result<Option<ShareReport>, Error> {
    let (client, (origin, key)) = (hub.client(), url.split_once("/c/").expect("a link"));
    let Some(text) = client.shares().open(&key.parse().expect("a key")).await? else { return Ok(None) };
    client.shares().check(&text, Some(origin)).await.map(Some)
}

fn validities(report: Option<ShareReport>) -> Vec<Validity> {
    report
        .into_iter()
        .flat_map(|one| [one.confirmed, one.unconfirmed].concat())
        .map(|one| one.validity)
        .collect()
}

pub(super) async fn links_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let holder = story.parties[PERSON].client().admin().status().await?.did;
    let of_person = story.hubs.len() - 1;

    let organisation = story.begin(ORGANISATION).await;
    let mut certificate = Certificate::new("Sample Person", "person@example.org", "Rust basics");
    certificate.issuer_name = Some("Sample Works".to_owned());
    let period = Employment::new("2021-03-01".parse().expect("a day"), None);
    let mut reference = Certificate::reference("Sample Person", "", "Developer", period);
    reference.issuer_name.clone_from(&certificate.issuer_name);
    let pickup = organisation.issuer().create_pickup(certificate).await?;
    let reference = organisation.issuer().create_pickup(reference).await?.row.check.expect("a link").url;
    let mut badge = Badge::new(holder.parse().expect("a DID"), "rust", 3.try_into().expect("a level"));
    badge.status = true;
    let badge = organisation.issuer().issue(badge).await?;
    let link = pickup.row.check.expect("a link").url;
    story.end(ORGANISATION, organisation).await;
    let shown = |report: Option<ShareReport>| report.and_then(|mut report| report.confirmed.pop());
    let name = Some("Sample Person".to_owned());
    arrives!(
        story,
        "check link",
        shown(visit(&story.hubs[0], &link).await?).is_some_and(|one| one.recipient == name)
    );
    arrives!(
        story,
        "employment reference",
        shown(visit(&story.hubs[0], &reference).await?).is_some_and(|one| one.employment == Some(period))
    );

    let person = story.begin(PERSON).await;
    person.wallet().import(vec![File::new("badge", badge.as_str())], Import::default()).await?;
    let draft = PortfolioDraft {
        name: "Sample Person".to_owned(),
        credentials: vec![person.wallet().credentials().await?.remove(0).checks.id],
        ..PortfolioDraft::default()
    };
    let portfolio = person.shares().create_portfolio(draft).await?;
    let shared = portfolio.link.expect("a link").url;
    story.end(PERSON, person).await;
    arrives!(
        story,
        "portfolio",
        validities(visit(&story.hubs[of_person], &shared).await?) == [Validity::Valid]
    );

    let organisation = story.begin(ORGANISATION).await;
    organisation.issuer().revoke_pickup(pickup.row.number, None).await?;
    let id: serde_json::Value = serde_json::from_str(&badge).expect("JSON");
    organisation.issuer().revoke(id["id"].as_str().expect("an id"), None).await?;
    story.end(ORGANISATION, organisation).await;
    let revoked = [Validity::Revoked];
    arrives!(story, "revocation of a check link", validities(visit(&story.hubs[0], &link).await?) == revoked);
    // Another hub would use its copy of the list for an hour.
    fs::remove_dir_all(story.hubs[of_person].dir.path().join("home/cache")).ok();
    arrives!(
        story,
        "revocation in a portfolio",
        validities(visit(&story.hubs[of_person], &shared).await?) == revoked
    );

    let own = pickup.personal_link.expect("a personal link");
    let control: ControlKey = own.rsplit('/').next().expect("a key").parse().expect("a key");
    assert!(story.hubs[0].client().call(EndShare { key: control.key().to_string() }).await?);
    let organisation = story.begin(ORGANISATION).await;
    let state = async || {
        organisation.issuer().pickup_row(pickup.row.number).await.map(|row| row.check.map(|link| link.state))
    };
    arrives!(story, "end of a check link", state().await? == Some(LinkState::Ended));
    story.end(ORGANISATION, organisation).await;
    assert!(visit(&story.hubs[0], &link).await?.is_none());

    let person = story.begin(PERSON).await;
    person.publication().request_erasure(None).await?;
    story.end(PERSON, person).await;
    arrives!(story, "end of a portfolio", visit(&story.hubs[of_person], &shared).await?.is_none());

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
        let stored = decrypted(hub.dir.path().join("home/own.db")).expect("the hub's store");
        assert!(!stored.windows(13).any(|window| window == b"Sample Person"));
    }
    Ok(())
}

/// A portfolio that another program made, without the care of ours.
#[tokio::test]
async fn what_the_holder_issued_or_borrowed_is_never_confirmed() -> Result<(), Error> {
    let [school, person, friend] = [(); 3].map(|()| Party::new());
    let (client, level) = (person.client(), 5.try_into().expect("a level"));
    let [own, other] =
        [&person, &friend].map(|party| party.client().home().expect("a home").keys().expect("keys").root);
    let draft = PortfolioDraft { name: "Sample Person".to_owned(), ..PortfolioDraft::default() };
    let id = client.shares().create_portfolio(draft).await?.id;
    let mut all = presentation::credentials(&client.call(GetPortfolio { id: id.clone() }).await?)
        .expect("a presentation");
    let earned = school.client().issuer().issue(Badge::new(own.did(), "rust", level)).await?;
    for text in [
        earned.replace("Rust", "Surgery"),
        earned,
        school.client().issuer().issue(Badge::new(other.did(), "python", level)).await?,
        client.issuer().issue(Badge::new(own.did(), "kubernetes", level)).await?,
    ] {
        all.push(Credential::parse(&text).expect("a credential"));
    }
    let signed = |domain| {
        let (binding, all) = (Binding::presentation(domain, domain), Vec::from_iter(&all));
        presentation::sign(
            &Signer::from(&own),
            &all,
            &binding,
            Format::Jcs,
            all[0].valid_from().expect("a date"),
        )
        .expect("signed")
    };
    let text = signed("urn:knackmesh:portfolio");
    let report = client.shares().check(&text, None).await?;
    assert_eq!(report.own_words.as_ref().map(|words| words.claims.len()), Some(1));
    assert_eq!(report.unconfirmed[0].title, "");
    assert_eq!(validities(Some(report)), [Validity::Valid, Validity::NotAuthentic, Validity::NotAccepted]);
    for text in [text.replace("Sample Person", "Another Person"), signed("employer.example")] {
        let report = client.shares().check(&text, None).await?;
        assert!(report.own_words.is_none() && report.confirmed.is_empty());
    }
    Ok(())
}
