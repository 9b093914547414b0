//! Importing credentials, badges and CVs.

use std::{
    path::PathBuf,
    sync::{Arc, OnceLock},
};

use knackmesh_protocol::{
    credential::{
        Credential,
        baked::{self, BakedError},
        cv::{CvFormat, Review},
        import::Form,
    },
    extraction::Merged,
    limits::STATUS_AGE_DEFAULT_MS,
    pickup::has_code,
    skill::SkillId,
    titles,
    vocabulary::{Vocabulary, licence},
};

use super::{
    ClaimOutcome, Claims, File, ImportOutcome, ImportReport, Imported, PassedOver, Wallet,
    draft::ProfileDraft,
    scans::{self, Scans},
    source::{self, Fetching},
    word_list::ListEdit,
};
use crate::{
    Connection,
    api::{
        Code, Error, Exit, ImportOrder, ImportedRow, ProfileOrder,
        method::Call,
        publication::{GetDeclined, GetOwnWords},
        tlog::{KeepLogProof, NoteCheckpoint},
        wallet::{DeclarePapers, ImportCredential, words::ReviewCv},
    },
    clock::now,
    drafting::Model,
    fetch::Fetcher,
    files::{
        Found, ocr,
        pieces::{Piece, pieces},
    },
    home::Home,
    openid::link::Link,
    socket, taxonomies,
    verify::Logs,
};

/// The options of an import. By default nobody is asked, and the profile does not change.
#[derive(Clone, Debug, Default)]
pub struct Import {
    /// Ask issuers for what a verification needs. They learn that somebody verifies.
    pub fetch: bool,
    /// The holder's e-mail address, for badges that are bound to one. It is compared, and not stored.
    pub email: Option<String>,
    /// Take the skills that a CV claims into the profile.
    pub claim_all: bool,
    /// With `claim_all`, also keep the CV's job title, keywords and words, by which confirmed employers can find the holder.
    /// Licences are then left for the holder to claim, as in the web UI.
    pub words: bool,
}

/// What happens during an import.
#[derive(Clone, Copy, Debug)]
pub enum Progress<'a> {
    /// So many of the files are done.
    Files {
        done: usize,
        of: usize,
    },
    Fetching(Fetching<'a>),
}

#[knackmesh_macros::boxed]
impl Wallet<'_> {
    /// Stores what is authentic and about the holder, each credential of a bundle by itself, and reads CVs for their skills.
    ///
    /// The proofs in files named `*.tlog-proof` are stored with their credentials. Nothing is published.
    ///
    /// # Errors
    /// When a file of proofs is damaged, or the home's settings cannot be read. A file that is refused is no error: see
    /// [`ImportReport::errors`].
    pub async fn import(&self, files: Vec<File>, options: Import) -> Result<ImportReport, Error> {
        let (proofs, files): (Vec<File>, Vec<File>) =
            files.into_iter().partition(|file| source::is_proof(&file.name));
        let mut importer = Importer::new(*self, options, &proofs, &|_| {})?;
        for file in files {
            importer.add(file).await;
        }
        Ok(importer.report)
    }

    /// The same of links and files on disk, which are read one at a time, with the proofs that lie beside them.
    #[doc(hidden)]
    pub async fn import_paths(
        &self,
        paths: Vec<PathBuf>,
        options: Import,
        on_progress: &(dyn Fn(Progress<'_>) + Sync),
    ) -> Result<ImportReport, Error> {
        let (mut proofs, paths): (Vec<PathBuf>, Vec<PathBuf>) =
            paths.into_iter().partition(|path| source::is_proof(path));
        let beside = paths.iter().map(source::proof_beside);
        let beside: Vec<PathBuf> = beside.filter(|path| path.is_file() && !proofs.contains(path)).collect();
        proofs.extend(beside);
        let proofs = proofs.iter().map(File::read).collect::<Result<Vec<_>, _>>()?;
        let mut importer = Importer::new(*self, options, &proofs, on_progress)?;
        for (done, path) in paths.iter().enumerate() {
            on_progress(Progress::Files { done, of: paths.len() });
            let link =
                path.to_str().filter(|text| text.starts_with("https://") || text.starts_with("http://"));
            // Whoever names a link has agreed that its server is asked.
            importer.fetcher = match (importer.fetcher.take(), link.is_some() || importer.options.fetch) {
                (None, true) => Some(source::fetcher(Some(self.client.home()?), false)?),
                (fetcher, may_fetch) => fetcher.filter(|_| may_fetch),
            };
            let file = match link {
                Some(link) => self.download(link).await,
                None => File::read(path),
            };
            match file {
                Ok(file) => importer.add(file).await,
                Err(reason) => {
                    importer
                        .report
                        .rows
                        .push(ImportOutcome::Refused { file: path.display().to_string(), reason });
                }
            }
        }
        Ok(importer.report)
    }
}

/// An import under way.
struct Importer<'a> {
    wallet: Wallet<'a>,
    options: Import,
    fetcher: Option<Fetcher>,
    logs: Logs,
    reader: Arc<Reader>,
    on_progress: &'a (dyn Fn(Progress<'_>) + Sync),
    report: ImportReport,
}

