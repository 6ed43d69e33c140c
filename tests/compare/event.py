#!/usr/bin/env python3
"""Measures pools, queues and the door in default stores of this checkout. It needs wrk.

    event.py crowd [COUNT]    at least COUNT checkouts (default: 200,000) wait for an opening
    event.py pools            the rate of checkouts in pools, beside products without a pool
    event.py door [TICKETS]   scans beside confirms and buyers (default: 1,000,000; at least 4,000)
    event.py against DIR      purchases, checkouts and an order's bytes, beside the build in DIR

Comparisons run in alternating rounds after a warm-up. Every second round reverses the order.
"""

import concurrent.futures
import datetime
import json
import math
import pathlib
import random
import sys
import tempfile
import threading
import time
import urllib.request
import uuid
from collections.abc import Callable
from statistics import median
from typing import Any

import expiry
import usage
from load import HTTP, Measurement, wrk, wrk_list
from processes import CompareError, interrupt_once, progress, started, wait_until
from store import PLENTY, PRODUCTS, Store

SEATS = 1_000
CONNECTIONS = 64
ROUNDS = 10
SECONDS = 3
WARM_UP_SECONDS = 15
IDLE_SECONDS = 10
MEASURED_ORDERS = 200_000
TICKETS_PER_ORDER = 4
DOOR_RUNS = 5
DOORS = 8
RUSH_CONNECTIONS = 500
RUSH_SECONDS = 10


