#!/usr/bin/env python3
"""Measures the default store and etcd on a machine that other programs keep busy.

The neighbours are endless loops. Each run has these phases:
  writes  Each system starts alone and stays idle, which gives its idle cores. Then the neighbours
          start, and eight clients write, each on a new connection and with a pause of 0.2 s after
          each answer. They never repeat a request. A write of the store is a confirmed checkout.
  up      `toyctl up` of a new store on each engine, while the neighbours run.

Every second run reverses the order of the systems. The table shows the median of the runs, and the
worst one in parentheses. The script needs the Debian packages etcd-server and etcd-client.

Exit codes: 0: all runs ended. 1: a system failed. 2: an argument is wrong, or a program is missing.
130: interrupted. After a failure or an interruption, the table has the results until then.
"""

import argparse
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from typing import Any

import usage
from load import HTTP
from opening import UnusedStore
from peers import Etcd
from processes import CompareError, System, end, interrupt_once, progress, started, wait_until
from store import PRODUCTS, TOYCTL, Store

CLIENTS = 8
CLIENT_PAUSE_S = 0.2
REQUEST_LIMIT_S = 15
IDLE_MEASUREMENT_S = 15
# An election that the neighbours have caused can end after them.
AFTERMATH_S = 5
PHASES = ("writes", "up")
ENGINES = ("builtin", "ratis")
PER_ETCD = ("writes", "longest pause, s", "idle cores")
MORE_IS_BETTER = ("writes", "writes / etcd's")

Figures = dict[str, float]
# For each system, the figures of each run.
Runs = dict[str, list[Figures]]


@contextlib.contextmanager
def neighbours(count: int) -> Iterator[None]:
    """Runs endless loops, which also end if this script is killed."""
    loop = f"import os\nwhile os.getppid() == {os.getpid()}: pass"
    loops = []
    try:
        for _ in range(count):
            # Linux can share the cores between sessions, and each node has one of its own.
            loops.append(subprocess.Popen([sys.executable, "-Sc", loop], start_new_session=True))
        yield
    finally:
        end(loops)


def longest_pause(successes: list[float], began: float, due_end: float) -> float:
    times = [began, *sorted(successes), max([due_end, *successes])]
    return max(later - earlier for earlier, later in itertools.pairwise(times))


def write(port: int, path: str, body: object) -> bool:
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=REQUEST_LIMIT_S)
    with contextlib.closing(connection):
        try:
            connection.request("POST", path, json.dumps(body), headers)
            return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False


def writes(port: int, path: str, body: object, seconds: float) -> Figures:
    began = time.monotonic()
    due_end = began + seconds
    answers: list[tuple[bool, float]] = []

    def client() -> None:
        while time.monotonic() < due_end:
            answers.append((write(port, path, body), time.monotonic()))
            time.sleep(CLIENT_PAUSE_S)

    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as threads:
        try:
            for running in [threads.submit(client) for _ in range(CLIENTS)]:
                running.result()
        except KeyboardInterrupt:
            due_end = began
            raise
    successes = [at for succeeded, at in answers if succeeded]
    return {"writes": len(successes), "errors": len(answers) - len(successes),
            "longest pause, s": longest_pause(successes, began, due_end)}


def idle_cores(system: System, idle_s: int) -> float:
    pids = system.pids()
    time.sleep(idle_s)
    before, began = usage.cpu_seconds(pids), time.monotonic()
    time.sleep(min(idle_s, IDLE_MEASUREMENT_S))
    return (usage.cpu_seconds(pids) - before) / (time.monotonic() - began)


def read(url: str, body: bytes | None = None) -> Any:
    with HTTP.open(url, body, timeout=REQUEST_LIMIT_S) as response:
        return json.load(response)


def terms(store: Store) -> int:
    """Waits until each group has a term, and returns their sum."""
    found: list[int] = []

    def are_known() -> bool:
        groups = read(f"{store.front_end}/cluster")["data"]["groups"]
        found[:] = [group["term"] for group in groups]
        return all(found)

    wait_until(store.name, are_known)
    return sum(found)


def writes_of_store(store: Store, plan: argparse.Namespace) -> Figures:
    with started(store):
        cores = idle_cores(store, plan.idle)
        log = store.data / "logs" / "frontend.log"
        before, offset = terms(store), log.stat().st_size
        basket = {"lines": [{"name": PRODUCTS[0], "quantity": 1}], "confirm": True}
        with neighbours(plan.neighbours):
            figures = writes(store.port, "/checkouts", basket, plan.seconds)
        time.sleep(AFTERMATH_S)
        return {**figures, "elections": terms(store) - before,
                '"not ready"': log.read_bytes()[offset:].count(b"not ready"), "idle cores": cores}


