"""An order replica. The one that gets a purchase numbers it, and copies it to the others."""

import csv
import sys
import threading
from pathlib import Path
from typing import Any

from web import Answer, NoAnswer, call, error, replica_ports, serve, setting

ID = int(sys.argv[1])
PORT = replica_ports()[-ID]
OTHERS = [port for port in replica_ports() if port != PORT]
FILE = Path(f"orders-{ID}.csv")

orders: dict[int, dict[str, Any]] = {}
lock = threading.Lock()


def load() -> None:
    FILE.touch()
    with FILE.open(newline="") as file:
        for number, name, quantity in csv.reader(file):
            orders[int(number)] = {"number": int(number), "name": name, "quantity": int(quantity)}


def append(order: dict[str, Any]) -> None:
    """Stores an order, unless this replica has its number. The caller holds the lock."""
    if order["number"] not in orders:
        with FILE.open("a", newline="") as file:
            csv.writer(file).writerow([order["number"], order["name"], order["quantity"]])
        orders[order["number"]] = order


def catch_up() -> None:
    """Asks the other replicas for the orders after this one's last."""
    for port in OTHERS:
        try:
            _, missed = call(port, "GET", f"/orders-after/{max(orders, default=-1)}")
        except NoAnswer:
            continue
        print(f"missed {len(missed)} orders that port {port} has")
        for order in missed:
            append(order)


def buy(name: str, quantity: int) -> Answer:
    status, answer = call(
        setting("CATALOG"), "POST", "/sales", {"name": name, "quantity": quantity})
    if status != 200:
        return status, answer
    with lock:
        order = {"number": max(orders, default=-1) + 1, "name": name, "quantity": quantity}
        append(order)
        for port in OTHERS:
            try:
                call(port, "POST", "/copies", order)
            except NoAnswer:
                print(f"port {port} is down, and must catch up later")
    return 200, {"data": {"order_number": order["number"]}}


def route(method: str, path: list[str], body: Any) -> Answer:
    match method, path, body:
        case "POST", ["orders"], {"name": str(name), "quantity": int(quantity)}:
            return buy(name, quantity)
        case "POST", ["orders"], _:
            return error(400, "a purchase needs a name and a quantity")
        case "POST", ["copies"], order:
            with lock:
                append(order)
            return 200, {}
        case "GET", ["orders-after", last], _:
            with lock:
                return 200, [orders[number] for number in sorted(orders) if number > int(last)]
        case "GET", ["orders", number], _ if number.isdecimal() and int(number) in orders:
            return 200, {"data": orders[int(number)]}
    return error(404, "order not found")


if __name__ == "__main__":
    load()
    catch_up()
    serve(PORT, route)
