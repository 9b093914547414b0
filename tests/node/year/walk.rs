//! Every route that changes something, from the program's own table: sent by each role that must be refused, from a stale page,
//! and twice. The forms are those that a crawl finds, and `walk/samples.toml` has what is entered in them.

pub(super) mod samples;

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    path::{Path, PathBuf},
    time::SystemTime,
};

use knackmesh_http::internals::{Mark, RouteRow, route_table};
use knackmesh_node::api::workspace::Access;
use knackmesh_protocol::time::Timestamp;
use url::Url;

use self::samples::{Samples, action_of, renew_ticket, route_of, stale};
use super::{
    browser::forms::{Reply, Submission},
    licensing::settle,
    *,
};

const SECOND: Duration = Duration::from_secs(1);
/// A sign-in is recent for ten minutes, and an address gets five codes an hour.
const SIGN_IN_LASTS_MS: u64 = 7 * 60_000;
const BEFORE_SIGN_IN: Duration = Duration::from_secs(6 * 60);

/// Written here apart from the program's own rule. The reviewer has no job.
fn admits(role: &str, route: &RouteRow) -> bool {
    match route.access {
        Access::Anyone => true,
        Access::Local | Access::Owner => false,
        Access::Recruiter => role == "recruiter",
        Access::Issuer => role == "issuer",
        Access::Staff => role != "reviewer",
        Access::Reviewer => role == "recruiter" || (role == "reviewer" && !route.path.contains('{')),
    }
}

/// The owner of a workspace or of a home.
struct Reader {
    name: &'static str,
    browser: Browser,
    origin: Url,
    /// By their one role. A home has none.
    colleagues: Vec<(&'static str, Browser)>,
    signed_in: Timestamp,
}

impl Reader {
    fn new(name: &'static str, browser: Browser) -> Reader {
        let origin = browser.url.join("/").expect("a path");
        Reader { name, browser, origin, colleagues: Vec::new(), signed_in: Timestamp::EPOCH }
    }

    fn at(&self, path: &str) -> Url {
        self.origin.join(path).expect("a path")
    }

    fn with_colleagues(mut self, guild: &Association) -> Reader {
        for role in ["recruiter", "issuer", "reviewer"] {
            let address = format!("{role}-{}@example.org", self.name);
            let invitation = Submission::to(self.at("/team"), &[("email", address.as_str()), ("role", role)]);
            assert!(self.browser.post(&invitation).status < 400, "{}", self.browser.text());
            let mut colleague = Browser::open(guild.mail.read(&address, "").link("/invitation/"));
            colleague.fill("Your name", &format!("Sample {role}")).press("Continue");
            colleague.fill("Code", guild.mail.read(&address, "sign-in code").code()).press("Continue");
            self.colleagues.push((role, colleague));
        }
        self
    }

    fn stay_signed_in(&mut self, guild: &Association) {
        if self.colleagues.is_empty() || now().since_ms(self.signed_in) < SIGN_IN_LASTS_MS {
            return;
        }
        world::sleep(BEFORE_SIGN_IN);
        self.browser = match self.name {
            "console" => guild.console(),
            _ => guild.sign_in_at_work(&guild.work("/team"), RECRUITER),
        };
        self.signed_in = now();
    }
}

/// What is sent in a round, so that nothing ends before the forms about it have been found.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Round {
    Adding,
    Ending,
    /// The routes that `samples.toml` lists as `last`.
    Last,
}

struct Walk<'w> {
    guild: &'w Association,
    /// Its peer id.
    hub: String,
    homes: [PathBuf; 2],
    routes: &'w [RouteRow],
    samples: Samples,
    /// How often each action has been tried, and those that need no other try.
    tries: BTreeMap<String, usize>,
    done: BTreeSet<String>,
    /// The pages on which each reader has found actions.
    found: BTreeMap<&'static str, Vec<(String, Url)>>,
    /// Routes, by what has been seen of them.
    guarded: BTreeSet<&'w str>,
    reached: BTreeSet<&'w str>,
    carrying: BTreeSet<&'w str>,
    compared: BTreeSet<&'w str>,
    acted: BTreeSet<&'w str>,
    faults: BTreeSet<String>,
}

