# Towns, distances, countries, languages and hours.

places-town = Town
places-distance = Distance
places-languages = Languages
places-hours = Hours
places-country = Country
places-languages-hint = For example: German, English
places-any-distance = Any distance
places-choose = Which town do you mean?
places-town-ambiguous = Several towns are called “{ $name }”. Choose one, or add the state or country.
places-town-unknown = We could not find “{ $name }”. Check the spelling, or enter the nearest larger town.
places-town-postcode = “{ $name }” looks like a postcode. We cannot look up postcodes. Enter the name of the town.
places-country-ambiguous = Several regions are called “{ $name }”.
places-country-unknown = We could not find the country or state “{ $name }”.
places-language-unknown = We could not find the language “{ $name }”.
places-did-you-mean = Did you mean { $names }?
places-not-offered = Choose an option from the list.
places-option-unspecified = Not specified
places-option-full-time = Full time
places-option-part-time = Part time
places-option-either = Full or part time
places-hours-full-time = full time
places-hours-part-time = part time
places-hours-either = full or part time
places-near = near { $town }
places-remote-area = far from any town
places-about = about { $distance } away
places-away = { $distance } away
places-miles = { $miles ->
    [one] 1 mile
   *[other] { $miles } miles
}
error-place-unknown = We could not find this name. Check the spelling.
error-place-postcode = We cannot look up postcodes. Enter the name of the town.
error-place-ambiguous = Several places have this name. Add the state or country.
