package toystore.internal.stored.step;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Article;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.Added;
import toystore.protocol.api.Basket;

/**
 * A request of the order leader to the catalog to hold either all lines of a basket or none.
 *
 * @param keyId the id of the request that the hold is for. Only the journal record with this id as
 *     its key may use the hold
 * @param claims for each line, the units of its product that the customer has or wants apart from
 *     this basket. The catalog needs them to check the limits for each customer. A line is left out
 *     if the customer has no such units. If the list is null, the catalog checks no limits, which
 *     is how older replicas behave. The order log checks the limits in any case
 * @param poolClaims like {@code claims}, for the pools that the basket uses according to the
 *     leader's copy of the catalog's rows
 * @param orLess whether a total below {@code expectedCents} is accepted
 * @param inTurn see {@link #hasTurn}
 * @param brought for an exchange, the units of the old tickets. The catalog holds only the units
 *     that the basket needs beyond these
 */
public record BasketHold(
    UUID holdId,
    UUID keyId,
    List<Basket.Line> lines,
    boolean hasCustomer,
    @Nullable Long expectedCents,
    @Added @Nullable List<Claim> claims,
    @Added @Nullable List<PoolClaim> poolClaims,
    @Added boolean orLess,
    @Added @Nullable Boolean inTurn,
    @Added @Nullable List<Basket.Line> brought)
    implements CborRecord {

  public BasketHold(
      UUID holdId,
      UUID keyId,
      List<Basket.Line> lines,
      boolean hasCustomer,
      @Nullable Long expectedCents) {
    this(holdId, keyId, lines, hasCustomer, expectedCents, null, null, false, null, null);
  }

  /**
   * The units of one line's product that the customer has or wants apart from this basket.
   *
   * @param line the index of the line
   * @param owned the units that the customer already has, and that count against a limit
   * @param pending the units that the customer's earlier baskets in the same batch ask for
   */
  public record Claim(int line, long owned, long pending) {}

  /** Like a {@link Claim}, for a pool. */
  public record PoolClaim(String name, long owned, long pending) {}

  /**
   * Returns whether the order leader has checked that this basket may take its units without
   * overtaking any checkout that waits in a queue. If the leader has not checked this, and the
   * basket uses a pool with a queue, the catalog answers {@link NotInTurn}.
   *
   * <p>Any value of {@code inTurn} other than null counts as true, even false. No release has
   * stored false. That value occurs only in the recorded bytes of the compatibility tests, and has
   * always counted as true.
   */
  public boolean hasTurn() {
    return inTurn != null;
  }

  /** Returns the size of this request for a {@link ByteBudget}. */
  public int bytes() {
    return ByteBudget.FIXED
        + ExchangeLink.bytes(brought)
        + lines.stream().mapToInt(line -> ByteBudget.of(line.name())).sum();
  }

  public BasketHold withClaims(List<Claim> ofLines, @Nullable List<PoolClaim> ofPools) {
    return with(ofLines, ofPools, orLess, inTurn, brought);
  }

  public BasketHold orCheaper() {
    return with(claims, poolClaims, true, inTurn, brought);
  }

  public BasketHold withTurn() {
    return with(claims, poolClaims, orLess, true, brought);
  }

  public BasketHold bringing(List<Basket.Line> units) {
    return with(claims, poolClaims, orLess, inTurn, units);
  }

  private BasketHold with(
      @Nullable List<Claim> ofLines,
      @Nullable List<PoolClaim> ofPools,
      boolean less,
      @Nullable Boolean turn,
      @Nullable List<Basket.Line> units) {
    return new BasketHold(
        holdId, keyId, lines, hasCustomer, expectedCents, ofLines, ofPools, less, turn, units);
  }

  /**
   * Returns the units that this basket needs of each product and pool.
   *
   * @param stock returns the product or pool with a given name, or null
   */
  public Demand demand(Function<String, @Nullable Article> stock) {
    return new Demand(lines, hasCustomer, stock).less(brought);
  }

  /** Returns the hold for the line at this index. */
  public Hold line(int index) {
    return part(index, lines.get(index).name(), lines.get(index).quantity());
  }

  /**
   * Returns the hold for one line or pool. In an exchange, the hold has 0 units if the old tickets
   * cover the need.
   */
  public Hold part(int index, String name, int units) {
    return new Hold(
        CheckoutIds.line(holdId, index), name, Demand.additionalUnits(name, units, brought), keyId);
  }

  /**
   * One call of the order leader to the catalog. The catalog first applies the stock changes in
   * {@code moves}, then releases holds, and then decides the new holds.
   *
   * @param released the ids of holds that no journal record will ever use
   * @param ownedForMs for how many milliseconds the order leader has been tracking the holds that
   *     it requests. It will never report the outcome of an older hold, such as a hold of an
   *     earlier leader. So the catalog must ask for the outcomes of those holds
   */
  public record Batch(
      StockMove.Page moves, List<UUID> released, List<BasketHold> holds, long ownedForMs)
      implements CborRecord {}

  /**
   * The answers to a batch, one for each hold.
   *
   * @param followed the number of journal records that the catalog has applied to its stock. Every
   *     front end already shows the resulting stock
   */
  public record Answers(long logTimeMs, long followed, List<Answer> answers)
      implements CborRecord {}

  /** The catalog's answer to one basket. */
  public sealed interface Answer extends CborRecord {}

  /** All lines are held, at these prices. */
  @CborTag(0)
  public record Granted(List<Quote> lines, @Added @Nullable List<HeldPool> pools)
      implements Answer {}

  /** Nothing is held. */
  @CborTag(1)
  public record Denied(CheckoutAnswer why) implements Answer {}

  /**
   * Nothing is held, because the basket uses a pool with a queue that the order leader did not know
   * about. The leader learns of the queue before the request is repeated.
   */
  @CborTag(2)
  public record NotInTurn() implements Answer {}

  /**
   * The price, version and limit at which a line is held.
   *
   * @param limit the most units that one customer may have, or 0 for any number
   */
  public record Quote(long unitPriceCents, long version, long limit) {}

  /** The held units of one pool, and the pool's limit for each customer as in {@link Quote}. */
  public record HeldPool(PoolShare share, long limit) {}
}
