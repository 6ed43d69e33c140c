#!/usr/bin/env python3
"""Measures pools and queues in default stores of this checkout, which it starts. It needs wrk.

    event.py crowd [COUNT]    at least COUNT checkouts (default: 200,000) wait for an opening
    event.py pools            the rate of checkouts in pools, beside products without a pool
    event.py against DIR      purchases and checkouts without pools, beside the build in DIR

docs/internals/performance.md describes the method.
"""

import concurrent.futures
import datetime
import json
import pathlib
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable
from statistics import median
from typing import Any

import usage
from load import HTTP, wrk
from processes import CompareError, interrupt_once, progress, started, wait_until
from store import PLENTY, PRODUCTS, Store

PLACES = 1_000
CONNECTIONS = 64
ROUNDS = 10
SECONDS = 3
WARM_UP_SECONDS = 15
IDLE_SECONDS = 10


def call(store: Store, path: str, body: object = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(store.front_end + path, data,
                                     {"Content-Type": "application/json"})
    with HTTP.open(request, timeout=30) as response:
        return json.load(response)["data"]


def change(store: Store, *changes: dict[str, object]) -> None:
    for first in range(0, len(changes), 100):
        call(store, "/product-changes", {"user": "event.py", "changes": changes[first:first + 100]})


def product(name: str, pool: str | None = None, places: int = 1) -> dict[str, object]:
    return {"action": "add", "name": name, "price": 10, "quantity": PLENTY, "restock": "never",
            **({"uses": [{"name": pool, "quantity": places}]} if pool else {})}


def places(store: Store) -> dict[str, int]:
    """Returns the number of checkouts before each waiting one."""
    found: dict[str, int] = {}
    after = ""
    while page := call(store, "/checkouts?state=waiting&limit=1000" + after):
        found.update((checkout["id"], checkout["ahead"]) for checkout in page)
        after = "&after=" + page[-1]["id"]
    return found


def slowest_purchase(store: Store, stop: threading.Event) -> float:
    """Buys a product without a pool in both ways, until it is told to stop."""
    line = {"name": PRODUCTS[0], "quantity": 1}
    slowest = 0.0
    while not stop.wait(0.02):
        for path, body in (("/orders", line), ("/checkouts", {"lines": [line], "confirm": True})):
            began = time.monotonic()
            call(store, path, body)
            slowest = max(slowest, time.monotonic() - began)
    return slowest


def opening(store: Store) -> None:
    opens = time.time() + 5
    text = datetime.datetime.fromtimestamp(opens, datetime.timezone.utc).isoformat()
    change(store, {"action": "set", "name": "Hall", "opens_at": text})
    stop = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        slowest = threads.submit(slowest_purchase, store, stop)
        try:
            time.sleep(max(0, opens - time.time()))
            wait_until("the first turn", lambda: call(store, "/pools/Hall")["reserved"] > 0)
            print(f"the first turn: {time.time() - opens:.1f} s after the opening")
            wait_until("the last turn", lambda: call(store, "/pools/Hall")["reserved"] == PLACES)
            print(f"the last turn: {time.time() - opens:.1f} s after the opening")
            time.sleep(2)
        finally:
            stop.set()
        print(f"the slowest other purchase meanwhile: {slowest.result():.2f} s")


def cores(store: Store) -> float:
    before = usage.cpu_seconds(store.pids())
    time.sleep(IDLE_SECONDS)
    return float(usage.cpu_seconds(store.pids()) - before) / IDLE_SECONDS


def crowd(work: pathlib.Path, count: int = 200_000) -> None:
    with started(Store(work)) as store:
        change(store, {"action": "add-pool", "name": "Hall", "quantity": PLACES, "limit": 6,
                       "queue": True, "opens_at": "9999-01-01T00:00:00Z"},
               product("Pair", "Hall", 2), product("Family", "Hall", 4),
               product("Group", "Hall", 6))
        began, entered = time.monotonic(), 0
        while entered < count:
            done = wrk(store.front_end, 4 * CONNECTIONS, 5, ("wait", "Pair", "Family", "Group"))
            if done.failed:
                raise CompareError(f"{done.failed} checkouts failed after {entered + done.done:,}")
            entered += done.done
        print(f"{entered:,} checkouts have entered in {time.monotonic() - began:.0f} s")
        opening(store)
        before = places(store)
        if sorted(before.values()) != list(range(len(before))):
            raise CompareError("the places have gaps or repetitions")
        without = cores(store)
        change(store, {"action": "restock", "name": "Hall", "quantity": 1})
        print(f"cores in use: {without:.2f} without a free unit, "
              f"{cores(store):.2f} with one that fits nobody")
        store.toyctl("down")
        began = time.monotonic()
        store.up("--wait-timeout=300")
        print(f"up: {time.monotonic() - began:.0f} s")
        if places(store) != before:
            raise CompareError("the places have changed")
        print(f"all {len(before):,} places are as before")


def compare(loads: dict[str, Callable[[int], Any]], ratios: list[tuple[str, str]]) -> None:
    """Measures in rounds, every second one in reverse, and prints the ratios within a round."""
    rates: dict[str, list[float]] = {name: [] for name in loads}
    for load in loads.values():
        load(WARM_UP_SECONDS)
    for number in range(ROUNDS):
        progress(f"round {number + 1} of {ROUNDS}")
        for name in list(loads)[::1 if number % 2 == 0 else -1]:
            usage.rest()
            measured = loads[name](SECONDS)
            if measured.failed:
                raise CompareError(f"{name}: {measured.failed} requests failed")
            rates[name].append(measured.per_second)
    for one, other in ratios:
        found = [a / b for a, b in zip(rates[one], rates[other])]
        print(f"{one} / {other}: {median(found):.2f} ({min(found):.2f} to {max(found):.2f}); "
              f"{median(rates[one]):,.0f} and {median(rates[other]):,.0f} a second")


def load_of(store: Store, workload: str, names: tuple[str, ...]) -> Callable[[int], Any]:
    return lambda seconds: wrk(store.front_end, CONNECTIONS, seconds, (workload, *names))


def pools(work: pathlib.Path) -> None:
    with started(Store(work)) as store:
        loads = {}
        for count, kind in ((3, "queue"), (3, "plain"), (3, "pool"), (1000, "plain"),
                            (1000, "pool")):
            group = f"{kind}-{count}"
            names = tuple(f"{group}-{number}" for number in range(count))
            if kind != "plain":
                change(store, {"action": "add-pool", "name": group, "quantity": PLENTY,
                               "queue": kind == "queue"})
            change(store, *(product(name, None if kind == "plain" else group) for name in names))
            loads[group] = load_of(store, "checkout", names)
        compare(loads, [("pool-3", "plain-3"), ("pool-1000", "plain-1000"), ("queue-3", "plain-3")])


def against(work: pathlib.Path, checkout: pathlib.Path) -> None:
    class OtherStore(Store):
        name = "other"
        launcher = checkout.resolve() / "bin" / "toyctl"

    with started(Store(work)) as store, started(OtherStore(work)) as other:
        compare({f"{workload}, {each.name}": load_of(each, workload, PRODUCTS)
                 for workload in ("purchase", "checkout") for each in (store, other)},
                [(f"{workload}, store", f"{workload}, other")
                 for workload in ("purchase", "checkout")])


def main(arguments: list[str]) -> None:
    interrupt_once()
    with tempfile.TemporaryDirectory(prefix="event-") as directory:
        work = pathlib.Path(directory)
        match arguments:
            case ["crowd", *count] if len(count) <= 1 and all(word.isdecimal() for word in count):
                crowd(work, *map(int, count))
            case ["pools"]:
                pools(work)
            case ["against", checkout] if pathlib.Path(checkout, "bin", "toyctl").exists():
                against(work, pathlib.Path(checkout))
            case _:
                sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except (CompareError, OSError) as error:
        sys.exit(f"event.py: {error}")
