//! The delivery table: every operation between two parties, in every arrangement of hubs, asserted at its receiver.
//!
//! An organisation and a person, both sample data, take turns; their nodes never run together. Each row must arrive in the turn
//! that the manual promises. All nodes run in this process, in virtual time. The first column of each story runs on real sockets.

use std::{
    collections::BTreeSet,
    fs,
    net::{Ipv4Addr, TcpListener},
    sync::{Arc, Mutex},
    time::Duration,
};

use axum::{
    Router,
    body::Bytes,
    extract::Path,
    routing::{get, post},
};
use futures::FutureExt;
use knackmesh::{
    Client,
    api::{Code, Error, InquiryState, InviteOrder, ProfileOrder},
    client::{
        hub::UseHub,
        inquiry::{Acceptance, ApplicationStatus, Attachment, OrganisationProfile, Proposal},
        issuer::{Certificate, CollectionState, PickupState},
        jobs::{Advert, ApplicationState, GainLine, Input, OfferFile, OfferLine},
        publication::Publish,
        search::Query,
        wallet::ProfileEdit,
    },
    hub_settings::HubSettings,
    node::Running,
};
use knackmesh_protocol::{
    hub::request::{Action, Order, Request, Response},
    interview::Step,
    limits::MESSAGE_BYTES_MAX,
    role::Cost,
    team::State,
    vocabulary::Vocabulary,
    wire,
};
use tempfile::TempDir;
use tokio::time::Instant;

use self::party::{Party, about, choose_everybody, has_letter, reply};
use crate::harness::{records::decrypted, world};
use knackmesh_node::api::{
    inquiry::{AgreeToExtension, GetCv, GetStandings, RequestExtension, Track},
    publication::ListDeletions,
};

const ROWS: [&str; 35] = [
    "job posting",
    "course posting",
    "advert",
    "withdrawn posting",
    "profile",
    "introduction",
    "withdrawn profile",
    "inquiry",
    "acceptance with CV",
    "decline",
    "employer's message",
    "holder's message",
    "interview proposal",
    "accepted interview",
    "cancelled interview",
    "last message",
    "decision",
    "request to extend",
    "agreement to extend",
    "erasure request",
    "signed deletion",
    "application",
    "claim of a certificate",
    "certificate",
    "contract",
    "application for a seat",
    "assignment",
    "end of the work",
    "agreement",
    "outcome badge",
    "copies of an outcome badge",
    "survey consent",
    "end of a survey consent",
    "answer to an application",
    "message to an applicant",
];

const ANY_PORT: &str = "/ip4/127.0.0.1/tcp/0";
const PHRASE: &str = "insecure passphrase for tests";
const INTRODUCTION: &str = "I like small programs.";
const ADVERT: &str = "We need somebody who writes Rust.";

/// Waits until an expression has a value. An error in it counts as not yet.
macro_rules! until {
    ($what:expr, $value:expr) => {{
        let (began, patience) = (Instant::now(), Duration::from_secs(120));
        loop {
            let result = async { Ok::<_, Error>($value) }.await;
            match result {
                Ok(Some(value)) => break value,
                other => {
                    assert!(began.elapsed() < patience, "waited in vain for: {}; {:?}", $what, other.err())
                }
            }
            tokio::time::sleep(Duration::from_millis(100) + began.elapsed() / 4).await;
        }
    }};
}

/// Waits until a row has arrived.
macro_rules! arrives {
    ($story:expr, $row:expr, $has_arrived:expr) => {{
        until!($row, $has_arrived.then_some(()));
        $story.seen.insert($row);
    }};
}

mod associations;
mod badges;
mod calls;
mod enrolments;
mod expiries;
mod hosted_costs;
mod index_hubs;
mod links;
mod moves;
mod party;
mod profiles;
mod proofs;
mod renewals;
mod staff_maps;
mod unlinkability;
mod vaults;
mod versions;
mod workspaces;

#[derive(Clone, Copy, PartialEq)]
enum Column {
    /// Only the person is a member.
    OrganisationWithoutHub,
    /// Only the organisation is.
    PersonWithoutHub,
    BothMembers,
    TwoHubs,
    HttpsOnly,
    /// After every turn the hub is restored from a backup that has nothing but the two mailboxes, without its log.
    Restored,
    /// The same with its log of endings.
    Replayed,
    /// After every turn the hub is restored from its journal.
    Journaled,
}

