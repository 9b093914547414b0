//! The owner's optional language model, over the Chat Completions API that OpenAI defined. Blocks.

use std::{
    collections::BTreeSet,
    io::Read,
    sync::{
        Mutex, OnceLock, PoisonError,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use knackmesh_protocol::{
    limits::{MODEL_REQUESTS_MAX, MODEL_TIME_MAX_MS, MODEL_WAIT_MAX_MS},
    text::shown,
    time::Timestamp,
};
use serde_json::{Value, json};

use crate::{
    clock::now,
    fetch::{FetchConfig, OwnServer, Reply, asked_wait, with_urls_redacted},
    home::Home,
};

/// The variable with the API key, if `model.key_file` is not set.
const KEY_VARIABLE: &str = "KNACK_MODEL_KEY";
const KEY_BYTES_MAX: u64 = 4096;
/// Repetitions of a request after a server's fault. A busy server is asked until the waiting time is used up.
const RETRIES: u32 = 3;
const FIRST_BACKOFF: Duration = Duration::from_millis(500);
/// The backoff stops growing at eight seconds.
const DOUBLINGS: u32 = 4;
/// Some models think aloud first.
const ANSWER_TOKENS: usize = 4096;
/// `max_completion_tokens` also counts a model's hidden reasoning.
const REASONING_TOKENS: usize = 16_384;
/// The parameters that a request can do without, and a word by which an error names each.
const OPTIONAL: [(&str, &str); 5] = [
    ("max_tokens", "max_tokens"),
    ("max_completion_tokens", "max_completion_tokens"),
    ("temperature", "temperature"),
    ("response_format", "response_format"),
    ("response_format", "json_schema"),
];

/// Why the model gave no answer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ModelError {
    /// Further requests would fail too, so none is sent.
    #[error("{0}")]
    Unavailable(String),
    /// This request alone failed.
    #[error("{0}")]
    Failed(String),
}

/// The model for one command.
#[derive(Debug)]
pub struct Model {
    name: String,
    has_vision: bool,
    /// `Err` if the settings cannot be used.
    server: Result<(OwnServer, Key), String>,
    requests: AtomicUsize,
    outage: OnceLock<String>,
    /// What worked last; `None` until a request has.
    dialect: Mutex<Option<Dialect>>,
}

/// Which of the optional parameters a model takes.
#[derive(Clone, Debug, Default)]
struct Dialect {
    /// Those that the server refused by name. They are remembered beyond the command.
    refused: BTreeSet<String>,
    /// Whether all are left out, after a refusal that named none. One document may be the cause, so the next command
    /// tries them again.
    is_plain: bool,
}

impl Dialect {
    /// The request that says as much of `full` as the model takes.
    fn request(&self, full: &Value) -> Value {
        let mut members = full.as_object().cloned().unwrap_or_default();
        // Not from the start: Mistral refuses the newer name, and other servers ignore it.
        if self.refused.contains("max_tokens") {
            members.insert("max_completion_tokens".to_owned(), json!(REASONING_TOKENS));
        }
        let is_optional = |name: &str| OPTIONAL.iter().any(|(own, _)| *own == name);
        members.retain(|name, _| !(self.refused.contains(name) || self.is_plain && is_optional(name)));
        Value::Object(members)
    }

    /// Gives up the parameter of `request` that an error names, or else all. False if none was left.
    fn concede(&mut self, request: &Value, error: &Value) -> bool {
        let sent = || OPTIONAL.into_iter().filter(|(name, _)| request.get(name).is_some());
        let named =
            |text: Option<&str>| sent().find(|(_, word)| text.is_some_and(|text| text.contains(word)));
        match named(error["error"]["param"].as_str()).or_else(|| named(reason(error))) {
            Some((name, _)) => _ = self.refused.insert(name.to_owned()),
            None => self.is_plain = true,
        }
        sent().next().is_some()
    }
}

struct Key {
    secret: Option<String>,
    /// Azure's deployments, which are addressed with an `api-version`, take a key in a header of their own.
    is_for_azure: bool,
}

impl std::fmt::Debug for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Key")
    }
}

