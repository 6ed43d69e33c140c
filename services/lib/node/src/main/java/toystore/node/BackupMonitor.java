package toystore.node;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.runtime.cluster.NodeCalls;
import toystore.runtime.notes.BackupState;

/**
 * Reports the state of the backups, as it is recorded on this host's disk. Prometheus reads the
 * state as metrics, and other hosts can request it with a call.
 */
final class BackupMonitor {
  private static final long WAIT_MS = 200;

  private final Path data;
  private volatile BackupState last;
  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

  BackupMonitor(Path data) {
    this.data = data;
    this.last = BackupState.read(data);
  }

  void addTo(NodeRoutes routes, MeterRegistry metrics) {
    routes.serve(NodeCalls.BACKUPS, _ -> state());
    Meters.gauge(
        metrics,
        "toystore.backup.age.seconds",
        "How far the best backup that this host knows is behind the store. Before the first one,"
            + " the time since backups were set up; +Inf if they were not.",
        () -> state().ageSeconds(System.currentTimeMillis()));
    Meters.gauge(
        metrics,
        "toystore.backup.interval.seconds",
        "The time between two rounds of backup follow on this host; +Inf if it has never run.",
        () ->
            state().followers().stream()
                .mapToDouble(note -> note.everyMs() / 1e3)
                .min()
                .orElse(Double.POSITIVE_INFINITY));
    Meters.gauge(
        metrics,
        "toystore.backup.check.failed",
        "1 if the last backup check on this host has failed or never finished, otherwise 0.",
        () -> state().checkFailure(System.currentTimeMillis()) == null ? 0 : 1);
    Meters.gauge(
        metrics,
        "toystore.backup.ahead",
        "1 if this host has found that the store lacks sales which its backups have, otherwise 0.",
        () -> state().loss() == null ? 0 : 1);
  }

  /**
   * Reads the state of the backups from disk, and returns it. Returns the previous state if the
   * read takes longer than {@link #WAIT_MS}. The read runs on another thread, because a node must
   * report its metrics even if its disk hangs.
   */
  private synchronized BackupState state() {
    if (reading.isDone()) {
      reading =
          CompletableFuture.runAsync(
              () -> last = BackupState.read(data),
              Thread.ofPlatform().daemon().name("backup-state")::start);
      reading.copy().completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
    }
    return last;
  }
}
