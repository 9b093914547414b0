#!/usr/bin/env python3
"""Writes related.tsv.gz: which skill or occupation counts for which, and why.

    related.py ESCO_FOLDER CACHE_FOLDER

Run it after make.py, whose tables it reads. It needs:

    pip install numpy==2.4.6 onnxruntime==1.32.0 tokenizers==0.22.2 huggingface_hub==1.33.0 snowballstemmer==3.2.1

Embeddings are cached in CACHE_FOLDER, where pairs.tsv lists the result by label for inspection.
The rules are explained in docs/dev/decisions/search.md, the format in README.md.
"""

import collections
import enum
import gzip
import hashlib
import itertools
import math
import re
import sys
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

import numpy as np
import onnxruntime
import snowballstemmer
from huggingface_hub import hf_hub_download
from make import ESCO, HERE, deltas, rows, table, write
from numpy.typing import NDArray
from tokenizers import Tokenizer

MODEL = "Xenova/all-MiniLM-L6-v2"
TOKENS_MAX = 40
NEIGHBOURS = 40
STEMMER = snowballstemmer.stemmer("english")
# Words that do not change what a label is about: "provide first aid", "welding techniques".
LIGHT_VERB = re.compile(
    r"^(use|utilise|apply|perform|provide|carry out|conduct|execute|undertake|practi[cs]e|follow|comply with|adhere to|ensure) "
)
LIGHT_WORDS = re.compile(
    r"\b(a|an|the|of|in|on|to|for|with|and|s|techniques?|principles|methods|methodologies|procedures|processes|rules"
    r"|activities|practices|duties|tasks)\b"
)
SYNONYMS = {
    "personnel": "staff",
    "employees": "staff",
    "client": "customer",
    "clients": "customer",
    "oversee": "supervise",
    "analysis": "analyse",
    "maintenance": "maintain",
    "machinery": "machine",
    "legislation": "law",
}
# Selling or teaching a thing, or doing it to animals, is different work.
OTHER_WORK = re.compile(r"^(?:sell|teach|advertise|purchase|buy|transport|store|clean)\b|history")
ANIMALS = re.compile(r"animal|veterinar|livestock|equi[dn]|\bpets?\b|\bdogs?\b|aquacult")
# A label that adds one of these is about a skill, not a case of it: "conduct forklift inspections".
PERIPHERAL = frozenset(
    STEMMER.stemWords(
        re.findall(
            r"\w+",
            "advise analyse assess assist attach check communicate department determine evaluate explain identify inform inspect "
            "legislation liaise manufacture monitor order parts promote record report research select suppliers test train write",
        )
    )
)
# An occupation with more specialisations than this is a family of different subjects or goods.
SPECIALISATIONS_MAX = 12


class Reason(enum.IntEnum):
    """The columns of the table, strongest first. vocabulary/related.rs gives each its factor."""

    SAME = 0
    NARROWER = 1
    TOOL = 2
    CLOSE = 3
    SIMILAR = 4
    BROADER = 5


@dataclass
class Concept:
    uri: str
    label: str
    kind: str  # as in taxonomy.tsv.gz; "o" for an occupation
    names: list[str]
    broader: list[int] = field(default_factory=list)
    links: set[int] = field(default_factory=set)  # a skill's occupations; an occupation's essential skills
    description: str = ""
    code: str = ""  # an occupation's ISCO unit group, then its path in ESCO: 2221.1.3

    @property
    def is_named(self) -> bool:
        """A product, language or standard. Similar spelling says nothing about these."""
        is_proper = bool(re.match(r"[a-z]?[A-Z]", self.label)) and not re.match(r"(ICT|CA[DME]+|Agile|Lean) ", self.label)
        return self.kind in ("t", "l") or (self.kind != "g" and is_proper)


Pair = tuple[int, int, Reason]  # held, asked, why


def shipped(name: str) -> list[list[str]]:
    return [line.split("\t") for line in gzip.decompress(Path(HERE, name).read_bytes()).decode().split("\n") if line]


