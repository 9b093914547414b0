//! A home of the delivery table, its node, and what it does in every story.

use super::*;
use knackmesh_node::api::{hub::GetReplica, share::GetHostedStatusList};
use knackmesh_protocol::hub::moderation::Measure;

pub(super) struct Party {
    pub dir: TempDir,
    pub node: Option<Running>,
    /// The multiaddress that a hub listens on, or by which somebody without a hub joins the network.
    pub address: Option<String>,
    /// The bodies of all requests to a hub's URL.
    pub heard: Arc<Mutex<Vec<Bytes>>>,
}

impl Party {
    pub fn new() -> Party {
        let dir = world::folder();
        Client::init(dir.path().join("home")).expect("a home");
        let party = Party { dir, node: None, address: None, heard: Arc::default() };
        let path = party.dir.path().join("home/config.toml");
        let settings =
            format!("listen = [\"{ANY_PORT}\"]\n[network]\nupnp = false\n[fetch]\nallow_loopback = true\n");
        fs::write(path, settings).expect("written");
        party
    }

    /// It opens the home only for as long as it lives.
    pub fn client(&self) -> Client {
        Client::open(self.dir.path().join("home")).expect("a home")
    }

    pub async fn start(&mut self, listen: &str, bootstrap: Option<String>) {
        let client = self.client();
        let mut config = client.home().expect("a home").config().expect("settings");
        (config.listen, config.bootstrap) = (vec![listen.to_owned()], Vec::from_iter(bootstrap));
        self.node = Some(Box::pin(client.run(&config)).await.expect("a node"));
    }

    pub async fn stop(&mut self) {
        self.node.take().expect("running").stop().await.expect("stopped");
    }

    pub async fn hub(bootstrap: Option<String>) -> Party {
        Party::hub_with(bootstrap, false).await
    }

    pub async fn hub_with(bootstrap: Option<String>, has_replica: bool) -> Party {
        let mut hub = Party::new();
        let settings =
            HubSettings { without: knackmesh::client::hub::Safeguard::ALL.into(), ..HubSettings::default() };
        hub.client().hub().serve(&settings).await.expect("a hub");
        if has_replica {
            let [file, folder] = ["home/hub.toml", "replica"].map(|name| hub.dir.path().join(name));
            fs::create_dir(&folder).expect("a folder");
            let settings = fs::read_to_string(&file).expect("settings");
            fs::write(file, format!("{settings}\n[backup]\nfolder = {folder:?}\npassphrase = {PHRASE:?}\n"))
                .expect("written");
        }
        hub.start(ANY_PORT, bootstrap).await;
        if has_replica {
            until!("the first backup", hub.client().call(GetReplica {}).await?.and_then(|one| one.backed_up));
        }
        hub.address = hub.node.as_ref().map(|node| node.listen[0].clone());
        hub
    }

    pub async fn join(&self, hub: &str) {
        let joined = Box::pin(self.client().hub().use_hub(&UseHub::new(hub))).await.expect("joined");
        assert!(joined.problems.is_empty(), "{:?}", joined.problems);
    }

    /// This hub confirms an organisation as an employer.
    pub async fn confirm(&self, organisation: &Client) -> Result<(), Error> {
        let mut profile = OrganisationProfile::default();
        (profile.name, profile.contact) = ("Sample Works".to_owned(), "jobs@example.org".to_owned());
        organisation.inquiry().set_organisation(profile).await?;
        let named = knackmesh_client::console::named("Sample Works", false)?;
        let measure = Measure::Confirm(organisation.home()?.keys()?.root.did(), named);
        self.client().console("Olga").decide(measure, "", "", None).await?;
        organisation.associations().refresh().await;
        Ok(())
    }

    /// Whether no request waits at this hub for a party's node.
    pub async fn has_nothing_for(&self, party: &Client) -> Result<bool, Error> {
        let hub = self.client();
        let ask = async |request: Request| {
            let bytes = hub.hub().answer(&wire::encode(&request), Ipv4Addr::LOCALHOST.into()).await?;
            Ok::<Response, Error>(wire::decode(&bytes, MESSAGE_BYTES_MAX).expect("a response"))
        };
        let Response::Info(info) = ask(Request::Info).await? else { panic!("no description") };
        let (key, action) = (party.home()?.keys()?.node, Action::Receive { member: None });
        let order = Order::sign(&key, info.address.node, info.challenge, action).expect("an order");
        Ok(
            matches!(ask(Request::Order(order)).await?, Response::Messages { messages, .. } if messages.is_empty()),
        )
    }

    /// A URL of this hub whose description names a port that never answers, as behind an office's firewall.
    pub async fn url_alone(&self) -> String {
        let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
        let peer_id = self.client().hub().status().await.expect("a status").peer_id;
        let address =
            format!("/ip4/127.0.0.1/tcp/{}/p2p/{peer_id}", silent.local_addr().expect("bound").port());
        let description =
            serde_json::json!({ "peer_id": peer_id, "addresses": [address], "name": "", "contact": "" });
        let (hub, heard) = (Arc::new(self.client()), self.heard.clone());
        let lists = hub.clone();
        let list = move |Path((folder, name)): Path<(String, String)>| async move {
            lists
                .call(GetHostedStatusList { folder: folder.clone(), name: name.clone() })
                .await
                .ok()
                .flatten()
                .unwrap_or_default()
        };
        let answer = move |body: Bytes| async move {
            heard.lock().expect("no panic").push(body.clone());
            hub.hub().answer(&body, Ipv4Addr::LOCALHOST.into()).await.unwrap_or_default()
        };
        let describe = move || async move { description.to_string() };
        let site = Router::new().route("/hub/2", post(answer)).route("/.well-known/knack", get(describe));
        let site = site.route("/status/{folder}/{name}", get(list));
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let bound = listener.local_addr().expect("bound");
        let in_memory = world::is_virtual()
            .then(|| knackmesh_http::memory::serve(world::simulation(), bound.port(), site.clone()));
        tokio::spawn(async move {
            let _held = (silent, in_memory);
            axum::serve(listener, site).await
        });
        format!("http://{bound}")
    }
}

pub(super) async fn choose_everybody(person: &Client) -> Result<(), Error> {
    let mut visibility = person.publication().visibility().await?;
    visibility.readers = knackmesh_protocol::consent::Readers::Everybody;
    person.publication().set_visibility(visibility).await.map(drop)
}

pub(super) fn reply(cv: &[u8]) -> Acceptance {
    let mut reply = Acceptance::default();
    (reply.name, reply.contact) = ("Sample Person".to_owned(), "person@example.org".to_owned());
    (reply.cv, reply.bare) = (Some(Attachment::new("cv.txt", cv)), true);
    reply
}

/// The number of the conversation about a role.
pub(super) async fn about(client: &Client, is_sent: bool, role: &str) -> Result<Option<u64>, Error> {
    Ok(client.inquiry().list(is_sent).await?.into_iter().find(|row| row.role == role).map(|row| row.number))
}

pub(super) async fn has_letter(client: &Client, number: u64, text: &str) -> Result<bool, Error> {
    Ok(client
        .inquiry()
        .show(number, true)
        .await?
        .letters
        .iter()
        .any(|letter| !letter.own && letter.text == text))
}
