//! Asking cosigners: through the home's node, or over HTTP as C2SP tlog-witness has it.

use std::{str::FromStr, time::Duration};

use futures::future::join_all;
use knackmesh_protocol::{
    id::NodeId,
    limits::MESSAGE_BYTES_MAX,
    log::{
        Policy, SignedCheckpoint, Tree, VerifierKey,
        call::{Answer, CALL_PATH, COSIGN_PATH, Call},
        cosigning::Submission,
    },
    text::{counted, shown},
    wire,
};

use super::{Observer, Progress, entries::Entries};
use crate::{
    Client,
    api::{Code, Error, LogState, tlog::AskWitness},
    fetch::Fetcher,
    home::Home,
    inconsistent, network,
    wallet::source,
};

/// How long a node is left alone that says that it is busy: a long copy uses up its budget.
const PAUSE: Duration = Duration::from_secs(2);

/// Where a cosigner is asked.
pub enum Place {
    /// Below a URL.
    Web(String),
    /// At its node, and where that listens if this is known.
    Node(NodeId, Option<String>),
}

impl FromStr for Place {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.chars().any(|c| c.is_whitespace() || c.is_control()) {
            return Err("the address has a space in it");
        }
        if text.starts_with("http") {
            return Ok(Place::Web(text.trim_end_matches('/').to_owned()));
        }
        let (node, address) = match text.rsplit_once("/p2p/") {
            Some((_, node)) if network::audience(text).is_some() => (node, Some(text.to_owned())),
            _ => (text, None),
        };
        let wrong = "after the @, give an https URL, a peer id, or an address that `knack invite` printed";
        Ok(Place::Node(node.parse().map_err(|_| wrong)?, address))
    }
}

/// One who cosigns the home's log.
pub(super) struct Cosigner {
    key: VerifierKey,
    place: Place,
    /// Its name, to be printed.
    pub name: String,
}

/// All of them.
pub(super) struct Cosigners {
    fetcher: Fetcher,
    node: Client,
    all: Vec<Cosigner>,
    pub log: VerifierKey,
    pub policy: Policy,
}

/// What they answered.
#[derive(Default)]
pub(super) struct Collected {
    /// The lines of their signatures.
    pub lines: String,
    /// Who signed.
    pub signed: Vec<String>,
    /// Who knows of more entries than this home, in words.
    pub ahead: Vec<String>,
}

enum Said {
    Signed(String),
    Ahead(u64),
    Refused(String),
}

#[knackmesh_macros::boxed]
impl Cosigners {
    pub fn new(home: &Home, state: &LogState) -> Result<Self, Error> {
        let log = state.key.parse().map_err(|_| inconsistent())?;
        let policy: Policy = state.policy.parse().map_err(|_| inconsistent())?;
        let cosigner = |(key, place): (&VerifierKey, Option<&str>)| {
            let place = place.map_or_else(|| format!("https://{}", key.name()).parse(), str::parse);
            Ok(Cosigner {
                key: key.clone(),
                place: place.map_err(|_| inconsistent())?,
                name: shown(key.name()),
            })
        };
        let all = policy.cosigners().map(cosigner).collect::<Result<_, Error>>()?;
        Ok(Cosigners {
            fetcher: source::fetcher(Some(home), false)?,
            node: Client::of_socket(home),
            all,
            log,
            policy,
        })
    }

    /// What one of them answers, or why nothing.
    pub async fn call(&self, cosigner: &Cosigner, call: Call) -> Result<Answer, String> {
        match &cosigner.place {
            Place::Web(url) => self.post(url, call).await,
            Place::Node(node, address) => {
                let asked = |call| AskWitness { node: node.clone(), address: address.clone(), call };
                let answer = self.ask_node(asked(call.clone())).await?;
                if !matches!(answer, Answer::Said { status: 429, .. }) {
                    return Ok(answer);
                }
                tokio::time::sleep(PAUSE).await;
                self.ask_node(asked(call)).await
            }
        }
    }

