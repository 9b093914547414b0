//! The sample network of `knack demo --open`: invented people, employers, a school and their association, each a real node on loopback.
//!
//! The visitor acts for a nurse, a recruiter, the school and the association. Everybody else replies automatically.

pub(super) mod association;
pub(crate) mod data;
mod replies;
mod setup;

use std::path::Path;

use futures::future::{join_all, select_all};
use tempfile::TempDir;
use tokio::{sync::watch, task::JoinSet};

use self::data::{Answer, Person, Stage, Standing};
use super::Actor;
use crate::{
    api::{Error, Exit},
    client::Client,
    descriptors,
    home::{Config, Home, NetworkSettings, ReplicaSetting, write_new},
    node::Node,
    socket::Handle,
};

/// A step of the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Nodes,
    Certificates,
    Profiles,
    Jobs,
}

/// How far the start is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub step: Step,
    pub done: usize,
    pub parts: usize,
}

type Report<'a> = &'a (dyn Fn(Progress) + Sync);

/// A home that the visitor acts for.
pub struct Persona {
    pub home: Home,
    pub handle: Handle,
    pub news: watch::Receiver<usize>,
}

/// The visitor's homes.
pub struct Personas {
    pub nurse: Persona,
    pub recruiter: Persona,
    pub school: Persona,
    pub hub: Persona,
    /// The number of the recruiter's job that has candidates in every stage.
    pub job: u64,
}

/// The nodes and their temporary homes.
pub struct SampleNetwork {
    tasks: JoinSet<()>,
    /// The employers, then the school.
    organisations: Vec<Actor>,
    people: Vec<(Actor, Person)>,
    hub: Option<Actor>,
    folder: TempDir,
}

impl SampleNetwork {
    /// A network without nodes.
    pub fn new() -> Result<SampleNetwork, Error> {
        let folder = TempDir::with_prefix("knack-sample-").map_err(|e| {
            Error::new(Exit::Failed, format!("no temporary folder: {e}"), "free some disk space")
        })?;
        descriptors::raise();
        Ok(SampleNetwork {
            tasks: JoinSet::new(),
            organisations: Vec::new(),
            people: Vec::new(),
            hub: None,
            folder,
        })
    }

    /// Starts the nodes and fills their homes. Call [`SampleNetwork::stop`] also if this fails or is cancelled.
    pub async fn start(&mut self, report: Report<'_>) -> Result<Personas, Error> {
        let (people, data::Organisations { employers, school }) = (data::people()?, data::organisations()?);
        let mut names: Vec<&str> = employers.iter().map(|employer| employer.name.as_str()).collect();
        names.push(&school.name);
        self.start_nodes(&names, people, report).await?;
        let [recruiter, others @ .., issuer] = self.organisations.as_slice() else {
            return Err(data::invalid("there is no employer"));
        };
        let nurse = self.people.iter().find(|(_, person)| person.answer == Answer::Visitor);
        let (nurse, _) = nurse.ok_or_else(|| data::invalid("nobody is the visitor"))?;
        let hub = self.hub.as_ref().ok_or_else(|| data::invalid("there is no hub"))?;

        association::set_up(hub).await?;
        for (actor, employer) in self.organisations.iter().zip(&employers) {
            setup::introduce(actor, &employer.contact).await?;
            if employer.standing != Standing::Reported {
                association::admit(hub, actor, (employer.standing == Standing::Confirmed).then_some(false))
                    .await?;
            }
        }
        setup::introduce(issuer, &school.contact).await?;
        association::admit(hub, issuer, Some(true)).await?;
        association::add_member(hub, nurse).await?;
        setup::school(issuer, &school, &self.people, report).await?;
        for actor in others.iter().chain([recruiter, nurse]) {
            actor.trust(issuer, &school.name).await?;
        }
        let early: Vec<_> = self.people.iter().filter(|(_, person)| person.stage != Stage::New).collect();
        let parts = early.len();
        for (done, (actor, person)) in early.into_iter().enumerate() {
            report(Progress { step: Step::Profiles, done, parts });
            if person.answer == Answer::Visitor {
                let hers = others.iter().zip(&employers[1..]).find(|(_, one)| one.employs_visitor);
                let (hers, _) = hers.ok_or_else(|| data::invalid("the visitor has no employer"))?;
                setup::member(actor, person, recruiter, hers).await?;
            } else {
                setup::profile(actor, person, recruiter).await?;
            }
        }
        report(Progress { step: Step::Jobs, done: 0, parts: 2 });
        for (actor, employer) in others.iter().zip(&employers[1..]) {
            for job in setup::employer(actor, employer).await? {
                if employer.standing == Standing::Reported {
                    association::report(nurse, job).await?;
                }
            }
        }
        let job = setup::recruiter(recruiter, &employers[0]).await?;
        report(Progress { step: Step::Jobs, done: 1, parts: 2 });
        setup::pipeline(recruiter, job, &self.people).await?;

        for (actor, person) in self.people.iter().filter(|(_, person)| person.answer != Answer::Visitor) {
            self.tasks.spawn(replies::as_person(
                actor.client.clone(),
                actor.node.news.clone(),
                person.clone(),
            ));
        }
        for actor in others {
            self.tasks.spawn(replies::as_employer(actor.client.clone(), actor.node.news.clone()));
        }
        self.tasks.spawn(replies::Students::new(issuer, &self.people).await?.collect());
        Ok(Personas {
            nurse: persona(nurse),
            recruiter: persona(recruiter),
            school: persona(issuer),
            hub: persona(hub),
            job,
        })
    }