const ORGANISATION: usize = 0;
const PERSON: usize = 1;

struct Story {
    column: Column,
    hubs: Vec<Party>,
    parties: [Party; 2],
    seen: BTreeSet<&'static str>,
}

impl Story {
    async fn new(column: Column) -> Story {
        Story::with_sites(column, column == Column::HttpsOnly).await
    }

    /// The person's hub confirms the organisation, if that is its member. Otherwise she publishes for everybody.
    async fn with_sites(column: Column, has_sites: bool) -> Story {
        let is_open = matches!(column, Column::OrganisationWithoutHub | Column::TwoHubs);
        Story::of(column, has_sites, is_open).await
    }

    /// The person publishes for everybody, and no hub has confirmed the organisation.
    async fn open(column: Column) -> Story {
        Story::of(column, column == Column::HttpsOnly, true).await
    }

    async fn of(column: Column, has_sites: bool, is_open: bool) -> Story {
        let mut hubs = vec![Party::hub_with(None, column == Column::Journaled).await];
        let address = hubs[0].address.clone().expect("an address");
        let mut parties = [Party::new(), Party::new()];
        let first = if has_sites { hubs[0].url_alone().await } else { address.clone() };
        for (who, party) in parties.iter_mut().enumerate() {
            match (column, who) {
                (Column::OrganisationWithoutHub, ORGANISATION) | (Column::PersonWithoutHub, PERSON) => {
                    party.address = Some(address.clone());
                }
                (Column::TwoHubs, PERSON) => {
                    hubs.push(Party::hub(Some(address.clone())).await);
                    let second = hubs[1].address.clone().expect("an address");
                    party.join(&if has_sites { hubs[1].url_alone().await } else { second }).await;
                }
                _ => party.join(&first).await,
            }
        }
        if is_open {
            choose_everybody(&parties[PERSON].client()).await.expect("chosen");
        } else if column != Column::PersonWithoutHub {
            hubs[0].confirm(&parties[ORGANISATION].client()).await.expect("confirmed");
        }
        if matches!(column, Column::Restored | Column::Replayed) {
            let backup = hubs[0].dir.path().join("hub.age");
            hubs[0].client().admin().backup(backup, PHRASE).await.expect("a backup");
        }
        Story { column, hubs, parties, seen: BTreeSet::new() }
    }

    async fn begin(&mut self, who: usize) -> Client {
        assert!(self.parties.iter().all(|party| party.node.is_none()), "they are never online together");
        let party = &mut self.parties[who];
        party.start(ANY_PORT, party.address.clone()).await;
        let client = party.client();
        if party.address.is_some() {
            until!("a connection", (client.admin().status().await?.peers > 0).then_some(()));
        }
        client
    }

    /// Ends a turn once the hubs have all that the party wrote, and the party all that they kept.
    async fn end(&mut self, who: usize, client: Client) {
        until!("the end of a turn", self.is_settled(who, &client).await?.then_some(()));
        drop(client);
        self.parties[who].stop().await;
        self.catch_up(who).await;
        if matches!(self.column, Column::Restored | Column::Replayed | Column::Journaled) {
            let hub = &mut self.hubs[0];
            hub.stop().await;
            let (home, address) = (hub.dir.path().join("home"), hub.address.clone().expect("an address"));
            fs::remove_dir_all(&home).expect("removed");
            let empty = Client::lazy(&knackmesh::home::Home::find(Some(home)).expect("a path"), |_| {});
            if self.column == Column::Journaled {
                let report = empty.admin().restore(hub.dir.path().join("replica"), PHRASE).await;
                assert!(report.expect("restored").journal_until.is_some());
            } else {
                let (backup, has_log) = (hub.dir.path().join("hub.age"), self.column == Column::Replayed);
                let report = empty
                    .admin()
                    .restore_as(
                        &backup,
                        PHRASE,
                        knackmesh_client::admin::HubRestore::new(None, false, !has_log),
                    )
                    .await;
                assert_eq!(report.expect("restored").log_until.is_some(), has_log);
            }
            drop(empty);
            let client = hub.client();
            let mut config = client.home().expect("a home").config().expect("settings");
            config.listen = vec![address.split("/p2p/").next().expect("an address").to_owned()];
            hub.node = Some(Box::pin(client.run(&config)).await.expect("a node"));
            if self.column == Column::Journaled {
                return;
            }
            // The other one repeats what was not answered, and this one what it has written and answered.
            self.catch_up(1 - who).await;
            self.catch_up(who).await;
        }
    }

