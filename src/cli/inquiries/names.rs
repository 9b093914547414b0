//! The names of employers and schools in tables.

use std::collections::BTreeMap;

use knackmesh_protocol::text::shown;

use crate::{api::Error, client, home::Home, screen::short};

/// Names by DID.
pub(crate) struct Names(BTreeMap<String, String>);

impl Names {
    pub(crate) async fn read(home: &Home) -> Result<Names, Error> {
        let client = client(home);
        let directory = client.inquiry().directory().await?;
        let stated =
            directory.names.iter().map(|(did, name)| (did.clone(), marked(name, directory.domain(did))));
        let trusted = client.trust().list().await?.entries.into_iter().filter(|row| !row.distrusted);
        let listed = trusted.filter_map(|row| Some((row.issuer.to_string(), row.name?)));
        Ok(Names(stated.chain(listed).collect()))
    }

    /// The name, or else the shortened DID.
    pub(crate) fn of(&self, did: &str) -> String {
        self.0.get(did).map_or_else(|| short(did), |name| shown(name))
    }
}

/// A stated name, with the domain that backs it.
pub(super) fn marked(name: &str, domain: Option<&str>) -> String {
    format!("{name} ({})", domain.unwrap_or("not verified"))
}
