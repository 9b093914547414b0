//! The rows of the delivery table for enrolments: she passes one course, fails one, and cancels one.

use knackmesh::client::hiring::Verification;
use knackmesh_node::api::{
    issuer::{CountOpenEnrolments, ListEnrolledClasses},
    jobs::{
        ListEnrolments,
        enrolments::EnrolmentState::{Enrolled, Failed, Published},
    },
    publication::GetPublication,
};

use super::*;

const ROWS: [&str; 6] = [
    "enrolment",
    "confirmation of an enrolment",
    "cancelled enrolment",
    "failure",
    "pre-authorised certificate",
    "its proof in a profile",
];
const COURSES: [&str; 3] = ["python", "kubernetes", "sql"];

/// Each party comes online once, to answer and to fetch.
async fn take_turns(story: &mut Story) -> Result<(), Error> {
    let person = story.begin(PERSON).await;
    // Only a running node reaches a hub that she has not joined, and the turn may end before its duty has asked.
    for one in person.call(ListEnrolments {}).await?.into_iter().filter(|one| one.state == Enrolled) {
        if story.column == Column::PersonWithoutHub {
            person.jobs().enrol(one.request.course, one.request.name, one.request.email, true).await?;
        }
    }
    story.end(PERSON, person).await;
    let school = story.begin(ORGANISATION).await;
    story.end(ORGANISATION, school).await;
    Ok(())
}

pub(super) async fn results_arrive(column: Column) -> Result<(), Error> {
    let mut story = Box::pin(Story::with_sites(column, true)).await;
    let level = knackmesh_protocol::skill::Level::try_from(3).expect("a level");

    let school = story.begin(ORGANISATION).await;
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample School".to_owned(), "office@example.org".to_owned());
    school.inquiry().set_organisation(profile).await?;
    let course = |skill: &str| OfferLine {
        group: None,
        title: format!("Sample {skill}"),
        provider: None,
        gains: vec![GainLine { skill: skill.to_owned(), label: None, level, guessed: false }],
        needs: Vec::new(),
        cost: Cost { amount: 100, currency: "EUR".parse().expect("a currency") },
        days: 1,
        terms: Default::default(),
        register: None,
    };
    let file = OfferFile { offers: COURSES.map(course).to_vec() };
    let posted = school.jobs().post_courses_until(file, None, None, &Vocabulary::standard()).await?;
    story.end(ORGANISATION, school).await;

    let person = story.begin(PERSON).await;
    let claim = vec![("rust".to_owned(), level)];
    person.wallet().profile(ProfileOrder::claiming(claim)).await?;
    person.publication().publish(Publish::default()).await?;
    for course in &posted {
        let (name, email) = ("Sample Person", "person@example.org");
        until!(
            "the course",
            Some(person.jobs().enrol(course.key, name.to_owned(), email.to_owned(), true).await?)
        );
    }
    story.end(PERSON, person).await;

    let school = story.begin(ORGANISATION).await;
    arrives!(story, "enrolment", school.call(CountOpenEnrolments {}).await? == 3);
    assert_eq!(school.issuer().pickups(&Default::default()).await?.total, 0, "nothing is issued yet");
    story.end(ORGANISATION, school).await;

    let states = async |person: &Client| {
        Ok::<Vec<_>, Error>(person.call(ListEnrolments {}).await?.iter().map(|one| one.state).collect())
    };
    let person = story.begin(PERSON).await;
    arrives!(story, "confirmation of an enrolment", states(&person).await? == [Enrolled; 3]);
    let exported =
        person.privacy().export().await?.sections.into_iter().find(|one| one.title == "Enrolments");
    assert_eq!(exported.expect("a section").data[2]["mail"], "person@example.org");
    person.jobs().end_enrolment(posted[2].key).await?;
    story.end(PERSON, person).await;

    let school = story.begin(ORGANISATION).await;
    arrives!(story, "cancelled enrolment", school.call(CountOpenEnrolments {}).await? == 2);
    for class in school.call(ListEnrolledClasses {}).await? {
        let (students, passed) = ([class.students[0].id], class.certificate.title == "Sample python");
        assert_eq!(class.students[0].name, "Sample Person");
        assert_eq!(school.issuer().mark_results(&students, passed).await?.len(), usize::from(passed));
        assert!(school.issuer().mark_results(&students, true).await?.is_empty(), "a result stands");
    }
    story.end(ORGANISATION, school).await;

    // One round for the result, and one for the claim.
    take_turns(&mut story).await?;
    take_turns(&mut story).await?;
    let person = story.begin(PERSON).await;
    arrives!(story, "failure", states(&person).await?.get(1) == Some(&Failed));
    arrives!(story, "pre-authorised certificate", states(&person).await? == [Published, Failed]);
    assert_eq!(person.admin().status().await?.credentials, 1);
    let has_proof = |content: knackmesh_protocol::summary::Content| content.proofs().len() == 1;
    until!("the proof", person.call(GetPublication).await?.published.is_some_and(has_proof).then_some(()));
    story.end(PERSON, person).await;

    let school = story.begin(ORGANISATION).await;
    arrives!(story, "its proof in a profile", {
        let found = school.search().search(Query::new("python")).await?.results;
        found.iter().flat_map(|one| &one.proofs).any(|proof| proof.state == Verification::Verified)
    });
    assert_eq!(school.issuer().pickups(&Default::default()).await?.total, 1);
    story.end(ORGANISATION, school).await;

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
    }
    Ok(())
}
