//! What the unit tests in `tests/cli/units/` reach. A test program of its own would compile this crate a second time.

pub use maud::Render;

pub use crate::{
    advert_markup::{folded as folded_advert, render as advert_markup},
    guard::Hosts,
    links::linked,
    listener::{Capacity, Counted, lock},
    page::access::Mark,
    page::admin::recognising::issuer,
    page::api::input::json,
    page::api::inquiring::{Number, Question, Yes},
    page::api::notes::{BYTES_MAX as NOTES_BYTES_MAX, Notes},
    page::door::{For, Used},
    page::form::Form,
    page::guard::{is_from_here, is_known},
    page::inquiry::names::Names,
    page::jobs::facts::{pay_text, purpose, request},
    page::labels::everyday::{JOB_TITLES, certificate_title},
    page::labels::picking::{OFFERS, Wanted},
    page::labels::{Labels, Pack},
    page::navigation::Role,
    page::places::{languages, read_country, read_languages, read_town, town_field},
    page::routes::{RouteRow, route_table},
    page::sent::Sent,
    page::tools::simulating::said,
    page::waiting::Slow,
    page::workspace::throttle::Throttle,
    public::overload::Buffer,
    public::{BehindProxy, ClientAddress},
    vc_api::host_of,
    words::{Language, Translate},
};
