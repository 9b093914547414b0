#!/usr/bin/env python3
"""Writes the taxonomy that Knackmesh embeds: names.tsv.gz and taxonomy.tsv.gz beside this file.

    make.py ESCO_FOLDER ONET_FOLDER

ESCO_FOLDER holds the official English CSV pack of ESCO 1.1.1; ONET_FOLDER the tab-separated files of O*NET 29, and
in its folder `crosswalk` the official ESCO-O*NET crosswalk. The same inputs give the same bytes. README.md says what
the files hold.
"""

import collections
import csv
import gzip
import math
import os
import re
import sys
from collections.abc import Iterable
from dataclasses import dataclass

HERE = os.path.dirname(os.path.abspath(__file__))
VOCABULARY = os.path.join(HERE, "..", "text", "src", "vocabulary")
ESCO = "http://data.europa.eu/esco/"
ONET_OCCUPATIONS = 923  # those with technologies
UNKNOWN = round(1000 * math.log((ONET_OCCUPATIONS + 1) / 2))  # as rare as a technology of one occupation


def lines_of(*path: str) -> list[str]:
    # utf-8-sig: the packs begin with a byte-order mark. newline="": cells hold line breaks.
    with open(os.path.join(*path), encoding="utf-8-sig", newline="") as file:
        return file.readlines()


def rows(folder: str, name: str, delimiter: str = ",") -> list[dict[str, str]]:
    return list(csv.DictReader(lines_of(folder, name), delimiter=delimiter))


def clean(text: str) -> str:
    return " ".join(text.replace("|", "/").split())


def folded(text: str) -> str:
    return clean(text).lower()


def unqualified(text: str) -> str:
    return re.sub(r"\s*\([^()]*\)$", "", folded(text))


def slug(label: str) -> str:
    spelled = label.lower().replace("+", "p").replace("#", "sharp")
    return re.sub(r"[^a-z0-9]+", "-", spelled).strip("-")


def idf(total: int, count: int) -> int:
    return round(1000 * math.log((total + 1) / (count + 1)))


def table(name: str) -> list[list[str]]:
    lines = [line for line in lines_of(HERE, name) if line.strip() and not line.startswith("#")]
    return [line.rstrip("\n").split("\t") for line in lines]


def deltas(numbers: Iterable[int]) -> str:
    """Ascending numbers as differences, which compress well."""
    out, last = [], 0
    for number in sorted(set(numbers)):
        out.append(str(number - last))
        last = number
    return " ".join(out)


def listed(label: str, names: Iterable[str]) -> list[str]:
    """Names other than the label, each once."""
    out, seen = [], {folded(label)}
    for name in map(clean, names):
        if name and folded(name) not in seen and len(name.encode()) <= 256:
            seen.add(folded(name))
            out.append(name)
    return out[:250]


def write(name: str, lines: list[str]) -> None:
    # Neither a time nor a name in the header: the same inputs give the same bytes.
    with (
        open(os.path.join(HERE, name), "wb") as raw,
        gzip.GzipFile(filename="", mode="wb", compresslevel=9, fileobj=raw, mtime=0) as file,
    ):
        file.write("".join(line + "\n" for line in lines).encode())


def job_words() -> dict[str, list[str]]:
    """Phrases of job advertisements, by preferred label."""
    found: dict[str, list[str]] = {}
    for line in lines_of(HERE, "jobwords.txt"):
        if not line.startswith("#") and ": " in line:
            label, phrases = line.rstrip("\n").split(": ", 1)
            found[label] = [phrase.strip() for phrase in phrases.split(";") if phrase.strip()]
    return found


def words(text: str) -> frozenset[str]:
    return frozenset(re.findall(r"[a-z0-9+#.]+", folded(text)))


def fresh(name: str, seen: set[str]) -> bool:
    """Whether it is a name that was not seen, which it is from now on."""
    is_fresh = bool(name) and name.lower() not in seen
    seen.add(name.lower())
    return is_fresh


