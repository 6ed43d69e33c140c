package toystore.db.raft.recovery;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.raft.log.Segment;
import toystore.db.raft.log.SegmentName;

/**
 * The consecutive intact segment files with which a Raft log ends. A member can start with these
 * segments.
 */
final class IntactSegments {
  private static final System.Logger LOG = System.getLogger(IntactSegments.class.getName());

  private final List<SegmentName> names;
  private final List<Segment> segments = new ArrayList<>();
  private final List<Path> unused = new ArrayList<>();

  private IntactSegments(List<SegmentName> names) {
    this.names = names;
  }

  /**
   * Reads a log. If entries are damaged or missing, but later entries are intact, the result is a
   * log that begins after the damage. A member can use this shorter log just as if it had deleted
   * the old entries, provided that its state machine already contains their changes.
   *
   * @param names all segments of the log in order
   * @throws IOException if the last entries are damaged
   */
  static IntactSegments read(List<SegmentName> names) throws IOException {
    IntactSegments log = new IntactSegments(names);
    for (int i = 0; i < names.size(); i++) {
      boolean last = i == names.size() - 1;
      try {
        Segment segment = read(names.get(i), last);
        String gap = log.gapBefore(segment);
        if (gap != null) {
          log.discardFilesBefore(i, gap);
        }
        log.segments.add(segment);
      } catch (IOException e) {
        Segment rest = last ? afterDamage(names.get(i), e) : null;
        log.discardFilesBefore(i + 1, String.valueOf(e.getMessage()));
        if (rest != null) {
          log.segments.add(rest);
        }
      }
    }
    return log;
  }

  private static Segment read(SegmentName name, boolean last) throws IOException {
    // Only the last segment can still be open for appending, so only it may end with an interrupted
    // write.
    return last && name.open() ? Segment.recover(name) : Segment.read(name);
  }

  /**
   * Discards the segments that were read so far, and marks all files before {@code
   * names.get(firstFile)} as unused.
   */
  private void discardFilesBefore(int firstFile, String damage) {
    segments.clear();
    unused.clear();
    names.subList(0, firstFile).forEach(name -> unused.add(name.file()));
    LOG.log(Level.ERROR, "the log is used only from the next intact entry on: {0}", damage);
  }

  private static Segment afterDamage(SegmentName name, IOException damage) throws IOException {
    try {
      return Segment.recoverAfterDamage(name);
    } catch (IOException e) {
      damage.addSuppressed(e);
      throw new IOException(
          damage.getMessage()
              + "; entry "
              + (Segment.lastIndexBeforeDamage(name) + 1)
              + " and all later entries are lost",
          damage);
    }
  }

  /** Describes why a segment does not continue this log, or returns null if it does. */
  private @Nullable String gapBefore(Segment segment) {
    if (segments.isEmpty()) {
      return null;
    }
    long last = segments.getLast().lastIndex();
    if (segment.base().index() != last) {
      return "entries " + (last + 1) + " to " + segment.base().index() + " are missing";
    }
    return segment.base().term() == segments.getLast().termAt(last)
        ? null
        : "the segment after entry " + last + " says that this entry has another term";
  }

  List<Segment> segments() {
    return segments;
  }

  /**
   * Returns the segment files that the member must not use: the damaged files, and all files that
   * precede a damaged file or a gap in the log.
   */
  List<Path> unused() {
    return unused;
  }

  /** The term of the last entry, or 0 if there is none. */
  long lastTerm() {
    return segments.isEmpty() ? 0 : segments.getLast().termAt(segments.getLast().lastIndex());
  }
}
