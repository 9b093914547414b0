//! A single search by job title, skills or advert, judged like a saved job.

use std::collections::BTreeSet;

pub use knackmesh_node::search::typed::Unreadable;
use knackmesh_node::{
    hiring::fit::{Criteria, result_holdings},
    search::typed::{TypedSearch, need_of},
};
use knackmesh_protocol::{
    growth::Need,
    key::PublicKey,
    limits::{
        PAGE_RESULT_UNCHECKED_MS, PURPOSE_BYTES_MAX, SAVED_JOB_MATCHES_MAX, SEARCH_PROFILES, TITLE_BYTES_MAX,
    },
    place::{Town, Within},
    query::{Condition, Expr, Reading, Tree},
    skill::{Level, Tier},
    terms::{Language, Region},
    text::shown,
    time::Timestamp,
    vocabulary::{Vocabulary, worded},
};

use super::{CandidateClaim, CandidateProfile, Hiring, JobDraft, SearchFilters, Support, Verification};
use crate::{
    api::{
        ClaimRow, Error, QueryOrder,
        hiring::CountLeads,
        hub::search::{Held, Holding, Subject},
        jobs::Advert,
        search::{
            Beside, ExplainResults, ListLeads, ListResults, RefreshResults, RememberAdvert,
            listing::{Entry, ListPresence, Listing, Presence},
            reading::{Demand, demands},
        },
    },
    clock::now,
    search::{Candidate, Query},
};

/// The most results of a search that requires no licence.
pub const TOP: usize = 200;

/// What is searched for.
#[derive(Clone, Debug, Default)]
pub struct Find {
    /// As it was typed. Beside an advert it narrows the list.
    pub text: String,
    /// The advert that was pasted, if any.
    pub advert: Option<Advert>,
    /// The least level of the skills that the text names.
    pub level: Option<Level>,
    /// From where distances are given.
    pub town: Option<Town>,
    pub within: Option<Within>,
    pub region: Option<Region>,
    pub languages: Vec<Language>,
    pub conditions: Vec<Condition>,
    /// How often more of the hubs' profiles were asked for.
    pub more: usize,
}

/// A search whose text has been read.
#[derive(Clone, Debug)]
pub struct ReadFind {
    pub find: Find,
    pub typed: TypedSearch,
}

/// A part of a search that can be left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Filter {
    Distance,
    Country,
    Languages,
    Level,
}

#[derive(Clone, Debug)]
pub struct Findings {
    pub listing: Listing,
    pub has_more: bool,
    /// If nobody matches: the filters that matter, and how many people there are without each, where that is known.
    pub without: Vec<(Filter, Option<usize>)>,
    /// How many people [`Hiring::still_found`] has left out.
    pub gone: usize,
    /// How many more it has left out, since hubs or peers that may hold them did not answer.
    pub unchecked: usize,
    /// When the search ended, and whose profiles the node or its host held then.
    held: (Timestamp, BTreeSet<String>),
    /// The profiles that were read at hubs.
    read: Held,
    order: QueryOrder,
}

impl Find {
    /// Whether what was entered in the field is a pasted advert: long, and mostly words without an operator between them.
    pub fn is_advert(text: &str) -> bool {
        let is_marked = |word: &&str| {
            word.contains(['"', '“', '”', ',', ';', '|', '*', '(', ')'])
                || word.starts_with(['-', '+']) && word.len() > 1
                || ["and", "or", "not"].iter().any(|operator| word.eq_ignore_ascii_case(operator))
                || ["UND", "ODER", "NICHT"].contains(word)
        };
        let words = || text.split_whitespace();
        text.len() > TITLE_BYTES_MAX && 3 * words().filter(is_marked).count() < words().count()
    }

    /// Reads the text. A job title beside an advert names the advert's occupation.
    pub fn read(mut self, vocabulary: &Vocabulary) -> Result<ReadFind, Unreadable> {
        let alone = Beside { level: self.level, ..Beside::default() };
        if let Some(advert) = &mut self.advert
            && let Ok(TypedSearch { job: Some(named), reading: Some(Tree::Term(_)), query, .. }) =
                TypedSearch::read(&self.text, &alone, vocabulary)
        {
            let is_other = |need: &Need| named.required.iter().all(|one| one.skill() != need.skill());
            advert.required.retain(is_other);
            advert.preferred.retain(is_other);
            advert.required.extend(named.required);
            prefer(advert, query.expr());
            advert.occupation = named.occupation;
            if advert.title.is_empty() {
                advert.title = named.title;
            }
            self.text.clear();
        }
        let typed = TypedSearch::read(&self.text, &self.beside(vocabulary), vocabulary)?;
        // A saved search also runs without its place, so it must ask for something by itself.
        let asks = |reading: &Reading| {
            demands(reading).iter().any(|one| matches!(one, Demand::Like(_) | Demand::With(_)))
        };
        if self.advert.is_none() && !typed.reading.as_ref().is_some_and(asks) {
            TypedSearch::read(&self.text, &alone, vocabulary)?;
        }
        Ok(ReadFind { find: self, typed })
    }

