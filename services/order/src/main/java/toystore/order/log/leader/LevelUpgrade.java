package toystore.order.log.leader;

import static toystore.internal.call.Call.NOTHING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import toystore.internal.call.RefusedCallException;
import toystore.internal.stored.FeatureLevel;
import toystore.order.journal.JournalBook;
import toystore.replica.PeerReader;
import toystore.replica.StartupWait;
import toystore.runtime.cluster.NodeCalls;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Raises the {@link FeatureLevel} of the store. The base level needs nobody's consent. A later one
 * waits until every replica of both groups knows it, because an older replica would halt at it.
 */
public final class LevelUpgrade {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final JournalBook journal;
  private final OrderProposer proposer;
  private final PeerReader peers;
  private final Supplier<StoreConfig> settings;
  private final StartupWait gate = new StartupWait();
  private final Map<String, Integer> known = new HashMap<>();
  private volatile String obstacle = "not all have answered yet";

  public LevelUpgrade(
      JournalBook journal,
      OrderProposer proposer,
      PeerReader peers,
      Supplier<StoreConfig> settings) {
    this.journal = journal;
    this.proposer = proposer;
    this.peers = peers;
    this.settings = settings;
  }

  /** Must precede all other work of the leader. Logs nothing once the store has the base level. */
  public void raiseToBase() throws Exception {
    if (journal.level() < FeatureLevel.BASE) {
      proposer.raiseLevel(FeatureLevel.BASE, TIMEOUT);
    }
  }

  /**
   * Asks the replicas, unless the store has the newest level. One that is down counts as what it
   * last said, so a new store that loses a node at once still gets that level. Only one thread
   * calls this method.
   *
   * @return whether it should be called again
   */
  public boolean tryToRaise() throws Exception {
    if (journal.level() >= FeatureLevel.NEWEST) {
      return false;
    }

    int common = FeatureLevel.NEWEST;
    List<String> missing = new ArrayList<>();
    for (Topology.Node node : settings.get().nodes()) {
      if (node.role() != Role.FRONTEND) {
        String why = ask(node.name());
        int level = known.getOrDefault(node.name(), FeatureLevel.BASE);
        common = Math.min(common, level);
        if (level < FeatureLevel.NEWEST) {
          missing.add(node.name() + why);
        }
      }
    }

    if (!missing.isEmpty()) {
      obstacle = String.join(", ", missing);
    }

    if (common > journal.level()) {
      proposer.raiseLevel(common, TIMEOUT);
    }
    return true;
  }

  /** Notes the level of a replica, and returns the reason for the case that it is too low. */
  private String ask(String node) {
    try {
      known.put(node, peers.ask(node, NodeCalls.KNOWN_LEVEL.with(NOTHING)));
      return " runs an older version";
    } catch (RefusedCallException _) {
      return " is starting";
    } catch (IOException _) {
      return " does not answer";
    }
  }

  /** Whether the store has this level. The first calls wait for a store that has just started. */
  public boolean reaches(int level) throws InterruptedException {
    return gate.opens(() -> journal.level() >= level);
  }

  /** The replicas that keep the level from rising. */
  public String obstacle() {
    return obstacle;
  }
}
