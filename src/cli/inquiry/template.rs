//! `knack inquiry template`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use super::written;
use crate::{Outcome, Screen, client, client::inquiry::Template, home::Home, screen::table};

/// List, save or delete templates for messages
///
/// In a text, {name} stands for the other party's name and {job} for the job title. Send one with
/// `knack inquiry message N --template NAME`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack inquiry template
  knack inquiry template thanks 'Hello {name}, thank you for your interest in {job}.'")]
pub struct Args {
    /// What the template is called
    #[arg(value_name = "NAME", requires = "change")]
    name: Option<String>,

    /// Its text, in place of an earlier one
    #[arg(value_name = "TEXT", value_parser = written, group = "change")]
    text: Option<String>,

    /// Delete it
    #[arg(long, group = "change", requires = "name")]
    remove: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let client = client(home);
        let all = match (self.name, self.text) {
            (Some(name), Some(text)) => client.inquiry().set_template(Template::new(name, text)).await?,
            (Some(name), None) if self.remove => client.inquiry().remove_template(&name).await?,
            _ => client.inquiry().templates().await?,
        };
        screen.show(&all, || {
            if all.is_empty() {
                return screen.say("there is no template: `knack inquiry template NAME TEXT`");
            }
            let mut lines = table(["name", "text"]);
            for one in &all {
                lines.add_row([one.name.clone(), shown(&one.text)]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}