impl<'w> Walk<'w> {
    fn fault(&mut self, action: &str, what: String) {
        self.faults.insert(format!("{action}: {what}"));
    }

    /// Sends a form, and names the files that have changed by it, and whether an e-mail has followed.
    fn watch(&mut self, browser: &mut Browser, submission: &Submission) -> (Reply, Vec<String>) {
        let (before, mails) = (self.files(), self.guild.mail.sent().len());
        let reply = browser.post(submission);
        let differences =
            BTreeSet::from_iter(before.symmetric_difference(&self.files()).map(|(name, ..)| name.clone()));
        let mut changes = Vec::from_iter(differences);
        world::sleep(SECOND);
        changes.extend((self.guild.mail.sent().len() > mails).then(|| "an e-mail".to_owned()));
        if reply.text.contains("made the page fail") {
            self.fault(submission.url.path(), "it panics".to_owned());
        }
        (reply, changes)
    }

    /// The same for a form that must change nothing. What the nodes do by themselves at that moment does not happen twice.
    fn watch_idle(&mut self, browser: &mut Browser, submission: &Submission) -> (Reply, Vec<String>) {
        match self.watch(browser, submission) {
            (reply, changes) if changes.is_empty() => (reply, changes),
            (reply, _) => (reply, self.watch(browser, submission).1),
        }
    }

    fn files(&self) -> BTreeSet<(String, u64, SystemTime)> {
        let (mut files, mut folders) = (BTreeSet::new(), self.homes.to_vec());
        while let Some(folder) = folders.pop() {
            for entry in fs::read_dir(&folder).into_iter().flatten().flatten() {
                let (path, Ok(about)) = (entry.path(), entry.metadata()) else { continue };
                if self
                    .samples
                    .list("unwatched")
                    .any(|end| entry.file_name().to_string_lossy().ends_with(end))
                {
                    continue;
                } else if about.is_dir() {
                    folders.push(path);
                } else {
                    files.insert((last_two(&path), about.len(), about.modified().expect("a date")));
                }
            }
        }
        files
    }

    /// Reads every screen without a parameter, and some of each route that links lead to.
    fn crawl(&mut self, reader: &mut Reader) {
        reader.stay_signed_in(self.guild);
        let screens = self.routes.iter().filter(|route| !route.is_change && !route.path.contains('{'));
        let mut open = VecDeque::from_iter(screens.map(|route| reader.at(&route.path)));
        open.extend(self.samples.list("unlinked").map(|page| reader.at(&page.replace("{hub}", &self.hub))));
        let (mut read, mut found) = (BTreeMap::<&str, BTreeSet<String>>::new(), Vec::<(String, Url)>::new());
        while let Some(mut url) = open.pop_front() {
            url.set_fragment(None);
            let Some(route) = route_of(self.routes, &url, false) else { continue };
            let is_hers =
                self.samples.is_read_by(reader.name, &route.path) && url.origin() == reader.origin.origin();
            let variants = read.entry(route.path.as_str()).or_default();
            let has_room = variants.len() < self.samples.number("pages-of-a-route");
            if !is_hers || !has_room || !variants.insert(samples::variant(&url)) {
                continue;
            }
            open.extend(reader.browser.get(&url).location);
            open.extend(reader.browser.links());
            found.extend(self.actions(&reader.browser).into_iter().map(|(action, _)| (action, url.clone())));
        }
        // Only a form's answer may lead to them.
        let earlier = self.found.remove(reader.name).unwrap_or_default();
        let lost = Vec::from_iter(
            earlier.into_iter().filter(|(action, _)| found.iter().all(|(now, _)| now != action)),
        );
        self.found.insert(reader.name, [found, lost].concat());
    }

    /// The forms of the open page, one for each action.
    fn actions(&self, browser: &Browser) -> Vec<(String, Submission)> {
        let named =
            |one: Submission| Some((action_of(&route_of(self.routes, &one.url, true)?.path, &one), one));
        let mut known = BTreeSet::new();
        browser
            .submissions()
            .into_iter()
            .filter_map(named)
            .filter(|(action, _)| known.insert(action.clone()))
            .collect()
    }

