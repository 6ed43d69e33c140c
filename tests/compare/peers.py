"""The peers that have no orders: etcd for writes, and nginx for reads."""

import json
import os
import subprocess

from load import Measurement, answers, wrk
from processes import CompareError, System, end, free_ports, run, wait_until


class Etcd(System):
    """Three members of etcd; requests go to the leader."""

    name = "etcd"
    workloads = ("put",)
    programs = ("etcd", "etcdctl")

    def __init__(self, work):
        self.work = work
        self.processes = []
        self.endpoints = ""
        self.leader = None

    def start(self):
        ports = free_ports(6)
        peers, clients = ports[:3], ports[3:]
        cluster = ",".join(f"m{i}=http://127.0.0.1:{port}" for i, port in enumerate(peers))
        for i in range(3):
            peer, client = f"http://127.0.0.1:{peers[i]}", f"http://127.0.0.1:{clients[i]}"
            with open(self.work / f"etcd-{i}.log", "w", encoding="utf-8") as log:
                self.processes.append(subprocess.Popen(
                    ["etcd", "--name", f"m{i}", "--data-dir", self.work / f"etcd-{i}",
                     "--initial-cluster", cluster, "--initial-advertise-peer-urls", peer,
                     "--listen-peer-urls", peer, "--advertise-client-urls", client,
                     "--listen-client-urls", client, "--logger", "zap", "--log-level", "error"],
                    stdin=subprocess.DEVNULL, stdout=log, stderr=log))
        self.endpoints = ",".join(f"127.0.0.1:{port}" for port in clients)
        wait_until("etcd", lambda: self._find_leader() and answers(self.url, {"key": "YQ==", "value": "YQ=="}))

    def _find_leader(self):
        self.leader = None
        try:
            text = run(["etcdctl", "--endpoints", self.endpoints, "endpoint", "status", "-w", "json"],
                       env={**os.environ, "ETCDCTL_API": "3"})
        except CompareError:
            return False
        members = json.loads(text)
        for member in members:
            status = member["Status"]
            if len(members) == 3 and status.get("leader") == status["header"]["member_id"]:
                self.leader = member["Endpoint"]
        return self.leader is not None

    @property
    def url(self):
        return f"http://{self.leader}/v3/kv/put"

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        wait_until("etcd", self._find_leader)  # a follower would have to forward each request
        return wrk(self.url, connections, seconds, (workload, "YQ==", "Yg==", "Yw==", "ZA=="))

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes]

    def version(self) -> str:
        return run(["etcd", "--version"]).split()[2]

    def stop(self):
        end(self.processes)


class Nginx(System):
    """An nginx with one worker that answers with a constant. With a certificate, it has a TLS port too."""

    name = "nginx"
    workloads = ("read",)
    programs = ("nginx",)

    def __init__(self, work, certificate=None):
        self.work = work
        self.certificate = certificate
        self.port = self.tls_port = 0
        self.processes = []

    def start(self):
        self.port, self.tls_port = free_ports(2)
        tls = (f"    listen 127.0.0.1:{self.tls_port} ssl;\n    ssl_protocols TLSv1.3;\n"
               f"    ssl_certificate {self.certificate};\n    ssl_certificate_key {self.certificate};\n"
               if self.certificate else "")
        config = self.work / "nginx.conf"
        config.write_text(
            f"daemon off;\nworker_processes 1;\npid {self.work}/nginx.pid;\nerror_log {self.work}/nginx.log;\n"
            "events { worker_connections 2048; }\n"
            "http {\n  access_log off;\n  keepalive_requests 1000000000;\n"
            f"  server {{\n    listen 127.0.0.1:{self.port};\n{tls}    default_type application/json;\n"
            "    location / { return 200 "
            "'{\"data\":{\"name\":\"Tux\",\"price\":15.99,\"quantity\":1000000000}}'; }\n  }\n}\n",
            encoding="utf-8")
        self.processes.append(subprocess.Popen(["nginx", "-c", config], stdin=subprocess.DEVNULL))
        wait_until("nginx", lambda: answers(self.url))

    @property
    def url(self):
        return f"http://127.0.0.1:{self.port}/products/Tux"

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        return wrk(self.url, connections, seconds)

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes]

    def stop(self):
        end(self.processes)
