//! What the sample homes hold when the visitor arrives.

use std::time::{Duration, Instant};

use knackmesh_protocol::{
    consent::Present,
    credential::Format,
    hub::audience::Hidden,
    key::PublicKey,
    limits::LEASE_MAX_MS,
    role::Cost,
    summary::Terms,
    vocabulary::{Vocabulary, licence},
};

use super::{
    Progress, Report, Step,
    data::{self, Answer, COURSE_LEVEL, Employer, Person, School, Stage, Standing},
    replies,
};
use crate::{
    api::{Error, Exit, InquiryState, ProfileOrder, ProofsOrder, hiring::MarkSeen, place::Place},
    client::{
        hiring::Contact,
        inquiry::OrganisationProfile,
        issuer::{Certificate, CollectionState},
        jobs::{Advert, inputs::Input},
        publication::Publish,
        readers::catalogue::file::{GainLine, OfferFile, OfferLine},
        wallet::profile::ProfileEdit,
    },
    demo::{Actor, PATIENCE, broken, inquiries, offline::retrying, question},
};

const TRAVEL_KM: u32 = 30;
const GOSSIP_WAIT: Duration = Duration::from_secs(3);
const PAUSE: Duration = Duration::from_millis(100);

pub(super) async fn introduce(actor: &Actor, contact: &str) -> Result<(), Error> {
    // No website: checking one would leave this machine.
    let (name, contact) = (actor.name.clone(), contact.to_owned());
    let profile = OrganisationProfile { name, contact, ..OrganisationProfile::default() };
    actor.client.inquiry().set_organisation(profile).await.map(drop)
}

/// Posts the courses and issues their certificates. Students who have a node collect theirs.
pub(super) async fn school(
    actor: &Actor,
    school: &School,
    people: &[(Actor, Person)],
    report: Report<'_>,
) -> Result<(), Error> {
    let level = data::level(COURSE_LEVEL)?;
    let parts = school.courses.iter().map(|course| course.students.len()).sum();
    let (mut offers, mut done) = (Vec::new(), 0);
    for course in &school.courses {
        offers.push(OfferLine {
            group: None,
            title: course.title.clone(),
            provider: None,
            gains: vec![GainLine { skill: course.skill.clone(), label: None, level, guessed: false }],
            needs: Vec::new(),
            cost: Cost { amount: course.euros * 100, currency: "EUR".parse().map_err(data::invalid)? },
            days: course.days,
            terms: Terms::default(),
            register: None,
        });
        for name in &course.students {
            report(Progress { step: Step::Certificates, done, parts });
            let mut certificate = Certificate::new(name, data::email(name), &course.title);
            certificate.skills = vec![course.skill.clone()];
            certificate.level = Some(level);
            certificate.issuer_name = Some(school.name.clone());
            let student = people.iter().find(|(_, person)| person.name == *name);
            if student.is_some_and(|(_, person)| person.publishes_proofs()) {
                certificate.format = Format::SdJwt;
            }
            let code = actor.client.issuer().create_pickup(certificate).await?.code.unwrap_or_default();
            if let Some((student, _)) = student {
                collect(student, &code).await?;
            }
            done += 1;
        }
    }
    let (town, vocabulary) = (data::town(&school.town)?, Vocabulary::standard());
    actor
        .client
        .jobs()
        .post_courses_until(OfferFile { offers }, Some(town), None, &vocabulary)
        .await
        .map(drop)
}

async fn collect(student: &Actor, code: &str) -> Result<(), Error> {
    let until = Instant::now() + PATIENCE;
    loop {
        let collection = student.client.wallet().collect(code).await?;
        match collection.state {
            CollectionState::Collected => return Ok(()),
            CollectionState::Waiting if Instant::now() < until => tokio::time::sleep(PAUSE).await,
            _ => {
                let failed = || broken(&student.name, "could not collect a certificate");
                return Err(collection.error.unwrap_or_else(failed));
            }
        }
    }
}

/// Fills in a person's profile, and returns how she publishes it.
async fn describe(actor: &Actor, person: &Person) -> Result<Publish, Error> {
    let level = data::level(person.level)?;
    let names = person.skills().chain([person.occupation.as_str()]);
    let claim = names.map(|name| (name.to_owned(), level.into())).collect();
    let languages = person.languages().map(str::parse).collect::<Result<_, _>>().map_err(data::invalid)?;
    let terms = Some(Terms { languages, ..Terms::default() });
    let place = Place {
        town: Some(data::town(&person.town)?),
        travel_km: Some(TRAVEL_KM),
        hours: Some(person.hours),
        ..Place::default()
    };
    actor.named(
        actor.client.wallet().profile(ProfileOrder { terms, claim, ..ProfileOrder::default() }).await,
    )?;
    actor.client.wallet().set_place(place).await?;
    let (introduction, career) = (person.introduction.clone(), Some(person.career));
    let edit = ProfileEdit { introduction, career, ..ProfileEdit::default() };
    actor.client.wallet().edit_profile(edit, &|_| {}).await?;
    // Those who were contacted show their certificates with their reply; the others show them to every searcher.
    let present = if person.is_contacted() { Present::Ask } else { Present::Anyone };
    let has_proofs = person.publishes_proofs() && actor.client.admin().status().await?.credentials > 0;
    let proofs = ProofsOrder { attach: has_proofs, linkable: has_proofs };
    Ok(Publish { lease_ms: LEASE_MAX_MS, present: Some(present), proofs, ..Publish::default() })
}

