"""Watches whether a store takes load for a failure."""

import concurrent.futures
import contextlib
import dataclasses
import http.client
import re
import threading
from collections.abc import Callable, Iterator

from buyers import client_context
from processes import wait_until
from store import DeployedStore, Store

CHECK_INTERVAL_S = 0.25
CHECK_LIMIT_S = 2
METRICS_LIMIT_S = 30


@dataclasses.dataclass
class Symptoms:
    # How often the front end has logged "not ready".
    not_ready: int = 0
    # By how much the terms of all groups have risen.
    elections: int = 0
    # The status of each health check, or None if it got no answer in time.
    checks: list[int | None] = dataclasses.field(default_factory=list)
    # How many leases the front end has lost, or None if its release does not count them.
    lost_leases: int | None = None

    @property
    def failed_checks(self) -> int:
        return len(self.checks) - self.checks.count(200)

    def __str__(self) -> str:
        return (f'"not ready": {self.not_ready}; failed health checks: {self.failed_checks} of '
                f"{len(self.checks)} ({self.checks.count(None)} without an answer); "
                f"elections: {self.elections}; lost leases: {self.lost_leases}")


def observer(store: Store, limit_s: float) -> Callable[[str], tuple[int, bytes]]:
    """Returns a function that gets a path of the front end's observe port on a new connection."""
    address, context = f"127.0.0.1:{store.port + 200}", client_context()
    if isinstance(store, DeployedStore):
        context.load_cert_chain(store.certificate("monitor"))

    def get(path: str) -> tuple[int, bytes]:
        connection = (http.client.HTTPSConnection(address, timeout=limit_s, context=context)
                      if store.scheme == "https"
                      else http.client.HTTPConnection(address, timeout=limit_s))
        with contextlib.closing(connection):
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read()

    return get


def lost_leases(metrics: bytes) -> int | None:
    found = re.search(rb"^toystore_cache_leases_lost_total (\S+)", metrics, re.MULTILINE)
    return int(float(found[1])) if found else None


def check_health(store: Store, stop: threading.Event) -> list[int | None]:
    """Asks the front end as a load balancer does."""
    get = observer(store, CHECK_LIMIT_S)
    checks: list[int | None] = []
    while not stop.wait(CHECK_INTERVAL_S):
        try:
            checks.append(get("/health")[0])
        except (OSError, http.client.HTTPException):
            checks.append(None)
    return checks


def settled_terms(store: Store) -> int:
    """Waits until the store is healthy, and returns the sum of the terms of its groups."""
    wait_until(store.name, store.is_settled)
    return sum(group["term"] or 0 for group in store.status()["cluster"]["groups"])


@contextlib.contextmanager
def watched(store: Store) -> Iterator[Symptoms]:
    """Yields the symptoms, which are known after the block, when the store is healthy again."""
    log = store.data / "logs" / "frontend.log"
    symptoms, stop = Symptoms(), threading.Event()
    terms, offset = settled_terms(store), log.stat().st_size
    get = observer(store, METRICS_LIMIT_S)
    before = lost_leases(get("/metrics")[1])
    with concurrent.futures.ThreadPoolExecutor() as threads:
        checks = threads.submit(check_health, store, stop)
        try:
            yield symptoms
        finally:
            stop.set()
    symptoms.checks = checks.result()
    symptoms.elections = settled_terms(store) - terms
    symptoms.not_ready = log.read_bytes()[offset:].count(b"not ready")
    after = lost_leases(get("/metrics")[1])
    symptoms.lost_leases = None if before is None or after is None else after - before
