package toystore.node.overload;

/** A connection that can stop waiting for its client. */
public interface EndableWait {
  /** Ends the connection if it waits for its client, now or later. Returns at once. */
  void endWait();

  /** Whether another node sends its messages on this connection. */
  default boolean carriesMessages() {
    return false;
  }
}
