package toystore.tests.system;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A shop with one thread and no faults, as docs/api.md describes it. Each method returns a state or
 * a reason.
 */
final class SequentialShop {
  static final class Item {
    long onHand;
    long limit;
    long price = 1;
  }

  static final class Cart {
    final String customer;
    final Map<String, Integer> units = new LinkedHashMap<>();
    String state = "new";
    boolean closed;
    long total;

    Cart(String customer) {
      this.customer = customer;
    }
  }

  final Map<String, Item> items = new TreeMap<>();
  final List<String> events = new ArrayList<>();
  private final List<Cart> carts = new ArrayList<>();

  Item item(String name) {
    return items.computeIfAbsent(name, _ -> new Item());
  }

  private long total(Cart cart) {
    return cart.units.entrySet().stream()
        .mapToLong(line -> item(line.getKey()).price * line.getValue())
        .sum();
  }

  private long owned(String customer, String name) {
    return carts.stream()
        .filter(cart -> cart.customer.equals(customer) && cart.state.matches("reserved|confirmed"))
        .mapToLong(cart -> cart.units.getOrDefault(name, 0))
        .sum();
  }

  private String take(Cart cart) {
    if (cart.units.entrySet().stream()
        .anyMatch(line -> item(line.getKey()).onHand < line.getValue())) {
      return "409 out_of_stock";
    }
    for (var line : cart.units.entrySet()) {
      long limit = item(line.getKey()).limit;
      if (limit > 0 && owned(cart.customer, line.getKey()) + line.getValue() > limit) {
        return "409 limit_exceeded";
      }
    }
    cart.units.forEach((name, units) -> item(name).onHand -= units);
    return "";
  }

  String create(Cart cart) {
    String refusal = take(cart);
    cart.total = total(cart);
    carts.add(cart);
    return refusal.isEmpty() ? become(cart, "reserved") : refusal;
  }

  String become(Cart cart, String state) {
    cart.state = state;
    events.add("checkout." + state);
    if (state.equals("confirmed")) {
      cart.units.forEach((_, _) -> events.add("order.placed"));
    } else if (!state.equals("reserved")) {
      cart.units.forEach((name, units) -> item(name).onHand += units);
    }
    return state;
  }

  String end(Cart cart, String wanted, boolean retry) {
    if (cart.state.equals("reserved")
        || (retry
            && cart.state.equals("expired")
            && !cart.closed
            && cart.total == total(cart)
            && take(cart).isEmpty())) {
      return become(cart, wanted);
    }
    cart.closed = true;
    return cart.state.equals(wanted) ? wanted : "409 " + cart.state;
  }

  String cancel(Cart cart, String name, int units, boolean restock) {
    if (cart.units.getOrDefault(name, 0) < units) {
      return "409 too_many";
    }
    events.add("order.cancelled");
    item(name).onHand += restock ? units : 0;
    return cart.units.merge(name, -units, Integer::sum).toString();
  }
}
