//! `knack job matches`.

use std::process::ExitCode;

use knackmesh_protocol::{growth::State, terms::Region, text::shown};

use super::gap::count_text;
use crate::{
    Outcome, Screen, announced, client,
    client::jobs::postings::Fit,
    having::Having,
    home::Home,
    inquiry::names::Names,
    screen::{WEAK, counted, table},
    taxonomies,
};

/// Skills that are named as lacking in a line.
const NAMED: usize = 3;

/// Show which posted jobs fit you, and why others do not
///
/// Matches are computed locally from public postings: nobody learns of them.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack job matches
  knack job matches --region DE --as nurse")]
pub struct Args {
    /// Only jobs in this region
    #[arg(long, value_name = "REGION")]
    region: Option<Region>,

    /// Maximum number of jobs
    #[arg(long, value_name = "N", default_value_t = 20)]
    top: usize,

    #[command(flatten)]
    having: Having,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let vocabulary = taxonomies::vocabulary(home);
        let holdings = self.having.holdings(home, &vocabulary, screen).await?;
        let knack = client(home);
        let matches = knack.jobs().matches(self.region.as_ref(), &holdings, self.top, &vocabulary).await?;
        announced::warn_if_partial(&knack, screen).await;
        let names = Names::read(&knack).await?;
        let (all, fits) = (matches.compared, matches.fits());
        let roles = Vec::from_iter(matches.board.jobs(None).into_iter().map(|job| job.role));
        let unanswered = knack.jobs().unanswered(&roles, &self.having.assumed(), &vocabulary).await?;
        screen.show(&fits, || {
            if fits.is_empty() {
                data!("this home knows of no posted jobs");
                return;
            }
            let mut rows = table(["job", "by", "you meet", "you lack", "apply at", "id"]);
            let mut reasons = Vec::new();
            for (Fit { notice, gap }, unanswered) in fits.iter().zip(&unanswered) {
                let count = count_text(gap.requirements(), unanswered.len());
                let (met, mut lacking): (Vec<_>, Vec<_>) =
                    gap.must.iter().partition(|row| row.state == State::Met);
                lacking.retain(|row| !unanswered.iter().any(|need| row.is_for(need)));
                lacking.sort_by_key(|row| (!row.is_missing_licence(), row.skill.is_occupation()));
                for row in met.iter().filter(|row| row.is_indirect() && row.held.is_some()) {
                    reasons.push(format!("{}, {}: {}", notice.short_id(), row.label, row.because));
                }
                let labels: Vec<&str> = lacking.iter().take(NAMED).map(|row| row.label.as_str()).collect();
                let more = lacking.len().saturating_sub(NAMED);
                rows.add_row([
                    shown(&gap.title),
                    names.poster(notice, &matches.board, screen),
                    match met.iter().any(|row| row.skill.is_occupation() && row.held.is_some()) {
                        true => format!("{count}, and the occupation"),
                        false => count,
                    },
                    match (labels.is_empty(), more) {
                        _ if gap.must.is_empty() => "see the advert".to_owned(),
                        (true, _) if !unanswered.is_empty() => "not known yet".to_owned(),
                        (true, _) => "nothing".to_owned(),
                        (false, 0) => labels.join(", "),
                        (false, more) => format!("{}, and {more} more", labels.join(", ")),
                    },
                    notice.page().unwrap_or_default().to_owned(),
                    notice.short_id(),
                ]);
            }
            data!("{rows}");
            reasons.iter().for_each(|reason| data!("{WEAK}{reason}{WEAK:#}"));
            data!("{WEAK}{} posted; `knack job gap ID` shows details{WEAK:#}", counted(all, "job"));
        });
        Ok(ExitCode::SUCCESS)
    }
}
