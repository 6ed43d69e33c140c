package toystore.lab.demo;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import toystore.lab.demo.DemoState.Action;
import toystore.lab.demo.DemoState.StoreActions;

/**
 * Performs the actions behind the buttons of the demo's console. They inject faults into nodes,
 * start and stop the load, and choose whether the store's data are kept after the demo.
 */
final class DemoActions {
  private static final Action STOP_LOAD =
      new Action("load-stop", "Stop the load", "Let the simulated clients pause.");
  private static final Action START_LOAD =
      new Action("load-start", "Start the load", "Let the simulated clients buy again.");
  private static final Action KEEP =
      new Action("keep", "Keep this store", "Keep the data when the demo ends.");
  private static final Action DISCARD =
      new Action("discard", "Do not keep", "Delete the data when the demo ends.");

  private final NodeFaults nodes;
  private final DemoLoad load;
  private volatile boolean kept;

  DemoActions(NodeFaults nodes, DemoLoad load, boolean kept) {
    this.nodes = nodes;
    this.load = load;
    this.kept = kept;
  }

  /** Returns whether the user wants to keep the data of the store. */
  boolean kept() {
    return kept;
  }

  DemoState state() {
    boolean running = load.isRunning();
    String rate =
        running
            ? String.format(Locale.ROOT, "%.0f purchases/s", load.purchasesPerSecond())
            : "no load";
    return new DemoState(
        nodes.state(),
        new StoreActions(
            kept ? rate + "; the data are kept" : rate,
            List.of(running ? STOP_LOAD : START_LOAD, kept ? DISCARD : KEEP)),
        null);
  }

  /**
   * Performs an action.
   *
   * @param node the node that the action concerns, or null for an action that concerns the whole
   *     store
   * @return the new state, with a message that says what happened
   */
  DemoState perform(@Nullable String node, String action)
      throws ActionRefusedException, IOException, InterruptedException {
    String message = node == null ? perform(action) : nodes.perform(node, action);
    return state().withMessage(message);
  }

  private String perform(String action) throws ActionRefusedException {
    return switch (action) {
      case "load-stop" -> {
        load.stop();
        yield "the load has stopped";
      }
      case "load-start" -> {
        load.start();
        yield "the load has started";
      }
      case "keep" -> {
        kept = true;
        yield "the data are kept when the demo ends";
      }
      case "discard" -> {
        kept = false;
        yield "the data are deleted when the demo ends";
      }
      default -> throw new ActionRefusedException(404, "there is no action " + action);
    };
  }
}
