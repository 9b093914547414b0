welcome = Was möchten Sie tun?
welcome-what = Knack bringt Menschen und Arbeitgeber direkt zusammen, über Kenntnisse und Nachweise, ohne Plattform dazwischen.
welcome-restore = Sicherung wiederherstellen
role-work = Arbeit finden
role-work-what = Laden Sie Ihren Lebenslauf hoch und lassen Sie sich von Arbeitgebern finden.
role-hire = Personal suchen
role-hire-what = Fügen Sie eine Stellenanzeige ein und sehen Sie, wer passt.
role-issue = Zertifikate ausstellen
role-issue-what = Laden Sie eine Teilnehmerliste mit Namen und E-Mail-Adressen hoch.
role-sample = Mit Beispieldaten ausprobieren
role-sample-what = Probieren Sie alles mit erfundenen Personen aus. Nichts verlässt diesen Computer.
role-switch = Rolle wechseln:
nav-home = Start
nav-profile = Mein Profil
nav-jobs = Stellen
nav-messages = Nachrichten
nav-privacy = Datenschutz
nav-search = Suche
nav-organisation = Organisation
nav-certificates = Zertifikate
nav-recipients = Empfänger
nav-courses = Kurse
nav-settings = Einstellungen
nav-tools = Weitere Werkzeuge
nav-connected = Verbunden
nav-not-connected = Nicht verbunden
nav-not-visible = Nicht sichtbar
form-required = Füllen Sie dieses Feld aus.
form-vanished = Etwas, das die Seite zeigte, ist nicht mehr da.
form-edited-elsewhere = Das wurde inzwischen an anderer Stelle geändert. Die andere Fassung steht beim Feld. Übernehmen Sie, was Sie brauchen, und speichern Sie erneut.
form-faults = { $n ->
    [one] Es gibt ein Problem
   *[other] Es gibt { $n } Probleme
}
