#!/usr/bin/env python3
"""Writes the data files of this package. README.md describes them. Needs NumPy.

make.py ESCO_FOLDER ONET_FOLDER NAMES_FOLDER
"""

import collections
import csv
import functools
import gzip
import math
import re
import sys
from pathlib import Path
from typing import Any

import genders
import numpy as np

HERE = Path(__file__).resolve().parent
ASSETS, WORDS = HERE.parent / "assets", HERE.parent / "words"
LANGUAGES = ["en", "de", "es", "fr", "it", "nl", "pl", "pt", "ro"]
BUCKETS = 1 << 15
Array = Any


def table(path: Path, delimiter: str = "\t") -> list[list[str]]:
    with open(path, encoding="utf-8-sig", newline="") as file:
        rows = csv.reader(file) if delimiter == "," else (line.rstrip("\r\n").split(delimiter) for line in file)
        return [row for row in rows if any(row) and not row[0].startswith("#")]


def records(path: Path) -> list[dict[str, str]]:
    head, *rows = table(path, ",")
    return [dict(zip(head, row, strict=True)) for row in rows]


FOLD = {int(code, 16): text for code, text in table(ASSETS / "linker/fold.tsv")} | dict.fromkeys(range(0x300, 0x370), "")
PIECES = {piece: at for at, piece in enumerate((WORDS / "vocab.txt").read_text(encoding="utf-8").split("\n")) if piece}
ROWS = np.fromfile(WORDS / "tok.i8", np.int8).reshape(-1, 256) * np.fromfile(WORDS / "tok.u16", "<u2")[:, None].astype(float)


def normalised(text: str) -> str:
    return " ".join(text.translate(FOLD).replace("|", " ").split())


def unit(vectors: Array) -> Array:
    return vectors / np.maximum(np.linalg.norm(vectors, axis=-1, keepdims=True), 1e-9)


@functools.cache
def pieces(word: str) -> list[int]:
    """WordPiece: the longest known piece first. A word that cannot be split has no vector."""
    found: list[int] = []
    while word:
        mark = "##" if found else ""
        end = next((end for end in range(len(word), 0, -1) if mark + word[:end] in PIECES), 0)
        if not end:
            return []
        found.append(PIECES[mark + word[:end]])
        word = word[end:]
    return found


def embedding(text: str) -> Array:
    return unit(ROWS[[piece for word in re.findall(r"\w+|[!-~]", normalised(text)) for piece in pieces(word)]].sum(0))


def skill_vectors(esco: Path, number: dict[str, int]) -> Array:
    """For each occupation, the sum of its skills' vectors by rarity. An essential skill counts twice."""
    with gzip.open(ASSETS / "names.tsv.gz", "rt", encoding="utf-8") as file:
        row = {line.split("\t")[0]: at for at, line in enumerate(file)}
    vectors = unit(np.fromfile(ASSETS / "linker/skill.i8", np.int8).reshape(-1, 256).astype(float))
    links = [r for r in records(esco / "occupationSkillRelations.csv") if r["occupationUri"] in number and r["skillUri"] in row]
    users = collections.Counter(link["skillUri"] for link in links)
    sums = np.zeros((len(number), 256))
    for link in links:
        weight = (2 if link["relationType"] == "essential" else 1) * math.log((len(number) + 1) / (1 + users[link["skillUri"]]))
        sums[number[link["occupationUri"]]] += weight * vectors[row[link["skillUri"]]]
    return unit(sums)


def add_onet_titles(onet: Path, number: dict[str, int], by_name: Array, names: list[list[list[str]]]) -> None:
    """Each alternate title goes to the nearest of the occupations that the crosswalk allows."""
    allowed: dict[str, dict[int, float]] = collections.defaultdict(dict)
    for row in table(onet / "crosswalk/crosswalk_esco_onet.csv", ","):
        if row[3] in number:
            allowed[row[0]][number[row[3]]] = {"exactMatch": 0.15, "closeMatch": 0.05}.get(row[6], 0)
    for code, title, short, _ in table(onet / "Alternate Titles.txt"):
        if code in allowed:
            choices, title = list(allowed[code]), re.sub(r"\s*\(.*?\)", "", title)
            nearest = choices[np.argmax(by_name[choices] @ embedding(title) + list(allowed[code].values()))]
            names[nearest][2] += [name for name in (title, short) if name != "n/a"]


def translated(path: Path, number: dict[str, int]) -> list[list[list[str]]]:
    names: list[list[list[str]]] = [[[], [], []] for _ in number]
    for uri, listed in table(path):
        if uri in number:
            for at, forms in enumerate(listed.split("|")):
                names[number[uri]][min(at, 1)] += forms.split("/")
    return names


