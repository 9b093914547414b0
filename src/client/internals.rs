//! What the unit tests in `tests/cli/units/` reach. A test program of its own would compile this crate a second time.

use tokio::sync::mpsc::UnboundedReceiver;

use crate::{
    Client, Connection,
    api::{
        Error,
        jobs::selection::{SelectPostings, Selected},
    },
    jobs::Jobs,
    node::Running,
};
pub use crate::{
    console::{
        badges::{name_in, names_statutory},
        feeds::{
            drafts::identify,
            links::{public_list, typed},
        },
        roll::comparison::{compare, member_of},
        site::check_colour,
    },
    duties::{
        scheduler::Duty,
        waking::{Events, until_due},
    },
    hiring::upkeep::{Schedule as SearchSchedule, Scope},
    hub::{
        exchange::schedule::{Progress, Schedule as ExchangeSchedule},
        health::incidents::{Incidents, faults},
        location::{Location, Place},
        outbox::{Dial, route},
        pacing::retry_after,
        relocation::{domain_in, merged},
        stopped::all_refuse,
        transport::unreachable,
        unit::{TEMPLATE, service},
    },
    issuer::folder::{Folder, JOURNAL, MANIFEST, Name},
    jobs::trends::first_day,
    key_replacement::approval::Proposal,
    readers::{
        advert::facts::{read as read_advert, title},
        catalogue::schema_org::{Course, read as read_courses},
        certificate::{Reading, Source, read as read_certificate},
        evidence::{
            contents::correction,
            dates::{Calendar, iso},
            documents::read_uploads,
            packages::{Syntax, skills as package_skills, uses},
            statements::{key, of as statements_of},
            work::{ACTIVITIES, Work},
        },
        money::{days, highest_price, price, span},
        staff::export::{Export, Person},
    },
    wallet::{badges::assertion_url, circumstances::Circumstances},
    workforce::chart::bars,
};

pub async fn select_postings(jobs: Jobs<'_>, asked: &SelectPostings) -> Result<Option<Selected>, Error> {
    jobs.client.call(asked.clone()).await
}

/// The same client of a node in this process, and the names of its calls to that node.
pub fn observed(client: &Client, node: &Running) -> (Client, UnboundedReceiver<&'static str>) {
    let (handle, names) = node.handle.observed();
    (Client { connection: Connection::Node(handle), ..client.clone() }, names)
}

/// A function, or the tests would compile every duty again.
pub fn duties() -> &'static [Duty] {
    crate::duties::DUTIES
}
