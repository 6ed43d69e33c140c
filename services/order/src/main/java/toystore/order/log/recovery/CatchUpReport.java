package toystore.order.log.recovery;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.OrderLog;
import toystore.order.log.catchup.FetchedOrders;

/**
 * Reports which orders a replica missed while it was down, and how it got them: as rows fetched
 * from another member, or as entries of the leader's Raft log. An order that was already in the
 * replica's own Raft log does not count as missed. The replica creates this object when it starts,
 * and runs it once, when it has caught up.
 *
 * @param logEnd the index of the last entry in the replica's own Raft log when the replica started
 * @param leader returns the name of the leader, or null if this replica leads or no leader is known
 * @param onReport receives the text of the report
 */
public record CatchUpReport(
    OrderLog log, long logEnd, Supplier<@Nullable String> leader, Consumer<String> onReport)
    implements Runnable {
  private static final int PAGE_ROWS = 1_000;

  @Override
  public void run() {
    List<FetchedOrders.Range> fetched = log.fetched();
    long end = log.head().orders();
    long next = fetched.isEmpty() ? log.ordersAtStart() : fetched.getLast().last() + 1;
    String text = describe(fetched, firstAfterOwnLog(next, end), end, leader.get());
    System.getLogger(CatchUpReport.class.getName()).log(Level.INFO, text);
    onReport.accept(text);
  }

  /**
   * Returns the number of the first order in {@code [from, end)} whose entry was not in the
   * replica's own Raft log at the start. Returns {@code end} or more if there is no such order.
   */
  private long firstAfterOwnLog(long from, long end) {
    long number = from;
    while (number < end) {
      List<LoggedOrder> rows = log.lookup().after(number - 1, PAGE_ROWS);
      for (LoggedOrder row : rows) {
        if (row.logIndex() > logEnd) {
          return row.number();
        }
        number = row.number() + 1;
      }
      if (rows.isEmpty()) {
        break;
      }
    }
    return number;
  }

  /**
   * Describes the orders that this replica missed, and where it got them from.
   *
   * @param firstFromLog the number of the first order that came from the leader's Raft log
   * @param end one more than the number of the last order that came from the leader's Raft log
   */
  public static String describe(
      List<FetchedOrders.Range> fetched, long firstFromLog, long end, @Nullable String leader) {
    List<String> parts = new ArrayList<>();
    long count = 0;
    for (FetchedOrders.Range range : fetched) {
      parts.add(numbers(range.first(), range.last()) + " from " + range.member());
      count += range.last() - range.first() + 1;
    }
    if (end > firstFromLog) {
      parts.add(
          numbers(firstFromLog, end - 1)
              + (leader == null ? " from the Raft log" : " from the log of " + leader));
      count += end - firstFromLog;
    }
    if (parts.isEmpty()) {
      return "missed no orders";
    }
    if (count == 1) {
      return "missed order " + parts.getFirst().replaceFirst(" from", " and got it from");
    }
    return "missed "
        + count
        + (parts.size() == 1
            ? " orders (" + parts.getFirst().replaceFirst(" from", ") and got them from")
            : " orders and got " + String.join(", then ", parts));
  }

  private static String numbers(long first, long last) {
    return first == last ? Long.toString(first) : first + " to " + last;
  }
}
