package toystore.replica;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import toystore.db.log.threads.PeriodicTask;
import toystore.runtime.cluster.MemberGroup;

/**
 * Detects that this member has no leader and belongs to a different history than another member,
 * for example because it has missed a restore. The Raft engines keep such a member out of the
 * group. Without this check, it would still answer reads from its own rows, which may not exist in
 * the store's current history.
 */
final class OtherHistoryMonitor implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(OtherHistoryMonitor.class.getName());

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Supplier<MemberGroup> own;
  private final BooleanSupplier hasLeader;
  private final Supplier<Collection<MemberGroup>> others;
  private final PeriodicTask timer = PeriodicTask.interruptible("history");

  private volatile boolean sawOtherHistory;

  OtherHistoryMonitor(
      Supplier<MemberGroup> own,
      BooleanSupplier hasLeader,
      Supplier<Collection<MemberGroup>> others) {
    this.own = own;
    this.hasLeader = hasLeader;
    this.others = others;
  }

  void start() {
    timer.start(Thread.ofPlatform(), INTERVAL, this::check);
  }

  /**
   * Returns whether this member has found a member with a different history since it last had a
   * leader.
   */
  boolean hasSeenOtherHistory() {
    return sawOtherHistory;
  }

  void check() {
    if (hasLeader.getAsBoolean()) {
      sawOtherHistory = false;
    } else if (!sawOtherHistory) {
      List<String> differing =
          others.get().stream()
              .filter(one -> !one.isCompatibleWith(own.get()))
              .map(MemberGroup::node)
              .toList();
      if (!differing.isEmpty()) {
        sawOtherHistory = true;
        LOG.log(
            Level.WARNING,
            "this replica has no leader, and another history than {0}; see ''toyctl status''",
            String.join(" and ", differing));
      }
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
