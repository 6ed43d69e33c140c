package toystore.order.log.leader;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import toystore.order.journal.JournalBook;
import toystore.protocol.api.ApiException;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.NodeReply;
import toystore.replica.PeerReader;
import toystore.replica.UpgradeGate;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;

/**
 * Raises the {@link FeatureLevel} of the store as soon as every replica of both groups knows a
 * higher one. An older replica would halt at the entries that came with it.
 */
public final class LevelUpgrade {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final JournalBook journal;
  private final OrderProposer proposer;
  private final PeerReader peers;
  private final Supplier<StoreConfig> settings;
  private final UpgradeGate gate = new UpgradeGate();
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

  /**
   * Asks the replicas, unless the store has the newest level. One that is down counts as what it
   * last said, so a new store that loses a node at once still sells. Only one thread calls this
   * method.
   *
   * @param newest the highest level that this replica knows
   */
  public void tryToRaise(int newest) throws Exception {
    if (journal.level() >= newest) {
      return;
    }

    int common = newest;
    List<String> missing = new ArrayList<>();
    for (Topology.Node node : settings.get().nodes()) {
      if (node.role() != Role.FRONTEND) {
        String why = ask(node.name());
        int level = known.getOrDefault(node.name(), FeatureLevel.NONE);
        common = Math.min(common, level);
        if (level < newest) {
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
  }

  /** Notes the level of a replica, and returns the reason for the case that it is too low. */
  private String ask(String node) {
    try {
      NodeReply reply = peers.reply(node, CheckoutPaths.KNOWN);
      if (!reply.ok()) {
        return " is starting";
      }

      known.put(node, UpgradeGate.toldLevel(reply.body()));
      return " runs an older version";
    } catch (IOException _) {
      return " does not answer";
    }
  }

  /** Throws an {@link ApiException} that names the obstacle unless the store has this level. */
  public void require(int level) throws InterruptedException {
    gate.await(() -> journal.level() >= level, this::obstacle);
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
