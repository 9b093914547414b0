//! A holder imports a badge and publishes, and an employer finds her. Both nodes run on loopback.

use knackmesh::client::{issuer::Badge, publication::Publish, search::Query, wallet::File};
use knackmesh::{Client, home::Config};

#[tokio::main]
pub async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let folder = tempfile::tempdir()?;
    let [school, holder, employer] = ["school", "holder", "employer"].map(|name| folder.path().join(name));
    let (school, holder, employer) = (Client::init(school)?, Client::init(holder)?, Client::init(employer)?);

    let did = holder.admin().status().await?.did.parse()?;
    let badge = school.issuer().issue(Badge::new(did, "rust", 4.try_into()?)).await?;
    holder.wallet().import(vec![File::new("badge.json", badge)], Default::default()).await?;
    holder.publication().publish(Publish::default()).await?;

    let mut config = Config { listen: vec!["/ip4/127.0.0.1/tcp/0".into()], ..Config::default() };
    config.network.upnp = false;
    let first = holder.run(&config).await?;
    config.bootstrap.clone_from(&first.listen);
    let mut second = employer.run(&config).await?;
    second.summaries.wait_for(|held| *held > 0).await?;

    let found = employer.search().search(Query::new("rust>=3")).await?;
    let best = found.results.first().ok_or("nobody found")?;
    let level = best.claims[0].level.map(|level| level.to_string()).unwrap_or_default();
    println!("{}: {} {level}", best.holder, best.claims[0].label);
    second.stop().await?;
    Ok(first.stop().await?)
}
