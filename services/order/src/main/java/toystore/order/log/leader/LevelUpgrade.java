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
 * Raises the store's {@link FeatureLevel}, which determines the kinds of entries that the leader
 * may propose.
 *
 * <p>The <i>base level</i> is the highest level of the previous release. Every running node
 * supports it, so the leader raises the store to that level without asking the nodes. It raises the
 * store to a higher level only after every order replica and every catalog replica has reported
 * that it supports the level. An older replica would halt at an entry of a level that it does not
 * support.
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

  /**
   * Raises the store to the base level. The leader must call this before any other work. Proposes
   * nothing if the store already has that level.
   */
  public void raiseToBase() throws Exception {
    if (journal.level() < FeatureLevel.BASE) {
      proposer.raiseLevel(FeatureLevel.BASE, TIMEOUT);
    }
  }

  /**
   * Asks each replica for the highest level that it supports, and raises the store to the highest
   * level that all of them support. Does nothing if the store already has the newest level. Only
   * one thread calls this method.
   *
   * <p>For a replica that is down, its last answer is used. So a new store still reaches the newest
   * level if one of its nodes fails right after the start.
   *
   * @return whether this method should be called again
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

  /**
   * Asks a replica for the highest level that it supports, and remembers the answer. Returns a
   * phrase such as "does not answer". If the replica's level is too low, {@link #obstacle()} shows
   * this phrase after the replica's name.
   */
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

  /**
   * Returns whether the store has at least this level. The first calls after a start wait briefly,
   * because the leader may be about to raise the level.
   */
  public boolean reaches(int level) throws InterruptedException {
    return gate.becomesReady(() -> journal.level() >= level);
  }

  /**
   * Returns a text for error messages that says which replicas keep the level from rising, and why.
   */
  public String obstacle() {
    return obstacle;
  }
}
