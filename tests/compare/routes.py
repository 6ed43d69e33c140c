#!/usr/bin/env python3
"""Measures the public routes of a filled store under 64 connections, in one or two built checkouts.

    routes.py run OLD [NEW]        starts a store of each checkout, measures, and stops them
    routes.py fill CHECKOUT DIR    only fills a store, for --filled
    routes.py start CHECKOUT DIR   starts a store in a new directory, and leaves it running
    routes.py measure DIR [DIR]    measures stores that `start` has started
    routes.py stop DIR...          stops such stores, and leaves their directories

The first checkout fills one store, and each store begins as a copy of it. With 200,000 orders, it
has 2,000 products in pools, 4,000 confirmed checkouts with tickets, and 4,000 that wait in a queue.
Train both checkouts or neither. The script needs wrk, and for the feed Java, Node.js and npm.

Two stores take turns, and the idle one is paused. In its turn, a store runs each workload once.
Every second pair of turns reverses the order. The table has medians, and its ratio is the median of
the pairs' ratios. The reads of the whole store come first, while both stores have the same orders.

A run begins with a second that is not timed, for the TLS handshakes. Its reads choose among up to
10,000 paths, except `cached`. `failed` counts all errors and timeouts, also those of the warm-up.

--others adds a table of all other routes, which run once each in the last store. A write that
succeeds only once ends when its 4,000 checkouts are used up. A stream is opened once on each
connection, and timed until its first event.

Exit codes: 0: every answer was a success. 1: one was not, or a store failed. 2: an argument is
wrong. 130: interrupted. After a failure or an interruption, the table has the results until then.
"""

import argparse
import collections
import contextlib
import dataclasses
import pathlib
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from statistics import median

import usage
from filled import KINDS, Facts, FilledStore
from load import Measurement, with_usage
from processes import CompareError, interrupt_once, paused, progress, send
from route_loads import CROWD, OTHERS, WHOLE, LoadedStore, seconds_of_whole

CONNECTIONS = 64
# A store that uses less has finished the requests that wrk has abandoned.
IDLE_CORES = 0.6
IDLE_STEP_S = 0.25
IDLE_LIMIT_S = 15


@dataclasses.dataclass
class Series:
    """What one store has shown in one workload."""

    # Requests in a second, or the seconds of a read of the whole store.
    figures: list[float] = dataclasses.field(default_factory=list)
    cpu_us: list[float] = dataclasses.field(default_factory=list)
    failed: int = 0


def fill(checkout: pathlib.Path, directory: pathlib.Path, plan: argparse.Namespace) -> None:
    directory.mkdir(parents=True)
    store, began = FilledStore(directory, Facts(plan.kind, str(checkout))), time.monotonic()
    try:
        store.start()
        store.fill(plan.orders)
    finally:
        store.stop()
    shutil.rmtree(store.data / "logs")
    progress(f"filled with {store.facts.orders:,} orders in {time.monotonic() - began:.0f} s")


def filled(checkout: pathlib.Path, work: pathlib.Path, plan: argparse.Namespace) -> FilledStore:
    directory = plan.filled or work / "filled"
    if not directory.exists():
        fill(checkout, directory, plan)
    facts = Facts.read(directory)
    if not facts.orders:
        raise CompareError(f"the filling of {directory} did not end; delete it")
    if facts.kind != plan.kind:
        raise CompareError(f"{directory} has a store of the kind {facts.kind}; give that --kind")
    return FilledStore(directory, facts)


def start(original: FilledStore, checkout: pathlib.Path, directory: pathlib.Path) -> LoadedStore:
    shutil.copytree(original.directory, directory)
    store = LoadedStore(directory, dataclasses.replace(original.facts, checkout=str(checkout)))
    began = time.monotonic()
    try:
        store.start()
        seconds = time.monotonic() - began
        print(f"{checkout}: first start with {store.facts.orders:,} orders in {seconds:.1f} s")
        store.pids()  # A paused store could not tell them.
    except BaseException:
        store.stop()
        raise
    return store


