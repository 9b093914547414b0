//! `knack hub set-up`.

use std::process::ExitCode;

use super::{operator::print_invitation, trial};
use crate::{
    Outcome, Screen,
    api::{
        Error,
        hub::site::{CertificateSource, LETS_ENCRYPT, SetUp, SetUpReport},
    },
    client,
    client::{
        Client,
        hub::{Hubs, systemd::private_files},
    },
    clock::Zone,
    home::Home,
    https::{HttpsOptions, MailOptions},
    hub_settings::{Audience, HubSettings},
};

/// Set up a hub for your members, with HTTPS
///
/// Creates the home, chooses fixed ports, writes a systemd service file, and prints the first invitation link. The
/// service or `knack up` then serves the hub, and gets its certificate from Let's Encrypt unless you choose otherwise;
/// this accepts their terms (https://letsencrypt.org/repository/). Run it again to change an option: the others, the
/// keys and the mailboxes stay.
///
/// In a terminal it asks for the backup's place and the mail relay. Until both work or are declined, a new hub is a
/// trial for ten accounts: see `knack hub trial`.
#[derive(Debug, clap::Args)]
#[allow(rustdoc::bare_urls)]
#[command(after_help = "\
Examples:
  knack hub set-up guild.example --contact office@guild.example --workspaces work.guild.example --service
  knack hub set-up guild.example --contact office@guild.example
  knack hub set-up guild.example --backup-to /mnt/backup
  knack hub set-up guild.example --backup-to s3://guild-backup/hub
  knack hub set-up guild.example --members-only
  knack hub set-up guild.example --workspaces work.guild.example
  knack hub set-up guild.example --smtp smtps://USER@mail.example --mail-from hub@guild.example
  knack hub set-up guild.example --cert fullchain.pem --key privkey.pem
  knack hub set-up guild.example --behind-proxy")]
pub struct Args {
    /// A domain that points to this machine, with :PORT unless HTTPS is on port 443
    #[arg(value_name = "DOMAIN")]
    domain: String,

    /// Your e-mail address, shown publicly and given to the certificate authority; required the first time
    #[arg(long, value_name = "EMAIL")]
    contact: Option<String>,

    /// The name that members see [default: the domain]
    #[arg(long)]
    name: Option<String>,

    /// The time zone that decides which day it is, such as Pacific/Auckland [default: this machine's]
    #[arg(long, value_name = "ZONE")]
    time_zone: Option<Zone>,

    /// Announce no cards or public profiles, so that only confirmed employers find the members
    #[arg(long)]
    members_only: bool,

    /// Announce members' cards and public profiles (the default; undoes --members-only)
    #[arg(long, conflicts_with = "members_only")]
    public: bool,

    /// Show everybody the job board and the confirmed organisations [default: yes, unless --members-only]
    #[arg(long, value_name = "yes|no", value_parser = clap::builder::BoolishValueParser::new())]
    board: Option<bool>,

    #[command(flatten)]
    mail: MailOptions,

    /// Host your console, and employers' and schools' workspaces, at this second host name, which points to this machine too
    #[arg(long, value_name = "DOMAIN")]
    workspaces: Option<String>,

    /// Back up every change to a folder on another disk, or to s3://BUCKET/PREFIX
    ///
    /// A bucket needs AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, and AWS_ENDPOINT_URL or AWS_REGION. They are saved in
    /// hub.toml.
    #[arg(long, value_name = "DESTINATION")]
    backup_to: Option<std::path::PathBuf>,

    #[command(flatten)]
    declined: trial::Declined,

    #[command(flatten)]
    https: HttpsOptions,

    /// The node's TCP and UDP port [default: 4001, or the port of an existing home]
    #[arg(long)]
    port: Option<u16>,

    /// Also install the systemd service, and start or restart it; this uses sudo
    #[arg(long)]
    service: bool,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        let (client, starts_service) = (client(home), self.service);
        let mut options = self.options()?;
        if screen.can_ask() {
            trial::ask_for_safeguards(client.hub(), home, screen, &mut options).await?;
        }
        let report = client.hub().set_up(&options).await?;
        let service_command =
            if starts_service { None } else { Some(client.hub().set_up_command(&["--service"])?) };
        screen.show(&report, || {
            screen.say(&format!("the hub {} is set up in {}", report.url, report.home));
            if let Some(invitation) = &report.invitation {
                print_invitation(invitation, true, screen);
            }
            if let Some(secret) = report.recovery_secret.as_ref().or(report.backup_passphrase.as_ref()) {
                super::recovery::hand_over(&client.hub(), secret, screen);
            }
            next_steps(home, &report, service_command.as_deref()).iter().for_each(|line| screen.say(line));
        });
        report.warnings.iter().for_each(|warning| screen.say(&format!("warning: {warning}")));
        let started = if starts_service { start(client.hub(), &report, screen).await } else { Ok(()) };
        // The report has secrets that are printed only once, so a failure to start does not take its place.
        if let Err(error) = &started {
            screen.advise(error);
        }
        if !screen.json {
            if let Err(error) = conclude_trial(&client, home, screen).await {
                screen.advise(&error);
            }
            screen.say(&way_to_console(client.hub(), home, &report, starts_service && started.is_ok())?);
        }
        Ok(if started.is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
    }

