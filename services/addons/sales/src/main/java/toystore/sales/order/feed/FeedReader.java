package toystore.sales.order.feed;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.journal.Extension;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.TicketEntry;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.node.overload.Bulkhead;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalTables;
import toystore.order.log.FullOrders;
import toystore.order.log.OrderLog;
import toystore.order.log.table.LogPrefix;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.TicketEvent;

/**
 * Reads one page of the feed. The feed is not stored: this class computes it by merging the orders
 * and the journal.
 *
 * <p>A cursor in the feed consists of the number of orders and the number of journal records before
 * it. Its text form, the id of an event, also contains a part of the running hashes of both
 * sequences. So an id from a history that was lost in a restore is rejected.
 */
public final class FeedReader {
  /** The value of {@code after} that stands for the cursor after the newest event. */
  public static final String NOW = "now";

  private static final Pattern ID = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})-[0-9a-f]{16}");

  private static final int MAX_EXTENSION_BYTES = 1_000;

  private final OrderLog log;
  private final Journal.View journal;
  private final FeedGaps gaps;
  private final OrderLog.Counts end;
  private LogPrefix orders;
  private @Nullable JournalRecord record;

  /**
   * Creates a reader at a cursor.
   *
   * @param after the id of an event, {@link #NOW}, or null to begin at the first order that is not
   *     archived
   * @throws ApiException with status 400 if the text is not an id, and 410 if that part of the feed
   *     is lost or archived
   */
  public FeedReader(OrderLog log, FeedGaps gaps, @Nullable String after) {
    this.log = log;
    this.gaps = gaps;
    this.journal = log.journal();
    this.orders = log.archivedPrefix();
    this.end = log.counts();
    if (after == null) {
      moveTo(orders.orders(), orders.orders() == 0 ? 0 : recordsBefore(orders.orders()));
    } else if (after.equals(NOW)) {
      moveTo(end.orders(), recordsBefore(end.orders()));
    } else {
      Matcher parts = ID.matcher(after);
      if (!parts.matches()) {
        throw ApiException.badRequest("after and Last-Event-ID must be the id of an event, or now");
      }
      moveTo(
          Math.min(Long.parseLong(parts.group(1)), end.orders()),
          Math.min(Long.parseLong(parts.group(2)), end.records()));
      if (!id().equals(after)) {
        throw new ApiException(
            410,
            "this store has no such event: a restore has lost it, or it belongs to another store; read the feed from its beginning");
      }
    }
  }

  /** Estimates how many bytes a replica must read for a page, without reading the page. */
  static int bytes(OrderLog log, @Nullable String after, int limit) {
    OrderLog.Counts end = log.counts();
    Matcher parts = ID.matcher(after == null ? "" : after);
    if (!parts.matches()) {
      // Without an id, finding the cursor can take a search over all records, so treat the page as
      // expensive.
      return ByteBudget.BYTES;
    }
    long order = Long.parseLong(parts.group(1));
    long first = Long.parseLong(parts.group(2));
    int orders = Math.clamp(end.orders() - order, 0, limit);
    long last = Math.min(end.records(), first + Math.max(limit, JournalTables.RECORDS_PER_QUERY));
    Journal.View journal = log.journal();
    Stream<Long> read =
        LongStream.range(first - 1, last).mapToObj(n -> recordWithEventData(journal, n));
    int bytes = journal.bytesOfPage(read) + orders * ByteBudget.FIXED;
    for (long n = first; n < last && bytes <= Bulkhead.CHEAP_BYTES; n++) {
      bytes += bytesOfOrder(new FullOrders(journal), journal.entry(n));
    }
    return bytes;
  }

  /** Estimates the bytes that must be read to look up the order to which a journal entry refers. */
  private static int bytesOfOrder(FullOrders views, JournalEntry entry) {
    return switch (entry) {
      case OrderCancelled made -> views.bytesOfCheckout(made.from().order());
      case TicketEntry _ -> ByteBudget.FIXED;
      default -> 0;
    };
  }

  /**
   * Returns the number of the journal record that contains the data for the event of the record
   * {@code number}. Normally that is the same record. But the record that extends a checkout's
   * deadline does not contain the checkout, which is in an earlier record.
   *
   * <p>The record of an extension is always short. So this method does not decode a long record,
   * which cannot be an extension.
   */
  private static long recordWithEventData(Journal.View journal, long number) {
    JournalRecord small =
        journal.bytesOf(number) < MAX_EXTENSION_BYTES ? journal.record(number) : null;
    return small != null && small.entry() instanceof Extension extension && extension.longer()
        ? extension.base()
        : number;
  }

  private void moveTo(long orderCount, long recordCount) {
    if (orderCount != orders.orders()) {
      LoggedOrder last = log.lookup().byNumber(orderCount - 1);
      log.lookup().requireKept(orderCount);
      orders = last == null ? log.archivedPrefix() : LogPrefix.upTo(last);
    }
    record = journal.record(recordCount - 1);
  }

  /** Returns the number of journal records that come before an order in the feed. */
  private long recordsBefore(long order) {
    return journal.countWhile(end.records(), earlier -> earlier.orders() <= order);
  }

  private long records() {
    return record == null ? 0 : record.number() + 1;
  }

  /** Returns the id of this reader's current cursor. */
  public String id() {
    String journalHash = record == null ? RunningHash.START : record.hash();
    return orders.orders()
        + "-"
        + records()
        + "-"
        + orders.hash().substring(0, 8)
        + journalHash.substring(0, 8);
  }

  /**
   * Returns up to {@code limit} events, and advances the cursor. The list can be empty although
   * more events follow. The end of the feed is reached only if the cursor has not moved.
   */
  public List<FeedEvent> next(int limit) {
    Iterator<LoggedOrder> rows = log.lookup().after(orders.orders() - 1, limit).iterator();
    log.lookup().requireKept(orders.orders());
    Iterator<JournalRecord> records = journal.between(records(), end.records()).iterator();
    FullOrders views = new FullOrders(journal);
    ByteBudget budget = new ByteBudget();
    List<FeedEvent> events = new ArrayList<>();
    JournalRecord next = null;
    while (events.size() < limit) {
      next = next == null && records.hasNext() ? records.next() : next;
      if (next != null && next.orders() <= orders.orders()) {
        JournalEntry entry = next.entry().inFeed(journal::entry);
        if (!budget.tryAdd(entry.bytes() + bytesOfOrder(views, entry))) {
          break;
        }
        record = next;
        FeedEvent event = event(entry, next, views);
        long last = Math.min(gaps.lastOf(next.number()), end.records() - 1);
        if (event != null) {
          events.add(event);
        } else if (last > next.number()) {
          record = journal.record(last);
          records = journal.between(records(), end.records()).iterator();
        }
        next = null;
      } else if (orders.orders() < end.orders()) {
        LoggedOrder row = rows.next();
        Order order = views.withBuyer(row);
        if (!budget.tryAdd(
            ByteBudget.of(order.name())
                + ByteBudget.of(order.customer())
                + ByteBudget.of(order.reference()))) {
          break;
        }
        orders = LogPrefix.upTo(row);
        events.add(new FeedEvent(id(), FeedEvent.ORDER_PLACED, order, order.placedAt()));
      } else {
        break;
      }
    }
    return events;
  }

  /**
   * Returns the event for a journal entry, or null if it has none. Adds the event's time, and the
   * details of its order that the entry does not store. This also works if the order is archived.
   */
  private @Nullable FeedEvent event(JournalEntry entry, JournalRecord record, FullOrders views) {
    String time = Instant.ofEpochMilli(record.stamp().wallMs()).toString();
    if (entry instanceof OrderCancelled made) {
      Refund refund = views.refund(record, views.checkoutOf(made.from().order()));
      String type = refund.quantity() == 0 ? FeedEvent.ORDER_REFUNDED : FeedEvent.ORDER_CANCELLED;
      return new FeedEvent(id(), type, refund, time);
    }
    FeedEvent event = entry.event(id(), record.stamp());
    if (event == null) {
      return null;
    }
    FeedEvent.Data data = event.data();
    if (data instanceof TicketEvent ticket) {
      PlacedOrder order = requireNonNull(log.lookup().keptOrArchived(ticket.orderNumber()));
      data = ticket.withProof(order.proof());
    }
    return new FeedEvent(event.id(), event.type(), data, time);
  }
}