def read_concepts(esco: str) -> list[Concept]:
    def numbers(cell: str) -> list[int]:
        return list(itertools.accumulate(map(int, cell.split())))

    def expanded(uri: str) -> str:
        return (ESCO if uri.startswith("e:") else "urn:knackmesh:") + uri[2:]

    concepts: list[Concept] = []
    names = shipped("names.tsv.gz")
    for number, row in enumerate(shipped("taxonomy.tsv.gz")):
        if row[0] == "o":
            concepts.append(Concept(expanded(row[1]), row[2], "o", row[4].split("|"), links=set(numbers(row[5]))))
            for skill in numbers(row[5]) + numbers(row[6]):
                concepts[skill].links.add(number)
        else:
            uri, label, listed = names[number][:3] if row[0] == "s" else (expanded(row[5]), row[6], row[7])
            concepts.append(Concept(uri, label, row[1].rstrip("*"), listed.split("|"), numbers(row[3])))
    official = {row["conceptUri"]: row for name in ("skills_en.csv", "occupations_en.csv") for row in rows(esco, name)}
    for concept in concepts:
        entry = official.get(concept.uri, {})
        concept.description, concept.code = entry.get("description", ""), entry.get("code", "")
    return concepts


def embed(texts: list[str], cache: Path) -> NDArray[np.float32]:
    """Mean-pooled unit vectors; zero for an empty text."""
    file = cache / (hashlib.sha256(repr((MODEL, TOKENS_MAX, texts)).encode()).hexdigest()[:16] + ".npy")
    if file.exists():
        return np.asarray(np.load(file), np.float32)
    tokenizer = Tokenizer.from_file(hf_hub_download(MODEL, "tokenizer.json"))
    tokenizer.no_padding()
    tokenizer.enable_truncation(TOKENS_MAX)
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(hf_hub_download(MODEL, "onnx/model_quantized.onnx"), options)
    tokens = {number: tokenizer.encode(text).ids for number, text in enumerate(texts) if text}
    vectors = np.zeros((len(texts), 384), np.float32)
    # Batches of equal length need no padding.
    for _, group in itertools.groupby(sorted(tokens, key=lambda n: len(tokens[n])), key=lambda n: len(tokens[n])):
        while batch := list(itertools.islice(group, 16)):
            ids = np.array([tokens[number] for number in batch], np.int64)
            inputs = {"input_ids": ids, "attention_mask": np.ones_like(ids), "token_type_ids": np.zeros_like(ids)}
            mean = session.run(None, inputs)[0].mean(axis=1)
            vectors[batch] = mean / np.linalg.norm(mean, axis=1, keepdims=True)
    np.save(file, vectors)
    return vectors


def content_stems(label: str) -> frozenset[str]:
    words = re.findall(r"[a-z0-9+#]+", LIGHT_WORDS.sub(" ", LIGHT_VERB.sub("", label.lower())))
    return frozenset(STEMMER.stemWords([SYNONYMS.get(word, word) for word in words]))


