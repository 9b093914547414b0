//! Who may use a route in a workspace, and what else sets it apart. A route without an [`Access`] does not build.

pub use crate::api::workspace::Access;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// It would connect a sample home to a real network.
    NotInSample,
    /// The activity log names this download or workflow as this action, unless it is refused. An operation declares its own entry.
    Logs(&'static str),
    /// It needs a recent sign-in.
    Recent,
    /// It only adds something new, computes, or sets the reader's own preference, and relies on nothing that its page showed. Every
    /// other POST compares with what its form showed, so these run one at a time.
    Independent,
    /// It fetches from other sites, and is rate-limited.
    Fetches,
    /// It ends or deletes something, so a full workspace takes it.
    Ending,
    /// It concerns the account or the workspace itself, and is served while that is paused.
    Basic,
}
