package toystore.frontend.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import toystore.frontend.leader.OrderReader;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.InputLimits;
import toystore.protocol.codec.Json;

/** Passes queries for what the journal records on to any order replica. */
public record JournalQueries(OrderReader replicas) {
  /** Answers with one page, and links to the next. Refuses other parameters than these. */
  public void relay(
      ServerRequest request, ServerResponse response, String path, String... parameters)
      throws Exception {
    RequestParameters.allowOnly(request, parameters);
    Map<String, String> query = new LinkedHashMap<>();
    for (String name : parameters) {
      String value = RequestParameters.text(request, name);
      if (value != null) {
        query.put(name, InputLimits.checkText(name, value, InputLimits.MAX_LABEL));
      }
    }
    String after = query.get("after");
    JsonNode found;
    String next;
    // A replica looks at a bounded number of records, of which none may be for this client.
    do {
      found = Json.tree(replicas.read(ApiPaths.withQuery(path, query)));
      next = found.path("next").textValue();
    } while (next != null
        && !next.equals(query.put("after", next))
        && found.path("data").isEmpty());
    if (next != null && !next.equals(after)) {
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLargeData(request, response, found.path("data"));
  }
}
