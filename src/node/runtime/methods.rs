//! The dispatch of typed methods that need the peer, the index or the network. All others go to the open home.

use std::{any::TypeId, collections::BTreeMap, sync::LazyLock};

use futures::future::BoxFuture;

use super::{Node, NodeError};
pub(crate) use crate::api::method::Sender;
use crate::{
    api::{
        Error,
        method::{Call, Erased, ErasedSender, Flag, Method, for_each_method, is_built},
    },
    service::jobs::index::PostingSource,
};

type PostingQuery = fn(PostingSource<'_>, &Erased) -> Result<Erased, Error>;

#[derive(Clone, Copy)]
enum Handler {
    /// It only reads postings.
    OfPostings(PostingQuery),
    /// It returns the output.
    Now(for<'n> fn(&'n mut Node, Erased) -> BoxFuture<'n, Result<Erased, Error>>),
    /// It sends the output, perhaps later.
    Later(for<'n> fn(&'n mut Node, Erased, ErasedSender) -> BoxFuture<'n, Result<(), NodeError>>),
}

static HANDLERS: LazyLock<BTreeMap<TypeId, Handler>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    macro_rules! declare {
        (home $($rest:tt)*) => {};
        (postings $name:ident |$postings:ident, $params:tt| $handler:expr) => {
            all.insert(
                TypeId::of::<table::$name>(),
                Handler::OfPostings(|$postings, params| {
                    let $params = params.get::<table::$name>()?;
                    let output: <table::$name as Method>::Output = $handler?;
                    Ok(Erased::of(output))
                }),
            );
        };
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

/// The handler of a call that a command can answer from the stored postings, without a node.
pub(crate) fn query_of_postings(call: &Call) -> Option<PostingQuery> {
    match HANDLERS.get(&call.method)? {
        Handler::OfPostings(query) => Some(*query),
        Handler::Now(_) | Handler::Later(_) => None,
    }
}

pub(crate) async fn invoke(node: &mut Node, call: Call, sender: ErasedSender) -> Result<(), NodeError> {
    if !call.has(Flag::Internal) {
        node.note_clock();
    }
    let affects_capacity = call.has(Flag::Capacity);
    let unchanged = call.has(Flag::Internal).then(|| node.own.store.changes());
    let result = match HANDLERS.get(&call.method).copied() {
        Some(Handler::OfPostings(query)) => {
            query(PostingSource::Node(&node.own, node.posting_index.of(&node.notices)), &call.params)
        }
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
