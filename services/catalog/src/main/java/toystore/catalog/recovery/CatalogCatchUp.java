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
 * leader has deleted the log entries that the catalog needs next. The other member sends all
 * products, all open holds, and the ended holds that this catalog missed.
 *
 * <p>The catalog installs the ended holds first, and then the products and open holds in one
 * transaction. After an interruption, it begins again.
 */
public record CatalogCatchUp(PeerReader peers) implements OtherCatalogs {
  /** The key of the last ended hold that the caller has. */
  public record After(long after, UUID hold) {}

  /** Asks for the changes of products after a number, up to an index of the log. */
  public record ChangesAfter(@IfAbsent(-1) long after, long index) {}

  public record Changes(List<ProductChangeRow> rows) {}

  public static final Call<After, CatalogPage> STATE =
      Call.get("/missed", After.class, cbor(CatalogPage.class)).onlyFor(PeerRole.CATALOG);

  public static final Call<ChangesAfter, Changes> CHANGES =
      Call.get("/missed-changes", ChangesAfter.class, cbor(Changes.class))
          .onlyFor(PeerRole.CATALOG);

  /** The response to a request for the rows that follow a given key. */
  public static CatalogPage page(CatalogState state, EndedHoldKey after) {
    // The file follows the log with a delay, and a member that joins needs the newest entry.
    var _ = state.persist().join();
    return state.file().missedAfter(after, MissedStateFetcher.PAGE_ROWS);
  }

  @Override
  public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
    return peers.ask(member, STATE.with(new After(after.logIndex(), after.holdId())));
  }

  /** The response to a request for the changes after a number, up to an index of the log. */
  public static Changes changes(CatalogState state, long after, long maxLogIndex) {
    // A change with the most pools has 10 kB, so these pages have fewer rows than others.
    return new Changes(state.file().changesAfter(after, maxLogIndex, ApiPaths.PRODUCT_PAGE));
  }

  @Override
  public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
      throws IOException {
    return peers.ask(member, CHANGES.with(new ChangesAfter(after, maxLogIndex))).rows();
  }
}
