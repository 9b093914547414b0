//! The holder's keys in OpenID4VCI and OpenID4VP: proving them to issuers, and presenting with them to verifiers.

use std::collections::BTreeSet;

use knackmesh_protocol::{
    claim_path::ClaimPath,
    credential::{
        ALIGNMENT_BY_URL, Credential, Securing, Signer,
        answering::{self, AnswerError},
        presentation,
    },
    dcql::Query,
    did::did_jwk,
    id::Id,
    jose::{Header, Jws, sd_jwt},
    key::{Algorithm, Did, SigningKey},
    text::shown,
};
use serde_json::{Value, json};

use crate::{
    api::{
        Code, Error, Exit, SkillRow,
        openid4vci::{KeyBinding, KeyProof},
        openid4vp::{ShareOrder, Shared, SharedRow},
    },
    clock::now,
    open_home::OpenHome,
    openid::{PROOF_TYPE, malformed},
};

/// Claims of an SD-JWT VC that are about the token, or that are shown as skills and as the issuer.
const TECHNICAL: [&str; 17] = [
    "iss",
    "vct",
    "vct#integrity",
    "iat",
    "nbf",
    "exp",
    "cnf",
    "status",
    "credentialStatus",
    "_sd_alg",
    "issuer_name",
    "jti",
    "sub",
    "id",
    "achievement",
    "result",
    "log",
];

#[knackmesh_macros::operations]
impl OpenHome {
    #[operation(Computer)]
    pub(crate) fn sign_key_proof(&self, proof: &KeyProof) -> Result<String, Error> {
        let signer = self.holder_as(proof.algorithm, proof.binding);
        let mut header = Header { typ: Some(PROOF_TYPE.to_owned()), ..Header::default() };
        match proof.binding {
            KeyBinding::Jwk => header.jwk = Some(signer.key().public()),
            KeyBinding::DidKey | KeyBinding::DidJwk => header.kid = Some(signer.method().to_owned()),
        }
        let mut claims = json!({"aud": proof.audience, "iat": now().unix_ms() / 1000});
        for (name, value) in [("nonce", &proof.nonce), ("iss", &proof.client_id)] {
            value.iter().for_each(|value| claims[name] = json!(value));
        }
        Ok(Jws::sign(&header, claims.to_string().as_bytes(), signer.key()))
    }

    /// Whether a DID is one that this home uses for issuers who do not take its own.
    pub(crate) fn is_alias(&self, did: &Did) -> bool {
        self.aliases().iter().any(|alias| alias.controller() == did)
    }

    fn aliases(&self) -> [Signer; 3] {
        use {Algorithm::*, KeyBinding::*};
        [(Es256, DidKey), (Es256, DidJwk), (EdDsa, DidJwk)]
            .map(|(algorithm, how)| self.holder_as(algorithm, how))
    }

    fn holder_as(&self, algorithm: Algorithm, binding: KeyBinding) -> Signer {
        let root = &self.identity.root;
        let key =
            if algorithm == Algorithm::Es256 { SigningKey::p256_beside(root) } else { root.clone().into() };
        match did_jwk(&key.public()).filter(|_| binding == KeyBinding::DidJwk) {
            Some(did) => Signer::of_document(did, "0", key),
            None => Signer::of_key(key),
        }
    }

    /// Answers a verifier's request with what the holder agreed to, and records that before it is given.
    #[operation(Computer)]
    pub(crate) async fn share(&mut self, order: ShareOrder) -> Result<Shared, Error> {
        let (aliases, mut own) = (self.aliases(), self.own()?);
        for alias in &aliases {
            let ids = self.store.credential_ids_about(alias.controller())?;
            own.extend(self.read_credentials(ids)?);
        }
        let mut own: Vec<Credential> = own.into_iter().map(|(_, credential)| credential).collect();
        let is_named =
            |id: &str| order.only.is_empty() || order.only.iter().any(|one| id.starts_with(one.as_str()));
        let is_agreed =
            |id: &str| order.agreed.as_ref().is_none_or(|all| all.iter().any(|one| one.starts_with(id)));
        own.retain(|credential| {
            Some(credential.id().to_string()).is_some_and(|id| is_named(&id) && is_agreed(&id))
        });
        let (held, left_out) = self.presentable(&own).await?;
        let query = Query::from_value(&order.dcql).map_err(|e| malformed(e.to_string()))?;
        let binding = sd_jwt::KeyBinding { audience: &order.client_id, nonce: &order.nonce, issued: now() };
        let holder = (&Signer::from(&self.identity.root), aliases.as_slice());
        let answers =
            answering::answer_as(&query, &held, holder, &binding, order.proof).map_err(|e| match e {
                AnswerError::Missing(_) => unanswerable(&left_out),
                e => Error::new(Exit::Failed, e.to_string(), "see `knack credential list`"),
            })?;
        let (mut rows, mut ids) = (Vec::new(), BTreeSet::new());
        for part in answers {
            for one in part.presentations {
                ids.insert(held[one.credential].id());
                rows.push(row(&part.id, held[one.credential], &one.disclosed, one.text));
            }
        }
        match &order.agreed {
            _ if rows.is_empty() => return Err(unanswerable(&left_out)),
            None => rows.iter_mut().for_each(|row| row.presentation.clear()),
            Some(agreed) if rows.iter().all(|row| agreed.contains(&row.consent)) => {
                self.record_shown(Some(order.recipient), ids.into_iter().collect())?;
            }
            Some(_) => return Err(unanswerable(&left_out)),
        }
        Ok(Shared { rows, left_out })
    }
}

fn unanswerable(left_out: &[String]) -> Error {
    let left_out =
        if left_out.is_empty() { String::new() } else { format!("; left out: {}", left_out.join(", ")) };
    let message = format!("your credentials, or those that you chose, do not answer this request{left_out}");
    Error::new(
        Exit::Refused,
        message,
        "see what you have: `knack credential list`; tell the verifier with --decline",
    )
    .with_code(Code::REQUEST_UNANSWERABLE)
}

fn row(part: &str, credential: &Credential, disclosed: &[ClaimPath], presentation: String) -> SharedRow {
    let whole = !matches!(credential.securing(), Securing::SdJwt(_));
    // Read back from the presentation, so that the holder is shown what the verifier gets.
    let read_back = presentation::credentials(&presentation).ok().and_then(|mut all| all.pop());
    let seen = read_back.as_ref().unwrap_or(credential);
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let document = seen.statements();
    let achievement = document.get("achievement").and_then(Value::as_object).into_iter().flatten();
    let claims = document.iter().filter(|(name, _)| !TECHNICAL.contains(&name.as_str()));
    let claims = achievement
        .filter(|(name, _)| !["alignment", ALIGNMENT_BY_URL].contains(&name.as_str()))
        .chain(claims)
        .filter(|_| !whole);
    let paths: Vec<String> = disclosed.iter().map(ToString::to_string).collect();
    SharedRow {
        query: part.to_owned(),
        id: credential.id().to_string(),
        credential: credential.title(),
        issuer: credential.issuer().to_owned(),
        issuer_name: credential.issuer_name(),
        whole,
        skills: SkillRow::of(seen),
        claims: claims.map(|(name, value)| shown(&format!("{name}: {}", text(value)))).collect(),
        consent: format!(
            "{}.{}",
            credential.id(),
            Id::of(json!([part, paths]).to_string().as_bytes()).short()
        ),
        presentation,
    }
}
