package toystore.catalog.product;

import java.util.UUID;
import toystore.internal.stored.catalog.ProductChanges;

/**
 * One change in the products' change history.
 *
 * @param logIndex the index of the Raft log entry that made the change
 * @param changeId the id of the request, which can contain several changes
 */
public record ProductChangeRow(long logIndex, UUID changeId, ProductChanges.Recorded recorded) {}
