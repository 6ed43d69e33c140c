package toystore.rehearsal;

/**
 * A reason why a rehearsal (a simulated sale that warms up the JVMs) must not run now.
 *
 * @param reason the reason in words that can follow "because" in a message, such as "the machine is
 *     busy or slow"
 */
record Objection(Kind kind, String reason) {
  static final Objection SLOW_MACHINE = new Objection(Kind.SLOW, "the machine is busy or slow");

  enum Kind {
    /**
     * A node is occupied with other work, such as real requests. The rehearsal pauses, and then
     * continues as before.
     */
    OCCUPIED,
    /**
     * The machine or a node is slow. The rehearsal pauses, and then continues with fewer simulated
     * buyers.
     */
    SLOW,
    /** The rehearsal ends, because a pause would not help. */
    FINAL
  }

  static Objection occupied(String reason) {
    return new Objection(Kind.OCCUPIED, reason);
  }
}
