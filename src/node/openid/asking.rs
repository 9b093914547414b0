//! OpenID4VP at the verifier: from skills to a DCQL query, the request object, and the wallet's response.

use knackmesh_protocol::{
    credential::{ALIGNMENT_BY_URL, Credential, VCT},
    dcql,
    jose::jwe::{self, AgreementKey},
    json,
    limits::{DCQL_ALTERNATIVES_MAX, WALLET_PRESENTATIONS_MAX, WALLET_RESPONSE_BYTES_MAX},
    query::{ClaimFacts, Expr, Profile, Query, SkillTerm},
    skill::{Level, SkillId},
    text::shown,
    time::Timestamp,
    vocabulary::{Vocabulary, licence},
};
use serde_json::{Map, Value, json};

use super::{
    Denial,
    link::{self, Parameters},
};
use crate::api::{Error, Exit, openid4vp::Ask};

const OPEN_BADGE: &str = "https://purl.imsglobal.org/spec/vc/ob/vocab.html#OpenBadgeCredential";

/// The formats that are asked for, the one that discloses least first, each with the prefix of its parts of the query.
const FORMATS: [(&str, &str); 3] = [("sd", "dc+sd-jwt"), ("ldp", "ldp_vc"), ("jwt", "jwt_vc_json")];

/// What of a search query a credential can prove. An occupation stands for itself, not for its skills.
pub fn provable(query: &Query) -> Result<Query, Error> {
    fn narrow(expr: &Expr) -> Result<Expr, Error> {
        let all = |parts: &[Expr]| parts.iter().map(narrow).collect::<Result<_, _>>();
        let of = |term: &SkillTerm, any_of: Vec<SkillId>| Expr::Skill(SkillTerm { any_of, ..term.clone() });
        let occupation = |term: &SkillTerm| {
            let first = term.any_of.iter().find(|id| id.is_occupation());
            first.map(|id| of(term, vec![id.clone()])).ok_or_else(|| unprovable("a whole job"))
        };
        Ok(match expr {
            Expr::And(parts) => Expr::And(all(parts)?),
            Expr::Or(parts) => Expr::Or(all(parts)?),
            Expr::Job(term) => occupation(term.claims())?,
            Expr::Skill(term) if term.is_collection() => occupation(term)?,
            Expr::Skill(term) if term.is_topic() => of(term, term.any_of[1..].to_vec()),
            Expr::Term(term) if !term.named().is_empty() => {
                let (named, (min, max)) = (term.named().iter().cloned(), term.levels());
                let (occupations, others): (Vec<_>, Vec<_>) = named.partition(SkillId::is_occupation);
                let (licences, skills): (Vec<_>, Vec<_>) = others.into_iter().partition(licence::is_exact);
                // Of the occupations that a title may name, the likeliest.
                let lists = [occupations.into_iter().take(1).collect(), skills, licences];
                let lists = lists.into_iter().filter(|any_of: &Vec<SkillId>| !any_of.is_empty());
                Expr::Or(lists.map(|any_of| Expr::Skill(SkillTerm { any_of, min, max })).collect())
            }
            Expr::Skill(_) | Expr::Issuer(_) => expr.clone(),
            other => return Err(unprovable(&format!("`{}`", shown(&other.to_string())))),
        })
    }
    let query = Query::new(narrow(query.expr())?).map_err(|e| unprovable(&e.to_string()))?;
    if clauses(query.expr())?.iter().any(Vec::is_empty) {
        Err(unprovable("an issuer alone"))
    } else {
        Ok(query)
    }
}

fn unprovable(what: &str) -> Error {
    let hint = "name skills, licences, occupations or credential:\"TITLE\", joined by AND and OR";
    Error::new(Exit::Usage, format!("a wallet cannot be asked for {what}"), hint)
}

/// The sets of terms of which one has to be met in full.
fn clauses(expr: &Expr) -> Result<Vec<Vec<&SkillTerm>>, Error> {
    let bounded = |clauses: &[Vec<&SkillTerm>]| match clauses.len() * FORMATS.len() <= DCQL_ALTERNATIVES_MAX {
        true => Ok(()),
        false => Err(unprovable("so many alternatives")),
    };
    let mut all = vec![Vec::new()];
    match expr {
        Expr::Skill(term) => all = vec![vec![term]],
        Expr::Or(parts) => {
            all = parts.iter().map(clauses).collect::<Result<Vec<_>, _>>()?.concat();
            bounded(&all)?;
        }
        Expr::And(parts) => {
            for part in parts {
                let more = clauses(part)?;
                all = all
                    .iter()
                    .flat_map(|one| more.iter().map(move |other| [&one[..], other].concat()))
                    .collect();
                bounded(&all)?;
            }
        }
        _ => {}
    }
    Ok(all)
}

