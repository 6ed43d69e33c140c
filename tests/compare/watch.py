"""Watches whether a store takes load for a failure."""

import concurrent.futures
import contextlib
import dataclasses
import http.client
import threading
from collections.abc import Iterator

from buyers import client_context
from processes import wait_until
from store import DeployedStore, Store

CHECK_INTERVAL_S = 0.25
CHECK_LIMIT_S = 2


@dataclasses.dataclass
class Symptoms:
    # How often the front end has logged "not ready".
    not_ready: int = 0
    # By how much the terms of all groups have risen.
    elections: int = 0
    # The status of each health check, or None if it got no answer in time.
    checks: list[int | None] = dataclasses.field(default_factory=list)

    @property
    def failed_checks(self) -> int:
        return len(self.checks) - self.checks.count(200)

    def __str__(self) -> str:
        return (f'"not ready": {self.not_ready}; failed health checks: {self.failed_checks} of '
                f"{len(self.checks)} ({self.checks.count(None)} without an answer); "
                f"elections: {self.elections}")


def check_health(store: Store, stop: threading.Event) -> list[int | None]:
    """Asks the front end's observe port as a load balancer does, each time on a new connection."""
    address, context = f"127.0.0.1:{store.port + 200}", client_context()
    if isinstance(store, DeployedStore):
        context.load_cert_chain(store.certificate("monitor"))
    checks: list[int | None] = []
    while not stop.wait(CHECK_INTERVAL_S):
        connection = (http.client.HTTPSConnection(address, timeout=CHECK_LIMIT_S, context=context)
                      if store.scheme == "https"
                      else http.client.HTTPConnection(address, timeout=CHECK_LIMIT_S))
        try:
            with contextlib.closing(connection):
                connection.request("GET", "/health")
                checks.append(connection.getresponse().status)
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
    with concurrent.futures.ThreadPoolExecutor() as threads:
        checks = threads.submit(check_health, store, stop)
        try:
            yield symptoms
        finally:
            stop.set()
    symptoms.checks = checks.result()
    symptoms.elections = settled_terms(store) - terms
    symptoms.not_ready = log.read_bytes()[offset:].count(b"not ready")
