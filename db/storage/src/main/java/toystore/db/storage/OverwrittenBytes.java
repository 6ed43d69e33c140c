package toystore.db.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.files.UninterruptibleFile;

/**
 * Saves a copy of the bytes that a crash recovery is about to overwrite or truncate in an H2 file.
 * Each copy is a file {@code NAME.overwritten-N-at-P} beside the H2 file. N is the sequence number
 * of the copy, and P is the position at which its bytes began in the H2 file. Only the newest 16
 * copies are kept.
 */
final class OverwrittenBytes {
  static final int KEPT = 16;
  private static final int COPY_STEP_BYTES = 1 << 20;

  private final Path directory;
  private final String prefix;
  private final UninterruptibleFile file;

  OverwrittenBytes(Path path, UninterruptibleFile file) {
    this.directory = Objects.requireNonNull(path.toAbsolutePath().getParent());
    this.prefix = String.valueOf(path.getFileName()).replace(H2File.SUFFIX, "") + ".overwritten-";
    this.file = file;
  }

  /**
   * Saves the bytes in the range {@code [from, to)} as a new copy, and syncs it. Ignores any part
   * of the range that lies beyond the end of the H2 file.
   */
  void keep(long from, long to) throws IOException {
    long end = Math.min(to, file.size());
    if (from >= end) {
      return;
    }
    NavigableMap<Long, Path> copies = copies();
    long number = copies.isEmpty() ? 1 : copies.lastKey() + 1;
    Path path = directory.resolve(prefix + number + "-at-" + from);
    try (UninterruptibleFile copy =
        UninterruptibleFile.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      for (long at = from; at < end; at += COPY_STEP_BYTES) {
        copy.write(H2Chunk.read(file, at, (int) Math.min(COPY_STEP_BYTES, end - at)), at - from);
      }
      copy.force(true);
    } catch (IOException e) {
      // Delete the incomplete copy. If the disk is full, the copies of failed attempts would
      // otherwise use up any space that an operator frees for the recovery.
      Files.deleteIfExists(path);
      throw e;
    }
    for (Path old : copies.headMap(number - KEPT, true).values()) {
      Files.delete(old);
    }
    DurableFiles.syncDirectory(directory);
  }

  private NavigableMap<Long, Path> copies() {
    Pattern names = Pattern.compile(Pattern.quote(prefix) + "(\\d{1,18})-at-\\d+");
    NavigableMap<Long, Path> copies = new TreeMap<>();
    for (Path path : StoredFiles.list(directory)) {
      Matcher name = names.matcher(String.valueOf(path.getFileName()));
      if (name.matches()) {
        copies.put(Long.parseLong(name.group(1)), path);
      }
    }
    return copies;
  }
}
