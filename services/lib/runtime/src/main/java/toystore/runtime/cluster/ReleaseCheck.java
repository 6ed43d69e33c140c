package toystore.runtime.cluster;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.call.Encoded;
import toystore.internal.codec.Json;
import toystore.runtime.call.NodeCaller;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Finds running nodes that are too old to work with this release, which means older than {@link
 * #RELEASE_BEFORE}. A node that does not answer is assumed to be stopped, and passes the check.
 * Otherwise a store could not start after it has lost a host.
 */
public record ReleaseCheck(StoreConfig config, NodeCaller caller) {
  public static final String RELEASE = "2.1.0";
  public static final String RELEASE_BEFORE = "2.0.0";

  /** The advice that is shown when the check finds nodes that are too old. */
  public static final String STEPS =
      "Upgrade all hosts to release "
          + RELEASE_BEFORE
          + " first, and then to this one. Or stop the store on all hosts with the old version's"
          + " 'toyctl down', and then start it with this version's 'toyctl up'";

  public record Told(String node, String cluster, String release) {}

  /**
   * Asks the given nodes for their releases in parallel.
   *
   * @return an error message that lists the nodes that are too old, or null if no node is too old
   */
  public @Nullable String obstacle(List<Node> nodes, Duration limit) throws InterruptedException {
    Duration timeout = caller.patience().stretch(limit);
    List<CompletableFuture<Encoded<Told>>> statuses =
        nodes.stream()
            .map(
                node -> caller.askLater(config.url(node), NodeCalls.RELEASE.with(NOTHING), timeout))
            .toList();
    List<String> old = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      if (isTooOld(nodes.get(i), statuses.get(i))) {
        old.add(nodes.get(i).name());
      }
    }
    return old.isEmpty()
        ? null
        : "%s %s a release before %s, and release %s works together only with %3$s"
            .formatted(
                String.join(", ", old), old.size() == 1 ? "runs" : "run", RELEASE_BEFORE, RELEASE);
  }

  private boolean isTooOld(Node node, CompletableFuture<Encoded<Told>> call)
      throws InterruptedException {
    try {
      JsonNode status = Json.tree(call.get().bytes());
      if (!status.path("node").asString("").equals(node.name())
          || !status.path("cluster").asString("").equals(config.cluster())) {
        return false;
      }
      if (status.has("release")) {
        Version release = Version.parse(status.path("release").asString(""));
        return release.compareTo(Version.parse(RELEASE_BEFORE)) < 0;
      }
      // The answer has no field "release". Either the node runs release 1.3.0 or older, or it is a
      // replica that is still starting and has not joined its group. Report the node as too old
      // only in the first case.
      boolean waitsForGroup =
          node.role() != Role.FRONTEND
              && status.path("state").asString("").equals("starting")
              && !status.hasNonNull("term");
      return !waitsForGroup;
    } catch (ExecutionException | IOException _) {
      return false;
    }
  }
}
