package toystore.frontend.leader;

import static toystore.internal.http.ApiPaths.withParameter;

import io.helidon.webserver.http.ServerRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.InputLimits;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleTimes;
import toystore.node.http.EveningFilter;
import toystore.node.http.RequestParameters;

/** The query parameters that filter a list of products or pools. */
public record ListFilter(
    @Nullable String search, @Nullable String pool, @Nullable String group, EveningFilter dates) {
  public static final ListFilter NONE = new ListFilter(null, null, null, EveningFilter.NONE);

  /** Reads the filter of a request. A blank {@code search} or {@code group} is ignored. */
  public static ListFilter of(ServerRequest request) {
    String search = RequestParameters.text(request, "search");
    String pool = RequestParameters.text(request, "pool");
    String group = RequestParameters.text(request, "group");
    return new ListFilter(
        search == null || search.isBlank()
            ? null
            : InputLimits.checkText("search", search, InputLimits.MAX_LABEL),
        pool == null ? null : InputLimits.checkName(pool),
        group == null || group.isBlank()
            ? null
            : Description.checkText("group", group, Description.MAX_GROUP),
        EveningFilter.of(
            RequestParameters.text(request, "dated"),
            RequestParameters.text(request, "starts_from"),
            RequestParameters.text(request, "starts_before")));
  }

  /** Builds the request that asks the catalog for a page with this filter. */
  CatalogCalls.Listing listing(@Nullable String after, int limit) {
    return new CatalogCalls.Listing(
        after,
        limit,
        search,
        pool,
        group,
        Objects.toString(dates.dated(), null),
        SaleTimes.format(dates.fromMs()),
        SaleTimes.format(dates.beforeMs()));
  }

  /** Returns the path of a page with this filter added as query parameters. */
  public String addTo(String path) {
    String named = withParameter(withParameter(path, "search", search), "pool", pool);
    String grouped = withParameter(named, "group", group);
    String dated = withParameter(grouped, "dated", Objects.toString(dates.dated(), null));
    String from = withParameter(dated, "starts_from", SaleTimes.format(dates.fromMs()));
    return withParameter(from, "starts_before", SaleTimes.format(dates.beforeMs()));
  }
}
