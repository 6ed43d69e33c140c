package toystore.runtime.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The answer to the question "can people buy?". They can if the order replicas and the catalog each
 * have a leader that is ready, a front end reaches both leaders, and the store was not rolled back
 * (its data are not older than what it once acknowledged). Every display of the store's state uses
 * this same answer.
 *
 * @param canBuy whether people can buy, or null if a certificate problem prevents the asking
 *     process from reaching the nodes. It is never null if a front end asks, because a front end
 *     that cannot reach the nodes cannot sell either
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
