package toystore.internal.stored.journal;

import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;

/**
 * A journal entry which says that the store was rolled back: it lacks orders, refunds, payouts or
 * call-offs that its backups contain. The store then stops its sales and refunds, until an operator
 * accepts the loss or restores a backup (docs/internals/design/backups.md). When the operator
 * accepts the loss, the store writes a second entry of this kind, with {@code accepted} set.
 *
 * <p>A backup is evidence of a rollback only if it belongs to the store's current history. A
 * history starts with one of two records: a {@link JournalEntry.Begun}, which the store writes
 * after its first start and after each restore, or the acceptance of a loss. The running hash of
 * that record is the id of the history. The record contains a time, so even two restores of the
 * same restore point get different ids. A backup belongs to the current history if it contains the
 * history's first record, and no {@code Restored} or {@code Begun} after it.
 *
 * <p>Accepting a loss thus starts a new history. The backups with the lost sales do not belong to
 * it, so no host can use them to stop the sales again. Each {@link Report} contains the id of the
 * history in which the rollback was found. The order log ignores the report of a rollback if that
 * history has ended meanwhile.
 *
 * @param firstOrder the number of the first lost order. From this number on, the store assigns
 *     order numbers a second time
 */
@CborTag(22)
public record WentBack(long firstOrder, boolean accepted) implements JournalEntry {

  /**
   * The value of the field "requested" in {@link #REFUSAL}, by which a program recognises that
   * error.
   */
  public static final String CODE = "gone_back";

  /**
   * The error message of a store that has stopped its sales. It explains the cause, and the two
   * ways to resume.
   */
  public static final String WHY =
      "the store was rolled back and lacks sales or refunds that its backups have, so it"
          + " has stopped selling and refunding; its operator must either run 'toyctl backup"
          + " restore' with the restore point that 'toyctl status' names, or keep this store with"
          + " 'toyctl backup compare --accept'";

  /**
   * The error that clients get while sales are stopped. Its status is 503, which means that the
   * outcome is unknown. So a client does not conclude that its earlier attempts have failed, and a
   * shop does not give up a checkout that is already paid. The field "requested" contains {@link
   * #CODE}, by which toyctl distinguishes this error from the 503 of a busy store.
   */
  public static final ApiProblem REFUSAL = new ApiProblem(503, WHY, CODE, null);

  /**
   * The error that the order leader sends to a front end while sales are stopped, if the call has
   * no regular answer that means "sales are stopped". Its status is 423, because the front end
   * would retry after status 503. The front end converts this error into {@link #REFUSAL} for its
   * client.
   */
  public static final ApiProblem LEADER_REFUSAL = new ApiProblem(423, WHY);

  /**
   * The state of the store that toyctl needs in order to compare the store with its backups.
   *
   * @param history the running hash of the record that identifies the store's current history
   * @param stopped whether sales are stopped
   */
  public record State(String history, boolean stopped) {}

  /**
   * Reports a loss, or its acceptance, to the order leader. {@code history} is the store's {@link
   * State#history} at the time when the loss was found.
   */
  public record Report(String history, WentBack loss) implements CborRecord {}
}
