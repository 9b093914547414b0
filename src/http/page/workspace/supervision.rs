//! Running the workspaces of a server: the one of an organisation, or those of a hub on a runtime of their own.

use std::{sync::Arc, time::Duration};

use axum::{
    Router,
    extract::Request,
    http::{StatusCode, header, uri::Authority},
    response::IntoResponse,
};
use tokio::{
    runtime::{Builder, Handle, Runtime},
    sync::{oneshot, watch},
    task::JoinHandle,
};
use tower_service::Service;
use tracing::{info, warn};

use super::{gate, notifications, server::Server};
use crate::{
    api::{Error, Exit, workspace::BeginWithoutHost},
    client::{
        Client,
        partial::Partial,
        supervisor::{Stop, Supervisor},
        workspace::{Host, OWN},
    },
    home::Home,
    hub_settings::HubSettings,
};

/// How often workspaces that have been leaving for too long are looked for. While none is leaving, it is daily.
const TIDY_EVERY: Duration = Duration::from_secs(3600);

/// See [`Server::starting`].
type Starting = Option<watch::Receiver<()>>;

pub(crate) struct Workspaces {
    server: Arc<Server>,
    domain: String,
    /// Nodes call SQLite on their worker threads, which must not be the hub's.
    runtime: Option<Runtime>,
    stop: Option<oneshot::Sender<()>>,
    task: JoinHandle<()>,
}

impl Workspaces {
    /// The home itself, on its organisation's own server.
    pub fn own(client: Client, url: &str, domain: &str) -> Workspaces {
        let server = Server::new(url.to_owned(), client.clone(), None);
        let (opening, starting) = (server.clone(), server.starting.subscribe());
        let (stop, stopped) = oneshot::channel();
        let task = tokio::spawn(async move {
            let opened = async {
                client.call(BeginWithoutHost {}).await?;
                opening.open(OWN, &client, (false, false)).await
            };
            let opened = opened.await;
            drop(starting);
            match opened {
                Ok(workspace) => tokio::select! {
                    () = notifications::run(&opening, &workspace) => {}
                    _ = stopped => {}
                },
                Err(error) => warn!(%error, "the workspace is not served"),
            }
        });
        Workspaces { server, domain: domain.to_owned(), runtime: None, stop: Some(stop), task }
    }

    /// Those that a hub hosts, if it does.
    pub fn hosted(client: Client, hub: &HubSettings) -> Result<Option<Workspaces>, Error> {
        let Some((url, hosting)) = hub.workspaces_url().zip(hub.workspaces.as_ref()) else { return Ok(None) };
        let (host, server) = (Host::new(client.clone())?, Server::new(url, client, Some(hub.clone())));
        let threads = std::thread::available_parallelism().map_or(2, |cores| cores.get().clamp(2, 8));
        let own = || {
            Builder::new_multi_thread().worker_threads(threads).thread_name("workspaces").enable_all().build()
        };
        let runtime = knackmesh_node::simulation::current().is_none().then(own).transpose();
        let runtime = runtime
            .map_err(|e| Error::new(Exit::Failed, format!("workspaces cannot start: {e}"), "try again"))?;
        let (stop, stopped) = oneshot::channel();
        let task = handle(runtime.as_ref()).spawn(supervise(
            server.clone(),
            host,
            Some(server.starting.subscribe()),
            stopped,
        ));
        Ok(Some(Workspaces { server, domain: hosting.domain.clone(), runtime, stop: Some(stop), task }))
    }

    pub fn domain(&self) -> &str {
        &self.domain
    }

    /// Serves the workspaces' host name, and leaves every other to `others`.
    pub fn beside(&self, others: Router) -> Router {
        let (own, domain) = (gate::router(&self.server), self.domain.clone());
        let runtime = handle(self.runtime.as_ref());
        Router::new().fallback(move |request: Request| async move {
            let host = request
                .headers()
                .get(header::HOST)
                .and_then(|host| host.to_str().ok()?.parse::<Authority>().ok());
            let (mut own, mut others) = (own, others);
            if !host.is_some_and(|host| host.host().trim_end_matches('.').eq_ignore_ascii_case(&domain)) {
                return others.call(request).await.into_response();
            }
            runtime
                .spawn(own.call(request))
                .await
                .map_err(|_| StatusCode::SERVICE_UNAVAILABLE)
                .into_response()
        })
    }

