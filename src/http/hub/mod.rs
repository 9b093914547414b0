//! A hub's public web site: requests of members, its description, and a few pages. Workspaces have a host name of their own.

mod alert_links;
mod app;
mod board;
mod forms;
mod frame;
mod health;
mod listing;
mod look;
mod mail_links;
mod pages;
mod requests;
mod snapshot;
mod views;

use std::{future::pending, sync::Arc};

use axum::{
    Router,
    routing::{get, post},
};
use maud::Markup;

use super::{
    check,
    public::{PublicServer, overload::Buffer},
    wallets,
};
use crate::{
    api::{
        Error, Exit,
        hub::site::{JOIN_PATH, REQUEST_PATH, Site, WELL_KNOWN_PATH},
    },
    client::Client,
    home::Home,
    hub_settings::HubSettings,
    page::{submission::public::acting_once, workspace::Workspaces},
    wallet_settings::Served,
    words::Language,
    workspace_settings::WorkspaceSettings,
};

/// What every route has.
#[derive(Clone)]
struct State {
    client: Client,
    /// As they were at the start, like the node's audience.
    settings: Arc<HubSettings>,
    buffer: Buffer,
    /// The phone app, if it is installed.
    app: Option<Arc<app::Files>>,
    looks: look::Looks,
    board: snapshot::Cache,
    views: views::Views,
    banner: Option<Banner>,
}

/// What the sample network shows above each page.
pub(crate) type Banner = Arc<dyn Fn(Language) -> Markup + Send + Sync>;

/// The web site of a home, which has one if its `hub.toml` has `[https]`, or if it has a `workspace.toml`.
pub struct HubSite(Option<Running>);

struct Running {
    server: PublicServer,
    /// `None` on an organisation's own server, which is no hub.
    home: Option<Home>,
    workspaces: Option<Workspaces>,
    /// Held if the site is the home's wallet server too.
    _wallets: Option<Served>,
}

impl HubSite {
    /// Starts to serve. `client` asks the running node.
    pub fn start(home: &Home, client: Client) -> Result<Self, Error> {
        let Some(settings) = HubSettings::load(home)?.map(Arc::new) else {
            return HubSite::of_workspace(home, client);
        };
        let Some(https) = &settings.https else { return Ok(HubSite(None)) };
        let domain = settings.domain().ok_or_else(|| {
            Error::new(Exit::Usage, "hub.toml has [https] but no `url`", "run `knack hub set-up DOMAIN`")
        })?;
        let (wallets, served) = wallets::of_hub(home, &client, settings.url.as_deref())?.unwrap_or_default();
        let checks =
            check::router(client.clone(), settings.url.as_deref().unwrap_or_default(), !wallets.has_routes());
        let mut router = router(client.clone(), settings.clone(), None).merge(wallets).merge(checks);
        let workspaces = Workspaces::hosted(client, &settings)?;
        if let Some(workspaces) = &workspaces {
            router = workspaces.beside(router);
        }
        let domains = (domain, workspaces.as_ref().map(Workspaces::domain));
        let server = PublicServer::start_for(home, domains, &settings.contact, https, router)?;
        Ok(HubSite(Some(Running { server, home: Some(home.clone()), workspaces, _wallets: served })))
    }

    fn of_workspace(home: &Home, client: Client) -> Result<Self, Error> {
        let Some(settings) = WorkspaceSettings::load(home)? else { return Ok(HubSite(None)) };
        let workspace = Workspaces::own(client, &settings.url, settings.domain());
        let router = workspace.beside(Router::new());
        let server =
            PublicServer::start(home, settings.domain(), &settings.contact, &settings.https, router)?;
        Ok(HubSite(Some(Running { server, home: None, workspaces: Some(workspace), _wallets: None })))
    }

    /// Serves plain HTTP on loopback, for the sample network. Returns the site's origin too.
    pub(crate) async fn on_loopback(
        home: &Home,
        client: Client,
        banner: Banner,
    ) -> Result<(Self, String), Error> {
        let mut settings = HubSettings::load(home)?.unwrap_or_default();
        let server = PublicServer::plain(([127, 0, 0, 1], 0).into(), |address| {
            let origin = format!("http://{address}");
            settings.url = Some(origin.clone());
            Ok(router(client.clone(), Arc::new(settings.clone()), Some(banner)).merge(check::router(
                client.clone(),
                &origin,
                true,
            )))
        })?;
        client.hub().serve(&settings).await?;
        Ok((
            HubSite(Some(Running { server, home: Some(home.clone()), workspaces: None, _wallets: None })),
            settings.url.unwrap_or_default(),
        ))
    }

    /// Keeps the certificate current, and tells `say` what happens. Never ends.
    pub async fn maintain(&mut self, say: impl Fn(&str)) {
        let Some(Running { server, home, .. }) = &mut self.0 else { return pending().await };
        let whose = if home.is_some() { "hub" } else { "workspace" };
        say(&format!("the {whose}'s web server listens on {}", server.address));
        server.maintain(home.as_ref().map(|home| (home, Site::Hub)), say).await;
    }

    /// Lets the requests that are being answered end.
    pub async fn stop(&mut self) {
        if let Some(running) = self.0.take() {
            running.server.stop().await;
            if let Some(workspaces) = running.workspaces {
                workspaces.stop().await;
            }
        }
    }
}

fn router(client: Client, settings: Arc<HubSettings>, banner: Option<Banner>) -> Router {
    let state = State {
        client,
        settings,
        buffer: Buffer::default(),
        app: app::Files::read().map(Arc::new),
        looks: Default::default(),
        board: Default::default(),
        views: Default::default(),
        banner,
    };
    Router::new()
        .route("/about", get(pages::welcome))
        .route(JOIN_PATH, get(pages::join))
        .route("/workspace.js", get(pages::workspace_script))
        .route("/privacy", get(pages::privacy))
        .route("/imprint", get(pages::imprint))
        .route("/rules", get(pages::rules))
        .route("/style.css", get(look::stylesheet))
        .route("/brand.css", get(look::brand))
        .route("/logo.png", get(look::logo))
        .merge(listing::routes())
        .merge(board::routes())
        .merge(acting_once(forms::routes().merge(mail_links::routes()).merge(alert_links::routes())))
        .route_layer(axum::middleware::from_fn_with_state(state.clone(), look::refresh))
        .route(REQUEST_PATH, post(requests::answer))
        .route(WELL_KNOWN_PATH, get(requests::describe))
        .route("/healthz", get(health::answer))
        .merge(app::routes())
        .fallback(pages::not_found)
        .with_state(state)
}
