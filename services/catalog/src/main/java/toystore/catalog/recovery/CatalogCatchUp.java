package toystore.catalog.recovery;

import static toystore.internal.call.Encoding.cbor;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.state.CatalogPage;
import toystore.catalog.state.CatalogState;
import toystore.catalog.state.OtherCatalogs;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.call.IfAbsent;
import toystore.internal.http.ApiPaths;
import toystore.replica.MissedStateFetcher;
import toystore.replica.PeerReader;

/**
 * Requests from another member the state that this catalog missed. A catalog does this if the
 * leader has deleted the Raft log entries that the catalog needs next. The other member sends all
 * products, all open holds, and the ended holds that this catalog missed.
 *
 * <p>The catalog writes the ended holds to its H2 file first, and then the products and open holds
 * in one transaction. After an interruption, it begins again.
 */
public record CatalogCatchUp(PeerReader peers) implements OtherCatalogs {
  /**
   * Asks for the ended holds that follow the last ended hold that the caller has.
   *
   * @param after the index of the Raft log entry that ended that hold
   * @param hold the id of that hold
   */
  public record After(long after, UUID hold) {}

  /**
   * Asks for a page of the products' change history.
   *
   * @param after the number of the last change that the caller has, or -1
   * @param index changes by Raft log entries after this index are left out
   */
  public record ChangesAfter(@IfAbsent(-1) long after, long index) {}

  public record Changes(List<ProductChangeRow> rows) {}

  public static final Call<After, CatalogPage> STATE =
      Call.get("/missed", After.class, cbor(CatalogPage.class)).onlyFor(PeerRole.CATALOG);

  public static final Call<ChangesAfter, Changes> CHANGES =
      Call.get("/missed-changes", ChangesAfter.class, cbor(Changes.class))
          .onlyFor(PeerRole.CATALOG);

  /** Answers another catalog's request for the page of state that follows the given ended hold. */
  public static CatalogPage page(CatalogState state, EndedHoldKey after) {
    // The page is read from the H2 file, which lags behind the Raft log. Flush first, because a
    // member that joins the group needs a state that includes the newest entry.
    var _ = state.persist().join();
    return state.file().missedAfter(after, MissedStateFetcher.PAGE_ROWS);
  }

  @Override
  public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
    return peers.ask(member, STATE.with(new After(after.logIndex(), after.holdId())));
  }

  /**
   * Answers another catalog's request for the product changes whose numbers are higher than {@code
   * after}, up to an index of the Raft log.
   */
  public static Changes changes(CatalogState state, long after, long maxLogIndex) {
    // A change that lists the maximum number of pools takes 10 kB, so these pages have fewer rows
    // than the pages of ended holds.
    return new Changes(state.file().changesAfter(after, maxLogIndex, ApiPaths.PRODUCT_PAGE));
  }

  @Override
  public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
      throws IOException {
    return peers.ask(member, CHANGES.with(new ChangesAfter(after, maxLogIndex))).rows();
  }
}
