//! A workspace as part of its hub: what its jobs find, and how much work its jobs and messages cause. All people are samples.

use std::io::Read;

use knackmesh::{
    client::hiring::{Contact, JobDraft, SavedJob, Selection, Stage, Support},
    node::{now, skill_named},
};
use knackmesh_protocol::{
    hub::{moderation::Measure, series::Tombstones, signing::Plan},
    id::NodeId,
    key::SecretKey,
    limits::{HUB_GATEWAY_BURST, LEASE_MAX_MS, SAVED_JOB_MATCHES_MAX},
    skill::{Level, SkillId},
    summary::{Content, Terms},
};
use tokio::time::sleep;
use tracing_subscriber::util::SubscriberInitExt;

use super::*;
use knackmesh_node::api::hiring::RateCandidates;

const MINUTE: Duration = Duration::from_secs(60);
/// The job requires the first, and prefers the others.
const SKILLS: [&str; 3] = ["operate forklift", "first aid", "carry out wound care"];

/// The counts that the nodes on this thread log.
struct Work(fs::File);

impl Work {
    /// The sum of a field since the last call.
    fn take(&mut self, field: &str) -> usize {
        let mut log = String::new();
        self.0.read_to_string(&mut log).expect("a log");
        log.split_whitespace()
            .filter_map(|word| word.strip_prefix(field)?.strip_prefix('=')?.parse::<usize>().ok())
            .sum()
    }
}

fn counting(test: impl AsyncFnOnce(Hosted, Work) -> Result<(), Error>) {
    let file = tempfile::NamedTempFile::new().expect("a file");
    let subscribe = || {
        let filter = "knackmesh_node::hiring=debug,knackmesh_node::hub::node::exchange=trace";
        let writer = Arc::new(file.reopen().expect("opened"));
        tracing_subscriber::fmt().with_env_filter(filter).with_ansi(false).with_writer(writer).set_default()
    };
    // With a single subscriber, `tracing` lets the thread of another test disable an event for all.
    let _outer = subscribe();
    let _inner = subscribe();
    let work = Work(file.reopen().expect("opened"));
    world::block_on(async { test(Hosted::new().await?, work).await }).expect("no error");
}

fn key(member: u16) -> SecretKey {
    SecretKey::from_seed(*blake3::hash(&member.to_le_bytes()).as_bytes())
}

fn skills() -> impl Iterator<Item = SkillId> {
    SKILLS.into_iter().map(|name| skill_named(name, &Vocabulary::standard()).expect("a skill"))
}

struct Hosted {
    hub: Party,
    operator: Client,
    id: String,
    running: Running,
    workspace: Client,
}

impl Hosted {
    async fn new() -> Result<Hosted, Error> {
        let hub = Party::hub(None).await;
        let id = workspaces::found(&hub).await?;
        let (running, workspace) = workspaces::start(&hub, &id).await?;
        Ok(Hosted { operator: hub.client(), hub, id, running, workspace })
    }

    async fn restart(mut self, bootstrap: Option<String>) -> Result<Hosted, Error> {
        self.running.stop().await?;
        self.hub.stop().await;
        self.hub.start(ANY_PORT, bootstrap).await;
        (self.running, self.workspace) = workspaces::start(&self.hub, &self.id).await?;
        Ok(self)
    }

    /// Each member has an address, and so rate limits, of its own.
    async fn order(&self, member: u16, action: impl FnOnce(&NodeId) -> Action) -> Result<(), Error> {
        let [high, low] = member.to_be_bytes();
        let ask = async |request: Request| {
            let bytes =
                self.operator.hub().answer(&wire::encode(&request), [127, high, low, 1].into()).await?;
            Ok::<Response, Error>(wire::decode(&bytes, MESSAGE_BYTES_MAX).expect("a response"))
        };
        let Response::Info(info) = ask(Request::Info).await? else { panic!("no description") };
        let action = action(&info.address.node);
        let order = Order::sign(&key(member), info.address.node, info.challenge, action).expect("an order");
        match ask(Request::Order(order)).await? {
            Response::Denied(denial) => Err(denial.into()),
            _ => Ok(()),
        }
    }

    /// Publishes a profile with so many of the job's skills.
    async fn publish(&self, member: u16, count: usize) -> Result<(), Error> {
        let (view, vocabulary) = (key(member), Vocabulary::standard());
        let claims = Vec::from_iter(skills().take(count).map(|skill| (skill, Level::MAX)));
        let (content, _) =
            Content::draft(&[], &claims, Terms::default(), &vocabulary, &view).expect("a draft");
        self.order(member, |_| Action::Open { code: String::new(), node: NodeId::of(&view.public()) })
            .await?;
        let deposit = |hub: &NodeId| {
            let plan = Plan::new(content, vec![hub.clone()], now().plus_ms(LEASE_MAX_MS / 3));
            let mut series = plan.sign(&view, now()).expect("a series");
            Action::Deposit {
                leases: series.leases.remove(0),
                tombstones: series.tombstones,
                standby_for: None,
                standby: None,
                partners: false,
                hidden: None,
                card: None,
            }
        };
        self.order(member, deposit).await
    }

