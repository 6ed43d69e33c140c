#!/usr/bin/env python3
"""Measures `backup follow` beside the store of `config init --one-server`.

The store is filled to each size in turn, and a continuous backup starts in an empty directory.

- Behind: the store sells 500 purchases a second. Every 20 ms, the script reads since when the copy
  may lack something. That is what a lost disk would cost at this instant.
- Purchases: 64 connections buy, in alternating pairs with the continuous backup running and paused.
  It catches up between the runs.
- Memory: the continuous backup's peak resident set, from its start on.
- Restore: a continuous backup with --every 10ms writes the increments. Their last restore point and
  a full backup of the same data are restored in alternating pairs.

The script needs wrk. It prints each figure when it has it.
"""

import argparse
import concurrent.futures
import contextlib
import json
import pathlib
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

import usage
from one_server import OneServerStore
from opening import in_turn
from processes import CompareError, end, interrupt_once, progress, run, started
from store import PLENTY, PRODUCTS

CATCH_UP_LIMIT_S = 600


class FollowedStore(OneServerStore):
    @property
    def backups(self) -> pathlib.Path:
        return pathlib.Path(self.data.with_name("backups"))

    def saved_at(self) -> float:
        notes = [json.loads(file.read_bytes()) for file in self.data.glob("following-*.json")]
        return max((float(note.get("current_ms") or 0) / 1000 for note in notes), default=0.0)

    def await_copy(self) -> None:
        began = time.time()
        while self.saved_at() < began:
            if time.time() > began + CATCH_UP_LIMIT_S:
                raise CompareError("the continuous backup does not catch up")
            time.sleep(0.05)

    @contextlib.contextmanager
    def continuous_backup(self, every: str) -> Iterator["subprocess.Popen[bytes]"]:
        process = subprocess.Popen([self.launcher, "--data", self.data, "-q", "backup", "follow",
                                    "--dir", self.backups, "--every", every])
        try:
            self.await_copy()
            yield process
        finally:
            process.send_signal(signal.SIGCONT)
            end([process])

    def sell(self, rate: int, seconds: int) -> None:
        self.toyctl("bench", "--running", "--yes", "--clients", "16", "--rate", str(rate),
                    "--warm-up", "1s", "--duration", f"{seconds}s")


def spread(values: list[float]) -> str:
    return f"{statistics.median(values):.2f} ({min(values):.2f} to {max(values):.2f})"


def behind(store: FollowedStore, seconds: int) -> str:
    samples = []
    with concurrent.futures.ThreadPoolExecutor() as threads:
        sale = threads.submit(store.sell, 500, seconds)
        while not sale.done():
            saved = store.saved_at()
            samples.append(time.time() - saved)
            time.sleep(0.02)
        sale.result()
    return f"p99 {statistics.quantiles(samples, n=100)[98]:.2f} s, at most {max(samples):.2f} s"


def purchases(store: FollowedStore, process: "subprocess.Popen[bytes]",
              plan: argparse.Namespace) -> str:
    ratios = []
    for number in range(plan.pairs):
        rates = {}
        for follows in in_turn((True, False), number):
            store.await_copy()
            usage.rest()
            process.send_signal(signal.SIGCONT if follows else signal.SIGSTOP)
            rates[follows] = store.measure("purchase", 64, plan.seconds).per_second
            process.send_signal(signal.SIGCONT)
        progress(f"with {rates[True]:.0f}, without {rates[False]:.0f} purchases a second")
        ratios.append(rates[True] / rates[False])
    store.await_copy()
    return spread(ratios)


def peak_mb(pid: int) -> float:
    return int(pathlib.Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


def restores(store: FollowedStore, increments: int) -> str:
    with store.continuous_backup("10ms"):
        while sum(1 for _ in store.backups.glob("*/pieces/*/*")) < increments:
            store.sell(200, 20)
        store.await_copy()
    plain, restored = store.data.with_name("plain"), store.data.with_name("restored")
    store.toyctl("backup", "create", "--dir", plain)
    ratios = []
    for number in range(2):
        took = {}
        for target in in_turn((store.backups, plain), number):
            began = time.monotonic()
            run([store.launcher, "--data", restored, "backup", "restore", "--dir", target])
            took[target] = time.monotonic() - began
            shutil.rmtree(restored)
        progress(f"increments {took[store.backups]:.1f} s, full backup {took[plain]:.1f} s")
        ratios.append(took[store.backups] / took[plain])
    shutil.rmtree(plain)
    return spread(ratios)


def measure(store: FollowedStore, orders: int, plan: argparse.Namespace) -> None:
    def tell(figure: str, value: str) -> None:
        print(f"{figure}: {value}; now {store.orders():,} orders", flush=True)

    store.fill(orders)
    began = time.monotonic()
    with store.continuous_backup("1s") as process:
        tell("first backup", f"{time.monotonic() - began:.1f} s")
        tell("behind", behind(store, 30))
        tell("purchases with / without", purchases(store, process, plan))
        tell("memory", f"{peak_mb(process.pid):.0f} MB")
    if plan.pieces:
        tell("restore of increments / full backup", restores(store, plan.pieces))
    shutil.rmtree(store.backups)


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--orders", type=int, nargs="+", default=[100_000, 1_000_000])
    parser.add_argument("--products", type=int, default=len(PRODUCTS))
    parser.add_argument("--pairs", type=int, choices=range(1, 100), metavar="N", default=4)
    parser.add_argument("--seconds", type=int, default=5, help="of each run of a pair")
    parser.add_argument("--pieces", type=int, choices=range(17_000), metavar="N", default=10_000,
                        help="how many increments to restore: fewer than the continuous backup "
                             "would join; 0 leaves the restores out")
    plan = parser.parse_args(arguments)
    interrupt_once()
    try:
        with tempfile.TemporaryDirectory(prefix="follower-") as directory:
            store = FollowedStore(pathlib.Path(directory))
            names = [*PRODUCTS, *(f"Product {n}" for n in range(len(PRODUCTS), plan.products))]
            store.catalog.write_text("name,price,quantity\n"
                                     + "".join(f"{name},15.99,{PLENTY}\n" for name in names))
            with started(store):
                for orders in plan.orders:
                    measure(store, orders, plan)
        return 0
    except (CompareError, OSError) as error:
        progress(f"follower.py: {error}")
        return 1
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
