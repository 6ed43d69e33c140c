package toystore.node;

import java.util.List;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;

/**
 * A log manager whose handlers stay open until the process ends. The default log manager of the JDK
 * closes all handlers in a shutdown hook. The JDK runs its hook at the same time as the hook that
 * stops the node, so log messages about the stop would be lost.
 *
 * <p>It also reads the settings of loggers under the names that they had in release 1.4.0.
 */
public final class ShutdownSafeLogManager extends LogManager {
  private record Move(String now, String earlier) {}

  /** A package that has left its parent has a second row, for the settings of that parent. */
  private static final List<Move> MOVES =
      List.of(
          new Move("toystore.db.log.tls.", "toystore.tls."),
          new Move("toystore.node.cache.", "toystore.cache."),
          new Move("toystore.node.overload.", "toystore.node.admission."),
          new Move("toystore.pages.", "toystore.frontend."),
          new Move("toystore.rehearsal.", "toystore.frontend.rehearsal."),
          new Move("toystore.rehearsal.", "toystore.frontend."),
          new Move("toystore.replica.", "toystore.node.replica."),
          new Move("toystore.replica.", "toystore.node."),
          new Move("toystore.runtime.call.", "toystore.call."),
          new Move("toystore.runtime.", "toystore.config."),
          new Move("toystore.sales.order.", "toystore.order."));

  @Override
  public @Nullable String getProperty(String name) {
    String value = super.getProperty(name);
    for (Move move : MOVES) {
      if (value == null && name.startsWith(move.now())) {
        value = super.getProperty(move.earlier() + name.substring(move.now().length()));
      }
    }
    return value;
  }

  /** Closes no handler. All handlers write to standard error, which need not be closed. */
  @Override
  public void reset() {}
}
