package toystore.lab.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Records each requested purchase and its outcome, and compares these records with the order log
 * (promises P1, P2 and P6 in docs/internals/correctness.md). The order log must contain each
 * acknowledged order once, with the order number that the client received. It must not contain
 * orders that no client requested, and its order numbers must have no gaps.
 */
public final class AcknowledgedOrders {
  private record Requested(String name, int quantity) {}

  private final Violations violations;
  private final Map<UUID, Requested> requested = new ConcurrentHashMap<>();
  private final Map<UUID, Long> acknowledged = new ConcurrentHashMap<>();
  private final Set<UUID> refused = ConcurrentHashMap.newKeySet();

  public AcknowledgedOrders(Violations violations) {
    this.violations = violations;
  }

  /**
   * Records a purchase. A client calls this method before it sends the first request for the
   * purchase.
   */
  public void requested(UUID orderId, String name, int quantity) {
    requested.put(orderId, new Requested(name, quantity));
  }

  /**
   * Records the order number that a response contains. All responses to the same purchase must
   * contain the same order number.
   */
  public void acknowledged(UUID orderId, long number) {
    Long before = acknowledged.putIfAbsent(orderId, number);
    if (before != null && before != number) {
      violations.add(
          "the same key was answered with order " + before + " and with order " + number);
    }
  }

  /** Records that a purchase was refused. The purchase must never appear in the order log. */
  public void refused(UUID orderId) {
    refused.add(orderId);
  }

  /** Returns the number of acknowledged purchases. */
  public long acknowledged() {
    return acknowledged.size();
  }

  /**
   * Returns whether two purchases received the same order number. This happens when a store loses
   * orders and assigns their numbers again.
   */
  public boolean hasReusedNumber() {
    List<Long> numbers = List.copyOf(acknowledged.values());
    return Set.copyOf(numbers).size() < numbers.size();
  }

  /** Returns the number of requested purchases that were neither acknowledged nor refused. */
  public long undecided() {
    return requested.keySet().stream()
        .filter(id -> !acknowledged.containsKey(id) && !refused.contains(id))
        .count();
  }

  /**
   * Begins a comparison with the order log. The comparison expects every purchase that has been
   * acknowledged before this call. The caller must therefore read the rows of the order log after
   * this call, because rows that were read earlier could lack the newest of these purchases.
   *
   * @param soleClients whether the clients that report to this object are the only buyers in the
   *     store; if so, each row must belong to a recorded purchase
   */
  public Audit audit(boolean soleClients) {
    return new Audit(new HashMap<>(acknowledged), soleClients);
  }

  /**
   * The result of a comparison with the order log.
   *
   * @param acknowledged the number of acknowledged orders
   * @param found the number of acknowledged orders that the log contains unchanged
   * @param lost the number of acknowledged orders that the log does not contain
   * @param duplicated the number of rows with the same order id as an earlier row
   * @param wrong the number of rows that differ from the response or the request, that no client
   *     requested, or whose purchase was refused
   * @param gaps the number of rows whose order number is not one more than that of the previous row
   */
  public record Result(
      long acknowledged, long found, long lost, long duplicated, long wrong, long gaps) {
    public boolean clean() {
      return lost == 0 && duplicated == 0 && wrong == 0 && gaps == 0 && found == acknowledged;
    }
  }

  /** Compares the recorded purchases with one order log, row by row from the first row. */
  public final class Audit {
    private final Map<UUID, Long> expected;
    private final boolean soleClients;
    private final long acknowledged;
    private final Set<UUID> seen = new HashSet<>();
    private long next;
    private long found;
    private long duplicated;
    private long wrong;
    private long gaps;

    private Audit(Map<UUID, Long> expected, boolean soleClients) {
      this.expected = expected;
      this.soleClients = soleClients;
      this.acknowledged = expected.size();
    }

    /**
     * Sets the order number that the first row must have. It is above 0 if earlier orders have been
     * archived.
     */
    public void beginAt(long number) {
      next = number;
    }

    /** Checks the next row of the log. */
    public void row(LoggedOrder row) {
      if (row.number() != next) {
        gaps++;
        violations.add("the log contains order " + row.number() + " instead of order " + next);
      }
      next = row.number() + 1;
      if (!seen.add(row.orderId())) {
        duplicated++;
        violations.add("order " + row.number() + " has the order id of an earlier order");
        return;
      }
      Long number = expected.remove(row.orderId());
      String problem = problem(row, number);
      if (problem != null) {
        wrong++;
        violations.add("order " + row.number() + problem);
      } else if (number != null) {
        found++;
      }
    }

    private @Nullable String problem(LoggedOrder row, @Nullable Long number) {
      if (number != null && number != row.number()) {
        return " was acknowledged as order " + number;
      }
      if (refused.contains(row.orderId())) {
        return " is in the log although the purchase was refused";
      }
      Requested request = requested.get(row.orderId());
      if (request == null) {
        // An order that came from a checkout is not reported here, because a CheckoutLedger checks
        // it.
        return soleClients && !CheckoutIds.isFromJournal(row.holdId())
            ? " is in the log although no client requested it"
            : null;
      }
      return request.name.equals(row.name()) && request.quantity == row.quantity()
          ? null
          : " is for " + row.quantity() + " " + row.name() + ", but the request was " + request;
    }

    /** Ends the comparison. The caller calls this method after the last row. */
    public Result finish() {
      expected.values().stream()
          .sorted()
          .forEach(number -> violations.addLoss("order " + number + " is lost"));
      return new Result(acknowledged, found, expected.size(), duplicated, wrong, gaps);
    }
  }
}
