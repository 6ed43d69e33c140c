package toystore.db.ratis;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** The futures of callers that wait until this member has applied an entry. Thread-safe. */
final class AppliedEntryWaits {
  private final ConcurrentSkipListMap<Long, CompletableFuture<Void>> waits =
      new ConcurrentSkipListMap<>();

  /**
   * Returns a future that completes when the entry at this index has been applied. The entry may
   * already be applied, so the caller must then call {@link #complete} with the current applied
   * index.
   */
  CompletableFuture<Void> add(long index) {
    return waits.computeIfAbsent(index, i -> new CompletableFuture<>());
  }

  /** Completes the futures for all indexes up to {@code appliedIndex}. */
  void complete(long appliedIndex) {
    Map.Entry<Long, CompletableFuture<Void>> first = waits.firstEntry();
    while (first != null && first.getKey() <= appliedIndex) {
      waits.remove(first.getKey(), first.getValue());
      first.getValue().complete(null);
      first = waits.firstEntry();
    }
  }
}
