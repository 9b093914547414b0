//! The transport that dials host names, and judges each by the addresses that it resolves to.
//!
//! The address that was judged is the one that is dialled, so a name cannot change in between.

use std::{
    io,
    pin::Pin,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    task::{Context, Poll},
};

use futures::{FutureExt, future::BoxFuture};
use libp2p::{
    Multiaddr, PeerId, Transport, TransportError,
    core::{
        muxing::StreamMuxerBox,
        transport::{Boxed, DialOpts, ListenerId, TransportEvent},
    },
};
use tokio::sync::Semaphore;

use crate::{names, near::Vicinity, wrapping::TooClose};

/// Strangers' names that are looked up at once. The system's resolver blocks a thread for each.
const LOOK_UPS_AT_ONCE: usize = 8;

pub(super) struct Resolving {
    inner: Arc<Mutex<Boxed<(PeerId, StreamMuxerBox)>>>,
    vicinity: Vicinity,
    look_ups: Arc<Semaphore>,
}

impl Resolving {
    /// `inner` dials IP addresses.
    pub(super) fn new(inner: Boxed<(PeerId, StreamMuxerBox)>, vicinity: Vicinity) -> Self {
        let look_ups = Arc::new(Semaphore::new(LOOK_UPS_AT_ONCE));
        Resolving { inner: Arc::new(Mutex::new(inner)), vicinity, look_ups }
    }
}

impl Transport for Resolving {
    type Output = (PeerId, StreamMuxerBox);
    type Error = io::Error;
    type ListenerUpgrade = <Boxed<(PeerId, StreamMuxerBox)> as Transport>::ListenerUpgrade;
    type Dial = BoxFuture<'static, io::Result<Self::Output>>;

    fn listen_on(&mut self, id: ListenerId, address: Multiaddr) -> Result<(), TransportError<io::Error>> {
        lock(&self.inner).listen_on(id, address)
    }

    fn remove_listener(&mut self, id: ListenerId) -> bool {
        lock(&self.inner).remove_listener(id)
    }

    fn dial(&mut self, address: Multiaddr, opts: DialOpts) -> Result<Self::Dial, TransportError<io::Error>> {
        let (inner, vicinity, look_ups) = (self.inner.clone(), self.vicinity.clone(), self.look_ups.clone());
        let dial = async move {
            let mut trouble = io::Error::other(TooClose);
            for target in targets(address, &vicinity, &look_ups).await? {
                let dial = lock(&inner).dial(target, opts);
                trouble = match dial {
                    Ok(dial) => match dial.await {
                        Ok(connection) => return Ok(connection),
                        Err(error) => error,
                    },
                    Err(error) => io::Error::other(error),
                };
            }
            Err::<(PeerId, StreamMuxerBox), io::Error>(trouble)
        };
        Ok(dial.boxed())
    }

    fn poll(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<TransportEvent<Self::ListenerUpgrade, io::Error>> {
        let mut inner = lock(&self.inner);
        Pin::new(&mut *inner).poll(cx)
    }
}

/// The IP addresses to dial for an address.
async fn targets(
    address: Multiaddr,
    vicinity: &Vicinity,
    look_ups: &Semaphore,
) -> io::Result<Vec<Multiaddr>> {
    if !names::is_named(&address) {
        return Ok(vec![address]);
    }
    if vicinity.is_chosen(&address) {
        return names::resolve(address).await;
    }
    let _turn = look_ups.acquire().await.map_err(io::Error::other)?;
    let mut found = names::resolve(address).await?;
    found.retain(|one| vicinity.admits(one));
    Ok(found)
}

fn lock<T>(shared: &Mutex<T>) -> MutexGuard<'_, T> {
    shared.lock().unwrap_or_else(PoisonError::into_inner)
}
