//! What the private crates need because they are several: `#[boxed]`. Tests have `#[virtual_time]`.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

mod boxing;

use proc_macro::TokenStream;
use quote::ToTokens;
use syn::{ImplItem, ItemFn, ItemImpl, parse_macro_input};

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
