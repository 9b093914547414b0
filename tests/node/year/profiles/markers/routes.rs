//! Every route of a hub's site and of its workspaces, with the API. Forms are filled in as by [`walk`](crate::year::walk).
//!
//! Members and visitors have no session here: their apps send orders. So over HTTP they are strangers.

use std::collections::BTreeMap;

use axum::http::header;
use knackmesh_http::internals::{Mark, RouteRow, entrance_table, route_table};
use knackmesh_protocol::key::PublicKey;
use serde_json::json;
use url::Url;

use super::*;
use crate::year::{
    browser::forms::Submission as Form,
    walk::samples::{self, Samples, action_of, renew_ticket, route_of},
};

const API: &str = "/api/v1";
/// The `.route(` calls outside the tables. With a new one, add its path to [`OTHER_PATHS`].
const OTHER_ROUTES: usize = 54;
/// `*` stands for her key.
const OTHER_PATHS: &str = "/ /about /join /workspace.js /privacy /imprint /rules /style.css /logo.png /hub/2 \
    /.well-known/knack /brand.css /healthz /jobs /jobs/* /jobs.rss /sitemap.xml /robots.txt /report /hire /check /case/* \
    /hide/* /unsubscribe/* /no-certificates/* /alerts/stop/* /app /app/ /app/* /app/files/* /app/offline.js \
    /app/manifest.json /c/* /c/*/file /c/*/status /my/* /status/*/* /status-lists/* /interactions/* /interactions/*/result \
    /exchanges/* /requests/* /responses/* /.well-known/openid-credential-issuer /.well-known/oauth-authorization-server \
    /offers/* /offers/*/* /token /nonce /credential /.well-known/knack-workspaces";

fn count_other_routes() -> usize {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/http");
    let files = fs::read_dir(sources.join("hub")).expect("a folder").flatten().map(|entry| entry.path());
    let files =
        files.chain(["check.rs", "wallets.rs", "page/workspace/gate.rs"].map(|file| sources.join(file)));
    files.map(|file| fs::read_to_string(file).expect("a source file").matches(".route(").count()).sum()
}

/// One browser's way through the routes. It asks about her wherever a page offers something about the public profile.
struct Tour<'t> {
    who: &'t str,
    browser: Browser,
    origin: Url,
    routes: &'t [RouteRow],
    samples: &'t Samples,
    /// The OpenAPI document.
    api: &'t Value,
    /// Her pseudonym, and that of the public profile.
    views: [String; 2],
    /// The forms that pages have shown, by their action. One that is sent is `None`.
    forms: BTreeMap<String, Option<Form>>,
    /// Answers with the public profile, and links and forms that were turned from it to her.
    finds: usize,
    turned: usize,
}

