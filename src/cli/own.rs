//! Moved to `client::trust`.
