//! The dispatch of typed methods that need the peer, the index or the network. All others go to the open home.

use std::{any::TypeId, collections::BTreeMap, sync::LazyLock};

use futures::future::BoxFuture;

use super::{Node, NodeError};
pub(super) use crate::api::method::Sender;
use crate::api::{
    Error,
    method::{Call, Erased, ErasedSender, Flag, Method, for_each_method, is_built},
};

#[derive(Clone, Copy)]
enum Handler {
    /// It returns the output.
    Now(for<'n> fn(&'n mut Node, Erased) -> BoxFuture<'n, Result<Erased, Error>>),
    /// It sends the output, perhaps later.
    Later(for<'n> fn(&'n mut Node, Erased, ErasedSender) -> BoxFuture<'n, Result<(), NodeError>>),
}

static HANDLERS: LazyLock<BTreeMap<TypeId, Handler>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    macro_rules! declare {
        (home $($rest:tt)*) => {};
        (node $name:ident |$node:ident, $params:tt| $handler:expr) => {
            if const { is_built::<table::$name>() } {
                fn handle($node: &mut Node, params: Erased) -> BoxFuture<'_, Result<Erased, Error>> {
                    Box::pin(async move {
                        let $params = params.take::<table::$name>()?;
                        let output: Result<<table::$name as Method>::Output, Error> = $handler;
                        output.map(Erased::of)
                    })
                }
                all.insert(TypeId::of::<table::$name>(), Handler::Now(handle));
            }
        };
        (node $name:ident |$node:ident, $params:tt, $sender:ident| $handler:expr) => {
            if const { is_built::<table::$name>() } {
                fn handle(
                    $node: &mut Node,
                    params: Erased,
                    sender: ErasedSender,
                ) -> BoxFuture<'_, Result<(), NodeError>> {
                    Box::pin(async move {
                        let $sender = Sender::<<table::$name as Method>::Output>::new(sender);
                        match params.take::<table::$name>() {
                            Ok($params) => $handler,
                            Err(error) => {
                                $sender.send(Err(error));
                                Ok(())
                            }
                        }
                    })
                }
                all.insert(TypeId::of::<table::$name>(), Handler::Later(handle));
            }
        };
    }
    for_each_method!(declare);
    all
});

pub(super) async fn invoke(node: &mut Node, call: Call, sender: ErasedSender) -> Result<(), NodeError> {
    let affects_capacity = call.has(Flag::Capacity);
    let unchanged = call.has(Flag::Internal).then(|| node.own.store.changes());
    let result = match HANDLERS.get(&call.method).copied() {
        Some(Handler::Now(handle)) => {
            let output = handle(node, call.params).await;
            node.own.commit(output)
        }
        Some(Handler::Later(handle)) => return handle(node, call.params, sender).await,
        None => node.own.invoke(call).await,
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
