package toystore.node;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import toystore.db.log.LogStorageException;
import toystore.db.log.threads.PeriodicTask;
import toystore.runtime.call.NodeCaller;
import toystore.runtime.call.SocketNodeCaller;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.ConfigException;
import toystore.settings.Founding;
import toystore.settings.NodeChanges;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Polls the replicas of other hosts for their {@link NodeChanges}, which list the nodes that were
 * added to the store or removed from it. In this way a host learns of changes that happened while
 * it was down or cut off, for example that another host has replaced it. The first round of polls
 * asks all replicas of the other hosts. Each later round asks only one random replica, or all of
 * them again while any replica fails to answer.
 *
 * <p>A host adopts changes only from a host with the same history. Otherwise, a host that has
 * missed a restore could remove nodes of the restored store.
 */
final class NodeChangesPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(NodeChangesPoller.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String host;
  private final Path data;
  private final Supplier<StoreConfig> settings;
  private final NodeListMonitor list;
  private final Function<Duration, SocketNodeCaller> callers;
  private final PeriodicTask timer = PeriodicTask.interruptible("node-changes");
  private final Set<Topology.Node> silent = ConcurrentHashMap.newKeySet();
  private final Map<Topology.Node, String> refusals = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> firstRound = new CompletableFuture<>();

  NodeChangesPoller(
      String host,
      Path data,
      Supplier<StoreConfig> settings,
      NodeListMonitor list,
      Function<Duration, SocketNodeCaller> callers) {
    this.host = host;
    this.data = data;
    this.settings = settings;
    this.list = list;
    this.callers = callers;
  }

  NodeChangesPoller start() {
    timer.start(Thread.ofVirtual(), Duration.ZERO, () -> INTERVAL, this::poll);
    return this;
  }

  private List<Topology.Node> sources() {
    return settings.get().nodes().stream()
        .filter(node -> node.role() != Role.FRONTEND && !node.host().equals(host))
        .toList();
  }

  /** Waits until each replica of the other hosts has answered once, or had time to do so. */
  void awaitFirstRound() {
    firstRound.join();
  }

  /**
   * Polls in an endless loop. This method ends only with an exception, after which the timer calls
   * it again.
   */
  private void poll() throws InterruptedException {
    try {
      // Create the caller only when there is another host to ask, because a caller needs a thread
      // of its own.
      while (sources().isEmpty()) {
        firstRound.complete(null);
        Thread.sleep(INTERVAL);
      }
      try (SocketNodeCaller caller = callers.apply(TIMEOUT)) {
        askAll(caller, sources());
        firstRound.complete(null);
        while (true) {
          Thread.sleep(INTERVAL);
          askAll(caller, nextSources());
        }
      }
    } finally {
      firstRound.complete(null);
    }
  }

  private List<Topology.Node> nextSources() {
    List<Topology.Node> all = sources();
    silent.retainAll(all);
    return all.isEmpty() || !silent.isEmpty()
        ? all
        : List.of(all.get(ThreadLocalRandom.current().nextInt(all.size())));
  }

  /**
   * Asks the given replicas in parallel, so that a host that does not answer delays no other host's
   * answer.
   */
  private void askAll(NodeCaller caller, List<Topology.Node> sources) throws InterruptedException {
    List<Thread> calls =
        sources.stream()
            .map(one ->
                Thread.ofVirtual()
                    .name("node-changes")
                    .start(() -> timer.run(() -> ask(caller, one))))
            .toList();
    for (Thread call : calls) {
      call.join();
    }
  }

  private void ask(NodeCaller caller, Topology.Node source) {
    try {
      NodeChanges changes = changesOf(caller, source);
      if (!settings.get().topology().changes().includes(changes)
          && hasSameHistory(caller, source.host())) {
        list.learn(changes);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | ConfigException | LogStorageException e) {
      if (!e.toString().equals(refusals.put(source, e.toString()))) {
        LOG.log(Level.WARNING, "cannot adopt the changes of nodes from " + source.name(), e);
      }
    }
  }

  /**
   * Returns whether the other host has the same history as this host. This method picks one replica
   * of the same role on each host. The two replicas have the same history if their Raft groups have
   * the same id, or began with the same id (see {@link Founding}).
   *
   * <p>Order replicas are compared if possible, because the catalog's ids can mislead. A restore of
   * the catalog alone gives the catalog's group a new id, although the history of the orders
   * continues. Returns true if there is nothing to compare, for example because this host has no
   * Raft log and therefore no history yet.
   */
  private boolean hasSameHistory(NodeCaller caller, String otherHost)
      throws IOException, InterruptedException {
    StoreConfig config = settings.get();
    for (Role role : List.of(Role.ORDER, Role.CATALOG)) {
      for (Topology.Node own : config.nodes(role)) {
        Path home = data.resolve(own.name());
        UUID group = own.host().equals(host) ? LogDirectory.groupIn(home) : null;
        for (Topology.Node other : config.nodes(role)) {
          if (group != null && other.host().equals(otherHost)) {
            MemberGroup theirs =
                caller.ask(config.url(other), NodeCalls.GROUP.with(NOTHING), TIMEOUT);
            return theirs.group().equals(group)
                || theirs.founding().id().equals(Founding.read(home).id());
          }
        }
      }
    }
    return true;
  }

  /**
   * Asks a replica which nodes were added to the store or removed from it. Returns {@link
   * NodeChanges#NONE} if the replica does not answer or is still starting.
   */
  private NodeChanges changesOf(NodeCaller caller, Topology.Node source)
      throws InterruptedException {
    try {
      String url = settings.get().url(source);
      NodeChanges changes = caller.ask(url, NodeCalls.NODE_CHANGES.with(NOTHING), TIMEOUT);
      silent.remove(source);
      return changes;
    } catch (IOException _) {
      silent.add(source);
      return NodeChanges.NONE;
    }
  }

  @Override
  public void close() {
    timer.close();
    firstRound.complete(null);
  }
}