def call(store: Store, path: str, body: object = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    request = urllib.request.Request(store.front_end + path, data, headers)
    with HTTP.open(request, timeout=30) as response:
        return json.load(response)["data"]


def change(store: Store, *changes: dict[str, object]) -> None:
    for first in range(0, len(changes), 100):
        call(store, "/product-changes", {"user": "event.py", "changes": changes[first:first + 100]})


def product(name: str, pool: str | None = None, seats: int = 1) -> dict[str, object]:
    return {"action": "add", "name": name, "price": 10, "quantity": PLENTY, "restock": "never",
            **({"uses": [{"name": pool, "quantity": seats}]} if pool else {})}


def positions(store: Store) -> dict[str, int]:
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
            wait_until("the last turn", lambda: call(store, "/pools/Hall")["reserved"] == SEATS)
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
        change(store, {"action": "add-pool", "name": "Hall", "quantity": SEATS, "limit": 6,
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
        before = positions(store)
        if sorted(before.values()) != list(range(len(before))):
            raise CompareError("the positions have gaps or repetitions")
        without = cores(store)
        change(store, {"action": "restock", "name": "Hall", "quantity": 1})
        print(f"cores in use: {without:.2f} without a free unit, "
              f"{cores(store):.2f} with one that fits nobody")
        store.toyctl("down")
        began = time.monotonic()
        store.up("--wait-timeout=300")
        print(f"up: {time.monotonic() - began:.0f} s")
        if positions(store) != before:
            raise CompareError("the positions have changed")
        print(f"all {len(before):,} positions are as before")


def compare(loads: dict[str, Callable[[int], Any]], ratios: list[tuple[str, str]],
            rounds: int = ROUNDS) -> None:
    """Measures in rounds, every second one in reverse, and prints the ratios within a round."""
    rates: dict[str, list[float]] = {name: [] for name in loads}
    for load in loads.values():
        load(WARM_UP_SECONDS)
    for number in range(rounds):
        progress(f"round {number + 1} of {rounds}")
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


def baskets(store: Store, name: str, count: int, confirm: bool) -> list[str]:
    """Makes checkouts. Returns the codes of their tickets if they are confirmed, else their ids."""
    def buy(client: int) -> list[str]:
        own, found = expiry.connect(store.front_end), []
        for _ in range(client, count, CONNECTIONS):
            made = expiry.call(own, "/checkouts", {
                "lines": [{"name": name, "quantity": TICKETS_PER_ORDER}],
                "customer": str(uuid.uuid4()), "expires_in": 86_400, "confirm": confirm})["id"]
            found += ([ticket["code"] for ticket in expiry.call(own, f"/checkouts/{made}/tickets")]
                      if confirm else [made])
        own.close()
        return found

    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as clients:
        return [each for found in clients.map(buy, range(CONNECTIONS)) for each in found]


def scan_times(store: Store, scans: list[str], end: float) -> list[float]:
    """Scans at one door, with pauses. A scan that fails counts as endless."""
    own, times = expiry.connect(store.front_end), []
    for body in scans:
        began = time.monotonic()
        if began > end:
            break
        own.request("POST", "/admissions", body.encode(),
                    {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())})
        with own.getresponse() as response:
            response.read()
            times.append(time.monotonic() - began if response.status == 200 else math.inf)
        time.sleep(0.05)
    own.close()
    return times


def rush(store: Store, scans: list[str]) -> float:
    """Returns the p99 of these scans, in seconds, while many connections buy for another event."""
    usage.rest()
    with concurrent.futures.ThreadPoolExecutor(DOORS + 1) as threads:
        buying = threads.submit(wrk, store.front_end, RUSH_CONNECTIONS, RUSH_SECONDS,
                                ("checkout", "Other seat"))
        time.sleep(2)  # wrk connects, and its rush gets under way
        end = time.monotonic() + RUSH_SECONDS - 1
        doors = [threads.submit(scan_times, store, scans[at::DOORS], end) for at in range(DOORS)]
        times = sorted(seconds for each in doors for seconds in each.result())
        bought = buying.result()
    p99 = times[math.ceil(0.99 * len(times)) - 1]
    progress(f"p99 of {len(times):,} scans: {p99:.3f} s; failed scans: {times.count(math.inf)}; "
             f"{bought.per_second:,.0f} checkouts a second, {bought.failed:,} failed requests")
    return p99


def door(work: pathlib.Path, tickets: int = 1_000_000) -> None:
    """No code is scanned twice. The rates use up to a quarter of them, and the rushes another."""
    per_second = tickets // (4 * (WARM_UP_SECONDS + DOOR_RUNS * SECONDS))
    with started(Store(work)) as store:
        change(store, {"action": "add-pool", "name": "Hall", "quantity": PLENTY},
               {"action": "add-pool", "name": "Other hall", "quantity": PLENTY},
               product("Seat", "Hall"), product("Other seat", "Other hall"))
        progress(f"buying {tickets:,} tickets")
        scans = [json.dumps({"code": code, "at": "Hall"})
                 for code in baskets(store, "Seat", math.ceil(tickets / TICKETS_PER_ORDER), True)]
        random.shuffle(scans)

        def take(count: int) -> list[str]:
            return [scans.pop() for _ in range(count)]

        def post(lines: list[str], seconds: int) -> Measurement:
            (work / "requests").write_text("\n".join(lines), encoding="utf-8")
            usage.rest()
            return wrk_list(store.front_end, CONNECTIONS, seconds, work / "requests")

        def admit(seconds: int) -> Measurement:
            return post([f"/admissions {body}" for body in take(per_second * seconds)], seconds)

        def confirm(seconds: int) -> Measurement:
            reserved = baskets(store, "Other seat", per_second * seconds, False)
            return post([f"/checkouts/{each}/confirm " for each in reserved], seconds)

        compare({"admissions": admit, "confirms": confirm}, [("admissions", "confirms")], DOOR_RUNS)
        # The first rush is a warm-up.
        p99s = [rush(store, take(tickets // (4 * (DOOR_RUNS + 1))))
                for _ in range(DOOR_RUNS + 1)][1:]
        print(f"p99 of a scan beside {RUSH_CONNECTIONS} connections that buy: "
              f"{median(p99s):.3f} s ({min(p99s):.3f} to {max(p99s):.3f})")


def print_bytes(when: str, store: Store, other: Store) -> None:
    usage.rest()
    own, others = store.bytes_per_order(), other.bytes_per_order()
    print(f"bytes of an order {when}, store / other: {own / others:.2f}; "
          f"{own:.0f} and {others:.0f}")


def against(work: pathlib.Path, checkout: pathlib.Path, orders: int = MEASURED_ORDERS,
            rounds: int = ROUNDS) -> None:
    class OtherStore(Store):
        name = "other"
        launcher = checkout.resolve() / "bin" / "toyctl"

    with started(Store(work)) as store, started(OtherStore(work)) as other:
        store.fill(orders)
        other.fill(orders)
        print_bytes("after purchases", store, other)
        compare({f"{workload}, {each.name}": load_of(each, workload, PRODUCTS)
                 for workload in ("purchase", "checkout") for each in (store, other)},
                [(f"{workload}, store", f"{workload}, other")
                 for workload in ("purchase", "checkout")], rounds)
        print_bytes("with checkouts", store, other)


def main(arguments: list[str]) -> None:
    interrupt_once()
    with tempfile.TemporaryDirectory(prefix="event-") as directory:
        work = pathlib.Path(directory)
        match arguments:
            case ["crowd", *count] if len(count) <= 1 and all(word.isdecimal() for word in count):
                crowd(work, *map(int, count))
            case ["pools"]:
                pools(work)
            case ["door"]:
                door(work)
            case ["door", tickets] if tickets.isdecimal() and int(tickets) >= 4_000:
                door(work, int(tickets))
            case ["against", checkout] if pathlib.Path(checkout, "bin", "toyctl").exists():
                against(work, pathlib.Path(checkout))
            case _:
                sys.exit(__doc__)


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except (CompareError, OSError) as error:
        sys.exit(f"event.py: {error}")
