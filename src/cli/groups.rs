//! The command line as people see it: a noun, then a verb, under headings.
//!
//! A verb is one of [`commands`] under another name. Its released spelling still works, and the help does not list it.

use std::fmt::Write;

use clap::{ArgMatches, Command, FromArgMatches, Subcommand, error::ErrorKind};

use super::commands;

/// The entries of `knack --help`: commands and nouns.
const HEADINGS: [(&str, &[&str]); 7] = [
    ("Start", &["demo", "open", "init", "up", "down", "join", "invite", "status"]),
    ("Be found", &["import", "credential", "profile", "preview", "publish", "withdraw", "consent"]),
    ("Find people", &["query", "score", "inquiry", "shortlist", "verify", "trust"]),
    ("Jobs, courses and teams", &["job", "course", "skill", "team", "workforce"]),
    ("Issue credentials", &["issue", "issuer"]),
    ("Research", &["sim", "bench"]),
    ("Maintenance", &["doctor", "node", "help"]),
];

struct Noun {
    name: &'static str,
    about: &'static str,
    /// For a noun without a base, which has its own.
    examples: &'static [&'static str],
    /// The command whose own subcommands are verbs of this noun too.
    base: Option<&'static str>,
    /// Each verb, and the command that it runs.
    verbs: &'static [(&'static str, &'static str)],
}

const NOUNS: [Noun; 11] = [
    Noun {
        name: "credential",
        about: "List, export, present and remove your credentials",
        examples: &["list", "export 3f2a --out badge.json"],
        base: None,
        verbs: &[
            ("list", "credentials"),
            ("show", "credentials"),
            ("export", "export"),
            ("present", "present"),
            ("disclosures", "disclosures"),
            ("remove", "forget"),
            ("redeem", "redeem"),
            ("keys", "keys"),
        ],
    },
    Noun {
        name: "consent",
        about: "See what you consented to and who has your data, and export the signed records",
        examples: &[],
        base: Some("consent"),
        verbs: &[("recipients", "seen-by")],
    },
    Noun {
        name: "score",
        about: "Explain the score of a result, or recompute a signed one",
        examples: &["show 1"],
        base: None,
        verbs: &[("show", "why"), ("verify", "explain")],
    },
    Noun {
        name: "inquiry",
        about: "Contact candidates, and answer employers",
        examples: &["inbox", "show 1", "accept 1"],
        base: None,
        verbs: &[
            ("send", "inquire"),
            ("list", "inquiries"),
            ("inbox", "inbox"),
            ("show", "inquiries"),
            ("accept", "accept"),
            ("decline", "decline"),
            ("message", "message"),
            ("end", "end"),
            ("block", "block"),
            ("rules", "rules"),
        ],
    },
    Noun {
        name: "job",
        about: "Draft and post jobs, find those that fit you, and see what you lack",
        examples: &[],
        base: Some("role"),
        verbs: &[
            ("matches", "matches"),
            ("apply", "apply"),
            ("gap", "gap"),
            ("path", "path"),
            ("demand", "demand"),
        ],
    },
    Noun {
        name: "course",
        about: "Draft and post courses, with the skills that they teach",
        examples: &[],
        base: Some("offer"),
        verbs: &[],
    },
    Noun {
        name: "skill",
        about: "Extract skills from a document, and look up or import taxonomies",
        examples: &[],
        base: Some("taxonomy"),
        verbs: &[("extract", "skills")],
    },
    Noun {
        name: "team",
        about: "Staff a team by proof, and award its members when it has succeeded",
        examples: &[],
        base: Some("contract"),
        verbs: &[],
    },
    Noun {
        name: "workforce",
        about: "Map the skills of an organisation without naming anybody, and compare maps",
        examples: &[],
        base: Some("map"),
        verbs: &[("whatif", "whatif")],
    },
    Noun {
        name: "issuer",
        about: "List, revoke and log the credentials that you issue",
        examples: &["list", "revoke ada@example.org"],
        base: None,
        verbs: &[
            ("list", "issued"),
            ("template", "template"),
            ("revoke", "revoke"),
            ("suspend", "suspend"),
            ("reinstate", "reinstate"),
            ("reissue", "reissue"),
            ("status-list", "status-list"),
            ("log", "log"),
            ("did", "did"),
            ("attest", "attest"),
            ("evidence", "evidence"),
            ("mint", "mint"),
        ],
    },
    Noun {
        name: "node",
        about: "Back up, configure and inspect your home and its node",
        examples: &["backup home.age", "config show"],
        base: None,
        verbs: &[
            ("backup", "backup"),
            ("restore", "restore"),
            ("config", "config"),
            ("peers", "peers"),
            ("token", "token"),
            ("serve", "serve"),
            ("index", "index"),
            ("lookup", "lookup"),
            ("completions", "completions"),
            ("man", "man"),
        ],
    },
];

