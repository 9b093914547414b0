//! Other hubs' profiles that an operator hides: finding one, and keeping it out of searches and saved matches.

use knackmesh_protocol::{
    hub::{cases::Reported, directory::Blocklist},
    key::PublicKey,
};

use crate::{
    api::{Error, hub::referrals::OtherProfile, search::number::person},
    clock::now,
    runtime::Node,
};

#[knackmesh_macros::operations]
impl Node {
    /// By pseudonym or candidate number.
    #[operation(Computer, role = Owner)]
    pub(crate) fn find_profiles(&mut self, query: &str) -> Result<Vec<OtherProfile>, Error> {
        let (query, mut found) = (query.trim(), Vec::new());
        let mut views = Vec::from_iter(query.parse::<PublicKey>().ok());
        if views.is_empty() && !query.contains('@') {
            let label = query.rsplit(' ').next().unwrap_or_default();
            self.shelf.items.for_each_header(|header| {
                if person(&header.view.to_string()).eq_ignore_ascii_case(label) {
                    views.push(header.view);
                }
            })?;
        }
        for view in views {
            let Some(summary) = self.shelf.items.summary(&view)? else { continue };
            let item = Reported::Profile(Box::new(summary.clone()));
            let hub = self.moderate(|hub, table| hub.hubs_behind(table, &item))?.pop().map(|(_, name)| name);
            found.push(OtherProfile { summary, hub, is_hidden: self.own.blocklist().hides(&view) });
        }
        Ok(found)
    }

    /// Applies the blocklist to searches, and matches the jobs again that it may change.
    pub(super) async fn hide_profiles(&mut self) -> Result<(), Error> {
        let removed = self.own.blocklist().removed;
        let earlier = self.peer.set_hidden(removed.clone());
        if crate::system::is_browser() || earlier == removed {
            return Ok(());
        }
        if let Some(server) = &mut self.hub_server {
            // Reading all profiles again would make a large hub busy whenever a partner takes anything down.
            let changed = &earlier ^ &removed;
            let is_changed = |view: &PublicKey| changed.contains(&Blocklist::profile_digest(view));
            match server.hub.depositors(&self.own.store.mailboxes()) {
                Ok(views) => server.profiles.touch(views.into_iter().filter(is_changed)),
                Err(_) => server.profiles.review(),
            }
        }
        let jobs = self.own.store.saved_jobs().numbers(true)?;
        for number in jobs {
            let heads = self.own.store.saved_jobs().match_heads(number, now())?;
            let has_hidden = (heads.iter().filter_map(|head| head.view.parse::<PublicKey>().ok()))
                .any(|view| removed.contains(&Blocklist::profile_digest(&view)));
            if has_hidden || !earlier.is_subset(&removed) {
                self.match_again(number).await?;
            }
            if !earlier.is_subset(&removed) {
                self.ask_hubs_again(number)?;
            }
        }
        Ok(())
    }
}
