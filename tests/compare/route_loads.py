"""The workloads of routes.py, which together reach every public route."""

import contextlib
import http.client
import json
import pathlib
import random
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from filled import DAY_S, FilledStore, Request, basket, entry
from load import CONNECT_SECONDS, Measurement, last_line, percentile_of, wrk_command, wrk_list
from processes import CompareError, run
from store import PRODUCTS

GETS = pathlib.Path(__file__).with_name("gets.lua")
DIFFERENT_PATHS = 10_000
# More writes than a store answers in a second.
WRITES_PER_SECOND = 15_000

# The words in braces are those of `values`.
CROWD_READS = {
    "cached": f"/products/{PRODUCTS[0]}",
    "pooled": "/products/{product}",
    "product-full": "/products/{product}?view=full",
    "order": "/orders/{order}",
    "order-full": "/orders/{order}?view=full",
    "poll": "/checkouts/{waiting}",
    "tickets": "/checkouts/{confirmed}/tickets",
}
# These are workloads of requests.lua.
SALES = ("purchase", "checkout")
OTHER_READS = """
    /products?after={product}&limit=100 /products?pool={pool}&view=full /products?search={product}
    /pools /pools/{pool} /setup-risks /product-changes?limit=100
    /orders?after={order} /orders?newest=100
    /orders?after={order}&view=full /orders/{order}/origin /orders/{order}/cancellations
    /orders/{order}/payouts /orders/{order}/tickets /cancelled-units?orders={order}
    /checkouts?customer=buyer-{buyer} /checkouts?reference=cart-{buyer} /checkouts?state=waiting
    /checkouts/{confirmed} /tickets/{code} /admissions?at={pool} /events /events?after=now
    /status /cluster /seller /access /restores /lost-periods /openapi /reports/sales
    /reports/takings /reports/bookings /reports/days /reports/orders?pool={pool}
    /reports/minutes?after={order}""".split()
STREAMS = """
    /streams?topics=orders /streams/orders?after=0 /streams/events /streams/products
    /streams/cluster""".split()


def values(store: FilledStore, path: str) -> dict[str, Any]:
    """Returns the sequence of values for each word that a path can have."""
    facts = store.facts
    with_codes = facts.confirmed if "{code}" in path else []
    return {
        "product": facts.pooled,
        "pool": facts.pools,
        "order": range(facts.orders),
        "buyer": range(len(facts.confirmed)),
        "waiting": facts.waiting,
        "confirmed": facts.confirmed,
        "code": [ticket["code"] for ticket in tickets(store, with_codes)],
    }


def paths(path: str, choices: dict[str, Any]) -> list[str]:
    """Fills in the words of a path at random, but in the same way for each store."""
    chance = random.Random(path)
    used = {word: each for word, each in choices.items() if f"{{{word}}}" in path}
    return [
        path.format(**{word: chance.choice(each) for word, each in used.items()})
        for _ in range(DIFFERENT_PATHS if used else 1)
    ]


def parse_gets(text: str) -> Measurement:
    """All failures count against the measured time, also those before it."""
    found = last_line(text)
    done = found["answers"] - found["refused"]
    rate = 1e6 * max(0, min(done, found["measured"] - found["refused"])) / found["us"]
    latencies = found["p50_us"] / 1000, found["p99_us"] / 1000
    return Measurement(done, rate, *latencies, found["refused"] + found["lost"])


def read(store: FilledStore, path: str, connections: int, seconds: int) -> Measurement:
    file = store.directory / "requests.txt"
    file.write_text("\n".join(paths(path, values(store, path))) + "\n", encoding="utf-8")
    command = [*wrk_command(connections, store.headers), f"-d{seconds + CONNECT_SECONDS}s"]
    script = ["-s", GETS, store.front_end, "--", str(CONNECT_SECONDS), file]
    return parse_gets(run([*command, *script]))