impl<'a> Importer<'a> {
    fn new(
        wallet: Wallet<'a>,
        options: Import,
        proofs: &[File],
        on_progress: &'a (dyn Fn(Progress<'_>) + Sync),
    ) -> Result<Self, Error> {
        let home = wallet.client.home()?;
        let fetcher = options.fetch.then(|| source::fetcher(Some(home), false)).transpose()?;
        let logs = Logs::of(proofs.iter().map(File::proofs).collect::<Result<Vec<_>, _>>()?.concat());
        let reader = Arc::new(Reader {
            home: home.clone(),
            socket: (!crate::system::is_browser()
                && !matches!(wallet.client.connection, Connection::Node(_)))
            .then(|| home.socket()),
            model: wallet.client.model(),
            vocabulary: OnceLock::new(),
        });
        Ok(Importer { wallet, options, fetcher, logs, reader, on_progress, report: ImportReport::default() })
    }

    async fn add(&mut self, file: File) {
        let (name, reader) = (file.name.clone(), self.reader.clone());
        // Parsing a document takes long enough to stall other tasks.
        let read = crate::system::spawn_blocking(move || reader.read(&file)).await.unwrap_or_else(|_| {
            Err(Error::new(
                Exit::Failed,
                format!("{name}: something in it made the reader fail"),
                "leave it out",
            ))
        });
        let (held, parts) = match read {
            Ok(read) => read,
            Err(reason) => return self.report.rows.push(ImportOutcome::Refused { file: name, reason }),
        };
        for one in held {
            let row = self.take(one).await;
            self.report.rows.push(row);
        }
        if !parts.is_empty() {
            self.report.passed_over.push(PassedOver { file: name, parts });
        }
    }

    async fn take(&self, held: Held) -> ImportOutcome {
        match held {
            Held::Piece(piece) => match self.store(&piece).await {
                Ok(row) => ImportOutcome::Imported(Box::new(Imported {
                    file: piece.name,
                    row,
                    dropped: piece.dropped,
                })),
                Err(reason) => ImportOutcome::Refused { file: piece.name, reason },
            },
            Held::Claims(mut claims) if self.options.claim_all && !claims.is_drafted => {
                match self.claim(&mut claims).await {
                    Ok(()) => ImportOutcome::Claims(claims),
                    Err(reason) => ImportOutcome::Refused { file: claims.file, reason },
                }
            }
            Held::Claims(claims) => ImportOutcome::Claims(claims),
            Held::Refused(file, reason) => ImportOutcome::Refused { file, reason },
        }
    }

    async fn store(&self, piece: &Piece) -> Result<ImportedRow, Error> {
        if let Some(fetcher) = &self.fetcher {
            let on_fetch = |event: Fetching<'_>| (self.on_progress)(Progress::Fetching(event));
            source::fetch_one(&piece.text, STATUS_AGE_DEFAULT_MS, fetcher, &on_fetch).await?;
        } else {
            self.wallet.fetch_hosted_status(&piece.text).await?;
        }
        let email = self.options.email.clone();
        let order = ImportOrder { name: piece.name.clone(), text: piece.text.clone(), email };
        let mut row = self.wallet.client.call(ImportCredential(order)).await?;
        self.keep_proof(&piece.text, &mut row).await?;
        Ok(row)
    }

    /// Keeps with a credential that was imported the proof that it is in its issuer's log, if it came with one.
    async fn keep_proof(&self, text: &str, row: &mut ImportedRow) -> Result<(), Error> {
        let (client, logs) = (self.wallet.client, &self.logs);
        let Ok(credential) = Credential::parse(text) else { return Ok(()) };
        let Some(log) = credential.log() else { return Ok(()) };
        row.credential.checks.log = logs.find(&credential, now());
        if let Some(proof) = logs.proofs.iter().find(|proof| proof.check(credential.id(), &log).is_ok()) {
            client.call(KeepLogProof { credential: credential.id(), proof: proof.to_string() }).await?;
            if let Some(state) = logs.state_of(&log.to_string()) {
                client.call(NoteCheckpoint { log: log.to_string(), state }).await?;
            }
        }
        Ok(())
    }

    async fn claim(&self, claims: &mut Claims) -> Result<(), Error> {
        if let Some(certificate) = &claims.certificate {
            self.wallet
                .client
                .call(DeclarePapers { certificates: vec![certificate.clone()] })
                .await
                .map_err(|error| Error { message: format!("{}: {}", claims.file, error.message), ..error })?;
        }
        let profile = self.wallet.profile(ProfileOrder::default()).await?;
        // With words it does what the main button of the web UI does, which leaves each licence to her.
        let has_words = self.options.words && claims.certificate.is_none();
        let draft = if has_words {
            ProfileDraft::of_cv(claims, self.reader.vocabulary())
        } else {
            ProfileDraft::unfiled(claims)
        };
        let stated = draft.statements();
        let (mut order, outcomes) = profile.import(&stated);
        let is_left = |id: &SkillId| {
            has_words && licence::is_exact(id) && profile.claims.iter().all(|row| row.skill != *id)
        };
        order.claim.retain(|(id, _)| !id.parse::<SkillId>().is_ok_and(|id| is_left(&id)));
        self.wallet.profile(order).await?;
        for claim in &mut claims.skills {
            let at = stated.iter().position(|(id, _)| claim.skill.as_ref() == Some(id) && !is_left(id));
            claim.outcome = at.map(|at| match outcomes[at] {
                Merged::Claimed(rating) => ClaimOutcome::Claimed(rating.level()),
                Merged::Kept(rating) => ClaimOutcome::Kept(rating.level()),
                _ => ClaimOutcome::NoRoom,
            });
        }
        if has_words {
            let (held, declined) = (
                self.wallet.client.call(GetOwnWords {}).await?,
                self.wallet.client.call(GetDeclined {}).await?,
            );
            let words = draft.words_beside(&held, &declined, self.reader.vocabulary());
            self.wallet.store_words((words != held).then_some(words)).await?;
            let proposed = draft.word_list_without(&declined);
            claims.offers.words.clone_from(&proposed);
            self.wallet.edit_word_list(&ListEdit { proposed, ..ListEdit::default() }).await?;
        }
        claims.claimed = true;
        Ok(())
    }
}

