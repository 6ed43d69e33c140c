package toystore.internal.message;

/**
 * A front end asks a replica of its host to take part in a rehearsal
 * (docs/internals/design/opening.md).
 *
 * @param portBase the port base of the throwaway store, which also identifies the rehearsal
 * @param millis how long the rehearsal lasts at most; 0 ends it
 */
public record RehearsalCue(String frontEnd, int portBase, long millis) {
  /** The directory for the files of a rehearsal, within that of the node. */
  public static final String DIRECTORY = "rehearsal";

  /** The cue that ends the same rehearsal. */
  public RehearsalCue end() {
    return new RehearsalCue(frontEnd, portBase, 0);
  }
}
