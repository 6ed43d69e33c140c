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
 * Reads a product or an order in its short view, the form that the API returns without {@code
 * view=full}. Each method sends exactly one request, and returns a failure as a value instead of
 * throwing.
 *
 * <p>The load generator and the consistency checkers need these methods. They must see every
 * attempt and every product version, and the Java client hides both.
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
