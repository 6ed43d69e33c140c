package toystore.internal.stored.journal;

import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;

/**
 * The store lacks orders, refunds, payouts or call-offs that its backups have. It moves no money
 * until an operator accepts the loss, or restores it (docs/internals/design/backups.md).
 *
 * <p>The store names its history by the hash of its last record {@code Begun}, or of a later
 * accepted loss. {@code Begun} follows the first start and each restore, and has a time, so two
 * restores of one moment differ in it. A backup has this history if it has that record, and no
 * {@code Restored} or {@code Begun} after it.
 *
 * <p>An acceptance is a second record of this kind. The backups of the lost sales lack it, so they
 * prove nothing on any host afterwards. A report names the history that it was made for, and the
 * log ignores a stop for an earlier one.
 *
 * @param firstOrder the first order number that the store gives again
 */
@CborTag(22)
public record WentBack(long firstOrder, boolean accepted) implements JournalEntry {

  /** The code by which a program recognises {@link #REFUSAL}, in its field "requested". */
  public static final String CODE = "gone_back";

  /** Why a stopped store moves no money, and both ways out. */
  public static final String WHY =
      "the store has gone back in time, and sells nothing and pays nothing back, because its backups"
          + " have sales or refunds that it lacks; its operator must either run 'toyctl backup"
          + " restore' with the moment that 'toyctl status' names, or keep this store with 'toyctl"
          + " backup compare --accept'";

  /**
   * Status 503 makes no promise about earlier attempts, and a paid checkout stays open. This error
   * names {@link #CODE} as requested, by which toyctl tells it from that of a busy store.
   */
  public static final ApiProblem REFUSAL = new ApiProblem(503, WHY, CODE, null);

  /**
   * The leader's error for a message that has no answer of its own for a stop. A front end would
   * repeat the message after status 503, so it gets this error and passes on {@link #REFUSAL}.
   */
  public static final ApiProblem LEADER_REFUSAL = new ApiProblem(423, WHY);

  /**
   * What a comparison must know of the store.
   *
   * @param history the hash of the record with which the store last began or accepted a loss
   */
  public record State(String history, boolean stopped) {}

  /** A loss that was found in the store with this {@link State#history}. */
  public record Report(String history, WentBack loss) implements CborRecord {}
}
