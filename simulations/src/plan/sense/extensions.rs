//! The extensions that a scenario names are registered, and read its parameters.

use super::{Refused, Senseless};
use crate::{
    attacks::Attack,
    extension::{self, Kind},
    plan::Full,
};

pub(super) fn check(file: &Full) -> Result<(), Refused> {
    let extensions = &file.extensions;
    let mut declared: Vec<String> = Vec::new();
    for (kind, name, key) in extensions.named() {
        let Some(extension) = extension::find(kind, name) else {
            let built_in = Attack::ALL.into_iter().filter(|_| kind == Kind::Attack).map(Attack::name);
            let registered = extension::all(kind).into_iter().map(|extension| extension.name.to_owned());
            return Err(Refused::Unknown {
                key,
                name: name.to_owned(),
                known: built_in.chain(registered).collect(),
            });
        };
        declared.extend(extension.parameters.iter().map(|(name, _)| (*name).to_owned()));
    }
    let metrics = &extensions.metrics;
    if let Some(n) = (0..metrics.len()).find(|n| metrics[..*n].contains(&metrics[*n])) {
        return Err(Senseless::new(format!("extensions.metrics.{n}"), "this metric is named twice").into());
    }
    // A sweep over latency models sets the parameters of all of them.
    let swept = file.sweep.get("extensions.latency").into_iter().flatten();
    let swept = swept.filter_map(|name| extension::find(Kind::Latency, &name.to_string()));
    declared.extend(swept.flat_map(|model| model.parameters).map(|(name, _)| name.to_owned()));
    let Some(name) = extensions.parameters.keys().find(|name| !declared.contains(name)) else {
        return Ok(());
    };
    let key = format!("extensions.parameters.{name}");
    if declared.is_empty() {
        return Err(Senseless::new(key, "no extension of this scenario has parameters").into());
    }
    Err(Refused::Unknown { key, name: name.clone(), known: declared })
}
