package toystore.internal.stored.journal;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborTag;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.checkout.StockMove;
import toystore.protocol.api.FeedEvent;

/** A journal entry for a change of a checkout. */
public sealed interface CheckoutEntry extends JournalEntry {
  /** Returns the checkout after the change. */
  CheckoutRow checkout();

  record Reserved(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {}

  /**
   * A reservation was extended. This form contains the whole checkout, and is stored only for log
   * entries of release 1.0.0. Later releases store an {@link Extension}.
   */
  record Extended(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {}

  record Confirmed(CheckoutRow checkout) implements CheckoutEntry {}

  record Released(CheckoutRow checkout) implements CheckoutEntry {}

  record Expired(CheckoutRow checkout) implements CheckoutEntry {
    @Override
    public boolean fromRestore() {
      return checkout.closed();
    }
  }

  /**
   * An expired checkout was confirmed after all, because its payment arrived late and its units
   * could be held again.
   */
  record Retaken(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {}

  /** An expired checkout was closed for good, so a payment that arrives late cannot confirm it. */
  record Closed(CheckoutRow checkout) implements CheckoutEntry {}

  /**
   * A purchase that was decided as a checkout, for example because it has a customer. Clients see
   * only its order, and not the checkout. The id of the request's key becomes the order id.
   */
  record Purchased(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {
    @Override
    public UUID orderId(UUID hold) {
      return key.id();
    }
  }

  /** A checkout has entered a queue. */
  @CborTag(2)
  record Waiting(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {}

  /** A waiting checkout has got its turn, and is reserved. */
  @CborTag(3)
  record Turn(RequestKey key, CheckoutRow checkout) implements CheckoutEntry {}

  /** A waiting checkout has left its queue, because it was released or has expired for good. */
  @CborTag(4)
  record Left(CheckoutRow checkout, boolean fromRestore) implements CheckoutEntry {}

  default StockMove.Way way() {
    return switch (this) {
      case Reserved _, Turn _ -> StockMove.Way.HELD_TO_RESERVED;
      case Confirmed _ -> StockMove.Way.RESERVED_TO_SOLD;
      case Released _, Expired _ -> StockMove.Way.RESERVED_TO_ON_HAND;
      case Retaken _, Purchased _ -> StockMove.Way.HELD_TO_SOLD;
      case Extended _, Closed _, Waiting _, Left _ -> StockMove.Way.NONE;
    };
  }

  @Override
  default StockMove move(long orders) {
    StockMove.Way way = way();
    return way == StockMove.Way.NONE
        ? JournalEntry.super.move(orders)
        : new StockMove(
                way, checkout().holdId(), orders, checkout().lines(), null, checkout().pools())
            .in(checkout().exchange());
  }

  @Override
  default @Nullable FeedEvent event(String id, JournalRecord.Stamp stamp) {
    String type = eventType();
    return type == null
        ? null
        : new FeedEvent(id, type, checkout().view(stamp.timeMs(), null), null);
  }

  private @Nullable String eventType() {
    return switch (this) {
      case Reserved _, Turn _ -> "checkout.reserved";
      case Extended _ -> "checkout.extended";
      case Confirmed _, Retaken _ -> "checkout.confirmed";
      case Released _ -> "checkout.released";
      case Expired _ -> "checkout.expired";
      case Waiting _, Left _ -> "checkout." + checkout().state();
      case Closed _, Purchased _ -> null;
    };
  }

  @Override
  default int bytes() {
    return checkout().bytes();
  }
}
