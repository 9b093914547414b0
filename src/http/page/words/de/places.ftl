# Towns, distances, countries, languages and hours.

places-town = Ort
places-distance = Umkreis
places-languages = Sprachen
places-hours = Arbeitszeit
places-country = Land
places-languages-hint = Zum Beispiel: Deutsch, Englisch
places-any-distance = Beliebige Entfernung
places-choose = Welchen Ort meinen Sie?
places-town-ambiguous = Mehrere Orte heißen „{ $name }“. Wählen Sie einen aus, oder ergänzen Sie Bundesland oder Land.
places-town-unknown = „{ $name }“ wurde nicht gefunden. Prüfen Sie die Schreibweise, oder geben Sie den nächsten größeren Ort ein.
places-town-postcode = „{ $name }“ sieht wie eine Postleitzahl aus. Postleitzahlen können wir nicht nachschlagen. Geben Sie den Namen des Ortes ein.
places-country-ambiguous = Mehrere Regionen heißen „{ $name }“.
places-country-unknown = Das Land oder Bundesland „{ $name }“ wurde nicht gefunden.
places-language-unknown = Die Sprache „{ $name }“ wurde nicht gefunden.
places-did-you-mean = Meinten Sie { $names }?
places-not-offered = Wählen Sie einen Eintrag aus der Liste.
places-option-unspecified = Keine Angabe
places-option-full-time = Vollzeit
places-option-part-time = Teilzeit
places-option-either = Voll- oder Teilzeit
places-hours-full-time = Vollzeit
places-hours-part-time = Teilzeit
places-hours-either = Voll- oder Teilzeit
places-near = Raum { $town }
places-remote-area = fern von größeren Orten
places-about = etwa { $distance } entfernt
places-away = { $distance } entfernt
places-miles = { $miles ->
    [one] 1 Meile
   *[other] { $miles } Meilen
}
error-place-unknown = Dieser Name wurde nicht gefunden. Prüfen Sie die Schreibweise.
error-place-postcode = Postleitzahlen können wir nicht nachschlagen. Geben Sie den Namen des Ortes ein.
error-place-ambiguous = Mehrere Orte heißen so. Ergänzen Sie Bundesland oder Land.
