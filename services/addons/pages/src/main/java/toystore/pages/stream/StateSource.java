package toystore.pages.stream;

import java.util.function.Supplier;

/** Reads a state that changes, and encodes it as events. One thread at a time uses a source. */
interface StateSource {
  /** Reads the current state from other nodes. */
  Update read() throws Exception;

  /**
   * The events of one read.
   *
   * @param all encodes the events for a client that knows nothing yet
   * @param changes encodes the events for a client that knows the previous state; returns no bytes
   *     if nothing changed
   */
  record Update(Supplier<byte[]> all, Supplier<byte[]> changes) {}
}
