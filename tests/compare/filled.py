"""A store with many orders, tickets and waiting buyers, in a directory that can be copied."""

import contextlib
import dataclasses
import http.client
import json
import pathlib
import ssl
import time
import uuid
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from processes import CompareError, free_port_range, progress, wait_until
from store import FILL_CONNECTIONS, PLENTY, DeployedStore

KINDS = ("default", "ratis")
# The most checkouts with tickets, and the most that wait.
BUYERS = 4_000
PRODUCTS_OF_A_POOL = 20
# Purchases and checkouts alternate this often, so that the checkouts are all over the store.
SLICES = 4
CLIENTS = 32
REQUEST_LIMIT_S = 60
DAY_S = 86_400
QUEUED = "Seat"

# A path, and the body of a POST or None.
Request = tuple[str, object]


@dataclasses.dataclass
class Facts:
    """What the file facts.json says about the store in its directory."""

    kind: str
    checkout: str
    port_base: int = 0
    token: str = ""
    # The number of orders after the filling.
    orders: int = 0
    pools: list[str] = dataclasses.field(default_factory=list)
    pooled: list[str] = dataclasses.field(default_factory=list)
    confirmed: list[str] = dataclasses.field(default_factory=list)
    waiting: list[str] = dataclasses.field(default_factory=list)

    @staticmethod
    def read(directory: pathlib.Path) -> "Facts":
        return Facts(**json.loads((directory / "facts.json").read_bytes()))


def basket(product: str, quantity: int, **fields: object) -> Request:
    return "/checkouts", dict(fields, lines=[{"name": product, "quantity": quantity}])


def entry(customer: str) -> Request:
    return basket(QUEUED, 1, customer=customer, wait=True, expires_in=DAY_S)


