package toystore.internal.stored.checkout;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.order.OrdersSince;
import toystore.protocol.api.Added;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Coded;

/**
 * A <em>move</em>: the change of stock that one journal record causes. The catalog applies the
 * moves in the order of the records.
 *
 * @param holdId the hold of the basket
 * @param firstOrder the order number of the first line, if the move sells the units
 * @param cancelled the order from which the units return, if the move is a cancellation
 * @param kept see {@link ExchangeLink#kept}
 */
public record StockMove(
    Way way,
    @Nullable UUID holdId,
    long firstOrder,
    List<CheckoutRow.Line> lines,
    OrdersSince.@Nullable Sale cancelled,
    @Added @Nullable List<PoolShare> pools,
    @Added @Nullable List<Basket.Line> kept,
    @Added @Nullable Closing closing)
    implements CborRecord {

  /**
   * Tells the catalog to mark a pool as called off, and to close its sale at the wall-clock time
   * {@code wallMs}.
   */
  public record Closing(String pool, CallOffState state, long wallMs) {}

  public StockMove(
      Way way,
      @Nullable UUID holdId,
      long firstOrder,
      List<CheckoutRow.Line> lines,
      OrdersSince.@Nullable Sale cancelled,
      @Nullable List<PoolShare> pools) {
    this(way, holdId, firstOrder, lines, cancelled, pools, null, null);
  }

  /**
   * Returns this move as a part of an exchange. The result lists the units that pass from the old
   * tickets to the new ones, and so stay sold. Returns this move unchanged if {@code exchange} is
   * null.
   */
  public StockMove in(@Nullable ExchangeLink exchange) {
    return exchange == null
        ? this
        : new StockMove(way, holdId, firstOrder, lines, cancelled, pools, exchange.kept(), null);
  }

  /**
   * Returns how many units of a product or pool this move actually changes. That is {@code units},
   * less the units that stay sold in an exchange because they pass from the old tickets to the new
   * ones.
   */
  public int moved(String name, int units) {
    return units - ExchangeLink.unitsOf(name, kept);
  }

  /**
   * Returns the units of pools that this move changes in addition to the products in its lines.
   * Each line and each pool has its own hold. The holds are numbered, first those of the lines and
   * then those of the pools.
   */
  public List<PoolShare> shares() {
    return requireNonNullElse(pools, List.of());
  }

  /** The state that the units leave, and the state that they enter. */
  public enum Way implements Coded {
    NONE(0, 0, 0),
    HELD_TO_RESERVED(1, 1, 0),
    HELD_TO_SOLD(2, 0, 1),
    RESERVED_TO_SOLD(3, -1, 1),
    RESERVED_TO_ON_HAND(4, -1, 0),
    SOLD_TO_ON_HAND(5, 0, -1);

    private final int code;
    private final int reserved;
    private final int sold;

    Way(int code, int reserved, int sold) {
      this.code = code;
      this.reserved = reserved;
      this.sold = sold;
    }

    @Override
    public int code() {
      return code;
    }

    /** Returns the change of the reserved count for each moved unit: -1, 0 or 1. */
    public int reserved() {
      return reserved;
    }

    /** Returns the change of the sold count for each moved unit: -1, 0 or 1. */
    public int sold() {
      return sold;
    }

    /**
     * Returns 1 if the move gives the units to a buyer, by reserving or selling them. Returns -1 if
     * it puts the units back on hand, and otherwise 0.
     */
    public int taken() {
      return reserved + sold;
    }
  }

  /**
   * A request of the catalog for the moves of the journal records from the number {@code from} on.
   */
  public record Since(long from) implements CborRecord {}

  /**
   * The moves of consecutive journal records.
   *
   * @param from the number of the first of these records
   * @param count the number of all records in the journal
   * @param level the feature level of the store. It is null in old log entries, where it means
   *     {@link FeatureLevel#CHECKOUTS}
   */
  public record Page(long from, List<StockMove> moves, long count, @Added @Nullable Integer level)
      implements CborRecord {
    public Page(long from, List<StockMove> moves, long count) {
      this(from, moves, count, null);
    }

    public long end() {
      return from + moves.size();
    }

    public int featureLevel() {
      return requireNonNullElse(level, FeatureLevel.CHECKOUTS);
    }
  }
}