impl Model {
    /// The model that a home's settings name. Faulty settings give a model that says so at each request.
    pub fn of(home: &Home) -> Option<Model> {
        let settings = home.model_settings().ok().filter(|_| !crate::system::is_browser())?;
        let url = endpoint(&settings.url?);
        let open = || {
            settings.name.as_ref().ok_or("`model.name` is not set")?;
            let config = FetchConfig::from(&home.config().map_err(|e| e.to_string())?.fetch);
            let (time, cache) = (Duration::from_millis(MODEL_TIME_MAX_MS), home.cache().join("model"));
            let server =
                OwnServer::new(&url, &config, time, cache).map_err(|e| format!("`model.url`: {e}"))?;
            let secret = Key::read(settings.key_file.as_deref())?;
            Ok((server, Key { secret, is_for_azure: url.contains("api-version=") }))
        };
        Some(Model {
            server: open(),
            name: shown(settings.name.as_deref().unwrap_or("without a name")),
            has_vision: settings.vision,
            requests: AtomicUsize::new(0),
            outage: OnceLock::new(),
            dialect: Mutex::new(None),
        })
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub const fn has_vision(&self) -> bool {
        self.has_vision
    }

    /// The host that gets the documents, unless it is this machine.
    pub fn remote_host(&self) -> Option<&str> {
        self.server.as_ref().ok()?.0.remote_host()
    }

    /// The answer to `messages`, in JSON of `schema` if there is one. An answer that `read` accepts is
    /// cached, so that the same request gets it again.
    pub fn complete<T>(
        &self,
        messages: &Value,
        schema: Option<&Value>,
        read: impl Fn(&str) -> Option<T>,
    ) -> Result<T, ModelError> {
        let (server, key) = self.server.as_ref().map_err(|why| ModelError::Unavailable(why.clone()))?;
        let mut full = json!({ "model": self.name, "messages": messages });
        (full["temperature"], full["max_tokens"]) = (json!(0), json!(ANSWER_TOKENS));
        if let Some(schema) = schema {
            let format = json!({ "name": "answer", "strict": true, "schema": schema });
            full["response_format"] = json!({ "type": "json_schema", "json_schema": format });
        }
        let request = full.to_string();
        if let Some(kept) =
            server.kept(request.as_bytes()).and_then(|bytes| read(str::from_utf8(&bytes).ok()?))
        {
            return Ok(kept);
        }
        let answer = self.admit().and_then(|()| content(&self.negotiate(server, key, &full)?, key));
        if let Err(ModelError::Unavailable(why)) = &answer {
            self.outage.get_or_init(|| why.clone());
        }
        let text = answer?;
        let value = read(&text)
            .ok_or_else(|| ModelError::Failed("its answer is not the JSON that was asked for".to_owned()))?;
        server.keep(request.as_bytes(), text.into_bytes());
        Ok(value)
    }

    /// Sends a request in the model's dialect, and again with less while the server refuses a parameter.
    fn negotiate(&self, server: &OwnServer, key: &Key, full: &Value) -> Result<Reply, ModelError> {
        let last = || self.dialect.lock().unwrap_or_else(PoisonError::into_inner);
        let name = format!("parameters refused by {}", self.name);
        let kept = || serde_json::from_slice(&server.kept(name.as_bytes())?).ok();
        let known = last().clone();
        let mut dialect =
            known.unwrap_or_else(|| Dialect { refused: kept().unwrap_or_default(), is_plain: false });
        let before = dialect.refused.len();
        loop {
            let request = dialect.request(full);
            let reply = send(server, key, &request.to_string())?;
            let is_refused = matches!(reply.status, 400 | 422) && !is_key_refused(&reply);
            if is_refused && dialect.concede(&request, &body(&reply)) {
                continue;
            }
            if reply.status == 200 {
                if dialect.refused.len() > before {
                    server.keep(name.as_bytes(), json!(dialect.refused).to_string().into_bytes());
                }
                *last() = Some(dialect);
            }
            return Ok(reply);
        }
    }

    fn admit(&self) -> Result<(), ModelError> {
        if let Some(why) = self.outage.get() {
            return Err(ModelError::Unavailable(why.clone()));
        }
        match self.requests.fetch_add(1, Ordering::Relaxed) {
            MODEL_REQUESTS_MAX.. => Err(ModelError::Unavailable(format!(
                "one command sends at most {MODEL_REQUESTS_MAX} requests"
            ))),
            _ => Ok(()),
        }
    }
}

/// Its name, and its host unless that is this machine.
impl std::fmt::Display for Model {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "the model {}{}",
            self.name,
            self.remote_host().map(|host| format!(" at {host}")).unwrap_or_default()
        )
    }
}

