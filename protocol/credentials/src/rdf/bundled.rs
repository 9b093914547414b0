//! The contexts that documents may name by URL. None is ever fetched: what a term means may not depend on
//! who answers today.
//!
//! `contexts/README.md` says where they come from.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, OnceLock, PoisonError},
};

use serde_json::Value;

use super::{
    Form, RdfError,
    active::{Active, Coercion, Definition, Name, Scope, Source},
    budget::Budget,
    keyword::Keyword,
    local::{Container, Local, Part},
};
use crate::limits::RDF_DERIVED_CONTEXTS_MAX;

/// A context that is part of this program.
#[derive(Clone, Copy, Debug)]
pub struct BundledContext {
    /// The URL that documents name it by.
    pub url: &'static str,
    /// The document that the URL stands for.
    pub text: &'static str,
    /// SHA-256 of the text, in hexadecimal.
    pub sha256: &'static str,
    /// Whether each of its properties has one name, so that it may stand in a [`Form::Plain`](super::Form)
    /// document.
    pub is_plain: bool,
}

/// Declares the contexts: URL, file, SHA-256 of the file, whether it is plain.
macro_rules! bundled {
    ($($url:literal $file:literal $sha256:literal $is_plain:literal)*) => {
        /// Every context that a document may name.
        pub const BUNDLED_CONTEXTS: &[BundledContext] = &[$(BundledContext {
            url: $url,
            text: include_str!(concat!("contexts/", $file)),
            sha256: $sha256,
            is_plain: $is_plain,
        }),*];
    };
}

