//! Surveys of an organisation: employees consent to be counted, and somebody whom they trust counts.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    id::NodeId,
    inquiry::{OrText, Purpose},
    key::{Did, PublicKey},
    limits::{LETTER_DELIVERY_MS, MAP_K_MAX, MAP_K_MIN, SURVEY_CLAIMS_MAX},
    request::Request as PeerRequest,
    signed::Signed,
    skill::{Level, SkillId},
    time::Timestamp,
    vocabulary::licence,
    workforce::{Claim, Map, NotAMap, Survey, pseudonym},
};

use super::counters::Counters;
use crate::{
    api::{Error, Exit, JoinedReport, SurveyCode, SurveyReport},
    clock::now,
    open_home::OpenHome,
    publication::consent::Given,
    store::{Act, Joined, OwnSurvey, Parcel, Shared, StoreError, records},
};

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(name = GetMap, Computer)]
    pub(crate) fn last_map(&self, organisation: Option<&Did>) -> Result<Signed<Map>, Error> {
        let (mut own, at) = self.own_survey(organisation)?;
        own.swap_remove(at).map.ok_or_else(|| {
            Error::new(Exit::Failed, "nothing was counted yet", "count: `knack workforce build`")
        })
    }

    /// Begins to count an organisation's staff, or says how many consent. Counts are rounded down to multiples of `k`.
    #[operation(Computer)]
    pub(crate) fn open_survey(&mut self, organisation: Did, k: Option<u32>) -> Result<SurveyReport, Error> {
        if k.is_some_and(|k| !(MAP_K_MIN..=MAP_K_MAX).contains(&k)) {
            return Err(Error::new(Exit::Usage, NotAMap::Group.to_string(), "choose another k"));
        }
        let mut own = self.store.own_surveys()?;
        let at = own.iter().position(|one| one.organisation == organisation).unwrap_or_else(|| {
            let organisation = organisation.clone();
            own.push(OwnSurvey { organisation, k: MAP_K_MIN, counted: Vec::new(), map: None });
            own.len() - 1
        });
        if let Some(k) = k.filter(|k| *k != own[at].k) {
            if own[at].map.is_some() {
                let message = "the first map was built with a different k";
                let hint = "two maps with different k reveal more than either alone; omit -k";
                return Err(Error::new(Exit::Refused, message, hint));
            }
            own[at].k = k;
        }
        if !self.store.is_read_only() {
            self.store.put(records::SURVEYS, &own)?;
        }
        let counted = self.counted(&organisation)?;
        let people: BTreeSet<PublicKey> = counted.iter().map(|survey| survey.body().employee()).collect();
        let one = &own[at];
        let k = usize::try_from(one.k).unwrap_or(usize::MAX);
        let missing = match one.map {
            Some(_) => k.saturating_sub(self.changes(one, &people)?),
            None => k.saturating_sub(people.len()),
        };
        let surveyor = self.identity.root.public();
        let invitation = SurveyCode { organisation, surveyor, node: self.identity.node_id.clone() };
        Ok(SurveyReport {
            organisation: one.organisation.clone(),
            k: one.k,
            invitation: self.invitation_text(&invitation)?,
            people: people.len(),
            until_next: missing,
        })
    }

    /// The consents that hold now.
    fn counted(&self, organisation: &Did) -> Result<Vec<Signed<Survey>>, StoreError> {
        let mut all = self.store.teams.surveys(organisation)?;
        all.retain(|survey| !survey.body().is_leave() && survey.body().expires() > now());
        Ok(all)
    }

    /// How many people have joined, left or changed their skills since the last map. Somebody who leaves and comes back is no
    /// difference, so that nobody can bring about a map alone.
    fn changes(&self, own: &OwnSurvey, people: &BTreeSet<PublicKey>) -> Result<usize, StoreError> {
        let before: BTreeSet<PublicKey> = own.counted.iter().copied().collect();
        let changed = self.store.teams.changed(&own.organisation)?;
        let stayed =
            changed.iter().filter(|employee| before.contains(*employee) && people.contains(*employee));
        Ok(before.symmetric_difference(people).count() + stayed.count())
    }

    /// All surveys of this home, and which is meant.
    fn own_survey(&self, organisation: Option<&Did>) -> Result<(Vec<OwnSurvey>, usize), Error> {
        let own = self.store.own_surveys()?;
        let at = match (organisation, own.len()) {
            (Some(did), _) => own.iter().position(|one| one.organisation == *did),
            (None, 1) => Some(0),
            (None, _) => None,
        };
        let at = at.ok_or_else(|| {
            let hint = "start one with `knack workforce survey DID`, and name it with --organisation DID";
            Error::new(Exit::Usage, "it is not clear which survey is meant", hint)
        })?;
        Ok((own, at))
    }

    #[operation(Computer)]
    pub(crate) fn build_map(&mut self, organisation: Option<&Did>) -> Result<Signed<Map>, Error> {
        self.store.teams.tidy(self.trusted_time()?.get())?;
        let (mut own, at) = self.own_survey(organisation)?;
        let one = &mut own[at];
        let surveys = self.counted(&one.organisation)?;
        let people: BTreeSet<PublicKey> = surveys.iter().map(|survey| survey.body().employee()).collect();
        let k = usize::try_from(one.k).unwrap_or(usize::MAX);
        if one.map.is_some() && self.changes(one, &people)? < k {
            let message = format!(
                "fewer than {k} people have joined, left or changed their skills since the last map, which remains current"
            );
            let hint = "two maps that differ by a few people would reveal their skills; `knack workforce show` has the last one";
            return Err(Error::new(Exit::Refused, message, hint));
        }
        let claims: Vec<&[Claim]> = surveys.iter().map(|survey| survey.body().claims()).collect();
        let setting = records::SURVEY_COUNTERS.of::<Counters>().at(&one.organisation);
        let recovered =
            || one.map.as_ref().map(|map| Counters::recovered(map.body(), &claims, &self.vocabulary));
        let mut counters: Counters = self.store.get(&setting)?.or_else(recovered).unwrap_or_default();
        let mut counted = counters.update(&claims, one.k, &self.vocabulary);
        if people.len() < k {
            counted.people = 0;
        }
        let surveyor = self.identity.root.public();
        let map =
            Map::new(surveyor, one.organisation.clone(), one.k, counted, now()).map_err(|e| match e {
                NotAMap::TooFew => {
                    let message =
                        format!("fewer than {k} people consent, and each count must represent that many");
                    Error::new(
                        Exit::Refused,
                        message,
                        "ask more of the staff: `knack workforce survey` prints the invitation",
                    )
                }
                e => Error::new(Exit::Failed, e.to_string(), "report this"),
            })?;
        let map = Signed::sign(map, &self.identity.root);
        self.store.put(&setting, &counters)?;
        self.store.teams.set_changed(&one.organisation, &[])?;
        (one.map, one.counted) = (Some(map.clone()), people.into_iter().collect());
        self.store.put(records::SURVEYS, &own)?;
        Ok(map)
    }

    /// With `dry`, only says what would be counted.
    #[operation(Computer)]
    pub(crate) async fn join_survey(
        &mut self,
        survey: &SurveyCode,
        lease_ms: u64,
        leave_out: &[String],
        dry: bool,
    ) -> Result<JoinedReport, Error> {
        let claims = self.survey_claims(leave_out).await?;
        if claims.is_empty() {
            let hint = "claim skills (`knack profile --claim NAME=LEVEL`), or import credentials";
            return Err(Error::new(Exit::Usage, "this home has no skills to count", hint));
        }
        if !dry {
            self.unfollow_survey(survey.surveyor, &survey.organisation)?;
        }
        self.consent_to_survey(survey, claims, |issued| issued.plus_ms(lease_ms), dry)
    }

    /// The owner's skills as a survey has them: sorted, each at its highest stated level. Counts are of a level or above,
    /// so one without a level is in that of the lowest alone.
    pub(super) async fn survey_claims(&mut self, leave_out: &[String]) -> Result<Vec<Claim>, Error> {
        let left_out =
            leave_out.iter().map(|name| self.skill(name)).collect::<Result<BTreeSet<SkillId>, _>>()?;
        let (holdings, _) = self.holdings().await?;
        let mut claims: Vec<Claim> = holdings
            .into_iter()
            .filter(|holding| {
                !left_out.contains(&holding.skill) && !licence::is_named_credential(&holding.skill)
            })
            .map(|holding| Claim {
                level: holding.stated_level().unwrap_or(Level::MIN),
                skill: holding.skill,
            })
            .collect();
        claims.sort_by(|a, b| (&a.skill, b.level).cmp(&(&b.skill, a.level)));
        claims.dedup_by(|later, first| later.skill == first.skill);
        Ok(claims)
    }

    pub(super) fn consent_to_survey(
        &mut self,
        code: &SurveyCode,
        claims: Vec<Claim>,
        expires: impl FnOnce(Timestamp) -> Timestamp,
        dry: bool,
    ) -> Result<JoinedReport, Error> {
        let SurveyCode { organisation, surveyor, node } = code.clone();
        let key = pseudonym(&self.identity.root, surveyor, &organisation);
        let mut joined = self.store.joined_surveys()?;
        let same = |one: &Joined| {
            one.survey.body().surveyor() == surveyor && *one.survey.body().organisation() == organisation
        };
        // The latest counts, also of two in one millisecond.
        let before = joined.iter().find(|one| same(one)).map(|one| one.survey.body().issued().plus_ms(1));
        let issued = before.map_or(now(), |before| before.max(now()));
        let survey =
            Survey::join(key.public(), surveyor, organisation.clone(), claims, issued, expires(issued));
        let survey = survey.map_err(|e| {
            let hint = format!("leave skills out with --leave-out, so that {SURVEY_CLAIMS_MAX} are left, or consent for a shorter time");
            Error::new(Exit::Usage, e.to_string(), hint)
        })?;
        let survey = Signed::sign(survey, &key);
        if !dry {
            self.tell_surveyor(&survey, &node)?;
            self.note_survey(survey.body(), Act::Presented)?;
            joined.retain(|one| !same(one));
            joined.push(Joined { survey: survey.clone(), node, is_delivered: false });
            self.store.put(records::SURVEYS_JOINED, &joined)?;
        }
        Ok(self.joined_report(survey.body(), !dry))
    }

    /// Without an organisation, the home's only survey is meant.
    ///
    /// Has the surveyor delete what it holds of the owner.
    #[operation(Computer)]
    pub(crate) fn leave_survey(&mut self, organisation: Option<&Did>) -> Result<JoinedReport, Error> {
        let mut joined = self.store.joined_surveys()?;
        let counted: Vec<usize> = (0..joined.len())
            .filter(|at| !joined[*at].survey.body().is_leave())
            .filter(|at| organisation.is_none_or(|did| joined[*at].survey.body().organisation() == did))
            .collect();
        let [at] = counted.as_slice() else {
            let (message, hint) = match counted.as_slice() {
                [] => ("you are counted in no such survey", "there is nothing to leave"),
                _ => (
                    "you are counted in several surveys",
                    "name the organisation: `knack workforce leave DID`",
                ),
            };
            return Err(Error::new(Exit::Usage, message, hint));
        };
        let survey = self.leave(&mut joined[*at])?;
        self.store.put(records::SURVEYS_JOINED, &joined)?;
        Ok(self.joined_report(survey.body(), false))
    }

    /// Leaves every survey that this DID counts; whether there was one.
    pub(crate) fn leave_surveys_of(&mut self, surveyor: &str) -> Result<bool, StoreError> {
        let (mut joined, mut has_left) = (self.store.joined_surveys()?, false);
        for one in &mut joined {
            let body = one.survey.body();
            if !body.is_leave() && body.surveyor().did().as_str() == surveyor {
                self.leave(one)?;
                has_left = true;
            }
        }
        self.store.put(records::SURVEYS_JOINED, &joined)?;
        Ok(has_left)
    }

    fn leave(&mut self, one: &mut Joined) -> Result<Signed<Survey>, StoreError> {
        let body = one.survey.body();
        self.unfollow_survey(body.surveyor(), body.organisation())?;
        let key = pseudonym(&self.identity.root, body.surveyor(), body.organisation());
        one.survey = Signed::sign(body.leave(now()), &key);
        one.is_delivered = false;
        let (survey, node) = (one.survey.clone(), one.node.clone());
        self.tell_surveyor(&survey, &node)?;
        self.note_survey(survey.body(), Act::Withdrawn)?;
        Ok(survey)
    }

    /// Adds to the holder's record what is counted, or that nothing is any more.
    fn note_survey(&self, survey: &Survey, act: Act) -> Result<(), StoreError> {
        let label = |claim: &Claim| self.vocabulary.label(&claim.skill).to_owned();
        self.note(Given {
            act,
            audience: survey.surveyor().did().to_string(),
            purpose: OrText::Value(Purpose::Workforce),
            contact: String::new(),
            host: None,
            items: survey.claims().iter().map(label).map(Shared::Title).collect(),
            until: (act != Act::Withdrawn).then(|| survey.expires()),
            recipient: None,
        })
    }

    fn tell_surveyor(&mut self, survey: &Signed<Survey>, node: &NodeId) -> Result<(), StoreError> {
        let request = PeerRequest::Survey(Box::new(survey.clone())).encode();
        let until = now().plus_ms(LETTER_DELIVERY_MS);
        self.post(&Parcel { to: node.clone(), request, inquiry: survey.id(), until })
    }

    pub(crate) fn joined_report(&self, survey: &Survey, counted: bool) -> JoinedReport {
        let named = |claim: &Claim| (self.vocabulary.label(&claim.skill).to_owned(), claim.clone());
        JoinedReport {
            organisation: survey.organisation().clone(),
            surveyor: survey.surveyor().did(),
            claims: survey.claims().iter().map(named).collect(),
            until: survey.expires(),
            counted,
        }
    }
}