    fn is_due(&self, action: &str, round: Round) -> bool {
        let path = action.split(' ').next().unwrap_or_default();
        let is_ending =
            self.routes.iter().any(|route| route.path == path && route.marks.contains(&Mark::Ending));
        let is_time = match round {
            _ if self.samples.names("last", action) => round == Round::Last,
            Round::Adding => {
                self.samples.names("early", action) || !(is_ending || self.samples.names("late", action))
            }
            Round::Ending | Round::Last => true,
        };
        let tries = self.tries.get(action).copied().unwrap_or_default();
        is_time
            && tries < self.samples.number("tries")
            && !self.done.contains(action)
            && !self.samples.names("unsent", action)
    }

    fn round(&mut self, reader: &mut Reader, round: Round) {
        let mut open = self.found[reader.name].clone();
        open.sort_by_key(|(action, _)| self.samples.rank(action));
        let (mut open, mut postponed) = (VecDeque::from(open), BTreeSet::new());
        while let Some((action, url)) = open.pop_front() {
            if !self.is_due(&action, round) || postponed.contains(&action) {
                continue;
            }
            if round != Round::Last {
                reader.stay_signed_in(self.guild);
            }
            reader.browser.get(&url);
            let mut steps = Vec::from_iter(
                self.actions(&reader.browser).into_iter().filter(|(found, _)| *found == action),
            );
            while let Some((action, submission)) = steps.pop() {
                if !self.is_due(&action, round) || !self.samples.is_read_by(reader.name, &action) {
                    continue;
                }
                let Some(reply) = self.attempt(reader, &action, submission, round) else {
                    postponed.insert(action);
                    continue;
                };
                let known = &self.found[reader.name];
                let is_new =
                    |(action, _): &(String, Submission)| known.iter().all(|(found, _)| found != action);
                if let Some(next) = reply.location.filter(|next| next.origin() == reader.origin.origin()) {
                    reader.browser.get(&next);
                    let onward = Vec::from_iter(self.actions(&reader.browser).into_iter().filter(is_new));
                    for (action, _) in onward.into_iter().rev() {
                        open.push_front((action.clone(), next.clone()));
                        self.found.entry(reader.name).or_default().push((action, next.clone()));
                    }
                } else if reply.status == 200 {
                    steps.extend(self.actions(&reader.browser).into_iter().filter(is_new).rev());
                }
            }
        }
    }

    /// Fills a form in, and sends it in every way. `None` if it asks first, and so waits for a later round.
    fn attempt(
        &mut self,
        reader: &mut Reader,
        action: &str,
        mut submission: Submission,
        round: Round,
    ) -> Option<Reply> {
        let route = route_of(self.routes, &submission.url, true)?;
        let tries = self.tries.get(action).copied().unwrap_or_default();
        self.samples.fill(action, &mut submission, tries > 0);
        self.reached.insert(&route.path);
        if submission.field("ticket").is_none() {
            self.fault(action, "its form has no ticket".to_owned());
        }
        self.refuse_roles(reader, route, &submission);
        let mut reply = self.send(&mut reader.browser, route, action, &submission);
        if reply.is_question && round == Round::Adding && !self.samples.names("early", action) {
            return None;
        } else if reply.is_question {
            let mut all = reader.browser.submissions().into_iter();
            let answer =
                all.find(|one| one.fields.iter().any(|field| field.name == "sure")).expect("a button");
            reply = self.send(&mut reader.browser, route, action, &answer);
        }
        self.tries.insert(action.to_owned(), tries + 1);
        Some(reply)
    }