bundled! {
    "https://www.w3.org/ns/credentials/v2"
        "credentials-v2.json" "59955ced6697d61e03f2b2556febe5308ab16842846f5b586d7f1f7adec92734" true
    "https://www.w3.org/ns/credentials/examples/v2"
        "credentials-examples-v2.json" "57393fbc69d6efb9b9b5dc9cb6b9880b0944360abfe2eaf459c9e58cf2279d7c" true
    "https://www.w3.org/ns/credentials/undefined-terms/v2"
        "credentials-undefined-terms-v2.json" "82dab514ba44eb18f5d1b0f638c5e140c6a556fbfb5089601bdc0fa5eb8b2581" true
    "https://www.w3.org/ns/credentials/status/v1"
        "credentials-status-v1.json" "fd08cbf28ddd829ab2f1978c48f43ab07a112c1c90245a0cfac7ba721c65170c" true
    "https://www.w3.org/2018/credentials/v1"
        "credentials-v1.json" "ab4ddd9a531758807a79a5b450510d61ae8d147eab966cc9a200c07095b0cdcc" true
    "https://www.w3.org/2018/credentials/examples/v1"
        "credentials-examples-v1.json" "2070ae4e75bc3b4c2cfe2b8b6e86ec45119672bbb5da283f0399ea96c60a0104" false
    "https://www.w3.org/ns/odrl.jsonld"
        "odrl.json" "f9937a5cf820abc39a1b954a3752132a9334fb23ec4a379e77a74a007c8f567d" false
    "https://www.w3.org/ns/did/v1"
        "did-v1.json" "62c1054bf404d6dd3a4b26b64f830fd72095f6a26edc4469908c94351352ce5f" true
    "https://w3id.org/security/data-integrity/v1"
        "data-integrity-v1.json" "b5d829bd09aa7c42abc6efa0c8ed7635313b5487f37ccfce3ecd149ca9418554" true
    "https://w3id.org/security/data-integrity/v2"
        "data-integrity-v2.json" "67f21e6e33a6c14e5ccfd2fc7865f7474fb71a04af7e94136cb399dfac8ae8f4" true
    "https://w3id.org/security/multikey/v1"
        "multikey-v1.json" "c5f3806f8286920573221938917988a18a4cc5a09e968d29649613c7a1c2b1f6" true
    "https://w3id.org/security/suites/ed25519-2020/v1"
        "ed25519-2020-v1.json" "b9e1ab971fd8bf2c7553e0c4a9438e0b9450afde1ea1ca5b2492368b9f549588" true
    "https://w3id.org/security/suites/ed25519-2018/v1"
        "ed25519-2018-v1.json" "166c6abb9e08176cee5f6c87c9c1bbfefa5717da391bcac525e5437f93eab809" true
    "https://w3id.org/security/suites/jws-2020/v1"
        "jws-2020-v1.json" "d648e05ddc6577827ca2bfd5e931f53e9ebc6e52a57a8da81df4ec8c46ffcd1e" true
    "https://w3id.org/security/v1"
        "security-v1.json" "abaf97e107d1925503c433dcaf3ffd2831697cacc1ed2a293e1bc8030d5bcb47" false
    "https://w3id.org/security/v2"
        "security-v2.json" "611bd81151d5efe53ec9aed78f5a813e577287bc9451ee26d6879b1b8b46bc3b" false
    "https://w3id.org/vc/status-list/2021/v1"
        "status-list-2021-v1.json" "634d71c159289f068c96012e4511c657fdf82ac4231900081bda3ba24e2e1160" true
    "https://w3id.org/vc-revocation-list-2020/v1"
        "revocation-list-2020-v1.json" "9fe1e5bd6d2f709e4628947c86455f2d97204e07ed7b7ae51d559e35e5238e9d" true
    "https://purl.imsglobal.org/spec/ob/v3p0/context.json"
        "ob-v3p0.json" "b077fa134d909d92c1dcd1c153f2af1b244aeb415967fdc1467d7fc5dd48ac10" true
    "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.1.json"
        "ob-v3p0-3.0.1.json" "cfc147db5fd5e3575b06bd471fe04784e92de69296f64a351b8dff0ec3372e9c" true
    "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.2.json"
        "ob-v3p0-3.0.2.json" "bba433989e1e700ca60838a3c22378e7d8381aeb0c9590f9ddf84d1714f10296" true
    "https://purl.imsglobal.org/spec/ob/v3p0/context-3.0.3.json"
        "ob-v3p0-3.0.3.json" "3d34f4d4ef1bce691106e63798beb5e7b862ba841423f5ee1e53ab7ddf3bca84" true
    "https://purl.imsglobal.org/spec/ob/v3p0/extensions.json"
        "ob-v3p0-extensions.json" "146f85aa16effd7ca1da8056eb443f53ce1eca8a34186cb062832c0a97d889c3" true
    "https://purl.imsglobal.org/spec/clr/v2p0/context.json"
        "clr-v2p0.json" "e198d7b517d74c5036434ce495086f67b10244709e9a3df9dcb7f8b1579b6167" true
    "https://purl.imsglobal.org/spec/clr/v2p0/context-2.0.1.json"
        "clr-v2p0-2.0.1.json" "880f1902d4158f2f33ce06af41b90719977cd1ea337a9de2e41edb3ff5e543d6" true
    "https://w3id.org/openbadges/v2"
        "ob-v2p0.json" "393a890d7d95eb3a86f5f12309648a64c2d0676e5270e2967b5341a2dcea13d2" false
    "https://w3id.org/blockcerts/v3"
        "blockcerts-v3.json" "7b5a4f9771640918b6e3169af29374b38a9f914dcfed77675db7944c8f1a1152" true
    "https://w3id.org/blockcerts/schema/3.0/context.json"
        "blockcerts-v3.json" "7b5a4f9771640918b6e3169af29374b38a9f914dcfed77675db7944c8f1a1152" true
    "https://www.blockcerts.org/schema/3.0/context.json"
        "blockcerts-v3.json" "7b5a4f9771640918b6e3169af29374b38a9f914dcfed77675db7944c8f1a1152" true
    "https://w3id.org/blockcerts/v3.1"
        "blockcerts-v3.1.json" "2fc073679f0e05bba5984a3110c0bfcfbc9401c2a5874115e9a9bb12204001f3" true
    "https://w3id.org/blockcerts/schema/3.1/context.json"
        "blockcerts-v3.1.json" "2fc073679f0e05bba5984a3110c0bfcfbc9401c2a5874115e9a9bb12204001f3" true
    "https://www.blockcerts.org/schema/3.1/context.json"
        "blockcerts-v3.1.json" "2fc073679f0e05bba5984a3110c0bfcfbc9401c2a5874115e9a9bb12204001f3" true
    "https://w3id.org/blockcerts/v3.2"
        "blockcerts-v3.2.json" "fa5afe993720de6d030dc78cb8d33085e4e8a58704e26c8eefa536f4ab7b9731" true
    "https://w3id.org/blockcerts/schema/3.2/context.json"
        "blockcerts-v3.2.json" "fa5afe993720de6d030dc78cb8d33085e4e8a58704e26c8eefa536f4ab7b9731" true
    "https://www.blockcerts.org/schema/3.2/context.json"
        "blockcerts-v3.2.json" "fa5afe993720de6d030dc78cb8d33085e4e8a58704e26c8eefa536f4ab7b9731" true
    "https://w3id.org/security/suites/merkle-2019/v1"
        "merkle-2019-v1.json" "953b934ec954fab06c3d48e524ac66f0f66531b86fa91330f66e8fc4ba536ff4" true
    "https://w3id.org/security/suites/chained-2021/v1"
        "chained-2021-v1.json" "d92de480e9478a76ba64a67209e15b4746758e0f28f074a4b5dc5ac8a684073d" true
}

