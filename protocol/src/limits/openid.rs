//! Bounds of OpenID4VCI, OpenID4VP and the wallet server.

limits! {
    /// A link to or from a wallet, which may hold a whole signed request.
    WALLET_LINK_BYTES_MAX: usize = 256 * 1024;
    /// A request to the wallet server that carries presentations.
    WALLET_RESPONSE_BYTES_MAX: usize = 1024 * 1024;
    /// Any other request to the wallet server.
    WALLET_MESSAGE_BYTES_MAX: usize = 32 * 1024;
    /// How long a pre-authorized code, an access token, a nonce or a challenge is valid.
    WALLET_TICKET_TTL_MS: u64 = 15 * 60 * 1000;
    /// Used codes, tokens and nonces that the wallet server remembers until they expire.
    WALLET_TICKETS_MAX: usize = 65_536;
    /// Requests that one address group may send to the wallet server at once: a class behind one router.
    WALLET_REQUESTS_BURST: u64 = 6000;
    /// The time until that group may send one more.
    WALLET_REQUESTS_EVERY_MS: u64 = 20;
    /// Requests that the wallet server works on at once.
    WALLET_WORK_MAX: usize = 64;
    /// Wrong transaction codes after which a pickup's link is void.
    PICKUP_PIN_ATTEMPTS_MAX: u8 = 5;
    /// How long a credential that was collected in a VCALM exchange is offered again.
    PICKUP_REDELIVERY_MS: u64 = 3600 * 1000;
    /// Credentials that are collected from one credential offer.
    OFFERED_CREDENTIALS_MAX: usize = 16;
    /// Presentation requests that a home keeps.
    WALLET_ASKS_MAX: usize = 64;
    /// How long a presentation request is valid by default, and how long it is kept after its end.
    WALLET_ASK_TTL_MS: u64 = 3600 * 1000;
    /// How long a presentation request is valid at most.
    WALLET_ASK_TTL_MAX_MS: u64 = 7 * 24 * 3600 * 1000;
    /// Presentations in one response.
    WALLET_PRESENTATIONS_MAX: usize = 32;
}
