"""The phase that compares a large store with a small one."""

import concurrent.futures
import pathlib
import time

import usage
from load import with_usage
from processes import started
from report import GROWN, Results
from store import Store


class LargeStore(Store):
    name = "large"


def measure_growth(work: pathlib.Path, orders: int, rounds: int, seconds: int,
                   results: Results) -> None:
    """Fills one store with these orders, and another with ten times as many."""
    with started(Store(work)) as small, started(LargeStore(work)) as large:
        for store, wanted in ((large, 10 * orders), (small, orders)):
            store.fill(wanted)
            store.measure("purchase", 64, seconds)
            results.details[f"growth, {store.name}"] = (
                f"{store.orders():,} orders, {store.bytes_per_order():.0f} bytes for each, "
                f"{usage.memory_mb(store.pids()):.0f} MB of memory")
        for number in range(rounds):
            for store in (small, large) if number % 2 == 0 else (large, small):
                results.add((store.name, "purchase", GROWN, 64),
                            with_usage(store, "purchase", 64, seconds))
        for store in (small, large):
            results.details[f"growth, {store.name}, orders at the end"] = f"{store.orders():,}"
            results.details[f"growth, {store.name}, `verify` under load"] = verify(store, seconds)
            store.toyctl("down")
            began = time.monotonic()
            store.up()
            results.details[f"growth, {store.name}, start"] = f"{time.monotonic() - began:.1f} s"


def verify(store: Store, seconds: int) -> str:
    """Verifies a store while one client buys."""
    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor() as threads:
        verified = threads.submit(store.toyctl, "verify", limit=3600)
        runs = [store.measure("purchase", 1, seconds)]
        while not verified.done():
            runs.append(store.measure("purchase", 1, seconds))
        verified.result()
    slowest = max(run.slowest or 0 for run in runs)
    return (f"{time.monotonic() - began:.0f} s; the slowest purchase took {slowest:.0f} ms, "
            f"{sum(run.failed for run in runs)} failed")
