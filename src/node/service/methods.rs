//! The dispatch of the typed methods that an open home answers. Each runs in one transaction.

use serde_json::Value;

use super::OpenHome;
use crate::{
    api::{
        Error,
        method::{Call, Flag, Method, decode, encode, for_each_method, needs_computer, not_understood},
    },
    system::IS_BROWSER_BUILD,
};

/// Whether this program has a method's handler. As a constant, it keeps the others out of the phone app.
pub(crate) const fn is_built<M: Method>() -> bool {
    !(IS_BROWSER_BUILD && Flag::Computer.is_in(M::FLAGS))
}

impl OpenHome {
    pub(crate) async fn invoke(&mut self, call: Call) -> Result<Value, Error> {
        self.enforce_retention();
        let result = self.dispatch(call).await;
        self.commit(result)
    }

    async fn dispatch(&mut self, call: Call) -> Result<Value, Error> {
        macro_rules! answer {
            (node $($rest:tt)*) => {};
            (home $name:ident |$home:ident, $params:tt| $handler:expr) => {
                if const { is_built::<table::$name>() } && call.method == table::$name::NAME {
                    let ($home, $params) = (self, decode::<table::$name>(call.params)?);
                    let output: <table::$name as Method>::Output = $handler?;
                    return encode(&output);
                }
            };
        }
        for_each_method!(answer);
        Err(if IS_BROWSER_BUILD { needs_computer() } else { not_understood(call.method) })
    }

    /// A running node's event loop takes the request to stop before it gets here.
    fn refuse_stop(&self) -> Result<(), Error> {
        Err(not_understood("no node runs"))
    }
}
