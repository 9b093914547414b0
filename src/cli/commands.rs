//! The one list of commands. It yields the parser, the dispatch, the nouns and the headings of `knack --help`.
//!
//! A command is `"name" (Args, how)`, where `how` says whether `Args::run` is `async` or `sync`, and whether it takes the `home`.

use std::pin::Pin;

use clap::{ArgMatches, Args, Command, FromArgMatches};

use super::{Outcome, Screen};
use crate::{
    api::{Error, Exit},
    home::Home,
};

/// A line of `knack --help`.
pub enum Entry {
    Command(Definition),
    Noun(Noun),
}

pub struct Noun {
    pub name: &'static str,
    pub about: &'static str,
    /// For a noun without a base, which has its own.
    pub examples: &'static [&'static str],
    /// The command whose own subcommands are verbs of this noun too.
    pub base: Option<Definition>,
    pub verbs: &'static [Definition],
}

/// A command: its name, its arguments and how it runs.
pub struct Definition {
    /// As it is typed, such as `query` or `inquiry send`.
    pub name: &'static str,
    arguments: fn(Command) -> Command,
    run: for<'a> fn(Context<'a>) -> Running<'a>,
}

struct Context<'a> {
    matches: &'a ArgMatches,
    home: &'a dyn Fn() -> Result<Home, Error>,
    screen: &'a Screen,
}

type Running<'a> = Pin<Box<dyn Future<Output = Outcome> + 'a>>;

