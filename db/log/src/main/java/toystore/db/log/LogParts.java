package toystore.db.log;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses the part of a damaged Raft log with which the only member of a group continues. Both
 * engines use this rule for {@link LogEngine#replaceDamaged}.
 *
 * <p>Damage divides a log into <i>parts</i>: ranges of consecutive intact entries. A part is usable
 * if the member's data (its state machine) already contain the changes of all entries before the
 * part. The best part is the usable part that ends at the highest index.
 */
public final class LogParts {
  private static final System.Logger LOG = System.getLogger(LogParts.class.getName());

  /**
   * Consecutive intact entries in one file of a log. A part can span several files, so it is a list
   * of runs.
   *
   * @param <R> the engine's own type for a run
   */
  public interface Run<R> {
    long firstIndex();

    long lastIndex();

    /**
     * Returns whether the first entry of this run directly follows the last entry of {@code
     * previous}.
     */
    boolean continues(R previous);
  }

  private LogParts() {}

  /**
   * Returns the runs of the best part, and logs which entries are lost. If no part is usable, this
   * method returns the first part, and the member's start is then refused because of the gap.
   *
   * @param damaged the directory of the log, for the messages
   * @param runs the runs of the log, oldest first. In each file, an engine finds only the entries
   *     before the first damage and those after the last damage
   * @param applied the position of the last entry whose changes the member's data contain
   */
  public static <R extends Run<R>> List<R> best(Path damaged, List<R> runs, LogPosition applied) {
    if (runs.isEmpty()) {
      LOG.log(Level.WARNING, "{0} contains no intact entry", damaged);
      return List.of();
    }
    List<List<R>> parts = parts(runs);
    List<R> best =
        parts.stream()
            .filter(part -> part.getFirst().firstIndex() <= applied.index() + 1)
            .max(Comparator.comparingLong(part -> part.getLast().lastIndex()))
            .orElseGet(parts::getFirst);
    LOG.log(
        Level.WARNING,
        "the entries {0} to {1} of the log are kept",
        Long.toString(best.getFirst().firstIndex()),
        Long.toString(best.getLast().lastIndex()));
    logLosses(parts, Math.max(best.getLast().lastIndex(), applied.index()));
    return best;
  }

  private static <R extends Run<R>> List<List<R>> parts(List<R> runs) {
    List<List<R>> parts = new ArrayList<>();
    for (R run : runs) {
      if (parts.isEmpty() || !run.continues(parts.getLast().getLast())) {
        parts.add(new ArrayList<>());
      }
      parts.getLast().add(run);
    }
    return parts;
  }

  /** Logs the intact entries that the member cannot use because earlier entries are missing. */
  private static <R extends Run<R>> void logLosses(List<List<R>> parts, long reached) {
    for (List<R> part : parts) {
      long first = part.getFirst().firstIndex();
      long last = part.getLast().lastIndex();
      if (last > reached && first > reached + 1) {
        LOG.log(
            Level.WARNING,
            "the entries {0} to {1} are damaged or missing. Without them, the intact entries {2} to"
                + " {3} cannot be applied; they stay in the renamed directory",
            Long.toString(reached + 1),
            Long.toString(first - 1),
            Long.toString(first),
            Long.toString(last));
      }
    }
  }
}
