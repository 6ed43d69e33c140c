package toystore.order.queue;

import java.util.List;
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
