level-any = jede Stufe
level-least = { $level } oder besser
not-shown = Noch nicht gezeigt
verdict-not-yet = Noch nicht belegt
verdict-partly = Teilweise belegt
find = Leute finden, die es können
find-how = Nennen Sie einen Beruf, etwa Pflegefachkraft, oder Fähigkeiten auf Englisch, etwa wound care.
find-must = Gesucht wird
find-skill = Fähigkeit oder Beruf
find-region = Wo
find-asking = Ihr Computer fragt noch andere. Sie können diese Seite verlassen und wiederkommen.
found = { $people ->
    [one] 1 Person
   *[other] { $people } Personen
}
found-none = Auf niemanden passt das alles
found-none-why = Lassen Sie eine Fähigkeit, eine Stufe oder die Region weg und suchen Sie noch einmal.
why-no-badge = Ihnen wurde kein Nachweis gezeigt.
points = Punkte. Eine seltene Fähigkeit gibt mehr als eine häufige.
points-all = Zusammen
complete = Wie vollständig ist das?
complete-alone = Kein anderer Computer wurde erreicht. Das sind die { $entries } Einträge, die Ihr eigener kennt.
complete-asked = { $asked ->
    [one] Ihr Computer hat 1 anderen gefragt; Antworten: { $answered }.
   *[other] Ihr Computer hat { $asked } andere gefragt; Antworten: { $answered }.
}
complete-missing = { $people ->
    [0] Vermutlich fehlt niemand.
    [one] Vermutlich fehlt 1 Person.
   *[other] Vermutlich fehlen { $people } Personen.
}
complete-withheld = { $people ->
    [one] 1 Person passte zuerst und ist weggelassen: Was sie zeigte, hielt nicht.
   *[other] { $people } Personen passten zuerst und sind weggelassen: Was sie zeigten, hielt nicht.
}
complete-fair = Die Reihenfolge folgt aus dem, was Menschen können, und aus nichts sonst. Nach Alter, Geschlecht und Herkunft kann niemand suchen.
why-occupation = angegebener Beruf, passt zu { $percent } % zur Stelle
why-skills = Die Fähigkeiten passen zu { $percent } % zur Stelle
why-proof = Nachweis für diese Tätigkeit
why-typical = typisch für die Stelle
why-proven = belegt
why-covered = kann es
why-word = eigene Angabe, nicht belegt
why-related = verwandt mit dem, was Sie suchen
why-further = ein anderer Aussteller hat Ähnliches belegt
why-age = { $months ->
    [one] vor 1 Monat ausgestellt
   *[other] vor { $months } Monaten ausgestellt
}
why-level = ist { $level }, gesucht war { $asked }
why-level-any = ist { $level }
ask-tick = Diese Person fragen
ask-ticked = Angekreuzte fragen
ask-ticked-why = Zuerst schreiben Sie, was zu lesen sein wird.
found-unproven = Passen nach eigener Angabe und müssen gefragt werden
found-unproven-why = Sie zeigen ihre Nachweise nur, wenn sie Ja sagen.
shortlist-how = Menschen, die infrage kommen. Alle verlassen die Liste von selbst an dem Tag, bis zu dem Sie ihre Daten behalten dürfen.
shortlist-none = Noch niemand
shortlist-none-why = Fragen Sie jemanden. Nach einem Ja können Sie die Person hier aufnehmen.
shortlist-until = Auf der Liste bis { $day }.
shortlist-hidden = Nicht mehr zu finden.
shortlist-remove = Von der Liste nehmen
shortlist-table = Als Tabelle speichern
shortlist-page = Als Seite zum Drucken speichern
shortlist-file = Eine Datei vergisst nicht von selbst. Löschen Sie sie, sobald die erste Person diese Liste verlässt.
