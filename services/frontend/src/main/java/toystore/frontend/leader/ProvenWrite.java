package toystore.frontend.leader;

import org.jspecify.annotations.Nullable;
import toystore.internal.id.OrderProof;

/**
 * A request, and its proof if it has one. The proof travels with each attempt, because the store
 * may be restored between two attempts.
 */
public record ProvenWrite<R>(R request, @Nullable OrderProof proof) {}
