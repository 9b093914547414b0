certs-new = Zertifikate ausstellen
certs-how = Namen und E-Mail-Adressen genügen. Jede Person erhält ein Zertifikat zum Drucken und einen Code, um das digitale abzuholen.
certs-counts = { $issued } ausgestellt, { $collected } abgeholt{ $revoked ->
    [0] {""}
   *[other] , { $revoked } widerrufen
}
certs-older = Ältere anzeigen
certs-school = Ihre Schule
certs-school-name = Name der Schule
certs-school-email = E-Mail der Schule
certs-school-email-hint = Der Absender der E-Mails.
certs-logo = Logo (optional)
certs-logo-hint = PNG oder JPEG. Sie können es später unter Organisation ändern.
certs-certificate = Das Zertifikat
certs-title = Titel
certs-skills = Kenntnisse (optional)
certs-skills-hint = Trennen Sie mehrere mit Semikolon. Arbeitgeber können Ihre Teilnehmenden damit finden.
certs-skills-doubtful = Geben Sie für „{ $name }“ die Standardbezeichnung ein.
certs-level = Niveau
certs-date = Datum
certs-years = { $years ->
    [one] 1 Jahr
   *[other] { $years } Jahre
}
certs-class = Kurs
certs-class-hint = Innerhalb eines Kurses erhält niemand dasselbe Zertifikat zweimal.
certs-list = Die Teilnehmerliste
certs-list-drop = Liste auswählen oder hier ablegen
certs-list-hint = Excel, LibreOffice oder CSV, mit Spalten für Name und E-Mail. Wer keine E-Mail hat, erhält den Code gedruckt. Ein Datum in der Liste ersetzt das Datum oben.
certs-list-upload = Teilnehmerliste hochladen
certs-list-missing = Wählen Sie Ihre Teilnehmerliste aus.
certs-list-lost = Die hochgeladene Liste ist nicht mehr gespeichert. Wählen Sie sie erneut aus.
certs-list-changed = Es wurde nichts ausgestellt, weil das Ergebnis von Ihrer Vorschau abweicht. Prüfen Sie diese hier.
certs-list-unread = Diese Liste ist nicht lesbar. Sie braucht eine Zeile mit Überschriften und dann eine Zeile je Person.
certs-preview = Vorschau
certs-by-id = Meine Liste enthält Knack-IDs statt E-Mail-Adressen
certs-fault-date = Geben Sie ein Datum ein, das nicht in der Zukunft liegt, etwa 2026-06-30.
certs-fault-order = Das kann zwei Tage bedeuten. Schreiben Sie es wie 2026-06-30.
certs-order-hint = Die anderen Daten werden ebenso gelesen.
certs-fault-expired = Geben Sie einen Tag in der Zukunft ein, etwa 2030-06-30, oder lassen Sie die Zeile aus.
certs-erase = Daten dieser Person löschen
certs-erase-what = Für einen Löschantrag. Das widerruft das Zertifikat, beendet seinen Prüflink und löscht hier Namen und Adresse, endgültig.
certs-erase-now = Endgültig löschen
certs-erase-sure = Die Daten von { $name } löschen?
certs-fault-valid = Ab dem { $day } gerechnet ist dieser Zeitraum schon vorbei.
certs-ready = { $n ->
    [one] 1 Zertifikat kann ausgestellt werden
   *[other] { $n } Zertifikate können ausgestellt werden
}
certs-nobody-new = Niemand auf dieser Liste braucht ein neues Zertifikat
certs-not-yet = Prüfen Sie die Angaben vor dem Ausstellen.
certs-preview-of = Vorschau
certs-columns-hint = Wenn Sie eine Spalte ändern, wird die Liste neu gelesen und Ihre Korrekturen entfallen.
certs-row = Zeile
certs-name = Name
certs-email = E-Mail
certs-leave-out = Auslassen
certs-has-notes = Prüfen Sie, ob alle aufgeführt und die Namen richtig geschrieben sind. Es gibt Hinweise dazu, wie die Datei gelesen wurde.
certs-has-one = Hat dieses Zertifikat bereits
certs-was-revoked = Übersprungen: wurde widerrufen
certs-is-suspended = Übersprungen: ist ausgesetzt
certs-range = { $from } bis { $to } von { $all }
certs-previous = Zurück
certs-next = Weiter
certs-private = Namen und E-Mail-Adressen stehen nicht im digitalen Zertifikat.
certs-issue = { $n ->
    [one] 1 Zertifikat ausstellen
   *[other] { $n } Zertifikate ausstellen
}
certs-check = Speichern und erneut prüfen
certs-send = Senden Sie jeder Person ihre E-Mail
certs-send-how = Oder laden Sie die E-Mails herunter und senden Sie sie mit Ihrem E-Mail-Programm, oder nutzen Sie die Tabelle für einen Serienbrief.
certs-files = Dateien
certs-zip = Alle herunterladen (Zip)
certs-zip-part = { $from } bis { $to } herunterladen (Zip)
certs-csv = Tabelle für Serienbrief
certs-add-people = Personen hinzufügen
certs-reach = Lassen Sie Knack laufen, damit die Zertifikate abgeholt werden können.
certs-reach-local = Diese Codes funktionieren nur in Ihrem lokalen Netzwerk.
certs-reach-machine = Diese Codes funktionieren nur auf diesem Computer.
certs-renew = { $n ->
    [one] Neuen Code für 1 Person erstellen
   *[other] Neue Codes für { $n } Personen erstellen
}
certs-stopped = { $n ->
    [one] Seit eine Sicherung wiederhergestellt wurde, funktioniert der Code von 1 Person nicht.
   *[other] Seit eine Sicherung wiederhergestellt wurde, funktionieren die Codes von { $n } Personen nicht.
}
certs-stopped-review = Neue Codes senden
certs-restored-why = Eine Sicherung wurde wiederhergestellt. Knack hat alle offenen Codes gesperrt, denn sie könnten danach eingelöst oder widerrufen worden sein. Mit einem neuen Code könnte jemand ein zweites Mal abholen. Prüfen Sie das vorher.
certs-search = Suchen
certs-no-match = Keine Treffer für Ihre Suche.
certs-print = Zertifikat drucken
certs-print-how = Zum Drucken oder Speichern als PDF drücken Sie Strg+P (Cmd+P am Mac).
certs-back = Zurück
certs-download = Zertifikat herunterladen
certs-download-email = E-Mail herunterladen
certs-state-collected = Abgeholt
certs-collected-on = Abgeholt am { $day }
certs-expired-on = Abgelaufen am { $day }
certs-ended-on = Beendet am { $day }
certs-left-roll = Die Mitgliederliste bestätigt diese Person nicht mehr. Daher kann nichts gesendet oder abgeholt werden. Nur eine spätere Liste erneuert die Bestätigung.
certs-now-person = Der Eintrag lautet jetzt { $name }, { $email }.
certs-now-code = Ein neuer Code wurde erstellt, oder die E-Mail wurde gesendet.
certs-now-link = Der Prüflink wurde abgeschaltet oder ersetzt.
certs-now-void = Personen, die jetzt einen neuen Code brauchen: { $n }.
certs-now-list = Die Liste wurde in einem anderen Fenster bearbeitet oder geprüft.
certs-state-waiting = Noch nicht abgeholt
certs-state-expired = Code abgelaufen
certs-state-restored = Code nach Wiederherstellung gesperrt
certs-code-until = Code gültig bis
certs-resend = Erneut senden
certs-resend-why = Es entsteht ein neuer Code, für eine neue E-Mail oder einen neuen Ausdruck. Der alte Code wird ungültig.
certs-resend-now = Neuen Code erstellen
certs-correct = Namen korrigieren
certs-correct-what = Das Zertifikat bleibt gültig, und sein Prüflink zeigt den korrigierten Namen.
certs-correct-now = Namen speichern
certs-corrected = Der Name ist korrigiert. Falls es einen Ausdruck gibt, drucken Sie ihn neu.
certs-name-same = Der Name ist unverändert.
certs-corrected-only = Falls die Person weitere Zertifikate von Ihnen hat, korrigieren Sie auch diese.
certs-other-name = Ein weiteres Zertifikat für diese E-Mail-Adresse lautet noch auf { $name }. Öffnen Sie es zum Korrigieren:
certs-corrected-link = Ihr Hub kann kein Zertifikat ersetzen. Dieses hat deshalb einen neuen Prüflink. Senden Sie ihn der Person.
certs-training-hours = Unterrichtsstunden
certs-training-hours-hint = Optional. Sie stehen auf dem Zertifikat und seiner Prüfseite.
certs-training-hours-fault = Geben Sie die Stunden als Zahl ein, etwa 8 oder 7,5.
certs-resent = Der neue Code ist erstellt. Senden Sie jetzt die E-Mail.
certs-revoke-code = Das Zertifikat wurde noch nicht abgeholt. Sein Code wird ungültig.
certs-irrevocable = Dieses Zertifikat wurde ohne Widerrufsliste abgeholt und kann deshalb nicht widerrufen werden.
certs-revoke-page = Nur das gedruckte Zertifikat widerrufen
certs-revoke-unseen = Ein Widerruf erscheint nur auf der Prüfseite. Das digitale Zertifikat wurde ohne Widerrufsliste abgeholt und bleibt für Arbeitgeber gültig.
certs-revoke-listed = Andere sehen den Widerruf, sobald Sie die neue Widerrufsliste auf Ihrer Website veröffentlichen.
certs-revoked-code = Der Code ist ungültig, und es wurde damit kein digitales Zertifikat ausgestellt.
certs-revoked-unseen = Nur in Ihren Unterlagen widerrufen. Es wurde ohne Widerrufsliste ausgestellt und bleibt daher für Arbeitgeber gültig. Bitten Sie die Person, es zu löschen.
certs-revoked-listed = Andere sehen den Widerruf, sobald die neue Widerrufsliste auf Ihrer Website steht.
collect-title = Zertifikat abholen
collect-how = Der Aussteller hat Ihnen einen Code per E-Mail geschickt oder auf Ihr Zertifikat gedruckt.
collect-code = Abholcode
collect-code-hint = Sie können die ganze E-Mail einfügen, oder einen Link, den eine Schule oder ein Arbeitgeber für eine Wallet gesendet hat.
collect-now = Zertifikat abholen
collect-privacy = Sie werden mit dem Netzwerk des Ausstellers verbunden. Der Aussteller erfährt Ihre Knack-ID, und Knack fragt gelegentlich bei seinem Hub oder seiner Website nach, ob das Zertifikat noch gilt. Es wird nichts veröffentlicht.
collect-done = Sie haben Ihr Zertifikat abgeholt
collect-from = von { $name }
collect-done-next = Es steht jetzt in Ihrem Profil. Arbeitgeber sehen es, sobald Sie veröffentlichen. Es enthält weder Ihren Namen noch Ihre E-Mail-Adresse.
collect-to-profile = Zu meinem Profil
collect-waiting = Der Aussteller ist gerade nicht erreichbar
collect-waiting-why = Ihr Code ist gespeichert. Solange Knack läuft, versucht es das weiter und fügt das Zertifikat Ihrem Profil hinzu. Wenn es länger als einige Tage dauert, wenden Sie sich an den Aussteller.
collect-at-hub = Ihre Anfrage wartet auf den Aussteller
collect-at-hub-why = Ist der Aussteller online, dauert das etwa eine Minute. Sonst bewahrt ein Hub Ihre Anfrage auf, und Sie können Knack schließen. Öffnen Sie es in ein oder zwei Tagen wieder, dann wird das Zertifikat Ihrem Profil hinzugefügt.
collect-reload = Aktualisieren
collect-give-up = Nicht weiter versuchen
collect-dismiss = Ausblenden
collect-refused = Ein Zertifikat konnte nicht abgeholt werden
collect-note-waiting = Ein Zertifikat wird abgeholt, sobald der Aussteller online ist
collect-prove = Bestätigen Sie, dass dies Ihr Zertifikat ist
collect-prove-why = Der Aussteller sendet einen Code an die Adresse, die er von Ihnen hat: { $address }. Wenn schon einer angekommen ist, verwenden Sie diesen. Sie geben ihn einmal ein, und Ihr Konto behält seine eigene Adresse.
collect-address-code = Code aus der E-Mail
collect-address-code-hint = Er sieht aus wie 4d1f-a93c-77e0.
collect-prove-help = Wenn Sie E-Mails an diese Adresse nicht lesen können, bitten Sie den Aussteller, sie zu korrigieren und Ihnen einen neuen Link zu senden.
collect-prove-again = Code noch einmal senden
collect-note-code = Geben Sie den Code aus Ihrer E-Mail ein, um ein Zertifikat abzuholen
error-collection-address-code = Das ist nicht der Code, der an die Adresse des Zertifikats gesendet wurde. Verwenden Sie den aus der neuesten E-Mail.
error-pickup-not-found = Diesen Empfänger gibt es nicht.
error-pickup-name = Geben Sie einen Namen ein. Er darf nicht zu lang sein und keine verstümmelten Zeichen enthalten.
error-pickup-email = Geben Sie eine E-Mail-Adresse ein, etwa ada@example.org, oder lassen Sie das Feld leer.
error-pickup-date = Das Datum liegt in der Zukunft, oder das Zertifikat wäre schon abgelaufen.
error-licence-not-authorised = Der Titel oder eine Kenntnis ist eine gesetzlich geforderte Zulassung. Bitten Sie den Verband um die Erlaubnis, sie auszustellen, oder ändern Sie die Angabe.
error-pickup-duplicate = Eine frühere Zeile hat dieselbe Adresse, oder denselben Namen ohne eine Adresse zur Unterscheidung. Ändern Sie diese Zeile, oder lassen Sie sie aus.
error-pickup-no-issuer = Geben Sie zuerst unter Organisation den Namen Ihrer Schule ein.
error-pickup-no-address = Knack hat keine Adresse, unter der es erreichbar ist. Prüfen Sie Ihre Verbindung.
error-pickup-closed = Dieses Zertifikat wurde schon abgeholt oder widerrufen und erhält keinen neuen Code.
error-collection-invalid = Dieser Text enthält keinen vollständigen Code. Ein Code beginnt mit KNACK1. Fügen Sie am besten die ganze E-Mail ein.
error-collection-several = Dieser Text enthält mehrere Codes. Fügen Sie jeweils nur einen ein.
error-collection-unknown = Der Aussteller kennt diesen Code nicht. Bitten Sie um einen neuen.
error-collection-expired = Dieser Code ist abgelaufen. Kam er per E-Mail von Knack, sehen Sie jetzt nach einer neuen E-Mail. Kommt keine, bitten Sie den Aussteller um einen neuen Code.
error-collection-replaced = Dieser Code wurde ersetzt. Verwenden Sie den aus der neuesten E-Mail des Ausstellers.
error-collection-revoked = Der Aussteller hat dieses Zertifikat widerrufen.
error-collection-suspended = Der Aussteller bestätigt dies nicht mehr. Es kann daher nicht abgeholt werden.
error-share-barred = Der Betreiber des Hubs hat den Link dieses Zertifikats abgeschaltet. Es erhält keinen neuen Link und keinen neuen Code.
error-roll-needs-list = Eine Mitgliedschaft wird durch die Mitgliederliste bestätigt, die sie auch wieder beenden kann. Laden Sie eine Liste mit dieser Person hoch.
error-collection-taken = Dieser Code wurde schon verwendet. Wenn Sie das nicht waren, bitten Sie den Absender, das Zertifikat zu widerrufen und Ihnen ein neues zu senden.
error-collection-restored = Der Aussteller hat eine Sicherung wiederhergestellt, daher ist dieser Code gesperrt. Bitten Sie um einen neuen.
error-course-closed = Für diesen Kurs ist in Knack keine Anmeldung möglich. Bitte fragen Sie die Schule.
error-enrolments-full = Sie sind für zu viele Kurse angemeldet. Melden Sie sich zuerst von einem ab.
error-collections-full = Zu viele Codes warten. Entfernen Sie zuerst einige davon.
award-title = An Knack-IDs ausstellen
award-how = Für Personen, deren Knack-ID Sie haben. Ausgestellt wird erst nach der Vorschau.
award-by-name = Ich habe nur Namen und E-Mail-Adressen
award-badge = Das Zertifikat
award-name = Zertifikat
award-skill = Kenntnis (optional)
award-criteria = Kriterien
award-level-table = Wie in der Spalte „level“ der Liste
award-valid = Gültig für
award-no-end = Unbefristet
award-round = Kurs
award-round-hint = Innerhalb eines Kurses erhält niemand dasselbe Zertifikat zweimal.
award-cancel = Kann widerrufen werden
award-people = Empfänger
award-who = Empfänger
award-drop = Liste auswählen oder hier ablegen
award-kinds = Excel, LibreOffice oder CSV, mit den Knack-IDs in einer Spalte „did“. Die Spalten „name“ und „email“ bleiben bei Ihnen.
award-choose = Liste hochladen
award-check = Vorschau
award-faults = { $faults } Fehler in der Liste
award-faults-why = Es wurde nichts ausgestellt. Korrigieren Sie die Liste und laden Sie sie erneut hoch.
award-ready = { $badges ->
    [one] 1 Zertifikat kann ausgestellt werden
   *[other] { $badges } Zertifikate können ausgestellt werden
}
award-ready-why = Noch wurde nichts ausgestellt.
award-reads = Inhalt des Zertifikats
award-stays-title = Bleibt bei Ihnen
award-stays = Die Namen und E-Mail-Adressen Ihrer Liste. Ein Zertifikat lautet auf eine Knack-ID.
award-yes = Ja
award-no = Nein
award-person = Name
award-state = Status
award-new = Neu
award-revoked = Auch an Personen ausstellen, deren Zertifikat widerrufen wurde
award-skipped = Diese Personen werden übersprungen
award-was-revoked = das Zertifikat wurde widerrufen
award-is-suspended = das Zertifikat ist ausgesetzt
award-notes = Wie die Liste gelesen wurde
award-had = Bereits ausgestellt
award-sign = { $badges ->
    [one] 1 Zertifikat ausstellen
   *[other] { $badges } Zertifikate ausstellen
}
award-sign-why = Ein ausgestelltes Zertifikat lässt sich nicht mehr ändern.
award-not-yet = Abbrechen
award-before = { $badges ->
    [one] 1 Person hat dieses Zertifikat bereits und erhält kein zweites.
   *[other] { $badges } Personen haben dieses Zertifikat bereits und erhalten kein zweites.
}
award-done = { $badges ->
    [one] 1 Zertifikat ausgestellt
   *[other] { $badges } Zertifikate ausgestellt
}
award-done-why = Laden Sie sie herunter und senden Sie jeder Person ihres.
award-save = Alle herunterladen (Zip)
award-by = Ausgestellt von
award-revoke = Widerrufen
awarded-none = Sie haben noch keine Zertifikate ausgestellt
awarded-none-why = Hier sehen Sie dann, wer sein Zertifikat abgeholt hat, und können es erneut senden oder widerrufen.
awarded-find = Name, E-Mail oder Zertifikat
awarded-direct = An Knack-IDs ausgestellt
awarded-unnamed = Kein Name erfasst
awarded-on = Ausgestellt
standing-cancelled = Widerrufen
standing-fixed = Nicht widerrufbar
cancel-why = Grund (optional)
cancel-hint = Nur für Ihre Unterlagen. Er wird nicht veröffentlicht.
cancel-what = Ein widerrufenes Zertifikat wird nie wieder gültig. Eine Aussetzung lässt sich beenden.
cancel-now = Endgültig widerrufen
hold = Aussetzen
hold-end = Wieder in Kraft setzen
lists = Widerrufslisten
lists-why = Laden Sie jede Liste herunter und unter demselben Namen auf Ihre Website hoch, oder geben Sie sie der Person, die Ihre Website betreut. Wiederholen Sie das nach jedem Widerruf und spätestens alle 30 Tage.
lists-cancelled = Widerrufene Zertifikate
lists-hold = Ausgesetzte Zertifikate
lists-where = Hochladen nach
lists-save = Liste herunterladen
lists-outdated = Sie haben eine Sicherung wiederhergestellt. Die veröffentlichte Liste muss zuerst abgeglichen werden.
lists-look = Meine Website prüfen
lists-look-why = Knack lädt die veröffentlichten Listen herunter.
log-title = Transparenzprotokoll
log-why = Es belegt, wann ein Zertifikat ausgestellt wurde, auch wenn es Ihre Website nicht mehr gibt.
log-good = Jedes Zertifikat steht darin
log-unproven = Einigen Zertifikaten fehlt noch der Beleg. Veröffentlichen Sie das Protokoll erneut.
log-pending = { $badges ->
    [one] 1 Eintrag ist noch nicht veröffentlicht
   *[other] { $badges } Einträge sind noch nicht veröffentlicht
}
award-row = Zeile { $row }
award-listed = { $listed } von { $all }
awarded-do = Aktion
standing-good = Gültig
lists-set = { $set } von { $all }
award-until = Gültig bis
lists-good = Veröffentlicht und aktuell
lists-good-until = Veröffentlicht und gültig bis { $day }
lists-ending = Veröffentlicht, endet aber am { $day }: erneut herunterladen und hochladen
lists-behind = Die veröffentlichte Liste ist älter als Ihre: erneut herunterladen und hochladen
lists-missing = Unter dieser Adresse steht keine solche Liste
lists-unknown = Ihre Website war nicht zu erreichen
certs-select-name = Wählen Sie einen Namen, um erneut zu senden oder zu widerrufen.
certs-no-email = Keine E-Mail: nur Ausdruck
certs-no-email-rows = { $n ->
    [one] 1 Person hat keine E-Mail-Adresse und erhält keine E-Mail. Übergeben Sie das gedruckte Zertifikat: Der Code steht darauf.
   *[other] { $n } Personen haben keine E-Mail-Adresse und erhalten keine E-Mail. Übergeben Sie die gedruckten Zertifikate: Die Codes stehen darauf.
}
certs-no-email-more = Die übrigen sind in der Tabelle unten gekennzeichnet.
certs-print-for = Für { $name } drucken
certs-email-optional = Lassen Sie das Feld leer, wenn Sie den Code gedruckt übergeben.
certs-resent-print = Der neue Code ist erstellt. Drucken Sie das Zertifikat und übergeben Sie es.
award-fault-id = Die Knack-ID fehlt oder ist ungültig.
award-fault-level = Das Niveau muss eine Zahl von 1 bis 5 sein.
award-fault-changed = Diese Person hat diesen Nachweis bereits, mit einer anderen Kenntnis oder ID. Ist er falsch, widerrufen Sie ihn zuerst, und schließen Sie dann Personen mit widerrufenem Nachweis ein.
award-fault-twice = Diese Person steht schon in einer früheren Zeile.
award-fault-other = Diese Angabe ist nicht verwendbar.
award-fault-no-ids = Die Liste braucht genau eine Spalte „did“ mit den Knack-IDs.
award-fault-no-levels = Die Liste hat keine Spalte „level“. Wählen Sie hier ein Niveau, oder ergänzen Sie die Spalte.
revocation-title = Widerruf
revocation-set-up = Widerruf einrichten
revocation-without = Ohne Widerrufsliste auf Ihrer Website können Sie ein digitales Zertifikat nicht zurücknehmen, sobald jemand es hat: Für Arbeitgeber bleibt es gültig. Die Liste gilt nur für Zertifikate, die Sie nach dem Einrichten ausstellen.
revocation-how = Um ein Zertifikat zurücknehmen zu können, legen Sie zwei kleine Dateien auf Ihre Website. Arbeitgeber sehen dort nach, ob ein Zertifikat noch gilt. Die Dateien enthalten keine Namen.
revocation-duty = Die Dateien müssen spätestens alle 30 Tage neu hochgeladen werden. Solange sie fehlen oder veraltet sind, können Arbeitgeber die Gültigkeit Ihrer Zertifikate nicht bestätigen.
revocation-is-on = Der Widerruf ist eingerichtet. Zertifikate, die Sie ab jetzt ausstellen, können widerrufen werden.
revocation-folder = Ordner auf Ihrer Website
revocation-folder-hint = Zum Beispiel www.schule.example/zertifikate. Fragen Sie die Person, die Ihre Website betreut. Wählen Sie eine dauerhafte Adresse: In ausgestellten Zertifikaten lässt sie sich nicht mehr ändern.
revocation-save = Adresse speichern
revocation-skip = Ohne Widerruf fortfahren
revocation-stop = Für neue Zertifikate ausschalten
revocation-now-at = Die Listen werden jetzt unter { $url } veröffentlicht.
revocation-now-off = Der Widerruf ist jetzt ausgeschaltet.
revocation-continue = Weiter
revocation-change = Adresse der Listen ändern
revocation-publish = Neue Liste veröffentlichen
error-status-url-invalid = Geben Sie die Adresse eines Ordners ein, etwa www.schule.example/zertifikate, ohne Leerzeichen, Umlaute und Fragezeichen. Die Website muss https verwenden.
error-status-url-needed = Einige Zertifikate, die die Liste brauchen, wurden noch nicht abgeholt. Warten Sie darauf, oder widerrufen Sie sie zuerst.
collect-refresh = Auf Widerrufe prüfen
collect-refresh-why = Knack lädt die Widerrufslisten von den Websites der Aussteller.
collect-refresh-failed = Nicht alle Aussteller waren erreichbar
collect-refresh-failed-why = Ihre Zertifikate behalten den zuletzt bekannten Status. Versuchen Sie es später erneut, und sagen Sie es dem Aussteller, wenn es so bleibt.

