# Links für Wallets, und das Prüfen einer Handy-Wallet.

wallet-party = { $host } (nennt sich { $name })
wallet-copy = Link kopieren
wallet-pin = PIN
wallet-offers = { $who } bietet Ihnen an:
wallet-skipped = Diese kann Knack nicht abholen
wallet-offer-privacy = Der Aussteller erfährt Ihre Knack-ID. Nichts wird veröffentlicht.
wallet-share-title = Ein Zertifikat vorzeigen
wallet-asks = { $who } bittet um einen Nachweis.
wallet-nothing-fits = Keines Ihrer Zertifikate passt zu dieser Anfrage.
wallet-whole = Der Empfänger sieht das ganze Zertifikat.
wallet-part = Der Empfänger sieht den Aussteller, die Gültigkeit, ob es widerrufen wurde, und nur dies:
wallet-share = Weitergeben
wallet-decline = Ablehnen
wallet-share-privacy = Der Empfänger erfährt auch Ihre Knack-ID und kann behalten, was Sie weitergeben. Unter Datenschutz steht, was Sie weitergegeben haben.
wallet-shared = An { $host } weitergegeben
wallet-declined = Sie haben { $host } mitgeteilt, dass Sie nichts weitergeben
wallet-continue = Weiter auf der Website des Empfängers

wallet-check = Handy-Wallet prüfen
wallet-check-how = Bitten Sie eine Person um ein Zertifikat aus ihrer Wallet-App. Sie scannt einen QR-Code, und Sie sehen hier das Ergebnis.
wallet-check-what = Nachzuweisende Kenntnisse, Zulassungen oder Berufe
wallet-check-begin = QR-Code anzeigen
wallet-check-scan = Lassen Sie diesen Code mit der Wallet scannen, oder senden Sie den Link. Er gilt einmal, bis { $until }.
wallet-check-refused = Eine Wallet hat eine Antwort gesendet, die sich nicht prüfen ließ. Die Person kann es erneut versuchen.
wallet-check-expired = Niemand hat rechtzeitig geantwortet.
wallet-check-declined = Die Person hat nichts weitergegeben
wallet-check-met = Nachgewiesen, durch einen Aussteller, den Sie anerkennen
wallet-check-met-unknown = Nachgewiesen, aber durch einen Aussteller, den Sie nicht anerkennen
wallet-check-unmet = Nicht nachgewiesen
wallet-check-forget = Diese Prüfung löschen

wallet-issue = In eine Handy-Wallet übernehmen
wallet-issue-how = Dieser QR-Code steht auch auf dem Zertifikat. Er gilt einmal. Zeigen Sie ihn niemandem sonst.
wallet-issue-pin = Übergeben Sie diese PIN getrennt: { $pin }
wallet-issue-pins = Zum Abholen nötig
wallet-issue-link = nur der Link oder Code
wallet-issue-link-and-pin = der Link und eine PIN, die Sie getrennt übergeben
wallet-issue-stopped = Die Links und QR-Codes funktionieren gerade nicht, weil der Wallet-Server nicht läuft.
wallet-revoke = Andere sehen den Widerruf sofort.
lists-token = Widerrufene und ausgesetzte Zertifikate, für Wallet-Apps

error-wallet-link-invalid = Dieser Link ist unvollständig oder nicht für eine Wallet gedacht.
advice-wallet-link-invalid = Kopieren Sie den ganzen Link.
error-wallet-unsupported = Dieser Link braucht eine Funktion, die Knack nicht hat.
advice-wallet-unsupported = Verwenden Sie eine andere Wallet, oder bitten Sie den Absender um eine Datei.
error-wallet-peer-refused = Die Gegenseite hat das nicht angenommen. Der Link ist vielleicht abgelaufen oder schon benutzt.
advice-wallet-peer-refused = Bitten Sie den Absender um einen neuen Link.
error-wallet-server-needed = Handy-Wallets brauchen eine Webadresse, unter der sie Knack erreichen, und dieser Server läuft nicht.
advice-wallet-server-needed = Bitten Sie die Person, die Ihre Website betreut, ihn zu starten.
error-pin-needed = Der Aussteller verlangt eine PIN.
error-pin-wrong = Die PIN ist falsch, oder der Link ist abgelaufen.
advice-pin-wrong = Nach einigen falschen PINs brauchen Sie einen neuen Link.
error-ask-closed = Diese Anfrage wurde beantwortet oder ist abgelaufen.
error-request-not-authentic = Diese Anfrage stammt nicht von dem, von dem sie zu stammen vorgibt.
advice-request-not-authentic = Antworten Sie nicht darauf.
error-request-unanswerable = Die gewählten Zertifikate beantworten diese Anfrage nicht.
