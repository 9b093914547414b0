//! Joining a hub as an employer.

use knackmesh_protocol::hub::{
    HubAddress,
    directory::Introduction,
    request::{Action, Response},
    rules::EMPLOYER_CODE_PREFIX,
};

use super::{Hubs, transport::unexpected};
use crate::{
    api::{
        Code, Error, Exit,
        hub::{
            AddJoinedHub, GetReadable, HearAnybody, ListAllJoinedHubs, RemoveJoinedHub,
            employer::{Admission, JoinedHub},
        },
    },
    clock::now,
};

/// Whether an invitation code admits an employer rather than a member.
pub(crate) fn is_employer_code(code: &str) -> bool {
    code.starts_with(EMPLOYER_CODE_PREFIX)
}

#[knackmesh_macros::boxed]
impl Hubs<'_> {
    /// Joins a hub by an invitation for employers: a link, or `ADDRESS#CODE`. From then on every search and every saved
    /// job asks that hub too. Joining again updates its addresses.
    ///
    /// # Errors
    /// [`Code::HUB_CODE`] when the code is not a valid one for employers; or when the hub is not reached.
    pub async fn join(&self, invitation: &str) -> Result<JoinedHub, Error> {
        let (hub, code) = self.resolve(invitation).await?;
        if !is_employer_code(&code) {
            let hint = "ask the hub's operator for one; `knack join` takes a member's invitation";
            let error = Error::new(Exit::Usage, "this is not an invitation for employers", hint);
            return Err(error.with_code(Code::HUB_CODE));
        }
        if self.client.tenancy.is_some() && hub.url.is_none() {
            let hint = "ask the hub's operator for a link that begins with https://";
            return Err(Error::new(Exit::Usage, "a workspace reaches a further hub only at its site", hint)
                .with_code(Code::HUB_ADDRESS));
        }
        let temporary = self.node_for_a_while().await?;
        let joined = self.become_admitted(hub, code).await;
        if let Some(node) = temporary {
            node.stop().await?;
        }
        joined
    }

    async fn become_admitted(&self, hub: HubAddress, code: String) -> Result<JoinedHub, Error> {
        let mut admission = Admission {
            hub: hub.clone(),
            name: String::new(),
            joined: now(),
            is_guest: false,
            mail: Default::default(),
            offers_mail: false,
        };
        // It is asked by the routes of a joined hub.
        let mut own = self.stored_hubs().await?;
        own.joined.retain(|known| known.hub.node != hub.node);
        own.joined.push(admission.clone());
        let client = self.client.on_errand(own);
        let joining = client.hub();
        let info = joining.info(&hub).await?;
        let key = self.client.home()?.keys()?.node;
        match joining.order(&hub, &key, Action::Join { code: code.clone() }).await {
            Ok(Response::Done) => {}
            Ok(_) => return Err(unexpected()),
            Err(error) if error.code == Code::INVITATION_ADDRESS => {
                joining.order(&hub, &key, Action::MailInvitation { code }).await?;
                let hint =
                    "the hub has sent a new link there, which works only in this home: join with that one";
                return Err(Error::new(Exit::Refused, error.message, hint).with_code(Code::INVITATION_MAILED));
            }
            Err(error) => return Err(error),
        }
        (admission.name, admission.offers_mail) = (info.name, info.mail);
        self.client.call(AddJoinedHub { admission: admission.clone() }).await?;
        self.save_notes(joining.take_notes()).await;
        // An invitation may name the organisation, which then needs to state nothing.
        if self.client.inquiry().organisation().await?.is_none() {
            let root = self.client.home()?.keys()?.root;
            let signed = Introduction::sign(&root, key.public(), hub.node.clone(), ["", "", ""]);
            self.order(&hub, &key, Action::Introduce(signed)).await?;
        }
        self.client.associations().introduce_everywhere().await;
        self.client.jobs().follow_hubs().await?;
        Ok(admission.into())
    }

    /// The hubs that this home has joined as an employer, oldest first.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn joined(&self) -> Result<Vec<JoinedHub>, Error> {
        Ok(self.client.call(ListAllJoinedHubs {}).await?.into_iter().map(JoinedHub::from).collect())
    }

    /// The names of the hubs that those follow. Searches ask them too.
    #[doc(hidden)]
    pub async fn partner_names(&self) -> Result<Vec<String>, Error> {
        let partners = self.client.call(GetReadable {}).await?.map(|readable| readable.partners);
        Ok(partners.into_iter().flatten().map(|partner| partner.label).collect())
    }

    /// False for the hub that hosts this workspace.
    #[doc(hidden)]
    pub fn may_leave(&self, hub: &JoinedHub) -> bool {
        !hub.node.parse().is_ok_and(|node| self.is_host(&node))
    }

    /// Forgets a joined hub, by its peer id, name or domain. The hub is asked to delete the e-mail address, and told nothing
    /// else. A connection to it lasts until the node stops.
    ///
    /// # Errors
    /// When no joined hub has this id or name.
    pub async fn leave_joined(&self, hub: &str) -> Result<JoinedHub, Error> {
        let admission = self.admission(hub).await?;
        if self.is_host(&admission.hub.node) {
            let hint = "download a backup to run this organisation's own node";
            return Err(Error::new(Exit::Refused, "a workspace cannot leave the hub that hosts it", hint));
        }
        if !JoinedHub::from(admission.clone()).mail.is_empty()
            && let Err(error) = self.set_joined_mail(hub, "", "en").await
        {
            tracing::warn!(%error, "the hub still has the e-mail address; the link in its e-mails deletes it");
        }
        self.client.call(RemoveJoinedHub { node: admission.hub.node.clone() }).await?;
        self.client.call(HearAnybody { anybody: None }).await?;
        self.client.jobs().follow_hubs().await?;
        Ok(admission.into())
    }

    /// A joined hub, by its peer id, name or domain.
    pub(super) async fn admission(&self, hub: &str) -> Result<Admission, Error> {
        let is_meant =
            |known: &Admission| known.hub.node.to_string() == hub || known.name == hub || known.is_at(hub);
        let admission = self.client.call(ListAllJoinedHubs {}).await?.into_iter().find(is_meant);
        admission.ok_or_else(|| {
            Error::new(Exit::Refused, format!("no joined hub is called {hub}"), "`knack hub join` lists them")
        })
    }
}
