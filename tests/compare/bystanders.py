"""Those who use a store beside a rush: open pages, a door, and a shop that confirms."""

import concurrent.futures
import contextlib
import http.client
import json
import selectors
import socket
import ssl
import threading
import time
import urllib.parse
import uuid
from collections.abc import Iterator
from typing import Any

from processes import CompareError
from store import PRODUCTS, DeployedStore

# The time from one request of a bystander to the next, unless the answer takes longer.
PACE_S = 0.1
LIMIT_S = 30

Request = tuple[str, dict[str, str] | None]


class Client:
    """One connection to the store or to its proxy."""

    def __init__(self, store: DeployedStore, url: str) -> None:
        address = urllib.parse.urlsplit(url)
        trust = ssl.create_default_context(cafile=store.certificate("ca"))
        self.headers = {"Content-Type": "application/json", **store.header_values()}
        self.connection = (
            http.client.HTTPSConnection(address.netloc, timeout=LIMIT_S, context=trust)
            if address.scheme == "https"
            else http.client.HTTPConnection(address.netloc, timeout=LIMIT_S))

    def ask(self, method: str, path: str, body: object = None) -> Any:
        try:
            self.connection.request(method, path, None if body is None else json.dumps(body),
                                    {**self.headers, "Idempotency-Key": str(uuid.uuid4())})
            response = self.connection.getresponse()
            text = response.read()
        except (OSError, http.client.HTTPException) as error:
            self.close()
            raise CompareError(f"{path}: {error}") from error
        if response.status != 200:
            raise CompareError(f"{path}: {response.status} {text!r}")
        return json.loads(text)["data"]

    def close(self) -> None:
        self.connection.close()


def scans_and_confirms(store: DeployedStore, count: int) -> dict[str, list[Request]]:
    """Buys tickets and reserves baskets, and returns the requests that conclude them."""
    name = PRODUCTS[1]
    with contextlib.closing(Client(store, store.front_end)) as client:
        order = client.ask("POST", "/orders", {"name": name, "quantity": count})["order_number"]
        tickets = client.ask("GET", f"/orders/{order}/tickets?limit={count}")
        basket = {"lines": [{"name": name, "quantity": 1}], "expires_in": 86400}
        ids = [client.ask("POST", "/checkouts", basket)["id"] for _ in range(count)]
    return {"scan": [("/admissions", {"code": each["code"], "at": name}) for each in tickets],
            "confirm": [(f"/checkouts/{each}/confirm", None) for each in ids]}


def seconds_of(client: Client, requests: list[Request], ended: threading.Event) -> list[float]:
    """Sends requests until the event. One that fails counts with the whole time limit."""
    times: list[float] = []
    for path, body in requests:
        began = time.monotonic()
        try:
            client.ask("POST", path, body)
            times.append(time.monotonic() - began)
        except CompareError:
            times.append(LIMIT_S)
        if ended.wait(max(0, began + PACE_S - time.monotonic())):
            break
    return times


@contextlib.contextmanager
def concluding(store: DeployedStore, url: str, seconds: int) -> Iterator[dict[str, list[float]]]:
    """Scans and confirms meanwhile. The result has the time of each request afterwards."""
    times: dict[str, list[float]] = {}
    ended = threading.Event()
    with contextlib.ExitStack() as stack:
        running = {}
        threads = stack.enter_context(concurrent.futures.ThreadPoolExecutor())
        stack.callback(ended.set)
        for kind, requests in scans_and_confirms(store, round(seconds / PACE_S)).items():
            client = stack.enter_context(contextlib.closing(Client(store, url)))
            client.ask("POST", *requests.pop())  # both have been at work before the rush
            running[kind] = threads.submit(seconds_of, client, requests, ended)
        yield times
        ended.set()
        times.update((kind, each.result()) for kind, each in running.items())


def drain(streams: list[socket.socket], ended: threading.Event) -> None:
    with selectors.DefaultSelector() as selector:
        for stream in streams:
            selector.register(stream, selectors.EVENT_READ, stream)
        while not ended.wait(0.5):
            if not all(key.data.recv(1 << 20) for key, _ in selector.select(0)):
                raise CompareError("a stream was closed")


@contextlib.contextmanager
def open_pages(store: DeployedStore, port: int, count: int) -> Iterator[None]:
    """Reads streams of the products through a proxy meanwhile."""
    request = "\r\n".join(["GET /streams/products HTTP/1.1", f"Host: 127.0.0.1:{port}",
                           "Accept: text/event-stream", *store.headers, "", ""])
    ended = threading.Event()
    with contextlib.ExitStack() as stack, concurrent.futures.ThreadPoolExecutor() as threads:
        streams = []
        for _ in range(count):
            stream = stack.enter_context(socket.create_connection(("127.0.0.1", port), LIMIT_S))
            stream.sendall(request.encode())
            streams.append(stream)
        for stream in streams:
            if not (head := stream.recv(1 << 12)).startswith(b"HTTP/1.1 200"):
                raise CompareError(f"a stream was refused: {head!r}")
        reading = threads.submit(drain, streams, ended)
        try:
            yield
        finally:
            ended.set()
        reading.result()
