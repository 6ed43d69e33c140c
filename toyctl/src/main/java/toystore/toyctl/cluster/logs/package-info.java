/**
 * Merges the log files of several nodes into one sequence of lines, and finds the events in these
 * lines.
 */
@NullMarked
package toystore.toyctl.cluster.logs;

import org.jspecify.annotations.NullMarked;
