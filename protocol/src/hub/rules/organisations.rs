//! The organisations that a hub knows, and the directory that it signs.

use std::cmp::Reverse;

use super::{
    Failure, Hub, Result, admission, bars, issuers,
    marks::{DAY_MS, MARK_BYTES},
    node_key, renames, require,
    restoration::kind,
    rulings,
    tables::{ALL, Table},
};
use crate::{
    credential::TrustList,
    hub::{
        directory::{Blocklist, Directory, Hires, Introduction, Kind, Organisation},
        moderation::{Named, Objection, OrganisationRecord, Partner, Status},
        request::{Denial, Response},
        storage::Storage,
    },
    id::{Id, NodeId},
    key::{Did, PublicKey},
    limits::{
        DIRECTORY_BARRED_MAX, DIRECTORY_BYTES_MAX, DIRECTORY_DOMAIN_BYTES_MAX, DIRECTORY_DOMAINS_MAX,
        DIRECTORY_ORGANISATIONS_MAX, DIRECTORY_PARTNERS_MAX, DIRECTORY_REMOVED_MAX, DIRECTORY_RENEWAL_MS,
        HEADER_VALUE_BYTES_MAX, INTRODUCTIONS_PER_DAY, MAILBOX_IDLE_MS, MAILBOX_MESSAGE_TTL_MS,
        ORGANISATION_DOMAINS_MAX, ORGANISATION_KEYS_MAX,
    },
    signed::Signed,
    text::shown,
    time::Timestamp,
};

fn record_key(did: &Did) -> Vec<u8> {
    Table::Organisation.key(&[&Id::of(did.as_str().as_bytes()).0])
}

fn owner_key(node: &NodeId) -> Vec<u8> {
    Table::OrganisationKey.key(&[&node_key(node)])
}

pub(super) fn removed_key(digest: Id) -> Vec<u8> {
    Table::Removed.key(&[&digest.0])
}

pub(super) fn signed_key(hub: &PublicKey) -> Vec<u8> {
    Table::Directory.key(&[hub.as_bytes()])
}

/// Its row has the directory's time and name, and whether it names an employer.
fn heading_key() -> Vec<u8> {
    Table::State.key(&[b"directory"])
}

/// Its row exists once the directory has been made with domains. Partners need them at once, to match hide lists.
fn with_domains_key() -> Vec<u8> {
    Table::State.key(&[b"listed domains"])
}

pub(super) fn load(storage: &dyn Storage, did: &Did) -> Result<Option<OrganisationRecord>> {
    let Some(mut record) = storage.read::<OrganisationRecord>(&record_key(did))? else { return Ok(None) };
    // Whoever then changes or clears the domain keeps it among the proven ones.
    if record.proven.len() < ORGANISATION_DOMAINS_MAX {
        let new = record.domain.clone().filter(|domain| !record.proven.contains(domain));
        record.proven.extend(new);
    }
    record.first_stated = record.stated_domains();
    Ok(Some(record))
}

pub(super) fn status_of(storage: &dyn Storage, did: &Did) -> Result<Option<Status>> {
    Ok(load(storage, did)?.map(|record| record.status))
}

pub(super) fn save(storage: &mut dyn Storage, record: &OrganisationRecord) -> Result<()> {
    storage.write(&record_key(&record.did), record, None)
}

/// The organisation for which a node or a view gives orders.
pub(super) fn of_node(storage: &dyn Storage, node: &NodeId) -> Result<Option<OrganisationRecord>> {
    storage.read::<Did>(&owner_key(node))?.map_or(Ok(None), |did| load(storage, &did))
}

pub(super) fn is_barred(storage: &dyn Storage, node: &NodeId) -> Result<bool> {
    Ok(of_node(storage, node)?.is_some_and(|record| record.is_stopped())
        || super::succession::is_retired(storage, node)?)
}

