/**
 * The membership of a node in a replicated group: the start of the member, the rebuilding of lost
 * files, and the rules for answering requests.
 *
 * <p>A member that has crashed returns through {@code Replica.open}, {@code ReplicaOpening.open}
 * and {@code ReplicaStartup.start}, which open its files. {@code Replica} then starts the log,
 * which receives the missed entries from the leader, and {@code CatchUpMonitor} tells when the
 * member has applied them.
 */
@NullMarked
package toystore.replica;

import org.jspecify.annotations.NullMarked;
