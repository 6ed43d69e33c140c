package toystore.db.raft.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import toystore.db.raft.core.PersistentState;

/** Wrong versions of methods of this package, which the simulation of the members must find. */
public final class PlantedLogFaults {
  private PlantedLogFaults() {}

  /** Entries count as durable although they were not synced. */
  static void sync(SegmentFile file, boolean metadata) {}

  /** A vote is forgotten if the member restarts. */
  public static void write(VoteFile file, PersistentState state) {
    if (!file.exists()) {
      file.write(state);
    }
  }

  /** Uses the file of a crashed member again, although its last sync may have failed. */
  public static Segment recover(SegmentName name) throws IOException {
    int length = SegmentReader.readAfterCrash(name).length();
    try (FileChannel file = FileChannel.open(name.file(), StandardOpenOption.WRITE)) {
      file.truncate(length);
      file.force(true);
    }
    return Segment.read(name);
  }
}
