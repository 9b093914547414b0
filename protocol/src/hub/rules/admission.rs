//! Invitation codes, and the nodes that a hub admits.

use serde::{Deserialize, Serialize};

use super::{
    Failure, Hub, Next, Result, cases, folders, hosting,
    mail::is_address,
    marks::DAY_MS,
    node_key, organisations, require,
    restoration::{Replay, kind},
    tables::{ALL, Table},
};
use crate::{
    hub::{
        moderation::{InvitationRecord, Named},
        request::Denial,
        storage::Storage,
    },
    id::{Id, NodeId},
    key::PublicKey,
    limits::{
        ADDRESS_CODES_PER_ISSUER, MAIL_CODES_PER_DAY, MEMBER_INVITATION_EVERY_MS, MEMBER_INVITATION_TTL_MS,
    },
    pickup::AddressCode,
    staff_map::start_of_day,
    time::Timestamp,
    wire,
};

/// How an invitation code for employers begins.
pub const EMPLOYER_CODE_PREFIX: &str = "employer-";

/// What separates an employer's code from the proof of its address.
const BEFORE_PROOF: char = '~';

/// For how long 0.6.0 made the invitation valid that answered an organisation's request.
const GRANT_TTL_MS: u64 = 30 * DAY_MS;
/// How long after making that invitation it has closed the request at most.
const GRANT_DELAY_MS: u64 = 60_000;

/// Whom a code invites.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Invited {
    /// People who open a mailbox.
    Members,
    /// Employers' nodes, which search and write.
    Employers,
}

#[derive(Serialize, Deserialize)]
struct Invitation {
    invited: Invited,
    uses: u32,
    expires: Timestamp,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_by_member: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    named: Option<Named>,
    /// The e-mail address that it was sent to, and for which alone it works. Empty if the operator hands it over.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    address: Option<String>,
    /// For one person of a member list: the digests of her address and of the code that is sent there. Either admits.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    proofs: Vec<Id>,
}

impl Invitation {
    fn new(invited: Invited, uses: u32, expires: Timestamp, is_by_member: bool) -> Self {
        Invitation { invited, uses, expires, is_by_member, named: None, address: None, proofs: Vec::new() }
    }
}

