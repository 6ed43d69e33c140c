package toystore.db.raft.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.transport.RaftConnection;
import toystore.db.raft.transport.RaftConnection.Frame;
import toystore.db.raft.transport.RaftConnection.Kind;
import toystore.db.raft.transport.RaftMessageCodec;

/**
 * Sends entries and heartbeats to one follower over its current connection, and handles the
 * responses. Several threads may send; a lock serializes them.
 *
 * <p>A thread that has appended an entry to the leader's log also sends the entry, provided that
 * sending cannot block. Bytes are <i>in flight</i> from when they are sent until their response
 * arrives. Sending cannot block if all bytes in flight fit into the send buffer of the socket. So
 * the appending thread sends only while the bytes in flight are below a limit. The thread of the
 * {@link FollowerReplicator}, called the replicator thread, sends all other entries.
 *
 * <p>The leader starts a <i>read round</i> when a linearizable read needs the followers to confirm
 * its leadership (see {@code ReadRounds}). Each follower must then get a new request, which may be
 * a heartbeat.
 */
final class ReplicationSender {
  private static final System.Logger LOG = System.getLogger(ReplicationSender.class.getName());

  /** The limit on the bytes in flight that applies when the sending thread must not block. */
  private static final int NON_BLOCKING_BYTES = 64 << 10;

  /** The maximum size of all entries in one request, in bytes. A single entry may be larger. */
  private static final int MAX_REQUEST_BYTES = 1 << 20;

  private final ReplicationSource source;
  private final String follower;
  private final long heartbeatNanos;
  private final Runnable wakeThread;

  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicBoolean sendRequested = new AtomicBoolean();
  private final ReplicationPipeline pipeline;
  private long lastSent;
  private volatile @Nullable RaftConnection connection;
  private volatile long lastReceived;
  private volatile boolean stopped;
  private volatile @Nullable Long roundTripNanos;

  /**
   * Creates a sender without a connection.
   *
   * @param nextIndex index of the first entry to send
   * @param wakeThread wakes the replicator thread, which then calls {@link #sendAll}
   */
  ReplicationSender(
      ReplicationSource source,
      String follower,
      long heartbeatNanos,
      long nextIndex,
      Runnable wakeThread) {
    this.source = source;
    this.follower = follower;
    this.heartbeatNanos = heartbeatNanos;
    this.pipeline = new ReplicationPipeline(nextIndex);
    this.wakeThread = wakeThread;
  }

  /** Stops sending and closes the connection. Does not block. */
  void stop() {
    stopped = true;
    close(connection);
    wakeThread.run();
  }

  private static void close(@Nullable RaftConnection connection) {
    if (connection != null) {
      connection.close();
    }
  }

  boolean isStopped() {
    return stopped;
  }

