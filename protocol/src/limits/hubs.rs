//! Bounds of hubs.

limits! {
    /// A sealed message: the largest size class.
    SEALED_BYTES_MAX: usize = 1000 * 1024;
    /// The body of a signed request to a hub.
    HUB_ORDER_BYTES_MAX: usize = 1016 * 1024;
    /// How long a hub accepts a challenge that it gave out.
    HUB_CHALLENGE_TTL_MS: u64 = 600_000;
    /// Hubs that one member uses: the first and a standby.
    HUBS_MAX: usize = 2;
    /// Hubs that one employer joins.
    JOINED_HUBS_MAX: usize = 16;
    /// Searches that a hub runs for its clients at once.
    HUB_SEARCHES_MAX: usize = 24;
    /// The deadline of such a search.
    HUB_SEARCH_DEADLINE_MAX_MS: u64 = 8000;
    /// Searches that one mailbox, or the strangers of one party, may ask for at once; and as many proxied requests.
    HUB_GATEWAY_BURST: u64 = 120;
    /// The time until they may ask for one more.
    HUB_GATEWAY_EVERY_MS: u64 = 500;
    /// Requests for profiles that a hub passes on to its partners for one employer at once: two searches of the most partners.
    HUB_PARTNER_READS_BURST: u64 = 1200;
    /// How soon it passes on one more.
    HUB_PARTNER_READS_EVERY_MS: u64 = 50;
    /// Messages that a hub passes on to other hubs for them in a day.
    HUB_PROXIED_MESSAGES_PER_DAY: u64 = 100;
    /// The longest `Retry-After` of a hub that a client honours.
    HUB_RETRY_AFTER_MAX_MS: u64 = 600_000;
    /// How long one request waits for a hub that answers so.
    HUB_RETRY_WAIT_MAX_MS: u64 = 45_000;
    /// A hub's name or URL, an invitation code, or an e-mail address.
    HUB_TEXT_BYTES_MAX: usize = 320;
    /// Messages in one response to a fetch, and ids in one acknowledgement.
    HUB_FETCH_MAX: usize = 200;
    /// How long a hub keeps a message whose sender names no later end, and the id of one that was acknowledged.
    MAILBOX_MESSAGE_TTL_MS: u64 = 2_592_000_000;
    /// How long a hub keeps an erasure request.
    MAILBOX_ERASURE_TTL_MS: u64 = 31_536_000_000;
    /// How long after a message arrived a hub releases the member's report that it was fetched.
    MAILBOX_REPORT_DELAY_MS: u64 = 2_505_600_000;
    /// A larger step of a home's clock, or a longer outage, is distrusted.
    HUB_CLOCK_JUMP_MS: u64 = 129_600_000;
    /// The largest step that a home which is no hub trusts without a confirmation.
    HOME_CLOCK_JUMP_MS: u64 = 25_920_000_000;
    /// How long its clock must first go on from that step.
    HOME_CLOCK_WAIT_MS: u64 = 604_800_000;
    /// How long a clock that was set back by more is expected to return.
    HUB_CLOCK_DOUBT_MS: u64 = 2_592_000_000;
    /// How far a member's clock may be ahead of its hub's for the member to sign by the hub's time.
    MEMBER_CLOCK_AHEAD_MAX_MS: u64 = 86_400_000;
    /// How long a mailbox outlives its member's last request.
    MAILBOX_IDLE_MS: u64 = 10_368_000_000;
    /// Messages in each direction of a mailbox. Strangers get half of those to the member.
    MAILBOX_MESSAGES_MAX: usize = 400;
    /// Bytes in each direction of a mailbox. Strangers get half of those to the member.
    MAILBOX_BYTES_MAX: usize = 32 * 1024 * 1024;
    /// A message in a conversation in which the member has not written.
    STRANGER_MESSAGE_BYTES_MAX: usize = 64 * 1024;
    /// Such messages that one organisation, or else one party, may leave in one mailbox in a day.
    STRANGER_MESSAGES_PER_MAILBOX: usize = 5;
    /// Such messages that it may leave at one hub in a day.
    STRANGER_MESSAGES_PER_HUB: usize = 500;
    /// Such messages that the organisations of one party together may leave in one mailbox in a day.
    SHARED_MESSAGES_PER_MAILBOX: usize = 20;
    /// Such messages that its listed organisations together may leave at one hub in a day.
    LISTED_MESSAGES_PER_HUB: usize = 5000;
    /// For how long after its introduction a conversation spends the limits of its organisation.
    SENDER_TTL_MS: u64 = 2 * 24 * 3600 * 1000;
    /// Views whose summaries one order asks for.
    HUB_SUMMARIES_MAX: usize = 16;
    /// Leases that one `outdated` order asks about.
    HUB_OUTDATED_MAX: usize = 2000;
    /// Sealed requests that wait at a hub for one node.
    NODE_QUEUE_REQUESTS_MAX: usize = 2000;
    /// Their bytes.
    NODE_QUEUE_BYTES_MAX: usize = 256 * 1024 * 1024;
    /// Sealed requests that one member, one admitted node or the strangers of one party may leave at a hub in a day.
    NODE_REQUESTS_PER_DAY: u32 = 5000;
    /// Of those, larger than a stranger's message.
    NODE_REQUESTS_LARGE_PER_DAY: u32 = 1000;
    /// Of those, for nodes that do not use the hub.
    NODE_REQUESTS_OUTWARD_PER_DAY: u32 = 1000;
    /// Other nodes whose hubs a home remembers.
    NODE_HUBS_KEPT_MAX: usize = 4096;
    /// Mailboxes of a hub, unless its operator sets another quota.
    HUB_MAILBOXES_DEFAULT: usize = 10_000;
    /// Mailboxes of a hub that is a trial.
    HUB_TRIAL_ACCOUNTS_MAX: u64 = 10;
    /// Bytes of a hub's messages, unless its operator sets another quota.
    HUB_BYTES_DEFAULT: u64 = 21_474_836_480;
    /// Connections to a public HTTPS server at once.
    PUBLIC_CONNECTIONS_MAX: usize = 4096;
    /// Of those, from one address group (IPv4 /24, IPv6 /48), such as a campus.
    PUBLIC_CONNECTIONS_PER_GROUP_MAX: usize = 2048;
    /// Bytes of request bodies of one address group that a public HTTPS server holds in memory at once.
    HTTP_BUFFERED_BYTES_PER_GROUP_MAX: usize = 33_554_432;
    /// Established inbound libp2p connections of a server: a hub, or an issuer whose pickups wait.
    SERVER_CONNECTIONS_INBOUND_MAX: u32 = 1280;
    /// Above so many it closes some of the largest address group.
    SERVER_CONNECTIONS_INBOUND_HIGH: usize = 1024;
    /// Its inbound connections that are being established.
    SERVER_CONNECTIONS_PENDING_MAX: u32 = 1024;
    /// Its inbound connections from one address group, those being established included.
    SERVER_CONNECTIONS_PER_GROUP_MAX: usize = 768;
    /// Bytes of request bodies that a hub holds in memory at once.
    HUB_HTTP_BUFFERED_BYTES_MAX: usize = 64 * 1024 * 1024;
    /// How far a request to a hub over HTTP, or its response, may fall behind the least rate.
    HUB_HTTP_TIMEOUT_MS: u64 = 120_000;
    /// That rate.
    HTTP_BYTES_PER_SECOND_MIN: u64 = 2000;
    /// How long a request to a hub's S3 storage may make no progress.
    STORAGE_STALL_MS: u64 = 20_000;
    /// How long a running hub repeats a request to that storage.
    STORAGE_RETRY_MS: u64 = 1500;
    /// How long a restore repeats one.
    STORAGE_RESTORE_RETRY_MS: u64 = 90_000;
    /// How long that storage may take to join the parts of an object.
    STORAGE_ASSEMBLY_MS: u64 = 120_000;
    /// One part of an upload to it. S3 takes 10,000 parts.
    STORAGE_PART_BYTES: usize = 8_388_608;
    /// Pages of one listing of its objects.
    STORAGE_LIST_PAGES_MAX: usize = 10_000;
    /// One of its XML responses.
    STORAGE_XML_BYTES_MAX: usize = 4_194_304;
    /// Nested elements in such a response.
    STORAGE_XML_DEPTH_MAX: usize = 16;
    /// How far counters advance after a restore from the journal, past the numbers that its last seconds may have used.
    LOST_TAIL_NUMBERS_MAX: u64 = 10_000;
    /// The time between two checkpoints in a hub's log of endings, while nothing ends.
    ENDINGS_CHECKPOINT_MS: u64 = 300_000;
    /// How long that log keeps an ending.
    ENDINGS_KEPT_MS: u64 = 5_184_000_000;
    /// The objects of such a log in a bucket, before they are joined into one.
    ENDINGS_PARTS_MAX: usize = 128;
    /// Endings that wait while the log cannot be written. Beyond them, earlier backups are restored without it.
    ENDINGS_WAITING_MAX: usize = 1_000_000;
    /// The time between two automatic backups of a hub.
    HUB_BACKUP_EVERY_MS: u64 = 86_400_000;
    /// Automatic backups of a hub that are kept.
    HUB_BACKUPS_KEPT: usize = 14;
    /// The time between two segments of a busy hub's journal.
    JOURNAL_SEGMENT_MS: u64 = 1000;
    /// How long the answer to a revocation, erasure or other ending waits for its segment.
    JOURNAL_ENDING_WAIT_MS: u64 = 2000;
    /// Segments that wait on a hub's disk while its replica is down. Beyond that, changed files are later sent whole.
    JOURNAL_SPOOL_BYTES_MAX: u64 = 1 << 30;
    /// Such messages of one party that never give way in a full mailbox.
    STRANGER_MESSAGES_KEPT: usize = 3;
    /// A sealed erasure request.
    MAILBOX_ERASURE_BYTES_MAX: usize = 16 * 1024;
    /// Orders that one mailbox, or the strangers of one party, may give at once.
    HUB_ORDERS_BURST: u64 = 6000;
    /// The time until they may give one more.
    HUB_ORDERS_EVERY_MS: u64 = 10;
    /// Bytes of an order that count as one more order.
    HUB_BYTES_PER_ORDER: usize = 4096;
    /// Mailboxes that one party may open without a code in a day, and confirmation codes that it may have sent.
    HUB_OPENINGS_PER_PARTY: u32 = 1000;
    /// Confirmation codes for one mailbox, and for one e-mail address, in a day.
    MAIL_CODES_PER_DAY: u32 = 5;
    /// Tries to enter one confirmation code.
    MAIL_CODE_TRIES: u32 = 5;
    /// How long a confirmation code is valid.
    MAIL_CODE_TTL_MS: u64 = 86_400_000;
    /// How long a sign-in code is valid.
    SIGN_IN_CODE_TTL_MS: u64 = 900_000;
    /// Sign-in codes for one e-mail address in a day, whoever asks. One address group gets `MAIL_CODES_PER_DAY` of them.
    SIGN_IN_CODES_PER_DAY: u32 = 25;
    /// Sign-in keys that a hub keeps for one e-mail address or passkey.
    ESCROWS_PER_ADDRESS_MAX: usize = 20;
    /// Bytes of a sign-in key that is encrypted for a passkey.
    ESCROW_BYTES_MAX: usize = 128;
    /// For how long after its `reply_by` an invitation that was not ended can be accepted.
    LATE_REPLY_MS: u64 = 2_592_000_000;
    /// From `issued` to `reply_by`, in the inquiry that answers an application.
    APPLICATION_REPLY_MS: u64 = 1_209_600_000;
    /// Bytes of a CV that a home keeps for the next reply.
    KEPT_CV_BYTES_MAX: usize = 4 * 1024 * 1024;
    /// The least time between two e-mails about news to one member.
    MAIL_NEWS_EVERY_MS: u64 = 600_000;
    /// On how many days in a row an e-mail is tried whose address the relay does not know.
    MAIL_REFUSED_DAILY_TRIES: u32 = 7;
    /// The time between later tries.
    MAIL_REFUSED_RETRY_MS: u64 = 604_800_000;
    /// The time between the notification of a waiting message and its one reminder.
    MAIL_REMINDER_MS: u64 = 259_200_000;
    /// How long before the end of a series its member is notified.
    MAIL_ENDING_MS: u64 = 604_800_000;
    /// The time between the e-mail at the end of a series and the last reminder.
    MAIL_EXPIRED_REMINDER_MS: u64 = 1_209_600_000;
    /// How long before the deletion of an idle mailbox or vault its owner is first warned.
    DELETION_WARNING_MS: u64 = 2_592_000_000;
    /// The same for the second warning.
    DELETION_LAST_WARNING_MS: u64 = 604_800_000;
    /// Confirmation codes that wait for a hub's mail relay.
    MAIL_CODES_WAITING_MAX: usize = 2048;
    /// Connections to that relay at once; one is kept for confirmation codes.
    MAIL_CONNECTIONS_MAX: usize = 3;
    /// How long the relay may take over its greeting or a command (RFC 5321).
    MAIL_STEP_TIMEOUT_MS: u64 = 300_000;
    /// How long it may take to accept a message.
    MAIL_DATA_TIMEOUT_MS: u64 = 600_000;
    /// The time between two probes of a first hub by its standby.
    STANDBY_PROBE_MS: u64 = 1_800_000;
    /// The longest time between two tries to deliver a relayed request.
    HUB_RELAY_RETRY_MAX_MS: u64 = 3_600_000;
    /// Requests that a hub has under way for its members.
    HUB_OUTGOING_MAX: usize = 128;
    /// Free space below which a hub acts as full; on a small disk, a twentieth of it.
    HUB_DISK_RESERVE_BYTES: u64 = 268_435_456;
    /// Room that a hub holds in a file for endings, sign-ins and its journal; on a small disk, a twentieth of it.
    HUB_DISK_HELD_BYTES: u64 = 33_554_432;
    /// How long a series of leases lasts at most.
    SERIES_MAX_MS: u64 = 7_776_000_000;
    /// How long it lasts unless the holder says otherwise.
    SERIES_DEFAULT_MS: u64 = 7_776_000_000;
    /// The time between two leases, or two tombstones, of a series.
    SERIES_STEP_MS: u64 = 259_200_000;
    /// Series of tombstones that a node keeps.
    TOMBSTONE_SERIES_MAX: usize = 50_000;
    /// Those of them that one party may have brought.
    TOMBSTONE_SERIES_PER_PARTY: usize = 25_000;
    /// Series of tombstones in one offer.
    TOMBSTONE_SERIES_PER_OFFER: usize = 16;
    /// Time between two comparisons of those series with one neighbour.
    TOMBSTONE_SERIES_COMPARE_MS: u64 = 600_000;
    /// How long after its time of issue a node announces the next tombstone of a series, at most.
    TOMBSTONE_DELAY_MAX_MS: u64 = 600_000;
    /// Time between two leases or tombstones that a node gossips or records for others, after a burst.
    HOSTED_ANNOUNCE_EVERY_MS: u64 = 250;
    /// In a full node, leases of hubs together keep 1/N of the room for summaries.
    HOSTED_PART: usize = 8;
    /// Leases or tombstones in a series.
    SERIES_LENGTH_MAX: usize = 32;
    /// Skills on a card, besides its occupation and licences.
    CARD_SKILLS_MAX: usize = 3;
    /// Cards of one occupation and country that a hub must have before it announces any of them.
    CARD_GROUP_MIN: usize = 5;
    /// Invitations to apply that a hub keeps for one member. The oldest gives way.
    CARD_INVITATIONS_MAX: usize = 50;
    /// How long it keeps one.
    CARD_INVITATION_TTL_MS: u64 = 2_592_000_000;
    /// How long the first hub must be silent before the standby announces its leases.
    STANDBY_SILENCE_MS: u64 = 21_600_000;
}
