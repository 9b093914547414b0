//! Setting a hub up with one call, and handing out its invitations.

use std::{
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr},
    path::{self, Path, PathBuf},
    time::Duration,
};

use knackmesh_protocol::{hub::directory::Hires, limits::HUB_TEXT_BYTES_MAX, text::shown};

use super::{
    Hubs,
    trial::add_declined,
    unit::{check_mail_command, service_user, write_service},
};
pub use crate::api::hub::site::{CertificateSource, InvitationLink, SetUp, SetUpReport};
use crate::{
    api::{Error, Exit, hub::site::JOIN_PATH},
    certificates::{self, ServerCertificate},
    clock::{Zone, now},
    home::{self, Home, HomeError},
    hub_settings::{BackupSettings, HttpsSettings, HubSettings, Members},
    settings,
    storage::Destination,
    system,
};

const HTTPS_PORT: u16 = 443;
/// The port of a new hub's node.
const NODE_PORT: u16 = 4001;
/// Where a hub listens behind a proxy.
const BEHIND_PROXY: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), 8080);
/// How many people the first invitation admits.
const FIRST_INVITATION_USES: u32 = 500;
/// How long the first invitation is valid.
const FIRST_INVITATION_TIME: Duration = Duration::from_secs(30 * 86_400);

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Refuses a place for backups that the hub could not use, or would lose with its home.
    #[doc(hidden)]
    pub async fn check_backup_place(&self, name: &Path) -> Result<(), Error> {
        let destination = destination_of(name)?;
        let real = |path: &Path| system::real_path(path).unwrap_or_else(|_| path.to_owned());
        let home = real(self.client.home()?.dir());
        if destination.folder().is_some_and(|folder| real(folder).starts_with(&home)) {
            let message = format!("{destination} is inside the hub's home, and would be lost with it");
            return Err(usage(message, "name a folder on another disk, or a bucket"));
        }
        probe(destination).await
    }

    /// Makes this home a hub with a web site, creating the home if need be. It contacts only a destination for backups, to
    /// test it: the certificate is ordered when `knack up` runs.
    ///
    /// A new hub is a trial until its backup and its e-mail work or are declined: see [`Hubs::test_mail`].
    ///
    /// A second call changes only the options that it names, and keeps keys, mailboxes and invitations.
    ///
    /// # Errors
    /// When an option is invalid, in which case nothing was changed; or when the home cannot be written.
    pub async fn set_up(&self, options: &SetUp) -> Result<SetUpReport, Error> {
        let home = self.client.home()?;
        let origin = Origin::parse(&options.domain)?;
        let earlier = HubSettings::load(home)?;
        let (mut hub, certificate, listen) = plan(options, &origin, earlier.as_ref())?;
        let earlier_port = if home.settings().exists() { fixed_port(&home.config()?.listen) } else { None };
        let port = options.port.or(earlier_port).unwrap_or(NODE_PORT);
        if port == 0 || port == listen.port() {
            let message =
                format!("the node cannot have port {port}: it needs a fixed one, and not the web server's");
            return Err(usage(message, "name another with --port"));
        }

        if let Some(name) = &options.backup_folder {
            self.check_backup_place(name).await?;
        }

        home.init()?;
        let owner = service_user(home)?;
        self.check_ready().await?;
        let recovery = home.recovery()?;
        hub.backup.iter_mut().for_each(|backup| backup.passphrase.clone_from(&recovery.secret));
        self.serve(&hub).await?;
        let earlier_domain = earlier.as_ref().and_then(HubSettings::domain);
        configure_node(home, &origin, earlier_domain, port, earlier_port != Some(port))?;
        self.configure_replica().await?;
        let service_file = write_service(home, "hub", options.program.as_deref(), hub.mail.as_ref())?;
        let invitation = match earlier_domain {
            None => Some(self.invite_by_link(FIRST_INVITATION_USES, FIRST_INVITATION_TIME, false).await?),
            Some(_) => None,
        };

        if let Some(earlier) = &earlier {
            self.client.hosting().rename_association(&earlier.name, &hub.name).await?;
        }
        let is_due = hub.workspaces.is_some() && self.client.hosting().association().await?.is_none();
        let console = if is_due { Some(self.client.hosting().invite_operator(None).await?) } else { None };

        let status = self.status().await?;
        let had_backups = earlier.as_ref().is_some_and(|earlier| earlier.backup.is_some());
        let backup_passphrase = hub.backup.clone().filter(|_| !had_backups).map(|backup| backup.passphrase);
        let mut warnings = Vec::from_iter(certificate.obstacle(&origin.domain));
        warnings.extend(
            crate::app_files::AppFiles::find().err().map(|why| format!("{why}: {}", crate::app_files::HINT)),
        );
        let unfit = check_mail_command(hub.mail.as_ref()).err();
        warnings.extend(unfit.map(|error| format!("{}; {}", error.message, error.hint)));
        let place = |hub: &HubSettings| {
            hub.backup
                .as_ref()
                .map(|backup| backup.destination().to_string().trim_end_matches('/').to_owned())
        };
        if let Some(left) = earlier.as_ref().and_then(place).filter(|left| Some(left) != place(&hub).as_ref())
        {
            warnings.push(format!(
                "erasures do not reach the backups in {left}; delete them once the hub has written a new one"
            ));
        }
        if let Some(earlier) = earlier.filter(|_| status.mailboxes > 0) {
            warnings.extend(effects_on_members(&earlier, &hub));
        }
        if !home.is_sealed() {
            let check = super::recovery::secrets_check(home);
            warnings.push(format!("{}; {}", check.found, check.hint));
        }
        if owner == 0 {
            warnings.push(
                "the home belongs to root, so the service runs as root; a user of its own is safer"
                    .to_owned(),
            );
        }
        Ok(SetUpReport {
            home: home.dir().display().to_string(),
            url: origin.url(),
            peer_id: status.peer_id,
            listen,
            port,
            certificate,
            service_file: service_file.display().to_string(),
            invitation,
            backup_passphrase,
            recovery_secret: (!recovery.is_confirmed).then_some(recovery.secret),
            console,
            trial_lacks: status.trial_lacks,
            needs_restart: status.running,
            warnings,
        })
    }

    /// Refuses what the home's node could not follow.
    async fn check_ready(&self) -> Result<(), Error> {
        if self.is_member().await? {
            return Err(usage(
                "this home uses a hub, so it cannot be one",
                "name another folder with --home DIR",
            ));
        }
        Ok(())
    }

    /// As [`Hubs::invite`], with the link that members or employers paste.
    ///
    /// # Errors
    /// When the home is no hub, or the hub has neither a web site nor an address.
    pub async fn invite_by_link(
        &self,
        uses: u32,
        valid_for: Duration,
        for_employers: bool,
    ) -> Result<InvitationLink, Error> {
        let place = match HubSettings::load(self.client.home()?)?.and_then(|hub| hub.url) {
            Some(url) => format!("{url}{JOIN_PATH}"),
            None => self.status().await?.addresses.join(" "),
        };
        if place.is_empty() {
            let hint = "start it with `knack up`, or give it a domain with `knack hub set-up`";
            return Err(Error::new(Exit::Failed, "the hub has no address to put into an invitation", hint));
        }
        let invitation = self.invite(uses, valid_for, for_employers).await?;
        Ok(InvitationLink { link: format!("{place}#{}", invitation.code), invitation })
    }

    /// A link for one employer. The hub confirms whoever [joins](Hubs::join) by it under `name`, and lets them read its members'
    /// profiles unless they hire nobody.
    ///
    /// # Errors
    /// As [`Hubs::invite_by_link`], and when the name is empty or too long.
    pub async fn invite_employer(
        &self,
        name: &str,
        hires: Hires,
        valid_for: Duration,
    ) -> Result<InvitationLink, Error> {
        let named = crate::console::named(name, false)?.hiring(Some(hires));
        self.client.console("").invite(1, valid_for, true, Some(named)).await
    }
}

