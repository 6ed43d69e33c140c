package toystore.protocol.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to call off a pool, which closes the pool and refunds its orders. The request chooses
 * what happens to the tickets of each product that uses the pool. Every such product needs a
 * choice, except in a dry run.
 *
 * @param products the choices for individual products
 * @param cancelOthers whether to cancel the tickets of all products that are not in {@code
 *     products}
 * @param fairShare an alternative to {@code cancelOthers} if the pool is an evening. A ticket that
 *     is valid for further evenings stays valid, and gets back the part of its price that belongs
 *     to this evening. Any other ticket is cancelled
 * @param number the number of the call-off to continue, or null if the request may begin a new
 *     call-off
 */
public record CallOffRequest(
    List<Item> products,
    boolean cancelOthers,
    boolean fairShare,
    boolean dryRun,
    @Added @Nullable Long number) {
  /**
   * Returns the request that continues the call-off after the given answer. It carries the number
   * of that call-off, so it cannot begin a new call-off if the pool was reopened in the meantime.
   */
  public CallOffRequest after(CallOff answer) {
    return new CallOffRequest(products, cancelOthers, fairShare, dryRun, answer.number());
  }

  /** The choice of what happens to the tickets of one product. */
  public record Item(String name, @Added @Nullable Boolean cancel, @Added @Nullable Price amount) {
    /** Returns the choice that cancels the product's tickets and refunds their value. */
    public static Item cancelling(String product) {
      return new Item(product, true, null);
    }

    /**
     * Returns the choice that refunds the given amount for each ticket of the product. The tickets
     * stay valid.
     */
    public static Item refunding(String product, Price each) {
      return new Item(product, null, each);
    }
  }
}
