//! A home that is opened for requests while no node runs.

use tokio::sync::oneshot;

use super::{Node, NodeError, methods};
use crate::{
    api::{Error, Exit, Refusal, Reply, Request, method::Call},
    home::Home,
    service::OpenHome,
};

/// A home that is open for commands, as far as they need it: most need no index and nothing that others publish.
pub struct Opened {
    state: State,
    /// Whether its owner was told what had to be done.
    told: bool,
}

enum State {
    Home(Box<OpenHome>),
    Node(Box<Node>),
    /// The home cannot be had.
    Closed,
}

impl Opened {
    /// Opens a home.
    ///
    /// # Errors
    /// When the home is not set up, or another process has it open.
    pub fn open(home: &Home) -> Result<Self, NodeError> {
        Ok(Opened { state: State::Home(Box::new(OpenHome::open(home)?)), told: false })
    }

    /// What had to be done when the home was opened, if the owner should know of it: once.
    pub fn notice(&mut self) -> Option<&'static str> {
        match &self.state {
            State::Node(node) if !std::mem::replace(&mut self.told, true) => node.notice(),
            _ => None,
        }
    }

    /// Carries out a typed method.
    pub(crate) async fn call(&mut self, call: Call) -> Result<serde_json::Value, Error> {
        if let (State::Home(home), false) = (&mut self.state, methods::needs_node(&call)) {
            return home.invoke(call).await;
        }
        let (node, (sender, receiver)) = (self.node()?, oneshot::channel());
        methods::invoke(node, call, sender).await?;
        node.run_until_answered(receiver).await
    }

    /// Carries out one request without a network.
    ///
    /// # Errors
    /// What the home or the node refuses.
    pub async fn execute(&mut self, request: Request) -> Result<Reply, Refusal> {
        Ok(self.answer(&request).await?)
    }

    /// As [`Opened::execute`], with the code of an error.
    pub(crate) async fn answer(&mut self, request: &Request) -> Result<Reply, Error> {
        if let State::Home(home) = &mut self.state
            && let Ok(answer) = home.answer(request.clone()).await
        {
            return answer;
        }
        self.node()?.answer(request.clone()).await
    }

    /// Opens the index and the summaries too, if they are not open yet.
    fn node(&mut self) -> Result<&mut Node, Error> {
        self.state = match std::mem::replace(&mut self.state, State::Closed) {
            State::Home(home) => State::Node(Box::new(Node::over(*home)?)),
            state => state,
        };
        match &mut self.state {
            State::Node(node) => Ok(node),
            _ => Err(Error::new(Exit::Failed, "the home is closed", "try again")),
        }
    }
}