check-link = Prüflink
check-link-what = Wer diesen Link hat oder den QR-Code auf dem Zertifikat scannt, sieht Name, Titel und ob es gültig ist. Nur die empfangende Person sollte ihn weitergeben.
check-link-copy = Link kopieren
check-link-pending = Ihr Hub wurde noch nicht erreicht, deshalb funktioniert dieser Link noch nicht. Lassen Sie Knack laufen.
check-link-undelivered = Ihrem Hub fehlen Ihre neuesten Links oder Widerrufe, andere sehen sie also noch nicht. Lassen Sie Knack laufen; es versucht es von selbst wieder.
check-link-ended = Dieser Link wurde abgeschaltet. Erstellen Sie nur dann einen neuen, wenn die Person darum bittet.
check-link-renew = Neuen Link erstellen
check-link-none = Mit einem Hub müssen Sie nichts hochladen, und jedes Zertifikat erhält einen QR-Code, den Arbeitgeber prüfen können.
check-link-no-domain = Arbeitgeber, die Ihre Zertifikate prüfen, lesen „Aussteller nicht bestätigt“, da jeder einen Namen verwenden kann. Das ändert sich nur für Zertifikate, die Sie ausstellen, nachdem Sie Ihre Website eingetragen haben.
check-link-prove = Website bestätigen
check-link-join = Hub hinzufügen
certs-private-link = Jedes Zertifikat erhält einen Link und einen QR-Code, die jedem, der sie hat, Name und Titel zeigen. Die Person kann sie abschalten. E-Mail-Adressen werden nie gezeigt.
certs-revoke-served = Arbeitgeber, die dieses Zertifikat prüfen, sehen, dass es widerrufen ist, und sein Code wird ungültig.
certs-revoke-told = Die Person erhält dazu eine E-Mail, ohne Ihren Grund.
revocation-served = Ihr Hub oder Ihre Website veröffentlicht Ihre Widerrufe von selbst. Dies brauchen Sie nur, wenn die Listen auf einer anderen Website liegen sollen.
mail-server = Mailserver
mail-server-what = Knack versendet die Zertifikate über Ihren eigenen Mailserver, von Ihrer eigenen Adresse.
mail-server-hint = Der Postausgangsserver (SMTP) aus den Einstellungen Ihres E-Mail-Programms, etwa smtp.schule.example. Ergänzen Sie :465 oder einen anderen Port, wenn es nicht 587 ist.
mail-user = Benutzername (optional)
mail-password = Passwort (optional)
mail-sender = Absender
mail-password-hint = Diese Einstellungen und das Passwort werden auf diesem Computer und in seinen Sicherungen gespeichert.
mail-save = Testen und speichern
mail-save-and-send = Speichern und senden
mail-forget = Mailserver vergessen
mail-forget-sure = Den Mailserver vergessen?
mail-forget-what = Sein Passwort wird gelöscht. Knack sendet keine Zertifikate, bis Sie wieder einen Server eintragen.
mail-now-none = Es ist kein Mailserver eingetragen.
mail-now-unsent = Personen, die jetzt noch keine E-Mail haben: { $n }.
mail-through = Von { $from }, über { $server }.
mail-change = Mailserver ändern
mail-send = { $n ->
        [one] 1 E-Mail senden
       *[other] { $n } E-Mails senden
    }