class Rules:
    """Each public method yields the pairs of one kind of evidence."""

    def __init__(self, concepts: list[Concept], cache: Path) -> None:
        self.concepts = concepts
        self.labels = embed(["" if c.kind in ("t", "l") else c.label for c in concepts], cache)
        self.texts = embed(["" if c.kind in ("t", "l") else f"{c.label}. {c.description}" for c in concepts], cache)
        self.plain = [n for n, c in enumerate(concepts) if c.kind not in ("o", "g") and not c.is_named]
        self.stems = [content_stems(c.label) for c in concepts]

    def _cosine(self, a: int, b: int) -> float:
        """The mean over labels and descriptions: descriptions tell homonyms apart."""
        return float(self.labels[a] @ self.labels[b] + self.texts[a] @ self.texts[b]) / 2

    def _overlap(self, a: int, b: int) -> float:
        first, second = self.concepts[a].links, self.concepts[b].links
        return len(first & second) / math.sqrt(max(1, len(first) * len(second)))

    def _is_other_work(self, a: int, b: int) -> bool:
        first, second = self.concepts[a].label, self.concepts[b].label
        is_other_species = bool(ANIMALS.search(first)) != bool(ANIMALS.search(second)) and self._overlap(a, b) < 0.2
        return is_other_species or OTHER_WORK.findall(first) != OTHER_WORK.findall(second)

    def _neighbours(self, among: list[int]) -> Iterator[tuple[int, int, float]]:
        vectors = np.hstack([self.labels[among], self.texts[among]])
        for start in range(0, len(among), 1024):
            for row, cosines in enumerate(vectors[start : start + 1024] @ vectors.T / 2, start):
                for column in np.argpartition(-cosines, NEIGHBOURS)[:NEIGHBOURS]:
                    yield among[column], among[row], float(cosines[column])

    def hierarchy(self) -> Iterator[Pair]:
        for held, concept in enumerate(self.concepts):
            for asked in concept.broader:
                parent = self.concepts[asked]
                if concept.kind == "l":
                    if parent.kind == "l" and parent.label in concept.label:  # "write French" under "French"
                        yield asked, held, Reason.CLOSE
                        yield held, asked, Reason.SIMILAR
                elif parent.is_named:
                    continue
                elif concept.is_named:
                    if parent.kind != "g" or not parent.uri.startswith(ESCO):
                        yield held, asked, Reason.TOOL if concept.kind == "t" else Reason.NARROWER
                elif concept.kind != "g" and (parent.kind == "g" or not self._is_other_work(held, asked)):
                    cosine = self._cosine(held, asked)
                    # ESCO also files skills under others that merely go with them: "load cargo" under "inspect cargo".
                    is_same_action = parent.kind != "s" or parent.label.split()[0] == concept.label.split()[0]
                    if (cosine >= 0.55 and is_same_action) or not concept.uri.startswith(ESCO):
                        yield held, asked, Reason.NARROWER
                    elif cosine >= 0.48:
                        yield held, asked, Reason.SIMILAR
                    if cosine >= 0.65 and parent.kind != "g":
                        yield asked, held, Reason.BROADER

    def containment(self) -> Iterator[Pair]:
        having: dict[str, set[int]] = collections.defaultdict(set)
        for number in self.plain:
            for stem in self.stems[number]:
                having[stem].add(number)
        for asked in self.plain:
            stems = self.stems[asked]
            for held in set.intersection(*(having[stem] for stem in stems)) if stems else ():
                support = self._cosine(held, asked) + (0.1 if self._overlap(held, asked) else 0)
                if support < 0.62 or self._is_other_work(held, asked):
                    continue
                if self.stems[held] == stems:
                    yield held, asked, Reason.SAME if support >= 0.72 else Reason.SIMILAR
                elif support < 0.7 or (self.stems[held] - stems) & PERIPHERAL:
                    yield held, asked, Reason.SIMILAR
                else:
                    yield held, asked, Reason.NARROWER
                    yield asked, held, Reason.BROADER

    def similarity(self) -> Iterator[Pair]:
        for held, asked, cosine in self._neighbours(self.plain):
            if cosine < 0.6 or self.stems[held] < self.stems[asked] or self._is_other_work(held, asked):
                continue
            if cosine >= (0.65 if self._overlap(held, asked) else 0.74):
                # ESCO lists the one label as a name of the other. A cosine alone cannot tell TIG from MIG welding.
                is_listed = cosine >= 0.75 and self.stems[asked] in map(content_stems, self.concepts[held].names)
                yield held, asked, Reason.CLOSE if is_listed else Reason.SIMILAR

    def occupations(self) -> Iterator[Pair]:
        by_code = {c.code: n for n, c in enumerate(self.concepts) if c.kind == "o"}
        children = collections.Counter(code.rpartition(".")[0] for code in by_code)
        for held in by_code.values():
            code = self.concepts[held].code
            while (code := code.rpartition(".")[0]) in by_code:
                yield held, by_code[code], Reason.NARROWER
                yield by_code[code], held, Reason.CLOSE if self._cosine(held, by_code[code]) >= 0.6 else Reason.SIMILAR
        for held, asked, cosine in self._neighbours(list(by_code.values())):
            first, second = self.concepts[held].code, self.concepts[asked].code
            digits = sum(first[:length] == second[:length] for length in range(1, 5))
            support = cosine + 0.3 * min(0.5, self._overlap(held, asked)) + 0.03 * digits
            parent = first.rpartition(".")[0]
            is_other_subject = parent in by_code and second.startswith(parent + ".") and children[parent] > SPECIALISATIONS_MAX
            # ISCO's major groups are skill levels: an assistant is not close to the professional.
            if support >= 0.88 and digits >= 2 and not is_other_subject:
                yield held, asked, Reason.CLOSE
            elif support >= 0.7:
                yield held, asked, Reason.SIMILAR

    def labelled(self) -> Iterator[Pair]:
        skills = {c.label: n for n, c in reversed(list(enumerate(self.concepts))) if c.kind not in ("o", "g")}
        groups = {c.label: n for n, c in enumerate(self.concepts) if c.kind == "g"}
        trades = {c.label: n for n, c in enumerate(self.concepts) if c.kind == "o"}
        implied: dict[int, set[int]] = collections.defaultdict(set)
        for rule, label, joined in table("related-labelled.tsv"):
            if rule == "trade":
                members = [trades[name] for name in (label, *joined.split("|"))]
                yield from ((a, b, Reason.CLOSE) for a, b in itertools.permutations(members, 2))
                continue
            if rule == "covers":
                specific = [n for n in self.plain if re.fullmatch(joined, self.concepts[n].label)]
                if not specific:
                    sys.exit(f"no label matches {joined}")
                yield from ((held, skills[label], Reason.NARROWER) for held in specific)
                continue
            asked, others = skills[label], [(groups if rule == "category" else skills)[name] for name in joined.split("|")]
            if rule == "implies":
                implied[asked].update(others)
            elif rule == "category":
                implied[asked].update(n for n, c in enumerate(self.concepts) if not set(others).isdisjoint(c.broader))
            else:
                yield from ((a, b, Reason[rule.upper()]) for a, b in itertools.permutations([asked, *others], 2))
        for asked, direct in implied.items():
            queue = list(direct)
            for held in queue:
                queue.extend(implied.get(held, set()).difference(queue))
                yield held, asked, Reason.TOOL


