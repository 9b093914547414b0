//! Three people publish what their CVs say, and the employer searches with a job advert. All texts are sample data.

use std::path::Path;

use futures::future::try_join_all;
use knackmesh_protocol::{
    extraction::{Genre, extract},
    limits::LEASE_DEFAULT_MS,
    linking::Linker,
    query::Job,
    vocabulary::Vocabulary,
};
use serde::Serialize;

use super::{Actor, broken, question};
use crate::api::{ProfileOrder, QueryReport, Refusal};

const ADVERT: &str = "\
Staff Nurse, Surgical Ward

Your tasks
- Dress wounds and give medication
- Monitor vital signs

Requirements
- Current registration as a nurse
- Knowledge of infection control

We offer
- Free meals, yoga and Spanish lessons";

/// The nurse must come first, the care worker second, and the cook must not be found.
pub(super) const CVS: [(&str, &str); 3] = [
    (
        "Mara",
        "Experience\n2019 - today: Registered Nurse\n- Wound care and infection control\n- Administer medication\n- Observe vital signs",
    ),
    (
        "Noel",
        "Experience\n2021 - today: Nursing Assistant\n- Help patients to wash and dress\n- Take blood pressure and pulse",
    ),
    (
        "Olga",
        "Experience\n2018 - today: Sous Chef\n- Plan menus and order supplies\n\nLanguages\nSpanish\n\nInterests\nYoga",
    ),
];

/// The search by advert.
#[derive(Clone, Debug, Serialize)]
pub struct AdvertSearch {
    pub advert: &'static str,
    #[serde(flatten)]
    pub found: QueryReport,
}

pub(super) async fn search(
    employer: &Actor,
    dir: &Path,
    bootstrap: &[String],
) -> Result<AdvertSearch, Refusal> {
    let (vocabulary, mut linker) = (Vocabulary::standard(), Linker::new());
    let known = employer.status().await?.index.summaries;
    let people = try_join_all(CVS.map(|(name, _)| Actor::start(dir, name, bootstrap))).await?;
    try_join_all(people.iter().map(|person| person.knows(known))).await?;
    for (person, (_, cv)) in people.iter().zip(CVS) {
        let claims = extract(cv, Genre::Cv, &mut linker, &vocabulary).claims();
        let claim = claims.into_iter().map(|(skill, level)| (skill.to_string(), level)).collect();
        person
            .named(person.client.wallet().profile(ProfileOrder { claim, ..ProfileOrder::default() }).await)?;
        person.publish(LEASE_DEFAULT_MS, None).await?;
    }
    employer.knows(known + people.len()).await?;
    let job = Job::of_advert(&extract(ADVERT, Genre::Advert, &mut linker, &vocabulary));
    let job = job.ok_or_else(|| broken("the advert", "was not understood"))?;
    let found = employer.query(question(job.to_string())).await?;
    if !found.results.iter().map(|row| &row.view).eq(people.iter().take(2).map(|person| &person.view)) {
        return Err(broken("the advert", "did not find just Mara and Noel, in this order"));
    }
    try_join_all(people.into_iter().map(|person| person.node.stop())).await?;
    Ok(AdvertSearch { advert: ADVERT, found })
}
