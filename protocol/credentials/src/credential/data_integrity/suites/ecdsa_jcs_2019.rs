//! `ecdsa-jcs-2019` with keys on P-256 and P-384. Source: W3C Data Integrity ECDSA Cryptosuites 1.0, section 3.3.

use super::{Suite, jcs};
use crate::key::Algorithm;

/// With P-256 and SHA-256, or P-384 and SHA-384.
pub static ECDSA_JCS_2019: Suite = Suite {
    proof_type: "DataIntegrityProof",
    cryptosuite: Some("ecdsa-jcs-2019"),
    algorithms: &[Algorithm::Es256, Algorithm::Es384],
    states_context: true,
    signing_input: jcs::signing_input,
};
