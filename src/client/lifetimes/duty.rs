//! The daily duty: it renews what needs no decision, and e-mails each owner once about the rest.

use std::{collections::BTreeSet, time::Duration};

use knackmesh_protocol::{
    did::{linkage, web},
    hub::rules::MailEvent,
    id::Id,
    limits::{WARNING_LINES_MAX, WORKSPACE_LEAVING_MS},
    time::Timestamp,
    wire,
};
use tokio::time::Instant;

use super::{Ending, Kind, Lifetimes, Warning, is_soon, sentence};
use crate::{
    Client,
    api::{
        Error, Exit,
        hub::WarnMember,
        inquiry::{
            GetOrganisation,
            details::{domain_of, origin_of},
        },
        issuer::QueueExpiryMails,
        lifetimes::{GetWarned, SetLinkage, SetWarned},
        workforce::EraseExpiredStaff,
        workspace::GetTeam,
    },
    clock::now,
    duties::Pass,
    fetch::{self, FetchConfig, Fetcher},
    hub::is_mail_address,
    hub_settings::HubSettings,
    language::{Language, Translate},
    mail::MailError,
    mail_layout::{MailLayout, MailLink},
    verify::Asker,
    workspace::{Account, Roles},
    workspace_settings::WorkspaceSettings,
};

/// By then a node has made up for the uploads that it missed, and a hub has reviewed its confirmations.
const FIRST_AFTER: Duration = Duration::from_secs(65 * 60);
const EVERY: Duration = Duration::from_secs(24 * 3600);
const WEEK_MS: u64 = 7 * 86_400_000;

/// The digests of warnings.
struct Ledger {
    sent: BTreeSet<Id>,
    /// Those that this pass has found to apply.
    current: BTreeSet<Id>,
}

impl Ledger {
    /// The digest of a warning that its reader has not had. An end that moves to another week needs a new one.
    fn unsent(&mut self, reader: &str, one: &Ending) -> Option<Id> {
        let digest = Id::of(&wire::encode(&(reader, one.kind, &one.id, one.at.unix_ms() / WEEK_MS)));
        self.current.insert(digest);
        (!self.sent.contains(&digest)).then_some(digest)
    }
}

