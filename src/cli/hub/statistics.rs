//! `knack hub statistics`.

use std::process::ExitCode;

use super::moderation::BY;
use crate::{
    Outcome, Screen, client,
    client::console::statistics::{cells, csv},
    home::Home,
    screen::table,
};

/// Show your hub's members, jobs, views, applications and hires by month
///
/// Views are those of the public job board. Applications and hires are those of the employers that the hub hosts.
#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  knack hub statistics\n  knack hub statistics --csv")]
pub struct Args {
    /// Print CSV, for a spreadsheet
    #[arg(long)]
    csv: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let months = knack.console(BY).statistics().await?;
        screen.show(&months, || {
            if self.csv {
                return csv(&months).lines().for_each(|line| data!("{line}"));
            }
            let mut rows =
                table(["month", "members", "visitors", "new jobs", "views", "applications", "hires"]);
            for month in &months {
                rows.add_row(cells(month));
            }
            data!("{rows}");
        });
        Ok(ExitCode::SUCCESS)
    }
}