    fn beside(&self, vocabulary: &Vocabulary) -> Beside {
        let mut filters = Vec::from_iter(self.within.map(Within::term));
        filters.extend(self.region.iter().map(|region| format!("region:{region}")));
        filters.extend(self.languages.iter().map(|language| format!("lang:{language}")));
        filters.extend(self.conditions.iter().map(ToString::to_string));
        let job = self.advert.as_ref().and_then(|advert| advert.query(vocabulary));
        Beside {
            job: job.map(|job| job.to_string()).unwrap_or_default(),
            filters,
            level: self.level,
            only_matches: false,
        }
    }

    /// `None` if it has no such filter.
    fn without(&self, filter: Filter) -> Option<Find> {
        let mut find = self.clone();
        let had_it = match filter {
            Filter::Distance => find.within.take().is_some(),
            Filter::Country => find.region.take().is_some(),
            Filter::Languages => !std::mem::take(&mut find.languages).is_empty(),
            Filter::Level => find.level.take().is_some(),
        };
        had_it.then_some(find)
    }
}

impl ReadFind {
    /// The advert, or the job that a title names. It ranks people by how much of it they meet.
    pub fn job(&self) -> Option<&Advert> {
        self.find.advert.as_ref().or(self.typed.job.as_ref())
    }

    /// The search as a job to save. It keeps a text that says more than a job title, so that it has the same matches.
    pub fn draft(&self) -> JobDraft {
        let Find { text, level, town, within, region, languages, conditions, .. } = self.find.clone();
        let mut advert = self.job().cloned().unwrap_or_else(|| self.demanded());
        advert.town = town;
        prefer(&mut advert, self.typed.query.expr());
        while advert.title.len() > PURPOSE_BYTES_MAX {
            advert.title.pop();
        }
        if !languages.is_empty() {
            advert.languages = languages;
        }
        let is_title = self.typed.job.is_some() && matches!(self.typed.reading, Some(Tree::Term(_)));
        let search = Some(text).filter(|text| !text.is_empty() && !is_title);
        let filters = SearchFilters { level: level.filter(|_| search.is_some()), search, region, conditions };
        let filters = Some(filters).filter(|one| *one != SearchFilters::default());
        JobDraft { advert, distance_km: within.map(|within| within.km), filters }
    }

