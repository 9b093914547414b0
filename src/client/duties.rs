//! The table of duties: all that a home does without being asked, and where each part runs.

mod retries;
pub(crate) mod scheduler;
pub(crate) mod waking;

use std::time::Duration;

pub use self::scheduler::Scheduler;
use self::{
    Place::{BesideCommand, Command, Node, Phone, Workspace},
    Visit::{Change, Opening, Poll},
    scheduler::{Duty, duty},
    waking::Wake::{Asked, Conversations, Exchange, Mail, Peers, Served, Store, Summaries},
};
pub(crate) use self::{
    retries::{Retries, Retry},
    scheduler::Pass,
};

/// Where duties run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// A running node: all duties at once, for ever.
    Node,
    /// A command that catches up while the node is stopped: each duty once, in the order of the table.
    Command,
    /// Beside those, for as long as they take.
    BesideCommand,
    /// The phone app, which runs only while its owner looks: each duty once, in the order of the table.
    Phone(Visit),
    /// A workspace that a hub hosts: as a node, and the hub wakes it when something has arrived.
    Workspace,
}

/// Why the phone app visits its hub. A visit includes the duties of those below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Visit {
    /// The owner has opened the app, or has left it open for hours.
    Opening,
    /// The owner has changed something.
    Change,
    /// The app looks for news.
    Poll,
}

const fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

