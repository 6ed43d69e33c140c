package toystore.protocol.journal;

import toystore.protocol.sale.RequestKey;

/** An extension of a checkout has had no effect. Its repetition must have none either. */
public record ExtensionNoted(RequestKey key) implements JournalEntry {}
