//! A job advert or a role file as a query.

use knackmesh_protocol::{
    extraction::{Genre, extract},
    linking::Linker,
    query::Job,
    role::Role,
    vocabulary::Vocabulary,
};

use super::{
    advert_reader,
    inputs::Input,
    job_files::{is_role_json, nothing_in, parsed, role_in},
};
use crate::api::{Exit, Refusal};

/// The query for the people who fit a job best, and what the searcher must know of how it was read.
pub struct JobQuery {
    pub query: String,
    pub notes: Vec<String>,
}

impl JobQuery {
    /// Reads a role file or an advert, of which the `top` heaviest skills count.
    pub fn of(input: &Input, top: usize, vocabulary: &Vocabulary) -> Result<JobQuery, Refusal> {
        let (file, (text, mut notes)) = (&input.name, input.text()?);
        let (job, asked): (_, Vec<_>) = if is_role_json(&text) {
            let role = parsed(&text, file, vocabulary)?.role(vocabulary)?;
            (
                job_of_role(&role, vocabulary).map(|job| job.with_words(role.title(), "", vocabulary)),
                role.must().iter().chain(role.nice()).map(|need| need.skill().clone()).collect(),
            )
        } else {
            let mut advert = extract(&text, Genre::Advert, &mut Linker::new(), vocabulary);
            advert_reader::add_german(&mut advert, &text);
            let asked = advert.skills.iter().map(|proposal| proposal.skill.clone()).collect();
            advert.skills.truncate(top);
            if advert.language == "en" {
                notes.extend(advert.unread.iter().map(|line| format!("not understood as a skill: {line}")));
            } else {
                let skills = if advert.language == "de" { ", common skills" } else { "" };
                notes.push(format!("the advert is not in English: only its title, licences{skills} and product names were read"));
            }
            notes.extend(advert.title.is_empty().then(|| {
                "no job title was found: put it on the first line, or check the reading below".to_owned()
            }));
            notes.extend(advert.is_cut.then(|| "the advert is too long: its end was not read".to_owned()));
            (Job::of_advert(&advert), asked)
        };
        let job = job.ok_or_else(|| nothing_in(file))?;
        let left: Vec<&str> =
            asked.iter().filter(|id| !job.names(id)).map(|id| vocabulary.label(id)).collect();
        notes.extend(
            (!left.is_empty())
                .then(|| format!("too many for one query, so not searched for: {}", left.join(", "))),
        );
        Ok(JobQuery { query: job.to_string(), notes })
    }

    /// The query for people who meet all that a role or an advert requires, and fit its terms.
    pub fn exact(input: &Input, vocabulary: &Vocabulary) -> Result<JobQuery, Refusal> {
        let query = role_in(input, vocabulary)?.role.role(vocabulary)?.query();
        let query = query
            .map_err(|e| Refusal::new(Exit::Usage, e.to_string(), "remove some requirements from the job"))?;
        Ok(JobQuery { query: query.to_string(), notes: Vec::new() })
    }
}

/// Needs weigh by rarity, and a must twice as much as a nice-to-have.
fn job_of_role(role: &Role, vocabulary: &Vocabulary) -> Option<Job> {
    let (mut occupations, mut requirements) = (Vec::new(), Vec::new());
    for (need, factor) in
        role.must().iter().map(|need| (need, 2)).chain(role.nice().iter().map(|need| (need, 1)))
    {
        if need.any_of().iter().all(|id| id.is_occupation()) {
            occupations.extend(
                need.any_of().iter().map(|id| (id.clone(), factor * if id == need.skill() { 2 } else { 1 })),
            );
        } else {
            requirements.push((need.any_of().to_vec(), factor * vocabulary.idf(need.skill())));
        }
    }
    Job::of_parts(occupations, requirements)
}
