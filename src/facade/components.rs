//! The node and its components, below the client.

/// What leaves the home to be kept elsewhere: files encrypted with a passphrase (age, <https://age-encryption.org/v1>), and the root key
/// as 24 words (BIP-39).
pub mod backup {
    pub use knackmesh_node::backup::{BackupError, PASSPHRASE_CHARACTERS_MIN, open, root, seal, words};
}

/// What this process asks the system of its files: how many it may have open, locks, a terminal that shows nothing.
pub mod descriptors {
    pub use knackmesh_node::descriptors::{NEEDED, raise};
    // `lock`, and on Unix `unseen`.
    pub use knackmesh_node::system::exported::*;
}

/// What people save: files in any encoding, archives, backups of wallets, documents of word processors.
pub mod files {
    pub use knackmesh_node::files::{Found, Part, open, pack};

    /// The document reader: a CV, a job advert or any other document becomes plain text.
    pub mod document {
        pub use knackmesh_node::files::document::{Document, DocumentError, Format, read};
    }

    /// Texts in the encodings in which people's programs save them.
    pub mod encoding {
        pub use knackmesh_node::files::encoding::{Decoded, NotText, decode, named, ungarbled};
    }

    /// What of an opened file is taken in by itself, and what cannot be.
    pub mod pieces {
        pub use knackmesh_node::files::pieces::{Piece, Unread, advice, pieces};
    }
}

/// A home: the folder that holds one person's (or one organisation's) keys, store, index and settings.
pub mod home {
    pub use knackmesh_node::home::{
        Config, FetchSettings, Home, HomeError, IssuerSettings, KeepingSettings, Keys, NetworkSettings,
        PageSettings, Reachable, ReplicaSetting, VARIABLE, free_port, listen_at,
    };
}

/// Sending e-mail through the operator's SMTP relay or a command.
pub mod mail {
    pub use knackmesh_node::mail::MailSettings;
}

/// Classifications of skills that a home imported, beside the taxonomy that comes with the program.
pub mod taxonomies {
    pub use knackmesh_node::taxonomies::{Changes, Imported, TaxonomyError, all, import, remove, vocabulary};
}

/// Documents from the web.
pub mod fetch {
    pub use knackmesh_node::fetch::{FetchConfig, FetchError, Fetched, Fetcher, Freshness, Kind};
}

/// The index of admitted summaries: full text and skills in one, the only place that knows tantivy.
pub mod index {
    pub use knackmesh_node::index::{Candidates, IndexError, Shuffle, SummaryIndex};
}

/// The peer-to-peer network.
pub mod network {
    pub use knackmesh_node::network::{
        Audience, Command, Contact, Crowding, Effort, Event, GossipId, Lag, Network, NetworkConfig,
        NetworkError, PeerInfo, Protocols, Reach, Reachability, ReplyTo, RequestFailure, Snapshot, Stranger,
        Trial, Verdict, audience, check_entry,
    };
}

/// Changes of a settings file: one key at a time, whatever else its owner wrote there stays as it is.
pub mod settings {
    pub use knackmesh_node::settings::{SettingError, add_bootstrap, set, unset};
}

/// The store: what a home keeps.
pub mod store {
    pub use knackmesh_node::store::{
        Act, Askers, Consent, Consents, Copied, Cosigned, Deletion, Disclosed, Disclosures, Inquiries,
        Issued, IssuedRecord, Items, Joined, KeptBadge, KeptCopy, KeptCredential, KnownLog, KnownNode,
        Listed, Log, Mailboxes, Mark, Mended, NETWORK, Opening, OwnLog, OwnSurvey, Page, Parcel, Place,
        Placed, Progress, Published, Recipient, Registered, Restored, Rules, Shortlist, Store, StoreError,
        Team, Teams, Thread, address_of, unpack,
    };
}

/// `hub.toml`: the operator's settings. A home that has this file is a hub.
pub mod hub_settings {
    pub use knackmesh_node::hub_settings::{
        Audience, BackupSettings, HostingSettings, HttpsSettings, HubSettings, IndexSettings, Members, Quotas,
    };
}

/// Time zones, and instants that name a day.
pub mod zone {
    pub use knackmesh_node::clock::{LocalTime, NotAZone, Zone};
}

/// Many credentials from one table: a template says what a credential states, a row of a table who gets it and what differs.
pub mod batch {
    pub use knackmesh_node::api::table::{
        ColumnReading, ColumnRole, ColumnValue, DateOrder, ListAnswers, ListQuestion, NameOrder, RoleSource,
        RowKind, SkippedRow, TableChoices, TableKind, TableReading, Topic,
    };
    pub use knackmesh_node::batch::{
        Batch, Expiry, Row, Table, TableFault, Template, TemplateError, is_same_achievement, template_text,
        valid_for_ms,
    };
}

/// Verification of whatever a file holds, with what others publish about it.
pub mod verify {
    pub use knackmesh_node::verify::{
        Asker, Award, Badge, DOCUMENT_AGE_MAX_MS, Examination, Logs, Question, Wanted, gather, lacking,
        listed, needs_of, organisation, signers, trust_list, voucher, why_unverified,
    };
}

/// The node: one loop that carries inputs to the peer and its outputs to the store, the index and the network.
pub mod node {
    pub use super::verify as verifying;
    pub use knackmesh_node::node::{
        Node, NodeError, Running, ShelfError, Witness, id_of, now, random_id, random_number, read_query,
        signer, skill_named,
    };
}

/// Tells a URL that the owner named of inquiries, answers, erasures and new matches, as [Standard Webhooks](https://www.standardwebhooks.com) has it.
pub mod webhook {
    pub use knackmesh_client::webhook::{WebhookError, secret, start};
}
