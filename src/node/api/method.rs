//! Typed methods: what a client asks of its own node. A new operation is one line in the `methods!` table of its noun.
//!
//! In one process, parameters and output are moved. Only the socket encodes them.

use std::{
    any::{Any, TypeId},
    marker::PhantomData,
};

use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use tokio::sync::oneshot;

use super::{Error, Exit};
use crate::api::Code;

/// The parameters of an operation, tied to the type of its result.
pub trait Method: Any + Send + Serialize + DeserializeOwned {
    /// Its name on the socket.
    const NAME: &'static str;
    const FLAGS: &'static [Flag];
    type Output: Any + Send + Serialize + DeserializeOwned;
}

/// What sets a method apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flag {
    /// It is not in the phone app.
    Computer,
    /// Only duties call it, which run in the node's process.
    Internal,
    /// Its handler takes the node. This follows from the handler.
    Node,
    /// A command need not load the index and other people's summaries for it.
    WithoutIndex,
    /// It can make a node a server.
    Capacity,
}

impl Flag {
    pub const fn is_in(self, flags: &[Flag]) -> bool {
        match flags {
            [] => false,
            [first, rest @ ..] => *first as u8 == self as u8 || self.is_in(rest),
        }
    }
}

/// Declares the methods of a module, each as `Name "name on the socket" PARAMETERS -> Output where FLAGS => HANDLER;`.
///
/// | parameters | the type is |
/// |---|---|
/// | `{ field: Type }`, `(Type)`, `()` | declared here, as a struct, a newtype or a unit struct |
/// | `_` | declared elsewhere |
///
/// | handler | runs |
/// |---|---|
/// | `\|home, p\|` | in one transaction on the open home, and returns the output |
/// | `\|postings, p\|` | on the node's postings, which a command without a node reads from the store |
/// | `\|node, p\|` | in one transaction on the node, with its peer, index and network |
/// | `\|node, p, sender\|` | on the node, which sends the output later through a [`Sender`]. An error ends the node |
///
/// Handlers are compiled where they are dispatched, in `service/methods.rs` and `node/methods.rs`.
macro_rules! methods {
    ($(
        $(#[$meta:meta])* $name:ident $wire:literal $shape:tt -> $output:ty $(where $($flag:ident),*)?
            => |$on:ident, $params:tt $(, $sender:ident)?| $handler:expr;
    )*) => {
        $(
            $crate::api::method::methods!(@type $(#[$meta])* $name $shape);

            #[doc(hidden)]
            impl $crate::api::method::Method for $name {
                const NAME: &'static str = $wire;
                const FLAGS: &'static [$crate::api::method::Flag] =
                    $crate::api::method::methods!(@flags $on $($($flag)*)?);
                type Output = $output;
            }
        )*

        macro_rules! handlers {
            ($then:ident) => { $($then!($on $name |$on, $params $(, $sender)?| $handler);)* };
        }
        pub(crate) use handlers;
    };
    (@flags home $($flag:ident)*) => { &[$($crate::api::method::Flag::$flag),*] };
    (@flags node $($flag:ident)*) => { $crate::api::method::methods!(@flags home Node $($flag)*) };
    (@flags postings) => { $crate::api::method::methods!(@flags node WithoutIndex) };
    (@type $(#[$meta:meta])* $name:ident _) => {};
    (@type $(#[$meta:meta])* $name:ident ($($kind:ty)?)) => {
        $(#[$meta])*
        #[derive(Clone, serde::Serialize, serde::Deserialize)]
        pub struct $name $((pub $kind))?;
    };
    (@type $(#[$meta:meta])* $name:ident { $($field:ident: $kind:ty),* }) => {
        $(#[$meta])*
        #[derive(Clone, serde::Serialize, serde::Deserialize)]
        pub struct $name { $(pub $field: $kind),* }
    };
}
pub(crate) use methods;

/// Expands `$then!(home|postings|node Name HANDLER)` for every method, with the name's module as `table`.
macro_rules! for_each_method {
    ($then:ident) => {
        // Every module that declares methods. For one that is missing, the compiler reports an unused macro.
        $crate::api::method::for_each_method! { $then:
            admin, admin::turned_away, exports, hiring::methods, hub::backups, hub::console, hub::directory, hub::employer, hub::exchange,
            hub::confirmations, hub::health, hub::membership, hub::observed, hub::operation, hub::requests, hub::search, hub::series,
            inquiry::delivery, inquiry::details, inquiry::inbox, inquiry::interview, inquiry::retention,
            inquiry::kept_reply, issuer::batch, hub::moves, events,
            issuer::mailing, issuer::once, issuer::pickup, issuer::roll, jobs::applications, jobs::enrolments, jobs::hosting, jobs::postings,
            hub::referrals,
            staff_map,
            hub::feeds, hub::mirror, hub::partners, jobs::alerts, jobs::selection, jobs::trends, openid4vci, openid4vp, place, privacy, profiles,
            publication::certified, publication::proofs, publication::state, search::candidate,
            search::feedback, search::listing, search::proof, hub::statistics, key_replacement, lifetimes, share, table, team,
            inquiry, issuer, jobs, publication, publication::consent, search, search::shortlist, tlog, trust, wallet,
            trust::anchors, trust::witnesses, wallet::checklist, wallet::paper,
            wallet::report, wallet::versions, wallet::words, workforce, workspace,
        }
    };
    ($then:ident: $($($module:ident)::+,)*) => {$({
        #[allow(unused_imports, reason = "a dispatcher takes only its own kind of handler")]
        use $crate::api::$($module)::+ as table;
        table::handlers!($then);
    })*};
}
pub(crate) use for_each_method;

/// A method's parameters or output, without its type.
pub struct Erased(Box<dyn Any + Send>);

impl Erased {
    pub(crate) fn of(value: impl Any + Send) -> Erased {
        Erased(Box::new(value))
    }

    pub fn take<T: Any>(self) -> Result<T, Error> {
        self.0.downcast().map(|value| *value).map_err(|_| of_another_type())
    }

    pub(crate) fn get<T: Any>(&self) -> Result<&T, Error> {
        self.0.downcast_ref().ok_or_else(of_another_type)
    }
}

fn of_another_type() -> Error {
    not_understood("a value is not of its method's type")
}

/// A call of any method.
pub struct Call {
    pub(crate) name: &'static str,
    /// The type of its parameters, by which its handler is found.
    pub(crate) method: TypeId,
    flags: &'static [Flag],
    pub(crate) params: Erased,
}

impl Call {
    pub fn of<M: Method>(params: M) -> Call {
        Call { name: M::NAME, method: TypeId::of::<M>(), flags: M::FLAGS, params: Erased::of(params) }
    }

    /// Fails where the phone app would. In virtual time a phone has every handler.
    pub fn check_place(&self) -> Result<(), Error> {
        if self.has(Flag::Computer) && crate::system::is_browser() { Err(needs_computer()) } else { Ok(()) }
    }

    pub(crate) fn is<M: Method>(&self) -> bool {
        self.method == TypeId::of::<M>()
    }

    pub(crate) fn has(&self, flag: Flag) -> bool {
        flag.is_in(self.flags)
    }
}

/// Takes the output of any method to its caller.
pub(crate) type ErasedSender = oneshot::Sender<Result<Erased, Error>>;

/// Takes the output of one method to its caller.
pub(crate) struct Sender<T>(ErasedSender, PhantomData<fn(T)>);

impl<T: Any + Send> Sender<T> {
    pub fn new(sender: ErasedSender) -> Self {
        Sender(sender, PhantomData)
    }

    /// False if the caller has hung up.
    pub fn send(self, output: Result<T, Error>) -> bool {
        self.0.send(output.map(Erased::of)).is_ok()
    }

    pub fn is_closed(&self) -> bool {
        self.0.is_closed()
    }
}

/// Whether this program has a method's handler. As a constant, it keeps the others out of the phone app.
pub(crate) const fn is_built<M: Method>() -> bool {
    !(crate::system::IS_BROWSER_BUILD && Flag::Computer.is_in(M::FLAGS))
}

pub fn encode(value: &impl Serialize) -> Result<Value, Error> {
    serde_json::to_value(value).map_err(not_understood)
}

pub(crate) fn decode<T: DeserializeOwned>(value: Value) -> Result<T, Error> {
    serde_json::from_value(value).map_err(not_understood)
}

pub(crate) fn not_understood(cause: impl std::fmt::Display) -> Error {
    let hint = "restart the node; if it fails again, report this";
    Error::new(Exit::Usage, format!("the node does not understand the command: {cause}"), hint)
}

pub(crate) fn needs_computer() -> Error {
    Error::new(Exit::Usage, "this needs Knack on a computer", "move the profile to a computer")
        .with_code(Code::NEEDS_COMPUTER)
}
