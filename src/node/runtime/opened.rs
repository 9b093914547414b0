//! A home that is opened for requests while no node runs.

use super::{Node, NodeError, operations, recovery::Extent};
use crate::{
    api::{
        Error, Exit,
        admin::{GetMetrics, GetStatus},
        hub::GetDuties,
        method::{Call, Erased, Flag},
    },
    home::Home,
    jobs::index::{PostingSource, StoredPostings},
    open_home::OpenHome,
};

/// A home that is open for commands, as far as they need it: most need no index and nothing that others publish.
pub struct Opened {
    state: State,
    /// Read at their first use. They cannot change until the node is opened.
    postings: Option<StoredPostings>,
    /// What had to be done when the store was opened, until the owner is told.
    notice: Option<&'static str>,
    /// Whether the owner was told.
    told: bool,
}

enum State {
    Home(Box<OpenHome>),
    Node(Box<Node>),
    /// The home cannot be had.
    Closed,
}

#[knackmesh_macros::boxed]
impl Opened {
    /// Opens a home.
    ///
    /// # Errors
    /// When the home is not set up, or another process has it open.
    pub fn open(home: &Home) -> Result<Self, NodeError> {
        Ok(Opened {
            state: State::Home(Box::new(OpenHome::open(home)?)),
            postings: None,
            notice: None,
            told: false,
        })
    }

    /// What had to be done when the home was opened, if the owner should know of it: once.
    pub fn notice(&mut self) -> Option<&'static str> {
        self.notice.take().filter(|_| !std::mem::replace(&mut self.told, true))
    }

    /// Carries out a typed method.
    #[doc(hidden)]
    pub async fn call(&mut self, call: Call) -> Result<Erased, Error> {
        if let (State::Home(home), false) = (&mut self.state, call.has(Flag::Node)) {
            return home.invoke(call).await;
        }
        if let State::Home(home) = &self.state
            && let Some(query) = operations::query_of_postings(&call)
        {
            let answer = query(PostingSource::Store(home, &mut self.postings), &call.params);
            // A store that could not be read needs a repair, which is the node's work.
            if self.postings.is_some() {
                return answer;
            }
        }
        let mut extent = Extent::of_call(&call);
        // Listing the duties retires an abandoned series, which applies its tombstone.
        if call.is::<GetDuties>() && self.node(extent)?.abandoned_ceiling()?.is_some() {
            extent = Extent::All;
        }
        // Counting the summaries can meet damage, which opening them repairs.
        if (call.is::<GetStatus>() || call.is::<GetMetrics>()) && self.node(extent)?.has_damaged_summaries() {
            extent = Extent::All;
        }
        self.node(extent)?.answer(call).await
    }

    /// The node, with at least this much loaded.
    fn node(&mut self, extent: Extent) -> Result<&mut Node, Error> {
        let own = match std::mem::replace(&mut self.state, State::Closed) {
            State::Home(home) => Some(*home),
            State::Node(node) if node.extent() < extent => Some(node.into_home()),
            state => {
                self.state = state;
                None
            }
        };
        if let Some(own) = own {
            self.postings = None;
            let node = Node::over(own, extent)?;
            self.notice = self.notice.or(node.notice());
            self.state = State::Node(Box::new(node));
        }
        match &mut self.state {
            State::Node(node) => Ok(node),
            _ => Err(Error::new(Exit::Failed, "the home is closed", "try again")),
        }
    }
}