/// Notes for whom organisations hire, and returns the names of those for which that is a change.
pub(super) fn set_hires(
    storage: &mut dyn Storage,
    answers: &[(Did, Hires)],
) -> Result<Result<String, Objection>> {
    let (mut records, mut names) = (Vec::new(), Vec::new());
    for (did, hires) in answers {
        let Some(record) = load(storage, did)? else { return Ok(Err(Objection::Unknown)) };
        names.extend((record.hires() != *hires).then(|| record.name.clone()));
        records.extend(
            (record.hires != Some(*hires)).then_some(OrganisationRecord { hires: Some(*hires), ..record }),
        );
    }
    records.iter().try_for_each(|record| save(storage, record))?;
    Ok(if records.is_empty() { Err(Objection::Settled) } else { Ok(names.join(", ")) })
}

pub(super) fn blank(did: Did, now: Timestamp) -> OrganisationRecord {
    OrganisationRecord {
        did,
        name: String::new(),
        kind: Kind::Employer,
        status: Status::Waiting,
        since: now,
        website: String::new(),
        contact: String::new(),
        domain: None,
        checked: None,
        keys: Vec::new(),
        licences: None,
        proven: Vec::new(),
        held: None,
        only_states_name: false,
        hires: None,
        confirmed_with: Vec::new(),
        first_stated: (None, None),
    }
}

impl Hub {
    /// All that the hub knows of, barred strangers included.
    #[doc(hidden)]
    pub fn organisations(&self, storage: &dyn Storage) -> Result<Vec<OrganisationRecord>> {
        Ok(storage.rows(&Table::Organisation.key(&[]), ALL)?.into_iter().map(|(_, record)| record).collect())
    }

    /// The organisation for which a node acts.
    #[doc(hidden)]
    pub fn organisation_of_node(
        &self,
        storage: &dyn Storage,
        node: &NodeId,
    ) -> Result<Option<OrganisationRecord>> {
        of_node(storage, node)
    }

    /// Whether a node's organisation is barred.
    #[doc(hidden)]
    pub fn has_barred(&self, storage: &dyn Storage, node: &NodeId) -> Result<bool> {
        is_barred(storage, node)
    }

    pub(super) fn has_place_in_directory(&self, storage: &dyn Storage) -> Result<bool> {
        let listed = self.organisations(storage)?.into_iter().filter(OrganisationRecord::is_listed);
        Ok(listed.count() < DIRECTORY_ORGANISATIONS_MAX)
    }

    /// Confirms the organisation of a node under a name, as soon as the node has shown its DID.
    #[doc(hidden)]
    pub fn expect(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        named: &Named,
    ) -> Result<()> {
        storage.write(&self.mark("named", &[&node_key(node)]), named, Some(now.plus_ms(MAILBOX_IDLE_MS)))?;
        match of_node(storage, node)?.zip(node.key()) {
            Some((record, key)) => self.register(storage, now, &key, &record.did, ["", "", ""]),
            None => Ok(()),
        }
    }

