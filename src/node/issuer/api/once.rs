//! Documents that are signed once. The caller names each; the register keeps its text, so a lost file can be written again.

use serde::{Deserialize, Serialize};

use crate::api::{SignOrder, method::methods};

/// What a name stands for in this home.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NamedCredential {
    /// The `id` that the credential has, or will have. It follows from the name and the home's key alone.
    pub id: String,
    /// The credential, if the register has it.
    pub text: Option<String>,
}

methods! {
    /// One answer for each name, in order.
    FindSigned "issuer.find_signed" { names: Vec<String> } -> Vec<NamedCredential> where Computer
        => |home, p| home.find_signed(&p.names);
    /// Signs the document with the name's `id`, unless that was done before, and returns the credential.
    SignOnce "issuer.sign_once" { name: String, order: SignOrder } -> String where Computer => |home, p| home.sign_once(p);
}
