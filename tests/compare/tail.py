"""The phase "open": writes that are due at fixed times, and what the slowest ones waited for.

A latency counts from the time at which the write was due. The same client sends to the store and
to etcd, and reads every 10 ms from /proc how long each suspect has been at work.
"""

import bisect
import collections
import contextlib
import dataclasses
import json
import os
import pathlib
import random
import re
import selectors
import signal
import socket
import statistics
import time
import urllib.parse
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import usage
from opening import in_turn
from peers import Etcd
from processes import CompareError, paused, progress, send, started, wait_until
from report import Results
from store import PRODUCTS, Store

RATE, CONNECTIONS = 500, 64
SAMPLE_S, LIMIT_S = 0.01, 30
# The first of these that was at work for half of a latency counts as its cause. A collection and a
# sync stop a request, while the others only compete with it for the cores.
CAUSES = ("the host", "a collection", "a sync", "H2", "the compiler")
THREADS = {"VM Thread": "a collection", "h2-writer": "H2", "C1 Compil": "the compiler",
           "C2 Compil": "the compiler"}
DISK_WAITS = pathlib.Path("/proc/pressure/io")

# When a write was due, and when its answer was complete.
Span = tuple[float, float]


@dataclasses.dataclass
class Suspects:
    """For each time of a sample, the seconds for which each suspect has been at work until then."""

    times: list[float] = dataclasses.field(default_factory=list)
    totals: list[dict[str, float]] = dataclasses.field(default_factory=list)

    def cause_of(self, span: Span) -> str:
        before = self.totals[max(0, bisect.bisect(self.times, span[0]) - 1)]
        after = self.totals[min(len(self.times) - 1, bisect.bisect(self.times, span[1]))]
        return next((cause for cause in CAUSES
                     if after[cause] - before[cause] >= (span[1] - span[0]) / 2), "other")


@contextlib.contextmanager
def sampler(pids: list[int], suspects: Suspects) -> Iterator[Callable[[], None]]:
    with contextlib.ExitStack() as stack:
        files = []
        for task in [each for pid in pids for each in pathlib.Path(f"/proc/{pid}/task").iterdir()]:
            with contextlib.suppress(OSError):  # the thread has ended
                if cause := THREADS.get((task / "comm").read_text()[:9]):
                    files.append((cause, stack.enter_context(open(task / "schedstat", "rb"))))
        seen = [0.0] * len(files)

        def sample() -> None:
            totals = dict.fromkeys(CAUSES, 0.0)
            for i, (cause, file) in enumerate(files):
                with contextlib.suppress(OSError):
                    running, waiting, _ = map(int, os.pread(file.fileno(), 100, 0).split())
                    seen[i] = (running + (waiting if cause == "a collection" else 0)) / 1e9
                totals[cause] += seen[i]
            totals["the host"] = usage.core_ticks()[0] / usage.TICKS_PER_SECOND
            with contextlib.suppress(OSError):  # the kernel lacks PSI
                totals["a sync"] = int(DISK_WAITS.read_bytes().split(b"total=")[1].split()[0]) / 1e6
            suspects.times.append(time.monotonic())
            suspects.totals.append(totals)

        yield sample


def is_complete(answer: bytes) -> bool:
    head, blank, body = answer.partition(b"\r\n\r\n")
    if blank and not head.startswith(b"HTTP/1.1 200"):
        raise CompareError(f"a write failed: {answer!r}")
    length = re.search(rb"(?i)\ncontent-length: *(\d+)", head)
    return bool(blank) and (len(body) >= int(length[1]) if length else body.endswith(b"\r\n\r\n"))


