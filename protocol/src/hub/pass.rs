//! Passes: what an order must show besides its signature, once a member has signed out her other devices.
//!
//! Her keys stay, since her certificates and conversations belong to them. A pass derives from her sign-in key, whose successor a
//! lost phone never gets.
//!
//! Specification: `spec/vault.md`, "Passes".

use serde::{Deserialize, Serialize};

use crate::{
    id::{Id, NodeId},
    key::{PublicKey, SecretKey},
    limits::PASSES_MAX,
    vault::SignInKey,
};

/// What one profile shows to one hub.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Pass(pub(crate) Id);

/// What a home makes its passes of.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passes {
    /// One for each sign-in key that it has had, oldest first. A restored hub may expect an earlier one.
    secrets: Vec<Id>,
    /// The one of the last sign-out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sign_out: Option<Id>,
}

impl Pass {
    /// That of a sign-in key, for the profile with this view.
    pub fn of(key: &SignInKey, hub: &NodeId, view: &PublicKey) -> Pass {
        Pass::derive(secret_of(key), hub, view)
    }

    fn derive(secret: Id, hub: &NodeId, view: &PublicKey) -> Pass {
        let material = [&secret.0[..], &view.as_bytes()[..], hub.as_bytes()].concat();
        Pass(Id(blake3::derive_key("knackmesh/1 pass", &material)))
    }
}

impl Passes {
    /// Adds those of a sign-in key. The oldest give way, except for the ones that a sign-out has made necessary.
    #[must_use]
    pub fn with(mut self, key: &SignInKey) -> Passes {
        if !self.secrets.contains(&secret_of(key)) {
            self.secrets.push(secret_of(key));
        }
        if self.secrets.len() > PASSES_MAX {
            self.secrets.remove(usize::from(self.secrets.first() == self.sign_out.as_ref()));
        }
        self
    }

    /// The same for the key that signs out the other devices.
    #[must_use]
    pub fn after_sign_out(self, key: &SignInKey) -> Passes {
        Passes { sign_out: Some(secret_of(key)), ..self }.with(key)
    }

    /// What the profile with this view shows to a hub.
    pub fn shown_at(&self, hub: &NodeId, view: &PublicKey) -> Vec<Pass> {
        self.secrets.iter().map(|secret| Pass::derive(*secret, hub, view)).collect()
    }

    /// Whether the home has never had a sign-in key.
    pub fn is_empty(&self) -> bool {
        self.secrets.is_empty()
    }

    /// What the keys of new profiles derive from: the main view key, mixed with a secret that signed-out devices lack.
    pub fn parent_of_profiles(&self, view: SecretKey) -> SecretKey {
        let Some(secret) = self.sign_out else { return view };
        SecretKey::from_seed(blake3::derive_key(
            "knackmesh/1 profile parent",
            &[view.seed(), secret.0].concat(),
        ))
    }
}

fn secret_of(key: &SignInKey) -> Id {
    Id(blake3::derive_key("knackmesh/1 pass secret", &key.to_bytes()))
}

impl std::fmt::Debug for Pass {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Pass")
    }
}
