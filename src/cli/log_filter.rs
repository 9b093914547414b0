//! `RUST_LOG`, in which `knackmesh::MODULE` selects that module in whichever private crate it is.

use tracing_subscriber::EnvFilter;

/// The filter that the variable states, if it is valid.
pub(crate) fn from_environment() -> Option<EnvFilter> {
    let stated = std::env::var(EnvFilter::DEFAULT_ENV).ok().filter(|text| !text.is_empty());
    stated
        // ureq traces whole URLs and messages, with their API keys and access tokens.
        .and_then(|text| EnvFilter::try_new(format!("{},ureq=off", translated(&text))).ok())
}

/// Targets match by prefix, so `knackmesh` alone already covers every crate.
pub fn translated(filter: &str) -> String {
    let directive = |directive: &str| {
        let Some(rest) = directive.strip_prefix("knackmesh::") else { return directive.to_owned() };
        let prefix = match rest.split([':', '=', '[']).next().unwrap_or_default() {
            "cli" | "client" | "files" | "http" | "index" | "network" => "knackmesh_",
            "bench" | "demo" | "sim" => "knackmesh_lab::",
            "metrics" => "knackmesh_http::",
            "webhook" => "knackmesh_client::",
            _ => "knackmesh_node::",
        };
        format!("{prefix}{rest}")
    };
    filter.split(',').map(directive).collect::<Vec<_>>().join(",")
}
