//! Changes to single particulars, as the command line and the HTTP API take them.

use std::{fmt::Display, str::FromStr};

use knackmesh_protocol::{
    summary::{Experience, Fluency, Particulars},
    terms::Language,
    text::shown,
};
use schemars::JsonSchema;
use serde::Deserialize;

use crate::api::{Error, Exit, place};

/// The word that removes a value.
const NONE: &str = "none";

/// Changes to experience, education and wishes. What is left out stays, and `none` removes a value.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct ParticularsEdit {
    /// Whole years in this work, or their band: `under-1`, `1-2`, `3-5`, `6-9`, `10-plus`. Only the band is kept.
    pub experience: Option<String>,
    /// The title of the latest job, without employer or dates.
    pub latest_role: Option<String>,
    /// `school`, `vocational`, `bachelor`, `master` or `doctorate`.
    pub education: Option<String>,
    /// The least pay: `38000 GBP a year`, `21.50 EUR an hour`.
    pub pay: Option<String>,
    /// Other jobs that the owner would take. They replace those set before.
    pub wanted_titles: Vec<String>,
    /// Whether the travel distance of the owner's place is published.
    pub publish_travel: Option<bool>,
    /// Whether the owner would move for a job.
    pub would_move: Option<bool>,
    /// Of `permanent`, `fixed-term`, `contract` and `locum`. They replace those set before.
    pub contracts: Vec<String>,
    /// `now`, `1-month`, `2-months` or `later`. It replaces a typed date.
    pub start: Option<String>,
    /// `yes` or `no`: whether the owner needs an employer to sponsor a work permit.
    pub needs_sponsor: Option<String>,
    /// Languages, each with `basic`, `working` or `fluent`: `German=fluent`. A new one is added to the languages.
    pub fluency: Vec<String>,
}

impl ParticularsEdit {
    /// The particulars after the edit, for an owner who would travel `travel_km`. `languages` gains those with a fluency.
    pub(super) fn apply(
        &self,
        mut own: Particulars,
        travel_km: Option<u32>,
        languages: &mut Vec<Language>,
    ) -> Result<Particulars, Error> {
        let experience = |text: &str| {
            text.parse::<u32>().map(Experience::of_years).or_else(|_| parsed("experience", text))
        };
        let yes_or_no = |text: &str| match text {
            "yes" | "no" => Ok(text == "yes"),
            _ => Err(invalid("sponsorship", text, "yes or no")),
        };
        set(&mut own.experience, self.experience.as_deref(), experience)?;
        set(&mut own.latest_role, self.latest_role.as_deref(), |text| Ok(text.to_owned()))?;
        set(&mut own.education, self.education.as_deref(), |text| parsed("education", text))?;
        set(&mut own.pay, self.pay.as_deref(), |text| parsed("pay", text))?;
        set(&mut own.start, self.start.as_deref(), |text| parsed("start", text))?;
        set(&mut own.needs_sponsor, self.needs_sponsor.as_deref(), yes_or_no)?;
        own.would_move = self.would_move.unwrap_or(own.would_move);
        if !self.wanted_titles.is_empty() {
            own.wanted_titles = self.wanted_titles.iter().filter(|title| *title != NONE).cloned().collect();
        }
        if !self.contracts.is_empty() {
            let kinds = self.contracts.iter().filter(|kind| *kind != NONE);
            own.contracts = kinds.map(|kind| parsed("contract", kind)).collect::<Result<_, _>>()?;
        }
        if self.publish_travel == Some(true) && travel_km.is_none() {
            let hint = "state one: `knack profile --travel KM`";
            return Err(Error::new(Exit::Usage, "there is no travel distance to publish", hint));
        }
        own.travel_km = travel_km.filter(|_| self.publish_travel.unwrap_or(own.travel_km.is_some()));
        for text in &self.fluency {
            let (name, value) = text
                .split_once('=')
                .ok_or_else(|| invalid("fluency", text, "LANGUAGE=FLUENCY, such as German=fluent"))?;
            let language = place::language(name)?;
            own.fluency.retain(|(known, _)| *known != language);
            if value != NONE {
                own.fluency.push((language.clone(), parsed::<Fluency>("fluency", value)?));
                if !languages.contains(&language) {
                    languages.push(language);
                }
            }
        }
        own.fluency.retain(|(language, _)| languages.contains(language));
        Ok(own)
    }
}

fn set<T>(
    value: &mut Option<T>,
    text: Option<&str>,
    read: impl Fn(&str) -> Result<T, Error>,
) -> Result<(), Error> {
    if let Some(text) = text {
        *value = (text != NONE).then(|| read(text)).transpose()?;
    }
    Ok(())
}

fn parsed<T: FromStr<Err: Display>>(name: &str, text: &str) -> Result<T, Error> {
    text.parse().map_err(|e: T::Err| invalid(name, text, &e.to_string()))
}

fn invalid(name: &str, text: &str, expected: &str) -> Error {
    Error::new(
        Exit::Usage,
        format!("`{}` is not understood as {name}", shown(text)),
        format!("write {expected}"),
    )
}
