"""Compares design 04's models of retry libraries with the libraries themselves. See docs/testing.md.

A driver runs a library, or a model, against a fake dependency that follows a script. It reads a JSON list with one
script per client, `[[stall_from, stall_to], [[arrival, [reply, ...]], ...]]`, in milliseconds. A request's nth attempt
gets its nth reply: `[delay, ok]`, or `null` for no response. An attempt that is sent during the stall gets no response.
Attempts time out after 1 s. The driver prints a list per client, with `[succeeded, attempts]` for each request.
"""

import argparse
import functools
import importlib.metadata
import json
import math
import os
import random
import re
import shlex
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
RESULTS = ROOT / "data/retry-libraries.toml"
MODELS = ROOT / "solutions/04-retry-storm/libraries/step4_operate"
BUILD = ROOT / os.environ.get("CARGO_TARGET_DIR", "target") / "retry-libraries"

HEADER = """\
# Design 04's models of retry libraries, and the libraries themselves, against the same fake dependency.
# `success` is a percentage of requests, and `attempts` is per request. See docs/testing.md.
# `tests/retry-libraries/check.py --record` rewrites `results`, and the `version` of each library that it installs.
"""

REQUESTS_PER_SECOND = 40
RUN_MS = 30_000
MEAN_SERVICE_MS = 100
MAX_ATTEMPTS = 6
STALL = (10_000, 20_000)

# Each scenario's fault, and the periods in which its measured requests arrive.
SCENARIOS = [
    ({"failing": 0.2}, {"20% errors": (0, RUN_MS)}),
    ({"failing": 0.4}, {"40% errors": (0, RUN_MS)}),
    ({"failing": 0.9}, {"90% errors": (0, RUN_MS)}),
    ({"dead": 0.1}, {"one shard down": (0, RUN_MS)}),
    ({"lost": 0.05}, {"5% lost": (0, RUN_MS)}),
    ({"stall": STALL}, {"during a stall": STALL, "after a stall": (STALL[1], RUN_MS)}),
]

CARGO_RUN = ["cargo", "run", "--quiet", "--target-dir", BUILD, "--manifest-path"]

# Polly has no driver here, so its model is compared with the recorded results.
DRIVERS = {
    "aws_sdk_rust": [*CARGO_RUN, HERE / "aws/Cargo.toml", "--locked"],
    "botocore": [sys.executable, HERE / "botocore_driver.py"],
    "grpc": [sys.executable, HERE / "grpc_driver.py"],
}


def model_manifest(name):
    return f"""
[package]
name = "{name}"
edition = "2024"

[workspace]

[dependencies]
designs = {{ path = {json.dumps(str(ROOT / "crates/designs"))}, default-features = false, features = ["retry-storm"] }}
sim.path = {json.dumps(str(ROOT / "crates/sim"))}
serde_json = "1"

[profile.dev]
debug = false
package.{name}.opt-level = 1
"""


def script(seed, failing=0, dead=0, lost=0, stall=(0, 0)):
    # Of Python's random functions, only `random` is guaranteed to give the same numbers in every version.
    draw = random.Random(seed).random

    def exponential(mean):
        return -mean * math.log(1 - draw())

    def reply(is_shard_dead):
        if draw() < lost:
            return None
        if is_shard_dead or draw() < failing:
            return 1, False
        return 1 + round(exponential(MEAN_SERVICE_MS)), True

    requests, arrival = [], 0
    while (arrival := arrival + exponential(1000 / REQUESTS_PER_SECOND)) < RUN_MS:
        is_shard_dead = draw() < dead
        requests.append((int(arrival), [reply(is_shard_dead) for _ in range(MAX_ATTEMPTS)]))
    return stall, requests


@functools.cache
def workload(clients):
    """Returns each run's periods and script, and the drivers' input."""
    runs = [
        (periods, script(1000 * number + client, **fault))
        for number, (fault, periods) in enumerate(SCENARIOS)
        for client in range(clients)
    ]
    return runs, json.dumps([script for _, script in runs])


def measure(command, clients):
    """Runs a driver, and returns the requests, success rate and attempts per request in each period."""
    runs, scripts = workload(clients)
    output = subprocess.run(command, input=scripts, stdout=subprocess.PIPE, text=True, check=True, timeout=1800)
    measured = {}
    for (periods, (_, requests)), outcomes in zip(runs, json.loads(output.stdout), strict=True):
        for name, (start, end) in periods.items():
            pairs = zip(requests, outcomes, strict=True)
            measured.setdefault(name, []).extend(outcome for (at, _), outcome in pairs if start <= at < end)
    return {
        name: {
            "requests": len(outcomes),
            "success": round(100 * sum(ok for ok, _ in outcomes) / len(outcomes), 1),
            "attempts": round(sum(attempts for _, attempts in outcomes) / len(outcomes), 3),
        }
        for name, outcomes in measured.items()
    }


