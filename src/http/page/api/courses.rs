//! Reading course catalogues, and posting courses.

use knackmesh_protocol::{limits::LEASE_MAX_MS, role::Currency};
use schemars::JsonSchema;
use serde::Deserialize;

use super::{
    input::{Body, Page, Upload, at_least_one, blocking, invalid, parsed, query_parameters, vocabulary},
    notes::Notes,
};
use crate::{
    api::{Error, NoticeRow, place},
    client::{
        Client,
        jobs::PostingOptions,
        readers::catalogue::drafts::{Defaults, OfferDrafts},
    },
};

query_parameters! {
    struct Whose {
        /// Only the courses of this home.
        own: Option<bool>,
    }
}

/// Courses to read. Nothing is stored but the chosen roles of columns.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct DraftCourses {
    /// A table, a web page with schema.org courses, a document, or an earlier response.
    file: Upload,
    /// The currency of amounts that have none. Default: EUR.
    #[schemars(with = "Option<String>")]
    currency: Option<Currency>,
    /// The price of courses that state none, such as `49 USD`.
    price: Option<String>,
    /// The duration of courses that state none, such as `4 weeks`.
    duration: Option<String>,
    /// Confirm the skills that were guessed from descriptions.
    #[serde(default)]
    confirm: bool,
}

/// Courses to post. Each replaces the home's course of the same title; those with guessed skills are left out.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct NewCourses {
    /// A table, a web page with schema.org courses, or the response of `POST /courses/draft`.
    file: Upload,
    /// The currency of amounts that have none. Default: EUR.
    #[schemars(with = "Option<String>")]
    currency: Option<Currency>,
    /// The registration URL, for courses that have none.
    register: Option<String>,
    /// The closing date, as `YYYY-MM-DD`: the node renews them until then, under the organisation's name. Without it,
    /// they are posted for 7 days.
    until: Option<String>,
    /// Where they take place; needs `until`.
    town: Option<String>,
    /// Take enrolments also for courses that have a registration URL; needs `until`.
    #[serde(default)]
    enrolments: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CourseNames {
    /// Titles or ids.
    names: Vec<String>,
}

pub(super) async fn list(client: Client, whose: Whose, page: Page) -> Result<Vec<NoticeRow>, Error> {
    Ok(page.of(client.jobs().postings_of_kind(false, whose.own == Some(true)).await?.notices))
}

pub(super) async fn draft(client: Client, Body(body): Body<DraftCourses>) -> Result<OfferDrafts, Error> {
    let DraftCourses { file, currency, price, duration, confirm } = body;
    let (input, vocabulary) = (file.table(&client).await?, vocabulary(&client)?);
    let model = client.model().map(Into::into);
    let read = move || {
        Ok(OfferDrafts::read(&input, &Defaults { currency, price, duration, model }, &vocabulary)?
            .with_faults(&vocabulary))
    };
    let mut drafts = blocking(read).await?;
    if confirm {
        drafts.confirm();
    }
    if let Some(reading) = &drafts.reading {
        client.remember_columns(reading).await?;
    }
    Ok(drafts)
}

pub(super) async fn post(
    client: Client,
    Body(new): Body<NewCourses>,
    notes: Notes,
) -> Result<Vec<NoticeRow>, Error> {
    let NewCourses { file, currency, register, until, town, enrolments: takes_enrolments } = new;
    let (closes, town) = (parsed("until", until)?, town.as_deref().map(place::town).transpose()?);
    if closes.is_none() && town.is_some() {
        return Err(invalid("town", "it needs `until`"));
    }
    if closes.is_none() && takes_enrolments {
        return Err(invalid("enrolments", "it needs `until`"));
    }
    let (reader, input) = (client.clone(), file.table(&client).await?);
    let contents = blocking(move || {
        let vocabulary = vocabulary(&reader)?;
        let drafts = OfferDrafts::read_complete(&input, currency.as_ref(), &vocabulary)?;
        let left_out = |line: String| notes.add(&format!("left out: {line}"));
        drafts.notes.iter().for_each(|note| notes.add(note));
        drafts.left_out.iter().cloned().for_each(left_out);
        drafts.file().to_post(register.as_deref(), &vocabulary, left_out)
    })
    .await?;
    let posted = match closes {
        None => client.jobs().post(contents, LEASE_MAX_MS).await?,
        Some(_) => {
            client
                .jobs()
                .post_with(
                    contents,
                    PostingOptions { town, closes, takes_enrolments, ..PostingOptions::default() },
                )
                .await?
        }
    };
    Ok(posted.notices)
}

pub(super) async fn withdraw(client: Client, Body(body): Body<CourseNames>) -> Result<Vec<NoticeRow>, Error> {
    client.jobs().withdraw(at_least_one("names", body.names)?, Some(false)).await
}
