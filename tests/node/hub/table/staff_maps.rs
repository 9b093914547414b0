//! The rows of the delivery table for a live staff map: a consent, and its end.

use knackmesh_protocol::staff_map::Receipt;

use super::*;
use knackmesh_node::api::workforce::{EndStaffConsent, GiveStaffConsent, ListStaffConsents};

/// The employer's screens show no single consent, so its receipt is the evidence.
async fn is_recorded(person: &Client) -> Result<bool, Error> {
    Ok(person.call(ListStaffConsents {}).await?.iter().any(|one| one.receipt == Some(Receipt::Recorded)))
}

pub(super) async fn consents_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let employer = story.begin(ORGANISATION).await;
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    employer.inquiry().set_organisation(profile).await?;
    let link = employer.workforce().staff_link().await?.expect("a link");
    story.end(ORGANISATION, employer).await;

    for row in ["staff consent", "end of a staff consent"] {
        let person = story.begin(PERSON).await;
        match person.call(ListStaffConsents {}).await?.pop() {
            None => {
                _ = person
                    .call(GiveStaffConsent { code: link.clone(), selection: Default::default() })
                    .await?
            }
            Some(given) => person.call(EndStaffConsent { employer: Some(given.employer) }).await?,
        }
        story.end(PERSON, person).await;
        let employer = story.begin(ORGANISATION).await;
        tokio::time::sleep(Duration::from_secs(5)).await;
        story.end(ORGANISATION, employer).await;
        let person = story.begin(PERSON).await;
        arrives!(story, row, is_recorded(&person).await?);
        story.end(PERSON, person).await;
    }
    Ok(())
}
