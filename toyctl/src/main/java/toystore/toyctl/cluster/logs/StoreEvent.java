package toystore.toyctl.cluster.logs;

import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonSerialize;
import toystore.toyctl.cluster.datadir.CrashLog;

/**
 * Something that happened to a node: a start, a stop, a crash, an election, a rehearsal (the
 * warm-up before a sale opens), or a problem.
 *
 * @param level "INFO", "WARNING" or "SEVERE"
 */
public record StoreEvent(
    @JsonSerialize(converter = LogLine.WithOffset.class) Instant time,
    String node,
    String level,
    String text) {
  private static final String INFO = "INFO";

  private static final String SUPERVISOR = "supervisor";

  /**
   * The loggers whose INFO messages are events. Warnings and errors of any logger are events too.
   */
  public static final Set<String> SOURCES =
      Set.of(
          "toystore.node.Node",
          "toystore.replica.ReplicaEvents",
          "toystore.order.log.recovery.CatchUpReport",
          "toystore.catalog.CatalogOpening",
          "toystore.rehearsal.RehearsalAgenda",
          "toystore.frontend.PurchaseReadiness");

  static @Nullable StoreEvent of(LogLine line, String level, String source, String text) {
    return !level.equals(INFO)
            || source.equals(SUPERVISOR)
            || source.equals(CrashLog.SOURCE)
            || SOURCES.contains(source)
        ? new StoreEvent(line.time(), line.node(), level, text)
        : null;
  }
}
