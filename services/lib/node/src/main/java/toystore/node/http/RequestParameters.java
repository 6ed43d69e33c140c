package toystore.node.http;

import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.http.InputLimits;
import toystore.internal.text.Spelling;

/** Reads parameters in the paths and queries of HTTP requests. */
public final class RequestParameters {
  private static final int MAX_ORDER_NUMBERS = 100;

  private RequestParameters() {}

  /**
   * Parses a query parameter, or returns {@code absent} if the request does not have this
   * parameter.
   */
  public static long number(ServerRequest request, String name, long absent) {
    String text = text(request, name);
    return text == null ? absent : InputLimits.number(name, text);
  }

  /**
   * Parses the query parameter {@code after}: a listing contains only the rows with a greater
   * number. Returns -1 if the parameter is absent or -1; the listing then contains all rows.
   */
  public static long after(ServerRequest request) {
    boolean fromStart =
        !request.query().contains("after") || request.query().get("after").equals("-1");
    return fromStart ? -1 : number(request, "after", -1);
  }

  /**
   * Parses the query parameter {@code after} of a listing of products: the name of the last product
   * on the previous page. Returns null if the parameter is absent.
   */
  public static @Nullable String afterName(ServerRequest request) {
    return request.query().contains("after")
        ? InputLimits.checkName(request.query().get("after"))
        : null;
  }

  /**
   * Parses the query parameter {@code newest}, which limits a listing to the given number of newest
   * rows. Returns 0 if the parameter is absent. The parameter cannot be combined with {@code after}
   * or {@code limit}.
   */
  public static int newest(ServerRequest request, int max) {
    if (!request.query().contains("newest")) {
      return 0;
    }
    if (request.query().contains("after") || request.query().contains("limit")) {
      throw ApiException.badRequest("newest cannot be combined with after or limit");
    }
    long newest = number(request, "newest", 0);
    if (newest < 1 || newest > max) {
      throw ApiException.badRequest("newest must be from 1 to " + max);
    }
    return (int) newest;
  }

  /**
   * Parses the query parameter {@code limit}: the maximum number of rows in a listing, from 1 to
   * {@code max}.
   */
  public static int limit(ServerRequest request, int max) {
    return limit(request, InputLimits.DEFAULT_LIMIT, max);
  }

  /**
   * Parses the query parameter {@code limit}, or returns {@code absent} if the request does not
   * have this parameter.
   */
  public static int limit(ServerRequest request, int absent, int max) {
    long limit = number(request, "limit", absent);
    InputLimits.checkLimit(limit, max);
    return (int) limit;
  }

  /** The value of a query parameter, or null if the request does not have this parameter. */
  public static @Nullable String text(ServerRequest request, String name) {
    if (!request.query().contains(name)) {
      return null;
    }
    List<String> values = request.query().all(name);
    if (values.size() > 1) {
      throw ApiException.badRequest(name + " is given more than once");
    }
    return values.isEmpty() ? "" : values.getFirst();
  }

  /** Whether the request has the parameter {@code view=full}. */
  public static boolean wantsFullView(ServerRequest request) {
    return "full".equals(text(request, "view"));
  }

  /**
   * Refuses a request with status 400 if it has a query parameter that is not among the given
   * names.
   */
  public static void allowOnly(ServerRequest request, String... names) {
    List<String> known = List.of(names);
    for (String name : request.query().names()) {
      if (!known.contains(name)) {
        String help =
            known.isEmpty() ? "this request takes none" : "known are " + String.join(", ", known);
        throw new ApiException(
            new ApiProblem(400, "unknown parameter; " + help, name, Spelling.nearest(name, known)));
      }
    }
  }

  /**
   * Parses the query parameter {@code orders}, a comma-separated list of order numbers, and removes
   * duplicates.
   */
  public static List<Long> orderNumbers(ServerRequest request) {
    String list = text(request, "orders");
    List<String> numbers = list == null ? List.of() : List.of(list.split(",", -1));
    if (numbers.isEmpty() || numbers.size() > MAX_ORDER_NUMBERS) {
      throw ApiException.badRequest(
          "orders must be 1 to " + MAX_ORDER_NUMBERS + " order numbers, separated by commas");
    }
    return numbers.stream()
        .map(text -> InputLimits.number("each order number", text))
        .distinct()
        .toList();
  }

  /** Parses the segment {@code {number}} of the path of an order. */
  public static long orderNumber(ServerRequest request) {
    return InputLimits.number("order number", request.path().pathParameters().get("number"));
  }
}
