//! Searching the network, and what it says of the shortlist and earlier results.

use knackmesh_protocol::{
    inquiry::Undertaking,
    key::{Did, PublicKey},
    limits::{SEARCH_DEADLINE_MAX_MS, SEARCH_LEADS_MAX},
    message::{self, Item},
    peer::{Index, Specification},
    published,
    text::shown,
};

use crate::{
    api::{
        Error, Exit, FoundRow, ListedRow, QueryOrder, RecordReport,
        hub::search::HubAnswers,
        jobs::Advert,
        method::Sender,
        search::{
            candidate::SearchReport,
            listing::{Entry, ListPresence, Presence},
        },
    },
    clock::now,
    network,
    open_home::OpenHome,
    runtime::{
        Node, NodeError,
        requests::{Searcher, Wait, no_node},
    },
    search::{listing::credentials_of, typed::TypedSearch},
    store::Listed,
};

/// A look-up that waits for the network.
pub(crate) struct Lookup {
    sender: Sender<RecordReport>,
    view: Did,
}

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
            let has_withdrawn = !listed.is_restricted && self.peer.has_withdrawn(&listed.view);
            let stands = listed.published_until > now() && !has_withdrawn;
            Ok(row_of(number, listed, found, stands))
        };
        self.own.store.shortlist.all(now())?.into_iter().map(row).collect()
    }

    #[operation(name = ListPresence, Computer, role = Recruiter)]
    pub(crate) async fn presence(&mut self, asked: ListPresence) -> Result<Vec<Presence>, Error> {
        let at_host: Vec<Presence> = match self.host.as_ref().map(|host| host.handle.clone()) {
            Some(host) => host.call(asked.clone()).await?,
            None => Vec::new(),
        };
        let items = self.shelf.items.reader();
        let presence = |(at, view): (usize, &String)| -> Result<Presence, Error> {
            let Ok(view) = view.parse::<PublicKey>() else { return Ok(Presence::Unknown) };
            Ok(match at_host.get(at) {
                _ if self.own.knowledge.is_erased(&view) => Presence::Erased,
                Some(presence) => *presence,
                None if self.peer.has_withdrawn(&view) => Presence::Ended,
                None if items.summary_id(&view)?.is_some() => Presence::Held,
                None => Presence::Unknown,
            })
        };
        asked.views.iter().enumerate().map(presence).collect()
    }

    #[operation(role = Recruiter)]
    fn list_shortlist(&mut self) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|_| Ok(()))
    }

    /// Adds people who proved a skill in the last query.
    #[operation(role = Recruiter)]
    fn shortlist_ranks(&mut self, ranks: Vec<usize>, note: String) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| ranks.iter().try_for_each(|rank| home.list_found(*rank, &note)))
    }

    #[operation(role = Recruiter)]
    fn shortlist_accepted(&mut self, inquiry: u64, note: String) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| home.shortlist_accepted(inquiry, &note))
    }

    #[operation(role = Recruiter)]
    fn remove_from_shortlist(&mut self, number: u64) -> Result<Vec<ListedRow>, Error> {
        self.shortlist_after(|home| home.remove_from_shortlist(number))
    }

    /// Runs a query, which becomes the last query.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn run_search(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        sender: Sender<SearchReport>,
    ) -> Result<(), NodeError> {
        self.search_for(order, hubs, Searcher::Candidates(sender))
    }

    /// Runs a query, which becomes the last query. With an advert, those who match it come first.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn list_results(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        advert: Option<Advert>,
        sender: Sender<crate::api::search::listing::Listing>,
    ) -> Result<(), NodeError> {
        self.search_for(order, hubs, Searcher::Listing(sender, advert.map(Box::new)))
    }

    /// The pseudonyms that a query finds now, and whether some may be missing. No holder is asked, and the last query stays.
    #[operation(Computer, role = Recruiter)]
    pub(crate) fn list_leads(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        sender: Sender<(Vec<String>, bool)>,
    ) -> Result<(), NodeError> {
        match self.specification(&order) {
            Ok((Specification { query, top, deadline_ms, .. }, _)) => {
                // Presentations can lift somebody into the results whose stated claims rank below them.
                let top = top.saturating_mul(2).min(SEARCH_LEADS_MAX);
                let specification = Specification::leads_only(query, top, deadline_ms);
                self.search_after_hubs(specification, hubs.unwrap_or_default(), |hubs| {
                    Wait::Leads(sender, hubs)
                });
            }
            Err(refusal) => Wait::Leads(sender, HubAnswers::default()).refuse(refusal),
        }
        Ok(())
    }

    fn search_for(
        &mut self,
        order: QueryOrder,
        hubs: Option<HubAnswers>,
        searcher: Searcher,
    ) -> Result<(), NodeError> {
        self.own.enforce_retention();
        self.begin_search(order, hubs.unwrap_or_default(), searcher);
        Ok(())
    }

    fn begin_search(&mut self, order: QueryOrder, answers: HubAnswers, searcher: Searcher) {
        let (specification, typed) = match self.specification(&order) {
            Ok(read) => read,
            Err(refusal) => return searcher.answer(Err(refusal)),
        };
        self.own.knowledge.begin_search(now());
        self.searches += 1;
        let QueryOrder { fetch, retention_days, deadline_ms, .. } = order;
        let (until, fetched, typed) = (now().plus_ms(deadline_ms), Vec::new(), Box::new(typed));
        let wait = |hubs| Wait::Query { searcher, typed, fetch, until, retention_days, fetched, hubs };
        self.search_after_hubs(specification, answers, wait);
    }

    pub(crate) fn specification(&self, order: &QueryOrder) -> Result<(Specification, TypedSearch), Error> {
        let typed = TypedSearch::read(&order.query, &order.beside, &self.own.vocabulary)?;
        if !(1..=SEARCH_LEADS_MAX).contains(&order.top) {
            let message = format!("--top takes 1 to {SEARCH_LEADS_MAX}");
            return Err(Error::new(Exit::Usage, message, "ask for fewer results"));
        }
        if !(1..=SEARCH_DEADLINE_MAX_MS).contains(&order.deadline_ms) {
            let message = format!("--deadline takes up to {} seconds", SEARCH_DEADLINE_MAX_MS / 1000);
            return Err(Error::new(Exit::Usage, message, "give a duration such as 5s"));
        }
        let specification = Specification {
            query: typed.query.clone(),
            top: order.top,
            deadline_ms: order.deadline_ms,
            undertaking: Undertaking {
                purpose: order.purpose.clone(),
                retention_days: order.retention_days,
                contact: order.contact.clone(),
                host: self.own.host()?,
            },
        };
        Ok((specification, typed))
    }

    /// A view's newest record in the distributed hash table.
    #[operation(WithoutIndex, role = Recruiter)]
    pub(crate) async fn look_up_record(
        &mut self,
        view: Did,
        sender: Sender<RecordReport>,
    ) -> Result<(), NodeError> {
        let key = match self.lookup(&view) {
            Ok(key) => key,
            Err(refusal) => {
                let _ = sender.send(Err(refusal));
                return Ok(());
            }
        };
        let token = self.next_command;
        self.next_command += 1;
        self.lookups.insert(token, Lookup { sender, view });
        self.send(network::Command::GetRecord { token, key }).await
    }

    fn lookup(&self, view: &Did) -> Result<Vec<u8>, Error> {
        if self.network.is_none() {
            return Err(no_node());
        }
        let view = view.public_key().ok_or_else(|| {
            Error::new(Exit::Usage, "a pseudonym is a did:key of an Ed25519 key", "see `knack query --json`")
        })?;
        Ok(message::record_key(&view))
    }

    /// Of the records found, reports the newest that is the view's own.
    pub(crate) fn record_found(&mut self, token: u64, values: &[Vec<u8>]) {
        let Some(Lookup { sender, view }) = self.lookups.remove(&token) else { return };
        let own = |item: &Item| Some(item.view()) == view.public_key();
        let rank = |item: &Item| match item {
            Item::Summary(s) => (s.body().sequence(), 0),
            Item::Tombstone(t) => (t.body().ceiling(), 1),
        };
        let items = values.iter().filter_map(|v| Item::decode(v).ok());
        let legal = |item: &Item| match item {
            Item::Summary(summary) => published::verify(summary.body()).is_ok(),
            Item::Tombstone(_) => true,
        };
        let newest = items.filter(own).filter(legal).max_by_key(rank);
        let report = RecordReport {
            view: view.to_string(),
            record: newest.as_ref().map(|item| match item {
                Item::Summary(_) => "summary".to_owned(),
                Item::Tombstone(_) => "tombstone".to_owned(),
            }),
            sequence: newest.as_ref().map(|item| rank(item).0),
            expires: newest.as_ref().map(Item::expires),
            content: newest.as_ref().and_then(|item| match item {
                Item::Summary(s) => Some(s.body().content().clone()),
                Item::Tombstone(_) => None,
            }),
        };
        let _ = sender.send(Ok(report));
    }

    /// Fetches the status lists of a saved job's matches, or else of what was presented in conversations, into the cache.
    /// Returns whether any was due.
    #[operation(Computer, role = Recruiter)]
    pub(crate) async fn refresh_proofs(
        &mut self,
        job: Option<u64>,
        sender: Sender<bool>,
    ) -> Result<(), NodeError> {
        let due = self.own.due_proofs(job);
        self.fetch_safe_needs(due, sender).await
    }

    /// Fetches the status lists that are due for these entries into the cache.
    #[operation(Computer, WithoutIndex, role = Recruiter)]
    pub(crate) async fn refresh_results(
        &mut self,
        entries: &[Entry],
        sender: Sender<bool>,
    ) -> Result<(), NodeError> {
        self.fetch_safe_needs(Ok(credentials_of(entries)), sender).await
    }

    /// The same for the shortlist.
    #[operation(Computer, WithoutIndex, role = Recruiter)]
    pub(crate) async fn refresh_shortlist(&mut self, sender: Sender<bool>) -> Result<(), NodeError> {
        let due = self
            .own
            .shortlist_credentials(|view| knackmesh_protocol::peer::Index::summary(&self.shelf, view));
        self.fetch_safe_needs(due, sender).await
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
