package toystore.pages.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import toystore.internal.codec.Json;

/**
 * Consecutive orders, encoded as events. The id of each event is the number of the order.
 *
 * @param first the number of the first order
 * @param bytes all events, one after the other
 * @param starts the index of the first byte of each event
 */
// instances are never compared; all streams share the arrays
@SuppressWarnings("ArrayRecordComponent")
record OrderEvents(long first, byte[] bytes, int[] starts) {
  private static final byte[] EVENT_END = "\n\n".getBytes(US_ASCII);

  /**
   * Converts an order replica's response to {@code GET /orders} into events.
   *
   * @param after the number of the last order before the page
   * @throws IOException if the orders in the response are not numbered consecutively from {@code
   *     after + 1}
   */
  static OrderEvents of(byte[] response, long after) throws IOException {
    return Json.scan(response, json -> of(response, json, after));
  }

  private static OrderEvents of(byte[] response, JsonParser json, long after) throws IOException {
    ByteArrayOutputStream events = new ByteArrayOutputStream(response.length * 2);
    int[] starts = new int[16];
    int count = 0;
    if (json.nextToken() != JsonToken.START_OBJECT
        || !"data".equals(json.nextName())
        || json.nextToken() != JsonToken.START_ARRAY) {
      throw new IOException("not a list of orders");
    }
    while (json.nextToken() == JsonToken.START_OBJECT) {
      int begin = (int) json.currentTokenLocation().getByteOffset();
      long number = after + count + 1;
      if (!"number".equals(json.nextName()) || json.nextLongValue(-1) != number) {
        throw new IOException("order " + number + " is missing in a list of orders");
      }
      while (json.nextToken() != JsonToken.END_OBJECT) {
        json.skipChildren();
      }
      int end = (int) json.currentLocation().getByteOffset();
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, 2 * count);
      }
      starts[count++] = events.size();
      events.writeBytes(("id: " + number + "\nevent: order\ndata: ").getBytes(US_ASCII));
      events.write(response, begin, end - begin);
      events.writeBytes(EVENT_END);
    }
    return new OrderEvents(after + 1, events.toByteArray(), Arrays.copyOf(starts, count));
  }

  int count() {
    return starts.length;
  }

  /** Returns the number of the last order, or {@code first - 1} if there are no orders. */
  long last() {
    return first + starts.length - 1;
  }

  /** Returns the encoded events of the orders whose numbers are greater than {@code number}. */
  byte[] after(long number) {
    if (number < first) {
      return bytes;
    }
    return number >= last()
        ? new byte[0]
        : Arrays.copyOfRange(bytes, starts[(int) (number + 1 - first)], bytes.length);
  }
}