def strongest(pairs: list[Pair]) -> dict[tuple[int, int], Reason]:
    """The best reason for each pair. Entries for the same thing share their relations."""
    same: dict[int, set[int]] = collections.defaultdict(set)
    for held, asked, reason in pairs:
        if reason == Reason.SAME:
            same[held].add(asked)
    best: dict[tuple[int, int], Reason] = {}
    for held, asked, reason in pairs:
        for a, b in itertools.product({held} | same[held], {asked} | same[asked]):
            if a != b:
                best[a, b] = min(reason, best.get((a, b), reason))
    return best


def main() -> None:
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    concepts, cache = read_concepts(sys.argv[1]), Path(sys.argv[2])
    cache.mkdir(parents=True, exist_ok=True)
    rules = Rules(concepts, cache)
    best = strongest([*rules.labelled(), *rules.hierarchy(), *rules.containment(), *rules.similarity(), *rules.occupations()])
    order = sorted(range(len(concepts)), key=lambda n: (concepts[n].kind == "o", concepts[n].uri))
    position = {number: at for at, number in enumerate(order)}
    columns: list[list[list[int]]] = [[[] for _ in Reason] for _ in concepts]
    with open(cache / "pairs.tsv", "w", encoding="utf-8") as listing:
        for (held, asked), reason in sorted(best.items()):
            columns[position[asked]][reason].append(position[held])
            print(concepts[held].label, concepts[asked].label, reason.name, concepts[asked].kind, sep="\t", file=listing)
    write("related.tsv.gz", ["\t".join(map(deltas, row)).rstrip("\t") for row in columns])
    print(len(best), "pairs:", dict(collections.Counter(reason.name for reason in best.values())), file=sys.stderr)


if __name__ == "__main__":
    main()
