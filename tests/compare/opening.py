"""The phase "opening": an idle store, and then all buyers at once, on new connections.

Each case takes a started store, so a script can run one alone, also with another build:

    Store.launcher = pathlib.Path("../other/bin/toyctl")
    allow_connections()
    with started(UnusedStore(work)) as store:
        idle(store, 60)
        print(*rush(store, 5000), sep="; ")
"""

import datetime
import pathlib
import resource
import statistics
import tempfile
import time
from typing import Any

import usage
from buyers import Buyers, reservation
from load import Burst, wrk, wrk_burst
from peers import Nginx
from processes import CompareError, free_port_range, paused, progress, started
from report import Results
from store import PRODUCTS, SOLD_OUT, DeployedRatisStore, DeployedStore, Store
from watch import Symptoms, watched

FEW, MANY = 500, 5_000
SECONDS = 10
PAIRS, PAIR_SECONDS = 2, 3
OPEN_FILES = MANY + 1_000


class UnusedStore(Store):
    """A default store that gets no first purchase at its start."""

    def start(self) -> None:
        self.base = free_port_range(300)
        self.up("--catalog", str(self.catalog))


def allow_connections() -> None:
    """Raises the limit of open files, which wrk and the stores inherit."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if 0 <= hard < OPEN_FILES:
        raise CompareError(f"the opening has {MANY:,} connections, but a process may open only "
                           f"{hard:,} files; raise `ulimit -Hn` to {OPEN_FILES} or more")
    if 0 <= soft < OPEN_FILES:
        resource.setrlimit(resource.RLIMIT_NOFILE, (OPEN_FILES, hard))


def idle(store: Store, seconds: float) -> float:
    """Leaves a store alone, and returns the cores that it uses in the second half of the time."""
    middle = time.monotonic() + seconds / 2
    pids = store.pids()
    time.sleep(max(0, middle - time.monotonic()))
    before, began = usage.cpu_seconds(pids), time.monotonic()
    time.sleep(seconds / 2)
    return (usage.cpu_seconds(pids) - before) / (time.monotonic() - began)


def await_sale(store: Store, seconds: int) -> None:
    """Tells the store when its sale opens, so that it can rehearse, and waits until then."""
    opens = int(time.time()) + seconds + 1
    store.toyctl("product", "set", PRODUCTS[0], "--opens-at",
                 datetime.datetime.fromtimestamp(opens, datetime.timezone.utc).isoformat())
    time.sleep(max(0, opens - time.time()))


def reserve(store: Store, connections: int, seconds: int) -> Burst:
    """Each new connection reserves again as soon as it has an answer, whatever the answer says."""
    return wrk_burst(store.front_end, connections, seconds, ("reserve", PRODUCTS[0]), store.headers)


def rush(store: Store, connections: int, seconds: int = SECONDS) -> tuple[Burst, Symptoms]:
    with watched(store) as symptoms:
        burst = reserve(store, connections, seconds)
    return burst, symptoms


def tls_burst(port: int, headers: tuple[str, ...], count: int) -> Burst:
    return Buyers(port).send([reservation(port, PRODUCTS[0], headers) for _ in range(count)])


def tls_rush(store: DeployedStore, count: int = FEW) -> tuple[Burst, Symptoms]:
    with watched(store) as symptoms:
        burst = tls_burst(store.port, store.headers, count)
    return burst, symptoms


def nginx_rush(store: DeployedStore, count: int = FEW) -> Burst:
    """Sends the store's requests to an nginx with its certificate, while the store is paused."""
    nginx = Nginx(store.data.parent, store.certificate("frontend"))
    with paused([store]), started(nginx):
        return tls_burst(nginx.tls_port, store.headers, count)


