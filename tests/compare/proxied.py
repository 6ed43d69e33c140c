"""The phase "proxy": reservations on one server, directly and through the manual's proxies.

Each rush lasts 10 s, and begins with a new proxy, which has no connections to the store. A door
scans and a shop confirms beside it. Every second round reverses the order of the rushes.

The proxies' public side has no TLS, so buyers' handshakes would cost a real proxy more. The
handshakes of the direct connections count.
"""

import contextlib
import dataclasses
import os
import pathlib
import pwd
import statistics
import tempfile
from typing import Any

import usage
from bystanders import LIMIT_S, concluding, open_pages
from load import Burst, percentile_of, wrk_burst
from one_server import OneServerStore
from opening import FEW, SECONDS, idle, reserve
from processes import CompareError, progress, started
from proxies import CaddyProxy, NginxProxy, Proxy
from report import Results
from store import PRODUCTS

CROWD, PAGES = 3_000, 300
PROXIES = (CaddyProxy, NginxProxy)


class ProxiedStore(OneServerStore):
    options = (f"--proxy-user={pwd.getpwuid(os.getuid()).pw_name}",)


@dataclasses.dataclass(frozen=True)
class Case:
    proxy: type[Proxy] | None
    connections: int
    pages: int = 0

    def __str__(self) -> str:
        return (f"{self.proxy.name if self.proxy else 'directly'}, {self.connections} connections"
                + (f", {self.pages} pages" if self.pages else ""))


@dataclasses.dataclass(frozen=True)
class Rush:
    burst: Burst
    p99: dict[str, float]
    failed_bystanders: int

    def __str__(self) -> str:
        return str(self.burst) + "".join(f"; p99 of a {kind} {seconds:.2f} s"
                                         for kind, seconds in self.p99.items())


DIRECT = Case(None, FEW)
CASES = [Case(CaddyProxy, CROWD, PAGES), Case(CaddyProxy, CROWD), Case(CaddyProxy, FEW), DIRECT,
         Case(NginxProxy, FEW), Case(NginxProxy, CROWD), Case(NginxProxy, CROWD, PAGES)]


def rush(store: ProxiedStore, case: Case) -> Rush:
    with contextlib.ExitStack() as stack:
        entry = stack.enter_context(started(case.proxy(store))) if case.proxy else store
        stack.enter_context(open_pages(store, entry.port, case.pages))
        usage.rest()
        with concluding(store, entry.front_end, SECONDS) as times:
            burst = reserve_at(store, entry.front_end, case.connections)
    return Rush(burst, {kind: percentile_of(each, 99) or each[0] for kind, each in times.items()},
                sum(each.count(LIMIT_S) for each in times.values()))


def reserve_at(store: OneServerStore, url: str, connections: int) -> Burst:
    return wrk_burst(url, connections, SECONDS, ("reserve", PRODUCTS[0]), store.headers)


def figures(rushes: dict[Case, Rush]) -> dict[str, float]:
    direct = rushes[DIRECT]
    if not direct.burst.done or direct.failed_bystanders:
        raise CompareError(f"the store fails without a proxy: {direct}")
    found = {}
    for proxy in PROXIES:
        for name, connections in (("few", FEW), ("crowd", CROWD)):
            done = rushes[Case(proxy, connections)].burst.done
            found[f"{proxy.name}, {name}"] = done / direct.burst.done
        found[f"{proxy.name}, failures"] = sum(
            each.burst.refused + each.burst.failed + each.failed_bystanders
            for case, each in rushes.items() if case.proxy is proxy)
        for kind, seconds in rushes[Case(proxy, CROWD, PAGES)].p99.items():
            found[f"{proxy.name}, {kind}"] = seconds / direct.p99[kind]
    return found


def first_rush(plan: Any, work: pathlib.Path) -> Burst:
    with (tempfile.TemporaryDirectory(dir=work) as directory,
          started(ProxiedStore(pathlib.Path(directory))) as store,
          started(CaddyProxy(store)) as caddy):
        idle(store, plan.idle)
        return reserve_at(store, caddy.front_end, FEW)


def measure_proxies(plan: Any, work: pathlib.Path, results: Results) -> None:
    def note(name: str, outcome: object) -> None:
        results.details[name] = str(outcome)
        progress(f"{name}: {outcome}")

    warm = []
    with started(ProxiedStore(work)) as store:
        with concluding(store, store.front_end, SECONDS):
            reserve(store, FEW, plan.opening_warm_up)
        for number in range(plan.openings):
            rushes = {}
            for case in CASES[::-1] if number % 2 else CASES:
                rushes[case] = rush(store, case)
                note(f"proxy {number + 1}: {case}", rushes[case])
            for name, value in figures(rushes).items():
                results.add_round(name, value)
            warm.append(rushes[DIRECT].burst.done)
    for number in range(plan.openings):
        burst = first_rush(plan, work)
        note(f"proxy {number + 1}: Caddy, new store", burst)
        results.add_round("Caddy, new", burst.done / statistics.median(warm))
