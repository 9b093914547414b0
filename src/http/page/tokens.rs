//! Tokens by which scripts use the API: each has a name, and what it may do. The home keeps their hashes alone.

use std::{collections::BTreeMap, fs, path::PathBuf, sync::Mutex};

use knackmesh_protocol::{time::Timestamp, wire::hex};
use serde::{Deserialize, Serialize};

use crate::{
    api::rfc3339,
    clock::{now, today, zone},
    home::{Home, HomeError, write_new},
};

/// Declares the permissions with their names and what each allows.
macro_rules! permissions {
    ($($variant:ident $name:literal $allows:literal,)*) => {
        /// What a script may do.
        ///
        /// A new kind of power gets a new permission, so that existing tokens never gain it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Permission {
            $(#[doc = $allows] #[serde(rename = $name)] $variant,)*
        }

        impl Permission {
            /// Every permission.
            pub const ALL: &[Self] = &[$(Self::$variant),*];

            /// Its name in commands and in JSON.
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// What it allows, in English.
            pub fn allows(self) -> &'static str {
                match self { $(Self::$variant => $allows,)* }
            }
        }
    };
}

permissions! {
    Read "read" "Read the home's data; compute gaps, matches, learning paths and drafts",
    Query "query" "Search for candidates, and save jobs",
    Publish "publish" "Publish the profile, answer inquiries, apply, and post jobs and courses",
    Inquire "inquire" "Send inquiries and messages to candidates",
    Issue "issue" "Sign credentials; manage pickups",
    Revoke "revoke" "Revoke, suspend and reinstate any issued credential; export status lists",
    Profile "profile" "Import and remove credentials, and edit the profile",
    Verify "verify" "Verify credentials and presentations",
    Trust "trust" "Change the trust list",
    Team "team" "Read and sign team contracts",
    Workforce "workforce" "Read and build workforce maps",
    Demand "demand" "Import job postings into the demand history",
    Board "board" "Manage a hub's job feeds, and post jobs for employers",
    Readers "readers" "Decide who reads the profiles of a hub's members, and raise limits",
    Profiles "profiles" "List and create profiles, get a fresh pseudonym, and make a profile discreet or not",
    Export "export" "Export all data on the owner, in every profile, and on candidates",
    Erase "erase" "Erase a profile, or everything",
}

impl Permission {
    /// The permission with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|permission| permission.name() == name)
    }
}

/// A token, without its secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(from = "Stored")]
pub struct Token {
    /// What it was made for.
    pub name: String,
    /// What it may do.
    pub may: Vec<Permission>,
    /// Since when.
    #[serde(with = "rfc3339")]
    pub since: Timestamp,
    hash: String,
    /// The account of a workspace that it acts as. Such a token works only there.
    #[serde(skip_serializing_if = "Option::is_none")]
    maker: Option<u64>,
}

impl Token {
    pub(super) fn maker(&self) -> Option<u64> {
        self.maker
    }
}

/// A token in its file. Up to home format 10, `may` had only four of the permissions.
#[derive(Deserialize)]
struct Stored {
    name: String,
    may: Vec<Permission>,
    #[serde(default)]
    may_issue: bool,
    #[serde(default)]
    may_also: Vec<String>,
    #[serde(with = "rfc3339")]
    since: Timestamp,
    hash: String,
    maker: Option<u64>,
}

impl From<Stored> for Token {
    fn from(Stored { name, mut may, may_issue, may_also, since, hash, maker }: Stored) -> Self {
        may.extend(may_issue.then_some(Permission::Issue));
        may.extend(may_also.iter().filter_map(|name| Permission::named(name)));
        Token { name, may, since, hash, maker }
    }
}

/// The tokens of a home.
///
/// # Errors
/// When their file cannot be read.
pub fn all(home: &Home) -> Result<Vec<Token>, HomeError> {
    match fs::read(file(home)) {
        Ok(bytes) => {
            serde_json::from_slice(&bytes).map_err(|e| HomeError::Io(file(home), std::io::Error::other(e)))
        }
        Err(e) if e.kind() == std::io::ErrorKind::NotFound => Ok(Vec::new()),
        Err(e) => Err(HomeError::Io(file(home), e)),
    }
}

