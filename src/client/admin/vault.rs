//! Moving from the phone app to a computer.

use std::{collections::BTreeMap, fs, io::Write};

use knackmesh_protocol::{time::Timestamp, vault::SignInKey};
use tempfile::NamedTempFile;

use super::{Admin, RestoreReport, backup::no_room};
use crate::{
    api::{Code, Error, Exit, hub::site::REQUEST_PATH},
    clock::now,
    fetch::Fetcher,
    home::{Home, PROFILES},
    store::{self, Store},
    vault::{Loaded, Vault, VaultError},
};

#[knackmesh_macros::boxed]
impl Admin<'_> {
    /// Replaces an unused home with that of the phone app, by its sign-in link. What is published stays published, and the app refuses
    /// to open it from then on. An interrupted move can be repeated for a day.
    pub async fn move_from_phone(&self, link: &str) -> Result<RestoreReport, Error> {
        self.restore_from(self.vault_reader(link)?).await
    }

    /// [`Admin::stage`] for a sign-in link.
    #[doc(hidden)]
    pub async fn stage_from_phone(&self, link: &str) -> Result<NamedTempFile, Error> {
        self.require_blank().await?;
        self.blocking(self.vault_reader(link)?).await
    }

    /// Tells a closed profile that it comes from a backup, which was `made` then.
    #[doc(hidden)]
    pub fn mark_as_old(profile: &Home, made: Option<Timestamp>) -> Result<(), Error> {
        let store = Store::open(profile)?;
        made.map_or(Ok(()), |made| store.put(store::records::ARCHIVED, &made))?;
        store::mark_restored(&store, now(), crate::node::random_number()?)?;
        Ok(store.flush()?)
    }

    fn vault_reader(
        &self,
        link: &str,
    ) -> Result<impl FnOnce(&Home) -> Result<NamedTempFile, Error> + use<>, Error> {
        let (key, origin) = SignInKey::find(link).map_err(VaultError::from)?;
        let origin = origin.ok_or_else(|| {
            let error = Error::new(Exit::Usage, "the key alone names no hub", "give the whole sign-in link");
            error.with_code(Code::SIGN_IN_KEY)
        })?;
        let web: Fetcher = self.client.hub().web()?;
        let post = move |body: &[u8]| {
            let headers = vec![("content-type", "application/cbor".to_owned())];
            crate::system::block_on(web.reply_to(
                &format!("{origin}{REQUEST_PATH}"),
                headers,
                Some(body.to_vec()),
            ))
        };
        Ok(move |home: &Home| {
            let mut vault = Vault::new(key, None, post);
            let is_current = !matches!(vault.load(true)?, Loaded::Restored(_));
            let archive = archive(home, vault.files()?, is_current)?;
            vault.mark_moved()?;
            Ok(archive)
        })
    }
}

/// A vault's files as a backup has them, in the home's folder.
fn archive(
    home: &Home,
    mut files: BTreeMap<String, Vec<u8>>,
    is_current: bool,
) -> Result<NamedTempFile, Error> {
    let mut profiles = BTreeMap::<String, BTreeMap<String, Vec<u8>>>::new();
    for (path, bytes) in &files {
        if let [PROFILES, folder, name] = path.splitn(3, '/').collect::<Vec<_>>()[..] {
            profiles
                .entry(format!("{PROFILES}/{folder}"))
                .or_default()
                .insert(name.to_owned(), bytes.clone());
        }
    }
    files.retain(|path, _| !path.starts_with(&format!("{PROFILES}/")));
    // One without a store was being created.
    for (name, own) in profiles.into_iter().filter(|(_, own)| own.contains_key("own.db")) {
        files.insert(name, fs::read(archive(home, own, is_current)?.path()).map_err(no_room)?);
    }
    let mut file = NamedTempFile::with_prefix_in("restoring-", home.dir()).map_err(no_room)?;
    file.write_all(&files.remove("own.db").ok_or(VaultError::Damaged)?).map_err(no_room)?;
    store::pack(file.path(), &files, now(), is_current)?;
    Ok(file)
}
