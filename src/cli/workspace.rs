//! `knack workspace set-up` and `knack hub workspace`.

use std::process::ExitCode;

use knackmesh_protocol::text::shown;
use serde::Serialize;

use crate::{
    Outcome, Screen,
    api::{Error, hub::site::CertificateSource},
    client,
    client::workspace::{Founding, Hosting, OwnServer},
    home::Home,
    https::{HttpsOptions, MailOptions},
    screen::{instant, table},
};

/// Serve this home to your colleagues' browsers, with HTTPS
///
/// Creates the home if need be, writes a systemd service file, and prints the owner's invitation. `knack up` then serves
/// the workspace, and gets its certificate from Let's Encrypt unless you choose otherwise. Run it again to change an
/// option, or with --owner to reset an owner who cannot sign in.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack workspace set-up hiring.example.org --owner marta@example.org
  knack workspace set-up hiring.example.org --smtp smtps://USER@mail.example --mail-from jobs@example.org
  knack workspace set-up hiring.example.org --behind-proxy")]
pub struct SetUp {
    /// A domain that points to this machine, with :PORT unless HTTPS is on port 443
    #[arg(value_name = "DOMAIN")]
    domain: String,

    /// Invite this address as an owner; an account that it has is reset
    #[arg(long, value_name = "EMAIL")]
    owner: Option<String>,

    #[command(flatten)]
    mail: MailOptions,

    #[command(flatten)]
    https: HttpsOptions,
}

impl SetUp {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let options = OwnServer {
            domain: self.domain,
            owner: self.owner,
            mail: self.mail.settings()?,
            listen: self.https.listen,
            certificate: self.https.certificate(),
            program: crate::system::installed_program().ok(),
        };
        let report = client(home).workspace().set_up(&options).await?;
        screen.show(&report, || {
            screen.say(&format!("the workspace {} is set up", report.url));
            if let Some(link) = &report.invitation {
                screen.say("the owner's invitation, valid for 7 days:");
                data!("{link}");
            }
            if !report.has_mail {
                screen.say("people sign in with passwords; with --smtp they get codes by e-mail instead");
            }
            if report.certificate == CertificateSource::Proxy {
                screen.say(&format!(
                    "have your proxy pass {} to http://{}, keep Host and add X-Forwarded-For",
                    report.url, report.listen
                ));
            }
            match report.needs_restart {
                true => screen.say("restart the running node if you changed anything but the owner"),
                false => screen.say(&format!(
                    "start it with `knack up`, or install {} as a service",
                    report.service_file
                )),
            }
            if let Some(file) = crate::client::hub::systemd::environment_file(&report.service_file) {
                screen.say(&format!("the service also needs {file} in /etc/systemd/system/, with mode 600"));
            }
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Create, list and close the workspaces that your hub hosts
///
/// The hub needs a host name for them: `knack hub set-up DOMAIN --workspaces work.DOMAIN`. An employer's invitation
/// (`knack hub invite --employer`) also creates a workspace, without this command.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack hub workspace new 'Example Hospital' --owner marta@example.org
  knack hub workspace new 'Example School' --owner office@example.org --school
  knack hub workspace list
  knack hub workspace close 3f2a9c01be")]
pub struct Hosted {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Create a workspace, and print its owner's invitation
    New {
        /// The organisation's name
        #[arg(value_name = "NAME")]
        name: String,

        /// The owner's e-mail address
        #[arg(long, value_name = "EMAIL")]
        owner: String,

        /// Begin with certificates instead of jobs
        #[arg(long)]
        school: bool,

        /// For whom it hires, and so whether it reads members' profiles [default: itself, or no for a school]
        #[arg(long, value_name = "WHOM", value_parser = crate::hub::readers::hires_parser())]
        hires: Option<knackmesh_protocol::hub::directory::Hires>,
    },
    /// List the workspaces
    List,
    /// Invite an owner, or reset one who cannot sign in
    Owner {
        /// The workspace's id
        #[arg(value_name = "ID")]
        id: String,

        /// The owner's e-mail address
        #[arg(value_name = "EMAIL")]
        email: String,
    },
    /// Delete a workspace with its keys; its jobs and links end unless it has moved out
    Close {
        /// The workspace's id
        #[arg(value_name = "ID")]
        id: String,

        /// Do not ask for confirmation
        #[arg(long)]
        yes: bool,
    },
}

#[derive(Serialize)]
struct Changed {
    id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    invitation: Option<String>,
    /// It is deleted once its applicants are told.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    closing: bool,
}

impl Hosted {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let hub = client(home);
        let hosting = hub.hosting();
        let changed = match self.action {
            Action::New { name, owner, school, hires } => {
                let hires = crate::hub::readers::hires_or_asked(hires, !school)?;
                let (id, secret) = hosting
                    .create_hiring(
                        &Founding { organisation: name, owner, is_school: school, code: None },
                        hires,
                    )
                    .await?;
                Changed { invitation: Some(hosting.link(&id, &secret)?), id, closing: false }
            }
            Action::Owner { id, email } => {
                Changed { invitation: Some(hosting.invite_owner(&id, &email).await?), id, closing: false }
            }
            Action::Close { id, yes } => {
                Changed { closing: !close(hosting, &id, yes, screen).await?, id, invitation: None }
            }
            Action::List => {
                let rows = hosting.list().await?;
                screen.show(&rows, || {
                    let mut lines = table(["id", "name", "state", "created", "size"]);
                    for row in &rows {
                        let size = format!("{} MB", row.bytes.div_ceil(1_000_000));
                        lines.add_row([
                            row.id.clone(),
                            row.name.clone(),
                            row.state.to_owned(),
                            instant(row.created),
                            size,
                        ]);
                    }
                    match rows.is_empty() {
                        true => screen.say(
                            "this hub hosts no workspace yet: `knack hub workspace new NAME --owner EMAIL`",
                        ),
                        false => data!("{lines}"),
                    }
                });
                return Ok(ExitCode::SUCCESS);
            }
        };
        screen.show(&changed, || match &changed.invitation {
            Some(link) => {
                screen.say(&format!(
                    "give the owner of workspace {} this invitation, valid for 7 days:",
                    changed.id
                ));
                data!("{link}");
            }
            None if changed.closing => screen.say(&format!(
                "the workspace {} is closed; the running hub deletes it once its applicants are told, within a day",
                changed.id
            )),
            None => screen.say(&format!("the workspace {} is deleted", changed.id)),
        });
        Ok(ExitCode::SUCCESS)
    }
}

/// Says what ends, and asks. Returns whether the workspace is deleted already.
async fn close(hosting: Hosting<'_>, id: &str, is_confirmed: bool, screen: &Screen) -> Result<bool, Error> {
    let hosted = hosting.registered(id).await?;
    // The association's is refused, and a deleted one has nothing to lose.
    if !hosted.is_association && !hosted.is_closed {
        let loss = if hosted.arrived.is_some() {
            "it has moved to its own server, where its jobs, conversations and check links go on"
        } else if hosted.is_closing {
            "it is still telling its applicants, and those whom it has not reached will hear nothing"
        } else {
            "its jobs end, its applications are closed, and its certificates can no longer be checked or revoked"
        };
        screen.say(&format!(
            "this deletes the workspace of {} with its keys and data, for good",
            shown(&hosted.name)
        ));
        screen.say(loss);
        crate::node::erase::confirm(is_confirmed, "delete")?;
    }
    if hosted.is_closing { hosting.delete(&hosted).await.map(|()| true) } else { hosting.close(id).await }
}