  /** Uses this connection from now on, and first sends the entries that are not acknowledged. */
  void attach(RaftConnection newConnection) {
    lock.lock();
    try {
      long now = System.nanoTime();
      pipeline.restart(now);
      lastReceived = now;
      lastSent = now - heartbeatNanos;
      connection = newConnection;
      if (stopped) {
        close(newConnection);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the round-trip time of the last request that the follower answered, or null if it has
   * not answered any request.
   */
  @Nullable Long roundTripNanos() {
    return roundTripNanos;
  }

  boolean isAttached(RaftConnection candidate) {
    return connection == candidate;
  }

  /**
   * Returns whether the follower has accepted a request on the latest connection, and has not
   * rejected a request since.
   */
  boolean isAccepted() {
    lock.lock();
    try {
      return !pipeline.isProbing();
    } finally {
      lock.unlock();
    }
  }

  /** Closes this connection if it is the current one. */
  void drop(RaftConnection ended) {
    lock.lock();
    try {
      if (connection == ended) {
        dropConnection();
      }
    } finally {
      lock.unlock();
    }
  }

  private void dropConnection() {
    close(connection);
    connection = null;
    wakeThread.run();
  }

  /** Called when the replicator thread stops using its connection. */
  void detach() {
    connection = null;
  }

  /**
   * Sends new entries, and a heartbeat if a read round requires one, as long as sending cannot
   * block. The replicator thread sends the remaining entries. If the heartbeat cannot be sent yet,
   * the thread that handles the next response sends it.
   */
  void trySend() {
    sendRequested.set(true);
    while (sendRequested.get() && !stopped && lock.tryLock()) {
      try {
        sendRequested.set(false);
        if (!sendEntries(false)) {
          wakeThread.run();
        }
        if (isReadRoundDue()) {
          send(0);
        }
      } catch (UncheckedIOException e) {
        LOG.log(Level.DEBUG, "this member has failed", e);
        return;
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Returns whether a call to {@link #trySend} could not take the lock, so that the replicator
   * thread must send that caller's entries.
   */
  boolean isSendRequested() {
    return sendRequested.get();
  }

  /**
   * Sends all entries, and also a heartbeat if one is due. May block.
   *
   * @return nanoseconds after which this method must be called again
   */
  long sendAll() {
    lock.lock();
    try {
      sendRequested.set(false);
      var _ = sendEntries(true);
      long now = System.nanoTime();
      if (isReadRoundDue() || now - lastSent >= heartbeatNanos) {
        if (pipeline.maySendHeartbeat()) {
          send(0);
        }
        lastSent = now;
      }
      long untilHeartbeat = lastSent + heartbeatNanos - now;
      return source.lastIndex() >= pipeline.nextIndex() && pipeline.pausedUntil() > now
          ? Math.min(untilHeartbeat, pipeline.pausedUntil() - now)
          : untilHeartbeat;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns whether a heartbeat is due because a read round has started since the last request.
   *
   * <p>No such heartbeat is due while a request is in flight. It is delayed until the response
   * arrives, so that one heartbeat serves all reads that start in the meantime.
   *
   * <p>No such heartbeat is due either while the follower needs entries that the leader has
   * deleted. Each heartbeat to that follower is an {@code InstallState} request, which can make it
   * start another attempt to fetch the leader's data. So it gets only the regular heartbeats.
   */
  private boolean isReadRoundDue() {
    return connection != null
        && source.readRound() > pipeline.readRound()
        && pipeline.isEmpty()
        && !pipeline.isPaused();
  }

  /**
   * Sends entries until none is left or the maximum number of requests is in flight.
   *
   * @param mayBlock whether the calling thread may wait for the follower
   * @return false if entries remain that this thread cannot send without blocking
   */
  private boolean sendEntries(boolean mayBlock) {
    while (connection != null
        && source.lastIndex() >= pipeline.nextIndex()
        && pipeline.maySendEntries()) {
      // If requests are in flight, a response can arrive at any time. The thread that handles the
      // response then needs the lock that the current thread holds, so the current thread must not
      // block.
      boolean unlimited = mayBlock && pipeline.isEmpty();
      int maxBytes = unlimited ? MAX_REQUEST_BYTES : NON_BLOCKING_BYTES - pipeline.inFlightBytes();
      if (!unlimited && source.isLarger(pipeline.nextIndex(), maxBytes)) {
        return mayBlock;
      }
      if (!send(maxBytes)) {
        return true;
      }
    }
    return true;
  }

  /** Sends one request. Returns false if there is no request or no usable connection. */
  private boolean send(int maxBytes) {
    RaftConnection current = connection;
    ReplicationSource.Request request = source.nextRequest(pipeline.nextIndex(), maxBytes);
    if (current == null || request == null) {
      return false;
    }
    try {
      long now = System.nanoTime();
      pipeline.sent(request, now);
      lastSent = now;
      current.send(request.kind(), request.message());
      return true;
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "the connection to " + follower + " has failed", e);
      dropConnection();
      return false;
    }
  }

  /** Handles a frame from the follower; only one thread per connection calls this. */
  void handleFrame(RaftConnection from, Frame frame) throws IOException {
    lastReceived = System.nanoTime();
    if (frame.kind() == Kind.BUSY) {
      source.followerBusy(follower);
    } else {
      AppendEntriesResponse response = RaftMessageCodec.decodeAppendEntriesResponse(frame.body());
      handleResponse(from, response, frame.kind());
      source.applyCommitted();
      trySend();
    }
  }

  private void handleResponse(RaftConnection from, AppendEntriesResponse response, Kind kind)
      throws IOException {
    lock.lock();
    try {
      if (connection != from) {
        return;
      }
      ReplicationPipeline.InFlight request = pipeline.removeOldest();
      roundTripNanos = lastReceived - request.sentAt();
      if (!request.allows(response)
          || !source.handleResponse(follower, response, request.readRound())) {
        throw new IOException(follower + " has sent an impossible response: " + response);
      }
      if (response.success()) {
        pipeline.succeeded(response);
      } else if (pipeline.rejected(response, source.lastIndex())
          && kind == Kind.INSTALL_STATE
          && response.matchIndex() <= request.prevIndex()) {
        // The follower needs entries that the leader has deleted. It is fetching the leader's data
        // instead, or will retry a failed attempt. So send no entries for one heartbeat interval.
        pipeline.pauseUntil(System.nanoTime() + heartbeatNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Closes the connection if a response is overdue. Takes no lock and does not block, so it works
   * even while another thread is blocked in a write to the connection.
   */
  void closeIfOverdue(LongPredicate isOverdue) {
    long oldestSent = pipeline.oldestSent();
    long now = System.nanoTime();
    if (oldestSent != ReplicationPipeline.NONE
        && isOverdue.test(Math.min(now - oldestSent, now - lastReceived))) {
      LOG.log(Level.DEBUG, "a response of {0} is overdue", follower);
      close(connection);
    }
  }
}
