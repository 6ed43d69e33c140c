package toystore.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.RequestIds;
import toystore.protocol.api.UnsendableTextException;

/** The paths and headers of the public API. */
public final class ApiPaths {
  public static final String PRODUCTS = "/products";
  public static final String ORDERS = "/orders";
  public static final String CHECKOUTS = "/checkouts";

  public static final String POOLS = "/pools";
  public static final String SETUP_RISKS = "/setup-risks";
  public static final String TICKETS = "/tickets";
  public static final String ADMISSIONS = "/admissions";
  public static final String EVENTS = "/events";
  public static final String CANCELLED_UNITS = "/cancelled-units";
  public static final String ORDER_REPORT = "/reports/orders";
  public static final String TAKINGS = "/reports/takings";
  public static final String BOOKINGS = "/reports/bookings";
  public static final String DAY_REPORT = "/reports/days";
  public static final String MINUTE_REPORT = "/reports/minutes";
  public static final String ACCESS = "/access";
  public static final String SELLER = "/seller";
  public static final String RESTORES = "/restores";
  public static final String LOST_PERIODS = "/lost-periods";
  public static final String SALES_REPORT = "/reports/sales";

  /** A suffix for the path of an order. */
  public static final String CANCELLATIONS = "/cancellations";

  /** A suffix for the path of an order. */
  public static final String PAYOUTS = "/payouts";

  /** A suffix for the path of a pool. */
  public static final String CALL_OFF = "/call-off";

  /** A suffix for the path of an order. */
  public static final String EXCHANGES = "/exchanges";

  public static final String STATUS = "/status";

  /** The path at which a front end returns the statuses of all nodes. */
  public static final String CLUSTER = "/cluster";

  /** The path at which a front end sends events for as long as the client listens. */
  public static final String STREAMS = "/streams";

  /**
   * The largest number of products in one response. This limit bounds the heap that a response
   * occupies.
   */
  public static final int PRODUCT_PAGE = 1_000;

  /** The path at which a front end changes products, and returns the products' change history. */
  public static final String PRODUCT_CHANGES = "/product-changes";

  /** The path at which every node returns metrics for Prometheus, on its observe port. */
  public static final String METRICS = "/metrics";

  /** The path at which every node reports its health, on its observe port. */
  public static final String HEALTH = "/health";

  public static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  public static final String REPLAYED = "Idempotent-Replayed";
  public static final String PRODUCT_VERSION = "Product-Version";

  /**
   * The header with an order's proof. The proof distinguishes the order from a different order that
   * got the same number after a restore.
   */
  public static final String ORDER_PROOF = "Order-Proof";

  /** The header with the id of a request ({@link RequestIds}). */
  public static final String REQUEST_ID = "X-Request-Id";

  /**
   * The header of a response with status 421 (Misdirected Request) that names the leader of the
   * group. A node omits this header if it does not know the leader.
   */
  public static final String LEADER = "Toystore-Leader";

  private ApiPaths() {}

  /** Returns the path of a product. Special characters of the name are percent-encoded. */
  public static String product(String name) {
    return below(PRODUCTS, name, "the name of a product");
  }

  /** Returns the path of a checkout. */
  public static String checkout(String id) {
    return below(CHECKOUTS, id, "the id of a checkout");
  }

  /** Returns the path of the ticket with this code. */
  public static String ticket(String code) {
    return below(TICKETS, code, "the code of a ticket");
  }

  /**
   * Returns the path of one item of a list. An empty segment is refused, because the result would
   * be the path of the whole list.
   */
  private static String below(String list, String segment, String what) {
    if (segment.isEmpty()) {
      throw new UnsendableTextException(what + " must not be empty");
    }
    return list + "/" + encode(segment);
  }

  /**
   * Returns the path of a page of products.
   *
   * @param after the name of the last product before the page, or null for the first page
   * @param limit the largest number of products in the page
   */
  public static String products(@Nullable String after, int limit) {
    if (after == null) {
      return limit == PRODUCT_PAGE ? PRODUCTS : PRODUCTS + "?limit=" + limit;
    }
    return PRODUCTS + "?after=" + encode(after) + "&limit=" + limit;
  }

  /** Appends query parameters to a path, and percent-encodes their values. */
  public static String withQuery(String path, Map<String, ?> parameters) {
    StringJoiner query = new StringJoiner("&", path + "?", "").setEmptyValue(path);
    parameters.forEach((name, value) -> query.add(name + "=" + encode(String.valueOf(value))));
    return query.toString();
  }

  /**
   * Appends one query parameter to an address. Returns the address unchanged if the value is null.
   */
  public static String withParameter(String address, String name, @Nullable String value) {
    return value == null
        ? address
        : address + (address.contains("?") ? "&" : "?") + name + "=" + encode(value);
  }

  /**
   * Encodes a text for a segment of a path, or for the value of a parameter.
   *
   * @throws UnsendableTextException if the text cannot be written as UTF-8
   */
  public static String encode(String name) {
    if (name.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
      throw new UnsendableTextException(
          "a name, id, customer or reference must not contain half of a surrogate pair; cut texts only between whole characters");
    }
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  /** Returns the path of a pool. */
  public static String pool(String name) {
    return below(POOLS, name, "the name of a pool");
  }
}
