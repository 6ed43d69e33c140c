#!/usr/bin/env python3
"""Measures the report of sales while clients buy.

    sales.py fill URL [ORDERS]
    sales.py measure URL [BUYERS]

Use a throwaway store without certificates. `fill` brings it to 100,000 products and to ORDERS
orders (default: 1,000,000), in random baskets of 1 to 19 lines with a customer, and cancels a
unit of every tenth basket. `measure` asks for each report three times, while BUYERS clients
(default: 8) buy without a pause. Restart the store before it, so that nothing is cached or warm.
"""
import http.client
import json
import random
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from expiry import call, connect

# With the ten products of a new store, the catalog is full.
PRODUCTS = 99_990
CONNECTIONS = 64
REPORTS = ("by=day", "by=product", "by=day&zone=Asia/Kathmandu")


def product(number: int) -> str:
    return f"Article {number:05}"


def fill(url: str, orders: int = 1_000_000) -> None:
    store = connect(url)
    placed = sum(order["number"] + 1 for order in call(store, "/orders?newest=1"))
    for first in range(0, 0 if placed else PRODUCTS, 500):
        call(store, "/product-changes", {"user": "sales.py", "changes": [
            {"action": "add", "name": product(number), "price": (100 + number % 9_900) / 100,
             "quantity": 1_000_000} for number in range(first, min(first + 500, PRODUCTS))]})

    def buy(client: int) -> None:
        own, chance = connect(url), random.Random(placed + client)
        left = len(range(placed + client, orders, CONNECTIONS))
        while left > 0:
            count = min(left, chance.randint(1, 19))
            first = chance.randrange(PRODUCTS - count + 1)
            lines = [{"name": product(first + line), "quantity": chance.randint(1, 3)}
                     for line in range(count)]
            bought = call(own, "/checkouts", {
                "lines": lines, "customer": f"c-{chance.randrange(1_000_000)}",
                "reference": f"cart-{chance.getrandbits(40):x}", "confirm": True})
            left -= count
            if chance.randrange(10) == 0:
                call(own, f"/orders/{bought['lines'][0]['order_number']}/cancellations",
                     {"quantity": 1, "restock": True})

    with ThreadPoolExecutor(CONNECTIONS) as clients:
        list(clients.map(buy, range(CONNECTIONS)))


def report(store: http.client.HTTPConnection, query: str) -> bytes:
    """Repeats the request after status 503, as a client must."""
    while True:
        store.request("GET", "/reports/sales?" + query)
        response = store.getresponse()
        body = response.read()
        if response.status == 200:
            return body
        print(f"{query}: {body.decode()}")
        if response.status != 503:
            raise RuntimeError("the report is refused")


def measure(url: str, buyers: int = 8) -> None:
    done = threading.Event()
    purchases: list[tuple[float, float]] = []

    def buy(client: int) -> None:
        own = connect(url)
        while not done.is_set():
            begun = time.monotonic()
            call(own, "/orders", {"name": product(client), "quantity": 1})
            purchases.append((begun, time.monotonic()))

    periods, body = [], b""
    with ThreadPoolExecutor(max(1, buyers)) as clients:
        running = [clients.submit(buy, client) for client in range(buyers)]
        try:
            time.sleep(10)
            periods.append(("before the reports", time.monotonic() - 5, time.monotonic()))
            store = connect(url)
            for query in REPORTS * 3:
                begun = time.monotonic()
                body = report(store, query)
                periods.append((query, begun, time.monotonic()))
        finally:
            done.set()
        for buyer in running:
            buyer.result()
    for what, begun, ended in periods:
        waits = [end - start for start, end in purchases if start < ended and end > begun]
        print(f"{what}: {ended - begun:.2f} s; {len(waits) / (ended - begun):.0f} purchases in a "
              f"second, of which the slowest took {max(waits, default=0):.2f} s")
    print(f"{len(json.loads(body)['data'])} rows in {len(body) / 1e6:.1f} MB")


if __name__ == "__main__":
    if (len(sys.argv) not in (3, 4) or sys.argv[1] not in ("fill", "measure")
            or not all(word.isdigit() for word in sys.argv[3:])):
        sys.exit(__doc__)
    (fill if sys.argv[1] == "fill" else measure)(sys.argv[2], *map(int, sys.argv[3:]))