/// Each duty has a name, its places, its interval, what wakes it, and the pass.
///
/// A duty sleeps until it is woken, or until the time that its last pass named. The interval debounces changes, and is the first
/// pause after a failure. A pass may take state, which the scheduler keeps for it.
pub(crate) const DUTIES: &[Duty] = &[
    // The process may have been killed between a change of hubs and the signing.
    duty!("signing" [Node, Phone(Opening)] seconds(3600), [] => |pass| pass.client.hub().sign_for_present_hubs()),
    duty!("memberships" [Node, Phone(Opening)] seconds(5 * 60), [Store] => |pass| pass.client.hub().tend_hubs(pass)),
    // Well within the age that verifiers accept.
    duty!("certificate status" [Node, Phone(Opening)] seconds(6 * 3600), [Store] => |pass| pass.client.wallet().refresh_collected(pass)),
    duty!("award status" [Node, Command, Phone(Opening)] seconds(10 * 60), [Exchange, Store] => |pass, state| pass.client.team().awards_pass(pass, state)),
    duty!("presented status" [Node, Workspace] seconds(6 * 3600), [Store] => |pass| pass.client.hiring().refresh_presented(pass)),
    duty!("directories" [Node, Workspace, Command, Phone(Poll)] seconds(60), [Exchange, Store] => |pass, state| pass.client.associations().pass(pass, state)),
    duty!("versions" [Node, Command, Phone(Opening)] seconds(5), [Store] => |pass, state| pass.client.wallet().versions_pass(pass, state)),
    duty!("copies" [Node, Command, Phone(Opening)] seconds(5), [Store] => |pass, state| pass.client.wallet().copies_pass(pass, state)),
    duty!("series" [Node, Command, Phone(Change)] seconds(2), [Store, Asked] => |pass, state| pass.client.hub().series_pass(pass, state)),
    duty!("hub checks" [Command] seconds(60), [] => |pass| pass.client.hub().observe_all()),
    duty!("own postings" [Node, Workspace, Command] seconds(30), [Store, Asked] => |pass| pass.client.jobs().postings_pass(pass)),
    duty!("applications" [Node, Command, Phone(Poll)] seconds(3), [Store] => |pass, state| pass.client.jobs().applications_pass(pass, state)),
    duty!("collections" [Node, Command, Phone(Poll)] seconds(10), [Store] => |pass, state| pass.client.wallet().collections_pass(pass, state)),
    duty!("enrolments" [Node, Command, Phone(Poll)] seconds(3), [Store] => |pass, state| pass.client.jobs().enrolments_pass(pass, state)),
    duty!("confirmed badges" [Node, Phone(Poll)] seconds(10), [Store] => |pass| pass.client.associations().publish_confirmed()),
    duty!("staff consents" [Node, Command, Phone(Poll)] seconds(3), [Store] => |pass, state| pass.client.workforce().staff_consents_pass(pass, state)),
    duty!("requests" [Node, Workspace, Command, Phone(Poll)] seconds(60), [Exchange, Store, Peers] => |pass, state| pass.client.hub().requests_pass(pass, state)),
    duty!("links" [Node, Workspace, Command, Phone(Change)] seconds(3), [Store] => |pass, state| pass.client.shares().links_pass(pass, state)),
    duty!("seats" [Node, Workspace] seconds(6 * 3600), [Store] => |pass| pass.client.team().seats_pass(pass)),
    duty!("messages" [Node, Workspace, Command, Phone(Poll)] seconds(60), [Exchange, Conversations, Store, Peers] => |pass, state| pass.client.hub().messages_pass(pass, state)),
    duty!("mailbox" [Node, Command, Phone(Poll)] seconds(3), [Store] => |pass, state| pass.client.inquiry().mailbox_pass(pass, state)),
    duty!("node lookups" [Node, BesideCommand] seconds(3), [] => |pass| pass.client.hub().lookups_pass(pass)),
    duty!("hub postings" [Node] seconds(3), [Store, Peers] => |pass| pass.client.hub().follow_postings(pass)),
    duty!("moved hubs" [Node] seconds(3), [Store, Peers] => |pass, state| pass.client.hub().moves_pass(pass, state)),
    duty!("outside hubs" [Node] seconds(10), [Peers] => |pass, state| pass.client.hub().outside_pass(pass, state)),
    duty!("survey consents" [Node] seconds(60), [Store, Asked] => |pass| pass.client.workforce().refresh_consents(pass)),
    duty!("lost profiles" [Node] seconds(3600), [Store] => |pass| pass.client.profiles().recovery_pass()),
    duty!("hub health" [Node] seconds(60), [Store] => |pass| pass.client.hub().health_pass()),
    duty!("status mirror" [Node] seconds(10), [Served] => |pass, state| pass.client.console("").mirror_pass(pass, state)),
    duty!("badge checks" [Node] seconds(5), [Store, Served] => |pass, state| pass.client.console("").badges_pass(pass, state)),
    duty!("referrals" [Node] seconds(10), [Served] => |pass| pass.client.console("").referrals_pass(pass)),
    duty!("confirmations" [Node] seconds(3600), [Store] => |pass, state| pass.client.console("").confirmations_pass(pass, state)),
    duty!("hub backups" [Node] seconds(10 * 60), [Store] => |pass| pass.client.hub().backups_pass(pass)),
    duty!("job feeds" [Node] seconds(5), [Store] => |pass, state| pass.client.console("").feeds_pass(pass, state)),
    duty!("hub directory" [Node] seconds(10), [Store, Served] => |pass| pass.client.console("").pass(pass)),
    duty!("hub partners" [Node] seconds(2), [Served] => |pass, state| pass.client.console("").partners_pass(pass, state)),
    duty!("hub limits" [Node] seconds(60), [Served] => |pass| pass.client.console("").limits_pass()),
    duty!("hub mail" [Node] seconds(1), [Mail] => |pass, state| pass.client.hub().notifications_pass(pass, state)),
    duty!("job alerts" [Node] seconds(3600), [Served] => |pass| pass.client.hub().alerts_pass(pass)),
    duty!("partner jobs" [Node] seconds(5), [Served] => |pass| pass.client.hub().partner_jobs_pass(pass)),
    duty!("applicant mail" [Workspace] seconds(2), [Store] => |pass| pass.client.inquiry().applicant_mail_pass(pass)),
    duty!("school mail" [Node, Workspace] seconds(2), [Store] => |pass| pass.client.issuer().mail_pass(pass)),
    duty!("issuer notices" [Node, Workspace] seconds(2), [Store] => |pass| pass.client.issuer().notices_pass(pass)),
    duty!("reply mail" [Node] seconds(5), [Store] => |pass| pass.client.hub().announce_replies()),
    duty!("address codes" [Node, Workspace, Command] seconds(2), [Store] => |pass| pass.client.issuer().address_pass(pass)),
    duty!("key replacement" [Node, Workspace] seconds(2), [Store] => |pass| pass.client.key_replacement().pass(pass)),
    duty!("member roll" [Workspace] seconds(2), [Store] => |pass, state| pass.client.roll_pass(pass, state)),
    duty!("lifetimes" [Node, Workspace] seconds(3600), [] => |pass, state| pass.client.lifetimes().pass(pass, state)),
    duty!("hiring totals" [Workspace] seconds(2), [Store] => |pass, state| pass.client.hiring_totals_pass(state)),
    duty!("held profiles" [Node, Workspace] seconds(5), [Store, Summaries] => |pass, state| pass.client.hub().held_pass(pass, state)),
    duty!("saved jobs" [Node, Workspace] seconds(2), [Store, Peers, Summaries] => |pass, state| pass.client.hiring().search_pass(pass, state)),
];

/// While a hub's clock is ahead of its trusted time, only these run there and in its workspaces. The others would sign,
/// send, drop or mark things by a date that may be wrong.
pub const UNDER_ANY_CLOCK: [&str; 3] = ["hub health", "hub backups", "hub mail"];
