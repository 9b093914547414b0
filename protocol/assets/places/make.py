#!/usr/bin/env python3
"""Writes the gazetteer: make.py TOWNS.tsv.gz CLDR_FOLDER CITIES1000.json. README.md describes the input and the files."""

import collections
import difflib
import gzip
import json
import math
import pathlib
import re
import sys
import unicodedata
from collections.abc import Iterable, Iterator
from typing import Any, NotRequired, TypedDict

HERE = pathlib.Path(__file__).parent
# As DOMINANCE_AT_HOME in src/place/lookup.rs.
DOMINANCE = 15

# Country, English name, German name. GeoNames has one of the two, and does not say which language a name is in.
EXONYMS = """AT Vienna Wien|BE Brussels Brüssel|BE Antwerp Antwerpen|BE Liège Lüttich|CH Geneva Genf|CH Lucerne Luzern
CN Beijing Peking|CZ Prague Prag|DE Munich München|DE Cologne Köln|DE Nuremberg Nürnberg|DK Copenhagen Kopenhagen
EG Cairo Kairo|FR Strasbourg Straßburg|FR Nice Nizza|GR Athens Athen|IT Rome Rom|IT Milan Mailand|IT Naples Neapel
IT Venice Venedig|IT Florence Florenz|IT Genoa Genua|IT Bolzano Bozen|JP Tokyo Tokio|LU Luxembourg Luxemburg
NL The_Hague Den_Haag|PL Warsaw Warschau|PL Kraków Krakau|PT Lisbon Lissabon|RO Bucharest Bukarest|RS Belgrade Belgrad
RU Moscow Moskau"""
# The usual English name, where GeoNames has the Irish one.
RENAMED = {2965353: "Clonmel", 2962361: "Mullingar", 2961120: "Tramore"}
# Names that count among plain words, and nicknames that count only where a town is asked for.
SHORT_NAMES = {5128581: "NYC|New York"}
NICKNAMES = {5391959: "SF|San Fran", 5368361: "LA|L.A.", 4140963: "DC|D.C.", 4560349: "Philly", 5506956: "Vegas"}
# The fewest inhabitants of a village, in countries that speak a language of the job titles. The package's size sets them.
VILLAGES = {
    0: "AT CH DE GB IE LI LU",
    1_000: "AU BE CA NL NZ US",
    2_000: "ES FR IT PL PT RO",
}
# Countries in which towns have two names in use, however alike.
BILINGUAL = ["BE", "CH", "IE", "LU"]
# What adverts give as a location without meaning a village.
NO_VILLAGES = """any campus center central centre city coast country downtown east field flexible global home hospital hybrid
international local midlands midwest mobile national north northeast northwest office online region remote site south
southeast southwest store town various virtual west zentrale"""
# ISO 3166-2 codes in the order of GeoNames' admin1 numbers. In US, GB and CH the two agree.
STATES = {
    "DE": "BW BY HB HH HE NI NW RP SL SH BB MV SN ST TH BE",
    "AT": "1 2 3 4 5 6 7 8 9",
    "AU": "ACT NSW NT QLD SA TAS VIC WA",
    "CA": "AB BC MB NB NL - NS ON PE QC SK YT NT NU",
}
# English name, German name, further names. An empty name keeps that of CLDR, which has no German subdivisions.
REGIONS = {
    "GB": "||Great Britain|Britain|Großbritannien", "US": "||USA|United States of America|America|Amerika",
    "NL": "||Holland|The Netherlands", "AE": "||UAE", "CD": "DR Congo|DR Kongo", "CG": "Congo|Kongo",
    "HK": "Hong Kong|Hongkong", "MO": "Macao|Macau", "MM": "Myanmar", "DE-BY": "|Bayern", "DE-HE": "|Hessen",
    "DE-NI": "|Niedersachsen", "DE-NW": "|Nordrhein-Westfalen|NRW", "DE-RP": "|Rheinland-Pfalz", "DE-SN": "|Sachsen",
    "DE-ST": "|Sachsen-Anhalt", "DE-TH": "|Thüringen", "AT-2": "|Kärnten", "AT-3": "|Niederösterreich",
    "AT-4": "|Oberösterreich", "AT-6": "|Steiermark", "AT-7": "|Tirol", "AT-9": "|Wien", "CH-GE": "|Genf",
}
LANGUAGES = {
    "zh": "||Mandarin", "fa": "||Farsi", "prs": "Dari|Dari", "bn": "Bengali", "sl": "||Slovene",
    "gsg": "German Sign Language|Deutsche Gebärdensprache|DGS", "bfi": "British Sign Language||BSL", "ase": "||ASL",
}
# Groups of countries, and placeholders.
LEFT_OUT = ["EU", "EZ", "QO", "UN", "XA", "XB", "ZZ", "mul", "und", "zxx"]

