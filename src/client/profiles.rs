//! Further profiles, each with its own pseudonym.

mod recovery;

use knackmesh_node::profiles::not_found;
use knackmesh_protocol::{
    limits::{PROFILE_NAME_CHARACTERS_MAX, PROFILES_ACTIVE_MAX, PROFILES_MAX},
    text::shown,
};

use super::{
    Client, Connection,
    privacy::{Erase, EraseReport},
};
pub use crate::api::profiles::{CreatedProfile, NewProfile, ProfileRow};
use crate::{
    api::{
        Code, Error, Exit,
        profiles::{GetHandover, GetNeededUntil, GetProfileNumbers, NoteProfiles, SeedProfile, TakeHandover},
        publication::GetExposure,
    },
    home::{Home, ProfileFile},
    system::control,
};

/// Further profiles. They share the home's DID and settings, and nothing that the network sees.
///
/// `knack up` runs a node for each; a program calls [`Client::run`] on the client of each.
///
/// ```no_run
/// # mod knackmesh { pub use knackmesh_client::{self as client, Client}; pub use knackmesh_node::*; }
/// use knackmesh::client::{profiles::NewProfile, publication::Publish};
///
/// # async fn example(client: knackmesh::Client) -> Result<(), knackmesh::Error> {
/// let mut new = NewProfile::default();
/// new.name = "translator".to_owned();
/// new.credentials = vec!["3f2a".to_owned()];
/// client.profiles().create(new).await?;
/// client.profiles().open("translator")?.publication().publish(Publish::default()).await?;
/// # Ok(()) }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct Profiles<'a> {
    pub(super) client: &'a Client,
}