mail-send-one = E-Mail senden
mail-send-again = E-Mail erneut senden
mail-sent = { $n ->
        [one] 1 E-Mail gesendet.
       *[other] Insgesamt { $n } E-Mails gesendet.
    }
mail-queued = { $n } in der Warteschlange.
mail-failed = { $n } abgelehnt: Wählen Sie den Namen, um die Adresse zu korrigieren.
mail-unconfirmed = { $n } vom Mailserver nicht bestätigt: Fragen Sie die Person, bevor Sie erneut senden.
mail-waits = Der Versand pausiert und geht von selbst weiter, solange Knack läuft.
mail-state-queued = E-Mail wartet
mail-state-sent = E-Mail gesendet
mail-state-failed = E-Mail abgelehnt
mail-state-unconfirmed = E-Mail nicht bestätigt
reference-organisation = Ihre Organisation
reference-contact = Deren E-Mail-Adresse
reference-no-link = Ohne Hub erhält der gedruckte Nachweis keinen Link und keinen QR-Code; ein Arbeitgeber kann ihn also nicht im Browser prüfen.
reference-role = Tätigkeit
reference-from = Erster Tag
reference-until = Letzter Tag (leer, wenn noch beschäftigt)
reference-skills-hint = Was die Person in dieser Tätigkeit gezeigt hat. Trennen Sie mehrere mit Semikolon.
reference-fault-order = Der letzte Tag liegt vor dem ersten.
reference-issue = Nachweis ausstellen
error-relay-invalid = Der Name des Mailservers oder die Absenderadresse ist ungültig.
error-relay-unreachable = Der Mailserver wurde nicht erreicht oder hat die Anmeldung abgelehnt. Prüfen Sie Name und Port, Benutzername und Passwort.
error-relay-needs-token = Dieses Konto nimmt kein Passwort an und braucht OAuth. Laden Sie die E-Mails herunter und senden Sie sie mit Ihrem Mailprogramm, oder lassen Sie Ihre IT einen Token-Befehl einrichten.
collect-arrived = Ihr Zertifikat ist angekommen
collect-share = Teilen
collect-seen = Schließen

