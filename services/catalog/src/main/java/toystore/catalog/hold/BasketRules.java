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
 * The catalog's decisions about baskets, and how its stock follows the journal of the order log
 * (docs/internals/design/checkout.md). Like {@link HoldRules}, they use neither storage nor
 * network.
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

  /** Whether a basket waits for open holds. No other undecided answer depends on them. */
  public static boolean isContended(BasketHold.Answer answer) {
    return answer.equals(CONTENDED);
  }

  /**
   * Holds each line and each pool under a hold of its own, or none. A repetition has no further
   * effect.
   *
   * @param level the feature level of the order log, which must be able to record the answer
   * @param room bounds the pools in all answers of one command, which the request's size does not
   */
  public static BasketHold.Answer hold(
      HoldRules.Inventory inventory, BasketHold basket, long timeMs, int level, ByteBudget room) {
    Verdict verdict = judge(inventory, basket, level, room);
    return verdict.refusal() != null
        ? verdict.refusal()
        : grant(inventory, basket, verdict.shares(), timeMs);
  }

  /** Why {@link #hold} would hold nothing, or null if it would hold the basket. Changes nothing. */
  public static BasketHold.@Nullable Answer refusal(
      HoldRules.Inventory inventory, BasketHold basket, int level, ByteBudget room) {
    return judge(inventory, basket, level, room).refusal();
  }

  /** Why a basket gets nothing, or else what it takes of pools. */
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
    if (!demand.shares().isEmpty() && !room.admits(PoolShare.bytes(demand.shares()))) {
      return new Verdict(denied(new CheckoutAnswer.NoRoom()), List.of());
    }
    return new Verdict(
        repeated ? mismatch(inventory, basket, demand) : obstacle(inventory, basket, demand, level),
        demand.shares());
  }

  private static BasketHold.Granted grant(
      HoldRules.Inventory inventory, BasketHold basket, List<PoolShare> shares, long timeMs) {
    // The pools come first, so that each line gets the version after the whole basket.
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

  /** Why the open holds of a repeated basket are not those that it needs today, or null. */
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
    CheckoutAnswer problem = demand.problem() != null ? demand.problem() : demand.outOfTime();
    if (problem != null) {
      return denied(problem);
    }
    // The holds of a basket that no record uses can be released one by one, in any order.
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
   * Applies those moves of a page that come next, so that each is applied once and in its turn.
   *
   * @param followed the number of records whose moves were applied before
   * @param ordersBelow the stock accounts for all orders with numbers below this value
   * @return the new number of these records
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
    // A cancellation can overtake the report that settles the hold of its order.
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
        // Older files lack the reopening. The pool stays closed, but needs a new call-off.
        pool = pool.withSetup(Setups.calledOff(pool.saleSetup(), null, 0));
      }
      if (settleLacks(inventory, move, lines + i)) {
        pool = pool.holdLate(units, 0, true);
      }
      inventory.put(pool.move(move.way(), units), false);
    }
    for (int i = 0; i < lines; i++) {
      CheckoutRow.Line line = move.lines().get(i);
      int units = move.moved(line.name(), line.quantity());
      ProductRow before = HoldRules.productOrNew(inventory, line.name(), line.unitPriceCents());
      ProductRow product = before;
      if (settleLacks(inventory, move, i)) {
        product =
            adopt(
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
   * Ends one of the holds of a move that takes held units.
   *
   * @return whether the catalog lacks that hold, as only one with older files does
   */
  private static boolean settleLacks(HoldRules.Inventory inventory, StockMove move, int index) {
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
   * Older files may not know that a product has joined a pool, and must not sell past it. A move
   * without pools frees no product: its hold may be from before the product joined.
   */
  private static ProductRow adopt(
      HoldRules.Inventory inventory, ProductRow product, List<PoolUse> uses) {
    return uses.isEmpty() || Set.copyOf(uses).equals(Set.copyOf(product.saleSetup().uses()))
        ? product
        : EffectiveProduct.withUses(product, uses, inventory::product);
  }
}
