//! Policies (C2SP tlog-policy): whose cosignatures count for a verifier, and how many it takes.

use std::{fmt, str::FromStr};

use super::{LogError, Note, VerifierKey};
use crate::{
    limits::{CLOCK_SKEW_MAX_MS, LOG_POLICY_BYTES_MAX, LOG_POLICY_NAMES_MAX},
    time::Timestamp,
};

/// Whose cosignatures count, and how many it takes. By default none are wanted, and the log's own word is enough.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    logs: Vec<VerifierKey>,
    /// Cosigners and groups, in the order in which they are defined. A group names earlier ones only.
    members: Vec<Member>,
    /// Which of them must have signed; none where the log's word is enough.
    quorum: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Member {
    name: String,
    what: What,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum What {
    Cosigner {
        key: VerifierKey,
        url: Option<String>,
    },
    /// So many of these.
    Group {
        least: usize,
        of: Vec<usize>,
    },
}

/// Who of a policy cosigned a state of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cosigned {
    /// How many did.
    pub cosigners: usize,
    /// Of how many.
    pub of: usize,
    /// Whether it is enough.
    pub is_enough: bool,
    /// The instant by which enough had: nobody can set it back who has not as many of them in hand.
    pub by: Option<Timestamp>,
}

impl Policy {
    /// Any `least` of these cosigners, each with the URL at which it is asked.
    ///
    /// # Errors
    /// When the policy would be none: too few of them, or one twice.
    pub fn any_of(least: usize, cosigners: &[(VerifierKey, Option<String>)]) -> Result<Self, LogError> {
        let mut text = String::new();
        for (key, url) in cosigners {
            text += &format!("witness {} {key} {}\n", key.name(), url.as_deref().unwrap_or_default());
        }
        let names: Vec<&str> = cosigners.iter().map(|(key, _)| key.name()).collect();
        match names.as_slice() {
            [] if least <= 1 => text += "quorum none\n",
            names => text += &format!("group enough {least} {}\nquorum enough\n", names.join(" ")),
        }
        text.parse()
    }

    /// The cosigners, with the URL at which each is asked.
    pub fn cosigners(&self) -> impl Iterator<Item = (&VerifierKey, Option<&str>)> {
        self.members.iter().filter_map(|member| match &member.what {
            What::Cosigner { key, url } => Some((key, url.as_deref())),
            What::Group { .. } => None,
        })
    }

    /// Whether a verifier with this policy takes proofs of `log`: where it names logs, it takes no other.
    pub fn takes(&self, log: &VerifierKey) -> bool {
        self.logs.is_empty() || self.logs.contains(log)
    }

    /// Who cosigned a checkpoint, as of `now`. A signature that does not verify, or is of the future, does not count.
    pub fn judge(&self, checkpoint: &Note, now: Timestamp) -> Cosigned {
        self.judge_since(checkpoint, Timestamp::EPOCH, now)
    }

    /// The same, where what was signed before `since` does not count either.
    pub fn judge_since(&self, checkpoint: &Note, since: Timestamp, now: Timestamp) -> Cosigned {
        let latest = now.plus_ms(CLOCK_SKEW_MAX_MS);
        let mut times: Vec<Option<Timestamp>> = Vec::new();
        let (mut cosigners, mut of) = (0, 0);
        for member in &self.members {
            times.push(match &member.what {
                What::Cosigner { key, .. } => {
                    let at =
                        checkpoint.cosigned_by(key).ok().flatten().filter(|at| (since..=latest).contains(at));
                    (cosigners, of) = (cosigners + usize::from(at.is_some()), of + 1);
                    at
                }
                What::Group { least, of } => {
                    let mut signed: Vec<Timestamp> = of.iter().filter_map(|at| times[*at]).collect();
                    signed.sort_unstable();
                    signed.get(least - 1).copied()
                }
            });
        }
        let by = self.quorum.and_then(|at| times[at]);
        Cosigned { cosigners, of, is_enough: self.quorum.is_none() || by.is_some(), by }
    }
}

impl FromStr for Policy {
    type Err = LogError;

