/** The background threads of a node, and what happens when their periodic work fails. */
@NullMarked
package toystore.db.log.threads;

import org.jspecify.annotations.NullMarked;
