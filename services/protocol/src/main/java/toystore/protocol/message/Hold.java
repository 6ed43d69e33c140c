package toystore.protocol.message;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.CborReader;
import toystore.protocol.codec.CborValue;
import toystore.protocol.codec.CborWriter;

/**
 * A hold (stock that is reserved for one purchase). The order leader requests a hold from the
 * catalog; a repeated request with the same hold id has no further effect. A hold ends when it is
 * settled (an order refers to the hold) or released (no order will ever refer to the hold).
 *
 * @param orderId the id of the only order that may refer to this hold; null if an older version
 *     created the hold
 */
public record Hold(UUID holdId, String name, int quantity, @Nullable UUID orderId)
    implements CborValue {
  @Override
  public void write(CborWriter out) {
    out.array(4).id(holdId).text(name).number(quantity).id(orderId);
  }

  /** Reads the encoding that {@link #write} produces. */
  public static Hold read(CborReader in) throws IOException {
    return in.array(4, i -> new Hold(i.id(), i.text(), i.intNumber(), i.idOrNull()));
  }

  /**
   * One call of the order leader to the catalog. The call requests new holds and reports the
   * outcomes of earlier holds. Under load, outcomes need no additional call or fsync, because they
   * are sent together with new holds.
   */
  public record Batch(List<Hold> holds, Report report) implements CborValue {
    public Batch {
      holds = List.copyOf(holds);
    }

    @Override
    public void write(CborWriter out) {
      report.write(out.array(2).list(holds));
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Batch read(CborReader in) throws IOException {
      return in.array(2, i -> new Batch(i.list(Hold::read), Report.read(i)));
    }
  }

  /**
   * A settled hold.
   *
   * @param orderNumber the number of the order that refers to the hold, or {@link #UNKNOWN}
   */
  public record Settled(UUID holdId, long orderNumber) implements CborValue {
    /**
     * The number is unknown, because an older version of the store requested the hold without an
     * order id.
     */
    public static final long UNKNOWN = -1;

    @Override
    public void write(CborWriter out) {
      out.array(2).id(holdId).number(orderNumber);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Settled read(CborReader in) throws IOException {
      return in.array(2, i -> new Settled(i.id(), i.number()));
    }
  }

  /** The outcomes of holds, which the order leader reports to the catalog. */
  public record Report(List<Settled> settled, List<UUID> released) implements CborValue {
    public static final Report NONE = new Report(List.of(), List.of());

    public Report {
      settled = List.copyOf(settled);
      released = List.copyOf(released);
    }

    @Override
    public void write(CborWriter out) {
      out.array(2).list(settled).ids(released);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Report read(CborReader in) throws IOException {
      return in.array(2, i -> new Report(i.list(Settled::read), i.list(CborReader::id)));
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
   * @param logTimeMs the time of the catalog's log, in milliseconds since 1970
   */
  public record Answers(long logTimeMs, List<Answer> answers) implements CborValue {
    public Answers {
      answers = List.copyOf(answers);
    }

    @Override
    public void write(CborWriter out) {
      out.array(2).number(logTimeMs).list(answers);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Answers read(CborReader in) throws IOException {
      return in.array(2, i -> new Answers(i.number(), i.list(Answer::read)));
    }
  }

  /** The answer of the catalog to the request for one hold. */
  public sealed interface Answer extends CborValue {
    @Override
    default void write(CborWriter out) {
      switch (this) {
        case Granted(long price, long version) ->
            out.array(2).number(0).array(2).number(price).number(version);
        case InsufficientStock(long left) -> out.array(2).number(1).array(1).number(left);
        case NoSuchProduct() -> out.array(2).number(2).array(0);
        case AlreadyEnded() -> out.array(2).number(3).array(0);
      }
    }

    /** Reads the encoding that {@link #write} produces. */
    static Answer read(CborReader in) throws IOException {
      return in.array(
          2,
          i ->
              switch (i.intNumber()) {
                case 0 -> i.array(2, f -> new Granted(f.number(), f.number()));
                case 1 -> i.array(1, f -> new InsufficientStock(f.number()));
                case 2 -> i.array(0, f -> new NoSuchProduct());
                case 3 -> i.array(0, f -> new AlreadyEnded());
                default -> throw i.failure("the answer to a hold");
              });
    }
  }

  /**
   * The catalog has reserved the stock.
   *
   * @param version the version of the product after this reservation
   */
  public record Granted(long unitPriceCents, long version) implements Answer {}

  public record InsufficientStock(long left) implements Answer {}

  public record NoSuchProduct() implements Answer {}

  /**
   * The hold has already been settled or released, so the request is a late duplicate. The order
   * leader must request another hold with a new id.
   */
  public record AlreadyEnded() implements Answer {}

  /** The outcomes of holds, as the log of the catalog contains them. */
  public record Outcomes(List<UUID> settled, List<UUID> released) implements CborValue {
    public static final Outcomes NONE = new Outcomes(List.of(), List.of());

    public Outcomes {
      settled = List.copyOf(settled);
      released = List.copyOf(released);
    }

    @Override
    public void write(CborWriter out) {
      out.array(2).ids(settled).ids(released);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static Outcomes read(CborReader in) throws IOException {
      return in.array(2, i -> new Outcomes(i.list(CborReader::id), i.list(CborReader::id)));
    }

    public boolean isEmpty() {
      return settled.isEmpty() && released.isEmpty();
    }
  }

  /**
   * A hold whose outcome the catalog does not know.
   *
   * @param orderId the id of the order for which the hold was requested; null if an older version
   *     of the store requested the hold
   */
  public record InDoubt(UUID holdId, @Nullable UUID orderId) implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(2).id(holdId).id(orderId);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static InDoubt read(CborReader in) throws IOException {
      return in.array(2, i -> new InDoubt(i.id(), i.idOrNull()));
    }
  }

  /**
   * A request of the catalog to the order leader to decide the outcome of holds
   * (docs/design/purchase.md).
   */
  public record InDoubtBatch(List<InDoubt> holds) implements CborValue {
    public InDoubtBatch {
      holds = List.copyOf(holds);
    }

    @Override
    public void write(CborWriter out) {
      out.list(holds);
    }

    /** Reads the encoding that {@link #write} produces. */
    public static InDoubtBatch read(CborReader in) throws IOException {
      return new InDoubtBatch(in.list(InDoubt::read));
    }
  }
}
