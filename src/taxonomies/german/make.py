#!/usr/bin/env python3
"""Writes occupations.tsv. Usage: make.py DE_TSV, the German file of protocol/occupations/README.md's NAMES_FOLDER."""

import gzip
import re
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
PROTOCOL = HERE.parents[2] / "protocol"

# Model-labelled: what job boards call occupations whose ESCO label is unusual or misleading.
LABELS = {
    "nurse responsible for general care": "Pflegefachkraft",
    "specialist nurse": "Fachkrankenpfleger/in",
    "nurse assistant": "Pflegehelfer/in",
    "healthcare assistant": "Pflegeassistent/in",
    "electrician": "Elektriker/in",
    "vehicle technician": "Kfz-Mechatroniker/in",
    "cargo vehicle driver": "Lkw-Fahrer/in",
}


def rows(text: str) -> list[list[str]]:
    return [line.split("\t") for line in text.splitlines() if not line.startswith("#")]


def key(name: str) -> str:
    name = name.lower().translate(str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "ß": "ss"}))
    return " ".join(re.findall(r"[^\W_]+|[+#]", name))


def short(label: str) -> str:
    """`Lehrer für Musik/Lehrerin für Musik` becomes `Lehrer/in für Musik`."""
    forms = [form.split() for form in label.split("/")]
    if len(forms) != 2 or len(forms[0]) != len(forms[1]):
        return label
    pairs = list(zip(*forms, strict=True))
    if any(female not in (male, male + "in") for male, female in pairs):
        return label
    return " ".join(male if male == female else male + "/in" for male, female in pairs)


def main(source: str) -> None:
    taxonomy = rows(gzip.decompress((PROTOCOL / "assets/taxonomy.tsv.gz").read_bytes()).decode())
    english = {row[1].rsplit("/", 1)[1]: row[2] for row in taxonomy if row[0] == "o"}
    ids = [line.rsplit("/", 1)[-1] for line in (PROTOCOL / "occupations/ids.txt").read_text().split()]
    priors = dict(zip(ids, (PROTOCOL / "occupations/priors.u8").read_bytes(), strict=False))
    everyday_rows = rows((PROTOCOL / "occupations/everyday.tsv").read_text())
    everyday = {row[1]: row[2].split("|") for row in everyday_rows if row[0] == "de"}
    said = {key(name): label for label, names in everyday.items() for name in names}
    names = {row[0].rsplit("/", 1)[1]: row[1].split("|") for row in rows(Path(source).read_text())}
    lines, taken = ["# Written by make.py: id, label, preferred and everyday names, further names."], set()
    # Of two occupations with the same name the first counts, so the commoner comes first.
    for uuid in sorted(names.keys() & english.keys(), key=lambda uuid: (-priors[uuid], uuid)):
        preferred, *further = names[uuid]
        own = english[uuid]
        label = LABELS.get(own, short(preferred))
        if key(label) in taken or said.get(key(label), own) != own:
            label = f"{label} ({own})"
        taken.add(key(label))
        forms = [form.strip() for form in preferred.split("/") if len(form.strip()) > 3]
        first = everyday.get(own, []) + [form for form in forms if said.get(key(form), own) == own]
        first = [name for name in dict.fromkeys(first) if name != label]
        further = [name for name in dict.fromkeys(further) if name not in first and name != label]
        lines.append("\t".join([uuid, label, "|".join(first), "|".join(further)]).rstrip("\t"))
    (HERE / "occupations.tsv").write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    main(sys.argv[1])
