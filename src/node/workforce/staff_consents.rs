//! The employee's side of a live staff map. Her consent follows the certificates that she chose, and never her profile:
//! skills that arrived with a new profile would tell her employer that she is looking for a job.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    id::Id,
    key::PublicKey,
    limits::{
        STAFF_CERTIFICATES_MAX, STAFF_CONSENT_MS, STAFF_EXPIRING_MS, STAFF_MAPS_JOINED_MAX, SURVEY_CLAIMS_MAX,
    },
    request::TypedRequest,
    skill::{Level, Tier},
    staff_map::{Certified, Invitation, Receipt, StaffConsent, StatusTicket, start_of_day, start_of_week},
    text::shown,
    time::Timestamp,
    vocabulary::licence,
    workforce::{Claim, pseudonym},
};
use serde::{Deserialize, Serialize};

use crate::{
    api::{
        Error, Exit,
        carried::Bytes,
        lifetimes::{Ending, Kind},
        staff_map::{Countable, CountableCertificate, Participation, Selection},
    },
    clock::now,
    open_home::OpenHome,
    store::records::{self, Key},
};

const JOINED: Key<Vec<Joined>> = records::STAFF_MAPS_JOINED.of();

/// A withdrawal is kept until the consent would have ended, so that it can be repeated after the employer's restore.
#[derive(Serialize, Deserialize)]
struct Joined {
    own: Participation,
    sent: StaffConsent,
    /// The counted credentials. They stay counted while their status cannot be fetched.
    credentials: BTreeSet<Id>,
}

impl Joined {
    /// A version tells the day and no time, which could be matched with a change of her profile.
    fn note_change(&mut self) {
        self.sent.version = start_of_day(now()).unix_ms().max(self.sent.version + 1);
        self.own.receipt = None;
    }
}

fn invitation_in(code: &str) -> Result<(Invitation, String), Error> {
    Invitation::read(code).ok_or_else(|| {
        Error::new(Exit::Usage, "this is not the whole link to a staff map", "ask your employer for it")
    })
}

#[knackmesh_macros::operations]
#[knackmesh_macros::boxed]
impl OpenHome {
    #[operation]
    pub(crate) fn has_staff_consents(&self) -> Result<bool, Error> {
        Ok(self.store.has(JOINED)?)
    }

    #[operation(name = ListStaffConsents)]
    pub(crate) fn participations(&self) -> Result<Vec<Participation>, Error> {
        Ok(self.joined_maps()?.into_iter().map(|one| one.own).collect())
    }

    #[inline(never)]
    pub(crate) fn staff_consent_endings(&self) -> Result<Vec<Ending>, Error> {
        let active = self.participations()?.into_iter().filter(Participation::is_active);
        Ok(active
            .map(|one| Ending {
                person: Some(one.name),
                ..Ending::new(Kind::StaffConsent, one.employer, "", one.until)
            })
            .collect())
    }

    #[operation(name = GetCountable)]
    pub(crate) async fn countable(&mut self, code: &str) -> Result<Countable, Error> {
        let (invitation, _) = invitation_in(code)?;
        let joined = self.joined_maps()?.into_iter().find(|one| one.own.employer == invitation.key);
        let counted = joined.map(|one| one.credentials).unwrap_or_default();
        let certificates = self.certified_for(&invitation, &counted).await?;
        let mut claimed = self.claimed()?;
        claimed.extend(self.held_badges().await?.into_iter().map(|badge| (badge.claim, Level::MIN.into())));
        Ok(Countable {
            certificates: certificates.into_iter().map(|(_, certificate, _)| certificate).collect(),
            suggested: claimed
                .into_iter()
                .map(|(skill, rating)| Claim { skill, level: rating.level().unwrap_or(Level::MIN) })
                .collect(),
        })
    }

