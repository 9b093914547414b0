//! The dispatch of the typed methods that an open home answers. Each runs in one transaction.

use std::{any::TypeId, collections::BTreeMap, sync::LazyLock};

use futures::future::BoxFuture;

use crate::api::{
    Error,
    method::{Call, Erased, Method, for_each_method, is_built, needs_computer, not_understood},
};
use crate::service::OpenHome;

type Handler = for<'h> fn(&'h mut OpenHome, Erased) -> BoxFuture<'h, Result<Erased, Error>>;

static HANDLERS: LazyLock<BTreeMap<TypeId, Handler>> = LazyLock::new(|| {
    let mut all: BTreeMap<TypeId, Handler> = BTreeMap::new();
    macro_rules! declare {
        (node $($rest:tt)*) => {};
        (postings $($rest:tt)*) => {};
        (home $name:ident |$home:ident, $params:tt| $handler:expr) => {
            if const { is_built::<table::$name>() } {
                fn handle($home: &mut OpenHome, params: Erased) -> BoxFuture<'_, Result<Erased, Error>> {
                    Box::pin(async move {
                        let $params = params.take::<table::$name>()?;
                        let output: <table::$name as Method>::Output = $handler?;
                        Ok(Erased::of(output))
                    })
                }
                all.insert(TypeId::of::<table::$name>(), handle);
            }
        };
    }
    for_each_method!(declare);
    all
});

impl OpenHome {
    pub(crate) async fn invoke(&mut self, call: Call) -> Result<Erased, Error> {
        // Only the phone app lacks handlers.
        let handle = HANDLERS.get(&call.method).ok_or_else(needs_computer)?;
        self.enforce_retention();
        let result = handle(self, call.params).await;
        self.commit(result)
    }

    /// A running node's event loop takes the request to stop before it gets here.
    fn refuse_stop(&self) -> Result<(), Error> {
        Err(not_understood("no node runs"))
    }
}
