package toystore.runtime.cluster;

import org.jspecify.annotations.Nullable;

/**
 * The answer to "can people buy?". They can if the order replicas and the catalog each have a
 * leader that is ready, a front end reaches both, and the store has not gone back. Every view shows
 * this one answer.
 *
 * @param canBuy null if certificates keep the observer from asking the nodes. A front end always
 *     knows the answer, because it cannot sell without these nodes
 * @param reason what is missing, or null if people can buy
 */
public record Verdict(@Nullable Boolean canBuy, @Nullable String reason) {
  static final Verdict YES = new Verdict(true, null);

  /** The answer as a sentence. */
  public String sentence() {
    if (canBuy == null) {
      return "It is not known whether people can buy: " + reason + ".";
    }
    return canBuy ? "People can buy." : "Nobody can buy: " + reason + ".";
  }
}
