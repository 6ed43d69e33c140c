package toystore.node.http.request;

import io.helidon.common.buffers.DataWriter;

/**
 * Answers plain queries before Helidon parses them. A plain query is a GET request of HTTP/1.1
 * without a body, whose header fields have no effect on a successful response.
 */
@FunctionalInterface
public interface Shortcut {
  /** Leaves all requests to Helidon. */
  Shortcut NONE = (target, client) -> false;

  /**
   * Writes the whole response to a plain query, or nothing.
   *
   * @param target the path and the query as the client sent them, in printable ASCII characters
   * @return whether this method has written the response; otherwise Helidon receives the request
   */
  boolean answer(String target, DataWriter client);
}
