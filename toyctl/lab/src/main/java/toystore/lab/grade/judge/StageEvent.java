package toystore.lab.grade.judge;

import java.util.Locale;

/**
 * A request, a kill or a restart during a test stage of the grader. Times are in nanoseconds since
 * the stage began.
 */
public sealed interface StageEvent {
  long begin();

  String what();

  /** Formats the event and its time as one line of the report. */
  default String line() {
    return String.format(Locale.ROOT, "%7.3f s  %s", begin() / 1e9, what());
  }

  /** The answer that the grader expects to a request. */
  enum Expected {
    SUCCESS,
    REFUSAL,
    /**
     * The request may fail, but a successful answer must be correct, and the store must keep every
     * order that it has acknowledged.
     */
    TRUTH,
    /**
     * Any answer is accepted. The grader is only probing the store, for example to see whether it
     * is ready, and no ordinary client would have sent this request.
     */
    ANYTHING
  }

  /**
   * A request and its answer.
   *
   * @param what the raw request and the raw answer, shortened to one line
   */
  record Call(
      long begin, long end, ShopRequest request, Expected expected, ShopReply reply, String what)
      implements StageEvent {
    boolean overlaps(Call other) {
      return !equals(other) && begin < other.end && other.begin < end;
    }
  }

  /** The kill of one node, or of all nodes if {@code node} is {@link #EVERY_NODE}. */
  record Kill(long begin, String node) implements StageEvent {
    public static final String EVERY_NODE = "every node";

    boolean isOfAll() {
      return node.equals(EVERY_NODE);
    }

    @Override
    public String what() {
      return node + " is killed";
    }
  }

  /** The restart of a killed node. Its time is when the node accepts connections again. */
  record Return(long begin, String node) implements StageEvent {
    @Override
    public String what() {
      return node + " has started again";
    }
  }
}
