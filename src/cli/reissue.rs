//! `knack reissue`.

use std::{path::PathBuf, process::ExitCode};

use knackmesh_protocol::{
    credential::{
        Check, Credential, Format, Known, Verifier,
        identity::{self, Recipience},
        import::Form,
        status::Purpose,
    },
    key::{Algorithm, Did},
};

use serde::Serialize;
use serde_json::{Value, json};

use super::{
    Client, Outcome, Screen, client,
    issue::{PUBLISH, ROOM_BYTES, Written, printed},
    mismatch, own,
    screen::short,
    sound_did, source,
    writing::{Reserved, vacant},
};
use crate::{
    api::{Error, Exit, IssuedRow, Registered, Reply, Request, SignOrder, Standing, StatusOrder},
    client::issuer::awards::{
        SkipReason,
        register::{Register, require_current_status},
    },
    clock::now,
    home::Home,
    node::{id_of, signer},
    service::random_id,
    verify::{Asker, Award, Question, listed},
};

/// Issue a badge anew, to a DID
///
/// For issuers: a badge that is bound to an e-mail address, or to nobody, is verified and issued by you to the holder's DID,
/// with the same achievement and skills, and with the original as its evidence. From then on you vouch for it: make sure
/// that the DID belongs to the person who earned the badge.
///
/// A badge of your own is issued to another DID of its holder, who lost a phone, say: with the same dates, and the old one is revoked.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Examples:
  knack reissue badge.png --to did:key:z6Mk... --email ada@example.org --out badge.json
  knack reissue badge.json --to did:key:z6Mk... --offline
  knack reissue badges/ada.json --to did:key:z6Mk... --out ada-new.json")]
pub struct Args {
    /// The badge: Open Badges 3.0 or 2.0, as JSON, a token, or baked into PNG or SVG; or its https address
    #[arg(value_name = "BADGE")]
    badge: String,

    /// The holder's DID
    #[arg(long, value_name = "DID", value_parser = sound_did)]
    to: Did,

    /// The holder's address, to be compared with the one that the badge was awarded to
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,

    /// Ask nobody: use copies that were kept
    #[arg(long)]
    offline: bool,

    /// Give it a status, so that it can be revoked and suspended
    #[arg(long)]
    status: bool,

    /// Issue it although you revoked the badge that you issued for it before
    #[arg(long)]
    award_revoked: bool,

    /// The file to write, which must not be there yet; stdout when absent
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// What was issued anew, and what must be known of that.
#[derive(Serialize)]
struct Reissued {
    #[serde(flatten)]
    written: Written,
    /// Who awarded the original.
    original_issuer: String,
    /// The id of the badge that it takes the place of, when that was your own.
    #[serde(skip_serializing_if = "Option::is_none")]
    replaced: Option<String>,
    warnings: Vec<&'static str>,
}

impl Args {
    pub async fn run(self, home: &Home, screen: &Screen) -> Outcome {
        if let Some(path) = &self.out {
            vacant(path)?;
        }
        let tell = |question: &Question<'_>| source::announce(question, screen);
        let asker = Asker::new(&source::fetcher(Some(home), self.offline)?, &tell);
        let opened = source::open(&self.badge, &asker).await?;
        let (trust, now) = (listed(source::trust_of(Some(home)).await?)?, now());
        let known = match &opened.form {
            Form::Credential(credential) => own::known(Some(home), credential).await?,
            _ => Known::new(),
        };
        let award = Award::verify(&opened, &Verifier::new(now, &trust).knowing(&known), &asker).await?;
        if let (Form::Credential(credential), Some(_)) = (&opened.form, &award.subject)
            && own::has_signed(home, credential)?
        {
            return self.renew(home, screen, credential, &award).await;
        }
        let warnings: Vec<&'static str> = self.check(&award)?.into_iter().collect();
        let session = client(home);
        let register = Register::read(&mut &session.clone()).await?;
        let own = match &opened.form {
            Form::Credential(credential) if own::has_signed(home, credential)? => {
                register.get(&id_of(credential))
            }
            _ => None,
        };
        let by_address = || Registered { email: self.email.clone(), ..Registered::default() };
        let registered = own.map_or_else(by_address, |row| row.registered.clone());
        if let Some(earlier) = register.latest(Some(&self.to), &registered, award.original.name()) {
            self.check_standing(&session, earlier).await?;
        }
        warnings.iter().for_each(|warning| screen.say(warning));
        let mut document = award.original.document(&self.to, &random_id()?, now);
        document.insert("issuer".into(), issuer(home)?);
        let order = SignOrder {
            document,
            format: Format::Jcs,
            algorithm: None,
            status: self.status || own.is_some_and(|row| row.standing != Standing::NoStatus),
            status_url: None,
            registered,
        };
        let original_issuer = award.original.issuer().to_owned();
        self.sign(&session, screen, order, |written| Reissued {
            written,
            original_issuer,
            replaced: None,
            warnings,
        })
        .await?;
        screen.say(&format!(
            "you vouch for {} of {} from now on, and no longer {}",
            award.original.name(),
            short(self.to.as_str()),
            award.original.issuer()
        ));
        Ok(ExitCode::SUCCESS)
    }

