package toystore.sales.frontend.feed;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.OrderReader;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.FeedEvent;
import toystore.sales.frontend.http.JournalQueries;
import toystore.sales.message.SalesCalls;

/** Serves the feed, which any order replica can read from its journal. */
public record FeedRoutes(OrderReader replicas) {
  public void page(ServerRequest request, ServerResponse response) throws Exception {
    JournalQueries.checkView(request);
    int limit = RequestParameters.limit(request, FeedEvent.MAX_PAGE);
    new JournalQueries(replicas)
        .relayPage(
            request,
            response,
            after -> SalesCalls.EVENTS.with(new SalesCalls.FeedPage(after, limit)),
            ApiPaths.EVENTS,
            "after",
            "limit",
            "view");
  }

  /**
   * Returns the handler that streams the feed. Only a few back-office programs read the feed, so
   * each stream fetches its own pages from the replicas.
   */
  public Handler stream(PagedStreams streams) {
    return streams.paged(
        request -> {
          JournalQueries.checkView(request);
          return this::read;
        },
        FeedEvent.MAX_PAGE);
  }

  private PagedStreams.Page read(@Nullable String after, int limit) throws Exception {
    JsonNode page =
        Json.tree(
            replicas.read(SalesCalls.EVENTS.with(new SalesCalls.FeedPage(after, limit))).bytes());
    List<PagedStreams.Event> events = new ArrayList<>();
    for (JsonNode event : page.path("data")) {
      events.add(
          new PagedStreams.Event(
              event.path("id").asString(), event.path("type").asString(), event));
    }
    return new PagedStreams.Page(events, page.path("next").asString());
  }
}