    /// Notes that a member's or an employer's key acts for a DID, with a name, website and contact that it states. A key acts
    /// for one DID, so that an invitation lists one organisation and a bar is not evaded.
    pub(super) fn register(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        key: &PublicKey,
        did: &Did,
        [name, website, contact]: [&str; 3],
    ) -> Result<()> {
        let node = NodeId::of(key);
        if storage.read::<Did>(&owner_key(&node))?.is_some_and(|known| known != *did) {
            return Ok(());
        }
        if super::succession::is_replaced(storage, did)? {
            return storage.write(&owner_key(&node), did, None);
        }
        let (before, expected) = (load(storage, did)?, self.mark("named", &[&node_key(&node)]));
        let mut record = before.clone().unwrap_or_else(|| blank(did.clone(), now));
        if !record.keys.contains(key) {
            record.keys.insert(0, *key);
            record.keys.truncate(ORGANISATION_KEYS_MAX);
            storage.write(&owner_key(&node), did, None)?;
        }
        if !website.is_empty() && record.website != website {
            (record.website, record.domain, record.checked) = (shown(website), None, None);
        }
        if !contact.is_empty() {
            record.contact = shown(contact);
        }
        // An invited organisation cannot take another's name later.
        if (1..=HEADER_VALUE_BYTES_MAX).contains(&name.len())
            && ((record.status == Status::Waiting && !record.is_held()) || record.name.is_empty())
        {
            record.name = shown(name);
        }
        let named = storage.read::<Named>(&expected)?.filter(|_| !record.is_stopped());
        let is_invited = record.status == Status::Waiting
            && !record.is_held()
            && !record.name.is_empty()
            && admission::has_joined(storage, &node)?;
        if (named.is_some() || is_invited) && (record.is_listed() || self.has_place_in_directory(storage)?) {
            (record.status, record.since) = (Status::Invited, now);
            record.hires = record.hires.or(Some(record.kind.hires()));
            if let Some(named) = named {
                record.status = Status::Confirmed;
                record.take_named(named);
                storage.remove(&expected)?;
            }
            // The invitation may be older than the bar, or from a colleague who does not know of it.
            if record.kind != Kind::Association && bars::covers_name(storage, &record.name)? {
                (record.held, record.status) = (Some(record.status), Status::Waiting);
                save(storage, &record)?;
                rulings::log_own(storage, now, "hold", &record)?;
                self.relist(storage, now)?;
                return self.publish(storage, now);
            }
        }
        if before.as_ref() != Some(&record) {
            save(storage, &record)?;
            if record.is_listed() {
                self.publish(storage, now)?;
            }
        }
        Ok(())
    }

    /// An employer's node registers its organisation. A conversation's key shows that a listed one writes.
    pub(super) fn introduce(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        introduction: &Introduction,
    ) -> Result<(), Failure> {
        let Introduction { root, key, hub, name, website, contact } = introduction;
        require(key == signer && *hub == self.id && introduction.is_legal(), Denial::Illegal)?;
        let did = root.did();
        if self.has_mailbox(storage, signer)? || admission::has_joined(storage, &NodeId::of(signer))? {
            let is_expected = storage.contains(&self.mark("named", &[&node_key(&NodeId::of(signer))]))?;
            // Nobody could tell whose a record without a name is.
            if !name.is_empty() || is_expected || load(storage, &did)?.is_some() {
                self.register(storage, now, signer, &did, [name, website, contact])?;
            }
            return Ok(());
        }
        if self.lists(storage, &did)? || bars::covers(storage, &did)? {
            let allowance =
                self.allowance(now, "introductions", &[root.as_bytes()], INTRODUCTIONS_PER_DAY.into());
            require(
                self.has_room(storage, MARK_BYTES as usize)? && storage.spend(&[allowance])?,
                Denial::Busy,
            )?;
            storage.write(&self.introducer_key(signer), &did, Some(now.plus_ms(MAILBOX_MESSAGE_TTL_MS)))?;
        } else {
            storage.remove(&self.introducer_key(signer))?;
        }
        Ok(())
    }

    /// Whether this hub lists a DID, or a partner has confirmed it.
    fn lists(&self, storage: &dyn Storage, did: &Did) -> Result<bool> {
        match load(storage, did)? {
            Some(record) if record.status != Status::Waiting => Ok(record.is_listed()),
            _ => self.is_partnered(storage, did),
        }
    }

    /// Notes whether a member wants e-mails about listed senders alone.
    pub(super) fn set_selective(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
        is_selective: bool,
    ) -> Result<()> {
        let mark = self.mark("selective", &[member.as_bytes()]);
        let until = Timestamp::from_unix_ms((now.unix_ms() / DAY_MS + 1) * DAY_MS + MAILBOX_IDLE_MS);
        if is_selective { storage.remember(&mark, until) } else { storage.remove(&mark).map(drop) }
    }

