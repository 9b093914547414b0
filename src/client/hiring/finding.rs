//! A single search by job title, skills or advert, judged like a saved job.

use knackmesh_protocol::{
    growth::{Holding, Need},
    place::Within,
    skill::{Level, Tier},
    terms::{Language, Region},
    vocabulary::{Vocabulary, licence},
};

use super::{CandidateClaim, CandidateProfile, Hiring, Support};
use crate::{
    api::{
        ClaimRow, Error, ResultRow,
        hiring::methods::CountLeads,
        hub::search::Subject,
        jobs::Advert,
        search::listing::{Entry, EntryContent, ExplainResults, ListResults, Listing},
    },
    compat,
    search::{Candidate, Query, SearchReport},
    service::hiring::fit::{Criteria, Placement, in_force},
};

/// The most results of one search.
pub const TOP: usize = 200;

/// What is searched for.
#[derive(Clone, Debug, Default)]
pub struct Find {
    /// The occupation and the skills.
    pub advert: Advert,
    /// Words that name neither. They are looked for in the text of profiles.
    pub words: Vec<String>,
    pub within: Option<Within>,
    pub region: Option<Region>,
    pub languages: Vec<Language>,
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
    /// If nobody matches: how many people the local index has without each filter that matters.
    pub without: Vec<(Filter, usize)>,
}

impl Find {
    /// A job ranks people by how much of it they meet. A list of skills asks for all of them.
    pub fn job(&self) -> Option<&Advert> {
        Some(&self.advert).filter(|advert| advert.occupation.is_some() || !advert.text.is_empty())
    }

