//! The API for scripts: the same objects as commands print with `--json`, below `/api/v1`.
//!
//! A line of `operations!` and a typed handler make an operation: its route, its permission, who may use it in a workspace, and its entry in
//! `openapi.json`. A script brings a token; a browser that was let in may ask as well.

mod contracts;
mod conversations;
mod courses;
mod demand;
mod enrolments;
mod events;
mod feeds;
mod growth;
mod hiring;
mod home;
mod hubs;
pub(crate) mod input;
pub(crate) mod inquiring;
mod issuing;
mod job_alert;
mod jobs;
mod joined_hubs;
pub(crate) mod notes;
mod openapi;
mod operation;
mod pickups;
mod privacy;
mod publication;
mod readers;
mod roll;
mod search;
mod staff_map;
mod statistics;
mod trust;
mod wallet;
mod workforce;
mod workspace;

use std::{collections::BTreeMap, sync::LazyLock};

use axum::{
    Json, Router,
    extract::{Request, State},
    http::{HeaderMap, HeaderValue, Method, StatusCode, header},
    response::{IntoResponse, Response},
    routing::{MethodFilter, any},
};
use schemars::JsonSchema;
use serde::Serialize;

pub(super) use self::workspace::workspace_router;
use self::{
    input::Received,
    operation::{Operation, fetch, pass_on},
};
use super::{
    guard,
    site::Site,
    tokens::{self, Permission},
};
use crate::{
    api::{
        Code, Error, Exit,
        admin::ListPeers,
        hiring::{ListExports, TurnDown},
        publication::ListDeletions,
    },
    batch::TableFault,
    client::Client,
};

/// What all paths begin with.
const ROOT: &str = "/api/v1/";

pub(super) fn rows() -> impl Iterator<Item = super::routes::RouteRow> {
    operations().into_iter().map(|one| super::routes::RouteRow {
        is_change: one.method == Method::POST,
        path: format!("{}{}", ROOT.trim_end_matches('/'), one.path),
        access: one.access,
        marks: one.marks,
    })
}

macro_rules! operations {
    ($($method:ident $path:literal, $needs:ident, $access:ident $([$($mark:expr),*])? => $handler:path, $summary:literal;)*) => {
        fn operations() -> Vec<Operation> {
            use super::access::{Access, Mark::*};
            vec![$(Operation::new((Method::$method, $path), (Permission::$needs, Access::$access, &[$($($mark),*)?]), $handler, $summary)),*]
        }
    };
}

