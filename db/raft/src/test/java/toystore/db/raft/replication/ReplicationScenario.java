package toystore.db.raft.replication;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.transport.RaftClient;
import toystore.db.raft.transport.RaftConnection;
import toystore.db.raft.transport.RaftConnection.Kind;
import toystore.db.raft.transport.RaftMessageCodec;
import toystore.tests.support.simulation.RaceScenario;

/**
 * Threads append entries and start a read round while a {@link FollowerReplicator} connects to its
 * follower. One entry may be so large that only the replicator thread sends it, and the follower
 * may close the first connection. The follower must get the entries in order, and must acknowledge
 * each entry and the round without the help of a periodic heartbeat.
 */
public final class ReplicationScenario extends RaceScenario {
  private static final UUID GROUP = new UUID(0, 1);
  private static final Member LEADER = new Member("leader", 1, "127.0.0.1", 1);
  private static final Member FOLLOWER = new Member("follower", 2, "127.0.0.1", 2);
  private static final List<Member> MEMBERS = List.of(LEADER, FOLLOWER);
  private static final int LARGE_BYTES = 100_000;

  /** The number of the request at which the follower closes the connection, or 0 for none. */
  private int breakAt;

  private int requests;
  private long followerLastIndex = -1;

  @Override
  protected void run(Random random) throws IOException, InterruptedException {
    breakAt = random.nextBoolean() ? 0 : 1 + random.nextInt(2);
    Leader leader = new Leader(random.nextInt(4));
    boolean reads = random.nextBoolean();
    try (ServerSocket listener = new ServerSocket();
        RaftClient client =
            new RaftClient(
                new LogGroup(GROUP, LEADER, MEMBERS),
                1_000,
                Patience.none(),
                () -> MemberHistory.of(MEMBERS),
                null)) {
      listener.bind(new InetSocketAddress(FOLLOWER.port()), 1);
      start("follower", () -> follow(listener));
      FollowerReplicator replicator =
          new FollowerReplicator(leader, FOLLOWER, client, Duration.ofMinutes(10).toNanos(), 0);
      replicator.start();
      race(
          () -> leader.append(replicator),
          () -> {
            leader.append(replicator);
            if (reads) {
              leader.read(replicator);
            } else {
              leader.append(replicator);
            }
          });
      replicator.stop();
    }
  }

  private void follow(ServerSocket listener) {
    while (!listener.isClosed()) {
      try (Socket socket = listener.accept();
          RaftConnection connection =
              RaftConnection.accept(socket, new LogGroup(GROUP, FOLLOWER, MEMBERS))) {
        respondToAll(connection);
      } catch (IOException e) {
        // The scenario has stopped the replicator or has closed the listener.
      }
    }
  }

  private void respondToAll(RaftConnection connection) throws IOException {
    boolean probing = true;
    long received = -1;
    while (true) {
      ByteBuffer request = ByteBuffer.wrap(connection.receive().body());
      if (++requests == breakAt) {
        return;
      }
      long previous = request.getLong();
      check(probing || previous == received, "a connection has left out or repeated an entry");
      boolean success = previous <= followerLastIndex;
      if (success) {
        probing = false;
        received = request.getLong();
        followerLastIndex = Math.max(followerLastIndex, received);
      }
      var response = new AppendEntriesResponse(1, success, success ? received : followerLastIndex);
      connection.send(Kind.APPEND_ENTRIES, RaftMessageCodec.encode(response));
    }
  }

  /** A leader whose requests contain only two indexes. Its monitor is the lock of the member. */
  private static final class Leader implements ReplicationSource {
    private final long largeIndex;
    private volatile long lastIndex = -1;
    private volatile long round;
    private long matchIndex = -1;
    private long confirmedRound;
    private CountDownLatch applied = new CountDownLatch(1);

    private Leader(long largeIndex) {
      this.largeIndex = largeIndex;
    }

    private void append(FollowerReplicator replicator) throws InterruptedException {
      long index;
      synchronized (this) {
        index = lastIndex + 1;
        lastIndex = index;
      }
      replicator.trySend();
      await(() -> matchIndex >= index);
    }

    private void read(FollowerReplicator replicator) throws InterruptedException {
      round = 1;
      replicator.trySend();
      await(() -> confirmedRound == 1);
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
      while (true) {
        CountDownLatch next;
        synchronized (this) {
          if (condition.getAsBoolean()) {
            return;
          }
          next = applied;
        }
        next.await();
      }
    }

    @Override
    public synchronized Request nextRequest(long nextIndex, int maxBytes) {
      long last = maxBytes > 0 ? Math.min(nextIndex, lastIndex) : nextIndex - 1;
      byte[] message = ByteBuffer.allocate(16).putLong(nextIndex - 1).putLong(last).array();
      return new Request(Kind.APPEND_ENTRIES, message, last + 1, round);
    }

    @Override
    public synchronized boolean handleResponse(
        String follower, AppendEntriesResponse response, long readRound) {
      if (response.success()) {
        matchIndex = Math.max(matchIndex, response.matchIndex());
      }
      confirmedRound = Math.max(confirmedRound, readRound);
      return true;
    }

    @Override
    public synchronized void applyCommitted() {
      applied.countDown();
      applied = new CountDownLatch(1);
    }

    @Override
    public synchronized boolean isLarger(long index, int bytes) {
      return index == largeIndex && bytes < LARGE_BYTES;
    }

    @Override
    public long readRound() {
      return round;
    }

    @Override
    public long lastIndex() {
      return lastIndex;
    }

    @Override
    public void followerBusy(String follower) {}

    @Override
    public void failed(Throwable cause) {
      throw new AssertionError("replication has failed: " + cause, cause);
    }
  }
}