/// The association's member hides from her employer, and publishes for the other confirmed ones.
pub(super) async fn member(
    actor: &Actor,
    person: &Person,
    recruiter: &Actor,
    hers: &Actor,
) -> Result<(), Error> {
    let (publish, publication) = (describe(actor, person).await?, actor.client.publication());
    let hidden = Hidden::Organisation { did: hers.did.clone(), name: hers.name.clone() };
    actor.named(publication.hide_from(hidden).await)?;
    actor.named(publication.announce(publish).await)?;
    retrying(|| async {
        let found = recruiter.query(question(format!("\"{}\"", person.occupation))).await?;
        let is_found = found.results.iter().any(|row| row.view == actor.view);
        is_found
            .then_some(())
            .ok_or_else(|| Error::new(Exit::Network, "the nurse was not found", "try again"))
    })
    .await
}

/// Publishes the profile of somebody without a hub, until the recruiter has it.
pub(super) async fn profile(actor: &Actor, person: &Person, recruiter: &Actor) -> Result<(), Error> {
    let publish = describe(actor, person).await?;
    let mut summaries = recruiter.node.summaries.clone();
    let (before, until) = (*summaries.borrow(), Instant::now() + PATIENCE);
    while Instant::now() < until {
        actor.named(actor.client.publication().announce(publish.clone()).await)?;
        // Gossip is best effort, and a node that keeps no summaries does not reconcile them.
        let arrival = tokio::time::timeout(GOSSIP_WAIT, summaries.wait_for(|held| *held > before));
        if arrival.await.is_ok_and(|held| held.is_ok()) {
            return Ok(());
        }
    }
    Err(broken(&person.name, "did not reach the recruiter"))
}

/// Posts the jobs of an employer that the visitor does not act for, and returns their keys.
pub(super) async fn employer(actor: &Actor, employer: &Employer) -> Result<Vec<PublicKey>, Error> {
    let (jobs, vocabulary) = (actor.client.jobs(), Vocabulary::standard());
    let (board, mut keys) = ((employer.standing != Standing::Reported).then_some(true), Vec::new());
    for text in &employer.adverts {
        let advert = jobs.read_advert(&Input::new("advert.txt", text.as_bytes())?, &vocabulary)?;
        keys.push(jobs.post_advert_with(&advert, None, board).await?.key);
    }
    Ok(keys)
}

/// Saves and posts the recruiter's jobs, and returns the number of the first.
pub(super) async fn recruiter(actor: &Actor, employer: &Employer) -> Result<u64, Error> {
    let mut first = None;
    for text in &employer.adverts {
        let mut draft = actor.client.hiring().read(&Input::new("advert.txt", text.as_bytes())?)?;
        let credential =
            employer.credential.as_deref().filter(|_| first.is_none()).and_then(licence::credential_id);
        draft.advert.required.splice(..0, credential.map(Advert::need));
        let job = actor.client.hiring().save(draft).await?;
        actor.client.hiring().post_with(job.number, Some(true)).await?;
        first.get_or_insert(job.number);
    }
    first.ok_or_else(|| data::invalid("the recruiter has no job"))
}

/// Contacts some of a job's matches, lets them answer, and shortlists. Then new matches appear.
pub(super) async fn pipeline(recruiter: &Actor, job: u64, people: &[(Actor, Person)]) -> Result<(), Error> {
    let hiring = recruiter.client.hiring();
    let contacted: Vec<_> = people.iter().filter(|(_, person)| person.is_contacted()).collect();
    let views = contacted.iter().map(|(actor, _)| pseudonym(actor)).collect::<Result<_, _>>()?;
    let sent = hiring.contact(job, Contact::new(views)).await?;
    for ((actor, person), row) in contacted.into_iter().zip(sent) {
        // A hub's member would fetch it only within a minute.
        let fetching = async {
            loop {
                actor.client.hub().start_fetching().await;
                tokio::time::sleep(PAUSE).await;
            }
        };
        let number = tokio::select! {
            number = inquiries::arrived(actor) => number?,
            never = fetching => never,
        };
        replies::answer(&actor.client, number, person).await?;
        let state = match person.answer {
            Answer::Yes => InquiryState::Accepted,
            Answer::No => InquiryState::Declined,
            Answer::Silent | Answer::Visitor => InquiryState::Waiting,
        };
        inquiries::settled(recruiter, row.number, state).await?;
        if person.stage == Stage::Shortlisted {
            hiring
                .shortlist(job, &pseudonym(actor)?, "Could start next month. Invite to meet the ward team.")
                .await?;
        }
    }
    recruiter.client.call(MarkSeen { number: job }).await?;
    for (actor, person) in people.iter().filter(|(_, person)| person.stage == Stage::New) {
        profile(actor, person, recruiter).await?;
    }
    hiring.search(job).await.map(drop)
}

fn pseudonym(actor: &Actor) -> Result<String, Error> {
    Ok(actor.home.keys()?.view.public().to_string())
}
