package toystore.sales.order.queue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Basket;

/**
 * One distinct basket in a pool's queue, shared by all waiting checkouts that want exactly these
 * lines. A queue has few distinct baskets, so the leader checks only these to find out whether any
 * checkout can be served.
 */
final class WantedBasket {

  private final List<Basket.Line> lines;

  /**
   * The number of checkouts that wait for this basket. Guarded by the monitor of the {@link
   * PoolQueue}.
   */
  int waiting;

  /**
   * The checkouts with this basket whose number is below this value must expire, for example
   * because the sale has closed. Only the leader sets the value, and it is not replicated.
   */
  volatile long endsBelow;

  /**
   * What happens to the checkouts that wait for a basket, according to the sale setups of its
   * products and pools and regardless of the stock. They must expire ({@code ENDS}), must wait for
   * the sale to open ({@code NOT_OPEN}), or can be served ({@code OPEN}).
   */
  enum Prospect {
    ENDS,
    NOT_OPEN,
    OPEN
  }

  // The following fields cache the findings of the leader's last plan, so that the next plan need
  // not check the basket's lines again.
  Prospect prospect = Prospect.NOT_OPEN;

  /** The value of {@link SharedRows#setup} for which the cached findings are valid. */
  @Nullable Object setup;

  /** The name of a product or pool that had too few units for this basket, or null. */
  @Nullable String lacks;

  /** The number of units that the basket needs of the product or pool in {@link #lacks}. */
  int needs;

  WantedBasket(List<Basket.Line> lines) {
    this.lines =
        lines.stream().map(line -> new Basket.Line(line.name().intern(), line.quantity())).toList();
  }

  List<Basket.Line> lines() {
    return lines;
  }

  /**
   * Returns the memory that a basket with these lines takes in a queue, in units of about 32 bytes.
   */
  static int weight(List<Basket.Line> lines) {
    return 4 + lines.size();
  }
}
