package toystore.internal.stored.journal;

import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;

/**
 * The store lacks sales that its backups have. It sells nothing until an operator accepts the loss,
 * or restores it (docs/internals/design/backups.md).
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
  /** The order leader's route, which tells its {@link State} and takes a {@link Report}. */
  public static final String PATH = "/going-back";

  /** Why a stopped store sells nothing, and both ways out. */
  public static final String WHY =
      "the store has gone back in time, and sells nothing because its backups have sales that it"
          + " lacks; its operator must either run 'toyctl backup restore' with the moment that"
          + " 'toyctl status' names, or keep this store with 'toyctl backup compare --accept'";

  /** Status 503 makes no promise about earlier attempts, and a paid checkout stays open. */
  public static final ApiProblem REFUSAL = new ApiProblem(503, WHY);

  /**
   * What a comparison must know of the store.
   *
   * @param history the hash of the record with which the store last began or accepted a loss
   */
  public record State(String history, boolean stopped) {}

  /** A loss that was found in the store with this {@link State#history}. */
  public record Report(String history, WentBack loss) implements CborRecord {}
}
