//! Documents that are signed once. The caller names each; the register keeps its text, so a lost file can be written again.

use serde::{Deserialize, Serialize};

/// What a name stands for in this home.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NamedCredential {
    /// The `id` that the credential has, or will have. It follows from the name and the home's key alone.
    pub id: String,
    /// The credential, if the register has it.
    pub text: Option<String>,
}