class FilledStore(DeployedStore):
    """A default store, or a deployed one with Ratis."""

    engine = "ratis"

    def __init__(self, directory: pathlib.Path, facts: Facts) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        super().__init__(directory)
        self.directory, self.facts = directory, facts
        self.checkout = pathlib.Path(facts.checkout)
        self.launcher = self.checkout / "bin" / "toyctl"
        self.base = facts.port_base
        self.scheme = "https" if facts.kind == "ratis" else "http"
        self.use_token()

    def use_token(self) -> None:
        if self.facts.token:
            header = f"Authorization: Bearer {self.facts.token}"
            self.headers = (header,)  # type: ignore[assignment]

    def save(self) -> None:
        text = json.dumps(dataclasses.asdict(self.facts))
        (self.directory / "facts.json").write_text(text, encoding="utf-8")

    def start(self) -> None:
        """Starts a new store, or the one in the directory, on ports that are free now."""
        self.base = self.facts.port_base = free_port_range(300)
        cluster = self.data / "cluster.json"
        options = ["--wait-timeout=300"]
        if cluster.exists():
            moved = {**json.loads(cluster.read_bytes()), "port_base": self.base}
            cluster.write_text(json.dumps(moved), encoding="utf-8")
        else:
            options.append(f"--catalog={self.catalog}")
        if self.scheme == "https":
            options.append(f"--config={self.settings}")
            if not self.settings.exists():
                self.create_settings()
                create = ("-ojson", "token", "create", "shop", "--role=operate")
                created = json.loads(self.toyctl("--config", self.settings, *create))
                self.facts.token = created["secret"]
                self.use_token()
        self.save()
        self.up(*options)

    def stop(self) -> None:
        if self.data.exists():
            self.toyctl("down")

    def connect(self) -> http.client.HTTPConnection:
        address = f"127.0.0.1:{self.port}"
        if self.scheme == "http":
            return http.client.HTTPConnection(address, timeout=REQUEST_LIMIT_S)
        trust = ssl.create_default_context(cafile=self.certificate("ca"))
        return http.client.HTTPSConnection(address, timeout=REQUEST_LIMIT_S, context=trust)

    def ask(self, connection: http.client.HTTPConnection, request: Request) -> Any:
        """Returns the data of the answer. Repeats the request after status 503."""
        path, body = request
        headers = self.header_values()
        if body is not None:
            headers |= {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
        deadline = time.monotonic() + REQUEST_LIMIT_S
        while True:
            data = None if body is None else json.dumps(body).encode()
            connection.request("POST" if data else "GET", path, data, headers)
            response = connection.getresponse()
            answer = response.read()
            if response.status == 200:
                return json.loads(answer)["data"]
            if response.status != 503 or time.monotonic() > deadline:
                raise CompareError(f"{path}: {answer.decode()}")
            time.sleep(0.1)

    def ask_all(self, requests: Sequence[Request]) -> list[Any]:
        """Sends requests on several connections, and returns the answers in the same order."""
        answers: list[Any] = [None] * len(requests)

        def client(first: int) -> None:
            with contextlib.closing(self.connect()) as connection:
                for number in range(first, len(requests), CLIENTS):
                    answers[number] = self.ask(connection, requests[number])

        with ThreadPoolExecutor(CLIENTS) as clients:
            list(clients.map(client, range(min(CLIENTS, len(requests)))))
        return answers

    def get(self, path: str) -> Any:
        return self.ask_all([(path, None)])[0]

    def orders(self) -> int:
        return sum(order["number"] + 1 for order in self.get("/orders?newest=1"))

    def await_usual_leaders(self) -> None:
        """An election can begin a moment after a pause, so one good answer is not enough."""

        def has_them() -> bool:
            time.sleep(0.25)
            cluster = self.get("/cluster")
            return cluster["health"] == "healthy" and all(
                group["leader"] == group["preferred"] for group in cluster["groups"]
            )

        wait_until(f"the store of {self.checkout}", lambda: has_them() and has_them())

    def add_products(self, count: int) -> None:
        """Adds products that share pools, and a queue whose only unit is reserved."""

        def product(name: str, pool: str) -> dict[str, object]:
            uses = [{"name": pool, "quantity": 1}]
            return {"action": "add", "name": name, "price": 20, "quantity": PLENTY, "uses": uses}

        facts = self.facts
        facts.pools = [f"Hall-{number}" for number in range(1 + count // PRODUCTS_OF_A_POOL)]
        changes = [{"action": "add-pool", "name": "Queue", "quantity": 1, "queue": True}]
        changes.append(product(QUEUED, "Queue"))
        for pool in facts.pools:
            names = [f"{pool}-{number}" for number in range(PRODUCTS_OF_A_POOL)]
            facts.pooled += names
            changes.append({"action": "add-pool", "name": pool, "quantity": PLENTY})
            changes += [product(name, pool) for name in names]
        for first in range(0, len(changes), 400):
            body = {"user": "filled.py", "changes": changes[first:first + 400]}
            self.ask_all([("/product-changes", body)])
        self.ask_all([entry("first")])

    def fill(self, orders: int) -> None:
        facts, buyers = self.facts, min(BUYERS, max(SLICES, orders // 4))
        self.add_products(buyers // 2)
        for part in range(SLICES):
            numbers = range(part, buyers, SLICES)
            products = [facts.pooled[number % len(facts.pooled)] for number in numbers]
            bought = self.ask_all([
                basket(product, 2, customer=f"buyer-{n}", reference=f"cart-{n}", confirm=True)
                for n, product in zip(numbers, products)
            ])
            entered = self.ask_all([entry(f"waiting-{number}") for number in numbers])
            if any(checkout["state"] != "waiting" for checkout in entered):
                raise CompareError("a checkout does not wait in the queue")
            facts.confirmed += [checkout["id"] for checkout in bought]
            facts.waiting += [checkout["id"] for checkout in entered]
            self.buy_until(orders * (part + 1) // SLICES)
        facts.orders = self.orders()
        self.save()

    def buy_until(self, orders: int) -> None:
        rate = 0.0
        while (missing := orders - self.orders()) > 0:
            progress(f"{self.facts.kind}: {missing:,} purchases until {orders:,} orders")
            # Each run begins with TLS handshakes, for which a new store needs long.
            connections = FILL_CONNECTIONS if rate else CLIENTS
            seconds = max(1, min(10, int(missing / rate))) if rate else 1
            rate = self.measure("purchase", connections, seconds).per_second
            if not rate and connections == CLIENTS:
                raise CompareError("the store sells nothing")