macro_rules! commands {
    ($($heading:literal { $($name:literal $entry:tt,)+ })+) => {
        pub(super) static HEADINGS: &[(&str, &[Entry])] = &[$(($heading, &[$(commands!(@entry $name $entry)),+])),+];
    };
    (@entry $name:literal {
        about: $about:literal,
        $(examples: [$($example:literal),+],)?
        $(base: $base:tt,)?
        verbs: [$($verb:literal $command:tt,)*],
    }) => {
        Entry::Noun(Noun {
            name: $name,
            about: $about,
            examples: &[$($($example),+)?],
            base: commands!(@first $(Some(commands!(@define $name, $base)),)? None),
            verbs: &[$(commands!(@define concat!($name, " ", $verb), $command)),*],
        })
    };
    (@entry $name:literal $command:tt) => { Entry::Command(commands!(@define $name, $command)) };
    (@first $first:expr $(, $default:expr)?) => { $first };
    (@define $name:expr, ($($args:ident)::+, $($how:tt)+)) => {{
        fn run(context: Context<'_>) -> Running<'_> {
            Box::pin(async move {
                let args: super::$($args)::+ = context.arguments()?;
                commands!(@run args, context, $($how)+)
            })
        }
        Definition { name: $name, arguments: <super::$($args)::+>::augment_args, run }
    }};
    (@run $args:ident, $context:ident, async home) => { $args.run(&($context.home)()?, $context.screen).await };
    (@run $args:ident, $context:ident, sync home) => { $args.run(&($context.home)()?, $context.screen) };
    (@run $args:ident, $context:ident, async) => { $args.run($context.screen).await };
    (@run $args:ident, $context:ident, sync) => { $args.run($context.screen) };
}

commands! {
    "Start" {
        "demo" (demo::Args, async),
        "open" (open::Args, async home),
        "init" (init::Args, async home),
        "up" (up::Args, async home),
        "down" (down::Args, async home),
        "join" (join::Args, async home),
        "invite" (invite::Args, async home),
        "status" (status::Args, async home),
        "hub" {
            about: "Be found and contacted while your computer is off, or run a hub for others",
            examples: ["use https://guild.example/join#CODE", "set-up guild.example --contact office@guild.example"],
            verbs: [
                // Members.
                "use" (hub::member::Use, async home),
                "confirm" (hub::member::Confirm, async home),
                "list" (hub::member::List, async home),
                "leave" (hub::member::Leave, async home),
                "directory" (hub::association::Directory, async home),
                "report" (hub::association::Report, async home),
                "confirm-licence" (hub::association::ConfirmLicence, async home),
                // Employers.
                "join" (hub::employer::Args, async home),
                // Operators.
                "set-up" (hub::operator_set_up::Args, async home),
                "invite" (hub::operator::Invite, async home),
                "status" (hub::operator::Status, async home),
                "statistics" (hub::statistics::Args, async home),
                "replica" (hub::replica::Args, async home),
                "recovery-secret" (hub::recovery::Secret, sync home),
                "unlock" (hub::recovery::Unlock, sync home),
                "console" (hub::site::Console, async home),
                "organisation" (hub::moderation::Organisation, async home),
                "readers" (hub::readers::Args, async home),
                "replace-key" (hub::keys::Args, async home),
                "reports" (hub::moderation::Reports, async home),
                "member" (hub::moderation::Member, async home),
                "licences" (hub::moderation::Licences, async home),
                "log" (hub::moderation::Log, async home),
                "site" (hub::site::Site, async home),
                "partner" (hub::partners::Partners, async home),
                "jobs" (hub::jobs::Hosted, async home),
                "feed" (hub::feeds::Feeds, async home),
                "post" (hub::feeds::Post, async home),
                "remove" (hub::operator::Remove, async home),
                "end-link" (hub::operator::EndLink, async home),
                "test-mail" (hub::operator::TestMail, async home),
                "trial" (hub::trial::Args, async home),
                "workspace" (workspace::Hosted, async home),
            ],
        },
        "workspace" {
            about: "Share an organisation's jobs and certificates with colleagues, in their browsers",
            examples: ["set-up hiring.example.org --owner marta@example.org"],
            verbs: ["set-up" (workspace::SetUp, async home),],
        },
    }
    "Be found" {
        "import" (import::Args, async home),
        "credential" {
            about: "List, export, present and remove your credentials",
            examples: ["list", "export 3f2a --out badge.json"],
            verbs: [
                "list" (credential::list::Args, async home),
                "show" (credential::list::Show, async home),
                "export" (credential::export::Args, async home),
                "present" (credential::present::Args, async home),
                "portfolio" (credential::portfolio::Args, async home),
                "disclosures" (credential::disclosures::Args, async home),
                "remove" (credential::remove::Args, async home),
                "redeem" (credential::redeem::Args, async home),
                "keys" (credential::keys::Args, async home),
            ],
        },
        "profile" (profile::Args, async home),
        "preview" (preview::Args, async home),
        "publish" (publish::Args, async home),
        "withdraw" (withdraw::Args, async home),
        "consent" {
            about: "Choose who reads your profile, see who has your data, and export your consent records",
            base: (consent::Args, async home),
            verbs: [
                "audience" (audience::Args, async home),
                "seen-by" (audience::SeenBy, async home),
                "recipients" (consent::SeenBy, async home),
            ],
        },
    }
    "Find people" {
        "query" (query::Args, async home),
        "score" {
            about: "Explain the score of a result, or recompute a signed one",
            examples: ["show 1"],
            verbs: [
                "show" (score::show::Args, async home),
                "verify" (score::verify::Args, async home),
            ],
        },
        "feedback" (feedback::Args, async home),
        "inquiry" {
            about: "Contact candidates, and answer employers",
            examples: ["inbox", "show 1", "accept 1"],
            verbs: [
                "send" (inquiry::Inquire, async home),
                "list" (inquiry::Sent, async home),
                "inbox" (inquiry::Inbox, async home),
                "show" (inquiry::Sent, async home),
                "accept" (inquiry::Accept, async home),
                "decline" (inquiry::Decline, async home),
                "message" (inquiry::Message, async home),
                "interview" (inquiry::Interview, async home),
                "extend" (inquiry::Extend, async home),
                "template" (inquiry::Template, async home),
                "end" (inquiry::End, async home),
                "block" (inquiry::Block, async home),
                "rules" (inquiry::Rules, async home),
                "cv" (inquiry::Cv, async home),
                "export" (personal_data::Candidate, async home),
                "organisation" (inquiry::Organisation, async home),
                "check-website" (inquiry::CheckWebsite, async home),
            ],
        },
        "shortlist" (shortlist::Args, async home),
        "ask" (ask::Args, async home),
        "verify" (verify::Args, async home),
        "trust" (trust::Args, async home),
    }
    "Jobs, courses and teams" {
        "job" {
            about: "Post and fill jobs, find those that fit you, and see what you lack",
            base: (job::Args, async home),
            verbs: [
                "save" (job::hiring::Save, async home),
                "saved" (job::hiring::Saved, async home),
                "board" (hub::jobs::Board, async home),
                "candidates" (job::hiring::Candidates, async home),
                "rate" (job::hiring::Rate, async home),
                "contact" (job::hiring::Contact, async home),
                "invite" (job::invitations::Invite, async home),
                "move" (job::hiring::Move, async home),
                "turn-down" (job::hiring::TurnDown, async home),
                "fill" (job::hiring::Fill, async home),
                "search" (job::search::Args, async home),
                "matches" (job::matches::Args, async home),
                "invitations" (job::invitations::Invitations, async home),
                "apply" (job::apply::Args, async home),
                "applications" (job::applications::Args, async home),
                "alert" (hub::alert::Args, async home),
                "checklist" (job::checklist::Args, async home),
                "gap" (job::gap::Args, async home),
                "path" (job::path::Args, async home),
                "demand" (job::demand::Args, async home),
            ],
        },
        "course" {
            about: "Draft and post courses, with the skills that they teach",
            base: (course::Args, async home),
            verbs: [],
        },
        "skill" {
            about: "Extract skills from a document, and look up or import taxonomies",
            base: (skill::Args, sync home),
            verbs: [
                "extract" (skill::extract::Args, sync home),
            ],
        },
        "team" {
            about: "Staff a team by proof, and award its members when it has succeeded",
            base: (team::Args, async home),
            verbs: [],
        },
        "workforce" {
            about: "Map the skills of a staff from an HR export or a survey, and plan training",
            base: (workforce::Args, async home),
            verbs: [
                "whatif" (workforce::whatif::Args, async home),
            ],
        },
    }
    "Issue credentials" {
        "issue" (issue::Args, async home),
        "issuer" {
            about: "List, revoke and log the credentials that you issue",
            examples: ["list", "revoke ada@example.org"],
            verbs: [
                "list" (issuer::list::Args, async home),
                "pickup" (issuer::pickup::Args, async home),
                "reference" (issuer::reference::Args, async home),
                "template" (issuer::template::Args, sync),
                "revoke" (issuer::revoke::Args, async home),
                "suspend" (issuer::suspend::Args, async home),
                "reinstate" (issuer::reinstate::Args, async home),
                "reissue" (issuer::reissue::Args, async home),
                "status-list" (issuer::status_list::Args, async home),
                "log" (issuer::log::Args, async home),
                "did" (issuer::did::Args, sync home),
                "attest" (issuer::attest::Args, async home),
                "evidence" (issuer::evidence::Args, async home),
                "mint" (issuer::mint::Args, async home),
            ],
        },
    }
    "Research" {
        "sim" (sim::Args, async),
        "bench" (bench::Args, async),
    }
    "Maintenance" {
        "doctor" (doctor::Args, async home),
        "node" {
            about: "Back up, export, erase, configure and inspect your home and its node",
            examples: ["backup home.age", "config show"],
            verbs: [
                "backup" (node::backup::Args, async home),
                "restore" (node::restore::Args, async home),
                "replace-key" (node::replace_key::Args, async home),
                "export" (personal_data::Own, async home),
                "erase" (node::erase::Args, async home),
                "config" (node::config::Args, sync home),
                "confirm-clock" (node::confirm_clock::Args, async home),
                "autostart" (node::autostart::Args, sync home),
                "peers" (node::peers::Args, async home),
                "token" (node::token::Args, sync home),
                "serve" (node::serve::Args, async home),
                "index" (node::index::Args, async home),
                "lookup" (node::lookup::Args, async home),
                "completions" (node::completions::Args, sync),
                "man" (node::man::Args, sync),
            ],
        },
        "help" (help::Args, sync),
    }
}

pub fn entries() -> impl Iterator<Item = &'static Entry> {
    HEADINGS.iter().flat_map(|(_, entries)| *entries)
}