operations! {
    GET "/status", Read, Local => home::status, "The state of the node, as `knack status`";
    GET "/statistics", Read, Owner => statistics::months, "A hub's totals by month, as `knack hub statistics`";
    GET "/events", Read, Staff => events::poll, "At most 256 events after a cursor, oldest first";
    GET "/peers", Read, Local => fetch::<ListPeers>, "Connected nodes, as `knack node peers`";
    GET "/profile", Read, Local => home::profile, "The self-asserted profile, as `knack profile`";
    GET "/profile/words", Read, Local => wallet::own_words, "The own job titles and keywords, as in `knack profile`";
    GET "/profile/introduction", Read, Local => wallet::introduction, "The introduction and the career stage, as in `knack profile`";
    GET "/place", Read, Local => search::place, "The town, travel distance and hours, as in `knack profile`";
    POST "/place", Publish, Local => search::set_place, "Replace the town, travel distance and hours; nothing is published yet";
    GET "/credentials", Read, Local => home::credentials,
        "At most 256 credentials with their checks, as `knack credential list`";
    GET "/disclosures", Read, Local => home::disclosures,
        "The newest 256 disclosures, as `knack credential disclosures`";
    GET "/issued", Read, Issuer => home::issued, "One page of issued credentials, with the rows of `knack issuer list`";
    GET "/trust", Read, Recruiter => home::trust, "Recognised and distrusted issuers, as `knack trust list`";

    POST "/import", Profile, Local => wallet::import, "Import credentials, badges and CVs, as `knack import`";
    POST "/profile", Profile, Local => wallet::edit_profile, "Change claims and working conditions, as `knack profile`";
    POST "/credentials/remove", Profile, Local => wallet::remove, "Remove credentials, as `knack credential remove`";
    POST "/credentials/refresh", Profile, Local => wallet::refresh,
        "Fetch each credential's status from its issuer, as `knack credential list --fetch`";
    POST "/verify", Verify, Staff [Independent, Fetches] => trust::verify, "Verify a file, as `knack verify --offline` unless `fetch` is set";
    POST "/trust", Trust, Recruiter => trust::add, "Recognise or distrust an issuer, as `knack trust add`";
    POST "/trust/remove", Trust, Recruiter => trust::remove, "Remove an issuer's entry, as `knack trust remove`";

    POST "/issue", Issue, Issuer => issuing::issue, "Issue a badge to a DID, as `knack issue`";
    POST "/issue/batch", Issue, Issuer => issuing::batch, "Issue badges to everybody in a table, as `knack issue batch`";
    POST "/issued/revoke", Revoke, Issuer [Ending] => issuing::revoke, "Revoke a credential permanently, as `knack issuer revoke`";
    POST "/issued/suspend", Revoke, Issuer [Ending] => issuing::suspend, "Suspend a credential, as `knack issuer suspend`";
    POST "/issued/reinstate", Revoke, Issuer => issuing::reinstate, "End a suspension, as `knack issuer reinstate`";
    POST "/status-lists/export", Revoke, Issuer [Independent, Fetches, Ending] => issuing::status_lists,
        "Sign the status lists, as `knack issuer status-list export`; publish each `text` at its `url`";

    GET "/hubs", Read, Local => hubs::list, "The hubs that this home uses, as `knack hub list`";
    POST "/hubs", Publish, Local => hubs::use_hub, "Use a hub, or change its e-mail address, as `knack hub use`";
    POST "/hubs/confirm", Publish, Local => hubs::confirm, "Confirm an e-mail address, as `knack hub confirm`";
    POST "/hubs/leave", Publish, Local => hubs::leave, "Leave a hub, as `knack hub leave`";

    GET "/pickups", Read, Issuer => pickups::list, "At most 256 pickups without their codes, as `knack issuer pickup list`";
    GET "/pickups/{number}", Issue, Issuer => pickups::show, "A pickup with its collection code";
    POST "/pickups", Issue, Issuer => pickups::create, "Issue to names and e-mail addresses, as `knack issue --pickup`";
    POST "/pickups/{number}/resend", Issue, Issuer => pickups::resend, "Replace a code, as `knack issuer pickup resend`";
    POST "/pickups/{number}/correct", Issue, Issuer => pickups::correct, "Correct a name, as `knack issuer pickup correct`";
    POST "/pickups/{number}/revoke", Issue, Issuer [Ending] => pickups::revoke, "Revoke a pickup, as `knack issuer pickup revoke`";
    GET "/collections", Read, Local => pickups::collections, "What became of the collection codes that this home was given";
    GET "/roll", Read, Owner => roll::list, "One page of the member roll";
    POST "/roll", Issue, Owner => roll::upload, "Preview or apply a member list, as `knack hub licences --members`";
    POST "/collect", Publish, Local => pickups::collect, "Collect a certificate, as `knack import CODE`";

    GET "/preview", Read, Local => publication::preview, "The publication as its readers would see it, as `knack preview`";
    GET "/levels", Read, Local => publication::levels, "Skills whose credential states a lower level than the profile";
    POST "/levels", Publish, Local => publication::choose_level,
        "Choose which of the two is published, as `knack profile --own-level`";
    GET "/consent", Read, Local => publication::consent,
        "At most 256 consent records, as `knack consent list`";
    GET "/seen-by", Read, Local => publication::seen_by, "The recipients of credentials, as `knack consent recipients`";
    GET "/deletions", Read, Local => fetch::<ListDeletions>, "The state of erasure requests, as `knack withdraw status`";
    GET "/visibility", Read, Local => publication::visibility, "Who may read the profile, as `knack consent audience`";
    POST "/visibility", Publish, Local => publication::set_visibility,
        "Change the audience and the hide list, as `knack consent audience`";
    GET "/sightings", Read, Local => publication::sightings,
        "The employers that have received the profile, as `knack consent seen-by`";
    POST "/publish", Publish, Local => publication::publish, "Publish what the preview shows, as `knack publish`";
    POST "/withdraw", Publish, Local => publication::withdraw, "End the publication, as `knack withdraw`";

    GET "/shortlist", Read, Recruiter => search::shortlist, "The shortlist, as `knack shortlist list`";
    POST "/shortlist/export", Export, Recruiter [Logs("exported")] => hiring::export, "Export the shortlist and record that, as `knack shortlist export`";
    GET "/shortlist/exports", Read, Recruiter => fetch::<ListExports>, "The exports that are not reported as deleted, as `knack shortlist exports`";
    POST "/shortlist/exports/{number}/deleted", Export, Recruiter [Ending] => hiring::forget_export, "Report an export as deleted";
    GET "/board/feeds", Board, Owner => feeds::list, "The job feeds of this hub, as `knack hub feed`";
    POST "/board/feeds", Board, Owner [Fetches, NotInSample] => feeds::add, "Add a job feed, as `knack hub feed --add`";
    POST "/board/feeds/read", Board, Owner [Independent, Fetches, NotInSample] => feeds::read, "Read a job feed now, as `knack hub feed --read`";
    POST "/board/feeds/remove", Board, Owner [Ending] => feeds::remove, "Remove a job feed and its jobs, as `knack hub feed --remove`";
    POST "/board/jobs", Board, Owner => feeds::post, "Post a job for an employer, as `knack hub post`";
    POST "/board/jobs/close", Board, Owner [Ending] => feeds::close, "Close such a job, as `knack hub post --close`";
    GET "/readers", Readers, Owner => readers::list, "Who reads the profiles of this hub's members, as `knack hub readers`";
    POST "/readers/organisation", Readers, Owner => readers::organisation, "Say for whom an organisation hires, or raise its limits, as `knack hub readers NAME`";
    POST "/readers/partner", Readers, Owner => readers::partner, "Stop a partner's employers, or raise their limit, as `knack hub readers --partner`";
    GET "/joined-hubs", Read, Recruiter => joined_hubs::list, "The joined hubs that searches ask, as `knack hub join`";
    POST "/joined-hubs", Publish, Owner => joined_hubs::join, "Join a hub as an employer, as `knack hub join LINK`";
    POST "/joined-hubs/mail", Publish, Local => joined_hubs::set_mail, "Have a joined hub e-mail about replies, as `knack hub join --mail`";
    POST "/joined-hubs/confirm", Publish, Local => joined_hubs::confirm, "Confirm that address, as `knack hub confirm`";
    POST "/query", Query, Recruiter [Independent] => search::query, "Search the network for candidates, as `knack query`";
    POST "/query/feedback", Query, Local => search::feedback, "Re-sort the last results by thumbs up and down, as `knack feedback`";

    GET "/jobs", Read, Local => jobs::list, "At most 256 posted jobs: near ones first, then the best matches";
    GET "/postings", Read, Recruiter => jobs::postings, "The open postings of this home";
    GET "/applications", Read, Local => jobs::applications, "Applications of this home, as `knack job applications`";
    POST "/jobs/advert", Query, Local => jobs::advert, "Fetch the advert of a posted job, as `knack job show --advert`";
    POST "/postings", Publish, Recruiter => jobs::post, "Post a job from its advert, as `knack job publish --until`";
    POST "/postings/withdraw", Publish, Recruiter [Ending] => jobs::withdraw, "Withdraw a posting, and list those that are left";
    POST "/postings/invite", Publish, Recruiter [Independent] => jobs::invite, "Invite a card to apply for a posted job, as `knack job invite`";
    GET "/jobs/invitations", Read, Local => jobs::invitations, "The jobs for which the holder's card was invited, as `knack job invitations`";
    POST "/applications", Publish, Local => jobs::apply, "Apply for a posted job, as `knack job apply --send`";
    POST "/applications/cancel", Publish, Local => jobs::cancel, "Cancel a waiting application, as `knack job apply --cancel`";
    GET "/job-alert", Read, Local => job_alert::show, "The weekly e-mail about new jobs, as `knack job alert`";
    POST "/job-alert", Publish, Local => job_alert::change, "Start, change or end that e-mail, as `knack job alert`";

    POST "/jobs/draft", Read, Recruiter [Independent] => growth::draft, "Draft or change a job's requirements, as `knack job new`";
    POST "/jobs/show", Read, Local => growth::show, "The requirements of a job, as `knack job show`";
    POST "/jobs/matches", Read, Local => growth::matches, "The posted jobs that fit best, as `knack job matches`";
    POST "/jobs/gap", Read, Local => growth::gap, "What the holder lacks for a job, as `knack job gap`";
    POST "/jobs/path", Read, Local => growth::path, "The courses that close that gap, as `knack job path`";
    GET "/enrolments", Read, Issuer => enrolments::list, "At most 256 enrolments that wait for a result";
    GET "/enrolments/{id}", Read, Issuer => enrolments::show, "An enrolment that waits for a result";
    POST "/results", Issue, Issuer => enrolments::record, "Pass, fail or decline enrolled students; it is safe to repeat";
    GET "/courses", Read, Local => courses::list, "At most 256 posted courses, as `knack course list`";
    POST "/courses/draft", Read, Issuer [Independent] => courses::draft, "Read a catalogue or a course page, as `knack course new`";
    POST "/courses", Publish, Issuer => courses::post, "Post courses, as `knack course publish`";
    POST "/courses/withdraw", Publish, Issuer [Ending] => courses::withdraw, "Withdraw courses, as `knack course withdraw`";

    GET "/contracts", Team, Recruiter => contracts::list, "The contracts of this home, as `knack team status`";
    POST "/contracts", Team, Recruiter => contracts::create, "Propose a contract, as `knack team new`";
    POST "/contracts/open", Team, Local => contracts::open,
        "Fetch a contract by its invitation and replicate it, as `knack team join` without a seat; nothing is signed";
    GET "/contracts/{id}", Team, Recruiter => contracts::status, "A contract with its applicants, as `knack team status ID`";
    POST "/contracts/{id}/refresh", Team, Local => contracts::refresh,
        "Fetch the status of the presented credentials from their issuers, as `knack team status ID --fetch`";
    POST "/contracts/{id}/join", Team, Local => contracts::join,
        "Apply for a seat, which discloses the DID and the credentials that it needs, as `knack team join --seat`";
    POST "/contracts/{id}/assign", Team, Recruiter => contracts::assign, "Assign seats to applicants, as `knack team assign`";
    POST "/contracts/{id}/finish", Team, Recruiter => contracts::finish, "Declare success as the sponsor, as `knack team finish`";
    POST "/contracts/{id}/agree", Team, Local => contracts::agree, "Confirm success as a member, as `knack team agree`";
    POST "/contracts/{id}/forget", Team, Recruiter [Ending] => contracts::forget, "Delete a contract from this home, as `knack team forget`";

    GET "/demand", Read, Local => demand::current, "The skills that posted jobs ask for, as `knack job demand`";
    GET "/demand/trends", Read, Staff => demand::trends, "Which skills rise and fall, as `knack job demand --since`";
    POST "/demand/import", Demand, Local => demand::import, "Count dated job postings, as `knack job demand --import`";

    GET "/saved-jobs", Read, Recruiter => hiring::list, "Saved jobs, as `knack job saved`";
    POST "/saved-jobs", Query, Recruiter [Independent] => hiring::save, "Save a job from its advert and search for it, as `knack job save`";
    POST "/saved-jobs/{number}", Publish, Recruiter => hiring::edit,
        "Replace a saved job and its posting, as `knack job save --replace N`";
    POST "/saved-jobs/{number}/settle", Publish, Recruiter => hiring::settle,
        "Settle a requirement that was not compared, as `knack job saved settle`";
    POST "/saved-jobs/{number}/search", Query, Recruiter [Independent] => hiring::search, "Search for a saved job now";
    GET "/saved-jobs/{number}/candidates", Read, Recruiter => hiring::candidates,
        "At most 256 candidates of one stage, as `knack job candidates`; new matches stay new";
    POST "/saved-jobs/{number}/contact", Inquire, Recruiter => hiring::contact, "Contact matches, as `knack job contact`";
    POST "/saved-jobs/{number}/shortlist", Inquire, Recruiter => hiring::shortlist, "Shortlist a candidate, or remove one";
    POST "/saved-jobs/{number}/rate", Inquire, Recruiter => hiring::rate, "Mark candidates as a good fit or not a fit, as `knack job rate`";
    POST "/saved-jobs/{number}/note", Inquire, Recruiter => hiring::note, "Replace the note on a candidate, as `knack job rate --note`";
    POST "/saved-jobs/{number}/move", Inquire, Recruiter => hiring::move_to, "Move applicants, as `knack job move`";
    POST "/saved-jobs/{number}/turn-down", Inquire, Recruiter [Ending] => pass_on::<TurnDown>, "Turn down applicants, as `knack job turn-down`";
    POST "/saved-jobs/{number}/reopen", Query, Recruiter => hiring::reopen, "Open a filled job again, as `knack job saved reopen`";
    POST "/saved-jobs/{number}/copy", Query, Recruiter => hiring::copy, "Save a new job with the same advert, as `knack job saved copy`";
    POST "/saved-jobs/{number}/posting", Publish, Recruiter => hiring::posting, "Post a saved job, as `knack job saved post`";
    POST "/saved-jobs/{number}/fill", Inquire, Recruiter [Ending] => hiring::fill, "Mark the position as filled, as `knack job fill`";
    POST "/saved-jobs/{number}/delete", Publish, Recruiter [Ending] => hiring::delete, "Delete a saved job, as `knack job saved delete`";

    GET "/exposure", Profiles, Local => privacy::exposure, "What could tell an employer who is behind the draft, as in `knack preview`";
    POST "/exposure", Profiles, Local => privacy::set_discreet, "Leave out what a staff file holds, as `knack profile --discreet`";
    GET "/profiles", Profiles, Local => privacy::profiles, "The home's profiles, as `knack profile list`";
    POST "/profiles", Profiles, Local => privacy::create, "Create a profile, as `knack profile new`";
    POST "/profiles/renew", Profiles, Local => privacy::renew, "Get a fresh pseudonym, as `knack profile renew`";
    POST "/profiles/copy", Profiles, Local => privacy::copy, "Give another profile credentials, as `knack profile copy`";
    POST "/profiles/remove", Erase, Local => privacy::remove, "Erase a further profile, as `knack profile remove`";
    GET "/export", Export, Local => privacy::export, "A ZIP archive of all on the owner, as `knack node export`";
    POST "/export/candidate", Export, Recruiter [Logs("exported")] => privacy::export_candidate, "The same on one candidate, as `knack inquiry export`";
    GET "/erase", Erase, Local => privacy::erase_plan, "What erasing everything would affect";
    POST "/erase", Erase, Local => privacy::erase, "Erase everything, as `knack node erase`; once `erased`, the node has ended";

    GET "/inquiries", Read, Recruiter => inquiring::sent, "Inquiries that this home sent, as `knack inquiry list`";
    GET "/inquiries/{number}", Read, Recruiter => inquiring::show,
        "A sent inquiry, as `knack inquiry show N`; it is not marked as read";
    GET "/inbox", Read, Local => inquiring::received, "Inquiries that this home received, as `knack inquiry inbox`";
    GET "/inbox/{number}", Read, Local => inquiring::show,
        "A received inquiry, as `knack inquiry show N`; it is not marked as read";
    GET "/conversations", Read, Recruiter => conversations::list, "Conversations with their last message, stage and delivery, the latest first";
    POST "/conversations/{number}/interview", Inquire, Recruiter => conversations::propose, "Propose an interview, as `knack inquiry interview --at`";
    POST "/conversations/{number}/interview/answer", Inquire, Recruiter => conversations::answer, "Accept or call off an interview";
    POST "/conversations/{number}/interview/calendar", Inquire, Recruiter [Logs("exported")] => conversations::calendar,
        "The interview as an iCalendar file; an employer's is recorded as an export";
    GET "/templates", Read, Recruiter => conversations::templates, "Templates for messages, as `knack inquiry template`";
    POST "/templates", Inquire, Recruiter => conversations::change_template, "Add, replace or delete a template";
    GET "/rules", Read, Local => inquiring::rules, "The rules for incoming inquiries, as `knack inquiry rules`";
    POST "/inquire", Inquire, Recruiter => inquiring::inquire, "Send inquiries to results of the last query, as `knack inquiry send`";
    POST "/message", Inquire, Recruiter => inquiring::message, "Send a message in an accepted inquiry, as `knack inquiry message`";
    POST "/end", Inquire, Recruiter [Ending] => inquiring::end, "End an inquiry, as `knack inquiry end`";
    POST "/extend", Inquire, Recruiter => inquiring::extend, "Ask to keep an application longer, as `knack inquiry extend`";
    POST "/extend/agree", Publish, Local => inquiring::agree, "Agree to that, as `knack inquiry extend --agree`";
    POST "/accept", Publish, Local => inquiring::accept, "Accept an inquiry, as `knack inquiry accept`";
    POST "/decline", Publish, Local => inquiring::decline, "Decline an inquiry, as `knack inquiry decline`";
    POST "/block", Publish, Local => inquiring::block, "Block a sender, as `knack inquiry block`";
    GET "/inquiries/{number}/cv", Read, Recruiter [Logs("cv")] => inquiring::cv, "The CV that came with an answer, as `knack inquiry cv N`";
    GET "/organisation", Read, Staff => inquiring::organisation, "The organisation's profile, as `knack inquiry organisation`";
    POST "/organisation", Publish, Staff => inquiring::set_organisation, "Replace the organisation's profile";
    POST "/organisation/verification", Publish, Staff [Logs("verification")] => inquiring::verification_file,
        "Sign the file that verifies the organisation's website";
    POST "/check-website", Publish, Recruiter [Independent, Fetches] => inquiring::check_website, "Check a website, as `knack inquiry check-website`";
    POST "/rules", Publish, Local => inquiring::change_rules, "Change the rules for incoming inquiries";

    POST "/maps/build", Workforce, Recruiter [Independent] => workforce::build, "Map a staff export, as `knack workforce build --from`";
    POST "/maps/show", Workforce, Recruiter [Independent] => workforce::show, "Read a map of either kind, as `knack workforce show FILE`";
    POST "/maps/whatif", Workforce, Recruiter [Independent] => workforce::whatif,
        "Shortfalls and a training plan for one or two maps, as `knack workforce whatif`";
    GET "/maps/names", Workforce, Recruiter => workforce::names, "The settled names of exports, as `knack workforce names`";
    POST "/maps/names", Workforce, Recruiter => workforce::settle, "Settle or forget names of exports";
    POST "/workforce/survey", Workforce, Local => workforce::survey, "Start a survey or count its consents, as `knack workforce survey`";
    POST "/workforce/consent", Workforce, Local => workforce::consent, "Join a survey, as `knack workforce consent`";
    POST "/workforce/leave", Workforce, Local => workforce::leave, "Leave a survey, as `knack workforce leave`";
    POST "/workforce/map", Workforce, Local => workforce::count, "Build and sign a survey's map, as `knack workforce build`";
    GET "/workforce/map", Workforce, Local => workforce::last_map, "A survey's last map, as `knack workforce export`";
    GET "/workforce/staff", Workforce, Recruiter => staff_map::show, "The live staff map, and its link for employees";
}

