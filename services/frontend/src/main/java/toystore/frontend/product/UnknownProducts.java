package toystore.frontend.product;

import toystore.internal.http.ApiException;

/** Creates the error that tells a buyer why the catalog does not sell a product. */
@FunctionalInterface
public interface UnknownProducts {
  /**
   * Returns the error for a product that does not exist or is retired. If the product does not
   * exist, the error can suggest a similar name.
   *
   * @throws ApiException with status 503 if the catalog does not answer in time
   */
  ApiException notFound(String name) throws InterruptedException;
}