/// Makes a token, in place of one with the same name; the text is not kept.
///
/// # Errors
/// When the system gives no random numbers, or the file cannot be written.
pub fn make(home: &Home, name: &str, may: &[Permission]) -> Result<String, HomeError> {
    make_as(home, None, name, may)
}

/// As [`make`], for an account and the id of its workspace.
pub(super) fn make_as(
    home: &Home,
    maker: Option<(u64, &str)>,
    name: &str,
    may: &[Permission],
) -> Result<String, HomeError> {
    let mut bytes = [0; 32];
    crate::system::random::fill(&mut bytes).map_err(HomeError::Random)?;
    let (maker, workspace) = maker.map(|(account, id)| (account, format!("{id}_"))).unzip();
    let text = format!("knack_{}{}", workspace.unwrap_or_default(), hex(&bytes));
    let mut tokens = all(home)?;
    tokens.retain(|token| token.name != name || token.maker != maker);
    tokens.push(Token {
        name: name.to_owned(),
        may: may.to_vec(),
        since: now(),
        maker,
        hash: hash(&text).to_hex().to_string(),
    });
    write(home, &tokens)?;
    Ok(text)
}

/// Ends a token; says whether there was one.
///
/// # Errors
/// When the file cannot be read or written.
pub fn remove(home: &Home, name: &str) -> Result<bool, HomeError> {
    remove_of(home, None, name)
}

pub(super) fn remove_of(home: &Home, maker: Option<u64>, name: &str) -> Result<bool, HomeError> {
    let mut tokens = all(home)?;
    let before = tokens.len();
    tokens.retain(|token| token.name != name || token.maker != maker);
    if tokens.len() < before {
        write(home, &tokens)?;
    }
    Ok(tokens.len() < before)
}

/// What whoever brings this text may do; nothing when it is no token of the home.
pub fn permissions(home: &Home, text: &str) -> Option<Vec<Permission>> {
    find(home, text).filter(|token| token.maker.is_none()).map(|token| token.may)
}

pub(super) fn find(home: &Home, text: &str) -> Option<Token> {
    let brought = hash(text);
    // The comparison of hashes takes the same time whatever they are.
    let is_it = |token: &Token| blake3::Hash::from_hex(&token.hash).is_ok_and(|known| known == brought);
    all(home).ok()?.into_iter().find(is_it).inspect(|token| note_use(home, token))
}

/// A token's first use on the last day on which it was used.
pub fn last_use(home: &Home, token: &Token) -> Option<Timestamp> {
    uses(home).remove(&token.hash)
}

/// They have a file of their own, so that recording one cannot bring back a token that is being removed.
const USES: &str = "token-uses.json";

fn uses(home: &Home) -> BTreeMap<String, Timestamp> {
    serde_json::from_slice(&fs::read(home.dir().join(USES)).unwrap_or_default()).unwrap_or_default()
}

fn note_use(home: &Home, token: &Token) {
    static WRITING: Mutex<()> = Mutex::new(());
    if last_use(home, token).map(|at| zone().day_at(at)) == Some(today()) {
        return;
    }
    let _turn = WRITING.lock();
    let (mut uses, tokens) = (uses(home), all(home).unwrap_or_default());
    uses.retain(|hash, _| tokens.iter().any(|one| one.hash == *hash));
    uses.insert(token.hash.clone(), now());
    if let Err(error) = write_new(&home.dir().join(USES), &serde_json::to_vec(&uses).unwrap_or_default()) {
        tracing::debug!(%error, "the use of a token was not recorded");
    }
}

fn write(home: &Home, tokens: &[Token]) -> Result<(), HomeError> {
    let text =
        serde_json::to_vec_pretty(tokens).map_err(|e| HomeError::Io(file(home), std::io::Error::other(e)))?;
    write_new(&file(home), &text)
}

pub fn file(home: &Home) -> PathBuf {
    home.dir().join("tokens.json")
}

pub fn hash(text: &str) -> blake3::Hash {
    blake3::keyed_hash(&blake3::derive_key("knackmesh api token", b""), text.as_bytes())
}
