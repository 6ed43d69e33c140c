package toystore.order.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborDecoder;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.calloff.PoolOrder;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.TicketSecret;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.order.PlacedOrder;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.stored.ticket.TicketStep;
import toystore.internal.stored.token.TokenChange;

/**
 * The commands in the Raft log of the order replicas. The leader puts every input that is not part
 * of the replicated state (ids, prices, times) into the command, so that all replicas make the same
 * change.
 *
 * <p>The <i>log time</i> is the latest {@link #timeMs} of the applied commands. A <i>tombstone</i>
 * marks a hold that no order may ever use. To <i>void</i> a purchase means to place no order for
 * it, because its hold cannot be used.
 */
public sealed interface OrderLogCommand extends CborRecord {
  /**
   * Returns the leader's estimate of the log time when it proposed the command, in milliseconds
   * since 1970 ({@link toystore.replica.LogClock}).
   */
  long timeMs();

  /**
   * One purchase in a {@link Place} command. The catalog has already granted a hold for it.
   *
   * @param askedAtMs a log time that had been reached before the leader asked for the hold
   */
  record Entry(
      UUID orderId,
      UUID holdId,
      String name,
      int quantity,
      long unitPriceCents,
      long productVersion,
      long askedAtMs)
      implements CborRecord {
    /** Creates the entry for a purchase whose hold the catalog has granted. */
    public static Entry of(
        PurchaseRequest purchase, UUID holdId, Hold.Granted granted, long askedAtMs) {
      return new Entry(
          purchase.orderId(),
          holdId,
          purchase.name(),
          purchase.quantity(),
          granted.unitPriceCents(),
          granted.version(),
          askedAtMs);
    }

    /**
     * Returns the order that this purchase becomes.
     *
     * @param before the running hash of the previous order
     */
    public LoggedOrder order(
        RunningHash hasher, long number, String before, long placedAtMs, long logIndex) {
      Function<String, LoggedOrder> withHash =
          hash ->
              new LoggedOrder(
                  number,
                  orderId,
                  holdId,
                  name,
                  quantity,
                  unitPriceCents,
                  productVersion,
                  placedAtMs,
                  logIndex,
                  hash);
      return withHash.apply(withHash.apply("").hashAfter(hasher, before));
    }
  }

  /**
   * Decides the purchases of one batch. The result is a list with one {@link Outcome} for each
   * purchase, in the same order.
   *
   * @param placedAtMs the leader's wall-clock time, which clients see as the time of the orders. It
   *     is null if an older version wrote this command, and the orders then get the log time
   */
  @CborTag(6)
  record Place(long timeMs, @Nullable Long placedAtMs, List<Entry> entries)
      implements OrderLogCommand {
    public Place {
      entries = List.copyOf(entries);
    }

    @Override
    public byte[] encode() {
      return placedAtMs == null
          ? CborWriter.bytes((byte) 1, out -> out.array(2).number(timeMs).list(entries))
          : OrderLogCommand.super.encode();
    }

    private static Place readWithoutClock(CborReader in) throws IOException {
      return in.array(2, i -> new Place(i.number(), null, i.records(Entry.class)));
    }
  }

  /**
   * Decides what happens to holds that the catalog has kept open for too long without learning
   * their outcome. A hold that an order uses is reported as settled, which means that its units are
   * sold. A hold that nothing uses gets a tombstone and is reported as released, so that its units
   * go back on sale. The result is a {@link Hold.Report}.
   */
  @CborTag(5)
  record Resolve(long timeMs, List<Hold.InDoubt> holds) implements OrderLogCommand {
    public Resolve {
      holds = List.copyOf(holds);
    }

    /** Reads a command without order ids, which an older version of the store wrote. */
    private static Resolve readWithoutOrders(CborReader in) throws IOException {
      return in.array(
          2, i -> new Resolve(i.number(), i.list(hold -> new Hold.InDoubt(hold.id(), null))));
    }
  }

  /**
   * Deletes the tombstones from before the log time {@code beforeMs}, which becomes the <i>prune
   * horizon</i>. From then on, each purchase whose hold was requested before the horizon is voided,
   * because its tombstone may have been deleted. The result is the new prune horizon in
   * milliseconds since 1970.
   */
  @CborTag(3)
  record Prune(long timeMs, long beforeMs) implements OrderLogCommand {}

  /**
   * A command that only advances the log time. Its index gives a point at which replicas can be
   * compared. The result is the number of orders before this command.
   */
  @CborTag(4)
  record Fence(long timeMs) implements OrderLogCommand {}

  /**
   * Drops the orders in {@code [first, end)}, which an operator has archived. The command changes
   * nothing unless exactly the orders before {@code first} were dropped earlier, and order {@code
   * end - 1} has the given running hash. The result is the total number of dropped orders.
   *
   * @param hash the running hash that order {@code end - 1} has in the archive, in lower-case hex
   */
  @CborTag(7)
  record Archive(long timeMs, long first, long end, String hash) implements OrderLogCommand {}