#[knackmesh_macros::boxed]
impl Profiles<'_> {
    /// The main profile, then the others by name. Those whose nodes run fetch their messages first.
    ///
    /// # Errors
    /// When one of them cannot be read.
    pub async fn list(&self) -> Result<Vec<ProfileRow>, Error> {
        self.try_to_recover().await;
        let mut rows = Vec::new();
        for home in self.client.home()?.profiles()? {
            let client = self.switch_to(&home).await?;
            client.hub().fetch_soon().await;
            rows.push(row(&client).await?);
        }
        Ok(rows)
    }

    /// The names of the other profiles that are published.
    #[doc(hidden)]
    pub async fn published_others(&self) -> Result<Vec<String>, Error> {
        let rows = self.ask_others(async |other| row(&other).await).await?;
        Ok(rows.into_iter().filter_map(|(name, row)| row.published_until.map(|_| name)).collect())
    }

    /// Whether this or another profile of the home is discreet.
    #[doc(hidden)]
    pub async fn has_discreet(&self) -> Result<bool, Error> {
        let others = self.ask_others(async |other| other.privacy().is_discreet().await).await?;
        Ok(others.iter().any(|(_, is_discreet)| *is_discreet) || self.client.privacy().is_discreet().await?)
    }

    /// The client of a profile; `main` is the home's own.
    ///
    /// # Errors
    /// [`Code::PROFILE_NOT_FOUND`].
    pub fn open(&self, name: &str) -> Result<Client, Error> {
        self.client_of(&Profiles::find(self.client.home()?, name)?)
    }

    #[doc(hidden)]
    pub fn find(home: &Home, name: &str) -> Result<Home, Error> {
        let all = home.profiles()?;
        home.profile_named(name).filter(|named| all.contains(named)).ok_or_else(|| not_found(name))
    }

    /// Creates a profile with a mailbox at a hub. It starts with this profile's trust list, rules for inquiries and
    /// discreet switch, and no claims.
    ///
    /// # Errors
    /// [`Code::PROFILE_NAME`], [`Code::PROFILE_EXISTS`], [`Code::PROFILES_FULL`], [`Code::PROFILE_NEEDS_HUB`],
    /// [`Code::PROFILE_NEEDS_INVITATION`], or when the hub is not reached. Then nothing has changed.
    pub async fn create(&self, new: NewProfile) -> Result<CreatedProfile, Error> {
        Box::pin(self.add(new, false)).await
    }

    /// Replaces this profile by one with the same claims and a fresh pseudonym. This one is hidden, and keeps its conversations.
    ///
    /// No shortlist has the new pseudonym, but whoever compares claims recognises it. Single-use copies and the words of
    /// the CV are not taken over.
    ///
    /// # Errors
    /// As [`Profiles::create`], or [`Code::PROFILE_REPLACED`].
    pub async fn renew(&self, mut new: NewProfile) -> Result<CreatedProfile, Error> {
        let home = self.client.home()?;
        if let Some(name) = home.replaced_by()? {
            let message = format!("a fresh pseudonym has replaced this profile already: {name}");
            let hint = format!("renew that one: `knack --profile '{name}' profile renew`");
            return Err(Error::new(Exit::Refused, message, hint).with_code(Code::PROFILE_REPLACED));
        }
        if new.name.is_empty() {
            new.name = next_name(home);
        }
        let held = self.client.wallet().credentials().await?;
        new.credentials =
            held.into_iter().filter(|row| row.copy.is_none()).map(|row| row.checks.id).collect();
        Box::pin(self.add(new, true)).await
    }

    /// Gives another profile credentials of this one, by their ids or the beginnings of them.
    ///
    /// # Errors
    /// [`Code::PROFILE_NOT_FOUND`], or when an id is unknown or that of a single-use copy.
    pub async fn copy_credentials(&self, ids: &[String], to: &str) -> Result<(), Error> {
        self.hand_over(ids, &self.open(to)?).await
    }

    /// Erases a further profile as [`Privacy::erase`](super::privacy::Privacy::erase) does a home.
    ///
    /// # Errors
    /// [`Code::PROFILE_NOT_FOUND`]; the main profile goes only with the home.
    pub async fn remove(&self, name: &str, erase: Erase) -> Result<EraseReport, Error> {
        let own = self.client.home()?;
        let begun = own.profile_named(name).filter(|home| *home != own.main() && home.is_erased());
        let home = begun.map_or_else(|| Profiles::find(own, name), Ok)?;
        if home == own.main() {
            let hint = "hide it with `knack withdraw --all`, or erase everything with `knack node erase`";
            return Err(Error::new(Exit::Refused, "the main profile cannot be removed by itself", hint));
        }
        self.client.privacy().erase_homes(std::slice::from_ref(&home), &erase).await
    }

    /// Deletes what a kill has left of profiles that were being removed.
    #[doc(hidden)]
    pub fn finish_removals(home: &Home) -> Result<(), Error> {
        let mut begun = home.profile_folders()?;
        begun.retain(|one| one.is_erased() && !control::is_listening(&one.socket()));
        Ok(begun.iter().try_for_each(|one| one.delete().map(drop))?)
    }

    fn client_of(&self, home: &Home) -> Result<Client, Error> {
        if home == self.client.home()? {
            return Ok(self.client.clone());
        }
        Ok(match Connection::holding(home) {
            Some(connection) => Client::connected(Some(home), connection),
            None => Client::lazy(home, |repair| tracing::warn!(repair)),
        })
    }

    /// The answer of each other profile, with its name. One that cannot be read must not keep this one from working.
    pub(super) async fn ask_others<T, F: Future<Output = Result<T, Error>>>(
        &self,
        ask: impl Fn(Client) -> F,
    ) -> Result<Vec<(String, T)>, Error> {
        let mut answers = Vec::new();
        for home in self.others()? {
            let name = home.profile_file().name;
            match ask(self.switch_to(&home).await?).await {
                Ok(answer) => answers.push((name, answer)),
                Err(error) => tracing::warn!(%error, name, "another profile cannot be read"),
            }
        }
        Ok(answers)
    }

    /// The client of any profile. This one's home is closed first, so that two commands never wait for each other.
    pub(super) async fn switch_to(&self, home: &Home) -> Result<Client, Error> {
        self.client.release().await;
        self.client_of(home)
    }

    /// The other profiles.
    pub(super) fn others(&self) -> Result<Vec<Home>, Error> {
        let own = self.client.home()?;
        Ok(own.profiles()?.into_iter().filter(|home| home != own).collect())
    }

    async fn hand_over(&self, ids: &[String], to: &Client) -> Result<(), Error> {
        let mut handovers = Vec::new();
        for id in ids {
            handovers.push(self.client.call(GetHandover { id: id.clone() }).await?);
        }
        self.client.release().await;
        for handover in handovers {
            to.call(TakeHandover { handover }).await?;
        }
        Ok(())
    }

    async fn add(&self, new: NewProfile, is_renewal: bool) -> Result<CreatedProfile, Error> {
        let (own, name) = (self.client.home()?, new.name.trim());
        let keys = own.keys()?;
        self.try_to_recover().await;
        let home = vacant(own, name, is_renewal)?;
        let numbers = self.switch_to(&own.main()).await?.call(GetProfileNumbers {}).await?;
        let mut file = ProfileFile { name: name.to_owned(), is_incomplete: true, ..ProfileFile::default() };
        if is_renewal {
            file.replaces = [own.profile_file().replaces, vec![keys.view.public()]].concat();
        }
        if home.is_profile() {
            home.delete()?;
        }
        home.write_profile_file(&file)?;
        let client = self.client_of(&home)?;
        let set_up = async {
            match numbers {
                Some(numbers) => home.init_as_profile(&own.parent_keys()?, numbers.next)?,
                None => home.init_with_root_key(&keys.root)?,
            }
            self.client.call(SeedProfile { name: name.to_owned(), with_claims: is_renewal }).await?;
            self.hand_over(&new.credentials, &client).await?;
            if let Some(is_on) = new.discreet {
                client.privacy().set_discreet(is_on).await?;
            }
            Box::pin(client.hub().join_for_profile(new.hub.as_deref(), self.client)).await
        };
        let mut problems = match set_up.await {
            Ok(problems) => problems,
            Err(error) => {
                client.release().await;
                home.delete()?;
                return Err(error);
            }
        };
        if is_renewal {
            problems.extend(self.hide().await.err());
        }
        let profile = row(&client).await?;
        client.release().await;
        if let Some(numbers) = numbers {
            self.switch_to(&own.main())
                .await?
                .call(NoteProfiles { next: numbers.next + 1, has_searched: false })
                .await?;
        }
        home.write_profile_file(&ProfileFile { is_incomplete: false, ..file })?;
        Ok(CreatedProfile { profile, problems })
    }

    async fn hide(&self) -> Result<(), Error> {
        let status = self.client.admin().status().await?;
        if status.published_until.or(status.published_elsewhere_until).is_none() {
            return Ok(());
        }
        self.client.hub().with_node(self.client.publication().withdraw()).await.map(drop)
    }
}

