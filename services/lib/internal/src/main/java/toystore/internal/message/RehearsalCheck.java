package toystore.internal.message;

/**
 * A front end asks another node whether a rehearsal would disturb it
 * (docs/internals/design/opening.md).
 *
 * @param portBase identifies the rehearsal of the sender, as in its {@link RehearsalCue}
 */
public record RehearsalCheck(int portBase) {
  /**
   * What a node says of itself.
   *
   * @param serves whether the node has a real request, or has just had one
   * @param lacksHeap whether more than half of its heap is in use
   * @param rehearses whether it takes part in another rehearsal, or is about to begin one
   * @param waits whether it is a front end that has yet to rehearse before an opening
   */
  public record Answer(boolean serves, boolean lacksHeap, boolean rehearses, boolean waits) {}
}
