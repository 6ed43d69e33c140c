package toystore.catalog.hold;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductRow;
import toystore.catalog.times.Setups;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.order.OrdersSince;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.Demand;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refusal;

/**
 * The rules by which the catalog holds baskets and applies the moves of the journal
 * (docs/internals/design/checkout.md). A <em>move</em> is the change of stock that one record of
 * the journal causes. Like {@link HoldRules}, these rules use neither storage nor network.
 *
 * <p>Some rules handle a catalog with <em>outdated files</em>. Its files were replaced by an older
 * copy, so the journal can refer to holds, products and pools that the catalog does not have.
 */
public final class BasketRules {
  private static final BasketHold.Answer ENDED =
      denied(new CheckoutAnswer.Undecided("the hold of this request has ended"));
  private static final BasketHold.Answer CONTENDED =
      denied(new CheckoutAnswer.Undecided("purchases in progress hold the last units"));
  private static final BasketHold.Answer SAME_CUSTOMER =
      denied(new CheckoutAnswer.Undecided("other requests of this customer may use up a limit"));

  private static final BasketHold.Answer OTHER_POOLS =
      denied(new CheckoutAnswer.Undecided("a product has changed since this request got its hold"));
  private static final BasketHold.Answer LEVEL_TOO_LOW =
      denied(new CheckoutAnswer.Undecided("the order log does not know pools and sale times yet"));

  private BasketRules() {}

  /**
   * Returns whether the answer leaves a basket undecided because other open holds have the units
   * that it needs. The other undecided answers do not depend on open holds.
   */
  public static boolean isContended(BasketHold.Answer answer) {
    return answer.equals(CONTENDED);
  }

  /**
   * Holds the whole basket or nothing. Each line and each pool gets a hold of its own. A repeated
   * request has no further effect.
   *
   * @param level the feature level of the order log. A basket with pools or sale times stays
   *     undecided if the level is too low for them
   * @param room limits the total size of the answers to one command. Each answer lists the pools of
   *     its basket, whereas the request lists only products, so a small request can have large
   *     answers
   */
  public static BasketHold.Answer hold(
      HoldRules.Inventory inventory, BasketHold basket, long timeMs, int level, ByteBudget room) {
    Verdict verdict = judge(inventory, basket, level, room);
    return verdict.refusal() != null
        ? verdict.refusal()
        : grant(inventory, basket, verdict.shares(), timeMs);
  }

  /**
   * Returns the refusal that {@link #hold} would return, or null if it would hold the basket.
   * Changes nothing.
   */
  public static BasketHold.@Nullable Answer refusal(
      HoldRules.Inventory inventory, BasketHold basket, int level, ByteBudget room) {
    return judge(inventory, basket, level, room).refusal();
  }

  /**
   * The decision about a basket. If {@code refusal} is null, the basket can be held, and {@code
   * shares} lists the units that it takes from each pool.
   */
  private record Verdict(BasketHold.@Nullable Answer refusal, List<PoolShare> shares) {}

  private static Verdict judge(
      HoldRules.Inventory inventory, BasketHold basket, int level, ByteBudget room) {
    boolean repeated = true;
    for (int i = 0; i < basket.lines().size(); i++) {
      UUID id = CheckoutIds.line(basket.holdId(), i);
      if (inventory.openHold(id) == null) {
        if (HoldRules.hasEnded(inventory, id)) {
          return new Verdict(ENDED, List.of());
        }
        repeated = false;
      }
    }
    if (repeated
        && basket.lines().stream()
            .noneMatch(line -> requireNonNull(inventory.product(line.name())).shared())) {
      return new Verdict(null, List.of());
    }
    Demand demand = basket.demand(inventory::product);
    if (!demand.shares().isEmpty() && !room.tryAdd(PoolShare.bytes(demand.shares()))) {
      return new Verdict(denied(new CheckoutAnswer.NoRoom()), List.of());
    }
    return new Verdict(
        repeated ? mismatch(inventory, basket, demand) : obstacle(inventory, basket, demand, level),
        demand.shares());
  }