pub(super) fn router() -> Router<Site> {
    let mut paths = BTreeMap::new();
    for operation in operations() {
        let path = operation.path;
        let method = MethodFilter::try_from(operation.method.clone()).expect("a standard method");
        let handler = move |State(site): State<Site>, request: Request| call(operation, site, request);
        let methods = paths.remove(path).unwrap_or_else(|| any(unknown));
        paths.insert(path, methods.on(method, handler));
    }
    let router = Router::new()
        .route(ROOT, any(unknown))
        .route(&format!("{ROOT}{{*unknown}}"), any(unknown))
        .route(&format!("{ROOT}openapi.json"), any(document));
    let root = ROOT.trim_end_matches('/');
    paths.into_iter().fold(router, |router, (path, methods)| router.route(&format!("{root}{path}"), methods))
}

async fn call(operation: Operation, site: Site, request: Request) -> Result<Response, Failure> {
    authorize(&site, request.headers(), operation.needs)?;
    Ok(answer(&operation, site.client().clone(), Received::read(request).await?).await)
}

async fn answer(operation: &Operation, client: Client, received: Received) -> Response {
    let notes = received.notes.clone();
    let mut response = (operation.call)(client, received).await.into_response();
    if let Some(notes) = notes.header() {
        response.headers_mut().insert(notes::HEADER, notes);
    }
    response
}

