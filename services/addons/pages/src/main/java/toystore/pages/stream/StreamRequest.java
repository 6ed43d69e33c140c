package toystore.pages.stream;

import io.helidon.common.media.type.MediaTypes;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.InputLimits;
import toystore.node.http.RequestParameters;

/** Reads and checks the header fields and parameters of requests for streams. */
final class StreamRequest {
  /**
   * The kinds of data that a stream can carry. {@code CLUSTER} is the state of all nodes, whereas
   * {@code VERDICT} says only whether people can buy.
   */
  enum Topic {
    PRODUCTS,
    CLUSTER,
    ORDERS,
    VERDICT;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The result of {@link #position} if a client wants new orders only. */
  static final long NEW_ORDERS = -2;

  private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

  private StreamRequest() {}

  /** Refuses a client that does not accept server-sent events, with status 406. */
  static void requireEventsAccepted(ServerRequest request) {
    if (!request.headers().isAccepted(MediaTypes.TEXT_EVENT_STREAM)) {
      throw new ApiException(406, "a stream is sent as text/event-stream, which Accept excludes");
    }
  }

  /**
   * Returns the number of the last order that the client has, -1 if it wants all orders, or {@link
   * #NEW_ORDERS}. The header {@code Last-Event-ID} overrides the parameter {@code after}, because a
   * browser that reconnects repeats the original URL and adds this header.
   */
  static long position(ServerRequest request) {
    String id = lastEventId(request);
    if (id != null) {
      return id.equals("-1") ? -1 : InputLimits.number("Last-Event-ID", id);
    }
    return request.query().contains("after") ? RequestParameters.after(request) : NEW_ORDERS;
  }

  private static @Nullable String lastEventId(ServerRequest request) {
    List<String> ids = request.headers().all(LAST_EVENT_ID, List::of);
    if (ids.size() > 1) {
      throw ApiException.badRequest("Last-Event-ID is given more than once");
    }
    return ids.isEmpty() ? null : ids.getFirst().strip();
  }

  /**
   * Returns the cursor after which a {@link PagedStream} begins, or null to begin with the first
   * event. As in {@link #position}, the header {@code Last-Event-ID} overrides the parameter {@code
   * after}.
   */
  static @Nullable String cursor(ServerRequest request) {
    RequestParameters.allowOnly(request, "after", "view");
    String id = lastEventId(request);
    String cursor = id != null ? id : RequestParameters.text(request, "after");
    return cursor == null
        ? null
        : InputLimits.checkText("the id of an event", cursor, InputLimits.MAX_LABEL);
  }

  /** Returns the topics in the parameter {@code topics}, or all topics if it is absent. */
  static Set<Topic> topics(ServerRequest request) {
    if (!request.query().contains("topics")) {
      return EnumSet.allOf(Topic.class);
    }
    Set<Topic> topics = EnumSet.noneOf(Topic.class);
    for (String name : String.join(",", request.query().all("topics")).split(",", -1)) {
      topics.add(
          EnumSet.allOf(Topic.class).stream()
              .filter(topic -> topic.toString().equals(name))
              .findFirst()
              .orElseThrow(() ->
                  ApiException.badRequest(
                      "topics must be a list of products, cluster, orders and verdict")));
    }
    return topics;
  }
}
