package toystore.frontend.http;

import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;

/**
 * Serves streams of server-sent events. The front end reads the events page by page, separately for
 * each client.
 */
public interface PagedStreams {
  /**
   * Returns a route that streams the events of a {@link Source}. The client's request determines
   * both the source and the cursor at which the stream begins.
   */
  Handler paged(Function<ServerRequest, Source> sources, int pageSize);

  /**
   * Reads the events after a cursor. A null cursor means the first event, and the cursor "now"
   * means the position after the newest event.
   */
  @FunctionalInterface
  interface Source {
    /**
     * Reads one page. Throws an {@link ApiException} with status 410 if the events after the cursor
     * are archived.
     */
    Page read(@Nullable String after, int limit) throws Exception;
  }

  /** A page of events, and the cursor from which to read the next page. */
  record Page(List<Event> events, String next) {}

  /** An event. Its id is a cursor from which a client can resume the stream. */
  record Event(String id, String name, Object data) {}
}
