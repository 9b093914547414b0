//! Trends of demand, and the import of past postings for them.

use knackmesh_protocol::{
    hub::trends::{Scope, TrendQuery},
    limits::{TREND_ROWS_MAX, TREND_WEEKS_MAX},
    terms::Region,
    text::shown,
    time::{Day, Timestamp},
};

use super::Jobs;
use crate::{
    api::{
        Error, Exit,
        jobs::{
            CountImported,
            trends::{Counted, GetTrends, PostingImport, TrendReport, TrendSamples, TrendSource},
        },
    },
    clock::{now, zone},
    readers::posting_files::PostingFiles,
};

/// Postings in one transaction. An import that is interrupted can be repeated.
const BATCH: usize = 100;
const WEEK_MS: u64 = 7 * 86_400_000;

#[knackmesh_macros::boxed]
impl Jobs<'_> {
    /// Which skills rise and fall since a date (`2026-01-31`), or over a duration up to now (`26w`, `6months`).
    /// Without a `source`, the larger of the imported and the trusted sample counts; if that is a trusted one too small
    /// for a trend, the hub's counts where it has as many employers. At most `top` skills are listed.
    pub async fn trends(
        &self,
        since: &str,
        region: Option<Region>,
        source: Option<TrendSource>,
        top: usize,
    ) -> Result<TrendReport, Error> {
        self.scoped_trends(since, region, source, Scope::All, top).await
    }

    /// The same for some of the jobs. Only a hub counts by occupation.
    #[doc(hidden)]
    pub async fn scoped_trends(
        &self,
        since: &str,
        region: Option<Region>,
        source: Option<TrendSource>,
        scope: Scope,
        top: usize,
    ) -> Result<TrendReport, Error> {
        let (since, needs_hub) = (first_day(since, now())?, !self.counts_postings() || scope != Scope::All);
        if needs_hub && source.is_some_and(|source| source != TrendSource::Hub) {
            return Err(Error::new(Exit::Usage, "only your hub has these counts", "leave out the source"));
        }
        let mut own = None;
        if self.counts_postings() {
            let local = source.filter(|source| *source != TrendSource::Hub);
            let report =
                self.client.call(GetTrends { since, region: region.clone(), source: local, top }).await?;
            let suffices = report.has_enough_data || report.source == TrendSource::Imported;
            if local.is_some() || (suffices && source.is_none() && !needs_hub) {
                return Ok(report);
            }
            own = Some(report);
        }
        let samples = own.as_ref().map_or_else(TrendSamples::default, |report| report.samples);
        let query = TrendQuery { since, region: region.clone(), scope, top: top.min(TREND_ROWS_MAX) as u16 };
        let of_hub = self.client.hub().trends(query).await;
        let of_hub = of_hub.map(|trends| TrendReport::new(trends, region, TrendSource::Hub, samples));
        let is_as_large =
            |report: &TrendReport| report.samples.hub.employers >= samples.trusted.employers.max(1);
        match own.filter(|_| source.is_none() && !needs_hub) {
            Some(own) => Ok(of_hub.ok().filter(is_as_large).unwrap_or(own)),
            None => of_hub,
        }
    }

    /// False on a phone and in a hosted workspace, which read their hub's counts.
    #[doc(hidden)]
    pub fn counts_postings(&self) -> bool {
        !crate::system::is_browser() && self.client.tenancy.is_none()
    }

    /// Adds postings to the weekly counts. Those that were imported before change nothing.
    pub async fn import_postings(&self, files: PostingFiles) -> Result<PostingImport, Error> {
        let (mut jobs, mut report) =
            (files.jobs, PostingImport { skipped: files.skipped, ..PostingImport::default() });
        // Each transaction then rewrites few weeks.
        jobs.sort_by_key(|(_, job)| job.day);
        for batch in jobs.chunks(BATCH) {
            let asked = CountImported { jobs: batch.iter().map(|(_, job)| job.clone()).collect() };
            for ((name, job), counted) in batch.iter().zip(self.client.call(asked).await?) {
                let mut skip = |why: &str| report.skipped.push(format!("{name}: {why}"));
                match counted {
                    Counted::Added => {
                        report.added += 1;
                        report.without_region += usize::from(job.regions.is_empty());
                        report.without_employer += usize::from(job.employer.is_empty());
                    }
                    Counted::Before => report.known += 1,
                    Counted::TooOld => {
                        skip(&format!("{} is not within the last {TREND_WEEKS_MAX} weeks", job.day))
                    }
                    Counted::WithoutSkills => skip("no skill or occupation was found in it"),
                    Counted::NoRoom => {
                        skip("the counts of its week, or of its employer in that week, are full")
                    }
                }
            }
        }
        Ok(report)
    }
}

pub fn first_day(since: &str, at: Timestamp) -> Result<Day, Error> {
    let refuse = |why: &str| {
        let hint = "give a date such as 2026-01-31, or a duration such as 12w, 6months or 1y";
        Error::new(Exit::Usage, format!("\"{}\" {why}", shown(since)), hint)
    };
    if let Ok(day) = since.trim().parse::<Day>() {
        return if day <= zone().day_at(at) { Ok(day) } else { Err(refuse("is in the future")) };
    }
    let duration =
        humantime::parse_duration(since.trim()).map_err(|_| refuse("is neither a date nor a duration"))?;
    match u64::try_from(duration.as_millis()).unwrap_or(u64::MAX) {
        // `6m` is six minutes.
        ms if ms < WEEK_MS => Err(refuse("is shorter than a week, and postings are counted by the week")),
        ms => Ok(zone().day_at(at.minus_ms(ms))),
    }
}
