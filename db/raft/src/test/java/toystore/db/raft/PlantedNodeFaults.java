package toystore.db.raft;

/** Wrong versions of methods of this package, which tests of whole members must find. */
public final class PlantedNodeFaults {
  private PlantedNodeFaults() {}

  /** A read waits for an entry, and does not notice that another thread has just applied it. */
  static void completeWaits(Applier applier) {}
}