/// Whether a context is one of Blockcerts'. They define everyday words (`content`, `display`, `claim`) that other issuers
/// define for themselves, so their words are not reserved: they are treated like a context in the document.
fn is_of_blockcerts(url: &str) -> bool {
    ["blockcerts", "/merkle-2019/", "/chained-2021/"].iter().any(|part| url.contains(part))
}

/// The IRIs that Blockcerts' contexts give to a credential's terms, and no other context does.
const BLOCKCERTS_NAMESPACE: &str = "https://w3id.org/blockcerts#";
const BLOCKCERTS_CLAIM: &str = "https://schema.org/claim";
const BLOCKCERTS_KEY: &str = "https://w3id.org/security#publicKey";
const BLOCKCERTS_CRITERIA: &str = "https://schema.org/criteria";

/// The bundled contexts, parsed, and what was derived from them.
pub(super) struct Contexts {
    by_url: BTreeMap<&'static str, (BundledContext, Arc<Local>)>,
    initial: Arc<Active>,
    /// Remembered so that it need not be derived again; whether it is here changes no outcome.
    derived: Mutex<Derived>,
    words: OnceLock<Words>,
}

/// The words of the plain contexts, which readers of plain JSON look for, and the IRIs that they stand for.
#[derive(Default)]
struct Words {
    terms: BTreeSet<Arc<str>>,
    /// Every term for each IRI, [`UNREAD`] included. IRIs begin alike, so they are found by their ends.
    names: BTreeMap<Ending, Vec<Named>>,
}

/// An IRI with its terms.
type Named = (Arc<str>, BTreeSet<Arc<str>>);
/// The length and the last bytes of a text.
type Ending = (usize, u64);

fn ending(iri: &str) -> Ending {
    (iri.len(), iri.as_bytes().last_chunk().map_or(0, |last| u64::from_le_bytes(*last)))
}

impl Words {
    fn of(&self, iri: &str) -> Option<&BTreeSet<Arc<str>>> {
        self.names.get(&ending(iri))?.iter().find(|(known, _)| **known == *iri).map(|(_, terms)| terms)
    }

    fn add(&mut self, iri: &Arc<str>, term: &Arc<str>) {
        let alike = self.names.entry(ending(iri)).or_default();
        match alike.iter_mut().find(|(known, _)| known == iri) {
            Some((_, terms)) => _ = terms.insert(term.clone()),
            None => alike.push((iri.clone(), BTreeSet::from([term.clone()]))),
        }
    }
}

/// How an IRI is used. Open Badges uses some for both a property and the type of its values.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Position {
    Property,
    Type,
}

/// Namespaces in which an IRI ends in its term: the `@vocab` of bundled contexts, and this project's.
const VOCABULARIES: [&str; 4] = [
    "https://www.w3.org/ns/credentials/undefined-term#",
    "https://www.w3.org/ns/credentials/examples#",
    "urn:knackmesh:trust-list#",
    "urn:knackmesh:",
];

fn vocabulary_term(iri: &str) -> Option<&str> {
    VOCABULARIES.iter().find_map(|namespace| iri.strip_prefix(namespace))
}

