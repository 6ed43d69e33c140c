"""Times everything that only reads, once in each of two stores that theatre.py has filled."""

import concurrent.futures
import functools
import json
import re
import shlex
import time
import urllib.error
import urllib.parse
from collections.abc import Callable, Iterable
from typing import Any

from load import HTTP
from processes import COMMAND_LIMIT_S, CompareError, progress, run
from store import TOYCTL, Store
from theatre import CALLED_OFF, RECENT, SPREAD

HOME = TOYCTL.parents[1]
TYPESCRIPT_CLIENT = HOME / "clients/typescript/src/index.ts"
BROWSER_CONNECTIONS = 6

# The words in braces are those of `samples`.
COMMANDS = """
    version; help; completion bash; status; top; events; logs order-1; doctor; config show;
    member list; product list; product list --full; product get {product}; product export;
    product history; product history {product}; pool list; pool get {evening};
    pool call-off {evening} --cancel-others --dry-run; checkout get {checkout};
    checkout list --customer={customer}; checkout list --reference={reference};
    checkout list --state=reserved; checkout list --state=waiting; order get {order};
    order get {order} --cancellations; order list; order list --replica=order-1;
    order why {order}; order payout {order}; order export; order export --after={order};
    ticket list {order}; ticket list --checkout={checkout}; ticket get {code};
    ticket count --at={evening}; report; report --by=product; report --bookings; takings; feed;
    feed --after=now; verify; backup create; backup list; backup check; backup compare"""

# Each of these is read to its end.
LISTS = """
    /products?limit=1000 /products?view=full&limit=1000 /pools?limit=1000 /orders?limit=1000
    /orders?view=full&limit=1000 /checkouts?state=reserved&limit=1000
    /checkouts?state=waiting&limit=1000 /events?limit=1000
    /reports/orders?pool={evening}&limit=1000 /reports/orders?product={product}&limit=1000
    /reports/orders?still_owed=true&limit=1000 /reports/bookings"""

ROUTES = """
    /products?search=child /products?pool={evening} /products/{product}
    /products/{product}?view=full /pools/{evening} /product-changes /orders?newest=100&view=full
    /orders/{order}?view=full /orders/{order}/origin /orders/{order}/cancellations
    /orders/{order}/payouts /orders/{order}/tickets /cancelled-units?orders={order}
    /checkouts?customer={customer} /checkouts?reference={reference} /checkouts/{checkout}
    /checkouts/{checkout}/tickets /tickets/{code} /admissions?at={evening} /events?after=now
    /reports/sales?zone=Asia/Tokyo /reports/sales?by=product&zone=Asia/Seoul
    /reports/days?zone=Asia/Dubai /reports/takings?day={day}&zone=Etc/UTC
    /reports/minutes?since_ms=0 /cluster /status /seller /access /restores /lost-periods /openapi"""

JAVA_FEED = """
class Feed {
  public static void main(String[] args) throws Exception {
    try (var store = toystore.client.ToyStore.connect(args[0])) {
      var feed = store.sales().feed(null);
      while (!feed.poll(1000).isEmpty()) {}
    }
  }
}"""
TYPESCRIPT_FEED = """
const { ToyStore } = await import(process.argv[1]);
for await (const _ of new ToyStore(process.argv[2]).allEvents({ follow: false }));"""


def page(url: str, path: str) -> tuple[Any, str | None]:
    """Returns an answer and the path of the next page. Repeats the request after status 503."""
    deadline = time.monotonic() + COMMAND_LIMIT_S
    while True:
        try:
            with HTTP.open(url + path, timeout=60) as response:
                link = re.match("<(.*?)>", response.headers.get("Link", ""))
                body = response.read()
                is_json = response.headers.get_content_type() == "application/json"
                return json.loads(body).get("data") if is_json else body, link[1] if link else None
        except urllib.error.HTTPError as e:
            if e.code != 503 or time.monotonic() > deadline:
                raise CompareError(f"{path}: {e.read().decode()}") from e
            time.sleep(0.1)


def get(url: str, path: str) -> Any:
    return page(url, path)[0]


def pages(url: str, path: str) -> list[Any]:
    """Reads a list to its end. The feed has a link also there."""
    items, following = page(url, path)
    found = list(items)
    while following and (items or not path.startswith("/events")):
        items, following = page(url, following)
        found += items
    return found


def last_day(store: Store) -> str:
    """Returns the day of the last order in UTC."""
    return str(get(store.front_end, "/orders?newest=1&view=full")[0]["placed_at"][:10])


def samples(store: Store) -> dict[str, str]:
    order = get(store.front_end, f"/orders/{store.orders() - 2_000}?view=full")
    return {
        "evening": RECENT,
        "product": f"{RECENT} adult",
        "order": str(order["number"]),
        "day": last_day(store),
        "checkout": order["checkout"],
        "customer": order["customer"],
        "reference": order.get("reference", "none"),
        "code": get(store.front_end, f"/orders/{order['number']}/tickets")[0]["code"],
    }