def masculine_forms(language: str, translations: Path, everyday: list[list[str]]) -> dict[str, str]:
    listed = [name for _, names in table(translations / f"{language}.tsv") for name in names.split("|")]
    listed += [title for row in everyday if row[0] == language for title in row[2].split("|")]
    return genders.masculine_forms(language, listed, normalised)


def masculine(language: str, title: str, forms: dict[str, str]) -> str:
    words = normalised(title).split()
    end = next((at for at, word in enumerate(words) if word in genders.PREPOSITIONS), len(words))
    return " ".join([genders.masculine_word(language, word, forms) or word for word in words[:end]] + words[end:])


def write_titles(language: str, names: list[list[list[str]]]) -> str:
    lines = []
    for columns in names:
        seen, cells = {""}, []
        for column in columns:
            new = set(map(normalised, column)) - seen
            seen |= new
            cells.append("|".join(sorted(new)))
        lines.append("\t".join(cells) + "\n")
    text = "".join(lines)
    (HERE / f"titles/{language}.tsv.gz").write_bytes(gzip.compress(text.encode(), 9, mtime=0))
    return text


def language_costs(text: str) -> Array:
    """-8 ln p for each bucket of character 4-grams, hashed with FNV-1a."""
    counts = np.full(BUCKETS, 0.05)
    for word, count in collections.Counter(re.findall(r"[^\W_]+", text)).items():
        padded = f" {word} ".encode()
        for at in range(max(1, len(padded) - 3)):
            hashed = functools.reduce(lambda h, byte: (h ^ byte) * 16777619 % 2**32, padded[at : at + 4], 2166136261)
            counts[hashed % BUCKETS] += math.sqrt(count)
    return np.round(-8 * np.log(counts / counts.sum())).astype(np.uint8)


def write_vectors(name: str, vectors: Array) -> None:
    np.round(127 * vectors / np.abs(vectors).max(1, keepdims=True)).astype(np.int8).tofile(HERE / name)


def main(esco: Path, onet: Path, translations: Path) -> None:
    by_uri = {row["conceptUri"]: row for row in records(esco / "occupations_en.csv")}
    number = {uri: at for at, uri in enumerate(sorted(by_uri))}
    rows = [by_uri[uri] for uri in number]
    english = [[[row["preferredLabel"]], [name for name in row["altLabels"].split("\n") if name], []] for row in rows]
    by_name = unit(np.array([3 * embedding(label) + sum(map(embedding, others)) for (label,), others, _ in english]))
    vectors = unit(2 * by_name + skill_vectors(esco, number) + np.array([embedding(row["description"]) for row in rows]))
    write_vectors("topics.i8", vectors)
    write_vectors("centred.i8", vectors - vectors.mean(0))
    (HERE / "ids.txt").write_text("".join(uri.rsplit("/", 1)[1] + "\n" for uri in number), encoding="utf-8")

    add_onet_titles(onet, number, by_name, english)
    np.array([min(255, round(40 * math.log(sum(map(len, names))))) for names in english], np.uint8).tofile(HERE / "priors.u8")
    names = {"en": english} | {language: translated(translations / f"{language}.tsv", number) for language in LANGUAGES[1:]}
    labelled = {row["preferredLabel"].strip(): at for at, row in enumerate(rows)}
    everyday = [["en", *row[1:]] for row in table(ASSETS / "own.tsv") if row[0] == "job"] + table(HERE / "everyday.tsv")
    forms = {language: masculine_forms(language, translations, everyday) for language in LANGUAGES[1:]}
    lines = [f"{language}\t{word}\t{form}\n" for language in forms for word, form in sorted(forms[language].items())]
    (HERE / "genders.tsv.gz").write_bytes(gzip.compress("".join(lines).encode(), 9, mtime=0))
    # Titles are read in their masculine form, and some are listed only in the feminine one.
    for row in everyday:
        row[2] += "".join("|" + masculine(row[0], title, forms.get(row[0], {})) for title in row[2].split("|"))
    for language, known in forms.items():
        for column in (column for columns in names[language] for column in columns):
            column += [masculine(language, title, known) for title in column]
    settled = {(language, normalised(title)) for language, _, titles in everyday for title in titles.split("|")}
    for language, occupations in names.items():
        for columns in occupations:
            columns[1] += [title for title in columns[0] if (language, normalised(title)) in settled]
            columns[0] = [title for title in columns[0] if (language, normalised(title)) not in settled]
    for language, label, titles in everyday:
        names[language][labelled[label]][0] += titles.split("|")
    (HERE / "titles").mkdir(exist_ok=True)
    np.array([language_costs(write_titles(language, names[language])) for language in LANGUAGES]).tofile(HERE / "languages.u8")


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