    /// What a strict search asks of everybody, as requirements with which applicants are compared.
    fn demanded(&self) -> Advert {
        let id = |part: &Reading| match part {
            Tree::Term(term) => term.ids.first().cloned().or_else(|| worded::id(&term.typed).ok()),
            _ => None,
        };
        let need = |demand| match demand {
            Demand::With(Tree::Any(parts)) => {
                need_of(&parts.iter().map(id).collect::<Option<Vec<_>>>()?, self.find.level)
            }
            Demand::With(part) => need_of(&[id(part)?], self.find.level),
            Demand::Like(term) => term.ids.first().cloned().map(Need::of),
            Demand::Without(_) | Demand::Filter(_) => None,
        };
        let mut required = Vec::from_iter(self.typed.reading.iter().flat_map(demands).filter_map(need));
        let at = required.iter().position(|need| matches!(need.any_of(), [one] if one.is_occupation()));
        let occupation = at.map(|at| required.remove(at).skill().clone());
        Advert { title: shown(&self.find.text), occupation, required, ..Advert::default() }
    }
}

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Searches as `knack query` does, with presentations, and becomes the last query.
    #[doc(hidden)]
    pub async fn find(&self, asked: &ReadFind, vocabulary: &Vocabulary) -> Result<Findings, Error> {
        let (find, job) = (&asked.find, asked.job());
        // A self-declared licence earns few points, so its holders can be far down.
        let holders = job.and_then(|job| Criteria::new(job, vocabulary).holders_query());
        let profiles = find.more.saturating_add(1).saturating_mul(SEARCH_PROFILES).min(SAVED_JOB_MATCHES_MAX);
        let top = if holders.is_some() { SAVED_JOB_MATCHES_MAX } else { TOP.max(profiles) };
        let (order, _) = Query { top, ..Query::new(find.text.clone()) }.into_order();
        let order = QueryOrder { beside: find.beside(vocabulary), ..order };
        let first = holders.map(|holders| format!("{holders} {}", order.beside.filters.join(" ")));
        let mut found = self.list_found(order, profiles, first, job).await?;
        let (entries, search) = (&found.listing.entries, self.client.search());
        let listed = Vec::from_iter(entries.iter().map(|entry| (entry.view.as_str(), entry.is_further)));
        let lost = search.for_lost_matches(&found.order, profiles, &found.listing.report, &listed).await?;
        if let Some(order) = lost {
            found = self.list_found(order, profiles, None, job).await?;
        }
        let is_empty = found.listing.matches() == 0;
        for filter in [Filter::Distance, Filter::Country, Filter::Languages, Filter::Level] {
            let Some(wider) = find.without(filter).filter(|_| is_empty) else { continue };
            let beside = Beside { only_matches: true, ..wider.beside(vocabulary) };
            // A level changes no job, and an exclusion may need its filter.
            let Ok(TypedSearch { query, .. }) = TypedSearch::read(&find.text, &beside, vocabulary) else {
                continue;
            };
            if query == asked.typed.query.without_near() {
                continue;
            }
            let here =
                self.client.call(CountLeads { query: query.to_string(), advert: job.cloned() }).await?;
            let at_hubs =
                self.client.hub().count_profiles(QueryOrder { beside, ..found.order.clone() }).await?;
            // A hub also counts people who only come near a job.
            let is_exact = at_hubs == 0 || job.is_none();
            found
                .without
                .extend((here + at_hubs > 0).then_some((filter, is_exact.then_some(here + at_hubs))));
        }
        Ok(found)
    }

    async fn list_found(
        &self,
        order: QueryOrder,
        profiles: usize,
        first: Option<String>,
        job: Option<&Advert>,
    ) -> Result<Findings, Error> {
        let hubs = self.client.hub().search(Subject::Query { order: order.clone(), profiles, first }).await?;
        let read = hubs.iter().flat_map(|answers| &answers.profiles).map(|profile| &profile.0);
        let read: Held = read.map(|profile| (profile.body().view(), Holding::of(profile))).collect();
        let listing =
            self.client.call(ListResults { order: order.clone(), hubs, advert: job.cloned() }).await?;
        let mut held = self.presence(&listing).await?;
        held.retain(|(_, presence)| *presence == Presence::Held);
        Ok(Findings {
            has_more: (listing.ranked == order.top || (listing.ranked >= TOP && listing.report.partial))
                && listing.matches() > 0,
            listing,
            without: Vec::new(),
            gone: 0,
            unchecked: 0,
            held: (now(), held.into_iter().map(|(view, _)| view).collect()),
            read,
            order,
        })
    }

    /// Earlier findings without the people who have since withdrawn, been removed or asked for erasure.
    ///
    /// Nobody tells a node of the end of a profile that it does not hold, so hubs and peers must find such a result again.
    #[doc(hidden)]
    pub async fn still_found(&self, findings: &Findings) -> Result<Findings, Error> {
        let (at, held) = &findings.held;
        let (mut gone, mut elsewhere) = (BTreeSet::new(), BTreeSet::new());
        let (is_due, mut read) = (crate::clock::age_ms(*at) >= PAGE_RESULT_UNCHECKED_MS, Held::new());
        for (view, presence) in self.presence(&findings.listing).await? {
            let kept = view
                .parse::<PublicKey>()
                .ok()
                .and_then(|view| Some((view, findings.read.get(&view)?.clone())));
            if let Some((view, one)) = kept.filter(|_| presence != Presence::Erased) {
                let is_of_host = one.hub.as_ref().is_some_and(|hub| self.client.hub().is_host(hub));
                read.extend((is_due || is_of_host).then_some((view, one)));
                continue;
            }
            match presence {
                Presence::Held => {}
                Presence::Unknown if !held.contains(&view) => _ = elsewhere.insert(view),
                Presence::Unknown | Presence::Ended | Presence::Erased => _ = gone.insert(view),
            }
        }
        let checked = self.client.hub().check_profiles(read).await?;
        gone.extend(checked.gone.iter().map(ToString::to_string));
        let mut unchecked = BTreeSet::from_iter(checked.unchecked.iter().map(ToString::to_string));
        if !elsewhere.is_empty() && is_due {
            let order = findings.order.clone();
            let subject = Subject::Query { order: order.clone(), profiles: 0, first: None };
            let hubs = self.client.hub().search(subject).await?;
            let (found, is_partial) = self.client.call(ListLeads { order, hubs }).await?;
            for view in found {
                elsewhere.remove(&view);
            }
            match is_partial {
                true => unchecked.append(&mut elsewhere),
                false => gone.append(&mut elsewhere),
            }
        }
        let mut left = Findings { gone: gone.len(), unchecked: unchecked.len(), ..findings.clone() };
        gone.append(&mut unchecked);
        left.listing.entries.retain(|entry| !gone.contains(&entry.view));
        left.listing.report.withheld.retain(|row| !gone.contains(&row.view));
        Ok(left)
    }

    async fn presence(&self, listing: &Listing) -> Result<Vec<(String, Presence)>, Error> {
        let mut views = Vec::from_iter(listing.entries.iter().map(|entry| entry.view.clone()));
        views.extend(listing.report.withheld.iter().map(|row| row.view.clone()));
        let asked = ListPresence { views };
        let presence = self.client.call(asked.clone()).await?;
        Ok(asked.views.into_iter().zip(presence).collect())
    }

    /// Compares the results of the last query with the advert that it was made from.
    #[doc(hidden)]
    pub async fn compare_found(
        &self,
        rows: &mut [Candidate],
        advert: &Advert,
        vocabulary: &Vocabulary,
    ) -> Vec<CandidateProfile> {
        // If the disk refuses, the query is still answered.
        if let Err(error) = self.client.call(RememberAdvert { advert: advert.clone() }).await {
            tracing::warn!(%error, "the query's advert was not saved");
        }
        compare(rows, advert, vocabulary)
    }

    /// Explains some entries of a search by what they prove now, and compares them with what it asked for.
    #[doc(hidden)]
    pub async fn explain_found(
        &self,
        asked: &ReadFind,
        listing: &Listing,
        entries: Vec<Entry>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<(Candidate, CandidateProfile)>, Error> {
        let Some(scoring) = listing.scoring.clone() else { return Ok(Vec::new()) };
        let refresh = RefreshResults { entries };
        self.client.call(refresh.clone()).await?;
        let mut rows = self.client.call(ExplainResults { scoring, entries: refresh.entries }).await?;
        let job = Advert { town: asked.find.town, ..asked.job().cloned().unwrap_or_default() };
        let profiles = compare(&mut rows, &job, vocabulary);
        Ok(rows.into_iter().zip(profiles).collect())
    }
}

