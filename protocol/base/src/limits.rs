//! The bounds on encodings, keys, text and credentials. `knackmesh_protocol::limits` re-exports them and has all others.
//!
//! A change here recompiles every crate, so a bound belongs here only if a crate below the protocol reads it.

/// Declares the bounds once, as constants and as the table that the specification is checked against.
#[doc(hidden)]
#[macro_export]
macro_rules! limits {
    ($($(#[$doc:meta])* $name:ident : $type:ty = $value:expr;)*) => {
        $($(#[$doc])* pub const $name: $type = $value;)*

        /// Name and value of each, in order of declaration.
        pub(crate) const DECLARED: &[(&str, u64)] = &[$((stringify!($name), $value as u64)),*];
    };
}

/// Name and value of each bound in this module.
#[doc(hidden)]
pub const BASE_TABLE: &[(&str, u64)] = DECLARED;

limits! {
    /// A gossip message: one signed summary or tombstone.
    GOSSIP_BYTES_MAX: usize = 16 * 1024;
    /// Nesting of a CBOR item.
    CBOR_DEPTH_MAX: usize = 24;

    /// Claims in one summary.
    CLAIMS_MAX: usize = 32;
    /// A skill's URI.
    SKILL_ID_BYTES_MAX: usize = 256;
    /// A DID, of any method.
    DID_BYTES_MAX: usize = 512;
    /// A summary's headline, in bytes of UTF-8.
    HEADLINE_BYTES_MAX: usize = 200;
    /// Occupations that a node puts into its own summary.
    OCCUPATIONS_MAX: usize = 4;

    /// How far in the future a peer's clock may put `issued`.
    CLOCK_SKEW_MAX_MS: u64 = 2 * 60 * 1000;

    /// A credential or presentation in JSON: a badge with its picture in it.
    CREDENTIAL_BYTES_MAX: usize = 2 * 1024 * 1024;
    /// Nesting of a credential's JSON.
    JSON_DEPTH_MAX: usize = 32;
    /// Values in a credential's JSON.
    JSON_VALUES_MAX: usize = 20_000;
    /// Credentials in one presentation.
    PRESENTED_CREDENTIALS_MAX: usize = 32;
    /// Bytes of one presentation with its credentials.
    PRESENTATION_BYTES_MAX: usize = 768 * 1024;
    /// How long ago the key binding of an SD-JWT may have been made.
    KEY_BINDING_AGE_MAX_MS: u64 = 10 * 60 * 1000;
    /// Proofs on one credential.
    PROOFS_MAX: usize = 8;
    /// Skill alignments read from one credential.
    ALIGNMENTS_MAX: usize = 64;
    /// Endorsements inside one credential that are checked along with it.
    ENDORSEMENTS_MAX: usize = 16;
    /// A proof's `proofValue`.
    PROOF_VALUE_BYTES_MAX: usize = 133;
    /// Entries of one credential's status.
    STATUS_ENTRIES_MAX: usize = 8;
    /// The URL of a status list.
    STATUS_URL_BYTES_MAX: usize = 512;
    /// Status lists that one verification knows.
    STATUS_LISTS_MAX: usize = 64;
    /// Status lists stapled to one disclosure.
    STAPLED_LISTS_MAX: usize = 8;
    /// The oldest status that is called fresh when the verifier says nothing else.
    STATUS_AGE_DEFAULT_MS: u64 = 24 * 3600 * 1000;
    /// Things that one credential's verification may ask to be fetched.
    NEEDS_MAX: usize = 16;
    /// A public key in Multikey form.
    MULTIKEY_BYTES_MAX: usize = 128;
    /// A member of a JWK, in base64url.
    JWK_MEMBER_BYTES_MAX: usize = 1024;
    /// The smallest RSA modulus that counts, in bits.
    RSA_BITS_MIN: usize = 2048;
    /// The largest RSA modulus that is verified with, in bits.
    RSA_BITS_MAX: usize = 4096;

    /// A DID URL: a DID and its fragment.
    DID_URL_BYTES_MAX: usize = 1024;
    /// A DID document.
    DID_DOCUMENT_BYTES_MAX: usize = 64 * 1024;
    /// Verification methods of one DID document, and entries of one of its relationships.
    VERIFICATION_METHODS_MAX: usize = 64;
    /// Services of one DID document.
    SERVICES_MAX: usize = 64;
    /// DID documents, and pages about keys, that a verifier knows at once.
    DOCUMENTS_MAX: usize = 1024;
    /// An origin (`https://HOST:PORT`) as somebody else writes it.
    ORIGIN_BYTES_MAX: usize = 512;
    /// The list of DIDs that an origin says are its own.
    DID_CONFIGURATION_BYTES_MAX: usize = 256 * 1024;
    /// Entries of that list.
    LINKED_DIDS_MAX: usize = 32;

    /// A file that a user imports.
    IMPORT_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// Entries in a seeker's trust list.
    TRUST_ENTRIES_MAX: usize = 10_000;
    /// Skills that one entry of a trust list names.
    TRUST_SCOPE_MAX: usize = 256;
    /// A name in a trust list, in bytes of UTF-8.
    TRUST_NAME_BYTES_MAX: usize = 200;
    /// Lists of others that a seeker follows.
    TRUST_LISTS_MAX: usize = 16;

    /// How long a status list that is signed holds: 30 days.
    STATUS_LIST_VALID_MS: u64 = 2_592_000_000;
    /// How long a reader may keep a status list that is signed.
    STATUS_LIST_TTL_MS: u64 = 3600 * 1000;

    /// A text of a credential, in bytes of UTF-8, as it is shown to a person.
    SHOWN_TEXT_BYTES_MAX: usize = 256;

    /// A signed token in compact form (JWS): a credential of `CREDENTIAL_BYTES_MAX` in base64url fits.
    JWT_BYTES_MAX: usize = 3 * 1024 * 1024;
    /// A token's header, decoded.
    JWT_HEADER_BYTES_MAX: usize = 16 * 1024;
    /// A token with selectively disclosable claims (SD-JWT), with its disclosures and its key binding.
    SD_JWT_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// Disclosures of one token.
    SD_JWT_DISCLOSURES_MAX: usize = 256;
    /// A verifier's query (DCQL).
    DCQL_BYTES_MAX: usize = 64 * 1024;
    /// Credentials that a query asks for.
    DCQL_CREDENTIALS_MAX: usize = 32;
    /// Claims that a query asks of one credential.
    DCQL_CLAIMS_MAX: usize = 128;
    /// Alternatives of one thing that a query lists: values, types, sets of claims, sets of credentials, options.
    DCQL_ALTERNATIVES_MAX: usize = 64;
    /// Steps of a path to claims in a query.
    DCQL_PATH_STEPS_MAX: usize = 16;
    /// Claims that one path of a query may lead to.
    DCQL_SELECTED_MAX: usize = 1024;

    /// A vocabulary's table.
    VOCABULARY_BYTES_MAX: usize = 32 * 1024 * 1024;
    /// Skills in a vocabulary.
    VOCABULARY_SKILLS_MAX: usize = 65_536;
    /// A skill's label or alternative label, in bytes of UTF-8.
    VOCABULARY_LABEL_BYTES_MAX: usize = 256;
    /// Alternative labels of one skill.
    VOCABULARY_ALTERNATIVES_MAX: usize = 256;
    /// Skills that one skill names as broader.
    VOCABULARY_BROADER_MAX: usize = 32;
    /// A skill's inverse document frequency, in thousandths of a nat.
    VOCABULARY_IDF_MAX: u32 = 16_000;
    /// Words of a line that are read for the skills that it speaks of.
    LINKING_WORDS_MAX: usize = 512;
    /// Sentences of a document that are read for them.
    LINKING_SENTENCES_MAX: usize = 4096;
    /// Text of one document that the skill extractor reads.
    EXTRACTION_BYTES_MAX: usize = 256 * 1024;
    /// Length at which the skill extractor splits a sentence.
    EXTRACTION_SENTENCE_BYTES_MAX: usize = 1024;

    /// Lines of a policy for evidence.
    POLICY_LINES_MAX: usize = 1000;

    /// A status list's bits, expanded.
    STATUS_LIST_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// The fewest entries of a status list, so that asking for it does not say which one is meant.
    STATUS_ENTRIES_MIN: u64 = 131_072;

    /// An image that a badge is taken out of.
    BAKED_BYTES_MAX: usize = 16 * 1024 * 1024;
    /// Pieces of markup in an SVG that a badge is taken out of: tags, and attributes.
    SVG_MARKUP_MAX: usize = 262_144;
    /// Attributes in one tag of an SVG that a badge is taken out of.
    SVG_ATTRIBUTES_MAX: usize = 256;
    /// Declarations of namespaces in an SVG that a badge is taken out of.
    SVG_NAMESPACES_MAX: usize = 256;

    /// Bytes of one text in which names of skills are looked for.
    SUGGESTION_TEXT_BYTES_MAX: usize = 16 * 1024;
    /// Words of a skill's name that is looked for in a text.
    SUGGESTION_WORDS_MAX: usize = 8;
    /// Skills that are suggested for one badge.
    SUGGESTIONS_MAX: usize = 16;

    /// The same of a curriculum vitae in XML.
    CV_NODES_MAX: u32 = 200_000;

    /// Skills taken from one curriculum vitae.
    CV_SKILLS_MAX: usize = 256;
    /// Characters of a skill's name in a curriculum vitae; what is longer is a text about the person.
    CV_SKILL_NAME_CHARS_MAX: usize = 64;
    /// Text of one entry in the skill list of a structured CV.
    CV_TEXT_BYTES_MAX: usize = 64 * 1024;
    /// Sections of a curriculum vitae that are named as dropped.
    CV_SECTIONS_MAX: usize = 32;
    /// Credentials taken from one learner record.
    CLR_CREDENTIALS_MAX: usize = 256;
    /// Associations read from one learner record.
    CLR_ASSOCIATIONS_MAX: usize = 1024;

    /// A public key in PEM.
    PEM_BYTES_MAX: usize = 4096;
    /// Quads of one JSON-LD document.
    RDF_QUADS_MAX: usize = 10_000;
    /// Bytes of one document's quads, and of the IRIs that its terms expand to.
    RDF_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// Term definitions that the contexts of one document may have copied or made.
    RDF_CONTEXT_TERMS_MAX: usize = 20_000;
    /// Terms of a context of which each is defined by the next.
    RDF_TERM_CHAIN_MAX: usize = 16;
    /// Contexts derived from the bundled ones that are remembered.
    RDF_DERIVED_CONTEXTS_MAX: usize = 256;
    /// Hashed blocks and permuted nodes that telling one document's blank nodes apart may take.
    RDF_WORK_MAX: usize = 30_000;
    /// Blank nodes of which each is told apart by the next.
    RDF_NAMING_DEPTH_MAX: usize = 64;

    /// Keys, each of one pseudonym, that get copies of one credential.
    COPY_KEYS_MAX: usize = 4;
    /// Skills in a copy, with the credential's name.
    COPY_SKILLS_MAX: usize = 24;

    /// One X.509 certificate, in DER.
    CERTIFICATE_BYTES_MAX: usize = 16 * 1024;
    /// Certificates in `x5c`, and likewise among the validation data of a seal.
    CERTIFICATE_CHAIN_MAX: usize = 10;
    /// Signatures that are verified in the search for a path to one trust anchor.
    PATH_SIGNATURES_MAX: usize = 100;
    /// Comparisons of a name with a name constraint in that search.
    PATH_NAME_COMPARISONS_MAX: usize = 250_000;
    /// The protected header of a seal, which holds certificates and time stamps.
    SEAL_HEADER_BYTES_MAX: usize = 128 * 1024;
    /// The `proofValue` of a MerkleProof2019, in base58: enough for a batch of 2^32 credentials.
    MERKLE_PROOF_VALUE_BYTES_MAX: usize = 4096;
    /// A Blockcerts issuer profile, which may embed a logo.
    ISSUER_PROFILE_BYTES_MAX: usize = 2 * 1024 * 1024;
    /// Ledger addresses in one issuer profile.
    ISSUER_ADDRESSES_MAX: usize = 256;
    /// One answer of a block explorer or a JSON-RPC server.
    LEDGER_ANSWER_BYTES_MAX: usize = 1024 * 1024;

    /// The name of a log or of a cosigner.
    LOG_NAME_BYTES_MAX: usize = 256;
    /// The state of a log with its signatures.
    LOG_NOTE_BYTES_MAX: usize = 128 * 1024;
    /// Signatures under one state of a log.
    LOG_SIGNATURES_MAX: usize = 64;
    /// Hashes of one path in a log's tree.
    LOG_PATH_MAX: usize = 63;
    /// A proof that a credential is in a log.
    LOG_PROOF_BYTES_MAX: usize = 132 * 1024;
    /// Proofs in one file.
    LOG_PROOFS_MAX: usize = 64;
    /// A state that is submitted to a cosigner, with its path.
    LOG_SUBMISSION_BYTES_MAX: usize = 132 * 1024;
    /// A policy that names cosigners.
    LOG_POLICY_BYTES_MAX: usize = 64 * 1024;
    /// Cosigners and groups in one policy.
    LOG_POLICY_NAMES_MAX: usize = 256;
    /// Entries of a log in one answer of the home that keeps it.
    LOG_PAGE: usize = 16_384;
    /// Of these, logs of which a node tells another that it meets.
    LOGS_TOLD_MAX: usize = 64;
    /// Time between the date that a credential states and its entry above which that is said.
    LOG_LATE_MS: u64 = 2_678_400_000;
    /// Entries of a copy that count as one more request against a budget.
    LOG_ENTRIES_PER_REQUEST: usize = 4_096;

    /// Nesting of nodes in the signed statements of a credential; deeper nodes are references.
    RDF_FRAME_DEPTH_MAX: usize = 6;
    /// Estimated memory of those statements, in which a node is repeated wherever it is referenced.
    RDF_FRAME_BYTES_MAX: usize = 16 * 1024 * 1024;
    /// Tags of an XML document, and likewise its attributes.
    XML_MARKUP_MAX: usize = 2_000_000;
    /// Attributes of one XML tag, and distinct namespace prefixes of a document.
    XML_NAMES_MAX: usize = 256;
    /// Namespace declarations of an XML document.
    XML_DECLARATIONS_MAX: usize = 20_000;

    /// One CSV row, or one XML token, string or record of a workbook.
    TABLE_RECORD_BYTES_MAX: usize = 1024 * 1024;
    /// Names, links or JSON objects of an imported taxonomy.
    TAXONOMY_ITEMS_MAX: usize = 2_000_000;

    /// A job title. Longer text is not taken for one.
    TITLE_BYTES_MAX: usize = 256;
    /// Occupations that one job title is read as.
    TITLE_OCCUPATIONS_MAX: usize = 5;
    /// Own job titles in a summary.
    OWN_TITLES_MAX: usize = 3;
    /// One of them, in bytes of UTF-8.
    OWN_TITLE_BYTES_MAX: usize = 64;
    /// Keywords in a summary.
    KEYWORDS_MAX: usize = 12;
    /// One of them, in bytes of UTF-8.
    KEYWORD_BYTES_MAX: usize = 32;
    /// Own titles and keywords together, written on one line.
    OWN_WORDS_BYTES_MAX: usize = 200;
    /// The words of her CV by which a person can be found, with a line break after each term.
    WORD_LIST_BYTES_MAX: usize = 4096;
    /// Words of one of these terms.
    WORD_LIST_TERM_WORDS_MAX: usize = 4;
    /// One of these terms.
    WORD_LIST_TERM_BYTES_MAX: usize = 96;
    /// Other words of a CV that are offered to its owner as possible tools.
    WORD_LIST_OFFERS_MAX: usize = 12;
    /// A free-text term or phrase of a query.
    QUERY_TEXT_BYTES_MAX: usize = 128;
    /// Letters beside a star in a query.
    QUERY_STAR_LETTERS_MIN: usize = 3;
    /// Keywords that one document offers.
    KEYWORD_OFFERS_MAX: usize = 48;
    /// Job titles that are read in one CV.
    CV_TITLES_MAX: usize = 24;
}
