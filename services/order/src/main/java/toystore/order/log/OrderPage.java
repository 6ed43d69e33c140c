package toystore.order.log;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.node.replica.MissedStateFetcher;
import toystore.order.archive.ArchivedRange;
import toystore.protocol.message.LoggedOrder;

/**
 * A page of the orders that a replica missed and fetches from another replica.
 *
 * @param position the log position up to which the other replica had applied entries when it made
 *     the page
 * @param time the log time and the prune horizon at this position
 * @param complete whether this is the last page that the replica needs
 * @param ranges archived orders. A page with ranges has no rows, and is not complete
 * @param tombstones all tombstones that exist at the position, or none if the page is not complete
 * @param next what the replica has after this page
 */
public record OrderPage(
    LogPosition position,
    OrderRowChange.Time time,
    boolean complete,
    List<ArchivedRange> ranges,
    List<LoggedOrder> rows,
    List<OrderRowChange.Tombstoned> tombstones,
    Key next)
    implements MissedStateFetcher.Page<OrderPage.Key> {
  /**
   * What a replica has before a page.
   *
   * @param archived the number of its archived orders
   * @param orders the number of all its orders, archived or not
   */
  public record Key(long archived, long orders) {}

  @Override
  public @Nullable Key lastKey() {
    return ranges.isEmpty() && rows.isEmpty() ? null : next;
  }
}