/// A provable query in words.
pub fn describe(expr: &Expr, vocabulary: &Vocabulary) -> String {
    let inner = |part: &Expr| match part {
        Expr::And(_) | Expr::Or(_) => format!("({})", describe(part, vocabulary)),
        _ => describe(part, vocabulary),
    };
    match expr {
        Expr::And(parts) => parts.iter().map(inner).collect::<Vec<_>>().join(" AND "),
        Expr::Or(parts) => parts.iter().map(inner).collect::<Vec<_>>().join(" OR "),
        Expr::Skill(SkillTerm { any_of, min, max }) => {
            let name = any_of.first().map(|id| vocabulary.display_name(id)).unwrap_or_default();
            let others = match any_of.as_slice() {
                [one] if one.is_occupation() => " (the occupation)",
                [_] => "",
                _ => " or what counts as it",
            };
            match (*min, *max) {
                (Level::MIN, Level::MAX) => format!("{name}{others}"),
                (min, max) if min == max => format!("{name}{others}, level {min}"),
                (min, max) => format!("{name}{others}, level {min}–{max}"),
            }
        }
        other => other.to_string(),
    }
}

/// The DCQL query for a provable one. `titles` are spellings of the named credentials in it, since DCQL compares exactly.
pub fn dcql(query: &Query, vocabulary: &Vocabulary, titles: &[&str]) -> Result<Value, Error> {
    // A term has a set of claims for each skill that it names by URL, and two more. A query that gets too long names fewer.
    let naming = |most| dcql_naming(most, query, vocabulary, titles);
    naming(DCQL_ALTERNATIVES_MAX - 2).or_else(|_| naming(1)).or_else(|_| naming(0))
}

fn dcql_naming(most: usize, query: &Query, vocabulary: &Vocabulary, titles: &[&str]) -> Result<Value, Error> {
    let conjuncts = match query.expr() {
        Expr::And(parts) => parts.as_slice(),
        one => std::slice::from_ref(one),
    };
    let (mut credentials, mut sets, mut terms) = (Vec::new(), Vec::new(), Vec::<&SkillTerm>::new());
    for conjunct in conjuncts {
        let mut options = Vec::new();
        let clauses = clauses(conjunct)?;
        for ((prefix, _), clause) in
            FORMATS.iter().flat_map(|format| clauses.iter().map(move |one| (format, one)))
        {
            let mut ids = Vec::new();
            for term in clause {
                let number = terms.iter().position(|known| known == term).unwrap_or_else(|| {
                    credentials.extend(parts(terms.len() + 1, term, most, vocabulary, titles));
                    terms.push(term);
                    terms.len() - 1
                });
                ids.push(format!("{prefix}-{}", number + 1));
            }
            options.extend((!ids.is_empty()).then_some(ids));
        }
        sets.extend((!options.is_empty()).then(|| json!({"options": options})));
    }
    let value = json!({"credentials": credentials, "credential_sets": sets});
    dcql::Query::parse(&value.to_string()).map_err(|_| unprovable("so many skills at once"))?;
    Ok(value)
}

