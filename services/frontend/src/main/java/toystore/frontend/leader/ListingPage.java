package toystore.frontend.leader;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.message.NodeReply;
import toystore.node.http.ContentTag;

/**
 * The catalog's reply to a query for a page, with all that takes time to derive from it. The thread
 * that fetches pages derives it, so pages cannot arrive faster than they are sent, and pile up.
 *
 * @param last the name of the last product or pool, or null if the reply lists none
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
