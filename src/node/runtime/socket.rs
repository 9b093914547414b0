//! The control socket: how a client reaches a running node.
//!
//! A Unix socket, or a named pipe on Windows, that only the home's owner can use. One JSON object a line: a request in, then an answer out.
//! A node answers only a client of its own version, except that any version can stop it.
//!
//! JSON and not CBOR: reports flatten fields, and serde reads a flattened key or byte string only in its readable form.

use std::{
    any::Any,
    collections::BTreeMap,
    io,
    path::Path,
    sync::{Mutex, PoisonError},
    time::Duration,
};

use knackmesh_protocol::{id::NodeId, limits::CONTROL_BYTES_MAX};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;
use tokio::{
    io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader},
    sync::{mpsc, oneshot, watch},
    time::{Instant, sleep},
};

use crate::{
    api::{
        Code, Error, Exit,
        admin::{GetStatus, Stop},
        hub::exchange::Signals,
        method::{Call, Erased, ErasedSender, Method, decode, encode, not_understood},
    },
    home::Home,
    shared_index::SharedIndex,
    store::replica::Receipts,
    system::{
        IS_BROWSER_BUILD,
        control::{self, Incoming, Listener},
    },
};

/// How long a node may leave a simple question unanswered before a command gives it up.
const SILENCE_MAX: Duration = Duration::from_secs(15);

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// A call on its way to the node, and where its answer goes.
pub(crate) enum Pending {
    Call(Call, ErasedSender),
    /// A workspace asks its hub for one search.
    Index(NodeId, oneshot::Sender<Result<SharedIndex, Error>>),
}

/// A line back.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Response<T> {
    Ok(T),
    Err(Error),
}

/// A line to the node. Releases up to 0.6.0 cannot read it, and so refuse it with [`Code::VERSION_MISMATCH`] too.
#[derive(Serialize, Deserialize)]
struct Versioned<T> {
    version: String,
    body: T,
}

impl<T> Versioned<T> {
    fn of(body: T) -> Self {
        Versioned { version: VERSION.to_owned(), body }
    }
}

/// A call on the socket.
#[derive(Serialize, Deserialize)]
struct NamedCall {
    method: String,
    params: Value,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    actor: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    operator: Option<crate::api::workspace::Roles>,
}

/// How a method's parameters and output are written on the socket.
#[derive(Clone, Copy)]
pub(super) struct Codec {
    encode_params: fn(&Erased) -> Result<Value, Error>,
    decode_call: fn(Value) -> Result<Call, Error>,
    encode_output: fn(&Erased) -> Result<Value, Error>,
    decode_output: fn(Value) -> Result<Erased, Error>,
}

impl Codec {
    pub(super) fn of<M: Method>() -> Codec {
        fn encode_as<T: Any + Serialize>(value: &Erased) -> Result<Value, Error> {
            encode(value.get::<T>()?)
        }
        fn decode_as<T: Any + Send + DeserializeOwned>(value: Value) -> Result<Erased, Error> {
            decode::<T>(value).map(Erased::of)
        }
        Codec {
            encode_params: encode_as::<M>,
            decode_call: |params| decode::<M>(params).map(Call::of),
            encode_output: encode_as::<M::Output>,
            decode_output: decode_as::<M::Output>,
        }
    }

    fn named(name: &str) -> Result<Codec, Error> {
        super::operations::codec(name).ok_or_else(|| not_understood(name))
    }
}

/// A node in this process.
#[derive(Clone, Debug)]
pub struct Handle {
    node: mpsc::Sender<Pending>,
    /// The node's signals, and when they last changed.
    published: watch::Sender<(Signals, Instant)>,
    receipts: Option<Receipts>,
    /// Is told the name of each call through this handle.
    observer: Option<mpsc::UnboundedSender<&'static str>>,
}

/// Requests that may wait for a node.
const QUEUE: usize = 64;

