package toystore.order.log;

import java.util.List;
import java.util.UUID;
import toystore.order.journal.DerivedTables;
import toystore.order.journal.JournalWriter;

/**
 * A feature that stores its changes in the journal, such as checkouts or access tokens. A feature
 * consists of the rules that turn commands into journal records, and of the tables that it derives
 * from these records. The rules must be deterministic: they use no clock and no random numbers.
 *
 * <p>To add a feature:
 *
 * <ol>
 *   <li>Give it a package of its own, and list it in {@code OrderSalesAddOn.features}. {@code
 *       TokenFeature} is a small example.
 *   <li>Let its commands implement {@code OrderLogCommand.ToJournal}.
 *   <li>Keep its derived data as named values and lists in the journal's tables (see {@link
 *       #index}), or in tables of its own. List the schema script of such tables in {@code
 *       OrderTables}.
 *   <li>Add its operations to the test class {@code RandomHistory}, and its in-memory state to
 *       {@code ReplicaAgreementTest}.
 * </ol>
 *
 * <p>The running hash, the checksums, catch-up, backup, restore and {@code toyctl verify} need no
 * change for a new feature.
 */
public interface OrderFeature extends DerivedTables {
  /**
   * Appends the journal records that a command causes. Each command is passed to all features in
   * turn, so a feature can react to the records that earlier features have appended for it.
   *
   * @return the answers to the requests in the command, or an empty list if the command belongs to
   *     another feature
   */
  List<?> apply(OrderLogCommand.ToJournal command, JournalWriter writer);

  /**
   * Appends a bounded number of the records that this feature needs after a restore, for example to
   * end the checkouts that were open. The caller writes these records to H2, and calls again until
   * no feature appends a record.
   */
  default void continueRestore(JournalWriter writer) {}

  /** Returns whether this feature forbids a new order that would have this id and this number. */
  default boolean forbids(UUID orderId, long number) {
    return false;
  }
}