    async fn start_nodes(
        &mut self,
        organisations: &[&str],
        people: Vec<Person>,
        report: Report<'_>,
    ) -> Result<(), Error> {
        let parts = organisations.len() + people.len();
        let mut config = Config {
            listen: vec!["/ip4/127.0.0.1/tcp/0".to_owned()],
            network: NetworkSettings { upnp: false, lan: false, ..NetworkSettings::default() },
            ..Config::default()
        };
        for name in organisations {
            report(Progress { step: Step::Nodes, done: self.organisations.len(), parts });
            let actor = start_node(self.folder.path(), name, &config).await?;
            config.bootstrap.extend_from_slice(&actor.node.listen);
            self.organisations.push(actor);
        }
        self.hub = Some(start_node(self.folder.path(), association::NAME, &config).await?);
        // To save CPU time, people who only reply connect to the recruiter alone, and keep nobody's summaries.
        let mut light = config.clone();
        light.bootstrap.truncate(1);
        light.keeping.replica = ReplicaSetting::None;
        for person in people {
            report(Progress { step: Step::Nodes, done: organisations.len() + self.people.len(), parts });
            let config = if person.answer == Answer::Visitor { &config } else { &light };
            let actor = start_node(self.folder.path(), &person.name, config).await?;
            self.people.push((actor, person));
        }
        Ok(())
    }

    /// Resolves when a node has ended, as it does when the visitor quits. The network must have been started.
    pub async fn ended(&self) {
        let actors =
            self.organisations.iter().chain(self.people.iter().map(|(actor, _)| actor)).chain(&self.hub);
        let mut endings = Vec::new();
        for actor in actors {
            endings.push(Box::pin(actor.node.ended()));
        }
        select_all(endings).await;
    }

    /// Stops the nodes and removes their homes.
    pub async fn stop(self) -> Result<(), Error> {
        let SampleNetwork { mut tasks, mut organisations, people, hub, folder } = self;
        tasks.shutdown().await;
        organisations.extend(people.into_iter().map(|(actor, _)| actor).chain(hub));
        let stopping: Vec<_> = organisations.into_iter().map(|actor| actor.node.stop()).collect();
        let stopped = join_all(stopping).await;
        let path = folder.path().display().to_string();
        folder.close().map_err(|e| {
            Error::new(
                Exit::Failed,
                format!("the sample homes were not removed: {e}"),
                format!("remove {path}"),
            )
        })?;
        Ok(stopped.into_iter().collect::<Result<(), _>>()?)
    }
}

async fn start_node(folder: &Path, name: &str, config: &Config) -> Result<Actor, Error> {
    // Saved, so that Settings and commands see the configuration that the node runs with.
    let home = Actor::home_in(folder, name)?;
    home.make()?;
    write_new(&home.settings(), toml::to_string(config).map_err(data::invalid)?.as_bytes())?;
    home.init()?;
    let node = Node::open(&home)?.without_discovery();
    let node = match config.keeping.replica {
        // People who only reply need no upkeep.
        ReplicaSetting::None => node.start(config).await?,
        _ => Client::run_node(&home, node, config).await?,
    };
    Actor::of(name, home, node)
}

fn persona(actor: &Actor) -> Persona {
    Persona { home: actor.home.clone(), handle: actor.node.handle.clone(), news: actor.node.news.clone() }
}
