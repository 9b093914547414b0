//! Certificates and e-mails as files, and a certificate to print.

use maud::{Markup, html};

use super::{
    labels::Labels,
    recipients::filter,
    sent::Sent,
    site::{Answer, Outcome, Screen, Site},
    words::{Language, Translate},
};
use crate::{
    api::{Error, Exit},
    client::issuer::{
        Papers, Pickup, PickupFilter, PickupState,
        papers::{MAIL_MERGE, stem},
    },
    files::pack,
};

/// People in one archive. The logo is in every file, and the archive is made in memory.
pub(super) const PEOPLE_AN_ARCHIVE: u64 = 100;

async fn papers(site: &Site, language: Language) -> Result<Papers, Error> {
    site.client().issuer().papers(language).await
}

fn translated(site: &Site, language: Language, mut pickup: Pickup) -> Pickup {
    let labels = Labels::new(site, language);
    pickup.row.skills = pickup.row.skills.iter().map(|skill| labels.named(skill)).collect();
    pickup
}

/// `None` once it is revoked.
async fn one(site: &Site, language: Language, number: u64) -> Result<Option<Pickup>, Error> {
    let pickup = site.client().issuer().pickup(number).await?;
    Ok((pickup.row.state != PickupState::Revoked).then(|| translated(site, language, pickup)))
}

pub(super) async fn sheet(
    site: &Site,
    language: Language,
    pickup: Pickup,
    is_preview: bool,
) -> Result<Markup, Error> {
    let papers = papers(site, language).await?;
    let logo = papers.has_logo().then_some("/our-organisation/logo");
    Ok(papers.sheet(&translated(site, language, pickup), is_preview, logo))
}

pub(super) async fn print(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(pickup) = one(site, language, number).await? else { return Ok(Answer::Nothing) };
    let title = format!("{}: {}", pickup.row.name, pickup.row.achievement);
    let body = html! {
        p.actions.print-hint { a href={ "/recipients/" (number) } { (language.say("certs-back")) } span { (language.say("certs-print-how")) } }
        (sheet(site, language, pickup, false).await?)
    };
    Ok(Answer::Document(Screen { title, place: "/recipients", body }))
}

pub(super) async fn certificate(site: &Site, language: Language, number: u64) -> Outcome {
    let Some(pickup) = one(site, language, number).await? else { return Ok(Answer::Nothing) };
    let text = papers(site, language).await?.certificate(&pickup);
    Ok(Answer::File("text/html; charset=utf-8", format!("{}.html", stem(&pickup.row)), text.into_bytes()))
}

pub(super) async fn email(site: &Site, language: Language, number: u64) -> Outcome {
    let pickup = one(site, language, number).await?.filter(Pickup::is_mailed);
    let Some(pickup) = pickup else { return Ok(Answer::Nothing) };
    let text = papers(site, language).await?.email(&pickup)?;
    Ok(Answer::File("message/rfc822", format!("{}.eml", stem(&pickup.row)), text.into_bytes()))
}

/// The mail-merge table of everybody who has yet to collect.
pub(super) async fn table(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let issuer = site.client().issuer();
    let waiting = PickupFilter { state: Some(PickupState::Waiting), ..filter(site, asked).await? };
    let pickups = issuer.with_codes(&issuer.all_pickups(&waiting).await?).await?;
    let text = papers(site, language).await?.mail_merge(&pickups)?;
    Ok(Answer::File("text/csv; charset=utf-8", MAIL_MERGE.to_owned(), text.into_bytes()))
}

pub(super) async fn archive(site: &Site, language: Language, asked: &Sent) -> Outcome {
    let issuer = site.client().issuer();
    let some = PickupFilter { most: Some(PEOPLE_AN_ARCHIVE), ..filter(site, asked).await? };
    let mut rows = issuer.pickups(&some).await?.rows;
    rows.retain(|row| row.state != PickupState::Revoked);
    let (pickups, papers) = (issuer.with_codes(&rows).await?, papers(site, language).await?);
    let packed = site.work(move |site| {
        let pickups: Vec<Pickup> =
            pickups.into_iter().rev().map(|one| translated(site, language, one)).collect();
        let mut files = papers.tables(&pickups)?;
        for pickup in &pickups {
            files.extend(papers.files(pickup)?);
        }
        pack(&files).map_err(|e| Error::new(Exit::Failed, e.to_string(), "free some memory, and try again"))
    });
    Ok(Answer::File("application/zip", "certificates.zip".to_owned(), packed.await??))
}