    /// Whether the first message of a conversation causes an e-mail.
    pub(super) fn is_heard(
        &self,
        storage: &dyn Storage,
        member: &PublicKey,
        conversation: &PublicKey,
        from: &NodeId,
    ) -> Result<bool> {
        let has_employers =
            storage.read::<(Timestamp, String, bool)>(&heading_key())?.is_some_and(|row| row.2);
        Ok(!has_employers
            || !storage.contains(&self.mark("selective", &[member.as_bytes()]))?
            || self.is_from_listed(storage, conversation, from)?)
    }

    pub(super) fn is_from_listed(
        &self,
        storage: &dyn Storage,
        conversation: &PublicKey,
        from: &NodeId,
    ) -> Result<bool> {
        let introducer = storage.read::<Did>(&self.introducer_key(conversation))?;
        let is_listed = introducer.map_or(Ok(false), |did| self.lists(storage, &did))?
            // The mark of an earlier release names no DID.
            || storage.contains(&self.mark("introduced", &[conversation.as_bytes()]))?
            || of_node(storage, from)?.is_some_and(|record| record.is_listed());
        Ok(is_listed && !self.is_from_barred(storage, conversation, from)?)
    }

    /// Records whether an organisation's website is linked to its DID. A further DID of a confirmed domain is confirmed too,
    /// and one of a barred domain is held.
    #[doc(hidden)]
    pub fn note_domain(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        did: &Did,
        domain: Option<String>,
    ) -> Result<()> {
        let Some(mut record) = load(storage, did)? else { return Ok(()) };
        let all = self.organisations(storage)?;
        let is_barred = domain.as_ref().is_some_and(|domain| bars::is_barred_domain(&all, domain));
        // The operator has decided about an organisation that proved it before.
        let is_new = record.domains().all(|proven| Some(proven) != domain.as_ref());
        (record.domain, record.checked) =
            (domain.filter(|domain| domain.len() <= DIRECTORY_DOMAIN_BYTES_MAX), Some(now));
        let is_colleague = |other: &OrganisationRecord| {
            other.status == Status::Confirmed
                && other.kind != Kind::Association
                && other.domain == record.domain
        };
        if is_barred && is_new && !record.is_stopped() && record.kind != Kind::Association {
            (record.held, record.status, record.since) = (Some(record.status), Status::Waiting, now);
            save(storage, &record)?;
            rulings::log_own(storage, now, "hold", &record)?;
            self.relist(storage, now)?;
        } else if record.domain.is_some()
            && !is_barred
            && !bars::covers(storage, did)?
            && matches!(record.status, Status::Waiting | Status::Invited)
            && let Some(first) = all.into_iter().find(is_colleague)
            && self.has_place_in_directory(storage)?
        {
            (record.status, record.since, record.name, record.kind) =
                (Status::Confirmed, now, first.name, first.kind);
            record.hires = first.hires;
            rulings::log_own(storage, now, "confirm_by_website", &record)?;
        }
        save(storage, &record)?;
        self.publish(storage, now)
    }

    /// Sets the issuers that the directory recommends. False if they are too many.
    #[doc(hidden)]
    pub fn set_issuers(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        issuers: &TrustList,
    ) -> Result<bool> {
        let fits = issuers::with_licences(issuers, &self.organisations(storage)?).is_some();
        if fits && issuers::own(storage)? != *issuers {
            storage.write(&issuers::key(), issuers, None)?;
            self.publish(storage, now)?;
        }
        Ok(fits)
    }

