package toystore.node;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import toystore.settings.Role;

/**
 * Runs several nodes in one JVM, for the setting {@code jvm.one-process}. The nodes still reach
 * each other through their ports, each with its own certificate. If one node halts, the whole
 * process ends.
 *
 * <p>The first node does the work that a process needs only once. It limits the heap and reports
 * the metrics of the process, and its log file receives the output of the JVM.
 */
public final class SharedProcess {
  /**
   * The names of the nodes in this process. The list is empty if the process runs a single node
   * without this class.
   */
  private static volatile List<String> names = List.of();

  private static final List<NodeEnding> NODES = new CopyOnWriteArrayList<>();
  private static final AtomicInteger REMOVED = new AtomicInteger();

  private SharedProcess() {}

  /**
   * Starts all nodes in parallel, because the start of a new replica waits for the other replicas.
   *
   * @param args first {@code NODE=MAIN_CLASS,…}, and then the arguments that all nodes get
   */
  public static void main(String[] args) throws ReflectiveOperationException {
    if (args.length == 0 || !args[0].matches("[^=,]+=[^=,]+(,[^=,]+=[^=,]+)*")) {
      ProcessExit.print("usage: NODE=MAIN_CLASS,... --data DIR [--config FILE] [--catalog FILE]");
      System.exit(ProcessExit.USAGE);
    }
    Map<String, Method> mains = new LinkedHashMap<>();
    for (String node : args[0].split(",", -1)) {
      String[] parts = node.split("=", -1);
      mains.put(parts[0], Class.forName(parts[1]).getMethod("main", String[].class));
    }
    names = List.copyOf(mains.keySet());
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(SharedProcess::stopAll));
    List<String> common = List.of(args).subList(1, args.length);
    mains.forEach(
        (name, main) -> Thread.ofPlatform().name(name).start(() -> run(name, main, common)));
  }

  private static void run(String name, Method main, List<String> common) {
    if (!isFirst(name)) {
      NodeOutput.ofAdditionalNode(name).makeCurrent();
    }
    Object args = Stream.concat(Stream.of("--node", name), common.stream()).toArray(String[]::new);
    try {
      var _ = main.invoke(null, args);
    } catch (ReflectiveOperationException | LinkageError e) {
      NodeEnding.abortStart(null, ProcessExit.FAILED, e);
    }
  }

  /** Whether this process has several nodes. */
  public static boolean isActive() {
    return !names.isEmpty();
  }

  /** Whether this is the first or the only node of the process. */
  static boolean isFirst(String name) {
    return !isActive() || names.getFirst().equals(name);
  }

  /** Stops the node when the process receives a signal to stop. */
  static void stopAtExit(NodeEnding node) {
    if (isActive()) {
      NODES.add(node);
    } else {
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(node::stopAtExit));
    }
  }

  /**
   * Stops all nodes. The front ends stop first, because they need the replicas to answer their last
   * requests.
   */
  private static void stopAll() {
    for (boolean frontEnds : List.of(true, false)) {
      try (ExecutorService threads = Executors.newCachedThreadPool()) {
        NODES.stream()
            .filter(node -> (node.role() == Role.FRONTEND) == frontEnds)
            .forEach(node -> threads.execute(node::stopAtExit));
      }
    }
  }

  /**
   * Stops one node, for example because it was removed from the store. Ends the process if this was
   * its last node.
   */
  static void remove(NodeEnding node) {
    if (NODES.remove(node)) {
      node.stop();
      if (REMOVED.incrementAndGet() == names.size()) {
        System.exit(0);
      }
    }
  }
}
