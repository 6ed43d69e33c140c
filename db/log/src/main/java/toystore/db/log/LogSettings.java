package toystore.db.log;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import toystore.db.log.patience.Patience;
import toystore.db.log.tls.ProcessCertificate;

/**
 * Settings of a replicated log.
 *
 * @param electionTimeoutMin the shortest election timeout (Raft §5.2)
 * @param electionTimeoutMax the longest election timeout; a leader steps down if it has not heard
 *     from a majority for this time
 * @param firstElectionTimeout how long a member that has just started waits for a leader before it
 *     starts an election
 * @param caughtUpFor how long the preferred leader (the member with the highest id) must have kept
 *     up with the log before the current leader transfers leadership to it
 * @param stepDownAfter a time with two uses: a leader steps down if its process was paused for
 *     longer than this time, and a leader that has stepped down waits this long before it may start
 *     an election
 * @param segmentBytes the size at which the log begins a new segment file, in bytes
 * @param snapshotEntries the number of entries that a member applies between two attempts to delete
 *     old log entries. The log deletes only entries whose changes the state machine has made
 *     durable
 * @param preserveEntries how many of the newest deletable entries the log keeps, so that the leader
 *     can send them to members that are slightly behind
 * @param maxBytes the size limit of the log. The log deletes a segment as soon as the newer
 *     segments together reach this size and the member has applied the segment's entries. This
 *     limit takes priority over {@code preserveEntries}. Each entry counts as at least {@link
 *     LogRetention#MIN_ENTRY_BYTES}
 * @param certificate the certificate of this member, with which it encrypts its connections to the
 *     other members; null for members on one computer, which need no encryption
 * @param patience computes the extra time that is added to the timeouts while this member or the
 *     other members are slow
 */
public record LogSettings(
    Duration electionTimeoutMin,
    Duration electionTimeoutMax,
    Duration firstElectionTimeout,
    Duration caughtUpFor,
    Duration stepDownAfter,
    int segmentBytes,
    int snapshotEntries,
    int preserveEntries,
    long maxBytes,
    @Nullable ProcessCertificate certificate,
    Patience patience) {
  /**
   * Creates settings with a size limit of 32 MiB, no encryption, and timeouts that are never
   * extended.
   */
  public LogSettings(
      Duration electionTimeoutMin,
      Duration electionTimeoutMax,
      Duration firstElectionTimeout,
      Duration caughtUpFor,
      Duration stepDownAfter,
      int segmentBytes,
      int snapshotEntries,
      int preserveEntries) {
    this(
        electionTimeoutMin,
        electionTimeoutMax,
        firstElectionTimeout,
        caughtUpFor,
        stepDownAfter,
        segmentBytes,
        snapshotEntries,
        preserveEntries,
        32 << 20,
        null,
        Patience.none());
  }
}
