//! Typed methods: what a client asks of its own node. Each is a function with `#[operation]`, in its feature's folder.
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
use crate::api::{
    Code,
    workspace::{Access, Roles, Subject},
};

/// The parameters of an operation, tied to the type of its result.
pub trait Method: Any + Send + Serialize + DeserializeOwned {
    /// Its name on the socket.
    const NAME: &'static str;
    const FLAGS: &'static [Flag];
    /// Which accounts of a workspace may ask for it. Without one, they can only read with it.
    const ROLE: Option<Access> = None;
    /// What the activity log calls it.
    const LOGS: Option<&'static str> = None;
    type Output: Any + Send + Serialize + DeserializeOwned;

    /// The job or the conversation that it is about.
    fn subject(&self) -> Option<Subject> {
        None
    }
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

/// Lists the modules with a feature's operations, for dispatch and the socket, and exports the operations' types.
macro_rules! operations {
    ($($($module:ident)::+),* $(,)?) => {
        $(
            #[allow(unused_imports, reason = "a module may have only types that are declared by hand")]
            pub use $crate::$($module)::+::operations::*;
        )*

        pub(crate) fn register_operations(table: &mut $crate::runtime::operations::Table) {
            $($crate::$($module)::+::register_operations(table);)*
        }
    };
}
pub(crate) use operations;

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
    /// The account of a workspace that asks. A token acts as its maker. Commands and duties have none, and may do everything.
    pub(crate) actor: Option<u64>,
    /// The roles of the association's account that asks its hub, where it has no account.
    pub(crate) operator: Option<Roles>,
    pub(crate) role: Option<Access>,
    pub(crate) logs: Option<&'static str>,
    pub(crate) subject: Option<Subject>,
}

impl Call {
    pub fn of<M: Method>(params: M) -> Call {
        Call {
            name: M::NAME,
            method: TypeId::of::<M>(),
            flags: M::FLAGS,
            actor: None,
            operator: None,
            role: M::ROLE,
            logs: M::LOGS,
            subject: params.subject(),
            params: Erased::of(params),
        }
    }

    /// The same call, made by an account of this workspace, or of this hub's association.
    pub fn by(self, actor: Option<u64>, operator: Option<Roles>) -> Call {
        Call { actor, operator, ..self }
    }

    pub(crate) fn is_of_account(&self) -> bool {
        self.actor.is_some() || self.operator.is_some()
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
