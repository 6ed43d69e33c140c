package toystore.db.raft.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogParts;
import toystore.db.log.LogPosition;
import toystore.db.raft.log.IntactRun;
import toystore.db.raft.log.Segment;
import toystore.db.raft.log.SegmentName;

/**
 * Copies the {@linkplain LogParts best part} of a damaged Raft log, so that the only member of a
 * group can continue with that part.
 */
final class LogSalvage {
  private LogSalvage() {}

  /**
   * Copies the best part of a log to another directory.
   *
   * @param applied the position of the last entry whose changes the member's data contain
   * @return the term of the last copied entry, or 0 if there is none
   */
  static long copyBestPart(Path damaged, LogPosition applied, Path target) throws IOException {
    List<IntactRun> best = LogParts.best(damaged, runs(damaged), applied);
    copy(best, target);
    return best.isEmpty() ? 0 : best.getLast().last().term();
  }

  private static List<IntactRun> runs(Path damaged) throws IOException {
    List<IntactRun> runs = new ArrayList<>();
    for (SegmentName name : SegmentName.listIntact(damaged)) {
      runs.addAll(IntactRun.of(name, runs.isEmpty() ? LogPosition.NONE : runs.getLast().last()));
    }
    return runs;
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
