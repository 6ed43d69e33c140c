/** The log files of processes: their settings, names and rotation. */
@NullMarked
package toystore.runtime.logs;

import org.jspecify.annotations.NullMarked;
