//! Posted jobs as a list for the holder: near ones first, with the requirements that she meets.

use std::{cmp::Reverse, collections::BTreeMap};

use knackmesh_protocol::{
    growth::{Coverage, Holding, Need, State},
    hub::alerts::Alert,
    job_search::{JobFacts, JobKeys},
    place::Within,
    summary::{Particulars, Wishes},
    terms::{Region, WorkMode},
    vocabulary::Vocabulary,
};

use super::{ApplicationRow, Board, Job, JobRow, Jobs, checklist::Answered};
use crate::api::{inquiry::details::Directory, jobs::ListHoldings};
use crate::{
    api::{
        Error,
        jobs::{
            alerts::radius,
            selection::{JobFilter, Seeker, Selection},
        },
        place::{GetPlace, Place},
    },
    clock::now,
};

/// For how long a job is marked as new.
const NEW_MS: u64 = 3 * 24 * 3600 * 1000;

/// Some postings, and all of the holder that they are compared with.
pub struct Market {
    pub board: Board,
    pub holdings: Vec<Holding>,
    pub answered: Answered,
    pub place: Place,
    pub particulars: Particulars,
    pub applications: Vec<ApplicationRow>,
    pub names: Directory,
}

/// A part of the holder's list of jobs.
pub struct ListPart {
    pub rows: Vec<JobRow>,
    /// The length of the whole list.
    pub total: usize,
    pub market: Market,
}

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// The posted jobs, of a region if one is named. Those within the holder's travel distance come first; among them,
    /// those that fit her best.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self, region: Option<&Region>, vocabulary: &Vocabulary) -> Result<Vec<JobRow>, Error> {
        Ok(self.list_part((region, &JobFilter::default()), 0, usize::MAX, vocabulary).await?.rows)
    }

    /// A search as [`Jobs::list_part`] takes it. Only hubs have the adverts' texts, so the home's hub is asked what they add.
    #[doc(hidden)]
    pub async fn filter(&self, text: &str) -> Result<JobFilter, Error> {
        self.with_texts(JobFilter::checked(text)?).await
    }

    async fn with_texts(&self, mut filter: JobFilter) -> Result<JobFilter, Error> {
        // The hub must not learn what a discreet profile looks for.
        if !filter.search().is_empty()
            && !self.client.is_home_missing()
            && !self.client.privacy().is_discreet().await?
        {
            filter.by_text = self.client.hub().search_adverts(&filter.text).await?;
        }
        Ok(filter)
    }

    /// A part of the list of the jobs that meet a search.
    #[doc(hidden)]
    pub async fn list_part(
        &self,
        (region, filter): (Option<&Region>, &JobFilter),
        skip: usize,
        most: usize,
        vocabulary: &Vocabulary,
    ) -> Result<ListPart, Error> {
        let mut market = self.market().await?;
        let seeker = market.board.seeker(region, &market.holdings, vocabulary);
        let selection = Selection::Listed { seeker, within: market.place.within(), filter: filter.clone() };
        let total = self.select_for(&mut market, selection, skip, most).await?;
        let rows = market.searched(region, filter, vocabulary);
        if let Some(total) = total {
            return Ok(ListPart { rows, total, market });
        }
        let total = rows.len();
        Ok(ListPart { rows: rows.into_iter().skip(skip).take(most).collect(), total, market })
    }

    /// Others' jobs in the holder's occupation, or of which she meets at least half of the requirements; newest first.
    /// Her other titles count too. A job is left out that is known to go against her distance, hours, contracts or pay.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn newest_fitting(&self, most: usize, vocabulary: &Vocabulary) -> Result<Vec<JobRow>, Error> {
        let mut market = self.market().await?;
        let seeker =
            Seeker { wishes: market.wishes(), ..market.board.seeker(None, &market.holdings, vocabulary) };
        // Those that are set apart are left out afterwards.
        let looked_at =
            if market.names.vouching.selecting.is_some() { most.saturating_mul(20) } else { most };
        let selection = Selection::Newest { seeker, within: market.reach() };
        self.select_for(&mut market, selection, 0, looked_at).await?;
        Ok(market.newest(most, vocabulary))
    }

    /// The newest jobs that meet the search of an alert.
    #[doc(hidden)]
    pub async fn newest_for_alert(
        &self,
        alert: &Alert,
        most: usize,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<JobRow>, Error> {
        let mut market = self.market().await?;
        let filter = self.with_texts(JobFilter::new(&alert.words)).await?;
        let selection = Selection::Searched { filter: filter.clone(), within: radius(alert) };
        self.select_for(&mut market, selection, 0, most.saturating_mul(20)).await?;
        let mut rows = market.searched(None, &filter, vocabulary);
        rows.retain(|row| !row.own && !row.party.is_apart);
        rows.sort_by_key(|row| Reverse(row.posted));
        rows.truncate(most);
        Ok(rows)
    }

    /// The holder's side, with the postings of `board`.
    #[doc(hidden)]
    pub async fn market_of(&self, board: Board) -> Result<Market, Error> {
        let mut market = Market { board, ..self.market().await? };
        self.add_words(&mut market.holdings, &market.board.roles()).await?;
        Ok(market)
    }

    /// The holder's side, with an empty board.
    pub(crate) async fn market(&self) -> Result<Market, Error> {
        let (board, (holdings, _)) = (self.empty_board().await?, self.client.call(ListHoldings {}).await?);
        let (place, applications) = (self.client.call(GetPlace).await?, self.applications().await?);
        let (answered, names) = (self.answered().await?, self.client.inquiry().directory().await?);
        let particulars = self.client.call(crate::api::publication::GetParticulars {}).await?;
        Ok(Market { board, holdings, answered, place, particulars, applications, names })
    }

    /// The holder's side, with the jobs of `board` and all courses.
    #[doc(hidden)]
    pub async fn market_with(&self, mut board: Board) -> Result<Market, Error> {
        self.select(&mut board, Selection::Kind { are_jobs: false, only_own: false }, 0, usize::MAX).await?;
        self.market_of(board).await
    }
}