/// A command by its released name, however it was spelled, and its arguments.
#[derive(Debug)]
pub(super) struct Invocation {
    pub name: String,
    pub matches: ArgMatches,
}

impl FromArgMatches for Invocation {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let (name, matches) =
            matches.subcommand().ok_or_else(|| clap::Error::new(ErrorKind::MissingSubcommand))?;
        let noun = NOUNS.iter().find(|noun| noun.name == name);
        let verb = noun.zip(matches.subcommand()).and_then(|(noun, (typed, matches))| {
            Some((noun.verbs.iter().find(|(verb, _)| *verb == typed)?.1, matches))
        });
        let (name, matches) = verb.unwrap_or((noun.and_then(|noun| noun.base).unwrap_or(name), matches));
        Ok(Invocation { name: name.to_owned(), matches: matches.clone() })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        Self::from_arg_matches(matches).map(|invocation| *self = invocation)
    }
}

impl Subcommand for Invocation {
    fn augment_subcommands(knack: Command) -> Command {
        let mut all = commands::all();
        let nouns: Vec<Command> = NOUNS.iter().map(|noun| noun.command(&all)).collect();
        all.retain(|command| NOUNS.iter().all(|noun| noun.name != command.get_name()));
        let shown = |command: Command| match command.get_name() {
            "query" => command.visible_alias("search"),
            name if HEADINGS.iter().any(|(_, names)| names.contains(&name)) => command,
            _ => command.hide(true),
        };
        knack.subcommands(all.into_iter().map(shown)).subcommands(nouns)
    }

    fn augment_subcommands_for_update(knack: Command) -> Command {
        Self::augment_subcommands(knack)
    }

    fn has_subcommand(name: &str) -> bool {
        Self::augment_subcommands(Command::new("knack")).find_subcommand(name).is_some()
    }
}

impl Noun {
    fn command(&self, all: &[Command]) -> Command {
        let named = |name: &str| all.iter().find(|command| command.get_name() == name).cloned();
        let own = || {
            let examples: String =
                self.examples.iter().map(|rest| format!("\n  knack {} {rest}", self.name)).collect();
            let bare = Command::new(self.name).subcommand_required(true).arg_required_else_help(true);
            bare.after_help(format!("Examples:{examples}"))
        };
        let noun = self
            .base
            .and_then(named)
            .map_or_else(own, |base| base.name(self.name))
            .about(self.about)
            .long_about(None);
        // Verbs are listed after those of the base, in the order of the table.
        let first = noun.get_subcommands().count();
        let verb = |(at, (verb, name)): (usize, &(&'static str, &str))| {
            let command = named(name)?.name(*verb).display_order(first + at);
            Some(match (*verb, *name) {
                ("show", "credentials") => showing(command, "ids", "Show credentials with their checks"),
                ("show", "inquiries") => {
                    showing(command, "number", "Show an inquiry, sent or received, with its messages")
                }
                _ => command,
            })
        };
        noun.subcommands(self.verbs.iter().enumerate().filter_map(verb))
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
    let width =
        HEADINGS.iter().flat_map(|(_, names)| *names).map(|name| name.len()).max().unwrap_or_default();
    let mut text = String::new();
    for (heading, names) in HEADINGS {
        // Writing to a string cannot fail.
        let _ = writeln!(text, "{header}{heading}:{header:#}");
        for known in names.iter().filter_map(|name| command.find_subcommand(name)) {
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::collections::BTreeSet;

    use clap::Parser;

    use super::{super::Cli, *};

    #[test]
    fn the_help_leads_to_every_command() {
        let listed = HEADINGS.iter().flat_map(|(_, names)| names.iter().copied());
        let reached = listed.flat_map(|name| match NOUNS.iter().find(|noun| noun.name == name) {
            Some(noun) => noun.verbs.iter().map(|(_, command)| *command).chain(noun.base).collect(),
            None => vec![name],
        });
        let all = commands::all();
        assert_eq!(reached.collect::<BTreeSet<_>>(), all.iter().map(Command::get_name).collect());
    }

    #[test]
    fn a_verb_and_its_released_spelling_run_the_same_command() {
        for (new, old) in [
            ("inquiry accept 1", "accept 1"),
            ("inquiry show 2", "inquiries 2"),
            ("job list", "role list"),
            ("job gap nurse", "gap nurse"),
            ("consent recipients", "seen-by"),
            ("issuer log publish --out site", "log publish --out site"),
            ("search rust", "query rust"),
        ] {
            let read = |line: &str| {
                let Invocation { name, matches } =
                    Cli::try_parse_from(["knack"].into_iter().chain(line.split(' '))).unwrap().command;
                (name, matches.subcommand_name().map(str::to_owned), matches.ids().count())
            };
            assert_eq!(read(new), read(old));
        }
    }
}
