package toystore.db.ratis;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.apache.ratis.util.TimeDuration;
import toystore.db.log.patience.Patience;

/**
 * Adds a member's {@link Patience} to the longest election timeout, which Ratis 3.3.1 reads only at
 * the start. It decides when a leader steps down, and how long a candidate waits for votes. The
 * shortest timeout stays, because it sets the pace of heartbeats. {@link SilentLeaderTimer} decides
 * for followers.
 */
record PatientTimeouts(DivisionProperties usual, Patience patience) implements DivisionProperties {

  static void install(RaftServer.Division division) {
    Patience patience = RatisTransport.of(division).patience();
    RatisInternals.set(
        division, "divisionProperties", new PatientTimeouts(division.properties(), patience));
    // It would make a leader step down after a pause of a fixed length. A leader that was paused
    // for too long steps down anyway, because it has not heard from a majority.
    ((JvmPauseMonitor) RatisInternals.field(division.getRaftServer(), "pauseMonitor")).stop();
  }

  /**
   * Makes a candidate patient when a vote arrives late, for example because the voter's disk is
   * slow. Ratis then also stops using the first election timeout, which has no extra time. A vote
   * whose request has timed out never gets here, because its voter may be unreachable.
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
