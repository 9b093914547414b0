//! A job advert or a role file as a query.

use std::cmp::Reverse;

use knackmesh_protocol::{linking::Linker, vocabulary::Vocabulary};

use super::Reading;
use crate::{
    api::{Error, Exit, jobs::Advert},
    jobs::inputs::Input,
    readers::job_file::{nothing_in, reviewed},
};

/// The query for the people who fit a job best, and what the searcher must know of how it was read.
pub struct JobQuery {
    /// The job with which results are compared; `None` for an exact query.
    pub advert: Option<Advert>,
    pub query: String,
    pub notes: Vec<String>,
}

impl JobQuery {
    /// Reads a role file or an advert, of which the `top` heaviest skills count.
    pub fn of(input: &Input, top: usize, vocabulary: &Vocabulary) -> Result<JobQuery, Error> {
        let Reading { mut advert, mut notes, .. } = Reading::of(input, &mut Linker::new(), vocabulary)?;
        let asked =
            Vec::from_iter(advert.required.iter().chain(&advert.preferred).map(|need| need.skill().clone()));
        let mut weighed = Vec::from_iter(asked.iter().filter(|id| advert.weights.skills.contains_key(*id)));
        weighed.sort_by_key(|id| Reverse(advert.weights.skills.get(*id)));
        for needs in [&mut advert.required, &mut advert.preferred] {
            needs.retain(|need| !weighed.iter().skip(top).any(|light| *light == need.skill()));
        }
        let job = advert.query(vocabulary).ok_or_else(|| nothing_in(&input.name))?;
        let left: Vec<&str> =
            asked.iter().filter(|id| !job.names(id)).map(|id| vocabulary.label(id)).collect();
        notes.extend(
            (!left.is_empty())
                .then(|| format!("too many for one query, so not searched for: {}", left.join(", "))),
        );
        Ok(JobQuery { advert: Some(advert), query: job.to_string(), notes })
    }

    /// The query for people who meet all that a role or an advert requires, and fit its terms.
    pub fn exact(input: &Input, vocabulary: &Vocabulary) -> Result<JobQuery, Error> {
        // Few profiles state a region or a mode, so those that an advert mentions in passing must exclude nobody.
        let anywhere = |advert: &mut Advert| {
            (advert.town, advert.modes) = (None, Vec::new());
            Ok(())
        };
        let query = reviewed(input, vocabulary, &anywhere)?.0.role.role(vocabulary)?.query();
        let query = query
            .map_err(|e| Error::new(Exit::Usage, e.to_string(), "remove some requirements from the job"))?;
        Ok(JobQuery { advert: None, query: query.to_string(), notes: Vec::new() })
    }
}
