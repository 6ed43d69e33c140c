package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.ChangesFile;
import toystore.internal.text.FailureText;

/**
 * Verifies a backup by reading it as a restore does, without starting a store. It checks each order
 * and journal record against its running hash. The SHA-256 of a file is not enough, because release
 * 1.2.0 could write damaged orders into a file whose SHA-256 was correct.
 */
final class BackupIntegrity {
  private record Link(String hashBefore, BackupManifest.OrderFile file) {}

  /**
   * The running hash of the last row of each file that was already verified. Another copy of such a
   * file is checked only by its SHA-256, and its rows are not read again.
   */
  private final Map<Link, String> verified = new ConcurrentHashMap<>();

  /**
   * Verifies a whole backup, and throws an exception that describes the first missing or damaged
   * part.
   */
  void require(BackupFiles backup) throws IOException {
    OrderHead head = backup.manifest().head();
    requireRows(RowKind.ORDERS, backup, head.orders(), head.orderHash());
    requireCatalog(backup);
    var _ = backup.settings();
  }

  private void requireRows(RowKind kind, BackupFiles backup, long stated, String lastHash)
      throws IOException {
    String hash = RunningHash.START;
    long count = 0;
    for (BackupManifest.OrderFile file : kind.files(backup.manifest())) {
      String known = verified.get(new Link(hash, file));
      hash =
          known != null && backup.isIntact(file)
              ? known
              : read(kind, backup.directory(), file, hash).hash();
      count += file.count();
    }
    if (count != stated || !hash.equals(lastHash)) {
      throw new IOException(
          "its " + kind.name().toLowerCase(Locale.ROOT) + " do not end as its manifest states");
    }
  }

  /** Checks the files from which a lost catalog is restored. */
  void requireCatalog(BackupFiles backup) throws IOException {
    var _ = backup.products();
    try (ChangesFile changes = backup.changes()) {
      changes.check();
    }
    OrderHead head = backup.manifest().head();
    requireRows(RowKind.RECORDS, backup, head.records(), head.recordHash());
  }

  /**
   * Checks only the SHA-256 of each file. That is enough for a backup whose rows were verified
   * earlier.
   */
  static void requireUnchanged(BackupFiles backup) throws IOException {
    for (BackupManifest.OrderFile file : RowKind.allFiles(backup.manifest())) {
      requireIntact(backup.directory(), file);
    }
    var _ = backup.products();
    backup.changes().close();
    var _ = backup.settings();
  }

  private static void requireIntact(Path backup, BackupManifest.OrderFile file) throws IOException {
    if (!BackupFiles.hasHash(backup.resolve(file.name()), file.sha256())) {
      throw new IOException(file.name() + " was changed or deleted");
    }
  }

  /** Checks each row of a file against its running hash. */
  RowKind.Span read(RowKind kind, Path backup, BackupManifest.OrderFile file, String hashBefore)
      throws IOException {
    requireIntact(backup, file);
    RowKind.Span span = kind.read(backup, file, hashBefore);
    verified.put(new Link(hashBefore, file), span.hash());
    return span;
  }

  /** Returns the text of the warning about a damaged backup. */
  static String damaged(BackupFiles backup, IOException e) {
    return "the backup " + backup.directory() + " is damaged: " + FailureText.reasonWithPath(e);
  }
}