/// A part of the query in each format.
fn parts(
    number: usize,
    term: &SkillTerm,
    by_url_max: usize,
    vocabulary: &Vocabulary,
    titles: &[&str],
) -> [Value; FORMATS.len()] {
    let mut names: Vec<String> =
        term.any_of.iter().map(|id| vocabulary.display_name(id).into_owned()).collect();
    let is_meant = |title: &&&str| licence::credential_id(title).is_some_and(|id| term.any_of.contains(&id));
    names.extend(titles.iter().filter(is_meant).map(|title| (*title).to_owned()));
    names.dedup();
    let is_exact = term.any_of.iter().all(licence::is_exact);
    FORMATS.map(|(prefix, format)| {
        let is_sd_jwt = format == "dc+sd-jwt";
        let claim = |id: &str, steps: Value, values: Value| {
            let subject = (!is_sd_jwt).then(|| json!("credentialSubject"));
            let path: Vec<Value> =
                subject.into_iter().chain(steps.as_array().cloned().unwrap_or_default()).collect();
            json!({"id": id, "path": path, "values": values})
        };
        let mut claims =
            vec![claim("skill", json!(["achievement", "alignment", null, "targetUrl"]), json!(term.any_of))];
        let mut sets = vec![vec!["skill"]];
        if is_exact {
            claims.push(claim("title", json!(["achievement", "name"]), json!(names)));
            sets.push(vec!["title"]);
        } else if is_sd_jwt {
            let levels: Vec<String> =
                (term.min.get()..=term.max.get()).map(|level| level.to_string()).collect();
            claims.push(claim("level", json!(["result", null, "value"]), json!(levels)));
            sets[0].push("level");
        } else {
            // Other issuers name the skill in another framework.
            claims.push(claim("name", json!(["achievement", "alignment", null, "targetName"]), json!(names)));
            sets.push(vec!["name"]);
        }
        // These come first: a wallet takes the first set that it matches, also if it cannot disclose an array's element.
        let mut preferred = Vec::new();
        for (skill, n) in term.any_of.iter().zip(1..=by_url_max).filter(|_| is_sd_jwt) {
            let id = format!("skill-{n}");
            claims.push(json!({"id": id, "path": ["achievement", ALIGNMENT_BY_URL, skill]}));
            preferred.push(if is_exact { json!([id]) } else { json!([id, "level"]) });
        }
        let sets: Vec<Value> = preferred.into_iter().chain(sets.into_iter().map(Value::from)).collect();
        let meta = match format {
            "dc+sd-jwt" => json!({"vct_values": [VCT]}),
            "jwt_vc_json" => json!({"type_values": [[OPEN_BADGE], ["OpenBadgeCredential"]]}),
            _ => json!({"type_values": [[OPEN_BADGE]]}),
        };
        // A badge states its level by reference, which DCQL cannot follow, so the wallet may send several.
        json!({
            "id": format!("{prefix}-{number}"), "format": format, "multiple": !is_sd_jwt, "meta": meta,
            "claims": claims, "claim_sets": sets,
        })
    })
}

/// Whether credentials, each with the part that it came for, meet a request.
pub fn is_met(ask: &Ask, presented: &[(&str, &Credential)], vocabulary: &Vocabulary) -> bool {
    let Some(query) = &ask.skills else {
        let query = dcql::Query::from_value(&ask.dcql);
        return query
            .is_ok_and(|query| knackmesh_protocol::credential::answering::check(&query, presented).is_ok());
    };
    let attained = |credential: &Credential| {
        let known = credential.skills().into_iter().map(|one| (one.known_by(vocabulary), one.proven_level()));
        known.chain(credential.attainments()).collect::<Vec<_>>()
    };
    let attained: Vec<_> =
        presented.iter().map(|(_, credential)| (*credential, attained(credential))).collect();
    let claims = attained.iter().flat_map(|(credential, skills)| {
        let (tier, issuer) = (credential.tier(), credential.issuer_did());
        skills.iter().map(move |(skill, level)| ClaimFacts { skill, level: Some(*level), tier, issuer })
    });
    query.matches(&Profile { claims: claims.collect(), ..Profile::default() })
}

/// Whether a VCALM exchange may answer too. It has neither DCQL nor encryption.
pub fn allows_exchange(ask: &Ask) -> bool {
    ask.skills.is_some() && ask.encryption.is_none()
}

/// The link that a wallet opens. With `browser`, the digest of a cookie, the wallet is sent back to that browser afterwards.
pub fn request_link(ask: &Ask, browser: Option<&str>) -> String {
    let uri = format!("{}/requests/{}", ask.url, state(ask, browser));
    link::request(&[("client_id", &ask.verifier.client_id), ("request_uri", &uri)])
}

fn state(ask: &Ask, browser: Option<&str>) -> String {
    browser.map_or_else(|| ask.id.clone(), |browser| format!("{}.{browser}", ask.id))
}

/// The id of a request and the digest of a cookie, from a `state` or the end of a request URI.
pub fn split_state(state: &str) -> (&str, Option<&str>) {
    state.split_once('.').map_or((state, None), |(id, browser)| (id, Some(browser)))
}

