//! Transactions and `did:ebsi` documents, from the servers that `[ledgers]` names. A credential never chooses the server.

use knackmesh_protocol::{
    did::web,
    key::Did,
    ledger::{Anchor, Network, Transaction, TransactionError},
};

use super::{Asker, Question};
use crate::fetch::{FetchError, Fetched, Freshness, Kind, redacted};

/// The kind of a transaction in reports.
const TRANSACTION: &str = "transaction";

/// Where the document of `did` is fetched from, as reports show it. Tells the asker when no registry is configured.
pub(super) fn document_url(did: &Did, asker: &Asker<'_>) -> Option<String> {
    if did.method() != "ebsi" {
        return web::url_of(did).ok();
    }
    let registry = asker.fetcher.ledgers().ebsi.as_deref();
    if registry.is_none() {
        unconfigured(did.as_str(), Kind::DidDocument.name(), "ebsi", "an EBSI DID Registry", asker);
    }
    Some(format!("{}/{did}", redacted(registry?).trim_end_matches('/')))
}

/// The registry's answer about a `did:ebsi`. `url` is its [`document_url`].
pub(super) async fn document(did: &Did, url: &str, max_age_ms: u64, asker: &Asker<'_>) -> Option<Fetched> {
    let (registry, kind) = (asker.fetcher.ledgers().ebsi.as_deref()?, Kind::DidDocument);
    let (row, tell) = (asker.place(url, kind.name()), || (asker.tell)(&Question { kind, url }));
    let answer = asker.fetcher.get_below(registry, did.as_str(), kind, Freshness { max_age_ms }, tell).await;
    asker.record(row, &answer);
    answer.ok()
}

/// The server's answer about `anchor`, and the transaction if it states a confirmed one.
pub(super) async fn transaction(
    anchor: Anchor,
    max_age_ms: u64,
    asker: &Asker<'_>,
) -> Option<(Fetched, Option<Transaction>)> {
    let (name, servers) = (anchor.to_string(), asker.fetcher.ledgers());
    let (key, server) = match anchor.network() {
        Network::Bitcoin => ("bitcoin", &servers.bitcoin),
        Network::BitcoinTestnet => ("bitcoin_testnet", &servers.bitcoin_testnet),
        Network::BitcoinRegtest => ("bitcoin_regtest", &servers.bitcoin_regtest),
        Network::Ethereum => ("ethereum", &servers.ethereum),
        Network::Sepolia => ("ethereum_sepolia", &servers.ethereum_sepolia),
    };
    let Some(server) = server else {
        let what = if anchor.network().is_ethereum() { "a JSON-RPC server" } else { "an Esplora API" };
        unconfigured(&name, TRANSACTION, key, what, asker);
        return None;
    };
    let row = asker.place(&name, TRANSACTION);
    let (answer, read) = match look_up(anchor, server, Freshness { max_age_ms }, asker).await {
        Ok(found) => found,
        Err(e) => {
            asker.record(row, &Err(e));
            return None;
        }
    };
    asker.record(row, &Ok(answer.clone()));
    let transaction = read.map_err(|e| asker.useless(&name, e.code(), e.to_string())).ok();
    Some((answer, transaction))
}

async fn look_up(
    anchor: Anchor,
    server: &str,
    freshness: Freshness,
    asker: &Asker<'_>,
) -> Result<(Fetched, Result<Transaction, TransactionError>), FetchError> {
    let announced = format!("{}#{anchor}", redacted(server));
    let tell = || (asker.tell)(&Question { kind: Kind::Keys, url: &announced });
    let text = |answer: &Fetched| String::from_utf8_lossy(&answer.bytes).into_owned();
    if !anchor.network().is_ethereum() {
        let path = format!("tx/{}", anchor.transaction_id());
        let answer = asker.fetcher.get_below(server, &path, Kind::Keys, freshness, tell).await?;
        let read = Transaction::of_esplora(anchor, &text(&answer));
        return Ok((answer, read));
    }
    let answer = asker.fetcher.query(server, Transaction::request(anchor), freshness, tell).await?;
    let read = match Transaction::block_request(&text(&answer)) {
        Ok(request) => {
            // The server was announced, unless the first answer came from the cache.
            let tell = || answer.from_cache.then(tell).unwrap_or_default();
            let block = asker.fetcher.query(server, request, freshness, tell).await?;
            Transaction::of_json_rpc(anchor, &text(&answer), &text(&block))
        }
        Err(e) => Err(e),
    };
    Ok((answer, read))
}

fn unconfigured(name: &str, kind: &str, key: &str, what: &str, asker: &Asker<'_>) {
    asker.place(name, kind);
    let reason =
        format!("{name} was not looked up: name {what} with `knack node config set ledgers.{key} URL`");
    asker.useless(name, "ledger-not-configured", reason);
}
