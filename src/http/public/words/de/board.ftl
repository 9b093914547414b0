# A hub's job board.

vacancies-title = Stellenangebote
vacancies-none = Zurzeit ist hier keine Stelle ausgeschrieben.
vacancies-older = Ältere Stellen
vacancies-apply = So bewerben Sie sich
vacancies-employer = Arbeitgeber
vacancies-location = Ort
vacancies-apply-page = Auf der Seite des Arbeitgebers:
vacancies-apply-contact = Kontakt zum Arbeitgeber:
vacancies-apply-with-profile = In Knack, mit Profil und Zertifikaten: Suchen Sie in der Stellenliste nach diesem Titel und öffnen Sie die Stelle.
vacancies-partner = Aus der Stellenbörse von { $hub }
vacancies-confirmed-by = { $hub } hat bestätigt, wer der Arbeitgeber ist. Die Anzeige stammt vom Arbeitgeber.
vacancies-source = Quelle: { $source }. Dieser Hub hat den Arbeitgeber nicht bestätigt.
vacancies-share = Diese Stelle teilen:
vacancies-remote-anywhere = Ortsunabhängig
vacancies-join = So treten Sie diesem Hub bei
vacancies-unchecked = Der Name eines Arbeitgebers ist dessen eigene Angabe. Dieser Hub hat ihn nicht bestätigt.
vacancies-gone = Diese Stelle ist hier nicht ausgeschrieben
vacancies-gone-why = Sie ist vielleicht besetzt oder zurückgezogen, oder sie wartet auf die Freigabe.
vacancies-no-board = Dieser Hub hat keine öffentliche Stellenbörse. Mitglieder finden Stellen in Knack.
vacancies-unavailable = Die Stellen lassen sich gerade nicht anzeigen. Bitte versuchen Sie es erneut.
vacancies-remote = { $place } (remote)
vacancies-hosted = Dieser Arbeitgeber arbeitet auf { $host }, dessen Betreiber eine Bewerbung über Knack lesen können.
vacancies-confirmed = Dieser Hub hat bestätigt, wer der Arbeitgeber ist. Die Anzeige stammt von diesem selbst.
