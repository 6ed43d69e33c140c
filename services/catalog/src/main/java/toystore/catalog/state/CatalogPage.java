package toystore.catalog.state;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHold;
import toystore.catalog.hold.EndedHoldKey;
import toystore.db.log.LogPosition;
import toystore.protocol.api.Added;
import toystore.replica.MissedStateFetcher;

/**
 * One page of the state that a catalog sends to another catalog that has fallen behind. The page
 * contains ended holds in the order of {@link EndedHoldKey}. It was read from the state at the Raft
 * log position ({@code term}, {@code index}).
 *
 * @param nowMs the time of the Raft log's clock at that position
 * @param prunedBeforeMs at that position, the ended holds that were requested before this time have
 *     been deleted
 * @param ordersBelow at that position, the stock counts all orders with numbers below this value as
 *     sold
 * @param whole all products and open holds at that position, if this is the last page; otherwise
 *     null
 */
public record CatalogPage(
    long term,
    long index,
    long nowMs,
    long prunedBeforeMs,
    long ordersBelow,
    CatalogRowChange.@Nullable Replaced whole,
    List<EndedHold> ended,
    @Added @Nullable Long followed,
    @Added @Nullable Long leaseMs)
    implements MissedStateFetcher.Page<EndedHoldKey> {
  public CatalogPage {
    ended = List.copyOf(ended);
  }

  public static CatalogPage at(
      LogPosition position,
      CatalogRowChange.Time time,
      CatalogRowChange.@Nullable Replaced whole,
      List<EndedHold> ended) {
    return new CatalogPage(
        position.term(),
        position.index(),
        time.nowMs(),
        time.prunedBeforeMs(),
        time.ordersBelow(),
        whole,
        ended,
        time.followed(),
        time.leaseMs());
  }

  LogPosition position() {
    return new LogPosition(term, index);
  }

  CatalogRowChange.Time time() {
    return new CatalogRowChange.Time(nowMs, prunedBeforeMs, ordersBelow, followed, leaseMs);
  }

  @Override
  public boolean complete() {
    return whole != null;
  }

  @Override
  public @Nullable EndedHoldKey lastKey() {
    return ended.isEmpty() ? null : EndedHoldKey.of(ended.getLast());
  }
}
