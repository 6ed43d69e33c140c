package toystore.catalog.state;

import java.io.IOException;
import java.util.List;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductChangeRow;
import toystore.replica.MissedStateFetcher;

/** The other members of the group, from which a catalog fetches the state that it has missed. */
public interface OtherCatalogs extends MissedStateFetcher.Source<EndedHoldKey, CatalogPage> {
  /**
   * Returns the next changes of products, sorted by number. Returns an empty list if there are no
   * more.
   *
   * @param after the number of the last change that this catalog has, or -1
   * @param maxLogIndex changes by entries after this index are left out
   */
  List<ProductChangeRow> changes(String member, long after, long maxLogIndex) throws IOException;
}
