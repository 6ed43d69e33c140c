package toystore.db.log;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogRetention.Extent;
import toystore.db.log.patience.Patience;

/** The log of these tests has one entry in each file, and room for ten of them. */
class LogRetentionTest implements LogRetention.Segments {
  private static final int ENTRY = 100_000;

  private final List<Extent> files = new ArrayList<>();
  private final List<CompletableFuture<LogPosition>> persists = new ArrayList<>();
  private LogRetention retention = start(1_000, 1_000);

  @Override
  public List<Extent> extents() {
    return files;
  }

  @Override
  public void purge(long upToIndex) {
    files.removeIf(file -> file.last() <= upToIndex);
  }

  private LogRetention start(int snapshot, int preserve) {
    return new LogRetention(
        new LogSettings(
            ZERO,
            ZERO,
            ZERO,
            ZERO,
            ZERO,
            ENTRY,
            snapshot,
            preserve,
            10 * ENTRY,
            null,
            Patience.none()),
        this,
        () -> {
          persists.add(new CompletableFuture<>());
          return persists.getLast();
        },
        -1);
  }

  private void apply(long first, long last) {
    for (long index = first; index <= last; index++) {
      files.add(new Extent(index, index, ENTRY));
      retention.applied(ENTRY);
      retention.deleteIfDue(index);
    }
  }

  @Test
  @DisplayName("One sync of the state serves all deletions up to its position")
  void stateIsSyncedOnlyIfNecessary() {
    apply(0, 9);
    assertThat(persists).isEmpty();
    apply(10, 10);
    persists.getLast().complete(new LogPosition(1, 10));
    apply(11, 20);

    assertThat(files).hasSize(10);
    assertThat(persists).hasSize(1);
  }

  @Test
  @DisplayName("A log that is too large keeps each entry whose changes are not durable")
  void onlyDurableEntriesAreDeleted() {
    apply(0, 29);
    persists.getLast().completeExceptionally(new IOException("No space left on device"));
    apply(30, 30);
    assertThat(files).hasSize(31);

    persists.getLast().complete(new LogPosition(1, 4));
    assertThat(files.getFirst().first()).isEqualTo(5);
  }

  @Test
  @DisplayName("The limit in entries applies to a log that is below its limit in bytes")
  void entriesAreCounted() {
    retention = start(6, 2);
    apply(0, 5);
    persists.getLast().complete(new LogPosition(1, 5));

    assertThat(files).extracting(Extent::first).containsExactly(4L, 5L);
  }

  @Test
  @DisplayName("Small entries count with a minimum size, and a file without entries does not count")
  void sizesAreWeighted() {
    List<Extent> log =
        List.of(new Extent(0, 9, 100), new Extent(10, 19, 100), new Extent(20, 19, ENTRY));

    assertThat(LogRetention.excess(log, 10_240, 19)).isEqualTo(9);
    assertThat(LogRetention.excess(log, 10_241, 19)).isEqualTo(-1);
    assertThat(LogRetention.excess(log, 10_240, 8)).isEqualTo(-1);
  }
}