    /// Gives, changes or renews a consent, and returns its end.
    #[operation]
    pub(crate) async fn give_staff_consent(
        &mut self,
        code: &str,
        mut selection: Selection,
    ) -> Result<Timestamp, Error> {
        let ((invitation, code), mut all) = (invitation_in(code)?, self.joined_maps()?);
        let earlier = all.iter().position(|one| one.own.employer == invitation.key).map(|at| all.remove(at));
        if all.iter().filter(|one| one.own.is_active()).count() >= STAFF_MAPS_JOINED_MAX {
            let message = format!("you are counted in {STAFF_MAPS_JOINED_MAX} staff maps");
            return Err(Error::new(Exit::Refused, message, "end a consent under Privacy"));
        } else if selection.stated.len() > SURVEY_CLAIMS_MAX {
            let message = format!("at most {SURVEY_CLAIMS_MAX} skills are counted");
            return Err(Error::new(Exit::Usage, message, "untick some"));
        } else if self.vouching().bars(invitation.key.did().as_str()) {
            return Err(Error::new(
                Exit::Refused,
                "your hub has barred this link's sender",
                "ask for a new link",
            ));
        }
        selection.stated.sort();
        // Her answers about certificates that are not valid today hold for their renewals.
        if let Some(Joined { own, .. }) = earlier.as_ref().filter(|one| one.own.is_active()) {
            for (key, is_counted) in &own.selection.certificates {
                selection.certificates.entry(key.clone()).or_insert(*is_counted);
            }
            selection.left_out.clone_from(&own.selection.left_out);
        }
        let until = start_of_day(now()).plus_ms(STAFF_CONSENT_MS);
        let (version, credentials) =
            earlier.map(|one| (one.sent.version, one.credentials)).unwrap_or_default();
        let (token, stated) = (invitation.token, selection.stated.clone());
        let own = Participation {
            code,
            employer: invitation.key,
            name: shown(&invitation.name),
            selection,
            counted: BTreeSet::new(),
            unanswered: BTreeSet::new(),
            given: now(),
            until,
            is_ended: false,
            receipt: None,
        };
        let sent = StaffConsent { token, version, until: Some(until), stated, certificates: Vec::new() };
        let mut joined = Joined { own, sent, credentials };
        self.follow_wallet(&mut joined).await?;
        joined.note_change();
        all.push(joined);
        // The reminder needs her address at the hub.
        self.keep_mailbox()?;
        self.save_joined_maps(all).map(|()| until)
    }

    /// Ends the consent to one employer, or to all.
    #[operation]
    pub(crate) fn end_staff_consent(&mut self, employer: Option<PublicKey>) -> Result<(), Error> {
        let mut all = self.joined_maps()?;
        for one in all
            .iter_mut()
            .filter(|one| !one.own.is_ended && employer.is_none_or(|key| key == one.own.employer))
        {
            (one.sent.until, one.sent.stated, one.sent.certificates) = (None, Vec::new(), Vec::new());
            (one.own.is_ended, one.own.counted, one.own.unanswered) =
                (true, BTreeSet::new(), BTreeSet::new());
            one.note_change();
            self.store.expedite();
        }
        self.save_joined_maps(all)
    }

    /// Brings the consents up to the wallet, and returns each with its request.
    #[operation]
    pub(crate) async fn refresh_staff_consents(&mut self) -> Result<Vec<(Participation, Bytes)>, Error> {
        let (mut all, mut requests) = (self.joined_maps()?, Vec::new());
        for one in &mut all {
            let is_barred = self.vouching().bars(one.own.employer.did().as_str());
            if one.own.is_active() && !is_barred && self.follow_wallet(one).await? {
                one.note_change();
            }
            requests.push((one.own.clone(), Bytes(one.sent.to_request())));
        }
        self.save_joined_maps(all).map(|()| requests)
    }

    /// Records the answer to the request with this hash.
    #[operation]
    pub(crate) fn note_staff_receipt(&self, request: Id, receipt: Receipt) -> Result<(), Error> {
        let mut all = self.joined_maps()?;
        for one in all.iter_mut().filter(|one| Id::of(&one.sent.to_request()) == request) {
            one.own.receipt = Some(receipt);
        }
        self.save_joined_maps(all)
    }