/// What a file holds, before the home is asked.
#[allow(clippy::large_enum_variant, reason = "a file holds one CV")]
enum Held {
    Piece(Piece),
    Claims(Claims),
    Refused(String, Error),
}

/// Opens files. The vocabulary is loaded for the first CV.
struct Reader {
    home: Home,
    /// The control socket, unless the node is in this process.
    socket: Option<PathBuf>,
    model: Option<Model>,
    vocabulary: OnceLock<Vocabulary>,
}

impl Reader {
    /// What a file holds, and what of it is passed over.
    fn read(&self, file: &File) -> Result<(Vec<Held>, Vec<String>), Error> {
        if file.invitation().is_some() {
            let message = format!("{}: this e-mail invites you to collect a certificate", file.name);
            return Err(Error::new(Exit::Usage, message, "import it by itself")
                .with_code(Code::CERTIFICATE_TO_COLLECT));
        }
        let read = self.read_data(file);
        let is_unread = read.as_ref().ok().is_none_or(|(held, scanned_pages)| match held[..] {
            [Held::Refused(..)] => true,
            [Held::Claims(Claims { certificate: Some(ref paper), .. })] if !paper.title.is_empty() => false,
            // The text may be no more than a scanner's stamp.
            [Held::Claims(_)] => !scanned_pages.is_empty(),
            _ => false,
        });
        let (is_plain, is_image) = match baked::extract(&file.bytes) {
            Ok(baked) => (baked.is_none(), false),
            Err(error) => (error == BakedError::NothingBaked, true),
        };
        if !is_unread || !is_plain {
            return read;
        }
        let held = match ocr::pictures(&file.bytes) {
            Ok(pictures) if pictures.is_empty() => return read,
            Ok(pictures) => self.scans().read(&file.name, &pictures),
            Err(error) => Err(scans::not_recognised(&file.name, &error)),
        };
        let held =
            held.map(|(claims, passed_over)| (claims.into_iter().map(Held::Claims).collect(), passed_over));
        // A PNG may as well be a badge that has lost its credential.
        held.map_err(|error| match read {
            Err(baked) if is_image => {
                let hint = format!("{}. If it shows a certificate on paper: {}", baked.hint, error.hint);
                Error { hint, code: error.code, ..baked }
            }
            _ => error,
        })
    }

