//! The trust list, and verifying credentials against it.

mod anchors;
mod badge_issuers;
pub(crate) mod own;
mod verification;

use knackmesh_protocol::{
    credential::{
        import::Form,
        trust_document::{self, TrustDocumentError},
    },
    key::Did,
    limits::STATUS_AGE_DEFAULT_MS,
};

pub use self::verification::{Verify, verify};
use super::{
    Client,
    wallet::{
        File,
        source::{self, Source},
    },
};
pub use crate::api::verification::bundle::{Examined, VerifyReport};
use crate::{
    api::{
        Error, Exit, FollowOrder, FollowReport, TrustReport,
        trust::{
            AddTrusted, FollowList, ListTrusted, RemoveTrusted,
            witnesses::{WitnessPolicy, Witnesses},
        },
    },
    verify::{Asker, Question, Wanted},
};

/// The trust list, and verifying credentials against it.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::client::{trust::Verify, wallet::File};
///
/// # async fn example() -> Result<(), knackmesh::Error> {
/// let client = knackmesh::Client::open("home")?;
/// let report = client.trust().verify(vec![File::read("badge.json")?], Verify::default()).await?;
/// println!("verified: {}", report.is_verified());
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Trust<'a> {
    pub(super) client: &'a Client,
}

/// What the owner says of an issuer. By default it is recognised, at first for every skill.
#[derive(Clone, Debug, Default)]
pub struct Entry {
    /// What it is called; as before when absent.
    pub name: Option<String>,
    /// The only skills that it is recognised for, by URI or name; as before when there is none.
    pub skills: Vec<String>,
    /// Whether it is distrusted.
    pub distrusted: bool,
}

/// The options of following a signed trust list.
#[derive(Clone, Debug, Default)]
pub struct Follow {
    /// Who must have signed it. When absent, it is followed only if its signer already is.
    pub from: Option<Did>,
    /// Only report what it would change.
    pub dry_run: bool,
    /// Ask nobody for the signer's keys: use cached copies.
    pub offline: bool,
}

#[knackmesh_macros::boxed]
impl Trust<'_> {
    /// The trusted and distrusted issuers.
    ///
    /// # Errors
    /// When the home cannot be read.
    pub async fn list(&self) -> Result<TrustReport, Error> {
        self.client.call(ListTrusted {}).await
    }

    /// Adds an issuer or changes its entry, and returns the list.
    ///
    /// # Errors
    /// When a skill is unknown, or the list is full.
    pub async fn add(&self, issuer: Did, entry: Entry) -> Result<TrustReport, Error> {
        let Entry { name, skills, distrusted } = entry;
        self.client.call(AddTrusted { issuer, name, distrusted, skills }).await
    }

    /// Removes the owner's entry on an issuer, and returns the list.
    ///
    /// # Errors
    /// When there is no such entry.
    pub async fn remove(&self, issuer: Did) -> Result<TrustReport, Error> {
        self.client.call(RemoveTrusted { issuer }).await
    }

    /// Follows a list that somebody signed. [`FollowReport::followed`] says whether it is followed now.
    ///
    /// # Errors
    /// When the file is no trust list, is not verified, or was signed by another than [`Follow::from`].
    pub async fn follow(&self, file: File, options: Follow) -> Result<FollowReport, Error> {
        self.follow_source(&Source::File(file), options, &|_| {}).await
    }

    #[doc(hidden)]
    pub async fn follow_source(
        &self,
        list: &Source,
        options: Follow,
        on_ask: &(dyn Fn(&Question<'_>) + Sync),
    ) -> Result<FollowReport, Error> {
        const HINT: &str = "name a list signed by `knack trust export`";
        let asker = Asker::new(&source::fetcher(Some(self.client.home()?), options.offline)?, on_ask);
        let opened = list.open(&asker).await.map_err(|refusal| match refusal.exit {
            Exit::NotVerified => Error { hint: HINT.into(), ..refusal },
            _ => refusal,
        })?;
        // Nobody is asked about what is no list.
        match &opened.form {
            Form::Credential(credential) if trust_document::is_one(credential) => {}
            _ => {
                let message = format!("{}: {}", list.name(), TrustDocumentError::Type);
                return Err(Error::new(Exit::NotVerified, message, HINT));
            }
        }
        source::fetch(&opened.text, STATUS_AGE_DEFAULT_MS, &asker).await?;
        let order = FollowOrder { text: opened.text, from: options.from, dry: options.dry_run };
        self.client.call(FollowList(order)).await
    }

    /// The stored witness policy.
    pub async fn witness_policy(&self) -> Result<Option<WitnessPolicy>, Error> {
        self.client.call(Witnesses::Get).await
    }

    /// Stores a witness policy, with the issuers whose credentials need an inclusion proof.
    pub async fn set_witness_policy(
        &self,
        file: &File,
        logged: &[Wanted],
    ) -> Result<Option<WitnessPolicy>, Error> {
        let issuers = |wanted: &Wanted| {
            if let Wanted::Of(issuers) = wanted { issuers.clone() } else { Vec::new() }
        };
        let policy = WitnessPolicy {
            policy: file.policy()?.to_string(),
            logged_all: logged.contains(&Wanted::All),
            logged: logged.iter().flat_map(issuers).collect(),
        };
        self.client.call(Witnesses::Set(Some(policy))).await
    }
}
