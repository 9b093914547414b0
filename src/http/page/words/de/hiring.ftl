hire-new = Neue Stelle
hire-all-shortlists = Engere Auswahl aller Stellen, mit Export
hire-count-matches = { $n ->
    [one] 1 Treffer
   *[other] { $n } Treffer
}
hire-count-new = { $n ->
    [one] 1 neuer Treffer
   *[other] { $n } neue Treffer
}
hire-count-replies = { $n ->
    [one] 1 Antwort
   *[other] { $n } Antworten
}
hire-count-waiting = { $n } ausstehend
hire-count-unread = { $n ->
    [one] 1 ungelesene Nachricht
   *[other] { $n } ungelesene Nachrichten
}
hire-any-distance = { $town }, jede Entfernung
hire-no-town = Es wurde kein Ort erkannt. Deshalb werden Personen von überall aufgeführt.
hire-add-town = Ort angeben
hire-anywhere = ortsunabhängig
hire-paste = Stellenanzeige einfügen
hire-paste-how = Knack liest Titel, Ort und Kenntnisse und sucht laufend nach passenden Personen. Veröffentlicht wird erst, wenn Sie die Stelle ausschreiben.
hire-advert = Stellenanzeige
hire-advert-hint = Noch keine Anzeige? Beruf und Ort genügen, etwa: Elektriker, Bremen
hire-advert-file = Oder als Datei hochladen (PDF, Word oder Text)
hire-advert-none = Fügen Sie die Anzeige ein oder wählen Sie eine Datei.
hire-advert-both = Verwenden Sie entweder den eingefügten Text oder eine Datei.
hire-organisation = Ihre Organisation
hire-organisation-why = Diese Angaben machen Sie nur einmal. Wen Sie kontaktieren, sieht sie.
hire-organisation-name = Name der Organisation
hire-organisation-website = Website (optional)
hire-organisation-contact = Kontakt (E-Mail oder Telefon)
hire-find-matches = Speichern und Treffer suchen
hire-read = Anzeige lesen
hire-review = Stimmt das so?
hire-review-gone = Knack hat diese Anzeige nicht mehr. Fügen Sie sie noch einmal ein.
hire-review-saved = Sie haben diese Stelle gespeichert
hire-review-open = Stelle öffnen
hire-review-how = { $n ->
    [0] Das haben wir in Ihrer Anzeige gelesen.
    [one] Wir haben Ihre Anzeige gelesen und eine Frage.
   *[other] Wir haben Ihre Anzeige gelesen und { $n } Fragen.
} Noch ist nichts gespeichert oder veröffentlicht.
hire-review-line = Zeile { $n }:
hire-review-question = Frage { $n }
hire-filters = Filter
hire-filters-remove = Filter entfernen
hire-review-beginners = Die Anzeige richtet sich an Berufseinsteiger. Nur diese anzeigen
doubt-town = Wo ist der Arbeitsort?
doubt-pay = Ist das das Gehalt?
doubt-premium = Das scheint ein Zuschlag zu sein. Ist es das ganze Gehalt?
doubt-currency = In welcher Währung wird gezahlt?
doubt-week = Eine Ausschreibung kann keinen Wochenlohn nennen. Als 52 Wochen angeben?
doubt-remote = Ist die Stelle remote?
doubt-closes = Welcher Tag ist der Bewerbungsschluss?
doubt-occupation = Zu welchem Beruf gehört diese Stelle?
doubt-occupation-unanswered = Sie können unten jeden Beruf eingeben. Ohne Angabe zählen der Stellentitel, seine möglichen Bedeutungen und die Kenntnisse.
doubt-pay-unanswered = Ohne Antwort erscheint das Gehalt im Wortlaut der Anzeige.
hire-occupation-needed = In dieser Anzeige wurden keine Kenntnisse gefunden. Geben Sie den Beruf ein.
settle-occupation = Beruf wählen
settle-uncompared = Nicht verglichen
settle-compared = Bereits verglichen
settle-more = { $n } weitere
settle-title = Anforderungen prüfen
settle-now-changed = Zu „{ $text }“ wurde eine andere Entscheidung gespeichert.
settle-how = Mit diesen Teilen Ihrer Anzeige wurden die Profile nicht verglichen. Entscheiden Sie über jeden einzeln.
settle-skill = Gemeinte Kenntnis, Zulassung oder Wörter
settle-skill-hint = Beliebige Wörter sind möglich. Verbinden Sie Alternativen mit „oder“, und trennen Sie Anforderungen mit „;“.
settle-skill-offered = Dies sieht nach Namen aus. Prüfen Sie sie; die Profile werden dann nach diesen Wörtern durchsucht. Verbinden Sie Alternativen mit „oder“, und trennen Sie Anforderungen mit „;“.
settle-skill-wrong = Geben Sie eine Kenntnis, eine Zulassung oder einige Wörter ein.
settle-require = Voraussetzen
settle-ask = Bei der Bewerbung fragen
settle-question = Frage für die Bewerbung, mit Ja oder Nein zu beantworten
settle-question-topics = Fragen Sie nach der Arbeit, nicht nach Alter, Gesundheit, Familie, Religion, Herkunft oder bisherigem Gehalt.
settle-own-question = Eigene Frage schreiben
screening-title = Fragen des Arbeitgebers
screening-answers = Antworten (eigene Angabe)
screening-yes = Ja
screening-no = Nein
screening-skip = Überspringen
desk-by-answers = Antworten
desk-any-answers = Alle Antworten
screening-filter-yes = Ohne „Nein“
settle-interview = Im Gespräch klären
settle-not-needed = Nicht nötig
settle-open = Rückgängig
doubt-none = Nein, weglassen
doubt-unanswered = Ohne Antwort wird es weggelassen.
doubt-town-unanswered = Sie können unten einen Ort eingeben. Ohne Ort passen Personen unabhängig vom Wohnort.
doubt-enter = Geben Sie es unten ein, sonst wird es weggelassen.
band-close = Passt gut
band-partial = Passt teilweise
band-distant = Geringe Ähnlichkeit
hire-edit = Bearbeiten
hire-post = Stelle ausschreiben
hire-posted-until = Ausgeschrieben bis { $day }
hire-posting-ended = Die Ausschreibung endete am { $day }.
hire-withdraw = Ausschreibung zurückziehen
hire-withdraw-ask = „{ $title }“ zurückziehen?
hire-withdraw-result = Die Stelle wird dann nicht mehr gezeigt, und niemand kann sich bewerben. Wer sich beworben hat, bleibt und erfährt nichts davon. Wenn Sie die Stelle vor dem Bewerbungsschluss wieder ausschreiben, behält sie ihre Adresse.
hire-now-posted = Die Stelle ist ausgeschrieben.
hire-now-on-board = Die Stelle ist ausgeschrieben und für die Stellenbörse bestimmt.
hire-now-unposted = Die Stelle ist nicht ausgeschrieben.
hire-now-open = Die Stelle ist nicht besetzt.
hire-now-filled = Die Stelle ist besetzt.
hire-now-area = Knack sucht jetzt hier: { $area }.
hire-now-edited = Die Stelle oder Ihre Organisation wurde bearbeitet. Prüfen Sie die Angaben unten.
hire-required = Erforderlich
hire-preferred = Wünschenswert
hire-unread-hint = Um ein Werkzeug zu verlangen, tragen Sie seinen Namen oben bei den Kenntnissen ein. Um einen Nachweis oder eine Mitgliedschaft zu verlangen, tragen Sie den Titel in Anführungszeichen ein.
hire-stages = Phasen
hire-stage-matches = Treffer
hire-stage-contacted = Kontaktiert
hire-stage-interested = Interessiert
hire-stage-shortlist = Engere Auswahl
hire-stage-closed = Abgeschlossen
hire-tab-new = { $n } neu
hire-new-mark = Neu
hire-state-queued = Kontaktiert
hire-state-waiting = Kontaktiert
hire-state-undeliverable = Nicht zugestellt
hire-state-unanswered = Keine Antwort in der Frist
hire-state-interested = Interessiert
hire-state-applied = Hat sich beworben
hire-state-shortlisted = In der engeren Auswahl
hire-state-declined = Hat abgelehnt
hire-state-ended = Gespräch beendet
hire-state-erased = Daten gelöscht
hire-conversation = Gespräch öffnen
hire-read-reply = Neue Antwort lesen
hire-no-profile = Bewerbung ohne Profil
hire-profile-gone = Dieses Profil wurde zurückgezogen oder ist abgelaufen.
hire-met = { $met } von { $all } Anforderungen
hire-no-skills = Keine Kenntnisse angegeben
hire-further = Weitere Personen
hire-further-why = Sie haben etwas mit der Stelle gemeinsam, zählen aber nicht als Treffer.
hire-confirmed = { $days ->
    [0] Profil heute erneuert
    [one] Profil vor 1 Tag erneuert
   *[other] Profil vor { $days } Tagen erneuert
}
hire-not-listed = Nicht im Profil
hire-listed = Im Profil
hire-lacks = { $licence } nicht angegeben
hire-licence-not-stated = Zulassung nicht angegeben
hire-words-wrong = Geben Sie wenige Wörter ein. Ein Stern darf auf drei oder mehr Buchstaben folgen.
hire-words-exactly = Um genau diese Wörter zu verlangen, schreiben Sie „words:{ $name }“.
hire-no-level = ohne Angabe zum Niveau
hire-below = { $level }, weniger als verlangt
hire-similar = ähnlich: { $skill }
hire-also-preferred = Außerdem
hire-notes = Notizen
hire-save-notes = Notizen speichern
hire-add-to-shortlist = In die engere Auswahl
hire-select = Auswählen
hire-select-somebody = Wählen Sie mindestens eine Person aus.
hire-compare = Vergleichen
hire-comparison = Vergleich
hire-compare-title = { $people ->
    [one] 1 Person vergleichen
   *[other] { $people } Personen vergleichen
}
hire-candidate = Person
hire-contact = { $people ->
    [0] Ausgewählte kontaktieren
    [one] 1 Person kontaktieren
   *[other] { $people } Personen kontaktieren
}
hire-pages = Ergebnisseiten
hire-previous = Vorherige Seite
hire-next = Nächste Seite
hire-range = { $first } bis { $last } von { $all }
hire-empty-matches = Noch keine Treffer
hire-empty-nobody = Zurzeit hat niemand mit dieser Tätigkeit ein Profil veröffentlicht. Knack sucht weiter.
hire-empty-nobody-next = Sie können die Stelle auch ausschreiben oder die Anforderungen ändern.
hire-empty-filled = Die Stelle ist besetzt, deshalb sucht Knack nicht weiter.
hire-empty-contacted = Sie warten auf keine Antwort.
hire-empty-interested = Hier erscheint, wer Interesse hat oder sich bewirbt.
hire-empty-shortlist = Nehmen Sie Interessierte hier auf. Dann können Sie die Liste für Kollegen exportieren.
hire-empty-shortlist-to-review = Hier erscheint, wen das Recruiting in die Auswahl aufnimmt.
hire-empty-closed = Hier erscheint, wer eine Absage bekommt, ablehnt oder nicht rechtzeitig antwortet.
hire-not-connected = Sie sind nicht verbunden, deshalb sieht Knack keine Profile anderer.
hire-connect = Mit einer Einladung verbinden
hire-farther = { $people ->
    [one] 1 Person passt, wohnt aber weiter weg.
   *[other] { $people } Personen passen, wohnen aber weiter weg.
}
hire-widen = Im Umkreis von { $distance } suchen
hire-widen-any = Ohne Umkreis suchen
hire-searched = Zuletzt gesucht: { $when }. Knack sucht weiter, solange es läuft.
hire-not-searched = Für diese Stelle wurde noch nicht gesucht.
hire-has-more = Es passen noch mehr Personen; dies sind die besten { $people }.
hire-search-again = Jetzt suchen
hire-contact-how = Jede Person erhält eine eigene Anfrage und erfährt nicht, wen Sie sonst kontaktieren.
hire-greeting = Guten Tag, Ihr Profil passt zu unserer Stelle: { $title }. Möchten Sie mit uns sprechen?
hire-they-read = Das lesen die Personen
hire-employer = Arbeitgeber
hire-title = Stellentitel
hire-pay = Gehalt
hire-message = Nachricht
hire-reply-within = Antwortfrist
hire-keep-for = Aufbewahrung der Antwort
hire-days = { $n } Tage
hire-send = { $people ->
    [one] An 1 Person senden
   *[other] An { $people } Personen senden
}
hire-cancel = Abbrechen
hire-recipients = Empfänger
hire-silence = Einen Namen erfahren Sie nur, wenn die Person ihn nennt. Wer ablehnt, muss es Ihnen nicht mitteilen.
hire-left-out = { $people ->
    [one] 1 ausgewählte Person entfällt: schon kontaktiert oder nicht mehr veröffentlicht.
   *[other] { $people } ausgewählte Personen entfallen: schon kontaktiert oder nicht mehr veröffentlicht.
}
hire-edit-title = Stelle bearbeiten
hire-occupation = Beruf
hire-occupation-hint = Personen mit diesem oder einem ähnlichen Beruf sind Treffer.
hire-required-skills = Erforderliche Kenntnisse
hire-preferred-skills = Wünschenswerte Kenntnisse
hire-skills-hint = Eine Kenntnis, ein Nachweis oder der Name eines Werkzeugs pro Zeile. Verbinden Sie Alternativen mit „oder“.
hire-pay-hint = Zum Beispiel: 3.900 bis 4.600 EUR pro Monat
hire-pay-wrong = Geben Sie das Gehalt mit Währung und Zeitraum an, etwa 3.900 bis 4.600 EUR pro Monat.
hire-closes = Bewerbungsschluss
hire-closes-hint = Ohne Datum endet die Ausschreibung in 30 Tagen.
hire-closes-wrong = Geben Sie ein Datum an, etwa 2027-01-31.
hire-text-hint = Diesen Text lesen Interessierte, und alle, solange die Stelle ausgeschrieben ist. Änderungen daran ändern die Felder oben nicht.
hire-alternatives-count = Eine Anforderung kann höchstens { $most } Alternativen haben.
hire-save = Speichern
hire-post-how = Wer sich bewirbt, erscheint unter Interessiert. Solange Knack läuft, verlängert es die Ausschreibung bis zum Bewerbungsschluss.
hire-public = Das können alle im Knack-Netzwerk lesen
hire-filled = Stelle besetzt
hire-filled-on = Stelle besetzt am { $day }
hire-fill-how = { $people ->
    [0] Niemand wartet. Knack zieht die Ausschreibung zurück und beendet die Suche.
    [one] 1 Person wartet auf Ihre Nachricht. Knack zieht auch die Ausschreibung zurück und beendet die Suche.
   *[other] { $people } Personen warten auf Ihre Nachricht. Knack informiert sie, zieht die Ausschreibung zurück und beendet die Suche.
}
hire-now-waits = Jetzt wartet auch { $who }.
hire-now-waiting = { $people ->
    [0] Niemand wartet.
    [one] 1 Person wartet.
   *[other] { $people } Personen warten.
}
hire-fill-who = Wer bekommt die Stelle?
hire-fill-who-hint = Wer eingestellt ist, erfährt das, und die Unterhaltung bleibt offen. Gespräche mit allen anderen werden abgesagt.
hire-fill-nobody = Keine dieser Personen
hire-fill-choose = Kreuzen Sie an, wer die Stelle bekommt, oder „Keine dieser Personen“.
hire-hired = Eingestellt: { $who }.
hire-hired-erased = Eingestellt: { $people ->
        [one] eine Person
       *[other] { $people } Personen
    }, deren Daten gelöscht sind.
