reply-cv-other = Anderen Lebenslauf senden
reply-certificates-sent = { $n ->
    [0] Nachweise hinzufügen
   *[other] Mit Ihren Nachweisen: { $titles }
}
app-trust-without-mail = Sie vertrauen dem Hub Ihre Daten an: Er speichert sie verschlüsselt und stellt diese App bereit.
app-purpose-member = { $hub } lädt Sie ein. Ein Code bestätigt, dass Sie es sind.
tab-seen = Gesehen von
start-title = Lassen Sie sich von guten Arbeitgebern finden
start-hub = { $hub } lädt Sie ein.
start-cv = Mit dem Lebenslauf beginnen
start-cv-how = Er wird auf diesem Gerät gelesen.
start-wishes = Sagen, was Sie suchen
start-wishes-how = Arbeit, Gehalt und Entfernung.
start-answers = Von Arbeitgebern hören
start-answers-how = Sie entscheiden, wem Sie antworten.
start-cv-choose = Lebenslauf auswählen
start-without-cv = Ohne Lebenslauf beginnen
profile-level-none = Ohne Niveau
wish-work = Arbeiten als
wish-other-work = Andere Stellen, die infrage kommen
wish-another = Andere Stelle
wish-another-title = Welche Stelle?
wish-travel = Bis zu
wish-hours-full-time = Vollzeit
wish-hours-part-time = Teilzeit
wish-hours-either = Beides
wish-pay = Vollzeitgehalt ab (optional)
wish-per = Pro
wish-per-year = Jahr
wish-per-month = Monat
wish-per-day = Tag
wish-per-hour = Stunde
wish-median = Solche Stellen zahlen hier etwa { $pay }.
wish-pay-wrong = Geben Sie einen Betrag mit Währung ein, etwa 42.000 EUR, oder lassen Sie das Feld leer.
wish-start = Wann könnten Sie anfangen?
wish-start-now = Sofort
wish-start-1-month = 1 Monat
wish-start-2-months = 2 Monate
wish-start-later = 3+ Monate
wish-sponsor = Brauchen Sie Unterstützung für ein Arbeitsvisum? (optional)
wish-yes = Ja
wish-no = Nein
wish-contracts = Vertragsarten (keine Auswahl heißt alle)
wish-move = Ich würde für eine Stelle umziehen
wish-experience = Erfahrung in diesem Beruf
wish-latest-role = Letzte Position
wish-education = Bildungsabschluss
wish-fluency = Ihr { $language }
wish-from-cv = In Ihrem Lebenslauf:
wish-titles-full = Das sind zu viele oder zusammen zu lange Berufsbezeichnungen. Lassen Sie eine weg.
hide-whom = Wer soll Sie nicht sehen?
hide-what = Sie können Ihr Profil weder finden noch öffnen und erfahren nichts davon.
hide-list = Verborgen vor
hide-latest = Ihr letzter Arbeitgeber
hide-earlier = Ein früherer Arbeitgeber
hide-issuer = Hat einen Nachweis ausgestellt und stellt auch ein
hide-listed = Bei Ihrem Hub
hide-listed-as = Bei Ihrem Hub als { $names }
hide-unlisted = Noch nicht bei Ihrem Hub; ein Haken gilt ab dem Beitritt
hide-similar = Bei Ihrem Hub, mit einem Namen ähnlich wie „{ $name }“. Entfernen Sie den Haken, wenn Sie jemand anderen meinen.
hide-another = Arbeitgeber hinzufügen
hide-another-hint = Name oder Website
hide-agencies = Auch vor Personalvermittlern verbergen
hide-agencies-why = Einer könnte für Ihren Arbeitgeber suchen.
hide-limit = Wer Sie sehen kann, könnte es ihnen dennoch sagen.
hide-narrows = Ihr Profil ist für alle bestimmt. Sobald Sie sich vor jemandem verbergen, können es nur bestätigte Arbeitgeber lesen.
hide-unreadable = „{ $text }“ bezeichnet keinen einzelnen Arbeitgeber. Geben Sie seinen Namen oder seine eigene Website ein.
hide-unconfirmed = { $hub } hat noch nicht bestätigt, vor wem Sie sich verbergen. Diese sehen Sie daher vielleicht noch. Es wird erneut gesendet, solange diese App läuft.
hide-was-public = Ihr Profil war öffentlich, daher kennen sie vielleicht Ihre Kandidatennummer.
hide-change = Ändern
hide-nobody = Niemandem
hide-all-agencies = Alle Personalvermittler
sightings-what = Sie haben Ihr Profil in den letzten 90 Tagen erhalten.
sightings-none = Kein Arbeitgeber hat Ihr Profil in den letzten 90 Tagen erhalten.
sightings-no-hub = Ohne Hub können alle Ihr veröffentlichtes Profil lesen, und niemand hält fest, wer es tut.
sightings-confirmed = Bestätigt von { $hub }
sightings-hide = Verbergen
sightings-hidden = Verborgen
review-fold-audience = Wer es sieht, und wie lange
audience-heading-everybody = Was alle sehen
audience-heading-uncounted = Was bestätigte Arbeitgeber sehen
audience-public = Alle können das lesen und kopieren, auch Ihr Arbeitgeber.
audience-confirmed = Arbeitgeber werden von { $hub } oder dessen Partnern bestätigt.
audience-confirmed-own = Arbeitgeber werden von { $hub } bestätigt.
audience-no-card = Die Öffentlichkeit sieht nichts.
audience-card = Diese Karte öffentlich zeigen
audience-reveal = Auch „{ $title }“ zeigen
audience-reveal-why = Der Nachweis nennt { $issuer } und verrät so, wo Sie arbeiten.
audience-fields = Außerdem allen zeigen
audience-pay = Gehaltswunsch
audience-wishes = Wünsche
audience-travel = Wie weit Sie fahren
audience-start = Beginn
audience-fluency = Sprachniveau
audience-words = Wörter aus Ihrem Lebenslauf
audience-who = Wer kann Ihr Profil lesen?
audience-employers = Bestätigte Arbeitgeber
audience-employers-why = Die von { $hub } und dessen Partnern.
audience-own = Nur die Arbeitgeber von { $hub }
audience-own-why = Nicht die der Partner.
audience-everybody = Alle
audience-everybody-why = Sie können sich vor niemandem verbergen, und Kopien können öffentlich bleiben.
audience-changed = Wer Ihr Profil lesen kann, hat sich geändert. Prüfen Sie es noch einmal.
audience-check-public = Noch wurde nichts veröffentlicht. Prüfen Sie, was alle sehen werden, und veröffentlichen Sie dann.
home-visible-until = bis { $until }
home-visible-public = Alle können Ihr Profil lesen, ohne Ihren Namen.
home-upgraded = Nur bestätigte Arbeitgeber können Ihr Profil lesen. Sie können sich vor einzelnen verbergen und den anderen mehr mitteilen.
sightings-title = { $n ->
    [0] Noch nicht gesehen
    [one] Von 1 Arbeitgeber gesehen
   *[other] Von { $n } Arbeitgebern gesehen
}
audience-heading = { $n ->
    [0] Was bestätigte Arbeitgeber sehen werden
    [one] Was 1 bestätigter Arbeitgeber sieht
   *[other] Was { $n } bestätigte Arbeitgeber sehen
}