def open_streams(store: FilledStore, path: str, connections: int) -> Measurement:
    """Opens a stream on each connection at the same time, and times its first event."""
    together = threading.Barrier(connections)

    def first_event(_: int) -> float | None:
        with contextlib.closing(store.connect()) as connection:
            try:
                try:
                    connection.connect()
                finally:
                    together.wait()
                began = time.monotonic()
                connection.request("GET", path, headers=store.header_values())
                response = connection.getresponse()
                if response.status == 200 and any(line.startswith(b"event:") for line in response):
                    return 1000 * (time.monotonic() - began)
            except (OSError, http.client.HTTPException):
                pass  # counts as a failure
            return None

    with ThreadPoolExecutor(connections) as clients:
        times = [ms for ms in clients.map(first_event, range(connections)) if ms is not None]
    rate = 1000 * len(times) / max(times, default=1)
    latencies = percentile_of(times, 50), percentile_of(times, 99)
    return Measurement(len(times), rate, *latencies, connections - len(times))


def baskets(store: FilledStore, count: int, **fields: object) -> list[Request]:
    products = store.facts.pooled
    return [
        basket(products[number % len(products)], 2, customer=str(uuid.uuid4()), **fields)
        for number in range(count)
    ]


def new_checkouts(store: FilledStore, **fields: object) -> list[Any]:
    """Makes the checkouts for a write that succeeds only once for each."""
    return store.ask_all(baskets(store, len(store.facts.confirmed), **fields))


def tickets(store: FilledStore, checkouts: list[str]) -> list[Any]:
    lists = store.ask_all([(f"/checkouts/{each}/tickets", None) for each in checkouts])
    return [ticket for each in lists for ticket in each]


def of_reservations(step: str, body: object) -> Callable[[FilledStore, int], list[Request]]:
    return lambda store, _: [
        (f"/checkouts/{checkout['id']}/{step}", body) for checkout in new_checkouts(store)
    ]


def of_orders(
    step: str, body: Callable[[str], object]
) -> Callable[[FilledStore, int], list[Request]]:
    """The body can depend on the order's product. Staff have taken the money."""
    return lambda store, _: [
        (f"/orders/{line['order_number']}/{step}", body(line["name"]))
        for checkout in new_checkouts(store, confirm=True, paid_by="cash")
        for line in checkout["lines"]
    ]


cancellations = of_orders("cancellations", lambda _: {"quantity": 1, "restock": True})


def payouts(store: FilledStore, count: int) -> list[Request]:
    refunds = store.ask_all(cancellations(store, count))
    return [(f"/orders/{each['order_number']}/payouts", {"paid_by": "cash"}) for each in refunds]


def admissions(store: FilledStore, _: int) -> list[Request]:
    bought = [checkout["id"] for checkout in new_checkouts(store, confirm=True)]
    return [
        ("/admissions", {"code": ticket["code"], "at": ticket["name"].rpartition("-")[0]})
        for ticket in tickets(store, bought)
    ]


def price_changes(_: FilledStore, count: int) -> list[Request]:
    changes = [{"action": "price", "name": PRODUCTS[-1], "price": 1 + n % 99} for n in range(count)]
    return [("/product-changes", {"user": "routes.py", "changes": [each]}) for each in changes]


def dry_call_offs(store: FilledStore, count: int) -> list[Request]:
    pools, body = store.facts.pools, {"cancel_others": True, "dry_run": True}
    return [(f"/pools/{pools[number % len(pools)]}/call-off", body) for number in range(count)]


# Each returns its requests. Those that need no preparation return the given number of them.
WRITES: dict[str, Callable[[FilledStore, int], list[Request]]] = {
    "/checkouts (reserve)": lambda store, count: baskets(store, count, expires_in=DAY_S),
    "/checkouts (wait)": lambda _, count: [entry(str(uuid.uuid4())) for _ in range(count)],
    "/checkouts/{id}/confirm": of_reservations("confirm", {}),
    "/checkouts/{id}/release": of_reservations("release", {}),
    "/checkouts/{id}/extend": of_reservations("extend", {"expires_in": DAY_S}),
    "/admissions": admissions,
    "/orders/{order}/cancellations": cancellations,
    "/orders/{order}/payouts": payouts,
    "/orders/{order}/exchanges": of_orders(
        "exchanges", lambda name: {"units": [1], "lines": [{"name": name, "quantity": 1}]}
    ),
    "/orders/{order}/tickets/1/replace": of_orders("tickets/1/replace", lambda _: {}),
    "/product-changes": price_changes,
    "/pools/{pool}/call-off (dry run)": dry_call_offs,
}

