//! The holder's credentials and profile.

pub(crate) mod badges;
mod career;
pub(crate) mod circumstances;
pub mod claims;
mod copies;
pub mod draft;
mod import;
pub mod openid;
pub mod particulars;
pub mod profile;
mod scans;
pub mod source;
mod status;
pub mod title;
mod versions;
#[doc(hidden)]
pub mod wish;
pub mod word_list;

use knackmesh_protocol::{
    credential::Credential,
    promise::{Promise, PromiseError},
    wire,
};

pub use self::import::Progress;
use self::source::Fetching;
pub use self::{import::Import, source::File};
use super::{Client, inconsistent};
pub use crate::api::wallet::import::{
    Career, Claim, ClaimOutcome, Claims, ImportOutcome, ImportReport, Imported, PassedOver, Suggested,
};
pub use crate::api::wallet::paper::PaperCertificate;
use crate::api::{
    Code, CredentialRow, Error, Exit, ImportOrder, ImportedRow, ProfileOrder, ProfileReport, ShowOrder,
    ShownRow,
    publication::ChangeProfile,
    wallet::{GetCredentialText, ImportCredential, ListCredentialTexts, ListCredentials, ShowCredentials},
};

/// Credentials that are asked for at once: an answer has room for them, and the node does other things in between.
const AT_ONCE: usize = 256;

/// The holder's credentials and profile.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::client::wallet::{File, Import};
///
/// # async fn example() -> Result<(), knackmesh::Error> {
/// let client = knackmesh::Client::open("home")?;
/// let report = client.wallet().import(vec![File::read("badge.json")?], Import::default()).await?;
/// report.errors().for_each(|error| eprintln!("{error}"));
/// for row in client.wallet().credentials().await? {
///     println!("{}", row.checks.credential);
/// }
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Wallet<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// All stored credentials and badges, with their checks as of now. Nobody is asked.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn credentials(&self) -> Result<Vec<CredentialRow>, Error> {
        let mut rows = Vec::new();
        loop {
            let page = self
                .client
                .call(ListCredentials { names: Vec::new(), skip: rows.len(), most: Some(AT_ONCE) })
                .await?;
            let is_last = page.len() < AT_ONCE;
            rows.extend(page);
            if is_last {
                return Ok(rows);
            }
        }
    }

    /// The text of a stored credential, as its issuer signed it. `id` is its id, or the beginning of it.
    ///
    /// # Errors
    /// [`Code::CREDENTIAL_NOT_IN_WALLET`] unless exactly one credential has such an id.
    pub async fn export(&self, id: &str) -> Result<String, Error> {
        let rows =
            self.client.call(ListCredentials { names: vec![id.to_owned()], skip: 0, most: None }).await?;
        let full_id = rows.first().and_then(|row| row.checks.id.parse().ok()).ok_or_else(inconsistent)?;
        self.client.call(GetCredentialText { id: full_id }).await?.ok_or_else(|| {
            Error::new(Exit::Failed, format!("{id}: it was removed meanwhile"), "import it again")
                .with_code(Code::CREDENTIAL_NOT_IN_WALLET)
        })
    }

    /// A credential that a record names. `None` if the owner has removed it since, or it is no verifiable credential.
    pub(crate) async fn kept(&self, id: &str) -> Result<Option<Credential>, Error> {
        match self.export(id).await {
            Ok(text) => Ok(Credential::parse(&text).ok()),
            Err(error) if error.code == Code::CREDENTIAL_NOT_IN_WALLET => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Asks the issuers of all stored credentials for their current status.
    pub async fn refresh(&self, on_fetch: &(dyn Fn(Fetching<'_>) + Sync)) -> Result<(), Error> {
        let fetcher = self.status_fetcher().await?;
        let mut skip = 0;
        loop {
            let texts = self.client.call(ListCredentialTexts { skip, most: Some(AT_ONCE) }).await?;
            source::fetch_all(&texts, &fetcher, on_fetch).await;
            skip += texts.len();
            if texts.len() < AT_ONCE {
                return Ok(());
            }
        }
    }

    /// Opens an escrowed credential with its assessor's key, in hexadecimal, and stores it. `name` is its file's.
    pub async fn redeem(&self, name: String, promise: &Promise, key: &str) -> Result<ImportedRow, Error> {
        let key: Option<[u8; 32]> = wire::unhex(key.trim()).and_then(|key| key.try_into().ok());
        let key = key.ok_or_else(|| {
            Error::new(
                Exit::Usage,
                "this is not a key: 64 hexadecimal digits expected",
                "copy all that `knack issuer attest` printed",
            )
        })?;
        let credential = promise.redeem(&key).map_err(|e| {
            let hint = match e {
                PromiseError::Broken => {
                    "show its issuer, and others, that the escrowed credential is not the one promised"
                }
                _ => "ask your assessor for the key of this escrowed credential",
            };
            Error::new(Exit::NotVerified, e.to_string(), hint)
        })?;
        self.client
            .call(ImportCredential(ImportOrder { name, text: credential.text().to_owned(), email: None }))
            .await
    }

    /// Changes the profile, and returns it. The default order changes nothing.
    ///
    /// # Errors
    /// When a skill is unknown, or the profile has no room for a claim.
    pub async fn profile(&self, order: ProfileOrder) -> Result<ProfileReport, Error> {
        self.client.call(ChangeProfile(order)).await
    }

    /// Presents credentials to a verifier, and records that. Also returns those that were left out, each with the reason.
    pub async fn show(&self, order: ShowOrder) -> Result<(Vec<ShownRow>, Vec<String>), Error> {
        self.client.call(ShowCredentials(order)).await
    }
}