    /// Puts the chosen certificates into a consent, as far as they fit. Returns whether that changed it.
    async fn follow_wallet(&mut self, joined: &mut Joined) -> Result<bool, Error> {
        let (invitation, _) = invitation_in(&joined.own.code)?;
        let valid = self.certified_for(&invitation, &joined.credentials).await?;
        let Joined { own, sent, credentials } = joined;
        let (before, mut claims) = (std::mem::take(&mut sent.certificates), sent.stated.len());
        own.counted =
            sent.stated.iter().map(|one| self.vocabulary.display_name(&one.skill).into_owned()).collect();
        let counted = std::mem::take(credentials);
        own.unanswered.clear();
        for (id, certificate, mut one) in valid {
            let Some(is_chosen) =
                own.selection.answer(&certificate).or(counted.contains(&id).then_some(true))
            else {
                own.unanswered.insert(certificate.title);
                continue;
            };
            own.selection.certificates.insert(certificate.key(), is_chosen);
            let fits =
                claims + one.claims.len() <= SURVEY_CLAIMS_MAX && credentials.len() < STAFF_CERTIFICATES_MAX;
            if fits && is_chosen {
                claims += one.claims.len();
                one.until = one.until.filter(|until| until.since_ms(own.until) <= STAFF_EXPIRING_MS);
                credentials.insert(id);
                own.counted.insert(certificate.title);
                sent.certificates.push(one);
            }
        }
        sent.certificates.sort();
        Ok(sent.certificates != before)
    }

    /// The valid certificates of other issuers. One of the employer's own would put a name to the pseudonym.
    async fn certified_for(
        &mut self,
        invitation: &Invitation,
        counted: &BTreeSet<Id>,
    ) -> Result<Vec<(Id, CountableCertificate, Certified)>, Error> {
        let (digests, employer) = (self.digests().await?, invitation.key.did());
        let (key, vouching) = (pseudonym(&self.identity.root, invitation.key, &employer), self.vouching());
        let mut all = Vec::new();
        for digest in digests {
            let is_verified = digest.tier.as_ref().is_ok_and(|tier| *tier >= Tier::Issuer);
            let credential = self.parsed(&digest.id)?.filter(|_| is_verified || counted.contains(&digest.id));
            let Some(credential) = credential.filter(|one| !self.has_ended(one)) else { continue };
            let issuer = credential.issuer();
            if vouching.bars(issuer)
                || invitation.issuer.iter().chain([&employer]).any(|own| own.as_str() == issuer)
            {
                continue;
            }
            let skills = digest.skills.iter().cloned().chain(digest.name.clone().map(|name| (name, None)));
            let claims: Vec<Claim> = skills
                .filter(|(skill, _)| {
                    licence::statutory(skill).is_none_or(|id| vouching.authorises(issuer, id))
                })
                .map(|(skill, level)| Claim { skill, level: level.unwrap_or(Level::MIN) })
                .collect();
            // Membership of an association, which may be a union, is no skill, and its title names the issuer.
            let is_membership = vouching.merged.associations.iter().any(|one| one.as_str() == issuer)
                && claims.iter().all(|claim| {
                    licence::is_named_credential(&claim.skill) && licence::statutory(&claim.skill).is_none()
                });
            if !claims.is_empty() && !is_membership {
                let ticket = StatusTicket::seal(&credential.status_indexes(), &key, invitation.hub);
                let until = credential.valid_until().map(start_of_week);
                let certificate =
                    CountableCertificate { title: shown(&credential.title()), claims: claims.clone() };
                all.push((digest.id, certificate, Certified { claims, until, ticket }));
            }
        }
        Ok(all)
    }

    fn joined_maps(&self) -> Result<Vec<Joined>, Error> {
        let mut all = self.store.get(JOINED)?.unwrap_or_default();
        let time = self.trusted_time()?;
        all.retain(|one| !time.has_reached(one.own.until));
        Ok(all)
    }

    fn save_joined_maps(&self, all: Vec<Joined>) -> Result<(), Error> {
        let saved = if all.is_empty() { self.store.remove(JOINED) } else { self.store.put(JOINED, &all) };
        Ok(saved?)
    }
}
