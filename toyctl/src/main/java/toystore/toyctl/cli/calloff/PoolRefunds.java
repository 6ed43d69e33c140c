package toystore.toyctl.cli.calloff;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.protocol.api.FullOrder;
import toystore.protocol.api.ProductName;
import toystore.protocol.api.Refund;
import toystore.protocol.api.RefundRequest;
import toystore.protocol.api.Refusal;
import toystore.toyctl.cluster.TextTable;

/**
 * Refunds each order that took units of a pool. The store accepts one cancellation with the pool's
 * label for each order, so it does not matter who else does the same, before or meanwhile.
 */
final class PoolRefunds {
  private static final String REASON = "called off";
  private static final String LABEL_START = "call-off:";
  private static final int LABEL_BYTES = 16;

  /** These refusals say that another cancellation came after the order was read. */
  private static final Set<Refusal.Reason> OVERTAKEN =
      Set.of(Refusal.Reason.ALREADY_REFUNDED, Refusal.Reason.TOO_MANY, Refusal.Reason.TOO_MUCH);

  private static final int MAX_ATTEMPTS = 5;

  private final Sales sales;
  private final String pool;
  private final String label;
  private final RefundChoices choices;
  private final long archived;
  private final Set<String> chosenOtherwise = new ConcurrentSkipListSet<>();
  private final Set<String> aboveThePrice = new ConcurrentSkipListSet<>();
  private final Set<String> calledOffElsewhere = new ConcurrentSkipListSet<>();

  PoolRefunds(Sales sales, String pool, RefundChoices choices) throws InterruptedException {
    this.sales = sales;
    this.pool = pool;
    this.label = label(pool);
    this.choices = choices;
    this.archived = sales.orders(null, 1).stream().mapToLong(FullOrder::number).sum();
  }

  /** The box office makes the same label. A name can be too long to be a part of one. */
  private static String label(String pool) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(pool.getBytes(UTF_8));
      return LABEL_START + HexFormat.of().formatHex(hash, 0, LABEL_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has SHA-256", e);
    }
  }

  /** What the seller should know about the orders that {@link #run} has seen. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (archived > 0) {
      warnings.add("the orders before " + archived + " are archived, and get no refund");
    }
    if (!chosenOtherwise.isEmpty()) {
      warnings.add(
          "an earlier call-off chose otherwise for "
              + TextTable.printable(String.join("; ", chosenOtherwise))
              + "; its refunds stay as they are");
    }
    if (!calledOffElsewhere.isEmpty()) {
      warnings.add(
          "the call-off of another pool has already refunded orders of "
              + TextTable.printable(String.join("; ", calledOffElsewhere))
              + "; they get money again, which is correct only if that was another evening");
    }
    if (!aboveThePrice.isEmpty()) {
      warnings.add(
          "the amount is more than some buyers paid for "
              + TextTable.printable(String.join("; ", aboveThePrice))
              + "; they get all their money back, and their tickets stay valid");
    }
    return warnings;
  }

  /**
   * Goes through all orders of the pool.
   *
   * @param sends false to add up what would happen
   * @param onPage runs after each page that has orders, except the last one
   */
  void run(boolean sends, RefundSums sums, Runnable onPage) throws InterruptedException {
    String after = Long.toString(archived - 1);
    while (after != null) {
      Sales.Page<FullOrder> page = sales.ordersOfPool(pool, after);
      RequestGroups.forEach(page.items(), order -> visit(order, sends, sums));
      after = page.next();
      if (after != null && !page.items().isEmpty()) {
        onPage.run();
      }
    }
  }

  private void visit(FullOrder order, boolean sends, RefundSums sums) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        attempt(order, sends, sums);
        return;
      } catch (StoreException e) {
        Refusal refusal = e.refusal();
        if (refusal == null || !OVERTAKEN.contains(refusal.reason()) || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private void attempt(FullOrder order, boolean sends, RefundSums sums)
      throws InterruptedException {
    List<Refund> earlier = sales.tickets().refunds(order.number());
    String product = ProductName.canonical(order.name());
    RefundChoice choice = choices.of(product);
    for (int index = 0; index < earlier.size(); index++) {
      Refund made = earlier.get(index);
      if (label.equals(made.once())) {
        sums.addEarlier(order, made.amount());
        if (choice != null && !choice.wouldHaveMade(made, order, earlier.subList(0, index))) {
          chosenOtherwise.add(product);
        }
        return;
      }
    }
    if (choice != null && choice.exceedsPriceOf(order)) {
      aboveThePrice.add(product);
    }
    RefundChoice.Due due = requireNonNullElse(choice, RefundChoice.CANCEL).due(order, earlier);
    if (due != null
        && due.amount().signum() > 0
        && earlier.stream()
            .anyMatch(made -> requireNonNullElse(made.once(), "").startsWith(LABEL_START))) {
      calledOffElsewhere.add(product);
    }
    sums.add(order, sends && choice != null ? send(order, choice, due) : due);
  }

  /** Returns what the store has refunded. */
  private RefundChoice.@Nullable Due send(
      FullOrder order, RefundChoice choice, RefundChoice.@Nullable Due due)
      throws InterruptedException {
    if (due == null) {
      return null;
    }
    // The pool is closed by now, but a pass also has places on other evenings.
    RefundRequest request =
        choice.cancels()
            ? RefundRequest.ofQuantity(due.tickets(), true)
            : RefundRequest.ofAmount(due.amount());
    if (OfficeReferences.isFree(order.reference()) && due.amount().signum() > 0) {
      request = request.withoutPayingBack();
    }
    Refund made =
        sales
            .tickets()
            .refund(
                order.number(),
                request.withReason(REASON).onlyOnce(label),
                UUID.randomUUID().toString());
    return new RefundChoice.Due(due.tickets(), made.amount());
  }
}
