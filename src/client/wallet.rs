//! The holder's credentials and profile.

pub(crate) mod badges;
pub(crate) mod circumstances;
pub mod claims;
mod copies;
pub mod draft;
mod import;
pub mod openid;
pub mod profile;
mod scans;
pub mod source;
mod status;
pub mod title;
mod versions;

use knackmesh_protocol::{
    credential::Credential,
    key::Did,
    promise::{Promise, PromiseError},
    wire,
};

pub use self::import::Progress;
use self::source::Fetching;
pub use self::{import::Import, source::File};
use super::{Client, inconsistent};
pub use crate::api::wallet::import::{
    Claim, ClaimOutcome, Claims, ImportOutcome, ImportReport, Imported, PassedOver,
};
pub use crate::api::wallet::paper::PaperCertificate;
use crate::api::{
    Code, CredentialRow, DisclosedCredential, DisclosedRow, Error, Exit, ImportOrder, ImportedRow,
    ProfileOrder, ProfileReport, ShowOrder, ShownRow,
    wallet::{
        ChangeProfile, CreateSingleUseKeys, ForgetCredentials, ImportCredential, ListCredentialTexts,
        ListCredentials, ListDisclosures, ShowCredentials,
        paper::{DeclarePapers, PaperRow},
        report::GetCredentialText,
    },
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
            let page = self.credentials_page(Vec::new(), rows.len(), Some(AT_ONCE)).await?;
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
        let rows = self.credentials_page(vec![id.to_owned()], 0, None).await?;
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

    /// Removes credentials, each named by its id or the beginning of it. What was published does not change.
    ///
    /// # Errors
    /// [`Code::CREDENTIAL_NOT_IN_WALLET`] unless each names exactly one credential; then none is removed.
    pub async fn forget(&self, ids: Vec<String>) -> Result<Vec<DisclosedCredential>, Error> {
        self.client.call(ForgetCredentials { names: ids }).await
    }

    /// Makes new single-use keys, for an issuer to bind copies of a credential to.
    ///
    /// # Errors
    /// When the home has no room for so many.
    pub async fn single_use_keys(&self, count: u32) -> Result<Vec<Did>, Error> {
        self.client.call(CreateSingleUseKeys { count }).await
    }

    /// Asks the issuers of all stored credentials for their current status.
    pub async fn refresh(&self, on_fetch: &(dyn Fn(Fetching<'_>) + Sync)) -> Result<(), Error> {
        let fetcher = self.status_fetcher().await?;
        let mut skip = 0;
        loop {
            let texts = self.texts_page(skip, Some(AT_ONCE)).await?;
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
        self.store(ImportOrder { name, text: credential.text().to_owned(), email: None }).await
    }

    /// Stores one credential.
    #[doc(hidden)]
    pub async fn store(&self, order: ImportOrder) -> Result<ImportedRow, Error> {
        self.client.call(ImportCredential(order)).await
    }

    /// Changes the profile, and returns it. The default order changes nothing.
    ///
    /// # Errors
    /// When a skill is unknown, or the profile has no room for a claim.
    pub async fn profile(&self, order: ProfileOrder) -> Result<ProfileReport, Error> {
        self.client.call(ChangeProfile(order)).await
    }

    /// Adds certificates on paper to the profile as self-declared claims, and lists all that it has.
    pub async fn declare(&self, certificates: Vec<PaperCertificate>) -> Result<Vec<PaperRow>, Error> {
        self.client.call(DeclarePapers { certificates }).await
    }

    /// Presents credentials to a verifier, and records that. Also returns those that were left out, each with the reason.
    pub async fn show(&self, order: ShowOrder) -> Result<(Vec<ShownRow>, Vec<String>), Error> {
        self.client.call(ShowCredentials(order)).await
    }

    /// One page of the stored credentials, or those with these ids.
    #[doc(hidden)]
    pub async fn credentials_page(
        &self,
        names: Vec<String>,
        skip: usize,
        most: Option<usize>,
    ) -> Result<Vec<CredentialRow>, Error> {
        self.client.call(ListCredentials { names, skip, most }).await
    }

    /// One page of their texts.
    #[doc(hidden)]
    pub async fn texts_page(&self, skip: usize, most: Option<usize>) -> Result<Vec<String>, Error> {
        self.client.call(ListCredentialTexts { skip, most }).await
    }

    /// The newest records of presentations.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn disclosures(&self, newest: usize) -> Result<Vec<DisclosedRow>, Error> {
        self.client.call(ListDisclosures { newest }).await
    }
}
