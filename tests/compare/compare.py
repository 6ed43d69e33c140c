#!/usr/bin/env python3
"""Compares the toy store with etcd, PostgreSQL, Valkey and nginx on this machine.

The script measures in phases, and ends with a table of all figures that have a target:
  cold    starts the store and etcd in turn: the time to the first answer, and the throughput in the
          first 5 s after this answer (cold 1) and in the next 5 s (cold 2)
  warm    starts all systems, fills them, and measures their workloads in turn
  open    the latency of purchases that are due at fixed times, at half of the store's capacity, and
          at 500 a second in turn with etcd; and what the slowest ones waited for
  cores   the throughput of the store and its load generator on one core, and on all cores
  status  the time of `toyctl status`, on an idle machine and while all cores are busy
  growth  a store with ten times as many orders: its rate, size, memory, `verify` and start
  kills   the longest time without an answered purchase when the leader is killed
  opening new stores that have been idle, and then reservations of one product on new connections:
          10 s with 500 and with 5,000 connections, without and with an `opens_at`, the same in a warm
          store, refused checkouts, and 500 TLS connections with one request each to a deployed Ratis
          store and to nginx
  proxy   reservations on one server, directly and through Caddy and nginx as the manual configures
          them, with 500 and with 3,000 connections, while a door scans and a shop confirms

docs/internals/performance.md describes the workloads and the method. Compare ratios within one run
rather than numbers of different runs. The column "steal %" shows how much CPU time the host of a
virtual machine withheld; on a quiet machine, it is near 0.

The script starts the stores of this checkout in a temporary directory. It needs wrk, and the Debian
packages etcd-server, etcd-client, postgresql, nginx and caddy. It prefers a
PostgreSQL on the path, and adds Valkey 9.1 or later if that is on the path. PostgreSQL refuses to
run as root. If root runs the script, it starts PostgreSQL as user postgres.

Exit codes: 0: all phases succeeded, even if a figure missed its target. 1: a system failed. 2: an
argument is wrong, or a program is missing. 130: interrupted. After a failure or an interruption,
the script reports what it has measured until then.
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
from growth import measure_growth
from opening import allow_connections, measure_openings
from peers import Etcd, Nginx
from postgres import Postgres
from processes import CompareError, interrupt_once, started
from proxied import PROXIES, measure_proxies
from report import Results
from store import DeployedBuiltinStore, DeployedRatisStore, StandardProfileStore, Store, UnloggedStore
from tail import measure_tails
from valkey import Valkey

PEERS = {"etcd": Etcd, "deployed-builtin": DeployedBuiltinStore, "deployed-ratis": DeployedRatisStore,
         "postgres": Postgres, "valkey": Valkey, "nginx": Nginx, "standard": StandardProfileStore,
         "unlogged": UnloggedStore}
PHASES = ("cold", "warm", "open", "cores", "status", "growth", "kills", "opening", "proxy")


@dataclasses.dataclass(frozen=True)
class Plan:
    """How long and how often to measure. Each option of the command line replaces one value."""

    only: tuple = PHASES
    peers: tuple = ("deployed-builtin", "deployed-ratis", "etcd", "postgres", "nginx",
                    *(("valkey",) if shutil.which("valkey-server") else ()))
    skip: tuple = ()
    starts: int = 10
    rounds: int = 10
    seconds: int = 5
    warm_up: int = 15
    kills: int = 10
    orders: int = phases.PUBLISHED_ORDERS
    connections: tuple = (64,)
    cold_seconds: int = 5
    open_seconds: int = 30
    open_rounds: int = 5
    repeats: int = 10
    openings: int = 1
    idle: int = 60
    opening_warm_up: int = 20
    # No phase begins later than this many seconds after the start.
    time_limit: float = float("inf")


SHORT = Plan(only=("cold", "warm", "open", "cores", "status", "kills"), peers=("etcd", "nginx"), starts=1, rounds=1,
             seconds=1, warm_up=1, kills=1, orders=0, cold_seconds=1, open_seconds=2, repeats=2, time_limit=35,
             skip=("store:checkout-one",), idle=2, opening_warm_up=1, open_rounds=1)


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
        if not text.isdecimal() or int(text) < 1:
            raise argparse.ArgumentTypeError(f"'{text}' is no whole number above 0; write digits only")
        return int(text)

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--short", action="store_true",
                        help="measure for less than a minute, without PostgreSQL and without programs that are not "
                             "installed; this only shows that the script works")
    parser.add_argument("--only", type=names(PHASES), metavar="PHASES", help=f"default {','.join(PHASES)}")
    parser.add_argument("--peers", type=names(PEERS), help=f"default {','.join(Plan.peers)}; known are {','.join(PEERS)}")
    parser.add_argument("--skip", metavar="SYSTEM:WORKLOAD,...", help="warm measurements to leave out",
                        type=names([f"{kind.name.split()[0]}:{workload}" for kind in (Store, *PEERS.values())
                                    for workload in kind.workloads]))
    parser.add_argument("--starts", type=positive, help="cold starts of each system; default 10")
    parser.add_argument("--rounds", type=positive, help="rounds of warm measurements; default 10")
    parser.add_argument("--seconds", type=positive, help="length of one warm measurement; default 5")
    parser.add_argument("--warm-up", type=positive, metavar="SECONDS",
                        help="length of each workload of a store before the warm measurements; default 15")
    parser.add_argument("--connections", type=lambda text: tuple(map(positive, text.split(","))), metavar="N,...",
                        help="connections of the warm measurements; default 64")
    parser.add_argument("--kills", type=positive, help="kills of the order leader; default 10; the targets are for 300")
    parser.add_argument("--orders", type=positive, help="orders before the warm measurements; default 1000000")
    parser.add_argument("--openings", type=positive,
                        help="rounds of the phases opening (about eight minutes each) and proxy (three); default 1; "
                             "the targets are for 5")
    parser.add_argument("--idle", type=positive, metavar="SECONDS",
                        help="least time between the start of a store and its opening; default 60")
    parser.add_argument("--opening-warm-up", type=positive, metavar="SECONDS",
                        help="length of the load between an opening and the warm reservations; default 20")
    parser.add_argument("--json", type=pathlib.Path, metavar="FILE", help="also write all results to this file as JSON")
    given = {name: value for name, value in vars(parser.parse_args()).items() if value is not None}
    short, file = given.pop("short"), given.pop("json", None)
    if given.get("only") == ():
        parser.error(f"--only names no phase; known are {', '.join(PHASES)}")
    if file and (file.is_dir() or not os.access(file.parent, os.W_OK)):
        parser.error(f"--json: {file} cannot be written; name a file in a directory that exists")
    return dataclasses.replace(SHORT if short else Plan(), **given), short, file


def missing_programs(kinds):
    return [program for kind in kinds for program in kind.programs if not shutil.which(program)]


def measure(plan, kinds, work, results):
    """Runs the phases of the plan in their order."""
    began = time.monotonic()

    def is_due(phase):
        if phase in plan.only and time.monotonic() - began > plan.time_limit:
            phases.progress(f"{phase}: skipped, because the time is up")
            return False
        return phase in plan.only

    if {"opening", "proxy"} & set(plan.only):
        allow_connections()  # first, so that a low limit does not fail the run after an hour
    if is_due("cold"):
        phases.measure_cold(plan, work, [Store, *(kind for kind in kinds if kind is Etcd)], results)
    if {"warm", "open", "cores", "status"} & set(plan.only):
        with started(Store(work)) as store:
            phases.prepare(plan, store, results)
            if is_due("warm"):
                phases.measure_warm(plan, work, store, kinds, results)
            if is_due("open"):
                measure_tails(plan, work, store, results)
            if is_due("cores"):
                phases.measure_cores(plan, store, results)
            if is_due("status"):
                phases.measure_status(plan, store, results)
    if is_due("growth"):
        measure_growth(work, plan.orders, plan.rounds, plan.seconds, results)
    if is_due("kills"):
        phases.measure_kills(plan, results)
    if is_due("opening"):
        measure_openings(plan, work, results)
    if is_due("proxy"):
        measure_proxies(plan, work, results)


def main():
    plan, short, file = parse_arguments()
    kinds = [PEERS[name] for name in plan.peers] if {"cold", "warm"} & set(plan.only) else []
    needed = [Store, Nginx] if "opening" in plan.only else [Store]
    needed += [Etcd] if "open" in plan.only and Etcd.name in plan.peers and not short else []
    needed += PROXIES if "proxy" in plan.only else ()
    missing = missing_programs(dict.fromkeys([*needed, *kinds]))
    if "cores" in plan.only and not shutil.which("taskset"):
        phases.progress("cores: skipped, because the program taskset is not installed")
        plan = dataclasses.replace(plan, only=tuple(phase for phase in plan.only if phase != "cores"))
    if missing:
        print(f"compare: not found: {', '.join(missing)}\n  try: apt-get install wrk etcd-server etcd-client "
              "postgresql nginx caddy, put Valkey on the path, or name fewer --peers",
              file=sys.stderr)
        if not short:
            return 2
        if missing_programs(needed):
            print("compare: nothing was measured", file=sys.stderr)
            return 0
        kinds = [kind for kind in kinds if not missing_programs([kind])]
    plan = dataclasses.replace(plan, peers=tuple(name for name in plan.peers if not missing_programs([PEERS[name]])))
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
    finally:
        if results.runs or results.figures or len(results.details) > 1:
            print(results.as_markdown())
            if file:
                file.write_text(json.dumps(results.as_json(), indent=1) + "\n", encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
