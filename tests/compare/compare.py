#!/usr/bin/env python3
"""Compares the toy store with etcd, PostgreSQL and nginx on this machine, or its two engines.

The script measures in phases, and ends with a table of all figures that have a target:
  cold    starts one system at a time: the time to the first answer, and the throughput in the first
          5 s after this answer (cold 1) and in the next 5 s (cold 2)
  warm    runs all systems at the same time and measures them in turn, so that a slow minute of the
          machine affects all of them; every second round reverses the order of the systems
  open    the latency of purchases that are due at fixed times, at half of the store's capacity
  cores   the throughput of the store and its load generator on one core, and on all cores
  status  the time of `toyctl status`, on an idle machine and while all cores are busy
  memory  the memory of all nodes of the store
  kills   the longest time without an answered purchase when the leader is killed

Compare ratios within one run rather than numbers of different runs. The column "steal %" shows how
much CPU time the host of a virtual machine withheld; on a quiet machine, it is near 0.

The measurements of cold and warm:
  store-purchase  POST /orders with an Idempotency-Key at the front end; a majority of three order
                  replicas syncs before they answer
  store-read      GET /products/NAME at the front end, which answers from its cache
  etcd-put        PUT of a small value at the leader of three members, through the HTTP gateway
  postgres-buy    one prepared statement that reduces the stock and inserts an order; with
                  synchronous_commit=on, it waits for one of two standbys
  nginx-static    a constant JSON answer that is as long as a product
  ratis-purchase  like store-purchase, in a second store whose engine is Apache Ratis (--peers ratis)
  standard-purchase  like store-purchase, in a second store with the JVM profile "standard"
                  (--peers standard)

The script starts the store of this checkout with default settings in a temporary directory. It
needs wrk, and the Debian packages of the other systems: etcd-server, etcd-client, postgresql and
nginx. PostgreSQL refuses to run as root. If root runs the script, it starts PostgreSQL as user postgres.

Exit codes: 0: all phases succeeded, even if a figure missed its target. 1: a system failed. 2: an
argument is wrong, or a program is missing. 130: interrupted.
"""

import argparse
import dataclasses
import json
import os
import pathlib
import platform
import shutil
import sys
import tempfile
import time

import phases
from peers import Etcd, Nginx, Postgres
from processes import CompareError, interrupt_once, started
from report import Results
from store import RatisStore, StandardProfileStore, Store

PEERS = {kind.name: kind for kind in (Etcd, Postgres, Nginx, RatisStore, StandardProfileStore)}
PHASES = ("cold", "warm", "open", "cores", "status", "memory", "kills")


@dataclasses.dataclass(frozen=True)
class Plan:
    """How long and how often to measure. Each option of the command line replaces one value."""

    only: tuple = PHASES
    peers: tuple = ("etcd", "postgres", "nginx")
    starts: int = 10
    rounds: int = 10
    seconds: int = 5
    warm_up: int = 20
    kills: int = 10
    purchases: int = 0
    connections: tuple = (1, 16, 64)
    cold_seconds: int = 5
    open_seconds: int = 30
    repeats: int = 10
    # No phase begins later than this many seconds after the start.
    time_limit: float = float("inf")


SHORT = Plan(peers=("etcd", "nginx"), starts=1, rounds=1, seconds=1, warm_up=2, kills=1, connections=(16, 64),
             cold_seconds=1, open_seconds=2, repeats=2, time_limit=35)


