package toystore.db.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Futures that complete once this member has applied the entry at a given index. */
final class AppliedIndexWaits {
  private record Wait(long index, CompletableFuture<Void> future) {}

  private final List<Wait> waits = new ArrayList<>();
  private volatile boolean hasWaits;

  /**
   * Returns a future for the entry at this index. The caller must then call {@link #complete},
   * because the entry may already be applied.
   */
  CompletableFuture<Void> add(long index) {
    CompletableFuture<Void> future = new CompletableFuture<>();
    synchronized (waits) {
      waits.add(new Wait(index, future));
      hasWaits = true;
    }
    return future;
  }

  /** Completes the futures for all indexes up to {@code appliedIndex}. */
  void complete(long appliedIndex) {
    if (!hasWaits) {
      return;
    }
    List<Wait> done = new ArrayList<>();
    synchronized (waits) {
      waits.removeIf(w -> (w.index() <= appliedIndex || w.future().isDone()) && done.add(w));
      hasWaits = !waits.isEmpty();
    }
    done.forEach(w -> w.future().complete(null));
  }

  /** Fails the futures for all indexes after {@code appliedIndex}, because the member is closed. */
  void failAfter(long appliedIndex) {
    List<Wait> failed = new ArrayList<>();
    synchronized (waits) {
      waits.removeIf(w -> w.index() > appliedIndex && failed.add(w));
    }
    failed.forEach(w -> w.future().completeExceptionally(new IOException("this member is closed")));
  }
}
