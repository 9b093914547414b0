//! Transactions as servers report them.
//!
//! Sources: Esplora HTTP API, "Transaction format"; Ethereum JSON-RPC, `eth_getTransactionByHash` and `eth_getBlockByHash`.

use serde_json::{Value, json};

use super::{Anchor, hash, hex};
use crate::{
    json::{self, JsonError, items},
    limits::LEDGER_ANSWER_BYTES_MAX,
    text::shown,
    time::Timestamp,
};

/// The script of an output that holds 32 bytes of data: OP_RETURN, then a push of 32.
const OP_RETURN_32: &str = "6a20";

/// What verification reads of a confirmed transaction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transaction {
    pub(crate) anchor: Anchor,
    /// The address of each input; empty for an input that has none.
    pub(crate) senders: Vec<String>,
    /// The hashes that it carries.
    pub(crate) data: Vec<[u8; 32]>,
    /// The time of its block.
    pub(crate) time: Timestamp,
}

/// Why a server's answer states no confirmed transaction.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransactionError {
    /// The answer is not JSON.
    #[error("the server's answer: {0}")]
    Json(#[from] JsonError),
    /// The server reports an error.
    #[error("the server reports an error: {0}")]
    Server(String),
    /// The server has no such transaction.
    #[error("the server does not know the transaction")]
    Unknown,
    /// It is in no block yet.
    #[error("the transaction is not in a block yet")]
    Unconfirmed,
    /// The answer is about another transaction, block or network.
    #[error("the server answered about another transaction, block or network")]
    Other,
    /// The answer does not follow the API.
    #[error("`{0}` is missing or malformed in the server's answer")]
    Malformed(&'static str),
}

impl TransactionError {
    /// The stable name of this error.
    pub const fn code(&self) -> &'static str {
        match self {
            TransactionError::Json(e) => e.code(),
            TransactionError::Server(_) => "ledger-error",
            TransactionError::Unknown => "transaction-unknown",
            TransactionError::Unconfirmed => "transaction-unconfirmed",
            TransactionError::Other => "transaction-other",
            TransactionError::Malformed(_) => "transaction-malformed",
        }
    }
}

impl Transaction {
    /// Reads Esplora's answer to `GET /tx/TXID`.
    ///
    /// # Errors
    /// [`TransactionError`] when it states no confirmed transaction with that id.
    pub fn of_esplora(anchor: Anchor, answer: &str) -> Result<Self, TransactionError> {
        let answer = json::parse_signed(answer, LEDGER_ANSWER_BYTES_MAX)?;
        if hash_at(&answer, "txid")? != anchor.transaction {
            return Err(TransactionError::Other);
        }
        if !answer["status"]["confirmed"].as_bool().ok_or(TransactionError::Malformed("status"))? {
            return Err(TransactionError::Unconfirmed);
        }
        let sender =
            |input: &Value| shown(input["prevout"]["scriptpubkey_address"].as_str().unwrap_or_default());
        let senders: Vec<String> = items(answer.get("vin")).iter().map(sender).collect();
        if senders.is_empty() {
            return Err(TransactionError::Malformed("vin"));
        }
        let data = |output: &Value| hash(output["scriptpubkey"].as_str()?.strip_prefix(OP_RETURN_32)?);
        let time =
            answer["status"]["block_time"].as_u64().ok_or(TransactionError::Malformed("block_time"))?;
        let data = items(answer.get("vout")).iter().filter_map(data).collect();
        Ok(Transaction { anchor, senders, data, time: seconds(time) })
    }

    /// The JSON-RPC request for the transaction of `anchor`.
    pub fn request(anchor: Anchor) -> String {
        call("eth_getTransactionByHash", &json!([anchor.transaction_id()]))
    }

    /// The JSON-RPC request for the block of the transaction in `answer`.
    ///
    /// # Errors
    /// [`TransactionError`] when the answer states no confirmed transaction.
    pub fn block_request(answer: &str) -> Result<String, TransactionError> {
        Ok(call("eth_getBlockByHash", &json!([format!("0x{}", hex(&block_of(&result(answer)?)?)), false])))
    }

    /// Reads the answers to [`Transaction::request`] and [`Transaction::block_request`].
    ///
    /// # Errors
    /// [`TransactionError`] when they state no confirmed transaction with that id on that network.
    pub fn of_json_rpc(anchor: Anchor, answer: &str, block: &str) -> Result<Self, TransactionError> {
        let (answer, block) = (result(answer)?, result(block)?);
        // Transactions from before EIP-155 name no chain.
        let chain = quantity(&answer["chainId"]).filter(|id| *id != 0).map(i128::from);
        if hash_at(&answer, "hash")? != anchor.transaction
            || hash_at(&block, "hash")? != block_of(&answer)?
            || chain.is_some_and(|id| id != anchor.network.identifiers().2)
        {
            return Err(TransactionError::Other);
        }
        let text = |name| answer[name].as_str().ok_or(TransactionError::Malformed(name));
        Ok(Transaction {
            anchor,
            senders: vec![shown(text("from")?)],
            data: hash(text("input")?).into_iter().collect(),
            time: seconds(quantity(&block["timestamp"]).ok_or(TransactionError::Malformed("timestamp"))?),
        })
    }
}

fn call(method: &str, params: &Value) -> String {
    json!({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).to_string()
}

fn result(answer: &str) -> Result<Value, TransactionError> {
    let answer = json::parse_signed(answer, LEDGER_ANSWER_BYTES_MAX)?;
    match (answer.get("result"), answer["error"]["message"].as_str()) {
        (_, Some(message)) => Err(TransactionError::Server(shown(message))),
        (Some(Value::Null), None) => Err(TransactionError::Unknown),
        (result, None) => result.cloned().ok_or(TransactionError::Malformed("result")),
    }
}

fn block_of(transaction: &Value) -> Result<[u8; 32], TransactionError> {
    match transaction.get("blockHash") {
        Some(Value::Null) => Err(TransactionError::Unconfirmed),
        _ => hash_at(transaction, "blockHash"),
    }
}

fn hash_at(object: &Value, name: &'static str) -> Result<[u8; 32], TransactionError> {
    object[name].as_str().and_then(hash).ok_or(TransactionError::Malformed(name))
}

fn quantity(value: &Value) -> Option<u64> {
    u64::from_str_radix(value.as_str()?.strip_prefix("0x")?, 16).ok()
}

fn seconds(seconds: u64) -> Timestamp {
    Timestamp::from_unix_ms(seconds.saturating_mul(1000))
}
