//! An employer's e-mail notifications from a hub, about applications and the replies of its members.

use knackmesh_protocol::{
    hub::{HubAddress, request::Action, sealed::conversation_key},
    key::PublicKey,
    limits::WATCHED_MAX,
};

use super::{
    Hubs,
    membership::{about_mail, check_address},
};
use crate::api::{
    Code, Error, Exit,
    hub::{
        ListAllJoinedHubs, ListChannels, ListMemberships, SetSubscription,
        employer::{JoinedHub, Subscription},
    },
    inquiry::{GetUnannouncedReply, NoteAnnounced},
};

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Has a joined hub send a confirmation code to an address, in `en` or `de`. An empty address ends notifications.
    ///
    /// Once it is confirmed, the hub e-mails when an application arrives through it or one of its members replies. For that it is
    /// told which conversations are this home's. The running node has it e-mail about replies that come another way.
    ///
    /// # Errors
    /// When no joined hub has this id or name, it sends no e-mail, or the address is refused.
    pub async fn set_joined_mail(
        &self,
        hub: &str,
        address: &str,
        language: &str,
    ) -> Result<JoinedHub, Error> {
        check_address(address)?;
        let (admission, key) = (self.admission(hub).await?, self.client.home()?.keys()?.node);
        let (hub, address) = (&admission.hub, address.trim().to_owned());
        let notify = async {
            if admission.is_guest {
                self.order(hub, &key, Action::Guest).await?;
            }
            self.order(hub, &key, Action::Notify { address: address.clone(), language: language.to_owned() })
                .await
        };
        self.with_node(Box::pin(notify)).await.map_err(|error| match error.code == Code::HUB_NOT_MEMBER {
            true => {
                let message = "this hub sends no e-mail to you: it needs an invitation for employers, or a newer version";
                Error::new(Exit::Refused, message, "ask its operator").with_code(Code::HUB_MAIL_UNINVITED)
            }
            false => about_mail(error, &address, language),
        })?;
        self.subscribe(
            hub,
            if address.is_empty() { Subscription::None } else { Subscription::Unconfirmed(address) },
        )
        .await
    }

    /// Confirms that address with the code from the e-mail.
    ///
    /// # Errors
    /// [`Code::HUB_CODE`] when the code is wrong or has expired; [`Code::HUB_NONE`] when no address waits for one.
    pub async fn confirm_joined_mail(&self, code: &str) -> Result<JoinedHub, Error> {
        let hint = "name one: `knack hub join HUB --mail ADDRESS`";
        let mut failure =
            Error::new(Exit::Usage, "no e-mail address waits for a code", hint).with_code(Code::HUB_NONE);
        for admission in self.client.call(ListAllJoinedHubs {}).await? {
            let (hub, Subscription::Unconfirmed(address)) = (&admission.hub, admission.mail) else {
                continue;
            };
            let (key, confirm) =
                (self.client.home()?.keys()?.node, Action::Confirm { code: code.trim().to_owned() });
            match self.with_node(Box::pin(self.order(hub, &key, confirm))).await {
                Err(error) => failure = error,
                Ok(_) => {
                    let joined = self.subscribe(hub, Subscription::Confirmed(address)).await?;
                    return self.watch_all(hub).await.map(|()| joined);
                }
            }
        }
        Err(failure)
    }

    async fn subscribe(&self, hub: &HubAddress, mail: Subscription) -> Result<JoinedHub, Error> {
        self.client.call(SetSubscription { node: hub.node.clone(), mail }).await?;
        self.admission(&hub.node.to_string()).await.map(JoinedHub::from)
    }

    /// Has a hub watch the conversations that began before its address was confirmed.
    pub(super) async fn watch_all(&self, hub: &HubAddress) -> Result<(), Error> {
        if crate::system::is_browser() {
            return Ok(());
        }
        let (root, channels) = (self.client.home()?.keys()?.root, self.client.call(ListChannels {}).await?);
        let there = channels.iter().filter(|channel| channel.hub.node == hub.node);
        let keys: Vec<_> =
            there.filter_map(|channel| Some(conversation_key(&root, channel.inquiry?).public())).collect();
        for some in keys.chunks(WATCHED_MAX) {
            self.with_node(self.watch(hub, some.to_vec())).await?;
        }
        Ok(())
    }

    /// Has a hub with this home's address e-mail about the replies that came directly, or through another hub.
    pub(crate) async fn announce_replies(self) -> Result<(), Error> {
        let joined = self.client.call(ListAllJoinedHubs {}).await?.into_iter();
        let joined = joined.filter(|one| matches!(one.mail, Subscription::Confirmed(_)));
        let used = self
            .client
            .call(ListMemberships {})
            .await?
            .into_iter()
            .filter(|one| one.is_used() && one.mail_confirmed);
        let all = Vec::from_iter(joined.map(|one| (one.hub, false)).chain(used.map(|one| (one.hub, true))));
        let Some((hub, is_member)) = all.first() else { return Ok(()) };
        let hubs = all.iter().map(|(hub, _)| hub.node.clone()).collect();
        let Some(until) = self.client.call(GetUnannouncedReply { hubs }).await? else { return Ok(()) };
        let keys = self.client.home()?.keys()?;
        self.order(hub, if *is_member { &keys.view } else { &keys.node }, Action::Announce).await?;
        self.client.call(NoteAnnounced { until }).await
    }

    /// Does nothing unless the hub has a confirmed address of this home.
    pub(super) async fn watch(&self, hub: &HubAddress, conversations: Vec<PublicKey>) -> Result<(), Error> {
        let (keys, watch) = (self.client.home()?.keys()?, Action::Watch { conversations });
        if let Some(own) = self
            .client
            .call(ListMemberships {})
            .await?
            .iter()
            .find(|one| one.hub.node == hub.node && one.mail_confirmed)
        {
            return self.order(&own.hub, &keys.view, watch).await.map(drop);
        }
        let Some(joined) =
            self.client.call(ListAllJoinedHubs {}).await?.into_iter().find(|one| one.hub.node == hub.node)
        else {
            return Ok(());
        };
        let Subscription::Confirmed(address) = joined.mail else { return Ok(()) };
        match self.order(&joined.hub, &keys.node, watch).await {
            Err(error) if error.code == Code::HUB_CODE => {
                self.subscribe(hub, Subscription::Ended(address)).await.map(drop)
            }
            result => result.map(drop),
        }
    }
}
