package toystore.catalog.state;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Refusal;
import toystore.protocol.message.Hold;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.StockMove;

/**
 * The catalog's decisions about baskets, and how its stock follows the journal of the order log
 * (docs/design/checkout.md). Like {@link HoldRules}, they use neither storage nor network.
 */
public final class BasketRules {
  private static final BasketHold.Answer ENDED =
      denied(new SaleAnswer.Undecided("the hold of this request has ended"));
  private static final BasketHold.Answer CONTENDED =
      denied(new SaleAnswer.Undecided("purchases in progress hold the last units"));
  private static final BasketHold.Answer SAME_CUSTOMER =
      denied(new SaleAnswer.Undecided("other requests of this customer may use up a limit"));

  private BasketRules() {}

  /** Whether a basket waits for open holds. No other undecided answer depends on them. */
  public static boolean isContended(BasketHold.Answer answer) {
    return answer.equals(CONTENDED);
  }

  /** Holds each line under a hold of its own, or none. A repetition has no further effect. */
  static BasketHold.Answer hold(HoldRules.Inventory inventory, BasketHold basket, long timeMs) {
    List<Hold> lines = IntStream.range(0, basket.lines().size()).mapToObj(basket::line).toList();
    List<Hold> missing =
        lines.stream().filter(line -> inventory.openHold(line.holdId()) == null).toList();
    if (missing.stream().anyMatch(line -> HoldRules.hasEnded(inventory, line.holdId()))) {
      return ENDED;
    }
    BasketHold.Answer obstacle = missing.isEmpty() ? null : obstacle(inventory, basket);
    if (obstacle != null) {
      return obstacle;
    }
    List<BasketHold.Terms> terms = new ArrayList<>();
    for (Hold line : lines) {
      ProductRow product = requireNonNull(inventory.product(line.name()));
      HoldRow open = inventory.openHold(line.holdId());
      HoldRow held = open == null ? HoldRules.open(inventory, product, line, timeMs) : open;
      terms.add(
          new BasketHold.Terms(held.unitPriceCents(), held.version(), product.unitsPerCustomer()));
    }
    return new BasketHold.Granted(terms);
  }

  private static BasketHold.@Nullable Answer obstacle(
      HoldRules.Inventory inventory, BasketHold basket) {
    List<Refusal.Line> lacking = new ArrayList<>();
    boolean certain = false;
    long totalCents = 0;
    for (Basket.Line line : basket.lines()) {
      ProductRow product = inventory.product(line.name());
      if (product == null || product.retired()) {
        return denied(new SaleAnswer.NoProduct(line.name()));
      }
      if (product.unitsPerCustomer() > 0 && !basket.hasCustomer()) {
        return denied(new SaleAnswer.Failed(ApiException.needsCustomer(line.name()).problem()));
      }
      if (product.onHand() < line.quantity()) {
        lacking.add(new Refusal.Line(line.name(), line.quantity(), product.onHand()));
        certain |= !product.mayCover(line.quantity());
      }
      totalCents += product.priceCents() * line.quantity();
    }
    if (!lacking.isEmpty()) {
      return certain ? denied(new SaleAnswer.OutOfStock(lacking)) : CONTENDED;
    }
    Long expected = basket.expectedCents();
    return expected == null || expected == totalCents
        ? limitObstacle(inventory, basket)
        : denied(new SaleAnswer.PriceChanged(totalCents));
  }

  private static BasketHold.@Nullable Answer limitObstacle(
      HoldRules.Inventory inventory, BasketHold basket) {
    List<BasketHold.Claim> claims = basket.claims();
    if (claims == null) {
      return null;
    }
    Map<Integer, BasketHold.Claim> byLine = new HashMap<>();
    claims.forEach(claim -> byLine.put(claim.line(), claim));
    List<Refusal.Line> over = new ArrayList<>();
    boolean waits = false;
    for (int i = 0; i < basket.lines().size(); i++) {
      Basket.Line line = basket.lines().get(i);
      long limit = requireNonNull(inventory.product(line.name())).unitsPerCustomer();
      if (limit > 0) {
        BasketHold.Claim claim = byLine.getOrDefault(i, new BasketHold.Claim(i, 0, 0));
        long available = Math.max(0, limit - claim.owned());
        if (available < line.quantity()) {
          over.add(new Refusal.Line(line.name(), line.quantity(), available));
        }
        waits |= available - claim.pending() < line.quantity();
      }
    }
    if (!over.isEmpty()) {
      return denied(new SaleAnswer.OverLimit(over));
    }
    return waits ? SAME_CUSTOMER : null;
  }

  private static BasketHold.Answer denied(SaleAnswer why) {
    return new BasketHold.Denied(why);
  }

  /**
   * Applies those moves of a page that come next, so that each is applied once and in its turn.
   *
   * @param followed the number of records whose moves were applied before
   * @param ordersBelow the stock accounts for all orders with numbers below this value
   * @return the new number of these records
   */
  static long follow(
      HoldRules.Inventory inventory, long followed, long ordersBelow, StockMove.Page page) {
    if (page.from() > followed) {
      return followed;
    }
    page.moves().stream()
        .skip(followed - page.from())
        .forEach(move -> apply(inventory, move, ordersBelow));
    return Math.max(followed, page.end());
  }

  private static void apply(HoldRules.Inventory inventory, StockMove move, long ordersBelow) {
    // A cancellation can overtake the report that settles the hold of its order.
    OrdersSince.Sale order = move.cancelled();
    if (order != null && order.number() >= ordersBelow && !SaleIds.isFromJournal(order.holdId())) {
      var _ = HoldRules.account(inventory, order);
    }
    for (int i = 0; i < move.lines().size(); i++) {
      CheckoutRow.Line line = move.lines().get(i);
      ProductRow before = HoldRules.productOrNew(inventory, line.name(), line.unitPriceCents());
      ProductRow product = before;
      if (move.way().taken() > 0) {
        UUID holdId = SaleIds.line(requireNonNull(move.holdId()), i);
        boolean open = inventory.openHold(holdId) != null;
        // Only a catalog with older files lacks the hold.
        product = open ? before : before.holdLate(line.quantity(), line.productVersion(), true);
        if (open || !HoldRules.hasEnded(inventory, holdId)) {
          inventory.end(holdId, true);
        }
      }
      product = product.move(move.way(), line.quantity());
      inventory.put(product, product.version() != before.version());
    }
  }
}
