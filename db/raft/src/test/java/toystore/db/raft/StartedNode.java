package toystore.db.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import toystore.db.log.LogGroup;
import toystore.db.log.LogSettings;
import toystore.db.log.ReplicatedState;
import toystore.db.raft.log.RaftLog;
import toystore.db.raft.log.VoteFile;
import toystore.db.raft.recovery.RaftDirectory;
import toystore.tests.support.conformance.RecordedEvents;

/** Starts single members for tests that need more than the interfaces of {@code db/log}. */
final class StartedNode {
  private StartedNode() {}

  /** Starts a member with the files in this directory, or a new member if there are none. */
  static RaftNode start(LogGroup group, Path directory, LogSettings settings, ReplicatedState state)
      throws IOException {
    Path current = RaftDirectory.currentDirectory(group.id(), directory);
    RaftDirectory.Intact files = open(group, directory);
    RaftNode node =
        new RaftNode(
            group,
            new VoteFile(current),
            files.persistent(),
            RaftLog.open(
                current, settings.segmentBytes(), files.segments(), state.recoveredPosition()),
            settings,
            state,
            new RecordedEvents(new CountDownLatch(0)),
            Duration.ofSeconds(60));
    node.start();
    return node;
  }

  /** Opens or creates the files of a member. */
  static RaftDirectory.Intact open(LogGroup group, Path directory) throws IOException {
    return switch (RaftDirectory.inspect(group, directory)) {
      case RaftDirectory.Intact found -> found;
      case RaftDirectory.Absent _ ->
          RaftDirectory.createForNewMember(group.id(), group.members(), directory);
      case RaftDirectory.Damaged damaged -> throw new IOException(damaged.reason());
    };
  }
}
