//! Demand and its trends for scripts.

use knackmesh_protocol::{hub::trends::Scope, skill::SkillId, terms::Region};
use schemars::JsonSchema;
use serde::Deserialize;

use super::input::{Body, Page, Upload, blocking, query_parameters, vocabulary};
use crate::{
    api::{
        Error,
        jobs::{
            ListHoldings,
            trends::{PostingImport, TrendReport, TrendSource},
        },
    },
    client::{Client, jobs::DemandReport, readers::posting_files::PostingFiles},
};

query_parameters! {
    struct DemandFilter {
        /// A country or state, as `DE` or `US-CA`.
        #[schemars(with = "Option<String>")]
        region: Option<Region>,
        /// How many skills to list; 20 by default, and at most 256.
        top: Option<usize>,
    }
}

query_parameters! {
    struct TrendFilter {
        /// A date as `YYYY-MM-DD`, or a duration such as `12w`, `6months` or `1y`; `26w` by default.
        since: Option<String>,
        /// By default `hub`, `trusted` or `imported`, by their sizes. A hosted workspace has only `hub`.
        source: Option<TrendSource>,
        /// Only the hub's jobs of this occupation: a URI from a report's `occupations`.
        #[schemars(with = "Option<String>")]
        occupation: Option<SkillId>,
    }
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct PostingUploads {
    /// Tables of postings, or files with schema.org `JobPosting` data: JSON-LD, JSON Lines or saved pages.
    files: Vec<Upload>,
}

impl DemandFilter {
    fn top(&self) -> usize {
        self.top.unwrap_or(20).min(Page::ROWS)
    }
}

/// Unlike the command, this answers for a home without skills or postings too.
pub(super) async fn current(client: Client, filter: DemandFilter) -> Result<DemandReport, Error> {
    let ((holdings, _), vocabulary) = (client.call(ListHoldings {}).await?, vocabulary(&client)?);
    let mut report = client.jobs().demand_for(filter.region.as_ref(), &holdings, &vocabulary).await?;
    report.skills.truncate(filter.top());
    Ok(report)
}

pub(super) async fn trends(
    client: Client,
    filter: DemandFilter,
    over: TrendFilter,
) -> Result<TrendReport, Error> {
    let (top, since) = (filter.top(), over.since.as_deref().unwrap_or("26w"));
    let scope = over.occupation.map_or(Scope::All, Scope::Occupation);
    client.jobs().scoped_trends(since, filter.region, over.source, scope, top).await
}

pub(super) async fn import(
    client: Client,
    Body(uploads): Body<PostingUploads>,
) -> Result<PostingImport, Error> {
    let vocabulary = vocabulary(&client)?;
    let mut inputs = Vec::new();
    for upload in uploads.files {
        inputs.push(upload.table(&client).await);
    }
    let files = blocking(move || {
        let mut files = PostingFiles::default();
        inputs.into_iter().for_each(|input| files.add(input, &vocabulary));
        Ok(files)
    })
    .await?;
    client.jobs().import_postings(files).await
}
