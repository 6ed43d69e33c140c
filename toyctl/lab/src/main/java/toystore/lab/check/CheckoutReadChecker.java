package toystore.lab.check;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Order;
import toystore.protocol.api.Ticket;
import toystore.toyctl.cluster.StoreCalls;

/**
 * Detects stale reads of a checkout, of its tickets, and of the order of its first line. Each read
 * must reflect every answer that the checkout's buyer has already received. No client may change
 * the checkout during these reads.
 *
 * @param answer the checkout as the last successful answer returned it
 * @param end the final state that an answer has reported, or null if no answer has reported a final
 *     state
 * @param cancelled the number of units of the first line's order whose cancellation the store has
 *     acknowledged
 */
record CheckoutReadChecker(
    Violations violations, Checkout answer, Checkout.@Nullable State end, int cancelled) {
  void readAt(ToyStore store) throws InterruptedException {
    checkCheckout(unlessMissing(store, sales -> sales.checkout(answer.id())));
    if (answer.state() == Checkout.State.CONFIRMED) {
      checkTickets(unlessMissing(store, sales -> sales.tickets().ofCheckout(answer.id())));
      checkOrder(store.order(requireNonNull(answer.lines().getFirst().orderNumber())).orElse(null));
    }
  }

  /**
   * Runs a read. Returns null if the replica that answers does not have the checkout (status 404),
   * or does not have it as confirmed (status 409).
   */
  private static <T> @Nullable T unlessMissing(ToyStore store, StoreCalls.SalesCall<T> read)
      throws InterruptedException {
    try {
      return read.on(store.sales());
    } catch (StoreException e) {
      if (e.status() == 404 || e.status() == 409) {
        return null;
      }
      throw e;
    }
  }

  void checkCheckout(@Nullable Checkout shown) {
    Checkout.State state = shown == null ? null : shown.state();
    // A reservation can expire without the shopper being told, so accept the state EXPIRED unless
    // an answer has reported a final state.
    if (end != null || state != Checkout.State.EXPIRED) {
      compare("the state", state, end == null ? answer.state() : end);
    }
  }

  void checkTickets(@Nullable List<Ticket> shown) {
    Long valid =
        shown == null
            ? null
            : shown.stream().filter(ticket -> ticket.state() == Ticket.State.VALID).count();
    long bought = answer.lines().stream().mapToLong(Checkout.Line::quantity).sum();
    compare("the valid tickets", valid, bought - cancelled);
  }

  void checkOrder(@Nullable Order shown) {
    compare("the cancelled units", shown == null ? null : shown.cancelled(), cancelled);
  }

  private <T> void compare(String what, @Nullable T shown, T expected) {
    if (!expected.equals(shown)) {
      violations.add(
          "stale read of %s of checkout %s: %s instead of %s"
              .formatted(what, answer.id(), shown == null ? "not found" : shown, expected));
    }
  }
}
