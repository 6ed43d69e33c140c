package toystore.tests.system.crashes;

import java.io.IOException;
import java.nio.file.Path;
import toystore.tests.support.simulation.PlantedFault;

/** A bug in the processes of a store that the checkers must find. */
enum PlantedBug {
  /** The order log forgets order ids, so a repeated purchase becomes a second order. */
  FORGOTTEN_ORDER_IDS(
      PlantedFault.in(
              "order/log/table/UnwrittenOrders.java",
              "return byOrderId.get(orderId);",
              "return null;")
          .and("db/storage/IdIndex.java", "!chains.positions(hash(id), 0, 1).isEmpty()", "false")
          // The scrub would halt the node before a client notices the bug.
          .and(
              "order/log/table/OrderVerification.java",
              "!orderIds.isFirstMatch(connection, row)",
              "false")),

  /** A late log entry can still use a hold whose stock was released. */
  MISSING_TOMBSTONE(
      PlantedFault.in(
          "order/log/OrderStateMachine.java",
          "changes.add(tombstones.add(holdId, logTimeMs, position.index()));",
          ";")),

  /**
   * The log position of the last entry is committed in one transaction, and the row of the entry in
   * the next transaction.
   */
  TORN_APPLY(
      PlantedFault.in(
              "db/storage/WriteBehind.java",
              "sink.write(connection, changes);",
              """
              List<C> now = new ArrayList<>(late);
              now.addAll(changes);
              int kept = now.size() > 2 ? now.size() - 2 : now.size();
              late = List.copyOf(now.subList(kept, now.size()));
              sink.write(connection, now.subList(0, kept));
              """)
          // Keeps all rows in memory. Otherwise, reads would miss the late rows even without a
          // crash.
          .and("db/storage/WriteBehind.java", "onPersisted.accept(position);", ";")
          .and(
              "db/storage/WriteBehind.java",
              "private final Sink<C> sink;",
              "private final Sink<C> sink; private List<C> late = List.of();")),

  /** Only order-3 stores 8 units for a purchase of 7. */
  OTHER_QUANTITY(
      PlantedFault.in(
          "order/log/OrderLogCommand.java",
          "quantity,\n                  unitPriceCents,",
          """
          quantity == 7 && System.getProperty("sun.java.command").contains("order-3") ? 8 : quantity,
          unitPriceCents,
          """)),

  /** The product cache ignores invalidations. */
  IGNORED_INVALIDATIONS(
      PlantedFault.in("node/cache/ProductCache.java", "current.entries.remove(n);", ";")),

  /** A replica answers a read at once, although it may lack committed entries. */
  SKIPPED_BARRIER(
      PlantedFault.in(
          "replica/ReadGuard.java",
          "log.barrier()",
          "java.util.concurrent.CompletableFuture.completedFuture(null)")),

  /** A draw leaves the checkouts in the order of their entry. */
  IGNORED_DRAW(
      PlantedFault.in("sales/order/queue/DrawOrder.java", "order[at] = index;", "order[i] = i;")),

  /** Units can be taken before the opening. */
  IGNORED_OPENING(
      PlantedFault.in("internal/stored/step/Demand.java", "return last;", "return null;")),

  /** The first code of a ticket still gets in after its replacement. */
  OLD_CODE_ADMITS(
      PlantedFault.in(
          "sales/order/ticket/TicketCodes.java",
          "return 0;",
          "return new OrderTickets(journal, order.number(), order.quantity()).ticket(unit).replacements().size();")),

  /** A copy of a ticket gets in too. */
  COPY_ADMITS(
      PlantedFault.in(
          "sales/order/ticket/TicketRules.java",
          "scan != null && ticket.isAdmitted(scan.at(), null)",
          "false")),

  /** The report counts the price of the cancelled units, whatever was refunded. */
  AMOUNT_NOT_REPORTED(
      PlantedFault.in(
          "order/log/report/UnitCounter.java",
          "made.cents() == order.unitPriceCents() * units",
          "true")),

  /** An exchange cancels nothing. */
  OLD_TICKETS_STAY(
      PlantedFault.in(
              "sales/order/checkout/ExchangeRules.java",
              "credit.in(link, paidBy));\n    writer.append(last);",
              "credit.in(link, paidBy));")
          .and("sales/order/checkout/ExchangeRules.java", "count() + 1", "count()")
          .and("sales/order/checkout/ExchangeRules.java", "book.exchangedBy(exchange)", "old")),

  /** An exchange does not confirm its checkout. */
  NO_NEW_TICKETS(
      PlantedFault.in(
          "sales/order/checkout/ExchangeRules.java",
          "writer.append(new CheckoutEntry.Confirmed(confirmed));",
          ";")),

  /** An exchange with another difference than the expected one is refused, but takes place. */
  REFUSAL_EXCHANGES(
      PlantedFault.in("sales/order/checkout/ExchangeRules.java", "return refusal;", ";")
          .and(
              "sales/order/checkout/ExchangeRules.java",
              "return new CheckoutAnswer.Done(",
              "return refusal != null ? refusal : new CheckoutAnswer.Done(")),

  /** The places that an exchange keeps go back on sale. */
  KEPT_PLACES_FREED(
      PlantedFault.in(
          "internal/stored/journal/OrderCancelled.java",
          ".in(refund == null ? null : refund.exchange())",
          ".in(null)")),

  /** An exchange credits the price of a ticket, whatever was refunded before. */
  EXCHANGE_AT_PRICE(
      PlantedFault.in(
          "sales/order/ticket/RefundRules.java",
          "row(valueOfTaken(), parts)",
          "row(Math.min(remainingCents, bought.order().unitPriceCents() * units.size()), parts)"));

  @SuppressWarnings("ImmutableEnumChecker") // A PlantedFault is immutable.
  private final PlantedFault fault;

  PlantedBug(PlantedFault fault) {
    this.fault = fault;
  }

  /** Compiles the changed sources, and returns the directory with the compiled classes. */
  Path plant(Path directory) throws IOException {
    return fault.plant(directory);
  }
}
