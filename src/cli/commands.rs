//! Every command, once: its released name, its arguments and how it runs. [`super::groups`] says where the help lists it.

use clap::{ArgMatches, Args, FromArgMatches};

use super::{Outcome, Screen};
use crate::{
    api::{Error, Exit},
    home::Home,
};

macro_rules! commands {
    ($($name:literal => $($args:ident)::+ [$($how:tt)+],)*) => {
        /// The commands by their released names.
        pub(super) fn all() -> Vec<clap::Command> {
            vec![$(<super::$($args)::+>::augment_args(clap::Command::new($name))),*]
        }

        pub(super) async fn run(
            name: &str,
            matches: &ArgMatches,
            home: impl Fn() -> Result<Home, Error>,
            screen: &Screen,
        ) -> Outcome {
            let usage = |e: clap::Error| super::usage(&e.render().to_string());
            match name {
                $($name => {
                    let args = <super::$($args)::+>::from_arg_matches(matches).map_err(usage)?;
                    commands!(@run args, home, screen, $($how)+)
                })*
                _ => Err(Error::new(Exit::Usage, format!("there is no command `{name}`"), "see `knack --help`")),
            }
        }
    };
    (@run $args:ident, $home:ident, $screen:ident, async home) => { Box::pin($args.run(&$home()?, $screen)).await };
    (@run $args:ident, $home:ident, $screen:ident, sync home) => { $args.run(&$home()?, $screen) };
    (@run $args:ident, $home:ident, $screen:ident, async) => { Box::pin($args.run($screen)).await };
    (@run $args:ident, $home:ident, $screen:ident, sync) => { $args.run($screen) };
}

commands! {
    "accept" => inquiries::Accept [async home],
    "apply" => apply::Args [async home],
    "attest" => attest::Args [async home],
    "backup" => backup::Args [async home],
    "bench" => bench::Args [async],
    "block" => inquiries::Block [async home],
    "completions" => completions::Args [sync],
    "config" => config::Args [sync home],
    "consent" => consent::Args [async home],
    "contract" => contract::Args [async home],
    "credentials" => credentials::Args [async home],
    "decline" => inquiries::Decline [async home],
    "demand" => demand::Args [async home],
    "demo" => demo::Args [async],
    "did" => did::Args [sync home],
    "disclosures" => disclosures::Args [async home],
    "doctor" => doctor::Args [async home],
    "down" => down::Args [async home],
    "end" => inquiries::End [async home],
    "evidence" => evidence::Args [sync home],
    "explain" => explain::Args [async home],
    "export" => export::Args [async home],
    "forget" => forget::Args [async home],
    "gap" => gap::Args [async home],
    "help" => help::Args [sync],
    "import" => import::Args [async home],
    "inbox" => inquiries::Inbox [async home],
    "index" => index::Args [async home],
    "init" => init::Args [async home],
    "inquire" => inquiries::Inquire [async home],
    "inquiries" => inquiries::Sent [async home],
    "invite" => invite::Args [async home],
    "issue" => issue::Args [async home],
    "issued" => issued::Args [async home],
    "join" => join::Args [async home],
    "keys" => keys::Args [async home],
    "log" => log::Args [async home],
    "lookup" => lookup::Args [async home],
    "man" => man::Args [sync],
    "map" => map::Args [async home],
    "matches" => matches::Args [async home],
    "message" => inquiries::Message [async home],
    "mint" => mint::Args [async home],
    "offer" => offer::Args [async home],
    "open" => open::Args [async home],
    "path" => path::Args [async home],
    "peers" => peers::Args [async home],
    "present" => present::Args [async home],
    "preview" => preview::Args [async home],
    "profile" => profile::Args [async home],
    "publish" => publish::Args [async home],
    "query" => query::Args [async home],
    "redeem" => redeem::Args [async home],
    "reinstate" => reinstate::Args [async home],
    "reissue" => reissue::Args [async home],
    "restore" => restore::Args [async home],
    "revoke" => revoke::Args [async home],
    "role" => role::Args [async home],
    "rules" => inquiries::Rules [async home],
    "seen-by" => consent::SeenBy [async home],
    "serve" => serve::Args [async home],
    "shortlist" => shortlist::Args [async home],
    "sim" => sim::Args [async],
    "skills" => skills::Args [sync home],
    "status" => status::Args [async home],
    "status-list" => status_list::Args [async home],
    "suspend" => suspend::Args [async home],
    "taxonomy" => taxonomy::Args [sync home],
    "template" => template::Args [sync],
    "token" => token::Args [sync home],
    "trust" => trust::Args [async home],
    "up" => up::Args [async home],
    "verify" => verify::Args [async home],
    "whatif" => whatif::Args [sync home],
    "why" => why::Args [async home],
    "withdraw" => withdraw::Args [async home],
}
