package toystore.frontend.leader;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.message.NodeReply;
import toystore.node.http.ContentTag;

/**
 * The catalog's reply to a query for a page of products or pools, with the values that are
 * expensive to derive from it.
 *
 * <p>The thread that fetches the pages derives these values too, which deliberately slows it down.
 * Pages therefore cannot arrive faster than the front end sends them to clients, and do not pile up
 * in memory.
 *
 * @param tag the entity tag (ETag) of the page
 * @param count the number of products or pools in the page
 * @param last the name of the last product or pool, or null if the page is empty
 */
public record ListingPage(NodeReply reply, String tag, int count, @Nullable String last) {
  private record Listing(List<Named> data) {}

  private record Named(String name) {}

  static ListingPage of(NodeReply reply) throws IOException {
    List<Named> listed = reply.ok() ? Json.lenient(reply.body(), Listing.class).data() : List.of();
    String last = listed.isEmpty() ? null : listed.getLast().name();
    return new ListingPage(reply, ContentTag.of(reply.body()), listed.size(), last);
  }
}