/// The domain and port by which the web site is reached.
#[derive(Debug, PartialEq, Eq)]
pub struct Origin {
    pub domain: String,
    port: u16,
}

impl Origin {
    /// Reads `DOMAIN[:PORT]`, also as a pasted `https://DOMAIN/`.
    pub fn parse(text: &str) -> Result<Origin, Error> {
        let lower = text.trim().to_ascii_lowercase();
        let bare = lower.strip_prefix("https://").unwrap_or(&lower).trim_end_matches('/');
        let (domain, port) = match bare.split_once(':') {
            Some((domain, port)) => (domain, port.parse::<u16>().ok().filter(|port| *port > 0)),
            None => (bare, Some(HTTPS_PORT)),
        };
        let domain = domain.strip_suffix('.').unwrap_or(domain);
        let is_label = |label: &str| {
            (1..=63).contains(&label.len())
                && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
                && !label.starts_with('-')
                && !label.ends_with('-')
        };
        let is_address =
            domain.rsplit('.').next().is_some_and(|last| last.bytes().all(|byte| byte.is_ascii_digit()));
        match port {
            Some(port) if domain.len() <= 253 && domain.split('.').all(is_label) && !is_address => {
                Ok(Origin { domain: domain.to_owned(), port })
            }
            _ => Err(usage(
                format!("`{}` is not a domain", shown(text)),
                "write one such as guild.example, in ASCII (xn--...) and without a path; without a domain, use `knack up --hub`",
            )),
        }
    }

