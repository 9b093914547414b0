//! The names under which issuers and employers appear.

use std::collections::BTreeMap;

use knackmesh_protocol::text::shown;

use super::{site::Site, words::Language};
use crate::api::{Error, TrustReport};

/// What the owner calls issuers.
#[derive(Debug, Default)]
pub(crate) struct Names(BTreeMap<String, String>);

impl Names {
    pub(crate) async fn read(site: &Site) -> Result<Self, Error> {
        Ok(Names::of_report(&super::super::admin::recognising::list(site).await?))
    }

    pub(crate) fn of_report(report: &TrustReport) -> Self {
        let named = report.entries.iter().filter_map(|row| Some((row.issuer.to_string(), row.name.clone()?)));
        Names(named.collect())
    }

    /// What an issuer is called: by the owner, else by its domain, else by the end of its key.
    pub(crate) fn of(&self, language: Language, issuer: &str) -> String {
        if let Some(name) = self.0.get(issuer) {
            return shown(name);
        }
        match issuer.strip_prefix("did:web:") {
            Some(domain) => shown(domain.split(':').next().unwrap_or(domain)),
            None => {
                let letters: Vec<char> = issuer.chars().collect();
                let end: String = letters[letters.len().saturating_sub(6)..].iter().collect();
                language.with("unnamed", [("end", shown(&end).into())])
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whom_nobody_named_is_called_by_a_domain_or_by_a_key() {
        let names = Names(BTreeMap::from([("did:web:a.example".to_owned(), "A <b>School</b>".to_owned())]));
        assert_eq!(names.of(Language::English, "did:web:a.example"), "A <b>School</b>");
        assert_eq!(names.of(Language::English, "did:web:b.example:dean"), "b.example");
        assert!(names.of(Language::English, "did:key:z6MkABCDEF").contains("ABCDEF"));
        assert!(!names.of(Language::English, "").is_empty());
    }
}
