package toystore.internal.http;

import toystore.protocol.api.Price;
import toystore.protocol.api.Product;

/**
 * The short form of a {@link Product}, which the API returns unless the request has {@code
 * view=full}. Front ends cache this form.
 *
 * @param quantity the number of units that can be bought now. It excludes units that are held for
 *     requests in progress, or reserved by checkouts
 */
public record ShortProduct(String name, Price price, long quantity) {
  /**
   * A product and its version, which increases by one with each change that clients can see.
   *
   * @param retired whether the product is no longer sold; clients then see no such product
   */
  public record Versioned(ShortProduct product, long version, boolean retired) {
    public Versioned(ShortProduct product, long version) {
      this(product, version, false);
    }
  }
}
