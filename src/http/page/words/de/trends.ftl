# Trends bei Kenntnissen

tools-trends = Trends bei Kenntnissen
tools-trends-what = Welche Kenntnisse Arbeitgeber häufiger verlangen als früher, und welche seltener.
trends-title = Trends bei Kenntnissen
trends-how = Wie sich der Anteil der Stellenanzeigen verändert hat, die eine Kenntnis verlangen. Jeder Arbeitgeber zählt gleich viel, egal wie viele Stellen er ausschreibt.
trends-period = Zeitraum
trends-last-13w = Letzte 3 Monate
trends-last-26w = Letzte 6 Monate
trends-last-1y = Letzte 12 Monate
trends-last-2y = Letzte 2 Jahre
trends-last-5y = Letzte 5 Jahre
trends-source = Stellenanzeigen
trends-source-trusted = Von Ihrer Vertrauensliste ({ $postings })
trends-source-imported = Aus importierten Dateien ({ $postings })
trends-source-anyone = Von allen, ungeprüft ({ $postings })
trends-show = Trends anzeigen
trends-none = Keine Stellenanzeigen für diese Auswahl
trends-none-why = Solange Knack läuft, zählt es die ausgeschriebenen Stellen. Sie können unten auch frühere Stellenanzeigen importieren.
trends-none-trusted = Kein Arbeitgeber auf Ihrer Vertrauensliste hat eine Stelle ausgeschrieben. Ergänzen Sie die Liste, wählen Sie die Anzeigen von allen, oder importieren Sie unten frühere Stellenanzeigen.
trends-sample = Stichprobe
trends-earlier = Früher
trends-later = Später
trends-span = { $from } bis { $to }
trends-size = { $postings ->
    [one] 1 Anzeige
   *[other] { $postings } Anzeigen
}, { $employers } Arbeitgeber
trends-unverified = Diese Arbeitgeber sind ungeprüft. Eine Person kann sich als beliebig viele ausgeben und so einen Trend vortäuschen.
trends-incomplete = Wochen, in denen der Platz nicht für alle Anzeigen reichte: { $n }.
trends-too-little = Zu wenige Daten für einen Trend. Nötig sind zwei Zeiträume mit je mindestens { $n } Arbeitgebern.
trends-no-trend = Kein klarer Trend. Bei einer Stichprobe dieser Größe kann jede Veränderung Zufall sein.
trends-rising = Steigend
trends-falling = Fallend
trends-most = Am häufigsten verlangt
trends-unclear = Keine klare Veränderung
trends-little = Zu wenige Daten
trends-from-to = früher { $earlier }, später { $later }
trends-chart = Liniendiagramm zum Anteil der Stellenanzeigen, die { $skill } verlangen: { $change }
trends-values = Werte dieses Diagramms
trends-figures = Die Zahlen
trends-caption = Anteil der Stellenanzeigen, für { $shown } von { $all } Kenntnissen und Berufen
trends-skill = Kenntnis oder Beruf
trends-change = Veränderung
trends-trend = Trend
trends-points = { $n } Punkte
trends-import = Frühere Stellenanzeigen importieren
trends-import-how = Laden Sie eine Tabelle (CSV oder Excel) mit den Spalten Stellentitel, Datum, Arbeitgeber und Beschreibung, gespeicherte Stellenseiten oder Exporte im Format schema.org JobPosting hoch (JSON oder JSON Lines). Gespeichert werden nur Anzahlen, und keine Anzeige zählt doppelt.
trends-files = Dateien mit Stellenanzeigen
trends-import-do = Importieren
trends-import-none = Keine Stellenanzeige in diesen Dateien konnte gezählt werden.
trends-imported = Hinzugefügte Stellenanzeigen: { $added }. Schon gezählt: { $known }.
trends-without-region = Ohne erkannten Ort, daher bei Auswahl eines Landes nicht dabei: { $n }.
trends-without-employer = Ohne Namen des Arbeitgebers, daher als ein Arbeitgeber gezählt: { $n }.
trends-skipped = Nicht gezählt
trends-forget = Importierte Stellenanzeigen löschen
trends-forget-what = Das löscht die Zahlen aus allen importierten Dateien. Die Zahlen aus dem Netzwerk bleiben.
trends-forget-do = Alle importierten Zahlen löschen
