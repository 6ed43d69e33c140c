package toystore.frontend.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.List;
import java.util.UUID;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.id.Uuids;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.KeyIds;
import toystore.node.access.IdentifiedClient;

/**
 * Reads the header {@code Idempotency-Key}, with which a client makes a request safe to repeat, and
 * derives the request's id from it.
 */
public final class IdempotencyKey {
  private static final HeaderName KEY = HeaderNames.create(ApiPaths.IDEMPOTENCY_KEY);
  private static final Header REPLAYED =
      HeaderValues.createCached(HeaderNames.create(ApiPaths.REPLAYED), "true");

  private IdempotencyKey() {}

  public static boolean isIn(ServerRequest request) {
    return request.headers().contains(KEY);
  }

  /**
   * Returns the id of a request, derived from its key alone. A request without a key gets a fresh
   * id.
   */
  public static UUID id(ServerRequest request) {
    if (!isIn(request)) {
      return Uuids.fresh();
    }
    List<String> keys = request.headers().all(KEY, List::of);
    if (keys.size() != 1) {
      throw ApiException.badRequest("Idempotency-Key is given more than once");
    }
    return Uuids.fromIdempotencyKey(keys.getFirst());
  }

  /**
   * Returns the id of a request, derived from its key, the client's name and {@code target}. The
   * same key thus gives different ids for different clients or resources. A request without a key
   * gets a fresh id.
   *
   * @param target identifies the resource. It must not depend on how the client has spelled the
   *     path
   */
  public static UUID id(ServerRequest request, String target) {
    UUID id = id(request);
    return isIn(request) ? CheckoutIds.of("key", owner(), target, id.toString()) : id;
  }

  /** Like {@link #id(ServerRequest, String)}, for a request that must have a key. */
  public static UUID requiredId(ServerRequest request, String target) {
    require(request);
    return id(request, target);
  }

  /**
   * Rejects a request without a key with status 400, because the store could not distinguish a
   * retry from a new request.
   */
  public static void require(ServerRequest request) {
    if (!isIn(request)) {
      throw ApiException.badRequest(
          "this request needs the header Idempotency-Key, so that it takes effect only once; choose"
              + " a new text for it, such as a UUID, and send the same one in each repetition");
    }
  }

  /**
   * Returns the name of the client whose request this thread serves. The request's idempotency key
   * belongs to this client. All unidentified clients share the name {@link KeyIds#ANONYMOUS}.
   */
  public static String owner() {
    IdentifiedClient client = IdentifiedClient.current();
    return client == null ? KeyIds.ANONYMOUS : client.name();
  }

  /**
   * Adds a header that marks the response as a replay if the client has sent this request before,
   * and returns whether it added the header.
   *
   * <p>A request without a key is never marked, because it gets a fresh id each time the client
   * sends it. The leader can have seen that id before only because this front end has retried the
   * request internally.
   *
   * @param replayed whether the leader has seen the request's id before
   */
  public static boolean reportReplay(
      ServerRequest request, ServerResponse response, boolean replayed) {
    boolean repeated = replayed && isIn(request);
    if (repeated) {
      response.header(REPLAYED);
    }
    return repeated;
  }
}
