package toystore.sales.frontend.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.PathPrefix;
import toystore.frontend.http.ProofHeader;
import toystore.frontend.leader.OrderReader;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.id.OrderProof;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;

/** Passes queries for what the journal records on to any order replica. */
public record JournalQueries(OrderReader replicas) {
  /** The answer for a client, and the position after which the next page begins. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Page(byte[] json, boolean empty, @Nullable String next) {
    public static Page of(byte[] body) throws IOException {
      JsonNode found = Json.tree(body);
      JsonNode data = found.path("data");
      return new Page(
          Json.toJson(new ApiResponses.Data(data)), data.isEmpty(), found.path("next").textValue());
    }
  }

  /** Answers with one page, and links to the next. Refuses other parameters than these. */
  public void relay(
      ServerRequest request, ServerResponse response, String path, String... parameters)
      throws Exception {
    relay(query -> ApiPaths.withQuery(path, query), request, response, path, parameters);
  }

  /** Like {@link #relay}, for a read of one order. The replica checks the client's proof. */
  public void relayWithProof(
      ServerRequest request, ServerResponse response, String path, String... parameters)
      throws Exception {
    OrderProof proof = ProofHeader.of(request);
    Function<Map<String, String>, String> atReplica =
        query -> {
          Map<String, String> proven = new LinkedHashMap<>(query);
          proven.put(OrderProof.PARAMETER, proof == null ? OrderProof.NONE : proof.text());
          return ApiPaths.withQuery(path, proven);
        };
    relay(atReplica, request, response, path, parameters);
  }

  /**
   * Like {@link #relay}, for a list that had several views in release 1.5.0. A replica of that
   * release answers in full only with the parameter {@code view}, or below a prefix. The link keeps
   * the client's {@code view}, because a front end of that release may get the next request.
   */
  public void relayWhole(
      String prefix,
      ServerRequest request,
      ServerResponse response,
      String path,
      String... parameters)
      throws Exception {
    checkView(request);
    Function<Map<String, String>, String> atReplica =
        query -> {
          Map<String, String> whole = new LinkedHashMap<>(query);
          whole.put("view", "full");
          return ApiPaths.withQuery(prefix + path, whole);
        };
    relay(atReplica, request, response, path, parameters);
  }

  /** Accepts the values that the parameter {@code view} has had. None of them has an effect. */
  public static void checkView(ServerRequest request) {
    String view = RequestParameters.text(request, "view");
    if (view != null && !view.equals("full") && !view.equals("all")) {
      throw ApiException.badRequest("this route has only one view; leave view out");
    }
  }

  private void relay(
      Function<Map<String, String>, String> atReplica,
      ServerRequest request,
      ServerResponse response,
      String path,
      String... parameters)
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
    Page found;
    String next;
    // A replica looks at a bounded number of records, of which none may be for this client.
    do {
      found = replicas.readInTurn(atReplica.apply(query), Page::of);
      next = found.next();
    } while (next != null && !next.equals(query.put("after", next)) && found.empty());
    if (next != null && !next.equals(after)) {
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLarge(request, response, found.json());
  }
}