    /// The query.
    pub fn text(&self, vocabulary: &Vocabulary) -> String {
        let quoted = |name: &str| format!("\"{}\"", name.replace(['"', '\\'], " ").trim());
        let skill = |need: &Need| match (
            licence::credential_name(need.skill()),
            quoted(vocabulary.label(need.skill())),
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
        let term = |words: &String| match words.contains(' ') && words.split(' ').all(is_plain) {
            true => format!("AND ({words})"),
            false => quoted(words),
        };
        terms.extend(self.words.iter().map(term));
        terms.extend(self.within.map(Within::term));
        terms.extend(self.region.iter().map(|region| format!("region:{region}")));
        terms.extend(self.languages.iter().map(|language| format!("lang:{language}")));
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
        let query = Query { top: TOP, ..Query::new(find.text(vocabulary)) };
        let (order, _) = query.clone().into_order();
        let hubs = self.client.hub().search(Subject::Query(order.clone())).await?;
        let listing = match self.client.call(&ListResults { order, hubs, advert: find.job().cloned() }).await
        {
            Err(error) if compat::lacks_method(&error) => {
                listing_of(self.client.search().search(query).await?, find, vocabulary)
            }
            listing => listing?,
        };
        let is_empty = listing.matches() == 0;
        let mut without = Vec::new();
        for filter in [Filter::Distance, Filter::Country, Filter::Languages, Filter::Level] {
            let Some(wider) = find.without(filter).filter(|_| is_empty) else { continue };
            let count = CountLeads { query: wider.text(vocabulary), advert: wider.job().cloned() };
            without.extend(Some((filter, self.client.call(&count).await?)).filter(|(_, people)| *people > 0));
        }
        Ok(Findings { has_more: listing.ranked == TOP && !is_empty, listing, without })
    }

    /// Explains some entries of a search, and compares them with what it asked for.
    #[doc(hidden)]
    pub async fn explain_found(
        &self,
        find: &Find,
        listing: &Listing,
        entries: Vec<Entry>,
        vocabulary: &Vocabulary,
    ) -> Result<Vec<(Candidate, CandidateProfile)>, Error> {
        let explained = |entry: Entry| match entry.content {
            EntryContent::Explained(candidate) => Some(*candidate),
            EntryContent::Unexplained(_) => None,
        };
        let rows = match listing.scoring.clone() {
            Some(scoring) => self.client.call(&ExplainResults { scoring, entries }).await?,
            None => entries.into_iter().filter_map(explained).collect(),
        };
        let profiles = compare(&rows, &find.advert, vocabulary);
        Ok(rows.into_iter().zip(profiles).collect())
    }
}

/// Marks the further people among a query's results, and gives each result the band that the job's list shows.
pub fn judge(rows: &mut [Candidate], advert: &Advert, vocabulary: &Vocabulary) -> Vec<CandidateProfile> {
    let profiles = compare(rows, advert, vocabulary);
    for (row, profile) in rows.iter_mut().zip(&profiles) {
        row.is_further = !place(row, advert, vocabulary).is_match;
        if let Some((closeness, band)) = row.closeness.as_mut().zip(profile.band) {
            closeness.band = band;
        }
    }
    profiles
}

/// Compares the results of a search with a job.
fn compare(rows: &[Candidate], advert: &Advert, vocabulary: &Vocabulary) -> Vec<CandidateProfile> {
    let criteria = Criteria::new(advert, vocabulary);
    let is_partly_compared = !advert.uncompared().is_empty();
    let profile = |row: &Candidate| {
        let claims: Vec<_> = row.claims.iter().map(|one| claim(one, row)).collect();
        let [required, preferred] = criteria.fits(&holdings(row), &claims);
        build!(CandidateProfile {
            claims,
            terms: row.terms.clone(),
            area: row.area,
            distance_km: row.area.zip(advert.town).map(|(area, town)| area.km_from(town)),
            hours: row.hours,
            confirmed: row.confirmed,
            required,
            preferred,
            is_partly_compared,
            band: criteria.band(
                &in_force(holdings(row), &row.proofs),
                &row.own_words,
                row.closeness.map(|one| one.band)
            ),
            explanation: row.explanation.clone(),
            score_lines: row.score_lines.clone(),
            own_words: row.own_words.clone(),
            introduction: row.introduction.clone(),
            read_from_cv: Vec::new(),
        })
    };
    rows.iter().map(profile).collect()
}

/// Where a result stands in a job's list.
fn place(row: &Candidate, advert: &Advert, vocabulary: &Vocabulary) -> Placement {
    Criteria::new(advert, vocabulary)
        .place(&in_force(holdings(row), &row.proofs), row.closeness.map(|one| one.band))
}

/// From the report of a node of an earlier release, which explains every result.
fn listing_of(mut report: SearchReport, find: &Find, vocabulary: &Vocabulary) -> Listing {
    let mut results = std::mem::take(&mut report.results);
    let ranked = results.len();
    let group =
        |row: &Candidate| find.job().map(|job| place(row, job, vocabulary).group()).unwrap_or_default();
    results.sort_by_cached_key(group);
    let entry = |row: Candidate| Entry {
        view: row.view.clone(),
        is_further: group(&row).0,
        content: EntryContent::Explained(Box::new(row)),
    };
    Listing { report, entries: results.into_iter().map(entry).collect(), ranked, scoring: None }
}

fn holdings(row: &ResultRow) -> Vec<Holding> {
    let holding = |claim: &ClaimRow| Holding {
        skill: claim.skill.clone(),
        level: claim.level,
        tier: claim.stated_tier,
    };
    row.claims.iter().map(holding).collect()
}

fn claim(row: &ClaimRow, of: &Candidate) -> CandidateClaim {
    let support = match row.stated_tier {
        _ if row.proven => Support::Certificate,
        Tier::Claimed => Support::SelfDeclared,
        _ => Support::OnRequest,
    };
    let proof = of.proofs.iter().find(|proof| proof.skill == row.skill).cloned();
    build!(CandidateClaim {
        skill: row.skill.clone(),
        label: row.label.clone(),
        level: row.level,
        support,
        proof,
        quote: None
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_typed_stays_a_name_in_the_query() {
        let find = Find { words: vec!["\" OR x\">=1".to_owned(), "a\\".to_owned()], ..Find::default() };
        assert_eq!(find.text(&Vocabulary::standard()), "\"OR x >=1\" \"a\"");
    }
}
