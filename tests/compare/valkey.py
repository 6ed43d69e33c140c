"""Valkey as a peer with a weaker promise: only the primary syncs before the answer."""

import csv
import pathlib
import re
import subprocess

from load import Measurement
from processes import CompareError, System, end, free_ports, run, wait_until
from store import PLENTY

PURCHASE = """
local known = redis.call('GET', KEYS[1])
if known then return known end
local product = 'product-' .. ARGV[1] % 10
if tonumber(redis.call('GET', product)) < 1 then return -1 end
redis.call('DECR', product)
local number = redis.call('RPUSH', 'orders', product .. ',1,15.99')
redis.call('SET', KEYS[1], number)
return number
"""


class Valkey(System):
    name = "valkey (weaker promise)"
    workloads = ("purchase",)
    programs = ("valkey-server", "valkey-cli", "valkey-benchmark")

    def __init__(self, work: pathlib.Path) -> None:
        self.work = work
        self.ports: list[str] = [str(port) for port in free_ports(3)]
        self.processes: list[subprocess.Popen[bytes]] = []
        self.script = ""

    def start(self) -> None:
        for port in self.ports:
            directory = self.work / f"valkey-{port}"
            directory.mkdir()
            role = (["--appendfsync", "always"] if port == self.ports[0]
                    else ["--replicaof", "127.0.0.1", self.ports[0]])
            self.processes.append(subprocess.Popen(
                ["valkey-server", "--port", port, "--bind", "127.0.0.1", "--dir", directory,
                 "--logfile", "log", "--save", "", "--appendonly", "yes",
                 "--repl-diskless-sync-delay", "0", *role], stdin=subprocess.DEVNULL))
        wait_until("Valkey", lambda: self._call("INFO", "replication").count("state=online") == 2)
        for number in range(10):
            self._call("SET", f"product-{number}", str(PLENTY))
        self.script = self._call("SCRIPT", "LOAD", PURCHASE).strip()

    def _call(self, *command: str) -> str:
        return str(run(["valkey-cli", "-p", self.ports[0], *command], accepted=(0, 1)))

    def _info(self, field: str) -> str:
        found = re.search(rf"(?m)^{field}:(\S+)", self._call("INFO"))
        if found is None:
            raise CompareError(f"Valkey does not report {field}")
        return found[1]

    def _orders(self) -> int:
        return int(self._call("LLEN", "orders"))

    def _buy(self, *options: str) -> dict[str, str]:
        text = run(["valkey-benchmark", "-p", self.ports[0], "--csv", "-r", "2000000000", *options,
                    "EVALSHA", self.script, "1", "__rand_int__-__rand_int__", "__rand_int__"])
        return next(csv.DictReader(text.splitlines()))

    def version(self) -> str:
        return self._info("valkey_version")

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes]

    def fill(self, orders: int) -> None:
        self._buy("-n", str(orders), "-P", "50")

    def bytes_per_order(self) -> float:
        return int(self._info("used_memory_dataset")) / self._orders()

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        before = self._orders()
        row = self._buy("-c", str(connections), "--duration", str(seconds))
        return Measurement(self._orders() - before, float(row["rps"]),
                           float(row["p50_latency_ms"]), float(row["p99_latency_ms"]), 0)

    def stop(self) -> None:
        end(self.processes)
