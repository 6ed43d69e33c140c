package toystore.db.raft.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import toystore.db.log.LogParts;
import toystore.db.log.LogPosition;

/**
 * A run of consecutive intact entries in one segment file of a Raft log. The rest of the file may
 * be damaged.
 *
 * @param afterDamage true if these are the entries after the last damage in the segment; false if
 *     they are the entries from the start of the segment up to the first damage
 * @param base the log position before the first entry of the run
 * @param last the log position of the last entry of the run
 */
public record IntactRun(SegmentName name, boolean afterDamage, LogPosition base, LogPosition last)
    implements LogParts.Run<IntactRun> {

  private static final System.Logger LOG = System.getLogger(IntactRun.class.getName());

  /**
   * Reads a segment that may be damaged, and returns up to two runs: the entries before the first
   * damage, and the entries after the last damage. An undamaged segment is a single run.
   *
   * @param previous the position of the last intact entry that was found before this segment
   */
  public static List<IntactRun> of(SegmentName name, LogPosition previous) {
    List<IntactRun> runs = new ArrayList<>();
    LogPosition base = previous;
    long known = name.firstIndex() - 1;
    try {
      SegmentReader before = SegmentReader.readBeforeDamage(name);
      runs.add(toRun(name, false, before));
      base = before.base();
      known = before.lastIndex();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "{0}: {1}", name.file(), e.getMessage());
    }
    if (known == name.lastIndex()) {
      return runs;
    }
    try {
      SegmentReader after = SegmentReader.readAfterDamage(name, base);
      if (after.lastIndex() > known) {
        runs.add(toRun(name, true, after));
      }
    } catch (IOException e) {
      LOG.log(Level.INFO, e.getMessage());
    }
    return runs;
  }

  private static IntactRun toRun(SegmentName name, boolean afterDamage, SegmentReader content) {
    return new IntactRun(name, afterDamage, content.base(), content.last());
  }

  @Override
  public long firstIndex() {
    return base.index() + 1;
  }

  @Override
  public long lastIndex() {
    return last.index();
  }

  @Override
  public boolean continues(IntactRun previous) {
    return base.equals(previous.last);
  }

  /**
   * Copies the entries of this run to a new segment file in another directory. The new segment is
   * open for appending.
   *
   * @throws IOException if reading the original segment again fails
   * @throws toystore.db.log.LogStorageException if the copy cannot be written
   */
  public Segment copyTo(Path directory) throws IOException {
    return Segment.copy(
        directory,
        afterDamage
            ? SegmentReader.readAfterDamage(name, base)
            : SegmentReader.readBeforeDamage(name));
  }
}
