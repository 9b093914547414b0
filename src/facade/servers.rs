//! The HTTP servers.

/// What is counted, over HTTP in the OpenMetrics format, for whoever keeps the node.
pub mod metrics {
    pub use knackmesh_http::metrics::serve;
}

/// What other programs reach over HTTP: one listener, one guard and one way to ask the home's node for all of them.
pub mod http {
    pub use knackmesh_http::Keeper;

    /// A cosigner over HTTP: `POST /add-checkpoint` as C2SP tlog-witness has it, and the other calls of a log beside it.
    pub mod cosigner {
        pub use knackmesh_http::cosigner::{Server, start};
    }

    /// The page: what a person does with a home, in a browser on the same machine, without a typed command.
    pub mod page {
        pub use knackmesh_http::page::{Door, Page, PageError};

        /// Tokens by which scripts use the API: each has a name, and what it may do. The home keeps their hashes alone.
        pub mod tokens {
            pub use knackmesh_http::page::tokens::{Permission, Token, all, make, remove};
        }
    }

    /// The VC-API: a home issues and verifies for programs that speak HTTP.
    pub mod vc_api {
        pub use knackmesh_http::vc_api::{Config, ServeError, Server, start};
    }
}
