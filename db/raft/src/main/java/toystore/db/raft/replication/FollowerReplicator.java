package toystore.db.raft.replication;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Member;
import toystore.db.raft.transport.RaftClient;
import toystore.db.raft.transport.RaftConnection;

/**
 * Replicates a leader's log to one follower during one term. One thread keeps a connection open and
 * sends entries. Another thread reads the responses. If the connection ends or a response is
 * overdue, the replicator opens a new connection. It then resends all entries that the follower has
 * not acknowledged. This is safe because AppendEntries is idempotent (Raft §5.3).
 */
public final class FollowerReplicator {
  private static final System.Logger LOG = System.getLogger(FollowerReplicator.class.getName());
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final ReplicationSource source;
  private final Member follower;
  private final RaftClient client;
  private final ReplicationSender sender;
  private final Thread thread;

  /**
   * Creates a replicator that has not started.
   *
   * @param nextIndex index of the first entry to send
   */
  public FollowerReplicator(
      ReplicationSource source,
      Member follower,
      RaftClient client,
      long heartbeatNanos,
      long nextIndex) {
    this.source = source;
    this.follower = follower;
    this.client = client;
    this.thread =
        Thread.ofPlatform().daemon().name("raft-to-" + follower.name()).unstarted(this::run);
    this.sender =
        new ReplicationSender(
            source, follower.name(), heartbeatNanos, nextIndex, () -> LockSupport.unpark(thread));
  }

  public void start() {
    thread.start();
  }

  public String follower() {
    return follower.name();
  }

  /**
   * Returns the round-trip time of the last request that the follower answered, or null if it has
   * not answered any request.
   */
  public @Nullable Long roundTripNanos() {
    return sender.roundTripNanos();
  }

  /** Stops at once, without waiting. May be called with any lock held. */
  public void stop() {
    sender.stop();
  }

  /**
   * Sends entries that were appended to the leader's log. Also sends a heartbeat if a linearizable
   * read needs the follower to confirm the leader. Does not block.
   */
  public void trySend() {
    sender.trySend();
  }

  /**
   * Closes the connection if a response is overdue. The leader must call this method periodically.
   */
  public void closeIfOverdue() {
    sender.closeIfOverdue(client::isOverdue);
  }

  private void run() {
    try {
      keepConnected();
    } catch (RuntimeException | Error e) {
      source.failed(e);
    }
  }

  private void keepConnected() {
    long pause = MIN_PAUSE_NANOS;
    while (!sender.isStopped()) {
      try (RaftConnection connection = client.connect(follower)) {
        sender.attach(connection);
        Thread.ofPlatform()
            .daemon()
            .name("raft-from-" + follower.name())
            .start(() -> receiveAll(connection));
        while (isInUse(connection)) {
          long pauseNanos = sender.sendAll();
          // Do not park if a send is requested. Another thread then wanted to send new entries
          // while this thread held the sender's lock, and has left them for this thread to send.
          //
          // Do not park either if the connection has ended. The thread that ends the connection
          // unparks this thread, but that wake-up can get lost: if this thread was waiting for a
          // lock in sendAll at that time, the wait has consumed it.
          if (!sender.isSendRequested() && isInUse(connection)) {
            LockSupport.parkNanos(pauseNanos);
          }
        }
        if (sender.isAccepted()) {
          pause = MIN_PAUSE_NANOS;
        }
      } catch (IOException e) {
        LOG.log(Level.DEBUG, follower.name() + " cannot be reached", e);
      } catch (OutOfMemoryError e) {
        LOG.log(
            Level.WARNING,
            "cannot start a thread that reads the responses of " + follower.name(),
            e);
      } finally {
        sender.detach();
      }
      if (!sender.isStopped()) {
        LockSupport.parkNanos(pause);
        pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
      }
    }
  }

  private boolean isInUse(RaftConnection connection) {
    return !sender.isStopped() && sender.isAttached(connection);
  }

  private void receiveAll(RaftConnection connection) {
    try {
      while (isInUse(connection)) {
        sender.handleFrame(connection, connection.receive());
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "the connection to " + follower.name() + " has ended", e);
    } catch (RuntimeException | Error e) {
      source.failed(e);
    } finally {
      sender.drop(connection);
    }
  }
}
