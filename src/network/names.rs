//! Names in addresses: what they mean is asked anew for each dial.
//!
//! libp2p reads the system's resolver settings once. A node that starts before the machine is online, or moves to another network,
//! would never find its bootstrap nodes again by their names.

use std::{collections::VecDeque, io, time::Duration};

use hickory_resolver::{TokioResolver, proto::rr::RData};
use libp2p::{Multiaddr, multiaddr::Protocol};
use tokio::{net::lookup_host, time::timeout};

use crate::address;

/// Names asked for one address: a domain's records may name further domains.
const LOOK_UPS_MAX: usize = 16;
/// Addresses that one name may stand for.
const FOUND_MAX: usize = 32;
/// A look-up gives up after this time.
const PATIENCE: Duration = Duration::from_secs(10);

/// What the text records of a domain begin with that name nodes to join by.
const RECORD: &str = "dnsaddr=";

/// Whether the address begins with a name that must be looked up.
pub(super) fn is_named(address: &Multiaddr) -> bool {
    use Protocol::{Dns, Dns4, Dns6, Dnsaddr};
    matches!(address.iter().next(), Some(Dns(_) | Dns4(_) | Dns6(_) | Dnsaddr(_)))
}

/// The addresses that a named one stands for now.
///
/// # Errors
/// When a name is not known or nobody answers, and no address was found besides.
pub(super) async fn resolve(named: Multiaddr) -> io::Result<Vec<Multiaddr>> {
    let mut pending = VecDeque::from([named]);
    let mut found = Vec::new();
    let mut trouble = io::Error::new(io::ErrorKind::NotFound, "it names no address that can be dialled");
    let mut look_ups = 0;
    while let Some(address) = pending.pop_front() {
        if !is_named(&address) {
            if found.len() < FOUND_MAX && address::is_entry(&address) && !found.contains(&address) {
                found.push(address);
            }
            continue;
        }
        look_ups += 1;
        if look_ups > LOOK_UPS_MAX {
            break;
        }
        let late = io::Error::from(io::ErrorKind::TimedOut);
        match timeout(PATIENCE, look_up(&address)).await.unwrap_or(Err(late)) {
            Ok(addresses) => pending.extend(addresses.into_iter().take(FOUND_MAX)),
            Err(error) => trouble = error,
        }
    }
    if found.is_empty() { Err(trouble) } else { Ok(found) }
}

/// The address with its first name replaced by each of what it stands for.
async fn look_up(address: &Multiaddr) -> io::Result<Vec<Multiaddr>> {
    let mut parts = address.iter();
    let (name, wanted) = match parts.next() {
        Some(Protocol::Dnsaddr(domain)) => {
            let records = records(&domain).await?;
            let end: Vec<_> = parts.collect();
            // With a peer's id after the domain, only records that name this peer are meant.
            let ends = |record: &Multiaddr| record.iter().collect::<Vec<_>>().ends_with(&end);
            return Ok(records.into_iter().filter(ends).collect());
        }
        Some(Protocol::Dns(name)) => (name, None),
        Some(Protocol::Dns4(name)) => (name, Some(true)),
        Some(Protocol::Dns6(name)) => (name, Some(false)),
        _ => return Ok(vec![address.clone()]),
    };
    let rest: Vec<_> = parts.collect();
    let ips = lookup_host((name.as_ref(), 0)).await?.map(|socket| socket.ip());
    let ips = ips.filter(|ip| wanted.is_none_or(|four| ip.is_ipv4() == four));
    Ok(ips.map(|ip| std::iter::once(Protocol::from(ip)).chain(rest.iter().cloned()).collect()).collect())
}

/// The addresses in the text records `_dnsaddr.DOMAIN`.
async fn records(domain: &str) -> io::Result<Vec<Multiaddr>> {
    let resolver =
        TokioResolver::builder_tokio().and_then(|builder| builder.build()).map_err(io::Error::other)?;
    // The final dot keeps the system's search domains out.
    let name = format!("_dnsaddr.{}.", domain.trim_end_matches('.'));
    let answer = resolver.txt_lookup(name).await.map_err(io::Error::other)?;
    let texts = answer.answers().iter().filter_map(|record| match &record.data {
        RData::TXT(text) => {
            Some(text.txt_data.iter().flat_map(|part| part.iter().copied()).collect::<Vec<u8>>())
        }
        _ => None,
    });
    let addresses =
        texts.filter_map(|text| String::from_utf8(text).ok()?.strip_prefix(RECORD)?.trim().parse().ok());
    Ok(addresses.take(FOUND_MAX).collect())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[tokio::test]
    async fn a_name_of_this_machine_becomes_its_addresses() {
        let named: Multiaddr = "/dns4/localhost/udp/4001/quic-v1".parse().unwrap();
        assert!(is_named(&named));
        assert_eq!(resolve(named).await.unwrap(), ["/ip4/127.0.0.1/udp/4001/quic-v1".parse().unwrap()]);
        let plain: Multiaddr = "/ip4/127.0.0.1/tcp/1".parse().unwrap();
        assert_eq!(resolve(plain.clone()).await.unwrap(), [plain]);
    }
}
