reply-cv-other = Anderen Lebenslauf senden
reply-certificates-sent = { $n ->
    [0] Nachweise hinzufügen
   *[other] Mit Ihren Nachweisen: { $titles }
}
app-trust-without-mail = Sie vertrauen dem Hub Ihre Daten an: Er speichert sie verschlüsselt und stellt diese App bereit.
app-purpose-member = { $hub } lädt Sie ein. Ein Code bestätigt, dass Sie es sind.
tab-seen = Gesehen von