impl Tour<'_> {
    /// The text with her pseudonym in place of the other. A URL escapes the colons of a DID.
    fn turn(&self, text: &str) -> String {
        let [hers, other] = self.views.each_ref().map(|view| view.trim_start_matches("did:key:"));
        text.replace(other, hers)
    }

    /// Checks the answer and those that it redirects to, and keeps their forms.
    fn ask(&mut self, url: &Url, body: Option<(&str, String)>) {
        let response = self.browser.respond(url, body);
        assert!(!has_marker(response.body()), "{}: {url}", self.who);
        self.finds += usize::from(contains(response.body(), PUBLIC.as_bytes()));
        for form in self.browser.submissions() {
            if let Some(route) = route_of(self.routes, &form.url, true) {
                self.forms.entry(action_of(&route.path, &form)).or_insert(Some(form));
            }
        }
        let next = response.headers().get(header::LOCATION).and_then(|to| url.join(to.to_str().ok()?).ok());
        if let Some(next) = next.filter(|next| next.origin() == url.origin() && next.path() != "/sign-in") {
            self.ask(&next, None);
        }
    }

    fn at(&self, route: &RouteRow, value: &str) -> Url {
        let parts = route.path.split('/').map(|part| if part.starts_with('{') { value } else { part });
        self.origin.join(&Vec::from_iter(parts).join("/")).expect("a path")
    }

    fn read(&mut self, route: &RouteRow) {
        self.ask(&self.at(route, "1"), None);
        let links = BTreeSet::from_iter(self.browser.links().into_iter().map(String::from));
        for link in links {
            let turned = self.turn(&link);
            if turned != link {
                self.turned += 1;
                self.ask(&turned.parse().expect("a link"), None);
            }
        }
        if route.path.contains('{') {
            self.ask(&self.at(route, &self.views[0]), None);
        }
    }

    /// What a field with this name is given.
    fn entered(&self, name: &str) -> Option<&str> {
        match name {
            "people" | "person" | "who" | "view" | "card" => Some(&self.views[0]),
            "query" | "skill" | "q" => Some("midwife"),
            "advert" => Some(twins::ADVERT),
            _ => None,
        }
    }

    /// A form that no page has shown.
    fn post_bare(&mut self, url: Url) {
        let names = ["ticket", "people", "person", "view", "card", "skill", "q", "advert"];
        let mut form = Form::to(url, &names.map(|name| (name, self.entered(name).unwrap_or_default())));
        renew_ticket(&mut form);
        self.ask(&form.url, Some(form.body()));
    }

    /// Sends each form of a route, also those that the answers show.
    fn post_forms(&mut self, route: &RouteRow) {
        let is_own = |action: &String| action.split(' ').next() == Some(&*route.path);
        if self.samples.names("unsent", &route.path) || !self.forms.keys().any(is_own) {
            return self.post_bare(self.at(route, "1"));
        }
        while let Some((action, mut form)) = self
            .forms
            .iter_mut()
            .filter(|(action, _)| is_own(action))
            .find_map(|(action, form)| Some((action.clone(), form.take()?)))
        {
            self.samples.fill(&action, &mut form, true);
            for field in &mut form.fields {
                let turned = self.turn(&field.value);
                self.turned += usize::from(turned != field.value);
                field.value = match &*field.kind {
                    "text" | "search" | "textarea" => self.entered(&field.name).map_or(turned, str::to_owned),
                    // Any other is stretched for a second.
                    "password" => "insecure passphrase for tests".to_owned(),
                    _ => turned,
                };
            }
            self.ask(&form.url, Some(form.body()));
        }
    }

    fn resolved<'a>(&'a self, schema: &'a Value) -> &'a Value {
        schema["$ref"].as_str().and_then(|name| self.api.pointer(&name[1..])).unwrap_or(schema)
    }

    /// A body with the operation's required fields, and with all that can name her or a search.
    fn body_of(&self, route: &RouteRow) -> Value {
        let operation = &self.api["paths"][&route.path[API.len()..]]["post"];
        let schema = self.resolved(&operation["requestBody"]["content"]["application/json"]["schema"]);
        let value = |(name, field): (&String, &Value)| {
            let (field, entered) = (self.resolved(field), self.entered(name));
            let is_required = schema["required"].as_array().is_some_and(|all| all.contains(&json!(name)));
            let value = match field["type"].as_str() {
                Some("array") => json!(Vec::from_iter(entered)),
                Some("integer") => json!(1),
                Some("boolean") => json!(true),
                _ => json!(entered.or(field["enum"][0].as_str()).unwrap_or("Sample text")),
            };
            (is_required || entered.is_some()).then(|| (name.clone(), value))
        };
        Value::Object(schema["properties"].as_object().into_iter().flatten().filter_map(value).collect())
    }

    fn visit(&mut self, route: &RouteRow) {
        if !route.is_change {
            self.read(route);
        } else if route.path.starts_with(API) {
            self.ask(&self.at(route, "1"), Some(("application/json", self.body_of(route).to_string())));
        } else {
            self.post_forms(route);
        }
    }

    /// Searches first, so that the screens have something to show, and ends things last. A download may be packed, so
    /// the files from which it is made are checked too.
    fn walk(&mut self, workspaces: &Path) {
        let (routes, samples) = (self.routes, self.samples);
        let round = |route: &RouteRow| match route.is_change {
            true if ["/find", "/api/v1/query", "/api/v1/saved-jobs"].contains(&&*route.path) => 0,
            false => 1,
            true if samples.names("last", &route.path) => 4,
            true if route.marks.contains(&Mark::Ending) => 3,
            true => 2,
        };
        let mut sorted = Vec::from_iter(routes);
        sorted.sort_by_key(|route| (round(route), samples.rank(&route.path)));
        let (adding, ending) = sorted.split_at(sorted.partition_point(|route| round(route) < 3));
        adding.iter().for_each(|route| self.visit(route));
        assert!(!has_on_disk(workspaces, MARKER.as_bytes()), "{}", self.who);
        ending.iter().for_each(|route| self.visit(route));
        let (forms, finds, turned) = (self.forms.len(), self.finds, self.turned);
        println!("{}: {} routes, {forms} forms, {finds} finds, {turned} turned", self.who, routes.len());
    }
}

