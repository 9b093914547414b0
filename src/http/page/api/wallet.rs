//! Importing credentials and CVs, editing the profile, and removing credentials.

use knackmesh_protocol::{
    skill::{Level, Rating},
    terms::WorkMode,
};
use schemars::JsonSchema;
use serde::Deserialize;

use super::{
    input::{Body, Page, Upload, at_least_one, parsed},
    notes::Notes,
};
use crate::{
    api::{
        CredentialRow, DisclosedCredential, Error, ProfileReport, place,
        publication::{GetIntroduction, GetOwnWords, GetWordList},
        schemas,
        wallet::ForgetCredentials,
    },
    client::{
        Client,
        wallet::{
            Import, ImportOutcome,
            profile::{ProfileEdit, Reading},
            source::Fetching,
        },
    },
};

/// Files to import. Nothing is published.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ImportFiles {
    /// Credentials, badges, bundles and CVs. A file named `*.tlog-proof` holds inclusion proofs for the others.
    files: Vec<Upload>,
    /// Fetch the documents needed for verification; issuers learn that somebody is verifying.
    #[serde(default)]
    fetch: bool,
    /// The holder's e-mail address, to compare with a badge's recipient; it is not stored.
    email: Option<String>,
    /// Add the skills found in a CV to the profile. Otherwise confirm some of them with `POST /profile`.
    #[serde(default)]
    claim_all: bool,
    /// With `claim_all`, also keep the CV's job title, keywords and words, and leave its licences for the holder to claim.
    #[serde(default)]
    words: bool,
}

/// Changes to the profile. What is left out stays.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ProfileChange {
    #[serde(default)]
    claim: Vec<NewClaim>,
    /// Own job titles to add, the latest first. They are published as text, so their owner must have confirmed each.
    #[serde(default)]
    titles: Vec<String>,
    /// Keywords to add, likewise.
    #[serde(default)]
    keywords: Vec<String>,
    /// Further words that a strict search finds. Everybody reads them only if `public_fields` names them.
    #[serde(default)]
    words: Vec<String>,
    /// Removes each of those terms that has one of these words or phrases.
    #[serde(default)]
    drop_words: Vec<String>,
    /// Removes all of them first.
    #[serde(default)]
    clear_words: bool,
    /// Replaces the introduction, which is published as text; an empty one removes it.
    introduction: Option<String>,
    /// `training`, `entry`, `experienced` or `senior`; `none` removes it.
    career: Option<String>,
    /// Claims, job titles and keywords to drop, by name or URI.
    #[serde(default)]
    drop: Vec<String>,
    /// A country or subdivision, by name or ISO 3166 code; `none` removes it.
    region: Option<String>,
    /// Working languages, by name or BCP 47 code. They replace those set before.
    #[serde(default)]
    languages: Vec<String>,
    /// They replace those set before.
    #[serde(default)]
    #[schemars(with = "Vec<schemas::WorkMode>")]
    modes: Vec<WorkMode>,
    /// The earliest start, as `YYYY-MM-DD`.
    available: Option<String>,
    #[serde(default)]
    particulars: crate::client::wallet::particulars::ParticularsEdit,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct NewClaim {
    /// A skill, licence or occupation, by name or URI.
    skill: String,
    /// Only if its owner states one.
    #[schemars(with = "Option<schemas::Level>")]
    level: Option<Level>,
    /// In place of a level: 2 or 1 for an occupation that is earlier or lesser work.
    #[schemars(with = "Option<schemas::Level>")]
    weight: Option<Level>,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct CredentialIds {
    /// Ids or id prefixes from `GET /credentials`. If one is unknown, none is removed.
    ids: Vec<String>,
}

pub(super) async fn import(
    client: Client,
    Body(body): Body<ImportFiles>,
    notes: Notes,
) -> Result<Vec<ImportOutcome>, Error> {
    let ImportFiles { files, fetch, email, claim_all, words } = body;
    let files = at_least_one("files", files)?.into_iter().map(Upload::file).collect::<Result<_, _>>()?;
    let report = client.wallet().import(files, Import { fetch, email, claim_all, words }).await?;
    for passed_over in &report.passed_over {
        notes.add(&format!("{}: skipped: {}", passed_over.file, passed_over.parts.join(", ")));
    }
    Ok(report.rows)
}

pub(super) async fn own_words(client: Client) -> Result<schemas::OwnWords, Error> {
    let (own, list) = (client.call(GetOwnWords {}).await?, client.call(GetWordList {}).await?);
    let words = list.terms().map(str::to_owned).collect();
    Ok(schemas::OwnWords { titles: own.titles().to_vec(), keywords: own.keywords().to_vec(), words })
}

pub(super) async fn introduction(client: Client) -> Result<schemas::Introduction, Error> {
    let own = client.call(GetIntroduction {}).await?;
    Ok(schemas::Introduction { text: own.text().to_owned(), career: own.career() })
}

pub(super) async fn edit_profile(
    client: Client,
    Body(change): Body<ProfileChange>,
    notes: Notes,
) -> Result<ProfileReport, Error> {
    let region = |name: &str| (name != "none").then(|| place::region(name)).transpose();
    let edit = ProfileEdit {
        region: change.region.as_deref().map(region).transpose()?,
        languages: change.languages.iter().map(|name| place::language(name)).collect::<Result<_, _>>()?,
        modes: change.modes,
        available: parsed("available", change.available)?,
        particulars: change.particulars,
        claim: change
            .claim
            .into_iter()
            .map(|claim| (claim.skill, Rating::new(claim.level, claim.weight)))
            .collect(),
        drop: change.drop,
        titles: change.titles,
        keywords: change.keywords,
        words: change.words,
        drop_words: change.drop_words,
        clear_words: change.clear_words,
        introduction: change.introduction,
        career: change.career.map(|name| (name != "none").then(|| name.parse()).transpose()).transpose()?,
    };
    let on_reading = |reading: Reading<'_>| match reading {
        Reading::As { name, kind, label } => notes.add(&format!("`{name}` is read as the {kind} {label}")),
        Reading::Keyword(name) => {
            notes.add(&format!("the taxonomy lacks `{name}`, so it is kept as a keyword"))
        }
        Reading::NotLicence(label) => notes.add(&format!("the credential {label} was not claimed")),
    };
    client.wallet().edit_profile(edit, &on_reading).await
}

pub(super) async fn remove(
    client: Client,
    Body(body): Body<CredentialIds>,
) -> Result<Vec<DisclosedCredential>, Error> {
    client.call(ForgetCredentials { names: at_least_one("ids", body.ids)? }).await
}

pub(super) async fn refresh(client: Client, page: Page, notes: Notes) -> Result<Vec<CredentialRow>, Error> {
    client.wallet().refresh(&|event| note_problem(event, &notes)).await?;
    super::home::credentials(client, page).await
}

/// Says of which issuer no status came.
pub(super) fn note_problem(event: Fetching<'_>, notes: &Notes) {
    match event {
        Fetching::Problem(reason) => notes.add(reason),
        Fetching::Failed(error) => notes.add(&error.message),
        _ => {}
    }
}