impl Market {
    fn wishes(&self) -> Wishes {
        Wishes { particulars: self.particulars.clone(), hours: self.place.hours }
    }

    /// Beyond this a job is too far, unless she would move.
    fn reach(&self) -> Option<Within> {
        self.place.within().filter(|_| !self.particulars.would_move)
    }

    pub fn rows(&self, region: Option<&Region>, vocabulary: &Vocabulary) -> Vec<JobRow> {
        let coverage = Coverage::new(&self.holdings, vocabulary);
        let ranked = self.board.ranked(region, &self.holdings, vocabulary);
        let with_share = |job: Job<'_>| {
            let row = self.row(job, &coverage)?;
            // Nothing is known to be met of a job that states no requirement.
            let share = (!job.role.must().is_empty())
                .then(|| (100 * row.met).checked_div(row.required).unwrap_or(100));
            Some((row, share.unwrap_or(0)))
        };
        let mut rows: Vec<(JobRow, usize)> = ranked.into_iter().filter_map(with_share).collect();
        rows.sort_by_key(|(row, share)| (!row.is_near, !row.is_own_occupation, Reverse(*share)));
        rows.into_iter().map(|(row, _)| row).collect()
    }

    /// Those of the [rows](Market::rows) that meet a search. Among near jobs and among far ones, a title comes before a text.
    pub fn searched(
        &self,
        region: Option<&Region>,
        filter: &JobFilter,
        vocabulary: &Vocabulary,
    ) -> Vec<JobRow> {
        let (rows, search) = (self.rows(region, vocabulary), filter.search());
        if search.is_empty() {
            return rows;
        }
        let jobs = self.board.jobs(region).into_iter();
        let roles = BTreeMap::from_iter(jobs.filter_map(|job| Some((self.board.key(job.notice)?, job.role))));
        let with_place = |row: JobRow| {
            let role = roles.get(&row.key)?;
            let facts = JobFacts {
                title: &row.title,
                employer: [row.organisation.as_deref(), row.party.name.as_deref()],
                town: row.town,
                region: role.terms().region.as_ref(),
                hours: row.hours,
                is_remote: row.is_remote,
                skills: role.must().iter().map(Need::skill).collect(),
            };
            let met = filter.correct(&row.key, search.met_by(&JobKeys::new(&facts, vocabulary), None))?;
            Some((row, met))
        };
        let mut rows = Vec::from_iter(rows.into_iter().filter_map(with_place));
        rows.sort_by_key(|(row, met)| (!row.is_near, *met));
        rows.into_iter().map(|(row, _)| row).collect()
    }

    pub fn newest(&self, most: usize, vocabulary: &Vocabulary) -> Vec<JobRow> {
        let (mut rows, wishes) = (self.rows(None, vocabulary), self.wishes());
        rows.retain(|row| {
            let is_far = !row.is_near && row.town.is_some() && self.reach().is_some();
            !row.own
                && !row.party.is_apart
                && !is_far
                && (row.is_own_occupation
                    || (row.met > 0 && 2 * row.met >= row.required)
                    || wishes.name(&row.title))
                && wishes.allow(&row.title, row.hours, row.pay.as_ref())
        });
        rows.sort_by_key(|row| Reverse(row.posted));
        rows.truncate(most);
        rows
    }

    pub fn row(&self, Job { notice, role, .. }: Job<'_>, coverage: &Coverage<'_>) -> Option<JobRow> {
        let particulars = self.board.particulars(notice)?;
        let (key, details, posted) = (particulars.key, &*particulars.details, particulars.posted());
        let lines = coverage.readiness(role.must(), |_| 0).gap.0;
        let count = coverage.count(role.must());
        let is_remote = role.terms().modes.contains(&WorkMode::Remote);
        let is_within =
            self.place.within().zip(details.town()).is_some_and(|(within, town)| within.contains(town));
        let application = self.applications.iter().find(|row| row.posting == key);
        Some(JobRow {
            key,
            title: role.title().to_owned(),
            by: notice.by.clone(),
            vouched: notice.vouched,
            own: notice.own,
            organisation: details.organisation.clone(),
            town: details.town(),
            distance_km: self.place.town.zip(details.town()).map(|(home, town)| home.km_to(town)),
            is_remote,
            is_near: is_remote || is_within,
            pay: role.pay().cloned(),
            pay_wording: details.pay_wording.clone(),
            hours: details.hours,
            met: count.met,
            required: count.required,
            unanswered: self.answered.unanswered(role.must(), coverage).len(),
            is_own_occupation: lines.iter().any(|line| line.need.is_occupation() && line.state == State::Met),
            posted,
            is_new: now().since_ms(posted) < NEW_MS && application.is_none() && !notice.own,
            application: application.filter(|row| !row.is_over()).map(|row| row.state),
            application_status: application.and_then(|row| row.status),
            party: self.names.poster_of(notice, details),
        })
    }
}
