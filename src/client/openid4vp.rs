//! Asking phone wallets for credentials, and verifying what they answer.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{Check, Credential, presentation},
    dcql, json,
    limits::{DCQL_BYTES_MAX, WALLET_ASK_TTL_MAX_MS, WALLET_ASK_TTL_MS},
    query::{Expr, Query, SkillTerm},
    skill::{Level, SkillId},
    vocabulary::Vocabulary,
};
use serde_json::{Value, json};

use super::{
    Client, random,
    trust::{Examined, Verify},
    wallet::{File, source},
};
use crate::{
    api::{
        Error, Exit, Label, SkillRow, VerificationReport,
        openid4vp::{
            AddAsk, Ask, GetAsk, GetVerifierName, Outcome, Received, SettleAsk, SignRequestObject, Stated,
            Viewer, closed,
        },
    },
    clock::now,
    node::read_query,
    openid::{
        asking::{self, Response},
        link,
    },
    taxonomies,
    verify::{Asker, prefetch},
};

/// What is asked of a wallet.
#[derive(Clone, Debug)]
pub enum Wanted {
    /// Skills in the query language.
    Text(String),
    /// All of these, each at this level or above.
    Skills(Vec<SkillId>, Level),
    /// A DCQL query in JSON.
    Dcql(String),
}

/// A request that was checked, and has no link yet.
#[derive(Clone, Debug)]
pub struct Question {
    description: String,
    skills: Option<Query>,
    dcql: Value,
    /// Have the wallet encrypt its answer.
    pub encrypted: bool,
    /// How long it can be answered.
    pub valid_for_ms: u64,
    /// The web UI session that alone may read the outcome.
    #[doc(hidden)]
    pub session: Option<String>,
}

impl Question {
    /// Checks what is wanted, and writes it as a DCQL query.
    pub fn new(wanted: Wanted, vocabulary: &Vocabulary) -> Result<Self, Error> {
        let usage =
            |e: &dyn std::fmt::Display| Error::new(Exit::Usage, e.to_string(), "see `knack ask --help`");
        let of_skills = |query: Query, titles: &[&str]| {
            let query = asking::provable(&query)?;
            let (description, dcql) =
                (asking::describe(query.expr(), vocabulary), asking::dcql(&query, vocabulary, titles)?);
            Ok::<_, Error>((description, Some(query), dcql))
        };
        let (description, skills, dcql) = match wanted {
            Wanted::Text(text) => {
                // Read as typed first, so that an error points into what was typed.
                read_query(&text, vocabulary)?;
                let titles: Vec<&str> = text.split('"').skip(1).step_by(2).collect();
                of_skills(read_query(&format!("{text} match:claims"), vocabulary)?.query, &titles)?
            }
            Wanted::Skills(ids, least) => {
                let term = |id: SkillId| {
                    let min = if id.is_occupation() { Level::MIN } else { least };
                    Expr::Skill(SkillTerm { any_of: vec![id], min, max: Level::MAX })
                };
                of_skills(
                    Query::new(Expr::And(ids.into_iter().map(term).collect())).map_err(|e| usage(&e))?,
                    &[],
                )?
            }
            Wanted::Dcql(text) => {
                let query = dcql::Query::parse(&text).map_err(|e| usage(&e))?;
                if query.credentials().iter().any(|part| !part.holder_binding()) {
                    return Err(usage(&"the query waives holder binding, so anybody could send a copy"));
                }
                let parts: Vec<&str> = query.credentials().iter().map(|part| part.id()).collect();
                (parts.join(", "), None, json::parse(&text, DCQL_BYTES_MAX).map_err(|e| usage(&e))?)
            }
        };
        Ok(Question {
            description,
            skills,
            dcql,
            encrypted: false,
            valid_for_ms: WALLET_ASK_TTL_MS,
            session: None,
        })
    }
}

/// The home's presentation requests.
#[derive(Clone, Copy, Debug)]
pub struct Asks<'a> {
    client: &'a Client,
}

impl Client {
    /// Asking phone wallets for credentials. They answer to `knack node serve wallets`.
    pub fn asks(&self) -> Asks<'_> {
        Asks { client: self }
    }
}