    /// What each of them answers.
    pub async fn call_all<'a>(&'a self, call: &Call) -> Vec<(&'a Cosigner, Result<Answer, String>)> {
        join_all(self.all.iter().map(async |cosigner| (cosigner, self.call(cosigner, call.clone()).await)))
            .await
    }

    async fn ask_node(&self, asked: AskWitness) -> Result<Answer, String> {
        self.node.call(asked).await.map_err(|error| match error.code == Code::NODE_STOPPED {
            true => "no node runs for this home; start one: `knack up`".to_owned(),
            false => format!("{}; {}", error.message, error.hint),
        })
    }

    async fn post(&self, url: &str, call: Call) -> Result<Answer, String> {
        let (path, kind, body) = match call {
            Call::Cosign(request) => (COSIGN_PATH, "text/plain; charset=utf-8", request.into_bytes()),
            call => (CALL_PATH, "application/cbor", wire::encode(&call)),
        };
        let answer =
            self.fetcher.post(&format!("{url}{path}"), vec![("content-type", kind.to_owned())], body).await;
        match answer.map_err(|e| e.to_string())? {
            (200, body) if path == CALL_PATH => {
                wire::decode(&body, MESSAGE_BYTES_MAX).map_err(|e| shown(&e.to_string()))
            }
            (status, body) => Ok(Answer::Said { status, body: String::from_utf8_lossy(&body).into_owned() }),
        }
    }

    /// Hands those of `signed` who keep a copy what it lacks; who has all of `entries` then.
    pub async fn fill_copies(
        &self,
        signed: &[String],
        entries: &Entries,
        progress: &Observer<'_>,
    ) -> Vec<String> {
        let fill = async |cosigner: &Cosigner| {
            // Cosigners of other makers keep no copies, and do not know the question.
            let held = self.call(cosigner, Call::Held(self.log.to_string())).await;
            let Ok(Answer::Held { copied: Some(mut copied), .. }) = held else { return None };
            while copied != entries.size() {
                let piece = entries.piece(copied)?;
                copied = piece.end();
                match self.call(cosigner, Call::Keep { log: self.log.to_string(), piece }).await {
                    Ok(Answer::Held { copied: has, .. }) if has == Some(copied) => {}
                    other => {
                        progress(Progress::Warning(format!(
                            "the mirror at {} is behind: {}",
                            cosigner.name,
                            why_not(other)
                        )));
                        return None;
                    }
                }
            }
            Some(cosigner.name.clone())
        };
        let filled = self.all.iter().filter(|cosigner| signed.contains(&cosigner.name)).map(fill);
        join_all(filled).await.into_iter().flatten().collect()
    }

    /// Asks all of them to sign `checkpoint`, of which `tree` is at least as large. They signed `old` entries last, as far as is known.
    pub async fn ask(
        &self,
        checkpoint: &SignedCheckpoint,
        old: u64,
        tree: &Tree,
        progress: &Observer<'_>,
    ) -> Collected {
        let mut only = checkpoint.clone();
        only.note = checkpoint.note.only(&self.log);
        progress(Progress::Asking);
        let answers =
            self.all.iter().map(async |cosigner| (cosigner, self.ask_one(cosigner, &only, old, tree).await));
        let answers = join_all(answers).await;
        progress(Progress::Asked);
        let mut collected = Collected::default();
        for (cosigner, answer) in answers {
            let name = cosigner.name.clone();
            match answer {
                Said::Signed(line) => {
                    collected.lines += &line;
                    collected.signed.push(name);
                }
                Said::Ahead(size) => collected.ahead.push(format!(
                    "{name} has signed a checkpoint of {}, and this home knows of {}",
                    counted(size, "entry"),
                    tree.size()
                )),
                Said::Refused(why) => progress(Progress::Warning(format!("{name} did not sign: {why}"))),
            }
        }
        collected
    }

    async fn ask_one(
        &self,
        cosigner: &Cosigner,
        checkpoint: &SignedCheckpoint,
        old: u64,
        tree: &Tree,
    ) -> Said {
        let (size, mut old) = (checkpoint.state().size, old);
        // The first answer says what it signed last, the second takes it from there; a third means that somebody else asks meanwhile.
        for _ in 0..3 {
            let Some(path) = tree.consistency(old, size) else { return Said::Ahead(old) };
            let request = Submission { old, path, checkpoint: checkpoint.clone() }.to_string();
            match self.call(cosigner, Call::Cosign(request)).await {
                Ok(Answer::Said { status: 200, body: lines }) => {
                    let mut note = checkpoint.note.clone();
                    let is_signed =
                        note.add(&lines).is_ok() && matches!(note.cosigned_by(&cosigner.key), Ok(Some(_)));
                    return match is_signed {
                        true => Said::Signed(note.lines_of(&cosigner.key)),
                        false => Said::Refused("its response has no valid signature of its own".to_owned()),
                    };
                }
                Ok(Answer::Said { status: 409, body: last }) => match last.trim().parse::<u64>() {
                    Ok(last) if last > size => return Said::Ahead(last),
                    Ok(last) if last != old => old = last,
                    _ => {
                        return Said::Refused(
                            "it has signed a different checkpoint of the same size".to_owned(),
                        );
                    }
                },
                Ok(Answer::Said { status: 422, .. }) => {
                    return Said::Refused(
                        "it has signed a checkpoint that this log is not consistent with".to_owned(),
                    );
                }
                other => return Said::Refused(why_not(other)),
            }
        }
        Said::Refused("it is signing other checkpoints of this log concurrently".to_owned())
    }
}

/// In words, why an answer is not the one that was asked for.
pub(super) fn why_not(answer: Result<Answer, String>) -> String {
    match answer {
        Ok(Answer::Said { status: 404, body }) if body.is_empty() => {
            "404: its server does not know this request".to_owned()
        }
        Ok(Answer::Said { status, body }) => format!("{status}: {}", shown(body.trim())),
        Ok(_) => "unexpected response".to_owned(),
        Err(why) => why,
    }
}
