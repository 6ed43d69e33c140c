package toystore.order.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.order.archive.PlacedOrder;
import toystore.protocol.codec.CborDecoder;
import toystore.protocol.codec.CborReader;
import toystore.protocol.codec.CborValue;
import toystore.protocol.codec.CborWriter;
import toystore.protocol.message.Hold;

/**
 * The commands of the order log. The leader that proposes a command puts everything into it that
 * the log itself does not determine (ids, prices, times), so that all replicas make the same
 * change.
 */
public sealed interface OrderLogCommand extends CborValue {
  /**
   * The time of the log when the leader proposed the command, as the leader estimated it, in
   * milliseconds since 1970 ({@link toystore.node.replica.LogClock}).
   */
  long timeMs();

  /**
   * A purchase for which the catalog holds stock.
   *
   * @param askedAtMs a time that the log had reached before the leader asked for the hold
   */
  record Entry(
      UUID orderId,
      UUID holdId,
      String name,
      int quantity,
      long unitPriceCents,
      long productVersion,
      long askedAtMs)
      implements CborValue {
    @Override
    public void write(CborWriter out) {
      out.array(7).id(orderId).id(holdId).text(name).number(quantity).number(unitPriceCents);
      out.number(productVersion).number(askedAtMs);
    }

    private static Entry read(CborReader in) throws IOException {
      return in.array(
          7,
          i ->
              new Entry(
                  i.id(), i.id(), i.text(), i.intNumber(), i.number(), i.number(), i.number()));
    }
  }

  /**
   * Decides the purchases of one batch. The result is a list with one {@link Outcome} for each
   * purchase, in the same order.
   *
   * @param placedAtMs the time of the leader's wall clock, which the orders show to clients; null
   *     if an older version wrote this entry; its orders then show the time of the log
   */
  record Place(long timeMs, @Nullable Long placedAtMs, List<Entry> entries)
      implements OrderLogCommand {
    public Place {
      entries = List.copyOf(entries);
    }

    @Override
    public void write(CborWriter out) {
      if (placedAtMs == null) {
        out.array(2).number(timeMs).list(entries);
      } else {
        out.array(3).number(timeMs).number(placedAtMs).list(entries);
      }
    }

    private static Place read(CborReader in) throws IOException {
      return in.array(3, i -> new Place(i.number(), i.number(), i.list(Entry::read)));
    }

    private static Place readWithoutClock(CborReader in) throws IOException {
      return in.array(2, i -> new Place(i.number(), null, i.list(Entry::read)));
    }
  }

  /**
   * Decides the outcomes of doubtful holds (holds whose outcome the catalog does not know). The
   * result is a {@link Hold.Report}.
   */
  record Resolve(long timeMs, List<Hold.InDoubt> holds) implements OrderLogCommand {
    public Resolve {
      holds = List.copyOf(holds);
    }

    @Override
    public void write(CborWriter out) {
      out.array(2).number(timeMs).list(holds);
    }

    private static Resolve read(CborReader in) throws IOException {
      return in.array(2, i -> new Resolve(i.number(), i.list(Hold.InDoubt::read)));
    }

    /** Reads a command without order ids, which an older version of the store wrote. */
    private static Resolve readWithoutOrders(CborReader in) throws IOException {
      return in.array(
          2, i -> new Resolve(i.number(), i.list(hold -> new Hold.InDoubt(hold.id(), null))));
    }
  }

  /**
   * Deletes the tombstones from before a time, and moves the prune horizon forward to this time.
   * From then on, the log voids each entry whose hold was requested before the horizon. The result
   * is the new prune horizon in milliseconds since 1970.
   */
  record Prune(long timeMs, long beforeMs) implements OrderLogCommand {
    @Override
    public void write(CborWriter out) {
      out.array(2).number(timeMs).number(beforeMs);
    }

    private static Prune read(CborReader in) throws IOException {
      return in.array(2, i -> new Prune(i.number(), i.number()));
    }
  }

  /**
   * Changes nothing. Replicas can be compared at the index of this entry. The result is the number
   * of orders in the log before this entry.
   */
  record Fence(long timeMs) implements OrderLogCommand {
    @Override
    public void write(CborWriter out) {
      out.array(1).number(timeMs);
    }

    private static Fence read(CborReader in) throws IOException {
      return in.array(1, i -> new Fence(i.number()));
    }
  }

  /**
   * Drops the orders from {@code first} up to {@code end}, exclusively, which an operator has
   * archived. The command changes nothing unless exactly the orders before {@code first} were
   * dropped earlier, and the last of the orders has the given running hash. The result is the
   * number of all dropped orders.
   *
   * @param hash the running hash of this order in the archive, in lower-case hex
   */
  record Archive(long timeMs, long first, long end, String hash) implements OrderLogCommand {
    @Override
    public void write(CborWriter out) {
      out.array(4).number(timeMs).number(first).number(end).text(hash);
    }

    private static Archive read(CborReader in) throws IOException {
      return in.array(4, i -> new Archive(i.number(), i.number(), i.number(), i.text()));
    }
  }

  /** The log's decision about an {@link Entry}. */
  sealed interface Outcome {}

  /** The entry became the order with this number. */
  record Numbered(long number) implements Outcome {}

  /** The log already contained an order with the order id of the entry. */
  record Duplicate(PlacedOrder row) implements Outcome {}

  /** The hold was released earlier, and no order can ever refer to it. */
  record Voided() implements Outcome {}

  private static byte tag(OrderLogCommand command) {
    return switch (command) {
      case Place place -> (byte) (place.placedAtMs() == null ? 1 : 6);
      case Prune prune -> 3;
      case Fence fence -> 4;
      case Resolve resolve -> 5;
      case Archive archive -> 7;
    };
  }

  /** One byte for the kind of command, then CBOR. */
  default byte[] encode() {
    return CborWriter.bytes(tag(this), this);
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IllegalArgumentException if only a newer version knows this command; the replica must
   *     then stop
   */
  static OrderLogCommand decode(byte[] bytes) {
    CborDecoder<? extends OrderLogCommand> reading =
        switch (bytes[0]) {
          case 1 -> Place::readWithoutClock;
          case 2 -> Resolve::readWithoutOrders;
          case 3 -> Prune::read;
          case 4 -> Fence::read;
          case 5 -> Resolve::read;
          case 6 -> Place::read;
          case 7 -> Archive::read;
          default -> throw new IllegalArgumentException("unknown order command " + bytes[0]);
        };
    try {
      return CborReader.read(bytes, 1, reading);
    } catch (IOException e) {
      throw new UncheckedIOException("an order command in the log cannot be decoded", e);
    }
  }
}
