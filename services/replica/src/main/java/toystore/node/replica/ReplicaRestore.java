package toystore.node.replica;

import java.io.IOException;
import toystore.db.log.CheckedLogFiles;
import toystore.db.log.LogContent;
import toystore.db.log.LogPosition;
import toystore.db.log.ReplicatedState;
import toystore.db.storage.StorageException;

/** A member's part of the restore of a backup. */
final class ReplicaRestore {
  private ReplicaRestore() {}

  /**
   * Creates the files of a new member from a backup. The state of the member reads the backup in
   * {@link ReplicatedState#install}. The member stays stopped.
   *
   * @throws StorageException if the member already has files, or if the backup is damaged
   */
  static <S extends ReplicatedState> void restore(MemberStorage<S> storage) {
    if (storage.data().exists() || !(storage.openLog() instanceof CheckedLogFiles.Absent)) {
      throw new StorageException(
          storage.node() + " already has files, which a restore would replace");
    }
    DataFile.Opened<S> opened = storage.data().open();
    try {
      LogPosition restored = opened.state().install("the backup");
      // The log is created last: the member refuses to start with an H2 file but without a log.
      storage
          .engine()
          .createCopy(
              storage.group(),
              storage.raft(),
              new LogContent(restored.term(), null, restored, receiver -> {}));
    } catch (IOException e) {
      throw new StorageException(storage.node() + " cannot be restored", e);
    } finally {
      opened.database().close();
    }
  }
}
