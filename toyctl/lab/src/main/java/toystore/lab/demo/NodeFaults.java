package toystore.lab.demo;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import toystore.lab.demo.DemoState.Action;
import toystore.lab.demo.DemoState.NodeActions;
import toystore.lab.faults.Fault;
import toystore.lab.faults.PauseFault;
import toystore.lab.faults.StoreProcesses;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Kills, pauses, cuts off and restarts the nodes of a store on request. A node has at most one of
 * these faults at a time. Thread-safe.
 */
final class NodeFaults {
  private static final System.Logger LOG = System.getLogger(NodeFaults.class.getName());

  private static final Action KILL =
      new Action("kill", "Kill", "End the process at once (SIGKILL).");
  private static final Action PAUSE =
      new Action("pause", "Pause", "Stop the process without ending it (SIGSTOP).");
  private static final Action RESUME = new Action("resume", "Resume", "Let the process continue.");
  private static final Action CUT_OFF =
      new Action("cut-off", "Cut off", "Block all messages between this node and the others.");
  private static final Action RECONNECT =
      new Action("reconnect", "Reconnect", "Let messages through again.");
  private static final Action RESTART =
      new Action("restart", "Restart", "Start the process again with the data on its disk.");

  private final StoreProcesses processes;
  private final Function<String, Fault> cut;
  private final List<String> nodes;
  private final Set<String> untouchable;
  private final Map<String, Fault> paused = new HashMap<>();
  private final Map<String, Fault> cutOff = new HashMap<>();
  private final Map<String, Thread> starting = new HashMap<>();
  private boolean ended;

  /**
   * Creates the fault controls for the given nodes.
   *
   * @param cut creates the fault that separates a node from all other nodes
   * @param untouchable the nodes for which no action is offered, because the demo's console needs
   *     them
   */
  NodeFaults(
      StoreProcesses processes,
      Function<String, Fault> cut,
      List<String> nodes,
      Set<String> untouchable) {
    this.processes = processes;
    this.cut = cut;
    this.nodes = List.copyOf(nodes);
    this.untouchable = Set.copyOf(untouchable);
  }

  synchronized List<NodeActions> state() {
    return nodes.stream().map(this::state).toList();
  }

  private NodeActions state(String node) {
    if (untouchable.contains(node)) {
      return new NodeActions(node, "serves this console", List.of());
    }
    if (starting.containsKey(node)) {
      return new NodeActions(node, "starting", List.of());
    }
    if (!isRunning(node)) {
      return new NodeActions(node, "killed", List.of(RESTART));
    }
    if (paused.containsKey(node)) {
      return new NodeActions(node, "paused", List.of(RESUME, KILL));
    }
    return cutOff.containsKey(node)
        ? new NodeActions(node, "cut off", List.of(RECONNECT, KILL))
        : new NodeActions(node, "running", List.of(KILL, PAUSE, CUT_OFF));
  }

  private boolean isRunning(String node) {
    try {
      return processes.process(node).isAlive();
    } catch (IOException _) {
      // The node has no process.
      return false;
    }
  }

  /**
   * Performs one of the actions that {@link #state} offers for a node.
   *
   * @return a message for the user that describes what happened
   */
  synchronized String perform(String node, String action)
      throws ActionRefusedException, IOException, InterruptedException {
    if (!nodes.contains(node)) {
      throw new ActionRefusedException(404, "there is no node " + node);
    }
    if (ended) {
      throw new ActionRefusedException(409, "the demo ends");
    }
    NodeActions now = state(node);
    if (now.actions().stream().noneMatch(possible -> possible.id().equals(action))) {
      throw new ActionRefusedException(
          409, "not possible now: " + action + "; " + node + " is " + now.condition());
    }
    return switch (action) {
      case "kill" -> {
        // The node may be paused or cut off. Remove that fault too, so that the node restarts
        // without it.
        processes.kill(List.of(node));
        heal(node, cutOff);
        paused.remove(node);
        yield "killed " + node;
      }
      case "pause" -> {
        inject(node, new PauseFault(processes, node), paused);
        yield "paused " + node;
      }
      case "resume" -> {
        heal(node, paused);
        yield node + " continues";
      }
      case "cut-off" -> {
        inject(node, cut.apply(node), cutOff);
        yield "cut off " + node;
      }
      case "reconnect" -> {
        heal(node, cutOff);
        yield "reconnected " + node;
      }
      default -> {
        Thread restart = Thread.ofVirtual().name("restart-" + node).unstarted(() -> restart(node));
        starting.put(node, restart);
        restart.start();
        yield node + " starts";
      }
    };
  }

  private static void inject(String node, Fault fault, Map<String, Fault> active)
      throws IOException, InterruptedException {
    fault.inject();
    active.put(node, fault);
  }

  private static void heal(String node, Map<String, Fault> active)
      throws IOException, InterruptedException {
    Fault fault = active.remove(node);
    if (fault != null) {
      fault.heal();
    }
  }

  private void restart(String node) {
    try {
      processes.start(List.of(node));
    } catch (IOException | ToyctlException e) {
      LOG.log(Level.WARNING, node + " cannot be restarted", e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      synchronized (this) {
        starting.remove(node);
      }
    }
  }

  /**
   * Removes all faults and refuses further actions. The faults are removed because a paused node
   * cannot be stopped in an orderly way.
   *
   * <p>This method also interrupts the restarts that are in progress, and waits for them to end.
   * Otherwise a restart could start its node after the store has been stopped, and that node would
   * keep running.
   */
  void end() throws IOException, InterruptedException {
    List<Thread> restarts;
    synchronized (this) {
      ended = true;
      restarts = List.copyOf(starting.values());
    }
    restarts.forEach(Thread::interrupt);
    for (Thread restart : restarts) {
      restart.join();
    }
    synchronized (this) {
      for (String node : nodes) {
        heal(node, paused);
        heal(node, cutOff);
      }
    }
  }
}
