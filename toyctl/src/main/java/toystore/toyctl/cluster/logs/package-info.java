/** The logs of several nodes as one sequence of lines, and the events in it. */
@NullMarked
package toystore.toyctl.cluster.logs;

import org.jspecify.annotations.NullMarked;
