package toystore.node.rpc;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.internal.call.CallRequest;
import toystore.internal.message.NodeReply;
import toystore.internal.message.NodeStatus;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SilentNodePolicy;
import toystore.runtime.cluster.NodeCalls;

/** Finds the leader of a group by requesting the status of the group's nodes. */
record LeaderProbe(NodeCaller caller, List<GroupTarget> targets) {
  private static final System.Logger LOG = System.getLogger(LeaderProbe.class.getName());
  private static final Duration TIMEOUT = Duration.ofMillis(250);
  private static final CallRequest<?, NodeStatus> STATUS = NodeCalls.STATUS.with(NOTHING);

  /**
   * Requests the status of all nodes at the same time.
   *
   * @param except a node whose status is not requested, or null
   * @return a node that reports that it leads and is ready, or null if no node reports this
   */
  @Nullable GroupTarget find(@Nullable GroupTarget except) throws InterruptedException {
    List<GroupTarget> asked = targets.stream().filter(target -> !target.equals(except)).toList();
    BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    Duration timeout = caller.patience().stretch(TIMEOUT);
    long askedNanos = System.nanoTime();
    for (GroupTarget target : asked) {
      caller
          .askLater(target.url(), STATUS, timeout)
          .whenComplete(
              (status, _) -> answers.add(new Answer(target, status != null && leads(status))));
    }
    // Takes the answers as they arrive, so that a silent node does not delay the result.
    for (int i = 0; i < asked.size(); i++) {
      Answer answer = answers.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
      if (answer == null) {
        break;
      }
      if (answer.leads()) {
        caller.patience().observeDelay(System.nanoTime() - askedNanos);
        return answer.from();
      }
    }
    return null;
  }

  /**
   * Returns whether the given node reports that it leads and is ready. The timeout is extended
   * while the machine is slow. The calling thread sends the request itself, so that the request
   * does not queue behind virtual threads.
   */
  static boolean confirms(NodeCaller caller, GroupTarget target, Duration timeout)
      throws InterruptedException {
    long askedNanos = System.nanoTime();
    try {
      NodeReply reply =
          caller.exchange(
              target.url(), STATUS, caller.patience().stretch(timeout), SilentNodePolicy.NONE);
      caller.patience().observeDelay(System.nanoTime() - askedNanos);
      return leads(STATUS.answerIn(reply));
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "no status from " + target.name(), e);
      return false;
    }
  }

  /** The result of the request to one node. If the request has failed, {@code leads} is false. */
  private record Answer(GroupTarget from, boolean leads) {}

  private static boolean leads(NodeStatus status) {
    return status.ready() && status.node().equals(status.leader());
  }
}