impl Handle {
    /// The handle of a node, and the node's end of it.
    pub(crate) fn of_node(receipts: Option<Receipts>) -> (Self, mpsc::Receiver<Pending>) {
        let (node, receiver) = mpsc::channel(QUEUE);
        let published = watch::Sender::new((Signals::default(), Instant::now()));
        (Handle { node, published, receipts, observer: None }, receiver)
    }

    /// Another handle of the node, and the names of the calls through that one.
    #[doc(hidden)]
    pub fn observed(&self) -> (Self, mpsc::UnboundedReceiver<&'static str>) {
        let (observer, names) = mpsc::unbounded_channel();
        (Handle { observer: Some(observer), ..self.clone() }, names)
    }

    /// Has every duty work out anew what is due, as after a jump of the wall clock.
    pub(crate) fn note_activity(&self) {
        self.published
            .send_modify(|(signals, at)| (signals.reset, *at) = (signals.reset + 1, Instant::now()));
    }

    /// Wakes those who wait, if the signals have changed. Only the handle counts resets, and fills them in.
    pub(crate) fn publish(&self, signals: &mut Signals) {
        signals.reset = self.published.borrow().0.reset;
        if self.published.borrow().0 != *signals {
            self.published.send_replace((*signals, Instant::now()));
        }
    }

    /// The node's signals once they differ from `seen`.
    #[doc(hidden)]
    pub async fn signals_after(&self, seen: Signals) -> Option<Signals> {
        self.published.subscribe().wait_for(|(signals, _)| *signals != seen).await.ok().map(|new| new.0)
    }

    /// Pauses periodic work: for `pause`, or on an idle node until its signals change.
    #[doc(hidden)]
    pub async fn rest(&self, pause: Duration) {
        let (seen, at) = *self.published.borrow();
        if at.elapsed() < pause {
            return sleep(pause).await;
        }
        self.signals_after(seen).await;
    }

    /// This hub's index, for one search of a workspace.
    pub(crate) async fn index_for(&self, workspace: NodeId) -> Result<SharedIndex, Error> {
        self.round_trip(|sender| Pending::Index(workspace, sender)).await?
    }

    pub(crate) async fn call<M: Method>(&self, params: M) -> Result<M::Output, Error> {
        self.send(Call::of(params)).await?.take()
    }

    #[doc(hidden)]
    pub async fn send(&self, call: Call) -> Result<Erased, Error> {
        if let Some(observer) = &self.observer {
            // One that has hung up has seen enough.
            let _ = observer.send(call.name);
        }
        self.replicated(|sender| Pending::Call(call, sender)).await?
    }

    /// Asks the node. If that ends something, the answer waits briefly for the hub's replica.
    async fn replicated<T>(&self, message: impl FnOnce(oneshot::Sender<T>) -> Pending) -> Result<T, Error> {
        let before = self.receipts.as_ref().map(|receipts| (receipts, receipts.endings()));
        let answer = self.round_trip(message).await;
        if let Some((receipts, before)) = before {
            Box::pin(receipts.wait(before)).await;
        }
        answer
    }

    async fn round_trip<T>(&self, message: impl FnOnce(oneshot::Sender<T>) -> Pending) -> Result<T, Error> {
        let (sender, receiver) = oneshot::channel();
        self.node.send(message(sender)).await.map_err(|_| stopped())?;
        receiver.await.map_err(|_| stopped())
    }
}

fn other_version() -> Error {
    let hint = "restart the node: `knack down`, then start it as before";
    Error::new(Exit::Failed, "the node runs another version of knack than this command", hint)
        .with_code(Code::VERSION_MISMATCH)
}

pub fn stopped() -> Error {
    Error::new(Exit::Failed, "the node has stopped", "start it again with `knack up`")
        .with_code(Code::NODE_STOPPED)
}

/// Opens the home's socket. A stale one, left by a killed process, is replaced: the store's lock shows that no other
/// node runs.
///
/// # Errors
/// When the file system refuses.
pub fn listen(home: &Home) -> io::Result<Listener> {
    control::listen(&home.socket(), home.dir())
}

