package toystore.internal.stored.journal;

import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;

/**
 * A journal entry which says that the store was rolled back: it lacks orders, refunds, payouts or
 * call-offs that its backups contain. The store then stops its sales and refunds, until an operator
 * accepts the loss or restores a backup (docs/internals/design/backups.md).
 *
 * <p>Only a backup of the store's current history can prove a rollback. The history is identified
 * by the hash of the newest record that is a {@code Begun} or an accepted loss. A {@code Begun} is
 * written after the first start and after each restore. It contains a time, so even two restores of
 * the same restore point get different hashes. A backup belongs to the current history if it
 * contains the identifying record, and no {@code Restored} or {@code Begun} after it.
 *
 * <p>When the operator accepts the loss, the store writes a second record of this kind, with {@code
 * accepted} set. The backups with the lost sales lack that record, so no host can use them to prove
 * a rollback again. Each {@link Report} says for which history it was made, and the order log
 * ignores a request to stop that was made for an earlier history.
 *
 * @param firstOrder the first order number that the store assigns a second time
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
   * The error that clients get while sales are stopped. Its status is 503, because that status says
   * nothing about the outcome of earlier attempts, and leaves a paid checkout open. The field
   * "requested" contains {@link #CODE}, by which toyctl distinguishes this error from the 503 of a
   * busy store.
   */
  public static final ApiProblem REFUSAL = new ApiProblem(503, WHY, CODE, null);

  /**
   * The error that the order leader sends to a front end while sales are stopped, for a call whose
   * answer type cannot express the stop. Its status is 423, because the front end would retry after
   * status 503. The front end sends {@link #REFUSAL} to its client instead.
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