def turns(stores: int, pairs: int) -> list[int]:
    return [store for pair in range(pairs) for store in range(stores)[:: -1 if pair % 2 else 1]]


def alone(stores: Sequence[LoadedStore], order: list[int]) -> Iterator[int]:
    """Yields the number of each store in turn, while only that store runs."""
    for before, number in zip([None, *order], order):
        if number != before:
            send([store for store in stores if store is not stores[number]], signal.SIGSTOP)
            send([stores[number]], signal.SIGCONT)
            stores[number].await_usual_leaders()
        yield number


def table(results: dict[str, list[Series]], names: list[str]) -> str:
    def shown(values: list[float], form: str) -> str:
        return form.format(median(values)) if values else ""

    def speed_up(workload: str, old: Series, new: Series) -> str:
        above, below = (old, new) if workload in WHOLE else (new, old)
        if 0 in above.figures + below.figures:
            return "a run had no success"
        ratios = [one / other for one, other in zip(above.figures, below.figures)]
        return f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})" if ratios else ""

    ratio = ["times as fast"] if len(names) == 2 else []
    rows = [["workload", *names, *ratio, "CPU time of each, µs", "failed"]]
    rows.append(["---"] * len(rows[0]))
    for workload, series in results.items():
        form = "{:.2f} s" if workload in WHOLE else "{:,.0f}/s"
        rows.append([
            workload,
            *(shown(each.figures, form) for each in series),
            *([speed_up(workload, *series)] if ratio else []),
            "; ".join(shown(each.cpu_us, "{:,.0f}") for each in series if each.cpu_us),
            "; ".join(f"{each.failed:,}" for each in series),
        ])
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def measure_pairs(stores: Sequence[LoadedStore], plan: argparse.Namespace) -> int:
    """Prints the table of the chosen workloads, and returns the number of failed requests."""
    results: dict[str, list[Series]] = collections.defaultdict(lambda: [Series() for _ in stores])
    wholes = [workload for workload in plan.only if workload in WHOLE]
    loads = [workload for workload in plan.only if workload not in WHOLE]
    try:
        for number in alone(stores, turns(len(stores), plan.whole_pairs if wholes else 0)):
            for workload in wholes:
                seconds = seconds_of_whole(stores[number], workload)
                results[workload][number].figures.append(seconds)
                progress(f"store {number + 1}, {workload}: {seconds:.2f} s")
        for number in alone(stores, turns(len(stores), 1 if loads and plan.warm_up else 0)[::-1]):
            for workload in loads:
                run = stores[number].measure(workload, CONNECTIONS, plan.warm_up)
                results[workload][number].failed += run.failed
                progress(f"store {number + 1}, {workload}, warm-up: {run.per_second:,.0f}/s")
        for number in alone(stores, turns(len(stores), plan.pairs if loads else 0)):
            for workload in loads:
                run = with_usage(stores[number], workload, CONNECTIONS, plan.seconds)
                series = results[workload][number]
                series.figures.append(run.per_second)
                series.cpu_us += [run.cpu_us] if run.cpu_us else []
                series.failed += run.failed
                progress(f"store {number + 1}, {workload}: {run.per_second:,.0f}/s")
    finally:
        if results:
            print("\n" + table(results, [store.checkout.name for store in stores]), flush=True)
    return sum(each.failed for series in results.values() for each in series)


def await_idleness(store: LoadedStore) -> None:
    deadline = time.monotonic() + IDLE_LIMIT_S
    while time.monotonic() < deadline:
        before = usage.cpu_seconds(store.pids())
        time.sleep(IDLE_STEP_S)
        if usage.cpu_seconds(store.pids()) - before < IDLE_CORES * IDLE_STEP_S:
            return


def row(workload: str, run: Measurement) -> str:
    p50, p99 = (f"{ms:,.1f}" if ms else "" for ms in (run.p50, run.p99))
    return f"| `{workload}` | {run.per_second:,.0f} | {p50} | {p99} | {run.failed:,} |"


