//! `#[operations]` for the node, `#[boxed]` for calls between the private crates, and `#[virtual_time]` for tests.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

mod boxing;
mod operation;

use proc_macro::TokenStream;
use quote::ToTokens;
use syn::{ImplItem, ItemFn, ItemImpl, parse_macro_input};

/// Makes an operation of each method with `#[operation]` in an `impl` of `OpenHome`, `Node` or `PostingSource`. A module has at
/// most one such block, and its feature's `api.rs` lists the module in `operations!`. It stands before `#[boxed]`.
///
/// ```text
/// #[operation(Computer, role = Recruiter, logs = "turned-down", job = number)]
/// fn turn_down(&mut self, number: u64, people: &[String]) -> Result<Vec<u64>, Error>
/// ```
///
/// This declares `TurnDown { number: u64, people: Vec<String> }` with the output `Vec<u64>`, named `turn_down` on the socket. If
/// the only argument has the operation's own type, that type is declared by hand.
///
/// | method of | runs |
/// |---|---|
/// | `OpenHome` | in one transaction, without the network and the index |
/// | `PostingSource` | on the node's postings, which a command without a node reads from the store |
/// | `Node` | in one transaction, with the peer, the index and the network |
/// | `Node`, with a last argument `Sender<Output>` | on the node, which sends the output later. An error ends the node |
///
/// | argument of `#[operation]` | meaning |
/// |---|---|
/// | `Computer`, `Internal`, … | a variant of `api::method::Flag` |
/// | `name = ListJobs` | the type's name, if it is not that of the method |
/// | `tuple` | the type is a newtype, or a unit struct if the method has no argument |
/// | `role = Recruiter` | the `Access` that an account of a workspace needs. Without one, an account can only read with it |
/// | `logs = "noted"` | its entry in a workspace's activity log, which is written in its transaction |
/// | `job = number`, `conversation = number` | the field that names the entry's subject. A reviewer needs access to that job |
/// | `schema = "Rejection"` | it is an HTTP body, of this name in OpenAPI. The arguments' doc comments describe the fields |
/// | `socket = "…"` | the name on the socket, if it is not that of the type |
#[proc_macro_attribute]
pub fn operations(_: TokenStream, item: TokenStream) -> TokenStream {
    operation::expand(parse_macro_input!(item as ItemImpl))
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Boxes the future of each `async fn` of an inherent `impl` that has a receiver and is not generic. Signatures stay as they are.
#[proc_macro_attribute]
pub fn boxed(_: TokenStream, item: TokenStream) -> TokenStream {
    let mut block = parse_macro_input!(item as ItemImpl);
    let methods = block.items.iter_mut().filter_map(|item| match item {
        ImplItem::Fn(method) => boxing::split(method),
        _ => None,
    });
    let added: Vec<ImplItem> = methods.flatten().collect();
    block.items.extend(added);
    block.into_token_stream().into()
}

/// Runs a test's body in a world of `tests/harness/world.rs`.
#[proc_macro_attribute]
pub fn virtual_time(_: TokenStream, item: TokenStream) -> TokenStream {
    let mut test = parse_macro_input!(item as ItemFn);
    let body = &test.block;
    test.block = syn::parse_quote!({ crate::harness::world::run(|| #body) });
    test.into_token_stream().into()
}