    async fn save_job(&self) -> Result<SavedJob, Error> {
        sleep(MINUTE).await;
        let mut advert = Advert {
            title: "Driver".to_owned(),
            required: skills().map(Advert::need).collect(),
            ..Advert::default()
        };
        advert.preferred = advert.required.split_off(1);
        self.workspace.hiring().save(JobDraft::new(advert)).await
    }

    /// The pseudonyms of the first job's matches.
    async fn matches(&self) -> Result<BTreeSet<String>, Error> {
        let mut all = Selection::of(Stage::Matches);
        all.most = SAVED_JOB_MATCHES_MAX;
        let page = self.workspace.hiring().candidates(1, &all).await?;
        Ok(page.candidates.into_iter().map(|one| one.view).collect())
    }

    async fn requests(&self) -> Result<u64, Error> {
        Ok(self.operator.hub().status().await?.requests)
    }
}

fn views(members: impl IntoIterator<Item = u16>) -> BTreeSet<String> {
    members.into_iter().map(|member| key(member).public().to_string()).collect()
}

#[test]
#[virtual_time]
fn a_job_has_its_best_thousand_and_scores_only_news() {
    counting(async |mut hosted, mut work| {
        for (members, count) in [(0..1000, 3), (1000..1001, 2), (1001..1010, 1)] {
            for member in members {
                hosted.publish(member, count).await?;
            }
        }
        let job = hosted.save_job().await?;
        assert_eq!((job.partial, job.has_more, work.take("scored")), (false, true, 1010));
        assert_eq!(&hosted.matches().await? ^ &views(0..1000), views([]));

        hosted.workspace.hiring().search(1).await?;
        sleep(MINUTE).await;
        hosted = hosted.restart(None).await?;
        sleep(40 * MINUTE).await;
        assert!(hosted.workspace.hiring().job(1).await?.searched > job.searched);
        assert_eq!(work.take("job"), 0, "the index is not even queried");

        for member in [0, 1] {
            let tombstones =
                Tombstones::sign(&key(member), now().unix_ms(), now(), now().plus_ms(LEASE_MAX_MS));
            hosted.order(member, |_| Action::Withdraw(tombstones)).await?;
        }
        hosted.publish(2000, 3).await?;
        sleep(16 * MINUTE).await;
        assert_eq!(&hosted.matches().await? ^ &views(2..=1000), views([2000]));
        assert!((2..=3).contains(&work.take("scored")), "the newcomer, and those who move up");

        let mut partner = Party::hub(None).await;
        partner.stop().await;
        hosted = hosted.restart(partner.address).await?;
        sleep(MINUTE).await;
        let job = hosted.workspace.hiring().search(1).await?;
        assert_eq!(
            (job.partial, job.counts.matches, work.take("scored")),
            (true, 1000, 0),
            "a hub that is cut off"
        );

        hosted.operator.hub().remove(key(2).public()).await?;
        sleep(16 * MINUTE).await;
        assert_eq!(&hosted.matches().await? & &views([2, 3]), views([3]));
        assert!(work.take("scored") >= 1000, "an erasure deletes the stored scores");
        Ok(())
    });
}

#[test]
#[virtual_time]
fn an_edit_a_rating_or_a_day_has_everybody_scored_again() {
    counting(async |hosted, mut work| {
        for member in 0..3 {
            hosted.publish(member, 3).await?;
        }
        hosted.save_job().await?;
        assert_eq!(work.take("scored"), 3);
        let hiring = hosted.workspace.hiring();
        let mut draft = hiring.draft(1).await?;
        draft.advert.preferred.pop();
        hiring.edit(1, draft).await?;
        assert_eq!(work.take("scored"), 3);
        hosted
            .workspace
            .call(RateCandidates {
                number: 1,
                people: Vec::from_iter(views([2])),
                fit: Some(knackmesh_node::api::search::feedback::Thumb::Up),
            })
            .await?;
        hiring.search(1).await?;
        assert_eq!(work.take("scored"), 3);
        sleep(world::DAY + 60 * MINUTE).await;
        assert_eq!(work.take("scored"), 3);
        Ok(())
    });
}

