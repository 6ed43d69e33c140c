package toystore.sales.frontend.http;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.PathPrefix;
import toystore.frontend.leader.OrderReader;
import toystore.internal.call.CallRequest;
import toystore.internal.call.Encoded;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.http.InputLimits;
import toystore.internal.message.Found;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;

/** Passes queries for what the journal records on to any order replica. */
public record JournalQueries(OrderReader replicas) {
  /** The answer for a client, and the position after which the next page begins. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Page(byte[] json, boolean empty, @Nullable String next) {
    /** The client gets the bytes of a {@link Found} up to the end of its data. */
    static Page of(Encoded<? extends Found<?>> found) throws IOException {
      return Json.scan(
          found.bytes(),
          in -> {
            in.nextToken();
            in.nextValue();
            long start = in.currentLocation().getByteOffset();
            in.skipChildren();
            int end = (int) in.currentLocation().getByteOffset();
            byte[] json = Arrays.copyOf(found.bytes(), end + 1);
            json[end] = '}';
            in.nextValue();
            return new Page(json, end == start + 1, in.getValueAsString());
          });
    }
  }

  public <T> Page read(CallRequest<?, Encoded<Found<T>>> read) throws Exception {
    return replicas.readForClient(read, Page::of);
  }

  /** Answers a query that has only one page. Refuses other parameters than these. */
  public <T> void relay(
      ServerRequest request,
      ServerResponse response,
      CallRequest<?, Encoded<Found<T>>> read,
      String... parameters)
      throws Exception {
    RequestParameters.allowOnly(request, parameters);
    send(request, response, read(read));
  }

  /**
   * Answers with one page, and links to the next. Refuses other parameters than these.
   *
   * @param pageAfter makes the read of the page after a position, or of the first one for null
   * @param path the public path of the list
   */
  public <T> void relayPage(
      ServerRequest request,
      ServerResponse response,
      Function<@Nullable String, CallRequest<?, Encoded<Found<T>>>> pageAfter,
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
      found = read(pageAfter.apply(query.get("after")));
      next = found.next();
    } while (next != null && !next.equals(query.put("after", next)) && found.empty());
    if (next != null && !next.equals(after)) {
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    send(request, response, found);
  }

  /** Accepts the values that the manual shows for {@code view}. None of them has an effect. */
  public static void checkView(ServerRequest request) {
    String view = RequestParameters.text(request, "view");
    if (view != null && !view.equals("full") && !view.equals("all")) {
      throw ApiException.badRequest("this route has only one view; leave view out");
    }
  }

  public static void send(ServerRequest request, ServerResponse response, Page page) {
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLarge(request, response, page.json());
  }
}