LETTERS = dict(zip("ßæœøłđðþıħəǝ", ["ss", "ae", "oe", "o", "l", "d", "d", "th", "i", "h", "a", "a"], strict=True))
for code in [*range(0xC0, 0x250), *range(0x1E00, 0x1F00)]:
    base = unicodedata.normalize("NFD", chr(code))[0]
    if base.isascii() and base.islower():
        LETTERS[chr(code)] = base

Names = dict[str, str]


class Town(TypedDict):
    id: int
    name: str
    german: str
    country: str
    state: str
    near: str
    north: int
    east: int
    people: int
    own: set[str]
    others: set[str]
    shows_state: NotRequired[bool]


def key(name: str) -> str:
    """As `key` in src/place/spelling.rs."""
    plain = "".join(LETTERS.get(c, c) for c in re.sub("['`‘’ʻʼ\u0300-\u036f]", "", name.lower()))
    words = "".join(c if c.isalnum() else " " for c in plain).split()
    return " ".join("st" if word in ("saint", "sankt") else word for word in words)


def keys(name: str) -> set[str]:
    return {key(name), key(name.lower().replace("ä", "ae").replace("ö", "oe").replace("ü", "ue"))}


def write(name: str, rows: Iterable[Iterable[object]]) -> None:
    text = "".join("\t".join(map(str, row)).rstrip("\t") + "\n" for row in rows)
    (HERE / name).write_bytes(gzip.compress(text.encode(), 9, mtime=0) if name.endswith(".gz") else text.encode())


def state(country: str, admin: str) -> str:
    if country in ("US", "GB", "CH"):
        return admin
    codes = STATES.get(country, "").split()
    return codes[int(admin) - 1] if admin.isdigit() and 0 < int(admin) <= len(codes) else ""


def read_towns(rows: Iterable[list[str]]) -> Iterator[Town]:
    exonyms = {}
    for entry in re.split("[|\n]", EXONYMS):
        country, *names = (part.replace("_", " ") for part in entry.split())
        exonyms.update({(country, name): names for name in names})
    for number, name, country, admin, latitude, longitude, people, others in rows:
        name = " ".join(re.sub('[,"+|]', " ", name).split())
        english, german = exonyms.get((country, name), (name, "")) if int(people) > 50_000 else (name, "")
        english = RENAMED.get(int(number), english)
        further = {key(other) for other in [name, *SHORT_NAMES.get(int(number), "").split("|")]}
        nicknames = set(map(key, NICKNAMES.get(int(number), "").split("|"))) - {""}
        short = re.split(r" \(| ?/| (?:am|an der|im|in|in der|ob der|vor der|bei|upon|on) ", english)[0]
        if key(english) and key(english).isascii():
            yield Town(
                id=int(number), name=english, german=german, country=country, state=state(country, admin), near="",
                north=round(float(latitude) * 100), east=round(float(longitude) * 100), people=int(people),
                own=(keys(english) | keys(german) | keys(short) | further) - {""},
                others={k for k in map(key, others.split("|")) if len(k) > 3 and k.isascii()} | nicknames,
            )


