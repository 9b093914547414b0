//! `knack job search`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use crate::{
    Outcome, Screen, api::search::reading::sentences, client, home::Home, screen::table, taxonomies,
};

/// Search the posted jobs, as the Jobs page and your hub's board do
///
/// Whole words count, in a job's title, employer, town and text. A title also finds the jobs of its occupation. A
/// town, `part-time` and `remote` are filters. OR, NOT, brackets, quotation marks and stars work.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job search 'part-time nurse Leeds'
  knack job search 'developer NOT java'")]
pub struct Args {
    /// What to search for
    #[arg(value_name = "TEXT", required = true)]
    words: Vec<String>,

    /// The most jobs to list
    #[arg(long, value_name = "N", default_value_t = 50)]
    top: usize,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (knack, vocabulary, text) = (client(home), taxonomies::vocabulary(home), self.words.join(" "));
        let filter = knack.jobs().filter(&text).await?;
        let list = knack.jobs().list_part((None, &filter), 0, self.top, &vocabulary).await?;
        let search = filter.search();
        if !search.is_empty() {
            screen.say(&sentences(&search.reading()));
            if filter.by_text.is_none() {
                screen.say("no hub was asked or answered, so the adverts' texts were not searched");
            }
        }
        if list.rows.len() < list.total {
            screen.say(&format!("the first {} of {} jobs; --top lists more", list.rows.len(), list.total));
        }
        screen.show(&list.rows, || {
            if list.rows.is_empty() {
                data!("no job was found");
                return;
            }
            let mut lines = table(["job", "employer", "town", "you meet"]);
            for row in &list.rows {
                lines.add_row([
                    shown(&row.title),
                    row.party.to_string(),
                    row.town.map(|town| town.to_string()).unwrap_or_default(),
                    format!("{} of {}", row.met, row.required),
                ]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}