/// Answers an unknown path, or a method that a path lacks: 401 comes before 403, and 403 before 404.
async fn unknown(State(site): State<Site>, method: Method, headers: HeaderMap) -> Failure {
    let needs =
        if [Method::GET, Method::HEAD].contains(&method) { Permission::Read } else { Permission::Publish };
    authorize(&site, &headers, needs).err().unwrap_or_else(Failure::not_found)
}

/// Any token may read the OpenAPI document.
async fn document(State(site): State<Site>, headers: HeaderMap) -> Result<Response, Failure> {
    static DOCUMENT: LazyLock<String> = LazyLock::new(|| openapi::document(&operations()).to_string());
    authenticate(&site, &headers)?;
    Ok(([(header::CONTENT_TYPE, "application/json")], DOCUMENT.as_str()).into_response())
}

/// Whether a request comes from a script: no page of another site can make a browser send this header here.
pub(super) fn is_of_script(path: &str, headers: &HeaderMap) -> bool {
    path.starts_with(ROOT)
        && headers.contains_key(header::AUTHORIZATION)
        && !headers.contains_key(header::ORIGIN)
}

/// Whether a script calls the API without a token.
pub(super) fn lacks_token(path: &str, headers: &HeaderMap) -> bool {
    path.starts_with(ROOT)
        && [header::AUTHORIZATION, header::ORIGIN, header::COOKIE]
            .iter()
            .all(|name| !headers.contains_key(name))
}

