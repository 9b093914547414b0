//! Boards with only the postings that a workflow needs.
//!
//! A node that reads other vocabulary than the client cannot select. Then the board has all postings, so callers
//! apply their own filter and order to it.

use knackmesh_protocol::{growth::Holding, key::PublicKey, terms::Region, vocabulary::Vocabulary};

use super::{Board, Jobs, Offered, job_list::Market};
use crate::api::{
    Error,
    jobs::{
        RenewPostings,
        selection::{PAGE, Seeker, SelectPostings, Selection},
    },
    party::PartyStanding,
};
use crate::{language::Language, system::is_browser};

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// A board with at least the jobs or the courses, or the home's own among them.
    #[doc(hidden)]
    pub async fn board_of_kind(&self, are_jobs: bool, only_own: bool) -> Result<Board, Error> {
        self.board_of(Selection::Kind { are_jobs, only_own }).await
    }

    /// A board with exactly those postings.
    #[doc(hidden)]
    pub async fn postings_of_kind(&self, are_jobs: bool, only_own: bool) -> Result<Board, Error> {
        // A hub may have renewed them while no node ran.
        if only_own && self.own_listings().await?.iter().any(|own| own.hub.is_some()) {
            self.client.call(RenewPostings).await?;
        }
        let mut board = self.board_of_kind(are_jobs, only_own).await?;
        board.notices.retain(|row| row.content.is_role() == are_jobs && (row.own || !only_own));
        Ok(board)
    }

    #[doc(hidden)]
    pub async fn board_of_courses(&self) -> Result<Board, Error> {
        self.board_of_kind(false, false).await
    }

    /// The posted courses that an employer may book, each with its school and what backs that name.
    #[doc(hidden)]
    pub async fn bookable_courses(&self, language: Language) -> Result<Vec<Offered>, Error> {
        let mut board = match &self.client.tenancy {
            Some(tenancy) => tenancy.board_of_courses().await?,
            None => self.board_of_courses().await?,
        };
        if board.notices.is_empty() {
            return Ok(Vec::new());
        }
        board.set_trust(self.client.trust().list().await?);
        let names = self.client.inquiry().directory().await?;
        let mut courses = Vec::new();
        for (notice, offer) in board.offers() {
            let party = names.poster_of(notice, &board.details(notice));
            let is_admitted = notice.own || !party.is_apart || party.standing == PartyStanding::Invited;
            if notice.vouched && is_admitted && !board.distrusted.contains(&notice.by) {
                let provider =
                    if party.name.is_some() { party.text(language) } else { notice.by.to_string() };
                courses.push(Offered { provider: Some(provider), offer: offer.clone(), group: None });
            }
        }
        courses.sort_by(|a, b| (a.offer.title(), &a.provider).cmp(&(b.offer.title(), &b.provider)));
        Ok(courses)
    }

    /// A board with the job or the course of this key.
    #[doc(hidden)]
    pub async fn board_of_key(&self, key: PublicKey) -> Result<Board, Error> {
        self.board_of(Selection::Key(key)).await
    }

    /// A board for [`Board::job`].
    #[doc(hidden)]
    pub async fn board_of_name(&self, name: &str) -> Result<Board, Error> {
        self.board_of(Selection::Named(name.to_owned())).await
    }

    async fn board_of(&self, selection: Selection) -> Result<Board, Error> {
        let mut board = self.empty_board().await?;
        self.select(&mut board, selection, 0, usize::MAX).await?;
        Ok(board)
    }

    /// A board with the trust list alone.
    pub(super) async fn empty_board(&self) -> Result<Board, Error> {
        if self.client.is_home_missing() {
            return Ok(Board::default());
        }
        Ok(Board::new(self.client.trust().list().await?))
    }

    /// Adds a part of a selection to `board`, and returns the size of the whole selection. `None` says that the home cannot
    /// select, and that `board` now has all postings.
    pub(super) async fn select(
        &self,
        board: &mut Board,
        selection: Selection,
        skip: usize,
        most: usize,
    ) -> Result<Option<usize>, Error> {
        if !self.client.is_home_missing() && !matches!(selection, Selection::Kind { only_own: true, .. }) {
            self.client.hub().fetch_postings_for(&selection).await?;
        }
        let mut asked = SelectPostings { selection, skip, most };
        while !self.client.is_home_missing() {
            let Some(page) = self.client.call(asked.clone()).await? else { break };
            board.add(page.listings);
            (asked.skip, asked.most) = (asked.skip.saturating_add(PAGE), asked.most.saturating_sub(PAGE));
            if asked.skip >= page.total || asked.most == 0 {
                self.look_up_posters(board).await?;
                return Ok(Some(page.total));
            }
        }
        *board = self.board().await?;
        Ok(None)
    }

    /// The same for a market. A phone may have learnt further names with the postings.
    pub(super) async fn select_for(
        &self,
        market: &mut Market,
        selection: Selection,
        skip: usize,
        most: usize,
    ) -> Result<Option<usize>, Error> {
        let total = self.select(&mut market.board, selection, skip, most).await?;
        self.add_words(&mut market.holdings, &market.board.roles()).await?;
        if is_browser() {
            market.names = self.client.inquiry().directory().await?;
        }
        Ok(total)
    }

    async fn look_up_posters(&self, board: &mut Board) -> Result<(), Error> {
        if !is_browser() {
            return Ok(());
        }
        let posters = board.notices.iter().map(|row| row.by.clone()).collect();
        if self.client.associations().look_up(posters).await {
            board.set_trust(self.client.trust().list().await?);
        }
        Ok(())
    }
}

impl Board {
    #[doc(hidden)]
    pub fn seeker(&self, region: Option<&Region>, holdings: &[Holding], vocabulary: &Vocabulary) -> Seeker {
        Seeker {
            holdings: holdings.to_vec(),
            listed: self.listed.iter().cloned().collect(),
            wishes: Default::default(),
            region: region.cloned(),
            vocabulary: vocabulary.digest(),
        }
    }
}
