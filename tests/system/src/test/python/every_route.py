"""Calls each route except the streams with the generated client. PythonClientTest runs this.

The argument is the address of a front end. The client must keep every value of every answer.
"""

import inspect
import json
import re
import sys
import time
import uuid
from datetime import datetime, timedelta, timezone
from decimal import Decimal

import toystore as t
from pydantic_core import to_jsonable_python

CLIENT = t.ApiClient(t.Configuration(sys.argv[1]))
METHODS = {
    name.removesuffix("_with_http_info"): getattr(api(CLIENT), name)
    for title, api in vars(t).items() if title.endswith("Api")
    for name in dir(api) if name.endswith("_with_http_info") and not name.startswith("stream_")
}
NOW = datetime.now(timezone(timedelta(hours=1)))
called = set()


def comparable(value):
    if isinstance(value, dict):
        return {name: comparable(each) for name, each in value.items() if each is not None}
    if isinstance(value, list):
        return [comparable(each) for each in value]
    if isinstance(value, float):
        return Decimal(str(value))
    if isinstance(value, str) and re.fullmatch(r"[-\d]{10}T[:.\d]+Z", value):
        return re.sub(r"(\.\d*?)0*Z", r"\1Z", value).replace(".Z", "Z")
    return value


def call(method, *arguments, **options):
    called.add(method)
    if "idempotency_key" in inspect.signature(METHODS[method]).parameters:
        options.setdefault("idempotency_key", str(uuid.uuid4()))
    answer = METHODS[method](*arguments, **options, _request_timeout=60.0)
    sent = comparable(json.loads(answer.raw_data, parse_float=Decimal))
    read = comparable(to_jsonable_python(answer.data.to_dict()))
    assert read == sent, (method, read, sent)
    return getattr(answer.data, "data", None)


def refusal(method, *arguments):
    try:
        call(method, *arguments)
    except t.ApiException as error:
        return error.data.error
    raise AssertionError(method + " was not refused")


def change(action, name, **fields):
    changes = [t.ProductChange(action=action, name=name, **fields)]
    call("change_products", t.ChangeProductsRequest(user="ada", changes=changes))


def basket(name, quantity, **fields):
    return t.CreateCheckoutRequest(lines=[t.BasketLine(name=name, quantity=quantity)], **fields)


def stock():
    change("add-pool", "Hall", quantity=20, starts_at=(NOW + timedelta(days=1)).isoformat())
    for name, price in (("Größe 1/2", 19.99), ("Box", 30)):
        change("add", name, price=price, quantity=20, uses=[t.PoolUse(name="Hall", quantity=1)])
    change("adjust", "Box", quantity=-1, reason="broken")
    assert call("get_product", "Größe 1/2", view="full").availability == "on_sale"
    assert [pool.name for pool in call("list_pools", dated=True, starts_from=NOW)] == ["Hall"]
    assert refusal("create_checkout", basket("Box", 21)).lines[0].wanted == 21


def checkouts():
    call("buy", t.BuyRequest(name="Tux", quantity=1))
    held = call("create_checkout", basket("Box", 1, customer="ada"))
    call("extend_checkout", held.id, t.ExtendCheckoutRequest(expires_in=900))
    call("release_checkout", held.id)
    assert refusal("confirm_checkout", held.id).reason == "released"
    assert call("get_checkout", held.id).state == "released"
    assert len(call("list_checkouts", customer="ada", state=t.CheckoutState.RELEASED)) == 1


def tickets():
    total = float(5 * Decimal("19.99"))
    sold = call("create_checkout",
                basket("Größe 1/2", 5, confirm=True, paid_by="cash", expected_total=total))
    order = sold.lines[0].order_number
    code = call("list_checkout_tickets", sold.id)[0].code
    call("admit", t.AdmitRequest(code=code, at="Hall"))
    assert refusal("admit", t.AdmitRequest(code=code, at="Hall")).ticket.code == code
    assert call("count_admissions", "Hall").tickets == 1
    call("get_ticket", call("replace_ticket", order, 2).code)
    request = t.ExchangeTicketsRequest(
        units=[3], lines=[t.ExchangeLine(name="Box", quantity=1)], paid_by="card")
    assert str(call("exchange_tickets", order, request).difference) == "10.01"
    return order