    /// Signs the directory and the manifest if they have changed, or are due.
    pub(super) fn publish(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        // A directory of the future would outrank those of the corrected clock.
        let now = super::clock::trusted(storage, now)?;
        self.publish_manifest(storage, now)?;
        storage.write(&with_domains_key(), &true, None)?;
        let (hub, mut records) = (self.node.public(), self.organisations(storage)?);
        records.sort_by_key(|record| Reverse(record.since));
        bars::note_reach(storage, now, &records)?;
        let mut removed = storage.rows::<(Timestamp, Id)>(&Table::Removed.key(&[]), ALL)?;
        removed.sort_by_key(|(_, row)| Reverse(*row));
        let barred = records.iter().filter(|record| record.status == Status::Barred);
        let listed = records.iter().filter(|record| record.is_listed()).take(DIRECTORY_ORGANISATIONS_MAX);
        let office = listed.clone().find(|record| record.kind == Kind::Association);
        let earlier = self.directory(storage, &hub)?;
        let own = issuers::own(storage)?;
        let confirmed = records.iter().filter(|record| record.status == Status::Confirmed);
        let mut directory = Directory {
            hub,
            name: self.settings.name.clone(),
            issued: earlier.as_ref().map_or(now, |earlier| earlier.body().issued),
            office: office.and_then(|record| record.keys.first().copied()),
            organisations: listed.map(entry).collect(),
            blocklist: Blocklist {
                barred: barred.take(DIRECTORY_BARRED_MAX).map(|record| record.did.clone()).collect(),
                removed: removed.into_iter().take(DIRECTORY_REMOVED_MAX).map(|(_, (_, id))| id).collect(),
            },
            issuers: issuers::with_licences(&own, confirmed).unwrap_or(own),
            partners: self
                .partners(storage)?
                .iter()
                .filter_map(Partner::key)
                .take(DIRECTORY_PARTNERS_MAX)
                .collect(),
        };
        super::succession::amend(storage, now, &mut directory)?;
        fit_domains(&mut directory);
        renames::note(storage, &hub, earlier.as_ref().map(Signed::body), Some(&directory))?;
        let has_earlier = earlier.is_some();
        if let Some(earlier) = earlier {
            if *earlier.body() == directory && now.since_ms(directory.issued) < DIRECTORY_RENEWAL_MS {
                return Ok(());
            }
            directory.issued = now.max(directory.issued.plus_ms(1));
        }
        if !directory.organisations.is_empty() || directory.blocklist != Blocklist::default() || has_earlier {
            self.note(storage, kind::DIRECTORY, &[], 0)?;
        }
        self.sign_directory(storage, directory)
    }

    pub(super) fn sign_directory(&self, storage: &mut dyn Storage, directory: Directory) -> Result<()> {
        let hub = directory.hub;
        storage.write(
            &heading_key(),
            &(directory.issued, &directory.name, directory.has_employers()),
            None,
        )?;
        storage.write(&signed_key(&hub), &Signed::sign(directory, &self.node), None)?;
        self.greet_soon(storage, |_| true)
    }

    /// When the hub's own directory was signed; `None` before the first.
    #[doc(hidden)]
    pub fn directory_issued(&self, storage: &dyn Storage) -> Result<Option<Timestamp>> {
        Ok(storage.read::<(Timestamp, String, bool)>(&heading_key())?.map(|(issued, ..)| issued))
    }

    /// Keeps the directory current. The first call approves the jobs on the board, and registers their employers.
    #[doc(hidden)]
    pub fn tend_directory(&self, storage: &mut dyn Storage, now: Timestamp) -> Result<()> {
        match storage.read::<(Timestamp, String, bool)>(&heading_key())? {
            Some((issued, name, _))
                if name == self.settings.name
                    && now.since_ms(issued) < DIRECTORY_RENEWAL_MS
                    && storage.contains(&with_domains_key())? =>
            {
                self.tend_manifest(storage, now)
            }
            Some(_) => self.publish(storage, now),
            None => {
                self.publish(storage, now)?;
                self.adopt_hosted(storage, now)
            }
        }
    }

    /// The hub's own directory, or a partner's.
    #[doc(hidden)]
    pub fn directory(&self, storage: &dyn Storage, hub: &PublicKey) -> Result<Option<Signed<Directory>>> {
        storage.read(&signed_key(hub))
    }

