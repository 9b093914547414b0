//! A posting's content in JSON, where scripts rely on a page and on one requirement. Placeholders stand for missing ones.

use knackmesh_protocol::{
    former::notice::{NO_PAGE, NO_REQUIREMENT, without_stand_in},
    notice::Announced,
};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::json;

pub(super) fn serialize<S: Serializer>(content: &Announced, s: S) -> Result<S::Ok, S::Error> {
    let page = content.page().unwrap_or(NO_PAGE).to_owned();
    let content = content.clone().with_page(Some(page)).map_err(ser::Error::custom)?;
    if !matches!(&content, Announced::Role(role) if role.must().is_empty()) {
        return content.serialize(s);
    }
    let mut value = serde_json::to_value(content).map_err(ser::Error::custom)?;
    value["role"]["must"] = json!([{ "any_of": [NO_REQUIREMENT], "level": 1, "tier": "claimed" }]);
    value.serialize(s)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Announced, D::Error> {
    let content = without_stand_in(Announced::deserialize(d)?);
    let page = content.page().filter(|page| *page != NO_PAGE).map(str::to_owned);
    content.with_page(page).map_err(de::Error::custom)
}