/// Makes the words that stand beside a job title preferred requirements.
fn prefer(advert: &mut Advert, expr: &Expr) {
    if let Expr::And(parts) = expr {
        parts.iter().for_each(|part| prefer(advert, part));
    } else if let Some(Expr::Term(term)) = expr.preferred()
        && let Some(id) =
            term.named().first().cloned().or_else(|| worded::id(term.words().first()?.as_str()).ok())
        && advert.required.iter().chain(&advert.preferred).all(|need| *need.skill() != id)
    {
        advert.preferred.push(Need::of(id));
    }
}

/// Compares the results of a search with a job.
fn compare(rows: &mut [Candidate], advert: &Advert, vocabulary: &Vocabulary) -> Vec<CandidateProfile> {
    let criteria = Criteria::new(advert, vocabulary);
    let is_partly_compared = !advert.uncompared().is_empty();
    let profile = |row: &mut Candidate| {
        criteria.judge(row);
        let claims: Vec<_> = row.claims.iter().map(|one| claim(one, row)).collect();
        let person = criteria.person(result_holdings(row), &row.own_words, &row.words);
        let [required, preferred] = criteria.fits(&person, &claims);
        CandidateProfile {
            claims,
            terms: row.terms.clone(),
            area: row.area,
            distance_km: row.area.zip(advert.town).map(|(area, town)| area.km_from(town)),
            hours: row.hours,
            confirmed: row.confirmed,
            required,
            preferred,
            is_partly_compared,
            band: row.closeness.map(|closeness| closeness.band),
            explanation: row.explanation.clone(),
            score_lines: row.score_lines.clone(),
            own_words: row.own_words.clone(),
            introduction: row.introduction.clone(),
            particulars: row.particulars.clone(),
            read_from_cv: Vec::new(),
        }
    };
    rows.iter_mut().map(profile).collect()
}

fn claim(row: &ClaimRow, of: &Candidate) -> CandidateClaim {
    let proof = of.proofs.iter().find(|proof| proof.skill == row.skill).cloned();
    let support = match row.stated_tier {
        _ if row.proven => Support::Certificate,
        _ if proof.as_ref().is_some_and(|proof| proof.state == Verification::Invalid) => {
            Support::SelfDeclared
        }
        Tier::Claimed => Support::SelfDeclared,
        _ => Support::OnRequest,
    };
    CandidateClaim {
        skill: row.skill.clone(),
        label: row.label.clone(),
        level: row.level,
        weight: row.weight,
        support,
        proof,
        quote: None,
    }
}
