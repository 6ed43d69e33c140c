package toystore.client.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import toystore.client.Deadline;
import toystore.config.StoreConfig;
import toystore.config.Topology.Node;
import toystore.protocol.api.FailureText;

/**
 * Asks all nodes of a store for their status at the same time. Remembers the last answer of each
 * node, so that the state says what a node had before it failed. Thread-safe.
 */
public final class ClusterReader {
  private final Supplier<StoreConfig> settings;
  private final StatusClient client;
  private final Map<String, LastAnswer> lastAnswers = new ConcurrentHashMap<>();

  /**
   * @param settings returns the present settings, whose nodes can change
   */
  public ClusterReader(Supplier<StoreConfig> settings, StatusClient client) {
    this.settings = settings;
    this.client = client;
  }

  /**
   * Asks all nodes.
   *
   * @param observer the name of the node or program that asks
   * @param limit how long each node may take. This method returns at most 100 ms later, whatever
   *     the nodes do
   */
  public ClusterState read(String observer, Duration limit) throws InterruptedException {
    Deadline deadline = Deadline.in(limit.plusMillis(100));
    StoreConfig config = settings.get();
    List<CompletableFuture<NodeAnswer>> pending = new ArrayList<>();
    for (Node node : config.nodes()) {
      CompletableFuture<NodeAnswer> answer = new CompletableFuture<>();
      pending.add(answer);
      Thread.ofVirtual().name("ask-" + node.name()).start(() -> ask(node, limit, answer));
    }
    List<NodeAnswer> answers = new ArrayList<>();
    for (int i = 0; i < pending.size(); i++) {
      answers.add(await(config.nodes().get(i), pending.get(i), deadline, limit));
    }
    for (NodeAnswer answer : answers) {
      LastAnswer last = LastAnswer.of(answer);
      if (last != null) {
        lastAnswers.put(answer.node().name(), last);
      }
    }
    return ClusterState.of(config, observer, System.currentTimeMillis(), answers, lastAnswers);
  }

  private void ask(Node node, Duration limit, CompletableFuture<NodeAnswer> answer) {
    try {
      answer.complete(client.ask(node, limit));
    } catch (InterruptedException | RuntimeException | Error e) {
      answer.completeExceptionally(e);
    }
  }

  private static NodeAnswer await(
      Node node, CompletableFuture<NodeAnswer> answer, Deadline deadline, Duration limit)
      throws InterruptedException {
    String why;
    try {
      return answer.get(deadline.left().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      why = "no answer within " + limit.toMillis() + " ms";
    } catch (ExecutionException e) {
      why = FailureText.reason(e);
    }
    return new NodeAnswer(node, new ProbeResult.Silent(why), limit.toMillis(), null);
  }
}
