package toystore.pages.stream;

import java.util.function.Supplier;

/** Reads a state that changes, and encodes it as events. One thread at a time uses a source. */
interface StateSource {
  /** Reads the current state from other nodes. */
  Update read() throws Exception;

  /**
   * The events that result from one read. They are encoded only on demand.
   *
   * @param all encodes the complete state, for a new client
   * @param changes encodes the changes, for a client that has the previous state; returns no bytes
   *     if nothing changed
   */
  record Update(Supplier<byte[]> all, Supplier<byte[]> changes) {}
}
