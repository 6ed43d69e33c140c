/**
 * A simulated Raft group that runs the production logic of {@code toystore.db.raft.core}. Only
 * tests and {@code toyctl simulate} use this package; the nodes of a store do not.
 */
@NullMarked
package toystore.lab.simulation;

import org.jspecify.annotations.NullMarked;