#[test]
#[virtual_time]
fn a_revocation_has_only_those_with_proofs_scored_again() {
    counting(async |hosted, mut work| {
        let (mut party, workspace) = (Party::new(), &hosted.workspace);
        party.start(ANY_PORT, None).await;
        party.join(hosted.hub.address.as_ref().expect("an address")).await;
        let mut certificate = Certificate::new("Sample Person", "person@example.org", "Forklift basics");
        (certificate.skills, certificate.level) = (vec![SKILLS[0].to_owned()], Some(Level::MAX));
        let (pickup, person) = (workspace.issuer().create_pickup(certificate).await?, party.client());
        person.wallet().collect(&pickup.code.expect("a code")).await?;
        sleep(5 * MINUTE).await;
        let publish = Publish { proofs_from: Some(vec!["all".to_owned()]), ..Publish::default() };
        assert_eq!(person.publication().publish(publish).await?.proofs, 1);
        hosted.publish(0, 3).await?;
        assert_eq!(hosted.save_job().await?.counts.matches, 2);
        party.stop().await;

        let mut verified = Selection::of(Stage::Matches);
        verified.filter.proof = Some(Support::Certificate);
        assert_eq!(workspace.hiring().candidates(1, &verified).await?.candidates.len(), 1);
        sleep(MINUTE).await;
        work.take("scored");
        workspace.issuer().revoke_pickup(pickup.row.number, None).await?;
        sleep(16 * MINUTE).await;
        assert!(workspace.hiring().candidates(1, &verified).await?.candidates.is_empty());
        assert_eq!(work.take("scored"), 1, "she alone");
        hosted.publish(1, 3).await?;
        sleep(16 * MINUTE).await;
        assert!(workspace.hiring().candidates(1, &verified).await?.candidates.is_empty());
        assert_eq!(work.take("scored"), 1, "the newcomer");
        Ok(())
    });
}

#[test]
#[virtual_time]
fn the_rate_limit_and_a_bar_apply_to_a_workspace() {
    counting(async |hosted, _| {
        hosted.publish(0, 3).await?;
        hosted.save_job().await?;
        sleep(MINUTE).await;
        let hiring = hosted.workspace.hiring();
        for search in 0..=HUB_GATEWAY_BURST {
            assert_eq!(hiring.search(1).await?.partial, search == HUB_GATEWAY_BURST);
        }
        sleep(MINUTE).await;
        assert!(!hiring.search(1).await?.partial);

        let did = hosted.workspace.home()?.keys()?.root.did();
        hosted.operator.console("Olga").decide(Measure::Bar(did), "Spam.", "", None).await?;
        hosted.publish(1, 3).await?;
        sleep(MINUTE).await;
        assert!(hiring.search(1).await?.partial);
        assert_eq!(hosted.matches().await?, views([0]));
        Ok(())
    });
}

#[test]
#[virtual_time]
fn a_message_and_a_screen_cost_the_same_among_many_conversations() {
    counting(async |hosted, mut work| {
        let (mut party, workspace) = (Party::new(), &hosted.workspace);
        party.start(ANY_PORT, None).await;
        party.join(hosted.hub.address.as_ref().expect("an address")).await;
        let (person, claim) = (
            party.client(),
            vec![(SKILLS[0].to_owned(), knackmesh_protocol::skill::Level::try_from(3).ok())],
        );
        person.wallet().profile(ProfileOrder::claiming(claim)).await?;
        person.publication().publish(Publish::default()).await?;
        hosted.save_job().await?;
        let contact =
            async |people| workspace.hiring().contact(1, Contact::new(Vec::from_iter(people))).await;
        let sent = contact(hosted.matches().await?).await?[0].number;
        let received = until!("the inquiry", about(&person, false, "Driver").await?);
        person.inquiry().reply(received, reply(b"Sample CV.")).await?;

        let mut costs = Vec::new();
        for others in [0..1, 1..20] {
            for member in others.clone() {
                hosted.publish(member, 3).await?;
            }
            sleep(MINUTE).await;
            workspace.hiring().search(1).await?;
            contact(views(others.clone())).await?;
            party.stop().await;
            sleep(180 * MINUTE).await;

            let before = hosted.requests().await?;
            workspace.hub().start_fetching().await;
            sleep(MINUTE).await;
            assert_eq!(hosted.requests().await?, before, "a screen asks the hub nothing");

            party.start(ANY_PORT, None).await;
            sleep(MINUTE / 3).await;
            let (before, _, text) = (hosted.requests().await?, work.take("routes"), format!("{others:?}"));
            workspace.hub().start_fetching().await;
            person.inquiry().write(received, &text).await?;
            sleep(Duration::from_secs(1)).await;
            assert!(has_letter(workspace, sent, &text).await?);
            costs.push((hosted.requests().await? - before, work.take("routes")));
        }
        assert_eq!(costs[0], costs[1]);
        assert_eq!(costs[1].1, 2, "its route is read before and after the fetch");
        Ok(())
    });
}