async fn row(client: &Client) -> Result<ProfileRow, Error> {
    let (home, status) = (client.home()?, client.admin().status().await?);
    let replaced_by = home.replaced_by()?;
    Ok(ProfileRow {
        name: home.profile_file().name,
        recovered: home.profile_file().is_recovered,
        view: status.view,
        published_until: status.published_until.or(status.published_elsewhere_until),
        news: status.news,
        credentials: status.credentials,
        discreet: client.call(GetExposure {}).await?.discreet,
        needed_until: if replaced_by.is_some() { client.call(GetNeededUntil {}).await? } else { None },
        replaced_by,
    })
}

/// Where a new profile of this name goes, if there is room for one.
fn vacant(own: &Home, name: &str, is_renewal: bool) -> Result<Home, Error> {
    let home = own.profile_named(name).ok_or_else(|| {
        let message = format!("`{}` cannot be the name of a profile", shown(name));
        let hint = format!("use up to {PROFILE_NAME_CHARACTERS_MAX} letters, digits, spaces, - and _");
        Error::new(Exit::Usage, message, hint).with_code(Code::PROFILE_NAME)
    })?;
    Profiles::finish_removals(own)?;
    let all = own.profiles()?;
    if all.contains(&home) || (home.dir().exists() && !home.is_profile()) {
        let error = Error::new(Exit::Usage, format!("the name {name} is taken"), "choose another");
        return Err(error.with_code(Code::PROFILE_EXISTS));
    }
    let active = all.iter().filter(|one| !matches!(one.replaced_by(), Ok(Some(_)))).count();
    if all.len() >= PROFILES_MAX || (active >= PROFILES_ACTIVE_MAX && !is_renewal) {
        let message = format!(
            "a home has at most {PROFILES_ACTIVE_MAX} profiles, or {PROFILES_MAX} with replaced ones"
        );
        let error = Error::new(Exit::Refused, message, "remove one: `knack profile remove NAME`");
        return Err(error.with_code(Code::PROFILES_FULL));
    }
    Ok(home)
}

/// `nurse-2` after `nurse`, and `nurse-3` after that.
fn next_name(own: &Home) -> String {
    let name = own.profile_file().name;
    let numbered = name.rsplit_once('-').and_then(|(base, number)| Some((base, number.parse::<u16>().ok()?)));
    let (base, number) = numbered.unwrap_or((&name, 1));
    let base: String = base.chars().take(PROFILE_NAME_CHARACTERS_MAX - "-65536".len()).collect();
    let is_free = |name: &String| own.profile_named(name).is_none_or(|home| !home.dir().exists());
    (u32::from(number) + 1..).map(|number| format!("{base}-{number}")).find(is_free).unwrap_or_default()
}
