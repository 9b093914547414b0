//! Where somebody lives, how far they would travel, and the hours they want to work.

use knackmesh_protocol::{
    place::{self, Area, Hours, Lookup, Town, Within},
    ranking::Term,
    summary::Content,
    terms::{Language, Region},
    text::shown,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::{Code, Error, Exit, search::candidate::Distance};

crate::api::method::operations! {
    place,
}

/// Towns, countries or languages that an error offers.
const CHOICES: usize = 8;
/// The countries whose road signs are in miles.
const USING_MILES: [&str; 4] = ["GB", "LR", "MM", "US"];
const KM_PER_MILE: f64 = 1.609_344;

impl Code {
    /// No town, country or language has this name.
    pub const PLACE_UNKNOWN: Code = Code::new("place_unknown");
    /// Several have this name.
    pub const PLACE_AMBIGUOUS: Code = Code::new("place_ambiguous");
    /// A postcode was given where a town is needed.
    pub const PLACE_POSTCODE: Code = Code::new("place_postcode");
}

/// Whether distances are given in miles around this town.
pub fn uses_miles(town: Option<Town>) -> bool {
    town.is_some_and(|town| USING_MILES.contains(&town.region().country()))
}

/// To the nearest mile.
pub fn miles(km: u32) -> u32 {
    (f64::from(km) / KM_PER_MILE).round() as u32
}

/// Round kilometres become round miles. The difference is far below the width of an area.
pub fn round_miles(km: u32) -> u32 {
    if km.is_multiple_of(10) { (miles(km) + 2) / 5 * 5 } else { miles(km) }
}

/// A radius or an area's distance in English, in the unit of the town's country.
pub fn length(km: u32, near: Option<Town>) -> String {
    match uses_miles(near).then(|| round_miles(km)) {
        None => format!("{km} km"),
        Some(1) => "1 mile".to_owned(),
        Some(miles) => format!("{miles} miles"),
    }
}

/// The owner's town, travel distance and hours. The town's area and the hours are published, and the distance if
/// the particulars say so.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Place {
    /// The home town.
    pub town: Option<Town>,
    /// How far a job may be from it.
    pub travel_km: Option<u32>,
    /// Full or part time.
    pub hours: Option<Hours>,
    /// Use the town only to filter jobs, and publish no area.
    pub hide_area: bool,
}

impl Place {
    /// The area that is published.
    pub fn area(&self) -> Option<Area> {
        self.published_town().map(Town::area)
    }

    /// Where jobs are near enough, if both the town and the distance are set.
    pub fn within(&self) -> Option<Within> {
        Some(Within::new(self.town?, self.travel_km?))
    }

    /// The country that is published when the profile has no region.
    #[doc(hidden)]
    pub fn country(&self) -> Option<Region> {
        self.published_town().map(Town::region)
    }

    fn published_town(&self) -> Option<Town> {
        self.town.filter(|_| !self.hide_area)
    }
}

/// A [`Place`] with names, as the command line and the HTTP API show it.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "Place")]
pub struct PlaceReport {
    /// The home town. It is not published.
    pub town: Option<String>,
    /// How far a job may be from it. It is published only if the particulars have it.
    pub travel_km: Option<u32>,
    /// `full-time`, `part-time` or `either`.
    #[schemars(with = "Option<String>")]
    pub hours: Option<Hours>,
    /// The grid cell that is published.
    #[schemars(with = "Option<String>")]
    pub area: Option<Area>,
}

impl From<&Place> for PlaceReport {
    fn from(place: &Place) -> PlaceReport {
        let town = place.town.map(|town| town.to_string());
        PlaceReport { town, travel_km: place.travel_km, hours: place.hours, area: place.area() }
    }
}

/// The area and the hours that a summary states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct AreaAndHours {
    /// Roughly where the person lives.
    pub area: Option<Area>,
    /// Full or part time.
    pub hours: Option<Hours>,
}

impl AreaAndHours {
    /// Those of a draft or a summary.
    pub fn of(content: &Content) -> AreaAndHours {
        AreaAndHours { area: content.area(), hours: content.hours() }
    }

    /// The lines without points that end a result's explanation.
    #[doc(hidden)]
    pub fn lines(self, from: Option<Town>) -> impl Iterator<Item = Term> {
        let distance =
            self.area.zip(from).map(|(area, town)| format!("distance: {}", Distance::between(area, town)));
        let area = self.area.map(|area| format!("area: {}", described(area)));
        let hours = self.hours.map(|hours| format!("hours: {hours}"));
        [area, distance, hours].into_iter().flatten().map(|term| Term { term, points: 0 })
    }
}

/// "near Bremen (grid cell 715-595)".
pub fn described(area: Area) -> String {
    match area.town() {
        Some(town) => format!("near {} (grid cell {area})", town.name(false)),
        None => format!("grid cell {area}"),
    }
}

/// The town with this name.
pub fn town(name: &str) -> Result<Town, Error> {
    if place::is_postcode(name) {
        let message = format!("`{}` looks like a postcode, and postcodes are not known", shown(name));
        return Err(Error::new(Exit::Usage, message, "the name of the town").with_code(Code::PLACE_POSTCODE));
    }
    one(place::find(name), "town", name, Town::to_string, "the nearest larger town")
}

/// The region with this name or code. Any well-formed code counts, because the registers change.
pub fn region(name: &str) -> Result<Region, Error> {
    let label = |region: &Region| format!("{} ({region})", place::region_name(region, false));
    let hint = "a country such as Germany or DE, or a subdivision such as DE-BE";
    name.parse().or_else(|_| one(place::country(name), "region", name, label, hint))
}

/// The language with this name or code. Any well-formed code counts.
pub fn language(name: &str) -> Result<Language, Error> {
    let label = |language: &Language| place::language_name(language, false);
    name.parse().or_else(|_| {
        one(place::language(name), "language", name, label, "a name such as German, or a code such as de")
    })
}

fn one<T>(
    lookup: Lookup<T>,
    kind: &str,
    name: &str,
    label: impl Fn(&T) -> String,
    hint: &str,
) -> Result<T, Error> {
    let listed = |all: &[T]| all.iter().take(CHOICES).map(&label).collect::<Vec<_>>().join("; ");
    match lookup {
        Lookup::Found(one) => Ok(one),
        Lookup::Ambiguous(all) => {
            let message = format!("`{}` is the name of {} {kind}s", shown(name), all.len());
            Err(Error::new(Exit::Usage, message, format!("one of: {}", listed(&all)))
                .with_code(Code::PLACE_AMBIGUOUS))
        }
        Lookup::Unknown(similar) => {
            let hint =
                if similar.is_empty() { hint.to_owned() } else { format!("{}; or {hint}", listed(&similar)) };
            let message = format!("`{}` is no known {kind}", shown(name));
            Err(Error::new(Exit::Usage, message, hint).with_code(Code::PLACE_UNKNOWN))
        }
    }
}