    fn scans(&self) -> Scans<'_> {
        Scans { model: self.model.as_ref(), vocabulary: self.vocabulary() }
    }

    /// A certificate or a CV. `pdf` is the file, if the text is all of it.
    fn read_text(&self, name: &str, text: &str, pdf: &[u8]) -> Result<Claims, Error> {
        if let Some(certificate) = self.scans().document(name, text, pdf) {
            return Ok(certificate);
        }
        let read = match self.review_at_node(text) {
            Some(review) => super::claims::complete(
                super::claims::this_year(),
                name,
                CvFormat::Text,
                text,
                review,
                self.vocabulary(),
            ),
            None => super::claims::read(name, CvFormat::Text, text, self.vocabulary()),
        };
        let Some(model) = self.model.as_ref().filter(|_| titles::language(text) != "en") else { return read };
        let Some(mut claims) =
            read.clone().ok().or_else(|| super::claims::none(name, text, self.vocabulary()))
        else {
            return read;
        };
        super::claims::add_drafts(&mut claims, model, text, self.vocabulary());
        match read {
            Err(error) if claims.skills.is_empty() => Err(scans::with_notes(error, &claims.model_notes)),
            _ => Ok(claims),
        }
    }

    /// Setting up the tables takes most of the time of reading a CV, and a running node has done it. `None` leaves it to this process.
    fn review_at_node(&self, text: &str) -> Option<Review> {
        let (socket, year) = (self.socket.as_ref()?, super::claims::this_year());
        let call = Call::of(ReviewCv { text: text.to_owned(), year, vocabulary: self.vocabulary().digest() });
        tokio::runtime::Handle::try_current().ok()?;
        let answer = crate::system::block_on(socket::call(socket, call)).ok()?;
        answer.ok()?.take::<Option<Review>>().ok()?
    }

    fn vocabulary(&self) -> &Vocabulary {
        self.vocabulary.get_or_init(|| taxonomies::vocabulary(&self.home))
    }

    fn read_data(&self, file: &File) -> Result<(Vec<Held>, Vec<String>), Error> {
        let Found { parts, passed_over } = file.open()?;
        let (mut held, whole) = (Vec::new(), if parts.len() == 1 { &file.bytes[..] } else { &[] });
        for part in parts {
            let name = part.name(&file.name);
            let opened = match part.opened {
                Ok(opened) => opened,
                Err(e) => {
                    held.push(Held::Refused(name.clone(), source::refusal(&name, &e)));
                    continue;
                }
            };
            if let Form::Curriculum(format) = opened.form {
                if has_code(&opened.text) || Link::is_in(&opened.text) {
                    let message =
                        format!("{name}: this is no CV: it holds a code or link that collects a certificate");
                    let error = Error::new(
                        Exit::Usage,
                        message,
                        "open it, and copy that: `knack import 'CODE OR LINK'`",
                    );
                    held.push(Held::Refused(name, error.with_code(Code::CERTIFICATE_TO_COLLECT)));
                    continue;
                }
                if crate::api::share::is_printed_certificate(&opened.text) {
                    let message = format!("{name}: this is the printed copy of a digital certificate");
                    let error = Error::new(
                        Exit::Usage,
                        message,
                        "import the issuer's e-mail or its collection code instead",
                    );
                    held.push(Held::Refused(name, error.with_code(Code::SHARE_COPY)));
                    continue;
                }
                let claims = match format {
                    CvFormat::Text => self.read_text(&name, &opened.text, whole),
                    _ => super::claims::read(&name, format, &opened.text, self.vocabulary()),
                };
                held.push(match claims {
                    Ok(claims) => Held::Claims(claims),
                    Err(reason) => Held::Refused(name, reason),
                });
                continue;
            }
            let (pieces, unread) = pieces(&name, opened);
            held.extend(unread.into_iter().map(|unread| {
                let reason = Error::new(Exit::NotVerified, format!("{name}: {}", unread.reason), unread.hint);
                Held::Refused(name.clone(), reason)
            }));
            held.extend(pieces.into_iter().map(Held::Piece));
        }
        Ok((held, passed_over))
    }
}
