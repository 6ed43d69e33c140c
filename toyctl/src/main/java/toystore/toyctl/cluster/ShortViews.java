package toystore.toyctl.cluster;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiJson;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.ShortOrder;
import toystore.internal.http.ShortProduct;

/**
 * Reads a short view with one request, and returns the result as a value. The load generator and
 * the checkers must see each attempt and each version, which the Java client hides.
 */
public final class ShortViews {
  private ShortViews() {}

  /**
   * A product and the version in the ETag header of the response.
   *
   * @param version null if the response has no valid ETag
   */
  public record ProductWithVersion(ShortProduct product, @Nullable Long version) {}

  public static StoreResult<ProductWithVersion> product(
      Transport store, String name, Duration limit) throws InterruptedException {
    return store.get(
        ApiPaths.product(name),
        answer ->
            new ProductWithVersion(
                ApiJson.read(answer.data(), ShortProduct.class), answer.version("ETag")),
        limit);
  }

  public static StoreResult<ShortOrder> order(Transport store, long number, Duration limit)
      throws InterruptedException {
    String path = ApiPaths.ORDERS + "/" + number;
    return store.get(path, answer -> ApiJson.read(answer.data(), ShortOrder.class), limit);
  }
}
