package toystore.frontend.leader;

import org.jspecify.annotations.Nullable;
import toystore.internal.id.OrderProof;

/**
 * A write request, with the proof of its order if the client has sent a proof. The proof is sent
 * with every attempt, because a restore between two attempts can give the order's number to a
 * different order.
 */
public record ProvenWrite<R>(R request, @Nullable OrderProof proof) {}
