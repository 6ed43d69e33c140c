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
 * A request of the order leader to hold all lines of a basket, or none.
 *
 * @param keyId the key of the only record that may use this hold
 * @param claims what the customer has or wants besides this basket; a line without a claim has
 *     none. If null, only the order log checks limits, as older replicas expect
 * @param poolClaims likewise for pools, as far as the leader knows them
 * @param orLess whether a total below the expected one is accepted
 * @param inTurn see {@link #hasTurn}
 * @param brought the units of the old tickets of an exchange. Only further ones are held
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
   * The customer's other units of the product in one line.
   *
   * @param owned the units that count against a limit
   * @param pending the units that earlier baskets of the same batch want
   */
  public record Claim(int line, long owned, long pending) {}

  /** Like a {@link Claim}, for a pool. */
  public record PoolClaim(String name, long owned, long pending) {}

  /**
   * Whether the leader has checked the queues. Without this, a basket with a pool that has a queue
   * gets {@link NotInTurn}. Releases have stored only true or nothing, and the recordings of their
   * bytes also have false, which has always counted as true.
   */
  public boolean hasTurn() {
    return inTurn != null;
  }

  /** See {@link ByteBudget}. */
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

  /** What this basket needs of a stock. */
  public Demand demand(Function<String, @Nullable Article> stock) {
    return new Demand(lines, hasCustomer, stock).less(brought);
  }

  /** The hold of one line. */
  public Hold line(int index) {
    return part(index, lines.get(index).name(), lines.get(index).quantity());
  }

  /** The hold of one line or pool. An exchange can hold 0 units. */
  public Hold part(int index, String name, int units) {
    return new Hold(
        CheckoutIds.line(holdId, index), name, Demand.further(name, units, brought), keyId);
  }

  /**
   * One call to the catalog, which applies the moves, then the releases, then the holds.
   *
   * @param released holds of lines that no record will ever use
   * @param ownedForMs the sender knows nothing of older holds, such as those of its predecessors
   */
  public record Batch(
      StockMove.Page moves, List<UUID> released, List<BasketHold> holds, long ownedForMs)
      implements CborRecord {}

  /**
   * The answers to a batch, one for each hold.
   *
   * @param followed the number of records whose moves every front end shows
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
   * Nothing is held, because the leader did not know of a queue. It learns of the queue before the
   * request is repeated.
   */
  @CborTag(2)
  public record NotInTurn() implements Answer {}

  /**
   * The price, version and limit at which a line is held.
   *
   * @param limit the most units that one customer may have, or 0 for any number
   */
  public record Quote(long unitPriceCents, long version, long limit) {}

  /** The held units of one pool, and its limit as in {@link Quote}. */
  public record HeldPool(PoolShare share, long limit) {}
}
