package toystore.frontend.pool;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.PathPrefix;
import toystore.frontend.leader.CatalogPages;
import toystore.frontend.leader.ListFilter;
import toystore.frontend.leader.ListingPage;
import toystore.internal.call.Call;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;

/**
 * Answers the queries for pools. Every answer comes from the catalog leader, because pools are not
 * cached.
 */
public record PoolQueries(CatalogPages catalog) {

  public void pool(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    String name = InputLimits.checkName(request.path().pathParameters().get("name"));
    ApiResponses.sendTagged(
        request, response, catalog.one(CatalogCalls.POOL.with(new CatalogCalls.Name(name))));
  }

  public void pools(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(
        request, "after", "limit", "search", "group", "dated", "starts_from", "starts_before");
    ListFilter filter = ListFilter.of(request);
    int limit = RequestParameters.limit(request, ApiPaths.PRODUCT_PAGE, ApiPaths.PRODUCT_PAGE);
    ListingPage page =
        catalog.page(CatalogCalls.POOLS, RequestParameters.afterName(request), limit, filter);
    if (page.count() == limit) {
      PathPrefix.linkToNext(request, response, filter.addTo(pageAfter(page.last(), limit)));
    }
    response.header(HeaderNames.ETAG, page.tag());
    ApiResponses.sendLarge(request, response, page.reply().body());
  }

  public void risks(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    ApiResponses.sendTagged(
        request, response, catalog.one(CatalogCalls.SETUP_RISKS.with(Call.NOTHING)));
  }

  private static String pageAfter(@Nullable String name, int limit) {
    String after = name == null ? "" : "after=" + ApiPaths.encode(name) + "&";
    return ApiPaths.POOLS + "?" + after + "limit=" + limit;
  }
}
