package toystore.client;

import toystore.client.internal.StoreResult;

/**
 * Signals that a reader's place in the {@link Feed} is gone. Read the feed from its beginning, and
 * compare it with your records. {@link ToyStore#restores} says which orders a restore has lost.
 */
public final class PlaceLostException extends StoreException {
  private static final long serialVersionUID = 1L;

  PlaceLostException(String what, StoreResult.Failed<?> failure) {
    super(what, failure);
  }

  /** Whether the next events are archived. Otherwise, a restore has lost the reader's last one. */
  public boolean archived() {
    // The error names the archived order. A store of release 2.0.0 does so only in its message.
    return failure() instanceof StoreResult.Refused<?> refused
        && (refused.error().has("requested") || refused.message().contains("is archived"));
  }
}
