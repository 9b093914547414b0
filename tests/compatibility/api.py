#!/usr/bin/env python3
"""Lists the public API of the libraries from rustdoc's JSON, and compares it with the golden files in `api/`.

    api.py FOLDER                   FOLDER has the JSON of every crate; `.ci/run docs` writes it
    KNACK_BLESS=1 api.py FOLDER     rewrites the golden files
    api.py FOLDER --paths           prints the lines that a release adds to `paths.in`

Unlike cargo-semver-checks and cargo-public-api, it follows re-exports into other crates. It also fails when a public
signature names a type of a private crate that `knackmesh` does not export, or an exported item has no documentation.
"""

import difflib
import json
import os
import re
import sys
import textwrap
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

LIBRARIES = ["knackmesh", "knackmesh_protocol", "knackmesh_simulations"]
# The crates whose modules `knackmesh_protocol` re-exports.
PROTOCOL_PARTS = ["knackmesh_base", "knackmesh_credentials", "knackmesh_text"]
HERE = Path(__file__).parent
Json = dict[str, Any]
# Signatures of 0.3.0 name these types, which never had a public path.
UNNAMEABLE = {
    "knackmesh_lab::bench::network::hostile::Turned",
    "knackmesh_lab::bench::network::people::Person",
    "knackmesh_lab::bench::network::people::Skills",
    "knackmesh_lab::sim::plots::Chart",
}


@dataclass
class Entry:
    """An item under one of its public paths."""

    path: str
    definition: str
    heading: str
    members: list[str] = field(default_factory=list)
    # The variants, constants and methods that `<Type>::name` reaches without type arguments.
    nameable: list[str] = field(default_factory=list)


