package toystore.order.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.WentBack;

/**
 * A journal record together with its changes to the journal's two lookup structures, the named
 * values and the named lists. A named value is a long that is stored under a UUID. A named list is
 * a list of record numbers that is stored under a UUID.
 *
 * @param values the new value for each name that the record sets
 * @param lists the names of the lists to which the record's number is appended
 */
public record JournalRows(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
  /**
   * The name of both a value and a list. The value is the number of the record that marks the
   * latest restore. The list contains the numbers of the records that mark one of these events: a
   * restore, the first start of a new or restored store, a rollback, or an operator's acceptance of
   * a rollback.
   */
  static final UUID RESTORED = CheckoutIds.of("restored");

  /**
   * The name of the value that holds the number of the record that stopped sales because of a
   * rollback. The value returns to 0 when an operator accepts the loss.
   */
  static final UUID STOPPED = CheckoutIds.of("stopped");

  /**
   * The name of the value that holds the store's {@link FeatureLevel}. The value is only set for
   * levels above {@link FeatureLevel#CHECKOUTS}.
   */
  static final UUID LEVEL = CheckoutIds.of("level");

  /**
   * The name of the list of the records that raised the feature level to 8 ({@link
   * FeatureLevel#SAFE_RESCUES}) or higher. The first of these records marks the point from which
   * the store reports accepted losses to clients, together with the restores. {@link
   * JournalBook#losses} leaves out a loss that was accepted before that record.
   */
  static final UUID LISTS_LOSSES = CheckoutIds.of("lists-losses");

  /**
   * Lets a feature, such as checkouts or tokens, keep named values and lists in the journal's
   * tables, so that it needs no table of its own.
   */
  @FunctionalInterface
  public interface Index {
    /**
     * Puts the values that a new record sets into {@code values}, and adds the names of the lists
     * that must contain the record to {@code lists}. The record is not in the journal yet.
     */
    void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists);
  }

  /** Computes the values and lists for the record that is about to be added to the journal. */
  public static JournalRows of(JournalRecord record, List<? extends Index> features) {
    Map<UUID, Long> values = new HashMap<>();
    List<UUID> lists = new ArrayList<>();
    RequestKey key = record.entry().key();
    if (key != null) {
      lists.add(key.id());
    }

    switch (record.entry()) {
      case JournalEntry.Begun _ -> lists.add(RESTORED);
      case JournalEntry.Restored _ -> {
        values.put(RESTORED, record.number());
        lists.add(RESTORED);
      }
      case WentBack loss -> {
        values.put(STOPPED, loss.accepted() ? 0 : record.number());
        lists.add(RESTORED);
      }
      case JournalEntry.LevelRaised(int level) -> {
        values.put(LEVEL, (long) level);
        if (level >= FeatureLevel.SAFE_RESCUES) {
          lists.add(LISTS_LOSSES);
        }
      }
      default -> features.forEach(feature -> feature.index(record, values, lists));
    }

    return new JournalRows(record, Map.copyOf(values), List.copyOf(lists));
  }

  /**
   * Estimates the memory that these rows need while they wait to be written to H2. The result is
   * not in bytes: a weight of 1 stands for the memory that one order needs.
   */
  public int weight() {
    return record.bytes() / 100 + values.size() + lists.size();
  }
}
