package toystore.order.journal;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.journal.WentBack;
import toystore.protocol.api.Restore;

/** Reads the journal, and its named values and lists. */
public interface JournalBook {
  /** The newest record, or null if the journal has not begun. */
  @Nullable JournalRecord last();

  /** The record with this number, or null. */
  @Nullable JournalRecord record(long number);

  /** The value with one of the names of {@link JournalRows}, or 0 if it was never set. */
  long value(UUID name);

  /**
   * The first numbers after a number in a list of {@link JournalRows}. A key names a list of one.
   */
  List<Long> list(UUID name, long after, int limit);

  /** The entry of a record that exists. */
  default JournalEntry entry(long number) {
    return requireNonNull(record(number)).entry();
  }

  /** The number of records. */
  default long count() {
    JournalRecord last = last();
    return last == null ? 0 : last.number() + 1;
  }

  /** The {@link FeatureLevel} of the store. */
  default int level() {
    return count() == 0
        ? FeatureLevel.NONE
        : (int) Math.max(FeatureLevel.CHECKOUTS, value(JournalRows.LEVEL));
  }

  /** The number of the record of the last restore, or 0. */
  default long lastRestore() {
    return value(JournalRows.RESTORED);
  }

  /**
   * Whether a restore made the newest record. All hosts must write the same records in a restore,
   * so only the next record, which the leader makes, can have its time.
   */
  default boolean endsWithRestore() {
    JournalRecord last = last();
    return last != null && last.entry().fromRestore();
  }

  /**
   * A restore or an accepted loss.
   *
   * @param keptMs the time of a record that the store has kept from before the loss
   */
  record Loss(Restore restore, long keptMs) {}

  /** The restores whose time is known, and the accepted losses, oldest first. */
  default List<Restore> restores() {
    return losses().stream().map(Loss::restore).toList();
  }

  /**
   * Describes each of {@link #restores()}. It leaves out a loss that was accepted before {@link
   * FeatureLevel#SAFE_RESCUES}: its operator had to settle it by hand, so a shop that repeated its
   * refunds now would pay twice.
   */
  default List<Loss> losses() {
    long listedFrom =
        list(JournalRows.LISTS_LOSSES, -1, 1).stream().findFirst().orElse(Long.MAX_VALUE);
    List<Loss> losses = new ArrayList<>();
    long firstOrder = Long.MAX_VALUE;
    long keptMs = Long.MAX_VALUE;
    for (JournalRecord record : turningPoints()) {
      long wallMs = record.stamp().wallMs();
      if (record.entry() instanceof WentBack loss) {
        firstOrder = Math.min(firstOrder, Math.min(loss.firstOrder(), record.orders()));
        // Any record but the first can be from after the store went back.
        keptMs = requireNonNull(record(0)).stamp().wallMs();
        if (!loss.accepted()) {
          continue;
        }
      } else if (record.entry() instanceof JournalEntry.Restored) {
        firstOrder = Math.min(firstOrder, record.orders());
        // The record of a restore has the time of the record before it.
        keptMs = Math.min(keptMs, wallMs);
        continue;
      }
      if (record.entry() instanceof WentBack
          ? record.number() > listedFrom
          : firstOrder < Long.MAX_VALUE) {
        losses.add(new Loss(new Restore(firstOrder, wallMs), keptMs));
      }
      firstOrder = Long.MAX_VALUE;
      keptMs = Long.MAX_VALUE;
    }
    return losses;
  }

  /** Whether the store has gone back, and has been neither restored nor accepted since. */
  default boolean stopsSales() {
    return value(JournalRows.STOPPED) > lastRestore();
  }

  /** See {@link WentBack.State}. */
  default WentBack.State goingBack() {
    String history = "";
    for (JournalRecord record : turningPoints()) {
      if (!(record.entry() instanceof WentBack loss) || loss.accepted()) {
        history = record.hash();
      }
    }
    return new WentBack.State(history, stopsSales());
  }

  /** The lowest number that a lost order may have had, or {@link Long#MAX_VALUE}. */
  default long firstReusedOrder() {
    return turningPoints().stream()
        .mapToLong(record ->
            switch (record.entry()) {
              case JournalEntry.Restored _ -> record.orders();
              case WentBack loss -> loss.firstOrder();
              default -> Long.MAX_VALUE;
            })
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private List<JournalRecord> turningPoints() {
    return list(JournalRows.RESTORED, -1, Integer.MAX_VALUE).stream()
        .map(number -> requireNonNull(record(number)))
        .toList();
  }

  /** The record that the request with this id has made, or null. */
  default @Nullable JournalRecord byKey(UUID keyId) {
    List<Long> numbers = list(keyId, -1, 1);
    return numbers.isEmpty() ? null : record(numbers.getFirst());
  }

  /** The newest state of a pool's call-off, or null if it never had one. */
  default @Nullable PoolCalledOff callOffOf(String pool) {
    long newest = value(PoolCalledOff.withLabel(PoolCalledOff.label(pool)));
    return newest == 0 ? null : (PoolCalledOff) entry(newest);
  }

  /**
   * Whether a pool that the catalog has found open is called off by now. The catalog knew each
   * call-off from before the question, so the seller has opened the pool again after those.
   *
   * @param askedAtMs a time that the log had reached before the leader asked the catalog
   */
  default boolean isCalledOff(String pool, long askedAtMs) {
    PoolCalledOff last = callOffOf(pool);
    return last != null
        && (last.runs() || requireNonNull(record(last.first())).stamp().timeMs() >= askedAtMs);
  }

  /** Tells whether the record with this key has taken the units of a hold. */
  default Predicate<UUID> holdsOf(UUID keyId) {
    JournalRecord record = byKey(keyId);
    StockMove move = record == null ? null : record.move();
    return holdId ->
        move != null
            && move.holdId() != null
            && CheckoutIds.isLine(
                holdId, move.holdId(), move.lines().size() + move.shares().size());
  }
}
