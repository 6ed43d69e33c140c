package toystore.catalog.state;

import java.io.IOException;
import java.util.List;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.ProductChangeRow;

/** The other members of a group that has only one member. */
public final class NoOtherCatalogs implements OtherCatalogs {
  @Override
  public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
    throw new IOException("there is no other catalog");
  }

  @Override
  public List<ProductChangeRow> changes(String member, long after, long maxLogIndex)
      throws IOException {
    throw new IOException("there is no other catalog");
  }
}