/// Schemes of URLs that readers of plain JSON look for. As a prefix, each would turn such a URL into another.
const SCHEMES: [&str; 5] = ["data", "did", "http", "https", "urn"];

/// Terms of the plain contexts that nothing takes from a document's JSON, but to show the document itself: everyday words that
/// issuers define for themselves, which misleads nobody.
const UNREAD: [&str; 36] = [
    "Address",
    "GeoCoordinates",
    "Image",
    "additionalName",
    "address",
    "addressCountry",
    "addressCountryCode",
    "addressLocality",
    "addressRegion",
    "audience",
    "caption",
    "dateOfBirth",
    "email",
    "familyName",
    "familyNamePrefix",
    "genre",
    "geo",
    "givenName",
    "honorificPrefix",
    "honorificSuffix",
    "image",
    "latitude",
    "licenseNumber",
    "longitude",
    "official",
    "parentOrg",
    "patronymicName",
    "phone",
    "points",
    "postOfficeBoxNumber",
    "postalCode",
    "role",
    "source",
    "streetAddress",
    "term",
    "version",
];

impl Contexts {
    /// The only ones that there are, parsed when they are first needed.
    pub(super) fn bundled() -> &'static Self {
        static BUNDLED: OnceLock<Contexts> = OnceLock::new();
        BUNDLED.get_or_init(|| Contexts {
            by_url: BUNDLED_CONTEXTS.iter().map(|c| (c.url, (*c, Arc::new(c.parse())))).collect(),
            initial: Arc::new(Active { is_bundled: true, ..Active::default() }),
            derived: Mutex::default(),
            words: OnceLock::new(),
        })
    }

    /// The context in which nothing is defined.
    pub(super) fn initial(&self) -> &Arc<Active> {
        &self.initial
    }

    /// The context that `url` stands for.
    pub(super) fn get(&self, url: &str) -> Result<&Arc<Local>, RdfError> {
        let found = self.by_url.get(url).map(|(_, local)| local);
        found.ok_or_else(|| RdfError::UnknownContext(RdfError::named(url)))
    }

    /// What in a context of a document keeps the document from being plain: a context that gives a property several
    /// names, or a definition that makes another thing of a word that readers look for. `active` is what came of it.
    pub(super) fn unplain<'l>(&self, local: &'l Local, active: &Active) -> Option<&'l str> {
        local.parts.iter().find_map(|part| match part {
            Part::Null => Some("@context"),
            Part::Url(url) => {
                let is_plain = self.by_url.get(&**url).is_none_or(|(bundled, _)| bundled.is_plain);
                (!is_plain).then_some("@context")
            }
            Part::Terms(terms) => terms.entries.keys().map(|term| &**term).find(|term| {
                let definition = active.terms.get(*term);
                definition.is_some_and(|definition| !self.is_plainly_defined(term, definition))
            }),
        })
    }

    /// Whether a document may define `term` so: as nobody's word, or as the word that readers take it for, of values that
    /// stand as they stand everywhere.
    fn is_plainly_defined(&self, term: &str, definition: &Definition) -> bool {
        let Container { language, index, id, kind, .. } = definition.container;
        let is_moved = language || index || id || kind || definition.nest.is_some();
        let is_renamed = matches!(definition.coercion, Coercion::Vocab | Coercion::Json);
        if definition.is_reverse || SCHEMES.contains(&term) {
            return false;
        }
        if !self.words().terms.contains(term) {
            return true;
        }
        match &definition.name {
            Name::Keyword(Keyword::Id) => term == "id",
            Name::Keyword(Keyword::Type) => term == "type",
            Name::Iri(iri) => !is_moved && !is_renamed && self.belong_together(term, iri),
            Name::Keyword(_) | Name::Nothing => false,
        }
    }

    /// Whether `text`, which stands for `iri`, does so for every reader of plain JSON as well: both are of a plain
    /// context and belong together, or neither is of any.
    pub(super) fn belong_together(&self, text: &str, iri: &Arc<str>) -> bool {
        // Open Badges has the same word for another IRI. Neither decides anything.
        if text == "criteria" && &**iri == BLOCKCERTS_CRITERIA {
            return true;
        }
        let (words, is_spelled_out) = (self.words(), text == &**iri);
        // Both names of schema.org are its own, and the one without encryption is the older.
        let secure =
            iri.strip_prefix("http://schema.org/").map(|name| format!("https://schema.org/{name}").into());
        let iri = secure.as_ref().unwrap_or(iri);
        let terms = words.of(iri).filter(|terms| terms.iter().any(|term| !UNREAD.contains(&&**term)));
        match (words.terms.get(text), terms.is_some()) {
            (Some(term), true) => terms.is_some_and(|terms| terms.contains(term)),
            (None, false) => match self.terms_for(iri) {
                _ if is_spelled_out => true,
                Some(terms) => terms.contains(text),
                None => vocabulary_term(iri).is_none_or(|term| term == text),
            },
            _ => false,
        }
    }

    /// Whether the name of `iri` is fixed, so that no document can choose another.
    pub(super) fn is_named(&self, iri: &str) -> bool {
        let is_blockcerts = iri.starts_with(BLOCKCERTS_NAMESPACE)
            || [BLOCKCERTS_CLAIM, BLOCKCERTS_CRITERIA, BLOCKCERTS_KEY].contains(&iri);
        self.terms_for(iri).is_some() || vocabulary_term(iri).is_some() || is_blockcerts
    }

    /// The name under which readers find `iri`, whatever a document calls it.
    pub(super) fn name<'a>(&'a self, iri: &'a str, position: Position) -> &'a str {
        let fits =
            |term: &&Arc<str>| term.starts_with(char::is_lowercase) == (position == Position::Property);
        let name = match self.terms_for(iri) {
            Some(terms) => terms.iter().rfind(fits).map(|term| &**term),
            None => vocabulary_term(iri).or_else(|| {
                iri.rsplit(['#', '/', ':']).next().filter(|end| !self.words().terms.contains(*end))
            }),
        };
        name.filter(|name| !matches!(*name, "" | "id" | "type") && !name.starts_with('@')).unwrap_or(iri)
    }

    fn terms_for(&self, iri: &str) -> Option<&BTreeSet<Arc<str>>> {
        let words = self.words();
        words
            .of(iri)
            .or_else(|| words.of(&format!("https://schema.org/{}", iri.strip_prefix("http://schema.org/")?)))
    }

    fn words(&self) -> &Words {
        self.words.get_or_init(|| {
            let mut words = Words::default();
            let plain = self
                .by_url
                .values()
                .filter(|(bundled, _)| bundled.is_plain && !is_of_blockcerts(bundled.url));
            let mut seen = BTreeSet::new();
            for (_, local) in plain {
                self.collect(&self.initial, local, Scope::Document, &mut words, &mut seen);
            }
            words
        })
    }

    /// Adds the words of `local` as applied to `base`, and of the contexts within it.
    fn collect(
        &self,
        base: &Arc<Active>,
        local: &Arc<Local>,
        scope: Scope,
        words: &mut Words,
        seen: &mut BTreeSet<usize>,
    ) {
        let mut source = BundledSource { contexts: self, budget: Budget::default() };
        let Ok(active) = base.with(local, scope, &mut source) else { return };
        if !seen.insert(Arc::as_ptr(local).addr()) {
            return;
        }
        for (term, definition) in &active.terms {
            let is_read = !UNREAD.contains(&&**term);
            words.terms.extend(is_read.then(|| term.clone()));
            if let Name::Iri(iri) = &definition.name {
                words.add(iri, term);
            }
            if let Some(scoped) = &definition.scoped {
                self.collect(&active, scoped, Scope::Property, words, seen);
            }
        }
    }

    /// `base` with `local` applied to it, both of which are bundled or derived from what is.
    pub(super) fn derive(
        &self,
        base: &Arc<Active>,
        local: &Arc<Local>,
        scope: Scope,
    ) -> Result<Arc<Active>, RdfError> {
        let derived = || self.derived.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(result) = derived().get(base, local, scope) {
            return Ok(result);
        }
        let mut source = BundledSource { contexts: self, budget: Budget::default() };
        let result = base.with(local, scope, &mut source)?;
        let mut derived = derived();
        if derived.steps.len() >= RDF_DERIVED_CONTEXTS_MAX {
            derived.steps.clear();
        }
        derived.keep(base, local, scope, &result);
        Ok(result)
    }
}

