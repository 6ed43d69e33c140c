package toystore.db.ratis;

import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * The position of the last log entry whose changes are durable, presented to Ratis as a snapshot
 * without files.
 */
record DurablePosition(TermIndex getTermIndex) implements SnapshotInfo {
  @Override
  public List<FileInfo> getFiles() {
    return List.of();
  }
}
