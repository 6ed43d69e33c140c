"""The phases of the comparison. Each phase adds its measurements to the results."""

import contextlib
import os
import pathlib
import signal
import statistics
import subprocess
import sys
import tempfile
from typing import Any

import usage
from load import Measurement, with_usage
from processes import System, end, paused, progress, run, send, started, wait_until
from report import COLD_1, COLD_2, WARM, Results
from store import Store, gaps_at_kills

# The number of orders and of kills to which the targets apply.
PUBLISHED_ORDERS = 1_000_000
PUBLISHED_KILLS = 300
WAKING_SECONDS = 1


def spread(values, unit, digits=2):
    return (f"{statistics.median(values):,.{digits}f} {unit} "
            f"({min(values):,.{digits}f} to {max(values):,.{digits}f})")


def measure_cold(plan, work, kinds, results):
    """Starts one system at a time, and measures the first seconds after its first answer."""
    seconds = {}
    for number in range(plan.starts):
        for kind in kinds:
            progress(f"cold: start {number + 1} of {plan.starts}: {kind.name}")
            with (tempfile.TemporaryDirectory(dir=work) as directory,
                  started(kind(pathlib.Path(directory))) as system):
                seconds.setdefault(kind.name, []).append(system.start_seconds)
                for when in (COLD_1, COLD_2):
                    results.add((kind.name, kind.workloads[0], when, 16),
                                system.measure(kind.workloads[0], 16, plan.cold_seconds))
    for name, values in seconds.items():
        results.details[f"start to the first answer, {name}"] = spread(values, "s")
    results.set_figure("start", statistics.median(seconds["store"]))


def turns(systems: list[System], round_number: int) -> list[tuple[System, str]]:
    """Returns the warm measurements in their order for one round.

    Equal workloads are next to each other, so that a slow minute of the machine affects both sides of a
    ratio. Every second round reverses the order, because a measurement may slow down the next one.
    """
    order = ("keyless", "purchase", "put", "refusal", "browse", "checkout", "checkout-one", "read")
    found = [(system, workload) for workload in order for system in systems if workload in system.workloads]
    return found if round_number % 2 == 0 else found[::-1]


def prepare(plan: Any, system: System, results: Results) -> None:
    """Stores the orders, measures their size while the load ends, and runs each workload once."""
    progress(f"{system.name}: filling and warming up")
    system.workloads = tuple(each for each in system.workloads
                             if f"{system.name.split()[0]}:{each}" not in plan.skip)
    if plan.orders:
        system.fill(plan.orders)
    remark = None if plan.orders >= PUBLISHED_ORDERS else "too few orders"
    for workload in system.workloads:
        system.measure(workload, 64, plan.warm_up if isinstance(system, Store) else 1)
        if workload == "purchase":
            size = system.bytes_per_order()
            results.details[f"bytes for each order, {system.name}"] = f"{size:.0f}"
            results.set_figure(f"bytes, {system.name}", size, remark)
    if version := system.version():
        results.details[f"version, {system.name}"] = version
    usage.rest()


def measure_awake(system: System, workload: str, connections: int, seconds: int) -> Measurement:
    """Measures a system while all other stores are paused.

    A store may elect other leaders after its pause, and has lost its leases. So the usual leaders
    must be back, and every system first gets unmeasured requests.
    """
    stores = [system] if isinstance(system, Store) else []
    send(stores, signal.SIGCONT)
    for store in stores:
        wait_until(store.name, store.is_settled)
    system.measure(workload, connections, WAKING_SECONDS)
    usage.rest()
    measurement = with_usage(system, workload, connections, seconds)
    send(stores, signal.SIGSTOP)
    return measurement


def measure_warm(plan, work, store, kinds, results):
    """Starts all systems, and measures one after the other."""
    with contextlib.ExitStack() as stack:
        systems = [store]
        for kind in kinds:
            systems.append(stack.enter_context(started(kind(work))))
            prepare(plan, systems[-1], results)
        # Idle stores still poll, scrub and compile, which would slow down the measured system.
        stack.enter_context(paused([each for each in systems if isinstance(each, Store)]))
        for number in range(plan.rounds):
            progress(f"warm: round {number + 1} of {plan.rounds}")
            for connections in plan.connections:
                for system, workload in turns(systems, number):
                    results.add((system.name, workload, WARM, connections),
                                measure_awake(system, workload, connections, plan.seconds))
        for system in systems:
            if isinstance(system, Store):
                memory = usage.memory_mb(system.pids())
                results.details[f"memory after the rounds, {system.name}"] = f"{memory:.0f} MB"
                results.set_figure(f"memory, {system.name}", memory,
                                   None if plan.orders >= PUBLISHED_ORDERS else "too few orders")


def move_to_cores(store, cores):
    """Lets all threads of the store, and the programs that this script starts, run only on these cores."""
    for node in store.nodes():
        run(["taskset", "--all-tasks", "--cpu-list", "--pid", ",".join(map(str, cores)), str(node["pid"])])
    os.sched_setaffinity(0, cores)


def measure_cores(plan, store, results):
    """Measures purchases with 64 connections, alternately on one core and on all cores."""
    progress("cores: measuring on one core and on all cores")
    cores = sorted(os.sched_getaffinity(0))
    on_one, on_all = [], []
    for _ in range(plan.rounds):
        try:
            move_to_cores(store, cores[:1])
            on_one.append(store.measure("purchase", 64, plan.seconds).per_second)
        finally:
            move_to_cores(store, cores)
        on_all.append(store.measure("purchase", 64, plan.seconds).per_second)
    results.details["purchases with 64 connections, one core"] = spread(on_one, "per second", 0)
    results.details[f"purchases with 64 connections, all {len(cores)} cores"] = spread(on_all, "per second", 0)


@contextlib.contextmanager
def busy_cores():
    """Keeps every core busy with a process that never waits."""
    spinning = []
    try:
        for _ in range(os.cpu_count()):
            spinning.append(subprocess.Popen([sys.executable, "-c", "while True: pass"]))
        yield
    finally:
        end(spinning)


def measure_status(plan, store, results):
    """Measures the command `toyctl status` on an idle machine and on a busy one."""
    progress("status: measuring `toyctl status`")
    idle = [store.seconds_of_status() for _ in range(plan.repeats)]
    with busy_cores():
        busy = [store.seconds_of_status() for _ in range(plan.repeats)]
    results.details["`toyctl status`, idle"] = spread(idle, "s")
    results.details["`toyctl status`, all cores busy"] = spread(busy, "s")
    results.set_figure("busy status", statistics.median(busy))


def measure_kills(plan, results):
    """Kills the order leader under load, and measures how long no purchase is answered."""
    progress(f"kills: killing the order leader {plan.kills} times")
    gaps = gaps_at_kills(plan.kills)
    results.details[f"time without a purchase when the order leader is killed, kills: {plan.kills}"] = (
        f"median {gaps['p50']:.0f} ms, p99 {gaps['p99']:.0f} ms, maximum {gaps['max']:.0f} ms")
    remark = None if plan.kills >= PUBLISHED_KILLS else f"kills: only {plan.kills}"
    results.set_figure("gap p50", gaps["p50"], remark)
    results.set_figure("gap p99", gaps["p99"], remark)
