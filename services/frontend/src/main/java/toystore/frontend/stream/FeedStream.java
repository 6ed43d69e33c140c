package toystore.frontend.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import toystore.client.Deadline;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.codec.Json;

/**
 * Streams the feed. Its readers are a few back offices, so each reads its own pages at its own
 * speed, and none is ever too slow.
 */
final class FeedStream {
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final StreamSources sources;
  private final EventMemory memory;
  private final EarlierOrders.FreeMemory freeMemory;

  /** Many readers must not slow down purchases. */
  private final Semaphore reads = new Semaphore(2, true);

  private record Page(EventMemory.Events events, int count, String next) {}

  FeedStream(StreamSources sources, EventMemory memory, EarlierOrders.FreeMemory freeMemory) {
    this.sources = sources;
    this.memory = memory;
    this.freeMemory = freeMemory;
  }

  /**
   * Checks the place of a client while an error can still be sent. Returns it, with an id for
   * "now".
   */
  @Nullable String check(@Nullable String after) throws Exception {
    Page first = read(after, 1);
    return "now".equals(after) ? first.next() : after;
  }

  /** Sends all events after a place until the stream ends. */
  void send(OpenStream stream, @Nullable String after) throws IOException, InterruptedException {
    String place = after;
    OpenStream.Silence silence = OpenStream.Silence.OF_PROGRAM;
    Deadline sign = Deadline.in(silence.after());
    if (after != null) {
      // This is no event, but a client that loses the stream before its first one resumes here.
      stream.write(("id: " + after + "\n\n").getBytes(UTF_8));
    }
    while (stream.queue().ended() == null && stream.isPermitted()) {
      Page page = next(stream, place);
      if (page != null) {
        page.events().hold();
        try {
          stream.write(page.events().encoded());
        } finally {
          page.events().release();
        }
        place = page.next();
      }
      if (page == null || page.count() == 0) {
        stream.queue().gather(INTERVAL);
      }
      if (sign.passed()) {
        stream.write(silence.sign());
        sign = Deadline.in(silence.after());
      }
    }
    EventQueue.End end = stream.queue().ended();
    if (end != null) {
      stream.write(SseEvent.of("end", end));
    }
  }

  /** Returns null if no replica can answer now. Ends the stream if its place is gone. */
  private @Nullable Page next(OpenStream stream, @Nullable String after)
      throws InterruptedException {
    try {
      return read(after, FeedEvent.MAX_PAGE);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof ApiException refused && refused.status() == 410) {
        stream.queue().end(EventQueue.End.ARCHIVED);
      }
      System.getLogger(FeedStream.class.getName())
          .log(Level.DEBUG, "no events for a stream now", e);
      return null;
    }
  }

  private Page read(@Nullable String after, int limit) throws Exception {
    reads.acquire();
    try {
      freeMemory.await();
      JsonNode page =
          Json.tree(
              sources.read(
                  ApiPaths.EVENTS
                      + "?limit="
                      + limit
                      + (after == null ? "" : "&after=" + ApiPaths.encode(after))));
      List<byte[]> parts = new ArrayList<>();
      for (JsonNode event : page.path("data")) {
        parts.add(("id: " + event.path("id").asText() + "\n").getBytes(UTF_8));
        parts.add(SseEvent.of(event.path("type").asText(), event));
      }
      return new Page(
          memory.events(SseEvent.join(parts)),
          page.path("data").size(),
          page.path("next").asText());
    } finally {
      reads.release();
    }
  }
}
