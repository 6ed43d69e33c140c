package toystore.node.overload;

/**
 * A connection that another thread can close while the connection is blocked waiting for its
 * client.
 */
public interface EndableWait {
  /**
   * Closes the connection if it is waiting for its client now, or else as soon as it next waits.
   * Does not block.
   */
  void endWait();

  /** Returns whether this connection carries the messages of another node instead of HTTP. */
  default boolean carriesMessages() {
    return false;
  }
}
