//! Connections whose bytes are delayed, for a [`Trial`](crate::Trial).

use std::{io, time::Duration};

use libp2p::{Multiaddr, core::ConnectedPoint, tcp};
use tokio::{
    io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, DuplexStream, split},
    net::TcpStream,
    sync::mpsc,
    time::{Instant, sleep_until},
};
use tokio_util::compat::{Compat, TokioAsyncReadCompatExt};

use crate::Lag;

/// Bytes read in one go.
const CHUNK_BYTES: usize = 16 * 1024;
/// Chunks on their way on one line, above which the sender waits.
const CHUNKS_MAX: usize = 1024;

impl Lag {
    /// A connection whose bytes take their time in both directions. Whoever dialled delays them, for it knows whom.
    pub(super) fn delay(
        &self,
        stream: tcp::tokio::TcpStream,
        point: &ConnectedPoint,
    ) -> Compat<DuplexStream> {
        let lag = match point {
            ConnectedPoint::Dialer { address, .. } => self.of(address),
            ConnectedPoint::Listener { .. } => Duration::ZERO,
        };
        let (near, far) = tokio::io::duplex(CHUNK_BYTES);
        let (from_near, to_near) = split(far);
        let (from_far, to_far) = TcpStream::from(stream).into_split();
        tokio::spawn(carry(from_near, to_far, lag));
        tokio::spawn(carry(from_far, to_near, lag));
        near.compat()
    }

    fn of(&self, address: &Multiaddr) -> Duration {
        (self.0)(&address.to_string())
    }
}

/// Carries bytes from one end to the other, each after `lag`, until the one ends.
async fn carry(mut from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, lag: Duration) {
    let (departs, mut arrives) = mpsc::channel::<(Instant, Vec<u8>)>(CHUNKS_MAX);
    let departing = async move {
        let mut chunk = vec![0; CHUNK_BYTES];
        // An error ends the line as an end does.
        while let Ok(read @ 1..) = from.read(&mut chunk).await {
            if departs.send((Instant::now() + lag, chunk[..read].to_vec())).await.is_err() {
                break;
            }
        }
    };
    let arriving = async move {
        while let Some((at, bytes)) = arrives.recv().await {
            sleep_until(at).await;
            to.write_all(&bytes).await?;
        }
        to.shutdown().await
    };
    let _: ((), io::Result<()>) = tokio::join!(departing, arriving);
}
