//! Partner hubs: adding and removing them, and the duty that exchanges lists with them.

use std::time::Duration;

use futures::{StreamExt, stream::FuturesUnordered};
use knackmesh_protocol::{
    hub::{
        HubAddress,
        federation::{Greeting, Update},
        moderation::{Alarm, Objection, Partner, PartnerTerms, Relation},
        request::{Action, Response},
    },
    limits::DIRECTORY_TTL_MS,
    version::OtherVersion,
};
use tokio::time::sleep;
use tracing::{debug, warn};

use super::Console;
use crate::{
    api::{
        Code, Error, Exit,
        carried::Cbor,
        hub::{
            BeginGreetings, ChangePartner, GetGreeting, ListKnownHubs, NotePartnerAlarm, NotePartnerVersion,
            TakeUpdate, partners::PartnerChange, site::WELL_KNOWN_PATH,
        },
        inquiry::details::origin_of,
    },
    duties::Pass,
    fetch::{FetchConfig, Fetcher},
    hub::transport::{unexpected, unfetched},
    hub_settings::HubSettings,
    language::Language,
};

const GREETINGS_AT_ONCE: usize = 16;
/// While greetings wait for their answers, others begin this often.
const REFILL_EVERY: Duration = Duration::from_secs(2);
const MAIL_RETRY: Duration = Duration::from_secs(15 * 60);

/// The terms that an operator states. One that he leaves out stays, and is off for a new partner.
#[derive(Clone, Copy, Debug, Default)]
pub struct StatedTerms {
    pub partners: Option<bool>,
    pub licences: Option<bool>,
    pub jobs: Option<bool>,
}

impl StatedTerms {
    fn over(self, known: PartnerTerms) -> PartnerTerms {
        PartnerTerms::new(
            self.partners.unwrap_or(known.partners),
            self.licences.unwrap_or(known.licences),
            self.jobs.unwrap_or(known.jobs),
        )
    }
}

/// What the duty keeps between passes.
#[derive(Default)]
pub(crate) struct Greeter {
    has_started: bool,
    mail_at: Option<tokio::time::Instant>,
}