@dataclass
class Concept:
    uri: str
    label: str
    own: list[str]
    names: list[str]
    kind: str
    weight: int
    broader: list[str]


class Concepts:
    """Everything that can be claimed, in the order of the file."""

    def __init__(self) -> None:
        self.rows: list[Concept] = []
        self.at: dict[str, int] = {}
        self.by_label: dict[str, int] = {}
        self.taken: set[str] = set()
        self.first: set[int] = set()  # numbers of those that the first releases knew: their names keep their meaning

    def add(
        self,
        uri: str,
        label: str,
        own: Iterable[str] = (),
        names: Iterable[str] = (),
        kind: str = "",
        weight: int = UNKNOWN,
        broader: Iterable[str] = (),
    ) -> int:
        number = len(self.rows)
        self.at[uri] = number
        self.by_label.setdefault(label, number)
        self.taken.update({folded(label), unqualified(label)})
        self.rows.append(Concept(uri, label, list(own), list(names), kind, weight, list(broader)))
        return number


def main() -> None:
    esco, onet = sys.argv[1], sys.argv[2]
    concepts = Concepts()
    skills, groups = rows(esco, "skills_en.csv"), rows(esco, "skillGroups_en.csv")

    parents: dict[str, set[str]] = collections.defaultdict(set)
    children: dict[str, set[str]] = collections.defaultdict(set)
    needed_by: dict[str, set[str]] = collections.defaultdict(set)
    for row in rows(esco, "broaderRelationsSkillPillar.csv"):
        parents[row["conceptUri"]].add(row["broaderUri"])
        children[row["broaderUri"]].add(row["conceptUri"])
    needs: dict[str, dict[str, list[str]]] = collections.defaultdict(lambda: {"essential": [], "optional": []})
    for row in rows(esco, "occupationSkillRelations.csv"):
        needed_by[row["skillUri"]].add(row["occupationUri"])
        needs[row["occupationUri"]][row["relationType"]].append(row["skillUri"])

    def weight(uri: str) -> int:
        """By how many occupations need the concept or one narrower than it."""
        found: set[str] = set()
        seen, queue = {uri}, [uri]
        while queue:
            at = queue.pop()
            found |= needed_by.get(at, set())
            narrower = children.get(at, set()) - seen
            seen |= narrower
            queue.extend(narrower)
        return idf(len(needs), len(found)) if found else UNKNOWN

    languages = {row["conceptUri"] for row in rows(esco, "languageSkillsCollection_en.csv")}
    kinds = {"knowledge": "k", "skill/competence": "s", "": ""}
    for row in skills:
        uri = row["conceptUri"]
        kind = "l" if uri in languages else kinds[row["skillType"]]
        names = listed(row["preferredLabel"], row["altLabels"].split("\n"))
        concepts.add(uri, clean(row["preferredLabel"]), [], names, kind, weight(uri), parents[uri])
    for row in groups:
        uri, label = row["conceptUri"], clean(row["preferredLabel"])
        if uri not in concepts.at:
            concepts.add(uri, label, [], listed(label, row["altLabels"].split("\n")), "g", weight(uri), parents[uri])

    # The skills that the first releases knew keep their ids and their names.
    sample = [line.rstrip("\n").split("\t") for line in lines_of(VOCABULARY, "default.tsv")]
    sample = [row for row in sample if len(row) == 6 and not row[0].startswith("#")]
    chosen: dict[str, list[str]] = {}
    for line in lines_of(VOCABULARY, "selection.txt"):
        cells = [cell.strip() for cell in line.rstrip("\n").split(";")]
        if len(cells) > 2 and not line.startswith("#"):
            chosen[cells[1]] = [name.strip() for name in cells[2].split("|") if name.strip()]
    technologies: dict[str, str] = {}
    for uri, framework, label, joined, broader, rarity in sample:
        own = chosen.get(label, [])
        concepts.first.add(concepts.at.get(uri, len(concepts.rows)))
        if framework == "ESCO":
            own = own or chosen.get(uri.removeprefix(ESCO), [])
            concepts.rows[concepts.at[uri]].own += listed(label, own)
        else:
            names = [name for name in joined.split("|") if name and name not in own]
            kind = "t" if framework == "ONET" else "s"
            concepts.add(uri, label, listed(label, own), names, kind, int(rarity), broader.split("|") if broader else [])
            technologies.update({name: uri for name in names if framework == "ONET"})

    own_rows = table("own.tsv")
    for kind, label, joined, *rest in own_rows:
        if kind == "skill":
            wider = [concepts.rows[concepts.by_label[b]].uri for b in rest[0].split("|")]
            concepts.add(f"urn:knackmesh:skill:{slug(label)}", label, listed(label, joined.split("|")), [], "s", UNKNOWN, wider)
    withheld: dict[int, set[str]] = collections.defaultdict(set)
    for kind, label, joined, *_ in own_rows:
        if kind == "name":
            concepts.rows[concepts.by_label[label]].own += joined.split("|")
        elif kind == "not":
            withheld[concepts.by_label[label]] |= set(map(folded, joined.split("|")))

    misleading = {number: set(names) for number, names in withheld.items()}

    # O*NET's technologies, where neither ESCO nor the first releases have them.
    examples: dict[str, collections.Counter[str]] = {}
    commodities: dict[str, str] = {}
    occupations: dict[str, set[str]] = collections.defaultdict(set)
    asked_for: dict[str, set[str]] = collections.defaultdict(set)
    for row in rows(onet, "Technology Skills.txt", "\t"):
        example = clean(row["Example"])
        examples.setdefault(example, collections.Counter())[row["Commodity Code"]] += 1
        commodities[row["Commodity Code"]] = clean(row["Commodity Title"])
        occupations[example].add(row["O*NET-SOC Code"])
        if row["In Demand"] == "Y" or row["Hot Technology"] == "Y":
            asked_for[row["O*NET-SOC Code"]].add(example)
    for code, title in sorted(commodities.items()):
        concepts.add(f"urn:knackmesh:onet:{code}", title, kind="g", weight=UNKNOWN)
    ordinary = {word for row in skills for word in re.findall(r"[a-z]+", row["preferredLabel"].lower())}
    for example in sorted(examples):
        # `Payroll software` is any such program, and payroll itself is no program.
        label = re.sub(r" software$", "", example)
        is_name = label[:1].isupper() and not set(re.findall(r"[a-z]+", label.lower())) <= ordinary
        label = label if is_name and folded(label) not in concepts.taken else example
        known = technologies.get(example)
        if known is None:
            taken = [c for c in (folded(example), folded(re.sub(r" software$", "", example))) if c in concepts.taken]
            if taken:
                known = next(c.uri for c in concepts.rows if taken[0] in (folded(c.label), unqualified(c.label)))
        if known is None:
            code = min(examples[example].items(), key=lambda item: (-item[1], item[0]))[0]
            known = f"urn:knackmesh:onet:{code}:{slug(label)}"
            if known not in concepts.at:
                names = listed(label, [example])
                weighed = idf(ONET_OCCUPATIONS, len(occupations[example]))
                concepts.add(known, label, [], names, "t", weighed, [f"urn:knackmesh:onet:{code}"])
        technologies[example] = known

    # A name that is only part of its skill's label, and part of other labels as well, says less than the skill.
    holders: dict[str, set[int]] = collections.defaultdict(set)
    for number, concept in enumerate(concepts.rows[: len(skills)]):
        for word in words(concept.label):
            holders[word].add(number)
    vague = 0
    for number, concept in enumerate(concepts.rows[: len(skills)]):
        for name in concept.names:
            parts = words(name)
            if parts and parts < words(concept.label) and len(set.intersection(*(holders[w] for w in parts))) >= 3:
                withheld[number].add(folded(name))
                vague += 1

    # Occupations, with O*NET's titles and technologies where the crosswalk says that they are the same.
    crosswalk = list(csv.reader(lines_of(onet, "crosswalk", "crosswalk_esco_onet.csv")))
    begin = next(i for i, cells in enumerate(crosswalk) if cells and cells[0] == "O*NET Id")
    same = {cells[3]: cells[0] for cells in crosswalk[begin + 1 :] if cells[6] == "exactMatch"}
    titles: dict[str, list[str]] = collections.defaultdict(list)
    for row in rows(onet, "Alternate Titles.txt", "\t"):
        titles[row["O*NET-SOC Code"]].append(re.sub(r"\s*\([^()]*\)$", "", row["Alternate Title"]))
        if row["Short Title"] not in ("n/a", ""):
            titles[row["O*NET-SOC Code"]].append(row["Short Title"])
    jobs = {label: joined.split("|") for kind, label, joined, *_ in own_rows if kind == "job"}
    escos = rows(esco, "occupations_en.csv")
    named = collections.Counter(folded(n) for row in escos for n in {row["preferredLabel"], *row["altLabels"].split("\n")})
    titled = collections.Counter(t for uri in same for t in set(map(folded, titles[same[uri]])))

    lines = []
    for number, concept in enumerate(concepts.rows):
        refs = deltas(concepts.at[b] for b in concept.broader if b in concepts.at)
        names = [name for name in concept.names if folded(name) not in withheld[number]]
        own = [name for name in listed(concept.label, concept.own) if folded(name) not in misleading.get(number, ())]
        kind = concept.kind + ("*" if number in concepts.first else "")
        rarity = str(concept.weight)
        if number < len(skills):
            # Label and names are in names.tsv; here is what they lack, and which of them say something else.
            lines.append("\t".join(["s", kind, rarity, refs, "|".join(own), "|".join(sorted(withheld[number]))]))
        else:
            short = concept.uri.replace(ESCO, "e:").replace("urn:knackmesh:", "k:")
            lines.append("\t".join(["c", kind, rarity, refs, "|".join(own), short, concept.label, "|".join(names)]))
    for row in escos:
        uri, label = row["conceptUri"], clean(row["preferredLabel"])
        code = same.get(uri, "")
        alternatives = listed(label, row["altLabels"].split("\n"))
        alternatives += [t for t in listed(label, titles[code]) if titled[folded(t)] == 1 and not named[folded(t)]] if code else []
        tools = {technologies[example] for example in asked_for[code]} if code else set()
        related = [deltas(concepts.at[s] for s in needs[uri][kind]) for kind in ("essential", "optional")]
        related.append(deltas(concepts.at[t] for t in tools))
        said, names = listed(label, jobs.pop(label, [])), listed(label, alternatives)
        lines.append("\t".join(["o", uri.replace(ESCO, "e:"), label, "|".join(said), "|".join(names), *related]))
    if jobs:
        sys.exit(f"no such occupation: {', '.join(jobs)}")
    write("taxonomy.tsv.gz", lines)

    # What the reader of texts numbers and names its skills by.
    phrases, lines = job_words(), []
    for row in skills:
        label = row["preferredLabel"].strip()
        seen = {label.lower()}
        names = [n for n in map(str.strip, (row["altLabels"] + "\n" + row["hiddenLabels"]).split("\n")) if fresh(n, seen)]
        said = [phrase for phrase in phrases.get(label, []) if fresh(phrase, seen)]
        lines.append("\t".join([row["conceptUri"], label, "|".join(names), "|".join(said)]))
    write("names.tsv.gz", lines)
    print(len(concepts.rows), "concepts,", len(escos), "occupations,", vague, "vague names", file=sys.stderr)


if __name__ == "__main__":
    main()