/// An invitation that the operator has ended, with its key.
#[derive(Serialize, Deserialize)]
pub(super) struct Ended(#[serde(with = "wire::bytes")] Vec<u8>, Invitation);

impl Ended {
    pub fn label(&self) -> String {
        self.1.named.as_ref().map_or_else(|| id_of(&self.0), |named| named.name.clone())
    }
}

fn id_of(key: &[u8]) -> String {
    wire::hex(&key[1..5])
}

/// Case, spaces and dashes do not matter.
fn digest_of(code: &str) -> Id {
    let plain: Vec<u8> = code.to_ascii_lowercase().bytes().filter(|c| !matches!(c, b'-' | b' ')).collect();
    Id::of(&plain)
}

fn invitation_key(code: &str) -> Vec<u8> {
    Table::Invitation.key(&[&digest_of(code).0])
}

/// The digest of a valid code that admits only with a proof of its address.
pub(super) fn awaited(storage: &dyn Storage, now: Timestamp, code: &str) -> Result<Option<Id>> {
    let found = storage.read::<Invitation>(&invitation_key(code))?;
    Ok(found.is_some_and(|found| now < found.expires && !found.proofs.is_empty()).then(|| digest_of(code)))
}

fn code_of(secret: Id) -> String {
    secret.0[..10].chunks(2).map(wire::hex).collect::<Vec<_>>().join("-")
}

fn employer_key(node: &NodeId) -> Vec<u8> {
    Table::Employer.key(&[&node_key(node)])
}

pub(super) fn has_joined(storage: &dyn Storage, node: &NodeId) -> Result<bool> {
    storage.contains(&employer_key(node))
}

/// The view is part of the key, so that a member who names another's node cannot end its admission.
pub(super) fn member_key(node: &NodeId, view: &PublicKey) -> Vec<u8> {
    Table::Admitted.key(&[&node_key(node), view.as_bytes()])
}

/// Whose daily budget an admitted node spends: its own, or its member's, who gains nothing by changing nodes.
pub(super) fn payer(storage: &dyn Storage, node: &NodeId) -> Result<Option<[u8; 32]>> {
    if storage.contains(&employer_key(node))? {
        return Ok(Some(node_key(node)));
    }
    let mut members = storage.rows::<PublicKey>(&Table::Admitted.key(&[&node_key(node)]), 1)?;
    Ok(members.pop().map(|(_, view)| *view.as_bytes()))
}

impl Hub {
    /// Takes one use of a code, if it is valid. Nothing in the store records who took it.
    fn redeem(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        code: &str,
        invited: Invited,
    ) -> Result<bool> {
        let key = invitation_key(code);
        let is_valid = |found: &Invitation| {
            found.invited == invited && found.uses > 0 && now < found.expires && found.proofs.is_empty()
        };
        let Some(mut invitation) = storage.read::<Invitation>(&key)?.filter(is_valid) else {
            return Ok(false);
        };
        invitation.uses -= 1;
        if invitation.uses > 0 {
            return storage.write(&key, &invitation, Some(invitation.expires)).map(|()| true);
        }
        storage.remove(&key)?;
        // Beside the new mailbox, an entry for a member's code would tell who invited whom.
        if !invitation.is_by_member {
            self.note(storage, kind::INVITATION, &[&key], 0)?;
        }
        Ok(true)
    }

    pub(super) fn join(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        code: &str,
    ) -> Result<(), Failure> {
        let (code, proof) = code.split_once(BEFORE_PROOF).unwrap_or((code, ""));
        // A hub without mail has not sent the link: its operator has handed it over.
        if self.settings.mail && self.invited_address(storage, now, code)?.is_some() {
            require(self.invitation_proof(node, code).is(proof), Denial::Unproven)?;
        }
        if !has_joined(storage, node)? || self.named_by(storage, now, code)?.is_some() {
            require(self.admit_hosted(storage, now, node, Some(code))?, Denial::Code)?;
        }
        Ok(())
    }

    fn invitation_proof(&self, node: &NodeId, code: &str) -> AddressCode {
        AddressCode::of(self.keyed("invitation proof", &[&node_key(node), &invitation_key(code)]))
    }

    /// The e-mail with the link that admits `node`, and no other.
    pub(super) fn mail_invitation(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        code: &str,
    ) -> Result<Next, Failure> {
        require(self.settings.mail, Denial::Unsupported)?;
        let code = code.split(BEFORE_PROOF).next().unwrap_or_default();
        let address = self.invited_address(storage, now, code)?.ok_or(Denial::Code)?;
        let sent =
            self.allowance(now, "codes of invitation", &[&invitation_key(code)], MAIL_CODES_PER_DAY.into());
        require(storage.spend(&[sent])?, Denial::Busy)?;
        // What was typed goes into the e-mail, so only the signs that count do.
        let digits: String = code.to_ascii_lowercase().chars().filter(char::is_ascii_alphanumeric).collect();
        let digits = digits.trim_start_matches(EMPLOYER_CODE_PREFIX.trim_end_matches('-'));
        let (site, proof) = (
            self.settings.address.url.as_deref().ok_or(Denial::Unsupported)?,
            self.invitation_proof(node, code),
        );
        let code = format!("{site}/join#{EMPLOYER_CODE_PREFIX}{digits}{BEFORE_PROOF}{proof}");
        Ok(Next::SendCode { address, language: "en".to_owned(), code })
    }

    /// The address for which alone a valid code works.
    #[doc(hidden)]
    pub fn invited_address(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        code: &str,
    ) -> Result<Option<String>> {
        let found = storage.read::<Invitation>(&invitation_key(code))?;
        Ok(match found.filter(|found| now < found.expires) {
            // 0.6.0 kept the address only in the request that it closed at that moment.
            Some(Invitation { address: None, named: Some(named), expires, .. }) => {
                let made_ms = expires.unix_ms().saturating_sub(GRANT_TTL_MS);
                let granted =
                    cases::granted_requests(storage)?.into_iter().filter_map(|(at, asked, address)| {
                        let delay_ms =
                            at.unix_ms().checked_sub(made_ms).filter(|ms| *ms <= GRANT_DELAY_MS)?;
                        Some((asked != named, delay_ms, address))
                    });
                granted.min().map(|(.., address)| address)
            }
            found => found.and_then(|found| found.address),
        }
        .filter(|address| !address.is_empty()))
    }

    /// The e-mail with the code for a certificate's address, for an issuer that has no relay.
    pub(super) fn mail_address_code(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        signer: &PublicKey,
        (address, language, code): (String, String, &str),
    ) -> Result<Next, Failure> {
        require(self.settings.mail, Denial::Unsupported)?;
        self.require_owner(storage, signer)?;
        require(!organisations::is_barred(storage, &NodeId::of(signer))?, Denial::NotMember)?;
        require(is_address(&address) && ["en", "de"].contains(&language.as_str()), Denial::Illegal)?;
        let (code, to) = (AddressCode::read(code).ok_or(Denial::Illegal)?, address.to_lowercase());
        let allowances = [
            self.allowance(now, "codes of issuer", &[signer.as_bytes()], ADDRESS_CODES_PER_ISSUER.into()),
            self.allowance(
                now,
                "codes to recipient",
                &[signer.as_bytes(), to.as_bytes()],
                MAIL_CODES_PER_DAY.into(),
            ),
        ];
        require(storage.spend(&allowances)?, Denial::Busy)?;
        Ok(Next::SendCode { address, language, code: code.to_string() })
    }

    /// Has an employer's code work only for the address that it is sent to.
    #[doc(hidden)]
    pub fn address_invitation(&self, storage: &mut dyn Storage, code: &str, address: String) -> Result<()> {
        let key = invitation_key(code);
        let Some(invitation) = storage.read::<Invitation>(&key)? else { return Ok(()) };
        let expires = invitation.expires;
        storage.write(&key, &Invitation { address: Some(address), ..invitation }, Some(expires))
    }

    /// The organisation that a valid code confirms.
    #[doc(hidden)]
    pub fn named_by(&self, storage: &dyn Storage, now: Timestamp, code: &str) -> Result<Option<Named>> {
        Ok(storage
            .read::<Invitation>(&invitation_key(code))?
            .filter(|found| now < found.expires)
            .and_then(|found| found.named))
    }

    /// Has an employer's code confirm whoever uses it.
    #[doc(hidden)]
    pub fn name_invitation(&self, storage: &mut dyn Storage, code: &str, named: Named) -> Result<()> {
        let key = invitation_key(code);
        let Some(invitation) = storage.read::<Invitation>(&key)? else { return Ok(()) };
        let expires = invitation.expires;
        storage.write(
            &key,
            &Invitation { named: Some(named), address: Some(String::new()), ..invitation },
            Some(expires),
        )
    }

    /// What the operator's lists call a code.
    #[doc(hidden)]
    pub fn invitation_id(code: &str) -> String {
        id_of(&invitation_key(code))
    }

    /// The operator's valid invitations.
    #[doc(hidden)]
    pub fn invitations(&self, storage: &dyn Storage, now: Timestamp) -> Result<Vec<InvitationRecord>> {
        let rows = storage.rows::<Invitation>(&Table::Invitation.key(&[]), ALL)?.into_iter();
        let record = |(key, Invitation { invited, uses, expires, named, .. }): (Vec<u8>, Invitation)| {
            InvitationRecord {
                id: id_of(&key),
                for_employers: invited == Invited::Employers,
                named,
                uses_left: uses,
                expires,
            }
        };
        Ok(rows.filter(|(_, one)| !one.is_by_member && now < one.expires).map(record).collect())
    }

    pub(super) fn end_invitation(&self, storage: &mut dyn Storage, id: &str) -> Result<Option<Ended>> {
        let Some(prefix) = wire::unhex(id).filter(|prefix| prefix.len() == 4) else { return Ok(None) };
        let Some((key, invitation)) = storage.rows(&Table::Invitation.key(&[&prefix]), 1)?.pop() else {
            return Ok(None);
        };
        self.note(storage, kind::INVITATION, &[&key], 0)?;
        storage.remove(&key)?;
        Ok(Some(Ended(key, invitation)))
    }

    pub(super) fn reopen_invitation(
        &self,
        storage: &mut dyn Storage,
        Ended(key, invitation): Ended,
    ) -> Result<()> {
        self.note(storage, kind::INVITATION, &[&key], 1)?;
        storage.write(&key, &invitation, Some(invitation.expires))
    }

    /// Whether a code would admit an employer now.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn invites_employers(&self, storage: &dyn Storage, now: Timestamp, code: &str) -> Result<bool> {
        let found = storage.read::<Invitation>(&invitation_key(code))?;
        Ok(found.is_some_and(|found| found.invited == Invited::Employers && now < found.expires))
    }

    /// Admits the node of a workspace that this hub hosts. False if `code` is named and not valid.
    ///
    /// # Errors
    /// When the storage fails.
    pub fn admit_hosted(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        node: &NodeId,
        code: Option<&str>,
    ) -> Result<bool> {
        let named = code.map_or(Ok(None), |code| self.named_by(storage, now, code))?;
        if !code.map_or(Ok(true), |code| self.redeem(storage, now, code, Invited::Employers))? {
            return Ok(false);
        }
        self.admit_employer(storage, node)?;
        named.map_or(Ok(()), |named| self.expect(storage, now, node, &named)).map(|()| true)
    }

    fn admit_employer(&self, storage: &mut dyn Storage, node: &NodeId) -> Result<()> {
        storage.write(&employer_key(node), node, None)?;
        self.note_lasting(storage, kind::EMPLOYER, &node_key(node), 1)
    }

    /// Admits an employer who joined after the backup that the hub was restored from.
    pub(super) fn readmit_employer(&self, storage: &mut dyn Storage, node: &NodeId) -> Result<()> {
        match self.recalled(storage, kind::EMPLOYER, &node_key(node))? {
            Some(1) => self.admit_employer(storage, node),
            _ => Ok(()),
        }
    }

    pub(super) fn replay_admissions(&self, storage: &mut dyn Storage, replay: &Replay) -> Result<()> {
        for (_, node) in storage.rows::<NodeId>(&Table::Employer.key(&[]), ALL)? {
            if replay.get(&self.mark(kind::EMPLOYER, &[&node_key(&node)])) == Some(&0) {
                self.remove_employer(storage, &node)?;
            }
        }
        for (key, _) in storage.rows::<Invitation>(&Table::Invitation.key(&[]), ALL)? {
            if replay.get(&self.mark(kind::INVITATION, &[&key])) == Some(&0) {
                storage.remove(&key)?;
            }
        }
        Ok(())
    }

    /// Makes a code of 80 bits from `random`. Only its hash is stored.
    pub fn invite(
        &self,
        storage: &mut dyn Storage,
        random: [u8; 16],
        invited: Invited,
        uses: u32,
        expires: Timestamp,
    ) -> Result<String> {
        let prefix = if invited == Invited::Employers { EMPLOYER_CODE_PREFIX } else { "" };
        let code = format!("{prefix}{}", code_of(Id::of(&random)));
        let invitation = Invitation::new(invited, uses, expires, false);
        storage.write(&invitation_key(&code), &invitation, Some(expires))?;
        Ok(code)
    }

    /// A code for one person of a member list. It admits only somebody who has confirmed `address`, or has the code that is sent there.
    /// The same `subject` and end give the same code, which is made once. Another end replaces it.
    #[doc(hidden)]
    pub fn invite_personally(
        &self,
        storage: &mut dyn Storage,
        subject: &[u8],
        expires: Timestamp,
        (address, address_code): (&str, &str),
    ) -> Result<String> {
        let made = self.mark("invited personally", &[&expires.unix_ms().to_be_bytes(), subject]);
        let code = self.personal_code(subject, expires.unix_ms());
        if !storage.contains(&made)? {
            self.end_personal_invitation(storage, subject)?;
            storage.remember(&made, expires)?;
            storage.write(&self.mark("personal end", &[subject]), &expires.unix_ms(), Some(expires))?;
        } else if !storage.contains(&invitation_key(&code))? {
            return Ok(code);
        }
        let proofs = self.proofs_of(Some(address), address_code);
        let invitation = Invitation { proofs, ..Invitation::new(Invited::Members, 1, expires, true) };
        storage.write(&invitation_key(&code), &invitation, Some(expires))?;
        Ok(code)
    }

    fn proofs_of(&self, address: Option<&str>, address_code: &str) -> Vec<Id> {
        let by_address =
            address.map(|own| self.keyed("listed address", &[own.to_ascii_lowercase().as_bytes()]));
        let by_code = AddressCode::read(address_code)
            .map(|code| self.keyed("listed code", &[code.to_string().as_bytes()]));
        by_address.into_iter().chain(by_code).collect()
    }

    /// Uses up the [`awaited`] code, if a confirmed address or the code that was sent to it proves its address.
    pub(super) fn redeem_proven(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        (view, awaited): (&PublicKey, Id),
        (address, address_code): (Option<&str>, &str),
    ) -> Result<bool> {
        let (key, shown) = (Table::Invitation.key(&[&awaited.0]), self.proofs_of(address, address_code));
        let is_proven = storage
            .read::<Invitation>(&key)?
            .is_some_and(|found| now < found.expires && found.proofs.iter().any(|one| shown.contains(one)));
        if is_proven {
            storage.remove(&key)?;
            self.note_invitation(storage, now, view)?;
        }
        Ok(is_proven)
    }

    /// Ends the latest code for a `subject`.
    #[doc(hidden)]
    pub fn end_personal_invitation(&self, storage: &mut dyn Storage, subject: &[u8]) -> Result<()> {
        if let Some(end_ms) = storage.read::<u64>(&self.mark("personal end", &[subject]))? {
            storage.remove(&invitation_key(&self.personal_code(subject, end_ms)))?;
        }
        Ok(())
    }

    fn personal_code(&self, subject: &[u8], end_ms: u64) -> String {
        code_of(self.keyed("personal invitation", &[&end_ms.to_be_bytes(), subject]))
    }

    /// A member's code for another mailbox. Until it is used, a repeated request gets the same one.
    pub(super) fn invite_for(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        member: &PublicKey,
    ) -> Result<String, Failure> {
        let earlier = self.last_invitation(storage, now, member)?;
        let at = earlier.unwrap_or(start_of_day(now));
        let code = code_of(self.keyed("invitation", &[member.as_bytes(), &at.unix_ms().to_be_bytes()]));
        let expires = at.plus_ms(MEMBER_INVITATION_TTL_MS);
        if earlier.is_some() {
            require(now < expires && storage.contains(&invitation_key(&code))?, Denial::Code)?;
            return Ok(code);
        }
        self.note_invitation(storage, now, member)?;
        let invitation = Invitation::new(Invited::Members, 1, expires, true);
        storage.write(&invitation_key(&code), &invitation, Some(expires))?;
        Ok(code)
    }

    /// Takes one use of a member's code. Whom a member invited waits as long as that member, so that no chain is quicker.
    pub(super) fn admit_member(
        &self,
        storage: &mut dyn Storage,
        now: Timestamp,
        code: &str,
        view: &PublicKey,
    ) -> Result<bool> {
        let is_by_member =
            storage.read::<Invitation>(&invitation_key(code))?.is_some_and(|one| one.is_by_member);
        let is_admitted = self.redeem(storage, now, code, Invited::Members)?;
        if is_admitted && is_by_member {
            self.note_invitation(storage, now, view)?;
        }
        Ok(is_admitted)
    }

    fn last_invitation(
        &self,
        storage: &dyn Storage,
        now: Timestamp,
        view: &PublicKey,
    ) -> Result<Option<Timestamp>> {
        let at = storage.read::<u64>(&self.mark("invited", &[view.as_bytes()]))?.map(Timestamp::from_unix_ms);
        Ok(at.filter(|at| now < at.plus_ms(MEMBER_INVITATION_EVERY_MS)))
    }

    fn note_invitation(&self, storage: &mut dyn Storage, now: Timestamp, view: &PublicKey) -> Result<()> {
        let day = start_of_day(now);
        storage.write(
            &self.mark("invited", &[view.as_bytes()]),
            &day.unix_ms(),
            Some(day.plus_ms(MEMBER_INVITATION_EVERY_MS)),
        )
    }

    /// Ends a code, and says whether it existed. Those who used it stay.
    pub fn revoke(&self, storage: &mut dyn Storage, code: &str) -> Result<bool> {
        self.note(storage, kind::INVITATION, &[&invitation_key(code)], 0)?;
        storage.remove(&invitation_key(code))
    }

    /// Ends an employer's admission, and says whether it existed.
    pub fn remove_employer(&self, storage: &mut dyn Storage, node: &NodeId) -> Result<bool> {
        self.note_lasting(storage, kind::EMPLOYER, &node_key(node), 0)?;
        hosting::end_all_of(storage, node)?;
        folders::remove_of(storage, node)?;
        node.key().map_or(Ok(()), |key| self.end_subscription(storage, &key))?;
        storage.remove(&employer_key(node))
    }

    /// Whether a node is a member's, or an employer's that joined.
    pub fn is_admitted(&self, storage: &dyn Storage, node: &NodeId) -> Result<bool> {
        Ok(payer(storage, node)?.is_some())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;
    use crate::{
        hub::{
            HubAddress,
            cases::{Decision, Outcome},
            directory::Kind,
            memory::Memory,
            moderation::{Case, Matter},
            rules::Settings,
        },
        key::SecretKey,
    };

    #[test]
    fn an_invitation_of_an_earlier_release_has_the_address_of_its_request() {
        let key = SecretKey::from_seed([1; 32]);
        let hub = Hub::new(key.clone(), Settings::new(HubAddress::of(NodeId::of(&key.public()))));
        let (mut memory, start) = (Memory::default(), Timestamp::from_unix_ms(1000 * DAY_MS));
        let storage: &mut dyn Storage = &mut memory;
        let named = |name: &str| Named::new(name, Kind::School);
        // Two are granted within a second, one under another name, and the last has no request.
        let all = [
            (0, "Ward", Some("Ward"), Some("0@clinic.example")),
            (1, "Clinic", Some("Clinic"), Some("1@clinic.example")),
            (DAY_MS, "Sample College", Some("college"), Some("2@clinic.example")),
            (2 * DAY_MS, "Ward", None, None),
        ];
        for (number, (ms, name, asked, address)) in (0..).zip(all) {
            let (at, invited) = (start.plus_ms(ms), Invited::Employers);
            let stored = Invitation {
                named: Some(named(name)),
                ..Invitation::new(invited, 1, at.plus_ms(GRANT_TTL_MS), false)
            };
            storage.write(&invitation_key(&ms.to_string()), &stored, None).unwrap();
            let (Some(asked), Some(address)) = (asked, address) else { continue };
            let (subject, reason, passed_to) = Default::default();
            let decision = Decision {
                at: at.plus_ms(50),
                outcome: Outcome::Confirmed,
                subject,
                reason,
                case: None,
                code: None,
            };
            let case = Case {
                number,
                id: Id::of(address.as_bytes()),
                at,
                matter: Matter::Request { named: named(asked), website: String::new() },
                sender: None,
                email: address.to_owned(),
                closed: Some((number, decision)),
                from_hub: None,
                passed_to,
            };
            cases::save(storage, &case).unwrap();
        }
        for (ms, .., address) in all {
            assert_eq!(hub.invited_address(storage, start, &ms.to_string()).unwrap().as_deref(), address);
        }
        let new = hub.invite(storage, [0; 16], Invited::Employers, 1, start.plus_ms(GRANT_TTL_MS)).unwrap();
        hub.name_invitation(storage, &new, named("Ward")).unwrap();
        assert_eq!(hub.invited_address(storage, start, &new).unwrap(), None);
    }
}
