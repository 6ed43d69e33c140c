package toystore.internal.stored.journal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.Cancellation;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.RefundRow;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.token.TokenChange;
import toystore.protocol.api.Added;
import toystore.protocol.api.Coded;

/**
 * The stored form of a {@link JournalRecord}, which must not change. It is used in H2, in messages,
 * as the input of the running hash, and in backups. A new kind of entry is stored in the field
 * {@code entry}, and needs no change to this class.
 */
record StoredRecord(
    long number,
    JournalRecord.Stamp stamp,
    long orders,
    Kind kind,
    @Nullable RequestKey key,
    @Nullable CheckoutRow checkout,
    @Nullable Cancelled cancelled,
    String hash,
    @Added @Nullable TokenChange tokens,
    @Added @Nullable JournalEntry entry)
    implements CborRecord {
  /** The kind of a record. CBOR stores the ordinal of a constant, and JSON stores its name. */
  enum Kind implements Coded {
    BEGUN,
    RESERVED,
    EXTENDED,
    CONFIRMED,
    RELEASED,
    EXPIRED,
    RETAKEN,
    NOTED,
    PURCHASED,
    RETURNED,
    WRITTEN_OFF,
    RESTORED,
    TOKENS,
    ENTRY;

    @Override
    @SuppressWarnings("EnumOrdinal") // the constants never change
    public int code() {
      return ordinal();
    }
  }

  record Cancelled(
      BoughtOrder from, Cancellation cancellation, @Added @Nullable RefundRow refund) {}

  /**
   * Returns whether an encoded record is a cancellation. Decodes only the kind, which is the fourth
   * field.
   */
  static boolean isCancellation(byte[] encoded) throws IOException {
    long kind = CborReader.numberAt(encoded, 3);
    return kind == Kind.RETURNED.code() || kind == Kind.WRITTEN_OFF.code();
  }

  static StoredRecord of(JournalRecord record) {
    JournalEntry entry = record.entry();
    Kind kind = kindOf(entry);
    boolean tagged = kind == Kind.ENTRY;
    return new StoredRecord(
        record.number(),
        record.stamp(),
        record.orders(),
        kind,
        tagged ? null : entry.key(),
        !tagged && entry instanceof CheckoutEntry change ? change.checkout() : null,
        entry instanceof OrderCancelled made
            ? new Cancelled(made.from(), made.cancellation(), made.refund())
            : null,
        record.hash(),
        entry instanceof TokensChanged changed ? changed.change() : null,
        tagged ? entry : null);
  }

  private static Kind kindOf(JournalEntry entry) {
    return switch (entry) {
      case CheckoutEntry.Reserved _ -> Kind.RESERVED;
      case CheckoutEntry.Extended _ -> Kind.EXTENDED;
      case CheckoutEntry.Confirmed _ -> Kind.CONFIRMED;
      case CheckoutEntry.Released _ -> Kind.RELEASED;
      case CheckoutEntry.Expired _ -> Kind.EXPIRED;
      case CheckoutEntry.Retaken _ -> Kind.RETAKEN;
      case CheckoutEntry.Purchased _ -> Kind.PURCHASED;
      case CheckoutEntry.Closed _, ExtensionNoted _ -> Kind.NOTED;
      case OrderCancelled made -> made.cancellation().restock() ? Kind.RETURNED : Kind.WRITTEN_OFF;
      case TokensChanged _ -> Kind.TOKENS;
      case JournalEntry.Begun _ -> Kind.BEGUN;
      case JournalEntry.Restored _ -> Kind.RESTORED;
      default -> Kind.ENTRY;
    };
  }

  /**
   * Converts this stored form into the record.
   *
   * @throws IOException if a field that the kind needs is missing, or a field that it does not use
   *     has a value
   */
  JournalRecord record() throws IOException {
    JournalEntry found =
        switch (kind) {
          case BEGUN -> new JournalEntry.Begun();
          case RESERVED -> new CheckoutEntry.Reserved(needed(key), needed(checkout));
          case EXTENDED -> new CheckoutEntry.Extended(needed(key), needed(checkout));
          case CONFIRMED -> new CheckoutEntry.Confirmed(needed(checkout));
          case RELEASED -> new CheckoutEntry.Released(needed(checkout));
          case EXPIRED -> new CheckoutEntry.Expired(needed(checkout));
          case RETAKEN -> new CheckoutEntry.Retaken(needed(key), needed(checkout));
          case NOTED ->
              key == null ? new CheckoutEntry.Closed(needed(checkout)) : new ExtensionNoted(key);
          case PURCHASED -> new CheckoutEntry.Purchased(needed(key), needed(checkout));
          case RETURNED, WRITTEN_OFF ->
              new OrderCancelled(
                  needed(key),
                  needed(cancelled).from(),
                  needed(cancelled).cancellation(),
                  needed(cancelled).refund());
          case RESTORED -> new JournalEntry.Restored();
          case TOKENS -> new TokensChanged(needed(tokens));
          case ENTRY -> needed(entry);
        };
    var record = new JournalRecord(number, stamp, orders, found, hash);
    if (!of(record).equals(this)) {
      throw misfit();
    }

    return record;
  }

  private <T> T needed(@Nullable T field) throws IOException {
    if (field == null) {
      throw misfit();
    }

    return field;
  }

  private IOException misfit() {
    return new IOException(
        "record " + number + " of the journal does not have the fields of the kind " + kind);
  }
}
