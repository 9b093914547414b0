//! Postings and adverts through a hub, read while their employer's node is stopped. All nodes run in this process.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use knackmesh::{
    Client,
    api::Code,
    client::{
        hub::UseHub,
        inquiry::OrganisationProfile,
        jobs::{Advert, HostingState, OwnPosting},
    },
    hub_settings::HubSettings,
    node::Running,
};
use knackmesh_protocol::key::PublicKey;
use tempfile::TempDir;

const ANY_PORT: &str = "/ip4/127.0.0.1/tcp/0";

struct Party {
    dir: TempDir,
    client: Client,
    node: Option<Running>,
}

impl Party {
    fn new() -> Self {
        let dir = TempDir::new().expect("a folder");
        Party { client: Client::init(dir.path().join("home")).expect("a home"), dir, node: None }
    }

    async fn employer() -> Self {
        let (party, mut profile) = (Party::new(), OrganisationProfile::default());
        (profile.name, profile.contact) = ("Sample Inn".to_owned(), "jobs@example.org".to_owned());
        party.client.inquiry().set_organisation(profile).await.expect("named");
        party
    }

    /// A running hub, and its address.
    async fn hub() -> (Self, String) {
        let mut hub = Party::new();
        hub.client.hub().serve(&HubSettings::default()).await.expect("a hub");
        hub.start(&crate::harness::machine::reserved_address(), None).await;
        let status = hub.client.hub().status().await.expect("a status");
        let listen = &hub.node.as_ref().expect("running").listen[0];
        let address = format!("{}/p2p/{}", listen.split("/p2p/").next().expect("an address"), status.peer_id);
        (hub, address)
    }

    async fn start(&mut self, listen: &str, bootstrap: Option<&str>) {
        let mut config = self.client.home().expect("a home").config().expect("settings");
        config.listen = vec![listen.split("/p2p/").next().expect("an address").to_owned()];
        (config.bootstrap, config.network.upnp) = (bootstrap.map(str::to_owned).into_iter().collect(), false);
        self.node = Some(self.client.run(&config).await.expect("a node"));
    }

    async fn stop(&mut self) {
        self.node.take().expect("running").stop().await.expect("stopped");
    }

    async fn join(&self, hub: &str) {
        let joined = self.client.hub().use_hub(&UseHub::new(hub)).await.expect("joined");
        assert!(joined.problems.is_empty(), "{:?}", joined.problems);
    }

    async fn post(&self, title: &str, text: &str) -> OwnPosting {
        let mut advert = Advert::default();
        (advert.title, advert.text) = (title.to_owned(), text.to_owned());
        advert.required = vec![Advert::need("urn:knackmesh:onet:43232402:rust".parse().expect("a skill"))];
        self.client.jobs().post_advert(&advert, None).await.expect("posted")
    }

    async fn state(&self) -> Option<HostingState> {
        Some(self.client.jobs().own_postings().await.expect("postings").pop()?.hub?.state)
    }

    async fn reads(&self, posting: PublicKey, text: &str) {
        until(text, async || {
            self.client.jobs().posted_advert(posting).await.is_ok_and(|advert| advert.text == text)
        })
        .await;
    }

    async fn misses(&self, posting: PublicKey) {
        let is_closed = async || {
            self.client
                .jobs()
                .posted_advert(posting)
                .await
                .is_err_and(|error| error.code == Code::POSTING_CLOSED)
        };
        until("the posting is gone", is_closed).await;
    }
}