pub(super) fn find(name: &str) -> Option<&'static Definition> {
    entries().flat_map(Entry::definitions).find(|definition| definition.name == name)
}

pub(super) async fn run(
    name: &str,
    matches: &ArgMatches,
    home: impl Fn() -> Result<Home, Error>,
    screen: &Screen,
) -> Outcome {
    let unknown = || Error::new(Exit::Usage, format!("there is no command `{name}`"), "see `knack --help`");
    if let Some(whom) = super::hub::member::dialled_by(name)
        && let Ok(home) = home()
    {
        super::hub::member::warn_of_direct(&home, screen, whom).await;
    }
    (find(name).ok_or_else(unknown)?.run)(Context { matches, home: &home, screen }).await
}

impl Entry {
    pub fn name(&self) -> &'static str {
        match self {
            Entry::Command(Definition { name, .. }) | Entry::Noun(Noun { name, .. }) => name,
        }
    }

    pub fn definitions(&self) -> Vec<&Definition> {
        match self {
            Entry::Command(definition) => vec![definition],
            Entry::Noun(noun) => noun.verbs.iter().chain(&noun.base).collect(),
        }
    }
}

impl Definition {
    /// The verb, or the whole name of a command without one.
    pub fn last_word(&self) -> &'static str {
        self.name.rsplit_once(' ').map_or(self.name, |(_, verb)| verb)
    }

    pub fn command(&self) -> Command {
        (self.arguments)(Command::new(self.last_word()))
    }
}

impl Context<'_> {
    fn arguments<A: FromArgMatches>(&self) -> Result<A, Error> {
        A::from_arg_matches(self.matches).map_err(|e| super::usage(&e.render().to_string()))
    }
}
