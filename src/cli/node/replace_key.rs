//! `knack node replace-key`.

use std::process::ExitCode;

use crate::{
    Outcome, Screen, client,
    client::key_replacement::{Counts, KeyReport, Stage},
    home::Home,
};

/// Replace your organisation's stolen or lost key
///
/// Begin with --request. After your hub's operator has approved, run it without options: it stops your node and
/// switches to the new key. Then revoke what you did not mean to issue, and finish with --reviewed. Without options it
/// continues after an interruption, and says what is left to do.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack node replace-key --request
  knack node replace-key
  knack node replace-key --reviewed")]
pub struct Args {
    /// Ask your hub's operator for a new key
    #[arg(long, conflicts_with = "reviewed")]
    request: bool,
    /// Confirm that the register is right, and sign its certificates with the new key
    #[arg(long)]
    reviewed: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let knack = client(home);
        let replacement = knack.key_replacement();
        if self.request {
            replacement.request(false).await?;
        } else if replacement.take_approval().await? {
            screen.say("the node was stopped: start it again with `knack up`");
        }
        if self.reviewed {
            replacement.confirm_review().await?;
        }
        let (problems, report) = (replacement.resume().await?, replacement.report().await?);
        screen.show(&report, || describe(&report, screen));
        problems.into_iter().next().map_or(Ok(ExitCode::SUCCESS), Err)
    }
}

fn describe(report: &KeyReport, screen: &Screen) {
    let Counts { signed, to_hand_out, to_issue_again } = report.certificates;
    match report.stage {
        Stage::Original => screen.say("this home has its first key; ask for another with --request"),
        Stage::AwaitsApproval => {
            for one in &report.codes {
                screen.say(&format!("give this code to the operator of {}:", one.hub));
                data!("{}", one.code);
            }
            screen.say("once the operator has approved, run `knack node replace-key`");
        }
        Stage::AwaitsReview => {
            screen.say(&format!("the key is replaced; your DID is now {}", report.did));
            screen.say("check `knack issuer pickup list` and `knack issuer list`, and revoke what is wrong");
            screen.say("then run `knack node replace-key --reviewed`");
        }
        Stage::Signing | Stage::Replaced => {
            screen.say(&format!("the key is replaced; your DID is now {}", report.did));
            screen.say(&format!(
                "certificates: {signed} signed again, {to_hand_out} for you to hand out, {to_issue_again} to issue again"
            ));
            screen.say("make a new backup, and replace the verification file on your website");
        }
    }
}
