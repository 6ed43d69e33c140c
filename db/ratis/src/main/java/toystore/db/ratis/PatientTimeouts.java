package toystore.db.ratis;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.TimeDuration;
import toystore.db.log.patience.Patience;

/**
 * Lengthens the maximum election timeout while machines are slow, by the extra time that the
 * member's {@link Patience} computes. Ratis 3.3.1 itself reads its timeouts only at the start.
 *
 * <p>The maximum timeout determines when a leader steps down, and how long a candidate waits for
 * votes. The minimum timeout stays unchanged, because it determines how often heartbeats are sent.
 * The timeout of a follower is handled by {@link SilentLeaderTimer}.
 */
record PatientTimeouts(DivisionProperties usual, Patience patience) implements DivisionProperties {

  static void install(RaftServer.Division division) {
    Patience patience = RatisTransport.of(division).patience();
    RatisInternals.set(
        division, "divisionProperties", new PatientTimeouts(division.properties(), patience));
    // Stop the pause monitor of Ratis, which makes a leader step down after a JVM pause of a fixed
    // length. A leader that was paused for too long steps down anyway, because it has not heard
    // from a majority.
    ((JvmPauseMonitor) RatisInternals.field(division.getRaftServer(), "pauseMonitor")).stop();
  }

  /**
   * Lengthens a candidate's timeouts if a reply to its vote request took longer than the minimum
   * election timeout, for example because the voter's disk is slow. This method then also switches
   * off the special timeout that Ratis uses for the first election after a start, because that
   * timeout cannot be lengthened.
   *
   * <p>This method is not called for a request that has timed out, because that voter may be
   * unreachable rather than slow.
   */
  static void afterVote(RaftServer.Division candidate, long tookMs) {
    if (tookMs > candidate.properties().minRpcTimeoutMs()) {
      RatisTransport.of(candidate).patience().observeDelay(TimeUnit.MILLISECONDS.toNanos(tookMs));
      ((AtomicBoolean) RatisInternals.field(candidate, "firstElectionSinceStartup")).set(false);
    }
  }

  @Override
  public TimeDuration maxRpcTimeout() {
    return usual
        .maxRpcTimeout()
        .add(TimeUnit.NANOSECONDS.toMillis(patience.extraNanos()), TimeUnit.MILLISECONDS);
  }

  @Override
  public TimeDuration minRpcTimeout() {
    return usual.minRpcTimeout();
  }

  @Override
  public TimeDuration rpcSleepTime() {
    return usual.rpcSleepTime();
  }

  @Override
  public TimeDuration rpcSlownessTimeout() {
    return usual.rpcSlownessTimeout();
  }
}
