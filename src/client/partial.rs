//! Work that must go on although a part of it cannot be read, such as a diagnosis, a page's frame or a background task.

use crate::api::Error;

pub trait Partial<T> {
    /// The value, or `None` after a line in the log that names the missing part.
    fn or_log(self, part: &'static str) -> Option<T>;
}

impl<T> Partial<T> for Result<T, Error> {
    fn or_log(self, part: &'static str) -> Option<T> {
        self.inspect_err(|error| tracing::warn!(%error, part, "a part could not be read")).ok()
    }
}
