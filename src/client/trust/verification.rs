//! Verifying credentials, badges, learner records and presentations, with a home or without one.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    credential::{Known, import::Form},
    did::Origin,
    limits::STATUS_AGE_DEFAULT_MS,
};

use super::{Examined, Trust, VerifyReport};
use crate::{
    api::{
        Error, Exit, TrustRow,
        hub::ListFollowedSuccessions,
        tlog::{ListDisavowals, NoteCheckpoint},
        trust::anchors::AnchorRow,
    },
    clock::now,
    home::HomeError,
    partial::Partial,
    verify::{Asker, Examination, Logs, Question, Wanted, listed, prefetch, shared_in, trust_list},
    wallet::{
        File,
        source::{self, Source},
    },
};

/// The options of a verification. By default, keys and status lists are fetched from those who publish them.
#[derive(Clone, Debug)]
pub struct Verify {
    /// Ask nobody: use cached copies, whatever their age.
    pub offline: bool,
    /// The oldest status that counts, in milliseconds; 24 hours by default.
    pub status_age_max_ms: u64,
    /// The issuers to recognise instead of those on the home's list and under its anchors: a signed trust list, or its entries as JSON.
    pub trust_list: Option<File>,
    /// Status lists that came with the credentials.
    pub status_lists: Vec<File>,
    /// The challenge and the domain that a presentation must be made for. With them, only a presentation is verified.
    pub binding: Option<(String, String)>,
    /// The domain that must confirm that every issuer is its own.
    pub organisation: Option<Origin>,
    /// The witnesses that count instead of the home's, in the C2SP tlog-policy format.
    pub witness_policy: Option<File>,
    /// Inclusion proofs, whatever their files are called.
    pub proofs: Vec<File>,
    /// Key-compromise notices of logs, besides those that the home has heard of.
    pub disavowals: Vec<File>,
    /// The issuers whose credentials need an inclusion proof.
    pub logged: Vec<Wanted>,
}

impl Default for Verify {
    fn default() -> Self {
        Verify {
            offline: false,
            status_age_max_ms: STATUS_AGE_DEFAULT_MS,
            trust_list: None,
            status_lists: Vec::new(),
            binding: None,
            organisation: None,
            witness_policy: None,
            proofs: Vec::new(),
            disavowals: Vec::new(),
            logged: Vec::new(),
        }
    }
}

/// Verifies files as [`Trust::verify`] does, without a home: nothing is cached, and only [`Verify::trust_list`] recognises issuers.
///
/// # Errors
/// As [`Trust::verify`].
pub async fn verify(files: Vec<File>, mut options: Verify) -> Result<VerifyReport, Error> {
    let sources = options.take_proofs(files);
    examine(None, &sources, &options, &|_| {}).await
}

