//! What the private crates need because they are several: `#[boxed]` and `#[derive(Build)]`. Tests have `#[virtual_time]`.
//!
//! This crate is internal and promises nothing. The stable API is what `knackmesh` re-exports.

mod boxing;

use proc_macro::TokenStream;
use quote::{ToTokens, quote};
use syn::{ImplItem, ItemFn, ItemImpl, ItemStruct, parse_macro_input};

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

/// Lets other private crates construct a `#[non_exhaustive]` struct of `knackmesh-node`, with its macro `build!`.
#[proc_macro_derive(Build)]
pub fn build(item: TokenStream) -> TokenStream {
    let ItemStruct { ident, fields, .. } = parse_macro_input!(item as ItemStruct);
    let (names, types): (Vec<_>, Vec<_>) = fields.iter().map(|field| (&field.ident, &field.ty)).unzip();
    let twin = quote! {
        const _: () = {
            pub struct Fields { #(pub #names: #types),* }

            #[doc(hidden)]
            impl crate::construction::Build for #ident {
                type Fields = Fields;

                fn from_fields(Fields { #(#names),* }: Fields) -> Self {
                    #ident { #(#names),* }
                }
            }
        };
    };
    twin.into()
}
