//! The owner's optional language model, over the Chat Completions API that OpenAI defined. Blocks.

use std::{
    io::Read,
    sync::{
        OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use knackmesh_protocol::{
    limits::{MODEL_REQUESTS_MAX, MODEL_TIME_MAX_MS, MODEL_WAIT_MAX_MS},
    text::shown,
};
use serde_json::{Value, json};

use crate::{
    fetch::{FetchConfig, OwnServer, Reply},
    home::Home,
};

/// The variable with the API key, if `model.key_file` is not set.
const KEY_VARIABLE: &str = "KNACK_MODEL_KEY";
const KEY_BYTES_MAX: u64 = 4096;
/// Repetitions of a request after a rate limit or a server's fault.
const RETRIES: u32 = 3;
const FIRST_BACKOFF: Duration = Duration::from_millis(500);
/// Some models think aloud first.
const ANSWER_TOKENS: usize = 4096;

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
}

struct Key(Option<String>);

impl std::fmt::Debug for Key {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Key")
    }
}

impl Model {
    /// The model that a home's settings name. Faulty settings give a model that says so at each request.
    pub fn of(home: &Home) -> Option<Model> {
        let settings = home.model_settings().ok().filter(|_| !crate::system::IS_BROWSER)?;
        let url = format!("{}/chat/completions", settings.url?.trim().trim_end_matches('/'));
        let open = || {
            settings.name.as_ref().ok_or("`model.name` is not set")?;
            let config = FetchConfig::from(&home.config().map_err(|e| e.to_string())?.fetch);
            let (time, cache) = (Duration::from_millis(MODEL_TIME_MAX_MS), home.cache().join("model"));
            let server =
                OwnServer::new(&url, &config, time, cache).map_err(|e| format!("`model.url`: {e}"))?;
            Ok((server, Key::read(settings.key_file.as_deref())?))
        };
        Some(Model {
            server: open(),
            name: shown(settings.name.as_deref().unwrap_or("without a name")),
            has_vision: settings.vision,
            requests: AtomicUsize::new(0),
            outage: OnceLock::new(),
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
        let plain = json!({ "model": self.name, "messages": messages });
        let mut full = plain.clone();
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
        let answer = self.admit().and_then(|()| {
            let reply = send(server, key, &request)?;
            // Reasoning models refuse a temperature, and some servers a schema.
            let is_refused = matches!(reply.status, 400 | 422);
            content(&if is_refused { send(server, key, &plain.to_string())? } else { reply }, key)
        });
        if let Err(ModelError::Unavailable(why)) = &answer {
            self.outage.get_or_init(|| why.clone());
        }
        let text = answer?;
        let value = read(&text)
            .ok_or_else(|| ModelError::Failed("its answer is not the JSON that was asked for".to_owned()))?;
        server.keep(request.as_bytes(), text.into_bytes());
        Ok(value)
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
    fn read(file: Option<&std::path::Path>) -> Result<Key, String> {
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
            "" => Ok(Key(None)),
            key if key.bytes().all(|byte| byte.is_ascii_graphic()) => Ok(Key(Some(key.to_owned()))),
            _ => Err("the API key is not one line of printable ASCII".to_owned()),
        }
    }
}

/// Sends a request, and repeats it after the wait that the server asks for, or else with exponential backoff.
fn send(server: &OwnServer, key: &Key, body: &str) -> Result<Reply, ModelError> {
    let mut headers = vec![("content-type", "application/json".to_owned())];
    headers.extend(key.0.as_ref().map(|key| ("authorization", format!("Bearer {key}"))));
    let (mut attempt, mut patience) = (0, Duration::from_millis(MODEL_WAIT_MAX_MS));
    loop {
        let reply =
            server.post(&headers, body.as_bytes()).map_err(|e| ModelError::Unavailable(e.to_string()))?;
        let is_passing = matches!(reply.status, 408 | 409 | 429 | 500..) && !is_out_of_quota(&reply);
        let asked = reply.retry_after.as_deref().and_then(|text| text.trim().parse().ok());
        let jitter = Duration::from_millis(u64::from(getrandom::u32().unwrap_or_default() % 250));
        let wait = asked.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
        let wait = wait.unwrap_or(FIRST_BACKOFF * (1 << attempt) + jitter);
        if !is_passing || attempt == RETRIES || wait > patience {
            return Ok(reply);
        }
        std::thread::sleep(wait);
        (attempt, patience) = (attempt + 1, patience - wait);
    }
}

fn is_out_of_quota(reply: &Reply) -> bool {
    let body: Value = serde_json::from_slice(&reply.body).unwrap_or_default();
    ["type", "code"].iter().any(|member| body["error"][member] == "insufficient_quota")
}

fn content(reply: &Reply, key: &Key) -> Result<String, ModelError> {
    let body: Value = serde_json::from_slice(&reply.body).unwrap_or_default();
    let said =
        [&body["error"]["message"], &body["error"], &body["message"]].into_iter().find_map(Value::as_str);
    let said = said.map(|text| key.0.as_ref().map_or(text.to_owned(), |key| text.replace(key, "…")));
    let failure = |what: &str| {
        let said = said.as_ref().map(|text| format!(": {}", shown(text))).unwrap_or_default();
        format!("{what} (HTTP {}{said})", reply.status)
    };
    let unavailable = |what| Err(ModelError::Unavailable(failure(what)));
    let choice = &body["choices"][0];
    match (reply.status, choice["message"]["content"].as_str(), choice["finish_reason"].as_str()) {
        (200, _, Some("length")) => Err(ModelError::Failed("its answer was cut off".to_owned())),
        (200, Some(text), _) => Ok(text.to_owned()),
        (200, None, Some(_)) => Err(ModelError::Failed("it declined to answer".to_owned())),
        (200..=399, ..) => {
            unavailable("the server does not answer as the Chat Completions API does; check `model.url`")
        }
        (401 | 403, ..) => unavailable("the API key is missing or was refused"),
        (404 | 405, ..) => {
            unavailable("the server has no such model or path; check `model.name` and `model.url`")
        }
        (402, ..) => unavailable("the account's quota is used up"),
        (429, ..) if is_out_of_quota(reply) => unavailable("the account's quota is used up"),
        (429, ..) => unavailable("the rate limit is exceeded"),
        (502..=504, ..) => unavailable("the server is unavailable"),
        _ => Err(ModelError::Failed(failure("the request failed"))),
    }
}