#[knackmesh_macros::boxed]
impl Trust<'_> {
    /// Verifies every credential, badge, learner record and presentation in the files, as one bundle.
    ///
    /// Files named `*.tlog-proof` are inclusion proofs for the others. Issuers who are asked learn that somebody verifies. A home
    /// that is not set up is not needed; [`verify`] needs no client either.
    ///
    /// # Errors
    /// When there is no file, a single one holds nothing to verify, or a file of the options is invalid. A credential that fails
    /// its checks is no error: see [`VerifyReport::is_verified`].
    pub async fn verify(&self, files: Vec<File>, mut options: Verify) -> Result<VerifyReport, Error> {
        let sources = options.take_proofs(files);
        examine(self.of_existing_home(), &sources, &options, &|_| {}).await
    }

    /// The same of a path or a URL. Unless proofs are given, those that lie beside the file count.
    #[doc(hidden)]
    pub async fn verify_location(
        &self,
        location: &str,
        mut options: Verify,
        on_ask: &(dyn Fn(&Question<'_>) + Sync),
    ) -> Result<VerifyReport, Error> {
        let beside = source::proof_beside(location);
        if options.proofs.is_empty() && beside.is_file() {
            options.proofs.push(File::read(beside)?);
        }
        examine(self.of_existing_home(), &[Source::Location(location.to_owned())], &options, on_ask).await
    }

    fn of_existing_home(&self) -> Option<Self> {
        let home = self.client.home().ok()?;
        (!matches!(home.keys(), Err(HomeError::Missing(_)))).then_some(*self)
    }

    /// Has the home remember the states of logs that came along, and says which logs have shown others.
    async fn remember(&self, logs: &Logs, documents: &mut [Examined]) {
        for document in documents {
            let Examined::Report { report, .. } = document else { continue };
            for row in report.rows_mut().filter_map(|row| row.log.as_mut()) {
                let Some(state) = logs.state_of(&row.key) else { continue };
                let seen = NoteCheckpoint { log: row.key.clone(), state };
                // A home that cannot be written to remembers nothing, and the verification stands.
                if let Some(forked) = self.client.call(seen).await.or_log("a log's earlier states") {
                    row.forked = forked;
                }
            }
        }
    }
}

impl Verify {
    /// Adds the proofs among `files` to its own, and returns the other files.
    fn take_proofs(&mut self, files: Vec<File>) -> Vec<Source> {
        let (proofs, files): (Vec<File>, Vec<File>) =
            files.into_iter().partition(|file| source::is_proof(&file.name));
        self.proofs.extend(proofs);
        files.into_iter().map(Source::File).collect()
    }

    /// What the verifier wants of logs and knows of them, by these options and by its home.
    async fn logs(&self, home: Option<Trust<'_>>) -> Result<Logs, Error> {
        let mut logs = Logs::of(Vec::new());
        if let Some(file) = &self.witness_policy {
            logs.policy = file.policy()?;
        } else if let Some(home) = home
            && let Some(stored) = home.witness_policy().await?
        {
            logs = stored.logs()?;
        }
        logs.proofs = self.proofs.iter().map(File::proofs).collect::<Result<Vec<_>, _>>()?.concat();
        logs.disavowals = self.disavowals.iter().map(File::disavowal).collect::<Result<_, _>>()?;
        logs.wanted = self.logged.iter().fold(logs.wanted, |all, one| match (all, one) {
            (Wanted::Of(all), Wanted::Of(one)) => Wanted::Of([all, one.clone()].concat()),
            _ => Wanted::All,
        });
        if let Some(home) = home.filter(|_| !logs.proofs.is_empty()) {
            let known = home.client.call(ListDisavowals(logs.states())).await?;
            logs.learn(&known);
        }
        Ok(logs)
    }
}

async fn examine(
    home: Option<Trust<'_>>,
    sources: &[Source],
    options: &Verify,
    on_ask: &(dyn Fn(&Question<'_>) + Sync),
) -> Result<VerifyReport, Error> {
    if sources.is_empty() {
        return Err(Error::new(
            Exit::Usage,
            "there is no file to verify",
            "give a credential or a presentation",
        ));
    }
    let folder = home.map(|home| home.client.home()).transpose()?;
    let fetcher = match home.filter(|_| !options.offline && options.trust_list.is_none()) {
        Some(home) => {
            let fetcher = home.client.wallet().status_fetcher().await?;
            home.client.release().await;
            fetcher
        }
        None => source::fetcher(folder, options.offline)?,
    };
    let asker = Asker::new(&fetcher, on_ask);
    let now = now();
    let (mut parts, mut passed_over, mut is_single) = (Vec::new(), Vec::new(), sources.len() == 1);
    for source in sources {
        match source.open_all(&asker).await {
            Ok(found) => {
                passed_over.extend(found.passed_over);
                for part in found.parts {
                    is_single &= part.place.is_none();
                    let file = part.name(source.name());
                    let opened = part.opened.map_err(|e| source::refusal(&file, &e));
                    parts.push((file, opened));
                }
            }
            Err(error) if is_single => return Err(error),
            Err(error) => parts.push((source.name().to_owned(), Err(error))),
        }
    }
    let rows: Vec<TrustRow> = match (&options.trust_list, home) {
        (Some(file), _) => trust_list(&file.text()?, now, &asker).await?,
        (None, Some(home)) => home.list().await?.entries,
        (None, None) => Vec::new(),
    };
    let anchors = match home.filter(|_| options.trust_list.is_none()) {
        Some(home) => AnchorRow::anchors(&home.anchors().await?)?,
        None => Vec::new(),
    };
    let replaced =
        match home.filter(|_| options.trust_list.is_none() && rows.iter().any(|row| row.distrusted)) {
            Some(home) => home.client.call(ListFollowedSuccessions {}).await?,
            None => Vec::new(),
        };
    let trust = listed(rows.clone())?.with_anchors(anchors);
    let named = |file: &File| Ok((file.name.clone(), file.text()?));
    let status_lists = options.status_lists.iter().map(named).collect::<Result<Vec<_>, Error>>()?;
    let (nothing, logs) = (Known::new(), options.logs(home).await?);
    let examination = Examination {
        now,
        trust: &trust,
        known: &nothing,
        status_age_max_ms: options.status_age_max_ms,
        status_lists: &status_lists,
        expected: options.binding.as_ref().map(|(challenge, domain)| (challenge.as_str(), domain.as_str())),
        organisation: options.organisation.as_ref(),
        logs: Some(&logs),
    };
    let (mut documents, mut share) = (Vec::new(), None);
    for (file, opened) in parts {
        let examined = match opened {
            Ok(opened) => {
                let mut known = match (&opened.form, home) {
                    (Form::Credential(credential), Some(home)) => home.own_knowledge(credential).await?,
                    _ => Known::new(),
                };
                if let Some(home) = home {
                    // Issuers may be slow to answer, and others must not wait for the home meanwhile.
                    home.client.release().await;
                }
                if let Some(credentials) = shared_in(&opened).filter(|_| is_single) {
                    // Whoever checks a link wants today's answer, as its page gives it, and not that of the cache.
                    if home.is_some() && !options.offline {
                        prefetch(&credentials, 0, &asker).await;
                    }
                    let (report, learnt) = examination.share(&opened.text, &[], &asker).await;
                    let is_shown = report.own_words.is_some() || matches!(opened.form, Form::Credential(_));
                    (share, known) = (is_shown.then_some(report), learnt);
                }
                Examination { known: &known, ..examination }.examine(&opened, &asker).await
            }
            Err(error) => Err(error),
        };
        documents.push(match examined {
            Ok(mut report) => {
                let issuers: BTreeSet<String> = report.rows().map(|row| row.issuer.clone()).collect();
                let on_them = rows.iter().filter(|row| issuers.contains(row.issuer.as_str()));
                report.sources_mut().trust = on_them.cloned().collect();
                report.reject_replaced(|issuer| replaced.iter().any(|one| one.old.as_str() == issuer));
                Examined::Report { file, report }
            }
            Err(error) if is_single => return Err(error),
            Err(error) => Examined::Refused { file, error },
        });
    }
    if let Some(home) = home {
        home.remember(&logs, &mut documents).await;
    }
    let mut report = VerifyReport::new(documents, passed_over, is_single);
    report.share = share;
    Ok(report)
}
