"""Loads a packed sweep in pandas, and prints one metric by the swept values.

python3 results.py losses.zip discoverable_p50_s
"""

import json
import sys
import zipfile

import pandas as pd

path, metric = sys.argv[1:]
with zipfile.ZipFile(path) as pack:
    keys = json.load(pack.open("manifest.json"))["keys"]
    runs = pd.read_csv(pack.open("runs.csv"))
    searches = pd.concat(pd.read_csv(pack.open(f"{run}/queries.csv")).assign(folder=run) for run in runs["folder"])

print(runs.groupby(keys, sort=False)[metric].agg(["mean", "std", "count"]))
print(searches.merge(runs, on="folder").groupby(keys, sort=False)["latency_ms"].quantile(0.95))
