"""PostgreSQL as a peer: a primary and two standbys, of which a commit waits for one."""

import getpass
import pathlib
import re
import shutil
import tempfile

from load import Measurement, percentile_of
from processes import CompareError, System, free_ports, run
from store import PLENTY

SCHEMA = f"""
CREATE TABLE product (id int PRIMARY KEY, price numeric(10,2),
  quantity bigint CHECK (quantity >= 0), version bigint DEFAULT 0);
INSERT INTO product SELECT i, 15.99, {PLENTY} FROM generate_series(0, 9) i;
CREATE TABLE orders (number bigserial PRIMARY KEY, product int, quantity int,
  price numeric(10,2), key uuid UNIQUE);
CREATE TABLE checkout (key uuid PRIMARY KEY, customer text, reference text, products int[],
  state text, expires timestamptz);
CREATE INDEX ON checkout (customer);
CREATE INDEX ON checkout (reference);

-- Locks the products last, and in one order, so that locks are short and never deadlock.
CREATE FUNCTION reserve(wanted int[]) RETURNS uuid LANGUAGE plpgsql AS $$
DECLARE
  new_key uuid := gen_random_uuid();
  one int;
BEGIN
  INSERT INTO checkout
    VALUES (new_key, new_key, new_key, wanted, 'reserved', now() + interval '10 minutes');
  FOR one IN SELECT unnest(wanted) ORDER BY 1 LOOP
    UPDATE product SET quantity = quantity - 1, version = version + 1 WHERE id = one;
  END LOOP;
  RETURN new_key;
END $$;
"""

CONFIRM = """WITH paid AS (UPDATE checkout SET state = 'confirmed'
  WHERE key = :key AND state = 'reserved' AND expires > now() RETURNING products)
INSERT INTO orders (product, quantity, price)
  SELECT id, 1, price FROM paid JOIN product ON id = ANY (products) RETURNING number;
"""

TRANSACTIONS = {
    "purchase": """\\set a random(0, 9)
WITH sold AS (UPDATE product SET quantity = quantity - 1, version = version + 1
  WHERE id = :a AND quantity >= 1 RETURNING id, price)
INSERT INTO orders (product, quantity, price, key)
  SELECT id, 1, price, gen_random_uuid() FROM sold RETURNING number;
""",
    "checkout": """\\set a random(0, 9)
\\set b (:a + random(1, 4)) % 10
\\set c (:a + random(5, 9)) % 10
SELECT reserve(ARRAY[:a, :b, :c]::int[]) AS key \\gset
""" + CONFIRM,
    "checkout-one": "SELECT reserve(ARRAY[0]) AS key \\gset\n" + CONFIRM,
}


def program_directory() -> pathlib.Path:
    """Returns the directory of the server on the path, or else that of Debian's newest one."""
    if on_path := shutil.which("initdb"):
        return pathlib.Path(on_path).resolve().parent
    debian = pathlib.Path("/usr/lib/postgresql")
    return max(debian.glob("*/bin"), key=lambda path: int(path.parent.name), default=debian)


class Postgres(System):
    name = "postgres"
    workloads = tuple(TRANSACTIONS)
    programs = (str(program_directory() / "initdb"),)

    def __init__(self, _work: pathlib.Path) -> None:
        self.as_user = ["runuser", "-u", "postgres", "--"] if getpass.getuser() == "root" else []
        self.ports: list[int] = free_ports(3)
        # Other users cannot enter the directory of the other systems.
        self.home = pathlib.Path(tempfile.mkdtemp(prefix="compare-postgres-"))
        self.server = ["-h", "127.0.0.1", "-p", str(self.ports[0]), "-U", "postgres"]

    def start(self) -> None:
        if self.as_user:
            shutil.chown(self.home, "postgres")
        self._run("initdb", "-D", "n0", "-A", "trust", "-U", "postgres")
        self._start(0)
        for i in (1, 2):
            self._run("pg_basebackup", *self.server, "-D", f"n{i}", "--write-recovery-conf",
                      "--checkpoint=fast")
            self._start(i)
        # Set this last: without a running standby, no transaction would be committed.
        self._sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'")
        self._sql("SELECT pg_reload_conf()")
        self._sql(SCHEMA)

    def _start(self, i: int) -> None:
        # The server must log to a file: with a pipe, run() would wait until the server ends.
        self._run("pg_ctl", "-D", f"n{i}", "-l", f"n{i}.log", "-w", "start", "-o",
                  f"-p {self.ports[i]} -h 127.0.0.1 -k {self.home} -c shared_buffers=256MB")

    def _run(self, program: str, *arguments: str) -> str:
        return str(run([*self.as_user, program_directory() / program, *arguments], cwd=self.home))

    def _sql(self, statements: str) -> str:
        return self._run("psql", *self.server, "-At", "-v", "ON_ERROR_STOP=1", "-c", statements)

    def version(self) -> str:
        return self._sql("SHOW server_version").strip()

    def pids(self) -> list[int]:
        return [int(file.read_text().split()[0]) for file in self.home.glob("n*/postmaster.pid")]

    def fill(self, orders: int) -> None:
        self._sql("INSERT INTO orders (product, quantity, price, key) SELECT i % 10, 1, 15.99, "
                  f"gen_random_uuid() FROM generate_series(1, {orders}) i")
        self._sql("VACUUM ANALYZE")
        self._sql("CHECKPOINT")

    def bytes_per_order(self) -> float:
        return float(self._sql("SELECT pg_total_relation_size('orders') / count(*) FROM orders"))

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        script = self.home / "transaction.sql"
        script.write_text(TRANSACTIONS[workload])
        script.chmod(0o644)
        text = self._run("pgbench", *self.server, "-n", "-M", "prepared", "-f", str(script),
                         "-c", str(connections), "-j", "1", "-T", str(seconds), "-l", "postgres")
        latencies = []
        for file in self.home.glob("pgbench_log.*"):
            latencies += [int(line.split()[2]) / 1000 for line in file.read_text().splitlines()]
            file.unlink()
        rate = re.search(r"^tps = ([\d.]+)", text, re.MULTILINE)
        if rate is None:
            raise CompareError(f"pgbench printed no result:\n{text}")
        failed = re.search(r"number of failed transactions: (\d+)", text)
        return Measurement(len(latencies), float(rate[1]), percentile_of(latencies, 50),
                           percentile_of(latencies, 99), int(failed[1]) if failed else 0)

    def stop(self) -> None:
        for running in sorted(self.home.glob("n*/postmaster.pid"), reverse=True):
            self._run("pg_ctl", "-D", running.parent.name, "-m", "immediate", "stop")
        shutil.rmtree(self.home)
