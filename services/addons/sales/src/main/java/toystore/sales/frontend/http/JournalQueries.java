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

/**
 * Forwards queries about the journal's data to any order replica, and relays the answers to the
 * client.
 */
public record JournalQueries(OrderReader replicas) {
  /**
   * One page of a query's result: the JSON for the client, and the cursor of the next page, or null
   * if there is no next page.
   */
  @SuppressWarnings("ArrayRecordComponent") // Pages are never compared.
  public record Page(byte[] json, boolean empty, @Nullable String next) {
    /**
     * Builds a page from the JSON of a {@link Found} without decoding its data. The client's JSON
     * is a copy of the bytes up to the end of the field {@code data}, plus a closing brace.
     */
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

  /**
   * Answers a query whose result is not paged. Rejects any query parameter that is not in {@code
   * parameters}.
   */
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
   * Answers with one page of a list, and with a link to the next page. Rejects any query parameter
   * that is not in {@code parameters}.
   *
   * @param pageAfter builds the call that reads the page after a cursor, or the first page if the
   *     cursor is null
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
    // A replica scans a limited number of records in each call, so a page can be empty although
    // more results follow. Skip empty pages as long as the cursor advances.
    do {
      found = read(pageAfter.apply(query.get("after")));
      next = found.next();
    } while (next != null && !next.equals(query.put("after", next)) && found.empty());
    if (next != null && !next.equals(after)) {
      PathPrefix.linkToNext(request, response, ApiPaths.withQuery(path, query));
    }
    send(request, response, found);
  }

  /**
   * Checks the query parameter {@code view}. The documented values {@code full} and {@code all} are
   * accepted but have no effect, and any other value is rejected.
   */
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