impl Key {
    fn read(file: Option<&std::path::Path>) -> Result<Option<String>, String> {
        let mut text = String::new();
        match file {
            Some(file) => drop(
                std::fs::File::open(file)
                    .and_then(|file| file.take(KEY_BYTES_MAX).read_to_string(&mut text))
                    .map_err(|e| format!("`model.key_file`: {e}"))?,
            ),
            None => text = std::env::var(KEY_VARIABLE).unwrap_or_default(),
        }
        match text.trim_start_matches('\u{feff}').trim() {
            "" => Ok(None),
            key if key.bytes().all(|byte| byte.is_ascii_graphic()) => Ok(Some(key.to_owned())),
            _ => Err("the API key is not one line of printable ASCII".to_owned()),
        }
    }
}

/// The URL that takes requests. The setting is the API's base or that URL itself, and may have a query.
fn endpoint(url: &str) -> String {
    const PATH: &str = "/chat/completions";
    let url = url.trim();
    let (base, query) = url.split_at(url.find('?').unwrap_or(url.len()));
    format!("{}{PATH}{query}", base.trim_end_matches('/').trim_end_matches(PATH))
}

/// Sends a request, and repeats it while its failure may pass.
fn send(server: &OwnServer, key: &Key, body: &str) -> Result<Reply, ModelError> {
    let mut headers = vec![("content-type", "application/json".to_owned())];
    if let Some(secret) = &key.secret {
        headers.push(("authorization", format!("Bearer {secret}")));
        // A JWT is a token of Microsoft Entra, and no key.
        if key.is_for_azure && !secret.starts_with("eyJ") {
            headers.push(("api-key", secret.clone()));
        }
    }
    let mut retries = Retries::default();
    loop {
        let reply = server
            .post(&headers, body.as_bytes())
            .map_err(|e| ModelError::Unavailable(with_urls_redacted(&e.to_string())))?;
        let Some(wait) = retries.after(&reply, now()) else { return Ok(reply) };
        std::thread::sleep(wait);
    }
}

/// The repetitions of one request.
#[derive(Default)]
struct Retries {
    made: u32,
    faults: u32,
    waited: Duration,
}

impl Retries {
    /// How long to wait before the next: as the server asks, and at least the backoff. `None` if there is no next.
    fn after(&mut self, reply: &Reply, now: Timestamp) -> Option<Duration> {
        match reply.status {
            429 if is_out_of_quota(reply) => return None,
            // Rate limits last a minute, and a local server says 503 while it loads its model.
            429 | 503 | 529 => {}
            408 | 409 | 500.. if self.faults < RETRIES => self.faults += 1,
            _ => return None,
        }
        let asked = reply.retry_after.as_deref().and_then(|value| asked_wait(value, now));
        let jitter = Duration::from_millis(u64::from(crate::system::random::u32().unwrap_or_default() % 250));
        let wait = asked.unwrap_or_default().max(FIRST_BACKOFF * (1 << self.made.min(DOUBLINGS)) + jitter);
        (self.made, self.waited) = (self.made + 1, self.waited.saturating_add(wait));
        (self.waited <= Duration::from_millis(MODEL_WAIT_MAX_MS)).then_some(wait)
    }
}

/// A reply's JSON. Google wraps an error in a list.
fn body(reply: &Reply) -> Value {
    match serde_json::from_slice(&reply.body).unwrap_or_default() {
        Value::Array(list) => list.into_iter().next().unwrap_or_default(),
        body => body,
    }
}

