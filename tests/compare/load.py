"""Sends requests to a system, and measures their throughput and latency with wrk."""

import dataclasses
import json
import pathlib
import re
import statistics
import urllib.error
import urllib.request
from typing import Any

import usage
from processes import CompareError, System, run

REQUESTS = pathlib.Path(__file__).with_name("requests.lua")
# For TLS handshakes. Systems without TLS wait too, because the length of a run affects how wrk
# corrects its percentiles.
CONNECT_SECONDS = 1
MILLISECONDS = {"us": 0.001, "ms": 1.0, "s": 1000.0, "m": 60_000.0}

# Requests to loopback addresses must not go to a proxy that the environment configures.
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


@dataclasses.dataclass(frozen=True)
class Measurement:
    """The result of one run of a load generator. Latencies are in milliseconds, or None if unknown."""

    # The number of requests, or of whole checkouts, that got the expected answer.
    done: int
    per_second: float
    p50: float | None
    p99: float | None
    failed: int
    # The steal time during the run, as a percentage of the time of all cores.
    steal: float | None = None
    # The CPU time of the system's processes, in microseconds, divided by `done`.
    cpu_us: float | None = None


@dataclasses.dataclass(frozen=True)
class Burst:
    """What clients got that all began at the same time. Times are seconds since then."""

    # The times of the first and the last success, or the end of the burst if there was none.
    first: float
    last: float
    each_second: tuple[int, ...]
    # Answers with the status 503.
    refused: int
    # Other unexpected answers, socket errors and timeouts.
    failed: int

    @property
    def done(self) -> int:
        return sum(self.each_second)

    def __str__(self) -> str:
        return (f"{self.done:,} successes from {self.first:.2f} to {self.last:.2f} s; in each second: "
                f"{' '.join(map(str, self.each_second))}; 503: {self.refused:,}; errors: {self.failed:,}")


def with_usage(system: System, workload: str, connections: int, seconds: int) -> Measurement:
    """Measures a system, and lets the disk come to rest. The CPU time includes this rest."""
    pids = system.pids()
    cpu_before, (steal_before, total_before) = usage.cpu_seconds(pids), usage.core_ticks()
    measurement = system.measure(workload, connections, seconds)
    steal, total = usage.core_ticks()
    usage.rest()
    cpu = usage.cpu_seconds(pids) - cpu_before
    return dataclasses.replace(measurement, steal=100 * (steal - steal_before) / (total - total_before),
                               cpu_us=1e6 * cpu / measurement.done if measurement.done else None)


def answers(url, body=None, headers=None):
    """Sends a GET, or a POST of a JSON value, and returns whether the status is 200."""
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data,
                                     {"Content-Type": "application/json", **(headers or {})})
    try:
        with HTTP.open(request, timeout=10) as response:
            return response.status == 200
    except (OSError, urllib.error.URLError):
        return False


def wrk_command(connections: int, headers: tuple[str, ...]) -> list[str]:
    return ["wrk", "-t1", f"-c{connections}", "--timeout", "10s", "--latency",
            *(f"--header={header}" for header in headers)]


def wrk(url: str, connections: int, seconds: int, requests: tuple[str, ...] = (),
        headers: tuple[str, ...] = ()) -> Measurement:
    """Runs wrk with the arguments of requests.lua. Without any, it repeats one GET, which costs wrk less."""
    command = wrk_command(connections, headers)
    if requests:
        return parse_script(run([*command, f"-d{seconds + CONNECT_SECONDS}s", "-s", str(REQUESTS),
                                 url, "--", str(CONNECT_SECONDS), *requests]))
    return parse_wrk(run([*command, f"-d{seconds}s", url]))


def wrk_list(url: str, connections: int, seconds: int, file: pathlib.Path,
             headers: tuple[str, ...] = ()) -> Measurement:
    """Posts the lines of a file. They may run out early, so the time ends with the last success."""
    found = last_line(run([*wrk_command(connections, headers), f"-d{seconds + CONNECT_SECONDS}s", "-s",
                           str(REQUESTS), url, "--", str(CONNECT_SECONDS), "list", str(file)]))
    if not found["done"]:
        raise CompareError(f"no request of {file.name} succeeded")
    return Measurement(found["done"], 1000 * found["done"] / max(1, found["last_ms"]), None, None,
                       found["failed"])


def wrk_burst(url: str, connections: int, seconds: int, requests: tuple[str, ...],
              headers: tuple[str, ...]) -> Burst:
    """Runs wrk without time for connecting."""
    return parse_burst(run([*wrk_command(connections, headers), f"-d{seconds}s", "-s", str(REQUESTS),
                            url, "--", "0", *requests]), seconds)


def parse_burst(text: str, seconds: int) -> Burst:
    """wrk stops a little late; successes after the given seconds do not count."""
    found = last_line(text)
    each_second = tuple((found["each_second"] + [0] * seconds)[:seconds])
    first, last = (min(found[name] / 1000, seconds) if found["done"] else seconds for name in ("first_ms", "last_ms"))
    return Burst(first, last, each_second, found["refused"], found["failed"] - found["refused"])


def last_line(text: str) -> Any:
    """Parses the last line of the output, which requests.lua has printed."""
    try:
        return json.loads(text.strip().rpartition("\n")[2])
    except ValueError:
        raise CompareError(f"wrk printed no result:\n{text}") from None


def parse_script(text: str) -> Measurement:
    found = last_line(text)
    return Measurement(found["done"], 1e6 * found["done"] / found["us"], found["p50_us"] / 1000,
                       found["p99_us"] / 1000, found["failed"])


def parse_wrk(text):
    """Parses the report of wrk. Failed requests do not count as throughput."""
    def percentile(p):
        found = re.search(rf"^\s*{p}%\s+([\d.]+)(us|ms|s|m)\s*$", text, re.MULTILINE)
        return float(found[1]) * MILLISECONDS[found[2]] if found else None

    requests = re.search(r"(\d+) requests in", text)
    rate = re.search(r"Requests/sec:\s+([\d.]+)", text)
    if requests is None or rate is None:
        raise CompareError(f"wrk printed no result:\n{text}")
    total = int(requests[1])
    bad_status = re.search(r"Non-2xx or 3xx responses: (\d+)", text)
    bad_socket = re.search(r"Socket errors: connect (\d+), read (\d+), write (\d+), timeout (\d+)", text)
    refused = int(bad_status[1]) if bad_status else 0
    failed = refused + (sum(map(int, bad_socket.groups())) if bad_socket else 0)
    share = (total - refused) / total if total else 0.0
    return Measurement(total - refused, float(rate[1]) * share, percentile(50), percentile(99), failed)


def percentile_of(values, p):
    return statistics.quantiles(values, n=100, method="inclusive")[p - 1] if len(values) > 1 else None
