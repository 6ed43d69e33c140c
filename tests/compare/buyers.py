"""Buyers who arrive together, each on a new TLS connection, to send one request.

One thread serves all sockets, so that the client takes little CPU time from the server.
"""

import contextlib
import dataclasses
import heapq
import json
import re
import selectors
import socket
import ssl
import time
import uuid
from collections.abc import Generator, Iterator

from load import Burst
from processes import CompareError

LIMIT_S = 60
# After a failure, and after a refusal without Retry-After.
PAUSE_S = 1
KEY_SHARE, X25519 = 51, 29

# A buyer waits for an event of a socket, or for a number of seconds.
Wait = tuple[socket.socket, int] | float


@dataclasses.dataclass(frozen=True)
class Response:
    status: int
    retry_after: int
    keeps_connection: bool


def key_shares(context: ssl.SSLContext) -> list[int]:
    """Returns the groups for which the ClientHello has a key; see RFC 8446, 4.1.2 and 4.2.8."""
    sent = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        context.wrap_bio(ssl.MemoryBIO(), sent).do_handshake()

    def entries(data: bytes) -> Iterator[tuple[int, bytes]]:
        data = data[2:]  # the length of the list
        while data:
            end = 4 + int.from_bytes(data[2:4], "big")
            yield int.from_bytes(data[:2], "big"), data[4:end]
            data = data[end:]

    rest = sent.read()[43:]  # two headers, the version and the random number
    for size in (1, 2, 1):  # the session, the ciphers and the compressions
        rest = rest[size + int.from_bytes(rest[:size], "big"):]
    return [group for group, _ in entries(dict(entries(rest))[KEY_SHARE])]


def client_context() -> ssl.SSLContext:
    """Returns settings for TLS 1.3 with X25519, which check no certificate."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    # Like a browser, OpenSSL names further groups by default, which a server may prefer.
    if key_shares(context) != [X25519]:
        with contextlib.suppress(ValueError, ssl.SSLError):
            context.set_ecdh_curve("X25519")
    if key_shares(context) != [X25519]:
        raise CompareError(f"{ssl.OPENSSL_VERSION} does not ask for X25519 alone; use Python 3.12")
    return context


def parse_response(data: bytes) -> Response | None:
    """Returns None while a part is missing. A body without a length is not awaited."""
    head, complete, body = data.lower().partition(b"\r\n\r\n")
    length = re.search(rb"\ncontent-length: *(\d+)", head)
    if not complete or (length and len(body) < int(length[1])):
        return None
    pause = re.search(rb"\nretry-after: *(\d+)", head)
    return Response(int(head.split()[1]), int(pause[1]) if pause else PAUSE_S,
                    bool(length) and not re.search(rb"\nconnection: *close", head))


def reservation(port: int, product: str, headers: tuple[str, ...], wait: bool = False) -> bytes:
    """Returns the request that requests.lua calls "reserve". With wait, it may join a queue."""
    key = str(uuid.uuid4())
    body = json.dumps({"lines": [{"name": product, "quantity": 2}], "customer": key,
                       "expires_in": 86_400, **({"wait": True} if wait else {})})
    return "\r\n".join(["POST /checkouts HTTP/1.1", f"Host: 127.0.0.1:{port}", *headers,
                        "Content-Type: application/json", f"Idempotency-Key: {key}",
                        f"Content-Length: {len(body)}", "", body]).encode()


def exchange(connection: ssl.SSLSocket, request: bytes) -> Generator[Wait, None, Response]:
    """Sends a request, after the handshake if that is due, and reads the response."""
    received = b""
    while True:
        try:
            if request:
                request = request[connection.send(request):]
            elif part := connection.recv(16_384):
                received += part
                if response := parse_response(received):
                    return response
            else:
                raise ConnectionError("closed before the response")
        except ssl.SSLWantReadError:
            yield connection, selectors.EVENT_READ
        except ssl.SSLWantWriteError:
            yield connection, selectors.EVENT_WRITE


class Buyers:
    """One burst at a port of this machine."""

    def __init__(self, port: int) -> None:
        self.port = port
        self.context = client_context()
        self.successes: list[float] = []
        self.refused = 0
        self.failed = 0

    def buy(self, request: bytes) -> Generator[Wait, None, None]:
        """Repeats a request until it succeeds. No connection resumes the session of another."""
        while True:
            try:
                with socket.socket() as plain:
                    plain.setblocking(False)
                    plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    plain.connect_ex(("127.0.0.1", self.port))
                    yield plain, selectors.EVENT_WRITE
                    plain.getpeername()  # raises if the connection has failed
                    with self.context.wrap_socket(plain, do_handshake_on_connect=False) as secure:
                        if (yield from self._ask(secure, request)):
                            return
            except OSError:
                self.failed += 1
                yield PAUSE_S

    def _ask(self, connection: ssl.SSLSocket, request: bytes) -> Generator[Wait, None, bool]:
        """Returns whether the request has succeeded before the server gave up the connection."""
        while True:
            response = yield from exchange(connection, request)
            if response.status in (200, 201):
                self.successes.append(time.monotonic())
                return True
            if response.status == 503:
                self.refused += 1
            else:
                self.failed += 1
            if not response.keeps_connection:
                connection.close()
            yield response.retry_after
            if not response.keeps_connection:
                return False

    def send(self, requests: list[bytes], limit: float = LIMIT_S) -> Burst:
        """Starts a buyer for each request. If one has no success, the last time is the limit."""
        buyers = [self.buy(request) for request in requests]
        began = time.monotonic()
        sleeping = [(began, number) for number in range(len(buyers))]
        with selectors.DefaultSelector() as selector, contextlib.ExitStack() as stack:
            for buyer in buyers:
                stack.callback(buyer.close)

            def advance(number: int) -> None:
                wait = next(buyers[number], None)
                if isinstance(wait, tuple):
                    selector.register(*wait, number)
                elif wait is not None:
                    heapq.heappush(sleeping, (time.monotonic() + wait, number))

            while len(self.successes) < len(buyers) and (now := time.monotonic()) < began + limit:
                while sleeping and sleeping[0][0] <= now:
                    advance(heapq.heappop(sleeping)[1])
                wake = min(sleeping[0][0], began + limit) if sleeping else began + limit
                for key, _ in selector.select(wake - now):
                    selector.unregister(key.fileobj)
                    advance(key.data)
        times = [each - began for each in self.successes]
        last = max(times) if len(times) == len(buyers) else limit
        seconds = [int(each) for each in times]
        return Burst(min(times, default=limit), last,
                     tuple(map(seconds.count, range(int(last) + 1))), self.refused, self.failed)
