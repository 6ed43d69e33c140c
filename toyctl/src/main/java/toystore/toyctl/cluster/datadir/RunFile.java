package toystore.toyctl.cluster.datadir;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;
import toystore.internal.codec.Json;

/**
 * The content of {@code run/NODE.json}, which describes the process of a node on this host.
 *
 * @param startedAt when the process began, in milliseconds since 1970, as the operating system
 *     reports it
 * @param startTicks when the process began, in clock ticks since the boot of the machine, or {@link
 *     #UNKNOWN}; this number distinguishes the process from a later process with the same pid, even
 *     after a change of the machine's clock
 * @param logStart the offset in the node's log file at which the output of this process begins
 * @param desired whether the user wants the node to run
 * @param restarts the number of times that the supervisor has restarted the node since a user
 *     started the node
 */
public record RunFile(
    String node,
    long pid,
    long startedAt,
    long startTicks,
    String url,
    long logStart,
    @JsonProperty("wish") DesiredState desired,
    int restarts) {
  /**
   * Whether the user wants a node to run. The names of the constants are part of the file format.
   */
  public enum DesiredState {
    /**
     * The node should run. The supervisor restarts the node if its process ends. The value
     * LEFT_DOWN is read as RUN; early versions wrote it for a node that had failed too often.
     */
    @JsonAlias("LEFT_DOWN")
    RUN,
    /** A user is stopping the node. */
    STOP
  }

  /** The value of {@code startTicks} if the start time was not recorded. */
  static final long UNKNOWN = -1;

  /**
   * The largest tolerated difference between two reported start times of the same process. Linux
   * computes a start time from the boot time, which shifts by a second when the clock is set.
   */
  private static final Duration CLOCK_JITTER = Duration.ofSeconds(3);

  /**
   * Parses the JSON text of a run file.
   *
   * @throws IOException if the bytes are not the JSON text of a run file
   */
  static RunFile read(byte[] json) throws IOException {
    // Early versions did not write start_ticks.
    if (Json.tree(json) instanceof ObjectNode fields && !fields.has("start_ticks")) {
      return read(Json.toJson(fields.put("start_ticks", UNKNOWN)));
    }
    return Json.fromJson(json, RunFile.class);
  }

  /** Creates the run file of a process that a user has just started. */
  public static RunFile of(String node, ProcessHandle process, String url, long logStart) {
    long start = process.info().startInstant().orElseGet(Instant::now).toEpochMilli();
    long ticks = ProcessStat.read(process.pid()).map(ProcessStat::startTicks).orElse(UNKNOWN);
    return new RunFile(node, process.pid(), start, ticks, url, logStart, DesiredState.RUN, 0);
  }

  public RunFile withDesired(DesiredState other) {
    return new RunFile(node, pid, startedAt, startTicks, url, logStart, other, restarts);
  }

  public RunFile withRestarts(int count) {
    return new RunFile(node, pid, startedAt, startTicks, url, logStart, desired, count);
  }

  /** Whether this run file and the other run file describe the same process. */
  public boolean sameProcess(RunFile other) {
    return pid == other.pid && startedAt == other.startedAt;
  }

  /** The process that this file describes, or empty if the process has ended. */
  public Optional<ProcessHandle> process() {
    return ProcessHandle.of(pid).filter(p -> ProcessLiveness.isAlive(p) && startedAsRecorded(p));
  }

  private boolean startedAsRecorded(ProcessHandle process) {
    Optional<ProcessStat> stat = ProcessStat.read(pid);
    if (startTicks != UNKNOWN && stat.isPresent()) {
      // If the start ticks match the recorded ones but the wall-clock start time does not, there
      // are two possible causes. The clock may have been set, and this is still the same process.
      // Or the machine has rebooted, and another program got the same pid at the same tick after
      // the boot. The command line distinguishes the two cases.
      return stat.get().startTicks() == startTicks
          && (startedAtSameTime(process) || commandLineContainsName());
    }
    return startedAtSameTime(process);
  }

  private boolean commandLineContainsName() {
    String name = node.equals(RunFiles.SUPERVISOR) ? "supervise" : node;
    return ServedDirectory.arguments(pid).stream().anyMatch(word -> word.contains(name));
  }

  private boolean startedAtSameTime(ProcessHandle process) {
    return process
        .info()
        .startInstant()
        .map(start -> Math.abs(start.toEpochMilli() - startedAt) <= CLOCK_JITTER.toMillis())
        .orElse(true);
  }
}