  private static BasketHold.Granted grant(
      HoldRules.Inventory inventory, BasketHold basket, List<PoolShare> shares, long timeMs) {
    // The version that clients see for a product is a sum that includes the versions of its pools,
    // and holding a pool raises the pool's version. So hold the pools first. The quote of each line
    // then has the version that the product has after the whole basket is held.
    List<BasketHold.HeldPool> pools = new ArrayList<>();
    for (PoolShare share : shares) {
      ProductRow pool = requireNonNull(inventory.product(share.name()));
      Hold part = basket.part(basket.lines().size() + pools.size(), share.name(), share.units());
      var _ = open(inventory, pool, part, timeMs);
      pools.add(new BasketHold.HeldPool(share, pool.unitsPerCustomer()));
    }
    List<BasketHold.Quote> quoted = new ArrayList<>();
    for (int i = 0; i < basket.lines().size(); i++) {
      Hold line = basket.line(i);
      ProductRow product = requireNonNull(inventory.product(line.name()));
      HoldRow held = open(inventory, product, line, timeMs);
      quoted.add(
          new BasketHold.Quote(held.unitPriceCents(), held.version(), product.unitsPerCustomer()));
    }
    return new BasketHold.Granted(quoted, pools.isEmpty() ? null : pools);
  }

  private static HoldRow open(
      HoldRules.Inventory inventory, ProductRow row, Hold wanted, long timeMs) {
    HoldRow open = inventory.openHold(wanted.holdId());
    return open == null ? HoldRules.open(inventory, row, wanted, timeMs) : open;
  }

  /**
   * Checks a repeated request whose holds are already open. Returns a refusal if these holds differ
   * from the holds that the basket needs now, for example because a product uses other pools.
   * Otherwise returns null.
   */
  private static BasketHold.@Nullable Answer mismatch(
      HoldRules.Inventory inventory, BasketHold basket, Demand demand) {
    if (demand.problem() != null) {
      return OTHER_POOLS;
    }
    List<Demand.Need> needs = demand.needs();
    for (int i = basket.lines().size(); i < needs.size(); i++) {
      HoldRow open = inventory.openHold(CheckoutIds.line(basket.holdId(), i));
      if (open == null
          || !open.name().equals(needs.get(i).article().name())
          || open.quantity() != needs.get(i).units()) {
        return OTHER_POOLS;
      }
    }
    HoldRow further = inventory.openHold(CheckoutIds.line(basket.holdId(), needs.size()));
    return further != null && basket.keyId().equals(further.orderId()) ? OTHER_POOLS : null;
  }

  private static BasketHold.@Nullable Answer obstacle(
      HoldRules.Inventory inventory, BasketHold basket, Demand demand, int level) {
    if (level < FeatureLevel.POOLS
        && basket.lines().stream()
            .map(line -> inventory.product(line.name()))
            .anyMatch(row -> row != null && row.needsBasket())) {
      return LEVEL_TOO_LOW;
    }
    CheckoutAnswer problem = demand.problem() != null ? demand.problem() : demand.saleTimeRefusal();
    if (problem != null) {
      return denied(problem);
    }
    // A basket must not be held a second time. The caller has checked this for the holds of the
    // basket's lines. Each pool of the basket has a separate hold, so check these holds too: if one
    // of them is open or has ended, the basket was held before. (The holds of a basket need not end
    // together. If no journal record uses the basket, they can be released one by one, in any
    // order.)
    for (int i = basket.lines().size(); i < demand.needs().size(); i++) {
      UUID id = CheckoutIds.line(basket.holdId(), i);
      if (inventory.openHold(id) != null || HoldRules.hasEnded(inventory, id)) {
        return ENDED;
      }
    }
    if (!basket.hasTurn() && !demand.queues().isEmpty()) {
      return new BasketHold.NotInTurn();
    }
    List<Refusal.Line> lacking = demand.shortage();
    if (!lacking.isEmpty()) {
      return demand.holdsMayCover() ? CONTENDED : denied(new CheckoutAnswer.OutOfStock(lacking));
    }
    return demand.missesTotal(basket.expectedCents(), basket.orLess())
        ? denied(new CheckoutAnswer.PriceChanged(demand.totalCents(), null))
        : limitObstacle(basket, demand);
  }

  private static BasketHold.@Nullable Answer limitObstacle(BasketHold basket, Demand demand) {
    if (basket.claims() == null && basket.poolClaims() == null) {
      return null;
    }
    Map<String, Long> owned = new HashMap<>();
    Map<String, Long> wanted = new HashMap<>();
    for (BasketHold.Claim claim :
        requireNonNullElse(basket.claims(), List.<BasketHold.Claim>of())) {
      String name = basket.lines().get(claim.line()).name();
      owned.put(name, claim.owned());
      wanted.put(name, claim.owned() + claim.pending());
    }
    for (BasketHold.PoolClaim claim :
        requireNonNullElse(basket.poolClaims(), List.<BasketHold.PoolClaim>of())) {
      owned.put(claim.name(), claim.owned());
      wanted.put(claim.name(), claim.owned() + claim.pending());
    }
    List<Refusal.Line> over = demand.overLimit(name -> owned.getOrDefault(name, 0L));
    if (!over.isEmpty()) {
      return denied(new CheckoutAnswer.OverLimit(over));
    }
    return demand.overLimit(name -> wanted.getOrDefault(name, 0L)).isEmpty() ? null : SAME_CUSTOMER;
  }