def variant(value: Json | str) -> tuple[str, Any]:
    """The name and content of a serialized Rust enum."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


class Crate:
    """The JSON of one crate, and the text of its types."""

    def __init__(self, file: Path) -> None:
        self.json: Json = json.loads(file.read_text())
        self.by_definition = {
            (self.definition(int(key)), row["kind"]): int(key) for key, row in self.json["paths"].items() if row["crate_id"] == 0
        }
        self.named_types: set[str] = set()
        self.undocumented: set[str] = set()

    def item(self, key: int) -> Json | None:
        found: Json | None = self.json["index"].get(str(key))
        return found

    def items(self, keys: list[int | None]) -> list[Json]:
        return [item for key in keys if key is not None and (item := self.item(key))]

    def definition(self, key: int) -> str:
        return "::".join(self.json["paths"].get(str(key), {}).get("path", []))

    def path(self, path: Json) -> str:
        self.named_types.add(self.definition(path["id"]))
        name: str = (self.definition(path["id"]) or path["path"]).rsplit("::")[-1]
        kind, args = variant(path["args"] or "none")
        if kind == "parenthesized":
            return f"{name}({self.types(args['inputs'])}){self.output(args['output'])}"
        if kind != "angle_bracketed":
            return name
        parts = [self.type(arg["type"]) for arg in args["args"] if "type" in arg]
        bound = [(one["name"], one["binding"].get("equality", {}).get("type")) for one in args["constraints"]]
        parts += [f"{key} = {self.type(value)}" for key, value in bound if value]
        return f"{name}<{', '.join(parts)}>" if parts else name

    def bounds(self, bounds: list[Json]) -> str:
        return " + ".join(self.path(bound["trait_bound"]["trait"]) for bound in bounds if "trait_bound" in bound)

    def types(self, types: list[Json]) -> str:
        return ", ".join(map(self.type, types))

    def output(self, output: Json | None) -> str:
        return f" -> {self.type(output)}" if output else ""

    def type(self, value: Json) -> str:
        kind, inner = variant(value)
        match kind:
            case "resolved_path":
                return self.path(inner)
            case "generic" | "primitive":
                return str(inner)
            case "borrowed_ref":
                return f"&{'mut ' * inner['is_mutable']}{self.type(inner['type'])}"
            case "tuple":
                return f"({self.types(inner)})"
            case "slice":
                return f"[{self.type(inner)}]"
            case "array":
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "impl_trait":
                return f"impl {self.bounds(inner)}"
            case "dyn_trait":
                return "dyn " + " + ".join(self.path(one["trait"]) for one in inner["traits"])
            case "function_pointer":
                return f"fn{self.signature(inner['sig'])}"
            case "qualified_path":
                return f"{self.type(inner['self_type'])}::{inner['name']}"
        raise SystemExit(f"a type of the kind `{kind}` is not supported")

    def signature(self, signature: Json) -> str:
        return f"({self.types([kind for _, kind in signature['inputs']])}){self.output(signature['output'])}"

    def declaration(self, item: Json) -> str:
        """A function, constant, field or variant, without its documentation."""
        kind, inner = variant(item["inner"])
        name = item["name"]
        if not item["docs"] and not name.isdigit():
            self.undocumented.add(f"{item['span']['filename']}:{item['span']['begin'][0]}: `{name}`")
        match kind:
            case "function":
                qualifiers = "const " * inner["header"]["is_const"] + "async " * inner["header"]["is_async"]
                return f"{qualifiers}fn {name}{self.signature(inner['sig'])}"
            case "constant" | "assoc_const" | "static" | "type_alias":
                return f"{kind.removeprefix('assoc_').replace('constant', 'const')} {name}: {self.type(inner['type'])}"
            case "struct_field":
                return f"{name}: {self.type(inner)}"
            case "variant":
                fields = ", ".join(self.fields(inner["kind"]))
                return f"{name} {{ {fields} }}" if fields else str(name)
        return f"{kind} {name}"

    def fields(self, shape: Json | str) -> list[str]:
        kind, inner = variant(shape)
        keys = [] if inner is None else inner if kind == "tuple" else inner["fields"]
        return [self.declaration(item) for item in self.items(keys)]

    def entry(self, path: str, item: Json) -> Entry:
        kind, inner = variant(item["inner"])
        entry = Entry(path, self.definition(item["id"]), self.declaration(item))
        if kind not in ("struct", "enum", "trait"):
            return entry
        members = self.items(inner.get("variants", []) + inner.get("items", []))
        traits = []
        for block in (block["inner"]["impl"] for block in self.items(inner.get("impls", []))):
            if block["trait"] is None:
                members += self.items(block["items"])
            elif block["is_synthetic"] or block["blanket_impl"]:
                continue
            elif block["for"].get("resolved_path", {}).get("id") == item["id"]:
                traits.append(block["trait"]["path"].rsplit("::")[-1])
        entry.heading += " (non_exhaustive)" * ("non_exhaustive" in item["attrs"])
        entry.members = (self.fields(inner["kind"]) if kind == "struct" else []) + sorted(map(self.declaration, members))
        entry.members += ["impl " + ", ".join(sorted(set(traits) - {"StructuralPartialEq"}))] * bool(traits)
        if kind != "trait" and not is_generic(inner):
            entry.nameable = sorted(member["name"] for member in members if is_value(member))
        return entry


def is_generic(inner: Json) -> bool:
    return any("lifetime" not in parameter["kind"] for parameter in inner["generics"]["params"])


def is_value(member: Json) -> bool:
    kind, inner = variant(member["inner"])
    if kind == "variant":
        return variant(inner["kind"])[0] != "struct" and "non_exhaustive" not in member["attrs"]
    return kind != "function" or not is_generic(inner)


def entries(crates: dict[str, Crate], crate: Crate, module: Json, path: str) -> Iterator[Entry]:
    """Everything below a module, through re-exports."""
    for item in crate.items(module["inner"]["module"]["items"]):
        owner, name, use = crate, item["name"], item["inner"].get("use")
        if use:
            name, target = use["name"], crate.json["paths"].get(str(use["id"]))
            if target and target["crate_id"] != 0:
                definition, other = "::".join(target["path"]), target["path"][0]
                if other not in crates or other in LIBRARIES:
                    yield Entry(f"{path}::{name}", f"{path}::{name}", f"use {name} = {definition}")
                    continue
                owner = crates[other]
                item = owner.items([owner.by_definition[definition, target["kind"]]])[0]
            else:
                item = crate.items([use["id"]])[0]
        if use and use["is_glob"]:
            yield from entries(crates, owner, item, path)
        elif "module" in item["inner"]:
            yield Entry(f"{path}::{name}", f"{path}::{name}", f"mod {name}")
            yield from entries(crates, owner, item, f"{path}::{name}")
        else:
            yield owner.entry(f"{path}::{name}", item)


def listing(found: list[Entry]) -> str:
    """The items by module. An item with several paths has its members under the first."""
    lines, module = [], None
    first: dict[str, str] = {}
    for entry in found:
        parent, name = entry.path.rsplit("::", 1)
        if parent != module:
            lines.append(module := parent)
        if first.setdefault(entry.definition + entry.heading, entry.path) != entry.path:
            lines.append(f"  use {name} = {first[entry.definition + entry.heading]}")
        else:
            lines += [f"  {entry.heading}", *(f"    {member}" for member in entry.members)]
    return "\n".join(lines) + "\n"


def new_paths(found: list[Entry]) -> Iterator[str]:
    """The macro calls for what `paths.in` lacks."""
    calls = re.findall(r"(items|members)!\((\S+?)(?:<.*?>)? =>([^)]*)\)", (HERE / "paths.in").read_text())
    known = {(macro, owner, name) for macro, owner, names in calls for name in names.split()}
    wanted: dict[tuple[str, str], list[str]] = {}
    seen = set()
    for entry in found:
        parent, name = entry.path.rsplit("::", 1)
        wanted.setdefault(("items", parent), []).append(name)
        paths = [other.path for other in found if other.definition == entry.definition]
        if entry.definition not in seen:
            seen.add(entry.definition)
            wanted["members", entry.path] = [n for n in entry.nameable if all(("members", p, n) not in known for p in paths)]
    for (macro, owner), names in sorted(wanted.items()):
        if new := sorted({name for name in names if (macro, owner, name) not in known}):
            yield textwrap.fill(f"{macro}!({owner} => {' '.join(new)});", 120, subsequent_indent="    ")


def main() -> int:
    crates = {file.stem: Crate(file) for file in Path(sys.argv[1]).glob("knackmesh*.json")}
    faults: list[str] = []
    for library in LIBRARIES:
        crate = crates[library]
        found = entries(crates, crate, crate.items([crate.json["root"]])[0], library)
        ordered = sorted(found, key=lambda entry: entry.path.rsplit("::", 1))
        if "--paths" in sys.argv:
            print(*new_paths(ordered), sep="\n")
            continue
        golden = HERE / "api" / f"{library}.txt"
        if os.environ.get("KNACK_BLESS"):
            golden.write_text(listing(ordered))
        old, new = golden.read_text().splitlines(), listing(ordered).splitlines()
        faults += difflib.unified_diff(old, new, f"api/{golden.name}", "the code", lineterm="")
        if library == "knackmesh":
            private = {name for name in crates if name not in LIBRARIES + PROTOCOL_PARTS}
            named = {name for one in crates.values() for name in one.named_types if name.split("::")[0] in private}
            missing = sorted(named - UNNAMEABLE - {entry.definition for entry in ordered})
            faults += [f"a public signature names `{name}`, which src/facade/ does not export" for name in missing]
            faults += sorted(f"{place} has no documentation" for one in crates.values() for place in one.undocumented)
    if faults:
        print(*faults, "If the change is meant, run KNACK_BLESS=1 .ci/run docs. Never remove a released item.", sep="\n")
    return bool(faults)


if __name__ == "__main__":
    sys.exit(main())