def refunds(order):
    call("cancel_order", order, t.CancelOrderRequest(quantity=1, restock=True, paid_by="cash"))
    small = t.CancelOrderRequest(quantity=0, restock=False, amount=0.07)
    assert call("cancel_order", order, small).paid_by == "owed"
    inexact = t.CancelOrderRequest(quantity=0, restock=False, amount=0.1 + 0.2)
    assert refusal("cancel_order", order, inexact).code == 400
    request = t.CallOffPoolRequest(
        products=[t.CallOffChoice(name="Box", cancel=True)], cancel_others=True)
    while not call("call_off_pool", "Hall", request).done:
        pass
    paid = call("pay_out_order", order, t.PayOutOrderRequest(paid_by="cash"))
    # Staff took the cash, so they owe the last three units, including the 0.07.
    assert str(paid.amount) == "59.97", paid
    assert call("get_pool", "Hall").called_off == "done"
    for method in ("get_order", "get_order_origin", "get_payouts", "list_order_tickets"):
        call(method, order)
    call("list_cancellations", order, view="all")
    call("list_cancelled_units", [0, order])


def large_sums():
    """As floats, many amounts of this size are no multiple of 0.01."""
    change("add", "Villa", price=9999999.97, quantity=1000000)
    for quantity in (*range(1, 30), 999000):
        total = call("create_checkout", basket("Villa", quantity, confirm=True)).total
        assert Decimal(str(total)) == quantity * Decimal("9999999.97")


def feed():
    change("add-pool", "Drop", quantity=1, queue=True, opens_at="2999-01-01T00:00:00Z")
    change("add", "Shoe", price=1, quantity=1, uses=[t.PoolUse(name="Drop", quantity=1)])
    call("create_checkout", basket("Shoe", 1, customer="ada", wait=True))
    change("set", "Drop", opens_at=NOW.isoformat())
    missing = set(t.FeedEvent.model_fields["one_of_schemas"].default)
    assert len(missing) >= 6
    deadline = time.monotonic() + 60
    while missing:
        assert time.monotonic() < deadline, missing
        events = call("list_events", view="all", limit=1000)
        missing -= {type(event.actual_instance).__name__ for event in events}
    call("list_events")


def risks():
    change("add-pool", "Barn", quantity=9, starts_at=(NOW + timedelta(days=2)).isoformat())
    change("add-pool", "Loft", quantity=3, part_of="Barn", door=True)
    assert call("list_setup_risks") == []
    two_doors = [t.PoolUse(name=pool, quantity=1) for pool in ("Barn", "Loft")]
    change("add", "Hay", price=5, quantity=3, uses=two_doors, allow_oversell=True)
    assert [risk.name for risk in call("list_setup_risks")] == ["Hay"]


def lists():
    yesterday = (NOW - timedelta(days=1)).date()
    rows = call("get_sales_report", by="product", var_from=yesterday, product=["Box", "Villa"])
    assert {row.name for row in rows} == {"Box", "Villa"}
    call("find_orders", pool="Hall")
    assert {row.kind for row in call("list_bookings")} <= {"sale", "refund", "payout"}
    call("get_sales_by_minute", since_ms=0)
    for method in ("list_products", "list_product_changes", "list_orders", "get_status"):
        call(method, view="full")
    for method in ("get_sales_by_day", "get_takings", "get_seller",
                   "get_access", "list_restores", "list_lost_periods", "get_cluster"):
        call(method)


stock()
checkouts()
refunds(tickets())
large_sums()
feed()
risks()
lists()
assert set(METHODS) - called == {"get_description"}, set(METHODS) - called
unnamed = [name for name in vars(t) if re.search(r"Inline|Inner|OneOf|\d", name)]
assert not unnamed, unnamed
print(len(called), "routes")
