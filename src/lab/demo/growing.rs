//! The closed loop: a job is announced, somebody sees what is lacking, takes the course, earns the badge, is found and hired.

use std::time::Duration;

use knackmesh_protocol::{
    consent::Present,
    growth::{Gain, Holding, Need},
    notice::Announced,
    role::{Cost, Currency, Offer, OfferDraft, Role, RoleDraft},
    skill::{Level, Tier},
    summary::Terms,
    vocabulary::Vocabulary,
};
use serde::Serialize;
use tokio::time::Instant;

use super::{
    Actor, PATIENCE, broken,
    inquiries::{invitation, settled},
    question,
};
use crate::{
    api::{
        Error, ImportOrder, InquiryState, IssueOrder, jobs::ListHoldings, search::candidate::SearchReport,
        wallet::ImportCredential,
    },
    client::{
        inquiry::Accept,
        jobs::{PathReport, inputs::holding, report::readiness},
        readers::catalogue::file::Offered,
    },
};

/// The job that is announced.
const JOB: &str = "Platform engineer";
const SKILLS: [&str; 3] = ["rust", "nomad", "SQL"];
/// What the course is about.
const LACKING: &str = "SQL";
/// Its title.
const COURSE: &str = "SQL in a week";
/// At which everything is asked for.
const LEVEL: u8 = 3;
const DAY_MS: u64 = 86_400_000;
const PAUSE: Duration = Duration::from_millis(20);

/// How somebody came to a job, by the names of the demonstration.
#[derive(Clone, Debug, Serialize)]
pub struct GrowthRow {
    /// Who.
    pub who: String,
    /// The job.
    pub job: String,
    /// How ready the person was for it, in hundredths.
    pub percent: u64,
    /// The course that was lacking.
    pub course: String,
    /// What it costs.
    pub cost: Cost,
    /// How ready the person was afterwards.
    pub percent_after: u64,
    /// What the person answered the employer.
    pub answer: String,
}

/// The employer announces a job and the school a course. The person sees both at home, takes the course, and is asked.
pub(super) async fn hired(employer: &Actor, school: &Actor, person: &Actor) -> Result<GrowthRow, Error> {
    let failed = |e: &dyn std::fmt::Display| broken(JOB, &e.to_string());
    let vocabulary = Vocabulary::standard();
    let level = Level::try_from(LEVEL).map_err(|e| failed(&e))?;
    let needs = SKILLS.map(|name| {
        let skill = holding(name, level, &vocabulary)?.skill;
        Need::new(skill, Vec::new(), level, Tier::Claimed).map_err(|e| failed(&e))
    });
    let must = needs.into_iter().collect::<Result<Vec<_>, _>>()?;
    let apply = Some("https://employer.example/jobs/1".to_owned());
    let role = RoleDraft { title: JOB.to_owned(), must, apply, ..RoleDraft::default() };
    let role = Role::try_from(role).map_err(|e| failed(&e))?;
    let currency = "EUR".parse::<Currency>().map_err(|e| failed(&e))?;
    let offer = OfferDraft {
        title: COURSE.to_owned(),
        gains: vec![Gain { skill: holding(LACKING, level, &vocabulary)?.skill, level }],
        needs: Vec::new(),
        cost: Cost { amount: 40_000, currency },
        days: 5,
        also: None,
        terms: Terms::default(),
        register: Some("https://university.example/sql".to_owned()),
    };
    let offer = Offer::try_from(offer).map_err(|e| failed(&e))?;
    announce(employer, Announced::Role(Box::new(role))).await?;
    announce(school, Announced::Offer(Box::new(offer))).await?;

    // From here on the person's own machine reckons. Nobody learns what is lacking.
    let (role, offer) = seen(person).await?;
    let free = Cost { amount: 0, currency: offer.cost().currency.clone() };
    let offers = [Offered { provider: Some(school.name.clone()), offer, group: None }];
    let path = PathReport::new(&role, &held(person).await?, &offers, Default::default(), free, &vocabulary);

    let issue = IssueOrder::new(person.did.clone(), vec![LACKING.to_owned()], level);
    let text = school.named(school.client.issuer().sign_badge(issue).await)?;
    person.named(
        person
            .client
            .call(ImportCredential(ImportOrder { name: "sql.json".to_owned(), text, email: None }))
            .await,
    )?;
    person.publish(DAY_MS, Some(Present::Anyone)).await?;
    let percent_after = readiness(&role, &held(person).await?, &vocabulary).percent();

    let rank = found(employer, person, &role).await?;
    employer.named(employer.client.inquiry().send(invitation(vec![rank], JOB)).await)?;
    let answer = agreed(employer, person).await?;
    if path.steps.is_empty() || path.percent >= percent_after || percent_after != 100 {
        return Err(broken(&person.name, "did not close the skill gap"));
    }
    Ok(GrowthRow {
        who: person.name.clone(),
        job: JOB.to_owned(),
        percent: path.percent,
        course: COURSE.to_owned(),
        cost: path.cost,
        percent_after,
        answer,
    })
}

async fn announce(actor: &Actor, content: Announced) -> Result<(), Error> {
    actor.named(actor.client.jobs().post(vec![content], DAY_MS).await).map(drop)
}

async fn held(person: &Actor) -> Result<Vec<Holding>, Error> {
    Ok(person.named(person.client.call(ListHoldings {}).await)?.0)
}

/// The role and the offer, once the person's node knows them.
async fn seen(person: &Actor) -> Result<(Role, Offer), Error> {
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        let rows = person.named(person.client.jobs().postings(0, 10).await)?;
        let (mut role, mut offer) = (None, None);
        for row in rows {
            match row.content {
                Announced::Role(found) => role = Some(*found),
                Announced::Offer(found) => offer = Some(*found),
            }
        }
        if let Some(both) = role.zip(offer) {
            return Ok(both);
        }
        tokio::time::sleep(PAUSE).await;
    }
    Err(broken(&person.name, "did not learn of the job and the course"))
}

/// The rank at which a query by the role finds the person, verified.
async fn found(employer: &Actor, person: &Actor, role: &Role) -> Result<usize, Error> {
    let query = role.query().map_err(|e| broken(JOB, &e.to_string()))?.to_string();
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        let report = employer.query(question(query.clone())).await?;
        let SearchReport { results, .. } = report;
        if let Some(row) = results.iter().find(|row| row.view == person.view && row.verified) {
            return Ok(row.rank);
        }
        tokio::time::sleep(PAUSE).await;
    }
    Err(broken(&person.name, "was not found"))
}

/// What the person answers, as the employer reads it.
async fn agreed(employer: &Actor, person: &Actor) -> Result<String, Error> {
    let text = "Yes. When do I start?".to_owned();
    let number = numbered(person, false).await?;
    let contact = "ben@example.org".to_owned();
    person
        .named(person.client.inquiry().accept(number, Accept { contact, text, ..Accept::default() }).await)?;
    let report = settled(employer, numbered(employer, true).await?, InquiryState::Accepted).await?;
    Ok(report.letters.first().map(|letter| letter.text.clone()).unwrap_or_default())
}

/// The number that the inquiry about the job has in somebody's home.
async fn numbered(actor: &Actor, sent: bool) -> Result<u64, Error> {
    let until = Instant::now() + PATIENCE;
    while Instant::now() < until {
        let rows = actor.named(actor.client.inquiry().list(sent).await)?;
        if let Some(row) = rows.iter().find(|row| row.role == JOB) {
            return Ok(row.number);
        }
        tokio::time::sleep(PAUSE).await;
    }
    Err(broken(&actor.name, "has no inquiry about the job"))
}
