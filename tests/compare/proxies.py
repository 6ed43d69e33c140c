"""Caddy and nginx before a store, with the configurations in config/.

Only the public side differs: it is plain HTTP on a loopback port.
"""

import os
import pathlib
import re
import subprocess

from load import answers
from processes import CompareError, System, end, free_ports, wait_until
from store import PRODUCTS, DeployedStore

PROJECT = pathlib.Path(__file__).resolve().parents[2]
SITE = "store.example.com"


def from_manual(page: str, pattern: str) -> str:
    found = re.search(pattern, (PROJECT / page).read_text(encoding="utf-8"), re.S)
    if found is None:
        raise CompareError(f"{page} no longer contains {pattern}")
    return found[1]


def shipped(name: str, replacements: dict[str, str]) -> str:
    """Returns a file of config/ with changes. Each pattern must occur in it."""
    text = (PROJECT / "config" / name).read_text(encoding="utf-8")
    for pattern, replacement in replacements.items():
        text, count = re.subn(pattern, replacement, text)
        if not count:
            raise CompareError(f"config/{name} no longer contains {pattern}")
    return text


class Proxy(System):
    def __init__(self, store: DeployedStore) -> None:
        self.store = store
        self.work: pathlib.Path = store.data.with_name(self.name)
        self.port: int = free_ports(1)[0]
        self.processes: list["subprocess.Popen[bytes]"] = []

    @property
    def front_end(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def own_store(self) -> dict[str, str]:
        return {"/srv/toystore": str(self.store.settings.parent)}

    def configuration(self) -> str:
        raise NotImplementedError

    def command(self, file: pathlib.Path) -> list[str]:
        raise NotImplementedError

    def start(self) -> None:
        self.work.mkdir(exist_ok=True)
        file = self.work / "configuration"
        file.write_text(self.configuration(), encoding="utf-8")
        with open(self.work / "log", "wb") as log:
            self.processes.append(subprocess.Popen(
                self.command(file), stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={"PATH": os.environ["PATH"], "HOME": str(self.work)}))
        wait_until(self.name, self.is_ready)

    def is_ready(self) -> bool:
        if self.processes[0].poll() is not None:
            raise CompareError(f"{self.name} has ended:\n{(self.work / 'log').read_text()}")
        return bool(answers(f"{self.front_end}/products/{PRODUCTS[0]}",
                            headers=self.store.header_values()))

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes]

    def stop(self) -> None:
        end(self.processes)


class CaddyProxy(Proxy):
    name = "Caddy"
    programs = ("caddy",)

    def configuration(self) -> str:
        return shipped("Caddyfile", {
            **self.own_store(), SITE: self.front_end,
            r"\A\{": "{\nadmin off\ndefault_bind 127.0.0.1\ngrace_period 1s"})

    def command(self, file: pathlib.Path) -> list[str]:
        return ["caddy", "run", "--adapter", "caddyfile", "--config", str(file)]


class NginxProxy(Proxy):
    name = "nginx"
    programs = ("nginx",)
    page = "docs/operating/reverse-proxy.md"

    def configuration(self) -> str:
        site = shipped("nginx.conf", {
            **self.own_store(), "listen 443 ssl": f"listen 127.0.0.1:{self.port}",
            r" +ssl_certificate.*\n": "", "/var/log/nginx": str(self.work)})
        files = from_manual(self.page, r"(worker_rlimit_nofile \d+;)")
        connections = from_manual(self.page, r"(worker_connections \d+;)")
        temporary = "".join(f"{kind}_temp_path {kind};\n"
                            for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        # Only root can choose the user of the workers, who would otherwise be nobody.
        user = "user root;\n" if os.getuid() == 0 else ""
        return (f"{user}daemon off;\npid nginx.pid;\nworker_processes auto;\n{files}\n"
                f"events {{ {connections} }}\nhttp {{\naccess_log off;\n{temporary}{site}}}\n")

    def command(self, file: pathlib.Path) -> list[str]:
        return ["nginx", "-e", "stderr", "-p", str(self.work), "-c", str(file)]
