//! Runs the sample network with a web UI for each role.

use std::{
    net::{Ipv4Addr, SocketAddr},
    path::Path,
    sync::Arc,
};

use knackmesh_protocol::id::NodeId;

use super::Sample;
use crate::{
    Keeper,
    api::{Error, Exit, hub::site::JOIN_PATH},
    demo::sample::{Personas, Progress, SampleNetwork},
    home::Home,
    hub::HubSite,
    page::{Door, Page, navigation::Role, preferences::Preferences},
};

/// What a run tells its owner.
pub enum Event {
    Starting(Progress),
    Ready(Arc<Entrances>),
}

/// The ways into the three web UIs.
#[derive(Debug)]
pub struct Entrances {
    nurse: Home,
    recruiter: Home,
    school: Home,
    /// The address of the recruiter's first screen.
    pub(super) landing: String,
    /// Whether the visitor has chosen a role.
    pub(super) has_begun: std::sync::atomic::AtomicBool,
    /// The web UI from which the sample was started.
    pub(super) origin: Option<SocketAddr>,
    /// The invitation to the phone app, if that is built.
    pub phone: Option<String>,
}

impl Entrances {
    pub fn folder(&self, role: Role) -> &Path {
        self.home(role).dir()
    }

    /// A new single-use link.
    pub fn link(&self, role: Role) -> Result<String, Error> {
        let ended = || Error::new(Exit::Failed, "the sample network has ended", "start it again");
        Ok(Door::of(self.home(role)).ok_or_else(ended)?.link()?)
    }

    /// Whether this is the node of one of the visitor's homes.
    pub(super) fn has_node(&self, node: NodeId) -> Result<bool, Error> {
        for role in Role::ALL {
            if NodeId::of(&self.home(role).keys()?.node.public()) == node {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn home(&self, role: Role) -> &Home {
        match role {
            Role::Work => &self.nurse,
            Role::Hire => &self.recruiter,
            Role::Issue => &self.school,
        }
    }
}

/// Runs the sample until `end` resolves or the visitor quits, and removes its homes. An error of `tell` ends it too.
pub async fn run(
    origin: Option<SocketAddr>,
    tell: impl Fn(Event) -> Result<(), Error> + Sync,
    end: impl Future<Output = ()>,
) -> Result<(), Error> {
    let (mut network, mut pages) = (SampleNetwork::new()?, Vec::new());
    let mut site = None;
    let serving = async {
        let personas = network.start(&|progress| drop(tell(Event::Starting(progress)))).await?;
        let mut phone = None;
        if let Some(hub) = &personas.hub {
            let client = Keeper::Here(hub.handle.clone()).client(Some(&hub.home));
            phone =
                Some(format!("{}{JOIN_PATH}", site.insert(HubSite::on_loopback(&hub.home, client).await?).1));
        }
        tell(Event::Ready(start_pages(personas, (origin, phone), &mut pages)?))?;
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
    (origin, phone): (Option<SocketAddr>, Option<String>),
    pages: &mut Vec<Page>,
) -> Result<Arc<Entrances>, Error> {
    let Personas { nurse, recruiter, school, job, .. } = personas;
    let entrances = Arc::new(Entrances {
        nurse: nurse.home.clone(),
        recruiter: recruiter.home.clone(),
        school: school.home.clone(),
        landing: format!("/hire/{job}"),
        has_begun: false.into(),
        origin,
        phone,
    });
    for (role, persona) in [(Role::Work, nurse), (Role::Hire, recruiter), (Role::Issue, school)] {
        Preferences::change(&persona.home, |preferences| preferences.role = Some(role))?;
        let (listen, keeper) = ((Ipv4Addr::LOCALHOST, 0).into(), Keeper::Here(persona.handle));
        let sample = Sample::Inside(role, entrances.clone());
        let page =
            Page::start_as(sample, listen, &persona.home, keeper, persona.news, None).map_err(|e| {
                Error::new(Exit::Failed, format!("the sample's web UI is not available: {e}"), "try again")
            })?;
        pages.push(page);
    }
    Ok(entrances)
}
