"""The toy store of this checkout, with its default settings."""

import json
import os
import pathlib
import re
import time

from load import answers, post_script, wrk
from processes import CompareError, System, free_port_range, run

TOYCTL = pathlib.Path(__file__).resolve().parents[2] / "bin" / "toyctl"
PRODUCTS = ("Tux", "Whale", "Fox", "Python", "Barbie", "Lego", "Monopoly", "Frisbee", "Marbles", "Giraffe")
PLENTY = 1_000_000_000


def purchase_of(product):
    return {"name": product, "quantity": 1}


class Store(System):
    """A store with the built-in engine."""

    name = "store"
    write_name = "store-purchase"
    read_name = "store-read"
    programs = ("wrk",)
    environment = {}

    def __init__(self, work):
        self.data = work / self.name
        self.base = None
        self.catalog = work / "catalog.csv"
        rows = [f"{product},15.99,{PLENTY}" for product in PRODUCTS]
        self.catalog.write_text("\n".join(["name,price,quantity", *rows]) + "\n", encoding="utf-8")
        self.script = post_script(work / "purchase.lua", map(purchase_of, PRODUCTS), keyed=True)

    def toyctl(self, *arguments, **options):
        return run([TOYCTL, "--data", self.data, "--port-base", str(self.base), *arguments],
                   env={**os.environ, **self.environment}, **options)

    def prepare(self):
        run([TOYCTL, "version"], limit=1800)  # builds the distribution if it does not exist

    def start(self):
        # The nodes use ports up to 299 above the port base.
        self.base = free_port_range(300)
        self.toyctl("up", "--catalog", str(self.catalog))
        if not answers(f"{self.front_end}/orders", purchase_of(PRODUCTS[0])):
            raise CompareError("the store is up, but the first purchase failed")

    def stop(self):
        if self.data.exists():
            self.toyctl("down", "--wipe", "--yes")

    @property
    def front_end(self):
        return f"http://127.0.0.1:{self.base + 3}"

    def write(self, connections, seconds):
        return wrk(f"{self.front_end}/orders", connections, seconds, self.script)

    def read(self, connections, seconds):
        return wrk(f"{self.front_end}/products/{PRODUCTS[0]}", connections, seconds)

    def warm_up(self, seconds):
        """Lets the JVMs compile the code for purchases and reads."""
        self.write(16, seconds)
        self.read(16, max(1, seconds // 2))

    def open_loop(self, rate, seconds):
        """Buys at a fixed rate, and returns the report of `toyctl bench`."""
        # The command fails if a purchase fails, but it prints the report before.
        text = self.toyctl("-o", "json", "bench", "--running", "--clients", "64", "--rate", str(rate),
                           "--warm-up", f"{max(1, seconds // 3)}s", "--duration", f"{seconds}s", accepted=(0, 1))
        if not text:
            raise CompareError("toyctl bench printed no report")
        return json.loads(text)

    def seconds_of_status(self):
        """Returns how long the command `toyctl status` takes."""
        began = time.monotonic()
        self.toyctl("status")
        return time.monotonic() - began

    def nodes(self):
        return json.loads(self.toyctl("-o", "json", "status"))["nodes"]

    def orders(self):
        return max(node["orders"] or 0 for node in self.nodes())

    def memory_mb(self):
        """Returns the total proportional set size (PSS) of all nodes, in MB."""
        total = 0
        for node in self.nodes():
            text = pathlib.Path(f"/proc/{node['pid']}/smaps_rollup").read_text(encoding="utf-8")
            total += int(re.search(r"^Pss:\s+(\d+) kB", text, re.MULTILINE)[1])
        return total / 1024


class OtherStore(Store):
    """A second store with other settings. The comparison measures only its purchases."""

    read_name = None


class RatisStore(OtherStore):
    """A store with the engine Apache Ratis."""

    name = "ratis"
    write_name = "ratis-purchase"
    environment = {"TOYSTORE_REPLICATION_ENGINE": "ratis"}

    def prepare(self):
        super().prepare()
        # The first start after a build creates a start-up cache, which takes long.
        self.start()
        self.stop()


class StandardProfileStore(OtherStore):
    """A store whose JVMs have the profile "standard", which leaves the compilers at their defaults."""

    name = "standard"
    write_name = "standard-purchase"
    environment = {"TOYSTORE_JVM_PROFILE": "standard"}


def gaps_at_kills(times):
    """Kills the order leader of another store under load, and starts it again, several times.

    Returns the longest times without an answered purchase around the kills, as a dictionary with
    p50, p99 and max in milliseconds.
    """
    text = run([TOYCTL, "-q", "-o", "json", "demo", "crash", "--times", str(times), "--clients", "16"],
               limit=300 + 60 * times)
    return json.loads(text)["gaps"]
