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
            results.details[f"growth, {store.name}, `verify` under load"] = verify(store)
            store.toyctl("down")
            began = time.monotonic()
            store.up()
            results.details[f"growth, {store.name}, start"] = f"{time.monotonic() - began:.1f} s"


def verify(store: Store) -> str:
    """Verifies a store while one client buys. Unlike wrk, this client waits for its last answer."""
    began = time.monotonic()
    slowest, failed = 0.0, 0
    with concurrent.futures.ThreadPoolExecutor() as threads:
        verified = threads.submit(store.toyctl, "verify", limit=3600)
        while not verified.done():
            sent = time.monotonic()
            failed += not store.buy()
            slowest = max(slowest, time.monotonic() - sent)
        verified.result()
    return (f"{time.monotonic() - began:.0f} s; the slowest purchase took {1000 * slowest:.0f} ms, "
            f"{failed} failed")
