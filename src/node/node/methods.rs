//! The dispatch of typed methods that need the peer, the index or the network. All others go to the open home.

use serde_json::Value;
use tokio::sync::oneshot;

use super::{Node, NodeError};
use crate::{
    api::{
        Error,
        method::{Call, Flag, Method, decode, encode, for_each_method},
    },
    service::methods::is_built,
};

/// Takes a method's output, encoded.
pub(super) type Sender = oneshot::Sender<Result<Value, Error>>;

pub(super) async fn invoke(node: &mut Node, call: Call, sender: Sender) -> Result<(), NodeError> {
    let affects_capacity = call.has(Flag::Capacity);
    let unchanged = call.has(Flag::Internal).then(|| node.own.store.changes());
    let result = 'answer: {
        macro_rules! answer {
            (home $($rest:tt)*) => {};
            (node $name:ident |$node:ident, $params:tt| $handler:expr) => {
                answer!(@if $name $params {
                    let $node = &mut *node;
                    let output: Result<<table::$name as Method>::Output, Error> = $handler;
                    node.own.commit(output).and_then(|output| encode(&output))
                })
            };
            (node $name:ident |$node:ident, $params:tt, $sender:ident| $handler:expr) => {
                answer!(@if $name $params {
                    let ($node, $sender) = (node, sender);
                    return $handler;
                })
            };
            (@if $name:ident $params:tt $then:block) => {
                if const { is_built::<table::$name>() } && call.method == table::$name::NAME {
                    break 'answer match decode::<table::$name>(call.params) {
                        Ok($params) => $then,
                        Err(error) => Err(error),
                    };
                }
            };
        }
        for_each_method!(answer);
        node.own.invoke(call).await
    };
    if affects_capacity {
        node.review_capacity().await;
    }
    // A client that hung up does not want the answer.
    let _ = sender.send(result);
    // Most calls of duties only read.
    if unchanged != Some(node.own.store.changes()) {
        node.tell_news();
    }
    Ok(())
}
