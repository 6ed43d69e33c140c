"""A correct store that speaks the dialect in the variable DIALECT, for the tests of the grader.

It replaces the front end and the replicas of the Python store of the manual. One SQLite file stands
in for an agreement among the replicas, and each replica keeps writing it out as its own file. The
store has old orders, numbers with gaps, and products that refill at once.
"""

import json
import os
import sqlite3
import sys
import threading
import time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

from web import NoAnswer, call, error, replica_ports, serve, setting

DIALECT = os.environ["DIALECT"]
BEGUN = time.monotonic()


def database():
    return closing(sqlite3.connect("store.db", timeout=60, isolation_level=None))


def create():
    with database() as db, open("products.json") as file:
        db.execute("pragma journal_mode = wal")
        db.execute("create table if not exists stock (name primary key, quantity)")
        db.execute("create table if not exists orders (number primary key, name, quantity)")
        db.execute("insert or ignore into orders values (500, 'Tux', 1)")
        for name in json.load(file):
            db.execute("insert or ignore into stock values (?, 100)", [name])


def buy(db, name, quantity):
    db.execute("begin immediate")
    if quantity < 1 or not db.execute(
            "update stock set quantity = quantity - ? where name = ? and quantity >= ?",
            [quantity, name, quantity]).rowcount:
        return error(409, "refused")
    db.execute("update stock set quantity = 100 where quantity = 0")
    number = db.execute("select max(number) + 7 from orders").fetchone()[0]
    db.execute("insert into orders values (?, ?, ?)", [number, name, quantity])
    db.execute("commit")
    return 200, {"order_number": number}


def replica(method, path, body):
    if DIALECT == "slow" and time.monotonic() < BEGUN + 1:
        return error(500, "not ready")
    with database() as db:
        db.execute("pragma synchronous = off")
        if method == "POST":
            return buy(db, body.get("name"), int(body.get("quantity", 0)))
        if path[0] == "products":
            row = db.execute("select quantity from stock where name = ?", path[1:]).fetchone()
            return (200, {"name": path[1], "price": 1, "quantity": row[0]}) if row else error(
                404, "product not found")
        row = db.execute("select * from orders where number = ?", [int(path[1])]).fetchone()
        return (200, dict(zip(["number", "name", "quantity"], row))) if row else error(
            404, "order not found")


def write_orders(file):
    time.sleep(1 if DIALECT == "slow" else 0)
    with database() as db:
        while True:
            rows = db.execute("select * from orders order by random()").fetchall()
            with open(file, "w") as out:
                if DIALECT == "nested":
                    json.dump({n: {"toy": p, "count": q} for n, p, q in rows}, out)
                else:
                    out.writelines(f"{time.time()},{p.lower()},{q},{n}\n" for n, p, q in rows)
            time.sleep(0.2)


def forward(method, path, body):
    for port in replica_ports():
        try:
            return call(port, method, path, body)
        except NoAnswer as problem:
            if method == "POST" and not isinstance(problem.__cause__, ConnectionRefusedError):
                break
    return error(500, "the outcome is unknown")


def in_dialect(status, value):
    if status != 200:
        return {"error-200": 200, "forms": 200, "any-status": 503}.get(DIALECT, status), value
    if DIALECT == "text":
        value = {key: str(field) for key, field in value.items()}
    if DIALECT == "forms":
        return 200, value.get("order_number", value)
    return 200, {"data": {"data": value} if DIALECT == "nested" else value}


class FrontEnd(BaseHTTPRequestHandler):
    def do_GET(self):
        text = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        body = text and (dict(parse_qsl(text)) if DIALECT == "forms" else json.loads(text))
        status, value = in_dialect(*forward(self.command, self.path, body if text else None))
        answer = json.dumps(value).encode()
        self.send_response(status)
        if DIALECT != "no-length":
            self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    do_POST = do_GET


if sys.argv[0] == "frontend.py":
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", setting("FRONTEND")), FrontEnd).serve_forever()
else:
    create()
    threading.Thread(target=write_orders, args=[f"orders-{sys.argv[1]}.csv"], daemon=True).start()
    serve(replica_ports()[-int(sys.argv[1])], replica)
