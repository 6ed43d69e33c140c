package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.time.Duration;

/** The settings in the section {@code raft}: elections, and the size of the Raft log. */
public record RaftSettings(
    Duration electionTimeoutMin,
    Duration electionTimeoutMax,
    Duration firstElectionStep,
    Duration caughtUpFor,
    Duration stepDownAfter,
    int segmentBytes,
    int snapshotEntries,
    int preserveEntries,
    int maxLogBytes) {
  public RaftSettings {
    require(electionTimeoutMin.toMillis() >= 50, "raft.election-timeout-min must be at least 50ms");
    require(
        electionTimeoutMin.compareTo(electionTimeoutMax) < 0,
        "raft.election-timeout-max must be longer than raft.election-timeout-min");
    require(stepDownAfter.toMillis() > 0, "raft.step-down-after must be at least 1ms");
    require(segmentBytes >= 1 << 20, "raft.segment-bytes must be at least 1048576");
    require(snapshotEntries > 0, "raft.snapshot-entries must be at least 1");
    require(preserveEntries >= 0, "raft.preserve-entries must not be negative");
    // Ratis preallocates up to 1 MiB for a new segment file of the Raft log. maxLogBytes must be
    // larger than that, or a single empty segment would already reach the limit.
    require(maxLogBytes >= 2 << 20, "raft.max-log-bytes must be at least 2097152");
  }
}
