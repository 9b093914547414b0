//! The command line as people see it: a noun, then a verb, under headings.

use std::fmt::Write;

use clap::{ArgMatches, Command, FromArgMatches, Subcommand, error::ErrorKind};

use super::commands::{self, Definition, Entry, HEADINGS, Noun, entries};

/// Hidden aliases for names that people guess: the parent command (`*` for any), the command, its aliases.
const ALIASES: &[(&str, &str, &[&str])] = &[
    ("*", "list", &["ls"]),
    ("*", "show", &["view"]),
    ("knack", "down", &["stop"]),
    ("knack", "status", &["whoami"]),
    ("knack", "withdraw", &["unpublish"]),
    ("credential", "import", &["add"]),
    ("credential", "remove", &["delete"]),
    ("inquiry", "message", &["reply"]),
    ("node", "down", &["stop"]),
    ("config", "show", &["list", "ls"]),
    // People hold invitations that read `knack contract join` and `knack map consent`.
    ("knack", "team", &["contract"]),
    ("knack", "workforce", &["map"]),
];

/// Top-level commands that are also hidden verbs of a noun.
const HIDDEN_VERBS: &[(&str, &str)] = &[("credential", "import"), ("node", "status"), ("node", "down")];

/// The hidden command that does what `--version` does.
pub(super) const VERSION: &str = "version";

/// A command by its name, and its arguments.
#[derive(Debug)]
pub struct Invocation {
    pub name: String,
    pub matches: ArgMatches,
}

impl FromArgMatches for Invocation {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let (name, matches) =
            matches.subcommand().ok_or_else(|| clap::Error::new(ErrorKind::MissingSubcommand))?;
        let noun = nouns().find(|noun| noun.name == name);
        let verb = noun.zip(matches.subcommand()).and_then(|(noun, (typed, matches))| {
            let mut verbs = noun.verbs.iter().chain(noun.hidden_verbs());
            Some((verbs.find(|verb| verb.last_word() == typed)?.name, matches))
        });
        let (name, matches) = verb.unwrap_or((name, matches));
        Ok(Invocation { name: name.to_owned(), matches: matches.clone() })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|invocation| *self = invocation)
    }
}

impl Subcommand for Invocation {
    fn augment_subcommands(knack: Command) -> Command {
        with_commands(knack, |_| true)
    }

    fn augment_subcommands_for_update(knack: Command) -> Command {
        Self::augment_subcommands(knack)
    }

    fn has_subcommand(name: &str) -> bool {
        Self::augment_subcommands(Command::new("knack")).find_subcommand(name).is_some()
    }
}

/// Adds the top-level commands and nouns whose names are wanted.
pub(super) fn with_commands(knack: Command, is_wanted: impl Fn(&str) -> bool) -> Command {
    let command = |entry: &Entry| match entry {
        Entry::Command(query @ Definition { name: "query", .. }) => query.command().visible_alias("search"),
        Entry::Command(definition) => definition.command(),
        Entry::Noun(noun) => noun.command(),
    };
    let version = Command::new(VERSION).about("Print the version").hide(true);
    let all = entries().filter(|entry| is_wanted(entry.name())).map(command).chain([version]);
    knack.subcommands(all.map(|command| with_aliases("knack", command)))
}

/// Adds the [`ALIASES`] to a command and to those below it.
fn with_aliases(parent: &str, command: Command) -> Command {
    let name = command.get_name().to_owned();
    let rows = ALIASES.iter().filter(|(under, of, _)| ["*", parent].contains(under) && *of == name);
    let aliases = rows.flat_map(|(_, _, aliases)| aliases.iter().copied());
    command.aliases(aliases).mut_subcommands(|below| with_aliases(&name, below))
}

fn nouns() -> impl Iterator<Item = &'static Noun> {
    entries().filter_map(|entry| match entry {
        Entry::Noun(noun) => Some(noun),
        Entry::Command(_) => None,
    })
}

impl Noun {
    fn hidden_verbs(&self) -> impl Iterator<Item = &Definition> {
        HIDDEN_VERBS
            .iter()
            .filter(|(noun, _)| *noun == self.name)
            .filter_map(|(_, verb)| commands::find(verb))
    }

    fn command(&self) -> Command {
        let own = || {
            let examples: String =
                self.examples.iter().map(|rest| format!("\n  knack {} {rest}", self.name)).collect();
            let bare = Command::new(self.name).subcommand_required(true).arg_required_else_help(true);
            bare.after_help(format!("Examples:{examples}"))
        };
        let noun =
            self.base.as_ref().map_or_else(own, Definition::command).about(self.about).long_about(None);
        // Verbs are listed after those of the base, in the order of the table.
        let first = noun.get_subcommands().count();
        let verb = |(at, verb): (usize, &Definition)| {
            let command = verb.command().display_order(first + at);
            match verb.name {
                "inquiry show" => {
                    showing(command, "number", "Show an inquiry, sent or received, with its messages")
                }
                _ => command,
            }
        };
        let hidden = self.hidden_verbs().map(|verb| verb.command().hide(true));
        noun.subcommands(self.verbs.iter().enumerate().map(verb)).subcommands(hidden)
    }
}

/// A listing command as the verb `show`, which needs what to show.
fn showing(list: Command, argument: &str, about: &'static str) -> Command {
    list.mut_arg(argument, |argument| argument.required(true)).about(about).long_about(None).after_help(None)
}

/// The command line with its entries under headings.
pub fn grouped(command: Command) -> Command {
    let header = *command.get_styles().get_header();
    let literal = *command.get_styles().get_literal();
    let width = entries().map(|entry| entry.name().len()).max().unwrap_or_default();
    let mut text = String::new();
    for (heading, listed) in HEADINGS {
        // Writing to a string cannot fail.
        let _ = writeln!(text, "{header}{heading}:{header:#}");
        for known in listed.iter().filter_map(|entry| command.find_subcommand(entry.name())) {
            let (name, about) =
                (known.get_name(), known.get_about().map(ToString::to_string).unwrap_or_default());
            let aliases: String =
                known.get_visible_aliases().map(|alias| format!(" (also `{alias}`)")).collect();
            let _ = writeln!(
                text,
                "  {literal}{name}{literal:#}{:pad$}  {about}{aliases}",
                "",
                pad = width - name.len()
            );
        }
        text.push('\n');
    }
    command.help_template(format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{text}{header}Options:{header:#}\n{{options}}{{after-help}}"
    ))
}