/// The server's own words for an error.
fn reason(body: &Value) -> Option<&str> {
    [&body["error"]["message"], &body["error"], &body["message"], &body["detail"]]
        .into_iter()
        .find_map(Value::as_str)
}

fn is_out_of_quota(reply: &Reply) -> bool {
    let body = body(reply);
    ["type", "code"].iter().any(|member| body["error"][member] == "insufficient_quota")
}

/// Google says so with the status 400.
fn is_key_refused(reply: &Reply) -> bool {
    let names_key = || {
        let said = reason(&body(reply)).unwrap_or_default().to_lowercase();
        said.contains("api key") || said.contains("authorization header")
    };
    matches!(reply.status, 401 | 403) || reply.status == 400 && names_key()
}

/// A message's content is a string, or a list of parts, of which those of other types hold the model's thinking.
fn text(content: &Value) -> Option<String> {
    let Some(parts) = content.as_array() else { return content.as_str().map(str::to_owned) };
    let texts = parts.iter().filter(|part| part["type"] == "text").filter_map(|part| part["text"].as_str());
    Some(texts.collect::<String>()).filter(|text| !text.is_empty())
}

fn content(reply: &Reply, key: &Key) -> Result<String, ModelError> {
    let body = body(reply);
    let said =
        reason(&body).map(|text| key.secret.as_ref().map_or(text.to_owned(), |key| text.replace(key, "…")));
    let failure = |what: &str| {
        let said = said.as_ref().map(|text| format!(": {}", shown(text))).unwrap_or_default();
        format!("{what} (HTTP {}{said})", reply.status)
    };
    let unavailable = |what| Err(ModelError::Unavailable(failure(what)));
    let choice = &body["choices"][0];
    match (reply.status, text(&choice["message"]["content"]), choice["finish_reason"].as_str()) {
        (200, _, Some("length" | "model_length")) => {
            Err(ModelError::Failed("its answer was cut off".to_owned()))
        }
        (200, Some(text), _) => Ok(text),
        (200, None, Some(_)) => Err(ModelError::Failed("it declined to answer".to_owned())),
        (200..=399, ..) => {
            unavailable("the server does not answer as the Chat Completions API does; check `model.url`")
        }
        _ if is_key_refused(reply) => unavailable("the API key is missing or was refused"),
        (404 | 405, ..) => {
            unavailable("the server has no such model or path; check `model.name` and `model.url`")
        }
        (402, ..) => unavailable("the account's quota is used up"),
        (429, ..) if is_out_of_quota(reply) => unavailable("the account's quota is used up"),
        (429, ..) => unavailable("the rate limit is exceeded"),
        (502..=504 | 529, ..) => unavailable("the server is unavailable"),
        _ => Err(ModelError::Failed(failure("the request failed"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The waits, in whole seconds, before a server that always answers so is given up.
    fn waits(status: u16, retry_after: Option<&str>) -> Vec<u64> {
        let reply = Reply { status, retry_after: retry_after.map(str::to_owned), body: Vec::new() };
        let (now, mut retries) = ("2026-11-23T17:00:00Z".parse().expect("a time"), Retries::default());
        std::iter::from_fn(|| retries.after(&reply, now)).map(|wait| wait.as_secs()).collect()
    }

    #[test]
    fn a_busy_server_is_waited_for_two_minutes_and_a_faulty_one_three_times() {
        for (status, asked) in [(503, None), (429, Some("0")), (429, Some("Sun, 22 Nov 2026 17:00:00 GMT"))] {
            let waits = waits(status, asked);
            assert_eq!(waits[..6], [0, 1, 2, 4, 8, 8]);
            assert!((110..=120).contains(&waits.iter().sum::<u64>()), "{waits:?}");
        }
        assert_eq!(waits(429, Some("Mon, 23 Nov 2026 17:00:50 GMT")), [50, 50]);
        assert_eq!(waits(503, Some("40.0")), [40, 40, 40]);
        assert_eq!(waits(500, None), [0, 1, 2]);
        assert!(waits(429, Some("99999999999999999999999")).is_empty() && waits(400, None).is_empty());
    }
}
