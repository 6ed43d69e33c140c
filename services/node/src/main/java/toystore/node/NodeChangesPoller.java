package toystore.node;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import toystore.config.ConfigException;
import toystore.config.NodeChanges;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.node.rpc.NodeCaller;
import toystore.node.rpc.SocketNodeCaller;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.message.NodeReply;

/**
 * Asks the replicas of other hosts in turn for their {@link NodeChanges}. In this way a host learns
 * of changes that happened while it was down or cut off, including its own replacement.
 */
final class NodeChangesPoller implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(NodeChangesPoller.class.getName());
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final String host;
  private final Supplier<StoreConfig> settings;
  private final NodeListMonitor list;
  private final Thread thread;
  private String refusal = "";

  NodeChangesPoller(String host, Supplier<StoreConfig> settings, NodeListMonitor list) {
    this.host = host;
    this.settings = settings;
    this.list = list;
    this.thread = Thread.ofVirtual().name("node-changes").start(this::run);
  }

  private List<String> sources() {
    StoreConfig config = settings.get();
    return config.nodes().stream()
        .filter(node -> node.role() != Role.FRONTEND && !node.host().equals(host))
        .map(config::url)
        .toList();
  }

  private void run() {
    try {
      // A store on one host needs no caller, which has a thread of its own.
      do {
        Thread.sleep(INTERVAL);
      } while (sources().isEmpty());
      try (SocketNodeCaller caller = new SocketNodeCaller(TIMEOUT)) {
        int next = 0;
        while (true) {
          List<String> urls = sources();
          for (int tried = 0; tried < urls.size(); tried++) {
            next = (next + 1) % urls.size();
            if (ask(caller, urls.get(next))) {
              break;
            }
          }
          Thread.sleep(INTERVAL);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether the replica has answered. One of an earlier version answers with status 404.
   */
  private boolean ask(NodeCaller caller, String url) throws InterruptedException {
    try {
      NodeReply reply =
          caller
              .call(url + ApiPaths.NODES, null, TIMEOUT)
              .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (reply.ok()) {
        list.learn(NodeChanges.parse(reply.body()));
      }
    } catch (ExecutionException | TimeoutException _) {
      return false;
    } catch (IOException | ConfigException e) {
      if (!e.toString().equals(refusal)) {
        refusal = e.toString();
        LOG.log(Level.WARNING, "cannot adopt the changes of nodes from " + url, e);
      }
    }
    return true;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
