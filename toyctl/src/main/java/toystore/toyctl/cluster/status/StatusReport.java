package toystore.toyctl.cluster.status;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.RehearsalState;
import toystore.runtime.cluster.ClusterState;
import toystore.settings.StoreConfig;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;

/**
 * A snapshot of the state of the store.
 *
 * @param leader the leader of the order group, or null if the group has no leader
 * @param term the term of the order leader, or the highest term of the order replicas if there is
 *     no leader
 * @param catalogLeader the leader of the catalog group, or null if the group has only one node or
 *     no leader
 * @param supervisor the pid of the supervisor on this host, or null if no supervisor runs
 * @param jvmProfile the name of the profile (a set of JVM options) with which nodes start on this
 *     host
 * @param cluster the state of the nodes and groups, built from the nodes' answers to toyctl. It has
 *     the same form as a front end's response to {@code GET /cluster}
 * @param monitoring the state of Prometheus and Grafana, if toyctl has started them on this host
 * @param warnings sentences about settings and certificates that need attention
 * @param rehearsals the current or last rehearsal (the warm-up before a sale opens) of each front
 *     end that has had one
 * @param backup the state of the backups, or null if there is nothing to report about backups yet
 */
public record StatusReport(
    Health health,
    @Nullable String leader,
    @Nullable Long term,
    @Nullable String catalogLeader,
    List<NodeView> nodes,
    @Nullable Long supervisor,
    String jvmProfile,
    ClusterState cluster,
    List<MonitoringService> monitoring,
    List<String> warnings,
    List<RehearsalState> rehearsals,
    @Nullable BackupStatus backup) {

  /** The state of the store as a whole. */
  public enum Health {
    /** All nodes are ready and each group has a leader. */
    HEALTHY(ExitCode.OK),
    /**
     * The store sells, but at least one node is not ready, or belongs to another history than the
     * rest of its group.
     */
    DEGRADED(ExitCode.DEGRADED),
    /** At least one node is running, but a group has no leader that is ready. */
    NO_QUORUM(ExitCode.NO_QUORUM),
    /** Each group has a leader, but no front end is ready. */
    NO_FRONT_END(ExitCode.NO_QUORUM),
    /**
     * The nodes work, but the store refuses new sales because it was rolled back: its data are
     * older than what it once acknowledged.
     */
    GONE_BACK(ExitCode.NO_QUORUM),
    /**
     * The health is unknown, because certificate problems keep toyctl from reaching enough nodes.
     * Connections that the nodes have already opened may still work.
     */
    INVALID_CERTIFICATES(ExitCode.STATE_UNKNOWN),
    /** No node is running. */
    DOWN(ExitCode.NOT_RUNNING);

    private final int exitCode;

    Health(int exitCode) {
      this.exitCode = exitCode;
    }

    public int exitCode() {
      return exitCode;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** The state of one node. */
  public enum State {
    READY,
    STARTING,
    /** The node was ready earlier, and is now waiting for a leader. */
    WAITING,
    /** The node does not answer, but its process might be alive. */
    UNREACHABLE,
    STOPPED,
    /** The process has ended although no user stopped it. */
    CRASHED;

    boolean isRunning() {
      return this == READY || this == STARTING || this == WAITING;
    }

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The state of one node in a report. A field is null if the field does not apply to the node or
   * if its value is unknown.
   *
   * @param uptimeS the number of seconds since the process started
   * @param restarts the number of times that the supervisor has restarted the node since a user
   *     started the node
   * @param reason why the node crashed or what it waits for, or null if the node is not crashed,
   *     starting or waiting
   * @param clockAheadS how many seconds the wall clock of the node is ahead of the median clock of
   *     all nodes; negative if the wall clock is behind
   * @param busy whether the node is a front end that is ready, but is handling many sales at once
   * @param waitingSales the number of sales that the busy front end has queued and not yet begun to
   *     handle, or null if the node is not busy
   */
  public record NodeView(
      String node,
      @Nullable String role,
      State state,
      @Nullable Long pid,
      String url,
      @Nullable Long commitIndex,
      @Nullable Long appliedIndex,
      @Nullable Long lag,
      @Nullable Long orders,
      @Nullable Long uptimeS,
      @Nullable Integer restarts,
      @Nullable String reason,
      @Nullable Double clockAheadS,
      boolean busy,
      @Nullable Integer waitingSales) {
    /**
     * The report lists each clock that differs from the median clock by more than this number of
     * seconds. A node reports its clock in its answer to a status request, so a slow request makes
     * the measurement wrong by up to half of the request's time limit. This threshold is larger
     * than that error.
     */
    private static final double MAX_CLOCK_DIFFERENCE_S = 2;

    private boolean hasWrongClock() {
      return clockAheadS != null && Math.abs(clockAheadS) > MAX_CLOCK_DIFFERENCE_S;
    }

    private String clockDifference() {
      double ahead = clockAheadS == null ? 0 : clockAheadS;
      Duration size = Duration.ofSeconds(Math.round(Math.abs(ahead)));
      return words(size) + (ahead > 0 ? " ahead of" : " behind");
    }
  }

  /**
   * Creates a report.
   *
   * @param supervisor the pid of the supervisor on this host, or null if no supervisor runs
   */
  public static StatusReport of(
      StoreConfig config, List<NodeObservation> observations, @Nullable Long supervisor) {
    return new StatusReportBuilder(config, observations).build(supervisor);
  }

  /**
   * Returns a copy of this report with the results of the additional checks of {@link
   * StatusReader#inspect}.
   *
   * @param diverged whether replicas have different histories, so that the store is at best
   *     degraded
   */
  StatusReport inspected(
      boolean diverged,
      List<MonitoringService> observers,
      List<String> sentences,
      List<RehearsalState> states,
      @Nullable BackupStatus backups) {
    return new StatusReport(
        diverged && health == Health.HEALTHY ? Health.DEGRADED : health,
        leader,
        term,
        catalogLeader,
        nodes,
        supervisor,
        jvmProfile,
        cluster,
        observers,
        sentences,
        states,
        backups);
  }

  static String words(Duration size) {
    return size.toDays() > 1
        ? size.toDays() + " days"
        : size.toHours() > 1
            ? size.toHours() + " hours"
            : size.toMinutes() > 1 ? size.toMinutes() + " minutes" : size.toSeconds() + " s";
  }

  /**
   * Returns the health as text for people. If only the catalog lacks a leader, the text is "no
   * catalog" instead of "no-quorum". The status line also names the leader of the order replicas,
   * and "no-quorum" would seem to contradict that.
   */
  public String healthInWords() {
    boolean ordersHaveLeader =
        nodes.stream().anyMatch(view -> view.node.equals(leader) && view.state == State.READY);
    return health == Health.NO_QUORUM && ordersHaveLeader ? "no catalog" : health.toString();
  }

  /** The lines about backups. Each begins with a line break. */
  public String backupLines() {
    return backup == null ? "" : "\n" + String.join("\n", backup.sentences());
  }

  /** One line for each rehearsal. Each begins with a line break. */
  public String rehearsalLines() {
    return rehearsals.stream().map(state -> "\n" + state.sentence()).collect(Collectors.joining());
  }

  /**
   * Returns one line for each monitoring service, with its address or the reason why it does not
   * run. Each line begins with a line break.
   */
  public String observers() {
    return monitoring.stream().map(service -> "\n" + service.line()).collect(Collectors.joining());
  }

  /**
   * One line for each node that has crashed or waits for something. Each line begins with a line
   * break.
   */
  public String reasons() {
    return nodes.stream()
        .filter(view -> view.reason != null)
        .map(view -> "\n" + view.node + " " + view.state + ": " + view.reason)
        .collect(Collectors.joining());
  }

  /**
   * Returns one line for each group whose preferred leader runs but has not taken over the
   * leadership yet. Each line begins with a line break.
   */
  public String delayedTransfers() {
    return cluster.groups().stream()
        .filter(group -> group.leader() != null && !group.preferred().equals(group.leader()))
        .filter(group -> group.transfer().reason() != null && isRunning(group.preferred()))
        .map(group -> "\n" + group.preferred() + " does not lead yet: " + group.transfer().reason())
        .collect(Collectors.joining());
  }

  /** One line for each busy front end. Each line begins with a line break. */
  public String busyNodes() {
    return nodes.stream()
        .filter(NodeView::busy)
        .map(view -> "\n" + view.node + " is busy; sales that wait: " + view.waitingSales)
        .collect(Collectors.joining());
  }

  boolean isRunning(String node) {
    return nodes.stream().anyMatch(view -> view.node.equals(node) && view.state.isRunning());
  }

  /**
   * One line for each node whose clock differs too much from the median clock. Each line begins
   * with a line break.
   */
  public String wrongClocks() {
    return nodes.stream()
        .filter(NodeView::hasWrongClock)
        .map(view -> "\n" + view.node + ": its clock is " + view.clockDifference() + " the others")
        .collect(Collectors.joining());
  }

  /**
   * Returns a sentence that summarizes the comparison of the clocks, for the case that {@link
   * #wrongClocks} is empty.
   */
  public String comparedClocks() {
    return nodes.stream().allMatch(view -> view.clockAheadS == null)
        ? "no node answers, so no clocks were compared"
        : "each node that answers is within "
            + (int) NodeView.MAX_CLOCK_DIFFERENCE_S
            + " s of the median clock; the true time is not checked";
  }

  /**
   * One row for each node.
   *
   * @param wide whether to add columns that few people need
   */
  public TextTable table(boolean wide) {
    List<String> header =
        new ArrayList<>(
            List.of(
                "NODE", "ROLE", "STATE", "PID", "URL", "COMMIT", "APPLIED", "LAG", "ORDERS",
                "UPTIME"));
    if (wide) {
      header.addAll(List.of("RESTARTS", "CLOCK"));
    }
    TextTable table = new TextTable(header.toArray(String[]::new));
    for (NodeView view : nodes) {
      List<@Nullable Object> row =
          new ArrayList<>(
              Arrays.asList(
                  view.node,
                  view.role,
                  view.state,
                  view.pid,
                  view.url,
                  view.commitIndex,
                  view.appliedIndex,
                  view.lag,
                  view.orders,
                  view.uptimeS == null ? null : view.uptimeS + "s"));
      if (wide) {
        row.add(view.restarts);
        row.add(view.clockAheadS);
      }
      table.row(row.toArray());
    }
    return table;
  }
}