/// The nodes of a simulation or a browser, by their sockets. A paused clock would jump ahead while a client waits for a real one.
#[derive(Default)]
struct InMemory(BTreeMap<std::path::PathBuf, Handle>);

fn with_nodes_in_memory<T>(work: impl FnOnce(&mut InMemory) -> T) -> Option<T> {
    static OF_BROWSER: Mutex<InMemory> = Mutex::new(InMemory(BTreeMap::new()));
    if IS_BROWSER_BUILD {
        return Some(work(&mut OF_BROWSER.lock().unwrap_or_else(PoisonError::into_inner)));
    }
    Some(crate::simulation::current()?.with(work))
}

pub(crate) fn listen_in_memory(home: &Home, node: &Handle) {
    with_nodes_in_memory(|nodes| nodes.0.insert(home.socket(), node.clone()));
}

/// The node that listens at a socket there. One that has stopped has removed the file, or in a browser its listener.
fn in_memory(socket: &Path) -> Option<Handle> {
    let node = with_nodes_in_memory(|nodes| nodes.0.get(socket).cloned())??;
    let is_listening = if IS_BROWSER_BUILD { control::is_listening(socket) } else { socket.exists() };
    is_listening.then_some(node)
}

/// Serves one connection until it ends.
pub async fn serve(stream: Incoming, node: Handle) -> io::Result<()> {
    let (read, mut write) = tokio::io::split(control::authenticate(stream).await?);
    let mut lines = BufReader::new(read);
    let mut line = Vec::new();
    loop {
        line.clear();
        let bounded = (&mut lines).take(CONTROL_BYTES_MAX as u64).read_until(b'\n', &mut line).await?;
        if bounded == 0 {
            return Ok(());
        }
        if line.last() != Some(&b'\n') {
            return Err(io::Error::other("a command without an end, or over the bound"));
        }
        let mut bytes = response(match read_line(&line).and_then(decode) {
            Ok(call) => answer(call, &node).await,
            Err(error) => Err(error),
        })?;
        bytes.push(b'\n');
        write.write_all(&bytes).await?;
    }
}

async fn answer(
    NamedCall { method, params, actor, operator }: NamedCall,
    node: &Handle,
) -> Result<Value, Error> {
    let codec = Codec::named(&method)?;
    let output = node.send((codec.decode_call)(params)?.by(actor, operator)).await?;
    (codec.encode_output)(&output)
}

/// The body of a line from a client of this version, or the request to stop.
fn read_line(line: &[u8]) -> Result<Value, Error> {
    let line: Value = serde_json::from_slice(line).map_err(not_understood)?;
    if line["method"] == Stop::NAME {
        return Ok(line);
    }
    match decode::<Versioned<Value>>(line) {
        Ok(Versioned { version, body }) if version == VERSION => Ok(body),
        _ => Err(other_version()),
    }
}

/// Calls the node that listens at a socket. When none does, the call comes back.
pub async fn call(socket: &Path, call: Call) -> Result<Result<Erased, Error>, Call> {
    if let Some(node) = in_memory(socket) {
        return Ok(node.send(call).await);
    }
    // A command without a node encodes nothing.
    if IS_BROWSER_BUILD || !socket.exists() {
        return Err(call);
    }
    let encoded = Codec::named(call.name).and_then(|codec| Ok((codec, (codec.encode_params)(&call.params)?)));
    let (codec, named) = match encoded {
        Ok((codec, params)) => (
            codec,
            NamedCall {
                method: call.name.to_owned(),
                params,
                actor: call.actor,
                operator: call.operator.clone(),
            },
        ),
        Err(error) => return Ok(Err(error)),
    };
    let answer = match call.is::<Stop>() {
        true => ask_within(socket, &named, SILENCE_MAX).await,
        false => ask_within(socket, &Versioned::of(named), SILENCE_MAX).await,
    };
    answer.map(|output| output.and_then(codec.decode_output)).ok_or(call)
}

