//! A home as a holder: its credentials, shown to a verifier that the holder names, and the record of to whom they were shown.

use std::collections::{BTreeMap, BTreeSet};

use knackmesh_protocol::{
    credential::{
        Check, CheckName, Checks, Credential, Format, Securing, Signer,
        answering::{self, AnswerError},
        data_integrity::Binding,
        presentation,
    },
    dcql::Query,
    id::Id,
    jose::sd_jwt::KeyBinding,
    limits::DISCLOSED_ROWS_MAX,
    skill::SkillId,
};

use crate::{
    api::{DisclosedCredential, DisclosedRow, Error, Exit, Occasion, ShowOrder, ShownRow},
    clock::now,
    open_home::OpenHome,
    publication::consent::Given,
    store::{Act, Disclosed, StoreError},
};

/// Presentations, and which credentials each shows.
type Showing = Vec<(ShownRow, Vec<Id>)>;

#[knackmesh_macros::operations]
impl OpenHome {
    /// Also returns what is known not to hold and was left out, each with the reason.
    ///
    /// Presents credentials of this home to the verifier called `domain`: what a DCQL query asks for, or what states the
    /// skills named. That is recorded before it is given.
    #[operation(name = ShowCredentials, tuple)]
    pub(crate) async fn show(&mut self, order: &ShowOrder) -> Result<(Vec<ShownRow>, Vec<String>), Error> {
        // What is about another could not be shown as one's own.
        let own: Vec<Credential> = self.own()?.into_iter().map(|(_, credential)| credential).collect();
        let (held, left_out) = self.presentable(&own).await?;
        let showing = match &order.dcql {
            Some(query) => self.answer_query(query, &held, order),
            None => self.show_skills(&held, order),
        };
        let showing = showing.map_err(|refusal| match left_out.is_empty() {
            true => refusal,
            false => {
                let message = format!("{}; left out: {}", refusal.message, left_out.join(", "));
                Error { message, ..refusal }
            }
        })?;
        if order.preview {
            let rows = showing.into_iter().map(|(row, _)| ShownRow { presentation: String::new(), ..row });
            return Ok((rows.collect(), left_out));
        }
        let shown: BTreeSet<Id> = showing.iter().flat_map(|(_, ids)| ids.iter().copied()).collect();
        let known = &self.knowledge.own().status_lists;
        let rows = showing.into_iter().map(|(row, ids)| {
            let credentials = held.iter().filter(|credential| ids.contains(&credential.id()));
            let lists: BTreeSet<&str> = credentials.flat_map(|c| c.staples(known)).collect();
            let status_lists = lists.into_iter().map(str::to_owned).collect();
            let proofs = ids.iter().map(|id| self.store.log.proof(id)).filter_map(Result::transpose);
            Ok(ShownRow { status_lists, log_proofs: proofs.collect::<Result<_, StoreError>>()?, ..row })
        });
        let rows = rows.collect::<Result<_, StoreError>>()?;
        self.record_shown(Some(order.domain.clone()), shown.into_iter().collect())?;
        Ok((rows, left_out))
    }

