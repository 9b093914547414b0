//! The web servers of a simulation, which answer by a call instead of a socket.

use std::{collections::BTreeMap, io::Read, pin::Pin, sync::Arc, time::Duration};

use knackmesh_protocol::limits::FETCH_TIMEOUT_MS;
use ureq::{
    Body, SendBody,
    http::{Request, Response, Uri},
    middleware::MiddlewareNext,
};

use crate::simulation::{self, Simulation, coroutine};

pub type Answering = Pin<Box<dyn Future<Output = Response<Vec<u8>>> + Send>>;
pub type Handler = Arc<dyn Fn(Request<Vec<u8>>) -> Answering + Send + Sync>;

/// By port. A server that has stopped leaves `None`, so that its requests reach no real socket.
#[derive(Default)]
struct Servers(BTreeMap<u16, Option<Handler>>);

/// A server, until it is dropped.
pub struct Listening(Simulation, u16);

pub fn listen(simulation: Simulation, port: u16, handler: Handler) -> Listening {
    simulation.with(|servers: &mut Servers| servers.0.insert(port, Some(handler)));
    Listening(simulation, port)
}

impl Drop for Listening {
    fn drop(&mut self) {
        self.0.with(|servers: &mut Servers| servers.0.insert(self.1, None));
    }
}

/// Sends a request with an absolute URL. It is answered on the simulation's runtime, whoever waits for it.
pub async fn send(
    simulation: &Simulation,
    request: Request<Vec<u8>>,
) -> Result<Response<Vec<u8>>, ureq::Error> {
    let handler = server_of(simulation, request.uri()).flatten().ok_or(ureq::Error::ConnectionFailed)?;
    let answer =
        async move { tokio::time::timeout(Duration::from_millis(FETCH_TIMEOUT_MS), handler(request)).await };
    let answer = simulation.runtime().spawn(answer).await.map_err(|_| ureq::Error::ConnectionFailed)?;
    answer.map_err(|_| ureq::Error::Timeout(ureq::Timeout::Global))
}

fn server_of(simulation: &Simulation, url: &Uri) -> Option<Option<Handler>> {
    simulation.with(|servers: &mut Servers| servers.0.get(&url.port_u16()?).cloned())
}

/// Takes the requests for a simulation's servers.
pub(super) fn intercept(
    request: Request<SendBody>,
    next: MiddlewareNext,
) -> Result<Response<Body>, ureq::Error> {
    let Some(simulation) = simulation::current().filter(|one| server_of(one, request.uri()).is_some()) else {
        return next.handle(request);
    };
    let ((head, body), mut bytes) = (request.into_parts(), Vec::new());
    body.into_reader().read_to_end(&mut bytes)?;
    let response = coroutine::block_on(send(&simulation, Request::from_parts(head, bytes)))?;
    Ok(response.map(|bytes| Body::builder().data(bytes)))
}
