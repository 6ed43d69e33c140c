package toystore.internal.message;

/**
 * A request in which a front end asks a replica on its host to take part in a rehearsal. A
 * rehearsal warms up the JVMs before a sale opens, with simulated purchases in a throwaway store
 * (docs/internals/design/opening.md).
 *
 * @param portBase the number from which the throwaway store derives its ports. It also identifies
 *     the rehearsal
 * @param millis the maximum duration of the rehearsal; 0 ends the rehearsal
 */
public record RehearsalCue(String frontEnd, int portBase, long millis) {
  /** The subdirectory of a node's directory that contains the files of a rehearsal. */
  public static final String DIRECTORY = "rehearsal";

  /** Returns the request that ends this rehearsal. */
  public RehearsalCue end() {
    return new RehearsalCue(frontEnd, portBase, 0);
  }
}
