package toystore.sales.order.queue;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Basket;

/**
 * A basket for which checkouts wait. A queue has few different ones, so these alone tell whether
 * anybody fits.
 */
final class Wish {

  private final List<Basket.Line> lines;

  /** The number of checkouts that wait for this basket. The lock of the queue guards it. */
  int waiting;

  /** The leader has seen that the checkouts with lower numbers must end. This is not replicated. */
  volatile long endsBelow;

  /** What the setups of its products and pools allow a basket, whatever the stock is. */
  enum Prospect {
    ENDS,
    NOT_OPEN,
    OPEN
  }

  // What the leader's last plan has found, so that the next one need not read the lines again.
  Prospect prospect = Prospect.NOT_OPEN;

  /** The {@link SharedRows#setup} for which the other findings hold. */
  @Nullable Object setup;

  /** A product or pool that had too few units, or null. */
  @Nullable String lacks;

  /** The units that the basket needs of it. */
  int needs;

  Wish(List<Basket.Line> lines) {
    this.lines =
        lines.stream().map(line -> new Basket.Line(line.name().intern(), line.quantity())).toList();
  }

  List<Basket.Line> lines() {
    return lines;
  }

  /** The memory that a wish with these lines needs, in units of about 32 bytes. */
  static int weight(List<Basket.Line> lines) {
    return 4 + lines.size();
  }
}
