package toystore.internal.stored.journal;

import toystore.internal.stored.checkout.RequestKey;

/**
 * A journal entry for a request to extend a checkout, if the request did not move the deadline. It
 * stores only the request's key, so that a later repetition of the request does not move the
 * deadline either. Once all replicas support {@link Extension}, the store writes that entry
 * instead.
 */
public record ExtensionNoted(RequestKey key) implements JournalEntry {}