def qualify(towns: list[Town]) -> Iterator[Town]:
    """Gives namesakes a state or a larger neighbour. Of those that even this does not tell apart, keeps the largest."""
    named, countries, labels = collections.defaultdict(list), collections.defaultdict(list), set()
    for town in towns:
        countries[town["country"]].append(town)
        for name in town["own"]:
            named[town["country"], name].append(town)
    for town in sorted(towns, key=lambda town: (-town["people"], town["id"])):
        rivals = [other for other in named[town["country"], key(town["name"])] if other is not town]
        is_plain = all(town["people"] > DOMINANCE * other["people"] for other in rivals)
        town["shows_state"] = bool(town["state"]) and (town["country"] == "US" or not is_plain)
        if not is_plain and any(other["state"] == town["state"] or not town["state"] for other in rivals):
            squeeze = math.cos(math.radians(town["north"] / 100))
            larger = [o for o in countries[town["country"]] if o["people"] > town["people"] and not o["own"] & town["own"]]
            away = [math.hypot(o["north"] - town["north"], (o["east"] - town["east"]) * squeeze) for o in larger]
            # A city is better known than its neighbours.
            if larger and (town["people"] < 100_000 or any(o["people"] > town["people"] for o in rivals)):
                town["near"] = larger[away.index(min(away))]["name"]
        label = (key(town["name"]), key(town["near"]), town["shows_state"] and town["state"], town["country"])
        if label not in labels:
            labels.add(label)
            yield town


def other_names(place: dict[str, Any]) -> set[str]:
    """GeoNames' further names, less codes and transliterations, which are in lower case or resemble the name."""
    own = key(place["name"])
    names = {key(name) for name in place["alternatenames"] if name[:1].isupper() and not name.isupper()}
    return {
        name for name in names
        if len(name) > 3 and re.fullmatch("[a-z ]+", name) and (
            place["countrycode"] in BILINGUAL or own.startswith(name + " ")
            or difflib.SequenceMatcher(None, own, name).ratio() < 0.5)
    }


def qualify_villages(villages: list[Town], towns: list[Town]) -> Iterator[Town]:
    """As `qualify`. Towns are asked first, so that a village's label must fit none of them under any name."""
    named, countries, labels = collections.defaultdict(list), collections.defaultdict(list), set()
    for town in towns:
        countries[town["country"]].append(town)
        for name in town["own"] | town["others"]:
            named[town["country"], name].append(town)
    for village in villages:
        for name in village["own"]:
            named[village["country"], name].append(village)
    for village in sorted(villages, key=lambda village: (-village["people"], village["id"])):
        # In `Buchs ZH` the last word is read as a state.
        names = {key(village["name"]), key(village["name"]).removesuffix(" " + village["state"].lower())}
        rivals = [other for name in names for other in named[village["country"], name] if other is not village]
        village["shows_state"] = bool(village["state"]) and (village["country"] == "US" or bool(rivals))
        if any(other["state"] == village["state"] or not village["state"] for other in rivals):
            squeeze = math.cos(math.radians(village["north"] / 100))
            away = [
                (math.hypot(o["north"] - village["north"], (o["east"] - village["east"]) * squeeze), o["name"])
                for o in countries[village["country"]] if not o["own"] & village["own"]]
            village["near"] = min(away)[1]
        label = (key(village["name"]), key(village["near"]), village["shows_state"] and village["state"], village["country"])
        if label not in labels:
            labels.add(label)
            yield village


def write_villages(places: dict[str, Any], known: set[str], towns: list[Town]) -> None:
    """Writes villages, and further names of the towns that have none. Neither may be a region's name: `Texas`."""
    regions = collections.defaultdict(set)
    for region in gzip.decompress((HERE / "regions.tsv.gz").read_bytes()).decode().splitlines():
        code, _, _, names = region.split("\t")
        for name in names.split("|"):
            regions[name].add(code)
    least = {country: people for people, countries in VILLAGES.items() for country in countries.split()}
    reserved = set(NO_VILLAGES.split())
    # A town answers to these first.
    taken = {name for town in towns for name in town["own"]}

    def is_free(name: str, country: str) -> bool:
        # A canton or a province is often named after its seat.
        is_seat = country not in ("AU", "CA", "GB", "US") and all(code.startswith(country + "-") for code in regions[name])
        return name not in reserved and (is_seat or name in taken or not regions[name]) and not re.search("[0-9]", name)

    villages = list(read_towns(
        [number, p["name"], p["countrycode"], p["admin1code"], p["latitude"], p["longitude"], p["population"], ""]
        for number, p in places.items()
        if number not in known and p["population"] >= least.get(p["countrycode"], math.inf)
        and is_free(key(p["name"]), p["countrycode"])))
    villages = write_rows("villages.tsv", qualify_villages(villages, towns))
    spellings = {(name, len(towns) + line, "") for line, v in enumerate(villages) for name in v["own"] - {key(v["name"])}}
    for line, town in enumerate(towns):
        if town["country"] in least and not town["others"] and str(town["id"]) in places:
            spellings |= {(name, line, "~") for name in other_names(places[str(town["id"])]) - town["own"]}
    rows = towns + villages
    write("rare-spellings.tsv", sorted(entry for entry in spellings if is_free(entry[0], rows[entry[1]]["country"])))


