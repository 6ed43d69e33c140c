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

/** A record, the named values that it sets, and the named lists that it joins. */
public record JournalRows(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
  /**
   * Names the number of the record of the last restore, and the list of all restores, of the
   * records with which the store began, and of those that say that it went back.
   */
  static final UUID RESTORED = CheckoutIds.of("restored");

  /** Names the number of the record that has stopped sales, which is 0 once it is accepted. */
  static final UUID STOPPED = CheckoutIds.of("stopped");

  /** Names the feature level, once it is above that of checkouts. */
  static final UUID LEVEL = CheckoutIds.of("level");

  /** Names the list of the records that have raised the level to 8 or more. */
  static final UUID LISTS_LOSSES = CheckoutIds.of("lists-losses");

  /** Gives a feature values and lists without a table of its own. */
  @FunctionalInterface
  public interface Index {
    /** Adds what the next record sets and joins. The journal does not have this record yet. */
    void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists);
  }

  /** The rows of the next record. */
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

  /** The number of orders that need as much memory as these rows. */
  public int weight() {
    return record.bytes() / 100 + values.size() + lists.size();
  }
}
