package toystore.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import toystore.call.NodeCaller;
import toystore.call.SocketNodeCaller;
import toystore.config.ConfigException;
import toystore.config.NodeChanges;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.NodeReply;

/**
 * Asks the replicas of other hosts for their {@link NodeChanges}. In this way a host learns of
 * changes that happened while it was down or cut off, including its own replacement. While the
 * answers arrive, each round asks only one replica.
 */
final class NodeChangesPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(NodeChangesPoller.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String host;
  private final Supplier<StoreConfig> settings;
  private final NodeListMonitor list;
  private final Function<Duration, SocketNodeCaller> callers;
  private final Thread thread;
  private final Set<String> silent = ConcurrentHashMap.newKeySet();
  private final Map<String, String> refusals = new ConcurrentHashMap<>();
  private final CompletableFuture<Void> firstRound = new CompletableFuture<>();

  NodeChangesPoller(
      String host,
      Supplier<StoreConfig> settings,
      NodeListMonitor list,
      Function<Duration, SocketNodeCaller> callers) {
    this.host = host;
    this.settings = settings;
    this.list = list;
    this.callers = callers;
    this.thread = Thread.ofVirtual().name("node-changes").unstarted(this::run);
  }

  NodeChangesPoller start() {
    thread.start();
    return this;
  }

  private List<String> sources() {
    StoreConfig config = settings.get();
    return config.nodes().stream()
        .filter(node -> node.role() != Role.FRONTEND && !node.host().equals(host))
        .map(config::url)
        .toList();
  }

  /** Waits until each replica of the other hosts has answered once, or had time to do so. */
  void awaitFirstRound() {
    firstRound.join();
  }

  private void run() {
    try {
      // A store on one host needs no caller, which has a thread of its own.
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
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      firstRound.complete(null);
    }
  }

  private List<String> nextSources() {
    List<String> all = sources();
    silent.retainAll(all);
    return all.isEmpty() || !silent.isEmpty()
        ? all
        : List.of(all.get(ThreadLocalRandom.current().nextInt(all.size())));
  }

  /** Asks at the same time, so that a silent host does not delay the answer of another one. */
  private void askAll(NodeCaller caller, List<String> urls) throws InterruptedException {
    List<Thread> calls =
        urls.stream()
            .map(url -> Thread.ofVirtual().name("node-changes").start(() -> ask(caller, url)))
            .toList();
    for (Thread call : calls) {
      call.join();
    }
  }

  private void ask(NodeCaller caller, String url) {
    try {
      NodeReply reply =
          caller
              .call(url + ApiPaths.NODES, null, TIMEOUT)
              .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      silent.remove(url);
      if (reply.ok()) {
        list.learn(NodeChanges.parse(reply.body()));
      }
    } catch (ExecutionException | TimeoutException _) {
      silent.add(url);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException | ConfigException e) {
      if (!e.toString().equals(refusals.put(url, e.toString()))) {
        LOG.log(Level.WARNING, "cannot adopt the changes of nodes from " + url, e);
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
