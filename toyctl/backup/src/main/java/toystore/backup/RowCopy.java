package toystore.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.journal.JournalChain.Units;
import toystore.toyctl.cluster.RowProgress;

/**
 * Writes the files with the rows of a backup, which are either its orders or its journal records.
 * If an earlier backup has a file with the same {@code rowsPerFile} rows, it reuses that file. Each
 * row is checked against its running hash, also in a reused file. Memory use does not depend on the
 * number of rows.
 */
final class RowCopy {
  /**
   * Writes a new file with {@code count} rows from row number {@code first} on, and checks each row
   * against its running hash.
   */
  interface NewFile {
    RowKind.Span write(long first, String hashBefore, long count)
        throws IOException, InterruptedException;
  }

  private final RowKind kind;
  private final Path target;
  private final int rowsPerFile;
  private final BackupIntegrity integrity;
  private final Consumer<String> warnings;
  private final RowProgress progress;
  private final List<BackupManifest.OrderFile> files = new ArrayList<>();
  private final Map<String, Units> units = new HashMap<>();
  private final Map<String, Path> reused = new HashMap<>();
  private String hash = RunningHash.START;

  /** The number of the first row that no file contains yet. */
  private long next;

  private record Earlier(BackupFiles backup, BackupManifest.OrderFile file) {
    Path path() {
      return backup.directory().resolve(file.name());
    }
  }

  /**
   * @param target the directory of the new backup
   * @param rowsPerFile the number of rows in each file except the last one
   */
  RowCopy(
      RowKind kind,
      Path target,
      int rowsPerFile,
      BackupIntegrity integrity,
      Consumer<String> warnings,
      RowProgress progress) {
    this.progress = progress;
    this.kind = kind;
    this.target = target;
    this.rowsPerFile = rowsPerFile;
    this.integrity = integrity;
    this.warnings = warnings;
  }

  /**
   * The result of copying all orders, or all journal records.
   *
   * @param hash the running hash of the last row
   * @param reused a map from the name of each reused file to the file of an earlier backup from
   *     which it was taken
   */
  record Copied(
      List<BackupManifest.OrderFile> files,
      String hash,
      Map<String, Units> units,
      Map<String, Path> reused) {}

  /**
   * Copies the first {@code rows} rows into the new backup.
   *
   * @param earlier the backups in the same directory and of the same history whose files may be
   *     reused, the newest first
   * @throws IOException if the files cannot be written, or if no source has an intact copy of a row
   */
  Copied copy(long rows, List<BackupFiles> earlier, NewFile file)
      throws IOException, InterruptedException {
    while (next < rows) {
      long count = Math.min(rowsPerFile, rows - next);
      if (count < rowsPerFile || !reuse(copiesOfNextFile(earlier))) {
        add(file.write(next, hash, count));
      }
    }
    return new Copied(files, hash, units, reused);
  }

  /**
   * Returns the files of earlier backups that contain exactly the rows of the next file, the newest
   * first. Hard links to the same file count as one copy.
   */
  private List<Earlier> copiesOfNextFile(List<BackupFiles> backups) {
    Map<Object, Earlier> copies = new LinkedHashMap<>();
    for (BackupFiles backup : backups) {
      for (BackupManifest.OrderFile file : kind.files(backup.manifest())) {
        if (file.first() == next && file.count() == rowsPerFile) {
          Earlier copy = new Earlier(backup, file);
          try {
            Object key = Files.readAttributes(copy.path(), BasicFileAttributes.class).fileKey();
            copies.putIfAbsent(key == null ? copy.path() : key, copy);
          } catch (IOException e) {
            warnings.accept(BackupIntegrity.damaged(backup, e));
          }
        }
      }
    }
    return List.copyOf(copies.values());
  }

  /**
   * Adds an intact copy of the next file to the new backup, and returns false if there is none.
   *
   * <p>Backups share files through hard links to save space. But a backup never shares a file with
   * the backup directly before it. Otherwise all backups would link to a single file, and one bad
   * disk block would damage them all. So this method first tries to link to one of the older
   * copies. Only if none of them is intact does it use the newest copy, and it then copies the
   * bytes instead of linking.
   */
  private boolean reuse(List<Earlier> copies) throws IOException {
    for (int i = 1; i <= copies.size(); i++) {
      boolean newest = i == copies.size();
      Earlier copy = copies.get(newest ? 0 : i);
      RowKind.Span span;
      try {
        span = integrity.read(kind, copy.backup().directory(), copy.file(), hash);
      } catch (IOException e) {
        warnings.accept(BackupIntegrity.damaged(copy.backup(), e));
        continue;
      }
      Path to = target.resolve(copy.file().name());
      if (newest || !link(copy.path(), to)) {
        DurableFiles.copyBlocks(copy.path(), to);
      }
      reused.put(copy.file().name(), copy.path());
      add(span);
      progress.add(span.file().count());
      return true;
    }
    return false;
  }

  private static boolean link(Path from, Path to) throws IOException {
    try {
      Files.createLink(to, from);
      return true;
    } catch (FileSystemException | UnsupportedOperationException _) {
      return false;
    }
  }

  private void add(RowKind.Span span) {
    files.add(span.file());
    span.units().forEach((name, more) -> units.merge(name, more, Units::plus));
    hash = span.hash();
    next += span.file().count();
  }
}