async fn ask_within<T: DeserializeOwned>(
    socket: &Path,
    request: &impl Serialize,
    silence: Duration,
) -> Option<Result<T, Error>> {
    let asked = async { Some(exchange(control::connect(socket).await.ok()?, request).await) };
    let answer = tokio::select! {
        answer = asked => answer?,
        () = silent(socket, silence) => return Some(Err(Error::new(
            Exit::Failed,
            "the node of this home does not answer: it was stopped, or hangs",
            "let it go on (`fg`, or `kill -CONT` with its process id), or end it and start it again",
        ))),
    };
    Some(answer.unwrap_or_else(|e| {
        Err(Error::new(Exit::Failed, format!("the node hung up: {e}"), "see its log, and start it again"))
    }))
}

/// Ends when the node has left a simple question unanswered for a while. A request may take long, and the node answers others meanwhile.
async fn silent(socket: &Path, silence: Duration) {
    loop {
        tokio::time::sleep(silence).await;
        let answered =
            async { exchange::<Value>(control::connect(socket).await?, &question(GetStatus::NAME)).await };
        if tokio::time::timeout(silence, answered).await.is_err() {
            return;
        }
    }
}

/// The line that calls a method without parameters.
fn question(method: &str) -> Versioned<NamedCall> {
    Versioned::of(NamedCall {
        method: method.to_owned(),
        params: Value::Object(Default::default()),
        actor: None,
        operator: None,
    })
}

fn response(result: Result<impl Serialize, Error>) -> serde_json::Result<Vec<u8>> {
    serde_json::to_vec(&result.map_or_else(Response::Err, Response::Ok))
}

async fn exchange<T: DeserializeOwned>(
    mut stream: impl AsyncRead + AsyncWrite + Unpin,
    request: &impl Serialize,
) -> io::Result<Result<T, Error>> {
    let mut bytes = serde_json::to_vec(request)?;
    bytes.push(b'\n');
    stream.write_all(&bytes).await?;
    let mut line = String::new();
    BufReader::new(stream).take(CONTROL_BYTES_MAX as u64).read_line(&mut line).await?;
    match serde_json::from_str(&line)? {
        Response::Ok(reply) => Ok(Ok(reply)),
        Response::Err(error) if error.code == Code::VERSION_MISMATCH => Ok(Err(other_version())),
        Response::Err(error) => Ok(Err(error)),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::api::{PeerRow, admin::ListPeers};

    #[tokio::test]
    async fn a_node_that_says_nothing_is_given_up_and_one_that_takes_long_is_not() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("control.sock");
        // Nobody accepts: as with a stopped process, the system takes the connection and the request.
        let stopped = control::listen(&path, dir.path()).unwrap();
        let brief = Duration::from_millis(20);
        let refusal =
            ask_within::<Value>(&path, &question(ListPeers::NAME), brief).await.unwrap().unwrap_err();
        assert!(refusal.message.contains("does not answer"), "{refusal:?}");
        drop(stopped);
        std::fs::remove_file(&path).unwrap();
        let mut slow = control::listen(&path, dir.path()).unwrap();
        let (handle, mut errands) = Handle::of_node(None);
        tokio::spawn(async move {
            while let Ok(stream) = control::accept(&mut slow).await {
                tokio::spawn(serve(stream, handle.clone()));
            }
        });
        tokio::spawn(async move {
            let mut waiting = None;
            let mut asked = 0;
            while let Some(Pending::Call(call, sender)) = errands.recv().await {
                match call.is::<ListPeers>() {
                    true => waiting = Some(sender),
                    false => drop(sender.send(Err(not_understood(call.name)))),
                }
                asked += 1;
                // The long request ends once the node was asked whether it lives.
                if asked == 4 {
                    let _ = waiting
                        .take()
                        .map(|sender: ErasedSender| sender.send(Ok(Erased::of(Vec::<PeerRow>::new()))));
                }
            }
        });
        let answer = ask_within::<Vec<PeerRow>>(&path, &question(ListPeers::NAME), Duration::from_secs(1))
            .await
            .unwrap();
        assert!(answer.as_ref().is_ok_and(Vec::is_empty), "{answer:?}");
    }
}
