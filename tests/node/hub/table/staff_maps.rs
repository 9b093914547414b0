//! The rows of the delivery table for a live staff map: a consent, and its end.

use super::*;

async fn consents(employer: &Client) -> Result<u32, Error> {
    Ok(employer.workforce().staff_sources().await?.map(&Vocabulary::standard())?.0.consents)
}

pub(super) async fn consents_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let employer = story.begin(ORGANISATION).await;
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    employer.inquiry().set_organisation(profile).await?;
    let link = employer.workforce().staff_link().await?.expect("a link");
    story.end(ORGANISATION, employer).await;

    for (row, count) in [("staff consent", 1), ("end of a staff consent", 0)] {
        let person = story.begin(PERSON).await;
        match person.workforce().staff_consents().await?.pop() {
            None => _ = person.workforce().give_staff_consent(&link, Default::default()).await?,
            Some(given) => person.workforce().end_staff_consent(given.employer).await?,
        }
        story.end(PERSON, person).await;
        let employer = story.begin(ORGANISATION).await;
        arrives!(story, row, consents(&employer).await? == count);
        story.end(ORGANISATION, employer).await;
    }
    Ok(())
}
