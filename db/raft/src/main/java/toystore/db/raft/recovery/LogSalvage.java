package toystore.db.raft.recovery;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.log.IntactRun;
import toystore.db.raft.log.Segment;
import toystore.db.raft.log.SegmentName;

/**
 * Copies the best part of a damaged Raft log, so that the only member of a group can continue with
 * that part. Damage divides the log into <i>parts</i>: ranges of consecutive intact entries. A part
 * is usable if the member's data (its state machine) already contain the changes of all entries
 * before the part. The best part is the usable part that ends at the highest index.
 */
final class LogSalvage {
  private static final System.Logger LOG = System.getLogger(LogSalvage.class.getName());

  private LogSalvage() {}

  /**
   * Copies the best part of a log to another directory, and logs which entries are lost.
   *
   * @param applied the position of the last entry whose changes the member's data contain
   * @return the term of the last copied entry, or 0 if there is none
   */
  static long copyBestPart(Path damaged, LogPosition applied, Path target) throws IOException {
    List<List<IntactRun>> parts = parts(damaged);
    if (parts.isEmpty()) {
      LOG.log(Level.WARNING, "{0} contains no intact entry", damaged);
      return 0;
    }
    List<IntactRun> best =
        parts.stream()
            .filter(part -> part.getFirst().base().index() <= applied.index())
            .max(Comparator.comparingLong(part -> part.getLast().last().index()))
            .orElseGet(parts::getFirst);
    LogPosition last = best.getLast().last();
    LOG.log(
        Level.WARNING,
        "the entries {0} to {1} of the log are kept",
        Long.toString(best.getFirst().base().index() + 1),
        Long.toString(last.index()));
    logLosses(parts, Math.max(last.index(), applied.index()));
    copy(best, target);
    return last.term();
  }

  /**
   * Reads the log and returns its parts in order. A part can span several segment files, so it is a
   * list with one run of entries for each file.
   */
  private static List<List<IntactRun>> parts(Path damaged) throws IOException {
    List<List<IntactRun>> parts = new ArrayList<>();
    LogPosition end = LogPosition.NONE;
    for (SegmentName name : SegmentName.listIntact(damaged)) {
      for (IntactRun run : IntactRun.of(name, end)) {
        if (parts.isEmpty() || !run.base().equals(end)) {
          parts.add(new ArrayList<>());
        }
        parts.getLast().add(run);
        end = run.last();
      }
    }
    return parts;
  }

  /** Logs the intact entries that the member cannot use because earlier entries are missing. */
  private static void logLosses(List<List<IntactRun>> parts, long reached) {
    for (List<IntactRun> part : parts) {
      long base = part.getFirst().base().index();
      long last = part.getLast().last().index();
      if (last > reached && base > reached) {
        LOG.log(
            Level.WARNING,
            "the entries {0} to {1} are damaged or missing. Without them, the intact entries {2} to"
                + " {3} cannot be applied; they stay in the renamed directory",
            Long.toString(reached + 1),
            Long.toString(base),
            Long.toString(base + 1),
            Long.toString(last));
      }
    }
  }

  private static void copy(List<IntactRun> part, Path target) throws IOException {
    @Nullable Segment previous = null;
    for (IntactRun run : part) {
      if (previous != null) {
        previous.finish();
      }
      previous = run.copyTo(target);
    }
    if (previous != null) {
      previous.close();
    }
  }
}
