package toystore.toyctl.cluster.status;

import org.jspecify.annotations.Nullable;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.NodeAnswer;
import toystore.runtime.cluster.ProbeResult;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.datadir.RunFile;

/**
 * What toyctl has observed about a node: its run file, its process, and its answer to a status
 * request. The run file is toyctl's record of the process that it has started for the node.
 *
 * @param local whether the address of the node belongs to this host
 * @param run the run file of the node, or null if the node has no run file
 * @param alive whether the process that the run file describes is alive
 * @param exitReason the logged reason why the process ended, or null if the process is alive or
 *     logged no reason
 */
public record NodeObservation(
    Node node,
    boolean local,
    @Nullable RunFile run,
    boolean alive,
    NodeAnswer answer,
    @Nullable String exitReason) {

  /**
   * Returns the node's answer. If the node's process has ended and another process has answered on
   * its port, returns a result that means "no answer" instead.
   */
  NodeAnswer ownAnswer() {
    return status() == null && answer.status() != null
        ? new NodeAnswer(
            node, new ProbeResult.Silent("its process has ended"), answer.answerMs(), null)
        : answer;
  }

  StatusReport.State state() {
    if (run != null && !alive) {
      return run.desired() == RunFile.DesiredState.STOP
          ? StatusReport.State.STOPPED
          : StatusReport.State.CRASHED;
    }
    return switch (answer.result()) {
      case ProbeResult.Answered answered
          when answered.status().state().equals(NodeStatus.WAITING) ->
          StatusReport.State.WAITING;
      case ProbeResult.Answered answered ->
          answered.status().ready() ? StatusReport.State.READY : StatusReport.State.STARTING;
      // The process is alive but does not listen on its port yet.
      case ProbeResult.Refused _ when run != null -> StatusReport.State.STARTING;
      case ProbeResult.Refused _ ->
          local ? StatusReport.State.STOPPED : StatusReport.State.UNREACHABLE;
      case ProbeResult.Silent _ when untrusted() -> StatusReport.State.UNREACHABLE;
      case ProbeResult.Silent _ ->
          local && run == null ? StatusReport.State.STOPPED : StatusReport.State.UNREACHABLE;
    };
  }

  /** Why the node crashed, or null if it did not crash. */
  @Nullable String crashReason() {
    if (run == null || state() != StatusReport.State.CRASHED) {
      return null;
    }
    return exitReason == null
        ? "the process was killed, or ended without a logged reason"
        : exitReason;
  }

  /**
   * Returns whether the status request has failed because toyctl and the node do not accept each
   * other's certificates.
   */
  boolean untrusted() {
    return answer.result() instanceof ProbeResult.Silent silent && silent.untrusted();
  }

  boolean running() {
    return alive || untrusted() || (run == null && answer.status() != null);
  }

  /**
   * Returns whether the node is certainly not running. A node that merely does not answer, or that
   * is on another host, may still be running.
   */
  boolean stopped() {
    return !alive && (run != null || (local && answer.result() instanceof ProbeResult.Refused));
  }

  /** The status that the node reported, or null if the node does not run. */
  @Nullable NodeStatus status() {
    return state().isRunning() ? answer.status() : null;
  }
}