    /// Issues a badge of this home to another DID, and revokes the old one.
    async fn renew(&self, home: &Home, screen: &Screen, credential: &Credential, award: &Award) -> Outcome {
        let refuse = |message: &str, hint: &str| Err(Error::new(Exit::Refused, message, hint));
        if award.checks.untampered != Check::Pass {
            return refuse("the badge is not as you signed it", "name the file that you issued");
        }
        let (id, session) = (id_of(credential), client(home));
        let register = Register::read(&mut &session.clone()).await?;
        let Some(row) = register.get(&id) else {
            return refuse("this home's register lacks the badge", "issue a new one with `knack issue`");
        };
        self.check_standing(&session, row).await?;
        let mut document = award.original.document(&self.to, &random_id()?, now());
        // It is the same award, and not evidence for another.
        document.shift_remove("evidence");
        document
            .extend(credential.statements().get("evidence").map(|own| ("evidence".to_owned(), own.clone())));
        document.insert("issuer".into(), issuer(home)?);
        if let Some(from) = credential.valid_from() {
            document.insert("validFrom".into(), json!(from.to_rfc3339_seconds()));
        }
        let had_status = row.standing != Standing::NoStatus;
        let order = SignOrder {
            document,
            format: Format::Jcs,
            algorithm: None,
            status: self.status || had_status,
            status_url: None,
            registered: row.registered.clone(),
        };
        let original_issuer = award.original.issuer().to_owned();
        let replaced = Some(id.clone());
        self.sign(&session, screen, order, |written| Reissued {
            written,
            original_issuer,
            replaced,
            warnings: Vec::new(),
        })
        .await?;
        if had_status {
            let reason = Some("issued anew to another DID of its holder".to_owned());
            let order = StatusOrder { id, purpose: Purpose::Revocation, set: true, reason };
            session.request(Request::SetStatus(order)).await?;
            screen.say("the old badge is revoked");
            screen.say(PUBLISH);
        } else {
            screen.say("the old badge has no status and stays valid: ask its holder to delete it");
        }
        Ok(ExitCode::SUCCESS)
    }

    /// Refuses to undo the revocation or suspension of an earlier badge.
    async fn check_standing(&self, session: &Client, earlier: &IssuedRow) -> Result<(), Error> {
        match SkipReason::of(earlier, self.award_revoked).map(SkipReason::explain) {
            Some((why, advice)) => Err(Error::new(Exit::Refused, format!("{why}: {}", earlier.id), advice)),
            None if earlier.standing == Standing::NoStatus => Ok(()),
            None => Ok(require_current_status(&mut &session.clone()).await?),
        }
    }

    /// Signs the new badge, and prints it or writes it to its file.
    async fn sign(
        &self,
        session: &Client,
        screen: &Screen,
        order: SignOrder,
        report: impl FnOnce(Written) -> Reissued,
    ) -> Result<(), Error> {
        let file = self.out.as_deref().map(|path| Reserved::new(path, ROOM_BYTES)).transpose()?;
        let Reply::Issued(text) = session.request(Request::Sign(order)).await? else {
            return Err(mismatch());
        };
        let printed = printed(&text)?;
        match self.out.as_deref().zip(file) {
            None => data!("{printed}"),
            Some((path, file)) => {
                file.write((printed + "\n").as_bytes())?;
                let reissued = report(Written::new(path, &text, Format::Jcs, Algorithm::EdDsa)?);
                screen.show(&reissued, || screen.say(&format!("wrote {}", reissued.written.file)));
            }
        }
        Ok(())
    }

    /// Whether the badge is one to vouch for; what remains unknown.
    fn check(&self, award: &Award) -> Result<Option<&'static str>, Error> {
        let refuse = |exit, message: &str, hint: &str| Err(Error::new(exit, message, hint));
        if let Some(subject) = &award.subject {
            let message = format!("the badge is bound to {subject} already, which can prove to hold it");
            return refuse(Exit::Refused, &message, "its holder can use it as it is");
        }
        if !award.checks.verified {
            let mut reasons: Vec<&str> = Vec::new();
            for row in &award.checks.reasons {
                let counts = !["trusted_issuer", "trusted_holder"].contains(&row.check.as_str());
                // Two checks can fail for one reason.
                if counts && !reasons.contains(&row.reason.as_str()) {
                    reasons.push(&row.reason);
                }
            }
            let message =
                format!("the badge is not verified, so it is not issued anew: {}", reasons.join("; "));
            return refuse(
                Exit::NotVerified,
                &message,
                "ask its issuer; `knack verify BADGE` shows every check",
            );
        }
        let Some(email) = &self.email else {
            return Ok(Some("it was not checked to whom the badge was awarded: you vouch for that too"));
        };
        match identity::compare(&award.recipients, email) {
            Ok(Recipience::Matches) => Ok(None),
            Ok(Recipience::Unstated) => {
                Ok(Some("the badge does not say to whom it was awarded: you vouch for that too"))
            }
            Ok(Recipience::Differs) => refuse(
                Exit::Refused,
                "the badge was awarded to another address",
                "ask its holder for the address",
            ),
            Err(e) => refuse(
                Exit::Refused,
                &e.to_string(),
                "leave --email out if you know otherwise whose badge it is",
            ),
        }
    }
}

/// This home as the issuer, with the name that it has in its settings.
fn issuer(home: &Home) -> Result<Value, Error> {
    let (root, settings) = (home.keys()?.root, home.config()?.issuer);
    let signer = signer(&root, &settings, None, Algorithm::EdDsa)?;
    let mut issuer = json!({"id": signer.controller(), "type": ["Profile"]});
    if let Some(name) = settings.name {
        issuer["name"] = json!(name);
    }
    Ok(issuer)
}
