#!/usr/bin/env python3
"""The CPU time of a training plan, from a staff export and a catalogue to the report. All firms and courses are samples.

    KNACK=target/release/knack benches/training.py [--staff 5000] [--courses 200] [--seed 1] [SHAPE...]
"""

import argparse
import csv
import json
import os
import random
import resource
import subprocess
import tempfile
from typing import Any

OCCUPATIONS = """accountant,cook,welder,electrician,warehouse worker,software developer,data analyst,baker,plumber,carpenter,
receptionist,pharmacist,sales assistant,marketing manager,human resources manager,bus driver,security guard,
database administrator,project manager,healthcare assistant""".replace("\n", "").split(",")

# jobs, skills of a job, the chance to lack one, the share of prices per group, and of those the share without a size,
# the share of courses with a prerequisite, and the planned work
SHAPES = {
    "per-person": (20, 8, 0.3, 0.0, 0.0, 0.1, None),
    "mixed": (20, 8, 0.3, 0.3, 0.3, 0.1, None),
    "per-group": (20, 8, 0.3, 1.0, 0.0, 0.0, None),
    "flat-fees": (10, 10, 0.3, 0.7, 1.0, 0.0, None),
    "overlapping": (3, 16, 0.45, 0.4, 0.2, 0.2, None),
    "planned-skills": (20, 8, 0.3, 0.3, 0.3, 0.1, "skills"),
    "planned-jobs": (10, 10, 0.4, 0.3, 0.3, 0.1, "jobs"),
}

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--staff", type=int, default=5000)
parser.add_argument("--courses", type=int, default=200)
parser.add_argument("--seed", type=int, default=1)
parser.add_argument("shapes", nargs="*", default=list(SHAPES))
args = parser.parse_args()
program = os.path.abspath(os.environ.get("KNACK", "target/release/knack"))


def knack(*words: str) -> dict[str, Any]:
    return dict(json.loads(subprocess.run([program, "--json", *words], check=True, capture_output=True).stdout))


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def skills_of(occupation: str) -> list[str]:
    job = knack("job", "new", "--occupation", occupation)
    names = [need["label"] for need in job["must"] + job["nice"] if "/occupation/" not in need["skill"]]
    return [name for name in names if not set(name) & set(",;()")]


def write(name: str, headings: list[str], rows: list[list[str]]) -> None:
    with open(name, "w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows([headings, *rows])


def course(number: int, skills: list[str], groups: float, flat: float, asking: float, draw: random.Random) -> list[str]:
    taught = draw.sample(skills, min(len(skills), draw.choice([1, 1, 2, 2, 3])))
    price, per, size = sum(draw.randint(80, 400) for _ in taught), "person", 0
    if draw.random() < groups:
        size = 0 if draw.random() < flat else draw.randint(6, 24)
        price, per = round(price * (size or draw.randint(10, 120)) * draw.uniform(0.5, 0.95)), "group"
    asks = draw.choice(skills) if draw.random() < asking else ""
    return [f"{taught[0]} {number}", "; ".join(taught), asks, f"{price} GBP per {per}", str(size or ""), "2"]


def measure(shape: str, known: dict[str, list[str]]) -> None:
    count, width, lacking, groups, flat, asking, planned = SHAPES[shape]
    draw = random.Random(f"{shape} {args.seed}")
    jobs = [(title, known[title][:width]) for title in draw.sample(OCCUPATIONS, count)]
    people = []
    for number in range(args.staff):
        title, skills = draw.choice(jobs)
        held = [f"{skill} ({'Basic' if draw.random() < lacking else 'Advanced'})" for skill in skills]
        people.append([f"E{number}", f"Unit {number % 40}", title, "; ".join(held)])
    write("staff.csv", ["Employee ID", "Department", "Job Title", "Skills"], people)
    courses = [course(number, jobs[number % count][1], groups, flat, asking, draw) for number in range(args.courses)]
    write("courses.csv", ["Title", "Skills", "Prerequisites", "Price", "Group size", "Days"], courses)
    work = {None: [], "jobs": [title for title, _ in jobs[:3]], "skills": jobs[0][1][:4] + jobs[1][1][:4]}[planned]
    wants = [word for name in work for word in ["--want", f"{name}={args.staff // 5}"]]
    before = cpu_seconds()
    plan = knack("workforce", "whatif", "staff.csv", "--offers", "courses.csv", *wants)
    places = sum(one["places"] for one in plan["courses"])
    print(f"| {shape} | {places:,} | {plan['cost']['amount'] // 100:,} | {plan['optimality']} | {cpu_seconds() - before:.1f} s |")


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    os.environ["KNACK_HOME"] = os.path.join(folder, "home")
    known = {title: skills_of(title) for title in OCCUPATIONS}
    print("| shape | places | cost in GBP | optimality | CPU time |\n|---|---|---|---|---|")
    for shape in args.shapes:
        measure(shape, known)
