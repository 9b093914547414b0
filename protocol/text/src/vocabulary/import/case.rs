//! Competency frameworks in 1EdTech CASE: a package as JSON.

use serde::Deserialize;

use super::{Format, Import, ImportError, SourceFile, id, label, name, refuse};

pub(super) static FORMAT: Format = Format {
    name: "a CASE package (JSON)",
    is_one: |file| file.text.trim_start().starts_with('{') && file.text.contains("\"CFItems\""),
    read,
};

#[derive(Deserialize)]
struct Package {
    #[serde(rename = "CFItems")]
    items: Vec<Item>,
    #[serde(rename = "CFAssociations", default)]
    associations: Vec<Association>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Item {
    uri: String,
    full_statement: String,
    #[serde(default)]
    abbreviated_statement: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Association {
    association_type: String,
    #[serde(rename = "originNodeURI")]
    origin: Node,
    #[serde(rename = "destinationNodeURI")]
    destination: Node,
}

#[derive(Deserialize)]
struct Node {
    uri: String,
}

fn read(file: &SourceFile<'_>, import: &mut Import) -> Result<(), ImportError> {
    let package: Package = super::json(file)?;
    for (at, item) in package.items.iter().enumerate() {
        let uri = id(file, 0, &item.uri)?;
        // A full statement can be a paragraph; the short one is made to be shown.
        let short = item.abbreviated_statement.as_deref().and_then(name);
        let statement = name(&item.full_statement);
        let title =
            label(file, 0, &short.unwrap_or_default()).or_else(|_| label(file, 0, &item.full_statement));
        let title = title.map_err(|e| refuse(file, 0, format!("item {}: {}", at + 1, e.reason), &e.hint))?;
        let further = statement.filter(|statement| *statement != title);
        import.add(uri, &title, further, Vec::new());
    }
    for association in package.associations.iter().filter(|a| a.association_type == "isChildOf") {
        let (Ok(child), Ok(parent)) = (association.origin.uri.parse(), association.destination.uri.parse())
        else {
            import.skip("associations without a valid URI", &association.origin.uri);
            continue;
        };
        // The framework itself is a parent, too, and no skill.
        if import.taxonomy.skills.contains_key(&child) && import.taxonomy.skills.contains_key(&parent) {
            import.add(child, "", Vec::new(), vec![parent]);
        }
    }
    Ok(())
}
