//! What a hub's e-mails say. Messages are sealed, so none names a sender or quotes one.

use knackmesh_protocol::{hub::rules::MailEvent, time::Timestamp, vault::APP_PATH};

use crate::{
    api::hub::operation::{DueMail, MailKind},
    app_files::AppFiles,
    hub_settings::HubSettings,
    language::{Language, Translate},
    lifetimes::{Ending, Kind, Warning, sentence},
    mail::Mail,
    mail_layout::{MailLayout, MailLink},
};

pub(crate) fn label(hub: &HubSettings) -> String {
    let name = Some(hub.name.as_str()).filter(|name| !name.is_empty());
    knackmesh_protocol::text::shown(name.or(hub.domain()).unwrap_or("Knack"))
}

pub(super) fn compose(hub: &HubSettings, due: &DueMail) -> Mail {
    let language = Language::of_tag(&due.language).unwrap_or_default();
    let mut layout = Composer { hub, due, language }.layout();
    // An address that is not confirmed yet may be a stranger's, and has no token.
    if let Some(url) = hub.url.as_ref().filter(|_| !due.hide_token.is_empty()) {
        let has_expired = matches!(
            due.kind,
            MailKind::Event(MailEvent::Expired(_) | MailEvent::StillExpired(_) | MailEvent::Deletion { .. })
        );
        if !due.is_for_employer && !has_expired {
            let url = format!("{url}/hide/{}", due.hide_token);
            layout.footer.push(MailLink { label: language.say("notification-hide"), url });
        }
        layout.unsubscribe.get_or_insert_with(|| format!("{url}/unsubscribe/{}", due.hide_token));
    }
    layout.into_mail(language, &due.address)
}

pub(super) struct Composer<'a> {
    pub hub: &'a HubSettings,
    pub due: &'a DueMail,
    pub language: Language,
}

impl Composer<'_> {
    /// A text under the subject `{id}-subject`, which may name `$hub`.
    pub fn plain(&self, id: &str, text: String) -> MailLayout {
        let subject = self.language.with(&format!("{id}-subject"), [("hub", label(self.hub).into())]);
        MailLayout { subject, text, ..MailLayout::default() }
    }

    /// The same with a button that opens `path` in the app, if the hub serves that.
    pub fn with_button(&self, id: &str, text: String, button_id: &str, path: &str) -> MailLayout {
        let origin = self.hub.url.as_ref().filter(|_| !self.due.is_for_employer && AppFiles::find().is_ok());
        let button = origin.map(|origin| MailLink {
            label: self.language.say(button_id),
            url: format!("{origin}{APP_PATH}{path}"),
        });
        MailLayout { button, ..self.plain(id, text) }
    }

    fn layout(&self) -> MailLayout {
        let Composer { due, language, .. } = *self;
        let with_code = |id: &str, code: &str| self.plain(id, language.with(id, [("code", code.into())]));
        match &due.kind {
            MailKind::Confirmation { code } => with_code("notification-code", code),
            MailKind::SignIn { code } => with_code("notification-sign-in", code),
            MailKind::Waiting if due.is_for_employer => {
                self.plain("notification-employer", language.say("notification-employer"))
            }
            MailKind::Waiting => self.message("notification-waiting"),
            MailKind::Restored => {
                let step = if due.is_for_employer {
                    "notification-restored-employer"
                } else {
                    "notification-restored"
                };
                let address =
                    due.hide_token.is_empty().then(|| language.say("notification-restored-address"));
                let text = Vec::from_iter([language.say(step)].into_iter().chain(address)).join("\n\n");
                self.with_button("notification-restored", text, "notification-app", "/home")
            }
            MailKind::SeriesEnds { at } => self.renewal("notification-expiry", *at),
            MailKind::Event(event) => self.event(event),
        }
    }

    fn event(&self, event: &MailEvent) -> MailLayout {
        match event {
            MailEvent::Request => self.message("notification-request"),
            MailEvent::AccountChanged { change, reference } => self.account_change(*change, reference),
            MailEvent::VaultLost => self.vault_lost(),
            MailEvent::Message => self.message("notification-message"),
            MailEvent::Decision => {
                let text = self.language.say("notification-decision");
                self.with_button("notification-decision", text, "notification-app", "/home")
            }
            MailEvent::Narrowed { was_public } => {
                let change = if *was_public {
                    "notification-narrowed-public"
                } else {
                    "notification-narrowed-members"
                };
                let text = [change, "notification-narrowed"].map(|id| self.language.say(id)).join("\n\n");
                self.with_button("notification-narrowed", text, "notification-app", "/home")
            }
            MailEvent::Jobs(digest) => self.job_digest(digest),
            MailEvent::Expired(at) => self.renewal("notification-expired", *at),
            MailEvent::StillExpired(at) => self.renewal("notification-still-expired", *at),
            MailEvent::ConfirmationEnds(label, at) => {
                self.ending(&Ending::new(Kind::Confirmation, "", label, *at))
            }
            MailEvent::StatusEnds(issuer, at) => {
                self.ending(&Ending::new(Kind::DatedStatus, "", issuer, *at))
            }
            MailEvent::StaffConsentEnds(at) => self.ending(&Ending::new(Kind::StaffConsent, "", "", *at)),
            MailEvent::ShareEnds(at) => self.ending(&Ending::new(Kind::Portfolio, "", "", *at)),
            MailEvent::Deletion { mailbox, vault } => self.deletion(*mailbox, *vault),
        }
    }

    fn message(&self, id: &str) -> MailLayout {
        self.with_button(id, self.language.say(id), "notification-read", "/inbox")
    }

    fn renewal(&self, id: &str, end: Timestamp) -> MailLayout {
        self.with_button(id, self.dated(id, end), "notification-stay", "/stay")
    }

    fn ending(&self, one: &Ending) -> MailLayout {
        let Warning { message, path, .. } = *Warning::of(one.kind);
        let text =
            [sentence(self.language, one), self.language.say(&format!("{message}-advice"))].join("\n\n");
        self.with_button(message, text, &format!("{message}-renew"), path)
    }

    fn deletion(&self, mailbox: Option<Timestamp>, vault: Option<Timestamp>) -> MailLayout {
        let paragraphs = [
            mailbox.map(|at| self.dated("notification-deletion-mailbox", at)),
            vault.map(|at| self.dated("notification-deletion-vault", at)),
            Some(self.language.say("notification-deletion")),
        ];
        let text = Vec::from_iter(paragraphs.into_iter().flatten()).join("\n\n");
        match vault {
            Some(_) => self.with_button("notification-deletion", text, "notification-keep", "/home"),
            None => self.plain("notification-deletion", text),
        }
    }

    fn dated(&self, id: &str, at: Timestamp) -> String {
        self.language.with(id, [("day", crate::lifetimes::last_day(self.language, at).into())])
    }
}
