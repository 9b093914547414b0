//! A holder presents a badge to a verifier. Then an employer that her hub has confirmed finds and asks her, while her node is off.

use std::{error::Error, time::Duration};

use knackmesh::{
    Client,
    api::{InviteOrder, ShowOrder},
    client::{
        hub::{Hires, UseHub},
        issuer::Badge,
        publication::Publish,
        search::Query,
        trust::Verify,
        wallet::File,
    },
    home::Config,
    hub_settings::HubSettings,
    protocol::credential::Format,
};

#[tokio::main]
pub async fn main() -> Result<(), Box<dyn Error>> {
    let folder = tempfile::tempdir()?;
    let home = |name: &str| Client::init(folder.path().join(name));
    let (school, holder, employer, hub) = (home("school")?, home("holder")?, home("employer")?, home("hub")?);

    let did = holder.admin().status().await?.did.parse()?;
    let badge = school.issuer().issue(Badge::new(did, "welding", 4.try_into()?)).await?;
    holder.wallet().import(vec![File::new("badge.json", badge)], Default::default()).await?;

    // A real verifier draws a random challenge each time, so that nobody can replay the presentation.
    let (challenge, domain) = ("4f1c9a27d3b85e60".to_owned(), "works.example".to_owned());
    let options = Verify { binding: Some((challenge.clone(), domain.clone())), ..Verify::default() };
    let order =
        ShowOrder { dcql: None, skills: Vec::new(), challenge, domain, format: Format::Jcs, preview: false };
    let (shown, _left_out) = holder.wallet().show(order).await?;
    let files = shown.into_iter().map(|row| File::new("presentation.json", row.presentation)).collect();
    println!("verified: {}", employer.trust().verify(files, options).await?.is_verified());

    let mut config = Config { listen: vec!["/ip4/127.0.0.1/tcp/0".into()], ..Config::default() };
    config.network.upnp = false;
    hub.hub().serve(&HubSettings::default()).await?;
    let hub_node = hub.run(&config).await?;
    holder.hub().use_hub(&UseHub::new(hub_node.listen.join(" "))).await?;
    let holder_node = holder.run(&config).await?;
    // By default, only the employers that her hub or its partners have confirmed get her profile.
    holder.publication().publish(Publish::default()).await?;
    holder_node.stop().await?;

    let invitation =
        hub.hub().invite_employer("Sample Works", Hires::Itself, Duration::from_secs(3600)).await?;
    let employer_node = employer.run(&config).await?;
    employer.hub().join(&invitation.link).await?;
    employer.search().search(Query::new("welding")).await?;
    employer
        .inquiry()
        .send(InviteOrder { ranks: vec![1], ..InviteOrder::new("Welder", "jobs@works.example") })
        .await?;
    for problem in employer.hub().catch_up().await? {
        eprintln!("{problem}");
    }

    // `run` fetches from the hub; `start` would not.
    let mut holder_node = holder.run(&config).await?;
    holder_node.news.wait_for(|news| *news > 0).await?;
    for inquiry in holder.inquiry().list(false).await? {
        println!("received: {}", inquiry.role);
    }
    for sighting in holder.publication().seen_by().await? {
        println!("seen by: {}", sighting.name);
    }
    tokio::try_join!(holder_node.stop(), employer_node.stop(), hub_node.stop())?;
    Ok(())
}
