package toystore.internal.stored.journal;

import toystore.internal.stored.checkout.RequestKey;

/**
 * Records the key of a request to extend a checkout that did not move the deadline. The key is
 * stored so that a repetition of the request has no effect either. Once all replicas support {@link
 * Extension}, the store writes that entry instead.
 */
public record ExtensionNoted(RequestKey key) implements JournalEntry {}