def writes_of_etcd(etcd: Etcd, plan: argparse.Namespace) -> Figures:
    def term() -> int:
        return int(read(f"http://{etcd.leader}/v3/maintenance/status", b"{}")["raftTerm"])

    with started(etcd):
        # etcd has no compiler that must come to rest.
        cores, before = idle_cores(etcd, min(plan.idle, IDLE_MEASUREMENT_S)), term()
        port = int(str(etcd.leader).rpartition(":")[2])
        with neighbours(plan.neighbours):
            figures = writes(port, "/v3/kv/put", {"key": "YQ==", "value": "YQ=="}, plan.seconds)
        time.sleep(AFTERMATH_S)
        return {**figures, "elections": term() - before, "idle cores": cores}


def up_of_store(store: Store, engine: str, count: int) -> Figures:
    store.environment = {"TOYSTORE_REPLICATION_ENGINE": engine}
    store.prepare()
    failed = False
    try:
        with neighbours(count):
            began = time.monotonic()
            try:
                store.start()
            except CompareError as error:
                progress(str(error))
                failed = True
            return {f"up on {engine}, failed": failed,
                    f"up on {engine}, s": time.monotonic() - began}
    finally:
        store.stop()


def measure_run(plan: argparse.Namespace, number: int, runs: Runs) -> None:
    launchers = {"store": TOYCTL, **({"other": plan.against} if plan.against else {})}
    order = 1 if number % 2 == 0 else -1
    steps = [(name, "") for name in [*launchers, "etcd"][::order] if "writes" in plan.only]
    steps += [(name, engine) for engine in ENGINES for name in [*launchers][::order]
              if "up" in plan.only]
    for figures in runs.values():
        figures.append({})
    for name, engine in steps:
        with tempfile.TemporaryDirectory(prefix="busy-") as directory:
            work = pathlib.Path(directory)
            if name == "etcd":
                found = writes_of_etcd(Etcd(work), plan)
            else:
                store = UnusedStore(work)
                store.launcher = launchers[name]
                found = (up_of_store(store, engine, plan.neighbours) if engine
                         else writes_of_store(store, plan))
        runs[name][number].update(found)
        progress(f"run {number + 1}, {name}: "
                 + "; ".join(f"{figure} {shown(value)}" for figure, value in found.items()))


def shown(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def with_ratios(own: Figures, etcd: Figures) -> Figures:
    """Adds the ratios to etcd's figures of the same run."""
    return {**own, **{figure.removesuffix(", s") + " / etcd's": own[figure] / etcd[figure]
                      for figure in PER_ETCD if figure in own and etcd.get(figure)}}


def summary(figure: str, values: list[float]) -> str:
    if not values:
        return ""
    if figure.endswith("failed"):
        return f"{sum(values)} of {len(values)}"
    worst = min(values) if figure in MORE_IS_BETTER else max(values)
    return f"{shown(statistics.median(values))} ({shown(worst)})"


def table(runs: Runs) -> str:
    columns = {name: own if name == "etcd" else list(map(with_ratios, own, runs["etcd"]))
               for name, own in runs.items() if any(own)}
    figures = dict.fromkeys(figure for own in columns.values() for run in own for figure in run)
    rows = [["median (worst)", *columns], ["---"] * (len(columns) + 1)]
    rows += [[figure, *(summary(figure, [run[figure] for run in own if figure in run])
                        for own in columns.values())] for figure in figures]
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    def whole(text: str) -> int:
        if not text.isdecimal():
            raise argparse.ArgumentTypeError(f"'{text}' is no whole number; write digits only")
        return int(text)

    def positive(text: str) -> int:
        if whole(text) == 0:
            raise argparse.ArgumentTypeError("must be at least 1")
        return int(text)

    def launcher(text: str) -> pathlib.Path:
        path = pathlib.Path(text).resolve() / "bin" / "toyctl"
        if not path.is_file():
            raise argparse.ArgumentTypeError(f"{path} does not exist; name the root of a checkout")
        return path

    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--neighbours", type=whole, default=30, help="endless loops; default 30")
    parser.add_argument("--seconds", type=positive, default=40,
                        help="the time of the writes; default 40")
    parser.add_argument("--idle", type=positive, default=60,
                        help="seconds before the idle cores of a store are read; default 60")
    parser.add_argument("--runs", type=positive, default=5, help="default 5")
    parser.add_argument("--only", choices=PHASES, nargs=1, default=PHASES,
                        help="run only this phase")
    parser.add_argument("--against", type=launcher, metavar="DIR",
                        help='also measure the checkout in this directory, as "other"')
    plan = parser.parse_args(arguments)
    missing = [program for program in Etcd.programs if shutil.which(program) is None]
    if missing and "writes" in plan.only:
        parser.error(f"{' and '.join(missing)} not found; install etcd-server and etcd-client")
    return plan


def main(arguments: list[str]) -> int:
    plan = parse_arguments(arguments)
    interrupt_once()
    runs: Runs = {"store": [], "other": [], "etcd": []}
    try:
        for number in range(plan.runs):
            measure_run(plan, number, runs)
        return 0
    except (CompareError, OSError) as error:
        progress(f"busy.py: {error}")
        return 1
    except KeyboardInterrupt:
        return 130
    finally:
        print(f"Neighbours: {plan.neighbours}. Cores: {os.cpu_count()}.\n\n{table(runs)}")


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