    pub fn url(&self) -> String {
        match self.port {
            HTTPS_PORT => format!("https://{}", self.domain),
            port => format!("https://{}:{port}", self.domain),
        }
    }

    /// Whether the hub is for this machine alone.
    fn is_local(&self) -> bool {
        self.domain == "localhost"
    }
}

/// The new settings, checked, with their certificate source and listening address. Nothing is written.
fn plan(
    options: &SetUp,
    origin: &Origin,
    earlier: Option<&HubSettings>,
) -> Result<(HubSettings, CertificateSource, SocketAddr), Error> {
    let mut hub = earlier.cloned().unwrap_or_default();
    if hub.url.is_none() {
        hub.members = Members::Invited;
    }
    if let Some(name) = &options.name {
        name.trim().clone_into(&mut hub.name);
    } else if hub.name.is_empty() || hub.domain() == Some(hub.name.as_str()) {
        hub.name.clone_from(&origin.domain);
    }
    if hub.name.len() > HUB_TEXT_BYTES_MAX || hub.name.contains(char::is_control) {
        return Err(usage(
            format!("the name must be one line of at most {HUB_TEXT_BYTES_MAX} bytes"),
            "shorten --name",
        ));
    }
    match options.contact.as_deref().map(str::trim) {
        Some(contact) if is_mail_address(contact) => contact.clone_into(&mut hub.contact),
        None if !hub.contact.is_empty() => {}
        _ => {
            return Err(usage(
                "a hub needs its operator's e-mail address",
                "add --contact office@guild.example",
            ));
        }
    }
    hub.audience = options.audience.unwrap_or(hub.audience);
    hub.board = options.board.or(hub.board);
    hub.time_zone =
        options.time_zone.clone().or(hub.time_zone).or(Some(Zone::of_machine()).filter(Zone::is_regional));
    if let Some(mail) = &options.mail {
        mail.validate().map_err(|e| usage(e.to_string(), "correct --smtp, --smtp-ca and --mail-from"))?;
    }
    if let Some(mail) = options.mail.clone().or(hub.mail.take()) {
        let hint = "give the program's full path, in --smtp-token-command or under [mail] in hub.toml";
        hub.mail = Some(mail.with_full_paths().map_err(|e| usage(e.to_string(), hint))?);
    }
    if let Some(name) = &options.backup_folder {
        // The passphrase is the recovery secret, which the home has once it exists.
        hub.backup = Some(BackupSettings::at(destination_of(name)?, String::new()));
    }
    add_declined(&mut hub, &options.without)?;

    let kept = hub.https.as_ref().map(|https| (https, hub.url == Some(origin.url())));
    let (certificate, https) = plan_https(origin, options.certificate.as_ref(), options.listen, kept)?;
    if let Some(name) = &options.workspaces {
        let own = Origin::parse(name)?;
        if own.domain == origin.domain || ![HTTPS_PORT, origin.port].contains(&own.port) {
            let hint = format!("name one such as work.{}", origin.domain);
            return Err(usage("workspaces need a host name of their own, on the hub's port", &hint));
        }
        hub.workspaces.get_or_insert_default().domain = own.domain;
    }
    if let Some(hosting) = &hub.workspaces {
        check_files(certificate.clone(), &hosting.domain)?;
    }
    let listen = https.listen;
    (hub.url, hub.https) = (Some(origin.url()), Some(https));
    Ok((hub, certificate, listen))
}

fn destination_of(name: &Path) -> Result<Destination, Error> {
    let destination = Destination::named(name)
        .map_err(|e| usage(e.to_string(), "correct --backup-to or the AWS_* variables"))?;
    if matches!(&destination, Destination::Bucket(bucket) if bucket.is_temporary()) {
        return Err(usage(
            "a hub cannot renew temporary credentials",
            "create an access key for the bucket, and unset AWS_SESSION_TOKEN",
        ));
    }
    Ok(destination)
}

/// Refuses a destination that the hub could not use.
async fn probe(destination: Destination) -> Result<(), Error> {
    let tested = destination.clone();
    let probed = system::spawn_blocking(move || tested.open()?.probe()).await;
    probed.map_err(std::io::Error::other).and_then(|probed| probed).map_err(|e| match destination.folder() {
        Some(_) => {
            usage(format!("{destination} is no folder that can be written: {e}"), "mount or create it first")
        }
        None => {
            usage(format!("{destination} cannot be used: {e}"), "check the bucket and the AWS_* variables")
        }
    })
}

