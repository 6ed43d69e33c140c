package toystore.lab.load;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.runtime.call.HttpConnection;
import toystore.runtime.call.NodeAddress;
import toystore.runtime.call.SilentNodePolicy;

/**
 * One client of a benchmark. The client uses one connection at a time.
 *
 * <p>It sends prepared bytes on a blocking socket, because the JDK's HTTP client would take too
 * much CPU time away from the store that is being measured.
 */
final class BenchClient {
  private static final int CONNECT_MS = 1_000;
  private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The longest time that a client sleeps before it checks again whether the benchmark was stopped
   * early.
   */
  private static final long LONGEST_SLEEP_NANOS = 100_000_000;

  /**
   * The longest pause during which a client keeps its connection. It disconnects before a longer
   * pause, because front ends close idle connections.
   */
  private static final long LONGEST_IDLE_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final int index;
  private final URI frontEnd;
  private final List<BenchRequest.Iteration> requests;
  private final Duration timeout;
  private final BenchMeasurements measurements;

  private @Nullable HttpConnection connection;

  /**
   * Determines when the clients send their requests. Times are values of {@link System#nanoTime}.
   *
   * @param rate the number of requests that all clients together send each second, or null if each
   *     client sends its next request when the response to its last request has arrived
   * @param endsEarly whether the clients must end before the planned time
   */
  record Schedule(
      long beginNanos,
      long endNanos,
      int clients,
      @Nullable Double rate,
      BooleanSupplier endsEarly) {
    boolean isOver(long nanos) {
      return nanos - endNanos >= 0 || endsEarly.getAsBoolean();
    }

    /**
     * Returns the time at which a client must send its request with the given sequence number. The
     * clients send in round-robin order at even intervals, which avoids bursts.
     */
    private long due(long iteration, int client) {
      return rate == null
          ? System.nanoTime()
          : beginNanos + (long) ((iteration * clients + client) * (1e9 / rate));
    }
  }

  /**
   * Creates a client that is not yet connected.
   *
   * @param index the number of this client, from 0
   * @param requests the requests that the client sends one after the other, in an endless cycle
   * @param timeout the time limit of one request
   */
  BenchClient(
      int index,
      URI frontEnd,
      List<BenchRequest.Iteration> requests,
      Duration timeout,
      BenchMeasurements measurements) {
    this.index = index;
    this.frontEnd = frontEnd;
    this.requests = List.copyOf(requests);
    this.timeout = timeout;
    this.measurements = measurements;
  }

  /** Connects before the measurement begins. */
  void prepare() {
    try {
      var _ = connect();
    } catch (IOException _) {
      // Ignore the failure. The first request tries to connect again, and is recorded as unanswered
      // if that fails too.
    }
  }

  /** Sends requests until the schedule is over, and then disconnects. */
  void run(Schedule schedule) {
    try {
      for (long iteration = 0; ; iteration++) {
        long due = schedule.due(iteration, index);
        if (schedule.isOver(due)) {
          return;
        }
        if (due - System.nanoTime() > LONGEST_IDLE_NANOS) {
          disconnect();
        }
        sleepUntil(due, schedule.endsEarly);
        long sent = System.nanoTime();
        if (schedule.isOver(sent)) {
          return;
        }
        String answer = send(requests.get((int) ((iteration + index) % requests.size())));
        long now = System.nanoTime();
        measurements.record(answer, now - (schedule.rate == null ? sent : due), now - sent);
      }
    } finally {
      disconnect();
    }
  }

  private static void sleepUntil(long nanoTime, BooleanSupplier endsEarly) {
    long left = nanoTime - System.nanoTime();
    while (left > 0 && !endsEarly.getAsBoolean()) {
      LockSupport.parkNanos(Math.min(left, LONGEST_SLEEP_NANOS));
      left = nanoTime - System.nanoTime();
    }
  }

  /** Sends a request and returns the status of the response, or "no answer". */
  private String send(BenchRequest.Iteration iteration) {
    try {
      return Integer.toString(iteration.take(this::exchange));
    } catch (IOException _) {
      disconnect();
      LockSupport.parkNanos(RECONNECT_NANOS);
      return "no answer";
    }
  }

  private NodeReply exchange(byte[] request) throws IOException {
    HttpConnection open = connect();
    NodeReply reply = open.exchange(request, Deadline.in(timeout), SilentNodePolicy.NONE);
    if (!open.reusable()) {
      disconnect();
    }
    return reply;
  }

  private HttpConnection connect() throws IOException {
    if (connection == null) {
      connection = new HttpConnection(NodeAddress.of(frontEnd.toString()), CONNECT_MS);
    }
    return connection;
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
  }
}
