package toystore.client;

import toystore.client.internal.StoreResult;

/**
 * Signals that a reader cannot continue from its cursor in the {@link Feed}, because of a restore
 * or because the next events are archived. Read the feed again from its beginning, and compare it
 * with your records. {@link ToyStore#restores} says which orders a restore has lost.
 */
public final class PlaceLostException extends StoreException {
  private static final long serialVersionUID = 1L;

  PlaceLostException(String what, StoreResult.Failed<?> failure) {
    super(what, failure);
  }

  /**
   * Returns true if the next events are archived, and false if a restore has lost the last event
   * that the reader received.
   */
  public boolean archived() {
    // For archived events, the error has the archived order in the field "requested". A store of
    // release 2.0.0 lacks this field, so the message is checked too.
    return failure() instanceof StoreResult.Refused<?> refused
        && (refused.error().has("requested") || refused.message().contains("is archived"));
  }
}
