//! Multiaddresses in few bytes: an IPv4 address that listens by QUIC and TCP on one port takes seven.

use core::net::{Ipv4Addr, Ipv6Addr};

use crate::{id::NodeId, key::PublicKey};

/// The bits of an entry's first byte. Without any, a length and the text follow.
const QUIC: u8 = 1;
const TCP: u8 = 2;
const IP6: u8 = 4;
const RELAYED: u8 = 8;

/// Packs addresses of at most 255 bytes each.
pub(super) fn pack(addresses: &[String]) -> Vec<u8> {
    let mut entries: Vec<(u8, Vec<u8>)> = Vec::new();
    for address in addresses {
        let is_exact = |(flags, body): &(u8, Vec<u8>)| {
            unpack(&[&[*flags], body.as_slice()].concat()).is_some_and(|read| read == [address.clone()])
        };
        let Some((flags, body)) = compact(address).filter(is_exact) else {
            entries.push((0, [&[address.len() as u8], address.as_bytes()].concat()));
            continue;
        };
        match entries.iter_mut().find(|(known, same)| *known != 0 && *same == body) {
            Some((known, _)) => *known |= flags,
            None => entries.push((flags, body)),
        }
    }
    entries.into_iter().flat_map(|(flags, body)| [flags].into_iter().chain(body)).collect()
}

fn compact(address: &str) -> Option<(u8, Vec<u8>)> {
    let parts: Vec<&str> = address.split('/').collect();
    let (mut flags, host, port, rest) = match parts.as_slice() {
        ["", _, host, "tcp", port, rest @ ..] => (TCP, host, port, rest),
        ["", _, host, "udp", port, "quic-v1", rest @ ..] => (QUIC, host, port, rest),
        _ => return None,
    };
    let mut body = match host.parse::<Ipv4Addr>() {
        Ok(ip) => ip.octets().to_vec(),
        Err(_) => {
            flags |= IP6;
            host.parse::<Ipv6Addr>().ok()?.octets().to_vec()
        }
    };
    body.extend(port.parse::<u16>().ok()?.to_be_bytes());
    if let ["p2p", relay, "p2p-circuit"] = rest {
        flags |= RELAYED;
        body.extend(relay.parse::<NodeId>().ok()?.key()?.as_bytes());
    }
    Some((flags, body))
}

/// The addresses; `None` for illegal bytes.
pub(super) fn unpack(mut bytes: &[u8]) -> Option<Vec<String>> {
    let mut addresses = Vec::new();
    while let Some([flags]) = take(&mut bytes) {
        if flags == 0 {
            let [length] = take(&mut bytes)?;
            let (text, rest) = bytes.split_at_checked(length.into())?;
            addresses.push(String::from_utf8(text.to_vec()).ok()?);
            bytes = rest;
            continue;
        }
        if flags & (QUIC | TCP) == 0 || flags & !(QUIC | TCP | IP6 | RELAYED) != 0 {
            return None;
        }
        let host = match flags & IP6 {
            0 => format!("/ip4/{}", Ipv4Addr::from(take::<4>(&mut bytes)?)),
            _ => format!("/ip6/{}", Ipv6Addr::from(take::<16>(&mut bytes)?)),
        };
        let port = u16::from_be_bytes(take(&mut bytes)?);
        let relay = match flags & RELAYED {
            0 => String::new(),
            _ => format!("/p2p/{}/p2p-circuit", NodeId::of(&PublicKey::from_bytes(take(&mut bytes)?))),
        };
        addresses.extend((flags & QUIC != 0).then(|| format!("{host}/udp/{port}/quic-v1{relay}")));
        addresses.extend((flags & TCP != 0).then(|| format!("{host}/tcp/{port}{relay}")));
    }
    Some(addresses)
}

fn take<const N: usize>(bytes: &mut &[u8]) -> Option<[u8; N]> {
    let (taken, rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    Some(*taken)
}
