package toystore.replica;

/** The next step of a member's start, as {@link StartPolicy} has decided. */
sealed interface StartDecision {
  /**
   * Create the log, the membership marker and the H2 file of a new member, and start the member.
   */
  record CreateMember() implements StartDecision {}

  /** Open the H2 file, or create it if it does not exist. */
  record OpenData() implements StartDecision {}

  /**
   * Quarantine (rename) the H2 file and create an empty H2 file.
   *
   * @param reason a description of the damage
   */
  record ReplaceData(String reason) implements StartDecision {}

  /**
   * Fetch missing changes from another member. This member lacks the entries between the end of its
   * H2 file and the first entry of its log.
   *
   * @param index the index of the last entry that the H2 file must contain
   */
  record FetchMissing(long index) implements StartDecision {}

  /** Start the member with its log and its open H2 file. */
  record StartMember() implements StartDecision {}

  /**
   * Do not start the member.
   *
   * @param message the reason for the refusal
   */
  record Refuse(String message) implements StartDecision {}

  /** Throws a {@link RefusedException} if this decision is a refusal. */
  default void requireAllowed() {
    if (this instanceof Refuse refusal) {
      throw new RefusedException(refusal.message());
    }
  }

  /**
   * Thrown if the {@link StartPolicy} refuses a start because the member may have lost data. Other
   * failures, such as a full disk, do not indicate a loss, and use other exceptions.
   */
  final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedException(String reason) {
      super(reason);
    }
  }
}
