#!/usr/bin/env bash
# The CPU time of a merger analysis (two builds and one whatif) for sample firms of several sizes.
#
#   KNACK=target/release/knack benches/workforce.sh [STAFF...]
set -euo pipefail
knack=$(realpath -- "${KNACK:-target/release/knack}")
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
cd "$folder"
export KNACK_HOME=$folder/home LC_ALL=C
"$knack" init >/dev/null 2>&1

# Six skills a person, and a department for every 50 people.
staff() {
    awk -v people="$1" -v seed="$2" 'BEGIN {
        srand(seed)
        jobs = split("Accountant,Cook,Welder,Electrician,Warehouse Operative,Software Developer", job, ",")
        split("Excel,IFRS,Payroll,HACCP,Food hygiene,First aid,Welding,Hydraulics,PLC,Wiring,Forklift,SAP,SQL,Python," \
            "Security,Power BI,Lean,Coaching,German,Reporting", skill, ",")
        split("Basic,Intermediate,Advanced,Expert", level, ",")
        print "Employee ID,Department,Job Title,Skill,Proficiency"
        for (p = 0; p < people; p++)
            for (s = 0; s < 6; s++)
                printf "E%d,Unit %d,%s,%s,%s\n", p, p / 50, job[p % jobs + 1],
                    skill[(2 * (p % jobs) + s + int(3 * rand())) % 20 + 1], level[int(4 * rand()) + 1]
    }'
}

analyse() {
    "$knack" workforce build --from a.csv --out a.json
    "$knack" workforce build --from b.csv --out b.json
    "$knack" workforce whatif a.json b.json --offers courses.csv
}

printf 'title,skills,cost,days\nFood safety,apply HACCP,180 GBP,3\nExcel,Microsoft Excel,90 GBP,1\n' >courses.csv
(($#)) || set -- 300 3000
TIMEFORMAT='%U %S'
for people; do
    staff "$people" 1 >a.csv
    staff "$people" 2 >b.csv
    for _ in 1 2 3; do
        { time analyse >/dev/null 2>&1; } 2>&1
    done | awk '{ print $1 + $2 }' | sort -n | sed -n "2s/^/$people /p"
done | awk 'NR == 1 { first = $2 } { printf "%6d staff a firm: %.2f s of CPU, %.1f times the first\n", $1, $2, $2 / first }'
