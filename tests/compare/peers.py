"""The systems with which the store is compared: etcd, PostgreSQL and nginx."""

import getpass
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

from load import Measurement, answers, percentile_of, post_script, wrk
from processes import CompareError, System, end, free_ports, run, wait_until
from store import PLENTY


class Etcd(System):
    """Three members of etcd; requests go to the leader."""

    name = "etcd"
    write_name = "etcd-put"
    programs = ("etcd", "etcdctl")

    def __init__(self, work):
        self.work = work
        self.processes = []
        self.endpoints = ""
        self.leader = None
        # The gateway expects keys and values in base64.
        self.bodies = [{"key": key, "value": "VHV4LDE="} for key in ("YQ==", "Yg==", "Yw==", "ZA==")]
        self.script = post_script(work / "put.lua", self.bodies)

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
        wait_until("etcd", lambda: self._find_leader() and answers(self.url, self.bodies[0]))

    def _find_leader(self):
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

    def write(self, connections, seconds):
        return wrk(self.url, connections, seconds, self.script)

    def stop(self):
        end(self.processes)


class Postgres(System):
    """A primary and two streaming standbys. A commit waits for one of the standbys."""

    name = "postgres"
    write_name = "postgres-buy"
    programs = ("/usr/lib/postgresql",)

    def __init__(self, _work):
        self.bin = max(pathlib.Path("/usr/lib/postgresql").glob("*/bin"),
                       key=lambda path: int(path.parent.name))
        self.as_user = ["runuser", "-u", "postgres", "--"] if getpass.getuser() == "root" else []
        self.home = None
        self.ports = []
        self.statement = None

    def start(self):
        # Other users cannot enter the directory of the other systems.
        self.home = pathlib.Path(tempfile.mkdtemp(prefix="compare-postgres-"))
        if self.as_user:
            shutil.chown(self.home, "postgres")
        self.ports = free_ports(3)
        primary = self.home / "n0"
        self.pg("initdb", "-D", primary, "-A", "trust", "-U", "postgres")
        self._configure(primary, 0)
        self._start(0)
        for i in (1, 2):
            node = self.home / f"n{i}"
            self.pg("pg_basebackup", "-h", self.home, "-p", str(self.ports[0]), "-U", "postgres", "-D", node,
                    "-X", "stream")
            self._configure(node, i)
            self._append(node, f"primary_conninfo = 'host={self.home} port={self.ports[0]} user=postgres "
                               f"application_name=n{i}'\n")
            self._as_owner(node / "standby.signal", "")
            self._start(i)
        # Set this last: without a running standby, no transaction would be committed.
        self._append(primary, "synchronous_standby_names = 'ANY 1 (n1, n2)'\n")
        self.pg("pg_ctl", "-D", primary, "reload")
        for statement in (
                "CREATE TABLE product (name text PRIMARY KEY, price numeric(10,2), "
                "quantity bigint CHECK (quantity >= 0), version bigint DEFAULT 0)",
                f"INSERT INTO product SELECT 'toy' || i, 15.99, {PLENTY} FROM generate_series(1, 10) i",
                "CREATE TABLE orders (number bigserial PRIMARY KEY, name text, quantity int, "
                "order_id uuid UNIQUE)"):
            self.pg("psql", "-h", self.home, "-p", str(self.ports[0]), "-U", "postgres", "-c", statement)
        self.statement = self._as_owner(
            self.home / "buy.sql",
            "\\set toy random(1, 10)\n"
            "WITH sold AS (UPDATE product SET quantity = quantity - 1, version = version + 1 "
            "WHERE name = 'toy' || :toy AND quantity >= 1 RETURNING name) "
            "INSERT INTO orders (name, quantity, order_id) "
            "SELECT name, 1, gen_random_uuid() FROM sold RETURNING number;\n")

    def pg(self, program, *arguments):
        return run([*self.as_user, self.bin / program, *arguments], cwd=self.home)

    def _as_owner(self, path, text):
        path.write_text(text, encoding="utf-8")
        if self.as_user:
            shutil.chown(path, "postgres")
        return path

    @staticmethod
    def _append(node, line):
        with open(node / "postgresql.conf", "a", encoding="utf-8") as f:
            f.write(line)

    def _configure(self, node, i):
        self._append(node, f"port = {self.ports[i]}\nunix_socket_directories = '{self.home}'\n"
                           "listen_addresses = '127.0.0.1'\nsynchronous_commit = on\n"
                           "shared_buffers = 256MB\nmax_wal_senders = 10\n")

    def _start(self, i):
        # The server must log to a file: with a pipe, run() would wait until the server ends.
        self.pg("pg_ctl", "-D", self.home / f"n{i}", "-l", self.home / f"n{i}.log", "-w", "start")

    def write(self, connections, seconds):
        logs = self.home / "pgbench"
        text = self.pg("pgbench", "-h", "127.0.0.1", "-p", str(self.ports[0]), "-U", "postgres", "-n",
                       "-M", "prepared", "-f", self.statement, "-c", str(connections), "-j", "1",
                       "-T", str(seconds), "-l", f"--log-prefix={logs}", "postgres")
        latencies = []
        for file in self.home.glob("pgbench.*"):
            with open(file, encoding="utf-8") as f:
                latencies.extend(int(line.split()[2]) / 1000 for line in f)
            file.unlink()
        rate = re.search(r"^tps = ([\d.]+)", text, re.MULTILINE)
        if rate is None:
            raise CompareError(f"pgbench printed no result:\n{text}")
        failed = re.search(r"number of failed transactions: (\d+)", text)
        return Measurement(float(rate[1]), percentile_of(latencies, 50), percentile_of(latencies, 99),
                           int(failed[1]) if failed else 0)

    def stop(self):
        if self.home is None:
            return
        for running in sorted(self.home.glob("n*/postmaster.pid"), reverse=True):
            self.pg("pg_ctl", "-D", running.parent, "-m", "immediate", "stop")
        shutil.rmtree(self.home)


class Nginx(System):
    """An nginx with one worker that answers with a constant."""

    name = "nginx"
    read_name = "nginx-static"
    programs = ("nginx",)

    def __init__(self, work):
        self.work = work
        self.port = None
        self.processes = []

    def start(self):
        [self.port] = free_ports(1)
        config = self.work / "nginx.conf"
        config.write_text(
            f"daemon off;\nworker_processes 1;\npid {self.work}/nginx.pid;\nerror_log {self.work}/nginx.log;\n"
            "events { worker_connections 2048; }\n"
            "http {\n  access_log off;\n  keepalive_requests 1000000000;\n"
            f"  server {{\n    listen 127.0.0.1:{self.port};\n    default_type application/json;\n"
            "    location / { return 200 "
            "'{\"data\":{\"name\":\"Tux\",\"price\":15.99,\"quantity\":1000000000}}'; }\n  }\n}\n",
            encoding="utf-8")
        self.processes.append(subprocess.Popen(["nginx", "-c", config], stdin=subprocess.DEVNULL))
        wait_until("nginx", lambda: answers(self.url))

    @property
    def url(self):
        return f"http://127.0.0.1:{self.port}/products/Tux"

    def read(self, connections, seconds):
        return wrk(self.url, connections, seconds)

    def stop(self):
        end(self.processes)
