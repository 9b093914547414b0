//! Runs the sample network with the association's site, and a web UI for each view.

use std::{net::Ipv4Addr, path::Path, sync::Arc};

use knackmesh_node::app_files::AppFiles;
use knackmesh_protocol::id::NodeId;

use super::{Sample, View, views};
use crate::{
    Keeper,
    api::{Error, Exit, hub::site::JOIN_PATH},
    demo::sample::{Personas, Progress, SampleNetwork},
    home::Home,
    hub::HubSite,
    page::{Door, Page, door, navigation::Role, preferences::Preferences},
};

/// What a run tells its owner.
pub enum Event {
    Starting(Progress),
    Ready(Arc<Entrances>),
}

/// The ways into the sample.
#[derive(Debug)]
pub struct Entrances {
    nurse: Home,
    recruiter: Home,
    school: Home,
    hub: Home,
    /// The address of the recruiter's first screen.
    pub(super) landing: String,
    /// Whether the visitor has chosen a view.
    pub(super) has_begun: std::sync::atomic::AtomicBool,
    /// The web UI from which the sample was started.
    pub(super) origin: Option<String>,
    /// The origin of the association's site.
    pub site: String,
    /// The invitation to the phone app, if that is built.
    pub phone: Option<String>,
}

impl Entrances {
    pub fn folder(&self, view: View) -> &Path {
        self.home(view).dir()
    }

    /// A new single-use link.
    pub fn link(&self, view: View) -> Result<String, Error> {
        let ended = || Error::new(Exit::Failed, "the sample network has ended", "start it again");
        Ok(Door::of(self.home(view)).ok_or_else(ended)?.link()?)
    }

    /// Whether this is the node of one of the visitor's homes.
    pub(super) fn has_node(&self, node: NodeId) -> Result<bool, Error> {
        for view in View::ALL {
            if NodeId::of(&self.home(view).keys()?.node.public()) == node {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn home(&self, view: View) -> &Home {
        match view {
            View::Member(Role::Work) => &self.nurse,
            View::Member(Role::Hire) => &self.recruiter,
            View::Member(Role::Issue) => &self.school,
            View::Operator => &self.hub,
        }
    }
}

/// The recruiter's jobs were posted before the hub had its site, so their receipts say that it has no board.
async fn renew_board_receipts(personas: &Personas) -> Result<(), Error> {
    let client = Keeper::Here(personas.recruiter.handle.clone()).client(Some(&personas.recruiter.home));
    for posting in client.jobs().own_postings().await? {
        if posting.hub.is_some_and(|hub| hub.board == crate::api::jobs::hosting::BoardState::Unavailable) {
            client.jobs().set_on_board(posting.key, false).await?;
            client.jobs().set_on_board(posting.key, true).await?;
        }
    }
    Ok(())
}

/// Runs the sample until `end` resolves or the visitor quits, and removes its homes. An error of `tell` ends it too.
pub async fn run(
    origin: Option<String>,
    tell: impl Fn(Event) -> Result<(), Error> + Sync,
    end: impl Future<Output = ()>,
) -> Result<(), Error> {
    let (mut network, mut pages) = (SampleNetwork::new()?, Vec::new());
    let mut site = None;
    let serving = async {
        let personas = network.start(&|progress| drop(tell(Event::Starting(progress)))).await?;
        let (hub, entry, has_app) =
            (&personas.hub, personas.recruiter.home.clone(), AppFiles::find().is_ok());
        let banner = Arc::new(move |language| {
            Door::of(&entry)
                .map(|door| views::site_banner(language, &door.origin(), has_app))
                .unwrap_or_default()
        });
        let client = Keeper::Here(hub.handle.clone()).client(Some(&hub.home));
        let (_, url) = site.insert(HubSite::on_loopback(&hub.home, client, banner).await?);
        renew_board_receipts(&personas).await?;
        tell(Event::Ready(start_pages(personas, origin, (url, has_app), &mut pages)?))?;
        network.ended().await;
        Ok(())
    };
    let result = tokio::select! {
        result = serving => result,
        () = end => Ok(()),
    };
    for page in pages {
        page.stop().await;
    }
    if let Some((site, _)) = &mut site {
        site.stop().await;
    }
    result.and(network.stop().await)
}

fn start_pages(
    personas: Personas,
    origin: Option<String>,
    (site, has_app): (&str, bool),
    pages: &mut Vec<Page>,
) -> Result<Arc<Entrances>, Error> {
    let Personas { nurse, recruiter, school, hub, job } = personas;
    let entrances = Arc::new(Entrances {
        nurse: nurse.home.clone(),
        recruiter: recruiter.home.clone(),
        school: school.home.clone(),
        hub: hub.home.clone(),
        landing: format!("/hire/{job}?tab=matches"),
        has_begun: false.into(),
        origin,
        site: site.to_owned(),
        phone: has_app.then(|| format!("{site}{JOIN_PATH}")),
    });
    // The sample's site links to this name, so it is not that of the owner's own web UI.
    let host = door::new_name()?;
    for (view, persona) in View::ALL.into_iter().zip([nurse, recruiter, school, hub]) {
        Preferences::change(&persona.home, |preferences| preferences.host = Some(host.clone()))?;
        if let View::Member(role) = view {
            Preferences::change(&persona.home, |preferences| preferences.role = Some(role))?;
        }
        let (listen, keeper) = ((Ipv4Addr::LOCALHOST, 0).into(), Keeper::Here(persona.handle));
        let sample = Sample::Inside(view, entrances.clone());
        let page =
            Page::start_as(sample, listen, &persona.home, keeper, persona.news, None).map_err(|e| {
                Error::new(Exit::Failed, format!("the sample's web UI is not available: {e}"), "try again")
            })?;
        pages.push(page);
    }
    Ok(entrances)
}
