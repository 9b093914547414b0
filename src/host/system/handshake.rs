//! Mutual authentication on a channel that other accounts can see, such as a named pipe.
//!
//! Each end proves that it knows a secret from the home, without sending it. So a stranger can neither command the node, nor collect
//! requests under the pipe name of a node that was killed.

use std::io;

use blake3::Hash;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

pub(super) type Secret = [u8; 32];
type Nonce = [u8; 32];

const CLIENT: &[u8] = b"knackmesh control client";
const NODE: &[u8] = b"knackmesh control node";

pub(super) fn random() -> io::Result<[u8; 32]> {
    let mut bytes = [0; 32];
    crate::system::random::fill(&mut bytes).map_err(|e| io::Error::other(e.to_string()))?;
    Ok(bytes)
}

pub(super) async fn as_client(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    secret: &Secret,
) -> io::Result<()> {
    let own = random()?;
    stream.write_all(&own).await?;
    let nonces = [own, read(stream).await?];
    expect(stream, proof(secret, NODE, &nonces)).await?;
    stream.write_all(proof(secret, CLIENT, &nonces).as_bytes()).await
}

pub(super) async fn as_node(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    secret: &Secret,
) -> io::Result<()> {
    let nonces = [read(stream).await?, random()?];
    stream.write_all([nonces[1], proof(secret, NODE, &nonces).into()].as_flattened()).await?;
    expect(stream, proof(secret, CLIENT, &nonces)).await
}

fn proof(secret: &Secret, role: &[u8], nonces: &[Nonce; 2]) -> Hash {
    blake3::Hasher::new_keyed(secret).update(nonces.as_flattened()).update(role).finalize()
}

async fn read(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<[u8; 32]> {
    let mut bytes = [0; 32];
    stream.read_exact(&mut bytes).await?;
    Ok(bytes)
}

async fn expect(stream: &mut (impl AsyncRead + Unpin), proof: Hash) -> io::Result<()> {
    // `Hash` compares in constant time.
    match proof == read(stream).await? {
        true => Ok(()),
        false => Err(io::Error::new(io::ErrorKind::PermissionDenied, "the other end is not of this home")),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use tokio::io::duplex;

    use super::*;

    async fn meet(of_client: Secret, of_node: Secret) -> (io::Result<()>, io::Result<()>) {
        let (mut near, mut far) = duplex(256);
        tokio::join!(async move { as_client(&mut near, &of_client).await }, as_node(&mut far, &of_node))
    }

    #[tokio::test]
    async fn both_ends_need_the_secret() {
        assert!(matches!(meet([1; 32], [1; 32]).await, (Ok(()), Ok(()))));
        let (client, node) = meet([1; 32], [2; 32]).await;
        assert_eq!(client.unwrap_err().kind(), io::ErrorKind::PermissionDenied);
        assert!(node.is_err());
    }

    #[tokio::test]
    async fn the_node_refuses_its_own_proof() {
        let (mut near, mut far) = duplex(256);
        let mirror = async {
            near.write_all(&[7; 32]).await.unwrap();
            read(&mut near).await.unwrap();
            let proof = read(&mut near).await.unwrap();
            near.write_all(&proof).await.unwrap();
        };
        let ((), node) = tokio::join!(mirror, as_node(&mut far, &[1; 32]));
        assert_eq!(node.unwrap_err().kind(), io::ErrorKind::PermissionDenied);
    }
}
