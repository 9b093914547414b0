//! Released functions that take a path, where `-` is standard input. The client itself never reads standard input.

use std::path::Path;

use knackmesh_protocol::{
    role::Currency, signed::Signed, time::Timestamp, vocabulary::Vocabulary, workforce::Map,
};

use crate::{
    api::{Error, Proposal, TrustRow},
    jobs::{Input, OfferFile, RoleFile},
    readers::{
        advert::query::JobQuery,
        catalogue::drafts::OfferDrafts,
        contract as proposal,
        job_file::{is_file_name, role_in, usual_role},
    },
    workforce::maps::map_in,
};

/// A query for the people who fit a role or a job advert best. Of an advert the `top` heaviest skills count.
///
/// # Errors
/// [`Error`] where the file cannot be read, or names neither an occupation nor a skill.
pub fn people_for(file: &Path, top: usize, vocabulary: &Vocabulary) -> Result<String, Error> {
    Ok(JobQuery::of(&input(file)?, top, vocabulary)?.query)
}

/// The query that a role is: for people who meet all that it must have, and fit its terms.
///
/// # Errors
/// [`Error`] where the file cannot be read, or is no role.
pub fn people_meeting(file: &Path, vocabulary: &Vocabulary) -> Result<String, Error> {
    Ok(JobQuery::exact(&input(file)?, vocabulary)?.query)
}

/// Reads what `named` is: a file with a role or a job's text, standard input for `-`, or an occupation.
///
/// # Errors
/// [`Error`] where it is none of these, or no skill is found in it.
pub fn read_role(named: &str, vocabulary: &Vocabulary) -> Result<RoleFile, Error> {
    if !is_file_name(named) {
        return usual_role(named, vocabulary);
    }
    Ok(role_in(&input(Path::new(named))?, vocabulary)?.role)
}

/// Reads a contract. Issuers that are named are looked for on the own trust list.
///
/// # Errors
/// [`Error`] says what is wrong, in which line, and what to do.
pub fn read_contract(
    file: &Path,
    trusted: &[TrustRow],
    now: Timestamp,
    vocabulary: &Vocabulary,
) -> Result<Proposal, Error> {
    let text = input(file)?.source(|note| tracing::warn!(note))?;
    proposal::parse(&text, file, trusted, now, vocabulary)
}

/// Reads a map, whose signature is verified.
///
/// # Errors
/// [`Error`] when the file is no map, or was changed.
pub fn read_map(file: &Path) -> Result<Signed<Map>, Error> {
    map_in(&input(file)?.bytes, &file.display().to_string())
}

impl OfferFile {
    /// Reads offers from a file; and says what was left out, and why. Amounts without a currency are in `usual`.
    ///
    /// # Errors
    /// [`Error`] where nothing in the file is an offer.
    pub fn read(
        file: &Path,
        usual: &Currency,
        vocabulary: &Vocabulary,
    ) -> Result<(Self, Vec<String>), Error> {
        let OfferDrafts { offers, left_out, notes, .. } =
            OfferDrafts::read_complete(&input(file)?, Some(usual), vocabulary)?;
        Ok((OfferFile { offers }, [left_out, notes].concat()))
    }
}

fn input(file: &Path) -> Result<Input, Error> {
    if file == Path::new("-") { Input::new(file, std::io::stdin().lock()) } else { Input::open(file) }
}
