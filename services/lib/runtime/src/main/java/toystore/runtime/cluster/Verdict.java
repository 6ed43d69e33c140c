package toystore.runtime.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The answer to the question "can people buy?". Every display of the store's state uses this same
 * answer.
 *
 * <p>People can buy if the order replicas and the catalog each have a leader that is ready, a front
 * end reaches both leaders, and the store was not rolled back. A rollback is an accident that
 * leaves the store with older data than it once acknowledged.
 *
 * @param canBuy whether people can buy, or null if this is unknown because a certificate problem
 *     prevents this process from reaching the nodes. It is never null if this process is a front
 *     end, because a front end that cannot reach the nodes cannot sell either
 * @param reason why people cannot buy or why the answer is unknown, or null if people can buy
 */
public record Verdict(@Nullable Boolean canBuy, @Nullable String reason) {
  static final Verdict YES = new Verdict(true, null);

  /** Returns the answer as an English sentence. */
  public String sentence() {
    if (canBuy == null) {
      return "It is not known whether people can buy: " + reason + ".";
    }
    return canBuy ? "People can buy." : "Nobody can buy: " + reason + ".";
  }
}