    /// Those that a verifier could accept, and the others with the reason.
    pub(crate) async fn presentable<'c>(
        &mut self,
        own: &'c [Credential],
    ) -> Result<(Vec<&'c Credential>, Vec<String>), Error> {
        self.recall(own).await?;
        let (mut held, mut left_out) = (Vec::new(), Vec::new());
        for credential in own {
            match ended_by(&credential.verify(&self.verifier())) {
                Some(why) => left_out.push(format!("{}: {why}", credential.title())),
                None => held.push(credential),
            }
        }
        Ok((held, left_out))
    }

    /// Makes durable that the holder has credentials shown to a verifier.
    pub(crate) fn record_shown(
        &mut self,
        verifier: Option<String>,
        shown: Vec<Id>,
    ) -> Result<(), StoreError> {
        let (seeker, purpose, contact) = (None, String::new(), None);
        self.note(Given {
            act: Act::Presented,
            audience: verifier.clone().unwrap_or_else(|| "whoever has the file".to_owned()),
            purpose: purpose.as_str().into(),
            contact: String::new(),
            host: None,
            items: self.names_of(&shown)?,
            until: None,
            recipient: None,
        })?;
        let disclosed = Disclosed { seeker, verifier, purpose, contact, credentials: shown, at: now() };
        self.store.disclosed(&disclosed)?;
        self.store.flush()
    }

    /// To whom credentials were shown, newest first.
    #[operation(name = ListDisclosures)]
    pub(crate) fn disclosures(&self, newest: usize) -> Result<Vec<DisclosedRow>, Error> {
        let disclosed = self.store.disclosures.newest(newest.min(DISCLOSED_ROWS_MAX))?;
        let mut names: BTreeMap<Id, Option<String>> = BTreeMap::new();
        for id in disclosed.iter().flat_map(|disclosed| &disclosed.credentials) {
            if !names.contains_key(id) {
                let kept = self.store.credential(id)?;
                names.insert(*id, kept.and_then(|kept| Some(Credential::parse(&kept.text).ok()?.title())));
            }
        }
        let credential =
            |id: Id| DisclosedCredential { id: id.to_string(), name: names.get(&id).cloned().flatten() };
        let row = |disclosed: Disclosed| DisclosedRow {
            at: disclosed.at,
            occasion: if disclosed.seeker.is_some() { Occasion::Inquiry } else { Occasion::Presentation },
            to: disclosed.seeker.map(|seeker| seeker.did().to_string()).or(disclosed.verifier),
            purpose: Some(disclosed.purpose).filter(|purpose| !purpose.is_empty()),
            contact: disclosed.contact,
            credentials: disclosed.credentials.into_iter().map(credential).collect(),
        };
        Ok(disclosed.into_iter().map(row).collect())
    }

    fn answer_query(&self, query: &str, held: &[&Credential], order: &ShowOrder) -> Result<Showing, Error> {
        let query = Query::parse(query).map_err(|e| {
            Error::new(Exit::Usage, e.to_string(), "give a DCQL query in JSON, as specified by OpenID4VP 1.0")
        })?;
        let holder = Signer::from(&self.identity.root);
        let answers = answering::answer(&query, held, &holder, &order.domain, &order.challenge, now());
        let answers = answers.map_err(|e| match e {
            AnswerError::Missing(_) => {
                Error::new(Exit::Refused, e.to_string(), "see what you have: `knack credential list`")
            }
            e => Error::new(Exit::Failed, e.to_string(), "see `knack credential list`"),
        })?;
        let rows = answers.into_iter().flat_map(|part| {
            part.presentations.into_iter().map(move |shown| {
                let credential = held[shown.credential];
                let row = ShownRow {
                    query: Some(part.id.clone()),
                    presentation: shown.text,
                    credentials: vec![credential.title()],
                    disclosed: shown.disclosed.iter().map(ToString::to_string).collect(),
                    status_lists: Vec::new(),
                    log_proofs: Vec::new(),
                };
                (row, vec![credential.id()])
            })
        });
        Ok(rows.collect())
    }

    fn show_skills(&self, held: &[&Credential], order: &ShowOrder) -> Result<Showing, Error> {
        let is_held = |id: &SkillId| {
            held.iter().any(|c| !c.stated_of(std::slice::from_ref(id), &self.vocabulary).is_empty())
        };
        let skills = order
            .skills
            .iter()
            .map(|name| self.own_claim(name, is_held))
            .collect::<Result<Vec<SkillId>, _>>()?;
        let stated = |c: &Credential| c.stated_of(&skills, &self.vocabulary);
        let states = |c: &Credential| skills.is_empty() || !stated(c).is_empty();
        let chosen = held.iter().filter(|credential| states(credential));
        let shown: Vec<Credential> = match skills.is_empty() {
            true => chosen.map(|credential| (*credential).clone()).collect(),
            // Of what can be shown in part, no more than is asked for.
            false => chosen.map(|credential| credential.disclosing(&stated(credential))).collect(),
        };
        if shown.is_empty() {
            let hint = "see what you have: `knack credential list`";
            return Err(Error::new(Exit::Refused, "no credential about you states that", hint));
        }
        let holder = Signer::from(&self.identity.root);
        if order.format == Format::SdJwt {
            return bound(&shown, &holder, order);
        }
        let shown: Vec<&Credential> = shown.iter().collect();
        let binding = Binding::presentation(&order.challenge, &order.domain);
        let text = presentation::sign(&holder, &shown, &binding, order.format, now())
            .map_err(|e| Error::new(Exit::Refused, e.to_string(), "name fewer skills with --skill"))?;
        let credentials = shown.iter().map(|c| c.title()).collect();
        let (disclosed, status_lists, log_proofs) = (Vec::new(), Vec::new(), Vec::new());
        let row =
            ShownRow { query: None, presentation: text, credentials, disclosed, status_lists, log_proofs };
        Ok(vec![(row, shown.iter().map(|c| c.id()).collect())])
    }
}

/// Why nobody who verifies would accept a credential, as far as is known: it ended, or its issuer took it back.
fn ended_by(checks: &Checks) -> Option<String> {
    let failed =
        [CheckName::Unrevoked, CheckName::Unexpired].into_iter().find(|c| checks.get(*c) == Check::Fail)?;
    Some(checks.reason(failed).map_or_else(|| failed.to_string(), |reason| reason.text.clone()))
}

/// Each SD-JWT with a key binding. What has another form, or is bound to no key of the holder's, is passed over, as long as
/// something is left.
fn bound(chosen: &[Credential], holder: &Signer, order: &ShowOrder) -> Result<Showing, Error> {
    let (mut showing, mut why) = (Showing::new(), None);
    let binding = KeyBinding { audience: &order.domain, nonce: &order.challenge, issued: now() };
    for credential in chosen {
        let Securing::SdJwt(vc) = credential.securing() else { continue };
        match vc.sd_jwt().select(|_| true).bind(&binding, holder.key()) {
            Ok(presentation) => {
                let row = ShownRow {
                    query: None,
                    presentation,
                    credentials: vec![credential.title()],
                    disclosed: vc.sd_jwt().disclosures().iter().map(|d| d.path().to_string()).collect(),
                    status_lists: Vec::new(),
                    log_proofs: Vec::new(),
                };
                showing.push((row, vec![credential.id()]));
            }
            Err(e) => why = Some(format!("{}: {e}", credential.title())),
        }
    }
    if showing.is_empty() {
        let why = why.unwrap_or_else(|| "none of your matching credentials is an SD-JWT".to_owned());
        let hint = "omit --format, or ask its issuer for an SD-JWT VC that is bound to your DID";
        return Err(Error::new(Exit::Refused, why, hint));
    }
    Ok(showing)
}