CROWD = (*CROWD_READS, *SALES)
OTHERS = (*(f"GET {path}" for path in OTHER_READS + STREAMS), *(f"POST {path}" for path in WRITES))


def write(store: FilledStore, name: str, connections: int, seconds: int) -> Measurement:
    requests = WRITES[name](store, WRITES_PER_SECOND * seconds)
    file = store.directory / "requests.txt"
    lines = [f"{path} {json.dumps(body)}\n" for path, body in requests]
    file.write_text("".join(lines), encoding="utf-8")
    return wrk_list(store.front_end, connections, seconds, file, store.headers)


class LoadedStore(FilledStore):
    """A filled store that knows the workloads of CROWD and OTHERS."""

    def measure(self, workload: str, connections: int, seconds: int) -> Measurement:
        if workload in SALES:
            return super().measure(workload, connections, seconds)
        method, _, path = workload.partition(" ")
        if method == "POST":
            return write(self, path, connections, seconds)
        if path in STREAMS:
            return open_streams(self, path, connections)
        return read(self, CROWD_READS.get(workload, path), connections, seconds)


# Both programs take the URL, and perhaps ca.pem and a token. They print the events and the seconds.
JAVA_FEED = """
import toystore.client.*;

void main(String[] args) throws Exception {
  var access = args.length > 1 ? new StoreAccess(Path.of(args[1]), args[2]) : null;
  long began = System.nanoTime(), events = 0;
  try (var store = new ToyStore(List.of(args[0]), Duration.ofSeconds(60), access)) {
    var feed = store.sales().feed(null);
    for (int page; (page = feed.poll(1000).size()) > 0; ) {
      events += page;
    }
    IO.println(events + " " + (System.nanoTime() - began) / 1e9);
  }
}"""
TYPESCRIPT_FEED = """
import { readFileSync } from 'node:fs';
const [client, url, ca, token] = process.argv.slice(1);
const { ToyStore } = await import(client);
const store = new ToyStore(url, { timeoutMs: 60000, ...(ca && { ca: readFileSync(ca), token }) });
const began = performance.now();
let events = 0;
for await (const _ of store.allEvents({ follow: false })) events++;
console.log(`${events} ${(performance.now() - began) / 1000}`);"""

WHOLE = ("export", "java-feed", "typescript-feed")


def typescript_client(store: FilledStore) -> pathlib.Path:
    """Bundles the client of the store's checkout, which needs no build and stays unchanged."""
    sources, bundle = store.checkout / "clients/typescript", store.directory / "client.mjs"
    if not bundle.exists():
        version = json.loads((sources / "package.json").read_bytes())["devDependencies"]["esbuild"]
        run(["npx", "--yes", f"esbuild@{version}", sources / "src/index.ts", "--bundle",
             "--platform=node", "--format=esm", f"--outfile={bundle}"], cwd=store.directory)
    return bundle


def seconds_of_whole(store: FilledStore, name: str) -> float:
    """Times a read of all orders. A client's loop does not include the start of its program."""
    orders = store.orders()
    if name == "export":
        began = time.monotonic()
        rows = store.toyctl("order", "export").count("\n") - 1
        seconds = time.monotonic() - began
    else:
        if name == "java-feed":
            program = store.directory / "ReadFeed.java"
            program.write_text(JAVA_FEED, encoding="utf-8")
            command = ["java", "-cp", f"{store.checkout}/toyctl/target/dist/lib/*", str(program)]
        else:
            client = typescript_client(store).as_uri()
            command = ["node", "--input-type=module", "-e", TYPESCRIPT_FEED, client]
        access = [store.certificate("ca"), store.facts.token] if store.facts.token else []
        rows, seconds = map(float, run([*command, store.front_end, *access]).split())
    if rows < orders:
        raise CompareError(f"{name} has read {rows:,.0f} rows of a store with {orders:,} orders")
    return seconds