pub(super) fn unauthorized() -> Response {
    Failure::unauthorized().into_response()
}

/// The caller's permissions. A browser that was let in is the owner's, and has all of them.
fn authenticate(site: &Site, headers: &HeaderMap) -> Result<Vec<Permission>, Failure> {
    if guard::is_known(headers, &site.0.door) {
        return Ok(Permission::ALL.to_vec());
    }
    let permissions = bearer(headers).and_then(|text| tokens::permissions(site.home(), text));
    permissions.filter(|may| !may.is_empty()).ok_or_else(Failure::unauthorized)
}

fn authorize(site: &Site, headers: &HeaderMap, needs: Permission) -> Result<(), Failure> {
    if authenticate(site, headers)?.contains(&needs) {
        return Ok(());
    }
    Err(lacks_permission(needs, "make another with `knack node token new`"))
}

pub(crate) fn bearer(headers: &HeaderMap) -> Option<&str> {
    Some(headers.get(header::AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?.trim())
}

fn lacks_permission(needs: Permission, hint: &str) -> Failure {
    let message = format!("this token lacks the permission `{}`", needs.name());
    Failure::refused(StatusCode::FORBIDDEN, &message, hint)
}

fn json_response(value: &impl Serialize) -> Result<Response, Failure> {
    let body = serde_json::to_vec(value)
        .map_err(|e| Error::new(Exit::Failed, format!("the answer has no JSON form: {e}"), "report this"))?;
    Ok(([(header::CONTENT_TYPE, "application/json")], body).into_response())
}

/// An error response.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Error")]
struct Failure {
    #[serde(skip)]
    status: StatusCode,
    error: Error,
    /// What is wrong with the rows of a table.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    faults: Vec<TableFault>,
    /// How that table was read.
    #[serde(skip_serializing_if = "Option::is_none")]
    reading: Option<Box<crate::api::table::TableReading>>,
}

impl Failure {
    fn refused(status: StatusCode, message: &str, hint: &str) -> Self {
        Failure { status, error: Error::new(Exit::Refused, message, hint), faults: Vec::new(), reading: None }
    }

    fn unauthorized() -> Self {
        let hint = "make one with `knack node token new`";
        Failure::refused(StatusCode::UNAUTHORIZED, "no token of this home", hint)
    }

    fn not_found() -> Self {
        Failure::refused(StatusCode::NOT_FOUND, "there is nothing at this path", "see /api/v1/openapi.json")
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        let unknown = [Code::NOT_ISSUED, Code::CREDENTIAL_NOT_IN_WALLET, Code::CONTRACT_NOT_FOUND];
        let status = match error.exit {
            _ if unknown.contains(&error.code) => StatusCode::NOT_FOUND,
            _ if error.code == Code::NOT_ALLOWED => StatusCode::FORBIDDEN,
            _ if [Code::CURSOR_EXPIRED, Code::CURSOR_UNKNOWN].contains(&error.code) => StatusCode::GONE,
            Exit::Failed | Exit::Network => StatusCode::SERVICE_UNAVAILABLE,
            Exit::Usage => StatusCode::BAD_REQUEST,
            _ => StatusCode::UNPROCESSABLE_ENTITY,
        };
        Failure { status, error, faults: Vec::new(), reading: None }
    }
}

impl IntoResponse for Failure {
    fn into_response(self) -> Response {
        let mut response = (self.status, Json(&self)).into_response();
        if self.status == StatusCode::UNAUTHORIZED {
            response.headers_mut().insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        response
    }
}
