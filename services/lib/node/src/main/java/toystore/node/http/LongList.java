package toystore.node.http;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import toystore.internal.codec.JacksonCalls;
import toystore.internal.codec.Json;

/**
 * The JSON body {@code {"data":[…]}}, which is encoded one item at a time, so that the whole text
 * is never in memory.
 *
 * @param view converts an item to the object that is written as JSON
 */
record LongList<T>(List<T> items, Function<T, ?> view) {
  private static final int ITEMS_PER_YIELD = 1_000;

  private static final class ByteCount extends OutputStream {
    long bytes;

    @Override
    public void write(int b) {
      bytes++;
    }

    @Override
    public void write(byte[] buffer, int from, int length) {
      bytes += length;
    }
  }

  long length() throws IOException {
    ByteCount count = new ByteCount();
    writeTo(count);
    return count.bytes;
  }

  /** Writes the body to the stream, and leaves the stream open. */
  void writeTo(OutputStream target) throws IOException {
    JacksonCalls.run(() -> write(target));
  }

  // This method yields regularly, because the JVM never preempts a virtual thread.
  @SuppressWarnings("ThreadPriorityCheck")
  private void write(OutputStream target) {
    ObjectWriter writer =
        Json.mapper()
            .writer()
            .without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
            .withoutFeatures(
                StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.AUTO_CLOSE_CONTENT);
    try (JsonGenerator out = writer.createGenerator(target)) {
      out.writeStartObject();
      out.writeArrayPropertyStart("data");
      int count = 0;
      for (T item : items) {
        writer.writeValue(out, view.apply(item));
        if (++count % ITEMS_PER_YIELD == 0) {
          Thread.yield();
        }
      }
      out.writeEndArray();
      out.writeEndObject();
    }
  }
}