    pub async fn stop(mut self) {
        drop(self.stop.take());
        // A task that failed has said so.
        let _ = (&mut self.task).await;
    }
}

impl Drop for Workspaces {
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

fn handle(own: Option<&Runtime>) -> Handle {
    own.map_or_else(Handle::current, |own| own.handle().clone())
}

/// Follows the hub's register until it is stopped.
async fn supervise(
    server: Arc<Server>,
    host: Arc<Host>,
    mut starting: Starting,
    stopped: oneshot::Receiver<()>,
) {
    let mut supervisor = Supervisor::default();
    let follow = async {
        let hosting = server.client.hosting();
        loop {
            let open = hosting
                .tidy()
                .await
                .inspect_err(|error| warn!(%error, "the register of workspaces was not read"));
            let is_settled = open.as_ref().is_ok_and(|all| all.iter().all(|one| one.leaving.is_none()));
            for hosted in open.unwrap_or_default() {
                if let Ok(home) = hosting.home_of(&hosted.id) {
                    supervisor.ensure(&home, |stop| {
                        keep(server.clone(), host.clone(), hosted.id, home.clone(), starting.clone(), stop)
                    });
                }
            }
            starting = None;
            // It fails only if the hub's node has stopped.
            if let Ok(Err(_)) = tokio::time::timeout(
                if is_settled { 24 * TIDY_EVERY } else { TIDY_EVERY },
                host.relay_arrivals(),
            )
            .await
            {
                return;
            }
        }
    };
    tokio::select! {
        () = follow => {}
        _ = stopped => {}
    }
    supervisor.stop().await;
}

/// Runs one workspace, again after a failure, until it is closed.
async fn keep(
    server: Arc<Server>,
    host: Arc<Host>,
    id: String,
    home: Home,
    mut starting: Starting,
    mut stop: Stop,
) {
    loop {
        let Some(all) = server.client.hosting().all().await.or_log("the register") else {
            if stop.retries().await {
                continue;
            }
            return;
        };
        let Some(hosted) = all.into_iter().find(|one| one.id == id && !one.is_closed) else { return };
        let served = Box::pin(serve(
            &server,
            &host,
            (&id, &home),
            (hosted.leaving.is_some(), hosted.is_association),
            starting.take(),
            &mut stop,
        ))
        .await;
        server.close(&id);
        match served {
            Ok(true) => continue,
            Ok(false) => {}
            // The check `workspaces` tells the operator.
            Err(error) => info!(%error, id, "a workspace is not running"),
        }
        if !stop.retries().await {
            return;
        }
    }
}

/// Says whether the workspace has stopped for new keys.
async fn serve(
    server: &Arc<Server>,
    host: &Arc<Host>,
    (id, home): (&str, &Home),
    state: (bool, bool),
    starting: Starting,
    stop: &mut Stop,
) -> Result<bool, Error> {
    let (mut running, client) = host.start(id, home).await?;
    let (mut is_leaving, open, server) = match server.open(id, &client, state).await {
        Ok(workspace) => (workspace.is_leaving.subscribe(), workspace, server.clone()),
        Err(error) => return running.stop().await.map_err(Error::from).and(Err(error)),
    };
    drop(starting);
    let (hub, own_id) = (host.clone(), id.to_owned());
    running.attach(async move {
        let workspace = client.workspace();
        let serving = async {
            // While it is leaving, what arrives waits at the hub for its new server.
            while is_leaving.wait_for(|is_leaving| !is_leaving).await.is_ok() {
                tokio::select! {
                    () = workspace.upkeep() => {}
                    () = notifications::run(&server, &open) => {}
                    () = async { drop(is_leaving.wait_for(|is_leaving| *is_leaving).await) } => {}
                }
            }
        };
        tokio::select! {
            () = serving => return,
            () = hub.closing(&own_id) => {}
        }
        server.close(&own_id);
        while let Err(error) = workspace.wind_up().await {
            warn!(%error, "workspace {own_id} is not deleted yet");
            tokio::time::sleep(TIDY_EVERY).await;
        }
    });
    let mut has_new_keys = false;
    let end = async {
        tokio::select! {
            () = stop.asked() => {}
            () = host.keys_replaced(id) => has_new_keys = true,
        }
    };
    running.run_until(end).await.inspect_err(|error| warn!(%error, "workspace {id} has failed"))?;
    Ok(has_new_keys)
}
