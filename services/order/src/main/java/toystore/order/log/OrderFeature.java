package toystore.order.log;

import java.util.List;
import java.util.UUID;
import toystore.order.journal.DerivedTables;
import toystore.order.journal.JournalWriter;

/**
 * A feature as the order log knows it: the rules that add its entries to the journal, and the
 * tables that follow from them. The rules use no clock and no random number.
 *
 * <p>A new feature has a package of its own, and is listed in {@code OrderSalesAddOn.features}. Its
 * commands implement {@code OrderLogCommand.ToJournal}. It can keep named values and lists in the
 * journal's tables, or write tables of its own, whose script {@code OrderTables} lists. {@code
 * TokenFeature} is a small example. The hash, checksums, catch-up, backup, restore and {@code
 * verify} need no change. Add its steps to {@code RandomHistory}, and what it keeps in memory to
 * {@code ReplicaAgreementTest}.
 */
public interface OrderFeature extends DerivedTables {
  /**
   * Adds the entries that a command causes. Every feature sees every such command, so one can act
   * on what the features before it have done.
   *
   * @return the answers to the requests in the command, or none if it belongs to another feature
   */
  List<?> apply(OrderLogCommand.ToJournal command, JournalWriter writer);

  /**
   * Adds a bounded part of the entries that a restore causes. The log writes them to H2, and calls
   * again until no feature adds any.
   */
  default void continueRestore(JournalWriter writer) {}

  /** Whether a new order with this number may not have this id. */
  default boolean forbids(UUID orderId, long number) {
    return false;
  }
}
