package toystore.protocol.sale;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.FeedEvent;
import toystore.protocol.codec.Added;
import toystore.protocol.codec.CborRecord;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.codec.Coded;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.token.TokenChange;
import toystore.protocol.token.TokenTable;

/**
 * One record of the journal, which the order replicas keep beside the orders. A record never
 * changes, and is understood without any other.
 *
 * @param number 0, 1, 2, … without gaps
 * @param orders the number of orders before this record, which gives its place in the feed
 * @param key the request that made this record, if a repetition of it must be recognised
 * @param checkout the checkout after the change
 * @param hash the running hash of the journal, in lower-case hex
 */
public record SaleRecord(
    long number,
    Stamp stamp,
    long orders,
    Kind kind,
    @Nullable Key key,
    @Nullable CheckoutRow checkout,
    @Nullable Cancelled cancelled,
    String hash,
    @Added @Nullable TokenChange tokens)
    implements CborRecord {
  public SaleRecord(
      long number,
      Stamp stamp,
      long orders,
      Kind kind,
      @Nullable Key key,
      @Nullable CheckoutRow checkout,
      @Nullable Cancelled cancelled,
      String hash) {
    this(number, stamp, orders, kind, key, checkout, cancelled, hash, null);
  }

  /** What has happened, and what it means for the feed and for the stock. */
  public enum Kind implements Coded {
    /** All replicas know checkouts, or a restored store has begun to run. */
    BEGUN(0, null, StockMove.Way.NONE),
    RESERVED(1, "checkout.reserved", StockMove.Way.HELD_TO_RESERVED),
    EXTENDED(2, "checkout.extended", StockMove.Way.NONE),
    CONFIRMED(3, "checkout.confirmed", StockMove.Way.RESERVED_TO_SOLD),
    RELEASED(4, "checkout.released", StockMove.Way.RESERVED_TO_ON_HAND),
    EXPIRED(5, "checkout.expired", StockMove.Way.RESERVED_TO_ON_HAND),
    /** A late payment has confirmed an expired checkout. */
    RETAKEN(6, "checkout.confirmed", StockMove.Way.HELD_TO_SOLD),
    /** An expired checkout was closed, or the key of an extension without effect was stored. */
    NOTED(7, null, StockMove.Way.NONE),
    /** A purchase with a customer. Clients see only its order. */
    PURCHASED(8, null, StockMove.Way.HELD_TO_SOLD),
    RETURNED(9, FeedEvent.ORDER_CANCELLED, StockMove.Way.SOLD_TO_ON_HAND),
    WRITTEN_OFF(10, FeedEvent.ORDER_CANCELLED, StockMove.Way.NONE),
    /** The store was restored. No earlier checkout can be confirmed any more. */
    RESTORED(11, null, StockMove.Way.NONE),
    /** The access tokens have changed. */
    TOKENS(12, null, StockMove.Way.NONE);

    private final int code;
    private final @Nullable String event;
    private final StockMove.Way way;

    Kind(int code, @Nullable String event, StockMove.Way way) {
      this.code = code;
      this.event = event;
      this.way = way;
    }

    @Override
    public int code() {
      return code;
    }

    /** The type of the event in the feed, or null if there is none. */
    public @Nullable String event() {
      return event;
    }

    public StockMove.Way way() {
      return way;
    }
  }

  /**
   * The entry of the order log that made a record.
   *
   * @param timeMs the time of the log
   * @param wallMs the wall clock of the leader, which is only for people
   */
  public record Stamp(long logIndex, long timeMs, long wallMs) {}

  /**
   * Identifies a request.
   *
   * @param digest tells the request from another one with the same id
   */
  public record Key(UUID id, UUID digest) {}

  /** An order with its customer, if it has one. */
  public record Bought(OrdersSince.Sale order, @Nullable String customer) {}

  /** A cancellation with its order, which may be archived later. */
  public record Cancelled(Bought from, Cancellation cancellation) {}

  /** This record with the running hash that follows from the hash of the previous record. */
  public SaleRecord after(RunningHash hasher, String before) {
    ByteBuffer bytes = ByteBuffer.wrap(CborWriter.bytes(withHash("")));
    return withHash(RunningHash.hex(hasher.next(HexFormat.of().parseHex(before), bytes)));
  }

  private SaleRecord withHash(String newHash) {
    return new SaleRecord(number, stamp, orders, kind, key, checkout, cancelled, newHash, tokens);
  }

  /** The number of the first record of its checkout, or its own if it has none. */
  public long firstNumber() {
    return checkout == null ? number : checkout.number();
  }

  /** Whether a restore has added this record. All such records of one restore have one index. */
  public boolean fromRestore() {
    return kind == Kind.RESTORED || (kind == Kind.EXPIRED && requireNonNull(checkout).closed());
  }

  /** The number of orders after this record. */
  public long ordersAfter() {
    return kind.way().sold() > 0 ? orders + requireNonNull(checkout).lines().size() : orders;
  }

  /**
   * One of the orders that this record places.
   *
   * @param before the running hash of the previous order
   */
  public LoggedOrder order(RunningHash hasher, long orderNumber, String before) {
    int index = (int) (orderNumber - orders);
    CheckoutRow.Line line = requireNonNull(checkout).lines().get(index);
    UUID hold = SaleIds.line(checkout.holdId(), index);
    UUID id = kind == Kind.PURCHASED ? requireNonNull(key).id() : hold;
    Function<String, LoggedOrder> withHash =
        own ->
            new LoggedOrder(
                orderNumber,
                id,
                SaleIds.inOrder(hold),
                line.name(),
                line.quantity(),
                line.unitPriceCents(),
                line.productVersion(),
                stamp.wallMs(),
                stamp.logIndex(),
                own);
    return withHash.apply(withHash.apply("").hashAfter(hasher, before));
  }

  /** What this record does to the access tokens. */
  public TokenTable tokensAfter(TokenTable before) {
    return tokens == null ? before : before.after(tokens, stamp.wallMs(), orders, hash);
  }

  /** What this record does to the stock. */
  public StockMove move() {
    if (kind.way() == StockMove.Way.NONE) {
      return new StockMove(kind.way(), null, orders, List.of(), null);
    }
    if (cancelled == null) {
      return new StockMove(
          kind.way(), requireNonNull(checkout).holdId(), orders, checkout.lines(), null);
    }
    OrdersSince.Sale order = cancelled.from().order();
    var line =
        new CheckoutRow.Line(
            order.name(),
            cancelled.cancellation().quantity(),
            order.unitPriceCents(),
            order.productVersion());
    return new StockMove(kind.way(), null, orders, List.of(line), order);
  }

  /** See {@link ByteBudget}. */
  public int bytes() {
    if (tokens != null) {
      return ByteBudget.FIXED * (1 + tokens.added().size());
    }
    if (cancelled != null) {
      return ByteBudget.FIXED
          + 2 * ByteBudget.of(cancelled.from().order().name())
          + ByteBudget.of(cancelled.from().customer())
          + ByteBudget.of(cancelled.cancellation().reason());
    }
    return checkout == null ? ByteBudget.FIXED : checkout.bytes();
  }

  /** Consecutive records. Only an empty page is the last one. */
  public record Page(List<SaleRecord> records) implements CborRecord {}
}