  /**
   * A command that adds records to the journal. If the journal is empty, the command first adds the
   * journal's initial record.
   */
  sealed interface ToJournal extends OrderLogCommand {
    /** Returns the leader's wall-clock time, which clients see in orders and access tokens. */
    long wallMs();
  }

  /**
   * Decides requests about checkouts, and expires reservations. The result is a list with one
   * {@link toystore.internal.message.checkout.CheckoutAnswer} for each step.
   *
   * @param steps the requests to decide, one step for each request
   * @param due the numbers of the checkouts whose deadline has probably passed
   */
  @CborTag(8)
  record Sell(long timeMs, long wallMs, List<CheckoutStep> steps, List<Long> due)
      implements ToJournal {}

  /**
   * Changes the access tokens. This command has no CBOR tag of its own, but shares the tag and the
   * encoding of {@link Sell}; see {@link SellOrTokens}.
   */
  record ChangeTokens(long timeMs, long wallMs, List<TokenChange> changes) implements ToJournal {
    @Override
    public byte[] encode() {
      return CborWriter.bytes(
          RecordCodec.tag(Sell.class),
          new SellOrTokens(timeMs, wallMs, List.of(), List.of(), changes));
    }
  }

  /**
   * Raises the store's feature level, which selects the rules by which replicas apply commands. It
   * is only used for levels above {@code FeatureLevel.CHECKOUTS}.
   */
  @CborTag(9)
  record RaiseLevel(long timeMs, long wallMs, int level) implements ToJournal {}

  /**
   * Executes the changes that the leader has planned for the queues of waiting checkouts, such as
   * draws, turns and expiries. The result is a list with one {@link QueueRound.Outcome}.
   */
  @CborTag(10)
  record Serve(long timeMs, long wallMs, QueueRound round) implements ToJournal {}

  /** Decides requests about tickets. The result is a list with one outcome for each step. */
  @CborTag(11)
  record ChangeTickets(long timeMs, long wallMs, List<TicketStep> steps) implements ToJournal {}

  /**
   * Stores the secret from which ticket codes are derived, unless the store already has a secret.
   */
  @CborTag(12)
  record SetSecret(long timeMs, long wallMs, TicketSecret secret) implements ToJournal {}

  /**
   * Executes one step of a call-off. The command has no effect if the pool's call-off has changed
   * since the leader read it. The result is a list with one Boolean, which says whether the step
   * was executed.
   *
   * @param before the newest state of the pool's call-off that the leader has read, or null if the
   *     pool was never called off
   * @param next the state of the call-off after the step. Its field {@code first}, the number of
   *     the call-off's first journal record, is 0 if this step begins the call-off
   * @param orders the orders that this step refunds
   */
  @CborTag(20)
  record RefundPool(
      long timeMs,
      long wallMs,
      @Nullable PoolCalledOff before,
      PoolCalledOff next,
      List<PoolOrder> orders,
      @Nullable String by)
      implements ToJournal {}

  /**
   * Records that staff have paid out the refunds that were owed for an order. The result is a list
   * with one Boolean, which says whether this command recorded a new payout.
   */
  @CborTag(21)
  record PayOut(long timeMs, long wallMs, PayoutMessage request) implements ToJournal {}

  /**
   * Records that the store was rolled back, which stops sales, or that an operator accepts the
   * loss, which resumes sales.
   */
  @CborTag(22)
  record NoteLoss(long timeMs, long wallMs, WentBack.Report report) implements ToJournal {}

  /** The result of applying one purchase ({@link Entry}) of a {@link Place} command. */
  sealed interface Outcome {}

  /** The purchase became the order with this number. */
  record Numbered(long number) implements Outcome {}

  /** An order with the same order id already existed. */
  record Duplicate(PlacedOrder row) implements Outcome {}

  /**
   * The purchase was voided, and no order can ever use its hold. Usually the reason is that the
   * hold was released earlier.
   */
  record Voided() implements Outcome {}

  /** Encodes this command as one byte for its kind, followed by CBOR. */
  default byte[] encode() {
    return CborWriter.bytes(RecordCodec.tag(getClass()), this);
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if only a newer version knows this command; the replica must
   *     then stop
   * @throws UncheckedIOException if the bytes are damaged, or have a value in a field that only a
   *     newer version knows; the replica must stop as well
   */
  static OrderLogCommand decode(byte[] bytes) {
    CborDecoder<? extends OrderLogCommand> reading =
        switch (bytes[0]) {
          case 1 -> Place::readWithoutClock;
          case 2 -> Resolve::readWithoutOrders;
          case 8 -> SellOrTokens::readCommand;
          default -> RecordCodec.decoder(OrderLogCommand.class, bytes[0]);
        };
    if (reading == null) {
      throw new IllegalArgumentException("unknown order command " + bytes[0]);
    }
    try {
      return CborReader.read(bytes, 1, reading);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "an order command in the log cannot be decoded: " + e.getMessage(), e);
    }
  }
}