def post_at_rate(url: str, values: list[dict[str, Any]], rate: int, count: int,
                 sample: Callable[[], None]) -> list[Span]:
    address = urllib.parse.urlsplit(url)
    requests = [(f"POST {address.path} HTTP/1.1\r\nHost: {address.netloc}\r\n"
                 f"Content-Type: application/json\r\nIdempotency-Key: {uuid.uuid4()}\r\n"
                 f"Content-Length: {len(body)}\r\n\r\n{body}").encode()
                for body in random.choices([json.dumps(each) for each in values], k=count)]
    spans: list[Span] = []
    with contextlib.ExitStack() as stack, selectors.DefaultSelector() as selector:
        free = collections.deque(
            stack.enter_context(socket.create_connection((address.hostname, address.port or 80)))
            for _ in range(CONNECTIONS))
        for each in free:
            selector.register(each, selectors.EVENT_READ, each)
        waiting: dict[socket.socket, tuple[float, bytes]] = {}
        due = sampled = time.monotonic()
        while len(spans) < count:
            now = time.monotonic()
            if now > due + LIMIT_S:
                raise CompareError(f"{url} is more than {LIMIT_S} s behind")
            while requests and free and due <= now:
                free[0].sendall(requests.pop())
                waiting[free.popleft()] = (due, b"")
                due += 1 / rate
            if now >= sampled + SAMPLE_S:
                sample()
                sampled = now
            pause = due - time.monotonic() if requests and free else SAMPLE_S
            for key, _ in selector.select(pause):
                if not (part := key.data.recv(1 << 12)):
                    raise CompareError(f"{url} has closed a connection")
                began, answer = waiting.pop(key.data)
                if is_complete(answer + part):
                    spans.append((began, time.monotonic()))
                    free.append(key.data)
                else:
                    waiting[key.data] = (began, answer + part)
    sample()
    return spans


def tail_of(system: Store | Etcd, rate: int, seconds: int) -> tuple[float, str]:
    """Returns the p99.9 in ms, and a description with the causes of the slowest hundredth."""
    system.measure(system.workloads[0], 1, 1)  # wakes the store, and finds the leader of etcd
    usage.rest()
    values: list[dict[str, Any]] = (
        [{"key": "YQ==", "value": "VHV4LDE="}] if isinstance(system, Etcd)
        else [{"name": name, "quantity": 1} for name in PRODUCTS])
    url = system.url if isinstance(system, Etcd) else f"{system.front_end}/orders"
    suspects = Suspects()
    with sampler(system.pids(), suspects) as sample:
        # The first sixth, in which the connections are new, comes before the measured time.
        spans = sorted(post_at_rate(url, values, rate, rate * seconds * 6 // 5, sample))
    del spans[:-rate * seconds]
    spans.sort(key=lambda span: span[0] - span[1])
    ms = statistics.quantiles([1000 * (end - due) for due, end in spans], n=1000,
                              method="inclusive")
    causes = collections.Counter(map(suspects.cause_of, spans[:len(spans) // 100]))
    return ms[998], (f"p50 {ms[499]:.1f} ms, p99 {ms[989]:.1f} ms, p99.9 {ms[998]:.1f} ms; "
                     + ", ".join(f"{cause} {count}" for cause, count in causes.most_common()))


def measure_tails(plan: Any, work: pathlib.Path, store: Store, results: Results) -> None:
    def measure(system: Store | Etcd, rate: int, number: int) -> float:
        ms, text = tail_of(system, rate, plan.open_seconds)
        name = f"open {number + 1}: {system.name}, {rate:,} writes a second"
        results.details[name] = text
        progress(f"{name}: {text}")
        return ms

    half = round(store.measure("purchase", CONNECTIONS, plan.seconds).per_second / 2)
    results.set_figure("open-loop p99.9", measure(store, max(2, half), 0))
    if Etcd.name not in plan.peers:
        return
    (work / "open").mkdir()
    with started(Etcd(work / "open")) as etcd, paused([store]):
        for number in range(plan.open_rounds):
            tails = {}
            for system in in_turn((store, etcd), number):
                if system is store:
                    send([store], signal.SIGCONT)
                    wait_until(store.name, store.is_settled)
                tails[system] = measure(system, RATE, number)
                send([store], signal.SIGSTOP)
            results.add_round("p99.9 / etcd", tails[store] / tails[etcd])
