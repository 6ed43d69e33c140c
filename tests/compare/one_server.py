#!/usr/bin/env python3
"""Measures the store of `config init --one-server`, whose nodes share a process.

Each run starts that store and the default one, and gives each an opening without a rehearsal:
500 new connections reserve for 10 s. After a warm-up, they do so again. The memory is the
proportional set size before the opening, and after the second 10 s. Only the one server has TLS.

Every second run reverses the order of the stores. The table shows the median of the runs, and the
worst one in parentheses. The script needs wrk, and first creates the start-up caches if one is
missing. It exits with 1 if a store fails, and the table then has the complete runs.
"""

import argparse
import pathlib
import statistics
import sys
import tempfile

import usage
from busy import Figures, shown
from opening import FEW, SECONDS, UnusedStore, allow_connections, idle, in_turn, reserve
from processes import CompareError, interrupt_once, progress, started
from store import DeployedStore, Store


class OneServerStore(DeployedStore):
    name = "one-server"
    engine = "builtin"
    layout = "--one-server"

    def create_settings(self) -> None:
        super().create_settings()
        if "none fit" in self.toyctl("--config", self.settings, "doctor", accepted=(0, 1)):
            self.toyctl("--config", self.settings, "train", limit=1800)


def measure(store: Store, plan: argparse.Namespace) -> Figures:
    with started(store):
        idle(store, plan.idle)
        pids = store.pids()
        at_rest = usage.memory_mb(pids)
        first = reserve(store, FEW, SECONDS).done
        reserve(store, FEW, plan.warm_up)
        usage.rest()
        warm = reserve(store, FEW, SECONDS).done
        if not warm:
            raise CompareError(f"{store.name} sells nothing")
        return {"memory at rest, MB": at_rest, "memory under load, MB": usage.memory_mb(pids),
                "first 10 s": first, "warm 10 s": warm, "first 10 s / warm": first / warm}


def measure_run(plan: argparse.Namespace, number: int) -> dict[str, Figures]:
    run = {}
    for kind in in_turn((OneServerStore, UnusedStore), number):
        with tempfile.TemporaryDirectory(prefix="one-server-") as directory:
            run[kind.name] = measure(kind(pathlib.Path(directory)), plan)
        progress(f"run {number + 1}, {kind.name}: {run[kind.name]}")
    return run


def table(runs: list[dict[str, Figures]]) -> str:
    def cell(figure: str, values: list[float]) -> str:
        worst = max(values) if figure.startswith("memory") else min(values)
        return f"{shown(statistics.median(values))} ({shown(worst)})"

    rows = [["median (worst)", "one server", "default store", "one server / default"], ["---"] * 4]
    for figure in runs[0][Store.name] if runs else ():
        one, default = ([run[name][figure] for run in runs]
                        for name in (OneServerStore.name, Store.name))
        ratios = [own / other for own, other in zip(one, default) if other]
        rows.append([figure, cell(figure, one), cell(figure, default),
                     cell(figure, ratios) if ratios else ""])
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def main(arguments: list[str]) -> int:
    def positive(text: str) -> int:
        if not text.isdecimal() or int(text) == 0:
            raise argparse.ArgumentTypeError(f"'{text}' is no whole number of at least 1")
        return int(text)

    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--runs", type=positive, default=5, help="default 5")
    parser.add_argument("--idle", type=positive, default=60,
                        help="seconds before the opening; default 60")
    parser.add_argument("--warm-up", type=positive, default=60, help="seconds; default 60")
    plan = parser.parse_args(arguments)
    interrupt_once()
    runs = []
    try:
        allow_connections()
        for number in range(plan.runs):
            runs.append(measure_run(plan, number))
        return 0
    except (CompareError, OSError) as error:
        progress(f"one_server.py: {error}")
        return 1
    except KeyboardInterrupt:
        return 130
    finally:
        print(table(runs))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
