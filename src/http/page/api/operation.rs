//! An operation: what its declaration says, and what the signature of its handler adds.

use std::sync::Arc;

use axum::{http::Method, response::Response};
use futures::future::BoxFuture;
use schemars::JsonSchema;
use serde::Serialize;

use super::{
    Failure,
    input::{Fields, Input, Received},
    json_response,
    openapi::Signature,
};
use crate::{
    api::{Error, method},
    client::Client,
    page::{
        access::{Access, Mark},
        tokens::Permission,
    },
};

type Responding = BoxFuture<'static, Result<Response, Failure>>;

/// The handler's types are erased here, so that axum's routing code is instantiated once for all operations.
#[derive(Clone)]
pub(super) struct Operation {
    pub method: Method,
    /// Relative to `/api/v1`, with parameters in braces.
    pub path: &'static str,
    pub needs: Permission,
    pub access: Access,
    pub marks: &'static [Mark],
    pub summary: &'static str,
    pub describe: fn(&mut Signature<'_>),
    pub call: Arc<dyn Fn(Client, Received) -> Responding + Send + Sync>,
}

impl Operation {
    pub fn new<H: Handler<Inputs>, Inputs>(
        (method, path): (Method, &'static str),
        (needs, access, marks): (Permission, Access, &'static [Mark]),
        handler: H,
        summary: &'static str,
    ) -> Self {
        let call = Arc::new(move |client, received| handler.call(client, received));
        Operation { method, path, needs, access, marks, summary, describe: H::describe, call }
    }
}

/// The handler of a route that adds nothing to an operation with `schema = "…"`.
pub(super) async fn pass_on<M: method::Method>(
    client: Client,
    Fields(operation): Fields<M>,
) -> Result<M::Output, Error> {
    client.call(operation).await
}

/// The same for an operation without arguments.
pub(super) async fn fetch<M: method::Method + Default>(client: Client) -> Result<M::Output, Error> {
    client.call(M::default()).await
}

/// An `async fn(Client, inputs…) -> Result<T, Error>` with up to three [`Input`]s. Its error may also be a [`Failure`].
pub(super) trait Handler<Inputs>: Copy + Send + Sync + 'static {
    fn call(self, client: Client, received: Received) -> Responding;

    fn describe(signature: &mut Signature<'_>);
}

macro_rules! handler {
    ($($input:ident),*) => {
        impl<F, R, T, E, $($input: Input + 'static),*> Handler<($($input,)*)> for F
        where
            F: Fn(Client, $($input),*) -> R + Copy + Send + Sync + 'static,
            R: Future<Output = Result<T, E>> + Send,
            E: Into<Failure>,
            T: Serialize + JsonSchema,
        {
            #[allow(unused_mut, unused_variables, reason = "a handler may have no inputs")]
            fn call(self, client: Client, mut received: Received) -> Responding {
                Box::pin(async move {
                    let answer = self(client, $($input::read(&mut received).await?),*);
                    json_response(&answer.await.map_err(E::into)?)
                })
            }

            fn describe(signature: &mut Signature<'_>) {
                $($input::describe(signature);)*
                signature.response::<T>();
            }
        }
    };
}

handler!();
handler!(A);
handler!(A, B);
handler!(A, B, C);