impl BundledContext {
    fn parse(&self) -> Local {
        let document: Result<Value, _> = serde_json::from_str(self.text);
        let local = document.ok().and_then(|d| Local::parse(d.get("@context")?, true).ok());
        // A test parses all of them.
        local.unwrap_or_else(|| unreachable!("{} is a context", self.url))
    }
}

/// Where bundled contexts find those that they name; what deriving them costs is nobody's to pay.
struct BundledSource<'c> {
    contexts: &'c Contexts,
    budget: Budget,
}

impl Source for BundledSource<'_> {
    fn budget(&mut self) -> &mut Budget {
        &mut self.budget
    }

    fn apply(&mut self, base: &Arc<Active>, url: &str, scope: Scope) -> Result<Arc<Active>, RdfError> {
        self.contexts.derive(base, self.contexts.get(url)?, scope)
    }
}

/// The contexts of one document, and what was derived from them.
pub(super) struct Session {
    contexts: &'static Contexts,
    form: Form,
    derived: Derived,
    pub(super) budget: Budget,
}

impl Session {
    pub(super) fn new(contexts: &'static Contexts, form: Form) -> Self {
        Session { contexts, form, derived: Derived::default(), budget: Budget::default() }
    }

    /// `base` with `local` applied to it. Each is paid for once, whether it is remembered or not.
    ///
    /// # Errors
    /// Those of [`Active::with`], and [`RdfError::NotPlain`] where the document must be plain.
    pub(super) fn derive(
        &mut self,
        base: &Arc<Active>,
        local: &Arc<Local>,
        scope: Scope,
    ) -> Result<Arc<Active>, RdfError> {
        if let Some(result) = self.derived.get(base, local, scope) {
            return Ok(result);
        }
        let result = if base.is_bundled && local.is_bundled {
            let result = self.contexts.derive(base, local, scope)?;
            self.budget.terms(result.terms.len() + 1)?;
            result
        } else {
            base.with(local, scope, self)?
        };
        if self.form == Form::Plain
            && !local.is_bundled
            && let Some(culprit) = self.contexts.unplain(local, &result)
        {
            return Err(RdfError::NotPlain(RdfError::named(culprit)));
        }
        self.derived.keep(base, local, scope, &result);
        Ok(result)
    }
}

