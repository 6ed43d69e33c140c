package toystore.pages.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import toystore.frontend.http.PagedStreams.Event;
import toystore.frontend.http.PagedStreams.Page;
import toystore.frontend.http.PagedStreams.Source;
import toystore.internal.http.ApiException;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.time.Deadline;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.Cost;

/**
 * Streams events by reading pages separately for one client, at that client's speed. No events
 * queue up, so the client is never disconnected for falling behind. Each client causes its own
 * reads, so this suits only a small number of clients.
 *
 * <p>A <em>cursor</em> is the id of the event after which reading continues.
 *
 * @param reads limits the number of concurrent reads. All streams of a route share it
 * @param longPages further limits the concurrent reads of large pages, so that clients that are far
 *     behind do not delay clients that are up to date. All streams of a route share it too
 */
record PagedStream(
    Source source,
    int pageSize,
    EventMemory memory,
    EarlierOrders.FreeMemory freeMemory,
    Semaphore reads,
    Bulkhead longPages) {
  /**
   * The largest number of concurrent reads of one route, so that many clients cannot slow down
   * purchases.
   */
  static final int READS = 2;

  private static final Duration INTERVAL = Duration.ofMillis(200);
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** The cursor at which a stream begins, and the estimated size of its first page in bytes. */
  record Start(@Nullable String cursor, int likelyBytes) {}

  private record Encoded(EventMemory.Events events, int count, String next) {}

  /**
   * Validates a client's cursor by reading one event, before the stream begins and while an error
   * status can still be sent. Replaces the cursor "now" with the cursor after the newest event.
   *
   * <p>The event is discarded, so this read does not wait for room in the memory budget. The limit
   * {@code longPages} applies to the read only if the cursor is "now" or null (the first event).
   * These two cursors are costly, because the source has to search for the position that they stand
   * for.
   */
  Start check(@Nullable String after) throws Exception {
    boolean now = "now".equals(after);
    Page first =
        inTurn(after, now || after == null ? ByteBudget.BYTES : 0, () -> source.read(after, 1));
    String cursor = now ? first.next() : after;
    boolean atEnd = first.events().isEmpty() && first.next().equals(cursor);
    return new Start(cursor, atEnd ? 0 : ByteBudget.BYTES);
  }

  /** Sends all events after the start cursor until the stream ends. */
  void send(OpenStream stream, Start start) throws IOException, InterruptedException {
    String cursor = start.cursor();
    int lastBytes = start.likelyBytes();
    OpenStream.KeepAlive keepAlive = OpenStream.KeepAlive.OF_PROGRAM;
    Deadline nextKeepAlive = Deadline.in(keepAlive.after());
    if (cursor != null) {
      // Send an id without an event. If the client loses the connection before the first event, it
      // then resumes from this cursor.
      stream.write(("id: " + cursor + "\n\n").getBytes(UTF_8));
    }
    while (stream.queue().ended() == null && stream.isPermitted()) {
      Encoded page = next(stream, cursor, lastBytes);
      // An empty page does not always mean that the client is up to date. If the cursor has
      // advanced, more events may follow.
      boolean moved = page != null && (page.count() > 0 || !page.next().equals(cursor));
      if (page != null) {
        stream.write(page.events());
        cursor = page.next();
        lastBytes = page.events().encoded().length;
      }
      if (!moved) {
        stream.queue().gather(INTERVAL);
      }
      if (nextKeepAlive.passed()) {
        stream.write(keepAlive.sign());
        nextKeepAlive = Deadline.in(keepAlive.after());
      }
    }
    EventQueue.End end = stream.queue().ended();
    if (end != null) {
      stream.write(SseEvent.of("end", end));
    }
  }

  /**
   * Reads the next page, or returns null if no replica can answer now. If the events after the
   * cursor are archived, ends the stream and returns null.
   */
  private @Nullable Encoded next(OpenStream stream, @Nullable String after, int likelyBytes)
      throws InterruptedException {
    try {
      return read(after, likelyBytes);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof ApiException refused && refused.status() == 410) {
        stream.queue().end(EventQueue.End.ARCHIVED);
      }
      System.getLogger(PagedStream.class.getName())
          .log(Level.DEBUG, "no events for a stream now", e);
      return null;
    }
  }

  /**
   * Reads a page when the memory budget for events has room. The method first waits for memory, and
   * only then for a permit from {@code reads}, so that it holds no permit while it waits for
   * memory. Other streams can fill the memory during the second wait. So the method checks the
   * memory again once it has the permit, and starts over if the memory is full.
   */
  private Encoded read(@Nullable String after, int likelyBytes) throws Exception {
    Optional<Encoded> page;
    do {
      freeMemory.await();
      page =
          inTurn(
              after,
              likelyBytes,
              () ->
                  memory.isFull()
                      ? Optional.empty()
                      : Optional.of(encode(source.read(after, pageSize))));
    } while (page.isEmpty());
    return page.get();
  }

  private <T> T inTurn(@Nullable String after, int likelyBytes, Callable<T> read) throws Exception {
    return longPages.run(
        new Cost(String.valueOf(after), likelyBytes),
        Deadline.in(MAX_WAIT),
        () -> {
          reads.acquire();
          try {
            return read.call();
          } finally {
            reads.release();
          }
        });
  }

  private Encoded encode(Page page) {
    List<byte[]> parts = new ArrayList<>();
    for (Event event : page.events()) {
      parts.add(("id: " + event.id() + "\n").getBytes(UTF_8));
      parts.add(SseEvent.of(event.name(), event.data()));
    }
    return new Encoded(memory.events(SseEvent.join(parts)), page.events().size(), page.next());
  }
}
