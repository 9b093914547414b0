# A hub's front page, search and forms.

site-headline = Stellen von Arbeitgebern, die wir kennen
site-promise = { $hub } wählt die Arbeitgeber und Stellen-Feeds hier selbst aus.
site-sign-in = Anmelden
site-imprint = Impressum
site-rules = Regeln
site-doors = Hier beginnen
site-found = Gefunden werden
site-found-what = Ein Profil ohne Ihren Namen
site-hire = Einstellen
site-hire-what = Für Arbeitgeber und Schulen
site-check = Nachweis prüfen
site-check-what = Mit Nummer oder Link
site-words = Beruf oder Kenntnis
site-town = Ort
site-within = Umkreis
site-miles = { $miles } Meilen
site-distance = { $km } km, { $miles } Meilen
site-search = Suchen
site-count = { $n ->
    [one] { $n } offene Stelle
   *[other] { $n } offene Stellen
}
site-more = Mehr Stellen anzeigen
site-town-unknown = Einen Ort „{ $town }“ kennen wir nicht. Diese Stellen sind daher von überall.
site-all-jobs = Alle Stellen anzeigen ({ $n })
site-anywhere = Solche Stellen an anderen Orten anzeigen ({ $n })
site-report = Problem melden
site-report-how = Jede Meldung liest ein Mensch bei { $hub }. Sie brauchen kein Konto.
site-report-about = Adresse der Stelle oder des Nachweises (freiwillig)
site-report-note = Was geschehen ist, und warum das nicht in Ordnung ist
site-report-email = Ihre E-Mail-Adresse, für das Ergebnis (freiwillig)
site-report-faith = Mit dem Senden bestätigen Sie, dass Ihre Angaben nach bestem Wissen stimmen.
site-hire-how = { $hub } bestätigt jede Organisation. Danach erhalten Sie einen Link, um Stellen auszuschreiben oder Nachweise auszustellen.
site-hire-name = Name Ihrer Organisation
site-hire-kind = Wir möchten
site-hire-employer = Einstellen
site-hire-agency = Für Kunden Personal vermitteln
site-hire-school = Nachweise ausstellen
site-hire-site = Ihre Website
site-hire-email = Ihre E-Mail-Adresse bei dieser Domain
site-hire-send = Um Bestätigung bitten
site-hire-website = Geben Sie Ihre Website an, etwa example.org.
site-hire-address = Verwenden Sie eine E-Mail-Adresse bei der Domain Ihrer Website. Haben Sie keine, schreiben Sie an { $contact }.
site-check-number = Nummer oder Link des Nachweises
site-check-now = Prüfen
site-check-invalid = Das ist keine Nummer eines Nachweises. Sie steht neben dem QR-Code.
site-form-invalid = Etwas fehlt, ist zu lang oder ist keine E-Mail-Adresse.
site-form-limit = Aus Ihrem Netz wurde heute zu viel gesendet. Versuchen Sie es morgen, oder schreiben Sie an { $contact }.
site-form-full = Das kann gerade nicht angenommen werden. Bitte schreiben Sie an { $contact }.
site-case-open = Eingegangen
site-case-closed = Entschieden
site-case-mailed = { $hub } schickt Ihnen die Entscheidung per E-Mail. Auch diese Seite zeigt sie.
site-case-return = Bewahren Sie die Adresse dieser Seite auf: Sie zeigt, was { $hub } entscheidet.