def parse_arguments():
    def names(known):
        def parse(text):
            found = tuple(name for name in text.split(",") if name)
            unknown = [name for name in found if name not in known]
            if unknown:
                raise argparse.ArgumentTypeError(f"unknown: {', '.join(unknown)}; known are {', '.join(known)}")
            return found
        return parse

    def positive(text):
        if int(text) < 1:
            raise argparse.ArgumentTypeError("must be at least 1")
        return int(text)

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--short", action="store_true",
                        help="measure for less than a minute, without PostgreSQL and without programs that are not "
                             "installed; this only shows that the script works")
    parser.add_argument("--only", type=names(PHASES), metavar="PHASES", help=f"default {','.join(PHASES)}")
    parser.add_argument("--peers", type=names(PEERS), help="default etcd,postgres,nginx; also ratis and standard")
    parser.add_argument("--starts", type=positive, help="cold starts of each system; default 10")
    parser.add_argument("--rounds", type=positive, help="rounds of warm measurements; default 10")
    parser.add_argument("--seconds", type=positive, help="length of one warm measurement; default 5")
    parser.add_argument("--warm-up", type=positive, metavar="SECONDS",
                        help="length of the purchases before the warm measurements; reads follow for half of this "
                             "time; default 20")
    parser.add_argument("--kills", type=positive, help="kills of the order leader; default 10; the targets are for 300")
    parser.add_argument("--purchases", type=positive,
                        help="purchases before the memory is measured; by default those of the earlier phases; the "
                             "target is for 1000000")
    parser.add_argument("--json", type=pathlib.Path, metavar="FILE", help="also write all results to this file as JSON")
    given = {name: value for name, value in vars(parser.parse_args()).items() if value is not None}
    short, file = given.pop("short"), given.pop("json", None)
    return dataclasses.replace(SHORT if short else Plan(), **given), short, file


def missing_programs(kinds):
    return [program for kind in kinds for program in kind.programs
            if not (pathlib.Path(program).is_dir() or shutil.which(program))]


def measure(plan, kinds, work, results):
    """Runs the phases of the plan in their order."""
    began = time.monotonic()

    def is_due(phase):
        if phase in plan.only and time.monotonic() - began > plan.time_limit:
            phases.progress(f"{phase}: skipped, because the time is up")
            return False
        return phase in plan.only

    if is_due("cold"):
        phases.measure_cold(plan, work, [Store, *(kind for kind in kinds if kind is Etcd or issubclass(kind, Store))],
                            results)
    if {"warm", "open", "cores", "status", "memory"} & set(plan.only):
        phases.progress("starting and warming up the store")
        with started(Store(work)) as store:
            store.warm_up(plan.warm_up)
            if is_due("warm"):
                phases.measure_warm(plan, work, store, kinds, results)
            if is_due("open"):
                phases.measure_open_loop(plan, store, results)
            if is_due("cores"):
                phases.measure_cores(plan, store, results)
            if is_due("status"):
                phases.measure_status(plan, store, results)
            if is_due("memory"):
                phases.measure_memory(plan, store, results)
    if is_due("kills"):
        phases.measure_kills(plan, results)


def main():
    plan, short, file = parse_arguments()
    kinds = [PEERS[name] for name in plan.peers]
    missing = missing_programs([Store, *kinds])
    if "cores" in plan.only and not shutil.which("taskset"):
        phases.progress("cores: skipped, because the program taskset is not installed")
        plan = dataclasses.replace(plan, only=tuple(phase for phase in plan.only if phase != "cores"))
    if missing:
        print(f"compare: not found: {', '.join(missing)}\n  try: apt-get install wrk etcd-server etcd-client "
              "postgresql nginx, or fewer --peers", file=sys.stderr)
        if not short:
            return 2
        if missing_programs([Store]):
            print("compare: nothing was measured", file=sys.stderr)
            return 0
        kinds = [kind for kind in kinds if not missing_programs([kind])]
    interrupt_once()
    results = Results()
    results.details["machine"] = f"{os.cpu_count()} cores, {platform.system()} {platform.release()}"
    try:
        with tempfile.TemporaryDirectory(prefix="compare-") as directory:
            measure(plan, kinds, pathlib.Path(directory), results)
    except CompareError as e:
        # If the clean-up failed, too, the first error is the context of the last one.
        errors = [e]
        while errors[0].__context__ is not None:
            errors.insert(0, errors[0].__context__)
        print("\n".join(f"compare: {error}" for error in errors), file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("compare: interrupted", file=sys.stderr)
        return 130
    print(results.as_markdown())
    if file:
        file.write_text(json.dumps(results.as_json(), indent=1) + "\n", encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
