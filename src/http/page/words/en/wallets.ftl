# Links for wallets, and checking a phone wallet.

wallet-party = { $host } (which calls itself { $name })
wallet-copy = Copy link
wallet-pin = PIN
wallet-offers = { $who } offers you:
wallet-skipped = Knack cannot collect these
wallet-offer-privacy = The issuer learns your Knack ID. Nothing is published.
wallet-share-title = Show a certificate
wallet-asks = { $who } asks for proof.
wallet-nothing-fits = None of your certificates fits this request.
wallet-whole = They will see the whole certificate.
wallet-part = They will see its issuer, its dates, whether it was revoked, and only this:
wallet-share = Share
wallet-decline = Decline
wallet-share-privacy = They also learn your Knack ID, and can keep what you share. Privacy lists what you have shared.
wallet-shared = Shared with { $host }
wallet-declined = You told { $host } that you share nothing
wallet-continue = Continue on their website

wallet-check = Check a phone wallet
wallet-check-how = Ask a candidate for a certificate that they keep in a wallet app. They scan a QR code, and you see the result here.
wallet-check-what = Skills, licences or occupations to prove
wallet-check-begin = Show QR code
wallet-check-scan = Have the candidate scan this code with their wallet, or send them the link. It works once, until { $until }.
wallet-check-refused = A wallet sent an answer that could not be verified. The candidate can try again.
wallet-check-expired = Nobody answered in time.
wallet-check-declined = The candidate shared nothing
wallet-check-met = Proven, by an issuer that you recognise
wallet-check-met-unknown = Proven, but by an issuer that you do not recognise
wallet-check-unmet = Not proven
wallet-check-forget = Delete this check

wallet-issue = Add to a phone wallet
wallet-issue-how = This QR code is on the certificate too. It works once. Show it to nobody else.
wallet-issue-pin = Hand over this PIN separately: { $pin }
wallet-issue-pins = Collecting needs
wallet-issue-link = only the link or code
wallet-issue-link-and-pin = the link and a PIN, which you hand over separately
wallet-issue-stopped = The links and QR codes do not work now, because the wallet server is not running.
wallet-revoke = Others see the revocation at once.
lists-token = Revoked and suspended certificates, for wallet apps

error-wallet-link-invalid = This link is incomplete, or not meant for a wallet.
advice-wallet-link-invalid = Copy the whole link.
error-wallet-unsupported = This link needs a feature that Knack does not have.
advice-wallet-unsupported = Use another wallet, or ask the sender for a file.
error-wallet-peer-refused = The other side did not accept this. The link may have expired, or have been used.
advice-wallet-peer-refused = Ask the sender for a new link.
error-wallet-server-needed = Phone wallets need a web address at which they reach Knack, and that server is not running.
advice-wallet-server-needed = Ask whoever looks after your website to start it.
error-pin-needed = The issuer asks for a PIN.
error-pin-wrong = The PIN is wrong, or the link has expired.
advice-pin-wrong = After a few wrong PINs you need a new link.
error-ask-closed = This request was answered or has expired.
error-request-not-authentic = This request is not from whom it claims to be.
advice-request-not-authentic = Do not answer it.
error-request-unanswerable = The certificates that you chose do not answer this request.
