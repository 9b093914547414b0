//! What a home would publish: its verified credentials and its profile, made into the content of a summary.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    consent::Present,
    credential::{Credential, VerifiedCredential, Verifier},
    hub::card,
    id::Id,
    keywords::OwnWords,
    limits::{CLAIMS_MAX, OCCUPATIONS_MAX, SUMMARY_BYTES_MAX},
    skill::{Level, Rating, SkillId},
    summary::{Content, Opening, Particulars, ParticularsError, Selection, SummaryError, Terms},
    text::{counted, shown},
    vocabulary::{Vocabulary, licence},
};
use serde::{Deserialize, Serialize};

use super::{exposure::not_discreet, hiding::Withholding, proofs::Attached, words};
use crate::{
    api::{
        ClaimsOrder, Error, Exit, PreviewReport, ProfileClaim, ProfileOrder, ProfileReport, ProofsOrder,
        place::Place,
        publication::{
            Field, Visibility, Withheld,
            proofs::{Issuers, OfferedPreview},
        },
        search::{candidate::SearchReport, explanation::WhyReport},
    },
    clock::now,
    names,
    open_home::OpenHome,
    store::{
        StoreError,
        records::{self, Key},
    },
    wallet::digests::{Contenders, Unusable},
};

const PROFILE: Key<Profile> = records::PROFILE.of();
const CHOSEN: Key<Chosen> = records::CHOSEN_CLAIMS.of();

const DISCREETLY: &str = "issuers, months and titles of credentials, own job titles and keywords, the introduction, the career \
                          stage, the area and the availability date: your profile is discreet";
const DISCREET_PARTICULARS: &str = "experience, latest role, education, pay, other jobs, travel distance, work permit and \
                                    fluency: your profile is discreet";
const DISCREET_WORDS: &str = "the words of your CV: your profile is discreet";
const REVEALING_WORDS: &str =
    "some words of your CV: they name a claim that you leave out, or somebody whom you hide from";

/// What the holder says besides credentials, as it is kept.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
struct Profile {
    terms: Terms,
    claims: BTreeMap<SkillId, Rating>,
    #[serde(default, skip_serializing_if = "Particulars::is_empty")]
    particulars: Particulars,
    /// Not so where 0.6.0 stored it, which gave every claim a level.
    #[serde(default)]
    has_only_stated_levels: bool,
}

/// Which of the claims are published.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Chosen {
    /// All.
    #[default]
    All,
    /// These.
    Only(BTreeSet<SkillId>),
    /// All but these.
    Without(BTreeSet<SkillId>),
}

impl Chosen {
    /// The names of credentials that state a skill which is left out: "Advanced Python" would reveal Python.
    fn revealing_names(
        &self,
        credentials: &[VerifiedCredential],
        vocabulary: &Vocabulary,
    ) -> BTreeSet<SkillId> {
        let Chosen::Without(hidden) = self else { return BTreeSet::new() };
        let reveals =
            |c: &&Credential| c.skills().iter().any(|skill| hidden.contains(&skill.known_by(vocabulary)));
        credentials
            .iter()
            .map(VerifiedCredential::credential)
            .filter(reveals)
            .filter_map(Credential::name_claim)
            .collect()
    }

    fn shows(&self, skill: &SkillId) -> bool {
        match self {
            Chosen::All => true,
            Chosen::Only(skills) => skills.contains(skill),
            Chosen::Without(skills) => !skills.contains(skill),
        }
    }
}

/// What would be published, with what only its holder knows of it.
pub(crate) struct Draft {
    pub content: Content,
    /// The same with what the holder leaves out; `None` where nothing is.
    pub all: Option<Content>,
    pub openings: Vec<Opening>,
    pub left_out: Vec<String>,
    /// The credentials among them that the holder did not choose to leave out, with the remedy.
    pub unusable: Vec<String>,
    pub attached: Attached,
    /// The claims for which there is no room.
    pub over_limit: Vec<SkillId>,
    /// The credentials of issuers that she hides from.
    pub withheld: Vec<Withheld>,
    /// The stated fields that a profile for everybody lacks.
    pub unticked: Vec<Field>,
}