    fn from_str(text: &str) -> Result<Self, LogError> {
        if text.len() > LOG_POLICY_BYTES_MAX {
            return Err(LogError::TooLong(LOG_POLICY_BYTES_MAX));
        }
        let mut read = Reader { logs: Vec::new(), members: Vec::new(), grouped: Vec::new(), quorum: None };
        for line in text.lines() {
            let words: Vec<&str> = line.split([' ', '\t']).filter(|word| !word.is_empty()).collect();
            match words.as_slice() {
                [] => {}
                [first, ..] if first.starts_with('#') => {}
                words => read.line(words)?,
            }
        }
        let quorum = read.quorum.ok_or(LogError::Malformed("the policy has no line `quorum`"))?;
        Ok(Policy { logs: read.logs, members: read.members, quorum })
    }
}

/// What was read of a policy so far.
struct Reader {
    logs: Vec<VerifierKey>,
    members: Vec<Member>,
    /// Who is in a group already.
    grouped: Vec<usize>,
    quorum: Option<Option<usize>>,
}

impl Reader {
    fn line(&mut self, words: &[&str]) -> Result<(), LogError> {
        match words {
            ["log", key] | ["log", key, _] => {
                let key: VerifierKey = key.parse()?;
                if key.is_cosigner() || self.logs.iter().any(|log| log.key() == key.key()) {
                    return Err(LogError::Malformed("the policy names a log twice, or a cosigner as a log"));
                }
                self.logs.push(key);
                Ok(())
            }
            ["witness", name, key] => self.cosigner(name, key, None),
            ["witness", name, key, url] => self.cosigner(name, key, Some((*url).to_owned())),
            ["group", name, least, of @ ..] if !of.is_empty() => self.group(name, least, of),
            ["quorum", name] if self.quorum.is_none() => {
                self.quorum = Some(if *name == "none" { None } else { Some(self.named(name)?) });
                Ok(())
            }
            _ => Err(LogError::Malformed(
                "a line of the policy begins with log, witness, group or quorum, and has what belongs to it",
            )),
        }
    }

    fn cosigner(&mut self, name: &str, key: &str, url: Option<String>) -> Result<(), LogError> {
        let key: VerifierKey = key.parse()?;
        let is_known = self.members.iter().any(
            |member| matches!(&member.what, What::Cosigner { key: other, .. } if other.key() == key.key()),
        );
        if !key.is_cosigner() || is_known {
            return Err(LogError::Malformed("the policy names a cosigner twice, or a log as a cosigner"));
        }
        self.define(name, What::Cosigner { key, url })
    }

    fn group(&mut self, name: &str, least: &str, of: &[&str]) -> Result<(), LogError> {
        let of = of.iter().map(|name| self.named(name)).collect::<Result<Vec<usize>, _>>()?;
        for member in &of {
            if self.grouped.contains(member) {
                return Err(LogError::Malformed("somebody is in the policy's groups twice"));
            }
            self.grouped.push(*member);
        }
        let least = match least {
            "all" => Some(of.len()),
            "any" => Some(1),
            number => super::decimal(number).and_then(|number| usize::try_from(number).ok()),
        };
        match least.filter(|least| (1..=of.len()).contains(least)) {
            Some(least) => self.define(name, What::Group { least, of }),
            None => Err(LogError::Malformed(
                "a group wants at least one of its members, and not more than it has",
            )),
        }
    }

    fn define(&mut self, name: &str, what: What) -> Result<(), LogError> {
        if name == "none" || self.named(name).is_ok() || self.members.len() == LOG_POLICY_NAMES_MAX {
            return Err(LogError::Malformed("the policy defines a name twice, or too many"));
        }
        self.members.push(Member { name: name.to_owned(), what });
        Ok(())
    }

    fn named(&self, name: &str) -> Result<usize, LogError> {
        let at = self.members.iter().position(|member| member.name == name);
        at.ok_or(LogError::Malformed("the policy names somebody who is not defined above"))
    }
}

impl fmt::Display for Policy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.logs.iter().try_for_each(|log| writeln!(f, "log {log}"))?;
        for Member { name, what } in &self.members {
            match what {
                What::Cosigner { key, url: Some(url) } => writeln!(f, "witness {name} {key} {url}")?,
                What::Cosigner { key, url: None } => writeln!(f, "witness {name} {key}")?,
                What::Group { least, of } => {
                    let of: Vec<&str> = of.iter().map(|at| self.members[*at].name.as_str()).collect();
                    writeln!(f, "group {name} {least} {}", of.join(" "))?;
                }
            }
        }
        writeln!(f, "quorum {}", self.quorum.map_or("none", |at| self.members[at].name.as_str()))
    }
}
