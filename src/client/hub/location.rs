//! How people name a hub: by an invitation link, a domain or multiaddresses.

use knackmesh_protocol::{hub::HubAddress, id::NodeId, limits::HUB_TEXT_BYTES_MAX};

use super::{Hubs, transport::unfetched};
use crate::{
    api::{
        Code, Error, Exit,
        hub::site::{JOIN_PATH, WELL_KNOWN_PATH, WellKnown},
    },
    fetch::{Fetcher, Freshness, Kind},
    network::node_at,
};

/// A hub as a text names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Location {
    pub place: Place,
    /// An invitation code; empty for none.
    pub code: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// The origin of its web site.
    Site(String),
    Node(HubAddress),
}

impl Location {
    /// Of a whole message, its link is taken.
    pub fn parse(text: &str) -> Option<Location> {
        let text = text.trim();
        let commands = ["knack join ", "knack hub use ", "knack hub join "];
        let text = commands.iter().find_map(|command| text.strip_prefix(command)).unwrap_or(text);
        let text = text.trim_matches(['\'', '"']);
        let text = link_in(text).unwrap_or(text);
        let (target, code) = text.split_once('#').unwrap_or((text, ""));
        if code.len() > HUB_TEXT_BYTES_MAX || !code.bytes().all(|byte| byte.is_ascii_graphic()) {
            return None;
        }
        let place =
            if target.starts_with('/') { Place::Node(node(target)?) } else { Place::Site(origin(target)?) };
        Some(Location { place, code: code.to_owned() })
    }
}

/// The only link in a text, or else its invitation link.
pub(crate) fn link_in(text: &str) -> Option<&str> {
    let words =
        text.split_whitespace().map(|word| word.trim_matches(['<', '>', '(', ')', '"', '\'', '.', ',']));
    let links: Vec<&str> =
        words.filter(|word| word.starts_with("https://") || word.starts_with("http://")).collect();
    match links[..] {
        [only] => Some(only),
        _ => {
            links.into_iter().find(|link| link.split('#').next().is_some_and(|url| url.ends_with(JOIN_PATH)))
        }
    }
}

/// Multiaddresses that all name one node.
fn node(text: &str) -> Option<HubAddress> {
    let mut hub = HubAddress::of(node_at(text.split_whitespace().next()?)?);
    hub.addresses = text.split_whitespace().map(str::to_owned).collect();
    let is_one = hub.addresses.iter().all(|address| node_at(address).as_ref() == Some(&hub.node));
    (is_one && hub.is_legal()).then_some(hub)
}

/// The origin of a link or a domain.
pub(super) fn origin(text: &str) -> Option<String> {
    let (scheme, rest) = text.split_once("://").unwrap_or(("https", text));
    let rest = rest.trim_end_matches('/');
    let host = rest.strip_suffix(JOIN_PATH).unwrap_or(rest);
    let is_host = host.contains(['.', ':'])
        && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte));
    let origin = format!("{scheme}://{}", host.to_ascii_lowercase());
    (is_host && ["https", "http"].contains(&scheme) && origin.len() <= HUB_TEXT_BYTES_MAX).then_some(origin)
}

impl Hubs<'_> {
    /// The hub that a text names, and its invitation code. For a link or a domain, its web site is asked.
    pub(crate) async fn resolve(&self, text: &str) -> Result<(HubAddress, String), Error> {
        let Location { place, code } = Location::parse(text).ok_or_else(|| {
            let hint =
                "give the whole invitation link, a domain, or an address that ends in /p2p/12D3KooW...";
            Error::new(Exit::Usage, "that is no link, domain or address of a hub", hint)
                .with_code(Code::HUB_ADDRESS)
        })?;
        match place {
            Place::Node(hub) => Ok((hub, code)),
            Place::Site(origin) => Ok((self.hub_at(origin).await?, code)),
        }
    }

    pub(super) async fn hub_at(&self, origin: String) -> Result<HubAddress, Error> {
        described_at(&self.web()?, origin).await
    }
}

/// The hub that a site describes.
pub(super) async fn described_at(web: &Fetcher, origin: String) -> Result<HubAddress, Error> {
    let url = format!("{origin}{WELL_KNOWN_PATH}");
    let fetched = web.get(&url, Kind::DidConfiguration, Freshness { max_age_ms: 0 }).await;
    let described = serde_json::from_slice::<WellKnown>(&fetched.map_err(unfetched)?.bytes).ok();
    let hub = described.and_then(|described| {
        let mut hub = HubAddress::of(described.peer_id.parse::<NodeId>().ok()?);
        (hub.addresses, hub.url) = (described.addresses, Some(origin));
        Some(hub).filter(HubAddress::is_legal)
    });
    hub.ok_or_else(|| {
        Error::new(Exit::Network, format!("{url} describes no hub"), "check the link")
            .with_code(Code::HUB_ADDRESS)
    })
}
