package toystore.pages.stream;

import java.io.IOException;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;

/**
 * The source of the newest orders, for clients that show live activity and do not need every order.
 * Each read fetches only {@link #COUNT} orders, so it stays cheap even if thousands are placed each
 * second.
 */
final class NewestOrdersSource implements StateSource {
  static final int COUNT = 20;

  /** Reads the newest orders. */
  @FunctionalInterface
  interface Reader {
    /** Returns the response of an order replica to {@code GET /orders?newest=count}. */
    byte[] newest(int count) throws Exception;
  }

  /**
   * The payload of the event {@code orders}.
   *
   * @param timeMs the wall clock of this front end, in milliseconds since 1970
   * @param count the total number of orders in the store
   * @param latest the newest orders, oldest first
   */
  private record Orders(long timeMs, long count, JsonNode latest) {}

  private final Reader reader;
  private long previousCount = -1;

  NewestOrdersSource(Reader reader) {
    this.reader = reader;
  }

  @Override
  public Update read() throws Exception {
    JsonNode latest = Json.tree(reader.newest(COUNT)).path("data");
    if (!latest.isArray()) {
      throw new IOException("not a list of orders");
    }
    long count = latest.isEmpty() ? 0 : latest.get(latest.size() - 1).path("number").asLong() + 1;
    byte[] event = SseEvent.of("orders", new Orders(System.currentTimeMillis(), count, latest));
    boolean changed = count != previousCount;
    previousCount = count;
    return new Update(() -> event, () -> changed ? event : new byte[0]);
  }
}
