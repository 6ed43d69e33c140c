package toystore.protocol.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to call off a pool, which closes the pool and refunds its orders. For each product that
 * uses the pool, the request chooses whether the product's tickets are cancelled, or stay valid and
 * get a partial refund. Only a dry run may leave a product without such a choice.
 *
 * @param products the choices for individual products
 * @param cancelOthers whether to cancel the tickets of all products that are not in {@code
 *     products}
 * @param fairShare whether the tickets of all products that are not in {@code products} get their
 *     fair share, which is the part of the price that belongs to the called-off evening. A ticket
 *     that is valid for other evenings too stays valid, and any other ticket is cancelled. This is
 *     an alternative to {@code cancelOthers}, and requires the pool to be an evening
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
   * Returns the request with which a client continues an unfinished call-off after the given
   * answer. The request carries the number of that call-off. So it cannot accidentally begin a
   * second call-off if somebody has reopened the pool in the meantime.
   */
  public CallOffRequest after(CallOff answer) {
    return new CallOffRequest(products, cancelOthers, fairShare, dryRun, answer.number());
  }

  /**
   * The choice for one product: either cancel its tickets, or refund a fixed amount for each
   * ticket.
   */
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