    pub(super) fn serve_directory(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        hub: &PublicKey,
    ) -> Result<Response, Failure> {
        self.require_reader(storage, signer)?;
        self.tend_directory(storage, now)?;
        Ok(self
            .directory(storage, hub)?
            .map_or(Response::Absent, |signed| Response::Directory(Box::new(signed))))
    }

    /// When each directory that the hub serves was signed.
    #[doc(hidden)]
    pub fn directory_times(&self, storage: &dyn Storage) -> Result<Vec<(PublicKey, Timestamp)>> {
        let own = self.directory_issued(storage)?.map(|issued| (self.node.public(), issued));
        let partners =
            self.partners(storage)?.into_iter().filter_map(|one| one.address.node.key().zip(one.issued));
        Ok(own.into_iter().chain(partners).collect())
    }

    /// After a restore, takes over the decisions in a directory that the hub signed after its backup.
    pub(super) fn recover_directory(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signed: &Signed<Directory>,
    ) -> Result<()> {
        let later = signed.body();
        if later.hub != self.node.public() || Some(later.issued) <= self.directory_issued(storage)? {
            return Ok(());
        }
        self.tend_directory(storage, now)?;
        let earlier = self.directory(storage, &later.hub)?.map(|earlier| earlier.body().blocklist.clone());
        let (earlier, blocklist) = (earlier.unwrap_or_default(), &later.blocklist);
        for mut record in self.organisations(storage)? {
            if record.is_listed() || earlier.barred.contains(&record.did) {
                record.status = if record.is_listed() { Status::Declined } else { Status::Waiting };
                save(storage, &record)?;
            }
        }
        let own = issuers::own(storage)?;
        for one in &later.organisations {
            let mut record = load(storage, &one.did)?.unwrap_or_else(|| blank(one.did.clone(), now));
            record.status = if one.confirmed { Status::Confirmed } else { Status::Invited };
            (record.name, record.kind, record.since) = (one.name.clone(), one.kind, one.since);
            record.domain.clone_from(&one.domain);
            record.hires =
                record.hires.map(|_| one.hires).or((one.hires != one.kind.hires()).then_some(one.hires));
            if record.listed_domains() != one.domains {
                record.confirmed_with.clone_from(&one.domains);
            }
            let licences = issuers::added(&own, &later.issuers, &one.did);
            record.licences = (record.licences.is_some() || !licences.is_empty()).then_some(licences);
            save(storage, &record)?;
        }
        for did in &blocklist.barred {
            let record = load(storage, did)?.unwrap_or_else(|| blank(did.clone(), now));
            save(storage, &OrganisationRecord { status: Status::Barred, ..record })?;
        }
        for id in earlier.removed.difference(&blocklist.removed) {
            storage.remove(&removed_key(*id))?;
        }
        for id in blocklist.removed.difference(&earlier.removed) {
            storage.write(&removed_key(*id), &(now, id), None)?;
        }
        self.relist(storage, now)?;
        storage.write(&signed_key(&later.hub), signed, None)?;
        storage.write(&heading_key(), &(later.issued, &later.name, later.has_employers()), None)?;
        self.publish(storage, now)
    }
}

pub(super) fn entry(record: &OrganisationRecord) -> Organisation {
    let OrganisationRecord { did, name, kind, domain, since, .. } = record.clone();
    let (confirmed, hires, domains) =
        (record.status == Status::Confirmed, record.hires(), record.listed_domains());
    Organisation { did, name, kind, confirmed, domain, since, hires, domains }
}

/// Leaves out the last domains of each entry until the directory is within its bound. The hub itself still knows them all.
fn fit_domains(directory: &mut Directory) {
    for most in (0..DIRECTORY_DOMAINS_MAX).rev() {
        if crate::wire::encode(&*directory).len() <= DIRECTORY_BYTES_MAX {
            return;
        }
        directory.organisations.iter_mut().for_each(|one| one.domains.truncate(most));
    }
}
