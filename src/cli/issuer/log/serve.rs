//! `knack issuer log serve`.

use std::{net::SocketAddr, process::ExitCode};

use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Error, Exit},
    ending::Ending,
    home::Home,
    http::cosigner,
    node::serve::{ended, keeper, stop},
};

/// Serve this home's witness over HTTP
///
/// Logs POST new checkpoints to /add-checkpoint, as specified by C2SP tlog-witness. Mirrors use /knackmesh-log.
/// Nothing else is served, so the address can be public; expose it over HTTPS through your web server. A node
/// (`knack up`) acts as a witness without this command. Ctrl-C or SIGTERM stops it.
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
        crate::warnings::enable();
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