enrol = Anmelden
enrol-name = Ihr Name
enrol-email = Ihre E-Mail-Adresse
enrol-how = { $school } erhält Ihren Namen, Ihre E-Mail-Adresse und Ihre Knack-ID und meldet sich wegen Terminen und Gebühren.
enrol-publish = Wenn ich bestehe, Arbeitgebern meine Zertifikate von { $school } zeigen. Die Schule kann mein Profil dann mir zuordnen.
enrol-own = Meine Kurse
enrol-cancel = Vom Kurs abmelden
enrol-cancel-ask = Vom Kurs „{ $title }“ abmelden?
enrol-cancel-result = Die Schule erfährt, dass Sie nicht am Kurs teilnehmen.
enrol-now-changed = Die Schule hat Titel, Preis, Dauer oder Betreiber des Kurses geändert.
enrol-gone = Für diesen Kurs ist keine Anmeldung mehr möglich
enrol-sent = Anmeldung gesendet
enrol-sent-why = Die Schule erhält sie, sobald sie wieder online ist.
enrol-enrolled = Angemeldet
enrol-enrolled-why = Ihr Zertifikat ist vorgemerkt und kommt in Ihr Profil, wenn Sie bestehen.
enrol-passed = Bestanden
enrol-passed-why = Ihr Zertifikat ist unterwegs.
enrol-certified = Bestanden
enrol-certified-why = Das Zertifikat steht in Ihrem Profil. Veröffentlichen Sie das Profil, damit Arbeitgeber es sehen.
enrol-published = Bestanden
enrol-published-why = Das Zertifikat wurde in Ihr Profil aufgenommen.
enrol-failed = Nicht bestanden
enrol-failed-why = Die Schule hat eingetragen, dass Sie nicht bestanden haben. Es gibt daher kein Zertifikat.
enrol-closed = Beendet
enrol-closed-why = Diese Anmeldung endete ohne Zertifikat. Bitte fragen Sie die Schule.
courses-enrolments = Anmeldung in Knack auch für Kurse mit eigener Anmeldeseite erlauben
results-title = Ergebnisse eintragen
results-how = Diese Personen haben sich für Ihre Kurse angemeldet. Wer besteht, erhält das Zertifikat beim nächsten Öffnen von Knack.
results-waiting = { $n ->
    [one] 1 Person hat sich angemeldet und noch kein Ergebnis.
   *[other] { $n } Personen haben sich angemeldet und noch kein Ergebnis.
}
results-none = Niemand wartet auf ein Ergebnis
results-states = Das Zertifikat bescheinigt: { $skills } ({ $level })
results-all = Alle auswählen
results-more = { $n } weitere folgen, sobald diese ihr Ergebnis haben.
results-passed = Bestanden: Zertifikate ausstellen
results-failed = Nicht bestanden
results-select = Wählen Sie mindestens eine Person aus.
results-issued = { $n ->
    [one] 1 Zertifikat wurde ausgestellt.
   *[other] { $n } Zertifikate wurden ausgestellt.
}
results-unsent = Ohne Mailserver wurde keine E-Mail gesendet. Die Zertifikate kommen an, sobald die Personen Knack wieder öffnen.
results-duplicate = Doppelt angemeldet oder bereits zertifiziert
results-sure = Für diese Personen „nicht bestanden“ eintragen?
results-sure-why = Sie erfahren davon und erhalten kein Zertifikat. Eine neue Anmeldung ist möglich.
results-pass-sure = Diesen Personen Zertifikate ausstellen?
results-pass-sure-why = Sie erfahren, dass sie bestanden haben. Ein Zertifikat können Sie widerrufen, das Ergebnis aber nicht zurücknehmen.
results-now-decided = Eine ausgewählte Person hat inzwischen ein Ergebnis oder hat sich abgemeldet.
results-recorded = { $n ->
    [one] Für 1 Person wurde „nicht bestanden“ eingetragen.
   *[other] Für { $n } Personen wurde „nicht bestanden“ eingetragen.
}
enrol-cancelled = Ihre Abmeldung geht an die Schule
