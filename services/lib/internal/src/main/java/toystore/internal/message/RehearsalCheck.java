package toystore.internal.message;

/**
 * A request in which a front end asks another node whether a rehearsal would disturb that node. A
 * rehearsal warms up the JVMs before a sale opens, with simulated purchases in a throwaway store
 * (docs/internals/design/opening.md).
 *
 * @param portBase the number from which the throwaway store derives its ports. It serves as the id
 *     of the sender's rehearsal, as it does in {@link RehearsalCue}
 */
public record RehearsalCheck(int portBase) {
  /**
   * The state of the node that was asked.
   *
   * @param serves whether the node is handling a real request, or has just handled one
   * @param lacksHeap whether more than half of its heap is in use
   * @param rehearses whether it takes part in another rehearsal, or is about to begin one
   * @param waits whether it is a front end that still has to run its own rehearsal before a sale
   *     opens
   */
  public record Answer(boolean serves, boolean lacksHeap, boolean rehearses, boolean waits) {}
}
