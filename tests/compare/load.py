"""Sends requests to a system, and measures their throughput and latency with wrk."""

import dataclasses
import json
import re
import statistics
import urllib.error
import urllib.request

from processes import CompareError, run

MILLISECONDS = {"us": 0.001, "ms": 1.0, "s": 1000.0, "m": 60_000.0}

# Requests to loopback addresses must not go to a proxy that the environment configures.
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


@dataclasses.dataclass(frozen=True)
class Measurement:
    """The result of one run of a load generator. Latencies are in milliseconds, or None if unknown."""

    per_second: float
    p50: float | None
    p99: float | None
    failed: int
    # The steal time during the run, as a percentage of the time of all cores.
    steal: float | None = None


def core_ticks():
    """Returns the steal time and the total time of all cores since the machine started; see proc_stat(5).

    Steal time is the time in which a core of a virtual machine had work, but its host did not run it.
    """
    with open("/proc/stat", encoding="ascii") as f:
        ticks = [int(field) for field in f.readline().split()[1:9]]
    return ticks[7], sum(ticks)


def with_steal(measure, connections, seconds):
    """Calls a function that returns a Measurement, and adds the steal time during the call."""
    steal_before, total_before = core_ticks()
    measurement = measure(connections, seconds)
    steal, total = core_ticks()
    return dataclasses.replace(measurement, steal=100 * (steal - steal_before) / (total - total_before))


def answers(url, body=None):
    """Sends a GET, or a POST of a JSON value, and returns whether the status is 200."""
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json"})
    try:
        with HTTP.open(request, timeout=10) as response:
            return response.status == 200
    except (OSError, urllib.error.URLError):
        return False


def post_script(path, bodies, keyed=False):
    """Writes a script with which wrk posts the given JSON values in turn, and returns its path.

    If keyed is true, each request has an Idempotency-Key that no other request or run has.
    """
    key = '  wrk.headers["Idempotency-Key"] = run .. "-" .. sent\n' if keyed else ""
    texts = ", ".join(f"[[{json.dumps(body)}]]" for body in bodies)
    path.write_text(
        f"local bodies, sent = {{{texts}}}, 0\n"
        'local run = io.open("/proc/sys/kernel/random/uuid"):read()\n'
        'wrk.method = "POST"\n'
        'wrk.headers["Content-Type"] = "application/json"\n'
        "request = function()\n"
        f"  sent = sent + 1\n{key}"
        "  return wrk.format(nil, nil, nil, bodies[sent % #bodies + 1])\n"
        "end\n", encoding="utf-8")
    return path


def wrk(url, connections, seconds, script=None):
    command = ["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "--timeout", "10s", "--latency"]
    if script is not None:
        command += ["-s", str(script)]
    return parse_wrk(run(command + [url]))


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
    return Measurement(float(rate[1]) * share, percentile(50), percentile(99), failed)


def percentile_of(values, p):
    return statistics.quantiles(values, n=100, method="inclusive")[p - 1] if len(values) > 1 else None
