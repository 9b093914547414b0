//! Four people publish what their CVs say, and the employer searches with a job advert. The best match is verified while her
//! computer is off, and presents her licence when she is back. All texts are sample data.

use std::path::Path;

use futures::future::try_join_all;
use knackmesh_protocol::{
    extraction::{Genre, extract},
    linking::Linker,
    vocabulary::Vocabulary,
};
use serde::Serialize;

use super::{Actor, broken, inquiries, offline::retrying, question};
use crate::{
    api::{ChecksRow, Error, Exit, InquiryState, ProfileOrder, QueryOrder},
    client::{
        inquiry::Accept,
        issuer::Certificate,
        jobs::Input,
        publication::Publish,
        search::{Query, SearchReport},
    },
};

const BOARD: &str = "Sample Nursing Board";
const LICENCE: &str = "Registered Nurse licence (RN)";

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

/// She has Mara's CV, and only claims the licence.
const RIVAL: &str = "Rita";

/// The nurses must come first, the care worker next, and the cook must not be found.
pub(super) const CVS: [(&str, &str); 3] = [
    (
        "Mara",
        "Experience\n2019 - today: Registered Nurse\n- Wound care and infection control\n- Administer medication\n- Observe vital signs\n\nLicences\nRN",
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
    pub found: SearchReport,
    #[serde(skip)]
    pub people: Vec<Person>,
    #[serde(skip)]
    pub presented: Presented,
}

/// Somebody who published the skills in a CV.
#[derive(Clone, Debug)]
pub struct Person {
    pub name: &'static str,
    pub cv: &'static str,
    /// The pseudonym, which is all that the employer sees.
    pub view: String,
}

/// The credential that the best match presented, as the employer's node verified it.
#[derive(Clone, Debug)]
pub struct Presented {
    pub who: String,
    pub issuer: &'static str,
    pub checks: ChecksRow,
}

pub(super) async fn search(
    employer: &Actor,
    dir: &Path,
    bootstrap: &[String],
) -> Result<AdvertSearch, Error> {
    let (vocabulary, mut linker) = (Vocabulary::standard(), Linker::new());
    let known = employer.status().await?.index.summaries;
    let cast = [CVS[0], (RIVAL, CVS[0].1), CVS[1], CVS[2]];
    let mut people = try_join_all(cast.map(|(name, _)| Actor::start(dir, name, bootstrap))).await?;
    try_join_all(people.iter().map(|person| person.knows(known))).await?;
    collect_licence(employer, &people[0], dir, bootstrap).await?;
    for (person, (_, cv)) in people.iter().zip(cast) {
        let claims = extract(cv, Genre::Cv, &mut linker, &vocabulary).claims();
        let claim = claims.into_iter().map(|(skill, rating)| (skill.to_string(), rating)).collect();
        person
            .named(person.client.wallet().profile(ProfileOrder { claim, ..ProfileOrder::default() }).await)?;
        let publish = Publish { proofs_from: Some(vec!["proposed".to_owned()]), ..Publish::default() };
        person.named(person.client.publication().announce(publish).await)?;
    }
    employer.knows(known + people.len()).await?;
    let person = |(actor, (name, cv)): (&Actor, _)| Person { name, cv, view: actor.view.clone() };
    let named: Vec<Person> = people.iter().zip(cast).map(person).collect();
    people.remove(0).node.stop().await?;
    let advert = Input::new("advert.txt", ADVERT.as_bytes())?;
    let advert = employer.named(employer.client.jobs().read_advert(&advert, &vocabulary))?;
    let job = advert.query(&vocabulary).ok_or_else(|| broken("the advert", "was not understood"))?;
    let QueryOrder { query, deadline_ms, purpose, retention_days, contact, .. } = question(job.to_string());
    let query = Query { deadline_ms, purpose, retention_days, contact, ..Query::new(query) };
    let mut found = employer.named(employer.client.search().search(query).await)?;
    employer.client.hiring().compare_found(&mut found.results, &advert, &vocabulary).await;
    if !found.results.iter().map(|row| &row.view).eq(named.iter().take(3).map(|person| &person.view)) {
        return Err(broken("the advert", "did not find just Mara, Rita and Noel, in this order"));
    }
    let proven = found.results.iter().map(|row| row.claims.iter().filter(|claim| claim.proven).count());
    if !proven.eq([1, 0, 0]) {
        return Err(broken("the search", "did not verify just Mara's licence"));
    }
    people.push(Actor::start(dir, named[0].name, &[bootstrap, &employer.node.listen].concat()).await?);
    let presented = present_licence(employer, &people[people.len() - 1]).await?;
    try_join_all(people.into_iter().map(|person| person.node.stop())).await?;
    Ok(AdvertSearch { advert: ADVERT, found, people: named, presented })
}

/// The nurse collects her licence, and with it the copy that her summary will have. Then the board goes offline.
async fn collect_licence(
    employer: &Actor,
    nurse: &Actor,
    dir: &Path,
    bootstrap: &[String],
) -> Result<(), Error> {
    let board = Actor::start(dir, BOARD, bootstrap).await?;
    employer.trust(&board, BOARD).await?;
    let mut certificate = Certificate::new(&nurse.name, "", LICENCE);
    certificate.issuer_name = Some(BOARD.to_owned());
    let pickup = board.named(board.client.issuer().create_pickup(certificate).await)?;
    let code = pickup.code.ok_or_else(|| broken(BOARD, "made no collection code"))?;
    let wallet = nurse.client.wallet();
    retrying(|| async {
        nurse.named(wallet.collect(&code).await)?;
        let offered = nurse.client.publication().preview_with_offers(Publish::default()).await;
        let has_copies = offered.is_ok_and(|offered| !offered.proof_offers.is_empty());
        has_copies
            .then_some(())
            .ok_or_else(|| Error::new(Exit::Network, "the licence was not collected", "try again"))
    })
    .await?;
    Ok(board.node.stop().await?)
}

/// The employer contacts the first result, who presents her licence.
async fn present_licence(employer: &Actor, nurse: &Actor) -> Result<Presented, Error> {
    retrying(|| async {
        let is_connected = nurse.status().await?.peers > 0;
        is_connected
            .then_some(())
            .ok_or_else(|| Error::new(Exit::Network, "no node is connected", "try again"))
    })
    .await?;
    let sent = employer
        .named(employer.client.inquiry().send(inquiries::invitation(vec![1], "Staff Nurse")).await)?;
    let received = inquiries::arrived(nurse).await?;
    nurse.named(nurse.client.inquiry().accept(received, Accept::default()).await)?;

    let number = sent.first().map_or(0, |row| row.number);
    let answer = inquiries::settled(employer, number, InquiryState::Accepted).await?;
    let checks =
        answer.presented.into_iter().flat_map(|presented| presented.checks).find(|row| row.recognised);
    let checks = checks.ok_or_else(|| broken(&nurse.name, "presented no recognised licence"))?;
    Ok(Presented { who: nurse.name.clone(), issuer: BOARD, checks })
}
