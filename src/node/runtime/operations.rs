//! The table of all operations, and their dispatch.

use std::{any::TypeId, collections::BTreeMap, sync::LazyLock};

use futures::future::BoxFuture;

use super::{Node, NodeError, open_home::OpenHome, socket::Codec};
use crate::{
    api::{
        self, Error,
        method::{Call, Erased, ErasedSender, Flag, Method, needs_computer},
    },
    jobs::index::PostingSource,
    system::IS_BROWSER_BUILD,
    workspace::acting::lacks_role,
};

type PostingQuery = fn(PostingSource<'_>, &Erased) -> Result<Erased, Error>;

/// Calls the function of an operation. `#[operation]` writes it.
#[derive(Clone, Copy)]
pub(crate) enum Handler {
    Home(for<'h> fn(&'h mut OpenHome, Erased) -> BoxFuture<'h, Result<Erased, Error>>),
    Postings(PostingQuery),
    Node(for<'n> fn(&'n mut Node, Erased) -> BoxFuture<'n, Result<Erased, Error>>),
    /// It sends the output, perhaps later.
    Later(for<'n> fn(&'n mut Node, Erased, ErasedSender) -> BoxFuture<'n, Result<(), NodeError>>),
}

#[derive(Default)]
pub(crate) struct Table {
    handlers: BTreeMap<TypeId, Handler>,
    /// By the name on the socket. The phone app reaches its nodes in memory, and so has none of this code.
    codecs: BTreeMap<&'static str, Codec>,
}

impl Table {
    pub fn add<M: Method>(&mut self, handler: Handler) {
        self.handlers.insert(TypeId::of::<M>(), handler);
        if const { !IS_BROWSER_BUILD } {
            let earlier = self.codecs.insert(M::NAME, Codec::of::<M>());
            debug_assert!(earlier.is_none(), "two operations are named {}", M::NAME);
        }
    }
}

/// For a feature or a module that is not listed, the compiler reports an unused function.
static TABLE: LazyLock<Table> = LazyLock::new(|| {
    let mut table = Table::default();
    api::admin::register_operations(&mut table);
    api::events::register_operations(&mut table);
    api::hiring::register_operations(&mut table);
    api::hub::register_operations(&mut table);
    api::inquiry::register_operations(&mut table);
    api::issuer::register_operations(&mut table);
    api::jobs::register_operations(&mut table);
    api::key_replacement::register_operations(&mut table);
    api::lifetimes::register_operations(&mut table);
    api::openid4vp::register_operations(&mut table);
    api::place::register_operations(&mut table);
    api::privacy::register_operations(&mut table);
    api::profiles::register_operations(&mut table);
    api::publication::register_operations(&mut table);
    api::search::register_operations(&mut table);
    api::share::register_operations(&mut table);
    api::table::register_operations(&mut table);
    api::team::register_operations(&mut table);
    api::tlog::register_operations(&mut table);
    api::trust::register_operations(&mut table);
    api::wallet::register_operations(&mut table);
    api::workforce::register_operations(&mut table);
    api::workspace::register_operations(&mut table);
    table
});

pub(super) fn codec(name: &str) -> Option<Codec> {
    TABLE.codecs.get(name).copied()
}

/// The handler of a call that a command can answer from the stored postings, without a node.
pub(super) fn query_of_postings(call: &Call) -> Option<PostingQuery> {
    match TABLE.handlers.get(&call.method)? {
        Handler::Postings(query) => Some(*query),
        Handler::Home(_) | Handler::Node(_) | Handler::Later(_) => None,
    }
}

impl OpenHome {
    /// Carries out an operation of the open home, in one transaction.
    pub(crate) async fn invoke(&mut self, call: Call) -> Result<Erased, Error> {
        // Only the phone app lacks handlers.
        let Some(Handler::Home(handle)) = TABLE.handlers.get(&call.method) else {
            return Err(needs_computer());
        };
        self.enforce_retention();
        self.admit(&call)?;
        let result = handle(self, call.params).await;
        self.commit_logged(call.name, result)
    }
}

pub(crate) async fn invoke(node: &mut Node, call: Call, sender: ErasedSender) -> Result<(), NodeError> {
    if !call.has(Flag::Internal) {
        node.note_clock();
    }
    let handler = TABLE.handlers.get(&call.method).copied();
    if !matches!(handler, Some(Handler::Home(_)))
        && let Err(error) = node.own.admit(&call)
    {
        let _ = sender.send(Err(error));
        return Ok(());
    }
    let affects_capacity = call.has(Flag::Capacity);
    let unchanged = call.has(Flag::Internal).then(|| node.own.store.changes());
    let result = match handler {
        Some(Handler::Postings(query)) => {
            node.own.dismiss();
            query(PostingSource::Node(&node.own, node.posting_index.of(&node.notices)), &call.params)
        }
        Some(Handler::Node(handle)) => {
            let output = handle(node, call.params).await;
            node.own.commit_logged(call.name, output)
        }
        Some(Handler::Later(handle)) => {
            // Its work outlasts the call, so only a declared role can guard it.
            node.own.dismiss();
            match call.is_of_account() && call.role.is_none() {
                true => Err(lacks_role(call.name)),
                false => return handle(node, call.params, sender).await,
            }
        }
        Some(Handler::Home(_)) | None => node.own.invoke(call).await,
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