    async fn catch_up(&self, who: usize) {
        let own = self.parties[who].client();
        for home in own.home().expect("a home").profiles().expect("profiles") {
            let (client, mut troubles) = (Client::lazy(&home, |_| {}), Vec::new());
            until!(format!("catching up: {troubles:?}"), {
                troubles = Box::pin(client.hub().catch_up()).await?;
                troubles.is_empty().then_some(())
            });
        }
    }

    async fn is_settled(&self, who: usize, client: &Client) -> Result<bool, Error> {
        let is_carried = Box::pin(client.hub().carry_now()).await.is_empty();
        // It gives up silently after two seconds.
        let is_fetched =
            tokio::time::timeout(Duration::from_millis(1500), client.hub().fetch_soon()).await.is_ok();
        let rows = [client.inquiry().list(false).await?, client.inquiry().list(true).await?].concat();
        let tracked = client.call(Track(rows.iter().map(|row| row.number).collect())).await?;
        let is_queued = serde_json::to_string(&tracked).expect("JSON").contains("\"queued\"");
        let is_served = self.parties[who].address.is_none() || self.hubs[0].has_nothing_for(client).await?;
        Ok(is_carried && is_fetched && !is_queued && is_served)
    }
}

async fn everything_arrives(column: Column) -> Result<(), Error> {
    let (mut story, vocabulary) = (Box::pin(Story::new(column)).await, Vocabulary::standard());
    // Of three parts.
    let cv = "Sample CV. ".repeat(30_000).into_bytes();
    let level = knackmesh_protocol::skill::Level::try_from(3).expect("a level");

    let organisation = story.begin(ORGANISATION).await;
    let did = organisation.admin().status().await?.did;
    let mut profile = OrganisationProfile::default();
    (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
    organisation.inquiry().set_organisation(profile).await?;
    let mut advert = Advert::default();
    (advert.title, advert.text) = ("Developer".to_owned(), ADVERT.to_owned());
    advert.required = vec![Advert::need("urn:knackmesh:onet:43232402:rust".parse().expect("a skill"))];
    let job = organisation.jobs().post_advert(&advert, None).await?.key;
    let course = OfferLine {
        group: None,
        title: "Sample course".to_owned(),
        provider: None,
        gains: vec![GainLine { skill: "rust".to_owned(), label: None, level, guessed: false }],
        needs: Vec::new(),
        cost: Cost { amount: 100, currency: "EUR".parse().expect("a currency") },
        days: 1,
        terms: Default::default(),
        register: None,
    };
    organisation
        .jobs()
        .post_courses_until(OfferFile { offers: vec![course] }, None, None, &vocabulary)
        .await?;
    let mut certificate = Certificate::new("Sample Person", "person@example.org", "Rust basics");
    (certificate.skills, certificate.level) = (vec!["rust".to_owned()], Some(level));
    let pickup = organisation.issuer().create_pickup(certificate).await?;
    let contract = format!(
        "title = 'Sample project'\nends = '30days'\nissuers = ['{did}']\n\
         [[seats]]\nname = 'lead'\nneeds = ['rust=3']\ngains = ['kubernetes=4']"
    );
    let contract = Input::new("project.toml", contract.as_bytes())?;
    let invitation = organisation.team().propose_from(&contract, &vocabulary, |_| {}).await?.invitation;
    let staff = || did.parse().expect("a DID");
    let survey = organisation.workforce().survey(staff(), None).await?.invitation;
    if column == Column::OrganisationWithoutHub {
        let files = ["own.db", "own.db-wal"].map(|name| story.hubs[0].dir.path().join("home").join(name));
        let has_it = |bytes: Vec<u8>| bytes.windows(ADVERT.len()).any(|window| window == ADVERT.as_bytes());
        until!("the hub's copy", files.iter().any(|file| decrypted(file).is_ok_and(has_it)).then_some(()));
        until!(
            "the hub's postings",
            (story.hubs[0].client().jobs().postings(0, 9).await?.len() == 2).then_some(())
        );
    }
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    person.wallet().profile(ProfileOrder::claiming(vec![("rust".to_owned(), level)])).await?;
    let edit = ProfileEdit { introduction: Some(INTRODUCTION.to_owned()), ..ProfileEdit::default() };
    person.wallet().edit_profile(edit, &|_| {}).await?;
    person.publication().publish(Publish::default()).await?;
    arrives!(
        story,
        "job posting",
        person.jobs().list(None, &vocabulary).await?.iter().any(|row| row.key == job)
    );
    arrives!(
        story,
        "course posting",
        format!("{:?}", person.jobs().postings(0, 9).await?).contains("Sample course")
    );
    arrives!(story, "advert", person.jobs().posted_advert(job).await?.text == ADVERT);
    person.jobs().send_application(job, reply(&cv), None).await?;
    until!("the application at the hub", person.jobs().applications().await?[0].at_hub.then_some(()));
    assert!(person.wallet().collect(&pickup.code.expect("a code")).await?.at_hub);
    for text in [&invitation, &survey] {
        person.hub().note_invitation(text).await?;
    }
    person.team().follow(invitation.parse().expect("an invitation")).await?;
    person.workforce().join(survey.parse().expect("an invitation"), 86_400_000, Vec::new()).await?;
    if column == Column::PersonWithoutHub {
        until!(
            "the hub's summary",
            (*story.hubs[0].node.as_ref().expect("running").summaries.borrow() > 0).then_some(())
        );
    }
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, "profile", organisation.search().search(Query::new("rust")).await?.results.len() == 1);
    let found = organisation.search().search(Query::new("rust")).await?.results;
    arrives!(story, "introduction", found[0].introduction.text() == INTRODUCTION);
    for role in ["Engineer", "Tester"] {
        organisation
            .inquiry()
            .send(InviteOrder { ranks: vec![1], ..InviteOrder::new(role, "jobs@example.org") })
            .await?;
    }
    let state =
        async |client: &Client| client.issuer().pickup_row(pickup.row.number).await.map(|row| row.state);
    arrives!(story, "claim of a certificate", state(&organisation).await? == PickupState::Collected);
    arrives!(story, "survey consent", organisation.workforce().survey(staff(), None).await?.people == 1);
    // She has been online once.
    let applied = until!("application", organisation.jobs().applicants(Some(job)).await?.pop()).inquiry;
    arrives!(story, "application", organisation.call(GetCv { number: applied }).await?.bytes == cv);
    assert_eq!(
        organisation.call(GetStandings { numbers: vec![applied] }).await?[0].name.as_deref(),
        Some("Sample Person")
    );
    organisation.inquiry().write(applied, "Thank you for applying").await?;
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(
        story,
        "certificate",
        person.wallet().collections().await?[0].state == CollectionState::Collected
    );
    arrives!(
        story,
        "answer to an application",
        person.jobs().applications().await?[0].state == ApplicationState::Sent
    );
    arrives!(story, "contract", person.team().status("").await?.row.title == "Sample project");
    let received = until!("inquiry", about(&person, false, "Engineer").await?);
    let unwanted = until!("inquiry", about(&person, false, "Tester").await?);
    story.seen.insert("inquiry");
    person.inquiry().reply(received, reply(&cv)).await?;
    person.inquiry().decline(unwanted, Some("No, thanks")).await?;
    person.team().join("", "lead").await?;
    person.workforce().leave(None).await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    let sent = until!("a sent inquiry", about(&organisation, true, "Engineer").await?);
    let declined = until!("a sent inquiry", about(&organisation, true, "Tester").await?);
    arrives!(story, "acceptance with CV", organisation.call(GetCv { number: sent }).await?.bytes == cv);
    arrives!(
        story,
        "decline",
        organisation.inquiry().show(declined, true).await?.row.state == InquiryState::Declined
    );
    assert_eq!(organisation.jobs().applicants(Some(job)).await?.len(), 1);
    arrives!(
        story,
        "end of a survey consent",
        organisation.workforce().survey(staff(), None).await?.people == 0
    );
    arrives!(
        story,
        "application for a seat",
        organisation.team().status("").await?.places[0].applicants.len() == 1
    );
    organisation.team().assign("", Vec::new()).await?;
    organisation.team().finish("").await?;
    organisation.inquiry().write(sent, "Tuesday?").await?;
    organisation.call(RequestExtension { number: sent, until: None }).await?;
    let mut proposal = Proposal::at("2099-01-13 10:00+01:00")?;
    proposal.place = "Sample Street".to_owned();
    organisation.inquiry().propose_interview(sent, proposal).await?;
    let interview_is = async |client: &Client, number, state| {
        let interview = client.inquiry().interview(number).await?;
        Ok::<_, Error>(interview.is_some_and(|one| one.state == state && one.place == "Sample Street"))
    };
    organisation.inquiry().end_with(applied, Some("The job is taken")).await?;
    organisation.jobs().withdraw_posting(job).await?;
    if column == Column::OrganisationWithoutHub {
        until!(
            "the hub's postings",
            (story.hubs[0].client().jobs().postings(0, 9).await?.len() == 1).then_some(())
        );
    }
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let application = until!("the application", about(&person, false, "Developer").await?);
    arrives!(story, "employer's message", has_letter(&person, received, "Tuesday?").await?);
    arrives!(
        story,
        "message to an applicant",
        has_letter(&person, application, "Thank you for applying").await?
    );
    arrives!(story, "last message", has_letter(&person, application, "The job is taken").await?);
    arrives!(
        story,
        "decision",
        person.jobs().applications().await?[0].status == Some(ApplicationStatus::NotSelected)
    );
    let day = until!(
        "request to extend",
        person.inquiry().retention(received).await?.and_then(|one| one.requested)
    );
    story.seen.insert("request to extend");
    person.call(AgreeToExtension { number: received, until: day }).await?;
    arrives!(story, "assignment", person.team().status("").await?.places[0].member.is_some());
    arrives!(story, "end of the work", person.team().status("").await?.finished);
    let is_closed = |error: Error| error.code == Code::POSTING_CLOSED;
    arrives!(story, "withdrawn posting", person.jobs().posted_advert(job).await.is_err_and(is_closed));
    person.team().agree("").await?;
    arrives!(story, "interview proposal", interview_is(&person, received, Step::Proposed).await?);
    person.inquiry().accept_interview(received, 1, "").await?;
    person.inquiry().write(received, "Friday").await?;
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(story, "holder's message", has_letter(&organisation, sent, "Friday").await?);
    arrives!(story, "accepted interview", interview_is(&organisation, sent, Step::Accepted).await?);
    arrives!(
        story,
        "agreement to extend",
        organisation.inquiry().retention(sent).await?.is_some_and(|one| one.day() == day)
    );
    organisation.inquiry().cancel_interview(sent, 1, "").await?;
    arrives!(story, "agreement", organisation.team().status("").await?.row.state == State::Complete);
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    arrives!(story, "cancelled interview", interview_is(&person, received, Step::Cancelled).await?);
    arrives!(story, "outcome badge", person.team().status("").await?.awarded.len() == 1);
    person.wallet().fetch_copies().await?;
    person.publication().withdraw().await?;
    assert!(!person.call(Track(vec![received])).await?.of(received).details.erasure_requested);
    person.publication().request_erasure(Some(did.clone())).await?;
    assert!(person.call(Track(vec![received])).await?.of(received).details.erasure_requested);
    story.end(PERSON, person).await;

    let organisation = story.begin(ORGANISATION).await;
    arrives!(
        story,
        "erasure request",
        organisation.call(GetStandings { numbers: vec![sent] }).await?[0].erased
    );
    assert!(organisation.call(GetCv { number: sent }).await.is_err());
    arrives!(
        story,
        "withdrawn profile",
        organisation.search().search(Query::new("rust")).await?.results.is_empty()
    );
    story.end(ORGANISATION, organisation).await;

    let person = story.begin(PERSON).await;
    let is_theirs = |to: &Option<String>| to.as_ref() == Some(&did);
    arrives!(
        story,
        "signed deletion",
        person.call(ListDeletions {}).await?.confirmed.iter().any(|row| is_theirs(&row.to))
    );
    let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
    let has_copies = |preview: knackmesh::api::PreviewReport| preview.content.proofs().len() == 2;
    arrives!(
        story,
        "copies of an outcome badge",
        has_copies(person.publication().preview(publish.clone()).await?)
    );
    drop(person);
    story.parties[PERSON].stop().await;

    assert_eq!(story.seen, BTreeSet::from(ROWS));
    for hub in &mut story.hubs {
        hub.stop().await;
        let stored = decrypted(hub.dir.path().join("home/own.db")).expect("the hub's store");
        for secret in
            ["Sample CV.", "Sample Person", "Sample project", "Rust basics", "Tuesday?", "Sample Street"]
        {
            assert!(
                !stored.windows(secret.len()).any(|window| window == secret.as_bytes()),
                "the hub has {secret}"
            );
        }
    }
    Ok(())
}