def measure_others(stores: Sequence[LoadedStore], plan: argparse.Namespace) -> int:
    """Prints the table of the other routes, and returns the number of failed requests."""
    failed = 0
    print("\n| route | a second | p50, ms | p99, ms | failed |\n|---|---|---|---|---|")
    for number in alone(stores, [len(stores) - 1]):
        for workload in OTHERS:
            if any(part in workload for part in plan.others or [""]):
                run = stores[number].measure(workload, CONNECTIONS, plan.seconds)
                print(row(workload, run), flush=True)
                failed += run.failed
                await_idleness(stores[number])
    return failed


def measure(stores: Sequence[LoadedStore], plan: argparse.Namespace) -> int:
    for store in stores:
        store.pids()  # A paused store could not tell them.
    try:
        failed = measure_pairs(stores, plan)
        return failed + (0 if plan.others is None else measure_others(stores, plan))
    finally:
        send(stores, signal.SIGCONT)


def execute(plan: argparse.Namespace, work: pathlib.Path) -> int:
    """Runs a command, and returns the number of failed requests."""
    paths = plan.paths
    if plan.command == "fill":
        fill(paths[0], paths[1], plan)
    elif plan.command == "start":
        store = start(filled(paths[0], work, plan), paths[0], paths[1])
        print(store.front_end, *(f"{node['node']}: pid {node['pid']}" for node in store.nodes()),
              sep="\n")
    elif plan.command == "stop":
        for path in paths:
            FilledStore(path, Facts.read(path)).stop()
    elif plan.command == "measure":
        return measure([LoadedStore(path, Facts.read(path)) for path in paths], plan)
    else:
        original = filled(paths[0], work, plan)
        stores: list[LoadedStore] = []
        with contextlib.ExitStack() as running:
            for number, checkout in enumerate(paths):
                with paused(list(stores)):
                    stores.append(start(original, checkout, work / str(number + 1)))
                    running.callback(stores[-1].stop)
            return measure(stores, plan)
    return 0


def parse(arguments: list[str]) -> argparse.Namespace:
    def path(text: str) -> pathlib.Path:
        return pathlib.Path(text).resolve()

    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    add = parser.add_argument
    add("command", choices=("run", "fill", "start", "measure", "stop"))
    add("paths", type=path, nargs="+", metavar="PATH")
    add("--kind", choices=KINDS, default=KINDS[0], help="ratis has TLS and three catalogs too")
    add("--filled", type=path, metavar="DIR", help="the filled store to copy; made if missing")
    add("--only", nargs="*", choices=WHOLE + CROWD, default=WHOLE + CROWD, metavar="WORKLOAD",
        help=f"none, or some of: {' '.join(WHOLE + CROWD)}")
    add("--others", nargs="*", metavar="TEXT", help="all other routes, or those with these texts")
    numbers = {
        "orders": (200_000, 1, "the least number of orders"),
        "pairs": (3, 0, "the turns of each store"),
        "whole-pairs": (1, 0, "the same for the export and the feed"),
        "seconds": (2, 1, "the timed seconds of a run"),
        "warm-up": (3, 0, "the seconds of each workload before the first pair"),
    }
    for name, (default, _, meaning) in numbers.items():
        add(f"--{name}", type=int, default=default, metavar="N", help=f"{meaning}; {default:,}")
    plan = parser.parse_args(arguments)
    for name, (_, least, _) in numbers.items():
        if getattr(plan, name.replace("-", "_")) < least:
            parser.error(f"--{name} must be at least {least}")
    if len(plan.paths) not in ((2,) if plan.command in ("fill", "start") else (1, 2)):
        parser.error(f"{plan.command} cannot take {len(plan.paths)} paths")
    for part in plan.others or ():
        if not any(part in workload for workload in OTHERS):
            parser.error(f"no other route contains '{part}'")
    return plan


def main(arguments: list[str]) -> int:
    plan = parse(arguments)
    interrupt_once()
    try:
        with tempfile.TemporaryDirectory(prefix="routes-") as work:
            return 1 if execute(plan, pathlib.Path(work)) else 0
    except (CompareError, OSError) as error:
        progress(f"routes.py: {error}")
        return 1
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