#[knackmesh_macros::boxed]
impl Lifetimes<'_> {
    pub(crate) async fn pass(self, pass: &mut Pass<'_>, first: &mut Option<Instant>) -> Result<(), Error> {
        let first = *first.get_or_insert_with(|| Instant::now() + FIRST_AFTER);
        if Instant::now() < first {
            pass.again_by(Some(first));
            return Ok(());
        }
        pass.again_in(EVERY);
        pass.problems.extend(self.client.hub().renew_guests().await.err());
        pass.problems.extend(self.read_linkage().await.err());
        pass.problems.extend(self.client.call(EraseExpiredStaff {}).await.err());
        pass.problems.extend(self.client.call(QueueExpiryMails {}).await.err());

        let before = self.client.call(GetWarned {}).await?;
        let mut ledger = Ledger { sent: before.clone(), current: BTreeSet::new() };
        let mut outcome = self.warn_team(&self.ending_soon().await?, &mut ledger).await;
        if HubSettings::load(self.client.home()?)?.is_some_and(|hub| hub.mail.is_some()) {
            outcome =
                outcome.and(self.warn_members(&mut ledger).await).and(self.warn_movers(&mut ledger).await);
        }
        let Ledger { mut sent, current } = ledger;
        sent.retain(|digest| outcome.is_err() || current.contains(digest));
        if sent != before {
            self.client.call(SetWarned { digests: sent }).await?;
        }
        outcome
    }

    /// Reads the file that is published, since one that was only downloaded proves nothing.
    async fn read_linkage(&self) -> Result<(), Error> {
        let (home, profile) =
            (self.client.home()?, self.client.call(GetOrganisation { with_logo: false }).await?);
        let config = home.config()?;
        let website = profile.and_then(|own| origin_of(&own.website).ok());
        let Some(origin) = website.or_else(|| web::origin_of(config.issuer.did.as_ref()?).ok()) else {
            return self.client.call(SetLinkage { found: None }).await;
        };
        let fetcher = Fetcher::new(&FetchConfig::from(&config.fetch), None)
            .map_err(|e| Error::new(Exit::Failed, e.to_string(), e.hint()))?;
        let url = origin.configuration_url();
        let file = Asker::new(&fetcher, &|_| {}).get(&url, fetch::Kind::DidConfiguration, 0).await.ok();
        let entries =
            file.and_then(|file| linkage::read(&String::from_utf8_lossy(&file.bytes), &origin, now()).ok());
        // While the website is down, what was read last counts.
        let Some(entries) = entries else { return Ok(()) };
        let mut ends: Vec<Timestamp> = Vec::new();
        for did in [Some(home.keys()?.root.did()), config.issuer.did].into_iter().flatten() {
            ends.extend(
                entries.iter().flatten().filter(|one| one.did == did).map(|one| one.valid_until).max(),
            );
        }
        let found = ends.into_iter().min().map(|end| (domain_of(&origin).to_owned(), end));
        self.client.call(SetLinkage { found }).await
    }

    async fn warn_members(&self, ledger: &mut Ledger) -> Result<(), Error> {
        for (view, one) in self.of_members(None).await? {
            let Some(digest) = ledger.unsent(&view.to_string(), &one) else { continue };
            let event = match one.kind {
                Kind::Confirmation => MailEvent::ConfirmationEnds(one.label, one.at),
                Kind::DatedStatus => MailEvent::StatusEnds(one.label, one.at),
                _ => MailEvent::ShareEnds(one.at),
            };
            if self.client.call(WarnMember { view, digest, event }).await? {
                ledger.sent.insert(digest);
            }
        }
        Ok(())
    }

    /// A paused workspace runs no duties, so its hub warns: of its deletion, or monthly that its move is unfinished.
    async fn warn_movers(&self, ledger: &mut Ledger) -> Result<(), Error> {
        let (hosting, mut outcome) = (self.client.hosting(), Ok(()));
        for hosted in hosting.all().await? {
            let Some(since) = hosted.leaving.filter(|_| !hosted.is_closed && !hosted.is_closing) else {
                continue;
            };
            if let Some(end) = hosting.deletion_due(&hosted).await {
                if is_soon(Kind::Move, end) {
                    let workspace = Client::of_socket(&hosting.home_of(&hosted.id)?);
                    let endings = [Ending::new(Kind::Move, hosted.id, hosted.name, end)];
                    outcome = outcome.and(workspace.lifetimes().warn_team(&endings, ledger).await);
                }
            } else if let Some(late_ms) = now().since_ms(since).checked_sub(WEEK_MS) {
                let month = since.plus_ms(late_ms - late_ms % WORKSPACE_LEAVING_MS);
                if let Some(digest) = ledger.unsent("paused", &Ending::new(Kind::Move, &hosted.id, "", month))
                {
                    let told =
                        hosting.tell_owners(&hosted, "workspace-still-paused", Some("/workspace")).await;
                    ledger.sent.extend(told.is_ok().then_some(digest));
                    outcome = outcome.and(told);
                }
            }
        }
        outcome
    }

    /// Sends each colleague one e-mail for each kind that has something new for her.
    async fn warn_team(&self, endings: &[Ending], ledger: &mut Ledger) -> Result<(), Error> {
        let (home, kinds) = (self.client.home()?, BTreeSet::from_iter(endings.iter().map(|one| one.kind)));
        if kinds.is_empty() {
            return Ok(());
        }
        let Some(sender) = self.client.mail_sender().await? else { return Ok(()) };
        let origin = match HubSettings::of_host(home)? {
            Some(hub) => hub.workspaces_url(),
            None => WorkspaceSettings::load(home)?.map(|own| own.url),
        };
        let (readers, mut outcome) = (self.readers().await?, Ok(()));
        for kind in kinds {
            let warning = Warning::of(kind);
            for reader in &readers {
                if !warning.audience.includes(&reader.roles) {
                    continue;
                }
                let (digests, new): (Vec<Id>, Vec<&Ending>) = endings
                    .iter()
                    .filter(|one| one.kind == kind)
                    .filter_map(|one| Some((ledger.unsent(&reader.email, one)?, one)))
                    .unzip();
                if new.is_empty() {
                    continue;
                }
                let language = Language::of_tag(&reader.language).unwrap_or_default();
                // The hub itself warns before it deletes a workspace, even a barred one.
                let mailer =
                    if kind == Kind::Move { Some(sender.owner.clone()) } else { sender.mailer(language) };
                let Some(mailer) = mailer else { continue };
                let mail = layout(language, warning, &sender.name, origin.as_deref(), &new)
                    .into_mail(language, &reader.email);
                match mailer.attempt(&mail).await {
                    Ok(()) | Err(MailError::Recipient | MailError::Address(_)) => ledger.sent.extend(digests),
                    // What a relay says may name the recipient.
                    Err(_) => {
                        outcome =
                            Err(Error::new(Exit::Network, "the relay did not take a warning", "check it"))
                    }
                }
            }
        }
        outcome
    }

    /// Who is warned. Without a team, that is its contact.
    async fn readers(&self) -> Result<Vec<Account>, Error> {
        let own = self.client.call(GetOrganisation { with_logo: false }).await?.unwrap_or_default();
        let mut readers = self.client.call(GetTeam {}).await?.accounts;
        readers.retain(|one| one.is_active() && (one.roles.owner || !one.is_quiet));
        if readers.is_empty() && is_mail_address(&own.contact) {
            let roles = Roles { owner: true, ..Roles::default() };
            readers.push(Account { email: own.contact, roles, ..Account::default() });
        }
        Ok(readers)
    }
}

fn layout(
    language: Language,
    warning: &Warning,
    name: &str,
    origin: Option<&str>,
    new: &[&Ending],
) -> MailLayout {
    let say = |part: &str| language.with(&format!("{}-{part}", warning.message), [("hub", name.into())]);
    let (mut lines, mut seen) =
        (Vec::from_iter(new.iter().map(|one| sentence(language, one))), BTreeSet::new());
    lines.retain(|line| seen.insert(line.clone()));
    if lines.len() > WARNING_LINES_MAX {
        let more = lines.split_off(WARNING_LINES_MAX).len();
        lines.push(language.with("ending-more", [("n", more.into())]));
    }
    MailLayout {
        subject: say("subject"),
        text: format!("{}\n\n{}", lines.join("\n"), say("advice")),
        button: origin
            .map(|origin| MailLink { label: say("renew"), url: format!("{origin}{}", warning.path) }),
        ..MailLayout::default()
    }
}