def measure_model(library, clients):
    source = (MODELS / f"{library['model']}.rs").read_text()
    for name, value in library.get("settings", {}).items():
        source, count = re.subn(rf"(?m)^(const {name}: \w+ = ).*;", rf"\g<1>{value};", source)
        if count != 1:
            sys.exit(f"{library['model']}.rs has no constant {name}")
    package = BUILD / f"model_{library['id']}"
    (package / "src").mkdir(parents=True, exist_ok=True)
    (package / "Cargo.toml").write_text(model_manifest(package.name))
    (package / "src/model.rs").write_text(source)
    shutil.copyfile(HERE / "model_driver.rs", package / "src/main.rs")
    shutil.copyfile(ROOT / "Cargo.lock", package / "Cargo.lock")
    return measure([*CARGO_RUN, package / "Cargo.toml"], clients)


def installed_version(package):
    crates = tomllib.loads((HERE / "aws/Cargo.lock").read_text())["package"]
    locked = [crate["version"] for crate in crates if crate["name"] == package]
    return locked[0] if locked else importlib.metadata.version(package)


def disagreements(real, model, tolerance):
    """Describes each figure that is outside its tolerance. The numbers of requests must be equal."""
    return [
        f"{name}, {figure}: the library has {real[name][figure]}, and the model has {value}"
        for name, figures in model.items()
        for figure, value in figures.items()
        if abs(value - real[name][figure]) > tolerance.get(figure, 0) + 1e-9
    ]


def recorded(library, side):
    return {row["scenario"]: {"requests": row["requests"], **row[side]} for row in library["results"]}


def rows(real, model):
    def figures(side):
        return {"success": side["success"], "attempts": side["attempts"]}

    return [
        {"scenario": name, "requests": real[name]["requests"], "real": figures(real[name]), "model": figures(modelled)}
        for name, modelled in model.items()
    ]


def to_toml(value):
    if isinstance(value, dict):
        return "{ " + ", ".join(f"{key} = {to_toml(item)}" for key, item in value.items()) + " }"
    if isinstance(value, list):
        return "[\n" + "".join(f"  {to_toml(item)},\n" for item in value) + "]"
    return json.dumps(value, ensure_ascii=False)


def record(library):
    data = tomllib.loads(RESULTS.read_text())
    text = f"{HEADER}\ntolerance = {to_toml(data['tolerance'])}\n"
    for entry in data["library"]:
        fields = library if entry["id"] == library["id"] else entry
        text += "\n[[library]]\n" + "".join(f"{key} = {to_toml(value)}\n" for key, value in fields.items())
    RESULTS.write_text(text)


def check(library, data, options):
    """Prints a library's results, and returns its problems."""
    clients, tolerance = library["clients"], data["tolerance"]
    driver = shlex.split(options.driver) if options.driver else DRIVERS.get(library["id"])
    version = installed_version(library["package"]) if library["id"] in DRIVERS else library["version"]
    model = measure_model(library, clients)
    real = measure(driver, clients) if driver else recorded(library, "real")
    print(f"{library['id']}: {library['package']} {version}{'' if driver else ', as recorded'}")
    for row in rows(real, model):
        print(" ", to_toml(row))
    problems = disagreements(real, model, tolerance)

    # The comparison must be able to fail.
    wrong = next(other for other in data["library"] if other["id"] == library["must_reject"])
    if rejections := disagreements(real, measure_model(wrong, clients), tolerance):
        print(f"  rejects the model for {wrong['id']}:", *rejections, sep="\n    ")
    else:
        problems.append(f"the model for {wrong['id']} also agrees with it, so the scenarios prove too little")

    if options.record and not problems:
        record(library | {"version": version, "results": rows(real, model)})
    elif not problems:
        is_current = version == library["version"] and model == recorded(library, "model")
        if not is_current or disagreements(recorded(library, "real"), model, tolerance):
            problems.append(f"{RESULTS.name} is out of date; run this again with --record")
    return [f"{library['id']}: {problem}" for problem in problems]


def main():
    data = tomllib.loads(RESULTS.read_text())
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=[library["id"] for library in data["library"]], help="check one library")
    parser.add_argument("--driver", metavar="COMMAND", help="run that library with your own driver")
    parser.add_argument("--record", action="store_true", help=f"write the results that agree to {RESULTS.name}")
    options = parser.parse_args()
    if options.driver and not options.only:
        parser.error("--driver needs --only")
    libraries = [library for library in data["library"] if options.only in (None, library["id"])]
    problems = [problem for library in libraries for problem in check(library, data, options)]
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