#[knackmesh_macros::boxed]
impl Asks<'_> {
    /// Opens a request at the wallet server whose origin is `url`.
    pub async fn open(&self, question: Question, url: &str) -> Result<Ask, Error> {
        if question.valid_for_ms > WALLET_ASK_TTL_MAX_MS {
            let message =
                format!("a request is valid for at most {} days", WALLET_ASK_TTL_MAX_MS / 86_400_000);
            return Err(Error::new(Exit::Usage, message, "choose a shorter time"));
        }
        let ask = Ask {
            id: link::token(random::<16>()?),
            url: url.to_owned(),
            verifier: self.client.call(GetVerifierName {}).await?,
            description: question.description,
            skills: question.skills,
            dcql: question.dcql,
            nonce: link::token(random::<24>()?),
            encryption: question.encrypted.then(random).transpose()?,
            expires: now().plus_ms(question.valid_for_ms),
            session: question.session,
            refused: None,
            outcome: None,
            viewer: None,
        };
        self.client.call(AddAsk { ask: ask.clone() }).await?;
        Ok(ask)
    }

    /// A request, with its outcome once a wallet has answered.
    pub async fn get(&self, id: &str) -> Result<Option<Ask>, Error> {
        self.client.call(GetAsk { id: id.to_owned() }).await
    }

    /// A request that can still be answered.
    #[doc(hidden)]
    pub async fn get_open(&self, id: &str) -> Result<Ask, Error> {
        let ask = self.get(id).await?.ok_or_else(|| closed("is unknown"))?;
        ask.check_open(now()).map(|()| ask)
    }

    #[doc(hidden)]
    pub async fn request_object(&self, ask: &Ask, browser: Option<&str>) -> Result<String, Error> {
        self.client.call(SignRequestObject { claims: asking::request_object(ask, browser, now()) }).await
    }

    /// Verifies presentations that were made for `audience`, and ends the request. Returns the response code for the holder's browser.
    ///
    /// # Errors
    /// [`Exit::NotVerified`] when a presentation is not by its holder for this request, which stays open then.
    #[doc(hidden)]
    pub async fn settle(
        &self,
        ask: &Ask,
        audience: &str,
        response: Response,
    ) -> Result<Option<String>, Error> {
        let (mut presentations, mut counted, mut seen) = (Vec::new(), Vec::new(), BTreeSet::new());
        for (part, text) in response.presentations {
            let (received, credentials) = self.examine(ask, audience, text).await?;
            // One credential may come for several parts of the query.
            let shown = credentials.iter().map(|one| (one.id(), json!(one.statements()).to_string()));
            let is_new = seen.insert(Vec::from_iter(shown));
            // A presentation whose credentials all verify fails only for what the home requires besides: a log proof.
            let report = &received.report;
            for (row, credential) in
                report.credentials.iter().zip(credentials).filter(|_| report.passed || !report.verified)
            {
                if row.verified
                    && row.trusted_issuer != Check::Fail
                    && !row.labels.contains(&Label::ClaimedOnly)
                {
                    counted.push((part.clone(), credential, row.recognised));
                }
            }
            presentations.extend(is_new.then_some(received));
        }
        let (home, asked) = (self.client.home()?.clone(), ask.clone());
        let judged = crate::system::spawn_blocking(move || {
            let vocabulary = taxonomies::vocabulary(&home);
            [false, true].map(|only_recognised| {
                let counted = counted.iter().filter(|(_, _, recognised)| *recognised || !only_recognised);
                let counted: Vec<_> =
                    counted.map(|(part, credential, _)| (part.as_str(), credential)).collect();
                !counted.is_empty() && asking::is_met(&asked, &counted, &vocabulary)
            })
        });
        let [meets, recognised] =
            judged.await.map_err(|e| Error::new(Exit::Failed, e.to_string(), "report this"))?;
        let outcome = Outcome { at: now(), declined: response.declined, meets, recognised, presentations };
        let code = link::token(random::<16>()?);
        let viewer = response.browser.map(|browser| Viewer { browser, response_code: link::digest(&code) });
        let code = viewer.is_some().then_some(code);
        self.client.call(SettleAsk { id: ask.id.clone(), outcome, viewer }).await?;
        Ok(code)
    }

    async fn examine(
        &self,
        ask: &Ask,
        audience: &str,
        text: String,
    ) -> Result<(Received, Vec<Credential>), Error> {
        let refuse = |why: String| Error::new(Exit::NotVerified, why, "present it again");
        let credentials = presentation::credentials(&text).map_err(|e| refuse(e.to_string()))?;
        // A copy from an earlier request must not hide a revocation. It counts only if the issuer cannot be reached.
        let fetcher = source::fetcher(Some(self.client.home()?), false)?;
        self.client.release().await;
        prefetch(&credentials, 0, &Asker::new(&fetcher, &|_| {})).await;
        let options = Verify { binding: Some((ask.nonce.clone(), audience.to_owned())), ..Verify::default() };
        let mut verified =
            self.client.trust().verify(vec![File::new("the presentation", text)], options).await?;
        let Some(Examined::Report { report: VerificationReport::Presentation(report), .. }) =
            verified.documents.pop()
        else {
            return Err(refuse("it is not a presentation".to_owned()));
        };
        if [report.presentation.signature, report.presentation.binding] != [Check::Pass; 2] {
            return Err(refuse(report.presentation.reason.map(|why| why.reason).unwrap_or_default()));
        }
        if !report
            .credentials
            .iter()
            .map(|row| row.id.clone())
            .eq(credentials.iter().map(|one| one.id().to_string()))
        {
            return Err(refuse("its credentials cannot be read".to_owned()));
        }
        let stated = |credential: &Credential| Stated {
            issuer_name: credential.issuer_name(),
            skills: SkillRow::of(credential),
            claims: ask.skills.is_none().then(|| credential.statements().clone()),
        };
        Ok((Received { report: *report, stated: credentials.iter().map(stated).collect() }, credentials))
    }
}