/// The particulars that a draft may state. A distance means nothing without an area, and a discreet profile keeps only
/// wishes that many share.
fn publishable(all: Particulars, place: &Place, is_discreet: bool) -> Particulars {
    if is_discreet {
        let Particulars { would_move, contracts, start, .. } = all;
        return Particulars { would_move, contracts, start, ..Particulars::default() };
    }
    Particulars { travel_km: all.travel_km.filter(|_| place.area().is_some()), ..all }
}

#[knackmesh_macros::operations]
impl OpenHome {
    /// The verifier that this home is now.
    pub(crate) fn verifier(&self) -> Verifier<'_> {
        Verifier::new(now(), &self.trust.list).knowing(self.knowledge.own())
    }

    /// What is published now, and who is shown credentials at once. The copies in it are used up, and what was chosen holds for
    /// later publications, too.
    pub(crate) async fn draft_to_publish(
        &mut self,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
    ) -> Result<(Draft, Present), Error> {
        self.check_may_publish()?;
        let present = self.policy(present)?;
        let (mut draft, chosen) = self.draft(proofs, claims, &Issuers::Remembered).await?;
        self.note_published_issuers(&draft.attached.offers)?;
        draft.attached.left_out.append(&mut draft.unusable);
        self.note_unshared()?;
        self.note_exposure()?;
        self.store.put(records::PRESENT, &present)?;
        self.store.put(CHOSEN, &chosen)?;
        self.store.put(records::REMOVED_CLAIMS, &BTreeSet::<String>::new())?;
        self.forget_approved()?;
        self.use_up(&draft.attached.copies)?;
        self.store.flush()?;
        Ok((draft, present))
    }

    /// Who is shown credentials at once: as said now, or else before.
    fn policy(&self, said: Option<Present>) -> Result<Present, Error> {
        if self.is_discreet()? {
            return match said.unwrap_or_default() {
                Present::Ask => Ok(Present::Ask),
                _ => Err(not_discreet("presents no credential automatically, since that shows your DID")),
            };
        }
        if !self.used_hubs()?.is_empty() {
            return match said.unwrap_or_default() {
                Present::Ask => Ok(Present::Ask),
                other => Err(Error::new(
                    Exit::Refused,
                    format!(
                        "the policy `{other}` is impossible with a hub, which has neither your credentials nor your keys"
                    ),
                    "leave out --present; `knack publish --proofs` shows proofs while you are offline",
                )),
            };
        }
        let published = || -> Result<Option<Present>, StoreError> {
            let kept = self.store.get(records::PRESENT)?;
            let stands = self.store.published()?.publication.map(|p| p.consent.body().present());
            Ok(kept.or(stands))
        };
        Ok(match said {
            Some(said) => said,
            None => published()?.unwrap_or_default(),
        })
    }

    /// Of what could be published, what the owner chose: now, or else before.
    fn chosen(&self, claims: &ClaimsOrder, content: &Content, all: &Selection) -> Result<Chosen, Error> {
        let skill = |name: &String| match name.parse::<usize>() {
            // As the preview counts them.
            Ok(number) => {
                let claim = number.checked_sub(1).and_then(|at| content.claims().get(at));
                claim.map(|claim| claim.skill().clone()).ok_or_else(|| {
                    let message = format!("there is no claim {number}");
                    Error::new(Exit::Usage, message, "see `knack preview`")
                })
            }
            Err(_) => self.own_claim(name, |id| all.contains(id)),
        };
        let skills = |names: &[String]| names.iter().map(skill).collect::<Result<BTreeSet<SkillId>, _>>();
        // An own word takes along only the claim of that very name.
        let own = self.own_words()?;
        let hidden = |name: &String| match words::named(&own, name).and_then(words::id) {
            Some(word) => {
                Ok([Some(word), skill(name).ok().filter(|id| all.contains(id) && self.is_called(id, name))])
            }
            None => skill(name).map(|id| [None, Some(id)]),
        };
        let is_all = claims.show.len() == 1 && claims.show[0].eq_ignore_ascii_case("all");
        Ok(match (claims.show.is_empty(), claims.leave_out.is_empty()) {
            (true, true) => self.store.get(CHOSEN)?.unwrap_or_default(),
            (true, false) => {
                let hidden = claims.leave_out.iter().map(hidden).collect::<Result<Vec<_>, Error>>()?;
                Chosen::Without(hidden.into_iter().flatten().flatten().collect())
            }
            _ if is_all => Chosen::All,
            _ => Chosen::Only(skills(&claims.show)?),
        })
    }

    /// The claims that the owner has named, whose credentials count however large the wallet is.
    fn wanted(&self, claims: &ClaimsOrder, profile: &Profile) -> Result<BTreeSet<SkillId>, Error> {
        let mut wanted = match self.store.get(CHOSEN)?.unwrap_or_default() {
            Chosen::All => BTreeSet::new(),
            Chosen::Only(skills) | Chosen::Without(skills) => skills,
        };
        wanted.extend(profile.claims.keys().cloned());
        if self.has_large_wallet()? {
            for name in claims.show.iter().chain(&claims.leave_out) {
                wanted.extend([self.skill(name).ok(), licence::credential_id(name)].into_iter().flatten());
            }
        }
        Ok(wanted)
    }

    /// What would be published now, exactly, and by which choice.
    pub(crate) async fn draft(
        &mut self,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
        issuers: &Issuers,
    ) -> Result<(Draft, Chosen), Error> {
        self.draft_for(&self.visibility()?, proofs, claims, issuers).await
    }

    async fn draft_for(
        &mut self,
        visibility: &Visibility,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
        issuers: &Issuers,
    ) -> Result<(Draft, Chosen), Error> {
        let (mut profile, place) = (self.kept_profile()?, self.place()?);
        profile.terms.region = profile.terms.region.or_else(|| place.country());
        let is_discreet = self.is_discreet()?;
        if is_discreet && proofs.attach {
            return Err(not_discreet("attaches no proofs, which name their issuers"));
        }
        let badges = self.held_badges().await?;
        let (mut verified, mut unusable): (Vec<VerifiedCredential>, _) =
            (Vec::new(), self.unproven(&badges)?);
        unusable.extend(self.remove_expired(&mut profile.claims)?);
        profile.claims.extend(badges.into_iter().map(|badge| (badge.claim, Level::MIN.into())));
        let mut left_out = unusable.clone();
        let (mut candidates, mut copies) = (Vec::new(), Vec::new());
        let Contenders { entries, unusable: others, outranked } = match proofs.attach {
            true => Contenders { entries: self.own_and_copies()?, ..Contenders::default() },
            false => self.contenders(&self.wanted(claims, &profile)?).await?,
        };
        for Unusable { reasons, remedy } in others {
            left_out.push(reasons);
            unusable.push(remedy);
        }
        let credentials: Vec<Credential> = entries.iter().map(|(_, credential)| credential.clone()).collect();
        self.recall(&credentials).await?;
        let (mut withholding, mut withheld) = (Withholding::new(visibility), Vec::new());
        for (kept, credential) in entries {
            let name = credential.title();
            let states_a_skill = !credential.skills().is_empty() || credential.name_claim().is_some();
            match credential.verified(&self.verifier()) {
                Ok(_) if !states_a_skill => {
                    let line = format!("{name}: it names no skill by a URI");
                    left_out.push(line.clone());
                    unusable.push(line);
                }
                // A tick is for the original, whose fetched copies then prove it.
                Ok(copy) if kept.copy.is_some() && withholding.hides_from_issuer(self, copy.credential()) => {
                    withheld.push((copy, true));
                }
                Ok(credential) if withholding.withholds(self, credential.credential()) => {
                    withheld.push((credential, false));
                }
                Ok(credential) if proofs.attach => {
                    candidates.extend(self.candidate(&kept, credential.credential()));
                    match kept.copy {
                        None => verified.push(credential),
                        Some(copy) if copy.used.is_none() || proofs.linkable => copies.push(credential),
                        Some(_) => {}
                    }
                }
                Ok(credential) => verified.push(credential),
                Err(checks) => {
                    let Unusable { reasons, remedy } = Unusable::new(&name, &checks);
                    left_out.push(reasons);
                    unusable.push(remedy);
                }
            }
        }
        // The first of equals backs a claim, so a renewed credential goes before the one that it replaces.
        verified.sort_by_key(|one| one.credential().valid_until().map(std::cmp::Reverse));
        // Of equals, what can be presented stands behind a claim. A copy cannot: nothing opens its commitment.
        let mut copied: BTreeSet<Id> = copies.iter().map(|copy| copy.credential().id()).collect();
        verified.extend(copies);
        withheld.sort_by_key(|(_, is_copy)| *is_copy);
        copied.extend(withheld.iter().filter(|(_, is_copy)| *is_copy).map(|(one, _)| one.credential().id()));
        let withheld: Vec<VerifiedCredential> = withheld.into_iter().map(|(one, _)| one).collect();
        let bare: Vec<(SkillId, Rating)> = profile.claims.into_iter().collect();
        let select = |credentials: &[VerifiedCredential]| {
            let mut selection = Selection::new(credentials, &bare, &self.vocabulary, &self.identity.view);
            for original in credentials.iter().filter(|one| !copied.contains(&one.credential().id())) {
                selection.add_name(original, &self.identity.view);
            }
            selection
        };
        let mut selection = select(&verified);
        let mut titled = selection.add_self_declared(select(&withheld));
        let own_levels = self.own_levels()?;
        for (skill, rating) in bare.iter().filter(|(skill, _)| own_levels.contains(skill)) {
            if let Some(level) = rating.level() {
                selection.prefer_own(skill, level);
            }
        }
        selection.set_place(place.area().filter(|_| !is_discreet), place.hours);
        let mut own = self.own_words()?;
        if is_discreet {
            selection.set_discreet();
            (own, profile.terms.available) = (OwnWords::default(), None);
            titled.extend(selection.remove_titles());
            left_out.push(DISCREETLY.to_owned());
        } else {
            selection.set_introduction(&self.introduction()?);
        }
        selection.set_words(own.clone());
        if is_discreet && publishable(profile.particulars.clone(), &place, true) != profile.particulars {
            left_out.push(DISCREET_PARTICULARS.to_owned());
        }
        let mut particulars = publishable(profile.particulars, &place, is_discreet);
        let mut list = self.word_list()?;
        if is_discreet && !std::mem::take(&mut list).is_empty() {
            left_out.push(DISCREET_WORDS.to_owned());
        }
        let unticked = visibility.remove_unticked(&mut particulars, &mut list);
        let kept_terms = list.terms().count();
        self.remove_hidden_names(&mut list, visibility);
        self.remove_declined(&mut list, &selection)?;
        selection.set_particulars(particulars.clone());
        selection.set_word_list(list.clone());
        let mut all = selection.clone();
        all.truncate();
        let (all, _) = all.content(profile.terms.clone(), &self.vocabulary).map_err(|e| match e {
            SummaryError::Empty if is_discreet => Error::new(
                Exit::NoConsent,
                "there is nothing to publish: a discreet profile needs an occupation, a licence or a skill",
                "claim one: `knack profile --claim NAME`",
            ),
            SummaryError::Empty => Error::new(
                Exit::NoConsent,
                [
                    &["there is nothing to publish: no verified credential and no claim".to_owned()],
                    &unusable[..],
                ]
                .concat()
                .join("; "),
                "import a credential (`knack import FILE`) or claim a skill (`knack profile --claim NAME`)",
            ),
            e => Error::new(Exit::Refused, e.to_string(), "see `knack credential list` and `knack profile`"),
        })?;
        let chosen = self.chosen(claims, &all, &selection)?;
        let revealing_titles = chosen.revealing_names(&verified, &self.vocabulary);
        // Leaving a claim out must not publish another that the preview did not show.
        let mut excess = if matches!(chosen, Chosen::Only(_)) { Vec::new() } else { selection.truncate() };
        let hidden = selection.retain(|skill| chosen.shows(skill) && !revealing_titles.contains(skill));
        if !hidden.is_empty() {
            left_out.push(format!("{}: by your choice; `--show all` shows everything", self.labels(&hidden)));
        }
        let titles = own.titles().to_vec();
        let is_left_out = |text: &str| matches!(&chosen, Chosen::Without(ids) if words::id(text).is_some_and(|id| ids.contains(&id)));
        let mut unsaid = own.retain(|text| !is_left_out(text));
        if !unsaid.is_empty() {
            left_out.push(format!("{}: by your choice; `--show all` shows everything", unsaid.join(", ")));
        }
        let mut revealing =
            own.retain(|text| !self.reveals(text, titles.iter().any(|title| title == text), &hidden));
        let gives_away = |title: &mut String| is_left_out(title) || self.reveals(title, true, &hidden);
        let role = particulars.latest_role.take_if(gives_away);
        for title in role.into_iter().chain(particulars.wanted_titles.extract_if(.., gives_away)) {
            if !revealing.contains(&title) && !unsaid.contains(&title) {
                revealing.push(title);
            }
        }
        selection.set_particulars(particulars);
        if !revealing.is_empty() {
            left_out.push(format!(
                "{}: these words would reveal a claim that you leave out",
                revealing.join(", ")
            ));
        }
        self.remove_revealing(&mut list, &hidden, &unsaid, &selection);
        if list.terms().count() < kept_terms {
            left_out.push(REVEALING_WORDS.to_owned());
        }
        selection.set_word_list(list);
        unsaid.extend(revealing);
        selection.set_words(own);
        excess.extend(selection.truncate());
        if let Some(rest) = self.introduction_without(&hidden, &unsaid)?.filter(|_| !is_discreet) {
            selection.set_introduction(&rest);
            let line = "your introduction: it names something that you leave out".to_owned();
            left_out.push(line.clone());
            unusable.push(line);
        }
        let over_limit = excess.clone();
        let excess = (!excess.is_empty()).then(|| {
            let limit =
                format!("{CLAIMS_MAX} claims, {OCCUPATIONS_MAX} occupations or {SUMMARY_BYTES_MAX} bytes");
            format!(
                "{}: over the limit of {limit}; choose with `--show`, or drop claims",
                self.labels(&excess)
            )
        });
        let all = Some(all).filter(|_| !hidden.is_empty() || !unsaid.is_empty());
        let (content, mut openings) = selection.content(profile.terms, &self.vocabulary).map_err(|e| {
            Error::new(Exit::NoConsent, e.to_string(), "choose more with --show, or `--show all`")
        })?;
        openings.retain(|opening| !copied.contains(&opening.credential));
        // Its title is not published, but the credential can be shown with an acceptance.
        titled.retain(|opening| chosen.shows(&opening.skill) && !revealing_titles.contains(&opening.skill));
        openings.extend(titled.into_iter().take(CLAIMS_MAX.saturating_sub(openings.len())));
        let (mut content, mut attached) = self.attach(content, &candidates, proofs.linkable);
        // Where `--proofs` publishes something by itself, it publishes no more than that.
        let is_bare =
            proofs.attach && !proofs.linkable && candidates.iter().all(|one| one.kept.copy.is_none());
        let issuers = if is_bare && *issuers == Issuers::Remembered { &Issuers::Proposed } else { issuers };
        if !is_discreet {
            (content, attached.offers) = self.offer(content, &openings, issuers)?;
        }
        if proofs.attach {
            attached.left_out = self.unattached(&content, &candidates, &attached.offers, proofs.linkable);
        }
        let unfit = attached.offers.iter().flat_map(|offer| &offer.on_request);
        let unfit: Vec<_> = unfit
            .map(|title| format!("the proof of {title}: your profile is full, so it stays on request"))
            .collect();
        attached.left_out.extend(unfit);
        // Both `publish` and `preview` report this list.
        attached.left_out.extend(excess);
        attached.left_out.extend(self.lowered(&content, &bare));
        if outranked > 0 {
            attached.left_out.push(format!(
                "{}: others back the same or better claims; choose with `--show`",
                counted(outranked, "more credential")
            ));
        }
        let withheld = withholding.rows;
        Ok((
            Draft { content, all, openings, left_out, unusable, attached, over_limit, withheld, unticked },
            chosen,
        ))
    }

    /// The claims for which the draft has no room.
    #[operation(name = ListOverLimit)]
    pub(crate) async fn claims_over_limit(&mut self) -> Result<Vec<SkillId>, Error> {
        match self.draft(ProofsOrder::default(), &ClaimsOrder::default(), &Issuers::Proposed).await {
            Err(error) if error.exit == Exit::NoConsent => Ok(Vec::new()),
            drafted => Ok(drafted?.0.over_limit),
        }
    }

    #[operation(name = PreviewProofs)]
    pub(crate) async fn offered_preview(
        &mut self,
        present: Option<Present>,
        proofs: ProofsOrder,
        claims: &ClaimsOrder,
        issuers: &Issuers,
        visibility: Option<Visibility>,
    ) -> Result<OfferedPreview, Error> {
        let (present, visibility) = (self.policy(present)?, self.checked_visibility(visibility)?);
        let (Draft { content, all, mut left_out, attached, withheld, unticked, .. }, _) =
            self.draft_for(&visibility, proofs, claims, issuers).await?;
        let card = if self.has_card(&visibility)? { card::content(&content, &self.vocabulary) } else { None };
        left_out.extend(attached.left_out);
        let hub = self.used_hubs()?.into_iter().next().map(|first| first.hub.node);
        let preview = PreviewReport {
            view: self.identity.view.public().to_string(),
            node: hub.as_ref().unwrap_or(&self.identity.node_id).to_string(),
            bytes: knackmesh_protocol::wire::encode(&content).len(),
            content,
            all,
            present,
            linked: attached.links,
            left_out,
            readers: visibility.readers,
            hidden: visibility.hidden,
            employers: None,
            card,
            withheld,
            unticked,
        };
        Ok(OfferedPreview { preview, proof_offers: attached.offers })
    }

    /// The last query, which there must be.
    pub(crate) fn queried(&self) -> Result<SearchReport, Error> {
        let none = || {
            Error::new(Exit::Failed, "no query has been run in this home yet", "run one: `knack query QUERY`")
        };
        self.corrected_query()?.ok_or_else(none)
    }

    /// Why a result of the last query has its rank.
    #[operation(name = ExplainRank, Computer)]
    pub(crate) fn why(&self, rank: usize) -> Result<WhyReport, Error> {
        let report = self.queried()?;
        let found = report.results.len();
        let query = report.wording();
        match report.results.into_iter().find(|r| r.rank == rank) {
            Some(result) => Ok(WhyReport { query, result }),
            None => Err(Error::new(
                Exit::Usage,
                format!("the last query found {found}; there is no rank {rank}"),
                "ranks begin at 1; repeat the query with a greater --top to see more",
            )),
        }
    }

    fn kept_profile(&self) -> Result<Profile, StoreError> {
        let mut profile = self.store.get(PROFILE)?.unwrap_or_default();
        if !std::mem::replace(&mut profile.has_only_stated_levels, true) {
            for (skill, rating) in &mut profile.claims {
                *rating = Rating::of_former(skill, rating.level());
            }
        }
        // The place has the one distance. Here it only says that she publishes it.
        profile.particulars.travel_km = profile.particulars.travel_km.and(self.place()?.travel_km);
        Ok(profile)
    }

    /// Her experience, education and wishes, published or not.
    #[operation(name = GetParticulars, role = Anyone)]
    pub(crate) fn particulars(&self) -> Result<Particulars, StoreError> {
        Ok(self.kept_profile()?.particulars)
    }

    /// The skills that the holder claims with nothing behind them.
    pub(crate) fn claimed(&self) -> Result<BTreeMap<SkillId, Rating>, StoreError> {
        let mut claims = self.kept_profile()?.claims;
        self.remove_expired(&mut claims)?;
        Ok(claims)
    }

    #[operation(name = ChangeProfile, tuple)]
    pub(crate) fn profile(&self, order: &ProfileOrder) -> Result<ProfileReport, Error> {
        let mut profile = self.kept_profile()?;
        let mut changed = false;
        if let Some(terms) = &order.terms {
            profile.terms = terms.clone();
            changed = true;
        }
        if let Some(particulars) = &order.particulars {
            let invalid =
                |e: ParticularsError| Error::new(Exit::Usage, e.to_string(), "see `knack profile --help`");
            profile.particulars = particulars.clone().tidied().map_err(invalid)?;
            changed = true;
        }
        let mut adds_occupation = false;
        for (name, rating) in &order.claim {
            let id = names::claim(name, &self.vocabulary)?;
            adds_occupation |= id.is_occupation();
            if rating.weight().is_some() && !id.is_occupation() {
                let message =
                    format!("only an occupation can be earlier work, and `{}` is none", shown(name));
                return Err(Error::new(Exit::Usage, message, "state a level from 1 to 5, or none"));
            }
            let rating = if licence::is_exact(&id) { Level::MIN.into() } else { *rating };
            profile.claims.insert(id, rating);
            changed = true;
        }
        let mut dropped = Vec::new();
        for name in &order.drop {
            let id = self.own_claim(name, |id| profile.claims.contains_key(id))?;
            profile.claims.remove(&id);
            self.forget_paper(&id)?;
            dropped.push(id);
            changed = true;
        }
        let occupations: Vec<SkillId> =
            profile.claims.keys().filter(|id| id.is_occupation()).cloned().collect();
        if adds_occupation && occupations.len() > OCCUPATIONS_MAX {
            let message = format!(
                "a profile states at most {OCCUPATIONS_MAX} occupations; these are too many: {}",
                self.labels(&occupations)
            );
            return Err(Error::new(Exit::Usage, message, "remove one: `knack profile --drop NAME`"));
        }
        if changed {
            self.keep_crowded_out()?;
            self.store.put(PROFILE, &profile)?;
            self.note_dropped(&dropped)?;
            if let Some(km) = order.particulars.as_ref().and_then(|new| new.travel_km) {
                self.set_place(Place { travel_km: Some(km), ..self.place()? })?;
            }
            self.store.flush()?;
        }
        let claims = profile.claims.into_iter();
        let row = |(skill, rating): (SkillId, Rating)| ProfileClaim {
            label: self.vocabulary.display_name(&skill).into_owned(),
            skill,
            level: rating.level(),
            weight: rating.weight(),
        };
        Ok(ProfileReport {
            terms: profile.terms,
            particulars: profile.particulars,
            claims: claims.map(row).collect(),
        })
    }

    /// A skill, licence or occupation by its URI or name.
    pub(crate) fn skill(&self, name: &str) -> Result<SkillId, Error> {
        names::concept(name, &self.vocabulary)
    }

    /// The holder's claim that `name` means, by any name that it could have been claimed under; else the exact concept.
    pub(crate) fn own_claim(&self, name: &str, is_held: impl Fn(&SkillId) -> bool) -> Result<SkillId, Error> {
        let exact = self.skill(name);
        if exact.as_ref().is_ok_and(&is_held) {
            return exact;
        }
        let credential = licence::credential_id(name).filter(&is_held);
        credential.or_else(|| names::claim(name, &self.vocabulary).ok().filter(&is_held)).map_or(exact, Ok)
    }

    fn labels(&self, ids: &[SkillId]) -> String {
        ids.iter().map(|id| self.vocabulary.display_name(id)).collect::<Vec<_>>().join(", ")
    }
}