async fn until(what: &str, holds: impl AsyncFn() -> bool) {
    let end = Instant::now() + Duration::from_secs(90);
    while !holds().await {
        assert!(Instant::now() < end, "waited in vain: {what}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

fn copy_store(from: &Path, to: &Path) {
    for name in ["own.db", "own.db-wal"] {
        let _ = std::fs::remove_file(to.join(name));
        let _ = std::fs::copy(from.join(name), to.join(name));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_members_posting_is_read_edited_and_withdrawn_while_her_node_is_stopped() {
    let ((mut hub, address), mut employer, mut reader) =
        (Party::hub().await, Party::employer().await, Party::new());
    let before = employer.post("Cook", "Posted before joining.").await;
    assert_eq!(before.hub, None);
    employer.join(&address).await;
    assert_eq!(employer.state().await, Some(HostingState::Hosted));
    reader.start(ANY_PORT, Some(&address)).await;
    reader.reads(before.key, "Posted before joining.").await;

    hub.stop().await;
    copy_store(&hub.dir.path().join("home"), hub.dir.path());
    let edited = employer.post("Cook", "Edited.").await.hub.expect("a hub");
    assert_eq!(edited.state, HostingState::Waiting);
    assert_eq!(edited.error().map(|error| error.code), Some(Code::POSTING_NOT_HOSTED));
    hub.start(&address, None).await;
    employer.start(ANY_PORT, None).await;
    until("the edit is hosted", async || employer.state().await == Some(HostingState::Hosted)).await;
    employer.stop().await;
    reader.stop().await;
    reader.start(ANY_PORT, Some(&address)).await;
    reader.reads(before.key, "Edited.").await;

    employer.client.jobs().withdraw_posting(before.key).await.expect("withdrawn");
    assert!(employer.client.jobs().unconfirmed_withdrawals().await.expect("a list").is_empty());
    reader.misses(before.key).await;
    let second = employer.post("Waiter", "Posted after the backup.").await;

    // The hub returns to the time before the edit, and nobody reminds it.
    reader.stop().await;
    hub.stop().await;
    copy_store(hub.dir.path(), &hub.dir.path().join("home"));
    std::fs::remove_dir_all(hub.dir.path().join("home/network")).expect("removed");
    hub.start(&address, None).await;
    employer.start(ANY_PORT, None).await;
    until("the hub has caught up", async || {
        let hosted = hub.client.hub().hosted_postings().await.expect("a list");
        hosted.iter().map(|row| row.key).eq([second.key])
    })
    .await;
    employer.stop().await;
    let mut member = Party::new();
    member.join(&address).await;
    member.start(ANY_PORT, None).await;
    member.reads(second.key, "Posted after the backup.").await;
    member.misses(before.key).await;

    hub.stop().await;
    employer.client.jobs().withdraw_posting(second.key).await.expect("withdrawn");
    assert_eq!(employer.client.jobs().unconfirmed_withdrawals().await.expect("a list"), ["Waiter"]);
    member.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_hub_keeps_the_adverts_of_a_stranger_and_of_an_employer_who_joined() {
    let ((mut hub, address), mut stranger, joined) =
        (Party::hub().await, Party::employer().await, Party::employer().await);
    let invitation = hub.client.hub().invite(1, Duration::from_secs(600), true).await.expect("a code");
    joined.client.hub().join(&format!("{address}#{}", invitation.code)).await.expect("joined");
    let hosted = joined.post("Waiter", "We need a waiter.").await;
    assert_eq!(hosted.hub.map(|hub| (hub.state, hub.is_required)), Some((HostingState::Hosted, false)));

    let cached = stranger.post("Koch", "Wir suchen einen Koch.").await;
    stranger.start(ANY_PORT, Some(&address)).await;
    let is_cached = async || {
        let files = ["own.db", "own.db-wal"]
            .map(|name| crate::harness::records::decrypted(hub.dir.path().join("home").join(name)));
        files.iter().flatten().any(|bytes| bytes.windows(10).any(|window| window == b"Wir suchen"))
    };
    until("the hub has fetched the advert", is_cached).await;
    stranger.stop().await;

    let (mut member, mut outsider) = (Party::new(), Party::new());
    member.join(&address).await;
    member.start(ANY_PORT, None).await;
    outsider.start(ANY_PORT, Some(&address)).await;
    for reader in [&mut member, &mut outsider] {
        reader.reads(cached.key, "Wir suchen einen Koch.").await;
        reader.reads(hosted.key, "We need a waiter.").await;
        reader.stop().await;
    }
    hub.stop().await;
}
