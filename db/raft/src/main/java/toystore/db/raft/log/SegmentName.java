package toystore.db.raft.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.db.log.StoredFiles;

/**
 * The information in the name of a segment file. The open segment, to which entries are appended,
 * has the name {@code log_inprogress_FIRST}. All other segments have names of the form {@code
 * log_FIRST-LAST}.
 *
 * @param lastIndex index of the last entry, or {@link Long#MAX_VALUE} for an open segment
 */
public record SegmentName(Path file, long firstIndex, long lastIndex, boolean open) {
  private static final String OPEN_PREFIX = "log_inprogress_";

  /**
   * Matches the name of a segment file. An index may have at most 18 digits, because a longer
   * number might not fit into a long. No log reaches such an index.
   */
  private static final Pattern NAME =
      Pattern.compile("log_(?:inprogress_(\\d{1,18})|(\\d{1,18})-(\\d{1,18}))");

  private static final Pattern SIMILAR_NAME = Pattern.compile("log_(inprogress_)?[\\d-]*");

  /**
   * Returns the segment files in this directory, in the order of their entries.
   *
   * @throws IOException if a file's name resembles a segment name but cannot be parsed, so that it
   *     is unknown which entries the file contains
   * @throws toystore.db.log.LogStorageException if the directory cannot be read
   */
  public static List<SegmentName> list(Path directory) throws IOException {
    List<SegmentName> names = new ArrayList<>();
    for (Path file : StoredFiles.list(directory)) {
      SegmentName name = parse(file);
      if (name != null) {
        names.add(name);
      } else if (isSegment(file)) {
        throw new IOException(file + " is damaged: its name does not say which entries it holds");
      }
    }
    names.sort(Comparator.comparingLong(SegmentName::firstIndex));
    return names;
  }

  /** Like {@link #list}, but leaves out files with damaged names. */
  public static List<SegmentName> listIntact(Path directory) {
    return StoredFiles.list(directory).stream()
        .map(SegmentName::parse)
        .filter(Objects::nonNull)
        .sorted(Comparator.comparingLong(SegmentName::firstIndex))
        .toList();
  }

  private static boolean isSegment(Path file) {
    return SIMILAR_NAME.matcher(String.valueOf(file.getFileName())).matches();
  }

  /** Returns null if the file does not have the name of a segment. */
  private static @Nullable SegmentName parse(Path file) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    if (!name.matches()) {
      return null;
    }
    String open = name.group(1);
    return open != null
        ? new SegmentName(file, Long.parseLong(open), Long.MAX_VALUE, true)
        : new SegmentName(
            file, Long.parseLong(name.group(2)), Long.parseLong(name.group(3)), false);
  }

  /** Returns the name of an open segment in the same directory whose first entry has this index. */
  SegmentName openSibling(long firstIndexOfSibling) {
    Path sibling = file.resolveSibling(ofOpen(firstIndexOfSibling));
    return new SegmentName(sibling, firstIndexOfSibling, Long.MAX_VALUE, true);
  }

  static String ofOpen(long firstIndex) {
    return OPEN_PREFIX + firstIndex;
  }

  static String ofFull(long firstIndex, long lastIndex) {
    return "log_" + firstIndex + "-" + lastIndex;
  }
}
