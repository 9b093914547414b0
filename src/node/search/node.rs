//! The shortlist and earlier results, with what the network says of each publication.

use knackmesh_protocol::{key::PublicKey, peer::Index, text::shown};

use crate::node::Node;
use crate::{
    api::{
        Error, FoundRow, ListedRow,
        search::listing::{ListPresence, Presence},
    },
    clock::now,
    service::OpenHome,
    store::Listed,
};

#[knackmesh_macros::operations]
impl Node {
    /// Changes the shortlist, and lists it. Whether what somebody published still stands, the network's items tell.
    pub(crate) fn shortlist_after(
        &mut self,
        change: impl FnOnce(&OpenHome) -> Result<(), Error>,
    ) -> Result<Vec<ListedRow>, Error> {
        self.own.enforce_retention();
        let changed = change(&self.own);
        self.own.commit(changed)?;
        let threads = self.own.store.inquiries.all(true)?;
        let row = |(number, listed): (u64, Listed)| {
            let asked = threads.iter().filter(|(_, thread)| thread.inquiry.body().view() == listed.view);
            let found = self.own.reverified(&listed, asked, self.shelf.summary(&listed.view).as_ref())?;
            let stands = listed.published_until > now() && !self.peer.has_withdrawn(&listed.view);
            Ok(row_of(number, listed, found, stands))
        };
        self.own.store.shortlist.all(now())?.into_iter().map(row).collect()
    }

    #[operation(name = ListPresence, Computer)]
    pub(crate) async fn presence(&mut self, asked: ListPresence) -> Result<Vec<Presence>, Error> {
        let at_host: Vec<Presence> = match self.host.as_ref().map(|host| host.handle.clone()) {
            Some(host) => host.call(asked.clone()).await?,
            None => Vec::new(),
        };
        let items = self.shelf.items.reader();
        let presence = |(at, view): (usize, &String)| -> Result<Presence, Error> {
            let Ok(view) = view.parse::<PublicKey>() else { return Ok(Presence::Unknown) };
            Ok(match at_host.get(at) {
                _ if self.own.knowledge.is_erased(&view) => Presence::Ended,
                Some(presence) => *presence,
                None if self.peer.has_withdrawn(&view) => Presence::Ended,
                None if items.summary_id(&view, true)?.is_some() => Presence::Held,
                None => Presence::Unknown,
            })
        };
        asked.views.iter().enumerate().map(presence).collect()
    }

    #[operation]
    fn list_shortlist(&mut self) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|_| Ok(()))
    }

    /// Adds people who proved a skill in the last query.
    #[operation]
    fn shortlist_ranks(&mut self, ranks: Vec<usize>, note: String) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| ranks.iter().try_for_each(|rank| home.list_found(*rank, &note)))
    }

    #[operation]
    fn shortlist_accepted(&mut self, inquiry: u64, note: String) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| home.shortlist_accepted(inquiry, &note))
    }

    #[operation]
    fn remove_from_shortlist(&mut self, number: u64) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| home.remove_from_shortlist(number))
    }
}

fn row_of(number: u64, listed: Listed, found: FoundRow, consent: bool) -> ListedRow {
    ListedRow {
        number,
        holder: listed.holder,
        sought: shown(&listed.sought),
        found,
        contact: listed.contact,
        note: listed.note,
        added: listed.at,
        kept_until: listed.until,
        consent,
        consent_until: listed.published_until,
    }
}