    fn options(self) -> Result<SetUp, Error> {
        Ok(SetUp {
            domain: self.domain,
            contact: self.contact,
            name: self.name,
            time_zone: self.time_zone,
            audience: self
                .members_only
                .then_some(Audience::Members)
                .or(self.public.then_some(Audience::Network)),
            board: self.board,
            mail: self.mail.settings()?,
            workspaces: self.workspaces,
            backup_folder: self.backup_to,
            without: self.declined.without.into_iter().collect(),
            listen: self.https.listen,
            certificate: self.https.certificate(),
            port: self.port,
            program: crate::system::installed_program().ok(),
        })
    }
}

async fn start(hub: Hubs<'_>, report: &SetUpReport, screen: &Screen) -> Result<(), Error> {
    screen.say("installing and starting the service knackmesh-hub");
    for fault in hub.start_service(report).await? {
        screen.say(&format!("warning: {}: {}; try: {}", fault.check, fault.found, fault.hint));
    }
    screen.say("the hub runs, and starts with the server");
    Ok(())
}

/// Asks for the code of a test e-mail if the hub runs, and says what its trial still lacks.
async fn conclude_trial(client: &Client, home: &Home, screen: &Screen) -> Result<(), Error> {
    let hub = client.hub();
    if screen.can_ask()
        && hub.status().await?.running
        && let Err(error) = trial::ask_for_code(client, home, screen).await
    {
        screen.advise(&error);
    }
    let status = hub.status().await?;
    status.trial_notice().iter().chain(&trial::steps(hub, &status)?).for_each(|line| screen.say(line));
    Ok(())
}

fn way_to_console(hub: Hubs<'_>, home: &Home, report: &SetUpReport, runs: bool) -> Result<String, Error> {
    let settings = HubSettings::load(home)?.unwrap_or_default();
    Ok(match (&report.console, settings.workspaces_url()) {
        (Some(link), _) if runs => format!("open its console: {link}"),
        (Some(link), _) => format!("once the hub runs, open its console: {link}"),
        (None, Some(url)) => {
            format!("`knack hub console` prints a new invitation to the console: {url}/console")
        }
        (None, None) => {
            let name = format!("work.{}", settings.domain().unwrap_or_default());
            format!(
                "for a console, point a second name to this machine: {}",
                hub.set_up_command(&["--workspaces", &name])?
            )
        }
    })
}

/// `service_command` is `None` if this set-up starts the service.
fn next_steps(home: &Home, report: &SetUpReport, service_command: Option<&str>) -> Vec<String> {
    let SetUpReport { url, listen, port, .. } = report;
    let mut lines = vec![match &report.certificate {
        CertificateSource::Acme { directory, .. } if directory == LETS_ENCRYPT => {
            "starting the hub orders a certificate from Let's Encrypt, and accepts their terms: https://letsencrypt.org/repository/"
                .to_owned()
        }
        CertificateSource::Acme { directory, .. } => {
            format!("starting the hub orders a certificate, and accepts the terms that {directory} names as `termsOfService`")
        }
        CertificateSource::Files { cert, .. } => format!("the hub reloads {} when it changes", cert.display()),
        _ => format!("have your proxy pass {url}, and the workspaces' name if any, to http://{listen}, keep Host and add X-Forwarded-For"),
    }];
    lines.push(match report.certificate {
        CertificateSource::Proxy => format!("open port {port} (TCP and UDP) in the firewall"),
        _ => format!("open the ports {} (TCP) and {port} (TCP and UDP) in the firewall", listen.port()),
    });
    match service_command {
        Some(_) if report.needs_restart => lines.push(
            "restart the running hub: `sudo systemctl restart knackmesh-hub`, or `knack down` and `knack up`"
                .to_owned(),
        ),
        Some(command) => {
            let install = |mode: &str, file: &str| {
                format!("  sudo install -m {mode} '{}' /etc/systemd/system/", file.replace('\'', r"'\''"))
            };
            lines.extend([
                "start it with `knack up`, or as a service, which may use port 443:".to_owned(),
                format!("  {command}"),
                "that does the same as:".to_owned(),
            ]);
            lines.extend(private_files(home, &report.service_file).iter().map(|file| install("600", file)));
            lines.extend([
                install("644", &report.service_file),
                "  sudo systemctl daemon-reload && sudo systemctl enable --now knackmesh-hub".to_owned(),
            ]);
        }
        None => {}
    }
    lines.push(format!("employers find the members of a public hub after `knack join {url}`"));
    lines.push("then check it with `knack doctor`; `knack hub invite` prints another invitation".to_owned());
    lines
}
