package toystore.db.raft.replication;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import toystore.db.raft.core.AppendEntriesResponse;

/**
 * The progress of replication to one follower: which entry to send next, and which requests are in
 * flight. A request is in flight until its response arrives. Times are in nanoseconds.
 *
 * <p>A <i>read round</i> is a number that the leader increments when a linearizable read needs the
 * followers to confirm its leadership (see {@code ReadRounds}). A response confirms the round that
 * was the latest when its request was built.
 *
 * <p>Not thread-safe, except for {@link #oldestSent}.
 */
final class ReplicationPipeline {
  static final long NONE = Long.MIN_VALUE;

  /** The number of requests in flight at which the leader stops sending further entries. */
  private static final int WINDOW = 8;

  /**
   * A request in flight.
   *
   * @param prevIndex the index before the first entry of the request
   * @param lastIndex the index of the last entry of the request, or {@code prevIndex} if the
   *     request contains no entries
   * @param readRound the latest read round when the request was built
   */
  record InFlight(long prevIndex, long lastIndex, int bytes, long sentAt, long readRound) {
    /**
     * Returns whether this response is possible for this request. A follower cannot acknowledge an
     * index beyond the request's last entry.
     */
    boolean allows(AppendEntriesResponse response) {
      return !response.success() || response.matchIndex() <= lastIndex;
    }
  }

  private final Deque<InFlight> inFlight = new ArrayDeque<>();
  private int inFlightBytes;
  private long nextIndex;
  private long matchIndex = -1;

  /**
   * True while the leader is searching for the index up to which the follower's log matches its
   * own: after a new connection or a rejection, until the follower accepts a request. While it is
   * true, entries are sent only if no request is in flight.
   */
  private boolean probing;

  /**
   * The number of requests that were already in flight when a rejection arrived, and are still
   * unanswered. The follower rejects these requests too, so their rejections are ignored.
   */
  private int rejectionsToIgnore;

  private long pausedUntil;
  private long readRound = NONE;
  private volatile long oldestSent = NONE;

  /**
   * Creates the pipeline of a new leader.
   *
   * @param nextIndex index of the first entry to send
   */
  ReplicationPipeline(long nextIndex) {
    this.nextIndex = nextIndex;
  }

  /** Starts again over a new connection, with the first entry that is not acknowledged. */
  void restart(long now) {
    inFlight.clear();
    inFlightBytes = 0;
    oldestSent = NONE;
    rejectionsToIgnore = 0;
    pausedUntil = now;
    readRound = NONE;
    probing = true;
    if (matchIndex >= 0) {
      nextIndex = matchIndex + 1;
    }
  }

  long nextIndex() {
    return nextIndex;
  }

  boolean isEmpty() {
    return inFlight.isEmpty();
  }

  int inFlightBytes() {
    return inFlightBytes;
  }

  boolean maySendEntries() {
    return inFlight.size() < (probing ? 1 : WINDOW) && !isPaused();
  }

  boolean isProbing() {
    return probing;
  }

  boolean isPaused() {
    return System.nanoTime() - pausedUntil < 0;
  }

  /**
   * Returns whether a heartbeat may be sent. This limits the number of heartbeats that pile up for
   * a follower that does not respond.
   */
  boolean maySendHeartbeat() {
    return inFlight.size() < 2 * WINDOW;
  }

  /** The time before which no entries may be sent. */
  long pausedUntil() {
    return pausedUntil;
  }

  /**
   * The time at which the oldest request in flight was sent, or {@link #NONE} if there is none. Any
   * thread may call this method.
   */
  long oldestSent() {
    return oldestSent;
  }

  /** Returns the read round that was the latest when the most recent request was built. */
  long readRound() {
    return readRound;
  }

  void sent(ReplicationSource.Request request, long now) {
    if (inFlight.isEmpty()) {
      oldestSent = now;
    }
    int bytes = request.message().length;
    readRound = request.readRound();
    inFlight.add(new InFlight(nextIndex - 1, request.nextIndex() - 1, bytes, now, readRound));
    inFlightBytes += bytes;
    nextIndex = request.nextIndex();
  }

  /**
   * Removes the oldest request in flight, because a response has arrived.
   *
   * @throws IOException if no request is in flight
   */
  InFlight removeOldest() throws IOException {
    InFlight request = inFlight.poll();
    if (request == null) {
      throw new IOException("a response without a request");
    }
    inFlightBytes -= request.bytes();
    InFlight oldest = inFlight.peek();
    oldestSent = oldest == null ? NONE : oldest.sentAt();
    return request;
  }

  void succeeded(AppendEntriesResponse response) {
    probing = false;
    matchIndex = Math.max(matchIndex, response.matchIndex());
    nextIndex = Math.max(nextIndex, matchIndex + 1);
  }

  /**
   * Handles a rejection: the next entry to send is the one after the last index at which the logs
   * may still agree.
   *
   * @param lastIndex index of the last entry in the leader's log
   * @return false if this response was ignored: after a rejection, the follower also rejects the
   *     requests that were already in flight
   */
  boolean rejected(AppendEntriesResponse response, long lastIndex) {
    if (rejectionsToIgnore > 0) {
      rejectionsToIgnore--;
      return false;
    }
    rejectionsToIgnore = inFlight.size();
    probing = true;
    matchIndex = Math.min(matchIndex, response.matchIndex());
    nextIndex = Math.min(response.matchIndex(), lastIndex) + 1;
    return true;
  }

  /** Makes {@link #maySendEntries} return false until this time. */
  void pauseUntil(long time) {
    pausedUntil = time;
  }
}