  private static BasketHold.Answer denied(CheckoutAnswer why) {
    return new BasketHold.Denied(why);
  }

  /**
   * Applies those moves of a page that were not applied yet, so that each move is applied once and
   * in the order of the journal. Ignores the whole page if moves before its first move are still
   * missing.
   *
   * @param followed the number of journal records whose moves were applied before
   * @param ordersBelow the stock already counts all orders with numbers below this value as sold
   * @return the number of journal records whose moves are applied afterwards
   */
  public static long follow(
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
    if (move.closing() instanceof StockMove.Closing(String name, CallOffState state, long wallMs)) {
      ProductRow pool = poolOrNew(inventory, name);
      if (pool.saleSetup().calledOff() != state) {
        inventory.put(
            pool.withSetup(Setups.calledOff(pool.saleSetup(), state, wallMs)).nextVersion(), false);
      }
    }
    // A cancellation can arrive before the order leader has reported the order itself, so that the
    // order's units are still only held. Count them as sold first, so that the cancellation can
    // return them.
    OrdersSince.Sale order = move.cancelled();
    if (order != null
        && order.number() >= ordersBelow
        && !CheckoutIds.isFromJournal(order.holdId())) {
      var _ = HoldRules.account(inventory, order);
    }
    int lines = move.lines().size();
    for (int i = 0; i < move.shares().size(); i++) {
      PoolShare share = move.shares().get(i);
      int units = move.moved(share.name(), share.units());
      ProductRow pool = poolOrNew(inventory, share.name());
      if (move.way().taken() > 0 && pool.saleSetup().calledOff() == CallOffState.DONE) {
        // This move sells or reserves units of a pool that this catalog regards as called off. So a
        // seller must have reopened the pool, and the catalog has outdated files that lack this
        // change. Keep the pool closed, but remove its called-off state, because the finished
        // call-off did not refund the new orders.
        pool = pool.withSetup(Setups.calledOff(pool.saleSetup(), null, 0));
      }
      if (settleOrReportMissing(inventory, move, lines + i)) {
        pool = pool.holdLate(units, 0, true);
      }
      inventory.put(pool.move(move.way(), units), false);
    }
    for (int i = 0; i < lines; i++) {
      CheckoutRow.Line line = move.lines().get(i);
      int units = move.moved(line.name(), line.quantity());
      ProductRow before = HoldRules.productOrNew(inventory, line.name(), line.unitPriceCents());
      ProductRow product = before;
      if (settleOrReportMissing(inventory, move, i)) {
        product =
            withRecordedPools(
                inventory,
                before.holdLate(units, line.productVersion(), true),
                PoolShare.usesOf(move.shares(), i));
      }
      product = product.move(move.way(), units);
      inventory.put(product, product.version() != before.version());
    }
  }

  private static ProductRow poolOrNew(HoldRules.Inventory inventory, String name) {
    ProductRow pool = inventory.product(name);
    return pool == null ? ProductRow.unknownPool(name, inventory.nextPosition()) : pool;
  }

  /**
   * Settles the hold of one line or pool, if the move turns held units into reserved or sold units.
   * Does nothing for other moves.
   *
   * @param index the position of the hold in the basket, in which the lines come before the pools
   * @return true if the move needs this hold but the hold is not open. This happens only in a
   *     catalog with outdated files
   */
  private static boolean settleOrReportMissing(
      HoldRules.Inventory inventory, StockMove move, int index) {
    if (move.way().taken() <= 0) {
      return false;
    }
    UUID holdId = CheckoutIds.line(requireNonNull(move.holdId()), index);
    boolean open = inventory.openHold(holdId) != null;
    if (open || !HoldRules.hasEnded(inventory, holdId)) {
      inventory.end(holdId, true);
    }
    return !open;
  }

  /**
   * Returns the product with its list of pools replaced by {@code uses}, the pools that it used
   * according to a move. A catalog with outdated files may not know that the product has joined a
   * pool, and would otherwise sell it without regard to the pool's stock.
   *
   * <p>If {@code uses} is empty, the product keeps its pools, because the hold of the move may have
   * been made before the product joined them.
   */
  private static ProductRow withRecordedPools(
      HoldRules.Inventory inventory, ProductRow product, List<PoolUse> uses) {
    return uses.isEmpty() || Set.copyOf(uses).equals(Set.copyOf(product.saleSetup().uses()))
        ? product
        : EffectiveProduct.withUses(product, uses, inventory::product);
  }
}
