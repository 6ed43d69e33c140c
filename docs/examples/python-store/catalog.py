"""The catalog keeps the products in a file, sells their stock, and refills what is sold out."""

import json
import os
import threading
import time
from pathlib import Path
from typing import Any

from web import Answer, NoAnswer, call, error, serve, setting

FILE = Path("products.json")

products: dict[str, dict[str, Any]] = json.loads(FILE.read_text())
lock = threading.Lock()


def set_quantity(name: str, quantity: int) -> None:
    """Changes a stock. The caller holds the lock."""
    products[name]["quantity"] = quantity
    # A kill in the middle of a write must not leave half a file.
    draft = FILE.with_suffix(".new")
    draft.write_text(json.dumps(products))
    os.replace(draft, FILE)


def invalidate(name: str) -> None:
    try:
        call(setting("FRONTEND"), "POST", "/invalidations", {"name": name})
    except NoAnswer:
        pass  # A front end that is down has no cache.


def sell(name: str, quantity: int) -> Answer:
    if name not in products:
        return error(404, "product not found")
    if quantity < 1:
        return error(400, "the quantity must be at least 1")
    with lock:
        stock = products[name]["quantity"]
        if quantity > stock:
            return error(409, "not enough stock")
        set_quantity(name, stock - quantity)
    invalidate(name)
    return 200, {"data": {}}


def restock() -> None:
    while True:
        time.sleep(10)
        for name, product in products.items():
            if product["quantity"] == 0:
                with lock:
                    set_quantity(name, 100)
                invalidate(name)


def route(method: str, path: list[str], body: Any) -> Answer:
    match method, path, body:
        case "GET", ["products", name], _ if name in products:
            with lock:
                return 200, {"data": {"name": name, **products[name]}}
        case "POST", ["sales"], {"name": str(name), "quantity": int(quantity)}:
            return sell(name, quantity)
    return error(404, "product not found")


if __name__ == "__main__":
    threading.Thread(target=restock, daemon=True).start()
    serve(setting("CATALOG"), route)
