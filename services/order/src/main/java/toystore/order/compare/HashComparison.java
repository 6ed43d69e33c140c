package toystore.order.compare;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.threads.PeriodicTask;
import toystore.internal.call.OrderCalls;
import toystore.internal.codec.RunningHash;
import toystore.internal.http.ApiException;
import toystore.internal.message.OrderHead;
import toystore.internal.message.ReplicaHashes;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.node.Node;
import toystore.node.http.NodeRoutes;
import toystore.node.metrics.Meters;
import toystore.order.compare.HashVote.Position;
import toystore.order.log.OrderLog;
import toystore.replica.PeerReader;
import toystore.replica.Replica;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.Role;
import toystore.settings.Topology;

/**
 * Detects whether this replica's orders or journal differ from those of the majority. It serves
 * this replica's running hashes to the other replicas, and periodically compares the hashes with a
 * {@link HashVote}. A running hash covers a row and all rows before it.
 */
public final class HashComparison implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(HashComparison.class.getName());

  /**
   * The delay before the first comparison. A replica whose data differ from the majority's declines
   * to lead, but it forgets the difference when it restarts. The delay is short so that the replica
   * detects the difference again before the current leader tries to transfer the leadership to it.
   */
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final Node node;
  private final Replica<OrderLog> replica;
  private final PeerReader peers;
  private final PeriodicTask timer = PeriodicTask.named("hash-comparison");

  private HashComparison(Node node, Replica<OrderLog> replica, PeerReader peers) {
    this.node = node;
    this.replica = replica;
    this.peers = peers;
  }

  public static HashComparison start(Node node, Replica<OrderLog> replica, PeerReader peers) {
    HashComparison comparison = new HashComparison(node, replica, peers);
    Meters.gauge(
        node.metrics(),
        "toystore.orders.diverged",
        "1 if this replica has other orders or journal records than the majority, otherwise 0.",
        () -> replica.differs() ? 1 : 0);
    HashVote vote = new HashVote(node.name(), comparison::hashes);
    comparison.timer.start(
        Thread.ofVirtual(), FIRST_DELAY, () -> INTERVAL, () -> comparison.compare(vote));
    return comparison;
  }

  public NodeRoutes addTo(NodeRoutes routes) {
    return routes.serve(
        OrderCalls.HASHES,
        at -> {
          ReplicaHashes hashes =
              own(at.orders() < 0 ? null : new Position(at.orders(), at.records()));
          if (hashes == null) {
            throw new ApiException(404, "this replica lacks these rows, or has archived them");
          }
          return hashes;
        });
  }

  private @Nullable ReplicaHashes own(@Nullable Position wanted) {
    OrderLog log = replica.state();
    record Applied(long index, Position position) {}
    Applied applied =
        log.betweenEntries(() ->
            new Applied(
                log.applied().index(), new Position(log.head().orders(), log.journal().count())));
    Position at = wanted == null ? applied.position : wanted;
    LoggedOrder order = at.orders() == 0 ? null : log.lookup().byNumber(at.orders() - 1);
    JournalRecord record = at.records() == 0 ? null : log.journal().record(at.records() - 1);
    if ((order == null && at.orders() != 0) || (record == null && at.records() != 0)) {
      return null;
    }
    // Report the applied index only if the rows are exactly the result of the entries up to that
    // index. During a catch-up from another replica, this replica also has rows of later entries.
    boolean exact =
        wanted == null
            && (order == null || order.logIndex() <= applied.index)
            && (record == null || record.stamp().logIndex() <= applied.index);
    OrderHead head =
        new OrderHead(
            exact ? applied.index : ReplicaHashes.NO_INDEX,
            at.orders(),
            order == null ? RunningHash.START : order.hash(),
            at.records(),
            record == null ? RunningHash.START : record.hash());
    return new ReplicaHashes(ReleaseCheck.RELEASE, replica.groupId(), head, replica.differs());
  }

  private @Nullable ReplicaHashes hashes(String member, @Nullable Position at) {
    if (member.equals(node.name())) {
      return timer.isClosed() ? null : own(at);
    }
    OrderCalls.HashPosition wanted =
        at == null
            ? OrderCalls.HashPosition.NOW
            : new OrderCalls.HashPosition(at.orders(), at.records());
    try {
      return peers.ask(member, OrderCalls.HASHES.with(wanted));
    } catch (IOException e) {
      LOG.log(Level.DEBUG, member + " tells no hashes", e);
      return null;
    }
  }

  private void compare(HashVote vote) {
    List<String> others =
        node.config().nodes(Role.ORDER).stream()
            .map(Topology.Node::name)
            .filter(name -> !name.equals(node.name()))
            .toList();
    boolean differs = vote.differsFrom(others);
    if (differs && !replica.differs()) {
      LOG.log(Level.ERROR, "{0} {1}; see ''toyctl status''", node.name(), ReplicaHashes.ALARM);
    } else if (!differs && replica.differs()) {
      LOG.log(Level.INFO, "no majority contradicts {0} any more", node.name());
    }
    replica.setDiffers(differs);
  }

  /**
   * Stops the comparisons. Does not interrupt a running comparison, because a thread must not be
   * interrupted while it reads the H2 file.
   */
  @Override
  public void close() {
    timer.close();
  }
}
