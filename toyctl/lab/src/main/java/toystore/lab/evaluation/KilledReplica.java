package toystore.lab.evaluation;

/**
 * An order replica that the evaluation killed while the clients were running.
 *
 * @param duringPurchases whether the clients had already placed an order in the current round of
 *     the measurement when the replica was killed
 */
public record KilledReplica(String node, boolean leader, boolean duringPurchases) {
  String inWords() {
    return leader ? node + " (leader)" : node;
  }
}
