//! What sample people, employers and students do by themselves.

use std::{collections::BTreeSet, time::Duration};

use tokio::{sync::watch, time::sleep};
use tracing::warn;

use super::data::{self, Answer, Person};
use crate::{
    api::{Error, InquiryReport, InquiryState},
    client::{
        Client,
        inquiry::{Acceptance, Attachment},
        issuer::{PickupFilter, PickupRow},
    },
    demo::Actor,
};

/// How long everybody takes at least, so that the visitor sees a request wait.
const DELAY: Duration = Duration::from_secs(2);

/// Of this many new certificates, one stays uncollected.
const UNCOLLECTED_EVERY: usize = 4;

const YES: [&str; 3] = [
    "Thank you, this sounds interesting. My CV is attached. When could we talk?",
    "I would like to hear more. I could start next month.",
    "Yes, I am interested. Could you tell me more about the team and the working hours?",
];
const NO: &str = "Thank you for asking. I have just accepted another offer.";
const PERSON_MESSAGE: &str = "Thank you for your message. Afternoons suit me best for a call.";
const EMPLOYER_MESSAGES: [&str; 2] = [
    "Thank you for your application. We would like to meet you. Which day next week suits you?",
    "Thank you, we have noted that and will send you an invitation.",
];

/// Answers requests and one message in each conversation, and accepts interviews.
pub(super) async fn as_person(client: Client, mut news: watch::Receiver<usize>, person: Person) {
    // Different for different people, so that replies arrive one by one.
    let delay = DELAY + Duration::from_millis(500) * (person.name.bytes().map(u32::from).sum::<u32>() % 8);
    while news.changed().await.is_ok() {
        sleep(delay).await;
        if let Err(error) = read_requests(&client, &person).await {
            warn!(%error, person = person.name, "a sample person could not reply");
        }
    }
}

async fn read_requests(client: &Client, person: &Person) -> Result<(), Error> {
    for row in client.inquiry().list(false).await?.into_iter().filter(|row| row.news) {
        let report = client.inquiry().show(row.number, false).await?;
        if let Some(proposed) =
            client.inquiry().interview(row.number).await?.filter(|one| one.can_be_accepted)
        {
            client.inquiry().accept_interview(row.number, proposed.round, "").await?;
            continue;
        }
        match report.row.state {
            InquiryState::Waiting => answer(client, row.number, person).await?,
            InquiryState::Accepted if messages(&report, false) > 0 && messages(&report, true) == 0 => {
                client.inquiry().write(row.number, PERSON_MESSAGE).await?;
            }
            _ => {}
        }
    }
    Ok(())
}

/// Gives a person's answer to a request.
pub(super) async fn answer(client: &Client, number: u64, person: &Person) -> Result<(), Error> {
    match person.answer {
        Answer::Yes => {
            let showable = client.inquiry().show(number, false).await?.showable;
            let reply = Acceptance {
                name: person.name.clone(),
                contact: data::email(&person.name),
                text: YES[person.name.len() % YES.len()].to_owned(),
                cv: Some(Attachment::new("sample-cv.txt", person.cv().into_bytes())),
                share: showable.iter().map(|row| row.skill.to_string()).collect(),
                bare: showable.is_empty(),
                ..Acceptance::default()
            };
            client.inquiry().reply(number, reply).await.map(drop)
        }
        Answer::No => client.inquiry().decline(number, Some(NO)).await.map(drop),
        Answer::Silent | Answer::Visitor => Ok(()),
    }
}

/// Answers applications, and one message after each.
pub(super) async fn as_employer(client: Client, mut news: watch::Receiver<usize>) {
    while news.changed().await.is_ok() {
        sleep(DELAY).await;
        if let Err(error) = read_applications(&client).await {
            warn!(%error, "a sample employer could not reply");
        }
    }
}

async fn read_applications(client: &Client) -> Result<(), Error> {
    for row in client.inquiry().list(true).await?.into_iter().filter(|row| row.news) {
        let report = client.inquiry().show(row.number, false).await?;
        let written = messages(&report, true);
        let is_due = report.row.state == InquiryState::Accepted && written <= messages(&report, false);
        if let Some(text) = EMPLOYER_MESSAGES.get(written).filter(|_| is_due) {
            client.inquiry().write(row.number, text).await?;
        }
    }
    Ok(())
}

/// How many messages one side wrote after the reply.
fn messages(report: &InquiryReport, own: bool) -> usize {
    report.letters.iter().filter(|letter| letter.own == own && letter.kind == "wrote").count()
}

/// Sample people who stand in for whoever the visitor issues a certificate to.
pub(super) struct Students {
    school: Client,
    people: Vec<(Client, Person)>,
    /// The certificates that were looked at, by number.
    seen: BTreeSet<u64>,
    issued: usize,
}

impl Students {
    /// The certificates that exist already are left as they are.
    pub(super) async fn new(school: &Actor, people: &[(Actor, Person)]) -> Result<Students, Error> {
        let people = people.iter().map(|(actor, person)| (actor.client.clone(), person.clone())).collect();
        let mut students =
            Students { school: school.client.clone(), people, seen: BTreeSet::new(), issued: 0 };
        students.unseen().await?;
        Ok(students)
    }

    /// Collects most new certificates.
    pub(super) async fn collect(mut self) {
        loop {
            sleep(DELAY * 2).await;
            if let Err(error) = self.collect_unseen().await {
                warn!(%error, "a sample student could not collect a certificate");
            }
        }
    }

    async fn unseen(&mut self) -> Result<Vec<PickupRow>, Error> {
        let mut rows = self.school.issuer().pickups(&PickupFilter::default()).await?.rows;
        rows.retain(|row| self.seen.insert(row.number));
        Ok(rows)
    }

    async fn collect_unseen(&mut self) -> Result<(), Error> {
        for row in self.unseen().await? {
            self.issued += 1;
            let named = self.people.iter().find(|(_, person)| person.name == row.name);
            let stand_in = self.people.last().filter(|_| !self.issued.is_multiple_of(UNCOLLECTED_EVERY));
            // The visitor collects the nurse's.
            let student = named.or(stand_in).filter(|(_, person)| person.answer != Answer::Visitor);
            let code = self.school.issuer().pickup(row.number).await?.code;
            if let (Some((student, _)), Some(code)) = (student, code) {
                student.wallet().collect(&code).await?;
            }
        }
        Ok(())
    }
}