/// `views` are her pseudonym, and that of the public profile.
pub(super) fn ask_everything(guild: &Association, views: [PublicKey; 2]) {
    let _typed_address = feeds::FeedSite::start(samples::FEED_PORT, feeds::feed(&[]));
    let mut unconfirmed = Browser::open(&text(&guild.hub.json(&["hub", "invite", "--employer"])["link"]));
    unconfirmed.fill("Organisation name", "Sample Forge").fill("Work e-mail", TEACHER);
    unconfirmed.fill("Your name", "Sample Owner").press("Hire people");
    unconfirmed.fill("Code", guild.mail.read(TEACHER, "sign-in code").code()).press("Continue");
    let console = &mut guild.console();
    let barred = guild.open_workspace(console, "Sample Staffing", &address(1), false);
    guild.hub.json(&["hub", "organisation", "Sample Staffing", "--bar", "--reason", "A sample reason."]);
    let idle = guild.open_workspace(console, "Sample Hospital", RECRUITER, false);
    guild.hub.json(&["hub", "readers", "Sample Hospital", "--hires", "no"]);

    let api = unconfirmed.file_at(&guild.work(&format!("{API}/openapi.json")));
    let (api, samples): (Value, _) = (serde_json::from_slice(&api).expect("JSON"), Samples::read());
    let (routes, entrances) = (route_table(), entrance_table());
    let (origin, workspaces) =
        (guild.work("/").parse::<Url>().expect("a URL"), guild.hub.home().join("workspaces"));
    let tour = |who, browser| Tour {
        who,
        browser,
        origin: origin.clone(),
        routes: &routes,
        samples: &samples,
        api: &api,
        views: views.map(|view| view.to_string()),
        forms: BTreeMap::new(),
        finds: 0,
        turned: 0,
    };
    for (who, desk, can_search) in [
        ("an unconfirmed organisation", unconfirmed, true),
        ("an organisation that does not hire", idle, true),
        ("a barred organisation", barred, false),
    ] {
        let mut tour = tour(who, desk);
        tour.walk(&workspaces);
        assert!(tour.forms.len() >= 30, "{who} was not signed in");
        assert!(!can_search || (tour.finds >= 4 && tour.turned >= 2), "{who}");
    }

    let mut stranger = tour("a stranger", Browser::open(&guild.url("/")));
    assert!(!stranger.browser.crawl().values().any(|page| has_marker(page)));
    routes.iter().chain(&entrances).for_each(|route| stranger.visit(route));
    assert_eq!(count_other_routes(), OTHER_ROUTES, "add the new route to `OTHER_PATHS`");
    for path in OTHER_PATHS.split_whitespace().map(|path| path.replace('*', &views[0].to_string())) {
        let host = if path.ends_with("-workspaces") { guild.work(&path) } else { guild.url(&path) };
        let url: Url = format!("{host}?q=midwife&profile={}", views[0]).parse().expect("a URL");
        stranger.ask(&url, None);
        stranger.post_bare(url);
    }
}