    /// From a stale page, then as it is, and then again.
    fn send(
        &mut self,
        browser: &mut Browser,
        route: &'w RouteRow,
        action: &str,
        submission: &Submission,
    ) -> Reply {
        let mut was_refused = false;
        if let Some(mut old) = stale(submission).filter(|_| !route.marks.contains(&Mark::Independent)) {
            self.carrying.insert(&route.path);
            renew_ticket(&mut old);
            let (reply, mut changes) = self.watch(browser, &old);
            was_refused = reply.status >= 400;
            if (was_refused || reply.is_question) && !changes.is_empty() {
                changes = self.watch(browser, &old).1;
            }
            if !changes.is_empty() && !self.samples.names("relying-on-nothing", action) {
                self.fault(
                    action,
                    format!("from a stale page it is {}, and changes {changes:?}", reply.status),
                );
            }
        }
        let (first, changes) = self.watch(browser, submission);
        println!(
            "{action}: {} files changed, stale refused: {was_refused}, {}",
            changes.len(),
            first.in_short()
        );
        if first.status >= 400 || first.is_question {
            return first;
        }
        self.done.insert(action.to_owned());
        self.acted.extend((!changes.is_empty()).then_some(&*route.path));
        self.compared.extend(was_refused.then_some(&*route.path));
        self.repeat(browser, action, submission, &first);
        first
    }

    fn repeat(&mut self, browser: &mut Browser, action: &str, submission: &Submission, first: &Reply) {
        let (second, changes) = self.watch_idle(browser, submission);
        if !changes.is_empty() {
            self.fault(action, format!("sent again, it changes {changes:?}"));
        }
        // Its sender is no longer signed in.
        let is_shut_out = self.samples.names("last", action);
        if second != *first && !is_shut_out {
            self.fault(action, format!("it is {}, and sent again {}", first.in_short(), second.in_short()));
        }
    }

    fn refuse_roles(&mut self, reader: &mut Reader, route: &'w RouteRow, submission: &Submission) {
        if reader.colleagues.is_empty() || !self.guarded.insert(&route.path) {
            return;
        }
        let (expected, roles) = if route.access == Access::Local { (404, 1) } else { (403, usize::MAX) };
        let before = self.files();
        let refused = reader.colleagues.iter_mut().filter(|(role, _)| !admits(role, route)).take(roles);
        for (role, browser) in refused {
            let status = browser.post(submission).status;
            let changes =
                if self.files() == before { Vec::new() } else { self.watch_idle(browser, submission).1 };
            if status != expected || !changes.is_empty() {
                self.fault(&route.path, format!("for the {role} it is {status}, and changes {changes:?}"));
            }
        }
    }

    /// Sends what no form has been found for with a ticket alone, and with numbers that name nothing.
    fn send_the_rest(&mut self, [member, desk, console]: &mut [Reader; 3]) {
        for route in self.routes.iter().filter(|route| route.is_change) {
            let segments = route.path.split('/').map(|one| if one.starts_with('{') { "999" } else { one });
            let path = Vec::from_iter(segments).join("/");
            let mut submission = Submission::to(desk.at(&path), &[("ticket", "")]);
            renew_ticket(&mut submission);
            self.refuse_roles(desk, route, &submission);
            let is_listed = ["unsent", "last"].iter().any(|list| self.samples.names(list, &route.path));
            if self.reached.contains(&*route.path) || route.path.starts_with("/api/") || is_listed {
                continue;
            }
            let reader = match route.access {
                Access::Local => &mut *member,
                _ if path.starts_with("/console") => &mut *console,
                _ => &mut *desk,
            };
            reader.stay_signed_in(self.guild);
            submission.url = reader.at(&path);
            let (first, _) = self.watch(&mut reader.browser, &submission);
            println!("{} has no form: {}", route.path, first.status);
            if first.status == 403 {
                self.fault(&route.path, "it refuses an owner".to_owned());
            } else if first.status < 400 {
                self.repeat(&mut reader.browser, &route.path, &submission, &first);
            }
        }
    }
}

fn last_two(path: &Path) -> String {
    let above = path.parent().and_then(Path::parent).unwrap_or(path);
    path.strip_prefix(above).unwrap_or(path).display().to_string()
}

