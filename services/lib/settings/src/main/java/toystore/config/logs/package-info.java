/** The log files of processes: their settings, names and rotation. */
@NullMarked
package toystore.config.logs;

import org.jspecify.annotations.NullMarked;
