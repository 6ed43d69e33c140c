package toystore.toyctl.cluster.verify;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import toystore.internal.call.RefusedCallException;
import toystore.internal.message.ChecksumProgress;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ParallelTasks;
import toystore.toyctl.cluster.nodes.NodeClient;

/** Asks each replica to check all its rows against their checksums, and collects the failures. */
final class ChecksumCheck {
  private record Failure(Node node, VerifyReport.Result result, String reason) {}

  private final Map<String, Failure> failures = new TreeMap<>();

  /** Runs the check on all these nodes in parallel. */
  ChecksumCheck(NodeClient client, List<Node> nodes, Duration timeout) throws InterruptedException {
    ParallelTasks.forEach(nodes, node -> check(client, node, timeout))
        .forEach((node, failure) -> failure.ifPresent(one -> failures.put(node.name(), one)));
  }

  private static Optional<Failure> check(NodeClient client, Node node, Duration timeout)
      throws InterruptedException {
    var from = new NodeCalls.CheckFrom(null, 0);
    try {
      while (true) {
        ChecksumProgress checked = client.ask(node, NodeCalls.CHECK_ROWS.with(from), timeout);
        if (checked.table() == null) {
          return Optional.ofNullable(checked.damage())
              .map(damage ->
                  damage + ". The node halts, and its next start rebuilds the file if it can")
              .map(reason -> new Failure(node, VerifyReport.Result.DIVERGED, reason));
        }
        from = new NodeCalls.CheckFrom(checked.table(), checked.block());
      }
    } catch (IOException e) {
      if (e instanceof RefusedCallException refusal && refusal.status() == 404) {
        // A node of release 2.0.0 has no checksums.
        return Optional.empty();
      }
      String reason = "its rows could not be checked: " + ErrorText.reason(e);
      return Optional.of(new Failure(node, VerifyReport.Result.INCOMPLETE, reason));
    }
  }

  List<String> findings() {
    return failures.values().stream().map(one -> one.node.name() + ": " + one.reason).toList();
  }

  /**
   * Merges this check into the result of comparing an order replica with the others. Returns the
   * worse of the two results.
   */
  VerifyReport.Replica verdict(VerifyReport.Replica replica) {
    return new VerifyReport.Replica(
        replica.node(), replica.orders(), replica.hash(), worse(replica.node(), replica.result()));
  }

  /**
   * Merges this check into the results of comparing the catalog replicas, and keeps the worse
   * result for each. A store with a single catalog replica has no comparison results, so that
   * replica is listed only if it fails the checksum check.
   */
  List<VerifyReport.Catalog> verdicts(List<VerifyReport.Catalog> compared) {
    Stream<VerifyReport.Catalog> all =
        compared.isEmpty()
            ? failures.values().stream()
                .map(Failure::node)
                .filter(node -> node.role() == Role.CATALOG)
                .map(VerifyReport.Catalog::incomplete)
            : compared.stream();
    return all.map(one ->
            new VerifyReport.Catalog(
                one.node(), one.index(), one.hash(), worse(one.node(), one.result())))
        .toList();
  }

  private VerifyReport.Result worse(String node, VerifyReport.Result compared) {
    Failure failure = failures.get(node);
    return failure == null || compared == VerifyReport.Result.DIVERGED ? compared : failure.result;
  }
}
