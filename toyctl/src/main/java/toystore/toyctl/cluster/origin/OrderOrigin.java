package toystore.toyctl.cluster.origin;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.client.ToyStore;
import toystore.internal.message.HoldStatus;
import toystore.internal.message.OrderHistory;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.stored.order.LoggedOrder;
import toystore.protocol.api.Added;
import toystore.protocol.api.Order;
import toystore.protocol.api.Price;
import toystore.protocol.api.Refund;
import toystore.runtime.logs.LogTime;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.TextTable;

/**
 * How an order was placed, and how it reached each order replica.
 *
 * @param placedBy the replica that was the leader when the order was placed, or null if no replica
 *     remembers the leader
 * @param term the term of the order's entry in the Raft log, or null if no replica remembers it
 * @param hold the state of the order's hold (the units that the catalog set aside for it), or null
 *     if no catalog leader answered
 * @param sale the order with its checkout and customer, or null if it was not read from a front end
 * @param refunds all cancellations of the order, including those that only give money back and take
 *     back no units; null if they were not read from a front end
 */
public record OrderOrigin(
    LoggedOrder order,
    @Nullable String placedBy,
    @Nullable Long term,
    @Nullable HoldStatus hold,
    List<Replica> replicas,
    @Nullable Order sale,
    List<Refund> cancellations,
    @Added @Nullable List<Refund> refunds) {

  /** Whether a replica has the order. */
  public enum State {
    /** The replica has the order. */
    @JsonProperty("present")
    PRESENT,
    /** The replica does not have the order yet. */
    @JsonProperty("missing")
    MISSING,
    /** The replica does not answer. */
    @JsonProperty("unreachable")
    UNREACHABLE
  }

  /**
   * Whether one replica has the order, and how the order reached it.
   *
   * @param arrival how the replica got the order, or null if the replica lacks the order or does
   *     not answer
   */
  public record Replica(String node, State state, OrderHistory.@Nullable Arrival arrival) {
    static Replica of(String node, Optional<OrderHistory> answer) {
      return new Replica(
          node,
          answer.isEmpty()
              ? State.UNREACHABLE
              : answer.get().order() == null ? State.MISSING : State.PRESENT,
          answer.map(OrderHistory::arrival).orElse(null));
    }
  }

  public OrderOrigin {
    replicas = List.copyOf(replicas);
  }

  /**
   * Returns a copy that also contains the order's checkout, customer and cancellations, which this
   * method reads from a front end.
   */
  public OrderOrigin withSale(ToyStore store) throws InterruptedException {
    List<Refund> all = store.sales().tickets().refunds(order.number());
    return new OrderOrigin(
        order,
        placedBy,
        term,
        hold,
        replicas,
        Lookups.fullOrder(store, order.number()),
        all.stream().filter(made -> made.quantity() > 0).toList(),
        all);
  }

  private static String inWords(Refund made) {
    return made.quantity()
        + (made.restock() ? ", back in stock" : ", not restocked")
        + (made.reason() != null ? " (" + TextTable.printable(made.reason()) + ")" : "")
        + "; "
        + made.remaining()
        + " left";
  }

  /** Returns the origin as text, with times in the given zone. */
  public String text(ZoneId zone) {
    TextTable table = new TextTable("REPLICA", "HAS THE ORDER", "SINCE", "HOW");
    for (Replica replica : replicas) {
      OrderHistory.Arrival arrival = replica.arrival();
      table.row(
          replica.node(),
          switch (replica.state()) {
            case PRESENT -> "yes";
            case MISSING -> "no";
            case UNREACHABLE -> "unknown";
          },
          arrival == null ? null : since(arrival, zone),
          arrival == null
              ? replica.state() == State.MISSING
                  ? "the replica is behind the others"
                  : "the replica does not answer"
              : how(arrival));
    }
    return "order %d: %d %s at %s each\n\n%s\n%s"
        .formatted(
            order.number(),
            order.quantity(),
            order.name(),
            new Price(order.unitPriceCents()),
            facts(zone),
            table.render());
  }

  private String facts(ZoneId zone) {
    return line(
            "placed by", placedBy == null ? "unknown: no replica remembers the leader" : placedBy)
        + line("placed at", time(order.placedAtMs(), zone) + ", by the clock of that replica")
        + line("log entry", "index " + order.logIndex() + (term == null ? "" : ", term " + term))
        + line("order id", order.orderId() + ", " + idInWords())
        + line("hold", order.holdId() + ", product version " + order.productVersion())
        + line("settlement", settlement())
        + (sale == null
            ? line("cancelled", "unknown: no front end has told")
            : line("checkout", sale.checkout())
                + line("customer", sale.customer())
                + line("reference", sale.reference()))
        + cancellations.stream()
            .map(made -> line("cancelled", inWords(made)))
            .collect(Collectors.joining())
        + line("refunded", refunded());
  }

  private @Nullable String refunded() {
    return refunds == null || refunds.isEmpty()
        ? null
        : refunds.stream().map(Refund::amount).reduce(BigDecimal.ZERO, BigDecimal::add) + " in all";
  }

  private static String line(String name, @Nullable String value) {
    return value == null ? "" : "%-12s%s%n".formatted(name, TextTable.printable(value));
  }

  private String idInWords() {
    return KeyIds.isFromKey(order.orderId())
        ? "computed from the Idempotency-Key of the client"
        : order.orderId().equals(CheckoutIds.inCatalog(order.holdId()))
            ? "taken from the hold of its checkout"
            : "created by the front end";
  }

  private String settlement() {
    return hold == null
        ? "unknown: no catalog leader answers"
        : switch (hold.state()) {
          case SETTLED -> "settled by entry " + hold.logIndex() + " of the catalog's log";
          case OPEN ->
              "open: the catalog learns the outcome with a later purchase, or asks after"
                  + " catalog.doubt-after";
          case RELEASED -> "RELEASED, although this order refers to the hold; run 'toyctl verify'";
          case UNKNOWN -> "no longer on record; the catalog keeps outcomes for catalog.retention";
        };
  }

  private static String since(OrderHistory.Arrival arrival, ZoneId zone) {
    Long atMs = arrival.atMs();
    return switch (arrival.way()) {
      case APPLIED -> atMs == null ? "-" : time(atMs, zone);
      case FETCHED -> "-";
      case STORED -> "before " + (atMs == null ? "its start" : time(atMs, zone));
    };
  }

  private static String how(OrderHistory.Arrival arrival) {
    return switch (arrival.way()) {
      case APPLIED ->
          "applied the log entry" + (arrival.atMs() == null ? " too long ago to know when" : "");
      case FETCHED -> "had missed the order, and fetched it from " + arrival.from();
      case STORED -> "had the order in its files when it started";
    };
  }

  private static String time(long ms, ZoneId zone) {
    return LogTime.text(Instant.ofEpochMilli(ms), zone);
  }
}
