package toystore.frontend.product;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import toystore.frontend.http.PathPrefix;
import toystore.frontend.leader.CatalogPages;
import toystore.frontend.leader.ListFilter;
import toystore.frontend.leader.ListingPage;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.node.http.ApiResponses;
import toystore.node.http.CacheStatus;
import toystore.node.http.RequestParameters;

/**
 * Answers the queries for products. Only the plain view of a single product is served from the
 * cache. Lists and full views always come from the catalog.
 */
public final class ProductQueries {
  private final ProductReader products;
  private final CatalogPages catalog;
  private final EncodedProducts encodedProducts = new EncodedProducts();

  public ProductQueries(ProductReader products, CatalogPages catalog) {
    this.products = products;
    this.catalog = catalog;
  }

  public void product(ServerRequest request, ServerResponse response) throws Exception {
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    if (RequestParameters.wantsFullView(request)) {
      response.header(CacheStatus.BYPASS.header());
      ApiResponses.sendTagged(
          request,
          response,
          catalog.one(CatalogCalls.FULL_PRODUCT.with(new CatalogCalls.Name(name))));
      return;
    }
    ProductReader.Found found = products.product(name);
    EncodedProducts.Encoded encoded = encodedProducts.of(found.product());
    response.header(encoded.tag());
    response.header(found.cache().header());
    if (found.age() != null) {
      response.header(HeaderNames.AGE, Long.toString(found.age().toSeconds()));
    }
    ApiResponses.sendEncoded(request, response, encoded.json());
  }

  public void products(ServerRequest request, ServerResponse response) throws Exception {
    String after = RequestParameters.afterName(request);
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    boolean full = RequestParameters.wantsFullView(request);
    ListFilter filter = ListFilter.of(request);
    ListingPage page =
        catalog.page(
            full ? CatalogCalls.FULL_PRODUCTS : CatalogCalls.PRODUCTS, after, limit, filter);
    if (page.count() == limit) {
      String next = filter.addTo(ApiPaths.products(page.last(), limit));
      PathPrefix.linkToNext(request, response, next + (full ? "&view=full" : ""));
    }
    response.header(HeaderNames.ETAG, page.tag());
    ApiResponses.sendLarge(request, response, page.reply().body());
  }
}
