"""The toy store of this checkout, with its default settings and as it is deployed."""

import dataclasses
import json
import os
import pathlib
import time
import uuid
from typing import Any

from load import Measurement, answers, wrk
from processes import CompareError, System, free_port_range, progress, run

TOYCTL = pathlib.Path(__file__).resolve().parents[2] / "bin" / "toyctl"
PRODUCTS = ("Tux", "Whale", "Fox", "Python", "Barbie", "Lego", "Monopoly", "Frisbee", "Marbles", "Giraffe")
SOLD_OUT = "Ticket"
PLENTY = 1_000_000_000
# Many connections make large batches, which fill a store sooner.
FILL_CONNECTIONS = 256
STATUS_ATTEMPTS = 10
# The exit codes of `toyctl status` while a node is not ready, or no leader is known.
UNHEALTHY = (4, 10, 11)


class Store(System):
    """A store with the default settings."""

    name = "store"
    workloads = ("purchase", "keyless", "browse", "checkout", "checkout-one", "refusal", "read")
    programs = ("wrk",)
    launcher = TOYCTL
    scheme = "http"
    environment = {}
    headers = ()

    def __init__(self, work):
        self.data = work / self.name
        self.base = None
        self.processes = []
        self.catalog = work / "catalog.csv"
        rows = [f"{product},15.99,{PLENTY},never" for product in PRODUCTS] + [f"{SOLD_OUT},15.99,0,never"]
        self.catalog.write_text("\n".join(["name,price,quantity,restock", *rows]) + "\n", encoding="utf-8")

    def toyctl(self, *arguments, **options):
        return run([self.launcher, "--data", self.data, "--port-base", str(self.base), *arguments],
                   env={**os.environ, **self.environment}, **options)

    def prepare(self):
        run([self.launcher, "version"], limit=1800)  # builds the distribution if it does not exist
        caches = pathlib.Path(self.launcher).resolve().parents[1] / "toyctl/target/dist/aot"
        if (caches / "without-profiles").exists():
            run([self.launcher, "train"], limit=1800)

    def start(self):
        # The nodes use ports up to 299 above the port base.
        self.base = free_port_range(300)
        self.up("--catalog", str(self.catalog))
        if not self.buy():
            raise CompareError("the store is up, but the first purchase failed")

    def buy(self) -> bool:
        return bool(answers(f"{self.front_end}/orders", {"name": PRODUCTS[0], "quantity": 1},
                            {"Idempotency-Key": str(uuid.uuid4())}))

    def up(self, *options: str) -> None:
        self.toyctl("up", *options)
        self.processes = []

    def stop(self):
        if self.data.exists():
            self.toyctl("down", "--wipe", "--yes")

    @property
    def port(self) -> int:
        return self.base + 3

    @property
    def front_end(self):
        return f"{self.scheme}://127.0.0.1:{self.port}"

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        if workload == "read":
            return wrk(f"{self.front_end}/products/{PRODUCTS[0]}", connections, seconds, headers=self.headers)
        products = {"refusal": (SOLD_OUT,), "checkout-one": PRODUCTS[:1]}.get(workload, PRODUCTS)
        workload = workload.removesuffix("-one")
        measured = wrk(self.front_end, connections, seconds, (workload, *products), self.headers)
        # wrk times single requests, but a checkout has two.
        return dataclasses.replace(measured, p50=None, p99=None) if workload == "checkout" else measured

    def fill(self, orders: int) -> None:
        missing = orders - self.orders()
        # A store that has just started needs long for the TLS handshakes of many connections.
        connections = FILL_CONNECTIONS // 16
        while missing > 0:
            progress(f"{self.name}: {missing:,} more purchases")
            done = self.measure("purchase", connections, 10).done
            connections = min(4 * connections, FILL_CONNECTIONS)
            if not done:
                raise CompareError(f"{self.name} sells nothing")
            missing -= done

    def bytes_per_order(self) -> float:
        size = max(file.stat().st_size for file in self.data.glob("order-*/*.mv.db"))
        return size / self.orders()

    def seconds_of_status(self):
        """Returns how long the command `toyctl status` takes."""
        began = time.monotonic()
        self.toyctl("status")
        return time.monotonic() - began

    def nodes(self):
        # A store that has just started on a busy machine can be degraded for a moment.
        for attempt in range(1, STATUS_ATTEMPTS + 1):
            try:
                return json.loads(self.toyctl("-o", "json", "status"))["nodes"]
            except CompareError:
                if attempt == STATUS_ATTEMPTS:
                    raise

    def status(self) -> Any:
        return json.loads(self.toyctl("-o", "json", "status", accepted=(0, *UNHEALTHY)))

    def is_settled(self) -> bool:
        """Returns whether all nodes are ready, and no leader is about to change."""
        status = self.status()
        return status["health"] == "healthy" and all(
            group["leader"] == group["preferred"] for group in status["cluster"]["groups"])

    def orders(self):
        return max(node["orders"] or 0 for node in self.nodes())

    def pids(self) -> list[int]:
        self.processes = self.processes or sorted({node["pid"] for node in self.nodes()})
        return self.processes


class DeployedStore(Store):
    """A store with the settings of `config init --hosts`, whose three hosts are loopback addresses."""

    workloads = ("purchase", "browse", "checkout", "checkout-one", "refusal")
    scheme = "https"
    engine = ""
    layout = "--hosts=127.0.0.1,127.0.0.2,127.0.0.3"
    options: tuple[str, ...] = ()

    @property
    def settings(self) -> pathlib.Path:
        return self.data.with_name(f"{self.name}-settings") / "store.yaml"

    def certificate(self, owner: str) -> pathlib.Path:
        """Returns the file with a key and its certificate."""
        return self.settings.with_name("certificates") / f"{owner}.pem"

    def header_values(self) -> dict[str, str]:
        return dict(header.split(": ", 1) for header in self.headers)

    def create_settings(self) -> None:
        self.settings.parent.mkdir()
        self.toyctl("config", "init", self.settings, self.layout, "--restock=never", f"--engine={self.engine}",
                    *self.options)
        self.toyctl("--config", self.settings, "certs", "init")

    def start(self) -> None:
        self.base = free_port_range(300)
        self.create_settings()
        settings = self.settings
        token = json.loads(self.toyctl("--config", settings, "-o", "json", "token", "create", "shop", "--role=sell"))
        self.headers = (f"Authorization: Bearer {token['secret']}",)
        self.up("--config", str(settings), "--catalog", str(self.catalog), "--wait-timeout=300")


class DeployedBuiltinStore(DeployedStore):
    name = "deployed-builtin"
    engine = "builtin"


class DeployedRatisStore(DeployedStore):
    name = "deployed-ratis"
    engine = "ratis"


class StandardProfileStore(Store):
    """A store whose JVMs have the profile "standard", which leaves the compilers at their defaults."""

    name = "standard"
    workloads = ("purchase",)
    environment = {"TOYSTORE_JVM_PROFILE": "standard"}


class UnloggedStore(Store):
    """The default store without its request log."""

    name = "unlogged"
    workloads = ("purchase", "read")
    environment = {"TOYSTORE_LOGS_REQUESTS": "false"}


def gaps_at_kills(times):
    """Kills the order leader of another store under load, and starts it again, several times.

    Returns the longest times without an answered purchase around the kills, as a dictionary with
    p50, p99 and max in milliseconds.
    """
    text = run([TOYCTL, "-q", "-o", "json", "demo", "crash", "--times", str(times), "--clients", "16"],
               limit=300 + 60 * times)
    return json.loads(text)["gaps"]
