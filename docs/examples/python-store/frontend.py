"""The front end caches products, and passes orders to the highest replica that is alive."""

import threading
from typing import Any
from urllib.parse import quote

from web import Answer, NoAnswer, call, error, replica_ports, serve, setting

CACHE_SIZE = 5

cache: dict[str, Answer] = {}
lock = threading.Lock()


def product(name: str) -> Answer:
    # Without the lock, an invalidation could come between the query and the entry in the cache.
    with lock:
        answer = cache.pop(name, None) or call(
            setting("CATALOG"), "GET", "/products/" + quote(name, safe=""))
        if answer[0] == 200:
            cache[name] = answer
        if len(cache) > CACHE_SIZE:
            del cache[next(iter(cache))]  # the product that was used longest ago
        return answer


def invalidate(name: str) -> Answer:
    with lock:
        cache.pop(name, None)
    return 200, {}


def ask_leader(method: str, path: str, body: Any = None) -> Answer:
    for port in replica_ports():
        try:
            return call(port, method, path, body)
        except NoAnswer:
            print(f"port {port} has not answered, so the next replica leads")
    return error(503, "no order replica is alive")


def route(method: str, path: list[str], body: Any) -> Answer:
    match method, path, body:
        case "GET", ["products", name], _:
            return product(name)
        case "POST", ["orders"], _:
            return ask_leader("POST", "/orders", body)
        case "GET", ["orders", number], _:
            return ask_leader("GET", "/orders/" + quote(number, safe=""))
        case "POST", ["invalidations"], {"name": str(name)}:
            return invalidate(name)
    return error(404, "no such route")


if __name__ == "__main__":
    serve(setting("FRONTEND"), route)
