# What the phone app's page says before, or without, the app's own messages.

shell-starting = Die App wird gestartet.
shell-needs-script = Die App braucht JavaScript.
shell-label = Status
shell-working = Einen Moment …
shell-downloading = Wird geladen: # MB
shell-offline = Das Laden wurde unterbrochen, oder die Seite Ihres Verbands ist nicht erreichbar. Nichts ist verloren: Prüfen Sie Ihre Verbindung und versuchen Sie es erneut.
shell-crashed = Die App konnte das nicht abschließen. Falls Sie eine Datei gewählt haben, ist sie nicht lesbar: Versuchen Sie eine andere, oder geben Sie Ihren Beruf ein. Was Sie zuvor gespeichert haben, bleibt erhalten.
shell-unsupported = Dieser Browser kann die App nicht ausführen: Ihm fehlt WebAssembly, etwa im Blockierungsmodus, oder er ist zu alt. Öffnen Sie den Link in einem anderen.
shell-file = Die Datei lässt sich nicht öffnen. Wählen Sie sie erneut.
shell-retry = Erneut versuchen
shell-forgets = Dieser Browser speichert nichts für die App: Er ist voll oder so eingestellt. Wenn Sie diese Seite schließen oder neu laden, sind Sie abgemeldet.
shell-passkey = Es wurde kein Passkey verwendet: Der Vorgang wurde abgebrochen, oder die Passkeys dieses Geräts können keinen Schlüssel schützen. Versuchen Sie es erneut oder wählen Sie einen anderen Weg.
