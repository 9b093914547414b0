//! Requests in a browser, which reaches only the hub that served the app. The app installs their way there.

use std::{cell::RefCell, sync::Arc};

use super::{FetchError, Kind, Reply};

/// What is asked of a URL.
#[derive(Clone, Copy, Debug)]
pub enum Request<'a> {
    /// A document, which the hub fetches unless it is its own.
    Document(Kind),
    /// A POST with this body, or a GET.
    Exchange(Option<&'a [u8]>),
}

/// Carries requests. It blocks.
pub trait Transport: Send + Sync {
    fn send(&self, url: &str, request: Request<'_>) -> Result<Reply, FetchError>;
}

thread_local! {
    /// A browser's worker has one thread, and so has each phone of a simulation.
    static TRANSPORT: RefCell<Option<Arc<dyn Transport>>> = const { RefCell::new(None) };
}

pub fn install(transport: Arc<dyn Transport>) {
    TRANSPORT.set(Some(transport));
}

pub(super) fn send(url: &str, request: Request<'_>) -> Result<Reply, FetchError> {
    TRANSPORT.with_borrow(Clone::clone).ok_or(FetchError::Stopped)?.send(url, request)
}
