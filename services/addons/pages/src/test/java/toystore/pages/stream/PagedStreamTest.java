package toystore.pages.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.frontend.http.PagedStreams;
import toystore.node.overload.Bulkhead;

@Timeout(60)
class PagedStreamTest {
  private static final int PAGE = 100;

  private final EventMemory memory = new EventMemory(10);
  private final EventMemory.Events unsent = memory.events(new byte[11]);
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
  private final OpenStream stream =
      new OpenStream(new EventQueue(1 << 16), sent, () -> true, Duration.ZERO);
  private final List<Boolean> fullAtPage = new ArrayList<>();

  /** Only the event "last" exists before the first page, which brings "new" and ends the stream. */
  private PagedStreams.Page read(@Nullable String after, int limit) {
    if (limit == PAGE) {
      fullAtPage.add(memory.isFull());
      stream.queue().end(EventQueue.End.STOPPING);
    }
    String id = limit == PAGE ? "new" : "last";
    boolean any = limit == PAGE || after == null;
    return new PagedStreams.Page(
        any ? List.of(new PagedStreams.Event(id, "event", 1)) : List.of(), id);
  }

  @Test
  @DisplayName("A client that resumes at the end needs no turn among the readers of long pages")
  void upToDateClientNeedsNoTurn() throws Exception {
    PagedStream pages =
        new PagedStream(
            this::read,
            PAGE,
            memory,
            () -> {},
            new Semaphore(PagedStream.READS),
            new Bulkhead(0, "pages"));

    pages.send(stream, pages.check("last"));

    assertThat(sent.toString(UTF_8)).contains("id: last\n", "id: new\n");
  }

  @Test
  @DisplayName("A reader waits for memory without a turn, and reads only if memory is still free")
  void waitForMemoryHoldsNoTurn() throws Exception {
    AtomicInteger waits = new AtomicInteger();
    Bulkhead oneTurn = new Bulkhead(1, "pages");
    PagedStream others =
        new PagedStream(
            this::read, PAGE, memory, () -> {}, new Semaphore(PagedStream.READS), oneTurn);
    EarlierOrders.FreeMemory freeMemory =
        () -> {
          assertThatNoException().isThrownBy(() -> others.check("now"));
          // Another stream fills the memory just after the first wait.
          if (waits.incrementAndGet() == 1) {
            unsent.hold();
          } else {
            unsent.release();
          }
        };
    PagedStream pages =
        new PagedStream(
            this::read, PAGE, memory, freeMemory, new Semaphore(PagedStream.READS), oneTurn);

    PagedStream.Start start = pages.check(null);
    assertThat(waits).as("a check keeps no events").hasValue(0);
    pages.send(stream, start);

    assertThat(fullAtPage).containsExactly(false);
    assertThat(sent.toString(UTF_8)).contains("id: new\n");
  }
}
