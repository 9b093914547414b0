//! The nodes and web UIs of further profiles, which `knack up` runs beside the main one.

use std::time::Duration;

use super::{Screen, up};
use crate::{
    api::Error,
    client::{
        Client,
        profiles::Profiles,
        supervisor::{Stop, Supervisor},
    },
    home::Home,
    http::page::Door,
};

/// Between two looks for a new profile.
const LOOK_EVERY: Duration = Duration::from_secs(1);

pub(super) struct ProfileNodes {
    has_page: bool,
    notify: Option<String>,
    supervisor: Supervisor,
}

impl ProfileNodes {
    pub fn new(has_page: bool, notify: Option<String>) -> ProfileNodes {
        ProfileNodes { has_page, notify, supervisor: Supervisor::default() }
    }

    /// Starts a node for each profile that lacks one, for as long as it is polled.
    pub async fn follow(&mut self, home: &Home, screen: &Screen) {
        if home.is_profile() {
            return std::future::pending().await;
        }
        if let Err(error) = Profiles::finish_removals(home) {
            screen.advise(&error);
        }
        loop {
            for profile in home.profiles().unwrap_or_default().into_iter().skip(1) {
                self.supervisor
                    .ensure(&profile, |stop| keep(profile.clone(), self.has_page, self.notify.clone(), stop));
            }
            crate::clock::poll(LOOK_EVERY).await;
        }
    }

    pub async fn stop(self) {
        self.supervisor.stop().await;
    }
}

async fn keep(home: Home, has_page: bool, notify: Option<String>, mut stop: Stop) {
    let (screen, name) = (Screen::TEXT, home.profile_file().name);
    let Err(error) = Box::pin(serve(&home, has_page, notify.as_deref(), &mut stop, &screen)).await else {
        return;
    };
    if home.is_profile() && !home.is_erased() {
        screen.say(&format!("the profile {name} is not running: {error}"));
        stop.retries().await;
    }
}

async fn serve(
    home: &Home,
    has_page: bool,
    notify: Option<&str>,
    stop: &mut Stop,
    screen: &Screen,
) -> Result<(), Error> {
    let (config, node) = (home.config()?, up::open(home).await?);
    Door::forget(home);
    let running = Client::run_node(home, node, &config).await?;
    let page = if has_page { up::page(home, &config, &running, None, screen) } else { None };
    let news = running.news.clone();
    let ended = running.run_until(async {
        tokio::select! {
            () = stop.asked() => {}
            () = up::tell(home, news, notify, screen) => {}
        }
    });
    let ended = ended.await;
    if let Some(page) = page {
        page.stop().await;
    }
    Ok(ended?)
}
