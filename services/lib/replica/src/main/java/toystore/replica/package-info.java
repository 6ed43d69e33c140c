/**
 * The membership of a node in a replicated group: the start of the member, the rebuilding of lost
 * files, and the rules for answering requests.
 *
 * <p>When a member restarts after a crash, {@code Replica.open}, {@code ReplicaOpening.open} and
 * {@code ReplicaStartup.start} open its files. {@code Replica} then starts the Raft log, which
 * receives the missed entries from the leader. {@code CatchUpMonitor} reports when the member has
 * applied these entries.
 */
@NullMarked
package toystore.replica;

import org.jspecify.annotations.NullMarked;