/// A job with applicants, a member list, a request for a licence, and a member with a computer.
fn seed(guild: &Association, console: Browser, member: &mut Knack, samples: &Samples) -> [Reader; 3] {
    let mut console = Reader::new("console", console).with_colleagues(guild);
    console.browser.go(&guild.work("/console"));
    let mut desk = guild.open_workspace(&mut console.browser, "Sample Hospital", RECRUITER, false);
    guild.open_workspace(&mut console.browser, "Sample College", TEACHER, true);
    let job = hiring::post(&mut desk);
    hiring::apply_as_visitor(&job, MEMBERS + 1);
    let desk = Reader::new("desk", desk).with_colleagues(guild);
    guild.apply(&list(1..3), &["--membership"]);
    let mut phone = guild.join(3);
    phone.go(&guild.url("/app/licence")).fill("Licence", "Registered Nurse licence (RN)");
    phone.fill("Name on the licence", &name(3)).fill("Licence number", "RN 4711").proceed();
    member.json(&["profile", "--town", "Leeds, GB", "--claim", "use cooking techniques=3"]);
    member.up(&[]);
    let member = Reader::new("member", Browser::open(&text(&member.json(&["open", "--print"])["url"])));
    let mut readers = [member, desk, console];
    for (by, path, fields) in samples.seeds() {
        let fields = Vec::from_iter(fields.iter().map(|(name, value)| (*name, value.as_str())));
        let reader = readers.iter().position(|reader| reader.name == by).expect("a reader");
        let (url, browser) = (readers[reader].at(path), &mut readers[reader].browser);
        let reply = browser.post(&Submission::to(url, &fields));
        assert!(reply.status < 400, "{path}: {reply:?}");
        world::sleep(10 * SECOND);
    }
    readers
}

#[test]
#[virtual_time]
fn every_changing_route_refuses_other_roles_and_stale_pages_and_acts_once() {
    let _app = phone::install_app();
    let (guild, console) = Association::found();
    let _feed = feeds::FeedSite::start(
        samples::FEED_PORT,
        feeds::feed(&[&feeds::job(1, "Welder", "Leeds", "Welding")]),
    );
    let (mut member, samples, mut routes) = (guild.computer("dana", &[]), Samples::read(), route_table());
    routes.retain(|route| route.is_change || !route.path.starts_with("/api/"));
    let mut readers = seed(&guild, console, &mut member, &samples);
    let mut walk = Walk {
        guild: &guild,
        hub: text(&guild.hub.json(&["hub", "status"])["peer_id"]),
        homes: [guild.hub.home().to_owned(), member.home().to_owned()],
        routes: &routes,
        samples,
        tries: BTreeMap::new(),
        done: BTreeSet::new(),
        found: BTreeMap::new(),
        guarded: BTreeSet::new(),
        reached: BTreeSet::new(),
        carrying: BTreeSet::new(),
        compared: BTreeSet::new(),
        acted: BTreeSet::new(),
        faults: BTreeSet::new(),
    };
    for round in [Round::Adding, Round::Ending] {
        for reader in &mut readers {
            settle();
            walk.crawl(reader);
            walk.round(reader, round);
        }
    }
    walk.send_the_rest(&mut readers);
    for reader in &mut readers {
        reader.stay_signed_in(&guild);
        walk.round(reader, Round::Last);
    }

    let forms =
        Vec::from_iter(routes.iter().filter(|route| route.is_change && !route.path.starts_with("/api/")));
    for route in forms.iter().filter(|route| !route.marks.contains(&Mark::Independent)) {
        if walk.reached.contains(&*route.path) && !walk.carrying.contains(&*route.path) {
            walk.fault(
                &route.path,
                "it is not `Independent`, and no form of it carries what it showed".to_owned(),
            );
        }
    }
    let counts = [("reached", &walk.reached), ("acted", &walk.acted), ("compared", &walk.compared)];
    println!("{} routes of forms, and {} with the API's", forms.len(), walk.guarded.len());
    for (what, paths) in counts {
        let others =
            Vec::from_iter(forms.iter().map(|route| &*route.path).filter(|path| !paths.contains(path)));
        println!("{what}: {}, and not {}", paths.len(), others.join(" "));
    }
    assert!(walk.faults.is_empty(), "{}", Vec::from_iter(walk.faults.iter().cloned()).join("\n"));
    for page in walk.samples.list("unlinked") {
        assert!(
            walk.acted.contains(page.split('?').next().unwrap_or_default()),
            "the form at {page} did nothing"
        );
    }
    for (what, paths) in counts {
        assert!(paths.len() >= walk.samples.number(what), "only {} routes are {what}", paths.len());
    }
}
