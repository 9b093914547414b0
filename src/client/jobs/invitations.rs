//! Invitations to apply: an employer sends one to a card, and a member reads hers.

use futures::future::join_all;
use knackmesh_protocol::{
    hub::{
        HubAddress,
        alerts::JobRequest,
        request::{Action, Response},
    },
    id::NodeId,
    key::PublicKey,
    limits::CARD_INVITATIONS_MAX,
    notice::NoticeItem,
    vocabulary::Vocabulary,
};

use super::{JobRow, Jobs};
use crate::{
    api::{
        Code, Error, Exit,
        carried::Bytes,
        jobs::{BeginCardInvitation, TakePostings, postings::Listing},
    },
    hub::transport::unexpected,
};

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// Invites the person behind a card to apply for one of the home's posted jobs. `hub` is the hub that the card names.
    /// The hub does not say whether anybody got the invitation, and a repeat changes nothing.
    ///
    /// # Errors
    /// [`Code::POSTING_NOT_FOUND`]; [`Code::POSTING_NOT_AT_HUB`]; [`Code::HUB_BUSY`] at the day's limit of first messages;
    /// when the hub is not reached.
    pub async fn invite_card(&self, hub: NodeId, card: PublicKey, posting: PublicKey) -> Result<(), Error> {
        let number = self.client.call(BeginCardInvitation { posting }).await?;
        let key = self.client.home()?.keys()?.root.of_notice(number);
        let (hubs, hub) = (self.client.hub(), HubAddress::of(hub));
        let send = async {
            self.client.associations().introduce_conversation(&hub, &key).await?;
            hubs.order(&hub, &key, Action::InviteCard { card, posting }).await
        };
        match hubs.with_node(Box::pin(send)).await? {
            Response::Done => Ok(()),
            Response::Absent => {
                let hint =
                    "a new job takes a minute to reach other hubs, while your node runs; then try again";
                Err(Error::new(Exit::Network, "that hub does not list your job, so nobody was invited", hint)
                    .with_code(Code::POSTING_NOT_AT_HUB))
            }
            _ => Err(unexpected()),
        }
    }

    /// The open jobs for which employers have invited the holder's card, and for which she has not applied. The newest
    /// invitation comes first.
    ///
    /// # Errors
    /// When none of her hubs is reached.
    pub async fn invitations(&self, vocabulary: &Vocabulary) -> Result<Vec<JobRow>, Error> {
        let items = self.fetch_invitations().await?;
        if items.is_empty() {
            return Ok(Vec::new());
        }
        self.client
            .call(TakePostings { items: items.iter().map(|item| Bytes(item.encode())).collect() })
            .await?;
        let mut market = self.market().await?;
        let listing = |item: &NoticeItem| match item {
            NoticeItem::Notice(notice) => Some(Listing::new(notice, false)),
            NoticeItem::Tombstone(_) => None,
        };
        market.board.add(items.iter().filter_map(listing).collect());
        let mut rows = market.rows(None, vocabulary);
        rows.retain(|row| market.applications.iter().all(|sent| sent.posting != row.key));
        rows.sort_by_key(|row| items.iter().position(|item| item.view() == row.key));
        Ok(rows)
    }

    /// A card names the standby while the first hub is silent, so both are asked.
    async fn fetch_invitations(&self) -> Result<Vec<NoticeItem>, Error> {
        let hubs = self.client.hub();
        let mut own = if self.client.is_home_missing() { Vec::new() } else { hubs.gateways().await? };
        own.retain(|own| own.is_member);
        if own.is_empty() {
            return Ok(Vec::new());
        }
        let view = self.client.home()?.keys()?.view;
        let mut asked = Vec::new();
        for one in &own {
            asked.push(Box::pin(hubs.order(&one.hub, &view, Action::Jobs(JobRequest::Invitations))));
        }
        let (mut items, mut failures) = (Vec::<NoticeItem>::new(), Vec::new());
        for answer in join_all(asked).await {
            match answer {
                Ok(Response::Postings(page)) => {
                    for item in page.items.into_iter().take(CARD_INVITATIONS_MAX) {
                        if items.iter().all(|known| known.view() != item.view()) {
                            items.push(item);
                        }
                    }
                }
                Ok(_) => failures.push(unexpected()),
                Err(error) => failures.push(error),
            }
        }
        if failures.len() == own.len() { Err(failures.swap_remove(0)) } else { Ok(items) }
    }
}
