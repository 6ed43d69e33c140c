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

/**
 * Read access to the journal's records, and to the named values and named lists that are derived
 * from the records. A named value is a long that records set. A named list contains record numbers
 * in ascending order. {@link JournalRows} has the names that the journal itself uses.
 *
 * <p>Several methods deal with lost data. A <i>restore</i> loses the changes that were made after
 * its backup. A <i>rollback</i> means that the store's data are older than what it once
 * acknowledged, although nobody restored it. A rollback stops sales until an operator restores the
 * store or <i>accepts the loss</i>.
 */
public interface JournalBook {
  /** Returns the newest record, or null if the journal is empty. */
  @Nullable JournalRecord last();

  /** Returns the record with this number, or null if it does not exist. */
  @Nullable JournalRecord record(long number);

  /** Returns the value with this name, or 0 if no record has set it. */
  long value(UUID name);

  /**
   * Returns the first {@code limit} record numbers in a named list that are greater than {@code
   * after}. This also serves to look up an idempotency key: the list that is named by the key's id
   * contains only the record that the request with this key created.
   */
  List<Long> list(UUID name, long after, int limit);

  /** Returns the content of the record with this number. The record must exist. */
  default JournalEntry entry(long number) {
    return requireNonNull(record(number)).entry();
  }

  /** Returns the number of records. */
  default long count() {
    JournalRecord last = last();
    return last == null ? 0 : last.number() + 1;
  }

  /**
   * Returns the store's {@link FeatureLevel}, which selects the rules by which replicas apply
   * commands.
   */
  default int level() {
    return count() == 0
        ? FeatureLevel.NONE
        : (int) Math.max(FeatureLevel.CHECKOUTS, value(JournalRows.LEVEL));
  }

  /**
   * Returns the number of the record that marks the latest restore, or 0 if there was no restore.
   */
  default long lastRestore() {
    return value(JournalRows.RESTORED);
  }

  /**
   * Returns whether a restore wrote the newest record. In that case the journal does not yet
   * contain the time of the restore. All hosts must write identical records during a restore, so
   * these records cannot contain the current time. Instead, the timestamp of the first record that
   * the leader adds afterwards serves as the time of the restore.
   */
  default boolean endsWithRestore() {
    JournalRecord last = last();
    return last != null && last.entry().fromRestore();
  }

  /**
   * A restore or an accepted loss.
   *
   * @param keptMs a wall-clock time before the lost changes. It is the timestamp of an earlier
   *     record that the store still has
   */
  record Loss(Restore restore, long keptMs) {}

  /**
   * Returns the restores and the accepted losses, oldest first. A restore is left out until the
   * journal contains its time; see {@link #endsWithRestore}.
   */
  default List<Restore> restores() {
    return losses().stream().map(Loss::restore).toList();
  }

  /**
   * Returns the same restores and accepted losses as {@link #restores()}, each with a time before
   * its lost changes; see {@link Loss}.
   *
   * <p>Both methods leave out a loss that was accepted before the store reached the feature level
   * {@link FeatureLevel#SAFE_RESCUES}. When a shop finds a new loss in this list, it may repeat the
   * refunds that were among the lost changes. Before that level, the store did not list accepted
   * losses, so the operator has already repeated those refunds by hand. If such an old loss
   * appeared here, the shop could repeat them once more, and buyers would be paid twice.
   */
  default List<Loss> losses() {
    long listedFrom =
        list(JournalRows.LISTS_LOSSES, -1, 1).stream().findFirst().orElse(Long.MAX_VALUE);
    List<Loss> losses = new ArrayList<>();
    long firstOrder = Long.MAX_VALUE;
    long keptMs = Long.MAX_VALUE;
    for (JournalRecord record : historyRecords()) {
      long wallMs = record.stamp().wallMs();
      if (record.entry() instanceof WentBack loss) {
        firstOrder = Math.min(firstOrder, Math.min(loss.firstOrder(), record.orders()));
        // keptMs must be a time before the lost changes. Only the journal's first record is certain
        // to be that old. Any later record may have been written after the rollback.
        keptMs = requireNonNull(record(0)).stamp().wallMs();
        if (!loss.accepted()) {
          continue;
        }
      } else if (record.entry() instanceof JournalEntry.Restored) {
        firstOrder = Math.min(firstOrder, record.orders());
        // The record that marks a restore copies its time from the previous record, which is the
        // last record that survived.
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

  /**
   * Returns whether sales are stopped: a rollback was detected, and no operator has restored the
   * store or accepted the loss since then.
   */
  default boolean stopsSales() {
    return value(JournalRows.STOPPED) > lastRestore();
  }

  /**
   * Returns the state that toyctl needs to detect a rollback: the hash that identifies the store's
   * current history, and whether sales are stopped. See {@link WentBack.State}.
   */
  default WentBack.State rollbackState() {
    String history = "";
    for (JournalRecord record : historyRecords()) {
      if (!(record.entry() instanceof WentBack loss) || loss.accepted()) {
        history = record.hash();
      }
    }
    return new WentBack.State(history, stopsSales());
  }

  /**
   * Returns the lowest order number that may have belonged to an order lost in a restore or
   * rollback. The store gives such numbers to new orders again. Returns {@link Long#MAX_VALUE} if
   * there was no restore or rollback.
   */
  default long firstReusedOrder() {
    return historyRecords().stream()
        .mapToLong(record ->
            switch (record.entry()) {
              case JournalEntry.Restored _ -> record.orders();
              case WentBack loss -> loss.firstOrder();
              default -> Long.MAX_VALUE;
            })
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private List<JournalRecord> historyRecords() {
    return list(JournalRows.RESTORED, -1, Integer.MAX_VALUE).stream()
        .map(number -> requireNonNull(record(number)))
        .toList();
  }

  /** Returns the record that the request with this idempotency key id created, or null. */
  default @Nullable JournalRecord byKey(UUID keyId) {
    List<Long> numbers = list(keyId, -1, 1);
    return numbers.isEmpty() ? null : record(numbers.getFirst());
  }

  /** Returns the newest state of a pool's call-off, or null if the pool was never called off. */
  default @Nullable PoolCalledOff callOffOf(String pool) {
    long newest = value(PoolCalledOff.indexId(PoolCalledOff.label(pool)));
    return newest == 0 ? null : (PoolCalledOff) entry(newest);
  }

  /**
   * Returns whether a call-off forbids a sale from a pool. The order leader has asked the catalog
   * to hold the units of this sale, and the catalog has found the pool open. The sale is still
   * forbidden if the pool's newest call-off is running, or if it began after the leader asked.
   *
   * <p>A finished call-off that began before the leader asked does not forbid the sale. That
   * call-off had closed the pool in the catalog. Since the catalog later found the pool open, the
   * seller must have reopened it.
   *
   * @param askedAtMs a log time that had been reached before the leader asked the catalog
   */
  default boolean isCalledOff(String pool, long askedAtMs) {
    PoolCalledOff last = callOffOf(pool);
    return last != null
        && (last.runs() || requireNonNull(record(last.first())).stamp().timeMs() >= askedAtMs);
  }

  /**
   * Returns a predicate that tests whether a hold was used by the record with this idempotency key
   * id. The predicate takes the id of the hold. It is always false if there is no such record.
   */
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
