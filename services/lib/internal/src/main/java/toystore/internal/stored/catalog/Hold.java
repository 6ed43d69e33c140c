package toystore.internal.stored.catalog;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.protocol.api.Added;

/**
 * A hold: units that the catalog sets aside for one purchase. The order leader requests a hold from
 * the catalog; a repeated request with the same hold id has no further effect. A hold ends when it
 * is settled (an order refers to the hold) or released (no order will ever refer to the hold).
 *
 * @param orderId the id of the only order that may refer to this hold; null if an older release
 *     created the hold
 */
public record Hold(UUID holdId, String name, int quantity, @Nullable UUID orderId)
    implements CborRecord {

  /**
   * One call of the order leader to the catalog. The call requests new holds and reports the
   * outcomes of earlier holds. Under load, outcomes need no additional call or fsync, because they
   * are sent together with new holds.
   */
  public record Batch(List<Hold> holds, Report report) implements CborRecord {
    public Batch {
      holds = List.copyOf(holds);
    }
  }

  /**
   * A settled hold.
   *
   * @param orderNumber the number of the order that refers to the hold, or {@link #UNKNOWN}
   */
  public record Settled(UUID holdId, long orderNumber) implements CborRecord {
    /**
     * The order number is unknown, because an older version of the store requested the hold without
     * an order id.
     */
    public static final long UNKNOWN = -1;
  }

  /** The outcomes of holds, which the order leader reports to the catalog. */
  public record Report(List<Settled> settled, List<UUID> released) implements CborRecord {
    public static final Report NONE = new Report(List.of(), List.of());

    public Report {
      settled = List.copyOf(settled);
      released = List.copyOf(released);
    }

    public boolean isEmpty() {
      return settled.isEmpty() && released.isEmpty();
    }

    /**
     * Returns the outcomes of this report, but leaves out the order numbers of the settled holds.
     */
    public Outcomes outcomes() {
      return new Outcomes(settled.stream().map(Settled::holdId).toList(), released);
    }
  }

  /**
   * The answers of the catalog to the holds of a {@link Batch}, in the same order.
   *
   * @param logTimeMs the catalog's log time (the latest timestamp in its Raft log), in milliseconds
   *     since 1970
   */
  public record Answers(long logTimeMs, List<Answer> answers) implements CborRecord {
    public Answers {
      answers = List.copyOf(answers);
    }
  }

  /** The answer of the catalog to the request for one hold. */
  public sealed interface Answer extends CborRecord {}

  /**
   * The catalog has set the units aside.
   *
   * @param version the version of the product after this hold
   */
  @CborTag(0)
  public record Granted(long unitPriceCents, long version) implements Answer {}

  /**
   * Too few units are on hand.
   *
   * @param contended whether there would be enough units if the open holds were released. The
   *     purchase must then wait for the outcomes of those holds
   */
  @CborTag(1)
  public record InsufficientStock(long left, @Added boolean contended)
      implements Answer, CborRecord.Lenient {}

  @CborTag(2)
  public record NoSuchProduct() implements Answer, CborRecord.Lenient {}

  /**
   * The hold has already been settled or released, so the request is a late duplicate. The order
   * leader must request another hold with a new id.
   */
  @CborTag(3)
  public record AlreadyEnded() implements Answer, CborRecord.Lenient {}

  /**
   * The product has a limit for each customer, so it can be held only as part of a basket that has
   * a customer.
   */
  @CborTag(4)
  public record NeedsCustomer() implements Answer, CborRecord.Lenient {}

  /**
   * The product has pools or sale times, so the order leader must request it as a basket, and not
   * with a single hold.
   */
  @CborTag(5)
  public record NeedsBasket() implements Answer, CborRecord.Lenient {}

  /** The outcomes of holds, in the form in which the catalog's Raft log stores them. */
  public record Outcomes(List<UUID> settled, List<UUID> released) implements CborRecord {
    public static final Outcomes NONE = new Outcomes(List.of(), List.of());

    public Outcomes {
      settled = List.copyOf(settled);
      released = List.copyOf(released);
    }
  }

  /**
   * A hold whose outcome the catalog does not know.
   *
   * @param orderId the id of the order for which the hold was requested; null if an older version
   *     of the store requested the hold
   */
  public record InDoubt(UUID holdId, @Nullable UUID orderId) implements CborRecord {}

  /**
   * A request of the catalog to the order leader to decide the outcome of holds
   * (docs/internals/design/purchase.md).
   */
  public record InDoubtBatch(List<InDoubt> holds) implements CborRecord {
    public InDoubtBatch {
      holds = List.copyOf(holds);
    }
  }
}