def refusals_per_reservation(store: Store, warm_up: int = SECONDS) -> float:
    """Returns the median ratio of the rates in pairs, of which every second one is reversed."""
    def rate(workload: str, seconds: int) -> float:
        usage.rest()
        product = SOLD_OUT if workload == "sold-out" else PRODUCTS[0]
        measured = wrk(store.front_end, 64, seconds, (workload, product), store.headers)
        if not measured.done:
            raise CompareError(f"{store.name}: all requests of the workload {workload} failed")
        return measured.per_second

    rate("sold-out", warm_up)
    pairs = [{each: rate(each, PAIR_SECONDS) for each in in_turn(("sold-out", "reserve"), number)}
             for number in range(PAIRS)]
    return statistics.median(pair["sold-out"] / pair["reserve"] for pair in pairs)


def in_turn(pair: tuple[Any, Any], number: int) -> tuple[Any, Any]:
    return pair if number % 2 == 0 else (pair[1], pair[0])


def figures(bursts: dict[str, Burst], symptoms: list[Symptoms]) -> dict[str, float | None]:
    """Returns the figures of one round that follow from its bursts."""
    def ratio(one: str, other: str) -> float | None:
        return bursts[one].done / bursts[other].done if bursts[other].done else None

    return {
        "opening, many / few": ratio(f"new, {MANY}", f"new, {FEW}"),
        "warm, many / few": ratio(f"warm, {MANY}", f"warm, {FEW}"),
        "opening / warm": ratio(f"new, {FEW}", f"warm, {FEW}"),
        "announced, many / few": ratio(f"announced, {MANY}", f"announced, {FEW}"),
        "announced / warm": ratio(f"announced, {FEW}", f"warm, {FEW}"),
        "TLS, first": bursts["TLS"].first / bursts["nginx"].last,
        "TLS, last": bursts["TLS"].last / bursts["nginx"].last,
        "not ready": sum(each.not_ready for each in symptoms),
        "failed health checks": sum(each.failed_checks for each in symptoms),
        "elections": sum(each.elections for each in symptoms),
        "lost leases": (None if any(each.lost_leases is None for each in symptoms)
                        else sum(each.lost_leases or 0 for each in symptoms)),
    }


def measure_round(plan: Any, work: pathlib.Path, number: int, results: Results) -> None:
    bursts: dict[str, Burst] = {}
    symptoms: list[Symptoms] = []

    def note(case: str, burst: Burst, *seen: Symptoms) -> None:
        bursts[case] = burst
        symptoms.extend(seen)
        name, text = f"opening {number + 1}: {case}", "; ".join(map(str, (burst, *seen)))
        results.details[name] = text
        progress(f"{name}: {text}")

    order = in_turn((FEW, MANY), number)
    # These three stores are idle at the same time, which saves two minutes.
    with (tempfile.TemporaryDirectory(dir=work) as other,
          started(UnusedStore(pathlib.Path(other))) as second):
        with started(UnusedStore(work)) as first:
            with started(DeployedRatisStore(work)) as deployed:
                results.add_round("idle cores", idle(deployed, plan.idle))
                note("TLS", *tls_rush(deployed))
                note("nginx", nginx_rush(deployed))
            note(f"new, {order[0]}", *rush(first, order[0]))
        note(f"new, {order[1]}", *rush(second, order[1]))
    for connections in order:
        with started(UnusedStore(work)) as store:
            await_sale(store, plan.idle)
            note(f"announced, {connections}", *rush(store, connections))
            if connections == order[-1]:
                reserve(store, FEW, plan.opening_warm_up)
                for each in order:
                    usage.rest()
                    note(f"warm, {each}", *rush(store, each))
                results.add_round("refusals / reservations", refusals_per_reservation(store))
    for name, value in figures(bursts, symptoms).items():
        results.add_round(name, value)


def measure_openings(plan: Any, work: pathlib.Path, results: Results) -> None:
    for number in range(plan.openings):
        progress(f"opening: round {number + 1} of {plan.openings}")
        with tempfile.TemporaryDirectory(dir=work) as directory:
            measure_round(plan, pathlib.Path(directory), number, results)