hire-hired-write = Nachricht schreiben
hire-fill-to-others = Nachricht an alle anderen
hire-fill-message = Die Stelle ist inzwischen besetzt. Vielen Dank für Ihre Zeit.
hire-fill-confirm = Senden und Stelle schließen
hire-delete = Stelle löschen
hire-delete-how = Die Stelle und ihre Treffer werden gelöscht, die Ausschreibung wird zurückgezogen. Unbeantwortete Anfragen werden geschlossen. Gespräche bleiben unter Nachrichten.
hire-delete-waiting = { $people ->
    [one] 1 Person wartet noch. Bewerbende erfahren nur, dass die Stelle geschlossen ist. Für eine eigene Nachricht wählen Sie:
   *[other] { $people } Personen warten noch. Bewerbende erfahren nur, dass die Stelle geschlossen ist. Für eine eigene Nachricht wählen Sie:
}
error-saved-job-not-found = Diese Stelle gibt es nicht mehr.
error-saved-job-invalid = Eine Stelle braucht einen kurzen Titel, einen Beruf oder mindestens eine Kenntnis und eine Anzeige üblicher Länge.
error-screening-about-person = Nach Alter, Gesundheit, Familie, Religion, Herkunft oder bisherigem Gehalt wird nicht gefragt. Fragen Sie nach der Arbeit.
error-screening-full = Diese Stelle hat schon so viele Fragen wie möglich. Entfernen Sie zuerst eine.
error-screening-invalid = Geben Sie eine kurze Frage ein, die diese Stelle noch nicht stellt.
error-saved-jobs-full = Sie haben zu viele Stellen gespeichert. Löschen Sie eine, die Sie nicht mehr brauchen.
error-position-filled = Diese Stelle ist bereits besetzt.
error-not-a-candidate = Eine ausgewählte Person hat ihr Profil zurückgezogen oder passt nicht mehr. Es wurde nichts geändert oder gesendet.
error-already-contacted = Eine ausgewählte Person wurde zu dieser Stelle schon kontaktiert. Es wurde nichts erneut gesendet.
error-candidate-hired = Eine ausgewählte Person ist für diese Stelle eingestellt. Niemandem wurde abgesagt.
find-what = Beruf oder Kenntnisse
find-what-hint = Zum Beispiel: Krankenpflegerin oder (SAP ODER DATEV) *buchhalt* NICHT Vertrieb
find-what-missing = Geben Sie einen Beruf oder eine Kenntnis ein.
find-more = Weitere Filter
find-least-level = Mindestniveau der Kenntnisse
find-experience = Erfahrung, mindestens
find-education = Abschluss, mindestens
find-years = { $n }+ Jahre
find-any = Egal
find-pay = Vollzeitgehalt bis
find-conditions-hint = Wer dazu nichts angibt, bleibt in der Liste. Eine Berufsausbildung zählt wie jeder Studienabschluss.
find-any-level = jedes Niveau
find-by-advert = Mit einer Stellenanzeige suchen
find-search = Suchen
find-asking = Knack sucht noch. Sie können diese Seite verlassen und wiederkommen.
find-look-again = Aktualisieren
find-save = Als Stelle speichern
find-read-as = Gelesen als
find-like = Tätigkeit wie
find-preferably = Möglichst mit
find-preferably-hint = Wer das hat, steht vorn
find-with = Mit
find-without = Ohne
find-only = Nur
find-unsearched = Nicht beschränkt auf
find-unsearched-hint = Für die Suche nach Ort eine Stadt eingeben
find-and = und
find-or = oder
find-not = nicht
find-kind-job = Dieser Beruf oder eine ähnliche Tätigkeit
find-kind-title = Beruf
find-kind-skill = Kenntnis
find-kind-licence = Zulassung oder Nachweis
find-words-or-title = Diese Wörter oder der Beruf
find-words-or-skill = Diese Wörter oder die Kenntnis
find-words-or-licence = Diese Wörter oder der Nachweis
find-kind-words = Genauer Wortlaut, überall
find-kind-start = Wortanfang
find-kind-inside = Wortteil
find-kind-filter = Filter
find-exact = Nach dem genauen Wortlaut suchen
find-spelling = Meinten Sie { $words }?
find-mistake = { $kind ->
    [nothing_positive] Diese Suche schließt nur Personen aus. Ergänzen Sie, was sie mitbringen sollen.
    [protected] Nach Alter, Geschlecht, Herkunft oder einem anderen geschützten Merkmal können Sie nicht suchen.
    [too_large] Diese Suche ist zu lang. Teilen Sie sie auf.
   *[other] Diese Suche hat bei Zeichen { $at } einen Fehler.
}
find-mistake-found = { $found ->
    [empty] Die Suche ist leer.
    [ends_early] Am Ende fehlt ein Begriff.
    [operator_first] Vor diesem Operator fehlt ein Begriff.
    [dash_alone] Ein Strich steht allein. Um ein Wort auszuschließen, setzen Sie ihn direkt davor.
    [unclosed_parenthesis] Diese Klammer wird nicht geschlossen.
    [unopened_parenthesis] Diese Klammer wurde nicht geöffnet.
    [early_parenthesis] Vor dieser Klammer fehlt ein Begriff.
    [unclosed_quotation] Dieses Anführungszeichen wird nicht geschlossen.
    [unclosed_address] Diese spitze Klammer wird nicht geschlossen.
    [comparison_first] Vor diesem Vergleich fehlt eine Kenntnis.
    [stray_comparison] Ein Niveau kann nur hinter einer einzelnen Kenntnis stehen.
    [tilde_alone] Auf ~ muss direkt eine Kenntnis folgen.
    [tilde_of_several] Auf ~ kann nur eine Kenntnis folgen.
    [no_words] Ein Begriff braucht einen Buchstaben oder eine Ziffer und muss kurz sein. Ein Stern folgt auf mindestens drei Buchstaben, etwa buchhalt*.
    [unknown_match] Schreiben Sie match:exact oder match:claims.
    [negated_setting] Das kann nicht hinter NOT oder ~ stehen.
    [nothing_struck] Das gehört nicht zur Berufsbezeichnung oder Anzeige.
    [all_struck] Von dieser Stelle ist alles gestrichen.
    [binds_nothing] Das gilt für die Kenntnisse in derselben Klammer, und dort steht keine.
    [negated_condition] Sie können niemanden nach Erfahrung, Abschluss, Vertrag, Arbeitserlaubnis oder Gehalt ausschließen.
    [missing_level] Es fehlt ein Niveau von 1 bis 5.
    [no_level] Die Niveaus reichen von 1 bis 5.
    [missing_value] Dieser Filter hat keinen Wert.
    [wrong_value] Der Filter kennt diesen Wert nicht.
    [wrong_address] Das ist nicht die Adresse einer Kenntnis.
    [wrong_term] Dieser Begriff ist nicht lesbar. Setzen Sie Wörter in Anführungszeichen.
    [wrong_job] Diese Stelle ist nicht lesbar. Geben Sie eine Berufsbezeichnung ein.
    [nameless_credential] Es fehlt der Name des Zertifikats.
    [too_far] Dieser Umkreis ist zu groß.
    [ambiguous_town] Mehrere Orte heißen so. Ergänzen Sie die Region oder das Land.
    [postcode] Postleitzahlen sind nicht bekannt. Geben Sie den Namen des Ortes ein.
    [unknown_town] Dieser Ort ist nicht bekannt. Versuchen Sie den nächsten größeren.
    [unknown_skill] Diese Kenntnis ist nicht bekannt.
    [unknown_title] Das ähnelt keiner bekannten Berufsbezeichnung.
    [ambiguous_skill] Mehrere Kenntnisse heißen so.
    [unknown_filter] Kein Filter heißt so. Wörter mit Doppelpunkt suchen Sie in Anführungszeichen.
   *[other] Das ist nicht lesbar.
}
find-mistake-nothing = Es wurde nicht gesucht.
find-terms-met = Ihre Begriffe
find-own-words = „{ $words }“ in eigenen Worten
find-further-why = Sie haben statt eines Ihrer Begriffe eine verwandte Kenntnis oder einen ähnlichen Beruf und zählen nicht als Treffer.
find-number = Nach der Nummer einer Person lässt sich nicht suchen. Sehen Sie in Ihren Stellen, Nachrichten oder der engeren Auswahl nach.
find-unknown = Knack kennt diesen Begriff nicht, und kein passendes Profil erwähnt ihn: { $words }
find-has-more = Nur die besten { $most } Profile wurden geprüft. Grenzen Sie die Suche mit einem Ort oder einer Kenntnis ein.
find-without-distance = Ohne Umkreis suchen
find-without-country = In allen Ländern suchen
find-without-languages = Ohne die Sprachen suchen
find-without-level = Mit jedem Niveau suchen
find-evidence = Arbeitsprobe
find-why = Warum passt diese Person?
find-back = Zurück zu den Ergebnissen
found = { $people ->
    [one] 1 Person
   *[other] { $people } Personen
}
found-none = Keine Treffer
found-none-why = Kein veröffentlichtes Profil passt. Versuchen Sie es mit weniger Kenntnissen, oder speichern Sie die Suche als Stelle, dann sucht Knack weiter.
found-partial = Es wurde nicht das ganze Netzwerk durchsucht, deshalb können Personen fehlen.
found-gone = { $people ->
    [one] 1 Profil dieser Suche wird nicht mehr gezeigt. Suchen Sie erneut, um aktuelle Ergebnisse zu sehen.
   *[other] { $people } Profile dieser Suche werden nicht mehr gezeigt. Suchen Sie erneut, um aktuelle Ergebnisse zu sehen.
}
found-unknown = Diese Ergebnisse lassen sich gerade nicht prüfen
found-unchecked = Ihr Hub oder ein Teil des Netzes hat nicht geantwortet. { $people ->
    [one] 1 Profil dieser Suche ist ausgeblendet, bis Knack prüfen kann, ob es noch veröffentlicht ist.
   *[other] { $people } Profile dieser Suche sind ausgeblendet, bis Knack prüfen kann, ob sie noch veröffentlicht sind.
}
found-weak = Niemand passt gut. Diese Personen arbeiten in anderen Berufen und haben nur einige passende Kenntnisse.
found-unproven = Nachweis auf Anfrage
found-unproven-why = Diese Personen passen nach eigener Angabe und zeigen ihre Nachweise erst mit ihrer Antwort.
why-no-badge = Ihnen wurde kein Nachweis gezeigt.
points = Punkte. Eine seltene Kenntnis zählt mehr als eine häufige.
points-all = Summe
complete = Wie vollständig ist das?
complete-alone = Sie sind nicht verbunden. Nur die { $entries } Profile auf diesem Computer wurden durchsucht.
complete-requests = Anfragen an andere Computer: { $asked }; Antworten: { $answered }.
complete-asked = { $asked ->
    [one] Knack hat 1 anderen Computer gefragt; Antworten: { $answered }.
   *[other] Knack hat { $asked } andere Computer gefragt; Antworten: { $answered }.
}
complete-missing = { $people ->
    [0] Vermutlich fehlt niemand.
    [one] Vermutlich fehlt 1 Person.
   *[other] Vermutlich fehlen { $people } Personen.
}
complete-withheld = { $people ->
    [one] 1 Person fehlt, weil sich ein Nachweis nicht bestätigen ließ.
   *[other] { $people } Personen fehlen, weil sich ein Nachweis nicht bestätigen ließ.
}
complete-hub-complete = { $hub } hat für Sie gesucht.
complete-hub-partial = { $hub } hat für Sie gesucht, aber nicht das ganze Netzwerk erreicht.
complete-hub-truncated = { $hub } hat nur die besten Treffer geliefert. Grenzen Sie die Suche ein, um weitere zu sehen.
complete-hub-outdated = { $hub } nutzt eine Version von Knack, die das Netzwerk nicht für Sie durchsuchen kann.
complete-hub-busy = { $hub } ist ausgelastet, oder Ihre Suchen für heute sind aufgebraucht. Versuchen Sie es später erneut.
complete-hub-refused = { $hub } lässt Sie nicht zu. Bitten Sie den Betreiber um eine Einladung.
complete-hub-unreachable = { $hub } hat nicht geantwortet.
complete-hub-sees = Diese Hubs sehen, wonach Sie suchen.
complete-hub-limited = Ihr Kontingent an neuen Profilen bei { $hub } ist erschöpft. Die Sperre endet { $when }.
complete-hub-no-profiles = { $hub } zeigt Ihnen seine Mitglieder nicht.
complete-hub-some-profiles = { $hub } hat nur einen Teil seiner Profile gesendet.
found-hubs = { $searched } von { $hubs ->
    [one] 1 Hub
   *[other] { $hubs } Hubs
} durchsucht.
found-hubs-see = Ihre Hubs und deren Partner sehen den Namen Ihrer Organisation und wonach Sie suchen. Mitglieder sehen, dass Sie ihr Profil erhalten haben.
found-unconfirmed = Mitglieder zeigen ihr Profil nur bestätigten Arbeitgebern, und kein Hub hat Sie bestätigt. Bitten Sie den Betreiber eines Hubs, Ihre Organisation als Arbeitgeber zu bestätigen oder Ihnen eine Einladung für Arbeitgeber zu senden.
found-cards = Mitglieder anderer Hubs
found-cards-why = Nur bestätigte Arbeitgeber sehen ihre Profile. Eine Karte zeigt den Beruf eines Mitglieds und einige selbst angegebene Kenntnisse.
card-invite = Zur Bewerbung einladen
card-invite-how = Diese Person sieht Ihre Stelle und sonst nichts. Sie hören nur von ihr, wenn sie sich bewirbt.
card-job = Stelle
card-send = Einladung senden
card-invited = Der Hub hat Ihre Einladung.
card-search-again = Neue Suche
card-no-job = Sie können nur zu einer ausgeschriebenen Stelle einladen.
card-post-job = Stelle ausschreiben
card-ask = Um Bestätigung bitten
card-ask-how = { $hub } zeigt die Profile seiner Mitglieder den Arbeitgebern, die der Hub bestätigt hat.
card-ask-form = Formular des Hubs öffnen
card-ask-contact = Kontakt: { $contact }
card-ask-nobody = Dieser Hub nennt weder Website noch Kontakt.
card-ask-then = Stimmt der Hub zu, erhalten Sie einen Link. Geben Sie ihn hier ein:
found-cards-at = { $hub }: { $cards ->
    [one] 1 Karte
   *[other] { $cards } Karten
}
hire-hubs-see = Die durchsuchten Hubs sehen Ihren Namen und diese Stelle.
find-show-more = Mehr anzeigen
employer-hubs-title = Hubs, die Sie durchsuchen
employer-hubs-partners = Suchen fragen auch deren Partner: { $hubs }.
employer-hubs-link = Einladung für Arbeitgeber
employer-hubs-hint = Fügen Sie den Link ein, den Ihnen der Betreiber des Hubs gesendet hat.
employer-hubs-not-one = Das ist keine Einladung für Arbeitgeber. Bitten Sie den Betreiber des Hubs um eine.
employer-hubs-join = Dem Hub beitreten
employer-hubs-leave = Verlassen
complete-fair = Die Reihenfolge hängt nur von Beruf, Kenntnissen und Nachweisen ab. Nach Alter, Geschlecht oder Herkunft kann niemand suchen.
why-occupation = angegebener Beruf, passt zu { $percent } % zur Stelle
why-skills = Die Kenntnisse passen zu { $percent } % zur Stelle
why-proof = Nachweis für diese Tätigkeit
why-typical = typisch für die Stelle
why-title = Berufsbezeichnung, zu { $percent } % wie die der Stelle
why-same-words = Wörter, die auch die Stelle nennt
why-like-words = Die Stichwörter ähneln denen der Stelle zu { $percent } %
why-proven = Nachweis
why-covered = im Profil
why-word = kein Nachweis gezeigt
why-on-request = Nachweis auf Anfrage
why-tier = { $tier ->
    [evidence] durch Arbeitsproben belegt
    [peer] von einer anderen Person bestätigt
    [accredited] Nachweis eines akkreditierten Ausstellers
   *[issuer] Nachweis
}
why-counts-for = zählt für { $asked }
why-related = verwandt mit dem, was Sie suchen
why-further = ein anderer Aussteller hat Ähnliches bescheinigt
why-age = { $months ->
    [one] vor 1 Monat ausgestellt
   *[other] vor { $months } Monaten ausgestellt
}
why-level = ist { $level }, gesucht war { $asked }
why-no-level = ist ohne Angabe zum Niveau
why-level-any = ist { $level }
shortlist-how = Jede Person wird automatisch entfernt, sobald Sie ihre Daten nicht mehr aufbewahren dürfen.
shortlist-none = Ihre engere Auswahl ist leer
shortlist-none-why = Sie können alle aufnehmen, die Interesse an einer Stelle haben.
shortlist-no-certificate = Kein Nachweis gezeigt
shortlist-partly = Nicht alle Nachweise bestätigt
shortlist-contact = Kontakt:
shortlist-until = Gespeichert bis { $day }.
shortlist-hidden = Das Profil ist nicht veröffentlicht.
shortlist-remove = Aus der Auswahl entfernen
shortlist-remove-ask = { $who } aus der Auswahl entfernen?
shortlist-remove-result = Der Eintrag wird gelöscht, und die Person wird bei allen Stellen aus der Auswahl genommen. Sie erfährt nichts davon.
shortlist-now-changed = Dieser Eintrag der Auswahl hat sich geändert.
shortlist-now-listed = Diese Person ist in der Auswahl.
shortlist-now-unlisted = Diese Person ist nicht in der Auswahl.
shortlist-file = Ein Export wird nicht automatisch gelöscht. Er nennt die Löschfrist, und Knack erinnert Sie daran, auch wenn jemand die Löschung verlangt.
hire-stage-not-a-fit = Passt nicht
hire-state-matched = Treffer
hire-state-dismissed = Passt nicht
hire-empty-not-a-fit = Hier erscheint, wen Sie als nicht passend markieren. Die Personen erfahren es nicht.
hire-empty-rest = Sie haben alle Treffer bearbeitet
hire-select-best = Beste { $people } auswählen
hire-select-best-why = Die ersten Personen hier, die mindestens die Hälfte der Anforderungen erfüllen
proof-verified = Bestätigt
proof-unverified = Nachweis nicht bestätigt
proof-request = Nachweis auf Anfrage
proof-declared = Eigene Angabe
proof-similar = Ähnliche Kenntnis
proof-missing = Nicht im Profil
proof-invalid = Nicht mehr gültig
desk-name-differs = Ein Nachweis trägt einen anderen Namen. Lassen Sie sich einen Ausweis zeigen.
desk-table = Personen und die Anforderungen der Stelle
desk-filter = Filtern und sortieren
desk-apply = Anwenden
desk-by-meets = Erfüllte Anforderungen
desk-by-proof = Nachweis
desk-by-km = Entfernung
desk-by-career = Karrierestufe
desk-any-meets = Alle
desk-any-proof = Nachweis egal
desk-any-km = Entfernung egal
desk-any-career = Stufe egal
desk-meets = Erfüllt mind. { $n }
desk-meets-all = Erfüllt alle { $n }
desk-proof-certificate = Hat Nachweis
desk-proof-verified = Hat bestätigten Nachweis
desk-within = Bis { $distance }
desk-sort = Reihenfolge
desk-sort-best = Beste zuerst
desk-sort-new = Neue zuerst
desk-sort-nearest = Nächste zuerst
desk-sort-updated = Aktuellste zuerst
desk-sort-good = Passende zuerst
desk-filtered = Niemand erfüllt diese Filter. Wer keine Gegend oder Karrierestufe angibt, fehlt bei einem Filter danach.
desk-unfilter = Filter entfernen
desk-distance = Distanz
desk-has = Erfüllt
desk-preferred = { $name } (erwünscht)
desk-stage = Phase
desk-good = Passt gut
desk-bad = Passt nicht
desk-unrated = Nicht bewertet
desk-unread = Ungelesen
desk-select-good = Passende auswählen
desk-key = Legende
desk-keys = ↑ ↓ wechseln die Person
desk-more-verified = { $n } weitere
desk-more-needs = { $n ->
    [one] 1 weitere Fähigkeit in den Details
   *[other] { $n } weitere Fähigkeiten in den Details
}
desk-dismissed = { $n ->
    [one] { $who } ist als nicht passend ausgeblendet und erfährt es nicht.
   *[other] { $n } Personen sind als nicht passend ausgeblendet und erfahren es nicht.
}
desk-undo = Rückgängig
desk-no-area = Wer keine Gegend veröffentlicht, steht am Ende, außer das Profil passt sehr gut.
desk-back = Zurück zur Liste
desk-contact = Kontaktieren
desk-own-words = In eigenen Worten
desk-skills = Kenntnisse und Berechtigungen
desk-other-skills = Außerdem im Profil
desk-notes-who = die Person kann Auskunft verlangen
desk-why = Warum dieser Rang?
desk-why-how = Ihre passenden Personen stehen vorn, dann alle mit einer geforderten Zulassung, dann zählen diese Punkte. Wer ihnen ähnelt, rückt vor; wer den ausgeblendeten ähnelt, zurück.
hire-reopen = Stelle wieder öffnen
hire-copy = Stelle kopieren
desk-by-reached = Phase
desk-any-reached = Jede Phase
milestone-interview = Gespräch
milestone-offer = Angebot
milestone-hired = Eingestellt
milestone-rejected = Abgesagt
milestone-before-interview = Schon im Gespräch
milestone-before-offer = Hatte ein Angebot
milestone-before-hired = Schon eingestellt
milestone-before-rejected = Früher abgesagt
applicants-other-jobs = Ihre anderen Stellen
applicants-message = Nachricht und Kontakt
applicants-from-cv = Aus dem Lebenslauf gelesen
applicants-from-cv-how = Angaben mit Zitat hat Knack aus dem Lebenslauf gelesen. Dabei kann etwas falsch sein oder fehlen. Lesen Sie ihn, bevor Sie entscheiden.
applicants-cv-not-compared = Lebenslauf nicht verglichen
applicants-write-there = Die Unterhaltung ist beendet. Sie erreichen die Person über diese Kontaktdaten.
applicants-unhired = Die Einstellung ist zurückgenommen, und die Person erfährt davon.
hire-fill-rejected = Jemand, dem Sie abgesagt haben
hire-fill-rejected-hint = Die Unterhaltung ist beendet. Sagen Sie es der Person daher selbst.
applicants-cv-picture = Der Lebenslauf als Foto
applicants-cv-unread = Diese Datei enthält keinen Text, der sich anzeigen lässt. Laden Sie sie herunter.
applicants-cv-partial = Nur ein Teil lässt sich anzeigen. Laden Sie die Datei herunter, um alles zu lesen.
applicants-select-all = Alle auswählen
applicants-select-bad = Unpassende auswählen
applicants-move-to = Verschieben nach
applicants-move = Verschieben
applicants-to-shortlist = In die engere Auswahl
applicants-to-interview = Zum Gespräch
applicants-to-offer = Zum Angebot
applicants-to-interested = Zurück zu Interessiert
applicants-unhire = Einstellung zurücknehmen
applicants-unhire-ask = Einstellung von { $who } zurücknehmen?
applicants-unhire-result = Knack teilt { $who } mit, dass Sie die Einstellung zurückgenommen haben. Ein noch anstehendes Gespräch wird abgesagt.
applicants-turn-down = Absagen
applicants-turn-down-how = Jede Person bekommt ihre eigene Nachricht. Das beendet die Unterhaltung und sagt Gespräche ab.
applicants-left-out = Diese Personen bleiben außen vor und bekommen keine Nachricht. { $who }.
applicants-turn-down-hint = Knack setzt jeweils den Namen und die Stelle ein.
applicants-turn-down-title = { $people ->
    [one] 1 Person absagen
   *[other] { $people } Personen absagen
}
applicants-told = { $people ->
    [one] 1 Person wurde abgesagt. Sie steht jetzt unter Abgeschlossen.
   *[other] { $people } Personen wurde abgesagt. Sie stehen jetzt unter Abgeschlossen.
}
applicants-moved = { $people ->
    [one] 1 Person wurde verschoben und erfährt davon nichts.
   *[other] { $people } Personen wurden verschoben und erfahren davon nichts.
}
exports-as = Export
exports-as-xlsx = Tabelle
exports-as-html = Dossier zum Drucken
exports-as-json-resume = JSON Resume
exports-as-zip = Alles mit Lebensläufen
exports-title = Ihre Exporte
exports-how = Diese Dateien enthalten Daten von Bewerbenden. Knack kann weder sie noch weitergegebene Kopien löschen.
exports-until = Zu löschen bis { $day }
exports-overdue = Jetzt löschen: Die Aufbewahrungsfrist ist abgelaufen
exports-erasure = Jetzt löschen: Eine Person verlangt die Löschung
exports-deleted = Datei und Kopien sind gelöscht
exports-deleted-all = Alle { $n } fälligen Dateien und ihre Kopien sind gelöscht
exports-due = Die Aufbewahrungsfrist ist abgelaufen. Löschen Sie diese Dateien und ihre Kopien: { $files }
exports-due-erasure = Eine Person verlangt die Löschung ihrer Daten. Löschen Sie diese Dateien und ihre Kopien: { $files }
error-note-too-long = Diese Notizen sind zu lang. Kürzen Sie sie.
error-export-not-found = Dieser Export ist schon als gelöscht vermerkt.
error-exports-full = Es sind zu viele Exporte vermerkt. Löschen Sie einige, und vermerken Sie das unter Ihre Exporte.
