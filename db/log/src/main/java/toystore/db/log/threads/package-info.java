/** Creates the background threads of a node, and handles failures of their periodic work. */
@NullMarked
package toystore.db.log.threads;

import org.jspecify.annotations.NullMarked;