/// The certificate source and the settings of a public server. `earlier` are its settings so far, and whether they were for this origin.
pub(crate) fn plan_https(
    origin: &Origin,
    certificate: Option<&CertificateSource>,
    listen: Option<SocketAddr>,
    earlier: Option<(&HttpsSettings, bool)>,
) -> Result<(CertificateSource, HttpsSettings), Error> {
    let certificate = match (certificate, earlier) {
        (Some(source), _) => source.clone(),
        (None, Some((https, _))) => CertificateSource::of(https)?,
        (None, None) => CertificateSource::lets_encrypt(),
    };
    let certificate = check_files(certificate, &origin.domain)?;
    let is_proxy = certificate == CertificateSource::Proxy;
    let kept = earlier
        .filter(|(https, is_same_origin)| https.behind_proxy == is_proxy && (is_proxy || *is_same_origin));
    let listen =
        listen.or(kept.map(|(https, _)| https.listen)).unwrap_or(match (is_proxy, origin.is_local()) {
            (true, _) => BEHIND_PROXY,
            (false, true) => SocketAddr::from((Ipv4Addr::LOCALHOST, origin.port)),
            (false, false) => SocketAddr::from((Ipv6Addr::UNSPECIFIED, origin.port)),
        });
    let https = certificate.settings(listen);
    CertificateSource::of(&https).map_err(|e| usage(e.message, "correct --listen or --acme-directory"))?;
    Ok((certificate, https))
}

/// Reads the files of a source, and makes their paths absolute, since the service starts in another folder.
fn check_files(source: CertificateSource, domain: &str) -> Result<CertificateSource, Error> {
    let absolute = |file: PathBuf| path::absolute(&file).map_err(|e| HomeError::Io(file, e));
    Ok(match source {
        CertificateSource::Files { cert, key } => {
            let expires = ServerCertificate::read(&cert, &key, domain)?.expires;
            if expires <= now() {
                let message = format!("{} expired at {}", cert.display(), expires.to_rfc3339_seconds());
                return Err(Error::new(Exit::Failed, message, "renew the certificate"));
            }
            CertificateSource::Files { cert: absolute(cert)?, key: absolute(key)? }
        }
        CertificateSource::Acme { directory, ca: Some(ca) } => {
            certificates::read_authorities(&ca)?;
            CertificateSource::Acme { directory, ca: Some(absolute(ca)?) }
        }
        other => other,
    })
}

pub(crate) fn is_mail_address(text: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty() && !part.contains(|c: char| !c.is_ascii_graphic() || "@,:<>?".contains(c))
    };
    text.len() <= HUB_TEXT_BYTES_MAX
        && text.split_once('@').is_some_and(|(user, host)| is_part(user) && is_part(host))
}

/// The first port in a node's addresses that stays the same at each start.
fn fixed_port(listen: &[String]) -> Option<u16> {
    listen.iter().filter_map(|address| address.split('/').nth(4)?.parse::<u16>().ok()).find(|port| *port > 0)
}

/// Has the node listen on `port` and announce it under the domain. Other settings and announced addresses stay.
fn configure_node(
    home: &Home,
    origin: &Origin,
    earlier_domain: Option<&str>,
    port: u16,
    is_new_port: bool,
) -> Result<(), Error> {
    let host = |domain: &str| {
        if domain == "localhost" { "/ip4/127.0.0.1/".to_owned() } else { format!("/dns/{domain}/") }
    };
    let own = host(&origin.domain);
    let addresses = [format!("{own}udp/{port}/quic-v1"), format!("{own}tcp/{port}")];
    let set = |key: &str, list: &[String]| {
        settings::set(home, key, &list.iter().map(String::as_str).collect::<toml_edit::Array>().to_string())
    };
    if origin.is_local() {
        set("listen", &addresses)?;
        settings::set(home, "network.upnp", "false")?;
    } else if is_new_port || earlier_domain == Some("localhost") {
        set("listen", &home::listen_at(port))?;
    }
    let mut announce = home.config()?.network.announce;
    let earlier = earlier_domain.map_or_else(|| own.clone(), host);
    announce.retain(|address| !address.starts_with(&own) && !address.starts_with(&earlier));
    announce.extend(addresses);
    Ok(set("network.announce", &announce)?)
}

fn effects_on_members(earlier: &HubSettings, hub: &HubSettings) -> Vec<String> {
    let mut effects = Vec::new();
    if let Some(url) = earlier.url.as_ref().filter(|_| earlier.url != hub.url) {
        effects.push(format!("printed certificates and sign-in links name {url}, so redirect it here if you can; Knack on computers follows by itself while the server keeps its address"));
    }
    if earlier.audience != hub.audience && hub.audience == crate::hub_settings::Audience::Members {
        effects.push("members' cards and public profiles leave the open network within 7 days".to_owned());
    }
    effects
}

fn usage(message: impl Into<String>, hint: &str) -> Error {
    Error::new(Exit::Usage, message, hint)
}
