yes = Ja
years = { $years ->
    [one] 1 Jahr
   *[other] { $years } Jahre
}
award-how = Sagen Sie, was der Nachweis belegt, und wählen Sie eine Tabelle derer, die ihn bekommen. Unterschrieben wird erst, wenn Sie alles gesehen haben.
award-badge = Der Nachweis
award-name = Nachweis
award-skill = Fähigkeit, die er belegt (auf Englisch, optional)
award-criteria = Was dafür zu zeigen war
award-level-table = wie in der Spalte „level“ der Tabelle
award-valid = Gültig für
award-no-end = Ohne Ende
award-round = Durchgang
award-round-hint = In einem Durchgang bekommt jeder diesen Nachweis einmal. Ändern Sie das für den nächsten Kurs.
award-cancel = Er kann widerrufen werden
award-no-cancel = Diese Nachweise können später nicht widerrufen werden: Knack weiß nicht, wo Ihre Website Widerrufe aufführt (status_url in den Einstellungen).
award-people = Wer ihn bekommt
award-drop = Ihre Tabelle hier ablegen
award-kinds = Eine CSV-Datei oder eine Mappe von Excel oder LibreOffice. Die erste Zeile nennt die Spalten. In der Spalte „did“ stehen die Nachweis-Adressen; „name“ und „email“ bleiben bei Ihnen.
award-choose = Eine Tabelle auswählen
award-check = Diese Tabelle prüfen
award-faults = { $faults ->
    [one] 1 Stelle der Tabelle braucht Sie
   *[other] { $faults } Stellen der Tabelle brauchen Sie
}
award-faults-why = Es wurde nichts ausgestellt. Verbessern Sie die Tabelle, und wählen Sie sie noch einmal aus.
award-row = Zeile { $row }
award-again = Zurück zum Nachweis
award-ready = { $badges ->
    [one] 1 Nachweis ausstellen?
   *[other] { $badges } Nachweise ausstellen?
}
award-ready-why = Jede Zeile ist gut. Noch ist nichts unterschrieben.
award-reads = Wem der Nachweis gezeigt wird, der liest
award-stays = Die Namen und E-Mail-Adressen in Ihrer Tabelle. Ein Nachweis lautet auf eine Nachweis-Adresse, nicht auf einen Namen.
award-who = Wer ihn bekommt
award-listed = { $listed } von { $all }
award-person = Person
award-state = Stand
award-new = neu
award-revoked = Auch an Personen ausstellen, deren Nachweis widerrufen wurde
award-skipped = Diese Personen bekommen keinen Nachweis
award-was-revoked = der Nachweis wurde widerrufen
award-is-suspended = der Nachweis ist ausgesetzt
award-notes = Wie die Tabelle gelesen wurde
award-had = schon ausgestellt
award-sign = { $badges ->
    [one] 1 Nachweis unterschreiben und ausstellen
   *[other] { $badges } Nachweise unterschreiben und ausstellen
}
award-sign-why = Widerrufen können Sie später, wenn der Nachweis es vorsieht. Wer ihn prüft, sieht dann, dass es ihn gab.
award-not-yet = Noch nicht
award-before = { $badges ->
    [one] 1 Person hat diesen Nachweis schon und bekommt keinen zweiten.
   *[other] { $badges } Personen haben diesen Nachweis schon und bekommen keinen zweiten.
}
award-done = { $badges ->
    [one] 1 Nachweis ist unterschrieben
   *[other] { $badges } Nachweise sind unterschrieben
}
award-done-why = Speichern Sie sie, und schicken Sie jeder Person den ihren.
award-save = Nachweise speichern
awarded-none = Sie haben noch nichts ausgestellt
awarded-none-why = Was Sie unterschreiben, steht dann hier und kann widerrufen werden.
awarded-find = Name einer Person oder eines Nachweises
awarded-on = Ausgestellt
awarded-do = Aktion
standing-good = Gültig
standing-hold = Ausgesetzt
standing-cancelled = Widerrufen
standing-fixed = Nicht widerrufbar
cancel = Widerrufen
cancel-why = Warum?
cancel-hint = Nur für Sie. Andere sehen, dass er widerrufen wurde, nicht warum.
cancel-now = Endgültig widerrufen
hold = Aussetzen
hold-end = Wieder gelten lassen
lists = Wie andere erfahren, was Sie widerrufen haben
lists-why = Sie lesen Listen auf Ihrer Website. Speichern Sie jede Liste nach einer Änderung, mindestens einmal im Monat, und stellen Sie sie dorthin.
lists-cancelled = Widerrufene Nachweise
lists-hold = Ausgesetzte Nachweise
lists-set = { $set } von { $all }
lists-where = Gehört nach
lists-save = Neue Liste speichern
lists-outdated = Dieses Zuhause wurde aus einer Sicherung wiederhergestellt. Führen Sie zuerst knack issuer status-list export aus.
award-by = Ausgestellt von
award-until = Gültig bis
lists-look = Auf meiner Website nachsehen
lists-look-why = Sie erfährt, dass jemand nachgesehen hat.
lists-good = Veröffentlicht und aktuell
lists-good-until = Veröffentlicht und gültig bis { $day }
lists-ending = Veröffentlicht, endet aber am { $day }: neu speichern und veröffentlichen
lists-behind = Die veröffentlichte Liste ist älter als Ihre: neu speichern und veröffentlichen
lists-missing = Unter dieser Adresse steht keine solche Liste
lists-unknown = Ihre Website war nicht zu erreichen
log-why = Es belegt, wann ein Nachweis ausgestellt wurde, auch wenn es Ihre Website nicht mehr gibt.
log-good = Jeder Nachweis steht darin
log-unproven = Einigen Nachweisen fehlt noch der Beleg. Führen Sie knack issuer log publish noch einmal aus.
log-pending = { $badges ->
    [one] 1 Nachweis wartet darauf, aufgenommen zu werden. Führen Sie knack issuer log publish aus.
   *[other] { $badges } Nachweise warten darauf, aufgenommen zu werden. Führen Sie knack issuer log publish aus.
}