/// The claims of the request object.
pub fn request_object(ask: &Ask, browser: Option<&str>, now: Timestamp) -> Value {
    let algorithms = json!(["ES256", "Ed25519", "EdDSA"]);
    let mut metadata = json!({"vp_formats_supported": {
        "dc+sd-jwt": {"sd-jwt_alg_values": algorithms, "kb-jwt_alg_values": algorithms},
        "jwt_vc_json": {"alg_values": algorithms},
        "ldp_vc": {
            "proof_type_values": ["DataIntegrityProof", "Ed25519Signature2020"],
            "cryptosuite_values": ["eddsa-rdfc-2022", "ecdsa-rdfc-2019", "eddsa-jcs-2022", "ecdsa-jcs-2019"],
        },
    }});
    if let Some(name) = &ask.verifier.name {
        metadata["client_name"] = json!(name);
    }
    if let Some(seed) = ask.encryption {
        let key = AgreementKey::from_seed(seed).public();
        let mut jwk = key.to_jwk();
        let about =
            [("kid", key.thumbprint()), ("alg", jwe::ALGORITHM.to_owned()), ("use", "enc".to_owned())];
        jwk.extend(about.map(|(name, value)| (name.to_owned(), json!(value))));
        metadata["jwks"] = json!({"keys": [jwk]});
        metadata["encrypted_response_enc_values_supported"] = json!(jwe::ENCRYPTIONS);
    }
    json!({
        "aud": "https://self-issued.me/v2",
        "iat": now.unix_ms() / 1000,
        "exp": ask.expires.unix_ms() / 1000,
        "client_id": ask.verifier.client_id,
        "response_type": "vp_token",
        "response_mode": if ask.encryption.is_some() { "direct_post.jwt" } else { "direct_post" },
        "response_uri": format!("{}/responses/{}", ask.url, ask.id),
        "nonce": ask.nonce,
        "state": state(ask, browser),
        "dcql_query": ask.dcql,
        "client_metadata": metadata,
    })
}

/// A wallet's response, whose presentations are not verified yet.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Response {
    /// The wallet's error code, in place of presentations.
    pub declined: Option<String>,
    /// Each with the part of the query that it is for.
    pub presentations: Vec<(String, String)>,
    pub browser: Option<String>,
}

impl Response {
    pub fn parse(ask: &Ask, form: &[u8]) -> Result<Self, Denial> {
        let members = members(ask, form)?;
        let (id, browser) = split_state(members["state"].as_str().unwrap_or_default());
        if id != ask.id || browser.is_some_and(|browser| link::secret(browser).is_none()) {
            return Err(Denial::invalid_request("state is not that of the request"));
        }
        let mut response = Response { browser: browser.map(str::to_owned), ..Response::default() };
        if let Some(error) = members["error"].as_str() {
            return Ok(Response { declined: Some(shown(error)), ..response });
        }
        let token = members["vp_token"].as_object();
        for (part, shown) in
            token.ok_or_else(|| Denial::invalid_request("vp_token is missing or no object"))?
        {
            if !ask.dcql["credentials"]
                .as_array()
                .is_some_and(|all| all.iter().any(|one| one["id"] == **part))
            {
                return Err(Denial::invalid_request(format!("{part} was not asked for")));
            }
            // Drafts had one presentation in place of the list.
            let all = shown.as_array().map_or(std::slice::from_ref(shown), Vec::as_slice);
            let text = |one: &Value| one.as_str().map_or_else(|| one.to_string(), str::to_owned);
            response.presentations.extend(all.iter().map(|one| (part.clone(), text(one))));
        }
        match response.presentations.len() {
            1..=WALLET_PRESENTATIONS_MAX => Ok(response),
            _ => Err(Denial::invalid_request(format!("send 1 to {WALLET_PRESENTATIONS_MAX} presentations"))),
        }
    }
}

/// The parameters of a response, decrypted where the request says so.
fn members(ask: &Ask, form: &[u8]) -> Result<Value, Denial> {
    let invalid = |why: &dyn std::fmt::Display| Denial::invalid_request(why.to_string());
    let parse = |text: &str| json::parse(text, WALLET_RESPONSE_BYTES_MAX).map_err(|e| invalid(&e));
    let form = Parameters::parse(form).map_err(|name| invalid(&format!("{name} is repeated")))?;
    match (ask.encryption, form.get("response")) {
        (Some(seed), Some(token)) => parse(&String::from_utf8_lossy(
            &AgreementKey::from_seed(seed).decrypt(token).map_err(|e| invalid(&e))?,
        )),
        // A wallet that cannot encrypt says so in the clear (OpenID4VP section 8.3.1).
        (Some(_), None) if form.get("error").is_none() => Err(invalid(&"the response must be encrypted")),
        _ => {
            let mut members: Map<String, Value> =
                form.iter().map(|(name, text)| (name.to_owned(), json!(text))).collect();
            members.extend(
                form.get("vp_token").map(parse).transpose()?.map(|token| ("vp_token".to_owned(), token)),
            );
            Ok(members.into())
        }
    }
}

impl Ask {
    /// The `openid4vp:` link that a wallet opens.
    pub fn link(&self) -> String {
        request_link(self, None)
    }
}
