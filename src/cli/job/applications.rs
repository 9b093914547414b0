//! `knack job applications`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;

use crate::{
    Outcome, Screen, client,
    client::jobs::{ApplicationRow, ApplicationState},
    home::Home,
    screen::{instant, short, table},
};

/// List the applications that you sent, or that are waiting to be sent
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack job applications")]
pub struct Args {}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let rows = client(home).jobs().applications().await?;
        let names = client(home).inquiry().directory().await?;
        screen.show(&rows, || {
            if rows.is_empty() {
                data!("you have no applications");
                return;
            }
            let mut lines = table(["job", "employer", "made", "state"]);
            for row in &rows {
                let employer = match names.vouching.bars(row.by.as_str()) {
                    true => names.party(row.by.as_str(), row.organisation.as_deref()).to_string(),
                    false => row.organisation.as_deref().map_or_else(|| short(row.by.as_str()), shown),
                };
                lines.add_row([shown(&row.title), employer, instant(row.at), state(row)]);
            }
            data!("{lines}");
        });
        Ok(ExitCode::SUCCESS)
    }
}

pub(crate) fn state(row: &ApplicationRow) -> String {
    match row.state {
        ApplicationState::Sent => {
            let status = row.status.map(|status| format!("; {status}")).unwrap_or_default();
            format!("sent: inquiry {}{status}", row.inquiry.unwrap_or_default())
        }
        ApplicationState::Waiting if row.at_hub && row.complete => {
            "at the hub: the employer gets it when next online".to_owned()
        }
        ApplicationState::Waiting if row.at_hub => {
            "at the hub: the employer gets it when next online; your name, contact and CV follow when your node runs after that".to_owned()
        }
        ApplicationState::Waiting => "waiting to send: it is retried while your node runs".to_owned(),
        ApplicationState::Closed => "not sent: the job is no longer posted".to_owned(),
        ApplicationState::Changed => "not sent: the job's terms or your profile changed".to_owned(),
        _ => "not sent: the employer's node did not take it".to_owned(),
    }
}