def write_rows(name: str, unsorted: Iterable[Town]) -> list[Town]:
    towns = sorted(unsorted, key=lambda town: (key(town["name"]), -town["people"], town["id"]))
    rows = (
        (t["name"], t["id"], t["country"], t["state"] + "!" * t["shows_state"], t["north"], t["east"],
         t["people"] // 100, t["near"], t["german"]) for t in towns)
    # A line for each column compresses an eighth better.
    write(name, zip(*rows, strict=True))
    return towns


def read_names(path: pathlib.Path, kind: str) -> Names:
    """The names by code in one of CLDR's files, without footnote marks and commas, which separate list items."""
    tree = json.loads(path.read_text())
    tree = next(iter(tree["main"].values())) if "main" in tree else tree["subdivisions"]
    return {code: re.sub("[¹²³,]", "", name) for code, name in tree["localeDisplayNames"][kind].items()}


def name_rows(english: Names, german: Names, pattern: str, overrides: Names) -> Iterator[tuple[str, str, str, str]]:
    others = collections.defaultdict(list)
    for code, name in [*english.items(), *german.items()]:
        others[code.split("-alt-")[0]].append(name)
    for code in sorted({*english, *overrides}):
        if re.fullmatch(pattern, code) and code not in LEFT_OUT:
            own = (overrides.get(code, "") + "||").split("|")
            first = own[0] or english[code]
            spelled = {k for name in others[code] + own for k in keys(name)} - {""}
            yield code, first, own[1] or german.get(code, first), "|".join(sorted(spelled))


def write_names(cldr: pathlib.Path) -> None:
    def regions(locale: str) -> Names:
        countries = read_names(cldr / f"cldr-localenames-full/main/{locale}/territories.json", "territories")
        parts = read_names(cldr / f"cldr-subdivisions-full/subdivisions/{locale}/{locale}.json", "subdivisions")
        return countries | {f"{code[:2]}-{code[2:]}".upper(): name for code, name in parts.items()}

    def languages(locale: str) -> Names:
        return read_names(cldr / f"cldr-localenames-full/main/{locale}/languages.json", "languages")

    write("regions.tsv.gz", name_rows(regions("en"), regions("de"), "[A-Z]{2}(-[A-Z0-9]{1,3})?", REGIONS))
    write("languages.tsv.gz", name_rows(languages("en"), languages("de"), "[a-z]{2,3}", LANGUAGES))


def main(path: str, cldr: pathlib.Path, places: pathlib.Path) -> None:
    with gzip.open(path, "rt", encoding="utf-8") as file:
        rows = [line.split("\t") for line in file.read().splitlines()[1:]]
    towns = write_rows("towns.tsv", qualify(list(read_towns(rows))))
    write("spellings.tsv", sorted(
        (name, line, "" if name in t["own"] else "~")
        for line, t in enumerate(towns) for name in (t["own"] | t["others"]) - {key(t["name"])}))
    write_names(cldr)
    write_villages(json.loads(places.read_text()), {row[0] for row in rows}, towns)
    plain: dict[str, str] = collections.defaultdict(str)
    for letter, base in sorted(LETTERS.items()):
        plain[base] += letter
    (HERE / "letters.txt").write_text("".join(f"{base} {letters}\n" for base, letters in sorted(plain.items())))


main(sys.argv[1], pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3]))
