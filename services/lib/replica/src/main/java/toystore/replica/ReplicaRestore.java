package toystore.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.BackupManifest;
import toystore.settings.Founding;

/**
 * The step of a restore that runs for each member: it creates the member's files from the backup.
 */
final class ReplicaRestore {
  private ReplicaRestore() {}

  /**
   * Returns a text that identifies the restore point of a backup. Two backups give the same text if
   * a member would get the same rows at the same log position from either of them.
   */
  static String restorePoint(BackupManifest backup) {
    OrderHead head = backup.head();
    List<Object> ends =
        List.of(
            head.index(),
            head.orderHash(),
            head.recordHash(),
            backup.products().logIndex(),
            backup.changes().count(),
            backup.taken() == null ? "" : backup.taken().lastChange());
    UUID digest = UUID.nameUUIDFromBytes(ends.toString().getBytes(UTF_8));
    return head.orders() + " orders (" + Long.toHexString(digest.getMostSignificantBits()) + ")";
  }

  /**
   * Creates the files of a new member from a backup. The rows are read from the backup by {@link
   * ReplicatedState#install}. The member stays stopped. It agrees with the other members on the id
   * of their group at its first start.
   *
   * @param twin another member in the same data directory that has just restored this backup, or
   *     null. If it is given, this member copies that member's H2 file instead of reading the
   *     backup
   * @throws StorageException if the member already has files, or if the backup is damaged
   */
  static <S extends ReplicatedState> void restore(
      MemberStorage<S> storage, String restorePoint, @Nullable String twin) {
    if (storage.data().exists() || !(storage.openLog() instanceof CheckedLogFiles.Absent)) {
      throw new StorageException(
          storage.node() + " already has files, which a restore would replace");
    }
    try {
      if (twin != null) {
        Path file = storage.data().path();
        DurableFiles.copyBlocks(
            storage.home().resolveSibling(twin).resolve(file.getFileName()), file);
      }
      DataFile.Opened<S> opened = storage.data().open();
      try (Database _ = opened.database()) {
        LogPosition restored =
            twin == null
                ? opened.state().install("the backup")
                : opened.state().recoveredPosition();
        Founding own = Founding.proposed(restorePoint);
        own.write(storage.home());
        // Create the Raft log last. A member refuses to start with an H2 file but no Raft log, so
        // it can never start from an incomplete restore.
        storage
            .engine()
            .createCopy(
                storage.group(own.id()),
                storage.raft(),
                new LogContent(restored.term(), null, restored, receiver -> {}));
      }
    } catch (IOException e) {
      throw new StorageException(storage.node() + " cannot be restored", e);
    }
  }
}