macro_rules! columns {
    ($story:path, $real:ident: $first:ident, $($name:ident: $column:ident,)*) => {
        #[test]
        fn $real() {
            let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build();
            let story = || runtime.expect("a runtime").block_on($story(Column::$first).boxed_local());
            world::on_large_stack(story).expect("no error");
        }
        $(
            #[test]
            fn $name() {
                world::run(|| world::block_on($story(Column::$column).boxed_local())).expect("no error");
            }
        )*
    };
}

mod resends;
mod successors;
mod teams;

columns! {
    associations::decisions_arrive,
    decisions_at_one_hub: BothMembers,
    decisions_over_https_only: HttpsOnly,
    decisions_at_a_hub_that_replays_its_log_after_every_turn: Replayed,
}

#[test]
fn referrals_between_two_hubs() {
    world::run(|| world::block_on(associations::referrals_arrive(Column::TwoHubs).boxed_local()))
        .expect("no error");
}

columns! {
    enrolments::results_arrive,
    enrolments_of_a_person_without_a_hub: PersonWithoutHub,
    enrolments_at_two_hubs: TwoHubs,
    enrolments_over_https_only: HttpsOnly,
    enrolments_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    index_hubs::members_arrive,
    an_index_hub_and_a_member_of_another_hub: TwoHubs,
    an_index_hub_and_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    links::links_arrive,
    links_at_one_hub: BothMembers,
    links_at_two_hubs: TwoHubs,
    links_at_a_hub_that_is_restored_from_its_journal: Journaled,
    links_at_a_hub_that_is_restored_after_every_turn: Restored,
    links_at_a_hub_that_replays_its_log_after_every_turn: Replayed,
}

