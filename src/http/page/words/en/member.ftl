reply-cv-other = Send another CV
reply-certificates-sent = { $n ->
    [0] Add certificates
   *[other] With your certificates: { $titles }
}
app-trust-without-mail = You trust the hub with your data: it stores them encrypted, and provides this app.
app-purpose-member = { $hub } invites you. A code confirms that it is you.
tab-seen = Seen by
