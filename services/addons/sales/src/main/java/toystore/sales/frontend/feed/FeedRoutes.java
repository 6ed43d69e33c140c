package toystore.sales.frontend.feed;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.PagedStreams;
import toystore.frontend.leader.OrderReader;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.codec.Json;
import toystore.sales.frontend.http.JournalQueries;

/** Serves the feed, which any order replica can read from its journal. */
public record FeedRoutes(OrderReader replicas) {
  public void page(ServerRequest request, ServerResponse response) throws Exception {
    new JournalQueries(replicas)
        .relayBelow(prefix(request), request, response, ApiPaths.EVENTS, "after", "limit", "view");
  }

  /** The readers of the feed are a few back offices, so each can have its own pages. */
  public Handler stream(PagedStreams streams) {
    return streams.paged(
        request -> {
          String path = prefix(request) + ApiPaths.EVENTS;
          return (after, limit) -> read(path, after, limit);
        },
        FeedEvent.MAX_PAGE);
  }

  /** What precedes the path at the replicas, for the view that a client asks for. */
  private static String prefix(ServerRequest request) {
    return switch (RequestParameters.text(request, "view")) {
      case null -> "";
      case "full" -> CheckoutPaths.FULL;
      case "all" -> CheckoutPaths.ALL;
      default -> throw ApiException.badRequest("view must be full or all, or be left out");
    };
  }

  private PagedStreams.Page read(String path, @Nullable String after, int limit) throws Exception {
    String place = after == null ? "" : "&after=" + ApiPaths.encode(after);
    JsonNode page = Json.tree(replicas.read(path + "?limit=" + limit + place));
    List<PagedStreams.Event> events = new ArrayList<>();
    for (JsonNode event : page.path("data")) {
      events.add(
          new PagedStreams.Event(event.path("id").asText(), event.path("type").asText(), event));
    }
    return new PagedStreams.Page(events, page.path("next").asText());
  }
}