columns! {
    profiles::profiles_arrive,
    profiles_and_an_organisation_without_a_hub: OrganisationWithoutHub,
    profiles_at_one_hub: BothMembers,
    profiles_at_two_hubs: TwoHubs,
    profiles_over_https_only: HttpsOnly,
    profiles_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    proofs::proofs_arrive,
    proofs_of_an_organisation_without_a_hub: OrganisationWithoutHub,
    proofs_of_a_person_without_a_hub: PersonWithoutHub,
    proofs_at_two_hubs: TwoHubs,
    proofs_over_https_only: HttpsOnly,
    proofs_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    versions::corrections_arrive,
    corrections_at_one_hub: BothMembers,
    corrections_for_a_person_without_a_hub: PersonWithoutHub,
    corrections_at_two_hubs: TwoHubs,
    corrections_over_https_only: HttpsOnly,
    corrections_at_a_hub_that_is_restored_after_every_turn: Restored,
    corrections_at_a_hub_that_replays_its_log_after_every_turn: Replayed,
}

columns! {
    renewals::renewals_arrive,
    renewals_at_one_hub: BothMembers,
    renewals_for_a_person_without_a_hub: PersonWithoutHub,
    renewals_at_two_hubs: TwoHubs,
    renewals_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    staff_maps::consents_arrive,
    staff_consents_at_one_hub: BothMembers,
    staff_consents_at_two_hubs: TwoHubs,
    staff_consents_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    vaults::a_move_arrives,
    a_move_and_an_organisation_without_a_hub: OrganisationWithoutHub,
    a_move_at_one_hub: BothMembers,
    a_move_at_two_hubs: TwoHubs,
    a_move_at_a_hub_that_is_restored_from_its_journal: Journaled,
    a_move_at_a_hub_that_is_restored_after_every_turn: Restored,
}

columns! {
    workspaces::hosted_work_arrives,
    a_workspace_and_a_member_of_its_hub: BothMembers,
    a_workspace_and_a_member_of_another_hub: TwoHubs,
}

columns! {
    unlinkability::nothing_is_shared,
    the_network_sees_nothing_that_two_profiles_share: HttpsOnly,
}

columns! {
    everything_arrives,
    never_online_together_and_the_organisation_has_no_hub: OrganisationWithoutHub,
    never_online_together_and_the_person_has_no_hub: PersonWithoutHub,
    both_are_members: BothMembers,
    both_are_members_of_different_hubs: TwoHubs,
    https_only: HttpsOnly,
    the_hub_is_restored_after_every_turn: Restored,
    the_hub_replays_its_log_after_every_turn: Replayed,
    the_hub_is_restored_from_its_journal_after_every_turn: Journaled,
}
