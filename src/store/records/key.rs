//! The typed names of settings.

use std::{fmt::Display, marker::PhantomData};

use super::Kind;

/// In place of a type that the store cannot name. The module that owns the type binds it once, with `of`.
pub enum Opaque {}

/// The name of one setting that holds a `T`.
pub struct Key<T = Opaque>(&'static str, PhantomData<fn() -> T>);

/// The beginning of the names of many.
pub struct Prefix<T = Opaque>(&'static str, PhantomData<fn() -> T>);

/// One setting under a [`Prefix`].
pub struct Entry<T>(String, PhantomData<fn() -> T>);

/// A [`Key`], or a reference to an [`Entry`].
pub trait Address<T> {
    fn as_str(&self) -> &str;
}

macro_rules! declared_name {
    ($kind:ident) => {
        impl<T> $kind<T> {
            pub(super) const KIND: Kind = Kind::$kind;

            pub(super) const fn new(name: &'static str) -> Self {
                $kind(name, PhantomData)
            }

            pub const fn name(self) -> &'static str {
                self.0
            }
        }

        impl $kind<Opaque> {
            pub const fn of<T>(self) -> $kind<T> {
                $kind(self.0, PhantomData)
            }
        }

        // Deriving these would demand them of `T`.
        impl<T> Copy for $kind<T> {}

        impl<T> Clone for $kind<T> {
            fn clone(&self) -> Self {
                *self
            }
        }
    };
}

declared_name!(Key);
declared_name!(Prefix);

impl<T> Prefix<T> {
    pub fn at(self, suffix: impl Display) -> Entry<T> {
        Entry(joined(self.0, &suffix), PhantomData)
    }
}

fn joined(prefix: &str, suffix: &dyn Display) -> String {
    format!("{prefix}{suffix}")
}

impl<T> Address<T> for Key<T> {
    fn as_str(&self) -> &str {
        self.0
    }
}

impl<T> Address<T> for &Entry<T> {
    fn as_str(&self) -> &str {
        &self.0
    }
}
