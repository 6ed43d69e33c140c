package toystore.sell.cli.checkout;

import static toystore.toyctl.cli.order.OrderCommand.PAGE;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.client.Page;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.toyctl.cluster.ErrorText;

/**
 * Reads the store's orders page by page, and turns them into the rows of {@code toyctl order
 * export}.
 */
final class ExportedOrders {
  /**
   * One exported order. Every row has all columns, even empty ones, because the CSV header is
   * derived from the first page alone.
   */
  record Row(
      long number,
      String name,
      int quantity,
      Price unitPrice,
      String placedAt,
      @Nullable String checkout,
      @Nullable String customer,
      @Nullable String reference,
      @Nullable Integer cancelled,
      @Nullable String paidBy,
      @Nullable Long exchangeOf,
      BigDecimal revenue,
      @Nullable BigDecimal refunded,
      @Nullable BigDecimal net) {}

  private final ToyStore store;
  private final Consumer<String> warn;
  private boolean isRefused;

  ExportedOrders(ToyStore store, Consumer<String> warn) {
    this.store = store;
    this.warn = warn;
  }

  Page<Row> page(long after) throws InterruptedException {
    if (!isRefused) {
      try {
        Page<Order> page = store.sales().ordersWithPayments(Long.toString(after));
        return new Page<>(page.items().stream().map(this::row).toList(), page.next());
      } catch (StoreException e) {
        // A client with only the role "read" may not see payments. It still gets the other columns,
        // from the plain list of orders below.
        if (e.status() != 401 && e.status() != 403) {
          throw e;
        }
        isRefused = true;
        warn.accept("paid_by, exchange_of, refunded and net stay empty: " + ErrorText.reason(e));
      }
    }
    List<Row> rows = store.orders(after, PAGE).stream().map(this::row).toList();
    return new Page<>(rows, rows.size() < PAGE ? null : Long.toString(rows.getLast().number()));
  }

  private Row row(Order order) {
    BigDecimal revenue = order.unitPrice().amount().multiply(BigDecimal.valueOf(order.quantity()));
    BigDecimal refunded = order.refunded();
    return new Row(
        order.number(),
        order.name(),
        order.quantity(),
        order.unitPrice(),
        order.placedAt(),
        order.checkout(),
        order.customer(),
        order.reference(),
        order.cancelled(),
        order.paidBy(),
        order.exchangeOf(),
        revenue,
        refunded,
        refunded == null ? null : revenue.subtract(refunded));
  }
}
