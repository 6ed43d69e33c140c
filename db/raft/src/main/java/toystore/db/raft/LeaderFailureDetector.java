package toystore.db.raft;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Member;
import toystore.db.log.threads.Daemons;
import toystore.db.raft.transport.RaftConnection;

/**
 * Detects at once that the leader's process has ended. The detector keeps a TCP connection open to
 * the leader's port. If this connection ends and the port then refuses a new connection, the
 * process has ended. The detector cannot see a failure of the leader's host or of the network: only
 * the election timeout reveals those failures.
 */
final class LeaderFailureDetector implements AutoCloseable {
  private static final int CONNECT_MS = 1_000;
  private static final long MIN_PAUSE_MS = 5;
  private static final long MAX_PAUSE_MS = 160;

  private final Consumer<Member> onProcessEnd;
  private @Nullable Watch watch;
  private boolean closed;

  /**
   * Creates a detector that watches no member.
   *
   * @param onProcessEnd called with a leader whose process has ended; may block
   */
  LeaderFailureDetector(Consumer<Member> onProcessEnd) {
    this.onProcessEnd = onProcessEnd;
  }

  /**
   * Starts watching this leader, and stops watching the previous leader. If {@code leader} is null,
   * watches no member. Does not block.
   */
  synchronized void watch(@Nullable Member leader) {
    if (watch != null) {
      if (Objects.equals(watch.leader, leader)) {
        return;
      }
      watch.end();
      watch = null;
    }
    if (leader != null && !closed) {
      watch = new Watch(leader);
      Daemons.virtual("watch-" + leader.name(), watch::run).start();
    }
  }

  /** Whether this object would notice at once if the process of the watched leader ended. */
  synchronized boolean isConnected() {
    return watch != null && watch.connected;
  }

  /** Number of attempts to connect to the watched leader. */
  synchronized int connectAttempts() {
    return watch == null ? 0 : watch.attempts.get();
  }

  @Override
  public synchronized void close() {
    closed = true;
    watch(null);
  }

  private final class Watch {
    private final Member leader;
    private volatile Socket socket = new Socket(Proxy.NO_PROXY);
    private volatile boolean connected;
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile boolean ended;

    private Watch(Member leader) {
      this.leader = leader;
    }

    private void run() throws InterruptedException {
      long pauseMs = 0;
      while (!ended) {
        // A process that is exiting may still accept one more connection, so the first attempt may
        // not be refused yet. Therefore retry quickly at first, and then back off.
        Thread.sleep(pauseMs);
        pauseMs = Math.clamp(2 * pauseMs, MIN_PAUSE_MS, MAX_PAUSE_MS);
        attempts.incrementAndGet();
        long startedAt = System.nanoTime();
        try (Socket connection = new Socket(Proxy.NO_PROXY)) {
          socket = connection;
          if (ended) {
            return;
          }
          connection.connect(new InetSocketAddress(leader.host(), leader.port()), CONNECT_MS);
          RaftConnection.enableKeepAlive(connection);
          connected = true;
          awaitEnd(connection.getInputStream());
        } catch (ConnectException _) {
          if (connected && !ended) {
            connected = false;
            onProcessEnd.accept(leader);
          }
        } catch (IOException _) {
          // The connection was reset or could not be opened. The next attempt shows whether the
          // process has ended.
        }
        if (System.nanoTime() - startedAt > TimeUnit.MILLISECONDS.toNanos(MAX_PAUSE_MS)) {
          pauseMs = 0;
        }
      }
    }

    /** Reads until the connection ends, and ignores what the peer sends. */
    private static void awaitEnd(InputStream in) throws IOException {
      byte[] ignored = new byte[256];
      int length = 0;
      while (length >= 0) {
        length = in.read(ignored);
      }
    }

    private void end() {
      ended = true;
      try {
        socket.close();
      } catch (IOException e) {
        System.getLogger(LeaderFailureDetector.class.getName())
            .log(System.Logger.Level.DEBUG, "a connection did not close cleanly", e);
      }
    }
  }
}