def views(url: str, words: dict[str, str]) -> dict[str, Callable[[], object]]:
    """Returns the requests that the views of the box office make when they open."""

    def each(paths: Iterable[str]) -> None:
        with concurrent.futures.ThreadPoolExecutor(BROWSER_CONNECTIONS) as browser:
            list(browser.map(functools.partial(get, url), paths))

    def at_once(paths: str) -> Callable[[], None]:
        return functools.partial(each, paths.format(**words).split())

    def chart() -> None:
        step = get(url, "/reports/minutes?since_ms=0")
        while step["more"]:
            step = get(url, f"/reports/minutes?after={step['after']}")

    def orders_with(query: str, *details: str, only_refunded: bool = False) -> Callable[[], None]:
        return lambda: each(
            f"/orders/{order['number']}/{detail}"
            for order in pages(url, f"/reports/orders?{query}")
            if order["cancelled"] or not only_refunded
            for detail in details
        )

    evenings = "/pools?starts_from=2000-01-01T00:00:00Z&limit=50 /products?view=full&dated=true"
    return {
        "overview": at_once(
            f"{evenings} /products?view=full&dated=false /checkouts?reference=counter:free "
            "/restores /reports/days?zone=Asia/Manila /reports/sales?by=product&zone=Asia/Manila"
        ),
        "overview, chart of a day with all orders": chart,
        "sell": at_once(f"{evenings} /orders?newest=20&view=full"),
        "stock": at_once("/products?view=full&limit=50 /pools?limit=50"),
        "evening": at_once(
            "/pools/{evening} /products?pool={evening}&view=full /admissions?at={evening}"
        ),
        "orders": at_once(
            "/checkouts?customer={customer}&view=full /checkouts?reference={customer}&view=full"
        ),
        "order": at_once(
            "/orders/{order}?view=full /orders/{order}/cancellations /orders/{order}/tickets "
            "/orders/{order}/payouts /checkouts/{checkout}"
        ),
        "reservations": at_once("/products?pool={evening} /checkouts?state=reserved"),
        "door list": orders_with(f"pool={SPREAD}", "cancellations", only_refunded=True),
        "door list of all orders": lambda: each(
            f"/orders/{order['number']}/cancellations"
            for order in pages(url, "/reports/orders")
            if order["cancelled"]
        ),
        "call-off, its refunds": orders_with(
            f"pool={urllib.parse.quote(CALLED_OFF)}", "cancellations"
        ),
        "takings": at_once("/reports/takings?day={day}&zone=Africa/Monrovia"),
        "still owed": orders_with("still_owed=true", "payouts"),
        "report": at_once("/reports/sales?zone=Asia/Taipei /pools /products?view=full"),
    }


def reads(store: Store) -> dict[str, Callable[[], object]]:
    url, words = store.front_end, samples(store)
    escaped = {name: urllib.parse.quote(word) for name, word in words.items()}
    found: dict[str, Callable[[], object]] = {}
    for route in ROUTES.split():
        found[f"`GET {route}`"] = functools.partial(get, url, route.format(**escaped))
    for route in LISTS.split():
        found[f"`GET {route}`, all pages"] = functools.partial(pages, url, route.format(**escaped))
    for name, view in views(url, escaped).items():
        found[f"box office: {name}"] = view
    for command in map(str.strip, COMMANDS.split(";")):
        found[f"`toyctl {command}`"] = functools.partial(
            store.toyctl, *(word.format(**words) for word in shlex.split(command))
        )
    program = store.data.with_name("Feed.java")
    program.write_text(JAVA_FEED, encoding="utf-8")
    found["the feed in Java"] = lambda: run(
        ["java", "-cp", f"{HOME}/toyctl/target/dist/lib/*", program, url]
    )
    found["the feed in TypeScript"] = lambda: run(
        ["node", "--input-type=module", "-e", TYPESCRIPT_FEED, TYPESCRIPT_CLIENT, url]
    )
    return found


def seconds(read: Callable[[], object]) -> float:
    began = time.monotonic()
    read()
    return time.monotonic() - began


def measure(small: Store, large: Store, slowest: int) -> None:
    times = []
    in_large = reads(large)
    for name, in_small in reads(small).items():
        times.append((seconds(in_large[name]), seconds(in_small), name))
        progress(f"{name}: {times[-1][1]:.2f} and {times[-1][0]:.2f} s")
    print(
        f"\n| the slowest of {len(times)} reads | 20,000 orders | 200,000 orders |\n|---|---|---|"
    )
    for taken, in_small_store, name in sorted(times, reverse=True)[:slowest]:
        print(f"| {name} | {in_small_store:.2f} s | {taken:.2f} s |")
