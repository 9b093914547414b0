//! Typed methods: what a client asks of its own node. A new operation is one line in the `methods!` table of its noun.

use std::{collections::BTreeMap, sync::LazyLock};

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;

use super::{Error, Exit};
use crate::api::Code;

/// The parameters of an operation, tied to the type of its result.
pub trait Method: Serialize + DeserializeOwned {
    /// Its name on the socket.
    const NAME: &'static str;
    const FLAGS: &'static [Flag];
    type Output: Serialize + DeserializeOwned;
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
/// | `\|node, p\|` | the same on the node, with its peer, index and network |
/// | `\|node, p, sender\|` | on the node, which sends the output later. An error ends the node |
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
    (@type $(#[$meta:meta])* $name:ident _) => {};
    (@type $(#[$meta:meta])* $name:ident ($($kind:ty)?)) => {
        $(#[$meta])*
        #[derive(serde::Serialize, serde::Deserialize)]
        pub struct $name $((pub $kind))?;
    };
    (@type $(#[$meta:meta])* $name:ident { $($field:ident: $kind:ty),* }) => {
        $(#[$meta])*
        #[derive(serde::Serialize, serde::Deserialize)]
        pub struct $name { $(pub $field: $kind),* }
    };
}
pub(crate) use methods;

/// Expands `$then!(home|node Name HANDLER)` for every method, with the name's module as `table`.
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

/// The flags of every method, by its name on the socket.
pub static DECLARED: LazyLock<BTreeMap<&str, &[Flag]>> = LazyLock::new(|| {
    let mut all = BTreeMap::new();
    macro_rules! declare {
        ($on:ident $name:ident $($handler:tt)*) => {
            let earlier = all.insert(table::$name::NAME, table::$name::FLAGS);
            debug_assert!(earlier.is_none(), "two methods are named {}", table::$name::NAME);
        };
    }
    for_each_method!(declare);
    all
});

/// A method call as it travels.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Call {
    pub method: String,
    pub params: Value,
}

impl Call {
    pub fn of<M: Method>(params: &M) -> Result<Call, Error> {
        Ok(Call { method: M::NAME.to_owned(), params: encode(params)? })
    }

    /// Whether its method has a flag. An unknown method has none.
    pub(crate) fn has(&self, flag: Flag) -> bool {
        DECLARED.get(self.method.as_str()).is_some_and(|flags| flags.contains(&flag))
    }
}

pub fn encode(value: &impl Serialize) -> Result<Value, Error> {
    serde_json::to_value(value).map_err(not_understood)
}

pub fn decode<T: DeserializeOwned>(value: Value) -> Result<T, Error> {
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