#[knackmesh_macros::boxed]
impl Console<'_> {
    /// Partners, requests and exceptions, by name.
    pub async fn known_hubs(&self) -> Result<Vec<Partner>, Error> {
        let mut all = self.client.call(ListKnownHubs {}).await?;
        all.sort_by_cached_key(|one| (one.relation != Relation::Direct, one.label().to_lowercase()));
        Ok(all)
    }

    /// The hubs that this one follows.
    pub async fn partners(&self) -> Result<Vec<Partner>, Error> {
        Ok(self.known_hubs().await?.into_iter().filter(Partner::is_followed).collect())
    }

    /// By its peer id, name or domain. A request states the last two itself, so any other hub comes first.
    pub async fn known_hub(&self, which: &str) -> Result<Option<Partner>, Error> {
        let (mut all, origin) = (self.known_hubs().await?, origin_of(which).ok());
        all.retain(|one| {
            let url = one.address.url.as_deref();
            one.address.node.to_string() == which
                || one.name == which
                || url.is_some_and(|url| {
                    url == which || origin.as_ref().is_some_and(|origin| origin.as_str() == url)
                })
                || url.and_then(crate::hub_settings::domain_of) == Some(which)
        });
        if all.iter().any(Partner::is_followed) {
            all.retain(Partner::is_followed);
        }
        if all.len() > 1 {
            let error = Error::new(
                Exit::Usage,
                "several hubs have that name",
                "name its peer id: `knack hub partner --json`",
            );
            return Err(error.with_code(Code::MEMBER_AMBIGUOUS));
        }
        Ok(all.pop())
    }

    /// Follows the hub at a domain or an address, and asks it to follow in return. This also agrees to its request.
    pub async fn add_partner(&self, location: &str, stated: StatedTerms) -> Result<(), Error> {
        let (address, _) = self.client.hub().resolve(location).await?;
        self.choose_partner(address, stated).await
    }

    /// The same for a browser on another machine, which must not make the server dial an address of its choice.
    pub async fn add_public_partner(&self, domain: &str, stated: StatedTerms) -> Result<(), Error> {
        let address = self.hub_at_public(domain).await?;
        self.choose_partner(address, stated).await
    }

    /// Agrees to a request. The domain that the hub states must lead to it.
    pub async fn admit_partner(&self, known: Partner, stated: StatedTerms) -> Result<(), Error> {
        let address = match &known.address.url {
            Some(url) => self.hub_at_public(url).await?,
            None => known.address.clone(),
        };
        if address.node != known.address.node {
            let error = Error::new(
                Exit::Refused,
                "another hub answers at the domain that this one states",
                "decline it",
            );
            return Err(error.with_code(Code::HUB_IDENTITY));
        }
        self.choose_partner(address, stated).await
    }

    async fn hub_at_public(&self, domain: &str) -> Result<HubAddress, Error> {
        let origin = origin_of(domain)?;
        let config = FetchConfig::from(&self.client.home()?.config()?.fetch);
        let guarded =
            Fetcher::new(&config, None).map_err(|e| Error::new(Exit::Failed, e.to_string(), e.hint()))?;
        guarded.reply_to(&format!("{origin}{WELL_KNOWN_PATH}"), Vec::new(), None).await.map_err(unfetched)?;
        Ok(self.client.hub().resolve(origin.as_str()).await?.0)
    }

    async fn choose_partner(&self, address: HubAddress, stated: StatedTerms) -> Result<(), Error> {
        let hub = address.node.key().ok_or_else(unexpected)?;
        if hub == self.client.home()?.keys()?.node.public() {
            let error = Error::new(Exit::Refused, "that is this hub itself", "enter the other hub's domain");
            return Err(error.with_code(Code::MODERATION_INVALID));
        }
        let mut asked = address.clone();
        asked.addresses.retain(|_| address.url.is_none());
        let name = self.client.hub().info(&asked).await?.name;
        let before =
            self.known_hub(&address.node.to_string()).await?.map(|one| one.terms).unwrap_or_default();
        let (terms, subject) = (stated.over(before), knackmesh_protocol::text::shown(&name));
        self.client.call(ChangePartner { change: PartnerChange::Choose { address, name, terms } }).await?;
        self.record("add_partner", &subject).await?;
        self.record_terms(&subject, before, terms).await?;
        // The first answer names its partners, and the second has their lists.
        for _ in 0..=usize::from(terms.partners) {
            let partner = self.known_hub(&asked.node.to_string()).await?.ok_or(Objection::Unknown)?;
            self.greet(partner, self.client.call(GetGreeting {}).await?).await?;
        }
        Ok(())
    }

    /// Changes what is taken from a followed hub, which need not be online.
    pub async fn set_partner_terms(&self, partner: &Partner, stated: StatedTerms) -> Result<(), Error> {
        let (hub, terms) = (partner.key().ok_or(Objection::Unknown)?, stated.over(partner.terms));
        if terms == partner.terms {
            return Ok(());
        }
        let change = match terms.partners && partner.relation != Relation::Direct {
            true => {
                PartnerChange::Choose { address: partner.address.clone(), name: partner.name.clone(), terms }
            }
            false => PartnerChange::Terms { hub, terms },
        };
        self.client.call(ChangePartner { change }).await?;
        self.record_terms(&partner.label(), partner.terms, terms).await
    }

    /// Logs the changes that widen or narrow trust.
    async fn record_terms(
        &self,
        subject: &str,
        before: PartnerTerms,
        terms: PartnerTerms,
    ) -> Result<(), Error> {
        if before.partners != terms.partners {
            self.record(if terms.partners { "follow_partners" } else { "unfollow_partners" }, subject)
                .await?;
        }
        if before.licences != terms.licences {
            self.record(if terms.licences { "accept_licences" } else { "refuse_licences" }, subject).await?;
        }
        Ok(())
    }

    /// Removes a partner, makes an exception of a partner's partner, or declines a request.
    pub async fn remove_partner(&self, which: &str, keeps_partners: bool) -> Result<(), Error> {
        let partner = self.known_hub(which).await?.ok_or(Objection::Unknown)?;
        let hub = partner.key().ok_or(Objection::Unknown)?;
        self.client.call(ChangePartner { change: PartnerChange::Exclude { hub, keeps_partners } }).await?;
        self.record(
            if partner.is_followed() { "remove_partner" } else { "decline_partner" },
            &partner.label(),
        )
        .await
    }

    /// Undoes that, also while the hub is down.
    pub async fn readmit_partner(&self, which: &str) -> Result<(), Error> {
        let partner = self.known_hub(which).await?.ok_or(Objection::Unknown)?;
        let hub = partner.key().ok_or(Objection::Unknown)?;
        self.client.call(ChangePartner { change: PartnerChange::Readmit { hub } }).await?;
        self.record("readmit_partner", &partner.label()).await
    }

    /// An order in the hub's own name.
    pub(crate) async fn ask_partner(&self, partner: &Partner, action: Action) -> Result<Response, Error> {
        let key = self.client.home()?.keys()?.node;
        self.client.hub().order(&partner.address, &key, action).await
    }

    async fn update_from(&self, partner: &Partner, greeting: Greeting) -> Result<Update, Error> {
        match self.ask_partner(partner, Action::Greet(greeting)).await? {
            Response::Update(update) => Ok(update),
            _ => Err(unexpected()),
        }
    }

    async fn greet(&self, partner: Partner, greeting: Greeting) -> Result<(), Error> {
        let from = partner.key().ok_or_else(unexpected)?;
        let answer = self.update_from(&partner, greeting).await;
        if let Some(version) = answer.as_ref().err().and_then(Error::other_version) {
            return self.client.call(NotePartnerVersion { hub: from, version }).await;
        }
        let update = answer
            .inspect_err(|error| debug!(%error, partner = partner.name, "a partner did not answer"))
            .ok();
        self.client.call(TakeUpdate { from, update: update.map(Cbor) }).await
    }

    /// Greets until none is due. A partner that does not answer holds up no other.
    async fn greet_due(&self, is_start: bool) -> Result<(), Error> {
        let (mut waiting, mut is_start) = (FuturesUnordered::new(), is_start);
        loop {
            let asked = BeginGreetings {
                most: GREETINGS_AT_ONCE - waiting.len(),
                is_start: std::mem::take(&mut is_start),
            };
            for (partner, greeting) in self.client.call(asked).await? {
                waiting.push(self.greet(partner, greeting));
            }
            if waiting.is_empty() {
                return Ok(());
            }
            let mut refill = Box::pin(sleep(REFILL_EVERY));
            while !waiting.is_empty() {
                tokio::select! {
                    () = &mut refill => break,
                    Some(greeted) = waiting.next() => greeted?,
                }
            }
        }
    }

    /// Exchanges lists with the partners, and tells the operator of requests and of silent partners.
    pub(crate) async fn partners_pass(self, pass: &mut Pass<'_>, state: &mut Greeter) -> Result<(), Error> {
        if !HubSettings::path(self.client.home()?).exists() || self.known_hubs().await?.is_empty() {
            state.has_started = true;
            return Ok(());
        }
        self.greet_due(!state.has_started).await?;
        state.has_started = true;
        state.mail_at.take_if(|at| *at <= tokio::time::Instant::now());
        for one in self.known_hubs().await? {
            if one.is_followed() {
                pass.again_at(one.due.or(Some(crate::clock::now())));
            }
            if one.alarm == Alarm::Due
                && state.mail_at.is_none()
                && let Err(error) = self.raise_alarm(&one).await
            {
                debug!(%error, "the operator was not told of a partner");
                state.mail_at = Some(tokio::time::Instant::now() + MAIL_RETRY);
            }
        }
        pass.again_by(state.mail_at);
        Ok(())
    }

    /// Anybody can send a request, so its e-mail quotes nothing of it.
    async fn raise_alarm(&self, partner: &Partner) -> Result<(), Error> {
        let (subject, mut text) = if partner.is_followed() {
            let (name, end) = (partner.label(), partner.issued.map(|at| at.plus_ms(DIRECTORY_TTL_MS)));
            let (subject, finding) = match partner.other_version {
                Some(version @ OtherVersion::Older) => {
                    (format!("Your partner {name} must upgrade"), version.to_string())
                }
                Some(version @ OtherVersion::Newer) => {
                    ("Your hub must upgrade".to_owned(), version.to_string())
                }
                None => {
                    (format!("Your partner {name} does not answer"), "has not answered for a day".to_owned())
                }
            };
            warn!(partner = name, "a partner hub {finding}");
            let mut text = format!("{name} {finding}. Your other partners are not affected.\n");
            text.extend(end.map(|end| {
                format!("Its confirmations and bars count here until {}.\n", Language::English.day(end))
            }));
            (subject, text)
        } else {
            (
                "A hub asks to become your partner".to_owned(),
                "Nothing changes at your hub until you agree.\n".to_owned(),
            )
        };
        text += &match self.settings()?.workspaces_url() {
            Some(origin) => format!("\nOpen Partner hubs in the console:\n{origin}/console/partners\n"),
            None => "\n`knack hub partner` on the server lists the hubs.\n".to_owned(),
        };
        self.client.hub().mail_operator(subject, text).await?;
        self.client.call(NotePartnerAlarm { hub: partner.key().ok_or_else(unexpected)? }).await
    }
}