impl Source for Session {
    fn budget(&mut self) -> &mut Budget {
        &mut self.budget
    }

    fn apply(&mut self, base: &Arc<Active>, url: &str, scope: Scope) -> Result<Arc<Active>, RdfError> {
        let local = self.contexts.get(url)?;
        self.derive(base, local, scope)
    }
}

/// Contexts by what they were derived from, and how.
#[derive(Default)]
struct Derived {
    steps: BTreeMap<(usize, usize, Scope), Step>,
}

/// What a context was derived from is kept along with it, so that nothing else can come to its address.
struct Step {
    result: Arc<Active>,
    _from: (Arc<Active>, Arc<Local>),
}

impl Derived {
    fn get(&self, base: &Arc<Active>, local: &Arc<Local>, scope: Scope) -> Option<Arc<Active>> {
        self.steps.get(&Self::key(base, local, scope)).map(|step| step.result.clone())
    }

    fn keep(&mut self, base: &Arc<Active>, local: &Arc<Local>, scope: Scope, result: &Arc<Active>) {
        let step = Step { result: result.clone(), _from: (base.clone(), local.clone()) };
        self.steps.insert(Self::key(base, local, scope), step);
    }

    fn key(base: &Arc<Active>, local: &Arc<Local>, scope: Scope) -> (usize, usize, Scope) {
        (Arc::as_ptr(base).addr(), Arc::as_ptr(local).addr(), scope)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use std::{fs, path::Path};

    use sha2::{Digest, Sha256};

    use super::*;

    /// Names of one IRI in Open Badges contexts that can do no harm: two properties that are called by the type of
    /// their values, and a type with two names.
    const SYNONYMS: [[&str; 2]; 3] =
        [["Profile", "creator"], ["GeoCoordinates", "geo"], ["AchievementCredential", "OpenBadgeCredential"]];

    #[test]
    fn each_context_has_its_hash_and_means_something() {
        let contexts = Contexts::bundled();
        assert_eq!(contexts.by_url.len(), BUNDLED_CONTEXTS.len(), "a URL is stated twice");
        for bundled in BUNDLED_CONTEXTS {
            let hash = crate::wire::hex(&Sha256::digest(bundled.text));
            assert_eq!(hash, bundled.sha256, "{}", bundled.url);
            let local = contexts.get(bundled.url).unwrap();
            let active = contexts.derive(&contexts.initial, local, Scope::Document).unwrap();
            assert!(active.is_bundled && (!active.terms.is_empty() || active.vocab.is_some()));
            // So does each context within.
            for definition in active.terms.values() {
                if let Some(scoped) = &definition.scoped {
                    contexts.derive(&active, scoped, Scope::Property).unwrap();
                }
            }
        }
    }

    #[test]
    fn plain_contexts_give_each_property_one_name() {
        let contexts = Contexts::bundled();
        let mut names: BTreeMap<Arc<str>, String> = BTreeMap::new();
        let mut check = |active: &Active| {
            for (term, definition) in &active.terms {
                let (Name::Iri(iri), false) = (&definition.name, definition.is_prefix) else {
                    let is_usual = ["id", "type"].contains(&&**term) || definition.is_prefix;
                    assert!(is_usual, "{term} is {:?}", definition.name);
                    continue;
                };
                // Some property and the type of its values are one word.
                let name = names.entry(iri.clone()).or_insert_with(|| term.to_string());
                let is_same = name.eq_ignore_ascii_case(term) || SYNONYMS.contains(&[name, term]);
                assert!(is_same, "{name} and {term} are {iri}");
            }
        };
        for bundled in BUNDLED_CONTEXTS.iter().filter(|bundled| bundled.is_plain) {
            let local = contexts.get(bundled.url).unwrap();
            let active = contexts.derive(&contexts.initial, local, Scope::Document).unwrap();
            check(&active);
            for scoped in active.terms.values().filter_map(|definition| definition.scoped.as_ref()) {
                check(&contexts.derive(&active, scoped, Scope::Property).unwrap());
            }
        }
    }

    /// What is read of a document belongs among the words that a document's own context may not change.
    #[test]
    fn no_reader_looks_for_an_unread_word() {
        // Documents of Open Badges 2.0, curricula, and those under a certificate have no proofs over RDF.
        const OTHERS: [&str; 5] = ["open_badge_2", "cv", "certified", "vectors", "tests"];
        fn check(folder: &Path) {
            for entry in fs::read_dir(folder).unwrap() {
                let path = entry.unwrap().path();
                if OTHERS.contains(&path.file_stem().unwrap().to_str().unwrap()) {
                    continue;
                }
                if path.is_dir() {
                    check(&path);
                    continue;
                }
                let source = fs::read_to_string(&path).unwrap();
                let source = source.split("mod tests {").next().unwrap();
                for word in UNREAD {
                    assert!(!source.contains(&format!("\"{word}\"")), "{} reads {word}", path.display());
                }
            }
        }
        for folder in ["credential", "did", "dcql"] {
            check(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(folder));
        }
    }

    #[test]
    fn what_is_remembered_is_bounded_and_changes_nothing() {
        let contexts = Contexts::bundled();
        let url = "https://w3id.org/openbadges/v2";
        let derive =
            |base: &Arc<Active>| contexts.derive(base, contexts.get(url).unwrap(), Scope::Document).unwrap();
        let first = derive(&contexts.initial);
        let mut chained = first.clone();
        for _ in 0..RDF_DERIVED_CONTEXTS_MAX + 1 {
            chained = derive(&chained);
        }
        assert!(contexts.derived.lock().unwrap().steps.len() <= RDF_DERIVED_CONTEXTS_MAX);
        assert_eq!(chained.terms, first.terms);
        assert_eq!(derive(&contexts.initial).terms, first.terms);
    }
}
