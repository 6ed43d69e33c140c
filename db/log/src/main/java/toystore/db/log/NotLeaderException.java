package toystore.db.log;

import org.jspecify.annotations.Nullable;

/**
 * Signals that this member has not appended a submitted command to the log, because the member is
 * not the leader or is not ready for commands. The caller may submit the command to the leader.
 */
public final class NotLeaderException extends Exception {
  private static final long serialVersionUID = 1L;

  private final @Nullable String leader;

  public NotLeaderException(@Nullable String leader) {
    super(
        leader == null ? "this member knows no other leader" : "the leader is " + leader,
        null,
        false,
        false);
    this.leader = leader;
  }

  /**
   * Returns the name of the leader. Returns null if the leader is unknown, or if this member itself
   * is the leader but is not ready for commands.
   */
  public @Nullable String leader() {
    return leader;
  }
}
