package toystore.rehearsal;

/**
 * Why a rehearsal must not run now.
 *
 * @param reason can follow the word "because"
 */
record Objection(Kind kind, String reason) {
  static final Objection SLOW_MACHINE = new Objection(Kind.SLOW, "the machine is busy or slow");

  enum Kind {
    /** The rehearsal pauses, and then goes on as before. */
    OCCUPIED,
    /** It pauses, and then goes on with fewer buyers. */
    SLOW,
    /** It ends, because no pause would help. */
    FINAL
  }

  static Objection occupied(String reason) {
    return new Objection(Kind.OCCUPIED, reason);
  }
}
