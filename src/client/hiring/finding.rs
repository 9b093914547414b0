//! A single search by job title, skills or advert, judged like a saved job.

use std::collections::BTreeSet;

use knackmesh_node::hiring::fit::{Criteria, result_holdings};
use knackmesh_protocol::{
    growth::Need,
    key::PublicKey,
    limits::{PAGE_RESULT_UNCHECKED_MS, SAVED_JOB_MATCHES_MAX, SEARCH_PROFILES},
    place::Within,
    query::Condition,
    skill::{Level, Tier},
    terms::{Language, Region},
    time::Timestamp,
    titles,
    vocabulary::{Kind, Meaning, Vocabulary, licence},
};

use super::{CandidateClaim, CandidateProfile, Hiring, Support, Verification};
use crate::{
    api::{
        ClaimRow, Error, QueryOrder,
        hiring::CountLeads,
        hub::search::{Held, Holding, Subject},
        jobs::Advert,
        search::{
            ExplainResults, ListLeads, ListResults, RefreshResults, RememberAdvert,
            listing::{Entry, ListPresence, Listing, Presence},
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
    /// The occupation and the skills.
    pub advert: Advert,
    /// Words that are looked for in the text of profiles, even if they name an occupation. `A OR B` asks for either.
    pub words: Vec<String>,
    pub within: Option<Within>,
    pub region: Option<Region>,
    pub languages: Vec<Language>,
    pub conditions: Vec<Condition>,
    /// How often more of the hubs' profiles were asked for.
    pub more: usize,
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
    /// A job ranks people by how much of it they meet. A list of skills asks for all of them.
    pub fn job(&self) -> Option<&Advert> {
        Some(&self.advert).filter(|advert| advert.occupation.is_some() || !advert.text.is_empty())
    }

    /// The names that `OR` joins in one of the [`words`](Find::words), or else those words alone.
    #[doc(hidden)]
    pub fn alternatives(words: &str) -> Vec<&str> {
        let bare = words.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')).unwrap_or(words);
        let names = Vec::from_iter(bare.split(" OR ").map(str::trim));
        let is_whole =
            |name: &&str| name.contains(char::is_alphanumeric) && name.matches('"').count().is_multiple_of(2);
        if names.len() > 1 && names.iter().all(is_whole) { names } else { vec![words] }
    }

    /// The query.
    pub fn text(&self, vocabulary: &Vocabulary) -> String {
        let quoted = |name: &str| format!("\"{}\"", name.replace(['"', '\\'], " ").trim());
        let is_product = |label: &str| matches!(vocabulary.meaning(label), Some(Meaning::Skill(one)) if one.kind == Kind::Technology);
        // A query reads `Postman` as a job title, and `~Postman` as the product.
        let named = |label: &str| {
            format!(
                "{}{}",
                if is_product(label) && titles::is_title(label) { "~" } else { "" },
                quoted(label)
            )
        };
        let skill = |need: &Need| match (
            licence::credential_name(need.skill()),
            named(vocabulary.label(need.skill())),
        ) {
            (Some(title), _) => format!("credential:{}", quoted(&title)),
            (None, name) if need.level() > Level::MIN => format!("{name}>={}", need.level().get()),
            (None, name) => name,
        };
        let mut terms = match self.job() {
            Some(advert) => Vec::from_iter(advert.query(vocabulary).map(|job| job.to_string())),
            None => self.advert.required.iter().map(skill).collect(),
        };
        // Several plain words are an unknown title, which ranks by its words.
        let is_plain =
            |word: &str| word.chars().all(char::is_alphanumeric) && !["AND", "OR", "NOT"].contains(&word);
        let is_occupation = |words: &str| {
            matches!(vocabulary.meaning(words), Some(Meaning::Occupation(_) | Meaning::Occupations(_)))
        };
        let is_title = |words: &str| words.contains(' ') && words.split(' ').all(is_plain);
        let alternative = |name: &str| match name.trim_matches('"') {
            bare if is_occupation(bare) || bare != name => format!("{0} OR text:{0}", quoted(bare)),
            _ if is_title(name) => format!("({name})"),
            _ => quoted(name),
        };
        let term = |words: &String| match Find::alternatives(words) {
            names if names.len() > 1 => {
                format!("AND ({})", Vec::from_iter(names.into_iter().map(alternative)).join(" OR "))
            }
            _ if is_occupation(words) || (words.starts_with('"') && words.ends_with('"')) => {
                format!("text:{}", quoted(words))
            }
            _ if is_title(words) => format!("AND ({words})"),
            _ => quoted(words),
        };
        terms.extend(self.words.iter().map(term));
        terms.extend(self.within.map(Within::term));
        terms.extend(self.region.iter().map(|region| format!("region:{region}")));
        terms.extend(self.languages.iter().map(|language| format!("lang:{language}")));
        terms.extend(self.conditions.iter().map(ToString::to_string));
        terms.join(" ").trim_start().trim_start_matches("AND ").to_owned()
    }

    /// `None` if it has no such filter.
    fn without(&self, filter: Filter) -> Option<Find> {
        let mut find = self.clone();
        let had_it = match filter {
            Filter::Distance => find.within.take().is_some(),
            Filter::Country => find.region.take().is_some(),
            Filter::Languages => !std::mem::take(&mut find.languages).is_empty(),
            Filter::Level => {
                find.advert.required.iter_mut().for_each(|need| *need = Advert::need(need.skill().clone()));
                self.job().is_none() && find.advert != self.advert
            }
        };
        had_it.then_some(find)
    }
}

#[knackmesh_macros::boxed]
impl Hiring<'_> {
    /// Searches as `knack query` does, with presentations, and becomes the last query.
    #[doc(hidden)]
    pub async fn find(&self, find: &Find, vocabulary: &Vocabulary) -> Result<Findings, Error> {
        // A self-declared licence earns few points, so its holders can be far down.
        let holders = find.job().and_then(|job| Criteria::new(job, vocabulary).holders_query());
        let profiles = find.more.saturating_add(1).saturating_mul(SEARCH_PROFILES).min(SAVED_JOB_MATCHES_MAX);
        let top = if holders.is_some() { SAVED_JOB_MATCHES_MAX } else { TOP.max(profiles) };
        let query = Query { top, ..Query::new(find.text(vocabulary)) };
        let (order, _) = query.into_order();
        let filters = Find { advert: Advert::default(), ..find.clone() }.text(vocabulary);
        let first = holders.map(|holders| format!("{holders} {filters}"));
        let hubs = self.client.hub().search(Subject::Query { order: order.clone(), profiles, first }).await?;
        let read = hubs.iter().flat_map(|answers| &answers.profiles).map(|profile| &profile.0);
        let read: Held = read.map(|profile| (profile.body().view(), Holding::of(profile))).collect();
        let asked = ListResults { order, hubs, advert: find.job().cloned() };
        let listing = self.client.call(asked.clone()).await?;
        let mut held = self.presence(&listing).await?;
        held.retain(|(_, presence)| *presence == Presence::Held);
        let is_empty = listing.matches() == 0;
        let mut without = Vec::new();
        for filter in [Filter::Distance, Filter::Country, Filter::Languages, Filter::Level] {
            let Some(wider) = find.without(filter).filter(|_| is_empty) else { continue };
            let count = CountLeads { query: wider.text(vocabulary), advert: wider.job().cloned() };
            let order = QueryOrder { query: count.query.clone(), ..asked.order.clone() };
            let (here, at_hubs) =
                (self.client.call(count).await?, self.client.hub().count_profiles(order).await?);
            // A hub also counts people who only come near a job.
            let is_exact = at_hubs == 0 || wider.job().is_none();
            without.extend((here + at_hubs > 0).then_some((filter, is_exact.then_some(here + at_hubs))));
        }
        Ok(Findings {
            has_more: (listing.ranked == top || (listing.ranked >= TOP && listing.report.partial))
                && !is_empty,
            listing,
            without,
            gone: 0,
            unchecked: 0,
            held: (now(), held.into_iter().map(|(view, _)| view).collect()),
            read,
            order: asked.order,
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
        find: &Find,
        listing: &Listing,
        entries: Vec<Entry>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<(Candidate, CandidateProfile)>, Error> {
        let Some(scoring) = listing.scoring.clone() else { return Ok(Vec::new()) };
        let refresh = RefreshResults { entries };
        self.client.call(refresh.clone()).await?;
        let mut rows = self.client.call(ExplainResults { scoring, entries: refresh.entries }).await?;
        let profiles = compare(&mut rows, &find.advert, vocabulary);
        Ok(rows.into_iter().zip(profiles).collect())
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
