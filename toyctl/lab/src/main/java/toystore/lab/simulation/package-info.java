/**
 * A simulated group that drives the decisions of the package {@code core}, for tests and for {@code
 * toyctl simulate}; no node runs it.
 */
@NullMarked
package toystore.lab.simulation;

import org.jspecify.annotations.NullMarked;
