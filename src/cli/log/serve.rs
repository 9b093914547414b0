//! `knack issuer log serve`.

use std::{net::SocketAddr, process::ExitCode};

use serde::Serialize;

use crate::{
    api::{Error, Exit},
    cli::{
        Outcome, Screen,
        ending::Ending,
        serve::{ended, keeper, stop},
    },
    home::Home,
    http::cosigner,
};

/// Answer the logs that this home cosigns, over HTTP
///
/// Logs POST their new state to /add-checkpoint, as C2SP tlog-witness has it. Copies go by /knackmesh-log. Nothing else is answered, so
/// this address can be open to everybody; others reach it by https through your web server. A node (`knack up`) answers logs without this.
/// Ctrl-C or SIGTERM ends it.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example:\n  knack issuer log serve --listen 127.0.0.1:8090")]
pub(super) struct Args {
    /// Where to listen; port 0 lets the system choose one
    #[arg(long, value_name = "ADDRESS:PORT", default_value = "127.0.0.1:8090")]
    listen: SocketAddr,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let refused = |e: std::io::Error| {
            let message = format!("cannot listen on {}: {e}", self.listen);
            Error::new(Exit::Failed, message, "name another address and port with --listen")
        };
        let mut ending = Ending::new()?;
        let (keeper, node) = keeper(home).await?;
        let server = match cosigner::start(self.listen, keeper) {
            Ok(server) => server,
            Err(e) => {
                stop(node).await?;
                return Err(refused(e));
            }
        };
        let url = format!("http://{}", server.address);
        screen.say(&format!("listening on {url}"));
        if screen.json {
            #[derive(Serialize)]
            struct Ready {
                url: String,
            }
            if let Ok(line) = serde_json::to_string(&Ready { url }) {
                data!("{line}");
            }
        }
        let served = server.run_until(ended(&mut ending, node.as_ref())).await;
        stop(node).await?;
        served.map_err(|e| Error::new(Exit::Failed, format!("the server: {e}"), "start it again"))?;
        screen.say("stopped");
        Ok(ExitCode::SUCCESS)
    }
}
